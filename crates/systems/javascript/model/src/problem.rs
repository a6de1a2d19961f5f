//! Tells a run's own problem about each step, and reads its lanes.

use javascript::problem::Judge;
use javascript::{
    ClientNote, Completion, Json, Message, Note, Outcome, Report, ServerNote, Value, printable,
};
use protocol::{NodeId, NodeSet};
use run_format::{Program, SavedRun};
use sim::{Event, Sentence, World, executing_node};
use system_api::{Cluster, Config, Events, Reading};
use view_model::{LaneValue, Topic};

use crate::invariants::{Health, Healthy};
use crate::nodes::{core_config, report};

/// The name of the invariant that an error in the problem violates.
pub const VALID_PROBLEM: &str = "Valid Problem";

/// The most characters of a problem's sentence, and of the value of a lane.
const SENTENCE_MAX: usize = 300;
const CLAUSE_MAX: usize = 80;

/// A run with this problem in place of any other.
pub fn with_problem(mut run: SavedRun, problem: String) -> SavedRun {
    run.program.get_or_insert_with(|| Program::new("")).problem = Some(problem);
    run
}

/// Follows a run for its problem. It does nothing if the run has none.
#[derive(Clone, Default)]
pub(crate) struct ProblemWatch {
    /// `None` before the first step.
    judge: Option<Judge>,
    health: Health,
    period: Option<Healthy>,
    /// The reports as the problem knows them.
    reports: Vec<Report>,
    reach: Reach,
    /// The servers that have lost their disk since they last ran.
    wiped: NodeSet,
}

/// What keeps messages from being handled, for `run.canReach`.
#[derive(Clone, Default, PartialEq, Eq)]
struct Reach {
    /// The nodes that have crashed or are paused.
    silent: NodeSet,
    /// The nodes to which the links of each node are cut. Empty while no link has a fault.
    cuts: Vec<(NodeId, NodeSet)>,
}

impl Reach {
    fn of(world: &World<Cluster>) -> Self {
        let (faults, nodes) = (world.active_faults(), || world.hosts().map(|(node, _)| node));
        let silent =
            world.hosts().filter(|(_, host)| host.paused || 0 < host.boots && !host.is_up());
        let cut_from = |from: NodeId| {
            let is_cut = |to: &NodeId| from != *to && faults.blocks(from, *to, world.now());
            (from, nodes().filter(is_cut).collect())
        };
        let cuts =
            if faults.has_link_faults() { nodes().map(cut_from).collect() } else { Vec::new() };
        Self { silent: silent.map(|(node, _)| node).collect(), cuts }
    }

    fn to_json(&self, world: &World<Cluster>) -> serde_json::Value {
        let cuts = self.cuts.iter().map(|(from, to)| (world.name(*from), names(world, *to)));
        let cuts: serde_json::Map<_, _> = cuts.collect();
        serde_json::json!({ "silent": names(world, self.silent), "cuts": cuts })
    }
}

impl ProblemWatch {
    pub(crate) const fn judge(&self) -> Option<&Judge> {
        self.judge.as_ref()
    }

    /// The period of health that includes the latest step.
    pub(crate) const fn period(&self) -> Option<Healthy> {
        self.period
    }

