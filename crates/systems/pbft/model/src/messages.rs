//! The message types, and how messages are drawn.

use pbft::{Proposal, SignedProposal};
use scene::PacketKind::{Granted, Request};
use scene::Tone;
use view_model::{MessageView, Tag};

use crate::labels::{
    digest_tone, format_proposals, letter, request_label, request_name, request_names, tone,
};
use crate::service::result_text;
use crate::system::Message;

/// The message types, as scripts name them: `lose prepare 1000`.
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

/// How a message is drawn. Messages about a request have its colour.
pub(crate) fn view(message: &Message) -> MessageView {
    let (letter, kind, tone) = match message {
        Message::Request(it) => ('R', Request, tone(it.id)),
        Message::PrePrepare(it) => ('P', Request, digest_tone(it.proposal().digest)),
        Message::Prepare(it) => ('P', Request, digest_tone(it.0.digest)),
        Message::Commit(it) => ('C', Request, digest_tone(it.0.digest)),
        Message::Reply(it) => ('A', Granted, tone(it.id)),
        Message::Checkpoint(_) => ('K', Request, Tone::Plain),
        Message::ViewChange(_) => ('V', Request, Tone::Plain),
        Message::NewView(_) => ('N', Request, Tone::Plain),
        Message::Status(_) => ('S', Request, Tone::Plain),
        Message::State(..) => ('T', Granted, Tone::Plain),
    };
    MessageView { letter, kind, tone, label: label(message), tag: tag(message).clipped() }
}

/// The name in the paper: `PRE-PREPARE`.
fn name(message: &Message) -> String {
    kind(message).to_ascii_uppercase()
}

/// The text on a message in the picture: `PREPARE A`.
fn tag(message: &Message) -> Tag {
    let name = name(message);
    let spaced = |arguments: String| Tag::spaced(&name, arguments);
    let ordering = |it: Proposal| spaced(request_label(it.digest, it.number));
    match message {
        Message::Request(it) => spaced(letter(it.id)),
        Message::PrePrepare(it) => ordering(it.proposal()),
        Message::Prepare(it) => ordering(it.0),
        Message::Commit(it) => ordering(it.0),
        Message::Reply(it) => spaced(format!("{}: {}", letter(it.id), result_text(it.result))),
        Message::Checkpoint(it) => spaced(format!("#{}", it.number.0)),
        Message::ViewChange(it) => {
            let requests = request_names(carried(message));
            let tags = [format!("{requests} prepared"), requests];
            first_that_fits(message, tags.map(|it| Tag::separated(&name, ": ", it)))
                .unwrap_or_else(|| spaced(format!("v{}", it.view.0)))
        }
        Message::NewView(it) => {
            let view = format!("v{}", it.view.0);
            let tags =
                [format_proposals(carried(message).into_iter()), request_names(carried(message))];
            first_that_fits(message, tags.map(|it| spaced(format!("{view}: {it}"))))
                .unwrap_or_else(|| spaced(view))
        }
        // Like a heartbeat, it is background traffic that no story is about.
        Message::Status(_) => Tag::default(),
        Message::State(stable, _) => spaced(format!("#{}", stable.number.0)),
    }
}

/// The proposals that a message of a view change carries into the new view.
fn carried(message: &Message) -> Vec<Proposal> {
    if let Message::ViewChange(it) = message {
        it.prepared.iter().map(|it| it.proposed.proposal()).collect()
    } else if let Message::NewView(it) = message {
        it.proposals.iter().map(SignedProposal::proposal).collect()
    } else {
        Vec::new()
    }
}

/// The first of these tags that is short enough. None if the message carries no proposal to name.
fn first_that_fits(message: &Message, tags: [Tag; 2]) -> Option<Tag> {
    let fitting = tags.into_iter().find(Tag::fits);
    fitting.filter(|_| !carried(message).is_empty())
}

/// A message in one line: `PREPARE A (#1, view 0)`.
pub(crate) fn label(message: &Message) -> String {
    let name = name(message);
    let ordering = |it: Proposal| {
        format!("{name} {} (#{}, view {})", request_name(it.digest), it.number.0, it.view.0)
    };
    match message {
        Message::Request(it) => format!("{name} {}: {}", letter(it.id), it.operation.0),
        Message::PrePrepare(it) => ordering(it.proposal()),
        Message::Prepare(it) => ordering(it.0),
        Message::Commit(it) => ordering(it.0),
        Message::ViewChange(it) => {
            let prepared = format_proposals(carried(message).into_iter());
            format!("{name} (view {}, prepared: {prepared})", it.view.0)
        }
        Message::NewView(it) => {
            let proposals = format_proposals(carried(message).into_iter());
            format!("{name} (view {}, carried over: {proposals})", it.view.0)
        }
        Message::Status(it) => format!("{name} (view {}, executed {})", it.view.0, it.executed.0),
        Message::Reply(_) | Message::Checkpoint(_) | Message::State(..) => tag(message).into(),
    }
}
