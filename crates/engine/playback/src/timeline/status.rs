//! Chooses the status of a run: what is wrong or awaited, who leads, and what the data is.
//!
//! Invariant: apart from a violation, it reads only the present.

mod cuts;

use protocol::{NodeId, NodeSet};
use sim::{Sentence, World, sentence};
use system_api::Cluster;
use view_model::{
    Health, Lane, LaneValue, Lanes, ResourceKind, RunStatus, StatusClaim, Topic, rounded_duration,
};

use self::cuts::Cuts;
use crate::observe::request::Request;
use crate::timeline::Timeline;

const SENTENCES_MAX: usize = 2;
const ALL_UP: &str = "all servers are up";

type Part = (StatusClaim, Sentence);

/// The run at its playhead.
struct Present<'a> {
    timeline: &'a Timeline,
    world: &'a World<Cluster>,
    lanes: Lanes,
    /// The servers in the picture.
    servers: NodeSet,
}

/// `request` is the user's, if it has no reply yet.
pub(crate) fn status(timeline: &Timeline, spares: NodeSet, request: Option<&Request>) -> RunStatus {
    let run = &timeline.playhead().run;
    let world = run.world();
    let config = world.config();
    let present = Present::new(timeline, timeline.lanes(), spares);
    // With traffic, the data changes faster than anybody can read.
    let has_traffic = config
        .system
        .spec()
        .playground
        .is_some_and(|playground| playground.has_traffic(&config.settings));
    let data = if has_traffic { None } else { config.system.copies(world, run.observed()) };
    let has_value = data.as_ref().is_some_and(|(copies, _)| !copies.value.is_empty());
    // A write on too few servers already says why its client waits.
    let request = request.filter(|_| data.as_ref().is_none_or(|(copies, _)| !copies.is_pending));
    let data = data.map(|(copies, clause)| (StatusClaim::Data(copies), clause));

    let service = present.service();
    let has_service = service.is_some();
    let has_conflict = matches!(service, Some((StatusClaim::Lane(_, LaneValue::Conflict(_)), _)));
    let diagnosis = config.system.diagnosis(world);
    let obstacle =
        diagnosis.clone().map(Sentence::from).or_else(|| config.system.impairment(world));
    let servers = present.servers(diagnosis.as_deref(), obstacle.as_ref());
    let trouble = obstacle
        .map(|clause| (StatusClaim::Diagnosis, clause))
        .or_else(|| present.lingering())
        .or_else(|| {
            request.map(|request| (StatusClaim::Waits(request.client), request.wait_clause(world)))
        });

    // Two holders are the violation itself.
    let mut parts: Vec<Part> = if has_conflict {
        [service, trouble].into_iter().flatten().collect()
    } else {
        [present.violation(), trouble, service].into_iter().flatten().collect()
    };
    if servers.as_ref().is_some_and(|(claim, _)| is_about_fault(claim)) {
        // Nothing else says which nodes are missing, so that always has room.
        parts.truncate(SENTENCES_MAX - 1);
        parts.extend(servers.into_iter().chain(data));
    } else if has_service && has_value {
        // Behind a service, healthy servers matter less than its data.
        parts.extend(data.into_iter().chain(servers));
    } else {
        parts.extend(servers.into_iter().chain(data));
    }
    parts.truncate(SENTENCES_MAX);
    if parts.is_empty() {
        let nobody = NodeSet::default();
        let claim = StatusClaim::Servers {
            leader: None,
            stale: nobody,
            down: nobody,
            cut_off: nobody,
            cut_links: 0,
        };
        parts.push((claim, ALL_UP.into()));
    }
    RunStatus(parts)
}

/// One sentence of the status, to stand beside an event: who leads, or else what the clients have.
/// It has no diagnosis and no violation, which could give away the answer to a question.
pub(crate) fn brief(timeline: &Timeline, spares: NodeSet) -> Sentence {
    let present = Present::new(timeline, timeline.recent_lanes(), spares);
    let has_election = present.world.config().election().is_some();
    let service = if has_election { None } else { present.service() };
    let part = service.or_else(|| present.servers(None, None));
    part.map_or_else(|| ALL_UP.into(), |(_, clause)| clause).finished()
}

impl<'a> Present<'a> {
    fn new(timeline: &'a Timeline, lanes: Lanes, spares: NodeSet) -> Self {
        let world = timeline.playhead().world();
        let servers = world.config().roster.servers().collect::<NodeSet>().without(spares);
        Self { timeline, world, lanes, servers }
    }

    fn is_down(&self, node: NodeId) -> bool {
        self.world.host(node).is_some_and(|host| !host.is_up() && host.boots > 0)
    }

    fn value(&self, topic: &Topic) -> &LaneValue {
        self.lanes.get(topic).map_or(&LaneValue::Idle, |lane| &lane.last().value)
    }

    /// An expected violation is the result of one experiment, and must not hide that of the next.
    fn violation(&self) -> Option<Part> {
        let last_action = self.lanes.injections.last().map_or(0, |action| action.step);
        let violation = self.timeline.current_violation()?;
        if violation.is_expected() && violation.step < last_action {
            return None;
        }
        // The evidence describes that moment, which is over.
        let time = rounded_duration(violation.at.0);
        let clause = sentence!(self.world, "at {time}: {}", violation.message);
        Some((StatusClaim::Violation(violation.step), clause))
    }

