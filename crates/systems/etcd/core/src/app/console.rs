//! The `etcdctl` console of a client. Commands run concurrently, as if in separate terminals.

mod exchange;
mod line;
mod poll;

use std::collections::VecDeque;
use std::rc::Rc;

use etcdctl::Command;
use mvcc::{KeyValue, Revision};
use protocol::Effects;

pub use exchange::Exchange;
pub use line::Line;

use super::Milestone;
use super::context::Context;
use crate::api::WatchResponse;
use crate::client::{Client, ClientOutput};
use crate::message::Message;
use crate::node::Node;

/// The number of commands that the console keeps, which also limits the running commands.
const SCROLLBACK: usize = 20;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Console(VecDeque<Exchange>);

impl Console {
    pub(super) fn exchanges(&self) -> impl DoubleEndedIterator<Item = &Exchange> {
        self.0.iter()
    }

    pub(super) fn is_running(&self) -> bool {
        self.0.iter().any(Exchange::is_running)
    }

    fn running(&mut self) -> impl DoubleEndedIterator<Item = &mut Exchange> {
        self.0.iter_mut().filter(|exchange| exchange.is_running())
    }

    pub(super) fn refusal(&self, line: &Line, client: &Client) -> Option<&'static str> {
        if self.0.iter().filter(|exchange| exchange.is_running()).count() == SCROLLBACK {
            return Some("has too many running commands. Wait, or enter interrupt");
        }
        let Command::LeaseKeepAlive { id, once: false } = line.command() else { return None };
        client.leases().any(|lease| lease == *id).then_some("already keeps this lease alive")
    }

    pub(super) fn run(&mut self, line: &Rc<Line>, cx: &mut Context<'_, impl Effects<Node>>) {
        if self.0.len() == SCROLLBACK
            && let Some(oldest) = self.0.iter().position(|exchange| !exchange.is_running())
        {
            self.0.remove(oldest);
        }
        self.0.push_back(Exchange::start(line, cx));
    }

    /// Stops the newest running command, and returns it.
    pub(super) fn interrupt(
        &mut self,
        cx: &mut Context<'_, impl Effects<Node>>,
    ) -> Option<Rc<Line>> {
        let exchange = self.running().next_back()?;
        exchange.stop(cx);
        Some(Rc::clone(exchange.line()))
    }

    pub(super) fn take(
        &mut self,
        output: &ClientOutput,
        client: &Client,
        cx: &mut Context<'_, impl Effects<Node>>,
    ) {
        self.running().for_each(|exchange| exchange.take(output, client, cx));
    }

    /// Fails an `etcdctl watch` that the member cancels. The client itself would resume the watch.
    pub(super) fn take_message(
        &mut self,
        message: &Message,
        client: &Client,
        cx: &mut Context<'_, impl Effects<Node>>,
    ) {
        if let Message::Watched(serial, response @ WatchResponse::Cancelled(_)) = message
            && let Some(watch) =
                client.watches().iter().find(|it| it.stream.is_some_and(|(_, own)| own == *serial))
        {
            self.take(
                &ClientOutput::Watched { id: watch.id, response: response.clone() },
                client,
                cx,
            );
        }
    }

    pub(super) fn take_milestone(
        &mut self,
        milestone: &Milestone,
        cx: &mut Context<'_, impl Effects<Node>>,
    ) {
        let contending = self.running().filter(|exchange| exchange.line().contest().is_some());
        contending.for_each(|exchange| exchange.take_milestone(milestone, cx));
    }

    pub(super) fn show_leader(
        &mut self,
        revision: Revision,
        leader: KeyValue,
        cx: &mut Context<'_, impl Effects<Node>>,
    ) {
        if let Some(exchange) = self.running().find(|it| it.line().observed().is_some()) {
            exchange.show_leader(revision, leader, cx);
        }
    }
}
