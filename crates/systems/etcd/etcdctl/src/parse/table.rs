//! The commands and flags of `etcdctl`, and command lookup.

use mvcc::Bytes;

use super::flags::Flag;
use super::flags::Kind::{self, Number, Switch, Text, Unsupported};
use super::{unsupported, usage};
use crate::{ParseError, go};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Name {
    Put,
    Get,
    Del,
    Txn,
    Compaction,
    Watch,
    LeaseGrant,
    LeaseRevoke,
    LeaseTimeToLive,
    LeaseList,
    LeaseKeepAlive,
    Lock,
    Elect,
    MemberList,
    MemberAdd,
    MemberRemove,
    MemberPromote,
    EndpointStatus,
    EndpointHealth,
    MoveLeader,
}

/// A simulated command.
pub(super) struct Spec {
    pub(super) name: Name,
    /// The command and its subcommand, if any, as in `lease grant`.
    pub(super) path: &'static str,
    pub(super) operands: &'static str,
    pub(super) flags: &'static [Flag],
}

const fn spec(
    name: Name,
    path: &'static str,
    operands: &'static str,
    flags: &'static [Flag],
) -> Spec {
    Spec { name, path, operands, flags }
}

const fn long(name: &'static str, kind: Kind) -> Flag {
    Flag { name, short: None, kind }
}

const fn short(short: char, name: &'static str, kind: Kind) -> Flag {
    Flag { name, short: Some(short), kind }
}

const PREFIX: Flag = long("prefix", Switch);
const FROM_KEY: Flag = long("from-key", Switch);
const PREV_KV: Flag = long("prev-kv", Switch);
const REV: Flag = long("rev", Number);
const INTERACTIVE: Flag = short('i', "interactive", Switch);
const CLUSTER: Flag = long("cluster", Switch);

const PUT: &[Flag] =
    &[long("lease", Text), PREV_KV, long("ignore-value", Switch), long("ignore-lease", Switch)];
const GET: &[Flag] = &[
    PREFIX,
    FROM_KEY,
    REV,
    long("limit", Number),
    long("sort-by", Text),
    long("order", Text),
    long("consistency", Text),
    long("keys-only", Switch),
    long("print-value-only", Switch),
];
const MEMBER_ADD: &[Flag] = &[long("peer-urls", Text), long("learner", Switch)];

pub(super) const COMMANDS: &[Spec] = &[
    spec(Name::Put, "put", " KEY VALUE", PUT),
    spec(Name::Get, "get", " KEY [RANGE_END]", GET),
    spec(Name::Del, "del", " KEY [RANGE_END]", &[PREFIX, FROM_KEY, PREV_KV]),
    spec(Name::Txn, "txn", " if COMPARE and … then REQUEST; … else REQUEST; …", &[INTERACTIVE]),
    spec(Name::Compaction, "compaction", " REVISION", &[long("physical", Switch)]),
    spec(Name::Watch, "watch", " KEY [RANGE_END]", &[PREFIX, REV, PREV_KV, INTERACTIVE]),
    spec(Name::LeaseGrant, "lease grant", " TTL", &[]),
    spec(Name::LeaseRevoke, "lease revoke", " ID", &[]),
    spec(Name::LeaseTimeToLive, "lease timetolive", " ID", &[long("keys", Switch)]),
    spec(Name::LeaseList, "lease list", "", &[]),
    spec(Name::LeaseKeepAlive, "lease keep-alive", " ID", &[long("once", Switch)]),
    spec(Name::Lock, "lock", " NAME", &[long("ttl", Number)]),
    spec(Name::Elect, "elect", " NAME [PROPOSAL]", &[short('l', "listen", Switch)]),
    spec(Name::MemberList, "member list", "", &[]),
    spec(Name::MemberAdd, "member add", " NAME", MEMBER_ADD),
    spec(Name::MemberRemove, "member remove", " ID", &[]),
    spec(Name::MemberPromote, "member promote", " ID", &[]),
    spec(Name::EndpointStatus, "endpoint status", "", &[CLUSTER]),
    spec(Name::EndpointHealth, "endpoint health", "", &[CLUSTER]),
    spec(Name::MoveLeader, "move-leader", " ID", &[]),
];

/// The other commands of the real program.
const NOT_SIMULATED: &[&str] = &[
    "alarm",
    "auth",
    "check",
    "completion",
    "defrag",
    "make-mirror",
    "migrate",
    "role",
    "snapshot",
    "user",
    "version",
];

