//! The rules of Paxos that show in the ballots and values of messages, and in the keys `promised`,
//! `accepted` and `decided` of reports.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use javascript_model::{Json, Message, Report};
use protocol::NodeId;

use super::turns::{Turn, Turns, field, is_refusal};
use super::{Clue, Finding, Rule, restart};

pub(super) const RULES: &[Rule] = &[
    accepts_out_of_turn,
    lowers_promise,
    forgets_acceptance,
    proposes_other_value,
    decides_too_early,
];

/// The question about a wrong decision if no rule could read the messages.
pub(super) const UNREADABLE: &str = "The mistake is probably in an earlier step. Synod can look for it if the message that asks to accept has the fields `ballot`, a number or a pair [round, server], and `value`.";

const PROMISE: &str = "What has an acceptor promised once it answers a ballot, and where does the code record and test that?";

/// A whole number, or a round with the number or the name of a server to break ties.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Ballot {
    round: u64,
    server_number: Option<u64>,
    /// As it is written. That orders the names of servers.
    pub(super) json: Json,
}

pub(super) type Proposal = (Ballot, Json);

impl Ballot {
    fn new(json: Json) -> Option<Self> {
        let (round, server_number) = match &json.items()[..] {
            [round, server] => (round.as_u64()?, server.as_u64()),
            _ => (json.as_u64()?, None),
        };
        Some(Self { round, server_number, json })
    }

    pub(super) fn of(message: &Message) -> Option<Self> {
        Self::new(field(message, &["ballot", "n"])?)
    }

    pub(super) fn promised(report: &Report) -> Option<Self> {
        Self::new(Json::new(&report.get("promised")?.to_json()))
    }
}

impl fmt::Display for Ballot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.json.fmt(f)
    }
}

/// The ballot and the value of a message that has both, and is no reply.
pub(super) fn proposal(message: &Message) -> Option<Proposal> {
    if message.is_reply() {
        return None;
    }
    Some((Ballot::of(message)?, field(message, &["value", "v"])?))
}

/// The types of the messages that ask to accept. A Prepare or a Decided may have a value too.
fn accept_types(turns: &Turns) -> BTreeSet<&'static str> {
    let accept_type = |turn: &Turn| {
        let message = turn.message()?;
        let is_accept = turn.changes("accepted") || message.kind().eq_ignore_ascii_case("accept");
        (is_accept && proposal(message).is_some()).then(|| message.kind())
    };
    turns.all.iter().filter_map(accept_type).collect()
}

/// Whether the rules can see what was proposed and accepted.
pub(super) fn is_readable(turns: &Turns) -> bool {
    !accept_types(turns).is_empty()
}

/// The reply of a turn, unless that is plainly a refusal.
pub(super) fn confirmation(turn: &Turn) -> Option<&Message> {
    turn.sent.iter().find(|message| message.is_reply() && !is_refusal(message))
}

/// Whether an acceptor had to refuse the message of a turn, because of its promise.
pub(super) fn is_outdated(turn: &Turn) -> bool {
    let Some(message) = turn.message() else { return false };
    match (Ballot::of(message), Ballot::promised(&turn.before)) {
        (Some(ballot), Some(promised)) if proposal(message).is_some() => ballot < promised,
        (Some(ballot), Some(promised)) => !message.is_reply() && ballot <= promised,
        _ => false,
    }
}

/// The acceptors of each proposal up to the turn with this index, if `accepts` tells them.
fn acceptors(
    turns: &Turns,
    index: usize,
    accepts: impl Fn(&Turn) -> bool,
) -> BTreeMap<Proposal, BTreeSet<NodeId>> {
    let types = accept_types(turns);
    let mut acceptors = BTreeMap::<_, BTreeSet<_>>::new();
    for turn in turns.all[..=index].iter().filter(|turn| accepts(turn)) {
        let message = turn.message().filter(|message| types.contains(message.kind()));
        if let Some(proposal) = message.and_then(proposal) {
            acceptors.entry(proposal).or_default().insert(turn.server);
        }
    }
    acceptors
}

