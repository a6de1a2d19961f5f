//! Replays past steps on a copy of a checkpoint and records them, so that normal play pays nothing
//! for views that nobody has open.

use std::collections::{BTreeMap, VecDeque};
use std::ops::{Range, RangeInclusive};
use std::rc::Rc;

use protocol::{NodeId, NodeSet, WriteId};
use run_format::Action;
use scene::{ActorId, Lifecycle, PacketKind, Tone};
use sim::{Choice, Event, Fault, PacketId, Step, World, executing_node, fault_syntax};
use system_api::{Cluster, Node, Role, command_text};
use verify::{ActionState, Run};
use view_model::{
    HoldChange, LaneBar, LaneState, MessageView, Milestone, NodeView, StepInput, StepRecord,
    Transmission,
};

use super::picture::lifecycle;
use crate::observe::replay::Replay;
use crate::timeline::Timeline;
use crate::wording::actions::Sentences;
use crate::wording::notes::listed_text;

/// Records beyond this number are dropped once a request no longer covers them.
const RECORDS_MAX: u64 = 8_192;
/// A longer story would delay the opening of its slide.
const STORY_STEPS_MAX: usize = 2_048;
/// A replay begins at a multiple of this, so that stepping back rarely starts another one.
const ALIGNMENT: u64 = 128;

/// The records that were asked for last. They are valid until the run is edited.
#[derive(Default)]
pub(crate) struct StepRecords {
    span: Option<Box<Span>>,
    story: Option<Vec<Rc<StepRecord>>>,
}

/// A replay, with the records of its latest steps.
///
/// Invariant: `records` are consecutive and end with the last step of `replay`.
struct Span {
    replay: Replay,
    recorder: Recorder,
    records: VecDeque<Rc<StepRecord>>,
}

/// Follows a replay, and links each step to the one that caused it.
struct Recorder {
    /// The world at its start, which has the messages that were sent before.
    origin: World<Cluster>,
    /// The messages that were sent since.
    in_flight: BTreeMap<PacketId, Rc<Transmission>>,
    nodes: Vec<Pending>,
    lanes: Rc<[LaneState]>,
    cuts: Rc<[(ActorId, ActorId)]>,
}

/// The steps that caused the pending timers, writes and sends of a node.
#[derive(Default)]
struct Pending {
    timers: BTreeMap<&'static str, u64>,
    writes: BTreeMap<WriteId, u64>,
    /// The sends that still wait for the disk, as indices among those of [`Recorder::origin`].
    earlier_sends: Range<usize>,
    /// For each later send that waits for the disk, in order: its write and its step.
    sends: VecDeque<(WriteId, u64)>,
}

impl StepRecords {
    /// See [`crate::Simulation::step_records`].
    pub(crate) fn get(
        &mut self,
        timeline: &Timeline,
        range: RangeInclusive<u64>,
    ) -> Vec<Rc<StepRecord>> {
        let first = (*range.start()).max(1);
        let last = (*range.end()).min(timeline.history().steps.len());
        if last < first {
            return Vec::new();
        }
        let start = (first - 1) / ALIGNMENT * ALIGNMENT;
        self.span.take_if(|it| first < it.first() || it.last() + ALIGNMENT < first);
        let span = self.span.get_or_insert_with(|| Box::new(Span::new(timeline, start)));
        while span.last() < last {
            let step = span.replay.step().expect("the steps of the history can be replayed");
            let record = span.recorder.record(span.replay.run(), &step, span.replay.events());
            span.records.push_back(Rc::new(record));
        }
        while span.first() < first && span.first() + RECORDS_MAX < span.last() {
            span.records.pop_front();
        }
        span.records.iter().filter(|it| (first..=last).contains(&it.step)).cloned().collect()
    }

    /// See [`crate::Simulation::story_records`].
    pub(crate) fn story(&mut self, timeline: &Timeline) -> &[Rc<StepRecord>] {
        self.story.get_or_insert_with(|| story(timeline).unwrap_or_default())
    }
}

