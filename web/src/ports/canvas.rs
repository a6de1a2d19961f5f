//! The canvas above the stage, on which the messages in flight are painted in every frame.

use std::f64::consts::{FRAC_PI_2, TAU};

use render::cast::{self, Colour, Form, MessageLook, Paint, Piece, Trails};
use render::layout::{Layout, Marker, Pill, Traffic};
use render::shapes::number;
use scene::{Prominence, Rect, Scene, clamp};
use wasm_bindgen::{JsCast, intern};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

use super::{bounds, page, window};

pub(crate) struct CanvasFrame<'a> {
    pub(crate) layout: &'a Layout,
    pub(crate) scene: &'a Scene,
    /// The positions and labels of the messages.
    pub(crate) traffic: &'a Traffic,
    /// The index of the selected message.
    pub(crate) selected: Option<usize>,
    pub(crate) trails: Trails,
}

/// With at least this many messages, each is drawn as a plain square.
const SIMPLIFY_FROM: usize = 1_500;

/// The colours of the current theme that have been used, as read from its CSS variables.
#[derive(Default)]
struct Palette(Vec<(Colour, String)>);

/// A canvas with its palette.
pub(crate) struct Canvas {
    element: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    palette: Palette,
    size: (f64, f64),
    ratio: f64,
    zoom: f64,
}

impl Canvas {
    /// Wraps a canvas element. `None` if the browser provides no 2D context.
    pub(crate) fn new(element: HtmlCanvasElement) -> Option<Self> {
        let context = element.get_context("2d").ok()??.dyn_into().ok()?;
        let palette = Palette::default();
        Some(Self { element, context, palette, size: (0.0, 0.0), ratio: 1.0, zoom: 1.0 })
    }

    /// Whether its element is still in the page. A change of the layout around it replaces that.
    pub(crate) fn is_connected(&self) -> bool {
        self.element.is_connected()
    }

    /// Reloads the colours after a change of theme.
    pub(crate) fn recolour(&mut self) {
        self.palette = Palette::default();
        self.size = (0.0, 0.0);
    }

    /// Clears the canvas and paints the messages: first the dots, then the labels.
    pub(crate) fn paint(&mut self, frame: &CanvasFrame<'_>) {
        let Layout { width, height, .. } = *frame.layout;
        self.resize((width, height));
        let context = &self.context;
        context.set_transform(self.ratio, 0.0, 0.0, self.ratio, 0.0, 0.0).expect("a valid matrix");
        context.clear_rect(0.0, 0.0, width, height);
        let [xx, xy, yx, yy, x, y] = frame.layout.camera().matrix();
        context.transform(xx, xy, yx, yy, x, y).expect("a valid matrix");
        if frame.traffic.markers().len() < SIMPLIFY_FROM {
            self.paint_messages(frame);
        } else {
            self.paint_simplified(frame);
        }
    }

    fn paint_messages(&mut self, frame: &CanvasFrame<'_>) {
        let CanvasFrame { layout, scene, traffic, selected, trails } = *frame;
        let is_subject = |marker: &&Marker| {
            scene.spotlight.of_packet(&scene.packets[marker.packet]) == Prominence::Highlighted
        };
        let markers = traffic.markers().iter();
        let markers =
            markers.clone().filter(|it| !is_subject(it)).chain(markers.filter(is_subject));
        let dots = markers.flat_map(|marker| cast::dot(scene, layout, marker, trails));
        let pills = traffic.pills().iter().flat_map(|pill| cast::pill(scene, layout, pill));
        let ring =
            selected.and_then(|it| render::spotlight::message_halo(traffic, it)).map(|area| {
                Piece::new("chosen", Form::Box(area.inflated(-1.0), f64::MAX))
                    .stroked(Colour::Accent, 3.0)
            });
        for piece in cast::crosses_and_pointers(traffic).chain(dots).chain(pills).chain(ring) {
            self.piece(&piece);
        }
    }