fn accepts_out_of_turn(turns: &Turns, index: usize) -> Option<Finding> {
    let turn = Some(&turns.all[index]).filter(|turn| turn.changes("accepted"))?;
    let (ballot, _) = proposal(turn.message()?)?;
    let (before, after) = (Ballot::promised(&turn.before)?, Ballot::promised(&turn.after)?);
    let objection = if ballot < before {
        format!("although it had promised ballot {before}")
    } else if after < ballot {
        format!("but left its promise at {after}, so it may still accept a lower ballot")
    } else {
        return None;
    };
    let mistake = format!("{} accepted ballot {ballot}, {objection}.", turns.name(turn.server));
    Some(Finding { turn: index, mistake, question: PROMISE, clue: Clue::Changed("accepted") })
}

fn lowers_promise(turns: &Turns, index: usize) -> Option<Finding> {
    let turn = Some(&turns.all[index]).filter(|turn| turn.changes("promised"))?;
    let (before, after) = (Ballot::promised(&turn.before)?, Ballot::promised(&turn.after)?);
    // A design may break the ties of a round either way, but not both ways.
    let returns = |later: &Turn| {
        later.server == turn.server && Ballot::promised(&later.after).as_ref() == Some(&before)
    };
    if before <= after || before.round == after.round && !turns.all[index..].iter().any(returns) {
        return None;
    }
    let server = turns.name(turn.server);
    let mistake = format!("{server} lowered its promise from ballot {before} to {after}.");
    Some(Finding { turn: index, mistake, question: PROMISE, clue: Clue::Changed("promised") })
}

fn forgets_acceptance(turns: &Turns, index: usize) -> Option<Finding> {
    let turn = &turns.all[index];
    turn.before.get("accepted").filter(|accepted| !accepted.is_null())?;
    let has_acceptance = turn.after.get("accepted").is_some_and(|accepted| !accepted.is_null());
    // A server may drop its state as it learns the decision, but not as it makes a promise.
    if has_acceptance || !turn.changes("promised") || turn.changes("decided") {
        return None;
    }
    let mistake = format!("{} forgot what it had accepted.", turns.name(turn.server));
    let question = "How does a later proposer learn of a value that may have been chosen?";
    Some(Finding { turn: index, mistake, question, clue: Clue::Changed("accepted") })
}

/// Breaks P2b of “Paxos Made Simple”, or gives one ballot two values.
fn proposes_other_value(turns: &Turns, index: usize) -> Option<Finding> {
    let turn = &turns.all[index];
    // An acceptor may tell the learners what it has accepted.
    if turn.message().and_then(proposal).is_some() {
        return None;
    }
    let (message, (ballot, value)) =
        turn.sent.iter().find_map(|message| Some((message, proposal(message)?)))?;
    if !accept_types(turns).contains(message.kind()) {
        return None;
    }
    let contradicts = |((other_ballot, other), acceptors): &(Proposal, BTreeSet<NodeId>)| {
        let is_chosen = turns.majority() <= acceptors.len();
        *other != value && (*other_ballot == ballot || *other_ballot < ballot && is_chosen)
    };
    let acceptors = acceptors(turns, index, |turn| turn.changes("accepted"));
    let ((earlier, other), _) = acceptors.into_iter().find(contradicts)?;
    if earlier == ballot
        && let Some(finding) = reuses_ballot(turns, index, &ballot, &other)
    {
        return Some(finding);
    }
    let objection = match earlier == ballot {
        true => format!("that ballot already had the value {other}"),
        false => format!("a majority had accepted {other} in ballot {earlier}"),
    };
    let server = turns.name(turn.server);
    let mistake = format!("{server} proposed {value} in ballot {ballot}, although {objection}.");
    let question = "Did the promises report that value, and how did the proposer choose among what they reported?";
    // A proposer that was told the value has chosen badly. Any other has gone on too early.
    let clue = match earlier < ballot && was_told(turns, index, &ballot, &other) {
        true => Clue::Chose(message.clone()),
        false => Clue::Sent(message.clone()),
    };
    Some(Finding { turn: index, mistake, question, clue })
}

/// Whether a promise for this ballot has reported a value to the server of a turn, by its end.
fn was_told(turns: &Turns, index: usize, ballot: &Ballot, value: &Json) -> bool {
    let own = turns.earlier(index).map(|(_, turn)| turn).chain([&turns.all[index]]);
    own.filter_map(Turn::message).any(|message| {
        let is_promise = message.is_reply() && Ballot::of(message).as_ref() == Some(ballot);
        // A number could be part of a ballot.
        is_promise && value.as_u64().is_none() && message.body().contains(value.as_str())
    })
}

