//! Writes a run as JSON lines, one for each step: enough for an external tool to check the protocol.
//! `docs/reference/trace.md` documents every field.
//!
//! This module writes steps, messages, timers and disks. The system writes the contents of
//! messages, states and notes ([`Traced`]). The trace plays a [`Run`] of its own from start to end.

use std::collections::BTreeMap;
use std::fmt;
use std::io::{self, Write};

use protocol::{Micros, NodeId};
use run_format::alias::stored_invariant;
use run_format::{ClockMode, Moment, SavedRun};
use serde::Serialize;
use serde_json::value::RawValue;
use sim::{
    Choice, Event, Fault, MessageOf, NoteOf, OutputOf, PacketId, Setup, Step, System, World,
    fault_words,
};
use verify::{Named, Plan, Run};

use self::line::{
    AlsoLost, Footer, Header, Line, NoteLine, Sent, Summary, TimerLine, ViolationLine, loss_code,
    node_of, packet_of,
};
use crate::contract::OpenError;
use crate::system_view::SystemView;

mod line;

/// A value of JSON whose fields keep the order in which they were written.
pub type Json = Box<RawValue>;

/// A system whose runs can be traced for outsiders.
pub trait Traced: Named<Subject: SystemView> {
    /// The last traced state of each node. Its default is the state before the first line.
    type LastTraced: Default;
    /// Whether one step of a client can report more than the end of one operation and the start of
    /// the next. If so, a line lists all of it.
    const CLIENTS_SAY_MORE: bool = false;

    /// A message and its fields, by the names of the paper.
    fn message(world: &WorldOf<Self>, from: NodeId, message: &MessageOf<Self::Subject>) -> Json;
    /// The code of a note, which never changes, and its fields.
    fn note(world: &WorldOf<Self>, note: &NoteOf<Self::Subject>) -> (&'static str, Json);
    /// What changed in a node since it was last traced.
    fn state(world: &WorldOf<Self>, node: NodeId, seen: &mut Self::LastTraced) -> Option<Json>;
    /// The start or the end of a client's operation. None for an output of another kind.
    fn client(
        world: &WorldOf<Self>,
        node: NodeId,
        output: &OutputOf<Self::Subject>,
    ) -> Option<Json>;
}

/// The world of a system.
pub type WorldOf<N> = World<<N as Named>::Subject>;
type NodeOf<N> = <<N as Named>::Subject as System>::Node;

/// Writes a run and gives its digest at the end.
pub type TraceFn = fn(&SavedRun, &Task<'_>, &mut dyn Write) -> Result<String, TraceError>;

/// Where a trace ends, and the metadata that it records.
#[derive(Clone, Copy, Debug)]
pub struct Task<'a> {
    /// Where the run ends.
    pub end: End,
    /// The build that plays it.
    pub build: &'a str,
    /// The link to the run, if one can hold it.
    pub link: Option<&'a str>,
}

/// Where a run ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// After everything due at or before this time, in microseconds.
    Time(u64),
    /// At the moment that the run was shared at.
    Moment(Moment),
}

/// Why a trace is missing or incomplete.
#[derive(Debug)]
pub enum TraceError {
    /// The run does not open.
    Open(OpenError),
    /// The lines cannot be written.
    Write(io::Error),
}

/// Plays a run, writes its trace, and returns the run's digest.
pub fn write<N: Traced>(
    saved: &SavedRun,
    options: &Task<'_>,
    out: &mut dyn Write,
) -> Result<String, TraceError> {
    let (run, script) = open::<N::Subject>(N::WHICH, saved)?;
    let mut writer: TraceWriter<'_, N> =
        TraceWriter { run, seen: Default::default(), in_flight: BTreeMap::new(), out };
    writer.write_line(&header::<N::Subject>(saved, writer.run.world(), options.build))?;
    let mut events = Vec::new();
    while !options.end.is_reached(writer.run.world())
        && let Some(step) = writer.run.step(&script, options.end.until(), &mut events)
    {
        writer.write_step(&step, &events)?;
    }
    writer.write_summary(options)?;
    writer.out.flush()?;
    Ok(writer.digest())
}

/// Opens a run at its start, with its script.
pub(crate) fn open<S: SystemView>(
    system: S::SystemRef,
    saved: &SavedRun,
) -> Result<(Run<S>, Plan<S>), TraceError> {
    let open = |reason: String| TraceError::Open(OpenError { words: reason, place: None });
    run_format::validate(saved).map_err(|error| open(error.to_string()))?;
    let config = S::read(system, saved).map_err(open)?;
    let setup = Setup { network: saved.network, fsync: saved.fsync, seed: saved.seed };
    let world = World::new(config, setup);
    let split = crate::run_controller::split_actions(&world, saved);
    let script = Plan::<S>::read(split.as_ref().unwrap_or(saved), world.config());
    let script = script.map_err(|error| open(error.to_string()))?;
    Ok((Run::new(world, &script), script))
}

