//! The states that a figure writes on the rows.

use pbft::Proposal;
use scene::Tone;
use view_model::{Milestone, rounded_duration};

use crate::labels::{digest_tone, letter, request_label, request_name};
use crate::panels::last_executed;
use crate::service::result_text;
use crate::system::{Note, Replica};

#[expect(clippy::wildcard_enum_match_arm, reason = "few notes change what a figure shows")]
pub(crate) fn of(note: &Note) -> Option<Milestone> {
    let phase = |proposal: &Proposal, name: &str, tone| {
        Milestone::phase(
            format!("{} {name}", request_label(proposal.digest, proposal.number)),
            tone,
        )
    };
    Some(match note {
        Note::Accepted { proposal: Proposal { digest, number, .. } } => {
            let text = format!("#{} is {}", number.0, request_name(*digest));
            Milestone::new(text, digest_tone(*digest))
        }
        Note::Prepared { proposal, .. } => {
            phase(proposal, "prepared", Tone::Plain).supporting("number", proposal.number.0)
        }
        // A replica that skips the commit phase has no signers, and has only prepared.
        Note::Committed { proposal, signers } if !signers.is_empty() => {
            let committed = phase(proposal, "committed", digest_tone(proposal.digest));
            committed.deciding("number", proposal.number.0, *signers)
        }
        Note::StartedViewChange { view, .. } => {
            Milestone::plain(format!("wants view {}", view.0)).supporting("view", view.0)
        }
        Note::SentNewView { view, signers, .. } => {
            Milestone::new("takes over", Tone::Good).deciding("view", view.0, *signers)
        }
        // The client may have been fooled, so the box has what it believes.
        Note::AcceptedResult { result, .. } => Milestone::plain(result_text(*result)),
        _ => return None,
    })
}

/// The time that a backup gives the first primary to propose a request. Later views double it.
pub(crate) fn waiting(replica: &Replica, config: &pbft::Config) -> Option<Milestone> {
    let request = replica.pending().next()?;
    if replica.view().0 != 0 || replica.is_primary() || replica.log().next().is_some() {
        return None;
    }
    let timeout = rounded_duration(config.request_timeout.0);
    Some(Milestone::plain(format!("waits {timeout} for {}", letter(request.id))))
}

/// What a replica has executed last, which a view change must preserve.
pub(crate) fn lasting(replica: &Replica) -> Option<Milestone> {
    let (number, digest) = last_executed(replica).pop()?;
    let text = if replica.is_primary() && replica.is_active() {
        format!("primary, executed {}", request_label(digest, number))
    } else {
        format!("executed {} as #{}", request_name(digest), number.0)
    };
    Some(Milestone::new(text, digest_tone(digest)))
}
