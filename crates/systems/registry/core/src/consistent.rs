//! The registry on etcd. An instance puts a key under a lease and renews the lease; a caller reads
//! and watches the keys of its service.
//!
//! The members and clients come from the `etcd` crate. This module embeds them and translates their
//! notes into registry notes, so that all backends can be compared.

use std::rc::Rc;

use etcd::{Client, ClientCommand, ClientConfig, ClientNote, ClientOutput, MemberConfig};
use protocol::{Effect, EffectList, Effects, Input, Micros, NodeId, Now, Process};

use crate::config::Config;
use crate::message::Message;
use crate::node::{Node, Record, Timer};
use crate::note::Note;

mod keys;
mod member;
mod registrar;
mod resolver;

pub use member::Member;
pub(crate) use registrar::Registrar;
pub(crate) use resolver::Resolver;

/// The settings of the etcd members: see [`Config::etcd`]. Watches report progress after each
/// `poll_interval`. Raft sends 4 heartbeats per election timeout where etcd sends 10, which keeps
/// long runs cheap. There are no snapshots, so a member restarts with an empty store.
pub fn etcd_config(members: u8, election_timeout: Micros, poll_interval: Micros) -> MemberConfig {
    let mut raft = MemberConfig::raft(members, Micros(election_timeout.0 / 4), election_timeout);
    raft.snapshot_count = None;
    MemberConfig { progress_interval: poll_interval, ..MemberConfig::new(raft) }
}

/// Converts an input for a nested process; `None` if the input is not addressed to it.
fn nested_input<Q: Process<Message = etcd::Message>>(
    input: Input<Node>,
    timer: impl FnOnce(Timer) -> Option<Q::Timer>,
) -> Option<Input<Q>> {
    match input {
        Input::Start => Some(Input::Start),
        Input::Message { from, message: Message::Etcd(message) } => {
            Some(Input::Message { from, message })
        }
        Input::Timer(it) => timer(it).map(Input::Timer),
        Input::Synced(write) => Some(Input::Synced(write)),
        Input::Closed { peer } => Some(Input::Closed { peer }),
        Input::Message { .. } | Input::Command(_) => None,
    }
}

/// Steps a nested process and forwards its effects. Unlike [`protocol::Nested`], it also returns
/// the notes, so that the enclosing node can translate them.
fn step_nested<Q: Process<Message = etcd::Message>>(
    process: &mut Q,
    now: Now,
    input: Input<Q>,
    wrap: fn(Q::Timer) -> Timer,
    out: &mut impl Effects<Node>,
) -> (Vec<Q::Note>, Vec<Q::Output>)
where
    Record: From<Q::Record>,
{
    let mut effects = EffectList::after(out.last_write());
    process.step(now, input, &mut effects);
    let (mut notes, mut outputs) = (Vec::new(), Vec::new());
    for effect in effects.list {
        match effect {
            Effect::Send { to, message, after } => {
                out.send_after(after, to, Message::Etcd(message));
            }
            Effect::Persist(_, record) => {
                out.persist(record.into());
            }
            Effect::SetTimer { timer, after, clock } => {
                out.set_timer_with_clock(clock, wrap(timer), after);
            }
            Effect::CancelTimer(timer) => out.cancel_timer(wrap(timer)),
            Effect::Exit => out.exit(),
            Effect::Note(note) => notes.push(note),
            Effect::Output(output) => outputs.push(output),
        }
    }
    (notes, outputs)
}

/// The etcd client inside an instance or a caller. It connects when it is first used.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Connection {
    client: Client,
}

impl Connection {
    /// `generation` must be unique among the clients that this node ever creates.
    fn new(config: &Config, node: NodeId, generation: u32) -> Self {
        let settings = ClientConfig {
            timeout: config.registry_timeout,
            failover_after: config.registry_timeout,
            ..ClientConfig::new(config.server_ids())
        };

        let endpoint = config.preferred_server(node);
        Self { client: Client::boot(Rc::new(settings), node, endpoint, generation) }
    }

    /// Sends a command. A command never completes a call synchronously, so there is no output.
    fn command(&mut self, now: Now, command: ClientCommand, out: &mut impl Effects<Node>) {
        step_nested(&mut self.client, now, Input::Command(command), Timer::Client, out);
    }

    /// Steps the client. `unavailable` builds the note for a member that has failed.
    fn step(
        &mut self,
        now: Now,
        input: Input<Node>,
        unavailable: fn(NodeId) -> Note,
        out: &mut impl Effects<Node>,
    ) -> Vec<ClientOutput> {
        let timer = |timer| if let Timer::Client(it) = timer { Some(it) } else { None };
        let Some(input) = nested_input(input, timer) else { return Vec::new() };
        let (notes, outputs) = step_nested(&mut self.client, now, input, Timer::Client, out);
        for note in notes {
            if let ClientNote::FailedOver { from, .. } = note {
                out.note(unavailable(from));
            }
        }
        outputs
    }
}
