//! Follows each command to a client up to its reply.

use protocol::{Micros, NodeId, NodeSet};
use sim::{Choice, Event, Sentence, World, sentence};
use system_api::{Cluster, CommandLine, Node, Role, note_text};
use verify::Run;
use verify::linearizability::{Completion, HistoryEvent, Operation, Value};
use view_model::{RequestEvent, rounded_duration};

/// What has become of the user's request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestStatus {
    /// The reply, or what the client waits for.
    pub text: Sentence,
    /// When the reply came, in microseconds.
    pub ended_us: Option<u64>,
    /// Whether the text has what was read or written. Any other reply is a note of the client.
    pub(crate) has_result: bool,
    pub(crate) has_succeeded: bool,
}

/// Matches commands with requests. A busy client queues its commands, and sends them in order.
#[derive(Clone, Default)]
pub(crate) struct RequestFollower {
    interventions_done: usize,
    /// The step of the last intervention.
    last_intervention: u64,
    /// Oldest first. One that has ended stays for that step, or while it is the last intervention.
    requests: Vec<Request>,
}

#[derive(Clone)]
pub(crate) struct Request {
    pub(crate) client: NodeId,
    command: String,
    /// The step in which it was entered.
    pub(crate) step: u64,
    entered: Micros,
    /// Whether the user has entered it, and not the script.
    pub(crate) is_intervention: bool,
    /// Whether it is more than a request, such as asking for a lock, and has its own words.
    is_recipe: bool,
    /// Where the client has sent it last, if that was a single server.
    target: Option<NodeId>,
    phase: Phase,
}

#[derive(Clone)]
enum Phase {
    /// The client has yet to send it.
    Queued,
    /// It was sent with this number. A key-value client also reports the operation.
    Sent(u64, Option<HistoryEvent>),
    Ended(Ending),
}

/// How a request has ended.
#[derive(Clone)]
pub(crate) struct Ending {
    step: u64,
    pub(crate) at: Micros,
    /// What the client says of it.
    pub(crate) note: Sentence,
    /// The result of a read or a write that has succeeded.
    result: Option<Sentence>,
    pub(crate) has_succeeded: bool,
}

impl Ending {
    pub(crate) fn text(&self) -> Sentence {
        self.result.as_ref().unwrap_or(&self.note).clone()
    }
}

impl RequestFollower {
    /// Whether a request was entered in this step.
    pub(crate) fn has_entered_in(&self, step: u64) -> bool {
        self.requests.last().is_some_and(|request| request.step == step)
    }

    /// For a replay that continues this run.
    pub(crate) fn new(run: &Run<Cluster>) -> Self {
        Self { interventions_done: run.interventions_done(), ..Self::default() }
    }

    /// Whether a step with this choice and these events may change anything.
    fn is_concerned(
        &self,
        run: &Run<Cluster>,
        choice: &Choice<Node>,
        events: &[Event<Node>],
    ) -> bool {
        let concerns = |request: &Request, event: &Event<Node>| {
            if let Event::Output { node, .. } | Event::Stopped(node) = event {
                *node == request.client
            } else {
                request.next_target(run.world(), events) != request.target
            }
        };
        self.interventions_done != run.interventions_done()
            || matches!(choice, Choice::Command(..))
            || self.open().any(|request| events.iter().any(|event| concerns(request, event)))
    }

    /// Takes note of the step that the run has just made.
    pub(crate) fn observe(
        &mut self,
        run: &Run<Cluster>,
        choice: &Choice<Node>,
        events: &[Event<Node>],
    ) {
        let world = run.world();
        let is_intervention = run.is_intervention(self.interventions_done);
        self.interventions_done = run.interventions_done();
        if is_intervention {
            self.last_intervention = world.steps();
        }
        self.requests
            .retain(|request| request.ending().is_none() || request.step == self.last_intervention);
        self.requests.extend(Request::begin(run, choice, events, self.last_intervention));
        for (position, event) in events.iter().enumerate() {
            if let Event::Stopped(node) = event {
                // After its restart, a client numbers its requests afresh.
                self.requests.retain(|it| it.client != *node || it.ending().is_some());
            }
            self.observe_output(world, events, position);
        }
        for request in &mut self.requests {
            request.target = request.next_target(world, events);
        }
    }

