//! Parses `put`, `get` and `del`, alone or in a transaction. Checks run in `etcdctl`'s order.

use mvcc::{Bytes, DeleteRange, KeyRange, LeaseId, Op, Put, Range, SortOrder, SortTarget};

use super::flags::Arguments;
use super::{at_least_0, usage};
use crate::{ParseError, go};

pub(super) fn put(args: &Arguments) -> Result<Op, ParseError> {
    let ignore_value = args.is_on("ignore-value");
    let (key, value) = match (&args.words[..], ignore_value) {
        ([key], true) => (key.clone(), Bytes::default()),
        ([_, _, ..], true) => {
            return usage("put command needs only 1 argument when 'ignore-value' is set");
        }
        ([key, value, ..], false) => (key.clone(), value.clone()),
        _ => return usage("put command needs 1 argument and input from stdin or 2 arguments"),
    };
    let lease = go::parse_int(args.text("lease").unwrap_or("0"), 16)
        .or_else(|why| usage(format!("bad lease ID ({why}), expecting ID in Hex")))?;
    Ok(Op::Put(Put {
        key,
        value,
        lease: (lease != 0).then_some(LeaseId(lease.cast_unsigned())),
        prev_kv: args.is_on("prev-kv"),
        ignore_value,
        ignore_lease: args.is_on("ignore-lease"),
    }))
}

pub(super) fn get(args: &Arguments) -> Result<Op, ParseError> {
    if args.words.is_empty() {
        return needs_key("get");
    }
    require_one_extent(args)?;
    let serializable = match args.text("consistency").unwrap_or("l") {
        "l" => false,
        "s" => true,
        other => return usage(format!("unknown consistency flag {}", go::quote(other))),
    };
    let keys = keys(args)?;
    let order = args.text("order").unwrap_or_default();
    let sort_order = match order.to_uppercase().as_str() {
        "" => None,
        "ASCEND" => Some(SortOrder::Ascend),
        "DESCEND" => Some(SortOrder::Descend),
        _ => return usage(format!("bad sort order {order}")),
    };
    let target = args.text("sort-by").unwrap_or_default();
    let sort_target = match target.to_uppercase().as_str() {
        "" | "KEY" => SortTarget::Key,
        "CREATE" => SortTarget::Create,
        "MODIFY" => SortTarget::Mod,
        "VALUE" => SortTarget::Value,
        "VERSION" => SortTarget::Version,
        _ => return usage(format!("bad sort target {target}")),
    };
    Ok(Op::Range(Range {
        limit: args.number("limit").map_or(0, at_least_0),
        revision: args.number("rev").map_or(0, at_least_0),
        sort_target,
        sort_order,
        serializable,
        keys_only: args.is_on("keys-only"),
        ..Range::new(keys)
    }))
}

pub(super) fn del(args: &Arguments) -> Result<Op, ParseError> {
    if !(1..=2).contains(&args.words.len()) {
        return needs_key("del");
    }
    require_one_extent(args)?;
    Ok(Op::DeleteRange(DeleteRange { keys: keys(args)?, prev_kv: args.is_on("prev-kv") }))
}

fn needs_key(command: &str) -> Result<Op, ParseError> {
    usage(format!(
        "{command} command needs one argument as key and an optional argument as range_end"
    ))
}

fn require_one_extent(args: &Arguments) -> Result<(), ParseError> {
    match args.is_on("prefix") && args.is_on("from-key") {
        true => usage("`--prefix` and `--from-key` cannot be set at the same time, choose one"),
        false => Ok(()),
    }
}

fn keys(args: &Arguments) -> Result<KeyRange, ParseError> {
    let key = args.words.first().cloned().unwrap_or_default();
    match (args.words.get(1), args.is_on("prefix"), args.is_on("from-key")) {
        (Some(end), false, false) => Ok(KeyRange { key, end: end.clone() }),
        (Some(_), ..) => usage(
            "too many arguments, only accept one argument when `--prefix` or `--from-key` is set",
        ),
        (None, true, _) => Ok(KeyRange::prefix(key)),
        (None, _, true) => Ok(KeyRange::from_key(key)),
        (None, false, false) => Ok(KeyRange::key(key)),
    }
}
