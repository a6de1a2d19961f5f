//! Sentences that describe faults and commands.

use protocol::{NodeId, NodeSet};
use run_format::duration::show_us;
use sim::{
    Bridge, Choice, Fault, FaultTarget, FlapPeriod, PacketId, Phrase, Reference, SelectiveLoss,
    Sentence, World, sentence,
};
use system_api::{Cluster, Message, Node, command_text};

use crate::membership::spares;

/// Describes what is done to the nodes of a world.
#[derive(Clone, Copy)]
pub(crate) struct Sentences<'a> {
    world: &'a World<Cluster>,
}

impl<'a> Sentences<'a> {
    pub(crate) const fn of(world: &'a World<Cluster>) -> Self {
        Self { world }
    }

    /// Describes a fault, a command or another action.
    pub(crate) fn choice_sentence(self, choice: &Choice<Node>) -> Sentence {
        let (world, config) = (self.world, self.world.config());
        match choice {
            Choice::Fault(fault) => self.fault_sentence(fault),
            Choice::Start(node) => sentence!(world, "{} starts.", node),
            Choice::Sync(node) => sentence!(world, "{} completes its fsync now.", node),
            Choice::DetectDisconnect(endpoint, peer) => {
                sentence!(world, "{} detects that its connection to {} is broken.", endpoint, peer)
            }
            Choice::Deliver(id) => sentence!(world, "Message {} arrives.", id),
            Choice::Expire(node, timer) => {
                sentence!(world, "The {} timer of {} is forced to expire.", timer.name(), node)
            }
            Choice::Command(node, command) => {
                if let Some(effect) =
                    config.system.spec().command_line.and_then(|it| it.effect(command))
                {
                    return sentence!(world, "{} {effect}.", node);
                }
                self.task(*node, command)
                    .unwrap_or_else(|| self.request(*node, &self.command_words(*node, choice)))
            }
        }
    }

    /// A command in the system's own words, if it has any.
    pub(crate) fn task(self, node: NodeId, command: &Message) -> Option<Sentence> {
        let task = self.world.config().system.spec().command_line?.task(self.world, command)?;
        Some(sentence!(self.world, "{} is asked to {}.", node, task))
    }

    /// A command in the words of its button and its field, or else as the user has typed it.
    fn request(self, node: NodeId, command: &str) -> Sentence {
        let world = self.world;
        // The mark only keeps the commands of one line in order. The user has not typed it.
        let command = command.strip_prefix(system_api::QUEUED).unwrap_or(command);
        let buttons =
            world.config().system.spec().command_line.map(system_api::CommandLine::buttons);
        let addressed = command
            .rsplit_once(" to ")
            .and_then(|(request, server)| Some((request, world.config().roster.node(server)?)));
        let (request, server) = addressed.unzip();
        for button in buttons.into_iter().flatten() {
            if let Some(first) = button.first
                && let Some(typed) = button.typed_for(request.unwrap_or(command))
            {
                let verb = first.label.to_lowercase();
                return if typed.is_empty() {
                    sentence!(world, "{} is made to {verb}.", node)
                } else if let Some(server) = server {
                    sentence!(world, "{} asks {} to {verb} {typed}.", node, server)
                } else {
                    sentence!(world, "{} asks to {verb} {typed}.", node)
                };
            }
        }
        sentence!(world, "{} is asked to run “{command}”.", node)
    }

    /// The text of a command without the name of its receiver.
    pub(crate) fn command_words(self, node: NodeId, choice: &Choice<Node>) -> String {
        let (receiver, text) =
            (self.world.display_name(node), command_text(self.world.config(), choice));
        let first = text.strip_prefix(&format!("{receiver} "));
        first.or(text.strip_suffix(&format!(" to {receiver}"))).unwrap_or(&text).to_owned()
    }

    /// Describes a fault, and what it means for this system.
    pub(crate) fn fault_sentence(self, fault: &Fault) -> Sentence {
        match self.fault_summary(fault) {
            (summary, Some(effect)) => sentence!(self.world, "{} {effect}.", summary),
            (summary, None) => summary,
        }
    }

