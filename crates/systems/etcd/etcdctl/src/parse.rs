//! Parses a command line or an argument list into an [`Invocation`].

mod canonical;
mod flags;
mod kv;
mod shell;
mod table;
mod txn;

use mvcc::{Bytes, KeyRange, LeaseId};

use self::flags::Arguments;
pub use self::shell::{quote, reads_input};
use self::table::Name;
use crate::{Command, Format, Invocation, ParseError, Style, go};

/// The TTL of a session of `etcdctl elect`, and of `etcdctl lock` with a TTL below 1, in seconds.
const SESSION_TTL: u64 = 60;
const LOCK_TTL: i64 = 10;

fn usage<T>(text: impl Into<String>) -> Result<T, ParseError> {
    Err(ParseError::Usage(text.into()))
}

fn unsupported<T>(text: impl Into<String>) -> Result<T, ParseError> {
    Err(ParseError::Unsupported(text.into()))
}

impl Invocation {
    /// Parses the text after the word `etcdctl`.
    ///
    /// The input of `txn` follows on further lines, or on the same line as `txn if COMPARE and …
    /// then REQUEST; … else REQUEST; …`. In a single-line text field, `⏎` represents a line break.
    pub fn parse(text: &str) -> Result<Self, ParseError> {
        let (words, input) = shell::split(text)?;
        let invocation = Self::from_args(&words, input.as_deref().unwrap_or_default())?;
        if input.is_some() && !matches!(invocation.command, Command::Txn(_)) {
            return unsupported("Enter one command at a time. Only txn reads further lines");
        }
        txn::refuse_unread(input.as_deref().unwrap_or_default())?;
        Ok(invocation)
    }

    /// Parses the arguments of the program, and its standard input.
    pub fn from_args(words: &[String], stdin: &str) -> Result<Self, ParseError> {
        let bytes: Vec<Bytes> = words.iter().map(|word| word.as_str().into()).collect();
        let found = table::find(&bytes)?;
        let args = Arguments::parse(found.spec, table::GLOBAL, &found.rest)?;
        let mut line = canonical::line(words, &found);
        let command = command(found.spec.name, &args, stdin, &mut line)?;
        let style = Style {
            format: format(&args)?,
            hex: args.is_on("hex"),
            value_only: args.is_on("print-value-only"),
            prompts: args.is_on("interactive"),
        };
        let endpoints = args.all("endpoints").flat_map(|list| list.split(','));
        Ok(Self { command, endpoints: endpoints.map(str::to_lowercase).collect(), style, line })
    }
}

fn format(args: &Arguments) -> Result<Format, ParseError> {
    match args.text("write-out").unwrap_or("simple") {
        "simple" => Ok(Format::Simple),
        "json" => Ok(Format::Json),
        "fields" => Ok(Format::Fields),
        "table" => Ok(Format::Table),
        "protobuf" => {
            unsupported("-w protobuf is not simulated. Use simple, json, fields or table")
        }
        _ => usage("unsupported output format"),
    }
}

/// Parses the named command. `txn` also appends its input to `line`.
fn command(
    name: Name,
    args: &Arguments,
    stdin: &str,
    line: &mut String,
) -> Result<Command, ParseError> {
    Ok(match name {
        Name::Put => Command::Op(kv::put(args)?),
        Name::Get => Command::Op(kv::get(args)?),
        Name::Del => Command::Op(kv::del(args)?),
        Name::Txn if args.words.is_empty() => Command::Txn(txn::read(stdin, line)?),
        Name::Txn => return usage("txn command does not accept argument"),
        Name::Compaction => compaction(args)?,
        Name::Watch => watch(args)?,
        Name::LeaseGrant => {
            let ttl = go::parse_int(&args.only("lease grant command needs TTL argument")?, 10);
            Command::LeaseGrant(at_least_0(ttl.or_else(|why| usage(format!("bad TTL ({why})")))?))
        }
        Name::LeaseRevoke => {
            Command::LeaseRevoke(lease(args, "lease revoke command needs 1 argument")?)
        }
        Name::LeaseTimeToLive => Command::LeaseTimeToLive {
            id: lease(args, "lease timetolive command needs lease ID as argument")?,
            keys: args.is_on("keys"),
        },
        Name::LeaseList => Command::LeaseList,
        Name::LeaseKeepAlive => Command::LeaseKeepAlive {
            id: lease(args, "lease keep-alive command needs lease ID as argument")?,
            once: args.is_on("once"),
        },
        Name::Lock => lock(args)?,
        Name::Elect => elect(args)?,
        Name::MemberList => Command::MemberList,
        Name::MemberAdd => member_add(args)?,
        Name::MemberRemove => Command::MemberRemove(member(args)?),
        Name::MemberPromote => Command::MemberPromote(member(args)?),
        Name::EndpointStatus => Command::EndpointStatus { cluster: args.is_on("cluster") },
        Name::EndpointHealth => Command::EndpointHealth { cluster: args.is_on("cluster") },
        Name::MoveLeader => {
            let id = go::parse_hex(&args.only("move-leader command needs 1 argument")?);
            Command::MoveLeader(id.or_else(usage)?)
        }
    })
}

