//! The model: settings, the invariant, the picture and the fuzz runs.

use protocol::{NodeId, NodeSet, Span};
use scene::{PacketKind, Tone};
use sim::{Sentence, World, sentence};
use system_api::{
    Act, Cluster, Config, Cue, Description, Events, Experiment, FuzzSpec, Fuzzing, Invariant,
    Message, NodeGroup, Note, NoteData, Observed, Playground, Presentation, Protocol, Role, Roster,
    Sentences, SettingError, SettingSpec, SettingValues, Settings, Spec, Status, SystemRef,
    TimerSpec, data, invariant,
};
use verify::NamedSystem;
use verify::fuzz::StallCause;
use view_model::{Bug, MarkKind, MessageView, NodeView, Tag};

use crate::node::Outcome::{Abort, Commit};
use crate::node::{COORDINATOR, Msg, Node, TIMEOUT, Txn};

const SOURCE: &str = "Gray and Lamport, Consensus on Transaction Commit";

pub(crate) const BUGS: &[Bug] = &[Bug {
    name: "decision-not-logged",
    label: "The decision is not logged",
    behaviour: "The coordinator sends its decision without writing it to disk.",
    harm: "After a crash it aborts a transaction that a participant has committed.",
    source: SOURCE,
    violates: &["Atomicity"],
    needs: &[],
    found_by_model_check: false,
}];

pub(crate) const SPEC: Spec = Spec {
    settings: &[
        SettingSpec::new("participants", "Participants", SettingValues::Number(1, 8), "3", ""),
        SettingSpec::new(run_format::BUG_KEY, "Injected bug", SettingValues::Bug(BUGS), "none", ""),
    ],
    message_kinds: &["prepare", "vote", "decision", "ack"],
    sentences: Sentences { files: &[include_str!("notes.txt")], bug_notes: &[] },
    playground: Some(&PLAYGROUND),
    fuzzing: Some(&TwoPhaseCommit),
    ..Spec::new("2pc", "Two-phase commit")
};

#[derive(Debug)]
pub(crate) struct TwoPhaseCommit;

impl NamedSystem for TwoPhaseCommit {
    type Runtime = Cluster;
    const SYSTEM: SystemRef = &Self;
}

impl Protocol for TwoPhaseCommit {
    type Node = Node;
    type Config = (NodeSet, bool);
    const TIMERS: &'static [TimerSpec<()>] = &[TimerSpec::countdown("retry", ())];

    fn build(settings: &mut Settings) -> Result<(Roster, Self::Config), SettingError> {
        let count =
            u8::try_from(settings.number("participants")).expect("the setting is at most 8");
        let coordinator = NodeGroup { prefix: "tm", ..NodeGroup::servers(1) };
        let participants = NodeGroup { prefix: "rm", ..NodeGroup::servers(count) };
        let config = ((1..=count).map(NodeId).collect(), settings.bug().is_some());
        Ok((Roster::new(vec![coordinator, participants]), config))
    }

    fn boot(&(participants, has_bug): &Self::Config, id: NodeId, &txn: &Txn, _: u32) -> Node {
        Node { id, participants, has_bug, txn, replies: NodeSet::default() }
    }
}

/// The transaction of a node, if the node is running.
fn txn(world: &World<Cluster>, node: NodeId) -> Option<Txn> {
    Some(world.process(node)?.get::<Node>().txn)
}

fn atomicity(world: &World<Cluster>, _: &Events) -> Option<Sentence> {
    let states = || world.hosts().filter_map(|(node, _)| Some((node, txn(world, node)?)));
    states().filter(|(_, txn)| txn.outcome == Some(Commit)).find_map(|(node, Txn { id, .. })| {
        let (other, _) = states().find(|(_, txn)| *txn == Txn { id, outcome: Some(Abort) })?;
        Some(sentence!(world, "{} committed transaction {id}, but {} aborted it", node, other))
    })
}

