//! The commands and conditions of scripts.

use std::fmt;
use std::rc::Rc;

use protocol::{NodeId, Process};
use sim::{Bridge, Choice, Event, Fault, Step, World, fault_words};
use verify::ActionError;

use super::{Cluster, CommandLine, Config, LeaderElection, Node, Roster, Timer, roles};
use crate::contract::MenuAction;
use crate::system_view::SystemView;

/// Tells whether a condition holds after a step with these events.
pub type Test = Rc<dyn Fn(&World<Cluster>, &[Event<Node>]) -> bool>;

/// What a script waits for.
#[derive(Clone)]
pub enum Condition {
    /// A server becomes leader in this step.
    LeaderElected,
    /// No running server leads.
    NoLeader,
    /// One of [`Description::script_facts`](super::Description::script_facts): `s1 accepted x`.
    Fact(NodeId, String),
    /// A condition that only this system has.
    Own(Test),
}

impl fmt::Debug for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Condition").finish_non_exhaustive()
    }
}

impl Condition {
    /// Reads `s1 accepted x`. The states are given by examples; a word after the first may be any.
    pub(super) fn read(config: &Config, words: &str) -> Result<Self, String> {
        match words {
            "leader elected" => return Ok(Self::LeaderElected),
            "no leader" => return Ok(Self::NoLeader),
            _ => {}
        }
        if let Some(own) = config.which.condition(config, words) {
            return own.map(Self::Own);
        }
        let (name, state) = first_word(words);
        let shape =
            |state: &str| (state.split(' ').next().map(str::to_owned), state.split(' ').count());
        let states = config.which.spec().script_facts;
        let known = states.iter().any(|known| shape(known) == shape(state));
        let node = config.roster.node(name).filter(|_| known);
        let node = node.ok_or_else(|| format!("Unknown condition “{words}”"))?;
        Ok(Self::Fact(node, state.to_owned()))
    }

    /// True if it holds after a step with these events.
    pub(super) fn holds(&self, world: &World<Cluster>, events: &[Event<Node>]) -> bool {
        match self {
            Self::LeaderElected => events.iter().any(|event| begins_to_lead(world, event)),
            Self::NoLeader => roles::leaders(world).is_empty(),
            Self::Fact(node, state) => {
                let facts = world.config().which.script_facts(world, *node);
                facts.iter().any(|(key, value)| {
                    format!("{key} {value}").trim_end().eq_ignore_ascii_case(state)
                })
            }
            Self::Own(test) => test(world, events),
        }
    }
}

/// Where the first leader is not elected, it leads once the last node has started.
fn begins_to_lead(world: &World<Cluster>, event: &Event<Node>) -> bool {
    if let Event::Note { note, .. } = event {
        return Cluster::elects_leader(world.config(), note);
    }
    let Event::Started(node) = event else { return false };
    let is_last = world.host(*node).is_some_and(|host| host.boots == 1)
        && world.hosts().all(|(_, host)| 0 < host.boots);
    let election = world.config().which.leader(world.config());
    is_last
        && election.is_none_or(LeaderElection::may_start_with_leader)
        && !roles::leaders(world).is_empty()
}

