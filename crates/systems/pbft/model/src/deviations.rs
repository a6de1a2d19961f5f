//! What Byzantine replicas sent to whom, for the picture and the inspector.

use pbft::{Adversary, Deviation, Digest, SeqNo};
use protocol::{NodeId, NodeSet, SortedMap};
use sim::World;
use system_api::{Cluster, Roster};

use crate::labels::request_name;
use crate::messages;
use crate::service::Store;
use crate::system::{Message, adversary, byzantine};

/// Different requests that one replica sent for the same view and sequence number.
pub(crate) struct Equivocation {
    pub(crate) number: SeqNo,
    /// The name of each request and its recipients, in the order of the names.
    sent: Vec<(String, NodeSet)>,
}

impl Equivocation {
    /// The equivocation on this sequence number, or else the latest one.
    pub(crate) fn find(adversary: &Adversary<Store>, preferred: SeqNo) -> Option<Self> {
        let conflicts = adversary.sent().filter(|(_, sent)| 1 < sent.len());
        let ((view, number), all) =
            conflicts.max_by_key(|((_, number), _)| *number == preferred)?;
        // Retransmissions soon reach every node with every request, which would hide who got which
        // first.
        let first = adversary.first_sent(view, number).filter(|first| 1 < first.len());
        Some(Self::new(number, first.unwrap_or(all)))
    }

    fn new(number: SeqNo, sent: &SortedMap<Digest, NodeSet>) -> Self {
        let mut sent: Vec<_> =
            sent.iter().map(|(digest, to)| (request_name(digest), *to)).collect();
        sent.sort_by(|(left, _), (right, _)| left.cmp(right));
        Self { number, sent }
    }

    /// The requests: `A and B`.
    pub(crate) fn requests(&self) -> String {
        self.sent.iter().map(|(name, _)| name.as_str()).collect::<Vec<_>>().join(" and ")
    }

    /// The requests and their recipients: `A→s2 B→s3,s4`.
    pub(crate) fn arrows(&self, roster: &Roster) -> String {
        let arrow =
            |(name, to): &(String, NodeSet)| format!("{name}→{}", format_nodes(roster, *to));
        self.sent.iter().map(arrow).collect::<Vec<_>>().join(" ")
    }

    /// The requests and their recipients: `A to s2, and B to s3 and s4`.
    pub(crate) fn phrase(&self, roster: &Roster) -> String {
        let part =
            |(name, to): &(String, NodeSet)| format!("{name} to {}", roster.names(to.iter()));
        self.sent.iter().map(part).collect::<Vec<_>>().join(", and ")
    }
}

/// Formats nodes as `s3,s4`, or as `s2–s5` for three or more consecutive ones.
pub(crate) fn format_nodes(roster: &Roster, nodes: NodeSet) -> String {
    let nodes: Vec<NodeId> = nodes.iter().collect();
    match nodes[..] {
        [first, _, .., last] if usize::from(last.0 - first.0) + 1 == nodes.len() => {
            format!("{}–{}", roster.display_name(first), roster.display_name(last))
        }
        _ => nodes.iter().map(|node| roster.display_name(*node)).collect::<Vec<_>>().join(","),
    }
}

/// The labels of a message that was sent, and of the one that a correct replica would have sent.
pub(crate) fn labels(
    sent: Option<&Message>,
    correct: Option<&Message>,
) -> (Option<String>, Option<String>) {
    let (sent, correct) = (sent.map(messages::label), correct.map(messages::label));
    if sent == correct {
        // They differ in a signature, a proof or a state, which labels do not show.
        return (sent.map(|it| format!("a falsified {it}")), correct);
    }
    (sent, correct)
}

/// Describes the last deviation towards each node, and groups nodes with the same description.
pub(crate) fn grouped<T: PartialEq>(
    adversary: &Adversary<Store>,
    describe: impl Fn(&Deviation<Store>) -> T,
) -> Vec<(T, NodeSet)> {
    let mut groups: Vec<(T, NodeSet)> = Vec::new();
    for (node, deviation) in adversary.last_deviations().iter() {
        let description = describe(deviation);
        match groups.iter_mut().find(|(known, _)| *known == description) {
            Some((_, to)) => _ = to.insert(node),
            None => groups.push((description, [node].into_iter().collect())),
        }
    }
    groups
}

/// The last deviation towards each node, as phrases whose subject is the replica.
pub(crate) fn latest(roster: &Roster, adversary: &Adversary<Store>) -> Vec<String> {
    let groups = grouped(adversary, |it| labels(it.sent.as_ref(), it.correct.as_ref()));
    let phrase = |(labels, to): (_, NodeSet)| {
        let to = roster.names(to.iter());
        match labels {
            (Some(sent), Some(correct)) => {
                Some(format!("sent {sent} to {to} instead of {correct}"))
            }
            (Some(sent), None) => Some(format!("sent {sent} to {to}")),
            (None, correct) => correct.map(|correct| format!("withheld {correct} from {to}")),
        }
    };
    groups.into_iter().filter_map(phrase).collect()
}

/// One sentence about the first Byzantine replica that has deviated. Empty if none has.
pub(crate) fn footnote(world: &World<Cluster>, number: SeqNo) -> String {
    let roster = &world.config().roster;
    let sentence = |node: NodeId| {
        let (name, adversary) = (roster.display_name(node), adversary(world, node)?);
        if let Some(equivocation) = Equivocation::find(adversary, number) {
            let (number, sent) = (equivocation.number.0, equivocation.phrase(roster));
            return Some(format!("{name} equivocated on #{number}: it sent {sent}."));
        }
        latest(roster, adversary).first().map(|phrase| format!("{name} {phrase}."))
    };
    byzantine(world).find_map(sentence).unwrap_or_default()
}