const PLAYGROUND: Playground = Playground {
    about: "Two-phase commit lets all participants commit a transaction, or none.",
    experiments: &[Experiment {
        id: "participant-crash",
        task: "Crash a participant.",
        question: "What becomes of the transaction?",
        settings: &[],
        steps: &[(Cue::Then, Act::Crash("rm1"))],
        moment: Cue::AfterMs(300),
        answer: "It aborts, because rm1 cannot vote.",
    }],
    sizes: &[("participants", "participant")],
    ..Playground::PLAIN
};

impl Description for TwoPhaseCommit {
    fn spec(&self) -> &'static Spec {
        &SPEC
    }

    fn invariants(&self, _: &Config) -> Vec<Invariant> {
        let statement = "No node commits a transaction that another one aborts";
        vec![invariant("Atomicity", statement, SOURCE).stateless(atomicity)]
    }

    fn status(&self, world: &World<Cluster>, node: NodeId) -> Status {
        let role = if node == COORDINATOR { Role::Leader } else { Role::Follower };
        Status::new(txn(world, node).map_or(Role::Down, |_| role))
    }

    /// Progress needs every node: two-phase commit blocks while one is down.
    fn quorums(&self, world: &World<Cluster>) -> Vec<(NodeSet, u64)> {
        let all = self.members(world.config());
        vec![(all, all.count())]
    }

    fn message_kind(&self, message: &Message) -> &'static str {
        match message.get() {
            Msg::Prepare(_) => "prepare",
            Msg::Vote(..) => "vote",
            Msg::Decision(..) => "decision",
            Msg::Ack(_) => "ack",
        }
    }
}

const fn phase(txn: Txn) -> (&'static str, Tone) {
    match txn.outcome {
        None => ("prepared", Tone::Warning),
        Some(Commit) => ("committed", Tone::Good),
        Some(Abort) => ("aborted", Tone::Bad),
    }
}

impl Presentation for TwoPhaseCommit {
    fn node_view(&self, world: &World<Cluster>, _: &Observed, node: NodeId) -> NodeView {
        let view = NodeView::plain(if node == COORDINATOR { "Coordinator" } else { "Participant" });
        let Some(txn) = txn(world, node).filter(|txn| 0 < txn.id) else { return view };
        let (phase, tone) = phase(txn);
        NodeView { caption: format!("T{} {phase}", txn.id).into(), tone: Some(tone), ..view }
    }

    fn message_view(&self, message: &Message) -> MessageView {
        let (letter, name, id, kind) = match *message.get() {
            Msg::Prepare(id) => ('P', "Prepare", id, PacketKind::Request),
            Msg::Vote(id, Commit) => ('Y', "Yes", id, PacketKind::Granted),
            Msg::Vote(id, Abort) => ('N', "No", id, PacketKind::Refused),
            Msg::Decision(id, Commit) => ('C', "Commit", id, PacketKind::Request),
            Msg::Decision(id, Abort) => ('A', "Abort", id, PacketKind::Request),
            Msg::Ack(id) => ('K', "Ack", id, PacketKind::Granted),
        };
        let tag = Tag::spaced(name, format!("T{id}"));
        MessageView { letter, kind, tone: Tone::Plain, label: tag.to_string(), tag }
    }

    fn note(&self, _: &World<Cluster>, _: NodeId, note: &Note) -> NoteData {
        let txn: Txn = *note.get();
        NoteData::new(phase(txn).0, data! { id: txn.id })
    }

    /// The fuzzer counts a response as progress.
    fn mark(&self, note: &Note) -> Option<MarkKind> {
        (note.get::<Txn>().outcome == Some(Commit)).then_some(MarkKind::Response)
    }
}

pub(crate) const FUZZ: FuzzSpec = FuzzSpec {
    settings: &[("participants", &["2", "3", "5"])],
    coverage_goals: &["committed", "aborted"],
    stall_causes: &[StallCause { name: "blocked", description: "nothing commits", source: SOURCE }],
    ..FuzzSpec::DEFAULT
};

impl Fuzzing for TwoPhaseCommit {
    fn fuzz_spec(&self) -> &'static FuzzSpec {
        &FUZZ
    }

    fn election_timeout(&self, _: &Config) -> Span {
        TIMEOUT
    }

    fn campaign(&self, _: &World<Cluster>, _: NodeId) -> String {
        "timeout tm1 retry".to_owned()
    }
}
