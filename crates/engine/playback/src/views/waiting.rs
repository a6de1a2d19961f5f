//! Explains why a node makes no progress: adds to the system's [`Wait`] what
//! became of each missing message.

use std::collections::BTreeSet;
use std::rc::Rc;

use protocol::{NodeId, NodeSet};
use scene::PacketKind;
use sim::{LossReason, PacketState, Sentence, World, sentence};
use system_api::{Cluster, Exchange, Requirement, Wait};
use view_model::{Need, StepRecord, Transmission, Waiting, loss_text};

use super::Inspector;
use super::step_records::StepRecords;

/// How many steps are searched for the missing messages.
pub(crate) const LOOK_BACK: u64 = 1_024;

/// Why the reply of one node is missing. Nodes with the same obstacle share a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Obstacle {
    /// The node is in this state: `down`.
    State(String),
    /// The rest of a sentence about the node.
    Text(String),
    /// The node has not sent the reply.
    NoReply,
    /// The request or the reply is in this state: `in flight`.
    Pending(Direction, &'static str),
    /// The request or the reply was lost.
    Lost(Direction, LossReason),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Direction {
    Request,
    Reply,
}

/// The messages of one exchange between a waiting node and a peer.
struct PeerExchange<'a> {
    world: &'a World<Cluster>,
    records: &'a [Rc<StepRecord>],
    exchange: Exchange,
    node: NodeId,
    peer: NodeId,
}

/// The delivery or the loss of a message.
struct MessageOutcome<'a> {
    step: u64,
    direction: Direction,
    message: &'a Transmission,
    loss: Option<LossReason>,
}

/// Explains what a node waits for. `records` are those of the last [`LOOK_BACK`] steps.
pub(crate) fn explain(
    world: &World<Cluster>,
    records: &[Rc<StepRecord>],
    node: NodeId,
    wait: Wait,
) -> Waiting {
    let mut needs = Vec::new();
    let mut steps = BTreeSet::new();
    if world.host(node).is_some_and(|host| host.paused) {
        let details = vec![format!("{} is paused.", world.display_name(node))];
        needs.push(Need { is_met: false, text: "A running process".to_owned(), details });
    }
    needs.extend(wait.requirements.iter().map(|it| need(world, records, node, it, &mut steps)));
    for other in wait.depends_on.iter().filter(|other| *other != node) {
        for mut it in requirements_behind(world, node, other) {
            it.label = format!("{}, at {}", it.label, world.display_name(other));
            needs.push(need(world, records, other, &it, &mut steps));
        }
    }
    Waiting { question: wait.question, needs, steps }
}

/// What a server needs before it can answer this node.
fn requirements_behind(world: &World<Cluster>, node: NodeId, server: NodeId) -> Vec<Requirement> {
    let system = world.config().system;
    if let Some(wait) = system.wait(world, server) {
        return wait.requirements;
    }
    // A read leaves nothing in the log to wait for, but a server that sits on it may lack a quorum.
    let is_under_way = |from, to| world.packets_on_link(from, to).next().is_some();
    let is_voting = !system.status(world, server).voters.is_empty();
    if !is_voting || is_under_way(node, server) || is_under_way(server, node) {
        return Vec::new();
    }
    Requirement::missing_quorum(world, server).into_iter().collect()
}

impl Inspector<'_> {
    /// What each of these candidates still lacked just before a past step. The steps ascend, so that
    /// they share their records.
    pub fn shortfalls(&self, candidates: &[(u64, NodeId)]) -> Vec<Option<Sentence>> {
        let mut recorded = StepRecords::default();
        let shortfall = |&(step, node): &(u64, NodeId)| {
            let previous = step.checked_sub(1)?;
            let replay = self.timeline.replay_before(previous).skip_to(previous)?;
            let world = replay.world();
            let wait = self.system.wait(world, node)?;
            let records = recorded.get(self.timeline, step.saturating_sub(LOOK_BACK)..=previous);
            wait.requirements.iter().find_map(|requirement| {
                let Need { is_met, text, details } =
                    need(world, &records, node, requirement, &mut BTreeSet::new());
                let verb = if requirement.need == 1 { " is missing" } else { "" };
                let details = details.join(" ");
                (!is_met).then(|| {
                    sentence!(world, "{} has not succeeded. {text}{verb}. {details}", node)
                })
            })
        };
        candidates.iter().map(shortfall).collect()
    }
}

