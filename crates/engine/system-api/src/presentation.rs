//! How the messages, notes and nodes of a system are shown.
//!
//! A *note* is a node's report of a decision; the event log shows each as a sentence. The *stage*
//! is the picture of the cluster, and the *inspector* lists the *facts* of a selection.

use protocol::{Micros, NodeId, NodeSet};
use scene::{ActorSet, Gauge, Panel, Tone, Window};
use sim::{Event, Sentence, World};
use view_model::{
    ConsoleOutput, Fact, FactGroup, MarkKind, MenuGroup, MessageView, Milestone, NodeView, NoteText,
};

use super::script;
use crate::{
    AnyState, Cluster, Config, Data, Electorate, Epoch, Evidence, Fields, Message, Node, Note,
    NoteData, Observed, Role, RoundEvent, Wait, data_facts, diagnose_election,
};

/// How a system is shown. Only three methods have no default.
pub trait Presentation {
    /// The label and the colour of a message on the stage.
    fn message_view(&self, message: &Message) -> MessageView;
    /// The fields of a message, for the inspector and for traces.
    fn message_data(&self, _from: NodeId, _: &Message) -> Data {
        Data::new()
    }
    /// What the inspector lists for a message: by default its fields.
    fn message_facts(&self, config: &Config, from: NodeId, message: &Message) -> Vec<Fact> {
        message_facts(config, self.message_data(from, message), Fields::new())
    }

    /// Describes a note of a node. Its code selects a template in
    /// [`Spec::sentences`](super::Spec::sentences), and its fields fill the placeholders.
    ///
    /// For a milestone, the world is that after the note's step. The event log passes a later one.
    fn note(&self, world: &World<Cluster>, node: NodeId, note: &Note) -> NoteData;
    /// Fields that only the sentence of a [key note](crate::KeyNotes) needs. The world is the one
    /// after the step.
    fn key_note_values(&self, _: &World<Cluster>, _: &Observed, _: NodeId, _: &Note) -> Data {
        Data::new()
    }
    /// Values that only the [`Rules`](crate::Rules) of a note need, as `{state.name}`. The world is
    /// the one before the step, which happens at the time `at`.
    fn rule_values(&self, _before: &World<Cluster>, _at: Micros, _: NodeId, _: &Note) -> Data {
        Data::new()
    }
    /// What the picture marks for a moment after a note. The world is that after its step.
    fn evidence(&self, _: &World<Cluster>, _: NodeId, _: &Note) -> Option<Evidence> {
        None
    }
    /// The mark of a note on the timeline, if any. A change of role or epoch needs
    /// [`MarkKind::Role`], so that the timeline and the metrics read the status again.
    ///
    /// It is asked for every note of every step, so unlike [`Self::note`] it must not allocate.
    fn mark(&self, _: &Note) -> Option<MarkKind> {
        None
    }
    /// The state of a running node that a figure draws as a bar, such as a lock. Leading and lying
    /// get their bars from the node's status.
    fn lasting_state(&self, _: &World<Cluster>, _: NodeId, _: &NodeView) -> Option<Milestone> {
        None
    }
    /// What a note adds to [`Observed::rounds`], the table of the latest ballots or views.
    fn round_event(&self, _: &Note) -> Option<RoundEvent> {
        None
    }

