//! An unknown node is never accepted silently, a setting that is reported as unused has no effect,
//! and a correct run has no warnings.

use std::collections::BTreeSet;

use run_format::{Action, Intervention, SavedRun, Trigger, file};
use synod_catalog::decks::{self, Runs};
use synod_catalog::{SYSTEMS, open, scenarios};
use system_api::SystemEntry;
use view_model::{ActionStatus, Metrics, SettingForm, SettingKind, Warning, WarningKind};

use super::faults::{menu_items, sample_nodes};
use crate::harness::{
    Deployment, MS, SECOND, Sim, assert_all_deployments, assert_all_systems, course, group_of,
    scripted,
};

fn warnings(run: &SavedRun) -> Vec<Warning> {
    Sim::open(run).0.setup().warnings()
}

fn messages(run: &SavedRun) -> Vec<String> {
    warnings(run).into_iter().map(|warning| warning.message).collect()
}

/// The run with this action in its script, and the run with it as an intervention.
fn with_action(run: &SavedRun, command: &str) -> [SavedRun; 2] {
    let script = vec![Action::new(Trigger::At(SECOND), command, "")];
    let interventions = vec![Intervention { at_us: SECOND, nth: 0, command: command.to_owned() }];
    [SavedRun { script, ..run.clone() }, SavedRun { interventions, ..run.clone() }]
}

fn is_done(run: &SavedRun) -> bool {
    let mut sim = Sim::played(&SavedRun { until_us: SECOND, ..run.clone() });
    matches!(sim.frame().script[0].state, ActionStatus::Done(_))
}

/// A menu action has no warning. With any of its nodes misspelt, it has one or is refused.
fn check_node_names(deployment: &Deployment) -> Vec<String> {
    let mut sim = deployment.warm_up();
    let actors = sim.frame().scene.actors;
    let mut actions: Vec<String> =
        menu_items(&mut sim).into_iter().map(|it| it.action.command).collect();
    for node in sample_nodes(&mut sim) {
        actions.extend(sim.commands(&node).into_iter().take(1));
        actions.extend(["leader", "crashed"].map(|role| format!("cut {role} {}", node.name)));
    }
    let mut failures = Vec::new();
    for action in actions {
        let [valid, _] = with_action(&deployment.run, &action);
        if open(&valid).is_ok_and(|sim| !sim.setup().warnings().is_empty()) {
            failures.push(format!("{deployment}: “{action}” has a warning"));
        }
        let words: Vec<&str> = action.split(' ').collect();
        for (index, word) in words.iter().enumerate() {
            let Some(actor) = actors.iter().find(|actor| actor.name == *word) else { continue };
            let name = format!("{}99", group_of(actor));
            let misspelt =
                [&words[..index], &[name.as_str()], &words[index + 1..]].concat().join(" ");
            let is_complete = |it: &Warning| {
                it.kind == WarningKind::UnknownNode
                    && it.message.contains(&name)
                    && actors.iter().all(|actor| it.message.contains(&actor.name))
            };
            let runs = with_action(&deployment.run, &misspelt);
            let is_silent =
                |run| open(run).is_ok_and(|it| !it.setup().warnings().iter().any(is_complete));
            // The name may be data, such as the value of a put.
            if runs.iter().any(is_silent) && !is_done(&runs[0]) {
                failures.push(format!("{deployment}: “{misspelt}” opens without a warning"));
            }
        }
    }
    failures
}

#[test]
#[ignore = "slow: plays many runs"]
fn unknown_nodes_are_reported() {
    assert_all_deployments(check_node_names);
}

