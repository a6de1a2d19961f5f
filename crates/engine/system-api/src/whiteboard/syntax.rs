//! The text of a move: `docs/reference/moves.md` has the grammar.

use protocol::{NodeId, NodeSet};
use run_format::normalize::{self, LINE_BREAK};
use run_format::verbs::Verb;
use sim::{Choice, PacketId, StepError, World, fault_syntax};
use verify::ActionError;

use crate::{Cluster, Config, Node, paste, roles, script};

/// What may stand before the hearers. The first is the stored form.
const BEFORE_HEARERS: [&str; 4] =
    [" heard by ", " heard only by ", " heard by:", " heard only by:"];
const WITHOUT_REPLIES: &str = " without replies";
const BEFORE_FSYNC: &str = " before fsync";
const QUOTES: [char; 6] = ['"', '\'', '“', '”', '‘', '’'];
const SEND_USAGE: &str =
    "Name who sends, as in send s1 heard by s2, or a late message, as in send s1>s2#3";
const HEARERS_USAGE: &str =
    "Name who hears it, as in heard by s2 s3, heard by all or heard by nobody";

/// One thing that a node does, and the nodes that hear it. Its roles are resolved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Move {
    /// What begins it.
    pub act: Act,
    /// Who hears it.
    pub hearers: Hearers,
    /// What it leaves undone.
    pub options: Options,
}

/// What begins a move.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Act {
    /// A command for a node, or the expiry of a named timer.
    Command {
        /// The node that gets it.
        node: NodeId,
        /// Its step.
        choice: Choice<Node>,
        /// Its text, which begins the text of the move.
        text: String,
    },
    /// `timeout s5`.
    Timeout(NodeId),
    /// The messages that wait at one node or at all.
    Send {
        /// `None` for all.
        sender: Option<NodeId>,
        /// The kind of the messages. `None` for the next phase.
        kind: Option<String>,
        /// The last entry of a log to send.
        up_to: Option<u64>,
    },
    /// One late message, or a copy of it.
    Late {
        /// The message.
        id: PacketId,
        /// Whether it is delivered itself.
        instance: Instance,
    },
    /// Time passes until something happens.
    Wait,
    /// Time passes until the session of this client expires.
    WaitForExpiry(NodeId),
}

/// What is delivered of a late message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Instance {
    /// The message itself.
    Original,
    /// The original stays late.
    Copy,
}

/// The nodes that hear a move.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hearers {
    /// All that run.
    All,
    /// Only these, which may be none.
    Only(NodeSet),
}

/// What a move leaves undone.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Options {
    /// The replies of the hearers are late.
    pub holds_replies: bool,
    /// The disks of the hearers do not finish.
    pub holds_disks: bool,
}

/// The text of a move that begins with these words, as in [`Offer::command`](super::Offer).
pub fn move_text(config: &Config, act: &str, hearers: Hearers, options: Options) -> String {
    let names = match hearers {
        Hearers::All => "all".to_owned(),
        Hearers::Only(nodes) if nodes.is_empty() => "nobody".to_owned(),
        Hearers::Only(nodes) => config.roster.ids(nodes).join(" "),
    };
    // A late message names its only hearer.
    let is_late = act.starts_with("send ") && act.contains('#') && hearers == Hearers::All;
    let mut text = if is_late { act.to_owned() } else { format!("{act} heard by {names}") };
    if options.holds_replies {
        text.push_str(WITHOUT_REPLIES);
    }
    if options.holds_disks {
        text.push_str(BEFORE_FSYNC);
    }
    text
}

/// The commands of a text that has a move. A move is not continued on the next line.
pub(super) fn split(world: &World<Cluster>, text: &str) -> Result<Vec<String>, ActionError> {
    let has_data = paste::has_console(world.config());
    let text = normalize::one_line(text);
    let mut commands = Vec::new();
    for line in text.split(|sign| sign == LINE_BREAK || sign == ';' && !has_data) {
        let line = line.trim().trim_start_matches("$ ");
        if line.is_empty() || line.starts_with('#') {
            continue;
        }
        if run_format::may_be_move(line) || paste::is_move(world, line) {
            commands.push(line.to_owned());
        } else {
            commands.extend(paste::read_plain(world, line)?);
        }
    }
    Ok(commands)
}

