//! Acquiring, extending and releasing the lock ("Distributed Locks with Redis").
//!
//! A round is `SET` or an extension on a majority, then `INCR` for a fencing token and `WAIT` for
//! replicas where configured. The time that the whole round took is subtracted from the TTL.

use fenced_storage::Fencing;
use protocol::{Effects, Micros, NodeId, NodeSet, Span, majority};

use super::{Attempt, Client, EndReason, Phase};
use crate::bytes::Bytes;
use crate::command::Script;
use crate::config::{Bug, Deployment, FENCE_KEY, LOCK_KEY};
use crate::message::{CommandId, Message, Purpose};
use crate::node::{Node, Timer};
use crate::note::ClientNote;
use crate::reply::Reply;

impl Client {
    pub(super) fn try_lock(&mut self, now: Micros, out: &mut impl Effects<Node>) {
        let number = self.next_serial();
        let token = self.token(number);
        out.note(ClientNote::Attempting(number, token.as_str().into()).into());
        self.phase = Phase::Acquiring;
        self.attempt = Some(Attempt {
            number,
            token: token.as_str().into(),
            fence: None,
            valid_until: None,
            is_overdue: false,
            granted: NodeSet::default(),
            denied: NodeSet::default(),
            failed: NodeSet::default(),
            renewals: 0,
            targets: self.masters(),
            command_id: CommandId { purpose: Purpose::Acquire, serial: number },
            started: Some(now),
        });
        let ttl = millis(self.config.ttl);
        self.request(Purpose::Acquire, &["SET", LOCK_KEY, &token, "NX", "PX", &ttl], out);
    }

    /// Extends the lock when the watchdog fires, unless the renewal limit is reached.
    pub(super) fn renew(&mut self, now: Micros, out: &mut impl Effects<Node>) {
        let Some(attempt) = &mut self.attempt else { return };
        if self.config.max_renewals.is_none_or(|max| attempt.renewals < max) {
            attempt.renewals += 1;
            self.extend(now, out);
        }
    }

    pub(super) fn extend(&mut self, now: Micros, out: &mut impl Effects<Node>) {
        let serial = self.next_serial();
        let masters = self.masters();
        let Some(attempt) = &mut self.attempt else { return };
        attempt.command_id.serial = serial;
        attempt.targets = masters;
        attempt.started = Some(now);
        out.note(ClientNote::Extending.into());
        let (token, ttl) = (attempt.token.text(), millis(self.config.ttl));
        let script = Script::CompareAndExtend.source();
        self.request(Purpose::Extend, &["EVAL", script, "1", LOCK_KEY, &token, &ttl], out);
    }

    /// Releases on all masters, since one that seemed to fail may have set the key.
    pub(super) fn unlock(&mut self, reason: EndReason, out: &mut impl Effects<Node>) {
        let Some(attempt) = self.attempt.take() else { return };
        self.last_granted = attempt.granted;
        for timer in [Timer::Reply, Timer::Validity, Timer::Watchdog] {
            out.cancel_timer(timer);
        }
        if reason == EndReason::Busy && attempt.targets.count() == 1 {
            return;
        }
        let (token, script) = (attempt.token.text(), Script::CompareAndDelete.source());
        let (purpose, args): (_, &[&str]) = match self.config.bug {
            Some(Bug::PlainDel) => (Purpose::Release, &["DEL", LOCK_KEY]),
            Some(Bug::GetThenDel) => (Purpose::Check, &["GET", LOCK_KEY]),
            _ => (Purpose::Release, &["EVAL", script, "1", LOCK_KEY, &token]),
        };
        let command_id = CommandId { purpose, serial: attempt.number };
        self.send(attempt.targets.union(self.masters()), command_id, args, out);
    }

    pub(super) fn connection_lost(
        &mut self,
        now: Micros,
        peer: NodeId,
        out: &mut impl Effects<Node>,
    ) {
        if peer == self.master && self.attempt.as_ref().is_none_or(|it| it.started.is_none()) {
            self.find_master(out);
        }
        if let Some(attempt) = &self.attempt {
            self.lock_reply(now, peer, attempt.command_id, &Reply::Disconnected, out);
        }
    }

    pub(super) fn lock_reply(
        &mut self,
        now: Micros,
        from: NodeId,
        command_id: CommandId,
        reply: &Reply,
        out: &mut impl Effects<Node>,
    ) {
        if matches!(command_id.purpose, Purpose::Check | Purpose::Release) {
            return self.release_reply(from, command_id, reply, out);
        }
        let Some(attempt) =
            self.attempt.as_mut().filter(|attempt| attempt.command_id == command_id)
        else {
            return;
        };
        let answered = attempt.granted.union(attempt.denied).union(attempt.failed);
        if !attempt.targets.without(answered).contains(from) {
            return;
        }
        let replicas =
            if self.config.has_bug(Bug::WaitIgnored) { 0 } else { self.config.wait_replicas };
        let replies = match (command_id.purpose, reply) {
            (Purpose::Acquire, Reply::Status(_)) | (Purpose::Extend, Reply::Integer(1)) => {
                &mut attempt.granted
            }
            (Purpose::Wait, Reply::Integer(count)) if i64::from(replicas) <= *count => {
                &mut attempt.granted
            }
            (Purpose::Fence, Reply::Integer(fence @ 1..)) => {
                attempt.fence = Some(fence.cast_unsigned());
                &mut attempt.granted
            }
            (Purpose::Acquire, Reply::Nil)
            | (Purpose::Extend | Purpose::Wait, Reply::Integer(_)) => &mut attempt.denied,
            _ => &mut attempt.failed,
        };
        replies.insert(from);
        self.decide(now, out);
    }

