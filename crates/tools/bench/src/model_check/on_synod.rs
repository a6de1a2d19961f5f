//! The small protocols on Synod's model checker.

mod paxos;
mod raft;

use std::fmt::Debug;
use std::marker::PhantomData;

use protocol::{Canonical, Digest, NodeId, Process};
use run_format::{SavedRun, Setting};
use sim::{Choice, Event, System, World};
use verify::model_check::{Bounds, CheckOutcome, ModelCheckable, Timeouts, start};
use verify::{ActionError, ChangeSet, Monitor, SystemUnderTest};

use super::{CheckResult, Protocol, Scope};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Election;

impl Canonical for Election {
    fn canonical(&self, _: &mut Digest) {}
}

/// A small protocol. Its setting is one number.
trait SmallProtocol: Clone + Debug + PartialEq + Eq + 'static {
    type Node: Process<Timer = Election, Command = (), Disk = ()>;
    const SERVERS: u8;

    fn nodes(setting: u8) -> u8;
    fn boot(setting: u8, node: NodeId) -> Self::Node;
    fn monitor() -> Box<dyn Monitor<SystemOf<Self>>>;
}

/// The system that runs a small protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
struct SystemOf<P>(PhantomData<P>);

impl<P: SmallProtocol> System for SystemOf<P> {
    type Config = u8;
    type Node = P::Node;

    fn nodes(setting: &u8) -> u8 {
        P::nodes(*setting)
    }
    fn name(_: &u8, node: NodeId) -> String {
        format!("s{}", node.0 + 1)
    }
    fn boot(setting: &u8, node: NodeId, (): &(), _: u32) -> P::Node {
        P::boot(*setting, node)
    }
}

impl<P: SmallProtocol> SystemUnderTest for SystemOf<P> {
    type SystemRef = ();
    type Condition = ();
    type ParsedCommand = ();
    type ObservedState = ();

    fn read((): (), run: &SavedRun) -> Result<u8, String> {
        let setting = run.config.first().and_then(|setting| setting.value.parse().ok());
        setting.ok_or_else(|| "a number is missing".to_owned())
    }

    fn servers(_: &u8) -> u8 {
        P::SERVERS
    }
    fn condition(_: &u8, _: &str) -> Result<(), String> {
        Ok(())
    }
    fn holds((): &(), _: &World<Self>, _: &[Event<Self::Node>]) -> bool {
        false
    }
    fn read_command(_: &World<Self>, _: &str) {}
    fn resolve(_: &World<Self>, (): &()) -> Result<Choice<Self::Node>, ActionError> {
        Err(ActionError::Invalid("This system has no commands".to_owned()))
    }
    fn monitors(_: &u8) -> Vec<Box<dyn Monitor<Self>>> {
        vec![P::monitor()]
    }
    fn changes((): &mut (), _: &World<Self>, _: &[Event<Self::Node>]) -> ChangeSet {
        ChangeSet::ALL
    }
}

impl<P: SmallProtocol> ModelCheckable for SystemOf<P> {
    fn command_for(_: &World<Self>, choice: &Choice<Self::Node>) -> String {
        format!("{choice:?}")
    }
    fn timer_name(Election: Election) -> &'static str {
        "election"
    }
    fn timer_names(_: &u8) -> Vec<&'static str> {
        vec!["election"]
    }
    fn defaults((): (), _: Option<&str>) -> (SavedRun, Bounds) {
        // Each server has only one timer, so this bound never applies.
        let timeouts = Timeouts::Any(P::SERVERS);
        (SavedRun::new("small"), Bounds { timeouts, ..Bounds::default() })
    }
}

/// Checks a model with Synod's model checker.
pub fn check(scope: Scope) -> CheckResult {
    match scope.protocol {
        Protocol::Raft { candidates } => explore::<raft::Raft>(candidates, scope),
        Protocol::Paxos { clients } => explore::<paxos::Paxos>(clients, scope),
    }
}

fn explore<P: SmallProtocol>(setting: u8, scope: Scope) -> CheckResult {
    let (mut run, bounds) = SystemOf::<P>::defaults((), None);
    run.config.push(Setting { key: "setting".into(), value: setting.to_string() });
    let bounds = Bounds { states: scope.states_max, ..bounds };
    let mut check = start::<SystemOf<P>>((), &run, &bounds).expect("the bounds are valid");
    loop {
        let progress = check.advance(1 << 20);
        if let Some(end) = progress.end {
            let violated = end == CheckOutcome::Violation;
            return CheckResult { states: progress.states, violated };
        }
    }
}