/// Each condition of a built-in scenario that begins with a node, with that node misspelt.
#[test]
#[ignore = "slow: plays many runs"]
fn reports_unknown_nodes_in_conditions() {
    let mut checked = 0;
    for scenario in SYSTEMS.iter().flat_map(|entry| entry.scenarios) {
        let run = file::read(scenario.toml).expect("the scenario is valid");
        let actors = Sim::open(&run).frame().scene.actors;
        for (index, action) in run.script.iter().enumerate() {
            let Trigger::When(condition) = &action.trigger else { continue };
            let Some((name, state)) = condition.split_once(' ') else { continue };
            if actors.iter().any(|actor| actor.name == name) {
                let mut misspelt = run.clone();
                misspelt.script[index].trigger = Trigger::When(format!("node9 {state}"));
                let start = format!("Action {}: Unknown node “node9”.", index + 1);
                assert!(messages(&misspelt)[0].starts_with(&start), "{}: {state}", scenario.slug);
                checked += 1;
            }
        }
    }
    assert!(100 < checked, "{checked}");
}

#[test]
fn unknown_node_warning_lists_valid_nodes() {
    let nodes = "The nodes of this run are s1, s2, s3, s4, s5, c1 and c2";
    for (action, reason) in [
        ("crash node1", "Unknown node “node1”"),
        ("crash 1", "Unknown node “1”"),
        ("c3 put x 1", "Unknown node “c3”"),
        ("partition minority | s6", "Unknown node “s6”"),
        ("drop s1>s6#1", "Unknown node “s6”"),
        ("member remove s6", "Unknown server “s6”"),
        ("transfer s6", "Unknown server “s6”"),
    ] {
        let run = scripted("system = 'raft'", &[(1, "crash s1"), (2, action), (3, action)]);
        assert_eq!(messages(&run), [format!("Action 2: {reason}. {nodes}")]);
    }
    let valid = [(1, "c1 put s9 node1"), (2, "crash leader"), (3, "transfer s2"), (4, "view both")];
    assert_eq!(warnings(&scripted("system = 'raft'", &valid)), []);
}

/// Values for a setting, from low to high. Not all of them are valid.
fn candidates(setting: &SettingForm) -> Vec<String> {
    match &setting.kind {
        SettingKind::Number(min, max) => vec![min.to_string(), max.to_string()],
        SettingKind::Choice(choices) => choices.iter().map(|(value, _)| value.clone()).collect(),
        SettingKind::Text => ["1", "100ms", "7s"].map(str::to_owned).to_vec(),
    }
}

/// The digest and the metrics after each kind of node has crashed and restarted, with this
/// many steps after each fault.
fn outcome(deployment: &Deployment, steps: u64) -> (String, Metrics) {
    let mut sim = deployment.warm_up();
    for node in sample_nodes(&mut sim) {
        for verb in ["crash", "restart"] {
            sim.intervene(&format!("{verb} {}", node.name));
            sim.play(sim.steps() + steps, sim.now() + 150 * SECOND);
            sim.run_for(MS);
        }
    }
    (sim.0.position().digest, sim.frame().metrics)
}

/// For each setting that is reported as unused, the runs that change only this setting.
fn unused(deployment: &Deployment) -> Vec<(String, Vec<Deployment>)> {
    let is_unused = |warning: &Warning| warning.kind == WarningKind::UnusedSetting;
    let warns = |it: &Deployment| {
        open(&it.run).is_ok_and(|sim| sim.setup().warnings().iter().any(is_unused))
    };
    let changed_runs = |setting: SettingForm| {
        let values = candidates(&setting).into_iter().filter(|value| *value != setting.value);
        let runs: Vec<_> =
            values.map(|value| deployment.with(&setting.key, &value)).filter(warns).collect();
        (!runs.is_empty()).then_some((setting.key, runs))
    };
    deployment.open().0.setup().settings().into_iter().filter_map(changed_runs).collect()
}

/// The default tier replays one deployment for each set of unused settings.
fn check_unused_settings(entry: &'static SystemEntry) -> Vec<String> {
    let (mut failures, mut checked_keys) = (Vec::new(), BTreeSet::new());
    let default = Deployment { entry, run: SavedRun::new(entry.name) };
    for deployment in Deployment::variants(entry).into_iter().chain([default]) {
        // A variant that has a warning of its own is covered by the changed runs of the baseline.
        if !warnings(&deployment.run).is_empty() {
            continue;
        }
        let (keys, runs): (Vec<_>, Vec<_>) = unused(&deployment).into_iter().unzip();
        if keys.is_empty() || !(checked_keys.insert(keys) || test_tier::is_long()) {
            continue;
        }
        let steps = test_tier::pick(400, 5_000);
        let expected = outcome(&deployment, steps);
        let changed = runs.iter().flatten().filter(|it| outcome(it, steps) != expected);
        failures.extend(changed.map(|it| format!("{it}: differs from {deployment}")));
    }
    failures
}

