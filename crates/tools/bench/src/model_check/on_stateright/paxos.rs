//! The small Paxos, with the clients and the linearizability tester of `stateright`.

use std::borrow::Cow;

use stateright::Expectation;
use stateright::actor::register::{RegisterActor, RegisterMsg};
use stateright::actor::{Actor, ActorModel, Id, Network, Out};
use stateright::semantics::LinearizabilityTester;
use stateright::semantics::register::Register;

use super::super::small_paxos::{Message, SERVERS, Server, Value};
use super::{SAFE, number, update_if_changed};

/// A message in the protocol of `stateright`'s register clients.
type WireMessage = RegisterMsg<u64, char, Message>;

#[derive(Clone)]
pub(super) struct Process;

impl Actor for Process {
    type Msg = WireMessage;
    type State = Server;
    type Timer = ();
    type Random = ();
    type Storage = ();

    fn on_start(&self, id: Id, _: &Option<()>, _: &mut Out<Self>) -> Server {
        Server::new(number(id))
    }

    fn on_msg(
        &self,
        _: Id,
        state: &mut Cow<'_, Server>,
        from: Id,
        wire: WireMessage,
        out: &mut Out<Self>,
    ) {
        let message = match wire {
            RegisterMsg::Internal(message) => message,
            RegisterMsg::Put(..) => Message::Put,
            RegisterMsg::Get(_) => Message::Get,
            RegisterMsg::PutOk(_) | RegisterMsg::GetOk(..) => return,
        };
        let send = &mut |to: u8, message| {
            // A client's first request ID is its node ID, and its second is twice that.
            let wire = match message {
                Message::PutOk => RegisterMsg::PutOk(to.into()),
                Message::GetOk(value) => RegisterMsg::GetOk(2 * u64::from(to), letter(value)),
                Message::Put
                | Message::Get
                | Message::Prepare(_)
                | Message::Prepared(..)
                | Message::Accept(..)
                | Message::Accepted(_)
                | Message::Decided(..) => RegisterMsg::Internal(message),
            };
            out.send(Id::from(usize::from(to)), wire);
        };
        let mut next = (**state).clone();
        next.receive(number(from), message, send);
        update_if_changed(state, next);
    }
}

/// The value that this client writes.
fn letter(client: Value) -> char {
    char::from(b'A' + client - SERVERS)
}

/// The model, whose history holds the clients' invocations and responses.
type Paxos = ActorModel<RegisterActor<Process>, (), LinearizabilityTester<Id, Register<char>>>;

pub(super) fn model(clients: u8) -> Paxos {
    let server_count = usize::from(SERVERS);
    ActorModel::new((), LinearizabilityTester::new(Register(char::default())))
        .actors((0..SERVERS).map(|_| RegisterActor::Server(Process)))
        .actors((0..clients).map(|_| RegisterActor::Client { put_count: 1, server_count }))
        .init_network(Network::new_unordered_nonduplicating([]))
        .property(Expectation::Always, SAFE, |_, state| {
            state.history.serialized_history().is_some()
        })
        .record_msg_in(RegisterMsg::record_returns)
        .record_msg_out(RegisterMsg::record_invocations)
}
