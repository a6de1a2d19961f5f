//! A client's command line: lock commands for its worker, and `redis-cli` for everything else.

use protocol::{Micros, NodeId};
use redis::{Action, Bytes, Client, Command, Exchange, Reply, join_line, split_line};
use run_format::duration::{parse_us, show_us};
use scene::ConsolePanel;
use sim::World;
use system_api::{Button, Cluster, CommandLine, Config, QUEUED, Syntax};
use verify::ActionError;

use crate::nodes::{self, Nodes};
use crate::system::Redis;

/// A saved action has 200 characters, including the name of the client.
const LINE_MAX: usize = 197;
const ACQUIRE_US_MAX: u64 = 600_000_000;

/// The commands for the worker. All others go to a server.
pub(crate) const WORKER_VERBS: [&str; 6] =
    ["acquire", "try-acquire", "extend", "write", "release", "interrupt"];

const BUTTONS: &[Button] = &[
    Button::new("acquire", "Acquire", "Tries to acquire the lock until the acquire timeout")
        .first("c", "Acquire"),
    Button::new("try-acquire", "Try once", "Makes one attempt to acquire the lock"),
    Button::new("write", "Write", "Writes to the storage and keeps the lock"),
    Button::new("extend", "Extend", "Resets the TTL of the lock"),
    Button::new("release", "Release", "Releases the lock").first("c", "Release"),
    Button::new(
        "interrupt",
        "Interrupt",
        "Interrupts the worker thread; the process keeps running",
    ),
];

impl CommandLine for Redis {
    fn examples(&self) -> &'static [(&'static str, &'static str)] {
        &[
            ("GET lock", "Shows the holder's token"),
            ("PTTL lock", "Shows the remaining TTL in milliseconds"),
            ("SET lock mine NX PX 10000", "Acquires the lock manually if it is free"),
            (
                "EVAL \"if redis.call('get',KEYS[1]) == ARGV[1] then \
                 return redis.call('del',KEYS[1]) else return 0 end\" 1 lock mine",
                "Deletes the lock if it has this token",
            ),
            (
                "EVAL \"if redis.call('get',KEYS[1]) == ARGV[1] then \
                 return redis.call('pexpire',KEYS[1],ARGV[2]) else return 0 end\" 1 lock mine 10000",
                "Resets the TTL if the lock has this token",
            ),
            ("DEL lock", "Deletes the lock without checking its holder"),
            ("INCR fence", "Takes the next fencing token"),
            ("WAIT 1 100", "Waits up to 100 ms for one replica"),
            ("redis-cli -h s1 GET lock", "Sends a command to a particular server"),
            ("INFO replication", "Shows the role of the server, and its replicas"),
            ("acquire 5s", "Makes the worker try to acquire the lock for 5 s"),
        ]
    }

    fn buttons(&self) -> &'static [Button] {
        BUTTONS
    }

    fn is_verbatim(&self) -> bool {
        true
    }

    fn syntax(&self) -> &'static Syntax {
        &crate::syntax::SYNTAX
    }

    fn parse(
        &self,
        config: &Config,
        node: NodeId,
        text: &str,
    ) -> Result<Box<system_api::Message>, ActionError> {
        if !config.roster.is_client(node) {
            let reason = "Only clients take commands. To choose a server, enter c1 -h s1 GET lock";
            return Err(ActionError::Invalid(reason.to_owned()));
        }
        let command = config.command(match text.strip_prefix(QUEUED) {
            Some(text) => Action::Queued(Box::new(action(config, text)?)),
            None => action(config, text)?,
        });
        if LINE_MAX < self.print(config, &command).chars().count() {
            let reason = format!("A command has at most {LINE_MAX} characters, including escapes");
            return Err(ActionError::Invalid(reason));
        }
        Ok(command)
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the other commands read well as typed")]
    fn effect(&self, command: &system_api::Message) -> Option<String> {
        let effect = match command.get() {
            Action::Acquire(_) => "asks for the lock",
            Action::Release => "releases the lock",
            _ => return None,
        };
        Some(effect.to_owned())
    }

    fn is_read(&self, command: &system_api::Message) -> bool {
        matches!(command.get(), Action::Console { args, .. } if Command::parse(args).is_ok_and(|it| it.is_read()))
    }

    fn print(&self, config: &Config, command: &system_api::Message) -> String {
        match command.get() {
            Action::Acquire(None) => "try-acquire".to_owned(),
            Action::Acquire(timeout) if *timeout == nodes::core_config(config).acquire_timeout => {
                "acquire".to_owned()
            }
            Action::Acquire(Some(timeout)) => format!("acquire {}", show_us(timeout.0)),
            Action::Extend => "extend".to_owned(),
            Action::Write => "write".to_owned(),
            Action::Release => "release".to_owned(),
            Action::Interrupt => "interrupt".to_owned(),
            Action::Console { server, args } => line(config, *server, args),
            Action::Queued(action) => {
                format!("{QUEUED}{}", self.print(config, &config.command(Action::clone(action))))
            }
        }
    }

    fn wait_reason(
        &self,
        world: &World<Cluster>,
        node: NodeId,
        command: &system_api::Message,
    ) -> Option<String> {
        let reason = world.client(node)?.rejection(command.get())?;
        Some(format!("{} {reason}", world.display_name(node)))
    }
}

