//! Parses and prints faults in command syntax: `crash s1`, `cut s1 > s2`, `drop s1>s2#3`.

use std::fmt;

use protocol::{Micros, NodeId, NodeSet};

use crate::delay::{Delay, DelayError};
use crate::duration::{DurationError, parse_us, show_us};
use crate::fault::{Bridge, Fault, FaultTarget, FlapPeriod};
use crate::packet::PacketId;

mod host;
mod network;

/// Finds a node by its name.
type Lookup<'a> = &'a dyn Fn(&str) -> Option<NodeId>;

/// Why a text is not a fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ParseFaultError {
    /// The verb is unknown.
    Verb(String),
    /// There is no node of this name.
    Node(String),
    /// An invalid message ID.
    Packet(String),
    /// An invalid or out-of-range number.
    Number(String),
    /// An invalid duration.
    Duration(String),
    /// An invalid delay.
    Delay(String),
    /// The arguments are wrong. The string is a usage example.
    Usage(&'static str),
}

/// Parses a fault. `node` looks a node up by its name.
pub fn parse(text: &str, node: Lookup<'_>) -> Result<Fault, ParseFaultError> {
    let tokens: Vec<&str> = text.split_whitespace().collect();
    let (verb, rest) = match tokens.as_slice() {
        ["power", "off", rest @ ..] => ("power off", rest),
        ["speed", "up", rest @ ..] => ("speed up", rest),
        [verb, rest @ ..] => (*verb, rest),
        [] => return Err(ParseFaultError::Verb(String::new())),
    };
    let node_fault = |make: fn(NodeId) -> Fault| match rest {
        [name] => parse_node(name, node).map(make),
        _ => Err(ParseFaultError::Usage("crash s1")),
    };
    let message = |make: fn(PacketId) -> Fault, usage| match rest {
        [id] => packet(id, node).map(make),
        _ => Err(ParseFaultError::Usage(usage)),
    };
    match verb {
        "crash" => node_fault(Fault::Crash),
        "power off" => node_fault(Fault::PowerLoss),
        "wipe" => node_fault(Fault::LoseDisk),
        "restart" => node_fault(Fault::Restart),
        "return" => node_fault(Fault::Rejoin),
        "pause" => node_fault(Fault::Pause),
        "resume" => node_fault(Fault::Resume),
        "isolate" => node_fault(Fault::Isolate),
        "speed up" => node_fault(Fault::NormalSpeed),
        "drop" => message(Fault::Drop, "drop s1>s2#3, drop s1>s2 TYPE"),
        "duplicate" => network::duplicate(rest, node),
        "replay" => network::replay(rest, node),
        "swap" => network::swap(rest, node),
        "hold" => message(Fault::Hold, "hold s1>s2#3"),
        "release" => message(Fault::Release, "release s1>s2#3"),
        "deliver" => message(Fault::DeliverNow, "deliver s1>s2#3, deliver s1>s2 TYPE"),
        "heal" => heal(rest),
        "reconnect" => reconnect(rest, node),
        "cut" => cut(rest, node),
        "partition" => partition(rest, node),
        "bridge" => network::bridge(rest, node),
        "ring" => network::ring(rest, node),
        "flap" => network::flap(rest, node),
        "clog" => network::target("clog s1, clog s1 s2", rest, node).map(Fault::Clog),
        "unclog" => network::target("unclog s1, unclog s1 s2", rest, node).map(Fault::Unclog),
        "lose" => network::selective_loss(rest, node),
        "clock" => match rest {
            ["stopped"] => Ok(Fault::StopClock),
            ["runs"] => Ok(Fault::RunClock),
            _ => Err(ParseFaultError::Usage("clock stopped, clock runs")),
        },
        "whiteboard" if rest.is_empty() => Ok(Fault::Whiteboard),
        "live" if rest.is_empty() => Ok(Fault::Live),
        "skew" => host::skew(rest, node),
        "jump" => host::jump(rest, node),
        "drift" => host::drift(rest, node),
        "cpu" => host::cpu(rest, node),
        "slow" => slow(rest, node),
        "delay" => delay(rest, node),
        "loss" => loss(rest),
        "fsync" => fsync(rest, node),
        "stall" => host::disk_stall(rest, node),
        other => Err(ParseFaultError::Verb(other.to_owned())),
    }
}

