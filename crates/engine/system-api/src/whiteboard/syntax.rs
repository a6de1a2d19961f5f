//! The text of a move: `docs/reference/moves.md` has the grammar.

use protocol::{NodeId, NodeSet};
use run_format::normalize::{self, LINE_BREAK};
use sim::{Choice, PacketId, StepError, World, fault_syntax};
use verify::ActionError;

use crate::{Cluster, Config, paste, roles, script};

const HEARD_BY: &str = " heard by ";
const WITHOUT_REPLIES: &str = " without replies";
const BEFORE_FSYNC: &str = " before fsync";
const SEND_USAGE: &str =
    "Name who sends, as in send s1 heard by s2, or a late message, as in send s1>s2#3";

/// A move, with its roles resolved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Request {
    pub(super) act: Act,
    pub(super) hearers: Hearers,
    pub(super) options: Options,
}

/// What begins a move.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Act {
    /// A plain command for a node, or the expiry of a named timer.
    Command(String),
    /// `timeout s5`.
    Timeout(NodeId),
    /// The messages that wait at one node or at all.
    Send {
        sender: Option<NodeId>,
        kind: Option<String>,
        up_to: Option<u64>,
    },
    /// One late message, or a copy of it.
    Late {
        id: PacketId,
        instance: Instance,
    },
    Wait,
}

/// What is delivered of a late message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Instance {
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
    let mut text = if is_late { act.to_owned() } else { format!("{act}{HEARD_BY}{names}") };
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
        if run_format::may_be_move(line) {
            commands.push(line.to_owned());
        } else {
            commands.extend(paste::read_plain(world, line)?);
        }
    }
    Ok(commands)
}

/// Finds the errors of a move that it has in every state.
pub(super) fn check(world: &World<Cluster>, text: &str) -> Result<(), ActionError> {
    match Request::parse(world, text)?.act {
        Act::Command(line) => match script::parse(world, &line)? {
            Choice::Command(..) | Choice::Expire(..) => Ok(()),
            Choice::Start(_)
            | Choice::Deliver(_)
            | Choice::Sync(_)
            | Choice::DetectDisconnect(..)
            | Choice::Fault(_) => Err(nothing_to_hear(&line)),
        },
        Act::Timeout(_) | Act::Send { .. } | Act::Late { .. } | Act::Wait => Ok(()),
    }
}

pub(super) fn nothing_to_hear(line: &str) -> ActionError {
    ActionError::Invalid(format!("“{line}” sends nothing to hear. Leave out “heard by”"))
}

impl Request {
    pub(super) fn parse(world: &World<Cluster>, text: &str) -> Result<Self, ActionError> {
        let mut text = text.trim().trim_end_matches([';', '.']);
        let mut options = Options::default();
        // The two may come in either order.
        for _ in 0..2 {
            options.holds_replies |= strip_ending(&mut text, WITHOUT_REPLIES);
            options.holds_disks |= strip_ending(&mut text, BEFORE_FSYNC);
        }
        if strip_ending(&mut text, HEARD_BY.trim_end()) {
            let reason = "Name who hears it, as in heard by s2 s3, heard by all or heard by nobody";
            return Err(ActionError::Invalid(reason.to_owned()));
        }
        let (act, hearers) = match text.to_ascii_lowercase().rfind(HEARD_BY) {
            Some(at) => (&text[..at], parse_hearers(world, &text[at + HEARD_BY.len()..])?),
            None => (text, Hearers::All),
        };
        Ok(Self { act: Act::parse(world, act.trim_end_matches(','))?, hearers, options })
    }

    pub(super) fn text(&self, config: &Config) -> String {
        move_text(config, &self.act.text(config), self.hearers, self.options)
    }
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
    let text = text.to_lowercase().replace(',', " ");
    let words: Vec<&str> = text.split_whitespace().filter(|word| *word != "and").collect();
    let mut nodes = NodeSet::default();
    match words[..] {
        ["all"] => return Ok(Hearers::All),
        ["nobody"] => {}
        _ => {
            for word in words {
                let names = roles::resolve(world, word)?;
                let is_prose = !names.ends_with(|last: char| last.is_ascii_digit());
                if is_prose && paste::has_console(world.config()) {
                    return Err(ActionError::Invalid(format!(
                        "“{word}” is no node. A move is heard by nodes, all or nobody. \
                         If “heard by” is data, put it in quotes"
                    )));
                }
                for name in names.split(' ') {
                    nodes.insert(node(world, name)?);
                }
            }
        }
    }
    Ok(Hearers::Only(nodes))
}

fn node(world: &World<Cluster>, name: &str) -> Result<NodeId, ActionError> {
    let name = roles::resolve(world, name)?;
    world.config().roster.node(&name).ok_or_else(|| ActionError::unknown_node(&name))
}

impl Act {
    fn parse(world: &World<Cluster>, text: &str) -> Result<Self, ActionError> {
        let lower = text.to_lowercase();
        match lower.split_whitespace().collect::<Vec<_>>()[..] {
            ["wait"] => Ok(Self::Wait),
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
            _ => match &paste::read_plain(world, text)?[..] {
                [line] => Ok(Self::Command(script::without_roles(world, line)?)),
                _ => Err(ActionError::Invalid("A move begins with one command".to_owned())),
            },
        }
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
            Self::Command(line) => line.clone(),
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
        }
    }
}
