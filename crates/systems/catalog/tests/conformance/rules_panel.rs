//! The rules of every playground fit its panel, and read correctly with whatever is left out.

use run_format::SavedRun;
use synod_catalog::{SYSTEMS, playground};
use view_model::{Pseudocode, SettingKind};

use crate::harness::Sim;

/// The panel has a tab for each rule, and shows one rule at a time.
const RULES_MAX: usize = 12;
const LINES_MAX: usize = 10;
const TITLE_WORDS_MAX: usize = 2;

/// The playground of each system with its defaults, with each deployment, and with each switch on.
fn playgrounds() -> Vec<(String, SavedRun)> {
    let mut runs = Vec::new();
    for entry in SYSTEMS {
        let offers = entry.system.spec().playground.expect("every system has a playground");
        let start = playground::start(entry.name).unwrap();
        let mut changes = Vec::new();
        for form in Sim::open(&start).0.setup().settings() {
            if let Some(key) = offers.deployment.filter(|key| *key == form.key) {
                let SettingKind::Choice(choices) = form.kind else {
                    panic!("{key} has no choices")
                };
                changes.extend(choices.into_iter().map(|(value, _)| (key, value)));
            }
        }
        changes.extend(offers.switches.iter().map(|switch| (switch.key, switch.on.to_owned())));
        for (key, value) in changes {
            let mut run = start.clone();
            playground::change_setting(&mut run, key, &value).unwrap();
            runs.push((format!("{} with {key} = {value}", entry.name), run));
        }
        runs.push((entry.name.to_owned(), start));
    }
    runs
}

/// The lines that begin with “else” but follow no “if”, or that announce lines which are left out.
fn dangling_lines(rule: &Pseudocode) -> Vec<&'static str> {
    let mut dangling = Vec::new();
    for (index, line) in rule.lines.iter().enumerate() {
        let previous = rule.lines[..index].iter().rfind(|earlier| earlier.depth <= line.depth);
        let follows_if = previous.is_some_and(|previous| {
            let is_if = previous.code.starts_with("if ") || previous.code.starts_with("else if ");
            is_if && previous.depth == line.depth
        });
        let has_body = rule.lines.get(index + 1).is_some_and(|next| line.depth < next.depth);
        if (line.code.starts_with("else") && !follows_if) || (line.code.ends_with(':') && !has_body)
        {
            dangling.push(line.code);
        }
    }
    dangling
}

#[test]
fn playground_rules_fit_the_panel() {
    let mut failures = Vec::new();
    for (name, run) in playgrounds() {
        let rules = Sim::open(&run).0.rules();
        if !(1..=RULES_MAX).contains(&rules.len()) {
            failures.push(format!("{name} has {} rules", rules.len()));
        }
        for Pseudocode { title, lines, .. } in &rules {
            if LINES_MAX < lines.len() {
                failures.push(format!("{name}: {title} has {} lines", lines.len()));
            }
            if TITLE_WORDS_MAX < title.split(' ').count() {
                failures.push(format!("{name}: the title “{title}” is too long"));
            }
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}

/// The examples of the bugs have the extensions that a playground lacks.
#[test]
fn omitted_lines_leave_none_dangling() {
    let mut runs = playgrounds();
    for entry in SYSTEMS {
        for example in entry.bugs.iter().filter_map(|bug| synod_catalog::bug_example(entry, bug)) {
            runs.push((example.slug.to_owned(), crate::harness::scenario(example.slug)));
        }
    }
    let mut failures = Vec::new();
    for (name, run) in runs {
        for rule in Sim::open(&run).0.rules() {
            let lines = dangling_lines(&rule).into_iter();
            failures.extend(lines.map(|line| format!("{name}, {}: {line}", rule.title)));
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}

#[test]
fn registry_has_raft_rules_only_on_etcd() {
    for (backend, has_raft) in [("single", false), ("available", false), ("consistent", true)] {
        let mut run = playground::start("registry").unwrap();
        playground::change_setting(&mut run, "backend", backend).unwrap();
        let rules = Sim::open(&run).0.rules();
        assert_eq!(rules.iter().any(|rule| rule.source.starts_with("Raft")), has_raft, "{backend}");
    }
}

/// Unlike “Why?”, a single step also shows the rules of silent notes.
#[test]
#[ignore = "slow: replays each step"]
fn single_steps_have_filled_values() {
    for entry in SYSTEMS {
        let sim = Sim::played(&crate::harness::scenario(entry.scenarios[0].slug));
        let steps = 1..=sim.steps().min(150);
        let rules: Vec<_> = steps.filter_map(|step| sim.0.rule_of_step(step)).collect();
        assert!(!rules.is_empty(), "{}", entry.name);
        for applied in rules {
            assert!(!applied.rule.to_string().contains(['{', '}']), "{}", applied.rule);
        }
    }
}
