//! The syntax of the network faults that take several arguments.

use protocol::{NodeId, NodeSet};

use super::{Lookup, ParseFaultError, distribution, duration, groups, number, packet, parse_node};
use crate::delay::Delay;
use crate::fault::{Bridge, Fault, FaultTarget, FlapPeriod, SelectiveLoss};

/// Parses the duplication of one message, or a per-mille rate of duplicates.
pub(super) fn duplicate(rest: &[&str], node: Lookup<'_>) -> Result<Fault, ParseFaultError> {
    match rest {
        [id] if id.contains('#') => packet(id, node).map(Fault::Duplicate),
        [permille] => Ok(Fault::Duplication(number(permille)?, Delay::Constant { us: 0 })),
        [permille, delay @ ..] => Ok(Fault::Duplication(number(permille)?, distribution(delay)?)),
        [] => Err(ParseFaultError::Usage("duplicate s1>s2#3, duplicate 100 uniform 10ms 15ms")),
    }
}

pub(super) fn replay(rest: &[&str], node: Lookup<'_>) -> Result<Fault, ParseFaultError> {
    match rest {
        [id, after] => Ok(Fault::Replay(packet(id, node)?, duration(after)?)),
        _ => Err(ParseFaultError::Usage("replay s1>s2#3 2s")),
    }
}

pub(super) fn swap(rest: &[&str], node: Lookup<'_>) -> Result<Fault, ParseFaultError> {
    match rest {
        [one, other] => Ok(Fault::Swap(packet(one, node)?, packet(other, node)?)),
        _ => Err(ParseFaultError::Usage("swap s1>s2#3 s1>s2#4")),
    }
}

pub(super) fn bridge(rest: &[&str], node: Lookup<'_>) -> Result<Fault, ParseFaultError> {
    let usage = || ParseFaultError::Usage("bridge s1 s2 | s4 s5 over s3");
    let [sides @ .., "over", over] = rest else { return Err(usage()) };
    let sides: [NodeSet; 2] = groups(sides, node)?.try_into().map_err(|_| usage())?;
    Ok(Fault::Bridge(Bridge { sides, via: parse_node(over, node)? }))
}

pub(super) fn ring(rest: &[&str], node: Lookup<'_>) -> Result<Fault, ParseFaultError> {
    rest.iter().map(|name| parse_node(name, node)).collect::<Result<_, _>>().map(Fault::Ring)
}

pub(super) fn flap(rest: &[&str], node: Lookup<'_>) -> Result<Fault, ParseFaultError> {
    let usage = "flap s1 off 200ms on 800ms, flap s1 s2 off 1s on 1s";
    let [names @ .., "off", off, "on", on] = rest else {
        return Err(ParseFaultError::Usage(usage));
    };
    let period = FlapPeriod { off: duration(off)?, on: duration(on)? };
    Ok(Fault::Flap(target(usage, names, node)?, period))
}

pub(super) fn target(
    usage: &'static str,
    names: &[&str],
    node: Lookup<'_>,
) -> Result<FaultTarget, ParseFaultError> {
    match names {
        [name] => Ok(FaultTarget::Node(parse_node(name, node)?)),
        [a, b] => Ok(FaultTarget::Link(parse_node(a, node)?, parse_node(b, node)?)),
        _ => Err(ParseFaultError::Usage(usage)),
    }
}

pub(super) fn selective_loss(rest: &[&str], node: Lookup<'_>) -> Result<Fault, ParseFaultError> {
    let usage = || ParseFaultError::Usage("lose append 1000, lose append 500 from s1 to s2");
    let [kind, permille, ends @ ..] = rest else { return Err(usage()) };
    let (from, to) = match ends {
        [] => (None, None),
        ["from", from] => (Some(from), None),
        ["to", to] => (None, Some(to)),
        ["from", from, "to", to] => (Some(from), Some(to)),
        _ => return Err(usage()),
    };
    let end = |name: Option<&&str>| name.map(|name| parse_node(name, node)).transpose();
    let (kind, permille) = ((*kind).to_owned(), number(permille)?);
    Ok(Fault::SelectiveLoss(SelectiveLoss { kind, from: end(from)?, to: end(to)?, permille }))
}

pub(super) fn show_loss(loss: &SelectiveLoss, name: &dyn Fn(NodeId) -> String) -> String {
    let end = |keyword: &str, node: Option<NodeId>| {
        node.map_or_else(String::new, |node| format!(" {keyword} {}", name(node)))
    };
    let (from, to) = (end("from", loss.from), end("to", loss.to));
    format!("lose {} {}{from}{to}", loss.kind, loss.permille)
}
