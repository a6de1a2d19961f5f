//! Parses and formats client commands: those of `zkCli`, and those that start recipes.

use std::fmt;
use std::rc::Rc;

use protocol::NodeId;

use crate::lock::LockKind;
use crate::op::{AddWatchMode, CreateMode, Op, Watch};
use crate::participant::ParticipantKind;
use crate::path::{Path, Sequential};
use crate::recipe::RecipeSpec;
use crate::session::ClientCommand;
use crate::walk::WalkAction;

mod tokens;

use tokens::{Tokens, is_option, unquoted};

/// Why a text is not a valid command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ParseError {
    /// The text is empty.
    Empty,
    /// No command has this name.
    Unknown(String),
    /// This command has no such option.
    Option(String),
    /// The command lacks this argument.
    Missing(&'static str),
    /// `set` has no data, which `zkCli` requires (`SetCommand`).
    NoData,
    /// The argument is not a number.
    Number(String),
    /// The argument does not name a server.
    Server(String),
    /// The command takes no further argument.
    Unexpected(String),
    /// A `zkCli` command that is not simulated: its name and the reason.
    Unsupported(&'static str, &'static str),
    /// The command is invalid, with the reason or an alternative.
    Invalid(&'static str),
}

const CONTAINER: &str = "a container cannot be ephemeral or sequential, or have a TTL";
const EPHEMERAL: &str = "an ephemeral znode cannot have a TTL";
const ACLS: &str = "ACLs are not simulated";
const OLD_VERSION: &str = "a version needs -v, as in delete -v 3 /a";
const OLD_WATCH: &str = "unexpected argument after the path; to set a watch, use -w";
const RECONFIG: &str = "reconfiguration is not simulated";
const QUOTAS: &str = "quotas are not simulated";
const EVENT_LOG: &str = "here the event log lists past commands";

/// The `zkCli` commands that are not simulated, each with the reason.
const UNSUPPORTED: &[(&str, &str)] = &[
    ("getAcl", ACLS),
    ("setAcl", ACLS),
    ("addauth", ACLS),
    ("setquota", QUOTAS),
    ("listquota", QUOTAS),
    ("delquota", QUOTAS),
    ("config", RECONFIG),
    ("reconfig", RECONFIG),
    ("ls2", "ls -s has replaced it"),
    ("rmr", "deleteall has replaced it"),
    ("getAllChildrenNumber", "here the tree shows the children"),
    ("history", EVENT_LOG),
    ("redo", EVENT_LOG),
    ("printwatches", "watch notifications are always shown here"),
    ("quit", "here close ends the session"),
];

/// Parses a command. `server` resolves the names of servers.
pub fn parse(
    text: &str,
    server: &dyn Fn(&str) -> Option<NodeId>,
) -> Result<ClientCommand, ParseError> {
    let mut tokens = Tokens { rest: text };
    let name = tokens.next().ok_or(ParseError::Empty)?;
    let command = match name {
        "&&" => ClientCommand::Queued(Rc::new(parse(std::mem::take(&mut tokens.rest), server)?)),
        "connect" => connect(&mut tokens, server)?,
        "renew" => ClientCommand::Renew,
        "unlock" | "release" | "leave" | "resign" => ClientCommand::Release,
        "elect" | "herd" | "lock" | "read-lock" | "write-lock" => contend(name, &mut tokens)?,
        "take" => participate(ParticipantKind::Take, &mut tokens)?,
        "await" => participate(ParticipantKind::Barrier, &mut tokens)?,
        "join" => {
            let root = tokens.path()?;
            let member = tokens.next().ok_or(ParseError::Missing("name"))?;
            let kind = ParticipantKind::Member(Rc::from(member));
            ClientCommand::StartRecipe(RecipeSpec::Participate { kind, root })
        }
        "multi" => multi(std::mem::take(&mut tokens.rest))?,
        "deleteall" => ClientCommand::Walk { action: WalkAction::Delete, root: tokens.path()? },
        "ls" if tokens.rest.split_whitespace().any(|token| token == "-R") => {
            let (Op::Children { path: root, watch }, _) = parse_op(name, &mut tokens)? else {
                unreachable!("ls reads children")
            };
            ClientCommand::Walk { action: WalkAction::List(watch), root }
        }
        _ => {
            let (op, shows_stat) = parse_op(name, &mut tokens)?;
            ClientCommand::Request { op: Rc::new(op), watcher: None, shows_stat }
        }
    };
    tokens.end()?;
    Ok(command)
}

/// Formats a command so that [`parse`] reads it back. `name` gives the names of servers.
pub fn show(command: &ClientCommand, name: &dyn Fn(NodeId) -> String) -> String {
    match command {
        ClientCommand::Request { op, shows_stat: false, .. } => show_op(op),
        ClientCommand::Request { op, .. } => show_op(op).replacen(' ', " -s ", 1),
        ClientCommand::Connect { server, timeout_ms } => {
            let timeout = timeout_ms.map_or(String::new(), |ms| format!(" -t {ms}"));
            let server = server.map_or(String::new(), |server| format!(" {}", name(server)));
            format!("connect{timeout}{server}")
        }
        ClientCommand::Queued(line) => format!("&& {}", show(line, name)),
        ClientCommand::Renew => "renew".to_owned(),
        ClientCommand::StartRecipe(RecipeSpec::Contend { lock_kind, root }) => {
            let token = match lock_kind {
                LockKind::Leader => "elect",
                LockKind::Herd => "herd",
                LockKind::Lock => "lock",
                LockKind::ReadLock => "read-lock",
                LockKind::WriteLock => "write-lock",
            };
            format!("{token} {root}")
        }
        ClientCommand::StartRecipe(RecipeSpec::Participate { kind, root }) => match kind {
            ParticipantKind::Take => format!("take {root}"),
            ParticipantKind::Barrier => format!("await {root}"),
            ParticipantKind::Member(name) => format!("join {root} {name}"),
        },
        ClientCommand::Release => "release".to_owned(),
        ClientCommand::Walk { action: WalkAction::Delete, root } => format!("deleteall {root}"),
        ClientCommand::Walk { action: WalkAction::List(watch), root } => {
            format!("ls -R{} {root}", if *watch == Watch::Yes { " -w" } else { "" })
        }
    }
}

/// Splits the arguments of `set` after its path, if they are one value and a version, as older
/// clients take them: `set /a value 7`.
fn split_positional_version(arguments: &str) -> Option<(&str, i32)> {
    let (value, version) = arguments.trim().rsplit_once(' ')?;
    let value = value.trim_end();
    if value.contains(' ') && unquoted(value) == value {
        return None;
    }
    Some((value, version.parse().ok()?))
}

/// Formats an operation as in `zkCli`.
pub fn show_op(op: &Op) -> String {
    let flag = |set: bool, flag: &str| if set { format!(" {flag}") } else { String::new() };
    let version = |version: &Option<i32>| version.map_or(String::new(), |v| format!(" -v {v}"));
    let quoted = |data: &str| {
        // The quotes within would leave the sign outside a pair of the same kind.
        let quote = if has_sign(data) && data.contains('"') { '\'' } else { '"' };
        format!(" {quote}{data}{quote}")
    };
    let text = |data: &str| match data {
        "" => String::new(),
        plain if needs_no_quotes(plain) => format!(" {plain}"),
        other => quoted(other),
    };
    match op {
        Op::Create { path, data, mode, sequential } => {
            let sequence_flag = flag(*sequential == Sequential::Yes, "-s");
            let lifetime = match mode {
                CreateMode::Persistent => String::new(),
                CreateMode::Ephemeral => " -e".to_owned(),
                CreateMode::Container => " -c".to_owned(),
                CreateMode::Ttl(ms) => format!(" -t {ms}"),
            };
            format!("create{sequence_flag}{lifetime} {path}{}", text(data))
        }
        Op::Delete { path, version: expected } => format!("delete{} {path}", version(expected)),
        Op::Set { path, data, version: expected } => {
            let may_be_misread = data.is_empty() || split_positional_version(data).is_some();
            let data = if may_be_misread { quoted(data) } else { text(data) };
            format!("set{} {path}{data}", version(expected))
        }
        Op::Check { path, version: expected } => format!("check{} {path}", version(expected)),
        Op::Multi(ops) => {
            format!("multi {}", ops.iter().map(show_op).collect::<Vec<_>>().join("; "))
        }
        Op::Get { path, watch } => format!("get{} {path}", flag(*watch == Watch::Yes, "-w")),
        Op::Exists { path, watch } => format!("stat{} {path}", flag(*watch == Watch::Yes, "-w")),
        Op::Children { path, watch } => format!("ls{} {path}", flag(*watch == Watch::Yes, "-w")),
        Op::Sync { path } => format!("sync {path}"),
        Op::AddWatch { path, mode: AddWatchMode::Persistent } => {
            format!("addWatch -m PERSISTENT {path}")
        }
        Op::AddWatch { path, mode: AddWatchMode::PersistentRecursive } => {
            format!("addWatch {path}")
        }
        Op::Ephemerals { path } => format!("getEphemerals {path}"),
        Op::RemoveWatches { path } => format!("removewatches {path}"),
        Op::SetWatches(_) => "watch again".to_owned(),
        Op::Close => "close".to_owned(),
    }
}

/// Whether `data` parses back unchanged without quotes. Pasted lines may contain curly quotes,
/// dashes in place of hyphens, and signs that separate commands.
fn needs_no_quotes(data: &str) -> bool {
    let is_typographic =
        |c| matches!(c, '\u{2010}'..='\u{201f}' | '\u{2212}' | '«' | '»' | '＂' | '＇');
    // Any sign beyond ASCII may be a rare dash, and so may the Japanese letter ー.
    let may_be_dash = |c: char| !c.is_ascii() && !c.is_alphanumeric() || matches!(c, 'ー' | 'ｰ');
    let may_be_option = |token: &str| {
        let name = token.strip_prefix(may_be_dash).unwrap_or_default();
        name.chars().count() == 1
    };
    let is_syntax =
        |token: &str| is_option(token) || token.starts_with(is_typographic) || may_be_option(token);
    unquoted(data.trim()) == data
        && !data.contains("  ")
        && !data.split_whitespace().any(is_syntax)
        && !has_sign(data)
}

/// Whether `data` has a sign that may be read as the end of the command.
fn has_sign(data: &str) -> bool {
    let is_operator = |token: &str| token.chars().all(|c| "&|<>＆｜＜＞".contains(c));
    data.contains([';', '；']) || data.contains("&&") || data.split_whitespace().any(is_operator)
}

fn request(op: Op) -> ClientCommand {
    ClientCommand::Request { op: Rc::new(op), watcher: None, shows_stat: false }
}

/// Parses `multi create /a; set /b 1; check -v 3 /c; delete /d`, which `zkCli` does not have.
fn multi(rest: &str) -> Result<ClientCommand, ParseError> {
    let ops = rest.split(';').map(|part| {
        let mut tokens = Tokens { rest: part };
        let name = tokens.next().ok_or(ParseError::Empty)?;
        let (op, _) = parse_op(name, &mut tokens)?;
        tokens.end()?;
        Ok(op)
    });
    Ok(request(Op::Multi(ops.collect::<Result<_, _>>()?)))
}

fn connect(
    tokens: &mut Tokens<'_>,
    server: &dyn Fn(&str) -> Option<NodeId>,
) -> Result<ClientCommand, ParseError> {
    let mut timeout_ms = None;
    while let Some(option) = tokens.option() {
        match option {
            "-t" => timeout_ms = Some(tokens.number("timeout")?),
            _ => return Err(ParseError::Option(option.to_owned())),
        }
    }
    let server = match tokens.next() {
        Some(name) => Some(server(name).ok_or_else(|| ParseError::Server(name.to_owned()))?),
        None => None,
    };
    Ok(ClientCommand::Connect { server, timeout_ms })
}

fn contend(name: &str, tokens: &mut Tokens<'_>) -> Result<ClientCommand, ParseError> {
    let lock_kind = match name {
        "elect" => LockKind::Leader,
        "herd" => LockKind::Herd,
        "lock" => LockKind::Lock,
        "read-lock" => LockKind::ReadLock,
        _ => LockKind::WriteLock,
    };
    Ok(ClientCommand::StartRecipe(RecipeSpec::Contend { lock_kind, root: tokens.path()? }))
}

fn participate(
    kind: ParticipantKind,
    tokens: &mut Tokens<'_>,
) -> Result<ClientCommand, ParseError> {
    Ok(ClientCommand::StartRecipe(RecipeSpec::Participate { kind, root: tokens.path()? }))
}

/// The options of a command on a znode.
#[derive(Default)]
struct Options<'a> {
    sequential: Option<()>,
    ephemeral: Option<()>,
    container: Option<()>,
    watch: Option<()>,
    ttl_ms: Option<u64>,
    version: Option<i32>,
    mode: Option<&'a str>,
}