#[test]
#[ignore = "slow: plays many runs"]
fn unused_settings_change_nothing() {
    assert_all_systems(check_unused_settings);
}

/// The negative control: where the same settings are used, they change the run without a warning.
#[test]
#[ignore = "slow: plays many runs"]
fn used_settings_change_the_run() {
    for (system, (other, needed), key, value) in [
        ("redis", ("deployment", "sentinel"), "down-after", "100ms"),
        ("redis", ("deployment", "sentinel"), "wait-replicas", "1"),
        ("registry", ("backend", "single"), "deregister-after", "100ms"),
        ("registry", ("backend", "available"), "response-cache", "100ms"),
        ("registry", ("backend", "consistent"), "election-timeout", "7s"),
        ("etcd", ("think", "200ms"), "workload", "writes"),
    ] {
        let entry = synod_catalog::find(system).expect("the name is in the catalog");
        let baseline = Deployment::baseline(entry).with(other, needed);
        let changed = baseline.with(key, value);
        assert_eq!(warnings(&changed.run), []);
        assert!(outcome(&baseline, 1_500) != outcome(&changed, 1_500), "{changed}");
    }
}

/// Help text such as "Sentinel only: …" states a restriction, which must be enforced.
#[test]
fn setting_restrictions_are_enforced() {
    assert_all_systems(|entry| {
        let variants = Deployment::variants(entry);
        let is_enforced = |setting: &SettingForm| {
            variants.iter().any(|deployment| {
                let mut values = candidates(setting).into_iter().filter(|it| it != "off");
                values.all(|value| {
                    let opened = open(&deployment.with(&setting.key, &value).run);
                    !opened.is_ok_and(|sim| sim.setup().warnings().is_empty())
                })
            })
        };
        let settings = variants[0].open().0.setup().settings().into_iter();
        let ignored = settings.filter(|it| it.help.contains(" only: ") && !is_enforced(it));
        ignored.map(|it| format!("{}: “{}” is ignored silently", entry.name, it.key)).collect()
    });
}

#[test]
#[ignore = "slow: plays many runs"]
fn built_in_runs_have_no_warnings() {
    let mut all = Vec::new();
    for scenario in scenarios() {
        let Runs { first, second, .. } = Runs::of_scenario(scenario);
        let runs = [first].into_iter().chain(second);
        all.extend(runs.flat_map(|run| warnings(&run)).map(|it| it.within(scenario.slug)));
    }
    for entry in SYSTEMS {
        all.extend(warnings(&(entry.default_run)()).into_iter().map(|it| it.within(entry.name)));
    }
    for deck in course() {
        all.extend(decks::warnings(&deck.deck()).into_iter().map(|it| it.within(deck.name)));
    }
    assert!(all.is_empty(), "{all:#?}");
}

#[test]
fn explains_missing_duration_unit() {
    assert_all_systems(|entry| {
        let baseline = Deployment::baseline(entry);
        let error = |key: &str, value| open(&baseline.with(key, value).run).err();
        let error_contains =
            |key: &str, value, part| error(key, value).is_some_and(|it| it.contains(part));
        let keys = baseline.open().0.setup().settings().into_iter().map(|setting| setting.key);
        let durations: Vec<String> =
            keys.filter(|key| error_contains(key, "soon", "a duration")).collect();
        assert!(!durations.is_empty(), "{} needs a setting that is a duration", entry.name);
        let unexplained =
            durations.iter().filter(|key| !error_contains(key, "5000", "the unit is missing"));
        unexplained.map(|key| format!("{}: “{key}”", entry.name)).collect()
    });
}