fn story(timeline: &Timeline) -> Option<Vec<Rc<StepRecord>>> {
    let script = &timeline.saved().script;
    let last_stop = script.iter().rposition(Action::is_stop)?;
    let is_held = timeline.playhead().run.is_held();
    if is_held || script.iter().any(Action::is_task) || !timeline.interventions().is_empty() {
        return None;
    }
    let Span { mut replay, mut recorder, .. } = Span::new(timeline, 0);
    let mut records = Vec::new();
    while let Some(step) = replay.step() {
        if matches!(replay.run().actions()[last_stop], ActionState::Done(at) if at < step.at) {
            break;
        }
        if records.len() == STORY_STEPS_MAX {
            return None;
        }
        records.push(Rc::new(recorder.record(replay.run(), &step, replay.events())));
    }
    Some(records)
}

impl Span {
    /// An empty span after this many steps.
    fn new(timeline: &Timeline, steps: u64) -> Self {
        let replay = timeline.replay_before(steps).skip_to(steps);
        let replay = replay.expect("the steps of the history can be replayed");
        Self { recorder: Recorder::new(replay.run()), replay, records: VecDeque::new() }
    }

    const fn last(&self) -> u64 {
        self.replay.world().steps()
    }

    fn first(&self) -> u64 {
        self.records.front().map_or(self.last() + 1, |it| it.step)
    }
}

impl Recorder {
    fn new(run: &Run<Cluster>) -> Self {
        let world = run.world();
        let pending = |host: &sim::Host<Node>| Pending {
            earlier_sends: 0..usize::try_from(host.pending_send_count())
                .expect("they fit into memory"),
            ..Pending::default()
        };
        Self {
            origin: world.clone(),
            in_flight: BTreeMap::new(),
            nodes: world.hosts().map(|(_, host)| pending(host)).collect(),
            lanes: lanes(run),
            cuts: cuts(world),
        }
    }

    /// Records the step that `run` has just made.
    fn record(
        &mut self,
        run: &Run<Cluster>,
        step: &Step<Node>,
        events: &[Event<Node>],
    ) -> StepRecord {
        let world = run.world();
        let (input, parent) = self.input(world, &step.choice, events);
        let violations = run.violations().iter().filter(|it| it.step == world.steps());
        let mut record = StepRecord {
            step: world.steps(),
            at_us: step.at.0,
            node: None,
            input,
            parent,
            sends: Vec::new(),
            losses: Vec::new(),
            hold: hold_change(world, &step.choice),
            notes: Vec::new(),
            requests: Vec::new(),
            milestones: Vec::new(),
            deceived: NodeSet::default(),
            source: world.config().step_source(events),
            tally: None,
            violations: violations.map(|it| (it.invariant.name, it.message.clone())).collect(),
            lanes: Rc::clone(&self.lanes),
            cuts: Rc::clone(&self.cuts),
        };
        let mut released = VecDeque::new();
        for event in events {
            self.observe(run, event, &mut released, &mut record);
        }
        if let Some(id) = arrival(&step.choice) {
            self.in_flight.remove(&id);
        }
        let node =
            record.delivered().map(|it| NodeId(it.to)).or_else(|| actor(&step.choice, events));
        record.node = node.map(|node| node.0);
        if matches!(step.choice, Choice::Fault(_)) {
            (self.lanes, self.cuts) = (lanes(run), cuts(world));
        }
        if let Some(node) = node {
            self.after_step_of(run, node, &mut record);
        }
        StepRecord { lanes: Rc::clone(&self.lanes), cuts: Rc::clone(&self.cuts), ..record }
    }

