//! Messages as traces write them. All labels and values are a stored format.

use pbft::SignedProposal;
use system_api::{Fields, fill};

use crate::notes::{digest, number, proposal, proposal_list, view};
use crate::service::stored_result;
use crate::system::Message;

/// The fields of a message.
pub(crate) fn fields(message: &Message) -> Fields {
    match message {
        Message::Request(it) => vec![
            ("operation", it.operation.0.to_string()),
            ("timestamp", it.timestamp.0.to_string()),
        ],
        Message::PrePrepare(it) => {
            let operation = it.entry.as_ref().map(|entry| entry.request.operation.0.to_string());
            let mut fields = proposal(it.proposal());
            fields.push(("operation", operation.unwrap_or_else(|| "nothing".to_owned())));
            fields
        }
        Message::Prepare(it) => proposal(it.0),
        Message::Commit(it) => proposal(it.0),
        Message::Reply(it) => vec![
            ("answer", stored_result(it.result)),
            ("timestamp", it.timestamp.0.to_string()),
            view(it.view),
        ],
        Message::Checkpoint(it) => vec![number(it.number), digest(it.digest)],
        Message::ViewChange(it) => vec![
            view(it.view),
            ("stable", it.stable.number.0.to_string()),
            ("prepared", proposal_list(it.prepared.iter().map(|it| it.proposed.proposal()))),
        ],
        Message::NewView(it) => {
            let proposals = proposal_list(it.proposals.iter().map(SignedProposal::proposal));
            vec![view(it.view), ("proposals", proposals)]
        }
        Message::Status(it) => vec![view(it.view), ("executed", it.executed.0.to_string())],
        Message::State(stable, _) => vec![number(stable.number), digest(stable.digest)],
    }
}

/// A message as the value of a field.
pub(crate) fn label(message: &Message) -> String {
    let template = match message {
        Message::Request(_) => "Request: {operation}",
        Message::PrePrepare(_) => "Pre-prepare {number} in view {view}: {operation}",
        Message::Prepare(_) => "Prepare {number} in view {view}: {digest}",
        Message::Commit(_) => "Commit {number} in view {view}: {digest}",
        Message::Reply(_) => "Reply: {answer}",
        Message::Checkpoint(_) => "Checkpoint {number}: {digest}",
        Message::ViewChange(_) => "View change to {view}, prepared: {prepared}",
        Message::NewView(_) => "New view {view}, proposes again: {proposals}",
        Message::Status(_) => "Status: executed {executed}",
        Message::State(..) => "State after {number}: {digest}",
    };
    fill(template, &fields(message))
}
