//! The small protocols on this engine's model checker.

mod paxos;
mod raft;

use std::fmt::Debug;
use std::marker::PhantomData;

use protocol::{Canonical, Digest, Micros, NodeId, NodeSet, Process, Span};
use run_format::{SavedRun, Setting};
use sim::{Choice, Event, OutputOf, System, World};
use verify::fuzz::{Diagnosis, FaultProfile, Fuzzed, StallCause};
use verify::linear::{HasHistory, Heard, Model};
use verify::search::{Bounds, End, ModelCheckable, ModelChecker, Timeouts};
use verify::{ActionError, ChangeSet, Monitor, Rng, Subject};

use super::{Protocol, Scope};

/// The only timer of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Election;

impl Canonical for Election {
    fn canonical(&self, _: &mut Digest) {}
}

/// A small protocol. Its setting is one number.
trait SmallProtocol: Clone + Debug + PartialEq + Eq + 'static {
    type Node: Process<Timer = Election, Command = (), Disk = ()>;
    const SERVERS: u8;

    /// The number of all nodes.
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
    fn kinds(_: &Self::Config) -> &'static [&'static str] {
        &["message"]
    }
    fn kind(_: &<P::Node as Process>::Message) -> &'static str {
        "message"
    }
    fn lost_disk(_: &u8, _: NodeId) -> Option<&'static str> {
        None
    }
}

impl<P: SmallProtocol> Subject for SystemOf<P> {
    type SystemRef = ();
    type Condition = ();
    type ObservedState = ();

    fn read((): (), run: &SavedRun) -> Result<u8, String> {
        let setting = run.config.first().and_then(|setting| setting.value.parse().ok());
        setting.ok_or_else(|| "a number is missing".to_owned())
    }

    fn condition(_: &u8, _: &str) -> Result<(), String> {
        Ok(())
    }
    fn holds((): &(), _: &World<Self>, _: &[Event<Self::Node>]) -> bool {
        false
    }
    fn choice(_: &World<Self>, _: &str) -> Result<Choice<Self::Node>, ActionError> {
        Err(ActionError::Never("Nothing is said to this system".to_owned()))
    }
    fn monitors(_: &u8) -> Vec<Box<dyn Monitor<Self>>> {
        vec![P::monitor()]
    }
    fn changes((): &mut (), _: &World<Self>, _: &[Event<Self::Node>]) -> ChangeSet {
        ChangeSet::ALL
    }
}

impl<P: SmallProtocol> HasHistory for SystemOf<P> {
    const MODEL: Model = Model::Register;

    fn guarantees_linearizability(_: &u8) -> bool {
        false
    }
    fn clients(_: &u8) -> u64 {
        0
    }
    fn client(_: &u8, _: NodeId) -> Option<u64> {
        None
    }
    fn heard(_: &OutputOf<Self>) -> Option<Heard> {
        None
    }
}

impl<P: SmallProtocol> Fuzzed for SystemOf<P> {
    type ProgressTracker = ();
    type CoverageTracker = ();
    type Work = ();

    fn lab((): ()) -> &'static str {
        "small"
    }
    fn coverage_goals(_: &u8) -> &'static [&'static str] {
        &[]
    }
    fn stall_causes(_: &u8) -> &'static [StallCause] {
        &[]
    }
    fn draw((): (), _: &mut Rng, _: FaultProfile) -> Vec<Setting> {
        Vec::new()
    }
    fn kinds(_: &u8) -> &'static [&'static str] {
        &[]
    }
    fn servers(_: &u8) -> u8 {
        P::SERVERS
    }
    fn election(_: &u8) -> Span {
        Span::exactly(Micros(1))
    }
    fn attend((): &mut (), _: &World<Self>, _: NodeSet, _: &[Event<Self::Node>]) {}
    fn diagnose((): &(), _: &World<Self>, _: NodeSet) -> Diagnosis {
        unreachable!("it is searched and never swept")
    }
    fn progress_bound(_: &u8) -> Micros {
        Micros(0)
    }
    fn leaders(_: &World<Self>) -> NodeSet {
        NodeSet::default()
    }
    fn campaign(_: &World<Self>, _: NodeId) -> String {
        String::new()
    }
    fn request(_: &World<Self>, _: &mut Rng, _: Option<NodeId>) -> Option<String> {
        None
    }
    fn is_decisive(_: &Event<Self::Node>) -> bool {
        false
    }
    fn cover_step((): &mut (), _: &World<Self>, _: &[Event<Self::Node>], _: &mut dyn FnMut(usize)) {
    }
    fn cover_choice(_: &World<Self>, _: &Choice<Self::Node>, _: &mut dyn FnMut(usize)) {}
    fn works(_: &World<Self>, (): &mut (), _: &[Event<Self::Node>]) -> bool {
        false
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
    fn defaults((): (), _: Option<&str>) -> (Vec<Setting>, Bounds) {
        // Each server has one timer to expire, so this is no limit.
        let timeouts = Timeouts::Any(P::SERVERS);
        (Vec::new(), Bounds { timeouts, ..Bounds::default() })
    }
}

/// Searches with this engine.
pub fn search(scope: Scope) -> super::Searched {
    let (checker, setting) = match scope.protocol {
        Protocol::Raft { candidates } => (ModelChecker::of::<SystemOf<raft::Raft>>(), candidates),
        Protocol::Paxos { clients } => (ModelChecker::of::<SystemOf<paxos::Paxos>>(), clients),
    };
    let (mut run, bounds) = (checker.usual)(None);
    run.config.push(Setting { key: "setting".into(), value: setting.to_string() });
    let bounds = Bounds { states: scope.states_max, ..bounds };
    let mut search = (checker.begin)(&run, &bounds).expect("these bounds make sense");
    loop {
        let progress = search.advance(1 << 20);
        if let Some(end) = progress.end {
            return super::Searched { states: progress.states, broken: end == End::Found };
        }
    }
}
