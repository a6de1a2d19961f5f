//! "Why?": the steps that led to an event, and the few that explain it best.

mod causes;

use std::collections::BTreeSet;

use protocol::{NodeId, NodeSet};
use sim::{Reference, Sentence, sentence};
use view_model::{NoteText, StepInput, StepRecord, Weight, loss_text};

use self::causes::{History, note_about_key};
use crate::diagram::Diagram;

/// The most reasons in an explanation.
const REASONS_MAX: usize = 5;
/// How many messages an event is traced back through.
const HOPS_MAX: usize = 6;

/// Why an event happened.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Explanation {
    /// The event in a sentence. Empty if there is nothing to explain.
    pub title: Sentence,
    /// At most five steps, oldest first. The last one is the event.
    pub reasons: Vec<Reason>,
    /// All steps that contributed. A message contributed if the step that delivered or lost it did.
    pub steps: BTreeSet<u64>,
}

/// One step of an explanation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reason {
    /// The step.
    pub step: u64,
    /// What happened, in a sentence.
    pub text: Sentence,
    /// The rule that it follows, with its source. Empty for a fault or a lost message.
    pub rule: String,
}

/// Explains the latest decision, fault or violation up to this step.
pub fn why(diagram: &Diagram, step: u64) -> Explanation {
    let history = History(diagram);
    let Some(event) = history.before(step.saturating_add(1)).find(|it| is_notable(it)) else {
        return Explanation::default();
    };
    let chain = history.chain(event, HOPS_MAX);
    let root = chain.last().copied().unwrap_or(event);
    let (quorum, conflicts) = (history.quorum(event), history.conflicts(event));
    let obstacles = [history.obstacles(root), history.obstacles(event)].concat();

    let mut steps = BTreeSet::new();
    for decision in conflicts.iter().copied().chain([event]) {
        history.trace(decision, HOPS_MAX, &mut steps);
    }
    steps.extend(obstacles.iter().map(|it| it.step));

    // In order of importance, since only the first few are kept.
    let (major, minor): (Vec<_>, Vec<_>) = chain.iter().copied().partition(|it| is_notable(it));
    let causes = [conflicts, obstacles, vec![root], major, minor].concat();
    let last = reason(diagram, event, None).unwrap_or_default();
    let evidence = event.violations.first().map(|(_, evidence)| evidence);
    let mut reasons = Vec::from_iter(tally(diagram, event, &quorum));
    let mut listed = BTreeSet::from([event.step]);
    let unlisted = causes.into_iter().filter(|it| listed.insert(it.step));
    reasons.extend(unlisted.filter_map(|it| reason(diagram, it, evidence)));
    reasons.truncate(REASONS_MAX - 1);
    reasons.sort_by_key(|it| it.step);
    let title = violation(diagram, event).unwrap_or_else(|| last.text.clone());
    reasons.push(last);
    Explanation { title, reasons, steps }
}

fn is_notable(record: &StepRecord) -> bool {
    matches!(record.input, StepInput::Fault { .. })
        || !record.violations.is_empty()
        || is_decision(record)
}

fn is_decision(record: &StepRecord) -> bool {
    record.notes.iter().any(|(note, _)| note.weight == Weight::KeyEvent)
}

fn violation(diagram: &Diagram, record: &StepRecord) -> Option<Sentence> {
    let (name, evidence) = record.violations.first()?;
    Some(sentence!(Lanes(diagram), "{name} violated: {}.", evidence))
}

/// Names the nodes in a sentence.
struct Lanes<'a>(&'a Diagram);

impl Lanes<'_> {
    fn name(&self, node: NodeId) -> String {
        self.0.name(node.0).to_owned()
    }
}

/// The first key event of a step, or else its first with a mark, or else its last.
fn main_note(record: &StepRecord) -> Option<&NoteText> {
    let notes = || record.notes.iter();
    let key_event = notes().find(|(note, _)| note.weight == Weight::KeyEvent);
    let main = key_event.or_else(|| notes().find(|(_, mark)| mark.is_some()));
    main.or(record.notes.last()).map(|(note, _)| note)
}

/// A step in a sentence. Of several notes, one about the key in the `evidence` is preferred.
fn reason(diagram: &Diagram, record: &StepRecord, evidence: Option<&Sentence>) -> Option<Reason> {
    let plain = |text| Reason { step: record.step, text, rule: String::new() };
    if let StepInput::Fault { sentence, .. } = &record.input {
        return Some(plain(sentence.clone()));
    }
    let note = evidence.and_then(|it| note_about_key(record, it)).or_else(|| main_note(record));
    if let Some((note, node)) = note.zip(record.node) {
        let text = sentence!(Lanes(diagram), "{} {}", NodeId(node), note.text);
        return Some(Reason { rule: note.rule.clone(), ..plain(text) });
    }
    let lost = record.losses.first().map(|(message, loss)| {
        let (label, outcome) = (&message.view.label, loss_text(*loss));
        let [from, to] = [message.from, message.to].map(NodeId);
        sentence!(Lanes(diagram), "“{label}” from {} to {} is {outcome}.", from, to)
    });
    violation(diagram, record).or(lost).map(plain)
}

/// Names all senders of a quorum, if there are several.
fn tally(diagram: &Diagram, event: &StepRecord, quorum: &[&StepRecord]) -> Option<Reason> {
    let senders: NodeSet =
        quorum.iter().filter_map(|it| Some(NodeId(it.delivered()?.from))).collect();
    let (last, lanes) = (senders.iter().last().filter(|_| 1 < senders.count())?, Lanes(diagram));
    let others: NodeSet = senders.iter().filter(|node| *node != last).collect();
    let senders =
        sentence!(lanes, "{} and {}", others, last).referring_to(Reference::Quorum(senders));
    let rule = quorum.iter().find_map(|it| main_note(it)).map(|note| note.rule.clone());
    Some(Reason {
        step: event.step,
        text: sentence!(
            lanes,
            "The messages from {} complete the quorum of {}.",
            senders,
            NodeId(event.node?)
        ),
        rule: rule.unwrap_or_default(),
    })
}
