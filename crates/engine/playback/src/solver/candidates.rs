//! The commands that the search tries in one state: the offers of the whiteboard with each choice of
//! hearers, the crashes and restarts, and the late messages.

use std::collections::{BTreeSet, VecDeque};

use protocol::{NodeId, NodeSet};
use run_format::verbs::{AllowedMoves, Verb};
use sim::{Choice, Fault, World};
use system_api::whiteboard::{
    self, Act, Detail, Hearers, Instance, Move, Offer, Options, Position,
};
use system_api::{Cluster, Config, command_text};

use super::State;
use crate::timeline::moves::NamedNodes;
use crate::views::whiteboard::example;

/// A command to try.
pub(super) enum Candidate {
    Move(Move),
    Fault(Fault),
}

impl Candidate {
    pub(super) fn text(&self, config: &Config) -> String {
        match self {
            Self::Move(made) => made.text(config),
            Self::Fault(fault) => command_text(config, &fault.clone().into()),
        }
    }

    /// Whether it stops a node, or where time passes cuts one off.
    pub(super) fn is_fault(&self, world: &World<Cluster>) -> bool {
        match self {
            Self::Move(made) => {
                world.config().system.spec().whiteboard.is_timed() && made.hearers != Hearers::All
            }
            Self::Fault(fault) => !fault.is_repair(),
        }
    }

    pub(super) fn named(&self, world: &World<Cluster>) -> NamedNodes {
        match self {
            Self::Move(made) => NamedNodes::of_move(world, made),
            Self::Fault(_) => NamedNodes::of_text(world, &self.text(world.config())),
        }
    }
}

/// What the moves to a state have done that its picture does not show.
#[derive(Clone, Copy, Default, Hash)]
pub(super) struct Tricks {
    has_held_back: bool,
    has_late: bool,
    has_copy: bool,
}

impl Tricks {
    pub(super) fn add(&mut self, candidate: &Candidate) {
        let Candidate::Move(made) = candidate else { return };
        self.has_held_back |= made.options != Options::default();
        self.has_late |= matches!(made.act, Act::Late { instance: Instance::Original, .. });
        self.has_copy |= matches!(made.act, Act::Late { instance: Instance::Copy, .. });
    }
}

/// Which of the moves of a state are tried. The rare ones come later, because there are far more.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Breadth {
    Usual,
    /// Late messages and held replies, unless the task lists them. Where time passes, also the moves
    /// that leave out a server.
    Rare,
}

/// What a task allows and asks for.
pub(super) struct Rules {
    pub(super) allowed: AllowedMoves,
    /// Whether [`Breadth::Rare`] has any moves.
    pub(super) has_rare_moves: bool,
    /// The values that its goal names.
    values: Vec<String>,
}

impl Rules {
    pub(super) fn new(world: &World<Cluster>, allowed: AllowedMoves, conditions: &[&str]) -> Self {
        let config = world.config();
        let mut values = Vec::new();
        for condition in conditions {
            // `a1 accepted x` names a value, but `s1 committed 2` and `r1 lacks i1` do not.
            if let [node, _, value] = condition.split(' ').collect::<Vec<_>>()[..]
                && config.roster.node(node).is_some()
                && config.roster.node(value).is_none()
                && value.starts_with(char::is_alphabetic)
                && !values.iter().any(|known| known == value)
            {
                values.push(value.to_owned());
            }
        }
        let is_timed = config.system.spec().whiteboard.is_timed();
        Self { has_rare_moves: is_timed || allowed == AllowedMoves::default(), allowed, values }
    }

    /// Whether late messages, or moves with this ending, are tried.
    fn tries(&self, verb: &Verb, breadth: Breadth) -> bool {
        match breadth {
            Breadth::Usual => self.allowed.lists(verb),
            Breadth::Rare => {
                matches!(verb, Verb::Late | Verb::WithoutReplies)
                    && self.allowed == AllowedMoves::default()
            }
        }
    }
}

/// Lists the commands of one state. It plans the offers of a node only when their turn has come.
pub(super) struct Candidates {
    breadth: Breadth,
    /// The nodes whose offers are yet to be listed. `None` stands for the whole cluster.
    nodes: VecDeque<Option<NodeId>>,
    listed: VecDeque<Candidate>,
    /// The requests that servers have offered. They are the same moves when a client offers them.
    requests: Vec<Verb>,
}

impl Candidates {
    pub(super) fn new(state: &State, breadth: Breadth) -> Self {
        let nodes = state.run.world().hosts().map(|(node, _)| node);
        let nodes = nodes.filter(|node| state.classes.is_first(*node)).map(Some).chain([None]);
        Self { breadth, nodes: nodes.collect(), listed: VecDeque::new(), requests: Vec::new() }
    }

    pub(super) fn next(&mut self, state: &State, rules: &Rules) -> Option<Candidate> {
        while self.listed.is_empty() {
            let node = self.nodes.pop_front()?;
            self.list_offers(state, rules, node);
            if node.is_none() {
                self.list_late_messages(state.run.world(), rules);
                self.list_faults(state, rules);
            }
        }
        self.listed.pop_front()
    }

