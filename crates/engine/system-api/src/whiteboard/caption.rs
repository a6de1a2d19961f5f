//! Tells a move: who does what, who hears it, what comes of it, and why anyone refuses.
//!
//! Invariant: every result and every refusal is a note that a node has written during the move.

use protocol::{NodeId, NodeSet};
use sim::{PacketId, Sentence, World, sentence};
use verify::{Audience, MoveCaption};

use super::board::{Announcing, Board, Detail, phase_of, running};
use super::plan::leads;
use super::syntax::{Act, Hearers, Instance, Move};
use super::{Mover, Phase, Position};
use crate::key_notes::{completed, headline_note};
use crate::templates::code;
use crate::{Cluster, Note};

/// A key note of a lower rank is no result.
const RANK_MIN: u8 = 3;
/// The most sentences about notes in the second line.
const DETAILS_MAX: usize = 3;

/// What a note is to the caption: see [`super::WhiteboardSpec::sentences`].
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Act,
    Outcome,
    Result,
    /// With the words for the picture.
    Refusal(&'static str),
    Agreement,
    Aside,
}

/// A note that the caption may use.
struct CaptionNote {
    part: Part,
    /// The code of the note. Empty for a key note.
    code: &'static str,
    /// Of several results, the one with the lowest rank is told.
    rank: usize,
    step: u64,
    node: NodeId,
    text: Sentence,
    plural: Option<Sentence>,
}

/// Collects the notes of a move.
pub(super) struct CaptionBuilder<'a> {
    /// The state before the move.
    position: Position<'a>,
    detail: Detail,
    notes: Vec<CaptionNote>,
    /// The refusals that have no line of their own.
    plain_refusals: Vec<(NodeId, &'static str)>,
}

impl<'a> CaptionBuilder<'a> {
    pub(super) const fn new(position: Position<'a>, detail: Detail) -> Self {
        Self { position, detail, notes: Vec::new(), plain_refusals: Vec::new() }
    }

    pub(super) fn is_wanted(&self) -> bool {
        self.detail == Detail::Caption
    }

    /// `world` is the state after the step of the note.
    pub(super) fn observe(&mut self, world: &World<Cluster>, node: NodeId, note: &Note) {
        if !self.is_wanted() {
            return;
        }
        let system = world.config().system;
        for (code, words) in system.spec().whiteboard.refusals {
            if system.note(world, node, note).code == *code {
                self.plain_refusals.push((node, words));
            }
        }
        let Some(new) = CaptionNote::of(Position { world, ..self.position }, node, note) else {
            return;
        };
        // A retry begins the caption again.
        let is_retry = |old: &CaptionNote| old.part == Part::Act && old.node == node;
        if new.part == Part::Act && self.notes.iter().any(is_retry) {
            self.notes.clear();
        }
        // An agreement may be told as a result, as when a follower overwrites an entry.
        let mut lines = world.config().system.spec().whiteboard.sentences.lines();
        if lines.any(|line| line.split('\t').take(2).eq([new.code, "agreement"])) {
            self.notes.retain(|old| old.node != node || !old.is_refusal());
        }
        self.notes.push(new);
    }

    pub(super) fn forget(&mut self) {
        self.notes.clear();
        self.plain_refusals.clear();
    }

    /// What one of these nodes has last set out to do.
    pub(super) fn action(&self, actors: NodeSet) -> Option<Sentence> {
        let act = self.notes.iter().rfind(|it| it.part == Part::Act && actors.contains(it.node))?;
        Some(act.text.clone())
    }

    /// The last note of the earliest line. If its node has written that kind of note again, as when
    /// it commits another entry, the later one is the state in which the move ends.
    fn result(&self) -> Option<&CaptionNote> {
        let results = || {
            self.notes.iter().rev().filter(|note| matches!(note.part, Part::Outcome | Part::Result))
        };
        let best = results().min_by_key(|note| note.rank)?;
        if best.code.is_empty() {
            return Some(best);
        }
        results().find(|note| note.code == best.code && note.node == best.node)
    }

