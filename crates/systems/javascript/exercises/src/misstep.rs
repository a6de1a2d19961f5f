//! Finds the step of a failed run in which the state first went wrong, and the code behind it.
//!
//! An invariant fails when the damage shows, which can be long after the mistake. So the run is
//! replayed as a list of turns, and the first turn that breaks a rule of Raft or Paxos is the
//! misstep. If there is none, it is the turn that made the state or the reply which the invariant
//! objects to, or the one at which the run got stuck. A name that looks misspelt in the text of the
//! program is only a guess, and never hides what was observed.
//!
//! Invariant: the rules only explain a failure. They never decide a verdict, because a correct
//! design may use other names, or do without a rule.

mod acceptor;
mod code;
mod election;
mod fields;
mod paxos;
mod raft;
mod restart;
mod source;
mod stall;
mod turns;

use javascript_model::{COMPLETE_REPORT, Message, NO_ERRORS, liveness_names, printable};
use run_format::SavedRun;
use serde::{Deserialize, Serialize};

pub use self::code::{Block, Suspect};
use self::source::Source;
use self::turns::{Input, Turns};
use crate::FAILED_CHECK;
use crate::exercise::workload_of;
use crate::player::Player;

/// The most steps of a run that are searched.
const STEPS_MAX: u64 = 20_000;
/// The most characters of a message that are quoted.
const BODY_MAX: usize = 160;

/// The step in which the state of a server first went wrong.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Misstep {
    /// The number of steps up to and including it.
    pub step: u64,
    /// Its time.
    pub at_us: u64,
    /// The name of the server.
    pub server: String,
    /// What the server was handling: `Vote from s2`, `its timer “election”`.
    pub input: String,
    /// The start of the JSON of the message, if it was handling one.
    pub body: Option<String>,
    /// What the server did, in a sentence.
    pub mistake: String,
    /// A question about it, which leads to the bug.
    pub question: String,
    /// The code that did it. `None` if the text of the program does not tell.
    pub suspect: Option<Suspect>,
}

/// A turn that went wrong.
struct Finding {
    /// The index of the turn.
    turn: usize,
    mistake: String,
    question: &'static str,
    clue: Clue,
}

