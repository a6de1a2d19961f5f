//! Equal messages that travel together are a wave, which has one label.

use std::collections::BTreeSet;

use protocol::NodeId;
use run_format::Detail;
use scene::{PacketKind, Tone};
use view_model::{StepRecord, Transmission};

use super::{Figure, Label, attempts, calls, retries};
use crate::diagram::Diagram;
use crate::draw::View;
use crate::filter::Heartbeats;

/// Among how many of the latest waves a message looks for its own.
const LOOK_BACK: usize = 8;

pub(crate) struct Wave {
    /// Never empty, and in the order of sending.
    pub(crate) flights: Vec<Flight>,
    pub(crate) label: Label,
    pub(crate) place: Place,
    /// Whether its label is on a second line above the rows.
    pub(crate) is_raised: bool,
}

/// An arrow, by its index, with the steps at its ends.
#[derive(Clone, Copy)]
pub(crate) struct Flight {
    pub(crate) arrow: usize,
    pub(crate) from: u64,
    /// For a message that has not arrived, a number of its own after the last step.
    pub(crate) to: u64,
}

/// Where the label of a wave goes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Place {
    /// Above its sender, which is the first row.
    Above,
    /// Below its sender, which is the last row.
    Below,
    /// At the top of a band across all rows.
    Heading,
    /// On an arrow, above the row with this index.
    Between(usize),
    /// Nowhere, unless it is the subject: the state of its sender says the same.
    Implied,
}

pub(super) fn of(figure: &Figure<'_>, view: &View, folded: &BTreeSet<usize>) -> Vec<Wave> {
    let story = figure.story;
    let mut waves: Vec<Wave> = Vec::new();
    for flight in flights(story, view, folded) {
        let message = &story.arrows[flight.arrow].message;
        let tone = figure.tone(message);
        let is_own = |wave: &&mut Wave| {
            story.arrows[wave.flights[0].arrow].message.view.tag == message.view.tag
                && wave.label.tone == tone
                && wave.flights.iter().any(|other| flight.from < other.to.max(other.from + 1))
        };
        if let Some(wave) = waves.iter_mut().rev().take(LOOK_BACK).find(is_own) {
            wave.flights.push(flight);
            continue;
        }
        let text: &str = match message.view.kind {
            _ if !view.hidden.contains(&Detail::Labels) => &message.view.tag,
            PacketKind::Request => "message",
            PacketKind::Granted | PacketKind::Refused => "reply",
        };
        let label = Label::new(text, tone);
        waves.push(Wave { flights: vec![flight], label, place: Place::Implied, is_raised: false });
    }
    // The top belongs to one wave at a time, until its first message arrives.
    let mut top_is_free_from = 0;
    for wave in &mut waves {
        wave.place = place(wave, figure, top_is_free_from);
        if matches!(wave.place, Place::Above | Place::Heading) {
            top_is_free_from = wave.first_arrival().max(wave.flights[0].from + 1);
        }
    }
    waves
}

impl Wave {
    pub(crate) fn has_one_sender(&self, story: &Diagram) -> bool {
        let sender = |flight: &Flight| story.arrows[flight.arrow].message.from;
        self.flights.iter().all(|flight| sender(flight) == sender(&self.flights[0]))
    }

    pub(crate) fn first_arrival(&self) -> u64 {
        let travelling = self.flights.iter().filter(|flight| flight.from < flight.to);
        travelling.map(|flight| flight.to).min().unwrap_or(self.flights[0].from)
    }
}

/// The indexes of the arrows that are left out as routine.
pub(super) fn folded(diagram: &Diagram, story: &Diagram, view: &View) -> BTreeSet<usize> {
    if view.filter.heartbeats == Heartbeats::Shown {
        return BTreeSet::new();
    }
    let mut folded = retries::idle(story, &view.filter);
    // A script tells the calls that it wants, and its captions may name any of them.
    if diagram.story.is_none() && view.is_spaced() {
        folded.extend(calls::routine(story));
        folded.extend(attempts::repeated(story));
    }
    folded
}