    /// The sentence of a note, or that of all nodes whose notes say the same.
    fn shared_text(&self, note: &CaptionNote) -> (NodeSet, Sentence) {
        let alike = self.notes.iter().filter(|other| other.rank == note.rank);
        let nodes: NodeSet =
            alike.filter(|other| other.plural == note.plural).map(|other| other.node).collect();
        let world = self.position.world;
        match &note.plural {
            Some(plural) if nodes.count() > 1 => {
                (nodes, sentence!(world, "{} {}", list(world, nodes), plural))
            }
            Some(_) | None => ([note.node].into_iter().collect(), note.text.clone().finished()),
        }
    }

    /// The first refusal of each node.
    fn refusals(&self) -> Vec<(NodeId, &'static str)> {
        let mut refusals = self.plain_refusals.clone();
        refusals.dedup();
        for note in &self.notes {
            if let Part::Refusal(words) = note.part
                && refusals.iter().all(|(node, _)| *node != note.node)
            {
                refusals.push((note.node, words));
            }
        }
        refusals
    }

    /// The notes of the second line: the refusals, then the asides, and then who has agreed in spite of
    /// a refusal.
    fn details(&self) -> Vec<&CaptionNote> {
        let with_part = |part: Part| self.notes.iter().filter(move |note| note.part == part);
        let mut notes: Vec<&CaptionNote> = self.notes.iter().filter(|it| it.is_refusal()).collect();
        let has_refusal = !notes.is_empty();
        notes.extend(with_part(Part::Aside));
        if has_refusal {
            notes.extend(with_part(Part::Agreement).filter(|note| note.plural.is_some()));
        }
        notes
    }
}

impl CaptionNote {
    const fn is_refusal(&self) -> bool {
        matches!(self.part, Part::Refusal(_))
    }

    fn of(after: Position<'_>, node: NodeId, note: &Note) -> Option<Self> {
        let Position { world, observed } = after;
        let (config, step) = (world.config(), world.steps());
        let sentences = config.system.spec().whiteboard.sentences;
        if sentences.is_empty() {
            let key =
                headline_note(world, observed, node, note).filter(|key| key.rank >= RANK_MIN)?;
            let rank = usize::from(u8::MAX - key.rank);
            let (text, plural) = (key.present, key.plural);
            return Some(Self { part: Part::Result, code: "", rank, step, node, text, plural });
        }
        let data = config.system.note(world, node, note);
        let wanted = data.code;
        let mut lines =
            sentences.lines().enumerate().filter(|(_, line)| line.starts_with(wanted)).peekable();
        // Most notes have no line, so their fields are not completed.
        lines.peek()?;
        let data = completed(data, world, observed, node, note);
        let names = &|node| config.roster.display_name(node);
        lines.find_map(|(rank, line)| {
            let mut parts = line.split('\t');
            parts
                .next()
                .filter(|pattern| code(pattern) == wanted && data.matches(pattern, names))?;
            let part = match parts.next()? {
                "act" => Part::Act,
                "outcome" => Part::Outcome,
                "result" => Part::Result,
                "agreement" => Part::Agreement,
                "aside" => Part::Aside,
                other => Part::Refusal(other.strip_prefix("refusal:").expect("a known part")),
            };
            let text = data.fill(parts.next().unwrap_or_default(), names);
            let plural = parts.next().map(|text| data.fill(text, names));
            Some(Self { part, code: wanted, rank, step, node, text, plural })
        })
    }
}

/// The caption of a move that has been played, and who has heard it. `action` is what its actor does.
pub(super) fn describe(
    board: &Board<'_>,
    made: &Move,
    action: Sentence,
) -> (MoveCaption, Audience) {
    let captions = &board.captions;
    let audience = audience(board, made);
    let ending = ending(board, made, &audience);
    let with_hearers = |action: &Sentence| Sentence::join([action.clone(), ending.clone()], "");
    let act = with_hearers(&action);
    let result = captions.result();
    let (action, summary) = match result {
        Some(note) if note.part == Part::Outcome => (note.text.clone(), with_hearers(&note.text)),
        Some(note) => (action, Sentence::join([act.clone(), captions.shared_text(note).1], " ")),
        None => (action, act.clone()),
    };

    let notes = captions.details();
    let (mut details, mut mentioned) = (Vec::new(), NodeSet::default());
    for note in &notes {
        if !mentioned.contains(note.node) && details.len() < DETAILS_MAX {
            let (nodes, text) = captions.shared_text(note);
            mentioned = mentioned.union(nodes);
            details.push(text);
        }
    }
    details.extend(obstacles(board, made, &audience));
    let detail = match &board.remark {
        Some(remark) => remark.as_str().into(),
        None => Sentence::join(details, " "),
    };
    let key_note = notes.first().copied().or(result).or(captions.notes.last());
    let key_step = key_note.map(|note| note.step);
    (MoveCaption { action, act, summary, detail, key_step }, audience)
}