/// etcd treats a negative limit, revision or TTL like 0.
fn at_least_0(number: i64) -> u64 {
    number.max(0).cast_unsigned()
}

fn compaction(args: &Arguments) -> Result<Command, ParseError> {
    let revision = go::parse_int(&args.only("compaction command needs 1 argument")?, 10);
    match u64::try_from(revision.or_else(usage)?) {
        Ok(revision) => Ok(Command::Compaction(revision)),
        Err(_) => usage(mvcc::Error::Compacted.text()),
    }
}

fn watch(args: &Arguments) -> Result<Command, ParseError> {
    if args.is_on("interactive") {
        return unsupported("watch --interactive is not simulated. Enter one watch at a time");
    }
    if args.has_separator {
        return unsupported("watch cannot run a program here. Remove -- and what follows it");
    }
    let keys = match (&args.words[..], args.is_on("prefix")) {
        ([], _) => return usage("bad number of arguments"),
        ([_, _], true) => return usage("`range_end` and `--prefix` are mutually exclusive"),
        ([key, end], false) => KeyRange { key: key.clone(), end: end.clone() },
        ([key, ..], true) => KeyRange::prefix(key.clone()),
        ([key, ..], false) => KeyRange::key(key.clone()),
    };
    if keys.is_empty() {
        return usage(crate::print::WATCH_CANCELED);
    }
    let Ok(start) = u64::try_from(args.number("rev").unwrap_or(0)) else {
        return unsupported("A negative --rev is not simulated. Enter a revision of 0 or more");
    };
    Ok(Command::Watch { keys, start, prev_kv: args.is_on("prev-kv") })
}

fn lease(args: &Arguments, missing: &str) -> Result<LeaseId, ParseError> {
    match go::parse_int(&args.only(missing)?, 16) {
        Ok(id) => Ok(LeaseId(id.cast_unsigned())),
        Err(why) => usage(format!("bad lease ID arg ({why}), expecting ID in Hex")),
    }
}

fn lock(args: &Arguments) -> Result<Command, ParseError> {
    let ttl = at_least_0(args.number("ttl").unwrap_or(LOCK_TTL));
    let ttl = if ttl == 0 { SESSION_TTL } else { ttl };
    match &args.words[..] {
        [] => usage("lock takes a lock name argument and an optional command to execute"),
        [name] => Ok(Command::Lock { name: name.clone(), ttl }),
        [_, program, ..] => {
            unsupported(format!("lock cannot run the program {program} here. Enter lock NAME"))
        }
    }
}

fn elect(args: &Arguments) -> Result<Command, ParseError> {
    match (&args.words[..], args.is_on("listen")) {
        ([name], true) => Ok(Command::Observe(name.clone())),
        ([_], false) => usage("no proposal argument but -l not set"),
        ([_, _], true) => usage("proposal given but -l is set"),
        ([name, proposal], false) => {
            Ok(Command::Elect { name: name.clone(), proposal: proposal.clone(), ttl: SESSION_TTL })
        }
        _ => usage("elect takes one election name argument and an optional proposal argument"),
    }
}

fn member_add(args: &Arguments) -> Result<Command, ParseError> {
    match (&args.words[..], args.text("peer-urls").unwrap_or_default()) {
        ([], _) => usage("member name not provided"),
        ([_], "") => usage("member peer urls not provided"),
        ([name], urls) => Ok(Command::MemberAdd {
            name: name.to_string(),
            peer_urls: urls.to_owned(),
            learner: args.is_on("learner"),
        }),
        _ => usage("too many arguments"),
    }
}

fn member(args: &Arguments) -> Result<u64, ParseError> {
    go::parse_hex(&args.only("member ID is not provided")?)
        .or_else(|why| usage(format!("bad member ID arg ({why}), expecting ID in Hex")))
}
