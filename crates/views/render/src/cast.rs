//! The cast: the one definition of how nodes, labels, messages, entries and trees look.
//!
//! Each function returns [`Piece`]s, from back to front. A piece has its geometry and names its
//! colours, so a painter decides nothing: the SVG export looks the colours up in a theme, and the
//! page in its style sheet.

pub mod entry;
mod icon;
mod label;
mod message;
mod node;
mod paint;
pub mod panel;
pub mod tree;

pub use icon::Icon;
pub use message::{MessageLook, Trails, crosses_and_pointers, dot, pill};
pub use node::{Badge, Figure, NodeDrawing, row_sign, timer_colour};
pub use paint::{Colour, Paint};
use scene::geometry::{Point, Rect, decimal, number};

use crate::layout::Anchor;
use crate::measure::Face;
use crate::shapes::points;

/// One element of a drawing.
#[derive(Clone, Debug, PartialEq)]
pub struct Piece {
    /// What it is part of: `body`, `crown`. The page uses it as a class, for motion and focus.
    pub part: &'static str,
    /// The geometry.
    pub form: Form,
    /// The fill, or the colour of a text.
    pub fill: Paint,
    /// The colour of the outline.
    pub stroke: Paint,
    /// The width of the outline.
    pub width: f64,
    /// The lengths of the outline's dashes and gaps.
    pub dashes: Option<[f64; 2]>,
    /// From 0 to 1.
    pub opacity: f64,
}

/// The geometry of a piece.
#[derive(Clone, Debug, PartialEq)]
pub enum Form {
    /// A centre and a radius.
    Circle(Point, f64),
    /// A box, and the radius of its corners.
    Box(Rect, f64),
    /// A line through points.
    Line(Vec<Point>),
    /// A closed line through points.
    Polygon(Vec<Point>),
    /// An icon in a square.
    Icon(Icon, Rect),
    /// A line of text.
    Text(Text),
}

/// A line of text.
#[derive(Clone, Debug, PartialEq)]
pub struct Text {
    /// The words.
    pub content: String,
    /// The position on the baseline.
    pub at: Point,
    /// The point of the text that `at` refers to.
    pub anchor: Anchor,
    /// The font.
    pub face: Face,
    /// The font size.
    pub size: f64,
}

impl Piece {
    /// A piece with neither fill nor outline.
    pub const fn new(part: &'static str, form: Form) -> Self {
        let (fill, stroke) = (Paint::None, Paint::None);
        Self { part, form, fill, stroke, width: 0.0, dashes: None, opacity: 1.0 }
    }

    /// This piece with a fill.
    #[must_use]
    pub fn filled(self, fill: impl Into<Paint>) -> Self {
        Self { fill: fill.into(), ..self }
    }

    /// This piece with an outline.
    #[must_use]
    pub fn stroked(self, stroke: impl Into<Paint>, width: f64) -> Self {
        Self { stroke: stroke.into(), width, ..self }
    }

    fn dashed(self, dashes: Option<[f64; 2]>) -> Self {
        Self { dashes, ..self }
    }

    fn faded(self, opacity: f64) -> Self {
        Self { opacity: self.opacity * opacity, ..self }
    }

    fn icon(icon: Icon, centre: Point, size: f64, colour: impl Into<Paint>) -> Self {
        Self::new("icon", Form::Icon(icon, Rect::square(centre, size / 2.0))).stroked(colour, 2.4)
    }

    /// The name and the attributes of its SVG element, without those of a font. `colour` writes a
    /// paint as a CSS colour.
    pub fn element(
        &self,
        colour: impl Fn(Paint) -> String,
    ) -> (&'static str, Vec<(&'static str, String)>) {
        let numbers = |all: &[(&'static str, f64)]| -> Vec<_> {
            all.iter().map(|(name, value)| (*name, number(*value))).collect()
        };
        let (name, mut attributes) = match &self.form {
            Form::Circle(at, radius) => {
                ("circle", numbers(&[("cx", at.x), ("cy", at.y), ("r", *radius)]))
            }
            Form::Box(Rect { x, y, width, height }, corner) => {
                let size = [("width", *width), ("height", *height)];
                let corner = ("rx", corner.min(height / 2.0));
                ("rect", numbers(&[("x", *x), ("y", *y), size[0], size[1], corner]))
            }
            Form::Line(corners) => ("path", vec![("d", format!("M{}", points(corners)))]),
            Form::Polygon(corners) => ("path", vec![("d", format!("M{}z", points(corners)))]),
            Form::Icon(icon, area) => {
                let (x, y) = (number(area.x), number(area.y));
                let scale = decimal(area.width / Icon::SIZE, 3);
                let transform = format!("translate({x} {y}) scale({scale})");
                ("path", vec![("d", icon.path().to_owned()), ("transform", transform)])
            }
            Form::Text(text) => ("text", numbers(&[("x", text.at.x), ("y", text.at.y)])),
        };
        attributes.push(("fill", colour(self.fill)));
        if self.stroke != Paint::None {
            attributes.push(("stroke", colour(self.stroke)));
            attributes.push(("stroke-width", number(self.width)));
            if name == "path" {
                let round = ["stroke-linecap", "stroke-linejoin"];
                attributes.extend(round.map(|name| (name, "round".to_owned())));
            }
        }
        if let Some([dash, gap]) = self.dashes {
            attributes.push(("stroke-dasharray", format!("{} {}", number(dash), number(gap))));
        }
        if self.opacity < 1.0 {
            attributes.push(("opacity", decimal(self.opacity, 2)));
        }
        (name, attributes)
    }
}