fn heal(rest: &[&str]) -> Result<Fault, ParseFaultError> {
    match rest {
        [] | ["all"] => Ok(Fault::HealAll),
        ["partition"] => Ok(Fault::EndPartition),
        ["bridge"] => Ok(Fault::EndBridge),
        ["ring"] => Ok(Fault::EndRing),
        _ => Err(ParseFaultError::Usage("heal all, heal partition, heal bridge, heal ring")),
    }
}

fn reconnect(rest: &[&str], node: Lookup<'_>) -> Result<Fault, ParseFaultError> {
    match rest {
        [name] => Ok(Fault::Heal(parse_node(name, node)?)),
        [a, b] => Ok(Fault::HealLink(parse_node(a, node)?, parse_node(b, node)?)),
        _ => Err(ParseFaultError::Usage("reconnect s1, reconnect s1 s2, heal all")),
    }
}

fn cut(rest: &[&str], node: Lookup<'_>) -> Result<Fault, ParseFaultError> {
    match rest {
        [a, b] => Ok(Fault::Cut(parse_node(a, node)?, parse_node(b, node)?)),
        [a, ">", b] => Ok(Fault::CutOneWay(parse_node(a, node)?, parse_node(b, node)?)),
        _ => Err(ParseFaultError::Usage("cut s1 s2, cut s1 > s2")),
    }
}

fn partition(rest: &[&str], node: Lookup<'_>) -> Result<Fault, ParseFaultError> {
    let usage = ParseFaultError::Usage("partition s1 s2 | s3 s4 s5");
    let groups = groups(rest, node)?;
    let mut seen = NodeSet::default();
    let are_disjoint = groups.iter().flat_map(|group| group.iter()).all(|name| seen.insert(name));
    let are_non_empty = groups.iter().all(|group| !group.is_empty());
    if are_disjoint && are_non_empty && groups.len() <= Fault::GROUPS_MAX {
        Ok(Fault::Partition(groups))
    } else {
        Err(usage)
    }
}

fn groups(tokens: &[&str], node: Lookup<'_>) -> Result<Vec<NodeSet>, ParseFaultError> {
    let groups = tokens.split(|token| *token == "|");
    groups.map(|group| group.iter().map(|name| parse_node(name, node)).collect()).collect()
}

fn slow(rest: &[&str], node: Lookup<'_>) -> Result<Fault, ParseFaultError> {
    match rest {
        [name] => Ok(Fault::Slow(parse_node(name, node)?, 10)),
        [name, factor] => Ok(Fault::Slow(parse_node(name, node)?, number(factor)?)),
        _ => Err(ParseFaultError::Usage("slow s1 10")),
    }
}

fn delay(rest: &[&str], node: Lookup<'_>) -> Result<Fault, ParseFaultError> {
    match rest {
        ["all", delay @ ..] => Ok(Fault::Delay(None, distribution(delay)?)),
        [a, b, "normal"] => Ok(Fault::ResetDelay(parse_node(a, node)?, parse_node(b, node)?)),
        [a, b, delay @ ..] => {
            let link = (parse_node(a, node)?, parse_node(b, node)?);
            Ok(Fault::Delay(Some(link), distribution(delay)?))
        }
        _ => Err(ParseFaultError::Usage("delay s1 s2 uniform 10ms 15ms, delay all constant 5ms")),
    }
}

fn loss(rest: &[&str]) -> Result<Fault, ParseFaultError> {
    match rest {
        [permille] => Ok(Fault::Loss(number(permille)?)),
        _ => Err(ParseFaultError::Usage("loss 100 (messages per 1000)")),
    }
}

fn fsync(rest: &[&str], node: Lookup<'_>) -> Result<Fault, ParseFaultError> {
    match rest {
        [name, "normal"] => Ok(Fault::Fsync(parse_node(name, node)?, None)),
        [name, delay @ ..] => Ok(Fault::Fsync(parse_node(name, node)?, Some(distribution(delay)?))),
        [] => Err(ParseFaultError::Usage("fsync s1 constant 200ms, fsync s1 normal")),
    }
}

fn parse_node(name: &str, node: Lookup<'_>) -> Result<NodeId, ParseFaultError> {
    node(name).ok_or_else(|| ParseFaultError::Node(name.to_owned()))
}

fn number<T: std::str::FromStr>(text: &str) -> Result<T, ParseFaultError> {
    text.parse().map_err(|_| ParseFaultError::Number(text.to_owned()))
}

fn duration(text: &str) -> Result<Micros, ParseFaultError> {
    parse_us(text).map(Micros).map_err(|_| ParseFaultError::Duration(text.to_owned()))
}

