//! Plays a plan in the simulator, with a stop for each term.

use kv_server::Message;
use protocol::NodeId;
use run_format::Detail;
use sim::World;
use system_api::{Cluster, Stage, Verdict};

use super::caption::{self, Ending, name};
use super::plan::{Log, Plan, Round};
use crate::system::RaftKv;

/// With these, a server acts only on a command or a message, and an `AppendEntries` that is lost
/// ends the replication to its follower.
const SETTINGS: &[(&str, &str)] = &[
    ("clients", "1"),
    ("think", "off"),
    ("timeout", "1ms"),
    ("noop", "off"),
    ("batch", "1"),
    ("election-timeout", "50s"),
    ("heartbeat-interval", "10s"),
];

/// The verdict is “possible” if the simulator ends with the goal.
pub(super) fn play(plan: &Plan, goal: &[Log], summary: String) -> Verdict {
    let servers = goal.len().to_string();
    let settings = [&[("servers", servers.as_str())], SETTINGS].concat();
    let hide = vec![
        Detail::Cluster,
        Detail::Clients,
        Detail::Timers,
        Detail::Commits,
        Detail::Tallies,
        Detail::State,
    ];
    let mut stage = Stage::new(&RaftKv, "How these logs came about", &settings, hide);
    stage.stop("All logs are empty, and nobody leads yet.");
    let mut logs = vec![Log::new(); goal.len()];
    let mut previous: Option<&Round> = None;
    for round in &plan.0 {
        let after = round.apply(&logs).expect("the plan is valid");
        if let Some(previous) = previous {
            stage.command(&format!("restart {}", name(previous.leader)));
        }
        let skipped = previous.map_or(0, |previous| previous.term) + 1..round.term;
        // Each timeout raises the term by one.
        for _ in skipped.start..=round.term {
            stage.command(&format!("timeout {} election", name(round.leader)));
        }
        replicate(&mut stage, round, &logs, &after);
        let crashes = round.term < plan.last_term();
        if crashes {
            stage.command(&format!("crash {}", name(round.leader)));
        }
        let ending = if crashes { Ending::Crash } else { Ending::Goal };
        let caption = caption::of_term(round, &logs, &after, skipped, ending);
        stage.stop(&caption);
        (logs, previous) = (after, Some(round));
    }
    stage.finish(summary, &|world| logs_of(world, goal.len()) == goal)
}

/// Lets the leader win and append its entries, and loses those that a follower must not get.
fn replicate(stage: &mut Stage, round: &Round, before: &[Log], after: &[Log]) {
    let is_lost = |world: &World<Cluster>, to: NodeId, message: &system_api::Message| {
        let Message::Raft(raft::Message::Append(append)) = message.get() else { return false };
        let follower = usize::from(to.0);
        if append.entries.is_empty() || append.previous.index.0 < round.sent[follower] as u64 {
            return false;
        }
        // To overwrite entries, the leader must first hear the refusals of its later ones.
        let is_overwritten = !after[follower].starts_with(&before[follower]);
        !is_overwritten || logs_of(world, after.len())[follower] == after[follower]
    };
    stage.play_until(&|world| raft_view::leader::<RaftKv>(world).is_some(), &is_lost);
    let length = after[round.leader].len();
    for index in length - round.appends + 1..=length {
        stage.command(&format!("c1 put x {index} to {}", name(round.leader)));
        // The client gives up at once, because most of these entries are never committed.
        let leader = node(round.leader);
        stage.play_until(
            &|world| raft_view::log_of::<RaftKv>(world, leader).len() == index as u64,
            &is_lost,
        );
    }
    stage.settle(&is_lost);
}

fn logs_of(world: &World<Cluster>, servers: usize) -> Vec<Log> {
    let terms = |server| {
        let log = raft_view::log_of::<RaftKv>(world, node(server));
        log.range(1, log.len()).iter().map(|entry| entry.term.0).collect()
    };
    (0..servers).map(terms).collect()
}

fn node(server: usize) -> NodeId {
    NodeId(u8::try_from(server).expect("there are at most nine servers"))
}