/// Parses an operation, and whether the console is to print its `Stat`.
fn parse_op(name: &str, tokens: &mut Tokens<'_>) -> Result<(Op, bool), ParseError> {
    let allowed: &[&str] = match name {
        "create" => &["-s", "-e", "-c", "-t"],
        "delete" | "check" => &["-v"],
        "set" => &["-v", "-s"],
        "get" => &["-w", "-s"],
        "ls" => &["-w", "-s", "-R"],
        "stat" | "exists" => &["-w"],
        "addWatch" => &["-m"],
        "removewatches" => &["-a"],
        "sync" | "close" | "getEphemerals" => &[],
        _ => {
            let unsupported =
                UNSUPPORTED.iter().find(|(known, _)| known.eq_ignore_ascii_case(name));
            let unknown = || ParseError::Unknown(name.to_owned());
            return Err(unsupported
                .map_or_else(unknown, |(name, reason)| ParseError::Unsupported(name, reason)));
        }
    };
    let mut options = Options::default();
    options.read(allowed, tokens)?;
    if name == "close" {
        return Ok((Op::Close, false));
    }
    if name == "getEphemerals" && tokens.peek().is_none() {
        return Ok((Op::Ephemerals { path: Path::root() }, false));
    }
    let path = tokens.path()?;
    let mut trailing = tokens.split_off_options(allowed);
    options.read(allowed, &mut trailing)?;
    trailing.end()?;
    if name == "create" && tokens.rest.split_whitespace().next_back().is_some_and(is_acl) {
        return Err(ParseError::Invalid(ACLS));
    }
    options.read_positional(name, tokens)?;
    let watch = if options.watch.is_some() { Watch::Yes } else { Watch::No };
    let version = options.version.filter(|version| *version != -1);
    let op = match name {
        "create" => {
            let sequential =
                if options.sequential.is_some() { Sequential::Yes } else { Sequential::No };
            let mode = options.lifetime()?;
            Op::Create { path, data: tokens.data(), mode, sequential }
        }
        "delete" => Op::Delete { path, version },
        "set" => Op::Set { path, data: tokens.data(), version },
        "check" => Op::Check { path, version },
        "get" => Op::Get { path, watch },
        "ls" => Op::Children { path, watch },
        "stat" | "exists" => Op::Exists { path, watch },
        "addWatch" => {
            let mode = match options.mode {
                Some("PERSISTENT") => AddWatchMode::Persistent,
                Some("PERSISTENT_RECURSIVE") | None => AddWatchMode::PersistentRecursive,
                Some(other) => return Err(ParseError::Option(other.to_owned())),
            };
            Op::AddWatch { path, mode }
        }
        "getEphemerals" => Op::Ephemerals { path },
        "removewatches" => Op::RemoveWatches { path },
        _ => Op::Sync { path },
    };
    Ok((op, name != "create" && options.sequential.is_some()))
}