fn flights(story: &Diagram, view: &View, folded: &BTreeSet<usize>) -> Vec<Flight> {
    let arrows = story.arrows.iter().enumerate();
    let shown = arrows.filter(|(index, arrow)| view.filter.shows(arrow) && !folded.contains(index));
    let flights = shown.filter_map(|(index, arrow)| {
        let message = &arrow.message;
        if message.sent_us < view.start_us() {
            return None;
        }
        // A short wait for the disk is no part of the story.
        let produced = message.produced_in.and_then(|step| story.step(step)).filter(|record| {
            !view.is_about_latency && message.sent_us < record.at_us + view.latency_us
        });
        let from = produced.or_else(|| story.step(message.sent_in?)).map(|record| record.step);
        let to = arrow.end.map_or(story.last_step() + 1 + index as u64, |end| end.step);
        Some(Flight { arrow: index, from: from?, to })
    });
    flights.collect()
}

impl Figure<'_> {
    /// A lie and a refusal are red.
    pub(crate) fn tone(&self, message: &Transmission) -> Tone {
        let produced = message.produced_in.and_then(|step| self.story.step(step));
        let is_lie = produced.is_some_and(|record| record.deceived.contains(NodeId(message.to)));
        if is_lie || message.view.kind == PacketKind::Refused {
            Tone::Bad
        } else {
            message.view.tone
        }
    }
}

fn place(wave: &Wave, figure: &Figure<'_>, top_is_free_from: u64) -> Place {
    let message_of = |flight: &Flight| &figure.story.arrows[flight.arrow].message;
    let (start, message) = (wave.flights[0].from, message_of(&wave.flights[0]));
    if message.is_heartbeat() || is_implied(message, figure) {
        return Place::Implied;
    }
    let (sender, receiver) = (figure.row(message.from), figure.row(message.to));
    let has_one_sender = wave.has_one_sender(figure.story);
    let is_broadcast = 1 < wave.flights.iter().filter(|flight| flight.from == start).count();
    let can_use_top = top_is_free_from <= start && wave.label.tone != Tone::Bad;
    // Among peers, the same phase can begin on any row.
    let is_outsider = figure.kind(message.from) != figure.kind(message.to);
    let is_request = message.view.kind == PacketKind::Request;
    let is_initiative = has_one_sender && is_request && (is_outsider || is_broadcast);
    let is_phase = if has_one_sender {
        // Above the row of a peer, a heading would seem to be that peer's message.
        is_broadcast && figure.kind(figure.rows[0]) != figure.kind(message.from)
    } else {
        is_broadcast || (is_outsider && !is_request && !is_answer(message, figure.story))
    };
    if can_use_top && is_initiative && sender == 0 {
        Place::Above
    } else if is_initiative && sender + 1 == figure.rows.len() && (is_outsider || !is_phase) {
        Place::Below
    } else if can_use_top && is_phase && !message.view.tag.is_phrase() {
        Place::Heading
    } else if sender < receiver {
        Place::Between(sender + 1)
    } else {
        Place::Between(sender)
    }
}

/// Whether a message goes straight back to the sender of the one that caused it.
fn is_answer(message: &Transmission, story: &Diagram) -> bool {
    let cause = message.produced_in.and_then(|step| story.step(step));
    cause.and_then(StepRecord::delivered).is_some_and(|request| request.from == message.to)
}

/// Whether a reply only confirms the state that its request has brought about. One in another
/// colour carries something else, such as a value that was accepted earlier.
fn is_implied(message: &Transmission, figure: &Figure<'_>) -> bool {
    let Some(chip) = message.produced_in.and_then(|step| figure.chip(step)) else { return false };
    let record = figure.story.step(chip.step);
    let mut milestones = record.into_iter().flat_map(|record| &record.milestones);
    message.view.kind == PacketKind::Granted
        && is_answer(message, figure.story)
        && milestones.any(|milestone| {
            !milestone.is_phase && [Tone::Plain, milestone.tone].contains(&message.view.tone)
        })
}
