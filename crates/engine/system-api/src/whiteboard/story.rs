//! Tells a move: who does what, who hears it, what comes of it, and why anyone refuses.
//!
//! Invariant: every result and every reason is a note that a node has written during the move.

use protocol::{NodeId, NodeSet};
use sim::{Event, PacketId, Sentence, World, sentence};
use verify::MoveStory;

use super::board::{Board, phase_of};
use super::syntax::{Act, Instance, Request};
use super::{Phase, Position, Whiteboard};
use crate::key_notes::{completed, headline_note};
use crate::templates::code;
use crate::{Cluster, Node, Note};

/// A key note of a lower rank is no result.
const RANK_MIN: u8 = 3;
/// The most sentences in the second line.
const ASIDES_MAX: usize = 3;

/// What a note is to the story: see [`super::Whiteboard::sentences`].
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Act,
    Outcome,
    Result,
    Aside,
}

/// A note that may be told.
struct Told {
    part: Part,
    /// Of several results, the one with the lowest number is told.
    order: usize,
    step: u64,
    node: NodeId,
    text: Sentence,
    plural: Option<Sentence>,
}

/// Collects the notes of a move.
pub(super) struct Teller<'a> {
    /// The state before the move.
    position: Position<'a>,
    sentences: &'a str,
    told: Vec<Told>,
}

impl<'a> Teller<'a> {
    pub(super) const fn new(position: Position<'a>, sentences: &'a str) -> Self {
        Self { position, sentences, told: Vec::new() }
    }

    pub(super) fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) {
        for event in events {
            let Event::Note { node, note } = event else { continue };
            let after = Position { world, ..self.position };
            let Some(told) = Told::of(after, self.sentences, *node, note) else { continue };
            // A retry begins the story again.
            if told.part == Part::Act {
                self.told.clear();
            }
            self.told.push(told);
        }
    }

    pub(super) fn forget(&mut self) {
        self.told.clear();
    }

    pub(super) fn has_result(&self) -> bool {
        self.result().is_some()
    }

    pub(super) fn has_act(&self) -> bool {
        self.deed().is_some()
    }

    /// What a node has last set out to do.
    pub(super) fn deed(&self) -> Option<Sentence> {
        let act = self.told.iter().rfind(|told| told.part == Part::Act)?;
        Some(act.text.clone())
    }

    /// The last note of the earliest line.
    fn result(&self) -> Option<&Told> {
        let results =
            self.told.iter().filter(|told| matches!(told.part, Part::Outcome | Part::Result));
        results.rev().min_by_key(|told| told.order)
    }

    /// The sentence of a note, or that of all nodes whose notes say the same.
    fn shared_text(&self, told: &Told) -> (NodeSet, Sentence) {
        let alike = self.told.iter().filter(|other| other.order == told.order);
        let nodes: NodeSet =
            alike.filter(|other| other.plural == told.plural).map(|other| other.node).collect();
        let world = self.position.world;
        match &told.plural {
            Some(plural) if 1 < nodes.count() => {
                (nodes, sentence!(world, "{} {}", world.config().roster.list(nodes.iter()), plural))
            }
            Some(_) | None => ([told.node].into_iter().collect(), told.text.clone().finished()),
        }
    }

    /// `audience` is the end of the sentence that `deed` begins.
    pub(super) fn story(&self, deed: &Sentence, audience: &Sentence) -> MoveStory {
        let act = Sentence::join([deed.clone(), audience.clone()], "");
        let result = self.result();
        let summary = match result {
            Some(told) if told.part == Part::Outcome => {
                Sentence::join([told.text.clone(), audience.clone()], "")
            }
            Some(told) => Sentence::join([act.clone(), self.shared_text(told).1], " "),
            None => act.clone(),
        };
        let (mut asides, mut spoken_for, mut first_aside) = (Vec::new(), NodeSet::default(), None);
        for told in self.told.iter().filter(|told| told.part == Part::Aside) {
            if !spoken_for.contains(told.node) && asides.len() < ASIDES_MAX {
                let (nodes, text) = self.shared_text(told);
                spoken_for = spoken_for.union(nodes);
                asides.push(text);
                first_aside = first_aside.or(Some(told));
            }
        }
        let key_step = first_aside.or(result).or(self.told.last()).map(|told| told.step);
        MoveStory { act, summary, detail: Sentence::join(asides, " "), key_step }
    }
}