/// Reads an action that every system has: for timers, disks, connections and faults. `servers` are
/// those that a bridge or a ring connects.
pub fn plain_choice<N: Process>(
    words: &str,
    roster: &Roster,
    timers: &[(&'static str, N::Timer)],
    servers: &[NodeId],
) -> Result<Choice<N>, ActionError> {
    let node = |name: &str| roster.node(name).ok_or_else(|| ActionError::absent(name));
    let fault = |fault: Fault| Ok(Choice::Fault(Box::new(fault)));
    match words.split_whitespace().collect::<Vec<_>>()[..] {
        ["start", name] => Ok(Choice::Start(node(name)?)),
        ["sync", name] => Ok(Choice::Sync(node(name)?)),
        ["close", end, peer] => Ok(Choice::Close(node(end)?, node(peer)?)),
        ["bridge", over] => fault(Fault::Bridge(Bridge::between_halves(servers, node(over)?))),
        ["ring"] => fault(Fault::Ring(servers.to_vec())),
        ["timeout", name, timer] => {
            let known = timers.iter().find(|(known, _)| *known == timer);
            let (_, timer) = known.ok_or_else(|| {
                let names: Vec<&str> = timers.iter().map(|(name, _)| *name).collect();
                let names = names.join(", ");
                ActionError::Never(format!("Unknown timer “{timer}” (choose from {names})"))
            })?;
            Ok(Choice::Expire(node(name)?, *timer))
        }
        _ => fault(
            fault_words::parse(words, &|name| roster.node(name))
                .map_err(|bad| ActionError::of(&bad))?,
        ),
    }
}

/// The words for a choice, which [`plain_choice`] reads back, or the system if it is a command.
pub fn choice_words<N: Process>(
    choice: &Choice<N>,
    roster: &Roster,
    timers: &[(&'static str, N::Timer)],
    command: &dyn Fn(NodeId, &N::Command) -> String,
) -> String {
    let name = |node: NodeId| roster.name(node);
    match choice {
        Choice::Start(node) => format!("start {}", name(*node)),
        Choice::Sync(node) => format!("sync {}", name(*node)),
        Choice::Close(end, peer) => format!("close {} {}", name(*end), name(*peer)),
        Choice::Expire(node, timer) => {
            format!("timeout {} {}", name(*node), timer_name(timers, *timer))
        }
        Choice::Deliver(id) => format!("deliver {}", fault_words::show_packet(*id, &name)),
        Choice::Fault(fault) => fault_words::show(fault, &name),
        Choice::Command(node, told) => command(*node, told),
    }
}

/// The name of a timer.
pub fn timer_name<T: Copy + Eq>(timers: &[(&'static str, T)], timer: T) -> &'static str {
    timers.iter().find(|(_, known)| *known == timer).map_or("", |(name, _)| name)
}

/// All timers of a described system, with their names.
fn timers(config: &Config) -> Vec<(&'static str, Timer)> {
    config.which.timers().into_iter().map(|timer| (timer.name, timer)).collect()
}

/// Reads an action: a command for a node, or what every system has.
pub(super) fn choice(world: &World<Cluster>, words: &str) -> Result<Choice<Node>, ActionError> {
    let config = world.config();
    let part = config.which.command_line();
    let command = |name: &str, text: &str| {
        let (node, part) = (config.roster.node(name)?, part?);
        Some(part.parse(config, node, text).and_then(|command| {
            match part.refusal(world, node, &command) {
                Some(why) => Err(ActionError::Waits(why)),
                None => Ok(Choice::Command(node, command)),
            }
        }))
    };
    if part.is_some_and(CommandLine::is_verbatim) {
        let (target, text) = first_word(words.trim());
        if let Some(choice) = command(&roles::resolve(world, target)?, text) {
            return choice;
        }
    }
    let words = roles::resolve(world, words)?;
    let (name, text) = first_word(&words);
    if let Some(choice) = command(name, text) {
        return choice;
    }
    if let Some(action) = part.and_then(|part| part.action(world, &words)) {
        return action.map(|(node, command)| Choice::Command(node, command));
    }
    let servers: Vec<NodeId> = config.which.members(config).iter().collect();
    plain_choice(&words, &config.roster, &timers(config), &servers)
}

/// The first word, and the rest.
fn first_word(words: &str) -> (&str, &str) {
    words.split_once(' ').unwrap_or((words, ""))
}

/// The error for a node that accepts no such command. It lists those that exist.
pub fn unknown_command(part: &dyn CommandLine, config: &Config, node: NodeId) -> ActionError {
    let examples = part.examples().iter().map(|(text, _)| *text);
    let buttons = part.buttons().iter().map(|(text, ..)| *text);
    let (name, all) =
        (config.roster.name(node), examples.chain(buttons).collect::<Vec<_>>().join(", "));
    ActionError::Never(format!("Unknown command for {name} (choose from {all})"))
}

/// The words for a choice; [`choice`] reads them back.
pub(super) fn words(config: &Config, choice: &Choice<Node>) -> String {
    choice_words(choice, &config.roster, &timers(config), &|node, command| {
        let part = config.which.command_line().expect("it has parsed this command");
        part.words(config, node, command)
    })
}

/// An action as a button, with the reason why it cannot be done now.
pub fn offer(
    world: &World<Cluster>,
    verb: &str,
    words: String,
    label: String,
    help: &str,
) -> MenuAction {
    let refused = match choice(world, &words) {
        Ok(choice) => match world.check(&choice) {
            Ok(()) => world.config().which.ignores(world, &Step { at: world.now(), choice }),
            Err(refused) => Some(refused.to_string()),
        },
        Err(ActionError::Waits(why) | ActionError::Absent(why) | ActionError::Never(why)) => {
            Some(why)
        }
    };
    let (verb, help) = (verb.to_owned(), help.to_owned());
    MenuAction { verb, label, words, help, disabled: refused, active: false, steps: Vec::new() }
}

/// The orders that this node takes, as buttons.
pub(super) fn offers(world: &World<Cluster>, node: NodeId) -> Vec<MenuAction> {
    let (name, config) = (world.name(node), world.config());
    let Some(part) = config.which.command_line() else { return Vec::new() };
    let takes = |order: &str| part.parse(config, node, order).is_ok();
    let orders = part.buttons().iter().filter(|(order, ..)| takes(order));
    let button = |(order, label, help): &(&str, &str, &str)| {
        offer(world, order, format!("{name} {order}"), format!("{name}: {label}"), help)
    };
    orders.map(button).collect()
}
