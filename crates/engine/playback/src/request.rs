//! Follows the user's latest command to a client up to its reply.

use protocol::{Micros, NodeId};
use sim::{Choice, Event, Sentence, World, sentence};
use system_api::{Cluster, CommandLine, Node, Role, note_text};
use verify::Run;
use verify::linearizability::{Completion, HistoryEvent, Operation, Value};
use view_model::{RequestEvent, rounded_duration};

use crate::views::operations::text;

/// What has become of the user's request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestStatus {
    /// The reply, or what the client waits for.
    pub text: Sentence,
    /// When the reply came, in microseconds.
    pub ended_us: Option<u64>,
}

/// Observes the steps of a run. It has a request until the next intervention.
#[derive(Clone, Default)]
pub(crate) struct RequestFollower {
    interventions_done: usize,
    request: Option<Request>,
    /// The client of each command of the user that has not been sent yet.
    queued: Vec<NodeId>,
}

#[derive(Clone)]
struct Request {
    client: NodeId,
    command: String,
    entered: Micros,
    phase: Phase,
}

#[derive(Clone)]
enum Phase {
    /// The client has yet to send it, after this many other commands.
    Queued(usize),
    /// It was sent with this number. A key-value client also reports the operation.
    Sent(u64, Option<HistoryEvent>),
    Ended(Micros, Sentence),
    /// It has turned out to be a recipe of several requests, whose progress the client's notes tell.
    Recipe,
}

impl RequestFollower {
    /// For a replay that continues this run.
    pub(crate) fn new(run: &Run<Cluster>) -> Self {
        Self { interventions_done: run.interventions_done(), ..Self::default() }
    }

    /// Whether a step with these events may change anything.
    pub(crate) fn is_concerned(&self, run: &Run<Cluster>, events: &[Event<Node>]) -> bool {
        let open = self.request.as_ref().filter(|request| !request.has_ended());
        self.interventions_done != run.interventions_done()
            || events.iter().any(|event| {
                let (Event::Output { node, .. } | Event::Stopped(node)) = event else {
                    return false;
                };
                self.queued.contains(node) || open.is_some_and(|request| request.client == *node)
            })
    }

    /// Takes note of the step that the run has just made.
    pub(crate) fn observe(
        &mut self,
        run: &Run<Cluster>,
        choice: &Choice<Node>,
        events: &[Event<Node>],
    ) {
        if run.is_intervention(self.interventions_done) {
            self.request = Request::begin(run, choice, events, &self.queued);
            self.queued.extend(self.request.as_ref().map(|request| request.client));
        }
        self.interventions_done = run.interventions_done();
        if let Some(request) = self.request.as_mut().filter(|request| !request.has_ended()) {
            request.observe(run.world(), events);
        }
        for event in events {
            if let Event::Stopped(node) = event {
                self.queued.retain(|client| client != node);
            } else if let Some(node) = sender(run.world(), event)
                && let Some(index) = self.queued.iter().position(|client| *client == node)
            {
                self.queued.remove(index);
            }
        }
    }

    pub(crate) fn status(&self, world: &World<Cluster>) -> Option<RequestStatus> {
        let Request { client, command, phase, .. } = self.request.as_ref()?;
        if let Phase::Ended(at, text) = phase {
            return Some(RequestStatus { text: text.clone(), ended_us: Some(at.0) });
        }
        if matches!(phase, Phase::Recipe) || world.process(*client).is_none() {
            return None;
        }
        let mut text = sentence!(world, "{} waits for the reply to “{command}”.", client);
        if let Some(obstacle) = obstacle(world, *client) {
            text = Sentence::join([text, obstacle.finished()], " ");
        }
        Some(RequestStatus { text, ended_us: None })
    }
}

impl Request {
    fn begin(
        run: &Run<Cluster>,
        choice: &Choice<Node>,
        events: &[Event<Node>],
        queued: &[NodeId],
    ) -> Option<Self> {
        let Choice::Command(client, command) = choice else { return None };
        let (world, config) = (run.world(), run.world().config());
        let is_ignored = run.ignored().last().is_some_and(|ignored| ignored.step == world.steps());
        let is_sent = events.iter().any(|event| sender(world, event).is_some());
        // A command that the client has acted on without a request gets no reply.
        let has_acted = events.iter().any(|event| {
            matches!(event, Event::Note { .. } | Event::Output { .. } | Event::Sent(_))
        });
        // A client with only the key-value form may open its session first.
        let command_line = config.system.command_line()?;
        let is_request = is_sent || !has_acted || command_line.examples().is_empty();
        if !config.roster.is_client(*client) || is_ignored || !is_request {
            return None;
        }
        let ahead =
            if is_sent { 0 } else { queued.iter().filter(|other| *other == client).count() };
        let command = command_line.print(config, command);
        Some(Self { client: *client, command, entered: world.now(), phase: Phase::Queued(ahead) })
    }

