//! One invocation of `etcdctl`: its requests and its output so far.

use std::rc::Rc;

use etcdctl::{Command, Printed};
use mvcc::{Event, KeyRange, KeyValue, LeaseId, Range, RangeResponse, Revision};
use protocol::{Effects, NodeId};

use super::line::{self, Line};
use super::poll::{Poll, Verdict};
use crate::api::{Failure, Header, Reply, Request, Response, Watch, WatchResponse};
use crate::app::context::Context;
use crate::app::{AppNote, Ending, Milestone};
use crate::client::{Call, CallId, Client, ClientCommand, ClientOutput};
use crate::node::Node;

/// The bytes of earlier output that a long-running command retains.
const OUTPUT_MAX: usize = 4_096;

/// What a job is waiting for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Task {
    Poll(Poll),
    Call(CallId),
    /// A watch, with the last known revision of its member.
    Watch(CallId, Revision),
    KeepAlive(LeaseId),
    /// The lock, election or observer recipe that implements the command.
    Recipe,
    Done,
}

/// A running or finished command, and its output.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Exchange {
    line: Rc<Line>,
    printed: Rc<Printed>,
    task: Task,
}

impl Exchange {
    /// The command.
    pub const fn line(&self) -> &Rc<Line> {
        &self.line
    }

    /// The output so far.
    pub fn printed(&self) -> &Printed {
        &self.printed
    }

    /// Whether the command is still running.
    pub fn is_running(&self) -> bool {
        self.task != Task::Done
    }

    /// Whether the command awaits a reply or its timeout. Other commands run until interrupted.
    pub const fn awaits_reply(&self) -> bool {
        matches!(self.task, Task::Poll(_) | Task::Call(_))
    }

    pub(super) fn start(line: &Rc<Line>, cx: &mut Context<'_, impl Effects<Node>>) -> Self {
        let mut exchange =
            Self { line: Rc::clone(line), printed: Rc::default(), task: Task::Recipe };
        if line.contest().is_none() && line.observed().is_none() {
            match Poll::before(line, cx) {
                Some(poll) => exchange.task = Task::Poll(poll),
                None => exchange.send(line.endpoints.first().copied(), cx),
            }
        }
        exchange
    }

    fn send(&mut self, to: Option<NodeId>, cx: &mut Context<'_, impl Effects<Node>>) {
        if let Command::Watch { keys, start, prev_kv } = self.line.command() {
            let watch = Watch::new(keys.clone(), *start);
            let watch = Watch { prev_kv: *prev_kv, require_leader: true, ..watch };
            self.task = Task::Watch(cx.watch_at(to, watch), 0);
            return;
        }
        match self.line.request(cx.config) {
            Ok(request) => self.task = Task::Call(cx.call_at(to, request)),
            Err(error) => self.finish(self.line.invocation.print_error(error), cx),
        }
    }

    pub(super) fn stop(&mut self, cx: &mut Context<'_, impl Effects<Node>>) {
        match std::mem::replace(&mut self.task, Task::Done) {
            Task::Watch(id, _) => cx.command(ClientCommand::CancelWatch(id)),
            Task::KeepAlive(lease) => cx.command(ClientCommand::StopKeepAlive(lease)),
            Task::Poll(_) | Task::Call(_) | Task::Recipe | Task::Done => {}
        }
    }

    fn print(&mut self, output: Printed, cx: &mut Context<'_, impl Effects<Node>>) {
        let printed = Rc::make_mut(&mut self.printed);
        let excess = printed.out.len().saturating_sub(OUTPUT_MAX);
        let mut starts = printed.out.match_indices('\n').map(|(at, _)| at + 1);
        if let Some(kept) = starts.find(|at| excess <= *at).filter(|_| 0 < excess) {
            printed.out.drain(..kept);
        }
        *printed = std::mem::take(printed).then(&output);
        if output.failure().is_some() {
            self.stop(cx);
        }
        cx.note(AppNote::Printed { line: Rc::clone(&self.line), output });
    }

    fn finish(&mut self, output: Printed, cx: &mut Context<'_, impl Effects<Node>>) {
        self.print(output, cx);
        self.stop(cx);
    }

    fn show(
        &mut self,
        header: Header,
        reply: &etcdctl::Reply,
        cx: &mut Context<'_, impl Effects<Node>>,
    ) {
        self.print(self.line.invocation.print(line::header(header), reply), cx);
    }

