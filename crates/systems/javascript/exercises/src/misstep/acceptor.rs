//! The rules for what a Paxos acceptor tells a proposer, which has to believe it.
//!
//! Each rule is broken by a message. Reports only help to find the turn that made it wrong.

use std::collections::BTreeSet;

use javascript_model::Json;

use super::paxos::{Ballot, Proposal, confirmation, proposal};
use super::source::words;
use super::turns::{Turn, Turns, field};
use super::{Clue, Finding, Rule};

pub(super) const RULES: &[Rule] = &[confirms_something_else, misreports_acceptance];

const STORE: &str = "A later proposer compares what the acceptors report. Do they keep the ballot and the value of the Accept itself?";

/// An acceptor takes a ballot, but its reply has another ballot or another value.
fn confirms_something_else(turns: &Turns, index: usize) -> Option<Finding> {
    let turn = &turns.all[index];
    let (request, reply) = (turn.message()?, confirmation(turn)?);
    let ballot = Ballot::of(request)
        .filter(|asked| Ballot::promised(&turn.after).as_ref() == Some(asked))?;
    // A design may repeat the ballot under another name.
    let repeats_ballot = reply.fields().iter().any(|(_, value)| *value == ballot.json);
    let (asked, answered) = if let Some(other) = Ballot::of(reply).filter(|_| !repeats_ballot) {
        (format!("ballot {ballot}"), format!("ballot {other}"))
    } else {
        let (_, value) = proposal(request).filter(|_| turn.changes("accepted"))?;
        let other = field(reply, &["value", "v"]).filter(|other| !other.is_same(&value))?;
        (format!("the value {value}"), format!("the value {other}"))
    };
    let mistake = format!(
        "{} answered {} for {asked} with {} for {answered}.",
        turns.name(turn.server),
        request.kind(),
        reply.kind()
    );
    let question =
        "Does the reply repeat what the message asked for, or a variable of this server?";
    Some(Finding { turn: index, mistake, question, clue: Clue::Sent(reply.clone()) })
}

/// A promise lacks the ballot or the value that its sender has last accepted.
fn misreports_acceptance(turns: &Turns, index: usize) -> Option<Finding> {
    let turn = &turns.all[index];
    let promise = confirmation(turn)?;
    let ballot = Ballot::of(turn.message().filter(|message| proposal(message).is_none())?)?;
    let (accept, accepted) =
        turns.earlier(index).find_map(|(at, earlier)| Some((at, acceptance(earlier)?)))?;
    let stored = shown(&turns.all[accept]);
    // A server that knows the decision may answer with that, or have dropped the rest.
    let has_dropped = shown(turn).is_null() && !stored.is_null();
    let is_over = turn.after.decided().is_some()
        && (Ballot::of(promise).as_ref() != Some(&ballot) || has_dropped);
    if is_over || Ballot::promised(&turn.after)? != ballot || mentions(promise.body(), &accepted) {
        return None;
    }
    let (server, (ballot, value)) = (turns.name(turn.server), &accepted);
    let fact = format!("{server} accepted {value} in ballot {ballot}");
    let clue = Clue::Changed("accepted");
    if is_stored_wrongly(&stored, &accepted) {
        let mistake = match turns.all[accept].changes("accepted") {
            true => format!("{fact}, but stored it as “{stored}”, and later reported that."),
            false => format!("{fact}, but did not store it, and so never reported it."),
        };
        return Some(Finding { turn: accept, mistake, question: STORE, clue });
    }
    let since = turns.earlier(index).take_while(|(at, _)| accept < *at);
    let Some((at, change)) = since.filter(|(_, later)| shown(later) != stored).last() else {
        let mistake = format!("{fact}, but its {} did not report that.", promise.kind());
        let question = "Does the promise have both the ballot and the value that were accepted?";
        return Some(Finding { turn: index, mistake, question, clue: Clue::Sent(promise.clone()) });
    };
    let other = shown(change);
    if !change.is_start() {
        let mistake = format!("{fact}, but changed that to “{other}”, and later reported it.");
        return Some(Finding { turn: at, mistake, question: STORE, clue });
    }
    // A crash may lose a write, which the rule of stable storage judges.
    if turns.earlier(at).any(|(_, earlier)| shown(earlier) == other) {
        return None;
    }
    let mistake = format!("{fact}, but restarted with “{other}”, and later reported that.");
    let question = "Does the restart restore the accepted ballot and value as they were saved?";
    Some(Finding { turn: at, mistake, question, clue })
}

/// The proposal that a turn has accepted, by its reply or else by its report.
fn acceptance(turn: &Turn) -> Option<Proposal> {
    let (ballot, value) = proposal(turn.message()?)?;
    let is_confirmed = confirmation(turn).and_then(Ballot::of).as_ref() == Some(&ballot)
        && Ballot::promised(&turn.after).as_ref() == Some(&ballot)
        // A Prepare may have a value too.
        && turn.input.subject().eq_ignore_ascii_case("accept");
    (is_confirmed || turn.changes("accepted")).then_some((ballot, value))
}

/// What the report shows as accepted after a turn, in whatever form the program has chosen.
fn shown(turn: &Turn) -> Json {
    Json::new(&match turn.after.get("accepted") {
        Some(accepted) => accepted.to_json(),
        None => "null".to_owned(),
    })
}

/// A report may show only the ballot or only the value.
fn is_stored_wrongly(stored: &Json, accepted: &Proposal) -> bool {
    let (ballot, value) = accepted;
    let all = word_set(stored.as_str());
    let is_part = [&ballot.json, value].iter().any(|part| word_set(part.as_str()) == all);
    !is_part && !mentions(stored.as_str(), accepted)
}

/// Whether a text has the ballot and the value of a proposal, in any layout.
fn mentions(text: &str, (ballot, value): &Proposal) -> bool {
    let all = word_set(text);
    [&ballot.json, value].iter().all(|part| word_set(part.as_str()).is_subset(&all))
}

fn word_set(text: &str) -> BTreeSet<&str> {
    words(text).collect()
}