/// A value as JSON.
pub fn json(value: &impl Serialize) -> Json {
    serde_json::value::to_raw_value(value).expect("plain data has a form in JSON")
}

/// A run that is being traced.
struct TraceWriter<'a, N: Traced> {
    run: Run<N::Subject>,
    seen: N::LastTraced,
    in_flight: BTreeMap<PacketId, Json>,
    out: &'a mut dyn Write,
}

impl<N: Traced> TraceWriter<'_, N> {
    fn write_line(&mut self, line: &impl Serialize) -> Result<(), TraceError> {
        serde_json::to_writer(&mut *self.out, line).map_err(io::Error::from)?;
        self.out.write_all(b"\n")?;
        Ok(())
    }

    /// Writes one line for a step. If a client ends an operation and starts its next, queued one in
    /// the same step, there are two lines, and the second is a command.
    fn write_step(
        &mut self,
        step: &Step<NodeOf<N>>,
        events: &[Event<NodeOf<N>>],
    ) -> Result<(), TraceError> {
        let mut line = self.begin(step);
        line.console = N::Subject::console_output(self.run.world(), self.run.seen(), events);
        let (events, further) = events.split_at(self.end_of_first_operation(events));
        self.add(&mut line, events);
        let node = node_of(&step.choice);
        if let Some(node) = node {
            line.state = N::state(self.run.world(), node, &mut self.seen);
        }
        self.write_line(&line)?;
        if further.is_empty() {
            return Ok(());
        }
        let (n, at_us) = (self.run.world().steps(), step.at.0);
        let node = node.map(|node| self.run.world().name(node));
        let mut line = Line { n, at_us, kind: "command", node, ..Line::default() };
        self.add(&mut line, further);
        self.write_line(&line)
    }

    /// The number of events up to the end of the first operation if a second one follows, else all.
    fn end_of_first_operation(&self, events: &[Event<NodeOf<N>>]) -> usize {
        if N::CLIENTS_SAY_MORE {
            return events.len();
        }
        let is_clients = |event: &Event<NodeOf<N>>| {
            let Event::Output { node, output } = event else { return false };
            N::client(self.run.world(), *node, output).is_some()
        };
        let mut ends = (0..events.len()).filter(|at| is_clients(&events[*at]));
        match (ends.next(), ends.next()) {
            (Some(first), Some(_)) => first + 1,
            _ => events.len(),
        }
    }

    fn begin(&mut self, step: &Step<NodeOf<N>>) -> Line {
        let world = self.run.world();
        let name = |node: NodeId| world.name(node);
        let node = node_of(&step.choice).map(name);
        let mut line = Line { n: world.steps(), at_us: step.at.0, node, ..Line::default() };
        match &step.choice {
            Choice::Start(_) => line.kind = "start",
            Choice::Deliver(id) => self.begin_delivery(&mut line, *id),
            Choice::Sync(_) => line.kind = "sync",
            Choice::Close(..) => line.kind = "close",
            Choice::Expire(_, timer) => {
                (line.kind, line.timer) = ("timer", Some(N::Subject::timer(*timer)));
            }
            Choice::Command(..) => {
                line.kind = "command";
                line.words = Some(N::Subject::words(world, &step.choice));
            }
            Choice::Fault(fault) => {
                (line.kind, line.words) = ("fault", Some(fault_words::show(fault, &name)));
                line.packet = packet_of(fault).map(|id| fault_words::show_packet(id, &name));
                if let Fault::DeliverNow(id) = &**fault {
                    self.begin_delivery(&mut line, *id);
                } else if let Fault::Drop(id) = &**fault {
                    self.in_flight.remove(id);
                }
            }
        }
        line
    }

    fn begin_delivery(&mut self, line: &mut Line, id: PacketId) {
        let world = self.run.world();
        line.kind = "deliver";
        line.from = Some(world.name(id.from()));
        line.packet = Some(fault_words::show_packet(id, &|node| world.name(node)));
        line.message = self.in_flight.remove(&id);
    }

    fn add(&mut self, line: &mut Line, events: &[Event<NodeOf<N>>]) {
        let world = self.run.world();
        for event in events {
            match event {
                Event::Sent(id) => {
                    let packet = world.packet(*id).expect("what was sent just now is in flight");
                    let message = N::message(world, id.from(), &packet.message);
                    self.in_flight.insert(*id, message.clone());
                    let name = fault_words::show_packet(*id, &|node| world.name(node));
                    line.sent.push(Sent { to: world.name(id.to()), packet: name, message });
                }
                Event::Lost { packet, why: reason } => {
                    self.in_flight.remove(packet);
                    let packet = fault_words::show_packet(*packet, &|node| world.name(node));
                    let reason = loss_code(*reason);
                    if line.packet.as_ref() == Some(&packet) {
                        line.lost = Some(reason);
                    } else {
                        line.also_lost.push(AlsoLost { packet, why: reason });
                    }
                }
                Event::TimerSet { timer, due, .. } => {
                    let after_us = Some(due.0 - world.now().0);
                    line.timers.push(TimerLine {
                        verb: "set",
                        name: N::Subject::timer(*timer),
                        after_us,
                    });
                }
                Event::TimerCancelled { timer, .. } => {
                    let name = N::Subject::timer(*timer);
                    line.timers.push(TimerLine { verb: "cancel", name, after_us: None });
                }
                Event::Output { node, output } => {
                    let client = N::client(world, *node, output);
                    if N::CLIENTS_SAY_MORE {
                        line.clients.extend(client);
                    } else {
                        line.client = line.client.take().or(client);
                    }
                }
                Event::Note { node, note } => {
                    let (code, fields) = N::note(world, note);
                    let sentence = N::Subject::say(world, *node, note);
                    let text = format!("{} {}", world.name(*node), sentence.text);
                    line.notes.push(NoteLine { code, rule: sentence.rule, fields, text });
                }
                Event::Synced { began, .. } => line.began_us = Some(began.0),
                Event::Wrote { .. } | Event::Started(_) | Event::Stopped(_) => {}
            }
        }
    }

    fn write_summary(&mut self, options: &Task<'_>) -> Result<(), TraceError> {
        let line = |violation: &verify::Violation| ViolationLine {
            invariant: stored_invariant(violation.invariant.name),
            words: violation.words.clone(),
            at_us: violation.at.0,
            n: violation.step,
        };
        let violations = self.run.violations().iter().map(line).collect();
        let at_us = match options.end {
            End::Time(us) => us,
            End::Moment(moment) => moment.at_us,
        };
        let (steps, digest) = (self.run.world().steps(), self.digest());
        self.write_line(&Footer {
            summary: Summary { at_us, steps, digest, violations, link: options.link },
        })
    }

    fn digest(&self) -> String {
        format!("{:016x}", self.run.world().digest().value())
    }
}

