//! The lies in words: as orders for a replica, in its menu and in scripts.

use pbft::{Behaviour, Config};
use protocol::{NodeId, NodeSet};

use lab::kit::Roster;

/// The lies that need no further words.
const PLAIN: &[(&str, Behaviour)] = &[
    ("silent", Behaviour::Silent),
    ("slow", Behaviour::Delay),
    ("two-copies", Behaviour::Twins),
    ("wrong-digest", Behaviour::WrongDigest),
    ("wrong-number", Behaviour::WrongSequence),
    ("wrong-view", Behaviour::WrongView),
    ("wrong-name", Behaviour::Impersonate),
    ("old-messages", Behaviour::Replay),
    ("thin-certificate", Behaviour::InvalidCertificate),
    ("old-view-change", Behaviour::StaleViewChange),
    ("wrong-new-view", Behaviour::InvalidNewView),
    ("wrong-checkpoint", Behaviour::WrongCheckpoint),
    ("wrong-answer", Behaviour::WrongReply),
];

/// The orders for a replica: their words, the label of their button, and what they do.
pub(crate) const ORDERS: &[(&str, &str, &str)] = &[
    ("change-view", "want the next view", "It gives up its primary (OSDI 1999, 4.4)"),
    ("lie silent", "lie: stay silent", "It sends nothing, but hears everything"),
    (
        "lie silent-towards half",
        "lie: stay silent towards some",
        "It sends nothing to half of the others",
    ),
    (
        "lie slow",
        "lie: be slow on purpose",
        "It keeps everything back for three quarters of the time that the others wait",
    ),
    (
        "lie two-stories",
        "lie: tell two stories",
        "As the primary, it gives two requests one number, and tells each half of the others another one",
    ),
    (
        "lie two-stories together",
        "lie: tell two stories, with accomplices",
        "The first f + 1 replicas agree on this lie if each gets this order. That is one liar too many (OSDI 1999, 3)",
    ),
    (
        "lie two-copies",
        "lie: run as two copies",
        "Both copies have its name and its key, and each talks to one half of the others",
    ),
    (
        "lie wrong-digest",
        "lie: vote for a wrong digest",
        "It proposes and votes for a request that does not exist",
    ),
    (
        "lie wrong-number",
        "lie: use a wrong number",
        "It proposes and votes for a sequence number that is far too high",
    ),
    (
        "lie wrong-view",
        "lie: use a wrong view",
        "It proposes and votes in the next view, before that begins",
    ),
    (
        "lie wrong-name",
        "lie: vote in the name of another",
        "It has no other signature than its own, so nobody believes it",
    ),
    (
        "lie old-messages",
        "lie: repeat old messages",
        "It sends again and again what it has heard from others",
    ),
    (
        "lie thin-certificate",
        "lie: show a certificate with too few signers",
        "When the view changes, it shows a request as prepared with no other vote than its own",
    ),
    (
        "lie old-view-change",
        "lie: hide what is prepared",
        "When the view changes, it shows valid proofs that are too old",
    ),
    (
        "lie wrong-new-view",
        "lie: begin a view wrongly",
        "As the next primary, it leaves out requests that may be committed, or a view change",
    ),
    (
        "lie wrong-checkpoint",
        "lie: sign a wrong checkpoint",
        "It signs a wrong digest of its state, and sends a wrong state to those behind",
    ),
    ("lie wrong-answer", "lie: give clients wrong answers", "All liars give the same wrong answer"),
    ("honest", "be honest again", "From now on it tells the truth. What it told before stays told"),
];

/// Reads the words after `lie`. None if this replica cannot tell such a lie.
pub(crate) fn read(
    roster: &Roster,
    config: &Config,
    adversary: NodeId,
    words: &[&str],
) -> Option<Behaviour> {
    let replica = |name: &&str| roster.node(name).filter(|node| config.is_replica(*node));
    let named = |names: &[&str]| names.iter().map(replica).collect::<Option<NodeSet>>();
    match words {
        ["silent-towards", "half"] => {
            let others: Vec<_> =
                config.replicas().iter().filter(|node| *node != adversary).collect();
            Some(Behaviour::Omit(others[others.len() / 2..].iter().copied().collect()))
        }
        ["silent-towards", names @ ..] if !names.is_empty() => named(names).map(Behaviour::Omit),
        ["two-stories"] => Some(Behaviour::Equivocate(NodeSet::default())),
        ["two-stories", "together"] => {
            let together = config.excess_faulty();
            together.contains(adversary).then_some(Behaviour::Equivocate(together))
        }
        ["two-stories", "with", names @ ..] if !names.is_empty() => {
            named(names).map(Behaviour::Equivocate)
        }
        [word] => PLAIN.iter().find(|(known, _)| known == word).map(|(_, behaviour)| *behaviour),
        _ => None,
    }
}

/// The words of a lie; [`read`] reads them back.
pub(crate) fn words(roster: &Roster, behaviour: Behaviour) -> String {
    let names =
        |nodes: NodeSet| nodes.iter().map(|node| roster.name(node)).collect::<Vec<_>>().join(" ");
    if let Behaviour::Omit(nodes) = behaviour {
        format!("silent-towards {}", names(nodes))
    } else if let Behaviour::Equivocate(nodes) = behaviour
        && !nodes.is_empty()
    {
        format!("two-stories with {}", names(nodes))
    } else {
        short(behaviour).replace(' ', "-")
    }
}

/// A lie in two or three words: `two stories`.
pub(crate) fn short(behaviour: Behaviour) -> String {
    let plain = PLAIN.iter().find(|(_, known)| *known == behaviour).map(|(word, _)| *word);
    let is_silence = matches!(behaviour, Behaviour::Omit(_));
    let word = plain.unwrap_or(if is_silence { "silent-towards-some" } else { "two-stories" });
    word.replace('-', " ")
}
