//! Finds the messages in flight that an author's text names, or describes without their name.

use scene::geometry::elapsed;
use scene::{Delivery, Packet, PacketKind, Prominence, Scene, Spotlight, Subject};

use super::lookup;
use super::words::{Word, share_stem, singular, words};

/// The stems of the verbs with which a caption describes a message.
const VERBS: [&str; 14] = [
    "acknowledg",
    "answer",
    "ask",
    "forward",
    "notif",
    "propose",
    "receiv",
    "replicat",
    "replie",
    "reply",
    "report",
    "return",
    "send",
    "reject",
];
/// A message that the network drops has faded after this share of its way.
const FADED_AT: f64 = 0.5;

pub(super) fn subject(packet: &Packet) -> Subject {
    Subject::Packet(packet.id.clone())
}

pub(super) fn visible(scene: &Scene) -> impl Iterator<Item = &Packet> {
    scene.packets.iter().filter(|it| {
        let has_faded =
            it.delivery == Delivery::Lost && FADED_AT < elapsed(it.sent_us, it.due_us, scene.at_us);
        it.sent_us <= scene.at_us && !has_faded
    })
}

/// How many ends of a message are subjects or context.
pub(super) fn named_ends(packet: &Packet, spotlight: &Spotlight) -> usize {
    let is_named =
        |end: &Subject| spotlight.subjects.contains(end) || spotlight.context.contains(end);
    [packet.from, packet.to].map(Subject::Actor).into_iter().filter(is_named).count()
}

/// The messages whose labels share the most words with the start of a phrase, and that number.
/// `PREPARE A` prefers that very label to `PREPARE A #2`. A heartbeat has no label.
pub(super) fn labelled<'a>(phrase: &[Word<'_>], scene: &'a Scene) -> (usize, Vec<&'a Packet>) {
    let is_heartbeat = phrase.first().is_some_and(|it| it.is_any(&["heartbeat", "heartbeats"]));
    let rank = |packet: &Packet| {
        if packet.tag.is_empty() {
            return (is_heartbeat && packet.kind == PacketKind::Request).then_some((1, false));
        }
        let label = words(&packet.tag);
        let pairs = phrase.iter().zip(&label);
        let count =
            pairs.take_while(|(a, b)| a.text == b.text || singular(a.text) == b.text).count();
        (0 < count).then_some((count, 1 < count && count == label.len()))
    };
    let packets = best(visible(scene), rank);
    (packets.first().and_then(|it| rank(it)).map_or(0, |(count, _)| count), packets)
}

/// The messages that a caption describes: those at its nodes that share the most words with it.
/// The caption must have the first word of their label, or say that something is sent.
pub(super) fn implied(text: &str, spotlight: &Spotlight, scene: &Scene) -> Vec<Subject> {
    let mut caption = words(text);
    // “Acceptors” and “proposers” are nodes, and say nothing about messages.
    caption.retain(|word| lookup::role(word.text, scene).is_empty());
    let is_verb = |word: &Word<'_>| VERBS.iter().any(|stem| word.text.starts_with(stem));
    let has_verb = caption.iter().any(is_verb);
    let has_node = spotlight
        .subjects
        .iter()
        .chain(&spotlight.context)
        .any(|it| matches!(it, Subject::Actor(_)));
    let is_shared = |word: &&Word<'_>| {
        word.text.contains(char::is_alphabetic)
            && lookup::node(word.text, scene).is_none()
            && !word.is_any(&["entry", "leader", "not"])
            && caption.iter().any(|it| share_stem(it.text, word.text))
    };
    let rank = |packet: &Packet| {
        let label = words(&packet.tag);
        let shared = label.iter().filter(is_shared).count();
        let has_type = label.first().is_some_and(|word| is_shared(&word));
        let ends = named_ends(packet, spotlight);
        let is_from_subject = spotlight.of_actor(packet.from) == Prominence::Highlighted;
        let is_described = if has_node { 0 < ends && (has_type || has_verb) } else { has_type };
        // A caption that means a refusal says so.
        let is_likely = has_type || packet.kind != PacketKind::Refused;
        is_described.then_some((shared, ends, is_from_subject, is_likely))
    };
    best(visible(scene).filter(|it| !it.tag.is_empty()), rank).into_iter().map(subject).collect()
}

/// The messages of the highest rank, among those that have one.
pub(super) fn best<'a, R: Ord + Copy>(
    packets: impl Iterator<Item = &'a Packet>,
    rank: impl Fn(&Packet) -> Option<R>,
) -> Vec<&'a Packet> {
    let ranked: Vec<_> = packets.filter_map(|packet| Some((rank(packet)?, packet))).collect();
    let highest = ranked.iter().map(|(rank, _)| *rank).max();
    ranked.into_iter().filter(|(rank, _)| Some(*rank) == highest).map(|(_, it)| it).collect()
}
