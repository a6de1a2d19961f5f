//! The words that earlier releases stored, and today's words for them.
//!
//! They are translated where a file or a link is read. No other code knows them.

use crate::deck::{Content, Slide};
use crate::normalize::{LINE_BREAK, is_client_name};
use crate::{Expect, Focus, Presentation, SavedRun, Trigger};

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
/// The old names of each system's invariants. A user's own problem may have the same ones.
const INVARIANTS: [(&str, &Words); 4] = [
    ("raft", &[("Acknowledged writes last", "No lost writes")]),
    ("paxos", &[("True learning", "Learner safety")]),
    (
        "zookeeper",
        &[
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
        ],
    ),
    (
        "pbft",
        &[
            ("Same order", "Execution agreement"),
            ("Only requests", "Request validity"),
            ("One result", "Result agreement"),
            ("True answers", "Reply correctness"),
            ("Equal states", "Checkpoint agreement"),
            ("One certificate", "Unique certificate"),
            ("One vote", "No equivocation"),
        ],
    ),
];
/// The first words of ZooKeeper's labels, as `focus` names them.
const ZOOKEEPER_LABELS: &Words = &[("ls", "list")];

/// The words besides the names of nodes that could follow the verb of an old fault.
const TARGETS: [&str; 18] = [
    "and",
    "all",
    "partition",
    "bridge",
    "ring",
    "candidate",
    "crashed",
    "follower",
    "halves",
    "holder",
    "instance",
    "leader",
    "majority",
    "master",
    "minority",
    "primary",
    "replica",
    "spare",
];

/// What may stand between the commands of one action.
const SEPARATORS: [char; 5] = [';', '&', '；', '＆', LINE_BREAK];

/// Translates the settings, conditions, expectation, commands and `focus` of a run.
pub(crate) fn translate(run: &mut SavedRun) {
    for it in &mut run.config {
        it.key = setting(&it.key).to_owned();
    }
    // The name of a system is not normalised yet, and may be its title.
    let system = run.system.to_lowercase();
    let system = system.trim_start_matches("basic-");
    if let Some(Expect::Violates(invariant)) = &mut run.expect
        && let Some((_, names)) = INVARIANTS.iter().find(|(owner, _)| *owner == system)
    {
        *invariant = today(names, invariant).to_owned();
    }
    for action in &mut run.script {
        if let Trigger::When(condition) = &mut action.trigger {
            *condition = today(CONDITIONS, condition).to_owned();
        }
        for text in std::iter::once(&mut action.statement).chain(&mut action.solution.commands) {
            *text = faults(text);
        }
    }
    // An intervention is one command, so a separator in it is data.
    for intervention in run.interventions.iter_mut().filter(|it| !it.command.contains(SEPARATORS)) {
        intervention.command = faults(&intervention.command);
    }
    // In another system, `lie` may be a command of the user's own program, and `ls` its message.
    if system == "pbft" {
        let scripted = run.script.iter_mut().map(|action| &mut action.statement);
        let interventions = run.interventions.iter_mut().map(|it| &mut it.command);
        for text in scripted.chain(interventions) {
            *text = text.split_inclusive(SEPARATORS).map(byzantine_command).collect();
        }
    } else if system == "zookeeper" {
        zookeeper_focus(&mut run.presentation);
        run.script.iter_mut().for_each(|action| zookeeper_focus(&mut action.presentation));
    }
}

/// Translates the `focus` that a slide imposes on its runs.
pub(crate) fn translate_slide(slide: &mut Slide) {
    let may_be_zookeeper = match &slide.content {
        Content::Run(runs) => runs.0.system == "zookeeper",
        // No other built-in scenario has had these labels.
        Content::Scenario(_) => true,
        Content::Card(_) => false,
    };
    if may_be_zookeeper {
        zookeeper_focus(&mut slide.presentation);
    }
}

fn zookeeper_focus(presentation: &mut Presentation) {
    for focus in presentation.focus.iter_mut().flatten() {
        if let Focus::Message(label) = focus {
            let (verb, rest) = label.split_at(label.find(' ').unwrap_or(label.len()));
            *label = format!("{}{rest}", today(ZOOKEEPER_LABELS, verb));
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

/// `crash s2; reconnect s1` for `crash s2; heal s1`.
fn faults(text: &str) -> String {
    let mut translated = String::new();
    for part in text.split_inclusive(SEPARATORS) {
        let command = part.trim_end_matches(SEPARATORS).trim_matches([' ', '$', '>']);
        let lower = command.to_lowercase();
        let is_quoted = translated.matches('"').count() % 2 == 1;
        // Within a line, prose such as `; power outage` is the data of a request.
        let starts_line = translated.is_empty() || translated.ends_with(LINE_BREAK);
        let is_command = starts_line || lower.split([' ', ',']).skip(1).all(may_name_nodes);
        match fault(&lower) {
            Some(today) if is_command && !is_quoted => {
                translated.push_str(&part.replacen(command, &today, 1));
            }
            Some(_) | None => translated.push_str(part),
        }
    }
    translated
}

fn may_name_nodes(word: &str) -> bool {
    word.is_empty() || word.ends_with(|last: char| last.is_ascii_digit()) || TARGETS.contains(&word)
}

/// Today's form of a fault in lower case, if it has an old one.
fn fault(command: &str) -> Option<String> {
    let (verb, nodes) = command.split_once(' ')?;
    match (verb, nodes) {
        ("heal", "all" | "partition" | "bridge" | "ring") => None,
        ("reconnect", "all" | "partition" | "bridge" | "ring") => Some(format!("heal {nodes}")),
        ("heal", _) => Some(format!("reconnect {nodes}")),
        ("normal", _) => Some(format!("speed up {nodes}")),
        ("power", _) if nodes.split(' ').next() != Some("off") => {
            Some(format!("power off {nodes}"))
        }
        _ => None,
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
    fn translates_each_fault_but_no_data() {
        for (old, new) in [
            ("Heal S1", "reconnect s1"),
            ("heal all", "heal all"),
            (
                "crash s2; power leader && normal s3⏎$ heal s1, s2",
                "crash s2; power off leader && speed up s3⏎$ reconnect s1, s2",
            ),
            ("power off s1", "power off s1"),
            ("c1 set /a x; power outage", "c1 set /a x; power outage"),
            ("heal leader follower", "reconnect leader follower"),
            ("c1 put a \"x; heal s1; y\"", "c1 put a \"x; heal s1; y\""),
        ] {
            assert_eq!(translated("zookeeper", old), new);
        }
    }

    #[test]
    fn renames_an_invariant_only_in_its_system() {
        for (system, expected) in [("PBFT", "No equivocation"), ("javascript", "One vote")] {
            let text = format!("format = 2\nsystem = '{system}'\nexpect = 'violates One vote'");
            let run = crate::file::read(&text).unwrap();
            assert_eq!(run.expect, Some(Expect::Violates(expected.to_owned())));
        }
    }

    #[test]
    fn renames_a_label_only_in_its_system() {
        for (content, expected) in [
            ("scenario = 'herd'", "message list /a"),
            ("run = { system = 'zookeeper', focus = ['message ls /a'] }", "message list /a"),
            ("run = { system = 'javascript', focus = ['message ls /a'] }", "message ls /a"),
        ] {
            let text = format!("deck = 1\n[[slide]]\nfocus = ['message ls /a']\n{content}");
            let written = crate::deck::write(&crate::deck::read(&text).unwrap());
            assert_eq!(written.matches(expected).count(), text.matches("message").count());
        }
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
