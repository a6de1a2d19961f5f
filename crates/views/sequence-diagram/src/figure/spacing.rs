//! Spaces the events of a figure: in their order, and each as far left as the labels allow.
//!
//! Invariant: a later step is never to the left of an earlier one, on any row.

use scene::geometry::elapsed;
use scene::{Order, PacketKind, Tone};
use view_model::{StepInput, rounded_duration};

use super::waves::Place;
use super::{Figure, Label};
use crate::diagram::{Diagram, MarkShape};
use crate::draw::View;

/// The least width of an arrow, in CSS pixels.
pub(crate) const FLIGHT: f64 = 34.0;
/// The space between two labels.
const GAP: f64 = 8.0;
/// The least distance between events at different times.
const TICK: f64 = 2.0;
/// A wait is told if it lasts so many network latencies, and a tenth of the story.
const LONG_WAIT: u64 = 8;
/// The width of the break that stands for it.
const BREAK: f64 = 44.0;

/// The positions of the steps that a figure shows.
pub(crate) struct Spacing {
    /// In order of time. The first is the start of the story.
    pub(crate) columns: Vec<Column>,
    /// The column of each step, in order of the steps.
    steps: Vec<(u64, usize)>,
    claims: Vec<Claim>,
}

/// Steps that have the same time and position.
pub(crate) struct Column {
    pub(crate) first_step: u64,
    pub(crate) at_us: u64,
    pub(crate) x: f64,
    /// How long nothing has happened before it, if that was long.
    pub(crate) wait: Option<Label>,
}

/// What a figure gives up to fit. Each includes those before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Density {
    /// Nothing.
    Roomy,
    /// The labels between the rows take the room that is left, and those of calls get half theirs.
    Compact,
    /// The headings alternate between two lines.
    Staggered,
    /// The headings are only names, and of a row's chips only the latest has its text.
    Sketch,
}

/// The room that a label needs on each side of its step.
struct Claim {
    /// Rows have the odd tracks, and the spaces around them the even ones. Raised headings have
    /// the last.
    track: usize,
    step: u64,
    left: f64,
    right: f64,
}

/// The least distance of a step from an earlier one. Step 0 is the left edge.
struct Distance {
    from: u64,
    to: u64,
    pixels: f64,
}

impl Spacing {
    pub(crate) fn new(figure: &Figure<'_>, view: &View) -> Self {
        let story = figure.story;
        let claims = claims(figure);
        let mut distances = distances(figure, &claims);
        distances.order_by_key(|distance| distance.to);
        let start = Column { first_step: 0, at_us: story.from_us(), x: 0.0, wait: None };
        let mut spacing = Self { columns: vec![start], steps: Vec::new(), claims };
        // The messages that are still on their way share a last column.
        let ahead = story.arrows.iter().filter(|arrow| arrow.end.is_none() && !arrow.is_held());
        let now_us = story.steps.last().map_or(0, |last| last.at_us).max(view.now_us);
        let due = ahead.filter(|arrow| view.filter.shows(arrow)).map(|arrow| arrow.message.due_us);
        let due_us = due.filter(|us| now_us <= *us).max().unwrap_or(now_us + view.latency_us);
        let end_us = story.steps.last().map_or(0, |last| last.at_us);
        let duration_us = end_us.saturating_sub(story.from_us().max(view.start_us()));
        let long_wait_us = (LONG_WAIT * view.latency_us).max(duration_us / 10);
        // What precedes the first event is no wait.
        let waits_from_us = (story.from_us() + 1).max(view.start_us());
        for own in distances.chunk_by(|a, b| a.to == b.to) {
            let at_us = story.step(own[0].to).map_or(due_us, |record| record.at_us);
            let last_us = spacing.columns[spacing.columns.len() - 1].at_us;
            let idle_us = at_us - last_us;
            let is_long = long_wait_us < idle_us && waits_from_us <= last_us;
            spacing.push(own, at_us, is_long.then(|| wait_label(story, own[0].to, idle_us)));
        }
        spacing
    }

    /// Places the step at which all these distances end.
    fn push(&mut self, distances: &[Distance], at_us: u64, wait: Option<Label>) {
        let step = distances[0].to;
        let last = self.columns.last().expect("the start has a column");
        let least = distances.iter().map(|own| self.x(own.from).unwrap_or(0.0) + own.pixels);
        let x = least.fold(last.x, f64::max);
        let follows_last = distances.iter().any(|own| last.first_step <= own.from);
        if at_us == last.at_us && !follows_last {
            self.columns.last_mut().expect("the start has a column").x = x;
        } else {
            let x = x.max(last.x + if wait.is_some() { BREAK } else { TICK });
            self.columns.push(Column { first_step: step, at_us, x, wait });
        }
        self.steps.push((step, self.columns.len() - 1));
    }

    /// None for a step of which the figure shows nothing.
    pub(crate) fn x(&self, step: u64) -> Option<f64> {
        let index = self.steps.binary_search_by_key(&step, |(own, _)| *own).ok()?;
        Some(self.columns[self.steps[index].1].x)
    }