/// Finds the errors of a move that it has in every state.
pub(super) fn check(world: &World<Cluster>, text: &str) -> Result<(), ActionError> {
    Move::read(world, text, |error| error).map(drop)
}

/// Nothing would happen on the whiteboard while a command waits, so it is refused.
pub(super) fn without_waiting(error: ActionError) -> ActionError {
    match error {
        ActionError::NotYet { reason, .. } => ActionError::Invalid(reason),
        ActionError::UnknownNode(_) | ActionError::Ambiguous(_) | ActionError::Invalid(_) => error,
    }
}

impl Move {
    /// A move that all hear, and that leaves nothing undone.
    pub fn new(act: Act) -> Self {
        Self { act, hearers: Hearers::All, options: Options::default() }
    }

    /// Reads a move as people type it, in the state in which it is made.
    pub fn parse(world: &World<Cluster>, text: &str) -> Result<Self, ActionError> {
        Self::read(world, text, without_waiting)
    }

    /// `of_command` converts the errors of the command with which it begins.
    fn read(
        world: &World<Cluster>,
        text: &str,
        of_command: fn(ActionError) -> ActionError,
    ) -> Result<Self, ActionError> {
        let mut text = text.trim().trim_end_matches([';', '.']);
        if let Some(quoted) = text.strip_prefix(QUOTES).and_then(|rest| rest.strip_suffix(QUOTES)) {
            text = quoted.trim_end_matches('.');
        }
        let mut options = Options::default();
        // The two may come in either order.
        for _ in 0..2 {
            options.holds_replies |= strip_ending(&mut text, WITHOUT_REPLIES);
            options.holds_disks |= strip_ending(&mut text, BEFORE_FSYNC);
        }
        if strip_ending(&mut text, " heard by") {
            return Err(ActionError::Invalid(HEARERS_USAGE.to_owned()));
        }
        let (act, hearers) = match split_hearers(text) {
            Some((act, hearers)) => (act, parse_hearers(world, hearers)?),
            None => (text, Hearers::All),
        };
        Ok(Self {
            act: Act::parse(world, act.trim_end_matches(','), of_command)?,
            hearers,
            options,
        })
    }

    /// Its text as links and files hold it.
    pub fn text(&self, config: &Config) -> String {
        move_text(config, &self.act.text(config), self.hearers, self.options)
    }

    /// The words that a task has to list in `moves` to allow it.
    pub fn verbs(&self) -> impl Iterator<Item = Verb> {
        let replies = self.options.holds_replies.then_some(Verb::WithoutReplies);
        let disks = self.options.holds_disks.then_some(Verb::BeforeFsync);
        [Some(self.act.verb()), replies, disks].into_iter().flatten()
    }

    /// The same move, which this node hears too.
    #[must_use]
    pub fn with_hearer(mut self, node: NodeId) -> Self {
        if let Hearers::Only(nodes) = &mut self.hearers {
            nodes.insert(node);
        }
        self
    }
}

/// The text before the hearers, and the hearers.
fn split_hearers(text: &str) -> Option<(&str, &str)> {
    let lower = text.to_ascii_lowercase();
    let split_at =
        |words: &str| lower.rfind(words).map(|at| (&text[..at], &text[at + words.len()..]));
    let named = BEFORE_HEARERS.into_iter().find_map(split_at);
    // In a request, `to` names the server that gets it.
    if named.is_none() && lower.starts_with("timeout ") { split_at(" to ") } else { named }
}