    /// The two parts of [`Self::fault_sentence`]. Only faults of clocks and disks have the second.
    pub(crate) fn fault_summary(self, fault: &Fault) -> (Sentence, Option<&'static str>) {
        let is_clock = matches!(fault, Fault::Skew(..) | Fault::Jump(..)) && !fault.is_repair();
        let is_disk = matches!(fault, Fault::Fsync(_, Some(_)));
        let texts = &self.world.config().system.spec().texts;
        let effect = is_clock.then_some(texts.wall_clock).or(is_disk.then_some(texts.slow_disk));
        (self.fault_event(fault), effect)
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the others are in link_sentence")]
    fn fault_event(self, fault: &Fault) -> Sentence {
        let world = self.world;
        match fault {
            Fault::Crash(node) if !world.config().roster.has_disk(*node) => {
                sentence!(world, "{} crashes.", node)
            }
            Fault::Crash(node) => sentence!(world, "{} crashes; its disk survives.", node),
            Fault::PowerLoss(node) if !world.config().roster.has_disk(*node) => {
                sentence!(world, "{} loses power.", node)
            }
            Fault::PowerLoss(node) => {
                sentence!(world, "{} loses power, and with it all unsynced writes.", node)
            }
            Fault::LoseDisk(node) => {
                sentence!(world, "{} fails permanently: its disk is wiped.", node)
            }
            Fault::Restart(node) => sentence!(world, "{} restarts.", node),
            Fault::Rejoin(node) => {
                sentence!(world, "{} restarts under its old identity with an empty disk.", node)
            }
            Fault::Pause(node) => sentence!(world, "{} is paused.", node),
            Fault::Resume(node) => sentence!(world, "{} resumes.", node),
            Fault::Slow(node, factor) => {
                sentence!(world, "The network latency of {} rises by a factor of {factor}.", node)
            }
            Fault::NormalSpeed(node) => {
                sentence!(world, "The network latency of {} returns to normal.", node)
            }
            Fault::Delay(None, delay) => {
                sentence!(world, "Network latency is now {}.", delay.describe())
            }
            Fault::Delay(Some((a, b)), delay) => {
                let delay = delay.describe();
                sentence!(world, "The latency between {} is now {delay}.", Reference::Link(*a, *b))
            }
            Fault::ResetDelay(a, b) => {
                let link = Reference::Link(*a, *b);
                sentence!(world, "The latency between {} returns to normal.", link)
            }
            Fault::Loss(0) => "The network stops dropping messages at random.".into(),
            Fault::Loss(1_000) => "The network now drops all messages.".into(),
            Fault::Loss(permille) => {
                sentence!(world, "The network now drops {} of all messages.", percent(*permille))
            }
            Fault::SelectiveLoss(loss) if loss.permille == 0 => {
                let endpoints = self.endpoints_text(loss);
                sentence!(world, "The network stops dropping “{}” messages{endpoints}.", loss.kind)
            }
            Fault::SelectiveLoss(loss) => {
                sentence!(world, "The network now drops {}.", self.loss_text(loss))
            }
            Fault::Duplication(0, _) => "The network stops duplicating messages.".into(),
            Fault::Duplication(permille, _) => {
                format!("The network now duplicates {} of all messages.", percent(*permille)).into()
            }
            Fault::Skew(..)
            | Fault::Jump(..)
            | Fault::Drift(..)
            | Fault::Cpu(..)
            | Fault::Fsync(..)
            | Fault::DiskStall(..) => self.host_sentence(fault),
            _ => self.message_sentence(fault),
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the others are in link_sentence")]
    fn message_sentence(self, fault: &Fault) -> Sentence {
        // An id such as s1>s2#3 is for commands.
        let message = |id: &PacketId| {
            sentence!(self.world, "message from {} to {}", id.from(), id.to())
                .referring_to(Reference::Message(*id))
        };
        match fault {
            Fault::Drop(id) => sentence!(self.world, "A {} is dropped.", message(id)),
            Fault::Duplicate(id) => sentence!(self.world, "A {} is duplicated.", message(id)),
            Fault::Replay(id, after) => {
                sentence!(
                    self.world,
                    "A copy of a {} will arrive in {}.",
                    message(id),
                    show_us(after.0)
                )
            }
            Fault::Swap(one, other) => {
                sentence!(self.world, "Messages {} and {} are reordered.", one, other)
            }
            Fault::Hold(id) => sentence!(self.world, "A {} is held.", message(id)),
            Fault::Release(id) => sentence!(self.world, "A {} is released.", message(id)),
            Fault::DeliverNow(id) => {
                sentence!(self.world, "A {} is delivered immediately.", message(id))
            }
            _ => self.link_sentence(fault),
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the others are in fault_event")]
    fn link_sentence(self, fault: &Fault) -> Sentence {
        match fault {
            Fault::Partition(groups) => {
                sentence!(self.world, "A partition separates {}.", self.partition_text(groups))
            }
            Fault::Bridge(Bridge { sides, via }) => {
                let sides = self.groups_text(sides, " from ");
                sentence!(
                    self.world,
                    "A partition separates {}; {} still reaches both sides.",
                    sides,
                    via
                )
            }
            Fault::EndBridge => "The bridge partition heals.".into(),
            Fault::Ring(ring) => {
                let ring =
                    ring.iter().map(|node| node.phrase(&|node| self.world.display_name(node)));
                let ring = Sentence::join(ring, ", ");
                sentence!(
                    self.world,
                    "Each server now reaches only its neighbours in the ring {}.",
                    ring
                )
            }
            Fault::EndRing => "The ring partition heals.".into(),
            Fault::Flap(target, FlapPeriod { off, on }) => {
                let (off, on) = (show_us(off.0), show_us(on.0));
                let target = self.target_text(*target);
                sentence!(self.world, "{} starts flapping: down for {off}, up for {on}.", target)
            }
            Fault::Clog(target) => {
                sentence!(
                    self.world,
                    "{} is clogged, so messages queue up.",
                    self.target_text(*target)
                )
            }
            Fault::Unclog(target) => {
                let link = self.target_text(*target);
                sentence!(
                    self.world,
                    "{} is unclogged, and the queued messages arrive in a burst.",
                    link
                )
            }
            Fault::EndPartition => "The partition heals.".into(),
            Fault::Isolate(node) => {
                sentence!(self.world, "{} is isolated from all other nodes.", node)
            }
            Fault::Cut(a, b) => {
                sentence!(self.world, "The link between {} is cut.", Reference::Link(*a, *b))
            }
            Fault::CutOneWay(a, b) => {
                sentence!(self.world, "Messages from {} no longer reach {}.", a, b)
            }
            Fault::Heal(node) => sentence!(self.world, "The link faults of {} are healed.", node),
            Fault::HealLink(a, b) => {
                let link = Reference::Link(*a, *b);
                sentence!(self.world, "The faults on the link between {} are healed.", link)
            }
            Fault::StopClock => "From now on, each step is chosen, in any order.".into(),
            Fault::Whiteboard => "The clock stands still.".into(),
            Fault::Live => "The clock runs again.".into(),
            Fault::RunClock => "From now on, everything happens on time again.".into(),
            Fault::HealAll => "All partitions and cut links are healed.".into(),
            _ => unreachable!("fault_event sends only faults of links here"),
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the others are in fault_event")]
    fn host_sentence(self, fault: &Fault) -> Sentence {
        match fault {
            Fault::Skew(node, 0) => {
                sentence!(self.world, "The wall clock of {} is correct again.", node)
            }
            Fault::Skew(node, us) => {
                let offset = skew_text(*us);
                sentence!(self.world, "The wall clock of {} is {offset}.", node)
            }
            Fault::Jump(node, us) => {
                let direction = skew_text(*us);
                sentence!(self.world, "The wall clock of {} jumps {direction}.", node)
            }
            Fault::Drift(node, 0) => sentence!(self.world, "The clock of {} stops drifting.", node),
            Fault::Drift(node, ppm) => {
                sentence!(self.world, "The clock of {} now runs {}.", node, drift_text(*ppm))
            }
            Fault::Cpu(node, Some(factor)) => {
                let duration = cpu_time_text(*factor);
                sentence!(
                    self.world,
                    "The CPU of {} is throttled: each event takes {duration}.",
                    node
                )
            }
            Fault::Cpu(node, None) => {
                sentence!(self.world, "The CPU of {} returns to full speed.", node)
            }
            Fault::Fsync(node, Some(delay)) => {
                let duration = delay.describe();
                sentence!(self.world, "The fsync latency of {} is now {duration}.", node)
            }
            Fault::Fsync(node, None) => {
                sentence!(self.world, "The fsync latency of {} returns to normal.", node)
            }
            Fault::DiskStall(node, Some(delay)) => sentence!(
                self.world,
                "{0} now stalls for {1} on each fsync, which also delays its heartbeats.",
                node,
                delay.describe()
            ),
            Fault::DiskStall(node, None) => {
                sentence!(self.world, "{} no longer stalls on fsync.", node)
            }
            _ => unreachable!("fault_event sends only clock, CPU and disk faults here"),
        }
    }

    /// The sides of a partition: `s1, s2 from the rest`.
    pub(crate) fn partition_text(self, groups: &[NodeSet]) -> Sentence {
        let named = groups.iter().fold(NodeSet::default(), |all, group| all.union(*group));
        let all: NodeSet = self.world.hosts().map(|(node, _)| node).collect();
        let rest = all.without(named);
        if groups.len() <= 1 && !rest.is_empty() {
            return sentence!(self.world, "{} from the rest", self.groups_text(groups, ""));
        }
        // Spare servers are no side worth telling, and a playground does not show them.
        let rest = rest.without(spares(self.world));
        let mut sides = groups.to_vec();
        if !rest.is_empty() {
            sides.push(rest);
        }
        if sides.len() <= 2 {
            return self.groups_text(&sides, " from ");
        }
        let (most, last) = sides.split_at(sides.len() - 1);
        let (most, last) = (self.groups_text(most, "), ("), self.groups_text(last, ""));
        sentence!(self.world, "({}) and ({})", most, last)
    }

    fn groups_text(self, groups: &[NodeSet], between: &str) -> Sentence {
        Sentence::join(
            groups.iter().map(|group| group.phrase(&|node| self.world.display_name(node))),
            between,
        )
    }

    /// `The connection of s1`, or `The link between s1 and s2`.
    pub(crate) fn target_text(self, target: FaultTarget) -> Sentence {
        match target {
            FaultTarget::Node(node) => sentence!(self.world, "The connection of {}", node),
            FaultTarget::Link(a, b) => {
                sentence!(self.world, "The link between {}", Reference::Link(a, b))
            }
        }
    }

    /// The messages that are dropped: `50% of “append” messages from s1`.
    pub(crate) fn loss_text(self, loss: &SelectiveLoss) -> Sentence {
        let share = match loss.permille {
            1_000 => "all".to_owned(),
            permille => format!("{} of", percent(permille)),
        };
        sentence!(self.world, "{share} “{}” messages{}", loss.kind, self.endpoints_text(loss))
    }

    /// ` from s1 to s4`, without an end that is not set.
    fn endpoints_text(self, loss: &SelectiveLoss) -> Sentence {
        let end = |word: &str, node: Option<NodeId>| {
            node.map_or_else(Sentence::default, |node| sentence!(self.world, " {word} {}", node))
        };
        Sentence::join([end("from", loss.from), end("to", loss.to)], "")
    }
}

/// Thousandths as a percentage: `10%`, `0.5%`.
pub(crate) fn percent(permille: u16) -> String {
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
