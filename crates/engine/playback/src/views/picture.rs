//! The scene of a run at one time: its nodes, links and messages.

use protocol::{Micros, NodeId, NodeSet};
use run_format::ClockMode;
use scene::{Actor, Group, Lifecycle, Link, LinkState, Panel, Scene, Shape, Standing, TimerArc};
use sim::{ActiveFaults, World};
use system_api::{Cluster, Role, Status, SystemRef};
use verify::Run;

use super::{bottleneck, spares};

/// A run at the time of a picture.
pub(crate) struct Picture<'a> {
    pub(super) run: &'a Run<Cluster>,
    pub(super) world: &'a World<Cluster>,
    pub(super) system: SystemRef,
    pub(super) at: Micros,
    pub(super) clock: ClockMode,
}

impl<'a> Picture<'a> {
    pub(crate) fn new(run: &'a Run<Cluster>, at: Micros, clock: ClockMode) -> Self {
        let clock = if run.world().active_faults().is_clock_stopped {
            ClockMode::Stopped
        } else if run.world().has_gone_live() {
            ClockMode::Running
        } else {
            clock
        };
        Self { run, world: run.world(), system: run.world().config().system, at, clock }
    }

    /// The scene with these panels and without these servers. It has no spotlight.
    pub(crate) fn scene(&self, panels: Vec<Panel>, spares: NodeSet) -> Scene {
        let world = self.world;
        let (packets, backlogs) = self.traffic();
        let bug = world.config().settings.bug();
        let mut scene = Scene {
            at_us: self.at.0,
            actors: world.hosts().map(|(node, _)| self.actor(node)).collect(),
            packets,
            backlogs,
            dropped: self.dropped(),
            links: self.links(),
            sets: self.system.sets(world, self.run.observed()),
            epoch_name: self.system.spec().texts.epoch_name,
            roles: self.system.spec().texts.roles,
            notice: bug.map_or(String::new(), |bug| format!("Injected bug: {}", bug.label)),
            panels,
            tiers: world.config().roster.tiers(),
            channels: self.channels().map(|(a, b)| (a.0, b.0)).collect(),
            ..Scene::default()
        };
        // This comes first, so that the spares are on no side of a partition.
        spares::remove(&mut scene, spares);
        self.with_network(scene)
    }

    fn actor(&self, node: NodeId) -> Actor {
        let world = self.world;
        let host = world.host(node).expect("every node has a host");
        let mut view = self.system.node_view(world, self.run.observed(), node);
        let waits_for_disk = bottleneck::waits_for_disk(&view, world, node);
        bottleneck::show(&mut view, world, node);
        let timers = host.timers.iter().filter_map(|armed| {
            let name = armed.timer.name().to_owned();
            let arc = TimerArc {
                name,
                armed_us: armed.set_at.0,
                due_us: armed.due.0,
                full_us: armed.longest.0,
            };
            (armed.timer.shows_countdown() && !world.is_whiteboard()).then_some(arc)
        });
        let status = self.system.status(world, node);
        let epoch = status.epoch.map(|epoch| epoch.to_string());
        let is_client = world.config().roster.is_client(node);
        let name = world.name(node);
        let names = world.config().roster.display_names();
        Actor {
            id: node.0,
            display_name: names.get(&name).unwrap_or_default().to_owned(),
            name,
            group: if is_client { Group::Client } else { Group::Server },
            shape: match (is_client, view.is_storage) {
                (_, true) => Shape::Storage,
                (true, false) => Shape::Client,
                (false, false) => Shape::Server,
            },
            standing: view.standing.unwrap_or_else(|| self.standing(&status)),
            is_byzantine: status.is_byzantine,
            waits_for_disk,
            role: view.role,
            role_noun: view.role_noun,
            mark: view.mark.or_else(|| epoch.clone()).unwrap_or_default(),
            value: view.value,
            tone: view.tone.unwrap_or(status.tone()),
            lifecycle: lifecycle(host),
            caption: view.caption,
            timers: timers.collect(),
            votes: view.votes,
            state: view.state,
            tally: view.tally,
            in_quorum: view.in_quorum,
            is_counted: false,
            is_leader: status.role == Role::Leader,
            epoch,
            headline: view.headline,
            thing: view.thing,
            alert: view.alert,
            gauge: view.gauge,
            entries: view.entries,
            used_links: view.used_links,
            is_hidden: false,
        }
    }

    /// The true standing of a node. A leader is deposed once a later epoch has a leader, or has so
    /// many nodes that the rest are no quorum.
    fn standing(&self, own: &Status) -> Standing {
        // One that is only elected has yet to get its epoch.
        if own.role != Role::Leader {
            return own.standing();
        }
        let mut followers = NodeSet::default();
        for (node, _) in self.world.hosts() {
            let other = self.system.status(self.world, node);
            if other.epoch <= own.epoch {
                followers.insert(node);
            } else if other.role == Role::Leader {
                return Standing::Deposed;
            }
        }
        if own.is_quorum(followers) { Standing::Leader } else { Standing::Deposed }
    }

    /// The pairs of nodes that exchange messages, the lower id first.
    fn channels(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        let config = self.world.config();
        let nodes = config.roster.count();
        let pairs =
            (0..nodes).flat_map(move |a| (a + 1..nodes).map(move |b| (NodeId(a), NodeId(b))));
        pairs.filter(|(a, b)| self.system.has_link(config, *a, *b))
    }

    /// The links that have a fault.
    fn links(&self) -> Vec<Link> {
        let world = self.world;
        self.channels().filter_map(|(a, b)| link(world.active_faults(), self.at, a, b)).collect()
    }
}

pub(super) fn lifecycle<P: protocol::Process>(host: &sim::Host<P>) -> Lifecycle {
    match (host.is_up() || host.boots == 0, host.paused) {
        (false, _) if host.lost_disk.is_some() => Lifecycle::Wiped,
        (false, _) => Lifecycle::Crashed,
        (true, true) => Lifecycle::Paused,
        (true, false) => Lifecycle::Up,
    }
}

fn link(faults: &ActiveFaults, now: Micros, a: NodeId, b: NodeId) -> Option<Link> {
    let is_slow = || 1 < faults.slowdown(a, b) || faults.delay(a, b).is_some();
    let (from, to, state) = match (faults.blocks(a, b, now), faults.blocks(b, a, now)) {
        (true, true) => (a, b, LinkState::Cut),
        (true, false) => (a, b, LinkState::CutOneWay),
        (false, true) => (b, a, LinkState::CutOneWay),
        (false, false) if is_slow() || faults.clogs(a, b) => (a, b, LinkState::Slow),
        (false, false) => return None,
    };
    Some(Link { from: from.0, to: to.0, state })
}
