//! The messages in words. Each has its kind, its look and its fields here and nowhere else.

use lab::MessageView;
use lab::kit::{Fields, MessageText, fill};
use pbft::{Proposal, View};
use scene::PacketKind::{Granted, Request};
use scene::Tone;

use crate::note::{digest, number, numbers, proposal};
use crate::service::answer;
use crate::system::Message;

/// The kinds of messages, as a person types them: `lose prepare 1000`.
pub(crate) const KINDS: &[&str] = &[
    "request",
    "pre-prepare",
    "prepare",
    "commit",
    "reply",
    "checkpoint",
    "view-change",
    "new-view",
    "status",
    "state",
];

/// The kind of a message: one of [`KINDS`].
pub(crate) const fn kind(message: &Message) -> &'static str {
    match message {
        Message::Request(_) => "request",
        Message::PrePrepare(_) => "pre-prepare",
        Message::Prepare(_) => "prepare",
        Message::Commit(_) => "commit",
        Message::Reply(_) => "reply",
        Message::Checkpoint(_) => "checkpoint",
        Message::ViewChange(_) => "view-change",
        Message::NewView(_) => "new-view",
        Message::Status(_) => "status",
        Message::State(..) => "state",
    }
}

/// A message as people see it.
pub(crate) fn text(message: &Message) -> MessageText {
    let vote = |it: Proposal| (Some(it.view), proposal(it));
    let view = |it: View| ("view", it.0.to_string());
    let (letter, kind, label, (about, fields)): (_, _, _, (Option<View>, Fields)) = match message {
        Message::Request(it) => {
            let fields = vec![
                ("operation", it.operation.0.to_string()),
                ("timestamp", it.timestamp.0.to_string()),
            ];
            ('R', Request, "Request: {operation}", (None, fields))
        }
        Message::PrePrepare(it) => {
            let operation = it.entry.as_ref().map(|entry| entry.request.operation.0.to_string());
            let (about, mut fields) = vote(it.proposal());
            fields.push(("operation", operation.unwrap_or_else(|| "nothing".to_owned())));
            ('P', Request, "Pre-prepare {number} in view {view}: {operation}", (about, fields))
        }
        Message::Prepare(it) => {
            ('P', Granted, "Prepare {number} in view {view}: {digest}", vote(it.0))
        }
        Message::Commit(it) => {
            ('C', Granted, "Commit {number} in view {view}: {digest}", vote(it.0))
        }
        Message::Reply(it) => {
            let fields = vec![
                ("answer", answer(it.answer)),
                ("timestamp", it.timestamp.0.to_string()),
                view(it.view),
            ];
            ('A', Granted, "Reply: {answer}", (Some(it.view), fields))
        }
        Message::Checkpoint(it) => {
            let fields = vec![number(it.number), digest(it.digest)];
            ('K', Granted, "Checkpoint {number}: {digest}", (None, fields))
        }
        Message::ViewChange(it) => {
            let prepared = it.prepared.iter().map(|one| one.proposed.proposal());
            let fields = vec![
                view(it.view),
                ("stable", it.stable.number.0.to_string()),
                ("prepared", numbers(prepared)),
            ];
            ('V', Request, "View change to {view}, prepared: {prepared}", (Some(it.view), fields))
        }
        Message::NewView(it) => {
            let proposals = it.proposals.iter().map(pbft::Proposed::proposal);
            let fields = vec![view(it.view), ("proposals", numbers(proposals))];
            ('N', Request, "New view {view}, proposes again: {proposals}", (Some(it.view), fields))
        }
        Message::Status(it) => {
            let fields = vec![view(it.view), ("executed", it.executed.0.to_string())];
            ('S', Request, "Status: executed {executed}", (Some(it.view), fields))
        }
        Message::State(stable, _) => {
            let fields = vec![number(stable.number), digest(stable.digest)];
            ('T', Granted, "State after {number}: {digest}", (None, fields))
        }
    };
    let tone = about.map_or(Tone::Plain, |view| Tone::Term(view.0));
    MessageText {
        view: MessageView { letter, kind, tone, label: fill(label, &fields), tag: String::new() },
        fields,
    }
}
