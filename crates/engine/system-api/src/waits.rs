//! What a node waits for, as its system describes it. Playback adds what became of each missing
//! message.

use protocol::{NodeId, NodeSet};
use sim::World;

use super::diagnosis::contacts;
use super::roles::{leaders, with_role};
use crate::{Cluster, Role};

/// What a node waits for.
#[derive(Clone, Debug)]
pub struct Wait {
    /// The question that it answers: `Why is s2 not prepared?`.
    pub question: String,
    /// The conditions for its progress.
    pub requirements: Vec<Requirement>,
    /// The nodes whose own waits may explain this one.
    pub depends_on: NodeSet,
}

/// Messages that a node needs from some number of others.
#[derive(Clone, Debug)]
pub struct Requirement {
    /// What is counted: `Votes in term 3`.
    pub label: String,
    /// The nodes that can provide it.
    pub from: NodeSet,
    /// Those that have done so.
    pub have: NodeSet,
    /// How many must.
    pub need: u64,
    /// The messages involved.
    pub exchange: Exchange,
    /// Obstacles that only the system knows, as the rest of a sentence about a node.
    pub obstacles: Vec<(NodeId, String)>,
    /// A sentence to add while the requirement is not met.
    pub hint: Option<String>,
}

/// A request and its reply: the name of each in a sentence, and its kinds.
#[derive(Clone, Copy, Debug)]
pub struct Exchange {
    /// What the waiting node sends.
    pub request: (&'static str, &'static [&'static str]),
    /// What it waits for.
    pub reply: (&'static str, &'static [&'static str]),
}

impl Exchange {
    /// A message that is sent without a request.
    pub const fn unsolicited(name: &'static str, kinds: &'static [&'static str]) -> Self {
        Self { request: ("request", &[]), reply: (name, kinds) }
    }
}

impl Requirement {
    /// Replies from a quorum, given as its voters and its size.
    pub fn quorum(
        label: String,
        quorum: (NodeSet, u64),
        have: NodeSet,
        exchange: Exchange,
    ) -> Self {
        let (from, need) = quorum;
        Self { label, from, have, need, exchange, obstacles: Vec::new(), hint: None }
    }

    /// One reply from any of these nodes.
    pub fn any(label: &str, from: impl IntoIterator<Item = NodeId>, exchange: Exchange) -> Self {
        let quorum = (from.into_iter().collect(), 1);
        Self::quorum(label.to_owned(), quorum, NodeSet::default(), exchange)
    }

    /// The voters that `goal` needs, if none of those that a node reaches can gather them. No
    /// timeout removes that obstacle. `noun` names the voters: `Sentinels`.
    pub fn out_of_reach(
        world: &World<Cluster>,
        node: NodeId,
        quorum: (NodeSet, u64),
        [goal, noun]: [&str; 2],
    ) -> Option<Self> {
        let (voters, size) = quorum;
        let reach = |voter: NodeId| contacts(world, voter).intersection(voters);
        let best =
            reach(node).iter().max_by_key(|voter| (reach(*voter).count(), *voter == node))?;
        if size <= reach(best).count() {
            return None;
        }
        let (total, name) = (voters.count(), world.display_name(best));
        let hint = format!(
            "{goal} needs {size} of the {total} {noun}. Waiting does not help while fewer are in reach."
        );
        let label = format!("Enough {noun} in reach");
        let voters = Self::quorum(label, quorum, reach(best), Exchange::unsolicited("vote", &[]));
        let voters = voters.with_obstacles(&|_| Some(format!("is cut off from {name}")));
        Some(Self { hint: Some(hint), ..voters })
    }

    /// The same for the servers that elect a leader.
    pub fn missing_quorum(world: &World<Cluster>, node: NodeId) -> Option<Self> {
        let system = world.config().system;
        // With flexible quorums, a leader needs fewer servers than an election.
        let is_followed = |leader| system.status(world, leader).is_quorum(contacts(world, leader));
        if leaders(world).intersection(contacts(world, node)).iter().any(is_followed) {
            return None;
        }
        let mut quorums = system.effective_quorums(world).into_iter();
        quorums.find_map(|quorum| Self::out_of_reach(world, node, quorum, ["A leader", "voters"]))
    }

    /// Adds the obstacle of each node that has one.
    #[must_use]
    pub fn with_obstacles(mut self, obstacle: &dyn Fn(NodeId) -> Option<String>) -> Self {
        self.obstacles.extend(self.from.iter().filter_map(|node| Some((node, obstacle(node)?))));
        self
    }
}

impl Wait {
    /// A wait with one requirement.
    pub fn new(question: String, requirement: Requirement) -> Self {
        Self { question, requirements: vec![requirement], depends_on: NodeSet::default() }
    }

    /// Adds the quorum that this node cannot reach, if any. No other node's wait says more.
    #[must_use]
    pub fn with_missing_quorum(mut self, world: &World<Cluster>, node: NodeId) -> Self {
        if let Some(quorum) = Requirement::missing_quorum(world, node) {
            self.requirements.push(quorum);
            self.depends_on = NodeSet::default();
        }
        self
    }

    /// A wait for one message from a server, which may in turn depend on its leader.
    pub fn on(
        world: &World<Cluster>,
        question: String,
        server: NodeId,
        exchange: Exchange,
    ) -> Self {
        let label = format!("The {} from {}", exchange.reply.0, world.display_name(server));
        let status = |node| world.config().system.status(world, node);
        let mut depends_on: NodeSet = [server].into_iter().collect();
        // Only a running follower waits for a leader, and never for that of another epoch.
        let is_running = world.host(server).is_some_and(|host| host.is_up() && !host.paused);
        if is_running && status(server).role != Role::Leader {
            let is_followed = |leader: &NodeId| status(*leader).epoch == status(server).epoch;
            depends_on = depends_on.union(leaders(world).iter().filter(is_followed).collect());
        }
        Self { depends_on, ..Self::new(question, Requirement::any(&label, [server], exchange)) }
    }

    /// A client's wait for the reply to its request.
    pub fn reply(
        world: &World<Cluster>,
        client: NodeId,
        server: NodeId,
        exchange: Exchange,
    ) -> Self {
        Self::on(
            world,
            format!("Why has {} no reply?", world.display_name(client)),
            server,
            exchange,
        )
    }

    /// A follower's wait for a leader. None if the one that it follows still leads.
    pub fn leader(
        world: &World<Cluster>,
        node: NodeId,
        followed: Option<NodeId>,
        exchange: Exchange,
    ) -> Option<Self> {
        let leaders = leaders(world);
        if followed.is_some_and(|it| leaders.contains(it)) {
            return None;
        }
        let requirement = Requirement {
            hint: leaders.is_empty().then(|| "No running server is the leader.".to_owned()),
            ..Requirement::any("A message from a leader", leaders.iter().chain(followed), exchange)
        };
        let is_deposed = |it| (!leaders.contains(it)).then(|| "no longer leads".to_owned());
        let question = format!("Why has {} no leader?", world.display_name(node));
        let depends_on = with_role(world, |role| role == Role::Candidate).take(1).collect();
        let wait = Self::new(question, requirement.with_obstacles(&is_deposed));
        Some(Self { depends_on, ..wait }.with_missing_quorum(world, node))
    }
}
