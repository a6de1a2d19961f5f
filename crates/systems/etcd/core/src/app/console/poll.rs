//! Probes several members in parallel: for status or health, or to find the leader or a live
//! member.

use std::rc::Rc;

use etcdctl::{Command, Health, Printed, Status};
use mvcc::{KeyRange, Range};
use protocol::{Effects, Micros, NodeId};

use super::line::{self, Line};
use crate::api::{Failure, Reply, Request, Response};
use crate::app::context::Context;
use crate::client::CallId;
use crate::node::Node;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Poll {
    started: Micros,
    /// Each probed member with its call, and the result once it arrives.
    asked: Vec<(NodeId, CallId, Option<Answer>)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Answer {
    result: Result<Rc<Reply>, Failure>,
    took: Micros,
}

/// The next step of the command: send its request to a member, or print and finish.
pub(super) enum Verdict {
    Send(NodeId),
    Print(Printed),
}

impl Poll {
    /// Starts the probe that must precede the command, if it needs one.
    pub(super) fn before(line: &Line, cx: &mut Context<'_, impl Effects<Node>>) -> Option<Self> {
        use Command::{EndpointHealth, EndpointStatus, MoveLeader};
        let config = cx.config;
        let members =
            if line.endpoints.is_empty() { &config.client.endpoints } else { &line.endpoints };
        let is_needed = match (line.command(), line.endpoints.len()) {
            (EndpointStatus { cluster } | EndpointHealth { cluster }, _) => !cluster,
            (MoveLeader(_), _) | (_, 2..) => true,
            _ => false,
        };
        is_needed.then(|| Self::of(line, members.iter().copied(), cx))
    }

    pub(super) fn of(
        line: &Line,
        members: impl Iterator<Item = NodeId>,
        cx: &mut Context<'_, impl Effects<Node>>,
    ) -> Self {
        let asked = members.map(|member| (member, cx.call_at(Some(member), request(line)), None));
        Self { asked: asked.collect(), started: cx.now }
    }

    pub(super) fn take(
        &mut self,
        line: &Line,
        call: CallId,
        result: &Result<Rc<Reply>, Failure>,
        now: Micros,
    ) -> Option<Verdict> {
        let (member, _, answer) = self.asked.iter_mut().find(|(_, id, _)| *id == call)?;
        *answer = Some(Answer { result: result.clone(), took: Micros(now.0 - self.started.0) });
        let member = *member;
        let answers =
            self.asked.iter().map(|(member, _, it)| Some((line.endpoint(*member), it.as_ref()?)));
        let answers: Option<Vec<_>> = answers.collect();
        let leads = |reply: &Reply| matches!(reply.response, Response::Status(it) if it.leader == Some(member));
        Some(match (line.command(), result) {
            (Command::EndpointStatus { .. }, _) => Verdict::Print(statuses(line, answers?)),
            (Command::EndpointHealth { .. }, _) => Verdict::Print(healths(line, answers?)),
            (Command::MoveLeader(_), Ok(reply)) if leads(reply) => Verdict::Send(member),
            (Command::MoveLeader(_), _) => {
                let asked: Vec<_> = answers?.into_iter().map(|(endpoint, _)| endpoint).collect();
                Verdict::Print(Printed::error(format!(
                    "no leader endpoint given at [{}]",
                    asked.join(" ")
                )))
            }
            (_, Ok(_)) => Verdict::Send(member),
            (_, Err(failure)) => {
                answers.map(|_| Verdict::Print(line.invocation.print_error(failure)))?
            }
        })
    }
}

/// A member is healthy if it serves a linearizable read.
fn request(line: &Line) -> Request {
    match matches!(line.command(), Command::EndpointHealth { .. }) {
        true => mvcc::Request::Range(Range::new(KeyRange::key("health"))).into(),
        false => Request::Status,
    }
}

fn statuses(line: &Line, answers: Vec<(String, &Answer)>) -> Printed {
    let (mut all, mut failures) = (Vec::new(), Printed::default());
    for (endpoint, answer) in answers {
        match answer.result.as_deref() {
            Ok(Reply { header, response: Response::Status(status) }) => all.push(Status {
                endpoint,
                header: line::header(*header),
                db_size: status.db_size,
                leader: status.leader.map(line::member_id),
                is_learner: status.is_learner,
                raft_index: status.commit.0,
                applied_index: status.applied.0,
            }),
            Ok(_) => unreachable!("a response is of the kind of its request"),
            Err(why) => {
                let text = format!("Failed to get the status of endpoint {endpoint} ({why})");
                failures = failures.then(&Printed::warning(text));
            }
        }
    }
    failures.then(&line.invocation.print(etcdctl::Header::default(), &etcdctl::Reply::Status(all)))
}

fn healths(line: &Line, answers: Vec<(String, &Answer)>) -> Printed {
    let health = |(endpoint, answer): (String, &Answer)| Health {
        endpoint,
        took_us: answer.took.0,
        error: answer.result.as_ref().err().map(Failure::to_string),
    };
    let all = answers.into_iter().map(health).collect();
    line.invocation.print(etcdctl::Header::default(), &etcdctl::Reply::Health(all))
}