/// Whether a token is an ACL, such as `world:anyone:cdrwa`.
fn is_acl(token: &str) -> bool {
    let Some((id, permissions)) = token.rsplit_once(':') else { return false };
    id.contains(':')
        && !permissions.is_empty()
        && permissions.chars().all(|it| "cdrwa".contains(it))
}

impl<'a> Options<'a> {
    /// Reads the options that come next.
    fn read(&mut self, allowed: &[&str], tokens: &mut Tokens<'a>) -> Result<(), ParseError> {
        while let Some(option) = tokens.option() {
            if !allowed.contains(&option) {
                return Err(ParseError::Option(option.to_owned()));
            }
            match option {
                // Except in `create`, `-s` prints the `Stat`.
                "-s" => self.sequential = Some(()),
                "-R" | "-a" => {}
                "-e" => self.ephemeral = Some(()),
                "-c" => self.container = Some(()),
                "-w" => self.watch = Some(()),
                "-t" => self.ttl_ms = Some(tokens.number("time to live")?),
                "-m" => self.mode = Some(tokens.next().ok_or(ParseError::Missing("mode"))?),
                _ => self.version = Some(tokens.number("version")?),
            }
        }
        Ok(())
    }

    /// Reads what `zkCli` took after the path before it had options, as in `get /a true`.
    fn read_positional(&mut self, name: &str, tokens: &mut Tokens<'a>) -> Result<(), ParseError> {
        let Some((argument, rest)) = tokens.peek() else {
            return if name == "set" { Err(ParseError::NoData) } else { Ok(()) };
        };
        let can_watch = matches!(name, "get" | "ls" | "stat" | "exists");
        if can_watch && matches!(argument, "true" | "watch") {
            self.watch = Some(());
            tokens.rest = rest;
        } else if can_watch && argument.chars().all(char::is_alphanumeric) {
            // 3.8.0 sets a watch for any word, even `false`, which its author hardly means.
            return Err(ParseError::Invalid(OLD_WATCH));
        } else if name == "delete" && argument.parse::<i32>().is_ok() {
            // Older clients check this version, but 3.8.0 ignores it.
            return Err(ParseError::Invalid(OLD_VERSION));
        } else if name == "set"
            && self.version.is_none()
            && let Some((value, version)) = split_positional_version(tokens.rest)
        {
            self.version = Some(version);
            tokens.rest = value;
        }
        Ok(())
    }

