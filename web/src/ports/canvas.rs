//! The canvas above the stage, on which the messages in flight are painted in every frame.

use std::f64::consts::{FRAC_PI_2, TAU};

use render::layout::{Layout, Marker, Pill, Traffic};
use render::shapes::{FAINT_OPACITY, number};
use render::spotlight::RECEDED_OPACITY;
use scene::{Packet, PacketKind, Point, Prominence, Rect, Spotlight, Tone, clamp};
use wasm_bindgen::{JsCast, intern};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, HtmlElement};

use super::{bounds, page, window};

pub(crate) struct CanvasFrame<'a> {
    pub(crate) layout: &'a Layout,
    pub(crate) packets: &'a [Packet],
    pub(crate) spotlight: &'a Spotlight,
    /// The positions and labels of the messages.
    pub(crate) traffic: &'a Traffic,
    /// The index of the selected message.
    pub(crate) selected: Option<usize>,
    /// Whether the link of each message is coloured, as a substitute for motion.
    pub(crate) has_trails: bool,
}

/// With at least this many messages, each is drawn as a plain square.
const SIMPLIFY_FROM: usize = 1_500;

/// The colours of the current theme, read from its CSS variables.
#[derive(Default)]
struct Palette {
    terms: [String; Tone::COLOURS],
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
}

impl Canvas {
    /// Wraps a canvas element. `None` if the browser provides no 2D context.
    pub(crate) fn new(element: HtmlCanvasElement) -> Option<Self> {
        let context = element.get_context("2d").ok()??.dyn_into().ok()?;
        let palette = Palette::read();
        Some(Self { element, context, palette, size: (0.0, 0.0), ratio: 1.0, zoom: 1.0 })
    }

    /// Whether its element is still in the page. A change of the layout around it replaces that.
    pub(crate) fn is_connected(&self) -> bool {
        self.element.is_connected()
    }

    /// Reloads the colours after a change of theme.
    pub(crate) fn recolour(&mut self) {
        self.palette = Palette::read();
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
        let markers = frame.traffic.markers();
        if markers.len() < SIMPLIFY_FROM {
            for ends in frame.traffic.pills().iter().filter_map(Pill::leader_line) {
                self.line(&<[Point; 2]>::from(ends), &self.palette.soft, 1.0);
            }
            for cross in frame.traffic.crosses() {
                self.cross(cross.at, cross.arm, cross.stroke_width());
            }
            let is_subject = |marker: &&Marker| {
                frame.spotlight.of_packet(&frame.packets[marker.packet]) == Prominence::Highlighted
            };
            let others = markers.iter().filter(|it| !is_subject(it));
            others.chain(markers.iter().filter(is_subject)).for_each(|it| self.dot(it, frame));
            frame.traffic.pills().iter().for_each(|pill| self.pill(pill, frame));
        } else {
            self.paint_simplified(frame);
        }
        context.set_global_alpha(1.0);
    }