    fn observe_output(&mut self, world: &World<Cluster>, events: &[Event<Node>], position: usize) {
        let system = world.config().system;
        let Event::Output { node, output } = &events[position] else { return };
        let Some((number, kind)) = system.request_event(output) else { return };
        let mut of_client = self.requests.iter_mut().filter(|request| request.client == *node);
        if kind != RequestEvent::Invoked {
            for request in of_client {
                let Phase::Sent(sent, invocation) = &request.phase else { continue };
                if *sent == number {
                    let ends = invocation.clone().zip(system.history_event(output));
                    let result = ends.and_then(|(start, end)| request.result(world, start, end));
                    let note = note_beside(world, *node, events, position);
                    let (step, at) = (world.steps(), world.now());
                    let has_succeeded = kind == RequestEvent::Succeeded;
                    request.phase = Phase::Ended(Ending { step, at, note, result, has_succeeded });
                }
            }
        } else if let Some(next) = of_client.find(|it| matches!(it.phase, Phase::Queued)) {
            next.phase = Phase::Sent(number, system.history_event(output));
        } else if has_console(world) {
            // The command has turned out to be a chain of requests, such as joining an election.
            // The client's notes tell its progress.
            self.requests.retain(|it| it.client != *node || !it.has_ended_in(world.steps()));
        }
    }

    fn open(&self) -> impl DoubleEndedIterator<Item = &Request> {
        self.requests.iter().filter(|request| request.ending().is_none())
    }

    /// The requests that this step has ended. It must be the last one that was observed.
    pub(crate) fn ended_in(&self, step: u64) -> impl Iterator<Item = (&Request, &Ending)> {
        let ended = self.requests.iter().filter(move |request| request.has_ended_in(step));
        ended.filter_map(|request| Some((request, request.ending()?)))
    }

    /// The request of the user that this step has ended, if any.
    pub(crate) fn reply_in(&self, step: u64) -> Option<(&Request, &Ending)> {
        self.ended_in(step).find(|(request, _)| request.is_intervention && !request.is_recipe)
    }

    /// What has become of the last intervention, if that is a request.
    pub(crate) fn status(&self, world: &World<Cluster>) -> Option<RequestStatus> {
        let request = self.requests.iter().find(|it| it.step == self.last_intervention)?;
        Some(match request.ending() {
            Some(ending) => RequestStatus {
                text: ending.text(),
                ended_us: Some(ending.at.0),
                has_result: ending.result.is_some(),
                has_succeeded: ending.has_succeeded,
            },
            None => RequestStatus {
                text: request.waiting(world),
                ended_us: None,
                has_result: false,
                has_succeeded: false,
            },
        })
    }

    pub(crate) fn has_open(&self, client: NodeId) -> bool {
        self.open().any(|request| request.client == client)
    }

    /// The last of the user's plain requests that has no reply yet.
    pub(crate) fn pending(&self) -> Option<&Request> {
        self.open().rfind(|request| request.is_intervention && !request.is_recipe)
    }
}

impl Request {
    fn begin(
        run: &Run<Cluster>,
        choice: &Choice<Node>,
        events: &[Event<Node>],
        last_intervention: u64,
    ) -> Option<Self> {
        let Choice::Command(client, command) = choice else { return None };
        let (world, config) = (run.world(), run.world().config());
        let command_line = config.system.spec().command_line?;
        let is_ignored = run.ignored().last().is_some_and(|ignored| ignored.step == world.steps());
        if !config.roster.is_client(*client) || is_ignored || !asks_for_reply(world, events) {
            return None;
        }
        Some(Self {
            client: *client,
            command: command_line.print(config, command),
            step: world.steps(),
            entered: world.now(),
            is_intervention: last_intervention == world.steps(),
            is_recipe: command_line.effect(command).is_some(),
            target: None,
            phase: Phase::Queued,
        })
    }