    const fn has_ended(&self) -> bool {
        matches!(self.phase, Phase::Ended(..) | Phase::Recipe)
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) {
        let system = world.config().system;
        // In a real console one command may be a chain of requests, such as joining an election.
        let may_go_on = system.command_line().is_some_and(CommandLine::is_verbatim);
        for event in events {
            let Event::Output { node, output } = event else { continue };
            let Some((number, kind)) =
                system.request_event(output).filter(|_| *node == self.client)
            else {
                continue;
            };
            let is_invoked = kind == RequestEvent::Invoked;
            self.phase = match &self.phase {
                Phase::Queued(0) if is_invoked => Phase::Sent(number, system.history_event(output)),
                Phase::Queued(ahead) if is_invoked => Phase::Queued(ahead - 1),
                Phase::Ended(..) if is_invoked && may_go_on => Phase::Recipe,
                Phase::Sent(sent, invocation) if *sent == number && !is_invoked => {
                    let ends = invocation.clone().zip(system.history_event(output));
                    let result =
                        ends.and_then(|(invocation, end)| self.result(world, invocation, end));
                    Phase::Ended(
                        world.now(),
                        result.unwrap_or_else(|| self.last_note(world, events)),
                    )
                }
                Phase::Queued(_) | Phase::Sent(..) | Phase::Ended(..) | Phase::Recipe => continue,
            };
        }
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
        let key = text(&key.0);
        let result = match (operation, read.filter(|value| *value != Value::Null)) {
            (Operation::Read, Some(value)) => format!("reads {key} = {}", text(&value)),
            (Operation::Read, None) => format!("finds no value for {key}"),
            (Operation::Write(value), _) => format!("has written {key} = {}", text(&value)),
            _ => return None,
        };
        let elapsed = rounded_duration(world.now().0 - self.entered.0);
        Some(sentence!(world, "{} {result}, after {elapsed}.", self.client))
    }

    /// What the client itself says of this step.
    fn last_note(&self, world: &World<Cluster>, events: &[Event<Node>]) -> Sentence {
        let notes = events.iter().filter_map(|event| {
            let Event::Note { node, note } = event else { return None };
            Some(note_text(world, *node, note))
        });
        let Some(note) = notes.max_by_key(|note| note.weight) else {
            return sentence!(world, "The request of {} has ended.", self.client);
        };
        sentence!(world, "{} {}", self.client, note.text)
    }
}

/// The client that sends a new request in this event.
fn sender(world: &World<Cluster>, event: &Event<Node>) -> Option<NodeId> {
    let Event::Output { node, output } = event else { return None };
    let (_, kind) = world.config().system.request_event(output)?;
    (kind == RequestEvent::Invoked).then_some(*node)
}

fn unwrapped(event: HistoryEvent) -> HistoryEvent {
    if let HistoryEvent::Concurrent(_, inner) = event { *inner } else { event }
}

/// What is known to keep a reply from coming.
fn obstacle(world: &World<Cluster>, client: NodeId) -> Option<Sentence> {
    let config = world.config();
    if world.active_faults().isolated.contains(client) {
        return Some("it is isolated".into());
    }
    if let Some(diagnosis) = config.system.diagnosis(world) {
        return Some(diagnosis.into());
    }
    config.election()?;
    let leads = |node| {
        world.process(node).is_some() && config.system.status(world, node).role == Role::Leader
    };
    (!config.roster.servers().any(leads)).then(|| "no server leads".into())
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
        if latest.is_concerned(run, events) {
            let mut follower = latest.clone();
            follower.observe(run, choice, events);
            self.0.push((run.world().steps(), follower));
        }
    }

    pub(crate) fn truncate(&mut self, steps: u64) {
        self.0.retain(|(step, _)| *step <= steps);
    }

    pub(crate) fn status(&self, world: &World<Cluster>) -> Option<RequestStatus> {
        let (_, follower) = self.0.iter().rfind(|(step, _)| *step <= world.steps())?;
        follower.status(world)
    }
}