/// Whether a leader has added to its log in this move.
fn is_write(board: &Board<'_>, made: &Move) -> bool {
    let is_log = board.spec.log_timer.is_some_and(|(_, phase)| board.is_announcing(phase));
    matches!(made.act, Act::Command { .. }) && board.has_attempt && is_log
}

fn audience(board: &Board<'_>, made: &Move) -> Audience {
    let world = &board.world;
    let refusals = board.captions.refusals();
    let mut actors = board.actors;
    // In a joint phase, the senders also hear each other.
    let mut phase =
        if let Announcing::Phase(phase) = board.announcing { Some(phase) } else { None };
    if let Act::Send { sender: None, kind: Some(kind), .. } = &made.act {
        let before = board.position.world;
        let system = before.config().system;
        let of_kind = before.packets().filter(|(_, it)| system.message_kind(&it.message) == kind);
        let ids: Vec<PacketId> = of_kind.map(|(id, _)| id).collect();
        actors = latest_senders(before, &ids);
        phase = ids.first().and_then(|id| phase_of(before, *id));
    }

    let clients: NodeSet = world.config().roster.clients().collect();
    let heard = if let Act::Late { id, .. } = made.act {
        [id.to()].into_iter().filter(|node| board.involved.contains(*node)).collect()
    } else if is_write(board, made) {
        // An old message does not tell a follower of the write, unless it is the one that it refuses.
        let refusers = refusals.iter().map(|(node, _)| *node).collect();
        // A follower that lags may have got only the entries before it.
        let lags = |follower: NodeId| match (board.spec.log, actors.first()) {
            (Some(log), Some(leader)) => {
                (log.length)(world, follower) < (log.length)(world, leader)
            }
            _ => false,
        };
        let informed: NodeSet = board.heard_news.iter().filter(|node| !lags(*node)).collect();
        board.heard.intersection(informed.union(refusers))
    } else {
        board.heard.union(board.heard_news.without(clients).intersection(board.hearers))
    };
    let heard = heard.without(board.actors);

    let missed = if board.spec.is_timed() {
        running(world).without(board.hearers)
    } else {
        let is_of_move = |id: PacketId| actors.contains(id.from()) && board.phase_of(id) == phase;
        let late = board.waiting(is_of_move).into_iter().map(PacketId::to);
        late.collect::<NodeSet>().union(board.addressed).intersection(running(world))
    };
    Audience { actors, heard, missed: missed.without(heard).without(board.actors), refusals }
}

/// Those who have heard a move, as the end of a sentence: `, heard only by s2.`
fn ending(board: &Board<'_>, made: &Move, audience: &Audience) -> Sentence {
    let world = &board.world;
    let Audience { heard, missed, .. } = *audience;
    let voters: NodeSet = world.config().roster.voters().collect();
    let is_heard_by_all =
        missed.is_empty() && voters.without(heard).without(audience.actors).is_empty();
    let mut text = if matches!(made.act, Act::Late { .. }) {
        ".".into()
    } else if board.spec.is_timed() {
        if missed.is_empty() {
            ".".into()
        } else {
            sentence!(world, ", without {}.", list(world, missed))
        }
    } else {
        match heard.count() {
            0 if missed.is_empty() && !matches!(board.announcing, Announcing::Phase(_)) => {
                ".".into()
            }
            0 => ", heard by nobody.".into(),
            _ if is_heard_by_all => ", heard by all.".into(),
            1 if !missed.is_empty() => sentence!(world, ", heard only by {}.", list(world, heard)),
            _ => sentence!(world, ", heard by {}.", list(world, heard)),
        }
    };
    if made.options.holds_disks {
        text.push_str(" The fsyncs are still running.");
    }
    if made.options.holds_replies {
        text.push_str(" The replies are late.");
    }
    text
}

