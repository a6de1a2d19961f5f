//! A description as a trait object. The code for each system ends here: everything else in the page
//! is compiled once for all described systems.

use std::any::Any;
use std::fmt::Debug;
use std::hash::Hasher;
use std::marker::PhantomData;
use std::rc::Rc;

use protocol::{Clock, Effects, Input, Micros, NodeId, NodeSet, Now, Process, Span, WriteId};
use scene::{Group, Panel, Window};
use sim::saved::{SavedRun, Setting};
use sim::{Event, Link, World};
use verify::fuzz::{Diagnosis, FaultProfile, StallCause};
use verify::linear::Heard;
use verify::{ActionError, Dice, Monitor};

use super::{
    Checked, Cluster, Config, Data, Deed, Disk, Fields, Memo, Message, Node, Note, NoteData,
    Roster, Search, Seen, Sentences, SettingSpec, Settings, Test, Timer, Value,
};
use crate::contract::{FactGroup, MarkKind, Narration, OfferGroup};
use crate::metrics::RequestEvent;
use crate::system_view::{MessageView, NodeView, Texts};

/// One of the described systems.
pub type Which = &'static dyn Described;

/// What [`Description`](super::Description) and [`Checked`] say, under their own names, for values
/// whose types are not known.
pub trait Described: Debug {
    /// The constants.
    fn table(&self) -> &'static Table;
    /// All timers.
    fn timers(&self) -> Vec<Timer>;
    /// One monitor for each invariant.
    fn monitors(&self) -> Vec<Box<dyn Monitor<Cluster>>>;
    /// The nodes, and what they are started with. It completes the settings.
    fn build(&self, settings: &mut Settings) -> Result<(Roster, Rc<dyn Any>), String>;
    /// Boots a node.
    fn boot(&self, config: &Config, node: NodeId, disk: &Disk, incarnation: u32) -> Node;
    /// Lets a node take a step.
    fn step(&self, node: &mut Node, now: Now, input: Input<Node>, out: &mut dyn Effects<Node>);
    /// Adds one record to a disk.
    fn write(&self, disk: &mut Disk, record: Message);
    /// Hashes the part of a node that a model check compares.
    fn view(&self, node: &Node, hasher: &mut dyn Hasher);
    /// See [`Checked`].
    fn leads(&self, node: &Node) -> bool;
    /// See [`Checked`].
    fn follows(&self, node: &Node) -> bool;
    /// See [`Checked`].
    fn deciding(&self, world: &World<Cluster>) -> Vec<(NodeSet, u64)>;
    /// See [`Checked`].
    fn parts(&self, world: &World<Cluster>) -> NodeSet;
    /// See [`Checked`].
    fn campaign(&self, world: &World<Cluster>, server: NodeId) -> String;
    /// See [`Checked`].
    fn order(
        &self,
        world: &World<Cluster>,
        dice: &mut Dice,
        server: Option<NodeId>,
    ) -> Option<String>;
    /// See [`Checked`].
    fn fuzz_request(
        &self,
        world: &World<Cluster>,
        dice: &mut Dice,
        server: Option<NodeId>,
    ) -> Option<String>;
    /// See [`Checked`].
    fn draw(&self, dice: &mut Dice, profile: FaultProfile) -> Vec<Setting>;
    /// See [`Checked`].
    fn draw_more(&self, dice: &mut Dice, run: &mut SavedRun);
    /// See [`Checked`].
    fn is_decisive(&self, note: &Note) -> bool;
    /// See [`Checked`].
    fn look(&self, world: &World<Cluster>, events: &[Event<Node>], see: &mut dyn FnMut(usize));
    /// See [`Checked`].
    fn look_before(&self, world: &World<Cluster>, see: &mut dyn FnMut(usize));
    /// See [`Checked`].
    fn works(&self, work: &mut Memo, events: &[Event<Node>]) -> bool;
    /// See [`Checked`].
    fn attend(
        &self,
        progress: &mut Memo,
        world: &World<Cluster>,
        core: NodeSet,
        events: &[Event<Node>],
    );
    /// See [`Checked`].
    fn diagnose(&self, progress: &Memo, world: &World<Cluster>, core: NodeSet) -> Diagnosis;
    /// See [`Checked`].
    fn patience(&self, config: &Config) -> Span;
    /// See [`Checked`].
    fn limit(&self, config: &Config) -> Micros;
    /// See [`Checked`].
    fn needs_clock(&self, config: &Config) -> Option<&'static str>;
    /// See [`Checked`].
    fn waits(&self, config: &Config) -> Micros;
    /// See [`Checked`].
    fn heard(&self, output: &Message) -> Option<Heard>;
    /// Reads a command.
    fn command(&self, config: &Config, node: NodeId, told: &str) -> Result<Message, ActionError>;
    /// The words of a command.
    fn command_words(&self, config: &Config, command: &Message) -> String;
    /// Refuses words that only older runs may have.
    fn check_typed(&self, told: &str) -> Result<(), String>;
    /// Reads a condition.
    fn condition(&self, config: &Config, words: &str) -> Option<Result<Test, String>>;
    /// The kind of a message.
    fn kind(&self, message: &Message) -> &'static str;
    /// Whether servers or clients send messages of this kind.
    fn sends(&self, config: &Config, who: Group, kind: &str) -> bool;
    /// How a message looks.
    fn message_view(&self, message: &Message) -> MessageView;
    /// The content of a message.
    fn message_data(&self, message: &Message) -> Data;
    /// Fields that the inspector says in other words.
    fn message_words(&self, message: &Message) -> Fields;
    /// A note as data.
    fn note(&self, config: &Config, note: &Note) -> NoteData;
    /// Adds what only the sentence of a note needs.
    fn add_context(&self, world: &World<Cluster>, node: NodeId, note: &Note, more: &mut Data);
    /// The mark of a note on the timeline.
    fn mark(&self, note: &Note) -> Option<MarkKind>;
    /// What a client reports of a request.
    fn request(&self, output: &Message) -> Option<(u64, RequestEvent)>;
    /// What a note tells of a round.
    fn deed(&self, note: &Note) -> Option<Deed>;
    /// Whether a note made a node the leader.
    fn elects_leader(&self, note: &Note) -> bool;
    /// How many entries of its log a node knows to be committed.
    fn committed(&self, node: &Node) -> Option<u64>;
    /// Remembers what the pictures need of a step.
    fn watch(&self, own: &mut Memo, world: &World<Cluster>, events: &[Event<Node>]);
    /// How a node looks.
    fn node_view(&self, world: &World<Cluster>, seen: &Seen, node: NodeId) -> NodeView;
    /// Everything about a node.
    fn facts(&self, world: &World<Cluster>, seen: &Seen, node: NodeId) -> (String, Vec<FactGroup>);
    /// The panels beside the stage.
    fn panels(&self, world: &World<Cluster>, seen: &Seen, window: Window) -> Vec<Panel>;
    /// The current epoch.
    fn epoch(&self, world: &World<Cluster>) -> Option<(u64, String)>;
    /// The node that actions apply to.
    fn focus(&self, world: &World<Cluster>) -> NodeId;
    /// Actions on a node.
    fn offers(&self, world: &World<Cluster>, node: NodeId) -> Vec<OfferGroup>;
    /// The narration when only the current state is known.
    fn narrate(&self, world: &World<Cluster>) -> Narration;
    /// An assumption of the protocol that does not hold now.
    fn broken_assumption(&self, world: &World<Cluster>) -> Option<String>;
}

