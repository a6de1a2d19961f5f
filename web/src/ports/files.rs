//! Saves text or a picture as a file, and reads the files that the user chose.

use std::cell::Cell;
use std::rc::Rc;

use gloo_events::EventListenerOptions;
use gloo_timers::callback::Timeout;
use js_sys::{Array, Uint8Array};
use run_format::{SourceFile, text};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Blob, BlobPropertyBag, CanvasRenderingContext2d, DragEvent, File, FileList, FileReader,
    HtmlAnchorElement, HtmlCanvasElement, HtmlImageElement, HtmlInputElement, Url,
};
use yew::Callback;

use super::listener::Listener;
use super::page;
use crate::base::round_to_u64;

/// Larger files are rejected: a saved run is a few kilobytes.
const BYTES_MAX: f64 = 1_000_000.0;
/// How long a download has to begin, before the memory of its file is freed.
const URL_LIFETIME_MS: u32 = 120_000;

/// Downloads the text as a file. Returns whether the browser allowed it.
pub(crate) fn save(name: &str, mime_type: &str, text: &str) -> bool {
    save_bytes(name, mime_type, text.as_bytes())
}

/// Downloads the bytes as a file. Returns whether the browser allowed it.
pub(crate) fn save_bytes(name: &str, mime_type: &str, bytes: &[u8]) -> bool {
    try_save(name, mime_type, bytes).is_ok()
}

fn try_save(name: &str, mime_type: &str, bytes: &[u8]) -> Result<(), JsValue> {
    let parts = Array::of1(&Uint8Array::from(bytes));
    let options = BlobPropertyBag::new();
    options.set_type(mime_type);
    let blob = Blob::new_with_u8_array_sequence_and_options(&parts, &options)?;
    let url = Url::create_object_url_with_blob(&blob)?;
    download(name, &url)?;
    // A browser may read the URL only after the click has returned, as Safari on iOS has done.
    Timeout::new(URL_LIFETIME_MS, move || drop(Url::revoke_object_url(&url))).forget();
    Ok(())
}

fn download(name: &str, url: &str) -> Result<(), JsValue> {
    let anchor: HtmlAnchorElement = page().create_element("a")?.unchecked_into();
    anchor.set_href(url);
    anchor.set_download(name);
    anchor.click();
    Ok(())
}

/// A pending conversion of an SVG document to a PNG file.
pub(crate) struct PngExport {
    _loaded: Listener,
}

impl PngExport {
    /// The number of PNG pixels for each SVG pixel.
    const SCALE: u32 = 2;

    /// Downloads the PNG once the browser has rendered the SVG. `None` if it cannot create an
    /// image.
    pub(crate) fn start(name: String, svg: &str) -> Option<Self> {
        let image = HtmlImageElement::new().ok()?;
        let source = image.clone();
        let loaded = Listener::new(&image, "load", move |_| {
            // A failure is tolerable, because the SVG export remains available.
            drop(save_png(&name, &source));
        });
        image.set_src(&image_url(svg));
        Some(Self { _loaded: loaded })
    }
}

/// A data URL for this SVG. As an image, it runs no script and loads nothing.
pub(crate) fn image_url(svg: &str) -> String {
    format!("data:image/svg+xml,{}", js_sys::encode_uri_component(svg))
}

fn save_png(name: &str, image: &HtmlImageElement) -> Result<(), JsValue> {
    // Browsers refuse a larger canvas.
    let scaled = |side: u32| (side * PngExport::SCALE).min(side * 16_384 / image.width().max(1));
    let size = (scaled(image.width()), scaled(image.height()));
    download(name, &read_drawn(image, size, |canvas, _| canvas.to_data_url())?)
}

/// Draws an image that has loaded on a canvas of this size in pixels, and reads that.
fn read_drawn<T>(
    image: &HtmlImageElement,
    (width, height): (u32, u32),
    read: impl FnOnce(&HtmlCanvasElement, &CanvasRenderingContext2d) -> Result<T, JsValue>,
) -> Result<T, JsValue> {
    let canvas: HtmlCanvasElement = page().create_element("canvas")?.unchecked_into();
    canvas.set_width(width);
    canvas.set_height(height);
    let context = canvas.get_context("2d")?.ok_or(JsValue::NULL)?;
    let context: CanvasRenderingContext2d = context.unchecked_into();
    let (width, height) = (width.into(), height.into());
    context.draw_image_with_html_image_element_and_dw_and_dh(image, 0.0, 0.0, width, height)?;
    let result = read(&canvas, &context);
    // Safari limits the memory of all canvases, and is slow to collect those that are unused.
    canvas.set_width(0);
    result
}