fn header<'a, S: SystemView>(saved: &'a SavedRun, world: &World<S>, build: &'a str) -> Header<'a> {
    let config = world.config();
    let mut settings: BTreeMap<String, String> =
        S::form(config).into_iter().map(|form| (form.key, form.value)).collect();
    let clock = match saved.clock {
        ClockMode::Runs => "runs",
        ClockMode::Stopped => "stopped",
    };
    let network = saved.network;
    settings.extend([
        ("delay".to_owned(), network.delay.to_string()),
        ("loss".to_owned(), network.loss_permille.to_string()),
        ("fsync".to_owned(), saved.fsync.to_string()),
        ("clock".to_owned(), clock.to_owned()),
    ]);
    let roster = S::roster(config);
    Header {
        format: 1,
        lab: &saved.lab,
        title: &saved.title,
        config: settings,
        servers: roster.servers().map(|node| roster.name(node)).collect(),
        clients: roster.clients().map(|node| roster.name(node)).collect(),
        seed: saved.seed,
        build,
    }
}

impl End {
    /// Whether the run has reached its shared moment.
    pub(crate) fn is_reached<S: SystemView>(self, world: &World<S>) -> bool {
        let Self::Moment(moment) = self else { return false };
        world.now() == Micros(moment.at_us) && moment.nth <= world.nth()
    }

    /// The time of the last step that can belong to the run.
    pub(crate) const fn until(self) -> Micros {
        match self {
            Self::Time(us) => Micros(us),
            Self::Moment(Moment { at_us, nth: 0, .. }) => Micros(at_us.saturating_sub(1)),
            Self::Moment(moment) => Micros(moment.at_us),
        }
    }
}

impl From<io::Error> for TraceError {
    fn from(error: io::Error) -> Self {
        Self::Write(error)
    }
}

impl fmt::Display for TraceError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Open(reason) => reason.fmt(f),
            Self::Write(reason) => reason.fmt(f),
        }
    }
}