/// The proposer of the turn with this index has used its ballot for the value `other` before a
/// restart. The misstep is where it failed to save the ballot, or to read it back.
fn reuses_ballot(turns: &Turns, index: usize, ballot: &Ballot, other: &Json) -> Option<Finding> {
    let uses = |turn: &Turn| {
        turn.sent.iter().any(|sent| !sent.is_reply() && Ballot::of(sent).as_ref() == Some(ballot))
    };
    let (restart, _) = turns.earlier(index).find(|(_, turn)| turn.is_start())?;
    let (first, turn) = turns.earlier(restart).filter(|(_, turn)| uses(turn)).last()?;
    let mistake = format!(
        "{} used ballot {ballot} for {other}, and after a restart used it again for another value.",
        turns.name(turn.server)
    );
    if let Some(finding) = restart::ignores_disk(turns, first, restart, "round") {
        return Some(Finding { mistake, ..finding });
    }
    let question =
        "Is the round on disk before its ballot is sent, and is every later ballot higher?";
    Some(Finding { turn: first, mistake, question, clue: Clue::Unsaved("round") })
}

/// The first turn that proposed the value with whose decision the run ends.
pub(super) fn invents_value(turns: &Turns) -> Option<Finding> {
    let decided = Json::new(&turns.all.last()?.after.decided()?.to_json());
    turns.all.iter().enumerate().find_map(|(index, turn)| {
        let has_it = |message: &&Message| {
            proposal(message).is_some_and(|proposal| proposal.1.is_same(&decided))
        };
        let clue = Clue::Chose(turn.sent.iter().find(has_it)?.clone());
        let server = turns.name(turn.server);
        let mistake = format!("{server} proposed {decided}, which is the value of no request.");
        let question = "Is this the value itself, of a request or of an accepted proposal?";
        Some(Finding { turn: index, mistake, question, clue })
    })
}

fn decides_too_early(turns: &Turns, index: usize) -> Option<Finding> {
    let turn = Some(&turns.all[index]).filter(|turn| turn.before.decided().is_none())?;
    let value = turn.after.json("decided")?;
    // A server that has answered yes counts, whatever it reports.
    let acceptors =
        acceptors(turns, index, |turn| turn.changes("accepted") || confirmation(turn).is_some());
    let of_value = acceptors.iter().filter(|((_, other), _)| other == value);
    // A proposer may accept its own proposal without a message.
    let count = |((ballot, _), servers): (&Proposal, &BTreeSet<NodeId>)| {
        let own = silent_acceptor(turns, index, ballot).filter(|server| !servers.contains(server));
        servers.len() + usize::from(own.is_some())
    };
    // The value of a proposal may be an object with the client's value inside.
    let is_wrapped = || acceptors.keys().any(|(_, other)| other.as_str().contains(value.as_str()));
    let (server, servers) = (turns.name(turn.server), turns.servers.len());
    let (objection, question) = match of_value.map(count).max() {
        Some(most) if most < turns.majority() => (
            format!("only {most} of {servers} servers had accepted it in one ballot"),
            "Which replies did the server count, and were they from different servers and for one ballot?",
        ),
        None if !acceptors.is_empty() && !is_wrapped() => (
            "no majority had accepted it".to_owned(),
            "Which value did the server propose, and did the replies that it counted accept that?",
        ),
        Some(_) | None => return None,
    };
    let mistake = format!("{server} decided {value}, although {objection}.");
    Some(Finding { turn: index, mistake, question, clue: Clue::Changed("decided") })
}

/// The proposer of a ballot, if it has accepted that in the very turn in which it proposed it.
fn silent_acceptor(turns: &Turns, index: usize, ballot: &Ballot) -> Option<NodeId> {
    let proposes =
        |turn: &Turn| turn.sent.iter().filter_map(proposal).any(|(own, _)| own == *ballot);
    let turn =
        turns.all[..=index].iter().find(|turn| turn.changes("accepted") && proposes(turn))?;
    Some(turn.server)
}
