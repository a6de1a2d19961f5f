//! Paints a sequence diagram on a canvas.

use js_sys::Array;
use render::layout::Anchor;
use render::measure::Face;
use scene::{Point, Rect};
use sequence_diagram::{Drawing, Item, Pen};
use wasm_bindgen::{JsCast, intern};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

use super::{bounds, window};

pub(crate) struct DiagramCanvas {
    element: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    /// The size and the page's zoom at the last paint, cached because reading the zoom recalculates
    /// styles.
    viewport: ((f64, f64), f64),
    font: String,
    /// The cached state of the context, because each change is a call into the browser.
    face: Option<(Face, f64)>,
    stroke: Option<Pen>,
}

impl DiagramCanvas {
    /// Wraps a canvas element. `None` if the browser provides no 2D context.
    pub(crate) fn new(element: HtmlCanvasElement) -> Option<Self> {
        let context = element.get_context("2d").ok()??.dyn_into().ok()?;
        let font =
            window().get_computed_style(&element).ok()??.get_property_value("font-family").ok()?;
        Some(Self { element, context, viewport: ((0.0, 0.0), 1.0), font, face: None, stroke: None })
    }

    /// Whether its element is still in the page. A change of the layout around it replaces that.
    pub(crate) fn is_connected(&self) -> bool {
        self.element.is_connected()
    }

    /// Clears the canvas and paints the drawing.
    pub(crate) fn paint(&mut self, drawing: &Drawing) {
        self.clear(drawing.size);
        for item in &drawing.items {
            self.context.begin_path();
            match item {
                Item::Line(from, to, pen) => {
                    self.path(&[*from, *to]);
                    self.stroke(pen);
                }
                Item::Polygon(corners, pen) => {
                    self.path(corners);
                    self.fill(pen);
                }
                Item::Box { area, radius, fill, edge } => {
                    let (Rect { x, y, width, height }, radius) = (*area, radius.max(0.0));
                    let rounded = self.context.round_rect_with_f64(x, y, width, height, radius);
                    rounded.expect("the radius is not negative");
                    self.fill(fill);
                    edge.iter().for_each(|pen| self.stroke(pen));
                }
                Item::Text { at, anchor, face, colour, text } => {
                    self.text(*at, *anchor, (*face, drawing.text_scale), colour, text);
                }
            }
        }
    }

    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a screen's size")]
    fn clear(&mut self, size: (f64, f64)) {
        if self.viewport.0 != size {
            self.viewport = (size, bounds::zoom(&self.element));
        }
        let ratio = scene::clamp(window().device_pixel_ratio() * self.viewport.1, 1.0, 4.0);
        let pixels = ((size.0 * ratio).max(1.0) as u32, (size.1 * ratio).max(1.0) as u32);
        if (self.element.width(), self.element.height()) != pixels {
            self.element.set_width(pixels.0);
            self.element.set_height(pixels.1);
            (self.face, self.stroke) = (None, None);
        }
        self.context.set_transform(ratio, 0.0, 0.0, ratio, 0.0, 0.0).expect("a valid matrix");
        self.context.clear_rect(0.0, 0.0, size.0, size.1);
    }

    fn path(&self, points: &[Point]) {
        points.iter().for_each(|at| self.context.line_to(at.x, at.y));
    }

    fn fill(&self, pen: &Pen) {
        self.context.set_global_alpha(pen.opacity);
        self.context.set_fill_style_str(intern(pen.colour));
        self.context.fill();
    }

    fn stroke(&mut self, pen: &Pen) {
        if self.stroke.replace(*pen) != Some(*pen) {
            let dashes = if 0.0 < pen.dash { Array::of1(&pen.dash.into()) } else { Array::new() };
            self.context.set_line_dash(&dashes).expect("a valid dash pattern");
            self.context.set_stroke_style_str(intern(pen.colour));
            self.context.set_line_width(pen.width);
        }
        self.context.set_global_alpha(pen.opacity);
        self.context.stroke();
    }

    fn text(&mut self, at: Point, anchor: Anchor, font: (Face, f64), colour: &str, text: &str) {
        if self.face.replace(font) != Some(font) {
            let (face, scale) = font;
            let weight = if matches!(face, Face::Role | Face::Tag) { 600 } else { face.weight() };
            let size = render::shapes::number(face.size() * scale);
            self.context.set_font(&format!("{weight} {size}px {}", self.font));
        }
        self.context.set_text_align(intern(match anchor {
            Anchor::Start => "left",
            Anchor::Middle => "center",
            Anchor::End => "right",
        }));
        self.context.set_global_alpha(1.0);
        self.context.set_fill_style_str(intern(colour));
        self.context.fill_text(text, at.x, at.y).expect("drawing text cannot fail");
    }
}
