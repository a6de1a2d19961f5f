//! Lays out one chart as lines and labels, which the page and the SVG export both paint.

use render::shapes::number;
use scene::{Order, Point};
use view_model::{MarkKind, Series, Signal, Timeline, Unit};

use super::ink::{Ink, MARKS};
use super::{axis, text};
use crate::base::to_f64;
use crate::ui::widgets::mark_symbol;

/// The margins around the plot area, which hold the axis labels and the symbols of marks.
const LEFT: f64 = 48.0;
const RIGHT: f64 = 12.0;
const TOP: f64 = 14.0;
const BOTTOM: f64 = 18.0;
/// The heights of the plot area for a numeric metric and for a Boolean one.
const NUMERIC_HEIGHT: f64 = 60.0;
const BOOLEAN_HEIGHT: f64 = 20.0;
/// The minimum distance between the symbols of two marks.
const SYMBOL_WIDTH: f64 = 9.0;
/// A threshold more than this many times the highest value would flatten the curve, so it gets a
/// label but no line.
const THRESHOLD_RATIO_MAX: u64 = 10;

/// The top of the axis of a latency without data.
const EMPTY_AXIS_US: u64 = 10_000;

/// What all charts of a run share.
pub(super) struct Context<'a> {
    pub(super) series: &'a Series,
    pub(super) timeline: &'a Timeline,
    /// The time of the playhead.
    pub(super) at_us: u64,
    /// The end of the time axis.
    pub(super) end_us: u64,
}