fn distribution(tokens: &[&str]) -> Result<Delay, ParseFaultError> {
    let text = tokens.join(" ");
    text.parse().map_err(|_| ParseFaultError::Delay(text))
}

/// Parses a message ID: `s1>s2#3`, and `s1>s2#3.1` for its first duplicate.
pub fn packet(text: &str, node: Lookup<'_>) -> Result<PacketId, ParseFaultError> {
    let invalid = || ParseFaultError::Packet(text.to_owned());
    let (link, count) = text.split_once('#').ok_or_else(invalid)?;
    let (from, to) = link.split_once('>').ok_or_else(invalid)?;
    let (nth, copy) = count.split_once('.').unwrap_or((count, "0"));
    let nth = nth.parse().map_err(|_| invalid())?;
    let copy = copy.parse().map_err(|_| invalid())?;
    if copy > PacketId::COPIES_MAX {
        return Err(invalid());
    }
    Ok(PacketId::new(parse_node(from, node)?, parse_node(to, node)?, nth).with_copy(copy))
}

/// Formats a message ID.
pub fn show_packet(id: PacketId, name: &dyn Fn(NodeId) -> String) -> String {
    let (from, to, nth, copy) = (id.from(), id.to(), id.nth(), id.copy());
    let copy = if copy == 0 { String::new() } else { format!(".{copy}") };
    format!("{}>{}#{nth}{copy}", name(from), name(to))
}

/// Formats a fault in the syntax that [`parse`] reads.
pub fn show(fault: &Fault, name: &dyn Fn(NodeId) -> String) -> String {
    let node_fault = |verb: &str, node: &NodeId| format!("{verb} {}", name(*node));
    let message = |verb: &str, id: &PacketId| format!("{verb} {}", show_packet(*id, name));
    match fault {
        Fault::Crash(node) => node_fault("crash", node),
        Fault::PowerLoss(node) => node_fault("power off", node),
        Fault::LoseDisk(node) => node_fault("wipe", node),
        Fault::Restart(node) => node_fault("restart", node),
        Fault::Rejoin(node) => node_fault("return", node),
        Fault::Pause(node) => node_fault("pause", node),
        Fault::Resume(node) => node_fault("resume", node),
        Fault::Isolate(node) => node_fault("isolate", node),
        Fault::NormalSpeed(node) => node_fault("speed up", node),
        Fault::Heal(node) => node_fault("reconnect", node),
        Fault::HealLink(a, b) => format!("reconnect {} {}", name(*a), name(*b)),
        Fault::HealAll => "heal all".to_owned(),
        Fault::StopClock => "clock stopped".to_owned(),
        Fault::RunClock => "clock runs".to_owned(),
        Fault::Whiteboard => "whiteboard".to_owned(),
        Fault::Live => "live".to_owned(),
        Fault::EndPartition => "heal partition".to_owned(),
        Fault::Cut(a, b) => format!("cut {} {}", name(*a), name(*b)),
        Fault::CutOneWay(a, b) => format!("cut {} > {}", name(*a), name(*b)),
        Fault::Partition(groups) => format!("partition {}", show_groups(groups, name)),
        Fault::Bridge(Bridge { sides, via }) => {
            format!("bridge {} over {}", show_groups(sides, name), name(*via))
        }
        Fault::EndBridge => "heal bridge".to_owned(),
        Fault::Ring(ring) => format!("ring {}", show_names(ring.iter().copied(), name)),
        Fault::EndRing => "heal ring".to_owned(),
        Fault::Flap(target, FlapPeriod { off, on }) => {
            let (off, on) = (show_us(off.0), show_us(on.0));
            format!("flap {} off {off} on {on}", show_target(*target, name))
        }
        Fault::Clog(target) => format!("clog {}", show_target(*target, name)),
        Fault::Unclog(target) => format!("unclog {}", show_target(*target, name)),
        Fault::Slow(node, factor) => format!("slow {} {factor}", name(*node)),
        Fault::Delay(None, delay) => format!("delay all {delay}"),
        Fault::Delay(Some((a, b)), delay) => format!("delay {} {} {delay}", name(*a), name(*b)),
        Fault::ResetDelay(a, b) => format!("delay {} {} normal", name(*a), name(*b)),
        Fault::Loss(permille) => format!("loss {permille}"),
        Fault::SelectiveLoss(loss) => network::show_loss(loss, name),
        Fault::Duplication(permille, Delay::Constant { us: 0 }) => format!("duplicate {permille}"),
        Fault::Duplication(permille, delay) => format!("duplicate {permille} {delay}"),
        Fault::Skew(node, 0) => format!("skew {} normal", name(*node)),
        Fault::Skew(node, us) => format!("skew {} {}", name(*node), host::show_signed(*us)),
        Fault::Jump(node, us) => format!("jump {} {}", name(*node), host::show_signed(*us)),
        Fault::Drift(node, 0) => format!("drift {} normal", name(*node)),
        Fault::Drift(node, ppm) => format!("drift {} {ppm}", name(*node)),
        Fault::Cpu(node, Some(factor)) => format!("cpu {} {factor}", name(*node)),
        Fault::Cpu(node, None) => format!("cpu {} normal", name(*node)),
        Fault::Fsync(node, Some(delay)) => format!("fsync {} {delay}", name(*node)),
        Fault::Fsync(node, None) => format!("fsync {} normal", name(*node)),
        Fault::DiskStall(node, Some(delay)) => format!("stall {} {delay}", name(*node)),
        Fault::DiskStall(node, None) => format!("stall {} normal", name(*node)),
        Fault::Drop(id) => message("drop", id),
        Fault::Duplicate(id) => message("duplicate", id),
        Fault::Replay(id, after) => format!("{} {}", message("replay", id), show_us(after.0)),
        Fault::Swap(one, other) => {
            format!("{} {}", message("swap", one), show_packet(*other, name))
        }
        Fault::Hold(id) => message("hold", id),
        Fault::Release(id) => message("release", id),
        Fault::DeliverNow(id) => message("deliver", id),
    }
}