    /// The position of a time at or after this step, and before the next.
    pub(crate) fn x_after(&self, step: u64, at_us: u64) -> f64 {
        let next = self.columns.partition_point(|column| column.first_step <= step);
        let before = &self.columns[next - 1];
        match self.columns.get(next) {
            Some(after) if before.at_us < after.at_us => {
                before.x + (after.x - before.x) * elapsed(before.at_us, after.at_us, at_us)
            }
            Some(_) | None => before.x,
        }
    }

    /// Where the labels end, up to those of this step.
    pub(crate) fn reach(&self, step: u64) -> f64 {
        let shown = self.claims.iter().filter(|claim| claim.step <= step);
        shown.filter_map(|claim| Some(self.x(claim.step)? + claim.right)).fold(0.0, f64::max)
    }

    pub(crate) fn length(&self) -> f64 {
        self.x_after(u64::MAX, 0).max(self.reach(u64::MAX)).max(1.0)
    }
}

/// What to say of a wait that ends at this step. A timeout counts from when its timer was set,
/// which other events may have followed.
fn wait_label(story: &Diagram, step: u64, idle_us: u64) -> Label {
    let text = if let Some(record) = story.step(step)
        && matches!(record.input, StepInput::Timer { is_timeout: true, .. })
        && let Some(set) = record.parent.and_then(|parent| story.step(parent))
    {
        format!("{} timeout", rounded_duration(record.at_us - set.at_us))
    } else {
        format!("{} later", rounded_duration(idle_us))
    };
    Label::new(&text, Tone::Plain)
}

/// By track, and then in order.
fn claims(figure: &Figure<'_>) -> Vec<Claim> {
    let centred =
        |track, step, width: f64| Claim { track, step, left: width / 2.0, right: width / 2.0 };
    let starting = |track, step, width| Claim { track, step, left: 0.0, right: width };
    let track_of = |node| 2 * figure.row(node) + 1;
    let mut claims = Vec::new();
    for chip in &figure.chips {
        claims.push(centred(track_of(chip.node), chip.step, figure.chip_width(chip)));
    }
    // After the chips, so that what follows keeps its distance from a bar that begins at one.
    for bar in &figure.bars {
        let reach = figure.label_reach(bar);
        claims.extend(reach.map(|reach| starting(track_of(bar.node), bar.from, reach - GAP)));
    }
    // A refusal leaves after the box that is its reason, or its request would seem to have come with
    // the one that won.
    for flight in figure.waves.iter().flat_map(|wave| &wave.flights) {
        let message = &figure.story.arrows[flight.arrow].message;
        if message.view.kind == PacketKind::Refused && figure.chip(flight.from).is_none() {
            claims.push(centred(track_of(message.from), flight.from, GAP));
        }
    }
    for wave in &figure.waves {
        let (step, width) = (wave.flights[0].from, wave.label.width);
        claims.extend(match wave.place {
            Place::Above | Place::Heading => {
                let track = if wave.is_raised { usize::MAX } else { 0 };
                Some(starting(track, step, width - GAP + 1.0))
            }
            Place::Below => Some(starting(2 * figure.rows.len(), step, width)),
            Place::Between(row) if figure.density == Density::Roomy => {
                Some(centred(2 * row, step, width))
            }
            // Without its label, the reply to a call would seem to answer another one.
            Place::Between(row) if figure.is_call(wave) => {
                Some(Claim { right: 0.0, ..centred(2 * row, step, width) })
            }
            Place::Between(_) | Place::Implied => None,
        });
    }
    claims.order_by_key(|claim| (claim.track, claim.step));
    claims
}

fn distances(figure: &Figure<'_>, claims: &[Claim]) -> Vec<Distance> {
    let mut distances = Vec::new();
    let mut keep_apart = |from: u64, to: u64, pixels: f64| {
        distances.extend((from < to).then_some(Distance { from, to, pixels }));
    };
    for claim in claims {
        keep_apart(0, claim.step, claim.left + TICK);
    }
    for pair in claims.windows(2).filter(|pair| pair[0].track == pair[1].track) {
        keep_apart(pair[0].step, pair[1].step, pair[0].right + GAP + pair[1].left);
    }
    for bar in &figure.bars {
        keep_apart(bar.from, bar.to.unwrap_or(0), figure.label_reach(bar).unwrap_or(0.0));
    }
    for wave in &figure.waves {
        for flight in &wave.flights {
            keep_apart(0, flight.from, 0.0);
            // An arrow has to come out from behind the chips at its ends.
            let chips = [flight.from, flight.to].into_iter().filter_map(|step| figure.chip(step));
            let covered: f64 = chips.map(|chip| figure.chip_width(chip) / 4.0).sum();
            keep_apart(flight.from, flight.to, FLIGHT + covered);
        }
        if wave.place == Place::Heading {
            keep_apart(wave.flights[0].from, wave.first_arrival(), figure.column_width(wave));
        }
    }
    for mark in figure.story.marks.iter().filter(|mark| mark.shape == MarkShape::Violation) {
        keep_apart(0, mark.step, 0.0);
    }
    for pair in figure.story.steps.windows(2).filter(|pair| pair[0].cuts != pair[1].cuts) {
        keep_apart(0, pair[1].step, 0.0);
    }
    distances
}
