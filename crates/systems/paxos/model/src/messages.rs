//! The kind, appearance and fields of each message.

use paxos::{Message, Proposal};
use protocol::NodeSet;
use scene::PacketKind::{Granted, Refused, Request};
use scene::Tone;
use system_api::{Config, MessageText, fill};
use view_model::{MessageView, Tag};

use crate::node_view::tone;
use crate::notes::{ballot, proposal, value};
use crate::system::core_config;

/// The kinds of messages, as scripts name them: `lose promise 1000`.
pub(crate) const KINDS: &[&str] =
    &["propose", "ask", "prepare", "promise", "accept", "accepted", "refused", "chosen"];

/// The kind of a message: one of [`KINDS`].
pub(crate) const fn kind(message: &Message) -> &'static str {
    match message {
        Message::Propose(_) => "propose",
        Message::Ask => "ask",
        Message::Prepare(_) => "prepare",
        Message::Promise { .. } => "promise",
        Message::Accept(_) => "accept",
        Message::Accepted(_) => "accepted",
        Message::Refused { .. } => "refused",
        Message::Chosen(_) => "chosen",
    }
}

/// The nodes that send messages of this kind.
pub(crate) fn senders(config: &Config, kind: &str) -> NodeSet {
    let paxos::Config { proposers, acceptors, learners, .. } = *core_config(config);
    match kind {
        "propose" => config.roster.clients().collect(),
        "prepare" | "accept" => proposers,
        "promise" | "accepted" | "refused" => acceptors,
        _ => proposers.union(learners),
    }
}

/// The label, tag and fields of a message.
pub(crate) fn text(message: &Message) -> MessageText {
    let nothing = "nothing".to_owned();
    let (letter, kind, carried_value, template, fields) = match *message {
        Message::Propose(it) => {
            ('V', Request, Some(it), "Request to propose {value}", vec![value(it)])
        }
        Message::Ask => ('V', Request, None, "Request for the chosen value", vec![]),
        Message::Prepare(it) => ('P', Request, None, "Prepare {ballot}", vec![ballot(it)]),
        Message::Promise { ballot: it, accepted } => {
            let fields = vec![ballot(it), ("accepted", accepted.map_or(nothing, proposal))];
            let label = "Promise {ballot}, accepted {accepted}";
            ('P', Granted, accepted.map(|it| it.value), label, fields)
        }
        Message::Accept(it) => {
            let fields = vec![ballot(it.ballot), value(it.value)];
            ('A', Request, Some(it.value), "Accept {value} in ballot {ballot}", fields)
        }
        Message::Accepted(it) => {
            let fields = vec![ballot(it.ballot), value(it.value)];
            ('A', Granted, Some(it.value), "Accepted {value} in ballot {ballot}", fields)
        }
        Message::Refused { ballot: it, promised } => {
            let fields = vec![ballot(it), ("promised", promised.to_string())];
            ('R', Refused, None, "Refused {ballot}, promised {promised}", fields)
        }
        Message::Chosen(it) => ('C', Granted, Some(it), "{value} is chosen", vec![value(it)]),
    };
    let (tone, label) = (carried_value.map_or(Tone::Plain, tone), fill(template, &fields));
    MessageText { view: MessageView { letter, kind, tone, label, tag: tag(message) }, fields }
}

/// The label drawn on a message.
fn tag(message: &Message) -> Tag {
    let arguments = |it: Proposal| format!("{}, {}", it.ballot, it.value);
    let tag = match *message {
        Message::Propose(value) => Tag::call("Propose", value),
        Message::Ask => Tag::new("Ask"),
        Message::Prepare(ballot) => Tag::call("Prepare", ballot),
        Message::Promise { ballot, accepted: None } => Tag::call("Promise", ballot),
        Message::Promise { ballot, accepted: Some(it) } => {
            let full = Tag::call("Promise", format!("{ballot}, {} in {}", it.value, it.ballot));
            if full.fits() { full } else { Tag::call("Promise", format!("{ballot}, {}", it.value)) }
        }
        Message::Accept(it) => Tag::call("Accept", arguments(it)),
        Message::Accepted(it) => Tag::call("Accepted", arguments(it)),
        Message::Refused { ballot, promised } => {
            Tag::call("Refused", format!("{ballot} < {promised}"))
        }
        Message::Chosen(value) => Tag::call("Chosen", value),
    };
    tag.clipped()
}