    fn input(
        &mut self,
        world: &World<Cluster>,
        choice: &Choice<Node>,
        events: &[Event<Node>],
    ) -> (StepInput, Option<u64>) {
        let arrival = |id: &PacketId| {
            let message = self.message(*id).expect("a message that is due is in flight");
            let parent = message.sent_in;
            (StepInput::Message(message), parent)
        };
        match choice {
            Choice::Start(_) => (StepInput::Start, None),
            Choice::Deliver(id) => arrival(id),
            Choice::DetectDisconnect(_, peer) => (StepInput::Closed(peer.0), None),
            Choice::Command(node, message) => {
                let command = command_text(world.config(), choice);
                let sentence = Sentences::of(world).task(*node, message);
                (StepInput::Command { command, sentence }, None)
            }
            Choice::Expire(node, timer) => {
                let (name, is_timeout) = (timer.name(), timer.shows_countdown());
                (StepInput::Timer { name, is_timeout }, self.pending(*node).timers.remove(name))
            }
            Choice::Sync(node) => {
                let Some(Event::Synced { write, began, .. }) = events.first() else {
                    unreachable!("a sync reports itself first")
                };
                (StepInput::Synced(began.0), self.pending(*node).writes.get(write).copied())
            }
            Choice::Fault(fault) => {
                if let Fault::DeliverNow(id) = &**fault {
                    return arrival(id);
                }
                let command = latency_label(world, fault)
                    .unwrap_or_else(|| command_text(world.config(), choice));
                let sentence = Sentences::of(world).choice_sentence(choice);
                (StepInput::Fault { command, sentence, heals: fault.is_repair() }, None)
            }
        }
    }

    /// A message that was in flight before the latest step, or was sent in it.
    fn message(&self, id: PacketId) -> Option<Rc<Transmission>> {
        self.in_flight
            .get(&id)
            .cloned()
            .or_else(|| self.origin.packet(id).map(|_| transmission(&self.origin, id, None, None)))
    }

    /// `released` has the steps that produced the next sends, if those waited for an fsync.
    fn observe(
        &mut self,
        run: &Run<Cluster>,
        event: &Event<Node>,
        released: &mut VecDeque<Option<u64>>,
        record: &mut StepRecord,
    ) {
        let world = run.world();
        let step = record.step;
        match event {
            Event::Sent(id) => _ = self.send(world, *id, released, record),
            Event::Lost { packet, reason } => {
                let lost = self.message(*packet);
                let lost = lost.unwrap_or_else(|| self.send(world, *packet, released, record));
                self.in_flight.remove(packet);
                record.losses.push((lost, *reason));
            }
            Event::Wrote { node, write } => _ = self.pending(*node).writes.insert(*write, step),
            Event::Synced { node, write, .. } => {
                let Pending { writes, earlier_sends, sends, .. } =
                    &mut self.nodes[usize::from(node.0)];
                writes.retain(|it, _| write < it);
                let host = self.origin.host(*node).expect("every node has a host");
                let earlier =
                    host.pending_sends_from(earlier_sends.start).take(earlier_sends.len());
                let free = earlier.take_while(|(.., after)| after <= write).count();
                earlier_sends.start += free;
                released.extend(std::iter::repeat_n(None, free));
                if earlier_sends.start == earlier_sends.end {
                    let free = sends.iter().take_while(|(after, _)| after <= write).count();
                    released.extend(sends.drain(..free).map(|(_, step)| Some(step)));
                }
            }
            Event::TimerSet { node, timer, .. } => {
                self.pending(*node).timers.insert(timer.name(), step);
            }
            Event::Output { output, .. } => {
                record.requests.extend(world.config().system.request_event(output));
            }
            Event::Note { node, note } => {
                let data = system_api::note_data(world, *node, note);
                let text = listed_text(run, *node, note, &data);
                record.milestones.extend(data.milestone);
                if let Some(receiver) = data.deceived {
                    record.deceived.insert(receiver);
                }
                record.notes.extend(text.map(|text| (text, world.config().system.mark(note))));
            }
            Event::Stopped(node) => *self.pending(*node) = Pending::default(),
            Event::TimerCancelled { .. } | Event::Started(_) => {}
        }
    }

