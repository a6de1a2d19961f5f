//! Says why an election cannot have been held, so that a student can check it against the logs.

use system_api::{enumeration, number_word};

use super::caption::name;
use super::plan::{Log, votes_needed};
use super::search::Denial;

/// Which election it is, who would have denied it, and why they must have had their logs by then.
pub(super) fn explain(denial: &Denial, goal: &[Log], last_term: Option<u64>) -> String {
    let Denial { term, base, deniers, is_best_case } = denial;
    let start =
        if base.is_empty() { "an empty log".to_owned() } else { format!("the log {}", show(base)) };
    let (needed, servers) = (votes_needed(goal.len()), goal.len());
    let mut holders = Vec::new();
    for group in deniers.chunk_by(|one, other| one == other) {
        let noun = match (holders.is_empty(), group.len()) {
            (true, 1) => " server",
            (true, _) => " servers",
            (false, _) => "",
        };
        let (count, log) = (number_word(group.len()), &group[0]);
        holders.push(format!("{count}{noun} had {}{}", show(log), place(log, goal)));
    }
    let all = match deniers.len() {
        1 => "it".to_owned(),
        2 => "both".to_owned(),
        count => format!("all {}", number_word(count)),
    };
    let mut sentences = vec![
        format!(
            "The leader of term {term} began with {start}, and needed {needed} of {servers} votes."
        ),
        format!(
            "By then, {}{}, so {all} would have denied it.",
            if *is_best_case { "at best, " } else { "" },
            enumeration(&holders, "and")
        ),
    ];
    if *is_best_case {
        sentences.push(
            "Too few terms are left for other leaders to send those entries later.".to_owned(),
        );
    } else {
        sentences.extend(why_not_later(denial, goal, last_term));
    }
    sentences.join(" ")
}

/// Where the given logs have this one. Other servers may have had it at the time of the election.
fn place(log: &[u64], goal: &[Log]) -> String {
    let servers = (0..goal.len()).filter(|server| goal[*server].starts_with(log));
    let names: Vec<String> = servers.map(name).collect();
    format!(" (now on {})", enumeration(&names, "and"))
}

/// One server has to keep each branch of the logs. Any further copy needs a reason.
fn why_not_later(denial: &Denial, goal: &[Log], last_term: Option<u64>) -> Vec<String> {
    let mut sentences = Vec::new();
    let mut final_logs = Vec::new();
    for group in denial.deniers.chunk_by(|one, other| one == other) {
        let log = &group[0];
        let is_branch = !denial.deniers.iter().any(|other| other != log && other.starts_with(log));
        if is_branch && group.len() == 1 {
            continue;
        }
        // The first later term that continues this log.
        let next_terms = goal.iter().filter_map(|other| other.strip_prefix(&log[..])?.first());
        match next_terms.filter(|next| denial.term < **next).min() {
            Some(next) => sentences.push(format!(
                "The leader of term {next} began with {}, and no leader in between can have sent it that.",
                show(log)
            )),
            None => final_logs.push(show(log)),
        }
    }
    if !final_logs.is_empty() {
        let is_given = |term| goal.iter().any(|log| log.contains(&term));
        let cause = match last_term {
            None => "no server with it could win again".to_owned(),
            Some(last) if (denial.term..=last).all(is_given) => "no later leader had it".to_owned(),
            Some(last) => format!("no server with it could win again by term {last}"),
        };
        sentences.push(format!(
            "Nobody can have got {} later: {cause}.",
            enumeration(&final_logs, "or")
        ));
    }
    sentences
}

fn show(log: &[u64]) -> String {
    let terms: Vec<String> = log.iter().map(ToString::to_string).collect();
    format!("[{}]", terms.join(" "))
}
