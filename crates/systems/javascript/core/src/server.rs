//! A server: gives its inputs to the user's code, and turns what the code did into effects.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use javascript_wire::{Clocks, Failure, FailureKind, Tone};
use protocol::{Effects, Input, Micros, NodeId, NodeSet, Now, Span, WriteId};

use crate::action::Action;
use crate::config::{Config, ElectionTimer, node_name};
use crate::history::{self, Cause, History, Start};
use crate::hold::{Hold, SCRIPTED};
use crate::json::Json;
use crate::limits::{self, Allowance};
use crate::log::Log;
use crate::maelstrom::{INIT_TIME, init_ok};
use crate::message::{Message, Verdict};
use crate::node::Node;
use crate::note::{Note, RoleChange, ServerNote};
use crate::report::Report;
use crate::service::ServiceKind;
use crate::timers::{Pending, Timer, Timers};
use crate::values::{Record, Value, Values};
use crate::{Edit, Workload, engine};

const TICK: Span = Span::exactly(Micros::from_millis(250));

/// The most discarded entries that are remembered: as many as a picture has columns.
const DISCARDED_MAX: usize = 64;

/// A server that runs the user's code.
///
/// Its value is its history, and whether its timers are held. Every other field follows from that.
#[derive(Clone, Debug)]
pub struct Server {
    config: Config,
    id: NodeId,
    incarnation: u32,
    /// `None` until the code has started.
    history: Option<History>,
    report: Report,
    disk: Values,
    /// The last write that asked for a sync. Messages wait for it.
    last_sync: WriteId,
    timers: Timers,
    hold: Hold,
    allowance: Allowance,
    votes: NodeSet,
    discarded: Option<Rc<(u64, Vec<Json>)>>,
    warning: Option<Rc<str>>,
    shown: Option<Shown>,
    shown_value: Option<Rc<str>>,
    uses_maelstrom: bool,
    awaits_init_ok: bool,
}

/// The state that a program has chosen to show.
#[derive(Clone, Debug)]
pub struct Shown {
    /// Its row in the table of states: an object with a field for each column.
    pub row: Json,
    /// The colour of the node.
    pub tone: Option<Tone>,
}

/// What began the current step, and what it has to tell once the report is up to date.
#[derive(Default)]
struct Turn {
    received: Option<(NodeId, Message)>,
    expired: Option<Pending>,
    said: Vec<ServerNote>,
    printed: Vec<Rc<str>>,
    sent: Vec<(Message, NodeSet)>,
    edits: Vec<(Rc<str>, Edit)>,
}

impl Server {
    pub(crate) fn new(config: &Config, id: NodeId, disk: &Values, incarnation: u32) -> Self {
        Self {
            config: config.clone(),
            id,
            incarnation,
            history: None,
            report: Report::default(),
            disk: disk.clone(),
            last_sync: WriteId(0),
            timers: Timers::default(),
            hold: Hold::default(),
            allowance: Allowance::new(),
            votes: NodeSet::default(),
            discarded: None,
            warning: None,
            shown: None,
            shown_value: None,
            uses_maelstrom: false,
            awaits_init_ok: config.clients.maelstrom_rules,
        }
    }

    /// What the code reported after its last step.
    pub const fn report(&self) -> &Report {
        &self.report
    }

    /// The disk as the code sees it, with the writes that are not durable yet.
    pub const fn disk(&self) -> &Values {
        &self.disk
    }

    /// Whether the code is written for Maelstrom, and so does not expect to be restarted.
    pub const fn uses_maelstrom(&self) -> bool {
        self.uses_maelstrom
    }

    /// Whether Maelstrom's rules apply, and the code has yet to answer `init`.
    pub const fn awaits_init_ok(&self) -> bool {
        self.awaits_init_ok
    }

    /// The servers whose votes have reached it as a candidate in its term, including its own. They
    /// are read from the messages, so they are right even if the code miscounts.
    pub const fn votes(&self) -> NodeSet {
        self.votes
    }

    /// The latest likely mistake that the engine has found in the code, such as a missing handler.
    pub fn warning(&self) -> Option<&str> {
        self.warning.as_deref()
    }