    fn lingering(&self) -> Option<Part> {
        let (kind, sessions) = self.lanes.sessions()?;
        let client = sessions.last().value.nodes().iter().find(|client| self.is_down(*client))?;
        let noun = kind.noun();
        Some((
            StatusClaim::Lingers(client),
            sentence!(self.world, "{} is down, but its {noun} stays until it expires", client),
        ))
    }

    /// The lock, election, list or value that the clients are here for. The worst of them is told.
    fn service(&self) -> Option<Part> {
        let is_told = |lane: &&Lane| {
            if let Topic::Holder(resource) = &lane.topic {
                // Without a log, a free lock is all that there is to tell.
                let is_all = resource.kind == ResourceKind::Lock
                    && self.world.config().system.spec().log.is_none();
                let has_lost_candidates =
                    resource.kind == ResourceKind::Election && 1 < lane.intervals.len();
                return is_all || has_lost_candidates || lane.last().value != LaneValue::Idle;
            }
            matches!(lane.topic, Topic::List(_) | Topic::Chosen)
                && lane.last().value != LaneValue::Idle
        };
        let health = |lane: &&Lane| lane.topic.health(&lane.last().value);
        let lane = self.lanes.lanes.iter().rev().filter(is_told).max_by_key(health)?;
        let clause = if matches!(lane.topic, Topic::List(_)) && health(&lane) == Health::Normal {
            "the list of every caller is right".into()
        } else {
            self.lanes.present(lane)
        };
        Some((StatusClaim::Lane(lane.topic.clone(), lane.last().value.clone()), clause))
    }

    /// Who leads the servers, and which of them are missing. A diagnosis has told already why
    /// nobody leads, and `told` is the sentence that comes before this one.
    fn servers(&self, diagnosis: Option<&str>, told: Option<&Sentence>) -> Option<Part> {
        let world = self.world;
        let those = |test: &dyn Fn(NodeId) -> bool| {
            self.servers.iter().filter(|node| test(*node)).collect::<NodeSet>()
        };
        let leader = self.value(&Topic::Leader).nodes().first();
        let stale = self.value(&Topic::StaleLeaders).nodes();
        let down = those(&|node| self.is_down(node));
        let paused = those(&|node| world.host(node).is_some_and(|host| host.paused));
        let byzantine = those(&|node| world.config().system.status(world, node).is_byzantine);
        let Cuts { cut_off, links } = Cuts::of(world, self.servers);

        let mut clauses = Vec::new();
        if let Some(lane) = self.lanes.get(&Topic::Leader)
            && (leader.is_some() || diagnosis.is_none())
        {
            clauses.push(self.leader_clause(lane));
        }
        for (nodes, verbs) in [
            (stale, ["still believes that it leads", "still believe that they lead"]),
            (down, ["is down", "are down"]),
            (paused, ["is paused", "are paused"]),
            (byzantine, ["is Byzantine", "are Byzantine"]),
            (cut_off, ["is cut off", "are cut off"]),
        ] {
            if !nodes.is_empty() {
                clauses.push(self.lanes.subject_and_verb(nodes, verbs));
            }
        }
        match links[..] {
            [] => {}
            [(one, other)] => {
                clauses.push(sentence!(world, "the link between {} and {} is cut", one, other));
            }
            _ => clauses.push(format!("{} links are cut", links.len()).into()),
        }

        clauses.retain(|clause| told.is_none_or(|told| !told.contains(clause.as_str())));
        let mut clause = clauses.pop()?;
        if !clauses.is_empty() {
            clause = sentence!(world, "{}, and {}", Sentence::join(clauses, ", "), clause);
        }
        let cut_links = links.len();
        Some((StatusClaim::Servers { leader, stale, down, cut_off, cut_links }, clause))
    }

    fn leader_clause(&self, lane: &Lane) -> Sentence {
        let system = self.world.config().system;
        // Beside a lock or an election of the clients, "leads" would be ambiguous.
        let is_main = self.lanes.main().is_some_and(|main| main.topic == Topic::Leader);
        if is_main
            && let LaneValue::Leader { node, .. } = lane.last().value
            && let Some(epoch) = system.status(self.world, node).epoch
        {
            let noun = system.spec().texts.epoch_name.to_lowercase();
            return sentence!(self.world, "{} leads {noun} {epoch}", node);
        }
        let noun = self.lanes.leader_noun();
        let value = &lane.last().value;
        let Some(leader) = value.nodes().first() else {
            return format!("there is no working {noun}").into();
        };
        let stuck =
            if matches!(value, LaneValue::Stuck { .. }) { " but commits nothing" } else { "" };
        sentence!(self.world, "{} is the {noun}{stuck}", leader)
    }
}

/// Whether this claim says that a server is missing, or that two of them lead.
fn is_about_fault(claim: &StatusClaim) -> bool {
    let StatusClaim::Servers { stale, down, cut_off, cut_links, .. } = claim else { return false };
    !stale.union(*down).union(*cut_off).is_empty() || 0 < *cut_links
}