/// Explains one requirement of a node, and adds the steps that it mentions to `steps`.
fn need(
    world: &World<Cluster>,
    records: &[Rc<StepRecord>],
    node: NodeId,
    requirement: &Requirement,
    steps: &mut BTreeSet<u64>,
) -> Need {
    let Requirement { label, from, have, need, exchange, obstacles, hint } = requirement;
    let count = have.intersection(*from).count().min(*need);
    let is_met = count == *need;
    let mut groups: Vec<(Obstacle, NodeSet)> = Vec::new();
    for peer in from.iter() {
        let with_peer = PeerExchange { world, records, exchange: *exchange, node, peer };
        if have.contains(peer) {
            let mut replies = with_peer.outcomes().filter(|it| it.direction == Direction::Reply);
            steps.extend(replies.find(|it| it.loss.is_none()).map(|it| it.step));
        } else if !is_met {
            let known = obstacles.iter().find(|(other, _)| *other == peer);
            let obstacle = with_peer.obstacle(known.map(|(_, text)| text.as_str()));
            let loss = with_peer.outcomes().next().filter(|it| it.loss.is_some());
            steps.extend(loss.map(|it| it.step));
            let is_shared = !matches!(obstacle, Obstacle::Text(_));
            match groups.iter_mut().find(|(other, _)| is_shared && *other == obstacle) {
                Some((_, peers)) => _ = peers.insert(peer),
                None => groups.push((obstacle, [peer].into_iter().collect())),
            }
        }
    }
    let sentences = groups.iter().map(|(obstacle, peers)| {
        obstacle.sentence(&world.config().roster.names(peers.iter()), *peers, *exchange)
    });
    let is_counted = 1 < *need || 0 < count;
    Need {
        is_met,
        text: if is_counted { format!("{label}: {count} of {need}") } else { label.clone() },
        details: sentences.chain(hint.clone().filter(|_| !is_met)).collect(),
    }
}

impl Obstacle {
    fn sentence(&self, names: &str, peers: NodeSet, exchange: Exchange) -> String {
        let is_one = peers.count() == 1;
        let (is, was) = if is_one { ("is", "was") } else { ("are", "were") };
        let subject = |direction: &Direction| {
            let (name, preposition) = match direction {
                Direction::Request => (exchange.request.0, "to"),
                Direction::Reply => (exchange.reply.0, "from"),
            };
            match name.strip_suffix('y') {
                _ if is_one || name.ends_with('s') => format!("The {name} {preposition} {names}"),
                Some(stem) => format!("The {stem}ies {preposition} {names}"),
                None => format!("The {name}s {preposition} {names}"),
            }
        };
        match self {
            Self::State(state) => format!("{names} {is} {state}."),
            Self::NoReply => {
                let has = if is_one { "has" } else { "have" };
                format!("{names} {has} not sent the {} yet.", exchange.reply.0)
            }
            Self::Text(text) => format!("{names} {text}."),
            Self::Pending(direction, state) => format!("{} {is} {state}.", subject(direction)),
            Self::Lost(direction, loss) => {
                format!("{} {was} {}.", subject(direction), loss_text(*loss))
            }
        }
    }
}