    /// What the code has last passed to `node.show`.
    pub const fn shown(&self) -> Option<&Shown> {
        self.shown.as_ref()
    }

    /// What the code has last passed to `node.showValue`. Empty for none.
    pub fn shown_value(&self) -> &str {
        self.shown_value.as_deref().unwrap_or_default()
    }

    /// The first entries that the last step removed from the reported log, each with its index.
    pub fn discarded(&self) -> impl Iterator<Item = (u64, &Json)> {
        self.discarded.iter().flat_map(|it| (it.0 + 1..).zip(&it.1))
    }

    /// Whether a script has made it time out, and its code has yet to act on that.
    pub const fn is_timing_out(&self) -> bool {
        self.hold.is_released()
    }

    pub(crate) fn step(&mut self, now: Now, input: Input<Node>, out: &mut impl Effects<Node>) {
        if self.config.election_timer != ElectionTimer::Held {
            return self.execute(now, input, out);
        }
        if matches!(input, Input::Timer(Timer::Election)) {
            self.hold.release();
        }
        self.execute(now, input, out);
        self.hold.apply(&mut self.timers, &self.report, now.monotonic, out);
    }

    fn execute(&mut self, now: Now, input: Input<Node>, out: &mut impl Effects<Node>) {
        let mut turn = Turn::default();
        let Some(cause) = self.begin(input, &mut turn, out) else { return };
        if self.config.source.is_blank() {
            return;
        }
        let clocks = Clocks { monotonic_us: now.monotonic.0, wall_us: now.wall.0 };
        let input = history::Input { now: clocks, cause };
        let history = engine::extend(&self.config, self.history.as_ref(), input);
        let before = self.report.clone();
        self.allowance.refill(now.monotonic);
        let result = history.actions().iter().try_for_each(|it| self.perform(it, &mut turn, out));
        let result = result.and_then(|()| check_size(&history, &turn));
        // The text of a program with handlers may still look like one for Maelstrom.
        if result.is_ok() && self.awaits_init_ok && !self.uses_maelstrom {
            self.finish_init(&init_ok(None), &mut turn, out);
        }
        if turn.received.is_some() || !turn.sent.is_empty() || before.role() != self.report.role() {
            self.hold.resume();
        }
        self.count_votes(&before, &turn);
        self.tell(&before, turn, out);
        self.history = Some(history);
        if let Err(failure) = result {
            out.note(Note::Server(ServerNote::Failed(failure)));
            out.exit();
        }
    }

    /// Handles the part of an input that needs no code. Returns the rest, if there is any.
    fn begin(
        &mut self,
        input: Input<Node>,
        turn: &mut Turn,
        out: &mut impl Effects<Node>,
    ) -> Option<Cause> {
        match input {
            Input::Start => {
                // A missed deadline needs a step, and no client goes on making one.
                if self.config.clients.clients == 0 || self.config.workload == Workload::Custom {
                    out.set_timer(Timer::Tick, TICK);
                }
                if self.awaits_init_ok {
                    out.set_timer(Timer::Init, Span::exactly(INIT_TIME));
                }
                if 0 < self.incarnation {
                    out.note(Note::Server(ServerNote::Restored));
                }
                Some(Cause::Start(Box::new(Start {
                    source: Rc::clone(&self.config.source),
                    servers: self.config.servers,
                    node: self.id,
                    incarnation: self.incarnation,
                    disk: self.disk.clone(),
                    maelstrom_rules: self.config.clients.maelstrom_rules,
                })))
            }
            Input::Message { from, message } => {
                let cause = match message.src() {
                    Some(src) => Cause::MessageAs(Rc::clone(src), message.json().clone()),
                    None => Cause::Message(from, message.json().clone()),
                };
                turn.received = Some((from, message));
                Some(cause)
            }
            Input::Timer(Timer::Tick) => {
                out.set_timer(Timer::Tick, TICK);
                None
            }
            Input::Timer(Timer::Init) => {
                out.note(Note::Server(ServerNote::Failed(no_init_ok())));
                out.exit();
                None
            }
            Input::Timer(timer) => {
                let expired = turn.expired.insert(self.timers.expire(timer)?);
                if timer == Timer::Election {
                    out.note(Note::Server(ServerNote::TimedOut));
                }
                Some(Cause::Timer(Rc::clone(&expired.name)))
            }
            Input::Command(_) | Input::Synced(_) | Input::Closed { .. } => None,
        }
    }