    pub(super) fn take(
        &mut self,
        output: &ClientOutput,
        client: &Client,
        cx: &mut Context<'_, impl Effects<Node>>,
    ) {
        match (&mut self.task, output) {
            (Task::Poll(poll), ClientOutput::Completed { call, result }) => {
                match poll.take(&self.line, call.id, result, cx.now) {
                    Some(Verdict::Send(member)) => self.send(Some(member), cx),
                    Some(Verdict::Print(output)) => self.finish(output, cx),
                    None => {}
                }
            }
            (Task::Call(id), ClientOutput::Completed { call, result }) if *id == call.id => {
                self.take_result(call, result, cx);
            }
            (Task::KeepAlive(lease), ClientOutput::Completed { call, result: Ok(reply) }) => {
                if let Response::LeaseKeepAlive(ttl @ 1..) = reply.response
                    && call.id == CallId::KEEP_ALIVE
                    && *call.request == Request::LeaseKeepAlive(*lease)
                {
                    let renewed = etcdctl::Reply::Renewed(*lease, ttl);
                    self.show(reply.header, &renewed, cx);
                }
            }
            (Task::KeepAlive(lease), ClientOutput::LeaseLost(lost)) if lease == lost => {
                self.finish(self.line.invocation.print_expired(), cx);
            }
            (Task::Watch(own, revision), ClientOutput::Watched { id, response }) if own == id => {
                let reply = match response {
                    WatchResponse::Created(at) | WatchResponse::Progress(at) => {
                        return *revision = *at;
                    }
                    WatchResponse::Events(events) => {
                        *revision = events.last().map_or(0, Event::revision).max(*revision);
                        etcdctl::Reply::Events(events.clone())
                    }
                    WatchResponse::Compacted(at) => etcdctl::Reply::Compacted(*at),
                    WatchResponse::Cancelled(error) => {
                        return self.finish(self.line.invocation.print_error(error), cx);
                    }
                };
                let stream =
                    client.watches().iter().find(|it| it.id == *id).and_then(|it| it.stream);
                let header = stream_header(stream.map(|(member, _)| member), *revision);
                self.print(self.line.invocation.print(header, &reply), cx);
            }
            _ => {}
        }
    }

    fn take_result(
        &mut self,
        call: &Call,
        result: &Result<Rc<Reply>, Failure>,
        cx: &mut Context<'_, impl Effects<Node>>,
    ) {
        let line = Rc::clone(&self.line);
        let Reply { header, response } = match result {
            Ok(reply) => &**reply,
            Err(failure) => return self.finish(line.invocation.print_error(failure), cx),
        };
        self.task = if line.contest().is_some() { Task::Recipe } else { Task::Done };
        let reply = match (response, line.command(), &*call.request) {
            (Response::Store(response), ..) => etcdctl::Reply::Store(response.clone()),
            (Response::LeaseKeepAlive(0), ..) => {
                return self.finish(line.invocation.print_expired(), cx);
            }
            (&Response::LeaseKeepAlive(ttl), &Command::LeaseKeepAlive { id, once }, _) => {
                if !once {
                    cx.command(ClientCommand::KeepAlive { lease: id, ttl });
                    self.task = Task::KeepAlive(id);
                }
                etcdctl::Reply::Renewed(id, ttl)
            }
            (Response::LeaseTimeToLive(state), &Command::LeaseTimeToLive { id, keys }, _) => {
                let state = state.as_ref().map(|state| etcdctl::TimeToLive {
                    remaining: state.remaining,
                    granted: state.granted,
                    keys: if keys { state.keys.clone() } else { Vec::new() },
                });
                etcdctl::Reply::TimeToLive(id, state)
            }
            (Response::LeaseLeases(ids), ..) => etcdctl::Reply::Leases(ids.clone()),
            (
                Response::Members(all),
                Command::EndpointStatus { .. } | Command::EndpointHealth { .. },
                _,
            ) => {
                self.task = Task::Poll(Poll::of(&line, all.members().iter(), cx));
                return;
            }
            (
                Response::Members(all),
                _,
                Request::MemberAdd(new) | Request::MemberAddLearner(new),
            ) => etcdctl::Reply::MemberAdded(line::member_id(*new), line::members(all)),
            (Response::Members(all), ..) => etcdctl::Reply::Members(line::members(all)),
            (Response::MoveLeader, Command::MoveLeader(to), _) => etcdctl::Reply::LeaderMoved(*to),
            _ => unreachable!("a response is of the kind of its request"),
        };
        self.show(*header, &reply, cx);
    }

    /// `lock` and `elect` read and print their key once they have acquired it.
    pub(super) fn take_milestone(
        &mut self,
        milestone: &Milestone,
        cx: &mut Context<'_, impl Effects<Node>>,
    ) {
        let is_election = matches!(self.line.command(), Command::Elect { .. });
        match milestone {
            Milestone::Requested => {}
            Milestone::Acquired { key, .. } => {
                let read = mvcc::Request::Range(Range::new(KeyRange::key(key.clone())));
                self.task = Task::Call(cx.call(read));
            }
            Milestone::Ended(Ending::Refused(error)) => self.finish(Printed::error(error), cx),
            Milestone::Ended(Ending::SessionExpired | Ending::KeyLost) => {
                let prefix = if is_election { "elect: " } else { "" };
                self.finish(Printed::error(format!("{prefix}session expired")), cx);
            }
            Milestone::Ended(_) => self.stop(cx),
        }
    }

    pub(super) fn show_leader(
        &mut self,
        revision: Revision,
        leader: KeyValue,
        cx: &mut Context<'_, impl Effects<Node>>,
    ) {
        let read = RangeResponse { revision, kvs: vec![leader], more: false, count: 0 };
        let reply = etcdctl::Reply::Store(mvcc::Response::Range(read));
        self.print(self.line.invocation.print(stream_header(None, revision), &reply), cx);
    }
}

/// The header of a watch response. Simulated streams do not carry the term, so it is omitted.
fn stream_header(member: Option<NodeId>, revision: Revision) -> etcdctl::Header {
    let member_id = member.map_or(0, line::member_id);
    etcdctl::Header { cluster_id: line::CLUSTER_ID, member_id, revision, raft_term: 0 }
}
