//! A script does what it says: generated scripts are compared with a model of the rules under “Time
//! and order” in `docs/reference/scenario.md`.

use std::collections::BTreeSet;

use run_format::{Action, SavedRun, Trigger};
use verify::Rng;
use view_model::ActionStatus;

use crate::harness::{Deployment, MS, SECOND, Sim, assert_all_systems, trace};

const UNTIL_US: u64 = SECOND;
/// Few times, so that actions often share one. Some systems are idle at the later ones.
const TIMES_US: [u64; 5] = [MS, 40 * MS, 300 * MS, 700 * MS, 900 * MS];
/// A command that is always possible, and changes nothing.
const HARMLESS: &str = "duplicate 0";

#[derive(Clone, Copy, Debug)]
enum Command {
    Caption,
    /// It is refused if the server with this index is down.
    Crash(usize),
    /// It is refused if the server runs.
    Restart(usize),
    /// It waits until a server is down.
    RestartCrashed,
}

/// One command of a script, as a link has it.
#[derive(Clone, Copy, Debug)]
enum Line {
    At(u64, Command),
    Immediately(Command),
    /// [`HARMLESS`], under a condition whose truth the model does not know.
    When,
}

/// A script, as its author would write it and as single commands.
struct Generated {
    actions: Vec<Action>,
    lines: Vec<Line>,
}

fn text(command: Command, servers: &[String]) -> String {
    match command {
        Command::Caption => String::new(),
        Command::Crash(server) => format!("crash {}", servers[server]),
        Command::Restart(server) => format!("restart {}", servers[server]),
        Command::RestartCrashed => "restart crashed".to_owned(),
    }
}

fn generate(seed: u64, servers: &[String]) -> Generated {
    let mut rng = Rng::new(seed);
    let last = servers.len().min(2) - 1;
    let commands = [
        Command::Crash(0),
        Command::Crash(last),
        Command::Restart(0),
        Command::Restart(last),
        Command::RestartCrashed,
    ];
    let (mut actions, mut lines) = (Vec::new(), Vec::new());
    for _ in 0..rng.between(2, 6) {
        if rng.permille(250) {
            let condition = rng.choose(["no leader", "leader elected"]);
            actions.push(Action::new(Trigger::When(condition.to_owned()), HARMLESS, ""));
            lines.push(Line::When);
            continue;
        }
        let own: Vec<Command> = match rng.between(0, 3) {
            0 => vec![Command::Caption],
            count => (0..count).map(|_| rng.choose(commands)).collect(),
        };
        let can_follow = matches!(lines.last(), Some(Line::At(..) | Line::Immediately(_)));
        let trigger = if can_follow && rng.permille(250) {
            lines.push(Line::Immediately(own[0]));
            Trigger::When(Trigger::IMMEDIATELY.to_owned())
        } else {
            let at_us = rng.choose(TIMES_US);
            lines.push(Line::At(at_us, own[0]));
            Trigger::At(at_us)
        };
        lines.extend(own[1..].iter().copied().map(Line::Immediately));
        let texts: Vec<String> = own.iter().map(|command| text(*command, servers)).collect();
        actions.push(Action::new(trigger, &texts.join("; "), "A caption."));
    }
    Generated { actions, lines }
}

/// What the rules demand of a script.
#[derive(Default)]
struct Model {
    down: BTreeSet<usize>,
    waiting: BTreeSet<usize>,
    /// For each line, when it was done or refused.
    finished_us: Vec<Option<u64>>,
    /// The crashes and restarts that happen, with their times.
    faults: Vec<(u64, Command)>,
    refusals: usize,
    waits: usize,
}

impl Model {
    fn play(lines: &[Line]) -> Self {
        let mut model = Self { finished_us: vec![None; lines.len()], ..Self::default() };
        for now_us in TIMES_US {
            for (index, line) in lines.iter().enumerate() {
                if matches!(line, Line::At(at_us, _) if *at_us == now_us) {
                    model.enter(lines, index, now_us);
                }
            }
        }
        model
    }

