//! Opens runs of a program through the interface that the page uses, and counts what the engine does.

use std::cell::Cell;

use javascript_wire::Request;
use playback::{Seek, Simulation, StopReason};
use run_format::{Action, Program, SavedRun, Setting, Trigger};
use scene::Window;
use synod_javascript_model::{ENTRY, Workload, install_engine};
use view_model::{Frame, ViolationReport};

/// The reference solution of the last exercise on Raft.
pub(crate) const RAFT: &str = include_str!("../../exercises/content/raft-reads.js");

/// The requests that the engine of this thread has had.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Calls {
    pub(crate) starts: u32,
    pub(crate) steps: u32,
    pub(crate) drops: u32,
    /// The number of the latest context.
    pub(crate) context: u32,
}

thread_local! {
    pub(crate) static CALLS: Cell<Calls> = Cell::default();
}

/// Installs the engine. A process has only one, so every test must use this function.
pub(crate) fn install() {
    install_engine(|request| {
        let mut calls = CALLS.get();
        match serde_json::from_str(request).expect("a request is valid") {
            Request::Start { context, .. } => {
                (calls.starts, calls.context) = (calls.starts + 1, context);
            }
            Request::Step { .. } => calls.steps += 1,
            Request::Drop { .. } => calls.drops += 1,
            Request::List { .. } => {}
        }
        CALLS.set(calls);
        javascript_engine::execute(request)
    });
}

/// A run of this code, with settings as key and value.
pub(crate) fn run(code: &str, workload: Workload, settings: &[(&str, &str)]) -> SavedRun {
    let mut run = synod_javascript_model::run(Program::new(code), workload);
    let setting =
        |(key, value): &(&str, &str)| Setting { key: (*key).into(), value: (*value).into() };
    run.config.extend(settings.iter().map(setting));
    run
}

/// A run of this code without clients or checks of progress, with commands at times in milliseconds.
pub(crate) fn bare(code: &str, commands: &[(u64, &str)]) -> SavedRun {
    with_commands(run(code, Workload::Election, &[("progress", "off")]), commands)
}

pub(crate) fn with_commands(run: SavedRun, commands: &[(u64, &str)]) -> SavedRun {
    let action = |(ms, command): &(u64, &str)| Action::new(Trigger::At(ms * 1_000), command, "");
    SavedRun { script: commands.iter().map(action).collect(), ..run }
}

pub(crate) fn open(run: &SavedRun) -> Simulation {
    install();
    Simulation::open(ENTRY.system, run).map_err(|error| error.message).expect("the run is valid")
}

/// Plays a run up to this time, or to its first violation.
pub(crate) fn played(run: &SavedRun, ms: u64) -> Simulation {
    let mut sim = open(run);
    seek(&mut sim, ms);
    sim
}

pub(crate) fn seek(sim: &mut Simulation, ms: u64) {
    while sim.seek(Seek::To(ms * 1_000), u32::MAX).stop == StopReason::StepLimit {}
}

pub(crate) fn frame(sim: &mut Simulation) -> Frame {
    sim.frame(Window::default())
}

pub(crate) fn violation(sim: &mut Simulation) -> Option<ViolationReport> {
    frame(sim).violation
}

/// The sentences of the event log, each with its node.
pub(crate) fn sentences(sim: &mut Simulation) -> Vec<String> {
    let lines = sim.event_log(1_000).lines.into_iter();
    lines.map(|line| format!("{} {}", line.node, line.text).trim().to_owned()).collect()
}
