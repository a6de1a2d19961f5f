//! A diagram that is laid out: shapes in painting order, and what a pointer can hit.

use std::fmt::Write as _;

use render::cast::{Form, Paint, Piece};
use render::layout::Anchor;
use render::measure::Face;
use render::shapes::{number, points};
use render::svg::{Theme, document, text};
use scene::{ActorId, Point, Rect, Subject};

/// The result of [`draw`](crate::draw()).
#[derive(Clone, Debug, PartialEq)]
pub struct Drawing {
    /// Width and height, in CSS pixels.
    pub size: (f64, f64),
    /// The shapes, from back to front.
    pub items: Vec<Item>,
    /// The factor by which each text is larger than its face.
    pub text_scale: f64,
    /// The arrows and marks that are visible, in order of time.
    pub hits: Vec<Hit>,
    /// The boxes of those marks that are hit anywhere inside.
    pub boxes: Vec<(Target, Rect)>,
    /// Where the names of the lanes are, and the arrows in the spotlight.
    pub subject_areas: Vec<(Subject, Rect)>,
    /// How far the diagram reaches beyond the left edge, in CSS pixels.
    pub hidden_left: f64,
    /// The time of its first visible event, in microseconds.
    pub from_us: Option<u64>,
}

/// A shape.
#[derive(Clone, Debug, PartialEq)]
pub enum Item {
    /// A straight line.
    Line(Point, Point, Pen),
    /// A filled polygon.
    Polygon(Vec<Point>, Pen),
    /// A filled box.
    Box {
        /// Its bounds.
        area: Rect,
        /// The radius of its corners.
        radius: f64,
        /// Its colour and opacity.
        fill: Pen,
        /// Its outline.
        edge: Option<Pen>,
    },
    /// A line of text.
    Text {
        /// A point of its baseline.
        at: Point,
        /// Which point of the baseline `at` is.
        anchor: Anchor,
        /// Its font.
        face: Face,
        /// Its colour.
        colour: &'static str,
        /// The text.
        text: String,
    },
}

impl Item {
    /// A piece of the cast. It must have plain colours, and be no icon.
    pub(crate) fn of(piece: &Piece, theme: &Theme) -> Vec<Self> {
        let plain =
            |paint| if let Paint::Solid(it) = paint { Some(theme.colour(it)) } else { None };
        let fill = plain(piece.fill).map(|colour| Pen::fill(colour, 1.0));
        let edge = plain(piece.stroke).map(|colour| Pen::new(colour, piece.width));
        let lines = |points: &[Point]| -> Vec<Self> {
            let line = |ends: &[Point]| Some(Self::Line(ends[0], ends[1], edge?));
            points.windows(2).filter_map(line).collect()
        };
        match (&piece.form, fill) {
            (&Form::Circle(centre, radius), Some(fill)) => {
                vec![Self::Box { area: Rect::square(centre, radius), radius, fill, edge }]
            }
            (&Form::Box(area, corner), Some(fill)) => {
                vec![Self::Box { area, radius: corner.min(area.height / 2.0), fill, edge }]
            }
            (Form::Polygon(corners), Some(fill)) => {
                let outline = lines(&[&corners[..], &corners[..1]].concat());
                [vec![Self::Polygon(corners.clone(), fill)], outline].concat()
            }
            (Form::Line(points), _) => lines(points),
            (Form::Text(text), Some(Pen { colour, .. })) => {
                let (at, anchor, face) = (text.at, text.anchor, text.face);
                vec![Self::Text { at, anchor, face, colour, text: text.content.clone() }]
            }
            (Form::Icon(..), _) | (_, None) => Vec::new(),
        }
    }
}

/// The style of a line or a fill.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Pen {
    /// A CSS colour.
    pub colour: &'static str,
    /// The width of a line.
    pub width: f64,
    /// From 0 to 1.
    pub opacity: f64,
    /// The length of its dashes and gaps. 0 for a solid line.
    pub dash: f64,
}

impl Pen {
    pub(crate) const fn new(colour: &'static str, width: f64) -> Self {
        Self { colour, width, opacity: 1.0, dash: 0.0 }
    }

    pub(crate) const fn fill(colour: &'static str, opacity: f64) -> Self {
        Self { colour, width: 0.0, opacity, dash: 0.0 }
    }

    pub(crate) const fn dashed(self) -> Self {
        Self { dash: 4.0, ..self }
    }

    pub(crate) const fn dotted(self) -> Self {
        Self { dash: 2.8, ..self }
    }
}

/// Something that can be selected.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Hit {
    /// What it is.
    pub target: Target,
    /// Its ends, which are equal for a mark on a lane.
    pub ends: (Point, Point),
}

/// A part of a [`Diagram`](crate::Diagram), by its index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// An arrow.
    Arrow(usize),
    /// A mark.
    Mark(usize),
}

impl Default for Drawing {
    fn default() -> Self {
        Self {
            size: (0.0, 0.0),
            items: Vec::new(),
            text_scale: 1.0,
            hits: Vec::new(),
            boxes: Vec::new(),
            subject_areas: Vec::new(),
            hidden_left: 0.0,
            from_us: None,
        }
    }
}

