//! The free run of the playground. `web/src/workspace/playground/tests/answers.rs` checks its answers.

use protocol::{NodeId, NodeSet, majority};
use sim::World;
use system_api::Act::{Crash, Cut, HealAll, Press, Restart};
use system_api::Cue::{AfterMs, Answered, AtOnce, Leads, Then};
use system_api::{
    Act, Button, Cluster, ClusterButton, Cue, Experiment, Job, Membership, Playground, Role,
    Switch, outage,
};

use crate::settings::SERVERS_MAX;

pub(crate) const PLAYGROUND: Playground = Playground {
    about: "In Raft, the servers elect a leader, which copies its log to the others.",
    experiments: EXPERIMENTS,
    // With a session, a client tries another server until its write has an answer.
    // The default timeout of a second would take twenty to watch.
    settings: &[
        ("clients", "2"),
        ("think", "off"),
        ("sessions", "implicit"),
        ("timeout", "300ms"),
        ("backtrack", "entry"),
    ],
    // The first timeouts clearly differ, and s1 wins, which is the server that clients ask first.
    seed: Some(28),
    ready_us: 0,
    // The time to write on the other side of a partition and to heal it, before a client gives up.
    waits_ms: 30_000,
    // With traffic, a follower misses too many entries to go back one at a time.
    switches: &[Switch {
        coupled: Some(("backtrack", ["entry", "term"])),
        ..Switch::traffic("200ms")
    }],
    key_facts: &["currentTerm", "votedFor", "commitIndex", "lastApplied"],
    leader_button: Some(Button::new("put {key} {value} to {node}", "Write", "")),
    buttons: &[SPLIT_VOTE],
    shows_next_index: true,
    membership: Some(Membership {
        add: "member-add",
        remove: "member-remove",
        spares_key: "spare",
        spares: 2,
        servers_max: SERVERS_MAX,
    }),
    jobs: [Job::WRITE, Job::TIME_OUT],
    ..Playground::PLAIN
};

/// By then the first leader has committed its no-op. An experiment that waits for it begins there.
const ELECTED: Cue = AfterMs(240);

const EXPERIMENTS: &[Experiment] = &[
    Experiment {
        id: "election",
        task: "Watch the timers run down.",
        question: "Who wins the first election?",
        settings: &[],
        steps: &[],
        moment: Leads("s1"),
        answer: "s1 wins. It timed out first, and its 3 of 5 votes are a majority.",
    },
    Experiment {
        id: "leader-crash",
        task: "Let c1 write. Crash the leader, and let c1 write again.",
        question: "Is the first write lost?",
        settings: &[],
        steps: &[
            (ELECTED, Press("c1", "put")),
            (Answered("c1"), Crash("s1")),
            (Then, Press("c1", "put")),
        ],
        moment: Answered("c1"),
        answer: "No. The new leader s5 already had x = 7 as entry 2, and has committed x = 8 after it.",
    },
    Experiment {
        id: "minority",
        task: "Cut off s1, s5 and c1, and write on both sides. Heal once c2 has its reply.",
        question: "Which write survives?",
        settings: &[],
        steps: &[
            (ELECTED, Cut(&["s1", "s5", "c1"])),
            (Then, Press("c1", "put")),
            (Then, Press("c2", "put")),
            (Answered("c2"), HealAll),
        ],
        moment: AfterMs(20),
        answer: "Only x = 8, which a majority had. s1 and s5 discard x = 7, so c1 must send it again.",
    },
    Experiment {
        id: "timeout",
        task: "Time out the follower s4.",
        question: "Can s4 depose a healthy leader?",
        settings: &[],
        steps: &[(ELECTED, Press("s4", "timeout"))],
        moment: Leads("s4"),
        answer: "Yes. Its higher term made s1 step down, and a majority has elected s4 for term 2.",
    },
    Experiment {
        id: "split-vote",
        task: "Split the vote.",
        question: "What ends the tie?",
        settings: &[],
        steps: &[(ELECTED, Act::Button(SPLIT_VOTE.id))],
        moment: Leads("s2"),
        answer: "The random timeouts. Nobody won term 2, but s2 timed out first, and wins term 3.",
    },
    Experiment {
        id: "stale-candidate",
        task: "Crash s4, and write. Pause, restart s4, time it out, and play.",
        question: "Can a server with a stale log win?",
        settings: &[],
        steps: &[
            (ELECTED, Crash("s4")),
            (Then, Press("c1", "put")),
            (Answered("c1"), Restart("s4")),
            (AtOnce, Press("s4", "timeout")),
        ],
        moment: AfterMs(20),
        answer: "No. s4 lacks the committed x = 7, so all other servers refuse to vote for it.",
    },
    Experiment {
        id: "log-repair",
        task: "Crash s4, and write twice. Time out s2. Once that leads, restart s4.",
        question: "How does s4 catch up?",
        settings: &[],
        steps: &[
            (ELECTED, Crash("s4")),
            (Then, Press("c1", "put")),
            (Then, Press("c1", "put")),
            (Answered("c1"), Press("s2", "timeout")),
            (Leads("s2"), Restart("s4")),
        ],
        moment: AfterMs(61),
        answer: "s2 lowered nextIndex from 4 to 2, until the logs matched, and sent s4 entries 2 to 4.",
    },
];

const SPLIT_VOTE: ClusterButton = ClusterButton {
    id: "split-vote",
    label: "Split the vote",
    help: "Times out all servers but the leader at once",
    commands: split_vote,
};

/// The commands that time out all running members but the leader. The error says why they would
/// not split the vote.
fn split_vote(world: &World<Cluster>) -> Result<Vec<String>, &'static str> {
    let system = world.config().system;
    let members = crate::copies::members(world);
    let running = members.iter().filter(|node| outage(world, *node, NodeSet::default()).is_none());
    let (leaders, candidates): (Vec<_>, Vec<_>) =
        running.partition(|node| system.status(world, *node).role == Role::Leader);
    let term = |node: &NodeId| system.status(world, *node).epoch.map(|epoch| epoch.number);
    // Each candidate has its own vote, and may get those of the leaders in its reach.
    let askers: NodeSet = candidates.iter().copied().collect();
    let reached = leaders.iter().filter(|leader| outage(world, **leader, askers).is_none());
    let most_votes = 1 + reached.count() as u64;
    if candidates.len() < 2 {
        Err("A split vote needs two running servers that do not lead")
    } else if most_votes >= majority(members.count()) {
        Err("The leader's vote would give one candidate a majority. Crash the leader first")
    } else if candidates.iter().any(|node| term(node) != term(&candidates[0])) {
        Err("The servers are in different terms, so they would not stand in one election")
    } else {
        Ok(candidates
            .iter()
            .map(|node| format!("timeout {} election", world.name(*node)))
            .collect())
    }
}