    /// Tries a line, and then all that this sets going at the same moment.
    fn enter(&mut self, lines: &[Line], first: usize, now_us: u64) {
        let mut due = BTreeSet::from([first]);
        while let Some(index) = due.pop_first() {
            let (Line::At(_, command) | Line::Immediately(command)) = lines[index] else {
                unreachable!("the model enters no condition")
            };
            let command = match (command, self.down.first()) {
                (Command::RestartCrashed, Some(server)) => Command::Restart(*server),
                (command, _) => command,
            };
            let is_done = match command {
                Command::RestartCrashed => {
                    self.waits += usize::from(self.waiting.insert(index));
                    continue;
                }
                Command::Caption => None,
                Command::Crash(server) => Some(self.down.insert(server)),
                Command::Restart(server) => Some(self.down.remove(&server)),
            };
            self.waiting.remove(&index);
            self.finished_us[index] = Some(now_us);
            if is_done == Some(true) {
                self.faults.push((now_us, command));
                due.extend(&self.waiting);
            }
            self.refusals += usize::from(is_done == Some(false));
            if let Some(Line::Immediately(_)) = lines.get(index + 1) {
                due.insert(index + 1);
            }
        }
    }
}

/// The times and texts of the faults in the trace of a run.
fn traced_faults(run: &SavedRun) -> Vec<(u64, String)> {
    let lines = trace(run, run.until_us).into_iter().filter(|line| line["kind"] == "fault");
    let fault = |line: serde_json::Value| {
        (line["at_us"].as_u64().unwrap(), line["words"].as_str().unwrap().to_owned())
    };
    lines.map(fault).collect()
}

fn check(base: &SavedRun) -> Vec<String> {
    let header = trace(base, 0).remove(0);
    let servers: Vec<String> = serde_json::from_value(header["servers"].clone()).unwrap();
    let mut failures = Vec::new();
    let (mut refusals, mut waits, mut conditions) = (0, 0, 0);
    for seed in 0..test_tier::pick(15, 1_000) {
        let Generated { actions, lines } = generate(seed, &servers);
        let run = SavedRun { script: actions, until_us: UNTIL_US, ..base.clone() };
        let mut model = Model::play(&lines);
        refusals += model.refusals;
        waits += model.waits;

        let mut actual = traced_faults(&run);
        actual.retain(|(_, words)| words != HARMLESS);
        let expected = model.faults.iter().map(|(us, command)| (*us, text(*command, &servers)));
        if actual != expected.collect::<Vec<_>>() {
            failures.push(format!("{}, seed {seed}: {lines:?} gives {actual:?}", run.system));
        }

        let statuses = Sim::played(&run).frame().script;
        for (index, line) in lines.iter().enumerate() {
            let (Line::When, ActionStatus::Done(at_us)) = (line, &statuses[index].state) else {
                continue;
            };
            conditions += 1;
            if !model.finished_us[..index].iter().all(|us| us.is_some_and(|us| us <= *at_us)) {
                failures
                    .push(format!("{}, seed {seed}: {lines:?} is early at {index}", run.system));
            }
            model.finished_us[index] = Some(*at_us);
        }
    }
    if [refusals, waits, conditions].contains(&0) {
        let counts = format!("{refusals} refusals, {waits} waits and {conditions} conditions");
        failures.push(format!("{}: the scripts had {counts}", base.system));
    }
    failures
}

#[test]
#[ignore = "slow: plays many runs"]
fn scripts_follow_the_rules() {
    assert_all_systems(|entry| check(&Deployment::baseline(entry).run));
}

fn faults_of(file: &str) -> Vec<(u64, String)> {
    traced_faults(&run_format::read(file).unwrap())
}

#[test]
fn refused_command_keeps_the_time() {
    let file = r#"system = "paxos"
        until = "6s"
        action = [{ at = "5s", do = "restart s1; crash s2" }]"#;
    assert_eq!(faults_of(file), [(5 * SECOND, "crash s2".to_owned())]);
}

#[test]
fn waiting_action_splits_no_later_one() {
    let file = r#"system = "raft"
        until = "3s"
        action = [{ at = "500ms", do = "crash candidate" }, { at = "1s", do = "crash s1; crash s2" }]"#;
    let expected = ["crash s1", "crash s2"].map(|words| (SECOND, words.to_owned()));
    assert_eq!(faults_of(file)[..2], expected);
}

#[test]
fn waiting_action_hides_no_event() {
    let file = r#"system = "raft"
        until = "1s"
        action = [{ when = "leader elected", do = "loss 1" }, { at = "1ms", do = "restart crashed" }]"#;
    assert_eq!(faults_of(file).len(), 1);
}
