//! The cluster as the page sees it.

use lab::kit::Roster;
use lab::{
    Epoch, Fact, FactGroup, Flaw, MarkKind, MenuGroup, MessageView, Narration, NodeView, NoteText,
    RequestEvent, SettingForm, Status, SystemView, Texts,
};
use protocol::{Micros, NodeId};
use raft::Role;
use scene::{Panel, Window};
use sim::{Choice, World};

use crate::config::ClusterConfig;
use crate::system::{Cluster, leader, servers};
use crate::{depict, facts, kinds, message_view, notes, offers, panels, quorum, script, status};

const TEXTS: Texts = Texts {
    epoch_name: "term",
    roles: Texts::LEADER_ROLES,
    depends_on_wall_clock: false,
    wall_clock: "This has no effect: Raft never reads the wall clock, and its timers \
         measure only elapsed time (Raft §5.2, §5.6)",
    slow_disk: "Heartbeats do not wait for fsync, and a commit needs only the disks \
         of a majority (Raft thesis §10.2.1)",
    assumptions: &[Texts::STABLE_STORAGE, "No server is forced into a new cluster"],
    counters: &[],
};

impl SystemView for Cluster {
    fn texts(_: &ClusterConfig) -> &'static Texts {
        &TEXTS
    }

    fn flaw(config: &ClusterConfig) -> Option<&'static Flaw> {
        config.flaw()
    }

    fn form(config: &ClusterConfig) -> Vec<SettingForm> {
        config.settings.form()
    }

    fn roster(config: &ClusterConfig) -> &Roster {
        &config.roster
    }

    fn talks(config: &ClusterConfig, low: NodeId, _: NodeId) -> bool {
        !config.roster.is_client(low)
    }

    fn status(world: &World<Self>, node: NodeId) -> Status {
        status::of(world, node)
    }

    fn words(world: &World<Self>, choice: &Choice<Self::Node>) -> String {
        script::words(world, choice)
    }

    fn node_view(world: &World<Self>, _: &Self::ObservedState, node: NodeId) -> NodeView {
        depict::node_view(world, node)
    }

    fn message_view(message: &kv::Message) -> MessageView {
        message_view::of(message)
    }

    fn timer(timer: kv::Timer) -> &'static str {
        lab::kit::timer_name(&script::TIMERS, timer)
    }

    fn is_dial(timer: kv::Timer) -> bool {
        match timer {
            kv::Timer::Raft(
                raft::Timer::Election | raft::Timer::Quorum | raft::Timer::Transfer,
            )
            | kv::Timer::Client(kv::ClientTimer::Timeout) => true,
            kv::Timer::Raft(raft::Timer::Heartbeat)
            | kv::Timer::Client(kv::ClientTimer::Think | kv::ClientTimer::Backoff) => false,
        }
    }

    fn panels(world: &World<Self>, seen: &Self::ObservedState, window: Window) -> Vec<Panel> {
        panels::all(world, seen, window.log_first)
    }

    fn mark(note: &kv::Note) -> Option<MarkKind> {
        notes::mark(note)
    }

    fn committed(world: &World<Self>) -> Option<u64> {
        servers(world).map(|(_, server)| server.raft().commit().0).max()
    }

    fn election_timeout(config: &ClusterConfig) -> Option<Micros> {
        Some(config.store.raft.election.min)
    }

    /// etcd is the key-value store on Raft that most people operate.
    fn metrics_prefix(_: &ClusterConfig) -> &'static str {
        "etcd"
    }

    fn request(output: &kv::Output) -> Option<(u64, RequestEvent)> {
        match output {
            kv::Output::Applied { .. } => None,
            kv::Output::Invoked(request) => Some((request.serial.0.into(), RequestEvent::Asked)),
            kv::Output::Answered { serial, .. } => Some((serial.0.into(), RequestEvent::Answered)),
            kv::Output::Failed { serial } => Some((serial.0.into(), RequestEvent::Refused)),
            kv::Output::Unknown { serial } => Some((serial.0.into(), RequestEvent::Unknown)),
        }
    }

    fn elects_leader(_: &ClusterConfig, note: &kv::Note) -> bool {
        matches!(note, kv::Note::Raft(raft::Note::Won { .. }))
    }

    fn say(world: &World<Self>, node: NodeId, note: &kv::Note) -> NoteText {
        notes::say(world.config(), node, note)
    }

    fn narrate(world: &World<Self>) -> Narration {
        let all = u64::from(world.config().servers);
        let narration = |headline: String, detail: &str, rule: &str| Narration {
            headline,
            detail: detail.to_owned(),
            rule: rule.to_owned(),
        };
        if world.hosts().all(|(_, host)| host.boots == 0) {
            return narration(
                format!(
                    "{all} {} about to start.",
                    if all == 1 { "server is" } else { "servers are" }
                ),
                "",
                "Raft §5.2",
            );
        }
        if let Some(headline) = quorum::too_few(world) {
            return narration(
                headline,
                "The cluster can neither elect a leader nor commit.",
                "Raft §5.2, §5.3",
            );
        }
        if let Some((node, server)) = leader(world) {
            let (name, raft) = (world.name(node), server.raft());
            let commit = raft.commit().0;
            let open = raft.log().len().saturating_sub(commit);
            let pending = match open {
                0 => String::new(),
                1 => " and 1 entry pending".to_owned(),
                _ => format!(" and {open} entries pending"),
            };
            let term = raft.term().0;
            let headline =
                format!("{name} leads term {term}, with commit index {commit}{pending}.");
            return narration(headline, "", "Raft §5.3");
        }
        let names = |is: fn(&Role) -> bool| {
            let these = servers(world).filter(|(_, server)| is(server.raft().role()));
            these.map(|(node, _)| world.name(node)).collect::<Vec<String>>()
        };
        let candidates = names(|role| matches!(role, Role::Candidate { .. }));
        let pre_candidates = names(|role| matches!(role, Role::PreCandidate { .. }));
        if candidates.is_empty() && !pre_candidates.is_empty() {
            let is = if pre_candidates.len() == 1 { "is" } else { "are" };
            let headline =
                format!("No leader: {} {is} requesting pre-votes.", and(&pre_candidates));
            return narration(headline, "", "Raft thesis §9.6");
        }
        if candidates.is_empty() {
            let headline = "No leader: the servers are waiting for an election timeout.".to_owned();
            return narration(headline, "", "Raft §5.2");
        }
        let is = if candidates.len() == 1 { "is" } else { "are" };
        narration(
            format!("No leader: {} {is} requesting votes.", and(&candidates)),
            "",
            "Raft §5.2",
        )
    }

    fn epoch(world: &World<Self>) -> Option<Epoch> {
        status::epoch(servers(world).map(|(_, server)| server.raft().term()).max()?)
    }

    fn focus(world: &World<Self>) -> NodeId {
        leader(world).map_or(NodeId(0), |(node, _)| node)
    }

    fn facts(
        world: &World<Self>,
        seen: &Self::ObservedState,
        node: NodeId,
    ) -> (String, Vec<FactGroup>) {
        let (subtitle, mut groups) = facts::of_node(world, node);
        groups.extend(seen.acked_writes().facts(world, node));
        (subtitle, groups)
    }

    fn sends(config: &ClusterConfig, node: NodeId, kind: &str) -> bool {
        kinds::is_sent(config, node, kind)
    }

    fn message_facts(world: &World<Self>, from: NodeId, message: &kv::Message) -> Vec<Fact> {
        facts::of_message(world.config(), from, message)
    }

    fn offers(world: &World<Self>, node: NodeId) -> Vec<MenuGroup> {
        offers::of_node(world, node)
    }
}

/// `s1, s2 and s3`.
fn and(names: &[String]) -> String {
    match names {
        [most @ .., last] if !most.is_empty() => format!("{} and {last}", most.join(", ")),
        _ => names.concat(),
    }
}