/// The constants of a description, under their own names.
#[derive(Debug)]
pub struct Table {
    pub(super) name: &'static str,
    pub(super) title: &'static str,
    pub(super) texts: Texts,
    pub(super) lost_disk: &'static str,
    pub(super) settings: &'static [SettingSpec],
    pub(super) has_leader: bool,
    pub(super) link: Link,
    pub(super) roles_in_commands: bool,
    pub(super) kinds: &'static [&'static str],
    pub(super) orders: &'static [(&'static str, &'static str, &'static str)],
    pub(super) states: &'static [&'static str],
    pub(super) sentences: Sentences,
    pub(super) goals: &'static [&'static str],
    pub(super) stalls: &'static [StallCause],
    pub(super) requests: &'static [&'static str],
    pub(super) searches: &'static [Search],
    pub(super) faults_max: usize,
    pub(super) varies: bool,
}

type MessageOf<T> = <<T as super::Description>::Node as Process>::Message;
type TimerOf<T> = <<T as super::Description>::Node as Process>::Timer;
type RecordOf<T> = <<T as super::Description>::Node as Process>::Record;
type OutputOf<T> = <<T as super::Description>::Node as Process>::Output;
type NoteOf<T> = <<T as super::Description>::Node as Process>::Note;

impl<T: Checked> Described for T {
    fn table(&self) -> &'static Table {
        const {
            &Table {
                name: T::NAME,
                title: T::TITLE,
                texts: Texts {
                    epoch_name: T::EPOCH_NAME,
                    roles: T::ROLES,
                    wall_clock: T::WALL_CLOCK,
                    slow_disk: T::SLOW_DISK,
                    commands: T::COMMANDS,
                },
                lost_disk: T::LOST_DISK,
                settings: T::SETTINGS,
                has_leader: T::HAS_LEADER,
                link: T::LINK,
                roles_in_commands: T::ROLES_IN_COMMANDS,
                kinds: T::KINDS,
                orders: T::ORDERS,
                states: T::STATES,
                sentences: T::SENTENCES,
                goals: T::GOALS,
                stalls: T::STALLS,
                requests: T::REQUESTS,
                searches: T::SEARCHES,
                faults_max: T::FAULTS_MAX,
                varies: T::VARIES,
            }
        }
    }

    fn timers(&self) -> Vec<Timer> {
        (0..T::TIMERS.len()).map(timer::<T>).collect()
    }

    fn monitors(&self) -> Vec<Box<dyn Monitor<Cluster>>> {
        T::monitors()
    }

    fn build(&self, settings: &mut Settings) -> Result<(Roster, Rc<dyn Any>), String> {
        T::complete(settings);
        let (roster, nodes) = T::build(settings)?;
        Ok((roster, Rc::new(nodes)))
    }

    fn boot(&self, config: &Config, node: NodeId, disk: &Disk, incarnation: u32) -> Node {
        Value::hashed(config.which, T::boot(config.nodes(), node, &disk.get(), incarnation))
    }

    fn step(&self, node: &mut Node, now: Now, input: Input<Node>, out: &mut dyn Effects<Node>) {
        let mut out = Out::<T> { effects: out, of: node.of, system: PhantomData };
        node.change::<T::Node>().step(now, typed::<T>(input), &mut out);
    }

    fn write(&self, disk: &mut Disk, record: Message) {
        T::Node::write(disk.change(record.of), record.take());
    }

    fn view(&self, node: &Node, hasher: &mut dyn Hasher) {
        T::view(node.get(), hasher);
    }

    fn leads(&self, node: &Node) -> bool {
        T::leads(node.get())
    }

    fn follows(&self, node: &Node) -> bool {
        T::follows(node.get())
    }

    fn deciding(&self, world: &World<Cluster>) -> Vec<(NodeSet, u64)> {
        T::deciding(world)
    }

    fn parts(&self, world: &World<Cluster>) -> NodeSet {
        T::parts(world)
    }

    fn campaign(&self, world: &World<Cluster>, server: NodeId) -> String {
        T::campaign(world, server)
    }

    fn order(
        &self,
        world: &World<Cluster>,
        dice: &mut Dice,
        server: Option<NodeId>,
    ) -> Option<String> {
        T::order(world, dice, server)
    }

    fn fuzz_request(
        &self,
        world: &World<Cluster>,
        dice: &mut Dice,
        server: Option<NodeId>,
    ) -> Option<String> {
        T::fuzz_request(world, dice, server)
    }

    fn draw(&self, dice: &mut Dice, profile: FaultProfile) -> Vec<Setting> {
        T::draw(dice, profile)
    }

    fn draw_more(&self, dice: &mut Dice, run: &mut SavedRun) {
        T::draw_more(dice, run);
    }

    fn is_decisive(&self, note: &Note) -> bool {
        T::is_decisive(note.get())
    }

    fn look(&self, world: &World<Cluster>, events: &[Event<Node>], see: &mut dyn FnMut(usize)) {
        T::look(world, events, see);
    }

    fn look_before(&self, world: &World<Cluster>, see: &mut dyn FnMut(usize)) {
        T::look_before(world, see);
    }

    fn works(&self, work: &mut Memo, events: &[Event<Node>]) -> bool {
        T::works(work, events)
    }

    fn attend(
        &self,
        progress: &mut Memo,
        world: &World<Cluster>,
        core: NodeSet,
        events: &[Event<Node>],
    ) {
        T::attend(progress, world, core, events);
    }

    fn diagnose(&self, progress: &Memo, world: &World<Cluster>, core: NodeSet) -> Diagnosis {
        T::diagnose(progress, world, core)
    }

    fn patience(&self, config: &Config) -> Span {
        T::patience(config.nodes())
    }

    fn limit(&self, config: &Config) -> Micros {
        T::limit(config.nodes())
    }

    fn needs_clock(&self, config: &Config) -> Option<&'static str> {
        T::needs_clock(config.nodes())
    }

    fn waits(&self, config: &Config) -> Micros {
        T::waits(config.nodes())
    }

    fn heard(&self, output: &Message) -> Option<Heard> {
        T::heard(output.get())
    }

    fn command(&self, config: &Config, node: NodeId, told: &str) -> Result<Message, ActionError> {
        Ok(Value::encoded(config.which, T::read_command(config, node, told)?))
    }

    fn command_words(&self, config: &Config, command: &Message) -> String {
        T::command_words(config, command.get())
    }

    fn check_typed(&self, told: &str) -> Result<(), String> {
        T::check_typed(told)
    }

    fn condition(&self, config: &Config, words: &str) -> Option<Result<Test, String>> {
        T::condition(config, words)
    }

    fn kind(&self, message: &Message) -> &'static str {
        T::kind(message.get())
    }

    fn sends(&self, config: &Config, who: Group, kind: &str) -> bool {
        T::sends(config, who, kind)
    }

    fn message_view(&self, message: &Message) -> MessageView {
        T::message_view(message.get())
    }

    fn message_data(&self, message: &Message) -> Data {
        T::message_data(message.get())
    }

    fn message_words(&self, message: &Message) -> Fields {
        T::message_words(message.get())
    }

    fn note(&self, config: &Config, note: &Note) -> NoteData {
        T::note(config, note.get())
    }

    fn add_context(&self, world: &World<Cluster>, node: NodeId, note: &Note, more: &mut Data) {
        T::add_context(world, node, note.get(), more);
    }

    fn mark(&self, note: &Note) -> Option<MarkKind> {
        T::mark(note.get())
    }

    fn request(&self, output: &Message) -> Option<(u64, RequestEvent)> {
        T::request(output.get())
    }

    fn deed(&self, note: &Note) -> Option<Deed> {
        T::deed(note.get())
    }

    fn elects_leader(&self, note: &Note) -> bool {
        T::elects_leader(note.get())
    }

    fn committed(&self, node: &Node) -> Option<u64> {
        T::committed(node.get())
    }

    fn watch(&self, own: &mut Memo, world: &World<Cluster>, events: &[Event<Node>]) {
        T::watch(own, world, events);
    }

    fn node_view(&self, world: &World<Cluster>, seen: &Seen, node: NodeId) -> NodeView {
        T::node_view(world, seen, node)
    }

    fn facts(&self, world: &World<Cluster>, seen: &Seen, node: NodeId) -> (String, Vec<FactGroup>) {
        T::facts(world, seen, node)
    }

    fn panels(&self, world: &World<Cluster>, seen: &Seen, window: Window) -> Vec<Panel> {
        T::panels(world, seen, window)
    }

    fn epoch(&self, world: &World<Cluster>) -> Option<(u64, String)> {
        T::epoch(world)
    }

    fn focus(&self, world: &World<Cluster>) -> NodeId {
        T::focus(world)
    }

    fn offers(&self, world: &World<Cluster>, node: NodeId) -> Vec<OfferGroup> {
        T::offers(world, node)
    }

    fn narrate(&self, world: &World<Cluster>) -> Narration {
        T::narrate(world)
    }

    fn broken_assumption(&self, world: &World<Cluster>) -> Option<String> {
        T::broken_assumption(world)
    }
}

