//! The planner: whether given acceptances can occur.
//!
//! In one ballot, a quorum reports, which forces the value or leaves it free, and any acceptors
//! accept it. [`search`] finds such ballots, and [`scenario`] writes them as moves.

mod reason;
mod scenario;
mod search;
#[cfg(test)]
mod tests;

use paxos::{Ballot, Proposal};
use system_api::{Config, Verdict, enumeration, number_word};

use self::search::{Failure, NUMBER_MAX, Problem, Round, STATES_MAX};
use crate::given;
use crate::settings::PROPOSERS_MAX;
use crate::system::core_config;

/// The verdict on the acceptances of a run.
pub(crate) fn verdict(config: &Config) -> Verdict {
    let rules = core_config(config);
    let accepted = given::acceptances(config);
    let goal: Vec<Option<Proposal>> =
        rules.acceptors.iter().map(|acceptor| accepted.get(acceptor).copied()).collect();
    let quorum =
        usize::try_from(rules.promises_needed()).expect("there are at most seven acceptors");
    let problem = Problem { goal: &goal, quorum };
    let mut rounds = match problem.solve(Some(NUMBER_MAX)) {
        Ok(rounds) => rounds,
        Err(Failure::Impossible) => return Verdict::Impossible(reason::explain(problem, config)),
        Err(Failure::Limit) => return Verdict::beyond_limit(STATES_MAX),
    };
    let has_one_proposer = goal.iter().flatten().all(|held| held.ballot.proposer.0 == 0);
    let fewest = if has_one_proposer { 1 } else { 2 };
    // Each further proposer is one more row of the figure.
    if let Some(fewer) = (fewest..=PROPOSERS_MAX).find_map(|count| problem.solve(Some(count)).ok())
    {
        rounds = fewer;
    }
    // No ballot lies between two whole numbers, just as between those of a single proposer.
    if given::has_whole_ballots(config) {
        match problem.solve(Some(1)) {
            Ok(_) => {}
            Err(Failure::Impossible) => {
                return Verdict::Impossible(reason::needs_ballot_between(&rounds, config));
            }
            Err(Failure::Limit) => return Verdict::beyond_limit(STATES_MAX),
        }
    }
    let mut ballots = rounds.iter().map(|round| round.proposal.ballot);
    if let Some(ballot) = ballots.find(|ballot| PROPOSERS_MAX <= ballot.proposer.0) {
        // Only a complete search shows that the run's own proposers are too few.
        if problem.solve(Some(PROPOSERS_MAX)) == Err(Failure::Limit) {
            return Verdict::beyond_limit(STATES_MAX);
        }
        return Verdict::Unknown(format!(
            "They would need ballot {ballot}, but a run has at most {} proposers.",
            number_word(PROPOSERS_MAX.into())
        ));
    }
    scenario::play(&rounds, problem, config, summary(&rounds, &goal))
}

fn summary(rounds: &[Round], goal: &[Option<Proposal>]) -> String {
    let is_given = |ballot: &Ballot| goal.iter().flatten().any(|held| held.ballot == *ballot);
    let ballots = rounds.iter().map(|round| round.proposal.ballot);
    let unseen: Vec<String> =
        ballots.filter(|ballot| !is_given(ballot)).map(|ballot| ballot.to_string()).collect();
    match (&unseen[..], rounds.len()) {
        ([], 0) => "Every cluster begins like this.".to_owned(),
        ([], 1) => "It takes one ballot.".to_owned(),
        ([], count) => format!("It takes {} ballots.", number_word(count)),
        ([ballot], _) => format!("Only with a further ballot, such as {ballot}."),
        (ballots, _) => {
            format!("Only with further ballots, such as {}.", enumeration(ballots, "and"))
        }
    }
}