    /// Draws plain squares, batched by colour, when there are too many messages to read.
    fn paint_simplified(&self, frame: &CanvasFrame<'_>) {
        let Palette { terms, tones, soft, .. } = &self.palette;
        for colour in terms.iter().chain(tones).chain([soft]) {
            self.context.set_fill_style_str(colour);
            let has_colour = |marker: &&Marker| {
                std::ptr::eq(self.palette.tone(frame.packets[marker.packet].tone), colour.as_str())
            };
            for marker in frame.traffic.markers().iter().filter(has_colour) {
                let area = Rect::square(marker.pose.point, marker.radius);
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
        self.context.set_font(&format!("500 {font_size}px {}", self.palette.font));
        self.context.set_text_align("center");
        self.context.set_line_cap("round");
    }

    fn dot(&self, marker: &Marker, frame: &CanvasFrame<'_>) {
        let (Marker { pose, radius, .. }, packet) = (*marker, &frame.packets[marker.packet]);
        let opacity = pose.opacity * if packet.tag.is_empty() { FAINT_OPACITY } else { 1.0 };
        let is_receded = frame.spotlight.of_packet(packet) == Prominence::Receded;
        let opacity = opacity * if is_receded { RECEDED_OPACITY } else { 1.0 };
        if packet.delivery.is_moving() {
            let colour = self.palette.tone(packet.tone);
            self.context.set_global_alpha(0.5 * opacity);
            let trail = frame.has_trails.then(|| frame.layout.packet_route(packet));
            match trail.flatten() {
                Some(route) => self.line(route.points(), colour, radius * 0.5),
                None => self.line(&[pose.tail, pose.point], colour, radius * 0.6),
            }
        }
        self.context.set_global_alpha(opacity);
        self.body(Rect::square(pose.point, radius), marker, frame);
        if packet.kind == PacketKind::Refused {
            self.cross(pose.point, radius * 0.42, 1.6);
        }
    }

    fn cross(&self, at: Point, arm: f64, width: f64) {
        self.context.begin_path();
        for down in [arm, -arm] {
            self.context.move_to(at.x - arm, at.y - down);
            self.context.line_to(at.x + arm, at.y + down);
        }
        self.stroke(self.palette.bad(), width);
    }

    fn pill(&self, pill: &Pill, frame: &CanvasFrame<'_>) {
        let (context, palette) = (&self.context, &self.palette);
        let packet = &frame.packets[pill.marker.packet];
        context.set_global_alpha(1.0);
        let is_receded = frame.spotlight.of_packet(packet) == Prominence::Receded
            && frame.selected != Some(pill.marker.packet);
        if is_receded {
            self.capsule(pill.area);
            context.set_fill_style_str(&palette.panel);
            context.fill();
            self.stroke(&palette.soft, 0.3);
        } else {
            self.body(pill.area, &pill.marker, frame);
        }
        context.set_fill_style_str(match (packet.kind, packet.tone) {
            _ if is_receded => &palette.soft,
            (PacketKind::Granted, _) => &palette.ink,
            (PacketKind::Refused, _) => palette.bad(),
            (PacketKind::Request, Tone::Term(_) | Tone::Value(_)) => &palette.on_tone,
            (PacketKind::Request, _) => &palette.panel,
        });
        let at = pill.baseline();
        // Scaling the text spares us a change of the font, which recalculates all styles.
        context.save();
        context.scale(pill.scale, pill.scale).expect("scaling cannot fail");
        context
            .fill_text(&pill.text, at.x / pill.scale, at.y / pill.scale)
            .expect("drawing text cannot fail");
        context.restore();
        self.path(&pill.arrow());
        context.fill();
    }

    /// Draws a dot or a pill. A request is filled, a reply hollow, and a refusal red.
    fn body(&self, area: Rect, marker: &Marker, frame: &CanvasFrame<'_>) {
        let (context, palette) = (&self.context, &self.palette);
        let packet = &frame.packets[marker.packet];
        if frame.selected == Some(marker.packet) {
            self.capsule(area.inflated(4.0));
            self.stroke(&palette.accent, 3.0);
        }
        if !packet.delivery.is_moving() {
            context.set_line_dash(&js_sys::Array::of1(&3.0.into())).expect("a valid dash pattern");
            self.capsule(area.inflated(3.0));
            self.stroke(&palette.soft, 1.2);
            context.set_line_dash(&js_sys::Array::new()).expect("a valid dash pattern");
        }
        let colour = palette.tone(packet.tone);
        let (fill, edge, width) = match packet.kind {
            PacketKind::Request => (colour, &*palette.ink, 1.0),
            PacketKind::Granted => (&*palette.panel, colour, marker.radius * 0.38),
            PacketKind::Refused => (&*palette.panel, palette.bad(), 1.6),
        };
        self.capsule(area);
        context.set_fill_style_str(fill);
        context.fill();
        self.stroke(edge, width);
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

    fn path(&self, points: &[Point]) {
        self.context.begin_path();
        points.iter().for_each(|at| self.context.line_to(at.x, at.y));
    }

    fn line(&self, points: &[Point], colour: &str, width: f64) {
        self.path(points);
        self.stroke(colour, width);
    }

    fn stroke(&self, colour: &str, width: f64) {
        self.context.set_stroke_style_str(colour);
        self.context.set_line_width(width);
        self.context.stroke();
    }
}

impl Palette {
    fn read() -> Self {
        let style = page()
            .document_element()
            .and_then(|root| root.dyn_into::<HtmlElement>().ok())
            .and_then(|root| window().get_computed_style(&root).ok().flatten());
        let css_variable = |name: &str| {
            let value = style.as_ref().and_then(|style| style.get_property_value(name).ok());
            // Interned strings reach the browser without being decoded for each message.
            value.map_or_default(|value| intern(value.trim()).to_owned())
        };
        Self {
            terms: std::array::from_fn(|index| css_variable(&format!("--t{}", index + 1))),
            ink: css_variable("--ink"),
            on_tone: css_variable("--on-tone"),
            panel: css_variable("--panel"),
            soft: css_variable("--soft"),
            accent: css_variable("--accent"),
            tones: ["--good", "--warn", "--bad"].map(css_variable),
            font: css_variable("--sans"),
        }
    }

    fn bad(&self) -> &str {
        self.tone(Tone::Bad)
    }

    fn tone(&self, tone: Tone) -> &str {
        match tone {
            Tone::Term(_) | Tone::Value(_) => &self.terms[tone.colour().unwrap_or(0)],
            Tone::Plain => &self.soft,
            Tone::Good => &self.tones[0],
            Tone::Warning => &self.tones[1],
            Tone::Bad => &self.tones[2],
        }
    }
}
