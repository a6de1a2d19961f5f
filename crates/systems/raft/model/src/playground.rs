//! The free run of the playground. `web/src/workspace/playground/tests/experiments.rs` performs its experiments.

use system_api::{Membership, Playground, Switch};

use crate::settings::SERVERS_MAX;

pub(crate) const PLAYGROUND: Playground = Playground {
    experiments: &[
        "Let c1 write. Crash the leader, and let c1 write again.",
        "Cut off the leader with one follower and one client. Write on both sides. When one write succeeds, heal.",
        "Time out a follower. Does it win the votes?",
    ],
    // With a session, a client tries another server until its write has an answer.
    // The default timeout of a second would take twenty to watch.
    settings: &[("clients", "2"), ("think", "off"), ("sessions", "on"), ("timeout", "300ms")],
    // That opens its session and finds the leader, so the user's first write goes straight there.
    first_command: Some("put x {number}"),
    ready_us: 3_000_000,
    // The time to write on the other side of a partition and to heal it, before a client gives up.
    waits_ms: 30_000,
    switches: &[Switch::traffic("200ms")],
    shows_progress: true,
    membership: Some(Membership {
        add: "member-add",
        remove: "member-remove",
        spares_key: "spare",
        spares: 2,
        servers_max: SERVERS_MAX,
    }),
    ..Playground::PLAIN
};