    /// The problem hears of every step, even one without events, because it may read the time.
    pub(crate) fn observe(&mut self, world: &World<Cluster>, events: &Events) {
        let config = core_config(world.config());
        if config.problem.is_none() {
            return;
        }
        if self.judge.is_none() {
            self.judge = Judge::start(config);
            self.reports.resize(config.servers.into(), Report::default());
        }
        let healthy = |period: Option<Healthy>| period.map_or_default(|it| it.servers);
        let before =
            healthy(std::mem::replace(&mut self.period, self.health.observe(world, events)));
        let tells_messages = self.judge().is_some_and(Judge::has_observer);
        let wiped = self.replace_wiped(world);
        let mut told = Told { world, tells_messages, wiped, received: None, events: Vec::new() };
        let mut sends = Vec::new();
        for event in events {
            told.add(event, &mut sends);
        }
        if let Some((node, changes)) = self.changed_report(world, events) {
            told.push("report", node, &format!(r#","changes":{{{changes}}}"#));
        }
        for (node, to, message) in sends {
            told.push(
                "send",
                node,
                &format!(r#","to":"{}","message":{}"#, world.name(to), message.body()),
            );
        }
        let now = healthy(self.period);
        let earlier_reach = std::mem::replace(&mut self.reach, Reach::of(world));
        if let Some(judge) = &mut self.judge {
            let reach = (self.reach != earlier_reach)
                .then(|| format!(r#""reach":{},"#, self.reach.to_json(world)));
            let reach = reach.unwrap_or_default();
            let healthy = (now != before).then(|| format!(r#""healthy":{},"#, names(world, now)));
            let (healthy, events) = (healthy.unwrap_or_default(), told.events.join(","));
            judge.observe(
                config,
                world.now(),
                &format!(r#"{{{healthy}{reach}"events":[{events}]}}"#),
            );
        }
    }

    /// Brings `wiped` up to date, and returns it as it was before this step.
    fn replace_wiped(&mut self, world: &World<Cluster>) -> NodeSet {
        let before = self.wiped;
        let wiped = world.hosts().filter(|(node, host)| {
            !host.is_up() && (host.status().lost_disk || before.contains(*node))
        });
        self.wiped = wiped.map(|(node, _)| node).collect();
        before
    }

    /// The server of this step, and the fields for the changes of its report, if there are any.
    fn changed_report(
        &mut self,
        world: &World<Cluster>,
        events: &Events,
    ) -> Option<(NodeId, String)> {
        let node = executing_node(events)?;
        let after = report(world, node)?;
        let before = std::mem::replace(self.reports.get_mut(usize::from(node.0))?, after.clone());
        let removed = before.iter().filter(|(key, _)| after.get(key).is_none());
        let removed = removed.map(|(key, _)| (key, "{}".to_owned()));
        let changed = after.iter().filter(|(key, value)| before.get(key) != Some(value));
        let changed = changed.map(|(key, value)| (key, change(before.get(key), value)));
        let field = |(key, change)| format!("{}:{change}", serde_json::Value::from(key));
        let fields: Vec<String> = changed.chain(removed).map(field).collect();
        (!fields.is_empty()).then(|| (node, fields.join(",")))
    }

    /// What the problem says has become of the run.
    pub(crate) fn outcome(&self, config: &Config) -> Option<Sentence> {
        let text = self.judge()?.outcome()?;
        Some(with_references(config, text.trim_end_matches('.')))
    }

    /// The values of the problem's lanes.
    pub(crate) fn lanes(&self, world: &World<Cluster>) -> Vec<Reading> {
        let lanes = self.judge().map_or_default(Judge::lanes);
        let reading = |(index, (title, value)): (u8, (String, Json))| {
            let topic = Topic::Custom(index, printable(&title, CLAUSE_MAX).into());
            (topic, lane_value(world.config(), &value).unwrap_or(LaneValue::Idle))
        };
        (0..).zip(lanes).map(reading).collect()
    }
}

/// The events of a step, as the JSON that `judge.js` expects.
struct Told<'a> {
    world: &'a World<Cluster>,
    tells_messages: bool,
    /// The servers that would start with an empty disk in place of their own.
    wiped: NodeSet,
    /// The message that the step has delivered.
    received: Option<&'a Message>,
    events: Vec<String>,
}

impl<'a> Told<'a> {
    fn push(&mut self, kind: &str, node: NodeId, fields: &str) {
        self.events
            .push(format!(r#"{{"type":"{kind}","node":"{}"{fields}}}"#, self.world.name(node)));
    }

    /// The messages that a server sends go to `sends`, because they follow the change of its report.
    fn add(
        &mut self,
        event: &'a Event<system_api::Node>,
        sends: &mut Vec<(NodeId, NodeId, &'a Message)>,
    ) {
        let is_server = |node: &NodeId| !self.world.config().roster.is_client(*node);
        if let Event::Started(node) = event
            && is_server(node)
        {
            self.push("start", *node, &format!(r#","lostDisk":{}"#, self.wiped.contains(*node)));
        } else if let Event::Stopped(node) = event
            && is_server(node)
        {
            self.push("stop", *node, "");
        }
        let Event::Note { node, note } = event else { return };
        match note.get() {
            Note::Received { from, message } => {
                self.received = Some(message);
                if self.tells_messages && !self.world.config().roster.is_client(*node) {
                    let from = self.world.name(*from);
                    self.push(
                        "receive",
                        *node,
                        &format!(r#","from":"{from}","message":{}"#, message.body()),
                    );
                }
            }
            Note::Server(ServerNote::Sent { message, to }) if self.tells_messages => {
                sends.extend(to.iter().map(|to| (*node, to, message)));
            }
            Note::Client(ClientNote::Invoked(call)) => {
                let request =
                    call.operation.message(call.id, core_config(self.world.config()).clients);
                let server = self.world.name(call.server);
                self.push(
                    "request",
                    *node,
                    &format!(r#","server":"{server}","request":{}"#, request.body()),
                );
            }
            Note::Client(ClientNote::Completed(completion)) => self.add_end(*node, completion),
            Note::Server(_) | Note::Client(_) | Note::Service(_) => {}
        }
    }

    fn add_end(&mut self, client: NodeId, Completion { call, server, outcome }: &Completion) {
        let (server, is_ok) = (self.world.name(*server), matches!(outcome, Outcome::Ok(_)));
        let fields = format!(r#","id":{},"server":"{server}","ok":{is_ok}"#, call.id);
        match self.received {
            Some(reply) => {
                self.push("reply", client, &format!(r#"{fields},"reply":{}"#, reply.body()));
            }
            None => self.push("timeout", client, &fields),
        }
    }
}

/// The change of a reported value. That of a list is relative, so that a log takes linear space.
fn change(before: Option<&Value>, after: &Value) -> String {
    let Value::List(items) = after else { return format!(r#"{{"value":{}}}"#, after.to_json()) };
    let keep = after.common_prefix(before);
    let append: Vec<&str> = items.iter().skip(keep).map(Json::as_str).collect();
    format!(r#"{{"keep":{keep},"append":[{}]}}"#, append.join(","))
}

fn names(world: &World<Cluster>, nodes: NodeSet) -> serde_json::Value {
    nodes.iter().map(|node| world.name(node)).collect()
}

fn lane_value(config: &Config, value: &Json) -> Option<LaneValue> {
    let text = printable(value.field("text")?.as_text()?.trim_end_matches('.'), CLAUSE_MAX);
    let health = match value.field("health")?.as_text()?.as_str() {
        "degraded" => view_model::Health::Degraded,
        "outage" => view_model::Health::Outage,
        "unsafe" => view_model::Health::Unsafe,
        _ => view_model::Health::Normal,
    };
    Some(LaneValue::Custom(with_references(config, &text), health))
}

/// A user's text as a sentence in which the ids of nodes are references, and read as their names.
pub(crate) fn with_references(config: &Config, text: &str) -> Sentence {
    let text = printable(text, SENTENCE_MAX);
    let mut sentence = Sentence::default();
    for piece in text.split_inclusive(|it: char| !it.is_alphanumeric()) {
        let word = piece.trim_end_matches(|it: char| !it.is_alphanumeric());
        match config.roster.node(word) {
            Some(node) => sentence.append(&sim::sentence!(config.roster, "{}", node)),
            None => sentence.push_str(word),
        }
        sentence.push_str(&piece[word.len()..]);
    }
    sentence
}
