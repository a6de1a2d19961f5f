//! What is measured in the page, with the limits. Each script in `e2e/bench` says how it measures.

/// A row of the benchmark.
pub(super) struct Row {
    pub(super) name: &'static str,
    /// A script in `e2e/bench`, and its arguments.
    pub(super) command: &'static [&'static str],
    pub(super) figure: Quantity,
}

/// A number that a script prints, by its name.
#[derive(Clone, Copy)]
pub(super) enum Quantity {
    /// A time, and how many of its units make a millisecond.
    Time(&'static str, f64),
    /// A size, or a ratio within one run, with its limit and its unit.
    AtMost(&'static str, f64, &'static str),
}

const FIRST_PICTURE: &[&str] = &["first-picture.mjs"];
const FIRST_USE: &[&str] = &["first-use.mjs"];
const USER_NODE: &[&str] = &["user-node.mjs"];

pub(super) const ROWS: &[Row] = &[
    time("first picture: home page", FIRST_PICTURE, "home_ms"),
    time("first picture: article", FIRST_PICTURE, "article_ms"),
    time("first picture: built-in link", FIRST_PICTURE, "link_ms"),
    at_most("first picture: bytes of the home page", FIRST_PICTURE, "home_kb", 100.0, "kB"),
    at_most("first picture: bytes of an article", FIRST_PICTURE, "article_kb", 100.0, "kB"),
    at_most("first picture: bytes of a link", FIRST_PICTURE, "link_kb", 100.0, "kB"),
    at_most(
        "until Continue works, against the first picture",
        FIRST_PICTURE,
        "continue_percent",
        150.0,
        "%",
    ),
    time("start of the home page: first visit", &["start.mjs"], "first_ms"),
    time("start of the home page: second visit", &["start.mjs"], "second_ms"),
    time("first use: a link to a lesson", FIRST_USE, "lesson_ms"),
    time("first use: Crash the leader", FIRST_USE, "crash_ms"),
    time("first use: Start the first lesson", FIRST_USE, "first_lesson_ms"),
    time("long link: until it is open", &["long-link.mjs"], "open_ms"),
    time("long link: the longest wait for a response", &["long-link.mjs"], "longest_ms"),
    time("restart of a Raft server after an hour with traffic", &["restart.mjs"], "restart_ms"),
    at_most("restart: a run ten times as long", &["restart.mjs"], "growth_percent", 1200.0, "%"),
    frame("frame: a lesson", &["frames.mjs", "simple"]),
    frame("frame: 9 nodes and 200 messages", &["frames.mjs", "ring"]),
    frame("frame: two runs", &["frames.mjs", "pair"]),
    frame("frame: service registry", &["frames.mjs", "registry"]),
    frame("frame: Redis with Sentinel", &["frames.mjs", "sentinel"]),
    frame("frame: Redlock", &["frames.mjs", "redlock"]),
    frame("frame: etcd", &["frames.mjs", "etcd"]),
    frame("frame: sequence diagram", &["frames.mjs", "sequence"]),
    frame("frame: cluster and diagram", &["frames.mjs", "both"]),
    frame("frame: 25 servers in JavaScript", &["frames.mjs", "gossip"]),
    frame("frame: Raft under chaos", &["frames.mjs", "play-raft"]),
    frame("frame: Raft under chaos, with Rules", &["frames.mjs", "play-raft-rules"]),
    frame("frame: Raft under chaos, with Both", &["frames.mjs", "play-raft-both"]),
    frame("frame: Raft under chaos, 9 servers", &["frames.mjs", "play-raft-9"]),
    frame("frame: ZooKeeper under chaos", &["frames.mjs", "play-zookeeper"]),
    frame("frame: ZooKeeper under chaos, 9 servers", &["frames.mjs", "play-zookeeper-9"]),
    frame("frame: the painter alone, 101 nodes and 10,000 messages", &["crowd.mjs"]),
    time("opening the sequence diagram in a one-hour run", &["frames.mjs", "open"], "longest_ms"),
    time(
        "first fault in a new page, to its caption",
        &["fault.mjs", "all-watch-the-holder"],
        "longest_caption_ms",
    ),
    time("a fault in the median scenario, to its caption", &["fault.mjs"], "median_caption_ms"),
    time("playground: from an action to its caption", &["playground.mjs"], "caption_ms"),
    at_most(
        "playground: memory for an hour of Raft with 200 faults",
        &["playground.mjs", "hour_mb"],
        "hour_mb",
        200.0,
        "MB",
    ),
    time("the verdict on Figure 7, with its replay", &["verdict.mjs"], "verdict_ms"),
    time("your node: from an edit to its run", USER_NODE, "edit_ms"),
    time("your node: 100 seeds of the election exercise", USER_NODE, "seeds_ms"),
    time("your node: the checks of the longest step", USER_NODE, "step_ms"),
    time(
        "your node: the checks of Paxos, with a quarter of their seeds",
        &["workers.mjs"],
        "two_ms",
    ),
    at_most(
        "your node: the checks in two workers, against one",
        &["workers.mjs"],
        "two_percent",
        65.0,
        "%",
    ),
    at_most("your node: memory for one minute of Raft", USER_NODE, "minute_mb", 200.0, "MB"),
    at_most(
        "your node: memory of its second half, against its first",
        USER_NODE,
        "growth_percent",
        120.0,
        "%",
    ),
];

const fn time(name: &'static str, command: &'static [&'static str], figure: &'static str) -> Row {
    Row { name, command, figure: Quantity::Time(figure, 1.0) }
}

/// The 95th percentile of the script time of a frame.
const fn frame(name: &'static str, command: &'static [&'static str]) -> Row {
    Row { name, command, figure: Quantity::Time("p95_tenths", 10.0) }
}

const fn at_most(
    name: &'static str,
    command: &'static [&'static str],
    figure: &'static str,
    limit: f64,
    unit: &'static str,
) -> Row {
    Row { name, command, figure: Quantity::AtMost(figure, limit, unit) }
}