    /// Continues once a majority has confirmed, or no longer can.
    fn decide(&mut self, now: Micros, out: &mut impl Effects<Node>) {
        let Some(Attempt {
            started: Some(started),
            targets,
            granted,
            denied,
            failed,
            command_id,
            ..
        }) = self.attempt
        else {
            return;
        };
        let needed = majority(targets.count());
        let prevents = |servers: NodeSet| targets.without(servers).count() < needed;
        if needed <= granted.count() {
            if command_id.purpose == Purpose::Acquire && self.config.fencing == Fencing::On {
                self.request(Purpose::Fence, &["INCR", FENCE_KEY], out);
            } else if command_id.purpose != Purpose::Wait && 0 < self.config.wait_replicas {
                let timeout = millis(self.config.wait_timeout());
                let replicas = self.config.wait_replicas.to_string();
                self.request(Purpose::Wait, &["WAIT", &replicas, &timeout], out);
            } else {
                self.round_succeeded(now, started, out);
            }
        } else if command_id.purpose == Purpose::Extend && prevents(denied) {
            self.finish(EndReason::Lost, out);
        } else if prevents(failed) {
            self.round_failed(EndReason::Unavailable, out);
        } else if prevents(denied.union(failed)) {
            let is_wait = command_id.purpose == Purpose::Wait;
            self.round_failed(if is_wait { EndReason::Unreplicated } else { EndReason::Busy }, out);
        }
    }

    /// Takes the lock for the TTL minus the elapsed time and the drift allowance, if that is
    /// positive.
    fn round_succeeded(&mut self, now: Micros, started: Micros, out: &mut impl Effects<Node>) {
        let mut validity = self.config.ttl;
        if !self.config.has_bug(Bug::FullValidity) {
            validity.0 =
                validity.0.saturating_sub(now.0 - started.0 + self.config.drift_allowance().0);
        }
        let Some(attempt) = self.attempt.as_mut().filter(|_| 0 < validity.0) else {
            return self.round_failed(EndReason::TooSlow, out);
        };
        (attempt.started, attempt.is_overdue) = (None, false);
        out.cancel_timer(Timer::Reply);
        out.set_timer(Timer::Validity, Span::exactly(validity));
        if attempt.valid_until.replace(Micros(now.0 + validity.0)).is_some() {
            out.note(ClientNote::Extended(validity).into());
        } else if self.phase == Phase::Acquiring {
            let (servers, fence) = (attempt.granted.count(), attempt.fence);
            out.note(ClientNote::Acquired { servers, validity, fence }.into());
            self.start_work(out);
        }
        self.arm_watchdog(out);
    }

    pub(super) fn round_failed(&mut self, reason: EndReason, out: &mut impl Effects<Node>) {
        if matches!(reason, EndReason::Unavailable | EndReason::Unreplicated) {
            self.find_master(out);
        }
        match &mut self.attempt {
            Some(Attempt { valid_until: Some(_), started, .. }) => {
                *started = None;
                out.cancel_timer(Timer::Reply);
                out.note(ClientNote::NotExtended.into());
                self.arm_watchdog(out);
            }
            _ => self.attempt_failed(reason, out),
        }
    }

    fn release_reply(
        &mut self,
        from: NodeId,
        command_id: CommandId,
        reply: &Reply,
        out: &mut impl Effects<Node>,
    ) {
        if command_id.purpose == Purpose::Check
            && *reply == Reply::Bulk(self.token(command_id.serial).into())
        {
            let command_id = CommandId { purpose: Purpose::Release, ..command_id };
            self.send([from].into_iter().collect(), command_id, &["DEL", LOCK_KEY], out);
        } else if *reply == Reply::Integer(0)
            && self.end_reason == Some(EndReason::Released)
            && self.config.deployment != Deployment::Redlock
        {
            self.end_reason = Some(EndReason::Lost);
            out.note(ClientNote::Ended(EndReason::Lost).into());
        }
    }

    fn arm_watchdog(&self, out: &mut impl Effects<Node>) {
        if self.config.watchdog {
            out.set_timer(Timer::Watchdog, Span::exactly(Micros(self.config.ttl.0 / 3)));
        }
    }

    /// Sends the next command of the round.
    fn request(&mut self, purpose: Purpose, args: &[&str], out: &mut impl Effects<Node>) {
        let Some(attempt) = &mut self.attempt else { return };
        attempt.command_id.purpose = purpose;
        (attempt.granted, attempt.denied, attempt.failed) = Default::default();
        let (servers, command_id) = (attempt.targets, attempt.command_id);
        self.send(servers, command_id, args, out);
        out.set_timer(Timer::Reply, Span::exactly(self.config.timeout));
    }

    fn send(
        &mut self,
        servers: NodeSet,
        command_id: CommandId,
        args: &[&str],
        out: &mut impl Effects<Node>,
    ) {
        let command = Message::Command(command_id, args.iter().copied().map(Bytes::from).collect());
        servers.iter().for_each(|server| self.pending.send(server, command.clone(), out));
    }

    fn masters(&self) -> NodeSet {
        match self.config.deployment {
            Deployment::Redlock => self.config.server_ids(),
            Deployment::Single | Deployment::Sentinel => [self.master].into_iter().collect(),
        }
    }

    /// A deterministic substitute for the random token of a real client.
    fn token(&self, attempt: u64) -> String {
        format!("c{}-{attempt:x}", self.config.client_number(self.id))
    }
}

fn millis(duration: Micros) -> String {
    duration.0.div_ceil(1_000).to_string()
}