    fn list_offers(&mut self, state: &State, rules: &Rules, node: Option<NodeId>) {
        let position = Position::of(&state.run);
        let is_client = node.is_some_and(|node| position.world.config().roster.is_client(node));
        let own_value = example(position.world, state.next_example);
        for (index, value) in rules.values.iter().chain([&own_value]).enumerate() {
            for offer in whiteboard::offers(position, node, value, &rules.allowed, Detail::Steps) {
                let has_value = offer.command.contains('{');
                let is_repeat = has_value && is_client && self.requests.contains(&offer.act.verb());
                if has_value && !is_client {
                    self.requests.push(offer.act.verb());
                }
                if !is_repeat && (has_value || index == 0) {
                    self.list_variants(state, rules, &offer);
                }
            }
        }
    }

    fn list_variants(&mut self, state: &State, rules: &Rules, offer: &Offer) {
        let mut acts = vec![offer.act.clone()];
        if let Act::Send { sender, .. } = offer.act {
            let part = |index| Act::Send { sender, kind: None, up_to: Some(index) };
            acts.extend((1..offer.entries.unwrap_or(0)).map(part));
        }
        let plain = Options::default();
        let mut variants: Vec<(NodeSet, Options)> = Vec::new();
        let usual = hearers(state, offer, Breadth::Usual);
        match self.breadth {
            Breadth::Usual => variants.extend(usual.iter().map(|nodes| (*nodes, plain))),
            Breadth::Rare => {
                let rare = hearers(state, offer, Breadth::Rare);
                variants.extend(rare.into_iter().map(|nodes| (nodes, plain)));
            }
        }
        for (verb, options) in [
            (Verb::WithoutReplies, Options { holds_replies: true, ..plain }),
            (Verb::BeforeFsync, Options { holds_disks: true, ..plain }),
        ] {
            if rules.tries(&verb, self.breadth) && !offer.act.is_wait() {
                let heard = usual.iter().filter(|nodes| !nodes.is_empty());
                variants.extend(heard.map(|nodes| (*nodes, options)));
            }
        }
        for (nodes, options) in variants {
            let hearers = if nodes == offer.audience { Hearers::All } else { Hearers::Only(nodes) };
            let moves = acts.iter().map(|act| Move { act: act.clone(), hearers, options });
            self.listed.extend(moves.map(Candidate::Move));
        }
    }

    fn list_late_messages(&mut self, world: &World<Cluster>, rules: &Rules) {
        let has_originals = rules.tries(&Verb::Late, self.breadth);
        let has_copies = rules.tries(&Verb::Copy, self.breadth);
        if !has_originals && !has_copies {
            return;
        }
        let mut contents = BTreeSet::new();
        let is_timed = world.config().system.spec().whiteboard.is_timed();
        for (id, _) in world.packets() {
            // Where time passes, the routine traffic goes its way in every move.
            if is_timed && whiteboard::phase_of(world, id).is_none() {
                continue;
            }
            // Of equal messages on one link, any is as good as another.
            if world.process(id.to()).is_none()
                || world.check(&Choice::Deliver(id)).is_err()
                || !contents.insert(world.fingerprint_of_message(id))
            {
                continue;
            }
            let late = |instance| Candidate::Move(Move::new(Act::Late { id, instance }));
            if has_originals {
                self.listed.push_back(late(Instance::Original));
            }
            if has_copies && !world.is_stream(id.from(), id.to()) {
                self.listed.push_back(late(Instance::Copy));
            }
        }
    }

    fn list_faults(&mut self, state: &State, rules: &Rules) {
        if self.breadth == Breadth::Rare {
            return;
        }
        let world = state.run.world();
        let is_timed = world.config().system.spec().whiteboard.is_timed();
        for (node, host) in world.hosts().filter(|(node, _)| state.classes.is_first(*node)) {
            // Without a clock, a client that is down only does nothing.
            if !is_timed && world.config().roster.is_client(node) {
                continue;
            }
            let crash = ("crash", Fault::Crash(node));
            let faults = if !host.is_up() {
                vec![("restart", Fault::Restart(node))]
            } else if host.paused {
                vec![("resume", Fault::Resume(node))]
            } else if is_timed {
                vec![crash, ("pause", Fault::Pause(node))]
            } else if host.syncing.is_some() {
                vec![crash, ("power", Fault::PowerLoss(node))]
            } else {
                vec![crash]
            };
            let allowed =
                faults.into_iter().filter(|(word, _)| rules.allowed.allows(&Verb::new(word)));
            self.listed.extend(allowed.map(|(_, fault)| Candidate::Fault(fault)));
        }
    }
}

/// The choices of hearers for an offer, the largest first.
fn hearers(state: &State, offer: &Offer, breadth: Breadth) -> Vec<NodeSet> {
    let config = state.run.world().config();
    let audience = offer.audience.without(offer.left_out);
    let clients = audience.intersection(config.roster.clients().collect());
    match (config.system.spec().whiteboard.is_timed(), breadth) {
        (false, Breadth::Usual) => state.classes.subsets(audience),
        (false, Breadth::Rare) => Vec::new(),
        // The servers agree by themselves, so one client is left out at a time, or all nodes are.
        (true, Breadth::Usual) => {
            let without =
                clients.iter().map(|client| audience.without([client].into_iter().collect()));
            [audience].into_iter().chain(without).chain([NodeSet::default()]).collect()
        }
        (true, Breadth::Rare) => {
            let subsets = state.classes.subsets(audience.without(clients));
            subsets.into_iter().skip(1).map(|servers| servers.union(clients)).collect()
        }
    }
}