    /// Called after every step, to record in [`Observed::custom`] any history that the views need.
    fn observe(&self, _custom: &mut AnyState, _: &World<Cluster>, _: &[Event<Node>]) {}
    /// The role name and the state lines of a node on the stage, running or not.
    fn node_view(&self, world: &World<Cluster>, observed: &Observed, node: NodeId) -> NodeView;
    /// What the inspector lists for a node: a subtitle, and facts in groups.
    fn facts(&self, _: &World<Cluster>, _: &Observed, _: NodeId) -> (String, Vec<FactGroup>) {
        Default::default()
    }
    /// The panels beside the stage, such as logs. The window selects the visible part of long ones.
    fn panels(&self, _: &World<Cluster>, _: &Observed, _: Window) -> Vec<Panel> {
        Vec::new()
    }
    /// The named sets of nodes that the stage outlines, such as quorums.
    fn sets(&self, _: &World<Cluster>, _: &Observed) -> Vec<ActorSet> {
        Vec::new()
    }
    /// What the consoles printed in the latest step, which had these events.
    fn console_output(
        &self,
        _: &World<Cluster>,
        _: &Observed,
        _: &[Event<Node>],
    ) -> Vec<ConsoleOutput> {
        Vec::new()
    }
    /// The replies that a node needs to progress. None if it is down or waits for nothing.
    fn wait(&self, _: &World<Cluster>, _: NodeId) -> Option<Wait> {
        None
    }
    /// Why the cluster is stalled, in at most 70 characters: by default, why no leader can be
    /// elected. None in a healthy run and during an ordinary election.
    fn diagnosis(&self, world: &World<Cluster>) -> Option<String> {
        diagnose_election(world, "election timeout")
    }
    /// What the data is and whether its copies agree, as a clause for the status of a playground.
    /// See [`crate::copies`].
    fn copies(&self, _: &World<Cluster>, _: &Observed) -> Option<(view_model::Copies, Sentence)> {
        None
    }
    /// The step in which the run first lost an acknowledged write, if no invariant forbids that. A
    /// [key note](crate::KeyNotes) of that step tells it.
    fn first_lost_write(&self, _: &Observed) -> Option<u64> {
        None
    }
    /// What users suffer although no lane shows it, as a clause: `the watch of c2 is stalled`.
    fn impairment(&self, _: &World<Cluster>) -> Option<Sentence> {
        None
    }
    /// The quorum rule for one side of a partition: by default that of the leader election. None if
    /// the system has no quorums.
    fn electorate(&self, world: &World<Cluster>, side: NodeSet) -> Option<Electorate> {
        Electorate::of_election(world, side)
    }

    /// The epoch on the timeline: by default the highest of any server.
    fn epoch(&self, world: &World<Cluster>) -> Option<Epoch> {
        let Config { roster, system, .. } = world.config();
        roster.servers().filter_map(|node| system.status(world, node).epoch).max()
    }
    /// The node that actions apply to when nothing is selected: by default the first leader,
    /// candidate or Byzantine server.
    fn default_target(&self, world: &World<Cluster>) -> NodeId {
        let Config { roster, system, .. } = world.config();
        let is_prominent = |node: &NodeId| {
            let status = system.status(world, *node);
            status.is_byzantine || matches!(status.role, Role::Leader | Role::Candidate)
        };
        roster.servers().find(is_prominent).unwrap_or(NodeId(0))
    }
    /// Actions on a node that only this system has: by default the buttons of its command line.
    fn node_actions(&self, world: &World<Cluster>, node: NodeId) -> Vec<MenuGroup> {
        vec![script::buttons(world, node)]
    }
}

/// The fields of a message as facts. `reworded` has those that read differently in a trace.
pub fn message_facts(config: &Config, mut data: Data, reworded: Fields) -> Vec<Fact> {
    for (key, text) in reworded {
        let field = data.iter_mut().find(|(name, _)| *name == key);
        field.expect("a message has this field").1 = text.into();
    }
    data_facts(&data, &|node| config.roster.display_name(node))
}

/// A gauge for a lease of this length that ends when the monotonic clock of a node reads `until`.
/// None once it has ended.
pub fn lease_gauge(
    world: &World<Cluster>,
    node: NodeId,
    length: Micros,
    until: Micros,
) -> Option<Gauge> {
    let (clocks, now) = (world.host(node)?.clocks, world.now());
    let left_us = until.0.checked_sub(clocks.at(now).monotonic.0).filter(|us| 0 < *us)?;
    Some(Gauge {
        label: "expires in",
        full_us: clocks.simulated_us(length.0),
        due_us: now.0 + clocks.simulated_us(left_us),
        tone: Tone::Plain,
    })
}

/// The sentence of a note, with the rule behind it.
pub fn note_text(world: &World<Cluster>, node: NodeId, note: &Note) -> NoteText {
    note_data(world, node, note).text(world.config())
}

/// A note with all the fields that its sentence can use.
pub fn note_data(world: &World<Cluster>, node: NodeId, note: &Note) -> NoteData {
    let mut data = note.system.note(world, node, note);
    data.context.push(("self", node.into()));
    data
}

impl NoteData {
    /// Its sentence, with the rule behind it.
    pub fn text(&self, config: &Config) -> NoteText {
        let sentences = config.system.spec().sentences;
        sentences.render(self, config.settings.bug(), &|node| config.roster.display_name(node))
    }

    /// Whether its sentence is silent. This is quicker than writing the sentence.
    pub fn is_silent(&self, config: &Config) -> bool {
        config.system.spec().sentences.is_silent(self, &|node| config.roster.display_name(node))
    }
}