fn show_names(nodes: impl Iterator<Item = NodeId>, name: &dyn Fn(NodeId) -> String) -> String {
    nodes.map(name).collect::<Vec<_>>().join(" ")
}

/// Formats groups of nodes: `s1 s2 | s3`.
pub fn show_groups(groups: &[NodeSet], name: &dyn Fn(NodeId) -> String) -> String {
    let group = |set: &NodeSet| show_names(set.iter(), name);
    groups.iter().map(group).collect::<Vec<_>>().join(" | ")
}

/// Formats a node, or the endpoints of a link.
pub fn show_target(target: FaultTarget, name: &dyn Fn(NodeId) -> String) -> String {
    match target {
        FaultTarget::Node(node) => name(node),
        FaultTarget::Link(a, b) => format!("{} {}", name(a), name(b)),
    }
}

impl fmt::Display for ParseFaultError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Verb(token) if token.is_empty() => {
                f.write_str("Enter an action, such as crash s1")
            }
            Self::Verb(token) => write!(f, "Unknown action “{token}”; enter one such as crash s1"),
            Self::Node(token) => write!(f, "Unknown node “{token}”"),
            Self::Packet(token) => {
                write!(f, "Invalid message ID “{token}”; enter one such as s1>s2#3")
            }
            Self::Number(token) => {
                write!(f, "Invalid number “{token}”; enter a whole number within the allowed range")
            }
            Self::Duration(token) | Self::Delay(token) if lacks_unit(token) => {
                write!(f, "Invalid duration “{token}”: {}", DurationError::NoUnit)
            }
            Self::Duration(token) => {
                write!(f, "Invalid duration “{token}”; enter one such as 200ms")
            }
            Self::Delay(token) => {
                write!(f, "Invalid delay “{token}”; enter one such as uniform 10ms 15ms")
            }
            Self::Usage(usage) => write!(f, "Wrong arguments; follow this form: {usage}"),
        }
    }
}

impl std::error::Error for ParseFaultError {}

fn lacks_unit(text: &str) -> bool {
    text.trim_start_matches('-').parse::<Delay>()
        == Err(DelayError::Duration(DurationError::NoUnit))
}

#[cfg(test)]
mod tests {
    use super::ParseFaultError::Usage;
    use super::*;

    fn node(name: &str) -> Option<NodeId> {
        let number: u8 = name.strip_prefix('s')?.parse().ok()?;
        (1..=9).contains(&number).then(|| NodeId(number - 1))
    }

    fn name(node: NodeId) -> String {
        format!("s{}", node.0 + 1)
    }

