//! The canvas above the stage: each frame paints the messages in flight on it.

use std::cell::Cell;

use scene::Tone;
use scene::within;
use wasm_bindgen::{JsCast, intern};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, HtmlElement};

use super::{page, window};

/// One message as it is painted.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Sprite {
    /// Its position.
    pub(crate) at: (f64, f64),
    /// Where its tail ends; none for a message that does not move.
    pub(crate) tail: Option<(f64, f64)>,
    /// Its way from the sender, which is drawn with reduced motion; else empty.
    pub(crate) trail: Vec<(f64, f64)>,
    /// The tone, which decides its colour.
    pub(crate) tone: Tone,
    /// The sign in it: a letter, `+`, `−`.
    pub(crate) glyph: char,
    /// A request is filled, a reply hollow.
    pub(crate) filled: bool,
    /// Its opacity, from 0 to 1.
    pub(crate) strength: f64,
    /// Held, or waiting at its receiver: drawn with a dashed ring.
    pub(crate) held: bool,
    /// Selected by the user.
    pub(crate) selected: bool,
    /// Its radius.
    pub(crate) radius: f64,
}

/// From this number of messages on, each is drawn as a dot.
const CROWD: usize = 1_500;

/// The colours of the theme in force, read from its tokens.
#[derive(Default)]
struct Palette {
    terms: [String; 6],
    ink: String,
    on_tone: String,
    panel: String,
    soft: String,
    accent: String,
    tones: [String; 3],
    font: String,
}

/// A canvas with its palette.
pub(crate) struct Canvas {
    element: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    palette: Palette,
    size: (f64, f64),
    ratio: f64,
    zoom: f64,
    /// The size of the font that is set. Resizing the canvas resets it.
    font_size: Cell<Option<f64>>,
}

impl Canvas {
    /// Takes hold of a canvas; none if the browser gives no drawing context.
    pub(crate) fn new(element: HtmlCanvasElement) -> Option<Self> {
        let context = element.get_context("2d").ok()??.dyn_into().ok()?;
        let palette = Palette::read();
        Some(Self {
            element,
            context,
            palette,
            size: (0.0, 0.0),
            ratio: 1.0,
            zoom: 1.0,
            font_size: Cell::new(None),
        })
    }

    /// Reads the colours again: the theme changed.
    pub(crate) fn recolour(&mut self) {
        self.palette = Palette::read();
        self.size = (0.0, 0.0);
    }

    /// Paints the messages, and nothing else, on a canvas of this size, enlarged by `scale`.
    pub(crate) fn paint(&mut self, size: (f64, f64), scale: f64, sprites: &[Sprite]) {
        self.fit(size);
        let context = &self.context;
        context.set_transform(self.ratio, 0.0, 0.0, self.ratio, 0.0, 0.0).expect("six numbers");
        context.clear_rect(0.0, 0.0, size.0, size.1);
        context.scale(scale, scale).expect("two numbers");
        context.set_text_align("center");
        context.set_text_baseline("middle");
        context.set_line_cap("round");
        if sprites.len() < CROWD {
            for alike in sprites.chunk_by(|one, next| one.radius.total_cmp(&next.radius).is_eq()) {
                self.set_font(alike[0].radius);
                alike.iter().for_each(|sprite| self.sprite(sprite));
            }
        } else {
            self.crowd(sprites);
        }
        context.set_global_alpha(1.0);
    }

    /// Draws each message as a dot, one colour after the other: there are too many to read any.
    fn crowd(&self, sprites: &[Sprite]) {
        let context = &self.context;
        let Palette { terms, tones, soft, .. } = &self.palette;
        for colour in terms.iter().chain(tones).chain([soft]) {
            context.set_fill_style_str(colour);
            let alike =
                |sprite: &&Sprite| std::ptr::eq(self.palette.tone(sprite.tone), colour.as_str());
            for sprite in sprites.iter().filter(alike) {
                let (side, (x, y)) = (sprite.radius, sprite.at);
                context.fill_rect(x - side / 2.0, y - side / 2.0, side, side);
            }
        }
    }

    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a screen's size")]
    fn fit(&mut self, size: (f64, f64)) {
        if self.size != size {
            let shown = self.element.get_bounding_client_rect().width();
            self.zoom = within(shown / size.0, 1.0, 3.0);
        }
        let ratio = within(window().device_pixel_ratio() * self.zoom, 1.0, 4.0);
        if self.size == size && (self.ratio - ratio).abs() < 0.01 {
            return;
        }
        self.size = size;
        self.ratio = ratio;
        self.font_size.set(None);
        self.element.set_width((size.0 * ratio).max(1.0) as u32);
        self.element.set_height((size.1 * ratio).max(1.0) as u32);
    }