impl<'a> PeerExchange<'a> {
    /// The most persistent obstacle. `known` is the one that the system names.
    fn obstacle(&self, known: Option<&str>) -> Obstacle {
        let host = self.world.host(self.peer).expect("every node has a host");
        let is = |state: &str| Obstacle::State(state.to_owned());
        let (request, reply) = (self.exchange.request.0, self.exchange.reply.0);
        if !host.is_up() {
            return is(if host.boots == 0 { "not started" } else { "down" });
        }
        if host.paused {
            return is("paused");
        }
        let present = self.partition().or_else(|| known.map(|it| Obstacle::Text(it.to_owned())));
        if let Some(obstacle) = present.or_else(|| self.pending()) {
            return obstacle;
        }
        let has_request = !self.exchange.request.1.is_empty();
        match self.outcomes().next() {
            Some(MessageOutcome { direction, loss: Some(loss), .. }) => {
                Obstacle::Lost(direction, loss)
            }
            _ if host.syncing.is_some() => is("waiting for an fsync"),
            Some(MessageOutcome { direction: Direction::Request, .. }) => {
                Obstacle::Text(format!("has received the {request}, and has sent no {reply} since"))
            }
            Some(MessageOutcome { message, .. })
                if has_request || message.view.kind == PacketKind::Refused =>
            {
                Obstacle::Text(format!("last answered “{}”", message.view.label))
            }
            None if self.world.steps() <= LOOK_BACK => Obstacle::NoReply,
            // The awaited message may have been lost before another of its kind arrived, or before
            // the steps that were searched.
            Some(_) | None => Obstacle::Pending(Direction::Reply, "still missing"),
        }
    }

    fn partition(&self) -> Option<Obstacle> {
        let (faults, now) = (self.world.active_faults(), self.world.now());
        let has_request = !self.exchange.request.1.is_empty();
        let is_blocked = faults.blocks(self.peer, self.node, now)
            || has_request && faults.blocks(self.node, self.peer, now);
        if !is_blocked || self.peer == self.node {
            return None;
        }
        let cut = self.outcomes().next().filter(|it| it.loss == Some(LossReason::Cut));
        let state = format!("cut off from {} by the partition", self.world.display_name(self.node));
        Some(cut.map_or(Obstacle::State(state), |it| Obstacle::Lost(it.direction, LossReason::Cut)))
    }

    /// The reply, or else the request, if it is in flight or waits for an fsync.
    fn pending(&self) -> Option<Obstacle> {
        let faults = self.world.active_faults();
        let directions =
            [(Direction::Reply, self.peer, self.node), (Direction::Request, self.node, self.peer)];
        directions.into_iter().find_map(|(direction, from, to)| {
            let is_awaited = |from, to, kind| self.direction(from, to, kind) == Some(direction);
            let mut packets = self.world.packets_on_link(from, to);
            let packet = packets.find(|(id, it)| {
                is_awaited(id.from(), id.to(), self.world.config().system.message_kind(&it.message))
            });
            let is_slow = 1 < faults.slowdown(from, to) || faults.delay(from, to).is_some();
            let state = match packet.map(|(_, it)| it.state) {
                Some(PacketState::Held(_)) => "held",
                Some(_) if faults.clogs(from, to) => "held on a clogged link",
                Some(PacketState::Waiting) => "queued at the receiver",
                Some(PacketState::InFlight) if is_slow => "in flight on a slow link",
                Some(PacketState::InFlight) => "in flight",
                None => {
                    let mut held = self.world.host(from)?.pending_sends();
                    held.find(|(to, message, _)| {
                        is_awaited(from, *to, self.world.config().system.message_kind(message))
                    })?;
                    "waiting for an fsync"
                }
            };
            Some(Obstacle::Pending(direction, state))
        })
    }

    fn direction(&self, from: NodeId, to: NodeId, kind: &'static str) -> Option<Direction> {
        if (from, to) == (self.peer, self.node) && self.exchange.reply.1.contains(&kind) {
            return Some(Direction::Reply);
        }
        let is_request = (from, to) == (self.node, self.peer);
        (is_request && self.exchange.request.1.contains(&kind)).then_some(Direction::Request)
    }

    /// The deliveries and losses of requests and replies, latest first.
    fn outcomes(&self) -> impl Iterator<Item = MessageOutcome<'a>> {
        self.records.iter().rev().flat_map(move |record| {
            let lost = record.losses.iter().map(|(message, loss)| (message, Some(*loss)));
            let all = lost.chain(record.delivered().map(|message| (message, None)));
            all.filter_map(move |(message, loss)| {
                let direction =
                    self.direction(NodeId(message.from), NodeId(message.to), message.kind)?;
                Some(MessageOutcome { step: record.step, direction, message, loss })
            })
        })
    }
}