    fn send(
        &mut self,
        world: &World<Cluster>,
        id: PacketId,
        released: &mut VecDeque<Option<u64>>,
        record: &mut StepRecord,
    ) -> Rc<Transmission> {
        let here = Some(record.step);
        let produced_in = match id.copy() {
            0 => released.pop_front().unwrap_or(here),
            _ => self.message(id.with_copy(0)).map_or(here, |original| original.produced_in),
        };
        let message = transmission(world, id, here, produced_in);
        self.in_flight.insert(id, Rc::clone(&message));
        record.sends.push(Rc::clone(&message));
        message
    }

    fn after_step_of(&mut self, run: &Run<Cluster>, node: NodeId, record: &mut StepRecord) {
        let world = run.world();
        let at = usize::from(node.0);
        let host = world.host(node).expect("every node has a host");
        let Pending { earlier_sends, sends, .. } = &mut self.nodes[at];
        let new = host.pending_sends_from(earlier_sends.len() + sends.len());
        sends.extend(new.map(|(.., write)| (write, record.step)));
        let view = world.config().system.node_view(world, run.observed(), node);
        let lane = lane(world, node, &view);
        if self.lanes[at] != lane {
            Rc::make_mut(&mut self.lanes)[at] = lane;
        }
        record.tally = view.tally.map(|it| scene::Tally { have: it.have.min(it.need), ..it });
    }

    fn pending(&mut self, node: NodeId) -> &mut Pending {
        &mut self.nodes[usize::from(node.0)]
    }
}

fn transmission(
    world: &World<Cluster>,
    id: PacketId,
    sent_in: Option<u64>,
    produced_in: Option<u64>,
) -> Rc<Transmission> {
    let system = world.config().system;
    let packet = world.packet(id);
    let unsent = || MessageView {
        letter: ' ',
        kind: PacketKind::Request,
        tone: Tone::Plain,
        label: "A message on a broken connection".to_owned(),
        tag: view_model::Tag::default(),
    };
    Rc::new(Transmission {
        id: fault_syntax::show_packet(id, &|node| world.name(node)),
        from: id.from().0,
        to: id.to().0,
        sent_us: packet.map_or(world.now(), |it| it.sent).0,
        due_us: packet.map_or(world.now(), |it| it.due).0,
        sent_in,
        produced_in,
        is_copy: id.copy() != 0,
        kind: packet.map_or("", |it| system.message_kind(&it.message)),
        view: packet.map_or_else(unsent, |it| system.message_view(&it.message)),
        source: packet.and_then(|it| world.config().message_source(&it.message)),
    })
}

fn hold_change(world: &World<Cluster>, choice: &Choice<Node>) -> Option<HoldChange> {
    let Choice::Fault(fault) = choice else { return None };
    let name = |id| fault_syntax::show_packet(id, &|node| world.name(node));
    if let Fault::Hold(id) = **fault {
        Some(HoldChange::Held(name(id)))
    } else if let Fault::Release(id) = **fault {
        Some(HoldChange::Released(name(id), world.packet(id)?.due.0))
    } else {
        None
    }
}

/// The message that is due in a step.
pub(super) fn arrival<P: protocol::Process>(choice: &Choice<P>) -> Option<PacketId> {
    match choice {
        Choice::Deliver(id) => Some(*id),
        Choice::Fault(fault) if let Fault::DeliverNow(id) = &**fault => Some(*id),
        Choice::Start(_)
        | Choice::Sync(_)
        | Choice::Expire(..)
        | Choice::DetectDisconnect(..)
        | Choice::Command(..)
        | Choice::Fault(_) => None,
    }
}

/// The node that ran or stopped in a step that delivered no message.
fn actor<P: protocol::Process>(choice: &Choice<P>, events: &[Event<P>]) -> Option<NodeId> {
    match choice {
        Choice::Start(node)
        | Choice::Sync(node)
        | Choice::Expire(node, _)
        | Choice::DetectDisconnect(node, _)
        | Choice::Command(node, _) => Some(*node),
        Choice::Fault(fault) if matches!(**fault, Fault::Duplicate(_) | Fault::Replay(..)) => None,
        Choice::Deliver(_) | Choice::Fault(_) => executing_node(events),
    }
}

