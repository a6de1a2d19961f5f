//! A second window with sections of text or images and a row of buttons, controlled by this page.
//!
//! It has no URL or script of its own, so it also works when the page is opened from a file.

use gloo_timers::callback::Interval;
use js_sys::Reflect;
use render::direction::direction;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Element, HtmlLinkElement, Window};
use yew::Callback;

use super::keyboard::{self, KeyPress};
use super::listener::Listener;
use super::{page, window};

const TICK_MS: u32 = 500;
/// By this name the page finds the window again after a reload, which needs no click.
const NAME: &str = "synod-popup";
const ABANDONED: &str =
    "The page that controls this window has been left. It goes on after a reload.";

/// A text under a heading. A section without text is hidden.
pub(crate) struct Section {
    pub(crate) id: &'static str,
    pub(crate) heading: &'static str,
}

/// A button: the suffix of its id, its label, and its click handler.
pub(crate) type Button = (&'static str, &'static str, Callback<()>);

/// An open window. It closes when this is dropped. If the page is left, it waits for its return.
pub(crate) struct Popup {
    window: Window,
    title: &'static str,
    sections: &'static [Section],
    buttons: Vec<Button>,
    keys: Callback<KeyPress, bool>,
    /// The document that has the content. A reload of the window replaces it by an empty one.
    filled: Option<(Document, Vec<Listener>)>,
    _ticks: Interval,
}

impl Popup {
    /// Opens an empty window, unless the browser blocks it. `tick` is called twice a second.
    pub(crate) fn open(
        title: &'static str,
        sections: &'static [Section],
        buttons: Vec<Button>,
        keys: Callback<KeyPress, bool>,
        tick: Callback<()>,
    ) -> Option<Self> {
        // The first attempt may find the window of before a reload, and have to close it.
        let window = open_readable().or_else(open_readable)?;
        let ticks = Interval::new(TICK_MS, move || tick.emit(()));
        Some(Self { window, title, sections, buttons, keys, filled: None, _ticks: ticks })
    }

    /// Builds the content if the window lacks it, and returns whether it did.
    pub(crate) fn refill(&mut self) -> bool {
        let Some(document) = document_of(&self.window) else { return false };
        if self.filled.as_ref().is_some_and(|(filled, _)| *filled == document) {
            return false;
        }
        self.filled = self.connect(&document).map(|listeners| (document, listeners));
        self.filled.is_some()
    }

    fn connect(&self, document: &Document) -> Option<Vec<Listener>> {
        document.set_title(self.title);
        let mut listeners = fill(document, self.sections, self.buttons.clone()).ok()?;
        listeners.push(keyboard::listen_in(document, self.keys.clone()));
        let main = document.body()?.last_element_child()?;
        let notice = document.create_element("p").ok()?;
        notice.set_text_content(Some(ABANDONED));
        let (hidden, shown) = (main.clone(), notice.clone());
        let abandon = move |_: &_| drop(hidden.replace_with_with_node_1(&shown));
        listeners.push(Listener::new(&window(), "pagehide", abandon));
        // Back may bring the page out of the browser's cache, without a new start.
        let resume = move |_: &_| drop(notice.replace_with_with_node_1(&main));
        listeners.push(Listener::new(&window(), "pageshow", resume));
        Some(listeners)
    }

    /// Whether the user has closed the window.
    pub(crate) fn is_closed(&self) -> bool {
        self.window.closed().unwrap_or(true)
    }

    /// Whether this page can no longer fill the window, so that only a new one helps.
    pub(crate) fn is_lost(&self) -> bool {
        document_of(&self.window).is_none()
    }

    /// Sets the text of a section.
    pub(crate) fn write(&self, id: &str, text: &str) {
        let Some((document, _)) = &self.filled else { return };
        let element = document.get_element_by_id(id);
        if let Some(element) = element.filter(|it| it.text_content().as_deref() != Some(text)) {
            element.set_text_content(Some(text));
            let dir = direction(text).html_value();
            element.set_attribute("dir", dir).expect("the attribute is valid");
        }
    }

    /// Fills a section with columns of images, given by their URLs. Other text describes them.
    pub(crate) fn draw(&self, id: &str, columns: &[Vec<String>]) {
        let Some((document, _)) = &self.filled else { return };
        let Some(section) = document.get_element_by_id(id) else { return };
        section.set_text_content(None);
        let drawn = columns.iter().try_for_each(|urls| {
            let column = append(document, &section, "span", &[])?;
            let image =
                |url: &String| append(document, &column, "img", &[("src", url), ("alt", "")]);
            urls.iter().try_for_each(|url| image(url).map(drop))
        });
        drawn.expect("the tags and attributes are valid");
    }
}

impl Drop for Popup {
    fn drop(&mut self) {
        drop(self.window.close());
    }
}

/// Finds the window by its name, or opens it. One that this page may not read is closed.
fn open_readable() -> Option<Window> {
    let features = "popup,width=1100,height=680";
    let popup = window().open_with_url_and_target_and_features("", NAME, features).ok()??;
    if document_of(&popup).is_none() {
        drop(popup.close());
        return None;
    }
    Some(popup)
}

/// `None` if the window has another origin. For a page from a file it has, once either is reloaded.
fn document_of(popup: &Window) -> Option<Document> {
    Reflect::get(popup, &"document".into()).ok().map(JsCast::unchecked_into)
}

fn append(
    document: &Document,
    parent: &Element,
    tag: &str,
    attributes: &[(&str, &str)],
) -> Result<Element, JsValue> {
    let element = document.create_element(tag)?;
    attributes.iter().try_for_each(|(name, value)| element.set_attribute(name, value))?;
    parent.append_child(&element).map(|_| element)
}

/// Builds the content, with the styles and the theme of this page.
fn fill(
    document: &Document,
    sections: &[Section],
    buttons: impl IntoIterator<Item = Button>,
) -> Result<Vec<Listener>, JsValue> {
    let append = |parent: &Element, tag: &str, attributes: &[(&str, &str)]| {
        append(document, parent, tag, attributes)
    };
    let root = document.document_element().ok_or(JsValue::NULL)?;
    let body: Element = document.body().ok_or(JsValue::NULL)?.into();
    body.set_text_content(None);
    root.set_attribute("lang", "en")?;
    if let Some(theme) = page().document_element().and_then(|it| it.get_attribute("data-theme")) {
        root.set_attribute("data-theme", &theme)?;
    }
    let sheets = page().query_selector_all("link[rel=stylesheet]")?;
    for sheet in (0..sheets.length()).filter_map(|index| sheets.get(index)) {
        let address = sheet.unchecked_into::<HtmlLinkElement>().href();
        append(&body, "link", &[("rel", "stylesheet"), ("href", &address)])?;
    }
    let main = append(&body, "main", &[("class", "speaker")])?;
    for Section { id, heading } in sections {
        let section = append(&main, "section", &[("class", id)])?;
        append(&section, "h2", &[])?.set_text_content(Some(heading));
        append(&section, "p", &[("id", id)])?;
    }
    let row = append(&main, "div", &[("class", "button-row")])?;
    let button = |(name, label, pressed): Button| {
        let id = format!("do-{name}");
        let button = append(&row, "button", &[("class", "button large"), ("id", &id)])?;
        button.set_text_content(Some(label));
        Ok(Listener::new(&button, "click", move |_| pressed.emit(())))
    };
    buttons.into_iter().map(button).collect()
}
