//! The command lines of instances, callers and registry nodes.

use protocol::NodeId;
use registry::{Backend, Behaviour, Command, Discovery, InstancePhase};
use sim::World;
use system_api::{Button, Cluster, CommandLine, Config, Syntax};
use verify::ActionError;

use crate::nodes::{self, Nodes};
use crate::settings::METADATA_MAX;
use crate::system::Registry;

type Examples = &'static [(&'static str, &'static str)];

const DRAIN_HELP: &str = "Deregisters, keeps serving for the drain time, and stops";
const PRESERVATION_HELP: &str = "Stops evictions while too few heartbeats arrive";

const CALLER_COMMANDS: Examples = &[
    ("discover", "Asks the registry for the instances of its service, or of the one you name"),
    ("watch", "Watches its service instead of polling, and prints each change"),
    ("request", "Sends one request through the load balancer"),
];

const INSTANCE_COMMANDS: Examples = &[
    ("register version=2", "Starts a stopped instance, which registers with this metadata"),
    ("deregister", DRAIN_HELP),
    ("heartbeat", "Sends a heartbeat now"),
    ("fail", "Answers every request with 500"),
    ("hang", "Answers no request"),
    ("slow", "Answers every request late"),
    ("recover", "Answers normally again"),
];

const PEER_COMMANDS: Examples = &[
    ("evict i1", "Removes an instance from this node; a live one registers again"),
    ("self-preservation off", "Lets this peer evict however few heartbeats arrive"),
    ("self-preservation on", PRESERVATION_HELP),
];

const SYNTAX: Syntax = Syntax {
    is_data: |token| takes_metadata(token.before),
    rewrite: |_, line| {
        let (verb, argument) = line.text.split_once(' ').unwrap_or_default();
        let unquote = |quote| argument.trim().strip_prefix(quote)?.strip_suffix(quote);
        let name = unquote('"').or_else(|| unquote('\'')).filter(|_| !takes_metadata(verb));
        Ok(name.map_or_else(|| line.text.to_owned(), |name| format!("{verb} {name}")))
    },
    ..Syntax::PLAIN
};

/// Whether the command takes metadata, which is the rest of the line, verbatim.
fn takes_metadata(command: &str) -> bool {
    let verb = command.split(' ').next().unwrap_or_default();
    ["register", "start"].iter().any(|known| known.eq_ignore_ascii_case(verb))
}

/// Whether metadata has the words that would make its command a move.
fn needs_quotes(metadata: &str) -> bool {
    metadata.to_ascii_lowercase().contains("heard by ")
}

/// Metadata without the quotes that it needs. Any others are part of it.
fn unquoted(metadata: &str) -> &str {
    let inside = metadata.strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
    inside.filter(|inside| needs_quotes(inside)).unwrap_or(metadata)
}

/// The commands of a node. The members of an etcd cluster have none.
fn examples(config: &registry::Config, node: NodeId) -> Examples {
    match config.backend {
        _ if config.caller_ids().contains(node) => CALLER_COMMANDS,
        _ if config.instance_ids().contains(node) => INSTANCE_COMMANDS,
        Backend::Single => &PEER_COMMANDS[..1],
        Backend::Available => PEER_COMMANDS,
        Backend::Consistent => &[],
    }
}

const BUTTONS: &[Button] = &[
    Button::new("register", "Start", "Starts the stopped instance, which then registers")
        .first("i", "Register"),
    Button::new("deregister", "Drain and stop", DRAIN_HELP).first("i", "Deregister"),
    Button::new(
        "fail",
        "Fail requests",
        "Answers every request with 500, but keeps sending heartbeats",
    )
    .first("i", "Fail"),
    Button::new("hang", "Hang", "Answers no request, but keeps sending heartbeats"),
    Button::new("slow", "Respond slowly", "Answers every request late"),
    Button::new("recover", "Recover", "Answers requests normally again").first("i", "Recover"),
    Button::new("request", "Send a request", "Sends one request through the load balancer"),
    Button::new("watch", "Watch", "Watches the registry for changes instead of polling it")
        .first("c", "Watch"),
    Button::new(
        "self-preservation off",
        "Disable self-preservation",
        "Evicts however few heartbeats arrive",
    ),
    Button::new("self-preservation on", "Enable self-preservation", PRESERVATION_HELP),
];

impl CommandLine for Registry {
    fn examples(&self) -> Examples {
        CALLER_COMMANDS
    }

    fn examples_of(&self, config: &Config, node: NodeId) -> Examples {
        examples(nodes::core_config(config), node)
    }

    fn buttons(&self) -> &'static [Button] {
        BUTTONS
    }

    fn is_verbatim(&self) -> bool {
        true
    }

    fn syntax(&self) -> &'static Syntax {
        &SYNTAX
    }

    fn parse(
        &self,
        config: &Config,
        node: NodeId,
        text: &str,
    ) -> Result<Box<system_api::Message>, ActionError> {
        let (verb, argument) = text.trim().split_once(' ').unwrap_or((text.trim(), ""));
        let verb = verb.to_ascii_lowercase();
        let verb = match verb.as_str() {
            "start" => "register",
            "stop" => "deregister",
            other => other,
        };
        let known = examples(nodes::core_config(config), node).iter();
        let mut verbs: Vec<&str> = known.filter_map(|(text, _)| text.split(' ').next()).collect();
        if verbs.contains(&verb) {
            return Ok(config.command(command(config, node, verb, argument.trim())?));
        }
        verbs.dedup();
        let name = config.roster.name(node);
        Err(ActionError::Invalid(match verbs.join(", ").as_str() {
            "" => format!("{name} takes no commands; enter one for an instance or a caller"),
            all => format!("Unknown command for {name} (choose from {all})"),
        }))
    }

    fn is_read(&self, command: &system_api::Message) -> bool {
        matches!(command.get(), Command::Discover(_) | Command::Request)
    }

    fn print(&self, config: &Config, command: &system_api::Message) -> String {
        line(config, command.get())
    }

    fn effect(&self, command: &system_api::Message) -> Option<String> {
        let effect = match command.get() {
            Command::Start(_) => "is started",
            Command::Stop => "is asked to stop",
            Command::Request => "sends a request",
            Command::Watch => "switches from polling to a watch",
            Command::Heartbeat => "sends a heartbeat",
            Command::SetBehaviour(_)
            | Command::Discover(_)
            | Command::Evict(_)
            | Command::SelfPreservation(_) => return None,
        };
        Some(effect.to_owned())
    }

    fn wait_reason(
        &self,
        world: &World<Cluster>,
        node: NodeId,
        command: &system_api::Message,
    ) -> Option<String> {
        let reason = rejection(world, node, command.get())?;
        Some(format!("{} {reason}", world.display_name(node)))
    }
}

