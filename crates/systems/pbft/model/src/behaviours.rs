//! Byzantine behaviours as commands, in menus and in scripts.

use pbft::{Behaviour, Config};
use protocol::{NodeId, NodeSet};
use system_api::{Button, Roster};

/// One behaviour of each kind.
fn all() -> [Behaviour; 16] {
    [
        Behaviour::Silent,
        Behaviour::Omit(NodeSet::default()),
        Behaviour::Delay,
        Behaviour::Equivocate(NodeSet::default()),
        Behaviour::Twins,
        Behaviour::WrongDigest,
        Behaviour::WrongSequence,
        Behaviour::WrongView,
        Behaviour::Impersonate,
        Behaviour::Replay,
        Behaviour::InvalidCertificate,
        Behaviour::StaleViewChange,
        Behaviour::InvalidNewView,
        Behaviour::WrongCheckpoint,
        Behaviour::WrongReply,
        Behaviour::Censor(NodeSet::default()),
    ]
}

/// The commands of a replica. The fuzzer draws from them by position.
pub(crate) const COMMANDS: &[Button] = BUTTONS.split_at(2).1;

/// The two of a client, and those of a replica. A primary lies about the order of requests, which
/// costs it its role, and a backup about their results.
pub(crate) const BUTTONS: &[Button] = &[
    Button::PUT,
    Button::GET,
    Button::new(
        "change-view",
        "Start a view change",
        "Sends VIEW-CHANGE without waiting for a timeout (Castro and Liskov §4.4)",
    )
    .first("s", "Change view"),
    Button::new("byzantine silent", "Byzantine: stay silent", "Receives messages but sends none"),
    Button::new(
        "byzantine omit half",
        "Byzantine: omit messages",
        "Sends nothing to half of the other replicas",
    ),
    Button::new(
        "byzantine delay",
        "Byzantine: delay messages",
        "Holds its messages back for three quarters of the view-change timeout",
    ),
    Button::new(
        "byzantine equivocate",
        "Byzantine: equivocate",
        "As primary, assigns one sequence number to two requests and sends each to half of the backups",
    ),
    Button::new(
        "byzantine equivocate together",
        "Byzantine: collude to equivocate",
        "Apply this to each of the first f + 1 replicas: one fault more than PBFT tolerates (Castro and Liskov §3)",
    ),
    Button::new(
        "byzantine twins",
        "Byzantine: run as twins",
        "Runs two copies with the same identity and key, each connected to half of the other nodes",
    ),
    Button::new(
        "byzantine wrong-digest",
        "Byzantine: send wrong digests",
        "Proposes and votes for a digest that matches no request",
    )
    .first_for_leader("Lie"),
    Button::new(
        "byzantine wrong-sequence",
        "Byzantine: send wrong sequence numbers",
        "Proposes and votes for sequence numbers far above the high watermark",
    ),
    Button::new(
        "byzantine wrong-view",
        "Byzantine: send wrong view numbers",
        "Proposes and votes in the next view before it has started",
    ),
    Button::new(
        "byzantine impersonate",
        "Byzantine: impersonate a replica",
        "Votes in the name of another replica, whose signature it cannot forge",
    ),
    Button::new(
        "byzantine replay",
        "Byzantine: replay messages",
        "Keeps resending messages that it received earlier",
    ),
    Button::new(
        "byzantine invalid-certificate",
        "Byzantine: send an invalid certificate",
        "Its VIEW-CHANGE claims that a request is prepared, with only its own PREPARE as proof",
    ),
    Button::new(
        "byzantine stale-view-change",
        "Byzantine: hide prepared requests",
        "Its VIEW-CHANGE is valid but omits its checkpoints and prepared certificates",
    ),
    Button::new(
        "byzantine invalid-new-view",
        "Byzantine: send an invalid NEW-VIEW",
        "As the next primary, omits requests that may be committed, or a VIEW-CHANGE",
    ),
    Button::new(
        "byzantine wrong-checkpoint",
        "Byzantine: corrupt checkpoints",
        "Signs a wrong state digest, and sends a corrupt state to lagging replicas",
    ),
    Button::new(
        "byzantine wrong-reply",
        "Byzantine: send wrong replies",
        "Sends clients a wrong result, the same as every other replica with this behaviour",
    )
    .first_for_others("Lie"),
    Button::new(
        "byzantine censor",
        "Byzantine: censor a client",
        "Ignores the requests of c1. As primary, it orders only those of the other clients",
    ),
    Button::new(
        "honest",
        "Follow the protocol again",
        "Ends its Byzantine behaviour. It still counts as one of the f faulty replicas",
    )
    .first("s", "Stop lying"),
];