    /// Setting a font makes the browser recalculate all styles, so it is set only when it changes.
    fn set_font(&self, radius: f64) {
        // An enlarged page is for a hall: its letters must be readable from the last row.
        let size = if self.zoom < 1.2 { radius.round() } else { 12.0 };
        if self.font_size.replace(Some(size)) != Some(size) {
            let size = scene::shapes::number(size);
            self.context.set_font(&format!("650 {size}px {}", self.palette.font));
        }
    }

    fn sprite(&self, sprite: &Sprite) {
        let context = &self.context;
        let colour = self.palette.tone(sprite.tone);
        let (x, y) = sprite.at;
        context.set_stroke_style_str(colour);
        if !sprite.trail.is_empty() {
            context.set_global_alpha(0.8 * sprite.strength);
            context.set_line_width(2.5);
            self.line(&sprite.trail);
        }
        if let Some(tail) = sprite.tail {
            context.set_global_alpha(0.38 * sprite.strength);
            context.set_line_width(sprite.radius * 0.46);
            self.line(&[tail, sprite.at]);
        }
        context.set_global_alpha(sprite.strength);
        self.disc(sprite, colour);
        context.set_fill_style_str(match sprite.tone {
            _ if !sprite.filled => &self.palette.ink,
            Tone::Term(_) | Tone::Value(_) => &self.palette.on_tone,
            Tone::Plain | Tone::Good | Tone::Doubt | Tone::Bad => &self.palette.panel,
        });
        let mut buffer = [0; 4];
        context
            .fill_text(intern(sprite.glyph.encode_utf8(&mut buffer)), x, y + 0.5)
            .expect("a text at a point");
    }

    fn disc(&self, sprite: &Sprite, colour: &str) {
        let context = &self.context;
        if sprite.selected {
            context.set_stroke_style_str(&self.palette.accent);
            context.set_line_width(3.0);
            self.ring(sprite.at, sprite.radius + 5.0);
        }
        if sprite.held {
            context.set_stroke_style_str(&self.palette.soft);
            context.set_line_width(1.5);
            let dashes = js_sys::Array::of2(&3.0.into(), &3.0.into());
            context.set_line_dash(&dashes).expect("two lengths");
            self.ring(sprite.at, sprite.radius + 4.0);
            context.set_line_dash(&js_sys::Array::new()).expect("no dashes");
        }
        context.set_fill_style_str(if sprite.filled { colour } else { &self.palette.panel });
        context.set_stroke_style_str(if sprite.filled { &self.palette.ink } else { colour });
        context.set_line_width(if sprite.filled { 1.2 } else { sprite.radius * 0.27 });
        self.circle(sprite.at, sprite.radius);
        context.fill();
        context.stroke();
    }

    fn ring(&self, at: (f64, f64), radius: f64) {
        self.circle(at, radius);
        self.context.stroke();
    }

    fn circle(&self, (x, y): (f64, f64), radius: f64) {
        self.context.begin_path();
        self.context.arc(x, y, radius, 0.0, std::f64::consts::TAU).expect("a radius above zero");
    }

    fn line(&self, points: &[(f64, f64)]) {
        self.context.begin_path();
        points.iter().for_each(|(x, y)| self.context.line_to(*x, *y));
        self.context.stroke();
    }
}

impl Palette {
    fn read() -> Self {
        let style = page()
            .document_element()
            .and_then(|root| root.dyn_into::<HtmlElement>().ok())
            .and_then(|root| window().get_computed_style(&root).ok().flatten());
        let token = |name: &str| {
            style
                .as_ref()
                .and_then(|style| style.get_property_value(name).ok())
                // Interned strings reach the browser without being decoded for each message.
                .map(|value| intern(value.trim()).to_owned())
                .unwrap_or_default()
        };
        Self {
            terms: ["--t1", "--t2", "--t3", "--t4", "--t5", "--t6"].map(token),
            ink: token("--ink"),
            on_tone: token("--on-tone"),
            panel: token("--panel"),
            soft: token("--soft"),
            accent: token("--accent"),
            tones: ["--good", "--warn", "--bad"].map(token),
            font: token("--sans"),
        }
    }

    fn tone(&self, tone: Tone) -> &str {
        match tone {
            Tone::Value(value) => self.tone(Tone::Term(value + 1)),
            Tone::Term(term) => {
                let place = term.saturating_sub(1) % 6;
                &self.terms[usize::try_from(place).expect("less than six")]
            }
            Tone::Plain => &self.soft,
            Tone::Good => &self.tones[0],
            Tone::Doubt => &self.tones[1],
            Tone::Bad => &self.tones[2],
        }
    }
}