fn command(
    config: &Config,
    node: NodeId,
    verb: &str,
    argument: &str,
) -> Result<Command, ActionError> {
    let invalid = ActionError::Invalid;
    let registry = nodes::core_config(config);
    Ok(match (verb, argument) {
        ("register", "") => Command::Start(None),
        ("register", metadata) if unquoted(metadata).chars().count() <= METADATA_MAX => {
            Command::Start(Some(unquoted(metadata).into()))
        }
        ("register", _) => {
            return Err(invalid(format!("Enter metadata of at most {METADATA_MAX} characters")));
        }
        ("discover", "") => Command::Discover(registry.service_of(node)),
        ("discover", name) => {
            let service = registry.service_ids().find(|it| **registry.service_name(*it) == *name);
            let all = registry.services.join(", ");
            let unknown = || invalid(format!("Unknown service “{name}” (choose from {all})"));
            Command::Discover(service.ok_or_else(unknown)?)
        }
        ("evict", name) => {
            let named = config.roster.node(&name.to_ascii_lowercase());
            let instance = named.filter(|it| registry.instance_ids().contains(*it));
            let unknown = || invalid("Enter an instance, as in evict i1".into());
            Command::Evict(instance.ok_or_else(unknown)?)
        }
        ("self-preservation", it) if it.eq_ignore_ascii_case("on") => {
            Command::SelfPreservation(true)
        }
        ("self-preservation", it) if it.eq_ignore_ascii_case("off") => {
            Command::SelfPreservation(false)
        }
        ("self-preservation", _) => {
            return Err(invalid("Enter self-preservation on, or self-preservation off".into()));
        }
        ("deregister", "") => Command::Stop,
        ("heartbeat", "") => Command::Heartbeat,
        ("fail", "") => Command::SetBehaviour(Behaviour::Failing),
        ("hang", "") => Command::SetBehaviour(Behaviour::Hanging),
        ("slow", "") => Command::SetBehaviour(Behaviour::Slow),
        ("recover", "") => Command::SetBehaviour(Behaviour::Healthy),
        ("request", "") => Command::Request,
        ("watch", "") => Command::Watch,
        _ => return Err(invalid(format!("{verb} takes no arguments"))),
    })
}

/// Formats a command as a user would type it.
pub(crate) fn line(config: &Config, command: &Command) -> String {
    let text = match command {
        Command::Start(Some(metadata)) if needs_quotes(metadata) => {
            return format!("register \"{metadata}\"");
        }
        Command::Start(Some(metadata)) => return format!("register {metadata}"),
        Command::Discover(it) => {
            return format!("discover {}", nodes::core_config(config).service_name(*it));
        }
        Command::Evict(instance) => return format!("evict {}", config.roster.name(*instance)),
        Command::Start(None) => "register",
        Command::Stop => "deregister",
        Command::Heartbeat => "heartbeat",
        Command::SetBehaviour(Behaviour::Failing) => "fail",
        Command::SetBehaviour(Behaviour::Hanging) => "hang",
        Command::SetBehaviour(Behaviour::Slow) => "slow",
        Command::SetBehaviour(Behaviour::Healthy) => "recover",
        Command::Request => "request",
        Command::Watch => "watch",
        Command::SelfPreservation(true) => "self-preservation on",
        Command::SelfPreservation(false) => "self-preservation off",
    };
    text.to_owned()
}

/// Why the command would have no effect now, phrased to follow the node's name.
fn rejection(world: &World<Cluster>, node: NodeId, command: &Command) -> Option<&'static str> {
    let instance = || world.instance(node);
    match command {
        Command::Start(_) => {
            (instance()?.phase() != InstancePhase::Stopped).then_some("is already running")
        }
        Command::Stop | Command::Heartbeat | Command::SetBehaviour(_)
            if instance()?.phase() == InstancePhase::Stopped =>
        {
            Some("is stopped")
        }
        Command::Stop | Command::Heartbeat => {
            (instance()?.phase() == InstancePhase::Draining).then_some("is draining")
        }
        Command::SetBehaviour(requested) => {
            (instance()?.behaviour() == *requested).then_some("already answers in this way")
        }
        Command::Watch => {
            (world.caller(node)?.discovery() == Discovery::Watch).then_some("is already watching")
        }
        Command::Evict(id) => {
            let rows = world.node(node)?.rows();
            let is_listed = rows.iter().any(|row| row.endpoint.registration.instance == *id);
            (!is_listed).then_some("does not list this instance")
        }
        Command::SelfPreservation(requested) => (world.server(node)?.has_self_preservation()
            == *requested)
            .then_some("already has this setting"),
        Command::Request | Command::Discover(_) => None,
    }
}
