//! A diagram as text for other tools.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use run_format::duration::show_us;
use scene::{ActorId, Order};
use view_model::{StepInput, StepRecord};

use crate::diagram::Diagram;
use crate::filter::Filter;

/// A Mermaid sequence diagram. Mermaid has no sloped arrows, so a message is drawn where it was sent.
pub(super) fn mermaid(diagram: &Diagram, filter: &Filter) -> String {
    let lanes: Vec<_> = diagram.lanes.iter().filter(|it| filter.has_lane(Some(it.node))).collect();
    let all = [lanes.first(), lanes.last()].map(|lane| lane.map_or("", |it| &it.id)).join(",");
    let notes = diagram.marks.iter().filter(|it| filter.has_lane(it.node)).map(|mark| {
        let over = mark.node.map_or(all.as_str(), |node| diagram.id(node));
        (mark.step, format!("Note over {over}: {}", escape(&mark.text)))
    });
    let arrows = diagram.arrows.iter().filter(|it| filter.shows(it)).map(|arrow| {
        let head = match arrow.end.map(|it| it.loss) {
            None => "--)",
            Some(None) => "->>",
            Some(Some(_)) => "--x",
        };
        let [from, to] = [arrow.message.from, arrow.message.to].map(|node| diagram.id(node));
        (arrow.message.sent_in.unwrap_or(0), format!("{from}{head}{to}: {}", escape(arrow.label())))
    });
    let mut lines: Vec<_> = notes.chain(arrows).collect();
    lines.order_by_key(|(step, _)| *step);
    let participants = lanes.iter().map(|lane| {
        if lane.name == lane.id {
            format!("participant {}", lane.id)
        } else {
            format!("participant {} as {}", lane.id, escape(&lane.name))
        }
    });
    let lines = participants.chain(lines.into_iter().map(|(_, line)| line));
    lines.fold("sequenceDiagram\n".to_owned(), |text, line| text + "    " + &line + "\n")
}

/// Writes every character that Mermaid or HTML could interpret as an entity code.
fn escape(text: &str) -> String {
    let mut escaped = String::new();
    for letter in text.chars() {
        if letter.is_alphanumeric() || " .,()=/'+-“”".contains(letter) {
            escaped.push(letter);
        } else {
            write!(escaped, "#{};", u32::from(letter)).expect("writing to a string cannot fail");
        }
    }
    escaped
}

/// The first line of a log for `ShiViz`: the expression that parses its events.
const SHIVIZ_PARSER: &str = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";

/// A log for `ShiViz`: two lines for each step of a node, with its vector clock.
pub(super) fn shiviz(diagram: &Diagram) -> String {
    type Clock<'a> = BTreeMap<&'a str, u64>;
    let mut clocks: BTreeMap<ActorId, Clock<'_>> = BTreeMap::new();
    let mut carried: BTreeMap<&str, Clock<'_>> = BTreeMap::new();
    let mut log = format!("{SHIVIZ_PARSER}\n\n");
    for record in &diagram.steps {
        if let Some(node) = record.node {
            let (name, clock) = (diagram.id(node), clocks.entry(node).or_default());
            let received = record.delivered().and_then(|it| carried.get(original(&it.id)));
            for (other, time) in received.into_iter().flatten() {
                let known = clock.entry(other).or_default();
                *known = (*known).max(*time);
            }
            *clock.entry(name).or_default() += 1;
            let json = serde_json::to_string(clock).expect("names and numbers are JSON");
            let text = event(diagram, record)
                .replace(|it: char| it.is_control() || "\u{2028}\u{2029}".contains(it), " ");
            writeln!(log, "{name} {json}\n{text}").expect("writing to a string cannot fail");
            carried.extend(record.sends.iter().map(|it| (original(&it.id), clock.clone())));
        }
    }
    log
}

/// The name of a message without the suffix of a duplicate, which carries the same clock.
fn original(id: &str) -> &str {
    id.split_once('.').map_or(id, |(name, _)| name)
}

fn event(diagram: &Diagram, record: &StepRecord) -> String {
    let input = match &record.input {
        StepInput::Start => "starts".to_owned(),
        StepInput::Message(it) if record.delivered().is_some() => {
            format!("receives {}: {}", it.id, it.view.label)
        }
        StepInput::Message(it) => format!("loses its connection to {}", diagram.name(it.from)),
        StepInput::Timer { name, .. } => format!("{name} timer expires"),
        StepInput::Synced(_) => "fsync completes".to_owned(),
        StepInput::Closed(peer) => format!("loses its connection to {}", diagram.name(*peer)),
        StepInput::Command { command, .. } | StepInput::Fault { command, .. } => command.clone(),
    };
    let notes = record.notes.iter().map(|(note, _)| note.text.trim_end_matches('.').to_owned());
    let sends = record.sends.iter().map(|it| format!("sends {}", it.id));
    let parts: Vec<String> = [input].into_iter().chain(notes).chain(sends).collect();
    format!("{}: {}", show_us(record.at_us), parts.join("; "))
}