/// Removes an ending in any letter case, and a comma before it. Returns whether it was there.
fn strip_ending(text: &mut &str, ending: &str) -> bool {
    let is_there = text.to_ascii_lowercase().ends_with(ending);
    if is_there {
        *text = text[..text.len() - ending.len()].trim_end_matches(',');
    }
    is_there
}

fn parse_hearers(world: &World<Cluster>, text: &str) -> Result<Hearers, ActionError> {
    let text = text.to_lowercase().replace(',', " ").replace(QUOTES, " ");
    let words: Vec<&str> =
        text.split_whitespace().filter(|word| !["and", "only"].contains(word)).collect();
    Ok(match words[..] {
        [] => return Err(ActionError::Invalid(HEARERS_USAGE.to_owned())),
        ["all" | "everyone" | "everybody"] => Hearers::All,
        ["nobody" | "none" | "no-one"] | ["no", "one"] => Hearers::Only(NodeSet::default()),
        ["all" | "everyone" | "everybody", "but" | "except", ref left_out @ ..] => {
            let config = world.config();
            let mut nodes = super::board::running(world).without(nodes(world, left_out)?);
            // Without a clock, clients get their replies anyway.
            if !config.system.spec().whiteboard.is_timed() {
                nodes = nodes.without(config.roster.clients().collect());
            }
            Hearers::Only(nodes)
        }
        _ => Hearers::Only(nodes(world, &words)?),
    })
}

/// The nodes with these names and roles.
fn nodes(world: &World<Cluster>, words: &[&str]) -> Result<NodeSet, ActionError> {
    let mut nodes = NodeSet::default();
    for word in words {
        let names = roles::resolve(world, word)?;
        if !names.ends_with(|last: char| last.is_ascii_digit()) {
            let reason = format!("“{word}” is no node. A move is heard by nodes, all or nobody");
            return Err(if paste::has_console(world.config()) {
                ActionError::Invalid(format!("{reason}. If “heard by” is data, put it in quotes"))
            } else {
                ActionError::UnknownNode(reason)
            });
        }
        for name in names.split(' ') {
            nodes.insert(node(world, name)?);
        }
    }
    Ok(nodes)
}

fn node(world: &World<Cluster>, name: &str) -> Result<NodeId, ActionError> {
    let name = roles::resolve(world, name)?;
    world.config().roster.node(&name).ok_or_else(|| ActionError::unknown_node(&name))
}

impl Act {
    fn parse(
        world: &World<Cluster>,
        text: &str,
        of_command: fn(ActionError) -> ActionError,
    ) -> Result<Self, ActionError> {
        let lower = text.to_lowercase();
        match lower.split_whitespace().collect::<Vec<_>>()[..] {
            ["wait"] => Ok(Self::Wait),
            ["wait", "for", "expiry", "of", name] => Ok(Self::WaitForExpiry(node(world, name)?)),
            ["wait", ..] => {
                let reason =
                    "A wait lasts until something happens. Enter wait, or wait heard by s1 c2";
                Err(ActionError::Invalid(reason.to_owned()))
            }
            ["timeout", name] => Ok(Self::Timeout(node(world, name)?)),
            ["send", "copy", "of", id] => Self::late(world, id, Instance::Copy),
            ["send", id] if id.contains('>') => Self::late(world, id, Instance::Original),
            ["send", sender, ref rest @ ..] => Self::send(world, sender, rest),
            ["send"] => Err(ActionError::Invalid(SEND_USAGE.to_owned())),
            _ => match &paste::read_plain(world, &with_plain_receiver(world.config(), text))?[..] {
                [line] => {
                    Self::command(world, script::without_roles(world, line)?).map_err(of_command)
                }
                _ => Err(ActionError::Invalid("A move begins with one command".to_owned())),
            },
        }
    }