/// An image with four bytes for each pixel: red, green, blue and alpha.
pub(crate) struct Bitmap {
    pub(crate) rgba: Vec<u8>,
    pub(crate) size: (u32, u32),
}

/// A pending conversion of an SVG document to a [`Bitmap`].
pub(crate) struct Rasterisation {
    _listeners: [Listener; 2],
}

impl Rasterisation {
    /// Calls `done` with a bitmap of this size in pixels, or with `None` if the browser fails.
    pub(crate) fn start(
        svg: &str,
        (width, height): (f64, f64),
        done: &Callback<Option<Bitmap>>,
    ) -> Option<Self> {
        let pixels = |length| u32::try_from(round_to_u64(length)).ok();
        let size = (pixels(width)?, pixels(height)?);
        let image = HtmlImageElement::new().ok()?;
        // A broken image cannot be drawn, so both events end the same way.
        let listeners = ["load", "error"].map(|kind| {
            let (source, done) = (image.clone(), done.clone());
            Listener::new(&image, kind, move |_| done.emit(bitmap(&source, size)))
        });
        image.set_src(&image_url(svg));
        Some(Self { _listeners: listeners })
    }
}

fn bitmap(image: &HtmlImageElement, size: (u32, u32)) -> Option<Bitmap> {
    let pixels = read_drawn(image, size, |_, context| {
        context.get_image_data(0.0, 0.0, size.0.into(), size.1.into())
    });
    Some(Bitmap { rgba: pixels.ok()?.data().0, size })
}

/// Receives at least one file, or an error message.
type OnRead = Callback<Result<Vec<SourceFile>, String>>;

/// A pending read of the files that the user chose or dropped.
pub(crate) struct FileRead {
    _listeners: Vec<Listener>,
}

impl FileRead {
    const READ_ERROR: &str = "The browser could not read this file";

    /// Starts to read the files chosen in the field with this id, and clears the field. `None` if
    /// no file is chosen, or they cannot be read.
    pub(crate) fn start(field_id: &str, done: &OnRead) -> Option<Self> {
        let field: HtmlInputElement = page().get_element_by_id(field_id)?.dyn_into().ok()?;
        let read = Self::read(&field.files()?, done);
        field.set_value("");
        read
    }

    /// Calls `done` whenever files are dropped on the page.
    pub(crate) fn on_drop(done: OnRead) -> [Listener; 2] {
        let has_files = |event: &DragEvent| {
            event.data_transfer().is_some_and(|data| data.types().includes(&"Files".into(), 0))
        };
        let options = EventListenerOptions::enable_prevent_default();
        let over = Listener::new_with_options(&page(), "dragover", options, move |event| {
            if has_files(event.unchecked_ref()) {
                event.prevent_default();
            }
        });
        let reading = Cell::new(None);
        let dropped = Listener::new_with_options(&page(), "drop", options, move |event| {
            let data = event.unchecked_ref::<DragEvent>().data_transfer();
            if let Some(files) = data.and_then(|data| data.files()).filter(|it| 0 < it.length()) {
                event.prevent_default();
                reading.set(Self::read(&files, &done));
            }
        });
        [over, dropped]
    }

    fn read(list: &FileList, done: &OnRead) -> Option<Self> {
        let files: Vec<File> = (0..list.length()).filter_map(|index| list.get(index)).collect();
        if BYTES_MAX < files.iter().map(|file| file.size()).sum() {
            done.emit(Err(
                "This file is too large for a run or a deck; the maximum is 1 MB".to_owned()
            ));
            return None;
        }
        let start = |file: &File| {
            let reader = FileReader::new().ok()?;
            reader.read_as_array_buffer(file).ok().map(|()| (file.name(), reader))
        };
        let Some(readers) = files.iter().map(start).collect::<Option<Rc<[_]>>>() else {
            done.emit(Err(Self::READ_ERROR.to_owned()));
            return None;
        };
        let left = Rc::new(Cell::new(readers.len()));
        let listen = |(_, reader): &(String, FileReader)| {
            let (readers, left, done) = (Rc::clone(&readers), Rc::clone(&left), done.clone());
            Listener::new(reader, "loadend", move |_| {
                if left.replace(left.get() - 1) == 1 {
                    done.emit(readers.iter().map(Self::result).collect());
                }
            })
        };
        Some(Self { _listeners: readers.iter().map(listen).collect() })
    }

    fn result((name, reader): &(String, FileReader)) -> Result<SourceFile, String> {
        let buffer = reader.result().ok().filter(|it| !it.is_null()).ok_or(Self::READ_ERROR)?;
        let text = text::decode(Uint8Array::new(&buffer).to_vec()).map_err(|it| it.to_string())?;
        Ok(SourceFile { name: name.clone(), text })
    }
}
