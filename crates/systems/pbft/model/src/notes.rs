//! Converts notes, the structured log events of nodes, to trace codes and fields. These are stored
//! names, which cannot change. `notes.txt` has the event-log template for each code.

use pbft::{Digest, Proposal, Rejection, SeqNo, Timestamp, View, ViewChangeReason};
use protocol::{NodeId, NodeSet};
use system_api::{Data, Datum, Roster};
use view_model::MarkKind;

use crate::service::stored_result;
use crate::system::{Message, Note};
use crate::{behaviours, trace};

/// A field of a note or a message.
type Field<V = Datum> = (&'static str, V);

/// The first four hexadecimal digits of a digest.
pub(crate) fn short_digest(value: Digest) -> String {
    if value == Digest::NULL {
        "null".to_owned()
    } else {
        value.to_string().chars().take(4).collect()
    }
}

pub(crate) fn digest<V: From<String>>(it: Digest) -> Field<V> {
    ("digest", short_digest(it).into())
}

pub(crate) fn number<V: From<String>>(it: SeqNo) -> Field<V> {
    ("number", it.0.to_string().into())
}

pub(crate) fn view<V: From<String>>(it: View) -> Field<V> {
    ("view", it.0.to_string().into())
}

pub(crate) fn proposal<V: From<String>>(it: Proposal) -> Vec<Field<V>> {
    vec![number(it.number), view(it.view), digest(it.digest)]
}

/// Formats proposals as `3 (ebe1), 4 (533f)`, or `nothing`.
pub(crate) fn proposal_list(proposals: impl Iterator<Item = Proposal>) -> String {
    let items: Vec<String> =
        proposals.map(|it| format!("{} ({})", it.number.0, short_digest(it.digest))).collect();
    if items.is_empty() { "nothing".to_owned() } else { items.join(", ") }
}

fn count(have: u64, need: u64) -> Field {
    let surplus = format!("{have}, and {need} are enough");
    ("count", Datum::Text(if need < have { surplus } else { format!("{have} of {need}") }))
}

/// The code of a note and its fields.
#[expect(clippy::too_many_lines, reason = "a table with a row for each note")]
pub(crate) fn fields(roster: &Roster, note: &Note) -> (&'static str, Data) {
    let node = |it: NodeId| ("node", it.into());
    let signed_by = |it: NodeSet| ("by", roster.list(it.iter()).into());
    let request = |client: NodeId, timestamp: Timestamp| {
        ("request", format!("request {} of {}", timestamp.0, roster.display_name(client)).into())
    };
    let extend = |it: Proposal, extra: Data| [proposal(it), extra].concat();
    match note {
        Note::Started { view: View(0), executed: SeqNo(0) } => ("started", vec![]),
        Note::Started { view: it, executed } => {
            ("restarted", vec![view(*it), ("executed", executed.0.to_string().into())])
        }
        Note::Rejected { from, reason } => rejection(node(*from), *reason),
        Note::ReceivedRequest { client, timestamp } => {
            ("took-request", vec![request(*client, *timestamp)])
        }
        Note::Relayed { client, timestamp, primary } => {
            ("relayed", vec![request(*client, *timestamp), node(*primary)])
        }
        Note::ResentReply { client, timestamp } => {
            ("repeated-reply", vec![request(*client, *timestamp)])
        }
        Note::Proposed { proposal: it, client, timestamp, .. } => {
            ("proposed", extend(*it, vec![request(*client, *timestamp)]))
        }
        Note::ReachedWatermark { high } => ("reached-watermark", vec![number(*high)]),
        Note::Accepted { proposal: it } => ("accepted", proposal(*it)),
        Note::CountedPrepare { from, proposal: it, have, need } => {
            ("counted-prepare", extend(*it, vec![node(*from), count(*have, *need)]))
        }
        Note::Prepared { proposal: it, signers } => {
            ("prepared", extend(*it, vec![signed_by(*signers)]))
        }
        Note::CountedCommit { from, proposal: it, have, need } => {
            ("counted-commit", extend(*it, vec![node(*from), count(*have, *need)]))
        }
        Note::Committed { proposal: it, signers } if signers.is_empty() => {
            ("committed-early", extend(*it, vec![]))
        }
        Note::Committed { proposal: it, signers } => {
            ("committed", extend(*it, vec![signed_by(*signers)]))
        }
        Note::BlockedByGap { number: it, missing } => {
            ("waits-for-lower", vec![number(*it), ("missing", missing.0.to_string().into())])
        }
        Note::Executed { number: it, client, timestamp, operation, result } => {
            let fields = vec![
                number(*it),
                request(*client, *timestamp),
                ("operation", operation.0.to_string().into()),
                ("answer", stored_result(*result).into()),
            ];
            ("executed", fields)
        }
        Note::ExecutedNull { number: it } => ("executed-nothing", vec![number(*it)]),
        Note::SkippedDuplicate { number: it, client, timestamp } => {
            ("skipped-repeated", vec![number(*it), request(*client, *timestamp)])
        }
        Note::TookCheckpoint { number: it, digest: state } => {
            ("took-checkpoint", vec![number(*it), digest(*state)])
        }
        Note::CountedCheckpoint { from, number: it, digest: state, have, need } => {
            let fields = vec![node(*from), number(*it), digest(*state), count(*have, *need)];
            ("counted-checkpoint", fields)
        }
        Note::Stable { number: it, signers } => ("stable", vec![number(*it), signed_by(*signers)]),
        Note::Diverged { number: it, own_digest, stable } => (
            "diverged",
            vec![number(*it), digest(*stable), ("own", short_digest(*own_digest).into())],
        ),
        Note::SentState { to, number: it } => ("sent-state", vec![node(*to), number(*it)]),
        Note::InstalledState { from, number: it } => ("took-state", vec![node(*from), number(*it)]),
        Note::RequestedRetransmission { executed, .. } => {
            ("asked-for-missing", vec![("executed", executed.0.to_string().into())])
        }
        Note::StartedViewChange { view: it, reason, prepared, .. } => {
            let mut fields =
                vec![view(*it), ("prepared", proposal_list(prepared.iter().copied()).into())];
            let code = match reason {
                ViewChangeReason::TimedOut(pbft::Awaited::Request(client, timestamp)) => {
                    fields.push(request(*client, *timestamp));
                    "lost-patience"
                }
                ViewChangeReason::TimedOut(pbft::Awaited::NewView(_)) => "waited-for-view",
                ViewChangeReason::Joined(signers) => {
                    fields.push(signed_by(*signers));
                    "joined"
                }
                ViewChangeReason::Commanded => "wants-view",
                ViewChangeReason::Restarted => "still-wants-view",
            };
            (code, fields)
        }
        Note::CountedViewChange { from, view: it, have, need } => {
            ("counted-view-change", vec![node(*from), view(*it), count(*have, *need)])
        }
        Note::SentNewView { view: it, signers, proposals, .. } => {
            let proposals = ("proposals", proposal_list(proposals.iter().copied()).into());
            ("began-view", vec![view(*it), signed_by(*signers), proposals])
        }
        Note::EnteredView { view: it, primary, proposals } => {
            let proposals = ("proposals", proposal_list(proposals.iter().copied()).into());
            ("entered-view", vec![view(*it), node(*primary), proposals])
        }
        Note::SentRequest { primary, .. } => ("asked", vec![node(*primary)]),
        Note::BroadcastRequest { .. } => ("asked-all", vec![]),
        Note::CountedReply { from, result: it, have, need } => (
            "counted-reply",
            vec![node(*from), ("answer", stored_result(*it).into()), count(*have, *need)],
        ),
        Note::AcceptedResult { result: it, signers } => {
            ("accepted-answer", vec![("answer", stored_result(*it).into()), signed_by(*signers)])
        }
        Note::QueueFull { .. } => ("still-waits", vec![]),
        Note::BecameByzantine { behaviour } => {
            ("began-to-lie", vec![("lie", behaviours::trace_name(*behaviour).into())])
        }
        Note::BecameHonest => ("became-honest", vec![]),
        Note::Censored { client, timestamp } => ("censored", vec![request(*client, *timestamp)]),
        Note::Delaying { delay } => {
            ("keeps-back", vec![("time", run_format::duration::show_us(delay.0).into())])
        }
        Note::Deviated { to, correct, sent } => {
            deviation(node(*to), correct.as_deref(), sent.as_deref())
        }
    }
}

fn rejection(node: Field, reason: Rejection) -> (&'static str, Data) {
    let (code, fields) = match reason {
        Rejection::NotMember => ("refused-stranger", vec![]),
        Rejection::InvalidSignature => ("refused-signature", vec![]),
        Rejection::InvalidProposal => ("refused-proposal", vec![]),
        Rejection::WrongView(it) => ("refused-view", vec![view(it)]),
        Rejection::OutsideWatermarks(it) => ("refused-number", vec![number(it)]),
        Rejection::ConflictingDigest { accepted, rejected } => (
            "refused-digest",
            [proposal(accepted), vec![("other", short_digest(rejected).into())]].concat(),
        ),
        Rejection::InvalidProof => ("refused-proof", vec![]),
        Rejection::TooFewViewChanges => ("refused-thin-view", vec![]),
        Rejection::WrongProposals => ("refused-new-view", vec![]),
        Rejection::WrongState => ("refused-state", vec![]),
    };
    (code, [vec![node], fields].concat())
}

fn deviation(
    node: Field,
    correct: Option<&Message>,
    sent: Option<&Message>,
) -> (&'static str, Data) {
    let label = |message: &Message| format!("“{}”", trace::label(message));
    let sent_field = sent.map(|sent| ("told", label(sent).into()));
    let correct_field = correct.map(|correct| ("truth", label(correct).into()));
    let code = match (correct, sent) {
        (Some(_), Some(_)) => "lied",
        (_, None) => "kept-silent",
        (None, Some(_)) => "made-up",
    };
    (code, [Some(node), sent_field, correct_field].into_iter().flatten().collect())
}

/// The kind of mark that a note gets on the timeline, if any.
pub(crate) const fn mark(note: &Note) -> Option<MarkKind> {
    if matches!(
        note,
        Note::StartedViewChange { .. } | Note::SentNewView { .. } | Note::BecameByzantine { .. }
    ) {
        Some(MarkKind::Role)
    } else if matches!(note, Note::Committed { .. }) {
        Some(MarkKind::Commit)
    } else if matches!(note, Note::AcceptedResult { .. }) {
        Some(MarkKind::Response)
    } else {
        None
    }
}
