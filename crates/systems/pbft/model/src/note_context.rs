//! The extra values that event-log templates need to render a note (a structured log event).

use pbft::{Awaited, Rejection, ViewChangeReason};
use sim::{Reference, Sentence};
use system_api::{Config, Data, Fields, data, fields_to_data};

use crate::labels::{format_proposals, letter, request_name};
use crate::service::result_text;
use crate::system::{Message, Note, core_config};
use crate::{behaviours, deviations};

/// All values that the sentence of a note needs beyond its trace fields.
pub(crate) fn context(config: &Config, note: &Note) -> Data {
    if let Note::Deviated { correct, sent, .. } = note {
        let (sent, correct) = (sent.as_deref(), correct.as_deref());
        let (sent_label, correct_label) = deviations::labels(sent, correct);
        return data! {
            sent: sent.zip(sent_label).map(with_references),
            correct: correct.zip(correct_label).map(with_references),
        };
    }
    let mut fields = name_fields(config, note);
    if let Note::Executed { result, .. }
    | Note::CountedReply { result, .. }
    | Note::AcceptedResult { result, .. } = note
    {
        fields.push(("result", result_text(*result)));
    }
    if let Note::CountedPrepare { have, need, .. }
    | Note::CountedCommit { have, need, .. }
    | Note::CountedCheckpoint { have, need, .. }
    | Note::CountedViewChange { have, need, .. }
    | Note::CountedReply { have, need, .. } = note
    {
        let tally = if need < have {
            format!("{have} ({need} needed)")
        } else {
            format!("{have} of {need}")
        };
        fields.push(("tally", tally));
    }
    fields_to_data(fields)
}

/// The label of a message, as a phrase that refers to its sequence number and view. An explanation
/// needs them to pick the lie that concerns its event.
fn with_references((message, label): (&Message, String)) -> Sentence {
    let proposal = if let Message::PrePrepare(signed) = message {
        signed.proposal()
    } else if let Message::Prepare(vote) = message {
        vote.0
    } else if let Message::Commit(vote) = message {
        vote.0
    } else {
        return label.into();
    };
    Sentence::from(label)
        .referring_to(Reference::entry(proposal.number.0))
        .referring_to(Reference::epoch(proposal.view.0))
}

/// The letters of requests, and descriptions of Byzantine behaviour.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other notes need only their own fields")]
fn name_fields(config: &Config, note: &Note) -> Fields {
    let request =
        |client, timestamp| ("name", letter(core_config(config).request_id(client, timestamp)));
    match note {
        Note::ReceivedRequest { client, timestamp }
        | Note::Censored { client, timestamp }
        | Note::Relayed { client, timestamp, .. }
        | Note::ResentReply { client, timestamp }
        | Note::Executed { client, timestamp, .. }
        | Note::SkippedDuplicate { client, timestamp, .. } => vec![request(*client, *timestamp)],
        Note::Proposed { proposal, .. }
        | Note::Accepted { proposal }
        | Note::CountedPrepare { proposal, .. }
        | Note::Prepared { proposal, .. }
        | Note::CountedCommit { proposal, .. }
        | Note::Committed { proposal, .. } => vec![("name", request_name(proposal.digest))],
        Note::Rejected { reason: Rejection::ConflictingDigest { accepted, rejected }, .. } => {
            vec![("name", request_name(accepted.digest)), ("rejected", request_name(*rejected))]
        }
        Note::StartedViewChange { reason, prepared, .. } => {
            let mut fields = vec![("list", format_proposals(prepared.iter().copied()))];
            if let ViewChangeReason::TimedOut(Awaited::Request(client, timestamp)) = reason {
                fields.push(request(*client, *timestamp));
            }
            fields
        }
        Note::SentNewView { proposals, .. } | Note::EnteredView { proposals, .. } => {
            vec![("list", format_proposals(proposals.iter().copied()))]
        }
        Note::BecameByzantine { behaviour } => {
            vec![("behaviour", behaviours::summary(*behaviour).to_owned())]
        }
        _ => Fields::new(),
    }
}