    fn perform(
        &mut self,
        action: &Action,
        turn: &mut Turn,
        out: &mut impl Effects<Node>,
    ) -> Result<(), Rc<Failure>> {
        match action {
            Action::UsesMaelstrom => self.uses_maelstrom = true,
            Action::Send(to, message) => {
                self.allowance.spend(message)?;
                if to.0 < self.config.members() {
                    out.send_after(
                        self.last_sync,
                        *to,
                        turn.record_send(*to, &self.as_drawn(message)),
                    );
                }
            }
            Action::Initialised(message) => self.finish_init(message, turn, out),
            Action::AskService(kind, message) => {
                self.allowance.spend(message)?;
                let to = self.config.service_node(*kind).ok_or_else(|| unnamed(*kind, message))?;
                out.send_after(self.last_sync, to, turn.record_send(to, message));
            }
            Action::SetTimer(name, span) => {
                let timer = self.timers.set(name, *span, turn.expired.as_ref())?;
                let is_scripted = self.config.election_timer == ElectionTimer::Scripted;
                let is_stretched = is_scripted && timer == Timer::Election;
                out.set_timer(timer, if is_stretched { SCRIPTED } else { *span });
            }
            Action::ClearTimer(name) => {
                self.timers.clear(name).into_iter().for_each(|timer| out.cancel_timer(timer));
            }
            Action::Write(key, edit, words) => {
                self.disk.apply(key, edit);
                out.write_buffered(Record::Write(Rc::clone(key), edit.clone(), words.clone()));
            }
            Action::Sync if self.last_sync == out.last_write() => {}
            Action::Sync => self.last_sync = out.persist(Record::Sync),
            Action::Report(key, edit) => {
                let edit = self.report.normalize(key, edit);
                self.report.apply(key, &edit);
                turn.edits.push((Rc::clone(key), edit));
            }
            Action::Say(text, line, mark) => {
                turn.said.push(ServerNote::Said(Rc::clone(text), line.clone(), *mark));
            }
            Action::Label(text) => turn.said.push(ServerNote::Labelled(Rc::clone(text))),
            Action::Show(shown) => self.shown = Some(shown.clone()),
            Action::ShowValue(value) => self.shown_value = Some(Rc::clone(value)),
            Action::ShowSet(set) => turn.said.push(ServerNote::ShowedSet(Rc::clone(set))),
            Action::Print(line) => turn.printed.push(Rc::clone(line)),
            Action::Warn(text) => {
                turn.printed.push(format!("Warning: {text}").into());
                self.warning = Some(Rc::clone(text));
            }
            Action::Fail(failure) => return Err(Rc::clone(failure)),
        }
        Ok(())
    }

    /// Tells the clients, which send no requests of their own before that.
    fn finish_init(&mut self, message: &Message, turn: &mut Turn, out: &mut impl Effects<Node>) {
        self.awaits_init_ok = false;
        out.cancel_timer(Timer::Init);
        if 0 < self.config.clients.requests {
            for client in (self.config.servers..self.config.members()).map(NodeId) {
                out.send_after(self.last_sync, client, turn.record_send(client, message));
            }
        }
    }

    /// Heartbeats recede so that other messages stand out, unless the run has no others.
    fn as_drawn(&self, message: &Message) -> Message {
        let Config { clients, outline, .. } = &self.config;
        if message.is_background() && clients.clients == 0 && outline.sends_only_heartbeats() {
            message.in_foreground()
        } else {
            message.clone()
        }
    }

    fn count_votes(&mut self, before: &Report, turn: &Turn) {
        let term = self.report.term();
        if term != before.term() || self.report.is_candidate() && !before.is_candidate() {
            let own = node_name(self.id, self.config.servers);
            let is_running = self.report.is_candidate() || self.report.is_leader();
            let has_own = is_running && self.report.voted_for().is_none_or(|name| name == own);
            self.votes = has_own.then_some(self.id).into_iter().collect();
        } else if let Some((from, message)) = &turn.received
            && before.is_candidate()
            && message.verdict() == Some(Verdict::Granted)
            && message.term().is_none_or(|it| Some(it) == term)
        {
            self.votes.insert(*from);
        }
    }