/// What tells the line of a mistake.
enum Clue {
    /// It changed this key of the report.
    Changed(&'static str),
    /// It changed this variable, which did not reach the disk.
    Unsaved(&'static str),
    /// It sent this message.
    Sent(Message),
    /// It chose the value of this message.
    Chose(Message),
    /// It set the timer that began the turn.
    SetTimer,
    /// The line with this index read this field.
    Read(usize, String),
    /// It should have changed this key of the report.
    NoChange(&'static str),
    /// It had enough replies, and should have gone on.
    NoNextStep,
    /// It should have done something with its input.
    NoEffect,
    /// The branch for its input should have answered.
    NoAnswer,
}

/// Tests the turn with an index. The finding may be about an earlier turn.
type Rule = fn(&Turns, usize) -> Option<Finding>;

impl Misstep {
    /// Replays a run that has failed after this many steps. `starter` is the code that the author
    /// was given, or empty. `None` if no step is to blame, and after an error or an incomplete
    /// report, which explain themselves.
    pub fn find(run: &SavedRun, steps: u64, starter: &str) -> Option<Self> {
        let mut player = Player::open(run.clone()).ok()?;
        let turns = Turns::record(&mut player, steps.min(STEPS_MAX));
        let invariant = player.run.unexpected().map(|it| it.invariant.name);
        if matches!(invariant, Some(NO_ERRORS | COMPLETE_REPORT)) {
            return None;
        }
        let is_stall = match invariant {
            Some(name) => liveness_names(player.world().config()).contains(&name),
            None => run.source == FAILED_CHECK,
        };
        let source = Source::new(run.program.as_ref(), starter);
        let symptom = || {
            invariant
                .and_then(|invariant| violating(&turns, invariant))
                .or_else(|| is_stall.then(|| stall::find(&turns, &source, workload_of(run)))?)
                .or_else(|| election::splits_every_vote(&turns))
                .or_else(|| election::keeps_old_leader(&turns).filter(|_| invariant.is_none()))
        };
        let mut finding = broken_rule(&turns).or_else(|| with_guess(symptom(), &turns, &source))?;
        if is_stall && let Some(consequence) = stall::consequence(&turns, &source, &finding) {
            finding.mistake = format!("{} {consequence}", finding.mistake);
        }
        let Finding { turn, mistake, question, clue } = finding;
        let turn = &turns.all[turn];
        let (input, body) = match &turn.input {
            Input::Start => ("its start".to_owned(), None),
            Input::Timer(name) => (format!("its timer “{name}”"), None),
            Input::Message { from, message, .. } => (
                format!("{} from {}", message.kind(), turns.name(*from)),
                Some(printable(message.body(), BODY_MAX)),
            ),
        };
        Some(Self {
            step: turn.step,
            at_us: turn.at_us,
            server: turns.name(turn.server).to_owned(),
            input,
            body,
            mistake,
            question: question.to_owned(),
            suspect: code::suspect(&source, &turn.input, &clue),
        })
    }
}

/// The earliest turn that breaks a rule.
fn broken_rule(turns: &Turns) -> Option<Finding> {
    let rules =
        [restart::RULES, election::RULES, raft::RULES, paxos::RULES, acceptor::RULES].concat();
    (0..turns.all.len()).find_map(|at| rules.iter().find_map(|rule| rule(turns, at)))
}

/// Adds a misspelt name to the turn in which a failure shows. It takes the place of that turn only
/// if it is in the very message which had no effect there.
fn with_guess(symptom: Option<Finding>, turns: &Turns, source: &Source) -> Option<Finding> {
    let guess = fields::mismatch(turns, source).or_else(|| fields::misspelt_timer(turns, source));
    let (symptom, guess) = match (symptom, guess) {
        (Some(symptom), Some(guess)) => (symptom, guess),
        (symptom, guess) => return symptom.or(guess),
    };
    let subject = if let Clue::Sent(message) = &guess.clue {
        message.kind()
    } else {
        turns.all[guess.turn].input.subject()
    };
    let turn = &turns.all[symptom.turn];
    if turn.input.subject() == subject && turn.sent.iter().all(turns::is_refusal) {
        return Some(guess);
    }
    Some(Finding { mistake: format!("{} Also, {}", symptom.mistake, guess.mistake), ..symptom })
}

/// The turn whose result violates an invariant. An invariant of progress has none.
fn violating(turns: &Turns, invariant: &str) -> Option<Finding> {
    if invariant == "Validity"
        && let Some(finding) = paxos::invents_value(turns)
    {
        return Some(finding);
    }
    let key = match invariant {
        "Election Safety" | "Leader Completeness" => "role",
        "Majority Commit" | "State Machine Safety" => "commitIndex",
        "Log Matching" | "Committed Entries Stay" => "log",
        "Agreement" | "Validity" => "decided",
        "Linearizability" | "Unique Ids" | "Echo" | "Valid Replies" | "No Invented Values" => {
            return wrong_reply(turns);
        }
        _ => return None,
    };
    let finding = wrong_reply(turns).or_else(|| {
        let index = turns.all.len().checked_sub(1)?;
        let turn = &turns.all[index];
        let mistake = format!("{} {}.", turns.name(turn.server), turn.change_of(key)?);
        let question =
            "Which message or stored value made the server do this, and was that still true?";
        Some(Finding { turn: index, mistake, question, clue: Clue::Changed(key) })
    })?;
    // The server that decides is seldom at fault, so say why nothing better was found.
    let is_paxos = turns.all.iter().any(|turn| turn.after.get("promised").is_some());
    if invariant == "Agreement" && is_paxos && !paxos::is_readable(turns) {
        return Some(Finding { question: paxos::UNREADABLE, ..finding });
    }
    Some(finding)
}

/// The turn that sent the reply with which the run ends.
fn wrong_reply(turns: &Turns) -> Option<Finding> {
    let (turn, reply) = turns.final_reply.clone()?;
    let server = turns.name(turns.all[turn].server);
    let mistake = format!("{server} sent the reply {}.", reply.json());
    let question =
        "What had the server made sure of since the request arrived, when it sent this reply?";
    Some(Finding { turn, mistake, question, clue: Clue::Sent(reply) })
}
