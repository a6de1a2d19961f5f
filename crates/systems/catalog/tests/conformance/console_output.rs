//! The transcript and the trace of a run contain everything that the page's consoles show.

use playback::{OpensAt, RunEdit, Seek};
use scene::{Group, Panel};
use serde_json::{Value, json};
use view_model::{CommandInput, ConsoleOutput, Selection, Transcript};

use crate::harness::{Deployment, MS, SECOND, Sim, assert_all_deployments, scripted, trace};

fn outputs(sim: &Sim) -> Vec<ConsoleOutput> {
    sim.0.timeline().transcript().outputs.into_iter().map(|(_, output)| output).collect()
}

/// The field `console` of all lines of the trace, up to the playhead.
fn console_lines_in_trace(sim: &Sim) -> Vec<Value> {
    let lines = trace(&sim.0.save(OpensAt::Start), sim.now());
    lines.iter().filter_map(|line| line["console"].as_array()).flatten().cloned().collect()
}

fn check_console(deployment: &Deployment) -> Vec<String> {
    let mut sim = deployment.warm_up();
    let Some(client) = sim.nodes(Group::Client).into_iter().next() else { return Vec::new() };
    let input = sim.0.inspector().inspect(&Selection::Actor(client.id)).command_input;
    if !matches!(input, Some(CommandInput::CommandLine(_))) {
        return Vec::new();
    }
    for command in sim.commands(&client).into_iter().take(3) {
        sim.intervene(&command);
        sim.run_for(SECOND);
    }
    let printed = outputs(&sim);
    let text = printed.iter().map(|it| it.output.as_str()).collect::<Vec<_>>().join("\n");
    let mut failures = Vec::new();
    for panel in sim.frame().scene.panels {
        let Panel::Console(console) = panel else { continue };
        let shown = console.exchanges.into_iter().filter_map(|(_, output)| output);
        let missing = shown.filter(|output| !output.lines().all(|line| text.contains(line)));
        failures.extend(missing.map(|output| format!("{deployment}: “{output}” is missing")));
    }
    if json!(printed) != json!(console_lines_in_trace(&sim)) {
        failures.push(format!("{deployment}: the trace differs from {printed:?}"));
    }
    failures
}

#[test]
#[ignore = "slow: plays many runs"]
fn transcript_and_trace_match_consoles() {
    assert_all_deployments(check_console);
}

#[test]
fn each_console_prints_its_replies() {
    for (system, commands, expected) in [
        ("etcd", ["c1 put a 1", "c1 get a"], ["OK", "a\n1"]),
        ("redis", ["c1 SET a 1", "c1 GET a"], ["OK", "\"1\""]),
        ("zookeeper", ["c1 create /a 1", "c1 get /b"], ["created /a", "NoNode"]),
        ("registry", ["c1 watch", "i1 heartbeat"], ["Watching for changes", "Sent to r1"]),
    ] {
        let script = [(3_000, commands[0]), (4_000, commands[1])];
        let sim = Sim::played(&scripted(&format!("system = '{system}'\nuntil = '5s'"), &script));
        let printed: Vec<String> = outputs(&sim).into_iter().map(|it| it.output).collect();
        assert_eq!(printed, expected, "{system}");
    }
}

#[test]
fn zookeeper_console_omits_recipe_internals() {
    let script = [
        (1_000, "c2 lock /lock"),
        (1_500, "c3 lock /lock"),
        (2_000, "c1 stat -w /a"),
        (2_500, "c2 release"),
        (3_000, "c3 create /a"),
    ];
    let sim = Sim::played(&scripted("system = 'zookeeper'\nuntil = '4s'", &script));
    let mut printed: Vec<String> = outputs(&sim).into_iter().map(|it| it.output).collect();
    printed.sort();
    assert_eq!(printed, ["NoNode", "NodeCreated /a", "created /a"]);
}

#[test]
fn transcript_follows_seek_and_undo() {
    let mut sim = Sim::played(&scripted("system = 'redis'\nuntil = '1s'", &[]));
    sim.intervene("c1 SET a 1");
    sim.run_for(SECOND);
    sim.seek(Seek::To(SECOND));
    assert_eq!(outputs(&sim), []);
    sim.run_for(SECOND);
    assert_eq!(outputs(&sim).len(), 1);
    sim.0.change(RunEdit::Undo).expect("there is an intervention");
    sim.run_for(2 * SECOND);
    assert_eq!(outputs(&sim), []);
}

#[test]
#[ignore = "slow: plays long runs"]
fn transcript_is_bounded() {
    let fields = "system = 'etcd'\nuntil = '3s'\nconfig = { think = '1ms', workload = 'writes' }";
    let mut sim = Sim::played(&scripted(fields, &[(2_500, "c1 watch \"\" --prefix")]));
    assert!(!sim.0.timeline().transcript().is_truncated);
    sim.run_for(40_000 * MS);
    let Transcript { outputs, is_truncated, .. } = sim.0.timeline().transcript();
    assert_eq!((outputs.len(), is_truncated), (Transcript::OUTPUTS_MAX, true));
}
