//! Parses and prints the actions of a scenario's script, and the conditions that trigger them.

use std::fmt;
use std::rc::Rc;

use protocol::NodeId;
use sim::{Bridge, Choice, Event, Fault, Step, World, fault_syntax};
use verify::{ActionError, Awaited};
use view_model::{MenuAction, MenuGroup};

use super::{named_message, node_conditions, paste, roles};
use crate::{Button, Cluster, CommandLine, Config, LeaderElection, Node, plain_choice};

/// Tests whether a condition holds after a step with these events.
pub type Predicate = Rc<dyn Fn(&World<Cluster>, &[Event<Node>]) -> bool>;

/// Joins conditions that have to hold at once.
pub(crate) const AND: &str = " and ";

/// What a script waits for.
#[derive(Clone)]
pub enum Condition {
    /// A server becomes leader in this step.
    LeaderElected,
    /// No running server leads.
    NoLeader,
    /// One of the node's [values](super::Description::condition_values): `s1 accepted x`.
    NodeValue(NodeId, String),
    /// A condition that only this system has.
    Custom(Predicate),
    /// All of these hold after the same step: `c1 acts and c2 acts`.
    All(Vec<Self>),
}

impl fmt::Debug for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Condition").finish_non_exhaustive()
    }
}

impl Condition {
    /// Parses a condition such as `s1 accepted x`. It must have the shape of a known example.
    pub(super) fn parse(config: &Config, text: &str) -> Result<Self, String> {
        // The whole text comes first, because the word may be data, or a system's own syntax.
        let whole = Self::parse_one(config, text);
        if whole.is_ok() || !text.contains(AND) {
            return whole;
        }
        let parts = text.split(AND).map(|part| Self::parse_one(config, part));
        parts.collect::<Result<_, _>>().map(Self::All)
    }

    fn parse_one(config: &Config, text: &str) -> Result<Self, String> {
        Self::parse_plain(config, text).or_else(|error| Self::of_leader(config, text).ok_or(error))
    }

    /// A condition on whichever server leads: `leader entries 2`.
    fn of_leader(config: &Config, text: &str) -> Option<Self> {
        let (role @ ("leader" | "primary"), state) = first_word(text) else { return None };
        let mut by_server = Vec::new();
        for name in config.roster.voters().map(|server| config.roster.name(server)) {
            let condition = Self::parse_plain(config, &format!("{name} {state}")).ok()?;
            by_server.push((name, condition));
        }
        let role = role.to_owned();
        Some(Self::Custom(Rc::new(move |world, events| {
            let Ok(leader) = roles::resolve(world, &role) else { return false };
            by_server
                .iter()
                .any(|(name, condition)| *name == leader && condition.holds(world, events))
        })))
    }

    fn parse_plain(config: &Config, text: &str) -> Result<Self, String> {
        match text {
            "leader elected" => return Ok(Self::LeaderElected),
            "no leader" => return Ok(Self::NoLeader),
            _ => {}
        }
        if let Some(predicate) = config.system.condition(config, text) {
            return predicate.map(Self::Custom);
        }
        let (name, state) = first_word(text);
        let node = config.roster.node(name).filter(|_| node_conditions::is_known(config, state));
        let node = node.ok_or_else(|| format!("Unknown condition “{text}”"))?;
        Ok(Self::NodeValue(node, state.to_owned()))
    }

    /// True if it holds after a step with these events.
    pub(super) fn holds(&self, world: &World<Cluster>, events: &[Event<Node>]) -> bool {
        match self {
            Self::LeaderElected => events.iter().any(|event| is_leader_elected(world, event)),
            Self::NoLeader => roles::leaders(world).is_empty(),
            Self::NodeValue(node, state) => {
                let values = world.config().system.condition_values(world, *node);
                values.iter().any(|(key, value)| {
                    format!("{key} {value}").trim_end().eq_ignore_ascii_case(state)
                })
            }
            Self::Custom(test) => test(world, events),
            Self::All(parts) => parts.iter().all(|part| part.holds(world, events)),
        }
    }
}

/// Where the first leader is not elected, it leads once the last node has started.
fn is_leader_elected(world: &World<Cluster>, event: &Event<Node>) -> bool {
    if let Event::Note { note, .. } = event {
        return world.config().elects_leader(note);
    }
    let Event::Started(node) = event else { return false };
    let is_last = world.host(*node).is_some_and(|host| host.boots == 1)
        && world.hosts().all(|(_, host)| 0 < host.boots);
    let election = world.config().election();
    is_last
        && election.is_none_or(LeaderElection::may_start_with_leader)
        && !roles::leaders(world).is_empty()
}