/// The keyword and the summary of a behaviour.
const fn names(behaviour: Behaviour) -> (&'static str, &'static str) {
    match behaviour {
        Behaviour::Silent => ("silent", "stays silent"),
        Behaviour::Omit(_) => ("omit", "omits messages"),
        Behaviour::Delay => ("delay", "delays messages"),
        Behaviour::Equivocate(_) => ("equivocate", "equivocates"),
        Behaviour::Twins => ("twins", "runs as twins"),
        Behaviour::WrongDigest => ("wrong-digest", "sends wrong digests"),
        Behaviour::WrongSequence => ("wrong-sequence", "misnumbers requests"),
        Behaviour::WrongView => ("wrong-view", "uses the wrong view"),
        Behaviour::Impersonate => ("impersonate", "impersonates others"),
        Behaviour::Replay => ("replay", "replays messages"),
        Behaviour::InvalidCertificate => ("invalid-certificate", "fakes certificates"),
        Behaviour::StaleViewChange => ("stale-view-change", "hides certificates"),
        Behaviour::InvalidNewView => ("invalid-new-view", "falsifies NEW-VIEW"),
        Behaviour::WrongCheckpoint => ("wrong-checkpoint", "corrupts checkpoints"),
        Behaviour::WrongReply => ("wrong-reply", "sends wrong replies"),
        Behaviour::Censor(_) => ("censor", "censors requests"),
    }
}

/// Parses the arguments of `byzantine`. Returns `None` if they are not valid for this replica.
pub(crate) fn parse(
    roster: &Roster,
    config: &Config,
    node: NodeId,
    tokens: &[&str],
) -> Option<Behaviour> {
    let replica = |name: &&str| roster.node(name).filter(|node| config.is_replica(*node));
    let parse_replicas = |names: &[&str]| names.iter().map(replica).collect::<Option<NodeSet>>();
    let (keyword, arguments) = tokens.split_first()?;
    let behaviour = all().into_iter().find(|it| names(*it).0 == *keyword)?;
    match (behaviour, arguments) {
        (Behaviour::Omit(_), []) => None,
        (Behaviour::Omit(_), ["half"]) => {
            let others: Vec<_> = config.replicas().iter().filter(|it| *it != node).collect();
            Some(Behaviour::Omit(others[others.len() / 2..].iter().copied().collect()))
        }
        (Behaviour::Omit(_), names) => parse_replicas(names).map(Behaviour::Omit),
        (Behaviour::Equivocate(_), ["together"]) => {
            let colluders = config.excess_faulty();
            colluders.contains(node).then_some(Behaviour::Equivocate(colluders))
        }
        (Behaviour::Equivocate(_), ["with", names @ ..]) if !names.is_empty() => {
            parse_replicas(names).map(Behaviour::Equivocate)
        }
        (Behaviour::Censor(_), []) => Some(Behaviour::Censor(roster.clients().take(1).collect())),
        (Behaviour::Censor(_), names) => {
            let client = |name: &&str| roster.node(name).filter(|node| roster.is_client(*node));
            names.iter().map(client).collect::<Option<_>>().map(Behaviour::Censor)
        }
        (_, []) => Some(behaviour),
        _ => None,
    }
}

/// A behaviour as the arguments of `byzantine`, which [`parse`] reads back.
pub(crate) fn print(roster: &Roster, behaviour: Behaviour) -> String {
    let (keyword, _) = names(behaviour);
    let list =
        |nodes: NodeSet| nodes.iter().map(|node| roster.name(node)).collect::<Vec<_>>().join(" ");
    if let Behaviour::Omit(nodes) | Behaviour::Censor(nodes) = behaviour {
        format!("{keyword} {}", list(nodes)).trim_end().to_owned()
    } else if let Behaviour::Equivocate(nodes) = behaviour
        && !nodes.is_empty()
    {
        format!("{keyword} with {}", list(nodes))
    } else {
        keyword.to_owned()
    }
}

/// What a replica with this behaviour does, in at most 20 characters: `equivocates`.
pub(crate) const fn summary(behaviour: Behaviour) -> &'static str {
    names(behaviour).1
}

/// A behaviour as the value of a trace field: `wrong reply`.
pub(crate) fn trace_name(behaviour: Behaviour) -> String {
    let (keyword, _) = names(behaviour);
    let suffix = if matches!(behaviour, Behaviour::Omit(_)) { " some" } else { "" };
    keyword.replace('-', " ") + suffix
}
