//! The small Raft.

use std::borrow::Cow;
use std::sync::Arc;

use stateright::Expectation;
use stateright::actor::{Actor, ActorModel, Id, Network, Out, model_timeout};

use super::super::small_raft::{Message, SERVERS, Server, is_unsafe};
use super::{SAFE, number, update_if_changed};

/// A server. It has an election timer if its ID is below `candidates`.
#[derive(Clone)]
pub(super) struct Process {
    candidates: u8,
}

impl Actor for Process {
    type Msg = Message;
    type State = Server;
    type Timer = ();
    type Random = ();
    type Storage = ();

    fn on_start(&self, id: Id, _: &Option<()>, out: &mut Out<Self>) -> Server {
        let server = Server::new(number(id), self.candidates);
        if server.is_candidate {
            out.set_timer((), model_timeout());
        }
        server
    }

    fn on_msg(
        &self,
        _: Id,
        state: &mut Cow<'_, Server>,
        from: Id,
        message: Message,
        out: &mut Out<Self>,
    ) {
        let send = &mut |to: u8, message| out.send(Id::from(usize::from(to)), message);
        let mut next = (**state).clone();
        next.receive(number(from), message, send);
        update_if_changed(state, next);
    }

    fn on_timeout(&self, _: Id, state: &mut Cow<'_, Server>, (): &(), out: &mut Out<Self>) {
        let send = &mut |to: u8, message| out.send(Id::from(usize::from(to)), message);
        state.to_mut().campaign(send);
    }
}

pub(super) fn model(candidates: u8) -> ActorModel<Process, (), ()> {
    ActorModel::new((), ())
        .init_network(Network::new_unordered_nonduplicating([]))
        .property(Expectation::Always, SAFE, |_, state| {
            !is_unsafe(state.actor_states.iter().map(Arc::as_ref))
        })
        .actors((0..SERVERS).map(|_| Process { candidates }))
}