/// Parses an action that every system has: for timers, disks, connections and faults.
fn parse_common(world: &World<Cluster>, text: &str) -> Result<Choice<Node>, ActionError> {
    let config = world.config();
    let Config { roster, system, .. } = config;
    let servers = || system.members(config).iter().collect::<Vec<NodeId>>();
    let node = |name: &str| roster.node(name).ok_or_else(|| ActionError::unknown_node(name));
    let fault = |fault: Fault| Ok(Choice::Fault(Box::new(fault)));
    match text.split_whitespace().collect::<Vec<_>>()[..] {
        ["start", name] => Ok(Choice::Start(node(name)?)),
        ["sync", name] => Ok(Choice::Sync(node(name)?)),
        ["wake", name] => first_expiry(world, node(name)?),
        ["resume", "paused"] => match world.hosts().find(|(_, host)| host.paused) {
            Some((paused, _)) => fault(Fault::Resume(paused)),
            None => Err(ActionError::not_yet(
                Awaited::Pause,
                "waits for a node that is paused".to_owned(),
            )),
        },
        [verb @ ("deliver" | "drop"), link, kind]
            if !link.contains('#')
                && let Some((from, to)) = link.split_once('>') =>
        {
            let id = named_message::oldest(world, node(from)?, node(to)?, kind)?;
            fault(if verb == "drop" { Fault::Drop(id) } else { Fault::DeliverNow(id) })
        }
        ["close", endpoint, peer] => Ok(Choice::DetectDisconnect(node(endpoint)?, node(peer)?)),
        ["bridge", over] => fault(Fault::Bridge(Bridge::between_halves(&servers(), node(over)?))),
        ["ring"] => fault(Fault::Ring(servers())),
        ["timeout", name] if system.spec().program.is_some() => {
            expiry(world, node(name)?, "election")
        }
        ["timeout", name, timer] if system.spec().program.is_some() => {
            expiry(world, node(name)?, timer)
        }
        ["timeout", name] if let Some(timer) = system.timers().first() => {
            let timer = timer.name();
            Err(ActionError::Invalid(format!(
                "The timer is missing; enter one, as in timeout {name} {timer}"
            )))
        }
        ["timeout", name, timer] => {
            let timers = system.timers();
            let known = timers.iter().find(|known| known.name() == timer);
            let timer = known.ok_or_else(|| {
                let names: Vec<&str> = timers.iter().map(|timer| timer.name()).collect();
                let names = names.join(", ");
                ActionError::Invalid(format!("Unknown timer “{timer}” (choose from {names})"))
            })?;
            Ok(Choice::Expire(node(name)?, *timer))
        }
        _ => fault(
            fault_syntax::parse(text, &|name| roster.node(name))
                .map_err(|error| ActionError::from_parse_error(&error))?,
        ),
    }
}

/// The expiry of the node's timer that is due first, which need not have a name.
pub(super) fn first_expiry(
    world: &World<Cluster>,
    node: NodeId,
) -> Result<Choice<Node>, ActionError> {
    let timers = world.host(node).into_iter().flat_map(|host| &host.timers);
    let Some(armed) = timers.min_by_key(|armed| (armed.due, armed.set_at)) else {
        let reason = format!("{} has set no timer", world.display_name(node));
        return Err(ActionError::not_yet(Awaited::Node(node), reason));
    };
    Ok(Choice::Expire(node, armed.timer))
}

/// The expiry of a timer that a user's program has named. It is known only while it is set.
fn expiry(world: &World<Cluster>, node: NodeId, timer: &str) -> Result<Choice<Node>, ActionError> {
    let mut timers = world.host(node).into_iter().flat_map(|host| &host.timers);
    let armed =
        timers.find(|armed| armed.timer.name().eq_ignore_ascii_case(timer)).ok_or_else(|| {
            let reason = format!("{} has not set the timer “{timer}”", world.display_name(node));
            ActionError::not_yet(Awaited::Node(node), reason)
        })?;
    Ok(Choice::Expire(node, armed.timer))
}