/// The timer with this place.
fn timer<T: Checked>(place: usize) -> Timer {
    let (name, _) = T::TIMERS[place];
    let code = T::TIMER_CODES.get(place).copied().unwrap_or_default();
    let place = u8::try_from(place).expect("a system has few timers");
    Timer { place, name, code, is_dial: !T::NO_DIALS.contains(&name) }
}

/// An input as its system knows it.
fn typed<T: Checked>(input: Input<Node>) -> Input<T::Node> {
    match input {
        Input::Start => Input::Start,
        Input::Message { from, message } => Input::Message { from, message: message.take() },
        Input::Timer(timer) => Input::Timer(T::TIMERS[usize::from(timer.place)].1),
        Input::Command(command) => Input::Command(command.take()),
        Input::Synced(write) => Input::Synced(write),
        Input::Closed { peer } => Input::Closed { peer },
    }
}

/// Passes on the effects of a node.
struct Out<'a, T> {
    effects: &'a mut dyn Effects<Node>,
    of: Which,
    system: PhantomData<T>,
}

impl<T: Checked> Out<'_, T> {
    fn timer(own: TimerOf<T>) -> Timer {
        let place = T::TIMERS.iter().position(|(_, known)| *known == own);
        timer::<T>(place.expect("every timer has a name"))
    }
}

impl<T: Checked> Effects<T::Node> for Out<'_, T> {
    fn last_write(&self) -> WriteId {
        self.effects.last_write()
    }

    fn send_after(&mut self, write: WriteId, to: NodeId, message: MessageOf<T>) {
        self.effects.send_after(write, to, Value::encoded(self.of, message));
    }

    fn persist(&mut self, record: RecordOf<T>) -> WriteId {
        self.effects.persist(Value::encoded(self.of, record))
    }

    fn output(&mut self, output: OutputOf<T>) {
        self.effects.output(Value::encoded(self.of, output));
    }

    fn note(&mut self, note: NoteOf<T>) {
        self.effects.note(Value::plain(self.of, note));
    }

    fn set_timer_by(&mut self, clock: Clock, timer: TimerOf<T>, after: Span) {
        self.effects.set_timer_by(clock, Self::timer(timer), after);
    }

    fn cancel_timer(&mut self, timer: TimerOf<T>) {
        self.effects.cancel_timer(Self::timer(timer));
    }
}
