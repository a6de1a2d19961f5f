//! Sentences that describe faults.

use protocol::{NodeId, NodeSet};
use run_format::duration::show_us;
use sim::{Bridge, Fault, KindLoss, Place, Rhythm};

use super::FaultContext;

impl FaultContext<'_> {
    #[expect(clippy::wildcard_enum_match_arm, reason = "the others are in link_sentence")]
    pub(crate) fn fault_sentence(&self, fault: &Fault) -> String {
        let name = |node: &NodeId| self.name(*node);
        let packet = |id: &sim::PacketId| self.packet_name(*id);
        match fault {
            Fault::Crash(node) if !self.roster().has_disk(*node) => {
                format!("{} crashes.", name(node))
            }
            Fault::Crash(node) => format!("{} crashes; its disk survives.", name(node)),
            Fault::PowerLoss(node) if !self.roster().has_disk(*node) => {
                format!("{} loses power.", name(node))
            }
            Fault::PowerLoss(node) => {
                format!("{} loses power, and with it all unsynced writes.", name(node))
            }
            Fault::LoseDisk(node) => {
                format!("{} fails permanently: its disk is wiped.", name(node))
            }
            Fault::Restart(node) => format!("{} restarts.", name(node)),
            Fault::Return(node) => {
                format!("{} restarts under its old identity with an empty disk.", name(node))
            }
            Fault::Pause(node) => format!("{} is paused.", name(node)),
            Fault::Resume(node) => format!("{} resumes.", name(node)),
            Fault::Slow(node, factor) => {
                format!("The network latency of {} rises by a factor of {factor}.", name(node))
            }
            Fault::Normal(node) => {
                format!("The network latency of {} returns to normal.", name(node))
            }
            Fault::Delay(None, delay) => format!("Network latency is now {}.", delay.spoken()),
            Fault::Delay(Some((a, b)), delay) => {
                let delay = delay.spoken();
                format!("The latency between {} and {} is now {delay}.", name(a), name(b))
            }
            Fault::UsualDelay(a, b) => {
                format!("The latency between {} and {} returns to normal.", name(a), name(b))
            }
            Fault::Loss(0) => "The network stops dropping messages at random.".to_owned(),
            Fault::Loss(1_000) => "The network now drops all messages.".to_owned(),
            Fault::Loss(permille) => {
                format!("The network now drops {} of all messages.", percent(*permille))
            }
            Fault::Lose(loss) if loss.permille == 0 => {
                let endpoints = self.endpoints_text(loss);
                format!("The network stops dropping “{}” messages{endpoints}.", loss.kind)
            }
            Fault::Lose(loss) => format!("The network now drops {}.", self.loss_text(loss)),
            Fault::Duplicates(0, _) => "The network stops duplicating messages.".to_owned(),
            Fault::Duplicates(permille, _) => {
                format!("The network now duplicates {} of all messages.", percent(*permille))
            }
            Fault::Skew(..)
            | Fault::Jump(..)
            | Fault::Drift(..)
            | Fault::Cpu(..)
            | Fault::Fsync(..)
            | Fault::Stall(..) => self.machine_sentence(fault),
            Fault::Drop(id) => format!("Message {} is dropped.", packet(id)),
            Fault::Duplicate(id) => format!("Message {} is duplicated.", packet(id)),
            Fault::Replay(id, after) => {
                format!("A copy of message {} will arrive in {}.", packet(id), show_us(after.0))
            }
            Fault::Swap(one, other) => {
                format!("Messages {} and {} are reordered.", packet(one), packet(other))
            }
            Fault::Hold(id) => format!("Message {} is held.", packet(id)),
            Fault::Release(id) => format!("Message {} is released.", packet(id)),
            Fault::DeliverNow(id) => format!("Message {} is delivered immediately.", packet(id)),
            _ => self.link_sentence(fault),
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the others are in fault_sentence")]
    fn link_sentence(&self, fault: &Fault) -> String {
        let name = |node: &NodeId| self.name(*node);
        match fault {
            Fault::Partition(groups) => {
                format!("A partition separates {}.", self.partition_text(groups))
            }
            Fault::Bridge(Bridge { sides, over }) => {
                let sides = self.groups_text(sides, " from ");
                format!("A partition separates {sides}; {} still reaches both sides.", name(over))
            }
            Fault::EndBridge => "The bridge partition heals.".to_owned(),
            Fault::Ring(ring) => {
                let ring: Vec<String> = ring.iter().map(name).collect();
                format!(
                    "Each server now reaches only its neighbours in the ring {}.",
                    ring.join(", ")
                )
            }
            Fault::EndRing => "The ring partition heals.".to_owned(),
            Fault::Flap(place, Rhythm { off, on }) => {
                let (off, on) = (show_us(off.0), show_us(on.0));
                format!(
                    "{} starts flapping: down for {off}, up for {on}.",
                    self.target_text(*place)
                )
            }
            Fault::Clog(place) => {
                format!("{} is clogged, so messages queue up.", self.target_text(*place))
            }
            Fault::Unclog(place) => {
                format!(
                    "{} is unclogged, and the queued messages arrive in a burst.",
                    self.target_text(*place)
                )
            }
            Fault::EndPartition => "The partition heals.".to_owned(),
            Fault::Isolate(node) => format!("{} is isolated from all other nodes.", name(node)),
            Fault::Cut(a, b) => format!("The link between {} and {} is cut.", name(a), name(b)),
            Fault::CutOneWay(a, b) => {
                format!("Messages from {} no longer reach {}.", name(a), name(b))
            }
            Fault::Heal(node) => {
                format!("The link faults of {} are healed.", name(node))
            }
            Fault::HealLink(a, b) => {
                format!("The faults on the link between {} and {} are healed.", name(a), name(b))
            }
            Fault::HealAll => "All partitions and cut links are healed.".to_owned(),
            _ => unreachable!("fault_sentence sends only faults of links here"),
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the others are in fault_sentence")]
    fn machine_sentence(&self, fault: &Fault) -> String {
        let name = |node: &NodeId| self.name(*node);
        match fault {
            Fault::Skew(node, 0) => format!("The wall clock of {} is correct again.", name(node)),
            Fault::Skew(node, us) => {
                let offset = skew_text(*us);
                format!(
                    "The wall clock of {} is {offset}. {}.",
                    name(node),
                    self.texts().wall_clock
                )
            }
            Fault::Jump(node, us) => {
                let direction = skew_text(*us);
                format!(
                    "The wall clock of {} jumps {direction}. {}.",
                    name(node),
                    self.texts().wall_clock
                )
            }
            Fault::Drift(node, 0) => format!("The clock of {} stops drifting.", name(node)),
            Fault::Drift(node, ppm) => {
                format!("The clock of {} now runs {}.", name(node), drift_text(*ppm))
            }
            Fault::Cpu(node, Some(factor)) => {
                let duration = cpu_time_text(*factor);
                format!("The CPU of {} is throttled: each event takes {duration}.", name(node))
            }
            Fault::Cpu(node, None) => format!("The CPU of {} returns to full speed.", name(node)),
            Fault::Fsync(node, Some(delay)) => {
                let (name, duration) = (name(node), delay.spoken());
                format!(
                    "The fsync latency of {name} is now {duration}. {}.",
                    self.texts().slow_disk
                )
            }
            Fault::Fsync(node, None) => {
                format!("The fsync latency of {} returns to normal.", name(node))
            }
            Fault::Stall(node, Some(delay)) => format!(
                "{0} now stalls for {1} on each fsync, which also delays its heartbeats.",
                name(node),
                delay.spoken()
            ),
            Fault::Stall(node, None) => format!("{} no longer stalls on fsync.", name(node)),
            _ => unreachable!(
                "fault_sentence sends only faults of clocks, processors and disks here"
            ),
        }
    }

    /// The sides of a partition: `s1, s2 from the rest`.
    pub(super) fn partition_text(&self, groups: &[NodeSet]) -> String {
        let named: u64 = groups.iter().map(|group| group.count()).sum();
        let has_rest = named < self.nodes().count() as u64;
        match (groups.len(), has_rest) {
            (..=1, true) => self.groups_text(groups, "") + " from the rest",
            (..=2, false) => self.groups_text(groups, " from "),
            (_, true) => format!("({}) and the rest", self.groups_text(groups, "), (")),
            (count, false) => {
                let (most, last) = groups.split_at(count - 1);
                format!("({}) and ({})", self.groups_text(most, "), ("), self.groups_text(last, ""))
            }
        }
    }

    fn groups_text(&self, groups: &[NodeSet], between: &str) -> String {
        let group =
            |set: &NodeSet| set.iter().map(|node| self.name(node)).collect::<Vec<_>>().join(", ");
        groups.iter().map(group).collect::<Vec<_>>().join(between)
    }

    /// `The connection of s1`, or `The link between s1 and s2`.
    pub(super) fn target_text(&self, place: Place) -> String {
        let name = |node| self.name(node);
        match place {
            Place::Node(node) => format!("The connection of {}", name(node)),
            Place::Link(a, b) => format!("The link between {} and {}", name(a), name(b)),
        }
    }

    /// The messages that are dropped: `50% of “append” messages from s1`.
    pub(super) fn loss_text(&self, loss: &KindLoss) -> String {
        let share = match loss.permille {
            1_000 => "all".to_owned(),
            permille => format!("{} of", percent(permille)),
        };
        format!("{share} “{}” messages{}", loss.kind, self.endpoints_text(loss))
    }

    /// ` from s1 to s4`, without an end that is not set.
    fn endpoints_text(&self, loss: &KindLoss) -> String {
        let end = |word: &str, node: Option<NodeId>| {
            node.map_or_else(String::new, |node| format!(" {word} {}", self.name(node)))
        };
        end("from", loss.from) + &end("to", loss.to)
    }
}

/// Thousandths as a percentage: `10%`, `0.5%`.
pub(super) fn percent(permille: u16) -> String {
    match (permille / 10, permille % 10) {
        (whole, 0) => format!("{whole}%"),
        (whole, tenths) => format!("{whole}.{tenths}%"),
    }
}

/// `10min ahead`, `1s behind`.
pub(crate) fn skew_text(us: i64) -> String {
    format!("{} {}", show_us(us.unsigned_abs()), if us < 0 { "behind" } else { "ahead" })
}

/// `5% fast`, `0.01% slow`.
pub(crate) fn drift_text(ppm: i32) -> String {
    let (whole, rest) = (ppm.unsigned_abs() / 10_000, ppm.unsigned_abs() % 10_000);
    let rest = if rest == 0 { String::new() } else { format!(".{rest:04}") };
    let rest = rest.trim_end_matches('0');
    format!("{whole}{rest}% {}", if ppm < 0 { "slow" } else { "fast" })
}

/// The processing time of each input on a throttled CPU.
pub(crate) fn cpu_time_text(factor: u32) -> String {
    show_us(u64::from(factor) * Fault::CPU_INPUT_US)
}