fn action(config: &Config, text: &str) -> Result<Action, ActionError> {
    let invalid = |reason: &str| ActionError::Invalid(reason.to_owned());
    let args = split_line(text).ok_or_else(|| invalid("Invalid argument(s): check the quotes"))?;
    let keywords: Vec<String> = args.iter().map(Bytes::keyword).collect();
    Ok(match keywords.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["acquire"] => Action::Acquire(nodes::core_config(config).acquire_timeout),
        ["acquire", ref timeout @ ..] => {
            let us = parse_us(&timeout.concat()).ok().filter(|us| *us <= ACQUIRE_US_MAX);
            let us = us.ok_or_else(|| invalid("Enter a timeout up to 10 min, as in acquire 5s"))?;
            Action::Acquire((0 < us).then_some(Micros(us)))
        }
        ["try-acquire"] => Action::Acquire(None),
        ["extend"] => Action::Extend,
        ["write"] => Action::Write,
        ["release"] => Action::Release,
        ["interrupt"] => Action::Interrupt,
        [verb, ..] if WORKER_VERBS.contains(&verb) => {
            return Err(invalid(&format!("{verb} takes no arguments")));
        }
        _ => redis_cli(config, &args)?,
    })
}

/// Parses a `redis-cli` command. A malformed one gets Redis's error without being sent, so the run
/// is unchanged.
fn redis_cli(config: &Config, line: &[Bytes]) -> Result<Action, ActionError> {
    let (server, args) = match line {
        [flag, host, args @ ..] if flag.text() == "-h" => {
            let absent = || ActionError::UnknownNode(format!("Unknown Redis server {host}"));
            let redis = nodes::core_config(config);
            let listens =
                |node: &NodeId| redis.server_ids().union(redis.sentinel_ids()).contains(*node);
            (Some(config.roster.node(&host.keyword()).filter(listens).ok_or_else(absent)?), args)
        }
        _ => (None, line),
    };
    let mut args = args.to_vec();
    let Some(name) = args.first_mut() else {
        return Err(ActionError::Invalid("Enter a command, such as GET lock".to_owned()));
    };
    if name.starts_with(b"-") {
        return Err(ActionError::Invalid(format!(
            "Unsupported option {name}: only -h HOST and -p PORT are simulated"
        )));
    }
    *name = name.text().to_ascii_uppercase().into();
    match Command::parse(&args).map_err(Reply::Error) {
        Ok(_) => Ok(Action::Console { server, args }),
        Err(error) if Command::is_known(&args[0]) => Err(ActionError::Invalid(error.to_string())),
        Err(_) if ["debug", "shutdown"].contains(&args[0].keyword().as_str()) => {
            let reason = "is not simulated. Inject a fault instead, such as pause s1 or crash s1";
            Err(ActionError::Invalid(format!("{} {reason}", args[0])))
        }
        Err(error) => Err(ActionError::Invalid(format!(
            "{} (Synod simulates {})",
            error.to_string().trim_end(),
            Command::NAMES.join(", ")
        ))),
    }
}

fn line(config: &Config, server: Option<NodeId>, args: &[Bytes]) -> String {
    let host = server.map(|server| format!("-h {} ", config.roster.name(server)));
    host.unwrap_or_default() + &join_line(args)
}

/// The transcript of a client's console.
pub(crate) fn console(world: &World<Cluster>, id: NodeId) -> ConsolePanel {
    let client = world.client(id);
    let master = client.map(Client::master);
    let exchange = |it: &Exchange| {
        let other = Some(it.server).filter(|server| Some(*server) != master);
        (line(world.config(), other, &it.args), it.reply.as_ref().map(Reply::to_string))
    };
    ConsolePanel {
        actor: id.0,
        prompt: master
            .map_or("not connected>".to_owned(), |it| format!("{}:6379>", world.name(it))),
        exchanges: client.into_iter().flat_map(Client::console).map(exchange).collect(),
        tables: Vec::new(),
    }
}