impl Told {
    fn of(after: Position<'_>, sentences: &str, node: NodeId, note: &Note) -> Option<Self> {
        let Position { world, observed } = after;
        let (config, step) = (world.config(), world.steps());
        if config.system.spec().whiteboard.sentences.is_empty() {
            let key =
                headline_note(world, observed, node, note).filter(|key| RANK_MIN <= key.rank)?;
            let order = usize::from(u8::MAX - key.rank);
            return Some(Self {
                part: Part::Result,
                order,
                step,
                node,
                text: key.present,
                plural: key.plural,
            });
        }
        let data = config.system.note(world, node, note);
        let wanted = data.code;
        let mut lines =
            sentences.lines().enumerate().filter(|(_, line)| line.starts_with(wanted)).peekable();
        // Most notes have no line, so their fields are not completed.
        lines.peek()?;
        let data = completed(data, world, observed, node, note);
        let names = &|node| config.roster.display_name(node);
        lines.find_map(|(order, line)| {
            let mut parts = line.split('\t');
            parts
                .next()
                .filter(|pattern| code(pattern) == wanted && data.matches(pattern, names))?;
            let part = match parts.next()? {
                "act" => Part::Act,
                "outcome" => Part::Outcome,
                "result" => Part::Result,
                _ => Part::Aside,
            };
            let text = data.fill(parts.next()?, names);
            let plural = parts.next().map(|text| data.fill(text, names));
            Some(Self { part, order, step, node, text, plural })
        })
    }
}

/// The lines that can change the steps of a move, without their sentences. An act allows a retry, and
/// a result ends a wait.
pub(super) fn deciding_lines(spec: &Whiteboard) -> String {
    let heads = || {
        spec.sentences.lines().filter_map(|line| {
            let mut parts = line.split('\t');
            parts.next().zip(parts.next())
        })
    };
    let mut lines = String::new();
    for (pattern, part) in heads() {
        // The first line that matches counts, so those of one note stay together.
        let may_act = heads().any(|(other, part)| part == "act" && code(other) == code(pattern));
        if may_act || spec.is_timed {
            lines.extend([pattern, "\t", part, "\t\n"]);
        }
    }
    lines
}

/// Those who have heard a move, as the end of a sentence: `, heard only by s2.`
pub(super) fn audience(board: &Board<'_>, request: &Request) -> Sentence {
    let world = &board.world;
    let list = |nodes: NodeSet| world.config().roster.list(nodes.iter());
    let running: NodeSet =
        world.hosts().filter(|(_, host)| host.is_up()).map(|(node, _)| node).collect();
    let left_out = running.without(board.hearers).without(board.actors);
    let heard = board.heard.without(board.actors);
    let is_missed = |(id, packet): (PacketId, &sim::Packet<_>)| {
        let is_of_move = board.start <= packet.sent || matches!(request.act, Act::Send { .. });
        is_of_move
            && !heard.contains(id.to())
            && !board.actors.contains(id.to())
            && board.phase_of(id).is_some_and(|phase| board.is_announcing(phase))
    };
    let is_heard_by_all = board.addressed == board.heard && !world.packets().any(is_missed);
    let mut text = match heard.count() {
        _ if matches!(request.act, Act::Late { .. }) => ".".into(),
        _ if board.spec.is_timed && left_out.is_empty() => ".".into(),
        _ if board.spec.is_timed => sentence!(world, ", without {}.", list(left_out)),
        0 if is_heard_by_all => ".".into(),
        0 => ", heard by nobody.".into(),
        _ if is_heard_by_all && left_out.is_empty() => ", heard by all.".into(),
        1 => sentence!(world, ", heard only by {}.", list(heard)),
        _ => sentence!(world, ", heard by {}.", list(heard)),
    };
    if request.options.holds_disks {
        text.push_str(" The fsyncs are still running.");
    }
    if request.options.holds_replies {
        text.push_str(" The replies are late.");
    }
    text
}

pub(super) fn label(world: &World<Cluster>, id: PacketId) -> String {
    let packet = world.packet(id).expect("only a message in flight is told");
    world.config().system.message_view(&packet.message).label
}

/// `p1 sends Accept`, for messages of which this is the first.
pub(super) fn sending(world: &World<Cluster>, senders: NodeSet, first: PacketId) -> Sentence {
    let phases = world.config().system.spec().whiteboard.phases;
    let phase = phase_of(world, first).map_or(Phase::new("", &[]), |index| phases[index]);
    let (verb, noun) = (phase.verb, phase.noun.replace("{message}", &label(world, first)));
    let ending = if senders.count() == 1 { "s" } else { "" };
    sentence!(world, "{} {verb}{ending} {noun}", world.config().roster.list(senders.iter()))
}

/// `s2 gets AppendEntries from s1`.
pub(super) fn arrival(world: &World<Cluster>, id: PacketId, instance: Instance) -> Sentence {
    let (copy, label) =
        (if instance == Instance::Copy { "a copy of " } else { "" }, label(world, id));
    sentence!(world, "{} gets {copy}{label} from {}", id.to(), id.from())
}
