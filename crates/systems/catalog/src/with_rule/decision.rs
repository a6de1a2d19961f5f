//! Finds the moment at which a rule makes the difference, from the notes of a run with it and of a
//! run without it.
//!
//! The first step that differs is often too early: a vote that waits for the disk is a little later
//! in every election. So only a note counts that the other run does not have at about that time.

use playback::{AppliedRule, Simulation};
use scene::Window;
use view_model::{Bug, CodeLine, Pseudocode};

/// An example is short, and finding the rule of a note replays its step.
const NOTES_MAX: usize = 1_000;

/// What the correct protocol does where the bug does something else.
pub(super) struct Decision {
    pub(super) at_us: u64,
    pub(super) caption: String,
    /// The rule with the line that the bug changes, which is marked as reported.
    pub(super) rule: Option<AppliedRule>,
}

/// How close a note is to a line that the bug changes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Closeness {
    OtherRule,
    SameRule,
    /// It reports that line, or one that is nested in it.
    SameLine,
}

struct Note {
    at_us: u64,
    /// The name of its node.
    node: String,
    /// The rest of the sentence, and its template.
    text: String,
    pattern: &'static str,
    rule: Option<Pseudocode>,
    closeness: Closeness,
    /// Whether the other run lacks it.
    is_unique: bool,
}

enum Difference<'a> {
    /// A note of the correct run.
    Does(&'a Note),
    /// A note of the run with the bug, in whose place the correct run has none.
    Omits(&'a Note),
}

/// The notes of both runs.
struct Notes {
    correct: Vec<Note>,
    broken: Vec<Note>,
    /// The median latency. Notes that are no further apart happen at about the same time.
    hop_us: u64,
    /// The name of the bug.
    bug: &'static str,
}

/// Both runs have been played to their end. None if they have the same notes.
pub(super) fn find(
    correct: &mut Simulation,
    broken: &mut Simulation,
    bug: &Bug,
) -> Option<Decision> {
    let notes = Notes::of(correct, broken, bug);
    // Whatever differs long after the violation has not prevented it.
    let violation = broken.frame(Window::default()).violation;
    let in_time = violation.and_then(|found| notes.difference(found.at_us + 3 * notes.hop_us));
    let difference = in_time.or_else(|| notes.difference(u64::MAX))?;

    let (Difference::Does(note) | Difference::Omits(note)) = difference;
    let sentence = format!("{} {}", note.node, note.text);
    let (caption, applied) = match difference {
        Difference::Does(_) => (sentence, note.rule.clone()),
        // It may still happen later, or be missing only as a side effect of the rule.
        Difference::Omits(_) => {
            (format!("With the rule, this does not happen now: “{sentence}”"), None)
        }
    };
    let rule = changed_rule(note, applied, correct.rules(), bug);
    Some(Decision { at_us: note.at_us, caption, rule })
}

impl Notes {
    fn of(correct: &mut Simulation, broken: &mut Simulation, bug: &Bug) -> Self {
        let hop_us = correct.faults().network().delay.draw(u64::MAX / 2);
        let (mut correct, mut broken) = (notes_of(correct, bug), notes_of(broken, bug));
        mark_unique(&mut correct, &broken, hop_us);
        mark_unique(&mut broken, &correct, hop_us);
        Self { correct, broken, hop_us, bug: bug.name }
    }

    /// The most telling difference up to this time: one on the changed line, or else one in its
    /// rule, or else the first.
    fn difference(&self, until_us: u64) -> Option<Difference<'_>> {
        let of_correct = |closeness| first_unique(&self.correct, closeness, until_us);
        let of_broken = |closeness| first_unique(&self.broken, closeness, until_us);

        let wrong = of_broken(Closeness::SameLine);
        if let Some(right) = of_correct(Closeness::SameLine)
            && wrong.is_none_or(|wrong| right.at_us <= wrong.at_us + self.hop_us)
        {
            return Some(Difference::Does(right));
        }
        if let Some(wrong) = wrong.or_else(|| of_broken(Closeness::SameRule)) {
            return Some(self.in_place_of(wrong));
        }
        let wrong = of_broken(Closeness::OtherRule);
        if let Some(right) = of_correct(Closeness::OtherRule)
            && wrong.is_none_or(|wrong| right.at_us < wrong.at_us)
        {
            // The line has left the same note in both runs, and this is only its consequence.
            let earlier = self.correct.iter().take_while(|note| note.at_us <= right.at_us);
            let cause = earlier.filter(|note| note.closeness == Closeness::SameLine).last();
            return Some(Difference::Does(cause.unwrap_or(right)));
        }
        wrong.map(|wrong| self.in_place_of(wrong))
    }

    /// What the node of a note does at that moment of the correct run.
    fn in_place_of<'a>(&'a self, wrong: &'a Note) -> Difference<'a> {
        // It may have to wait for its disk first.
        let moment = wrong.at_us..=wrong.at_us + self.hop_us / 4;
        let then = self.correct.iter().filter(|note| moment.contains(&note.at_us));
        let mut own = then.filter(|note| note.node == wrong.node);
        let is_other_decision = |note: &&Note| {
            note.is_unique
                && note.pattern != wrong.pattern
                && wrong.closeness.min(Closeness::SameRule) <= note.closeness
        };
        let on_line = own.clone().rfind(|note| note.closeness == Closeness::SameLine);
        match on_line.or_else(|| own.rfind(is_other_decision)) {
            // It has turned back before the changed line, which an earlier step of its node has run.
            Some(right) if let Some(cause) = self.earlier_on_line(right) => Difference::Does(cause),
            Some(right) => Difference::Does(right),
            None => Difference::Omits(wrong),
        }
    }

    /// The last note of a node on the changed line, if this one of its notes ends above that line.
    fn earlier_on_line(&self, note: &Note) -> Option<&Note> {
        let lines = &note.rule.as_ref()?.lines;
        let last_taken = lines.iter().rposition(|line| line.is_taken)?;
        let is_above = lines[..=last_taken].iter().all(|line| !line.changed_by.contains(&self.bug));
        let earlier = self.correct.iter().take_while(|other| other.at_us < note.at_us);
        let own = earlier.filter(|other| other.node == note.node);
        own.filter(|other| other.closeness == Closeness::SameLine).last().filter(|_| is_above)
    }
}