/// An element of a chart. `dashes`, `path` and `anchor` are in SVG syntax.
pub(super) enum Element {
    Stroke { ink: Ink, width: f64, dashes: &'static str, path: String },
    Text { ink: Ink, at: Point, anchor: &'static str, text: String },
}

/// A chart, ready to paint.
pub(super) struct Plot {
    pub(super) height: f64,
    /// The ends of the time axis.
    pub(super) left: f64,
    pub(super) right: f64,
    /// From back to front.
    pub(super) figures: Vec<Element>,
}

impl Plot {
    pub(super) fn new(signal: &Signal, context: &Context<'_>, width: f64) -> Self {
        let highest = signal.values.iter().chain([&signal.current]).flatten().max();
        // Only a latency can be without any value.
        let highest = highest.copied().unwrap_or(EMPTY_AXIS_US);
        let fits = |limit: &u64| *limit <= THRESHOLD_RATIO_MAX * highest;
        let ticks = axis::value_ticks(highest.max(signal.limit.filter(fits).unwrap_or(0)));
        let mut canvas = Canvas {
            right: width - RIGHT,
            bottom: TOP
                + if signal.unit == Unit::Boolean { BOOLEAN_HEIGHT } else { NUMERIC_HEIGHT },
            end_us: context.end_us,
            value_max: ticks.last().copied().unwrap_or(1),
            figures: Vec::new(),
        };
        canvas.axes(&ticks, signal.unit);
        canvas.marks(context.timeline);
        canvas.curve(signal, context);
        canvas.playhead(signal, context.at_us);
        canvas.threshold(signal);
        let Canvas { right, bottom, figures, .. } = canvas;
        Self { height: bottom + BOTTOM, left: LEFT, right, figures }
    }
}

/// The scales of a chart, and the figures drawn so far.
struct Canvas {
    right: f64,
    bottom: f64,
    end_us: u64,
    value_max: u64,
    figures: Vec<Element>,
}

impl Canvas {
    fn x(&self, at_us: u64) -> f64 {
        LEFT + (self.right - LEFT) * to_f64(at_us) / to_f64(self.end_us)
    }

    fn y(&self, value: u64) -> f64 {
        self.bottom - (self.bottom - TOP) * to_f64(value) / to_f64(self.value_max)
    }

    fn horizontal(&self, value: u64) -> String {
        format!("M{} {}H{}", number(LEFT), number(self.y(value)), number(self.right))
    }

    fn vertical(&self, at_us: u64) -> String {
        format!("M{} {}V{}", number(self.x(at_us)), number(TOP), number(self.bottom))
    }

    fn stroke(&mut self, ink: Ink, width: f64, dashes: &'static str, path: String) {
        if !path.is_empty() {
            self.figures.push(Element::Stroke { ink, width, dashes, path });
        }
    }

    fn text(&mut self, ink: Ink, (x, y): (f64, f64), anchor: &'static str, text: String) {
        self.figures.push(Element::Text { ink, at: Point::new(x, y), anchor, text });
    }

    fn axes(&mut self, ticks: &[u64], unit: Unit) {
        let mut grid = String::new();
        for &value in ticks {
            grid += &self.horizontal(value);
            let at = (LEFT - 6.0, self.y(value) + 3.5);
            self.text(Ink::Label, at, "end", axis::value_label(value, unit));
        }
        for at_us in axis::time_ticks(self.end_us) {
            grid += &self.vertical(at_us);
            let at = (self.x(at_us), self.bottom + 14.0);
            self.text(Ink::Label, at, "middle", axis::time_label(at_us));
        }
        self.stroke(Ink::Grid, 1.0, "none", grid);
    }

    /// Draws a line for every mark, and a symbol where one fits. Violations have priority.
    fn marks(&mut self, timeline: &Timeline) {
        let mut symbol_xs: Vec<f64> = Vec::new();
        let mut kinds = MARKS;
        kinds.order_by_key(|(kind, ..)| *kind);
        for (kind, ink, _) in kinds {
            let mut lines = String::new();
            for mark in timeline.marks.iter().filter(|mark| mark.kind == kind) {
                lines += &self.vertical(mark.at_us);
                let x = self.x(mark.at_us);
                if symbol_xs.iter().all(|other| SYMBOL_WIDTH <= (other - x).abs()) {
                    symbol_xs.push(x);
                    self.text(ink, (x, TOP - 4.0), "middle", mark_symbol(kind).0.to_owned());
                }
            }
            self.stroke(ink, 1.0, if kind == MarkKind::Violation { "none" } else { "1 3" }, lines);
        }
    }

    /// Draws the samples, with gaps where there is no value. Gauges are drawn as steps.
    fn curve(&mut self, signal: &Signal, context: &Context<'_>) {
        let samples = context.series.sample_times().map(|(nth, at)| (at, signal.values[nth]));
        let mut points: Vec<(u64, Option<u64>)> = samples.collect();
        if points.last().is_none_or(|(last_us, _)| *last_us < context.at_us) {
            points.push((context.at_us, signal.current));
        }
        let is_gauge = matches!(signal.unit, Unit::Boolean | Unit::Number | Unit::Duration);
        let (mut path, mut continues) = (String::new(), false);
        for (at_us, value) in points {
            if let Some(value) = value {
                let (x, y) = (number(self.x(at_us)), number(self.y(value)));
                let segment = match (continues, is_gauge) {
                    // `h0` makes a lone sample visible as a dot.
                    (false, _) => format!("M{x} {y}h0"),
                    (true, true) => format!("H{x}V{y}"),
                    (true, false) => format!("L{x} {y}"),
                };
                path += &segment;
            }
            continues = value.is_some();
        }
        self.stroke(Ink::Curve, 1.75, "none", path);
    }

    fn playhead(&mut self, signal: &Signal, at_us: u64) {
        self.stroke(Ink::Playhead, 1.0, "none", self.vertical(at_us));
        if let Some(value) = signal.current {
            let dot = format!("M{} {}h0", number(self.x(at_us)), number(self.y(value)));
            self.stroke(Ink::Curve, 6.5, "none", dot);
        }
    }

    fn threshold(&mut self, signal: &Signal) {
        let Some(limit) = signal.limit else { return };
        let mut label = format!("threshold {}", text::value(Some(limit), signal.unit));
        if limit <= self.value_max {
            self.stroke(Ink::Threshold, 1.25, "5 4", self.horizontal(limit));
        } else {
            label += " ↑";
        }
        // The label goes above the line, unless the symbols of the marks are there.
        let y = self.y(limit.min(self.value_max));
        let baseline = if y < TOP + 14.0 { y + 12.0 } else { y - 4.0 };
        self.text(Ink::Threshold, (self.right, baseline), "end", label);
    }
}
