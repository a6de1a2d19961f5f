//! Help of `synod search`, with the timers of each system.

use std::sync::LazyLock;

use crate::search;

/// The timer names that `--timeouts` accepts.
const TIMERS: &str = "
The timers of each system, and what may be said of them:

  raft       election, quorum, transfer, heartbeat, think, answer, retry
             as in --timeouts election=2,heartbeat=1
  zookeeper  notify, finalize, init, tick, leader-silence, connect, expire, touch, overdue, ping,
             silence, reconnect
             as in --timeouts finalize=3,tick=1
  paxos      ballot, ask, think, answer
             as in --timeouts ballot=1
  multipaxos election, heartbeat, think, answer, retry
             as in --timeouts election=2
  pbft       view, status, lie, think, answer
             as in --timeouts view=1
  redis      expiry, fsync, wait, restart-delay, ping, down, failover, think, retry, acquire,
             reply, work, write, validity, watchdog
             as in --timeouts expiry=1,work=2
";

/// The help of `synod search`: the part for every system, then the timers of each.
pub(crate) static SEARCH: LazyLock<String> = LazyLock::new(|| format!("{}{TIMERS}", search::USAGE));