fn lanes(run: &Run<Cluster>) -> Rc<[LaneState]> {
    let world = run.world();
    let view = |node| world.config().system.node_view(world, run.observed(), node);
    world.hosts().map(|(node, _)| lane(world, node, &view(node))).collect()
}

/// The lane of a node in the sequence diagram. Its bar shows a lock or a lease, or else the role.
fn lane(world: &World<Cluster>, node: NodeId, view: &NodeView) -> LaneState {
    let lifecycle = lifecycle(world.host(node).expect("every node has a host"));
    let status = world.config().system.status(world, node);
    let held = view.gauge.filter(|gauge| gauge.tone != Tone::Plain).map(|gauge| {
        let label = if view.headline.is_empty() { &view.role } else { &view.headline };
        LaneBar { label: label.clone(), tone: gauge.tone, is_strong: true }
    });
    // Without leaders a colour stands for a value, which the bar then names.
    let has_leader = world.config().election().is_some();
    let value = view
        .state
        .iter()
        .find(|line| !has_leader && line.is_strong && Some(line.tone) == view.tone);
    let role = || {
        let (name, epoch) = (world.config().system.spec().texts.epoch_name, status.epoch?);
        Some(LaneBar {
            label: match value {
                Some(line) => line.text.clone(),
                None => format!("{}, {name} {epoch}", view.role),
            },
            tone: if has_leader { status.tone() } else { view.tone.unwrap_or_default() },
            is_strong: matches!(status.role, Role::Leader | Role::LeaderElect),
        })
    };
    let has_memory = matches!(lifecycle, Lifecycle::Up | Lifecycle::Paused);
    LaneState {
        lifecycle,
        state: if has_memory { lasting_state(world, node, view) } else { None },
        is_byzantine: status.is_byzantine,
        bar: held.or_else(role).filter(|_| has_memory),
    }
}

fn lasting_state(world: &World<Cluster>, node: NodeId, view: &NodeView) -> Option<Milestone> {
    let system = world.config().system;
    let status = system.status(world, node);
    if status.is_byzantine {
        return Some(Milestone::new("Byzantine", Tone::Bad));
    }
    system.lasting_state(world, node, view).or_else(|| {
        let epoch = status.epoch.filter(|_| status.role == Role::Leader)?;
        world.config().election()?;
        let epoch = Some(format!("{} {epoch}", system.spec().texts.epoch_name));
        Some(Milestone { epoch, ..Milestone::plain(view.role.to_lowercase()) })
    })
}

fn cuts(world: &World<Cluster>) -> Rc<[(ActorId, ActorId)]> {
    let nodes = || (0..world.config().roster.count()).map(NodeId);
    let pairs = nodes().flat_map(|from| nodes().map(move |to| (from, to)));
    let blocked = pairs
        .filter(|(from, to)| from != to && world.active_faults().blocks(*from, *to, world.now()));
    blocked.map(|(from, to)| (from.0, to.0)).collect()
}

/// A fault that sets a latency, in words: its command has the syntax of a distribution.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other commands read as words")]
fn latency_label(world: &World<Cluster>, fault: &Fault) -> Option<String> {
    let (subject, delay) = match *fault {
        Fault::Delay(None, delay) => ("network latency".to_owned(), delay),
        Fault::Delay(Some((a, b)), delay) => {
            (format!("latency {}–{}", world.display_name(a), world.display_name(b)), delay)
        }
        Fault::Fsync(node, Some(delay)) => {
            (format!("fsync of {}", world.display_name(node)), delay)
        }
        Fault::DiskStall(node, Some(delay)) => {
            (format!("disk stall of {}", world.display_name(node)), delay)
        }
        _ => return None,
    };
    Some(format!("{subject}: {}", delay.describe()))
}