    /// Draws plain squares, batched by colour, when there are too many messages to read.
    fn paint_simplified(&mut self, CanvasFrame { layout, scene, traffic, .. }: &CanvasFrame<'_>) {
        let mut batches: Vec<(Colour, Vec<Rect>)> = Vec::new();
        for marker in traffic.markers() {
            let colour = MessageLook::of(&scene.packets[marker.packet], scene, layout).colour;
            let area = Rect::square(marker.pose.point, marker.radius);
            match batches.iter_mut().find(|(other, _)| *other == colour) {
                Some((_, areas)) => areas.push(area),
                None => batches.push((colour, vec![area])),
            }
        }
        self.context.set_global_alpha(1.0);
        for (colour, areas) in batches {
            self.context.set_fill_style_str(self.palette.get(colour));
            for area in areas {
                self.context.fill_rect(area.x, area.y, area.width, area.height);
            }
        }
    }

    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a screen's size")]
    fn resize(&mut self, size: (f64, f64)) {
        if self.size != size {
            self.zoom = clamp(bounds::zoom(&self.element), 1.0, 3.0);
        }
        let ratio = clamp(window().device_pixel_ratio() * self.zoom, 1.0, 4.0);
        if self.size == size && (self.ratio - ratio).abs() < 0.01 {
            return;
        }
        self.size = size;
        self.ratio = ratio;
        self.element.set_width((size.0 * ratio).max(1.0) as u32);
        self.element.set_height((size.1 * ratio).max(1.0) as u32);
        // Resizing resets these. Setting a font recalculates all styles, so it is done only here.
        let font_size = number(Pill::FACE.size());
        self.context.set_font(&format!(
            "{} {font_size}px {}",
            Pill::FACE.weight(),
            css_variable("--sans")
        ));
        self.context.set_text_align("center");
        self.context.set_line_cap("round");
        self.context.set_line_join("round");
    }

    /// Paints a piece of a message. Those have plain colours, no icons, and boxes with round ends.
    fn piece(&mut self, piece: &Piece) {
        let context = &self.context;
        context.set_global_alpha(piece.opacity);
        if let Paint::Solid(colour) = piece.fill {
            context.set_fill_style_str(self.palette.get(colour));
        }
        match &piece.form {
            Form::Circle(centre, radius) => self.capsule(Rect::square(*centre, *radius)),
            Form::Box(area, _) => self.capsule(*area),
            Form::Line(points) | Form::Polygon(points) => {
                context.begin_path();
                points.iter().for_each(|at| context.line_to(at.x, at.y));
            }
            Form::Text(text) => {
                // Scaling the text spares us a change of the font, which recalculates all styles.
                let scale = text.size / Pill::FACE.size();
                context.save();
                context.scale(scale, scale).expect("scaling cannot fail");
                let (x, y) = (text.at.x / scale, text.at.y / scale);
                context.fill_text(&text.content, x, y).expect("drawing text cannot fail");
                return context.restore();
            }
            Form::Icon(..) => return,
        }
        if piece.fill != Paint::None {
            context.fill();
        }
        let Paint::Solid(colour) = piece.stroke else { return };
        context.set_stroke_style_str(self.palette.get(colour));
        context.set_line_width(piece.width);
        let Some([dash, gap]) = piece.dashes else { return context.stroke() };
        let dashes = js_sys::Array::of2(&dash.into(), &gap.into());
        context.set_line_dash(&dashes).expect("a valid dash pattern");
        context.stroke();
        context.set_line_dash(&js_sys::Array::new()).expect("a valid dash pattern");
    }

    /// Begins the path of a box with rounded ends. A square becomes a circle.
    fn capsule(&self, area: Rect) {
        let (radius, y) = (area.height / 2.0, area.centre().y);
        let arc =
            |x, from, to| self.context.arc(x, y, radius, from, to).expect("a positive radius");
        self.context.begin_path();
        if area.width < area.height + 1.0 {
            arc(area.x + radius, 0.0, TAU);
        } else {
            arc(area.x + radius, FRAC_PI_2, -FRAC_PI_2);
            arc(area.right() - radius, -FRAC_PI_2, FRAC_PI_2);
            self.context.close_path();
        }
    }
}

impl Palette {
    fn get(&mut self, colour: Colour) -> &str {
        let index = self.0.iter().position(|(known, _)| *known == colour).unwrap_or_else(|| {
            self.0.push((colour, css_variable(&colour.token())));
            self.0.len() - 1
        });
        &self.0[index].1
    }
}

fn css_variable(name: &str) -> String {
    let root = page().document_element();
    let style = root.and_then(|root| window().get_computed_style(&root).ok().flatten());
    let value = style.and_then(|style| style.get_property_value(name).ok());
    // Interned strings reach the browser without being decoded for each message.
    value.map_or_default(|value| intern(value.trim()).to_owned())
}