    /// Emits the notes of a step.
    fn tell(&mut self, before: &Report, turn: Turn, out: &mut impl Effects<Node>) {
        self.discarded = None;
        let is_restart = self.history.is_none() && 0 < self.incarnation;
        let is_restart_without_vote =
            is_restart && self.report.get("votedFor").is_some_and(Value::is_null);
        let role = RoleChange::between(before, &self.report, self.votes)
            .map(|change| ServerNote::Role(RoleChange { is_restart_without_vote, ..change }));
        let reports = (before, &self.report);
        let edits = turn.edits.iter().filter_map(|(key, it)| ServerNote::of_edit(reports, key, it));
        // At a start every value is new.
        let is_news =
            |it: &ServerNote| self.history.is_some() || !matches!(it, ServerNote::Changed { .. });
        let printed = turn.printed.into_iter().map(ServerNote::Printed);
        let sent = turn.sent.into_iter().map(|(message, to)| ServerNote::Sent { message, to });
        let changes = role.into_iter().chain(edits.filter(is_news));
        for note in turn.said.into_iter().chain(changes).chain(printed).chain(sent) {
            if let ServerNote::Log { kept, removed: 1.., .. } = note {
                self.discarded = Some(Rc::new((kept, entries_after(before, kept))));
            }
            out.note(Note::Server(note));
        }
    }
}

impl Turn {
    /// Adds a message to the note of its line, and returns it as it is sent.
    fn record_send(&mut self, to: NodeId, message: &Message) -> Message {
        let message = match &self.received {
            Some((from, received)) if *from == to => message.in_response_to(received),
            Some(_) | None => message.clone(),
        };
        let is_alike =
            |other: &Message| *other == message && other.location() == message.location();
        // A loop over the peers sends few different messages, and a flood must not take long.
        match self.sent.iter_mut().rev().take(8).find(|(first, _)| is_alike(first)) {
            Some((_, receivers)) => _ = receivers.insert(to),
            None => self.sent.push((message.clone(), [to].into_iter().collect())),
        }
        message
    }
}

fn no_init_ok() -> Rc<Failure> {
    let seconds = INIT_TIME.0 / 1_000_000;
    let message = format!(
        "the code has not answered init within {seconds} s; reply to it with the type \"init_ok\""
    );
    Rc::new(Failure { kind: FailureKind::Exception, message, location: None })
}

/// The failure of code that asks a service whose name its text does not show.
fn unnamed(service: ServiceKind, request: &Message) -> Rc<Failure> {
    let name = service.name();
    let message = format!(
        "the run has only the services that the code names; write \"{name}\" as one string"
    );
    let location = request.location().cloned();
    Rc::new(Failure { kind: FailureKind::Unsupported, message, location })
}

fn entries_after(report: &Report, kept: u64) -> Vec<Json> {
    let indexes = usize::try_from(kept).unwrap_or(usize::MAX)..;
    let log = Log::of(report).unwrap_or_default();
    indexes.map_while(|index| log.get(index).cloned()).take(DISCARDED_MAX).collect()
}

fn check_size(history: &History, turn: &Turn) -> Result<(), Rc<Failure>> {
    if history.bytes() <= limits::HISTORY_BYTES {
        return Ok(());
    }
    let megabytes = limits::HISTORY_BYTES / 1_000_000;
    let text = format!(
        "the record of its messages, writes and reports, which rewinding needs, has reached \
         {megabytes} MB"
    );
    Err(limits::exceeded(text, turn.sent.first().and_then(|(message, _)| message.location())))
}

impl PartialEq for Server {
    fn eq(&self, other: &Self) -> bool {
        (self.id, &self.history, self.hold) == (other.id, &other.history, other.hold)
    }
}

impl Eq for Server {}

impl Hash for Server {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.id, &self.history, self.hold).hash(hasher);
    }
}