    /// Refuses the same combinations as `zkCli` (`CreateCommand`).
    const fn lifetime(&self) -> Result<CreateMode, ParseError> {
        match (self.ttl_ms, self.ephemeral, self.container, self.sequential) {
            (_, _, Some(()), Some(())) | (_, Some(()), Some(()), _) | (Some(_), _, Some(()), _) => {
                Err(ParseError::Invalid(CONTAINER))
            }
            (Some(_), Some(()), ..) => Err(ParseError::Invalid(EPHEMERAL)),
            (Some(ms), None, None, _) => Ok(CreateMode::Ttl(ms)),
            (None, Some(()), None, _) => Ok(CreateMode::Ephemeral),
            (None, None, Some(()), None) => Ok(CreateMode::Container),
            (None, None, None, _) => Ok(CreateMode::Persistent),
        }
    }
}

impl fmt::Display for ParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Empty => f.write_str("enter a command"),
            Self::Unknown(name) => write!(f, "unknown command {name}"),
            Self::Option(option) if option.len() > 2 && option.starts_with('-') => {
                write!(f, "unknown option {option}; write options separately, as in -e -s")
            }
            Self::Option(option) => write!(f, "this command has no option {option}"),
            Self::Missing(argument) => write!(f, "a {argument} is missing"),
            Self::NoData => f.write_str("set needs data; set /a \"\" empties the znode"),
            Self::Number(token) => write!(f, "expected a number, found {token}"),
            Self::Server(token) => write!(f, "unknown server {token}"),
            Self::Unexpected(token) => write!(f, "unexpected argument {token}"),
            Self::Unsupported(name, reason) => write!(f, "ZooKeeper has {name}, but {reason}"),
            Self::Invalid(reason) => f.write_str(reason),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(text: &str) -> Result<ClientCommand, ParseError> {
        parse(text, &|name| (name == "s1").then_some(NodeId(0)))
    }

    fn op(text: &str) -> Op {
        match parsed(text) {
            Ok(ClientCommand::Request { op, .. }) => (*op).clone(),
            other => panic!("{text}: {other:?}"),
        }
    }

    #[test]
    fn parses_zk_cli_commands() {
        let path = || Path::new("/a/n-");
        let (data, mode) = (Rc::from("two words"), CreateMode::Ephemeral);
        let create = Op::Create { path: path(), data, mode, sequential: Sequential::Yes };
        assert_eq!(op("create -s -e /a/n- two words"), create);
        assert_eq!(op("create -s -e /a/n- \"two words\""), create);
        assert_eq!(op("create -s -e /a/n- 'two words'"), create);
        assert_eq!(op("ls -w /a/n-"), Op::Children { path: path(), watch: Watch::Yes });
        assert_eq!(op("stat /a/n-"), Op::Exists { path: path(), watch: Watch::No });
        assert_eq!(op("delete -v 3 /a/n-"), Op::Delete { path: path(), version: Some(3) });
        assert_eq!(op("delete -v -1 /a/n-"), Op::Delete { path: path(), version: None });
        let set = Op::Set { path: path(), data: Rc::from(""), version: None };
        assert_eq!(op("set /a/n- ''"), set);
        let mode = AddWatchMode::PersistentRecursive;
        assert_eq!(op("addWatch /a/n-"), Op::AddWatch { path: path(), mode });
        assert_eq!(op("close"), Op::Close);
        assert_eq!(op("multi set /a/n- ''; close"), Op::Multi([set, Op::Close].into()));
        let recipe = RecipeSpec::Contend { lock_kind: LockKind::Leader, root: Path::new("/e") };
        assert_eq!(parsed("elect /e"), Ok(ClientCommand::StartRecipe(recipe)));
        assert_eq!(op("create /a b c -e"), op("create -e /a b c"));
        assert_eq!(op("create /a \"b -s\" -e"), op("create -e /a \"b -s\""));
        assert_eq!(op("set /a b -v 7"), op("set -v 7 /a b"));
        assert_eq!(op("ls /a -w"), op("ls -w /a"));
        let connect = ClientCommand::Connect { server: Some(NodeId(0)), timeout_ms: Some(100) };
        assert_eq!(parsed("connect -t 100 s1"), Ok(connect));
    }

    #[test]
    fn show_and_parse_round_trip() {
        for text in [
            "create -s -e /a/n- two words",
            "create -c /a",
            "create -t 500 /a x",
            "delete -v 3 /a",
            "set -v 0 /a x",
            "set /a \"\"",
            "set /a \"\"two words\"\"",
            "set /a \" a blank at an end\"",
            "set /a \"two  blanks\"",
            "set /a \"an option: -v\"",
            "set /a it is 5\"",
            "get -w /a",
            "stat /a",
            "ls -w /a",
            "sync /a",
            "addWatch -m PERSISTENT /a",
            "addWatch /a",
            "removewatches /a",
            "getEphemerals /a",
            "ls -R /a",
            "ls -R -w /a",
            "deleteall /a",
            "close",
            "multi create /a x; check -v 2 /b; delete /c",
            "connect -t 100 s1",
            "connect",
            "renew",
            "elect /e",
            "herd /e",
            "lock /l",
            "read-lock /l",
            "write-lock /l",
            "take /q",
            "await /b",
            "join /g me",
            "release",
            "&& deleteall /a",
        ] {
            let command = parsed(text).unwrap();
            assert_eq!(show(&command, &|_| "s1".to_owned()), text);
        }
    }

    #[test]
    fn set_requires_data() {
        for text in ["set /a", "set -v 3 /a", "set /a -v 3", "multi set /a; delete /b"] {
            assert_eq!(parsed(text), Err(ParseError::NoData), "{text}");
        }
    }

    #[test]
    fn set_reads_data_and_version() {
        for (arguments, data, version) in [
            ("two 7", "two", Some(7)),
            ("two   -1", "two", None),
            ("'x    y' 7", "x    y", Some(7)),
            ("\"x    y\"", "x    y", None),
            ("x    y", "x y", None),
            ("'two 7'", "two 7", None),
            ("room two 7", "room two 7", None),
            ("two 7 -v 3", "two 7", Some(3)),
            ("7", "7", None),
        ] {
            let set = Op::Set { path: Path::new("/a"), data: Rc::from(data), version };
            assert_eq!(op(&format!("set /a {arguments}")), set, "{arguments}");
            assert_eq!(op(&show_op(&set)), set, "{arguments}");
        }
    }

    #[test]
    fn redundant_arguments_are_ignored() {
        assert_eq!(op("get -s -w /a"), op("get -w /a"));
        assert_eq!(op("ls /a -s"), op("ls /a"));
        assert_eq!(op("getEphemerals"), op("getEphemerals /"));
    }

    #[test]
    fn reports_parse_errors() {
        for (text, reason) in [
            ("", ParseError::Empty),
            ("fly /a", ParseError::Unknown("fly".to_owned())),
            ("get", ParseError::Missing("path")),
            ("get -e /a", ParseError::Option("-e".to_owned())),
            ("set -v x /a", ParseError::Number("x".to_owned())),
            ("delete /a /b", ParseError::Unexpected("/b".to_owned())),
            ("create -es /n-", ParseError::Option("-es".to_owned())),
            ("create /a b world:anyone:r", ParseError::Invalid(ACLS)),
            ("getacl /a", ParseError::Unsupported("getAcl", ACLS)),
            ("multi check /a 7; set /a b", ParseError::Unexpected("7".to_owned())),
            ("create -s -c /cs", ParseError::Invalid(CONTAINER)),
            ("create -e -c /a", ParseError::Invalid(CONTAINER)),
            ("create -c -t 500 /a", ParseError::Invalid(CONTAINER)),
            ("create -s -e -t 500 /a", ParseError::Invalid(EPHEMERAL)),
            ("connect s9", ParseError::Server("s9".to_owned())),
        ] {
            assert_eq!(parsed(text), Err(reason.clone()), "{text}: {reason}");
        }
    }
}
