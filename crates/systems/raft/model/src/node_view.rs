//! Appearance of clients and their operations.

use kv_server::{Answer, Outcome, Phase, ReadMode};
use scene::{StateLine, Tone, clip};
use sim::World;
use system_api::Cluster;
use view_model::NodeView;

/// The maximum length of a state line beside a node, in characters.
const STATE_MAX: usize = 20;

/// Appearance of a client; none if it is down.
pub(crate) fn client(world: &World<Cluster>, client: Option<&kv_server::Client>) -> NodeView {
    let view = |tone, caption: String, state| NodeView {
        tone: Some(tone),
        caption: caption.into(),
        state,
        ..NodeView::plain("Client")
    };
    let Some(client) = client else { return view(Tone::Plain, String::new(), Vec::new()) };
    match (client.phase(), client.last()) {
        // A client also tries the spares, which a playground does not draw.
        (Phase::Pending { request, server, .. }, _)
            if !crate::copies::members(world).contains(*server) =>
        {
            let state =
                vec![line(request.operation.to_string()), StateLine::plain("looks for the leader")];
            view(Tone::Warning, request.operation.short(), state)
        }
        (Phase::Pending { request, server, .. }, _) => {
            let (operation, server) = (request.operation, world.display_name(*server));
            let waiting = StateLine::plain(format!("waiting for {server}"));
            let state = vec![line(operation.to_string()), waiting];
            view(Tone::Warning, format!("{} → {server}", operation.short()), state)
        }
        (Phase::Idle, Some((operation, outcome))) => {
            let (result, tone) = result(outcome);
            let caption = format!("{} {result}", operation.short());
            let result = StateLine::strong(clip(result, STATE_MAX), tone);
            view(tone, caption, vec![line(operation.to_string()), result])
        }
        (Phase::Idle, None) => {
            view(Tone::Plain, "idle".to_owned(), vec![StateLine::implied("idle")])
        }
    }
}

/// The result of a client's last operation.
fn result(outcome: Option<Outcome>) -> (String, Tone) {
    match outcome {
        Some(Outcome::Read { value, mode: ReadMode::Local }) => {
            (format!("= {} (local)", value_text(value)), Tone::Warning)
        }
        Some(Outcome::Read { value, .. } | Outcome::Applied(Answer::Value(value))) => {
            (format!("= {}", value_text(value)), Tone::Good)
        }
        Some(Outcome::Applied(Answer::Done)) => ("ok".to_owned(), Tone::Good),
        Some(Outcome::Applied(Answer::Mismatch(_))) => ("no match".to_owned(), Tone::Good),
        Some(Outcome::Applied(Answer::TooLong)) => ("too long".to_owned(), Tone::Good),
        Some(Outcome::Applied(Answer::Registered(session))) => {
            (format!("session {}", session.0), Tone::Good)
        }
        Some(Outcome::NotLeader(_)) => ("failed".to_owned(), Tone::Bad),
        Some(Outcome::Unknown | Outcome::Applied(Answer::NoSession | Answer::Superseded))
        | None => ("outcome unknown".to_owned(), Tone::Warning),
    }
}

/// The value of a key, or `unset`.
pub(crate) fn value_text(value: Option<kv_server::ShortString>) -> String {
    value.map_or("unset".to_owned(), |value| value.to_string())
}

fn line(text: String) -> StateLine {
    StateLine::plain(clip(text, STATE_MAX))
}
