//! The messages in words. Each has its kind, its look and its fields here and nowhere else.

use lab::MessageView;
use lab::kit::{Config, MessageText, fill};
use paxos::Message;
use protocol::NodeSet;
use scene::PacketKind::{Granted, Refused, Request};

use crate::note::{ballot, number, proposal, tone, value};
use crate::system::nodes;

/// The kinds of messages, as a person types them: `lose promise 1000`.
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
    let paxos::Config { proposers, acceptors, learners, .. } = *nodes(config);
    match kind {
        "propose" => config.roster.clients().collect(),
        "prepare" | "accept" => proposers,
        "promise" | "accepted" | "refused" => acceptors,
        _ => proposers.union(learners),
    }
}

/// A message as people see it.
pub(crate) fn text(message: &Message) -> MessageText {
    let nothing = "nothing".to_owned();
    let (letter, kind, about, template, fields) = match *message {
        Message::Propose(it) => ('V', Request, None, "Please propose {value}", vec![value(it)]),
        Message::Ask => ('V', Request, None, "Which value is chosen?", vec![]),
        Message::Prepare(it) => ('P', Request, Some(it), "Prepare {ballot}", vec![ballot(it)]),
        Message::Promise { ballot: it, accepted } => {
            let accepted = ("accepted", accepted.map_or(nothing, proposal));
            let label = "Promise {ballot}, accepted {accepted}";
            ('P', Granted, Some(it), label, vec![ballot(it), accepted])
        }
        Message::Accept(it) => {
            let fields = vec![ballot(it.ballot), value(it.value)];
            ('A', Request, Some(it.ballot), "Accept {value} in ballot {ballot}", fields)
        }
        Message::Accepted(it) => {
            let fields = vec![ballot(it.ballot), value(it.value)];
            ('A', Granted, Some(it.ballot), "Accepted {value} in ballot {ballot}", fields)
        }
        Message::Refused { ballot: it, promised } => {
            let fields = vec![ballot(it), ("promised", number(promised))];
            ('R', Refused, Some(promised), "Refused {ballot}, promised {promised}", fields)
        }
        Message::Chosen(it) => ('C', Granted, None, "{value} is chosen", vec![value(it)]),
    };
    let view = MessageView {
        letter,
        kind,
        tone: tone(about),
        label: fill(template, &fields),
        tag: String::new(),
    };
    MessageText { view, fields }
}
