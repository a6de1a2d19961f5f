//! The words that earlier releases stored, and today's words for them.
//!
//! They are translated where a file or a link is read. No other code knows them.

use crate::normalize::{LINE_BREAK, is_client_name};
use crate::{Expect, SavedRun, Trigger};

/// Pairs of an old word and today's.
type Words = [(&'static str, &'static str)];

const FIELDS: &Words = &[("lab", "system"), ("beat", "pause"), ("landmark", "digest")];
const SETTINGS: &Words = &[("flaw", "bug"), ("patience", "view-change-timeout")];
const CONDITIONS: &Words =
    &[("at once", Trigger::IMMEDIATELY), ("promise broken", Trigger::VIOLATION)];
const OUTCOMES: &Words = &[("breaks", "violates")];
const BEHAVIOURS: &Words = &[
    ("silent-towards", "omit"),
    ("slow", "delay"),
    ("two-stories", "equivocate"),
    ("two-copies", "twins"),
    ("wrong-number", "wrong-sequence"),
    ("wrong-name", "impersonate"),
    ("old-messages", "replay"),
    ("thin-certificate", "invalid-certificate"),
    ("old-view-change", "stale-view-change"),
    ("wrong-new-view", "invalid-new-view"),
    ("wrong-answer", "wrong-reply"),
];
const INVARIANTS: &Words = &[
    ("Acknowledged writes last", "No lost writes"),
    ("Equal trees", "Replica consistency"),
    ("Ephemerals", "Ephemeral lifetime"),
    ("Own session", "Session ownership"),
    ("Stops in doubt", "Step down on disconnect"),
    ("No vain wait", "No lost wakeup"),
    ("Never early", "No early expiry"),
    ("One first", "Mutual exclusion per zxid"),
    ("One report", "One-time watches"),
    ("Client order", "FIFO client order"),
    ("Epochs grow", "Monotonic epochs"),
    ("True learning", "Learner safety"),
    ("Same order", "Execution agreement"),
    ("Only requests", "Request validity"),
    ("One result", "Result agreement"),
    ("True answers", "Reply correctness"),
    ("Equal states", "Checkpoint agreement"),
    ("One certificate", "Unique certificate"),
    ("One vote", "No equivocation"),
];

/// What may stand between the commands of one action.
const SEPARATORS: [char; 5] = [';', '&', '；', '＆', LINE_BREAK];

/// Translates the settings, conditions, expectation and commands of a run.
pub(crate) fn translate(run: &mut SavedRun) {
    for it in &mut run.config {
        it.key = setting(&it.key).to_owned();
    }
    for action in &mut run.script {
        if let Trigger::When(condition) = &mut action.trigger {
            *condition = today(CONDITIONS, condition).to_owned();
        }
    }
    // Letter case matters here, because two systems have names that differ only in it.
    if let Some(Expect::Violates(invariant)) = &mut run.expect
        && let Some((_, name)) = INVARIANTS.iter().find(|(old, _)| old == invariant)
    {
        (*name).clone_into(invariant);
    }
    let scripted = run.script.iter_mut().map(|action| &mut action.statement);
    let interventions = run.interventions.iter_mut().map(|it| &mut it.command);
    for text in scripted.chain(interventions) {
        if !text.contains(SEPARATORS) {
            *text = fault(std::mem::take(text));
        }
        // In another system, `lie` may be a command of the user's own program.
        if run.system.eq_ignore_ascii_case("pbft") {
            *text = text.split_inclusive(SEPARATORS).map(byzantine_command).collect();
        }
    }
}

/// `s1 byzantine equivocate` for `s1 lie two-stories`. The words of a client's request are data.
fn byzantine_command(command: &str) -> String {
    let bare = command.trim_end_matches(SEPARATORS);
    let mut words: Vec<&str> = bare.split(' ').collect();
    let before_request = words.iter().take_while(|it| !is_client_name(it.trim_end_matches('>')));
    let is_verb = |word: &&str| ["lie", "byzantine"].iter().any(|it| it.eq_ignore_ascii_case(word));
    if let Some(verb) = before_request.copied().position(|word| is_verb(&word)) {
        words[verb] = "byzantine";
        if let Some(behaviour) = words.get_mut(verb + 1) {
            *behaviour = today(BEHAVIOURS, behaviour);
        }
    }
    words.join(" ") + &command[bare.len()..]
}

/// A fault in lower case: `reconnect s1` for `heal s1`. Only a system can tell the commands of
/// one action from their data, so this is also a step of normalising each command.
pub(crate) fn fault(text: String) -> String {
    match text.split_once(' ') {
        Some(("heal" | "reconnect", what @ ("all" | "partition" | "bridge" | "ring"))) => {
            format!("heal {what}")
        }
        Some(("heal", nodes)) => format!("reconnect {nodes}"),
        Some(("normal", node)) => format!("speed up {node}"),
        Some(("power", node)) if node.split(' ').next() != Some("off") => {
            format!("power off {node}")
        }
        Some(_) | None => text,
    }
}

/// The name of a field in a file.
pub(crate) fn field(name: &str) -> &str {
    today(FIELDS, name)
}

/// The key of a setting.
pub(crate) fn setting(key: &str) -> &str {
    today(SETTINGS, key)
}

/// The first word of `expect`.
pub(crate) fn outcome(word: &str) -> &str {
    today(OUTCOMES, word)
}

fn today<'a>(words: &Words, word: &'a str) -> &'a str {
    words.iter().find(|(old, _)| old.eq_ignore_ascii_case(word)).map_or(word, |(_, today)| today)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Action;

    fn translated(system: &str, statement: &str) -> String {
        let mut run = SavedRun::new(system);
        run.script.push(Action::new(Trigger::At(0), statement, ""));
        translate(&mut run);
        run.script.remove(0).statement
    }

    #[test]
    fn translates_each_byzantine_command_but_no_data() {
        for (old, new) in [
            ("s1 lie two-stories with s2", "s1 byzantine equivocate with s2"),
            ("s1 byzantine slow", "s1 byzantine delay"),
            (
                "s1 Lie silent; s2 lie slow⏎slow s3",
                "s1 byzantine silent; s2 byzantine delay⏎slow s3",
            ),
            ("c1 put lie slow", "c1 put lie slow"),
        ] {
            assert_eq!(translated("pbft", old), new);
            assert_eq!(translated("javascript", old), old);
        }
    }
}
