//! Help of `synod model-check`, with the timers of each system.

use std::sync::LazyLock;

use crate::model_check;

/// The timer names that `--timeouts` accepts.
const TIMERS: &str = "
Timer names for --timeouts:

  raft       election, quorum, transfer, heartbeat, think, answer, retry
             example: --timeouts election=2,heartbeat=1
  zookeeper  notify, finalize, init, tick, leader-silence, connect, expire, touch, overdue, ping,
             silence, reconnect
             example: --timeouts finalize=3,tick=1
  paxos      ballot, ask, think, answer
             example: --timeouts ballot=1
  multipaxos election, heartbeat, think, answer, retry
             example: --timeouts election=2
  pbft       view, status, lie, think, answer
             example: --timeouts view=1
  redis      expiry, fsync, wait, restart-delay, ping, down, failover, think, retry, acquire,
             reply, work, write, validity, watchdog
             example: --timeouts expiry=1,work=2
";

/// The help of `synod model-check`: the part for every system, then the timers of each.
pub(crate) static MODEL_CHECK: LazyLock<String> =
    LazyLock::new(|| format!("{}{TIMERS}", model_check::USAGE));