fn first_unique(notes: &[Note], closeness_min: Closeness, until_us: u64) -> Option<&Note> {
    let mut in_time = notes.iter().take_while(|note| note.at_us <= until_us);
    in_time.find(|note| note.is_unique && closeness_min <= note.closeness)
}

fn mark_unique(notes: &mut [Note], others: &[Note], hop_us: u64) {
    // The other run may have more notes than were read.
    let known_us = others.get(NOTES_MAX - 1).map_or(u64::MAX, |last| last.at_us);
    for note in notes {
        let is_same = |other: &Note| {
            other.at_us.abs_diff(note.at_us) <= hop_us
                && other.node == note.node
                && other.text == note.text
        };
        note.is_unique = note.at_us + hop_us < known_us && !others.iter().any(is_same);
    }
}

fn notes_of(simulation: &mut Simulation, bug: &Bug) -> Vec<Note> {
    let records = simulation.step_records(1..=u64::MAX);
    let mut listed = Vec::new();
    for record in &records {
        listed.extend((0..record.notes.len()).map(|index| (record, index)));
    }
    listed.truncate(NOTES_MAX);
    let places: Vec<_> = listed.iter().map(|(record, index)| (record.step, *index)).collect();
    let rules = simulation.inspector().pseudocode(&places);
    let roster = &simulation.setup().config().roster;

    let mut notes = Vec::new();
    for ((record, index), rule) in listed.into_iter().zip(rules) {
        let mut nodes = roster.servers().chain(roster.clients());
        let Some(node) = nodes.find(|node| Some(node.0) == record.node) else { continue };
        let (text, _) = &record.notes[index];
        notes.push(Note {
            at_us: record.at_us,
            node: roster.display_name(node),
            text: text.text.to_string(),
            pattern: text.pattern,
            closeness: rule.as_ref().map_or(Closeness::OtherRule, |rule| closeness(rule, bug)),
            rule,
            is_unique: false,
        });
    }
    notes
}

fn is_changed(line: &CodeLine, bug: &Bug) -> bool {
    line.changed_by.contains(&bug.name)
}

fn closeness(rule: &Pseudocode, bug: &Bug) -> Closeness {
    let changed = rule.lines.iter().filter(|line| is_changed(line, bug));
    let of_line =
        |line: &CodeLine| if line.is_taken { Closeness::SameLine } else { Closeness::SameRule };
    changed.map(of_line).max().unwrap_or(Closeness::OtherRule)
}

/// The rule to show beside a note, with the changed line lit. `applied` is the rule of the note, if
/// the correct run has it.
fn changed_rule(
    note: &Note,
    applied: Option<Pseudocode>,
    in_force: Vec<Pseudocode>,
    bug: &Bug,
) -> Option<AppliedRule> {
    let is_own_rule = note.closeness != Closeness::OtherRule;
    let mut rule = match applied {
        Some(rule) if is_own_rule => rule,
        _ => {
            // A bug can change several rules.
            let own_title = note.rule.as_ref().map(|rule| rule.title);
            let changed =
                in_force.into_iter().filter(|rule| closeness(rule, bug) != Closeness::OtherRule);
            let found = changed.min_by_key(|rule| Some(rule.title) != own_title);
            found.or_else(|| note.rule.clone().filter(|_| is_own_rule).map(unapplied))?
        }
    };
    let has_taken_one = closeness(&rule, bug) == Closeness::SameLine;
    let reports_one = rule.lines.iter().any(|line| line.is_reported && is_changed(line, bug));
    for line in &mut rule.lines {
        if is_changed(line, bug) {
            line.is_reported |= line.is_taken || !has_taken_one;
        } else if reports_one {
            // The other lines of the step would only distract from it.
            line.is_reported = false;
            line.values.clear();
        }
    }
    // Another rule may well be that of another node.
    let node = if is_own_rule { note.node.clone() } else { String::new() };
    Some(AppliedRule { node, rule })
}

/// A rule of the run with the bug, as the correct protocol has it before any step.
fn unapplied(mut rule: Pseudocode) -> Pseudocode {
    for line in &mut rule.lines {
        (line.is_taken, line.is_reported, line.bug) = (false, false, None);
        line.values.clear();
    }
    rule
}