    #[test]
    fn faults_round_trip_as_text() {
        for text in [
            "crash s1",
            "power off s2",
            "restart s1",
            "pause s1",
            "resume s1",
            "wipe s1",
            "return s1",
            "isolate s9",
            "bridge s1 s2 | s4 s5 over s3",
            "ring s1 s3 s2 s4",
            "flap s1 off 200ms on 1s",
            "flap s1 s2 off 10ms on 59s",
            "clog s1",
            "clog s2 s1",
            "unclog s1",
            "unclog s1 s2",
            "lose append 1000",
            "lose append 0 from s1",
            "lose vote-reply 5 to s2",
            "lose append 1000 from s1 to s2",
            "duplicate 100",
            "duplicate 0",
            "duplicate 500 uniform 10ms 15ms",
            "replay s1>s2#3.1 2s",
            "swap s1>s2#3 s3>s2#4",
            "heal bridge",
            "heal ring",
            "skew s1 10min",
            "skew s1 -1.5s",
            "skew s1 normal",
            "jump s1 60min",
            "jump s1 -1us",
            "drift s1 50000",
            "drift s1 -100000",
            "drift s1 normal",
            "clock stopped",
            "whiteboard",
            "live",
            "clock runs",
            "cpu s1 100",
            "cpu s1 normal",
            "partition s1 s2 | s3 s4 s5",
            "partition s1",
            "heal partition",
            "heal all",
            "reconnect s1",
            "reconnect s1 s2",
            "cut s1 s2",
            "cut s1 > s2",
            "slow s1 10",
            "speed up s1",
            "delay all constant 5ms",
            "delay s1 s2 uniform 10ms 15ms",
            "delay s1 s2 normal",
            "loss 100",
            "fsync s1 constant 200ms",
            "fsync s1 normal",
            "drop s1>s2#3",
            "duplicate s1>s2#3.1",
            "hold s1>s2#3",
            "release s1>s2#3",
            "deliver s1>s2#4000000000",
        ] {
            let fault = parse(text, &node).unwrap_or_else(|error| panic!("{text}: {error}"));
            assert_eq!(show(&fault, &name), text);
        }
    }

    #[test]
    fn distinguishes_repairs_from_faults() {
        let is_repair = |text| parse(text, &node).map(|fault| fault.is_repair());
        let healing =
            ["restart s1", "resume s1", "heal all", "reconnect s1 s2", "cpu s1 normal", "loss 0"];
        for text in healing.into_iter().chain(["lose append 0 from s1", "skew s1 normal"]) {
            assert_eq!(is_repair(text), Ok(true), "{text}");
        }
        let harmful = ["crash s1", "return s1", "pause s1", "cut s1 s2", "loss 1", "lose append 5"];
        for text in harmful.into_iter().chain(["skew s1 1s"]) {
            assert_eq!(is_repair(text), Ok(false), "{text}");
        }
    }

    #[test]
    fn classifies_parse_errors() {
        for (text, error) in [
            ("", ParseFaultError::Verb(String::new())),
            ("explode s1", ParseFaultError::Verb("explode".into())),
            ("crash s0", ParseFaultError::Node("s0".into())),
            ("crash s1 s2", Usage("crash s1")),
            ("partition s1 | s1", Usage("partition s1 s2 | s3 s4 s5")),
            ("partition s1 |", Usage("partition s1 s2 | s3 s4 s5")),
            ("drop s1>s2", ParseFaultError::Packet("s1>s2".into())),
            ("drop s1>s2#1.16", ParseFaultError::Packet("s1>s2#1.16".into())),
            ("flap s1 on 1s", Usage("flap s1 off 200ms on 800ms, flap s1 s2 off 1s on 1s")),
            ("flap s1 off soon on 1s", ParseFaultError::Duration("soon".into())),
            ("replay s1>s2#3 2", ParseFaultError::Duration("2".into())),
            ("swap s1>s2#3", Usage("swap s1>s2#3 s1>s2#4")),
            ("bridge s1 | s2", Usage("bridge s1 s2 | s4 s5 over s3")),
            ("lose append", Usage("lose append 1000, lose append 500 from s1 to s2")),
            ("skew s1 later", ParseFaultError::Duration("later".into())),
            ("skew s1 --1s", ParseFaultError::Duration("--1s".into())),
            ("jump s1", Usage("jump s1 10min, jump s1 -10min")),
            ("drift s1 fast", ParseFaultError::Number("fast".into())),
            ("cpu s1 -1", ParseFaultError::Number("-1".into())),
            ("clog", Usage("clog s1, clog s1 s2")),
            ("duplicate often", ParseFaultError::Number("often".into())),
            ("loss 70000", ParseFaultError::Number("70000".into())),
            ("delay all soon", ParseFaultError::Delay("soon".into())),
        ] {
            assert_eq!(parse(text, &node), Err(error), "{text}");
        }
    }
}