    const fn ending(&self) -> Option<&Ending> {
        if let Phase::Ended(ending) = &self.phase { Some(ending) } else { None }
    }

    fn has_ended_in(&self, step: u64) -> bool {
        self.ending().is_some_and(|ending| ending.step == step)
    }

    /// The target after a step with these events. A console also sends pings, so it names none.
    fn next_target(&self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<NodeId> {
        let mut receivers = events.iter().filter_map(|event| {
            let Event::Sent(id) = event else { return None };
            (id.from() == self.client).then(|| id.to())
        });
        match (receivers.next(), receivers.next()) {
            (None, _) => self.target,
            (Some(only), None) if !has_console(world) => Some(only),
            (Some(_), _) => None,
        }
    }

    /// What it waits for, and what is in the way.
    fn waiting(&self, world: &World<Cluster>) -> Sentence {
        let Self { client, command, .. } = self;
        let text = if let Some(server) = self.target {
            sentence!(world, "{} waits for {} to answer “{command}”.", client, server)
        } else {
            sentence!(world, "{} waits for the reply to “{command}”.", client)
        };
        match self.obstacle(world) {
            Some(obstacle) => Sentence::join([text, obstacle], " "),
            None => text,
        }
    }

    /// The same as a clause of the status, which has the diagnosis already.
    pub(crate) fn wait_clause(&self, world: &World<Cluster>) -> Sentence {
        let command = &self.command;
        let reason = if self.is_cut_off(world) { ", and reaches no quorum" } else { "" };
        sentence!(world, "{} has no reply to “{command}”{reason}", self.client)
    }

    pub(crate) fn is_cut_off(&self, world: &World<Cluster>) -> bool {
        is_cut_off_from_quorum(world, self.client)
    }

    pub(crate) fn obstacle(&self, world: &World<Cluster>) -> Option<Sentence> {
        let config = world.config();
        if world.active_faults().isolated.contains(self.client) {
            return Some(sentence!(world, "{} is isolated.", self.client));
        }
        if let Some(diagnosis) = config.system.diagnosis(world) {
            return Some(Sentence::from(diagnosis).finished());
        }
        config.election()?;
        if is_cut_off_from_quorum(world, self.client) {
            return Some(sentence!(world, "{} is on a side without a quorum.", self.client));
        }
        let leads = |node| {
            world.process(node).is_some() && config.system.status(world, node).role == Role::Leader
        };
        (!config.roster.servers().any(leads)).then(|| "No server leads.".into())
    }

    /// The result of a read or a write that has succeeded.
    fn result(
        &self,
        world: &World<Cluster>,
        invocation: HistoryEvent,
        end: HistoryEvent,
    ) -> Option<Sentence> {
        let (HistoryEvent::Invoke(key, operation), HistoryEvent::Complete(Completion::Ok(read))) =
            (unwrapped(invocation), unwrapped(end))
        else {
            return None;
        };
        let key = value_text(&key.0);
        let result = match (operation, read.filter(|value| *value != Value::Null)) {
            (Operation::Read, Some(value)) => format!("reads {key} = {}", value_text(&value)),
            (Operation::Read, None) => format!("finds no value for {key}"),
            (Operation::Write(value), _) => format!("has written {key} = {}", value_text(&value)),
            _ => return None,
        };
        let elapsed = rounded_duration(world.now().0 - self.entered.0);
        Some(sentence!(world, "{} {result}, after {elapsed}.", self.client))
    }
}

/// Whether this client reaches no server that reaches a quorum.
fn is_cut_off_from_quorum(world: &World<Cluster>, client: NodeId) -> bool {
    let Some(&(voters, needed)) = world.config().system.effective_quorums(world).first() else {
        return false;
    };
    let reaches = |from, to| from == to || !world.active_faults().blocks(from, to, world.now());
    let has_quorum = |server: NodeId| {
        let reached: NodeSet = voters.iter().filter(|other| reaches(server, *other)).collect();
        needed <= reached.count()
    };
    !voters.iter().any(|server| reaches(client, server) && has_quorum(server))
}

/// Whether the clients take the commands of a real console.
pub(crate) fn has_console(world: &World<Cluster>) -> bool {
    world.config().system.spec().command_line.is_some_and(CommandLine::is_verbatim)
}

/// Whether the command that has caused these events is a request, now or once the client is free.
fn asks_for_reply(world: &World<Cluster>, events: &[Event<Node>]) -> bool {
    let system = world.config().system;
    let (mut is_sent, mut has_other_output, mut has_acted) = (false, false, false);
    for event in events {
        if let Event::Output { output, .. } = event {
            let kind = system.request_event(output).map(|(_, kind)| kind);
            is_sent |= kind == Some(RequestEvent::Invoked);
            has_other_output |= kind.is_none();
        }
        has_acted |= matches!(event, Event::Note { .. } | Event::Output { .. } | Event::Sent(_));
    }
    if has_console(world) {
        is_sent || !has_acted
    } else {
        // A client may open its session first. Another output is something like `c1 topology`.
        !has_other_output
    }
}

/// The note that goes with the output at this position: the last before it, or else the next.
fn note_beside(
    world: &World<Cluster>,
    client: NodeId,
    events: &[Event<Node>],
    position: usize,
) -> Sentence {
    let (before, after) = events.split_at(position);
    let note = before.iter().rev().chain(after).find_map(|event| {
        let Event::Note { node, note } = event else { return None };
        Some(sentence!(world, "{} {}", node, note_text(world, *node, note).text))
    });
    note.unwrap_or_else(|| sentence!(world, "The request of {} has ended.", client))
}

fn unwrapped(event: HistoryEvent) -> HistoryEvent {
    if let HistoryEvent::Concurrent(_, inner) = event { *inner } else { event }
}

/// The states of a follower up to the tip of a run, each with the step that led to it.
#[derive(Default)]
pub(crate) struct RequestLog(Vec<(u64, RequestFollower)>);

impl RequestLog {
    pub(crate) fn record(
        &mut self,
        run: &Run<Cluster>,
        choice: &Choice<Node>,
        events: &[Event<Node>],
    ) {
        let first = RequestFollower::default();
        let latest = self.0.last().map_or(&first, |(_, follower)| follower);
        if latest.is_concerned(run, choice, events) {
            let mut follower = latest.clone();
            follower.observe(run, choice, events);
            self.0.push((run.world().steps(), follower));
        }
    }

    pub(crate) fn truncate(&mut self, steps: u64) {
        self.0.truncate(self.0.partition_point(|(step, _)| *step <= steps));
    }

    /// The state after this many steps.
    pub(crate) fn after(&self, steps: u64) -> Option<&RequestFollower> {
        self.0.iter().rfind(|(step, _)| *step <= steps).map(|(_, follower)| follower)
    }

    /// How many requests the user has entered in this many steps.
    pub(crate) fn count(&self, steps: u64) -> usize {
        let states = self.0.iter().take_while(|(step, _)| *step <= steps);
        let enters_one = |(step, follower): &&(u64, RequestFollower)| {
            follower.requests.last().is_some_and(|it| it.is_intervention && it.step == *step)
        };
        states.filter(enters_one).count()
    }
}

/// A value without quotes.
pub(crate) fn value_text(value: &Value) -> String {
    if *value == Value::Null { "none".to_owned() } else { value.text().to_owned() }
}