/// The command for a choice, with node names in place of roles. It parses back to that choice.
pub fn command_text(config: &Config, choice: &Choice<Node>) -> String {
    let name = |node: NodeId| config.roster.name(node);
    match choice {
        Choice::Start(node) => format!("start {}", name(*node)),
        Choice::Sync(node) => format!("sync {}", name(*node)),
        Choice::DetectDisconnect(endpoint, peer) => {
            format!("close {} {}", name(*endpoint), name(*peer))
        }
        Choice::Expire(node, timer) => format!("timeout {} {}", name(*node), timer.name()),
        Choice::Deliver(id) => format!("deliver {}", fault_syntax::show_packet(*id, &name)),
        Choice::Fault(fault) => fault_syntax::show(fault, &name),
        Choice::Command(node, command) => {
            let command_line =
                config.system.spec().command_line.expect("it has parsed this command");
            command_line.script_command(config, *node, command)
        }
    }
}

/// Parses one normalised action: a command for a node, or an action that every system has.
pub(super) fn parse(world: &World<Cluster>, line: &str) -> Result<Choice<Node>, ActionError> {
    let config = world.config();
    let command_line = config.system.spec().command_line;
    let command = |name: &str, text: &str| {
        let (node, command_line) = (config.roster.node(name)?, command_line?);
        Some(command_line.parse(config, node, text).map(|command| Choice::Command(node, command)))
    };
    if command_line.is_some_and(CommandLine::is_verbatim) {
        let (target, text) = first_word(line.trim());
        if let Some(choice) = command(&roles::resolve(world, target)?, text) {
            return choice;
        }
    }
    let line = roles::resolve(world, line)?;
    let (name, text) = first_word(&line);
    if let Some(choice) = command(name, text) {
        return choice;
    }
    if let Some(action) = command_line.and_then(|command_line| command_line.action(world, &line)) {
        return action.map(|(node, command)| Choice::Command(node, command));
    }
    parse_common(world, &line)
}

/// A normalised action with node names in place of its roles. The data of a console stays as it is.
pub(super) fn without_roles(world: &World<Cluster>, line: &str) -> Result<String, ActionError> {
    let (target, text) = first_word(line);
    if paste::has_console(world.config()) && roles::is_target(world.config(), target) {
        return Ok(format!("{} {text}", roles::resolve(world, target)?));
    }
    roles::resolve(world, line)
}

/// The first word, and the rest.
fn first_word(text: &str) -> (&str, &str) {
    text.split_once(' ').unwrap_or((text, ""))
}

/// The error for a node that accepts no such command. It lists those that exist.
pub fn unknown_command(
    command_line: &dyn CommandLine,
    config: &Config,
    node: NodeId,
) -> ActionError {
    let examples = command_line.examples().iter().map(|(text, _)| *text);
    let buttons = command_line.buttons().iter().filter(|it| it.is_in_menu()).map(|it| it.command);
    let (name, all) =
        (config.roster.name(node), examples.chain(buttons).collect::<Vec<_>>().join(", "));
    ActionError::Invalid(format!("Unknown command for {name} (choose from {all})"))
}

/// A plain command as a button, with the reason why it cannot be done now.
pub fn menu_action(
    world: &World<Cluster>,
    verb: &str,
    text: String,
    label: String,
    help: &str,
) -> MenuAction {
    let disabled = match plain_choice(world, &text) {
        Ok(choice) => match world.check(&choice) {
            Ok(()) => world.config().system.ignore_reason(world, &Step { at: world.now(), choice }),
            Err(disabled) => Some(disabled.to_string()),
        },
        Err(error) => Some(error.into_reason()),
    };
    MenuAction { disabled, ..MenuAction::new(verb, label, text, help) }
}

/// Those of [`CommandLine::buttons`] that this node accepts.
pub fn buttons(world: &World<Cluster>, node: NodeId) -> MenuGroup {
    let (name, config) = (world.name(node), world.config());
    let title = config.system.spec().title.to_owned();
    let Some(command_line) = config.system.spec().command_line else {
        return MenuGroup { title, actions: Vec::new() };
    };
    let is_offered = |button: &&Button| {
        button.is_in_menu() && command_line.parse(config, node, button.command).is_ok()
    };
    let buttons = command_line.buttons().iter().filter(is_offered);
    let button = |button: &Button| {
        let label = format!("{name}: {}", button.label);
        menu_action(world, button.command, button.command_for(&name), label, button.help)
    };
    MenuGroup { title, actions: buttons.map(button).collect() }
}
