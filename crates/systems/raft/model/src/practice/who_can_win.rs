//! Which servers can win the next election (Raft §5.4.1).

use run_format::SavedRun;
use run_format::deck::Slide;
use run_format::deck::question::{Choice, Question, Replay};
use system_api::practice::{Mistakes, Wish, node_choice};
use system_api::{Candidacy, Roster, SystemRef};
use verify::Rng;

use super::{LONGEST_LOG_WINS, ONLY_LAST_TERM, candidacies, draw_logs, given_logs, log_figure};
use crate::reach::{Log, name, node, rank, votes_needed};

pub(super) const ID: &str = "who-can-win";

pub(super) fn draw(system: SystemRef, rng: &mut Rng, wish: Wish) -> Option<Slide> {
    let slide = ask(system, &draw_logs(rng, wish))?;
    let question = slide.question()?;
    let has_loser = question.choices.iter().any(|choice| !choice.is_right);
    (has_loser && wish.is_met_by(&question.mistakes)).then_some(slide)
}

pub(super) fn of_given(system: SystemRef, run: &SavedRun) -> Vec<Slide> {
    given_logs(run).and_then(|logs| ask(system, &logs)).into_iter().collect()
}

fn ask(system: SystemRef, logs: &[Log]) -> Option<Slide> {
    let start = super::start(system, logs, &[])?;
    let roster = &start.world().config().roster;
    let candidacies = candidacies(&start);
    let mut figure = log_figure(logs);
    "Votes that it can get".clone_into(&mut figure.result_column);
    for (row, candidacy) in figure.rows.iter_mut().zip(&candidacies) {
        row.result = match candidacy.voters.count() {
            1 => "only its own".to_owned(),
            count if count == logs.len() as u64 => "all".to_owned(),
            _ => roster.ids(candidacy.voters).join(", "),
        };
    }
    let choices: Vec<Choice> =
        candidacies.iter().map(|candidacy| choice(candidacy, logs, roster)).collect();

    let mut mistakes = Mistakes::new(&choices);
    mistakes.add(&winners_by(logs, |log| log.len() as u64), "longer-log-only", LONGEST_LOG_WINS);
    mistakes.add(&winners_by(logs, |log| rank(log).0), "", ONLY_LAST_TERM);

    let needed = votes_needed(logs.len());
    // The winner with the fewest votes is the least obvious one.
    let winners = candidacies.iter().filter(|candidacy| candidacy.can_win);
    let closest = winners.min_by_key(|candidacy| candidacy.voters.count())?;
    let question = Question {
        kind: ID.to_owned(),
        reason: format!(
            "A server wins if its log is at least as up to date as {needed} of the {} logs, its own included. The last terms are compared first, and then the lengths.",
            logs.len()
        ),
        replay: choices[usize::from(closest.server.0)].replay.clone(),
        figure,
        choices,
        is_multiple: true,
        mistakes: mistakes.finish(),
        position: Some(start.position()),
    };
    Some(question.into_slide(
        "Which servers could win the next election?",
        "This is a whole Raft cluster. All are running, nobody leads, and nobody has voted in the next term. Each entry shows its term.",
    ))
}

/// The winners, if voters compared logs by this alone.
fn winners_by(logs: &[Log], key: fn(&[u64]) -> u64) -> Vec<String> {
    let votes = |own: &Log| logs.iter().filter(|log| key(log) <= key(own)).count();
    (0..logs.len())
        .filter(|server| votes(&logs[*server]) >= votes_needed(logs.len()))
        .map(name)
        .collect()
}

fn choice(candidacy: &Candidacy, logs: &[Log], roster: &Roster) -> Choice {
    let candidate = roster.name(candidacy.server);
    let own = &logs[usize::from(candidacy.server.0)];
    let servers = |is_meant: &dyn Fn(&Log) -> bool| -> Vec<_> {
        (0..logs.len()).filter(|server| is_meant(&logs[*server])).map(node).collect()
    };
    let votes = candidacy.voters.count();
    let reason = if candidacy.can_win {
        let win = format!("{candidate} can get {votes} of {} votes.", logs.len());
        let longer = servers(&|log| log.len() > own.len() && rank(log) < rank(own));
        if !longer.is_empty() {
            let longer = roster.names(longer);
            format!("{win} Its log is shorter than that of {longer}, but its last term is higher.")
        } else if votes == logs.len() as u64 {
            format!("{win} No log is more up to date than its own.")
        } else {
            format!("{win} It needs only a majority, and not the most up-to-date log of all.")
        }
    } else {
        let newer = servers(&|log| rank(log).0 > rank(own).0);
        let longer = servers(&|log| rank(log).0 == rank(own).0 && log.len() > own.len());
        let groups =
            [(newer, "a higher last term"), (longer, "the same last term and a longer log")];
        let mut refusals = Vec::new();
        for (servers, advantage) in groups {
            let verb = match servers.len() {
                0 => continue,
                1 => "has",
                _ => "have",
            };
            refusals.push(format!("{} {verb} {advantage}", roster.names(servers)));
        }
        let needed = votes_needed(logs.len());
        format!(
            "{candidate} gets {votes} of the {needed} votes that it needs. {}.",
            refusals.join("; ")
        )
    };
    let outcome = if candidacy.can_win { "win" } else { "lose" };
    let replay = Replay {
        label: format!("Watch {candidate} {outcome}"),
        moves: vec![format!("timeout {candidate} heard by all")],
    };
    Choice { reason, replay: Some(replay), ..node_choice(&candidate, candidacy.can_win) }
}