/// The other subcommands of the real program.
const SUBCOMMANDS_NOT_SIMULATED: &[&str] = &["endpoint hashkv", "member update"];

/// The TLS flags, which are accepted and ignored.
pub(super) const TLS: &[&str] =
    &["cacert", "cert", "key", "insecure-skip-tls-verify", "insecure-transport"];

pub(super) const GLOBAL: &[Flag] = &[
    long("endpoints", Text),
    short('w', "write-out", Text),
    long("hex", Switch),
    short('h', "help", Switch),
    long("cacert", Text),
    long("cert", Text),
    long("command-timeout", Unsupported),
    long("debug", Unsupported),
    long("dial-timeout", Unsupported),
    short('d', "discovery-srv", Unsupported),
    long("discovery-srv-name", Unsupported),
    long("insecure-discovery", Unsupported),
    long("insecure-skip-tls-verify", Switch),
    long("insecure-transport", Switch),
    long("keepalive-time", Unsupported),
    long("keepalive-timeout", Unsupported),
    long("key", Text),
    long("password", Unsupported),
    long("user", Unsupported),
];

/// The command found in an argument list.
pub(super) struct Found {
    pub(super) spec: &'static Spec,
    /// The indices of the arguments that form its name.
    pub(super) positions: Vec<usize>,
    /// The remaining arguments.
    pub(super) rest: Vec<Bytes>,
}

/// Finds the command. Flags may precede its name.
pub(super) fn find(all: &[Bytes]) -> Result<Found, ParseError> {
    let (mut path, mut positions, mut rest) = (Vec::new(), Vec::new(), Vec::new());
    let mut words = all.iter();
    while let Some(word) = words.next() {
        let text = word.to_string();
        if text.starts_with('-') {
            let global = GLOBAL.iter().find(|flag| flag.is_spelled(&text));
            global.map_or(Ok(()), Flag::require_support)?;
            let is_switch = global.is_some_and(|flag| flag.kind == Switch);
            let is_bare = !text.contains('=') && (text.starts_with("--") || text.len() == 2);
            rest.push(word.clone());
            rest.extend((is_bare && !is_switch).then(|| words.next().cloned()).flatten());
            continue;
        }
        path.push(complete(path.first(), &text).map_or(text, str::to_owned));
        positions.push(all.len() - words.len() - 1);
        let typed = path.join(" ");
        if let Some(spec) = COMMANDS.iter().find(|spec| spec.path == typed) {
            rest.extend(words.cloned());
            return Ok(Found { spec, positions, rest });
        }
        if subcommands(&typed).is_empty() {
            break;
        }
    }
    no_command(&path)
}

/// Expands an unambiguous prefix of a name. `etcdctl` accepts `compact` for `compaction`.
fn complete(group: Option<&String>, word: &str) -> Option<&'static str> {
    let others = NOT_SIMULATED.iter().chain(SUBCOMMANDS_NOT_SIMULATED).chain(&["help"]);
    let paths = COMMANDS.iter().map(|spec| spec.path).chain(others.copied());
    let name = |path: &'static str| match group {
        Some(group) => path.strip_prefix(group.as_str())?.strip_prefix(' '),
        None => path.split(' ').next(),
    };
    let mut names = paths.filter_map(name).filter(|name| name.starts_with(word));
    names.next().filter(|first| names.all(|other| other == *first))
}

fn subcommands(group: &str) -> Vec<&'static str> {
    COMMANDS.iter().filter_map(|spec| spec.path.strip_prefix(group)?.strip_prefix(' ')).collect()
}

fn no_command<T>(path: &[String]) -> Result<T, ParseError> {
    let mut all: Vec<_> = COMMANDS.iter().filter_map(|spec| spec.path.split(' ').next()).collect();
    all.dedup();
    let all = all.join(", ");
    let Some(first) = path.first().filter(|first| !["", "help"].contains(&first.as_str())) else {
        return unsupported(format!("Enter one of {all}. Add --help to see its flags"));
    };
    let choices = subcommands(first).join(", ");
    if let Some(second) = path.get(1) {
        unsupported(format!("{first} {second} is not simulated. After {first}, enter {choices}"))
    } else if !choices.is_empty() {
        unsupported(format!("After {first}, enter one of {choices}"))
    } else if NOT_SIMULATED.contains(&first.as_str()) {
        unsupported(format!("{first} is not simulated. Enter one of {all}"))
    } else {
        usage(format!("unknown command {} for \"etcdctl\"", go::quote(first)))
    }
}