/// Why a move has not reached some of the servers that were to hear it.
fn obstacles(board: &Board<'_>, made: &Move, audience: &Audience) -> Vec<Sentence> {
    let world = &board.world;
    if board.spec.is_timed() || matches!(made.act, Act::Late { .. }) {
        return Vec::new();
    }
    let named = match made.hearers {
        Hearers::All => audience.missed,
        Hearers::Only(nodes) => nodes.without(world.config().roster.clients().collect()),
    };
    let unreached = named.without(audience.heard).without(board.actors);
    let leader = board.actors.iter().find(|node| is_write(board, made) && leads(world, *node));
    let (mut paused, mut cut_off, mut lagging, mut unaddressed) =
        <(NodeSet, NodeSet, NodeSet, NodeSet)>::default();
    for node in unreached.iter() {
        let is_voter = |leader| world.config().system.status(world, leader).voters.contains(node);
        let group = if world.host(node).is_some_and(|host| host.paused) {
            &mut paused
        } else if board.addressed.without(board.heard).contains(node) {
            &mut cut_off
        } else if leader.is_some_and(is_voter) {
            &mut lagging
        } else {
            &mut unaddressed
        };
        group.insert(node);
    }
    let reasons = [
        (paused, "A pause keeps it from", ""),
        (cut_off, "The network loses it on its way to", ""),
        (lagging, "Nothing new goes to", " until the leader has an earlier reply"),
        (unaddressed, "Nothing of it goes to", ""),
    ];
    let told = reasons.into_iter().filter(|(nodes, ..)| !nodes.is_empty());
    told.map(|(nodes, before, after)| sentence!(world, "{before} {}{after}.", list(world, nodes)))
        .collect()
}

fn list(world: &World<Cluster>, nodes: NodeSet) -> Sentence {
    world.config().roster.list(nodes.iter())
}

pub(super) fn label(world: &World<Cluster>, id: PacketId) -> String {
    let packet = world.packet(id).expect("only a message in flight is told");
    world.config().system.message_view(&packet.message).label
}

fn phase(world: &World<Cluster>, id: PacketId) -> Phase {
    let phases = world.config().system.spec().whiteboard.phases;
    phase_of(world, id).map_or(Phase::new("", &[]), |index| phases[index])
}

/// The senders of those messages that are from the latest view. The others are ignored.
fn latest_senders(world: &World<Cluster>, ids: &[PacketId]) -> NodeSet {
    let view = |id: PacketId| world.packet(id).map(|it| (phase(world, id).view)(&it.message));
    let latest = ids.iter().map(|id| view(*id)).max();
    ids.iter().filter(|id| Some(view(**id)) == latest).map(|id| id.from()).collect()
}

/// `p1 sends Accept`, for at least one message.
pub(super) fn sending(world: &World<Cluster>, ids: &[PacketId]) -> Sentence {
    let Phase { verb, noun, .. } = phase(world, ids[0]);
    let noun = noun.replace("{message}", &label(world, ids[0]));
    let senders = latest_senders(world, ids);
    let ending = if senders.count() == 1 { "s" } else { "" };
    sentence!(world, "{} {verb}{ending} {noun}", list(world, senders))
}

/// `s2 gets AppendEntries from s1`.
pub(super) fn arrival(world: &World<Cluster>, id: PacketId, instance: Instance) -> Sentence {
    let copy = if instance == Instance::Copy { "a copy of " } else { "" };
    let Phase { mover, noun, .. } = phase(world, id);
    // The label of a notification is a sentence of its own.
    let noun = if mover == Mover::Receiver { noun.to_owned() } else { label(world, id) };
    sentence!(world, "{} gets {copy}{noun} from {}", id.to(), id.from())
}