impl Drawing {
    /// Scales all of its content from the top left corner.
    pub(crate) fn enlarge(&mut self, factor: f64) {
        let scale_point = |at: &mut Point| *at = Point::new(at.x * factor, at.y * factor);
        let scale_area = |area: &mut Rect| {
            let Rect { x, y, width, height } = *area;
            *area = Rect::new(x * factor, y * factor, width * factor, height * factor);
        };
        for item in &mut self.items {
            match item {
                Item::Line(from, to, pen) => {
                    scale_point(from);
                    scale_point(to);
                    pen.width *= factor;
                }
                Item::Polygon(corners, _) => corners.iter_mut().for_each(scale_point),
                Item::Box { area, radius, edge, .. } => {
                    scale_area(area);
                    *radius *= factor;
                    if let Some(pen) = edge {
                        pen.width *= factor;
                    }
                }
                Item::Text { at, .. } => scale_point(at),
            }
        }
        for hit in &mut self.hits {
            scale_point(&mut hit.ends.0);
            scale_point(&mut hit.ends.1);
        }
        for (_, area) in &mut self.boxes {
            scale_area(area);
        }
        for (_, area) in &mut self.subject_areas {
            scale_area(area);
        }
        self.text_scale *= factor;
        self.hidden_left *= factor;
    }

    /// The node whose name or lifeline is at this point, and whether it is the name.
    pub fn node_at(&self, at: Point) -> Option<(ActorId, bool)> {
        let distance = |name: &Rect| (name.centre().y - at.y).abs();
        let names = self.subject_areas.iter().filter_map(|(subject, name)| {
            if let Subject::Actor(node) = subject { Some((*node, name)) } else { None }
        });
        let (node, name) = names.min_by(|a, b| distance(a.1).total_cmp(&distance(b.1)))?;
        (distance(name) <= name.height / 2.0).then(|| (node, at.x <= name.right()))
    }

    /// The nearest target within this distance. A mark wins over the arrows that meet at it.
    pub fn hit(&self, at: Point, radius: f64) -> Option<Target> {
        if let Some((target, _)) = self.boxes.iter().find(|(_, area)| area.contains(at)) {
            return Some(*target);
        }
        let distance = |hit: &Hit| {
            let (from, to) = hit.ends;
            let bonus = if from == to { 5.0 } else { 0.0 };
            distance_to_line(at, from, to) - bonus
        };
        let near = self.hits.iter().map(|hit| (distance(hit), hit.target));
        near.filter(|(it, _)| *it <= radius).min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, it)| it)
    }
}

/// The distance of a point from the straight line between two others.
pub(crate) fn distance_to_line(at: Point, from: Point, to: Point) -> f64 {
    let (dx, dy) = (to.x - from.x, to.y - from.y);
    let along = ((at.x - from.x) * dx + (at.y - from.y) * dy) / (dx * dx + dy * dy).max(1e-9);
    at.distance(from.lerp(to, scene::clamp(along, 0.0, 1.0)))
}

/// The drawing as an SVG document with this title.
pub fn svg(drawing: &Drawing, theme: &Theme, title: &str) -> String {
    let fill = |pen: &Pen| {
        let opacity = render::shapes::decimal(pen.opacity, 2);
        format!("fill=\"{}\" fill-opacity=\"{opacity}\"", pen.colour)
    };
    let stroke = |pen: &Pen| {
        let [width, opacity, dash] = [pen.width, pen.opacity, pen.dash].map(number);
        let colour = pen.colour;
        format!(
            "stroke=\"{colour}\" stroke-width=\"{width}\" stroke-opacity=\"{opacity}\" stroke-dasharray=\"{dash}\""
        )
    };
    let mut body = String::new();
    for item in &drawing.items {
        let written = match item {
            Item::Line(from, to, pen) => {
                writeln!(body, "<polyline points=\"{}\" {}/>", points(&[*from, *to]), stroke(pen))
            }
            Item::Polygon(corners, pen) => {
                writeln!(body, "<polygon points=\"{}\" {}/>", points(corners), fill(pen))
            }
            Item::Box { area, radius, fill: inside, edge } => {
                let [x, y, width, height, radius] =
                    [area.x, area.y, area.width, area.height, *radius].map(number);
                let (inside, edge) = (fill(inside), edge.as_ref().map_or_default(stroke));
                writeln!(
                    body,
                    "<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"{radius}\" {inside} {edge}/>"
                )
            }
            Item::Text { at, anchor, face, colour, text: content } if 1.0 < drawing.text_scale => {
                let (x, y) = (number(at.x), number(at.y));
                let scale = render::shapes::decimal(drawing.text_scale, 3);
                let element = text(Point::new(0.0, 0.0), *face, *anchor, colour, content);
                writeln!(body, "<g transform=\"translate({x} {y}) scale({scale})\">{element}</g>")
            }
            Item::Text { at, anchor, face, colour, text: content } => {
                body.write_str(&text(*at, *face, *anchor, colour, content))
            }
        };
        written.expect("writing to a string cannot fail");
    }
    document(drawing.size, theme, title, &body)
}
