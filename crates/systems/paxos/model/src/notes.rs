//! Converts notes (a node's records of what it did) to codes and fields, for the event log
//! sentences in `notes.txt`. Codes, field names and their wording are stored in traces.

use paxos::{Ballot, BallotReason, Disk, Note, Proposal, Value, ValueSource};
use protocol::{NodeId, NodeSet};
use sim::{Reference, Sentence};
use system_api::{Config, Data, Datum, Roster};
use view_model::MarkKind;

type Field<V = Datum> = (&'static str, V);

/// An optional value as traces and script conditions spell it.
pub(crate) fn or_nothing(value: Option<impl ToString>) -> String {
    value.map_or("nothing".to_owned(), |value| value.to_string())
}

/// `“x” in ballot 2.1`.
pub(crate) fn proposal(proposal: Proposal) -> String {
    format!("“{}” in ballot {}", proposal.value, proposal.ballot)
}

pub(crate) fn ballot<V: From<String>>(it: Ballot) -> Field<V> {
    ("ballot", it.to_string().into())
}

pub(crate) fn value<V: From<String>>(it: Value) -> Field<V> {
    ("value", format!("“{it}”").into())
}

fn own_value(it: Value) -> Field {
    ("own", format!("“{it}”").into())
}

fn higher_ballot(it: Ballot) -> Field {
    ("higher", it.to_string().into())
}

fn count(have: u64, need: u64) -> Field {
    ("count", format!("{have} by now, {need} needed").into())
}

/// The code of a note and its fields.
#[expect(clippy::too_many_lines, reason = "a table with a row for each note")]
pub(crate) fn fields(roster: &Roster, note: &Note) -> (&'static str, Data) {
    let node = |it: NodeId| ("node", it.into());
    let quorum = |it: NodeSet| ("quorum", roster.list(it.iter()).into());
    let report =
        |it: Proposal| Sentence::from(proposal(it)).referring_to(Reference::epoch(it.ballot));
    let accepted = |it: Option<Proposal>| ("accepted", it.map_or("nothing".into(), report).into());
    match *note {
        Note::Started { disk, .. } if disk == Disk::default() => ("started", vec![]),
        Note::Started { disk: Disk { round, acceptor }, is_acceptor } => {
            let promised = or_nothing(acceptor.promised());
            let mut fields = vec![("promised", promised.into()), accepted(acceptor.accepted())];
            fields.extend((!is_acceptor).then(|| ("round", round.to_string().into())));
            ("restarted", fields)
        }
        Note::AdoptedClientValue { client, value: it } => {
            ("took-value", vec![node(client), value(it)])
        }
        Note::KeptValue { client, own: it, .. } => {
            ("kept-value", vec![node(client), own_value(it)])
        }
        Note::Prepared { ballot: it, reason } => {
            let code = match reason {
                BallotReason::Asked(_) | BallotReason::Manual => "prepared",
                BallotReason::Refused => "prepared-again",
                BallotReason::TimedOut => "prepared-late",
            };
            (code, vec![ballot(it)])
        }
        Note::CountedPromise { acceptor, ballot: it, accepted: report, have, need } => {
            let fields = vec![node(acceptor), ballot(it), accepted(report), count(have, need)];
            ("counted-promise", fields)
        }
        Note::IgnoredReply { acceptor, ballot: it, .. } => {
            ("ignored-answer", vec![node(acceptor), ballot(it)])
        }
        Note::Proposed { proposal: it, source, quorum: nodes } => {
            let mut fields = vec![ballot(it.ballot), value(it.value), quorum(nodes)];
            let ValueSource::Reported { acceptor, ballot: earlier, instead_of } = source else {
                return ("proposed", fields);
            };
            fields.extend([node(acceptor), ("earlier", earlier.to_string().into())]);
            fields.extend(instead_of.map(own_value));
            let is_other = instead_of.is_some();
            (if is_other { "proposed-instead" } else { "proposed-reported" }, fields)
        }
        Note::FoundNothing { ballot: it, quorum: nodes } => {
            ("found-nothing", vec![ballot(it), quorum(nodes)])
        }
        Note::Preempted { ballot: it, acceptor, promised } => {
            ("gave-up", vec![ballot(it), node(acceptor), higher_ballot(promised)])
        }
        Note::Answered { to, value: it } => ("answered", vec![node(to), value(it)]),
        Note::Promised { ballot: it, accepted: None } => ("promised", vec![ballot(it)]),
        Note::Promised { ballot: it, accepted: report } => {
            ("promised-reporting", vec![ballot(it), accepted(report)])
        }
        Note::RefusedPrepare { ballot: it, promised } => {
            ("refused-prepare", vec![ballot(it), higher_ballot(promised)])
        }
        Note::IgnoredPrepare { ballot: it } => ("ignored-prepare", vec![ballot(it)]),
        Note::Accepted { proposal: it } => ("accepted", vec![ballot(it.ballot), value(it.value)]),
        Note::RefusedAccept { proposal: it, promised } => {
            ("refused-accept", vec![ballot(it.ballot), value(it.value), higher_ballot(promised)])
        }
        Note::CountedAccepted { acceptor, proposal: it, have, need } => {
            let fields =
                vec![node(acceptor), ballot(it.ballot), value(it.value), count(have, need)];
            ("counted-accepted", fields)
        }
        Note::FoundChosen { proposal: it, quorum: nodes } => {
            ("found-chosen", vec![ballot(it.ballot), value(it.value), quorum(nodes)])
        }
        Note::ReceivedChosen { value: it, from } => ("heard-chosen", vec![value(it), node(from)]),
        Note::AskedForBallot { proposer } => ("asked-for-ballot", vec![node(proposer)]),
        Note::AskedToPropose { value: it, proposer } => {
            ("asked-to-propose", vec![value(it), node(proposer)])
        }
        Note::AskedNextProposer { value: it, proposer } => {
            ("asked-next-proposer", vec![value(it), node(proposer)])
        }
        Note::ReceivedReply { own: proposed, chosen } => {
            let code = if proposed == chosen { "heard-own" } else { "heard-other" };
            (code, vec![value(chosen), own_value(proposed)])
        }
        Note::StillPending { own: it, .. } => ("still-waits", vec![own_value(it)]),
    }
}

/// The fields that only the sentence of a note needs.
pub(crate) fn sentence_fields(config: &Config, node: NodeId, note: &Note) -> Data {
    // The event log words a note long after its step, so this cannot count the node's starts.
    if let Note::Started { disk, .. } = note {
        let given = (crate::given::GIVEN.disks)(config);
        let is_given =
            given.get(usize::from(node.0)).is_some_and(|given| given.get::<Disk>() == *disk);
        return vec![("is_back", (!is_given).into())];
    }
    let (Note::CountedPromise { have, need, .. } | Note::CountedAccepted { have, need, .. }) =
        *note
    else {
        return Data::new();
    };
    vec![("have", have.into()), ("need", need.into())]
}

/// The kind of mark that a note gets on the timeline, if any.
pub(crate) const fn mark(note: &Note) -> Option<MarkKind> {
    if matches!(note, Note::Prepared { .. } | Note::Proposed { .. } | Note::Preempted { .. }) {
        Some(MarkKind::Role)
    } else if matches!(note, Note::FoundChosen { .. }) {
        Some(MarkKind::Commit)
    } else if matches!(note, Note::ReceivedReply { .. }) {
        Some(MarkKind::Response)
    } else {
        None
    }
}
