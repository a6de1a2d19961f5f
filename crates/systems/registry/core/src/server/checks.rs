//! Active health checks with thresholds, as in Consul.

use protocol::{Effects, NodeId, Now, Span};

use super::Server;
use crate::config::{Bug, Config};
use crate::message::{Message, Status};
use crate::node::{Node, Timer};
use crate::note::{HealthCause, ServerNote};

/// The health check of one instance.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct CheckState {
    pub(super) is_passing: bool,
    /// Consecutive results that contradict `is_passing`.
    streak: u64,
    is_pending: bool,
}

impl CheckState {
    /// An instance with a check is critical until the check has passed.
    pub(super) fn new(config: &Config) -> Self {
        let is_passing = config.checks.is_none() || config.has_bug(Bug::InitiallyPassing);
        Self { is_passing, streak: 0, is_pending: false }
    }
}

impl Server {
    pub(super) fn send_checks(&mut self, out: &mut impl Effects<Node>) {
        let Some(checks) = self.config.checks else { return };
        self.check_round += 1;
        for entry in self.entries.values_mut() {
            entry.check.is_pending = true;
            out.send(entry.registration.instance, Message::Check(self.check_round));
        }
        out.set_timer(Timer::CheckTimeout, Span::exactly(checks.timeout));
        out.set_timer(Timer::Check, Span::exactly(checks.interval));
    }

    pub(super) fn time_out_checks(&mut self, now: Now, out: &mut impl Effects<Node>) {
        for instance in self.select(|entry| entry.check.is_pending).iter() {
            self.record_check(now, instance, None, out);
        }
    }

    pub(super) fn record_check(
        &mut self,
        now: Now,
        instance: NodeId,
        status: Option<Status>,
        out: &mut impl Effects<Node>,
    ) {
        let check = self.entries.get_mut(instance).map(|entry| &mut entry.check);
        let (Some(checks), Some(check)) = (self.config.checks, check) else { return };
        if !std::mem::take(&mut check.is_pending) {
            return;
        }
        out.note(ServerNote::Checked(instance, status).into());
        let has_passed = status == Some(Status::Ok);
        check.streak = if has_passed == check.is_passing { 0 } else { check.streak + 1 };
        if check.streak >= if has_passed { checks.successes } else { checks.failures } {
            (check.is_passing, check.streak) = (has_passed, 0);
            self.update_health(now, instance, HealthCause::Check, out);
        }
    }
}
