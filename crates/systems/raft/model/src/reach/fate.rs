//! The fate of each given entry: whether all later leaders have it, some, or none.
//!
//! An entry is written as the log that ends with it, which Log Matching allows.

mod search;
#[cfg(test)]
mod tests;

use run_format::SavedRun;
use scene::Order;
use system_api::{Config, EntryFuture, Fate, FateSearch, GivenEntry, Roster, Stage, Verdict};

use self::search::{STATES_MAX, Search, Winner};
use super::plan::{Log, votes_needed};
use super::scenario::{logs_of, node, write_terms};
use crate::given::{self, GIVEN};
use crate::system::RaftKv;

pub(crate) const FATE_SEARCH: FateSearch =
    FateSearch { entries: |config| entries(config, STATES_MAX), scenario };

fn given_logs(config: &Config) -> Vec<Log> {
    given::logs(&config.settings).expect("the logs were checked when the run was opened")
}

fn entries(config: &Config, states_max: usize) -> Vec<GivenEntry> {
    let logs = given_logs(config);
    let search = Search::run(&logs, states_max);
    let roster = &config.roster;
    let votes = format!("{} of {} votes", votes_needed(logs.len()), logs.len());
    let mut entries = Vec::new();
    for &entry in &search.prefixes[1..] {
        let keeper = search.winner(&|log| log.starts_with(entry));
        let overwriter = search.winner(&|log| !log.starts_with(entry));
        let (fate, why) = match (keeper, overwriter) {
            (Some(keeper), Some(overwriter)) => {
                let with = chance(&search, keeper, "commit", roster);
                let without = chance(&search, overwriter, "overwrite", roster);
                (Fate::AtRisk, format!("is at risk: {without}. Or {with}"))
            }
            _ if !search.is_complete => {
                let limit = format!("the search has reached its limit of {states_max} states");
                (Fate::Unknown, format!("has an unknown fate: {limit}"))
            }
            (Some(_), None) if logs.iter().all(|log| log.starts_with(entry)) => {
                (Fate::Safe, "is safe: every server has it".to_owned())
            }
            (Some(_), None) => {
                let holders = holders(entry, &logs, roster);
                let others = format!("no server without it can ever get {votes}");
                (Fate::Safe, format!("is safe: {holders} it, and {others}"))
            }
            (None, _) => {
                let holders = holders(entry, &logs, roster);
                let others = format!("no server with it can ever get {votes}");
                (Fate::Lost, format!("is lost: only {holders} it, and {others}"))
            }
        };
        let (index, term) = (entry.len() as u64, entry[entry.len() - 1]);
        let reason = format!("Entry {index} of term {term} {why}.");
        entries.push(GivenEntry { index, term, fate, reason });
    }
    entries.order_by_key(|entry| entry.index);
    entries
}

/// “s1 and s2 have”
fn holders(entry: &[u64], logs: &[Log], roster: &Roster) -> String {
    let servers = (0..logs.len()).filter(|server| logs[*server].starts_with(entry));
    let verb = if servers.clone().count() == 1 { "has" } else { "have" };
    format!("{} {verb}", roster.names(servers.map(node)))
}

/// “s3 can win and overwrite it, once s5 has led and replaced entries of s1 and s2”
fn chance(search: &Search<'_>, winner: Winner, verb: &str, roster: &Roster) -> String {
    let chance = format!("{} can win and {verb} it", roster.names([node(winner.server)]));
    let mut earlier = search.plan(winner, 0).0;
    let servers = 0..earlier.pop().map_or(0, |own| own.sent.len());
    let leaders = match &earlier[..] {
        [] => return chance,
        [round] => format!("{} has", roster.names([node(round.leader)])),
        [_, _, ..] => "other servers have".to_owned(),
    };
    let followers = servers.filter(|server| earlier.iter().any(|round| 0 < round.sent[*server]));
    let followers = roster.names(followers.map(node));
    format!("{chance}, once {leaders} led and replaced entries of {followers}")
}

fn scenario(config: &Config, entry: &GivenEntry, future: EntryFuture) -> Option<SavedRun> {
    let logs = given_logs(config);
    let search = Search::run(&logs, STATES_MAX);
    let position = usize::try_from(entry.index).ok()?.checked_sub(1)?;
    let is_kept = future == EntryFuture::Committed;
    let winner = search.winner(&|log| (log.get(position) == Some(&entry.term)) == is_kept)?;
    let highest = logs.iter().flatten().copied().max().unwrap_or(0);
    let term = config.settings.optional_number("term").unwrap_or(highest);

    let subject = format!("entry {} of term {}", entry.index, entry.term);
    let (title, last) = match future {
        EntryFuture::Overwritten => {
            (format!("How {subject} is overwritten"), format!("No log has {subject} any more."))
        }
        EntryFuture::Committed => (
            format!("How {subject} is committed"),
            format!("The leader has committed an entry of its own term, and with it {subject}."),
        ),
    };
    let term_text = term.to_string();
    let settings = [(GIVEN.key(), config.settings.text(GIVEN.key())), ("term", &term_text)];
    let mut stage = Stage::new(&RaftKv, &title, &settings, Vec::new());
    stage.stop(&format!("These are the given logs, and nobody leads. Watch {subject}."));
    let goal = write_terms(&mut stage, &search.plan(winner, term), term, logs);
    match stage.finish(String::new(), &last, &|world| logs_of(world, goal.len()) == goal) {
        Verdict::Possible { scenario, .. } => Some(*scenario),
        Verdict::Impossible(_) | Verdict::Unknown(_) => None,
    }
}
