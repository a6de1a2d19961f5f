//! A caller's requests: load balancing, timeouts, retries and outlier ejection.

use std::rc::Rc;

use protocol::{Canonical, Digest, Effects, Micros, NodeId, NodeSet};

use super::Caller;
use crate::config::Balancing;
use crate::message::{Message, Status};
use crate::node::{Node, Output};
use crate::note::{AttemptError, CallerNote};

/// An attempt of a request that is awaiting its response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Attempt {
    /// The request number, as in [`Output`].
    pub request: u64,
    /// The attempt number, as in [`Message::Request`].
    pub number: u64,
    /// The instance.
    pub to: NodeId,
    /// The instances at which this request has already failed.
    pub failed: NodeSet,
}

/// Picks a node pseudo-randomly. Cores have no RNG, so this hashes `salt`, which includes a
/// timestamp and therefore depends on the run's seed.
pub(crate) fn pick_random(nodes: NodeSet, salt: impl Canonical) -> Option<NodeId> {
    let mut digest = Digest::default();
    salt.canonical(&mut digest);
    let nth = digest.value().checked_rem(nodes.count())?;
    nodes.iter().nth(usize::try_from(nth).ok()?)
}

impl Caller {
    /// The attempts in flight, oldest first.
    pub fn attempts(&self) -> impl Iterator<Item = &Attempt> {
        self.attempts.iter()
    }

    /// The currently ejected instances.
    pub fn ejected(&self) -> NodeSet {
        self.ejected.iter().copied().collect()
    }

    pub(super) fn request(&mut self, now: Micros, out: &mut impl Effects<Node>) {
        self.serial += 1;
        let (request, failed) = (self.serial, NodeSet::default());
        out.output(Output::Requested(request));
        let choice = self.choose(now, failed);
        let is_first = !std::mem::replace(&mut self.had_no_target, choice.is_none());
        if let Some(to) = choice {
            self.send(now, Attempt { request, number: request, to, failed }, out);
        } else {
            out.note(CallerNote::NoInstance { is_first }.into());
            out.output(Output::Failed(request));
        }
    }

    pub(super) fn on_response(
        &mut self,
        now: Micros,
        number: u64,
        status: Status,
        out: &mut impl Effects<Node>,
    ) {
        let Some(attempt) = self.attempts.take(now, |it| it.number == number, out) else { return };
        if status == Status::Ok {
            self.failures.remove(attempt.to);
            self.failing.remove(attempt.to);
            let retry = attempt.failed.count();
            out.note(CallerNote::Succeeded { at: attempt.to, retry }.into());
            out.output(Output::Succeeded(attempt.request));
        } else {
            self.fail(now, attempt, AttemptError::Status(status), out);
        }
    }

    pub(super) fn on_timeout(&mut self, now: Micros, out: &mut impl Effects<Node>) {
        if let Some(attempt) = self.attempts.expire(now, out) {
            self.fail(now, attempt, AttemptError::Timeout, out);
        }
    }

    pub(super) fn readmit(&mut self, now: Micros, out: &mut impl Effects<Node>) {
        if let Some(instance) = self.ejected.expire(now, out) {
            out.note(CallerNote::Readmitted(instance).into());
        }
    }

    fn send(&mut self, now: Micros, attempt: Attempt, out: &mut impl Effects<Node>) {
        out.note(CallerNote::Sent { to: attempt.to, retry: attempt.failed.count() }.into());
        let service = self.config.service_name(self.config.service_of(self.id));
        out.send(attempt.to, Message::Request(attempt.number, Rc::clone(service)));
        self.attempts.push(now, self.config.request_timeout, attempt, out);
    }

    fn fail(
        &mut self,
        now: Micros,
        attempt: Attempt,
        reason: AttemptError,
        out: &mut impl Effects<Node>,
    ) {
        let Attempt { request, to: instance, mut failed, .. } = attempt;
        failed.insert(instance);
        let next =
            if failed.count() <= self.config.retries { self.choose(now, failed) } else { None };
        let is_first = self.failing.insert(instance);
        out.note(CallerNote::Failed { at: instance, reason, next, is_first }.into());
        self.count_failure(now, instance, out);
        if let Some(to) = next {
            self.serial += 1;
            self.send(now, Attempt { request, number: self.serial, to, failed }, out);
        } else {
            out.output(Output::Failed(request));
        }
    }

    fn count_failure(&mut self, now: Micros, instance: NodeId, out: &mut impl Effects<Node>) {
        let Some(ejection) = self.config.ejection else { return };
        if self.ejected().contains(instance) {
            return;
        }
        let failures = self.failures.entry(instance);
        *failures += 1;
        if *failures >= ejection.failures {
            self.failures.remove(instance);
            self.ejected.push(now, ejection.duration, instance, out);
            out.note(CallerNote::Ejected(instance).into());
        }
    }

    /// Chooses an instance that this request has not tried. If all of those are ejected, it ignores
    /// the ejections, like Envoy's panic mode.
    fn choose(&mut self, now: Micros, failed: NodeSet) -> Option<NodeId> {
        let untried = self.targets().without(failed);
        let admitted = untried.without(self.ejected());
        let mut candidates = if admitted.is_empty() { untried } else { admitted };
        let salt = (self.id, now, self.serial);
        match self.config.balancing {
            // Retries do not advance the rotation, which would skew the load.
            Balancing::RoundRobin => {
                let after = candidates.iter().find(|it| Some(*it) > self.last_choice);
                let choice = after.or_else(|| candidates.first())?;
                if failed.is_empty() {
                    self.last_choice = Some(choice);
                }
                Some(choice)
            }
            Balancing::Random => pick_random(candidates, salt),
            Balancing::TwoChoices => {
                let first = pick_random(candidates, salt)?;
                candidates.remove(first);
                let both = [first].into_iter().chain(pick_random(candidates, (salt, first)));
                both.min_by_key(|instance| self.attempts().filter(|it| it.to == *instance).count())
            }
        }
    }
}
