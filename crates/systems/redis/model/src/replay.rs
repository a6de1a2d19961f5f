//! Replays a recording of `redis-cli`: each command goes from a simulated client to the simulated
//! server and back (`crates/systems/RECORDINGS.md`).

use redis::{Action, Bytes};
use sim::World;
use system_api::Cluster;
use system_api::recording::{Comparison, RecordedCommand, Session, Terminal};

use crate::nodes::Nodes;
use crate::system::{Redis, SPEC};

/// One console connected to a new, empty server.
pub(crate) struct RedisCli(Session);

impl Terminal for RedisCli {
    fn open() -> Self {
        let mut session = Session::new::<Redis>(SPEC.name, &[("think", "off")]);
        session.play_until(|_| None::<()>);
        Self(session)
    }

    fn run(&mut self, recorded: RecordedCommand<'_>) -> Result<Comparison, String> {
        let expected = recorded.output.map_err(|_| "errors of Redis belong in “out”")?;
        let expected = expected.trim_end_matches(['\r', '\n']).to_owned();
        let args = recorded.args.iter().cloned().map(Bytes::from).collect();
        self.0.command(self.0.world.config().command(Action::Console { server: None, args }));
        let reply = self.0.play_until(|Session { world, client, .. }| {
            Some(world.client(*client)?.console().next_back()?.reply.as_ref()?.to_string())
        });
        Ok(match reply.unwrap_or_else(|| "(no reply)".to_owned()) {
            simulated if simulated == expected => Comparison::Same,
            simulated => Comparison::Differs { simulated, recorded: expected },
        })
    }

    fn sleep(&mut self, ms: u64) -> Result<(), &'static str> {
        let fits = self.0.sleep(ms, World::<Cluster>::TIME_MAX);
        fits.then_some(()).ok_or("a case must last less than 24 hours")
    }
}