    fn command(world: &World<Cluster>, text: String) -> Result<Self, ActionError> {
        let choice = script::parse(world, &text)?;
        match choice {
            Choice::Command(node, _) | Choice::Expire(node, _) => {
                Ok(Self::Command { node, choice, text })
            }
            Choice::Start(_)
            | Choice::Deliver(_)
            | Choice::Sync(_)
            | Choice::DetectDisconnect(..)
            | Choice::Fault(_) => Err(ActionError::Invalid(format!(
                "“{text}” sends nothing to hear. Leave out “heard by”"
            ))),
        }
    }

    /// The word that a task has to list in `moves` to allow it.
    pub fn verb(&self) -> Verb {
        match self {
            Self::Command { text, .. } => Verb::of_command(text),
            Self::Timeout(_) => Verb::Timeout,
            Self::Send { .. } => Verb::Send,
            Self::Late { instance: Instance::Original, .. } => Verb::Late,
            Self::Late { instance: Instance::Copy, .. } => Verb::Copy,
            Self::Wait | Self::WaitForExpiry(_) => Verb::Wait,
        }
    }

    /// Whether it only lets time pass.
    pub const fn is_wait(&self) -> bool {
        matches!(self, Self::Wait | Self::WaitForExpiry(_))
    }

    fn late(world: &World<Cluster>, id: &str, instance: Instance) -> Result<Self, ActionError> {
        let parsed = fault_syntax::packet(id, &|name| world.config().roster.node(name));
        let id = parsed.map_err(|error| ActionError::from_parse_error(&error))?;
        Ok(Self::Late { id, instance })
    }

    fn send(world: &World<Cluster>, sender: &str, rest: &[&str]) -> Result<Self, ActionError> {
        let config = world.config();
        let usage = || ActionError::Invalid(SEND_USAGE.to_owned());
        let (rest, up_to) = match rest {
            [before @ .., "up", "to", index] => (before, Some(index.parse().map_err(|_| usage())?)),
            _ => (rest, None),
        };
        if up_to.is_some() && config.system.spec().whiteboard.log.is_none() {
            let title = config.system.spec().title;
            return Err(ActionError::Invalid(format!("{title} cannot send a part of a log")));
        }
        let kind = match rest {
            [] if sender != "all" => None,
            [kind] if config.has_message_kind(kind) => Some((*kind).to_owned()),
            [other] if config.roster.node(other).is_some() => return Err(usage()),
            [] | [_] => {
                let unknown = StepError::UnknownKind(config.message_kinds());
                return Err(ActionError::Invalid(unknown.to_string()));
            }
            _ => return Err(usage()),
        };
        let sender = if sender == "all" { None } else { Some(node(world, sender)?) };
        Ok(Self::Send { sender, kind, up_to })
    }

    pub(super) fn text(&self, config: &Config) -> String {
        let name = |node: NodeId| config.roster.name(node);
        match self {
            Self::Command { text, .. } => text.clone(),
            Self::Timeout(node) => format!("timeout {}", name(*node)),
            Self::Send { sender, kind, up_to } => {
                let mut words = vec!["send".to_owned(), sender.map_or("all".to_owned(), name)];
                words.extend(kind.clone());
                words.extend(up_to.map(|index| format!("up to {index}")));
                words.join(" ")
            }
            Self::Late { id, instance } => {
                let copy = if *instance == Instance::Copy { "copy of " } else { "" };
                format!("send {copy}{}", fault_syntax::show_packet(*id, &name))
            }
            Self::Wait => "wait".to_owned(),
            Self::WaitForExpiry(client) => format!("wait for expiry of {}", name(*client)),
        }
    }
}

/// `c1 put x 7, to S1` as `c1 put x 7 to s1`. In a console, those words would be data.
fn with_plain_receiver(config: &Config, text: &str) -> String {
    if let Some(at) = text.to_ascii_lowercase().rfind(" to ")
        && !paste::has_console(config)
    {
        let receiver = text[at + " to ".len()..].trim().to_lowercase();
        if roles::is_target(config, &receiver) {
            return format!("{} to {receiver}", text[..at].trim_end_matches(','));
        }
    }
    text.to_owned()
}
