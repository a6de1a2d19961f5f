//! The event log: the events up to the playhead, in sentences.

use protocol::NodeId;
use sim::{LossReason, World, fault_syntax};
use system_api::{Cluster, note_text};
use view_model::{EventLogLine, Weight};

use crate::timeline::event_buffer::{EventBuffer, EventKind, LoggedEvent};
use crate::wording::actions::Sentences;

/// The last lines that the buffer has up to this state, oldest first. With `node`, only those of that
/// node.
pub(crate) fn lines(
    log: &EventBuffer,
    world: &World<Cluster>,
    node: Option<NodeId>,
    lines_max: usize,
) -> Vec<EventLogLine> {
    let name = node.map(|node| world.name(node));
    let is_selected = |line: &EventLogLine| name.as_ref().is_none_or(|name| line.node == *name);
    let logged = log.newest_first().filter(|logged| logged.step <= world.steps());
    let lines = logged.filter_map(|logged| line(world, &logged));
    let mut lines: Vec<_> = lines.filter(is_selected).take(lines_max).collect();
    lines.reverse();
    lines
}

fn line(world: &World<Cluster>, logged: &LoggedEvent<'_>) -> Option<EventLogLine> {
    let (node, text, rule, weight) = match &logged.kind {
        EventKind::Note(node, note) => {
            let sentence = note_text(world, *node, note);
            (Some(*node), sentence.text.to_string(), sentence.rule, sentence.weight)
        }
        EventKind::Action(choice) => {
            let rule = "Manual or scripted action".to_owned();
            let text = Sentences::of(world).choice_sentence(choice).to_string();
            (None, text, rule, Weight::KeyEvent)
        }
        EventKind::Ignored(text) => (None, text.to_string(), String::new(), Weight::KeyEvent),
        EventKind::Lost(id, reason) => {
            let rule = match reason {
                LossReason::Random => "Random message loss",
                LossReason::Cut => "The link was cut",
                LossReason::Down => "The receiver was down",
                LossReason::Broken => "The connection broke",
                LossReason::Overflow => "Too many messages were waiting on the link",
                LossReason::Dropped => "Dropped by a manual or scripted action",
            };
            let message = fault_syntax::show_packet(*id, &|node| world.name(node));
            let text = format!("Message {message} is lost.");
            (None, text, rule.to_owned(), Weight::Routine)
        }
        EventKind::Violation(evidence) => {
            let text = format!("Invariant violated. {evidence}");
            (None, text, String::new(), Weight::KeyEvent)
        }
    };
    (weight != Weight::Silent).then(|| EventLogLine {
        at_us: logged.at.0,
        step: logged.step,
        node: node.map_or_default(|node| world.name(node)),
        display_name: node.map_or_default(|node| world.display_name(node)),
        text,
        rule,
        is_key_event: weight == Weight::KeyEvent,
        is_current: logged.step == world.steps(),
    })
}
