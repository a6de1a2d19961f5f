//! Plays a schedule: a scripted run with goals that it must reach, and states that it must not.

mod attempts;
mod wait;

use protocol::Micros;
use run_format::{SavedRun, Trigger};
use serde::{Deserialize, Serialize};
use sim::World;
use system_api::Cluster;
use verify::{ActionState, Advance, SystemUnderTest};

use self::wait::Wait;
use crate::player::{Counterexample, Player, Verdict};
use crate::{Failure, Trial};

/// The time of an action whose predecessor has not happened yet.
const UNSCHEDULED: Trigger = Trigger::At(World::<Cluster>::TIME_MAX.0);
/// How long the run of a failure goes on after it, if the schedule has no fixed end.
const AFTERMATH_US: u64 = 300_000;

/// What a schedule adds to the script of its run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Schedule {
    /// One for each action of the script.
    pub(crate) actions: Vec<ActionRule>,
    pub(crate) never: Vec<Forbidden>,
    /// Whether correct code may avoid its situation. Otherwise code that leaves it fails.
    pub(crate) is_optional: bool,
    /// The longest wait for an action. With it, the run ends at its last action.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) patience_us: Option<u64>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ActionRule {
    /// The time after the previous action, which replaces the action's trigger.
    pub(crate) after_us: Option<u64>,
    /// If the action is a goal, the explanation for missing it.
    pub(crate) otherwise: Option<String>,
    /// The condition as it was written. The script has it in lower case.
    pub(crate) condition: String,
    /// The command as it was written.
    pub(crate) command: String,
    /// The command to repeat until the condition holds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) repeat: Option<String>,
    /// The longest wait for the condition. Then a goal is missed, and another action happens anyway.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) within_us: Option<u64>,
}

/// A condition that must not hold after any step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Forbidden {
    pub(crate) condition: String,
    pub(crate) explanation: String,
}

impl Schedule {
    /// The conditions of its goals and of its forbidden states.
    pub(crate) fn conditions(&self) -> Vec<&str> {
        let goals =
            self.actions.iter().filter(|it| it.otherwise.is_some()).map(|it| &*it.condition);
        goals
            .chain(self.never.iter().map(|it| &*it.condition))
            .filter(|it| !it.is_empty())
            .collect()
    }

    /// Plays the run to its end, or to its first failure.
    pub(crate) fn play(&self, mut saved: SavedRun) -> Trial {
        for (action, rule) in saved.script.iter_mut().zip(&self.actions) {
            if rule.after_us.is_some() {
                action.trigger = UNSCHEDULED;
            }
        }
        let mut player = Player::reopen(saved);
        let mut wait = Wait::default();
        let mut verdict = match self.first_failure(&mut player, &mut wait) {
            Some(failure) => Verdict::Failed(replayable(failure)),
            None => self.verdict_at_end(&player, &wait),
        };
        if let Verdict::Failed(found) | Verdict::Unfinished(found) = &mut verdict
            && self.patience_us.is_some()
        {
            found.failure.run.until_us = found.failure.at_us + AFTERMATH_US;
        }
        player.trial(verdict)
    }

    fn first_failure(&self, player: &mut Player, wait: &mut Wait) -> Option<Failure> {
        let parse = |it: &Forbidden| {
            let condition = Cluster::condition(player.world().config(), &it.condition);
            condition.expect("the reader has parsed the condition")
        };
        let conditions: Vec<_> = self.never.iter().map(parse).collect();
        self.schedule_due(player);
        while let Some(advance) = wait.advance(self, player) {
            let holds = |it| Cluster::holds(it, player.world(), &player.events);
            if matches!(advance, Advance::Step(_))
                && !player.has_failed()
                && let Some(index) = conditions.iter().position(holds)
            {
                let Forbidden { condition, explanation } = &self.never[index];
                return Some(condition_failure(player, condition, explanation));
            }
            if let Some(explanation) = self.refused_goal(player).filter(|_| !player.has_failed()) {
                return Some(stall(player.captioned_failure(explanation)));
            }
            self.schedule_due(player);
        }
        player.failure()
    }

    /// The explanation of a goal that the run has got to, and that can no longer happen.
    fn refused_goal(&self, player: &Player) -> Option<&str> {
        let mut over =
            player.run.actions().iter().zip(&self.actions).take_while(|it| !it.0.is_open());
        over.find_map(|(state, rule)| {
            rule.otherwise.as_deref().filter(|_| matches!(state, ActionState::Refused(_)))
        })
    }

    /// Gives a time to each action whose predecessor is over. That time is in the future, so the
    /// run is the same as if the script had had it from the start.
    fn schedule_due(&self, player: &mut Player) {
        for (index, rule) in self.actions.iter().enumerate() {
            let Some(after_us) = rule.after_us else { continue };
            let from = match index.checked_sub(1).map(|previous| &player.run.actions()[previous]) {
                Some(ActionState::Done(at)) => *at,
                Some(state) if state.is_open() => continue,
                Some(_) | None => player.world().now(),
            };
            if player.saved.script[index].trigger == UNSCHEDULED {
                player.saved.script[index].trigger = Trigger::At(from.0 + after_us);
                player.script.schedule(index, Micros(from.0 + after_us));
            }
        }
    }

    /// Judges the actions that have not happened. A goal counts only if the run got as far as it.
    fn verdict_at_end(&self, player: &Player, wait: &Wait) -> Verdict {
        let mut first_reason = None;
        for (index, rule) in self.actions.iter().enumerate() {
            let Some(reason) = missed(player, index, rule, wait) else { continue };
            if let Some(explanation) = &rule.otherwise {
                let failure = condition_failure(player, &rule.condition, explanation);
                return Verdict::Failed(replayable(stall(failure)));
            }
            first_reason.get_or_insert(reason);
            if player.run.actions()[index].is_open() {
                break;
            }
        }
        match first_reason {
            None => Verdict::Passed,
            Some((reason, _)) if self.is_optional => {
                Verdict::Skipped(format!("This code avoids the situation: the check {reason}."))
            }
            Some((reason, advice)) => {
                let explanation = format!("The check cannot finish: it {reason}. {advice}");
                Verdict::Unfinished(replayable(stall(
                    player.captioned_failure(explanation.trim_end()),
                )))
            }
        }
    }
}

/// The failure of a run that has missed a goal, or reached a forbidden state.
fn condition_failure(player: &Player, condition: &str, explanation: &str) -> Failure {
    Failure { condition: Some(condition.to_owned()), ..player.captioned_failure(explanation) }
}

fn stall(failure: Failure) -> Failure {
    Failure { is_stall: true, ..failure }
}

/// Why an action has not happened, unless it has: what the check does, and advice that may be empty.
fn missed(
    player: &Player,
    index: usize,
    rule: &ActionRule,
    wait: &Wait,
) -> Option<(String, &'static str)> {
    let ActionRule { condition, command, .. } = rule;
    let action = &player.saved.script[index];
    match (&player.run.actions()[index], &action.trigger) {
        (ActionState::Done(_), _) => {
            let is_ignored = player.run.ignored().iter().any(|it| it.action == Some(index));
            is_ignored.then(|| (format!("does “{command}”, which has no effect"), ""))
        }
        (ActionState::Waiting(reason) | ActionState::Refused(reason), _) => {
            let reason = as_clause(reason);
            Some(if action.command().starts_with("timeout ") {
                let advice = "Your code must set a timer of exactly that name with node.setTimer.";
                (format!("forces a timer to expire (“{command}”), but cannot: {reason}"), advice)
            } else {
                (format!("has to do “{command}”, but cannot: {reason}"), "")
            })
        }
        (ActionState::Pending, Trigger::When(_)) if let Some(repeat) = &rule.repeat => {
            let attempts = format!("repeats “{repeat}” until “{condition}”");
            Some(match wait.refusal() {
                Some(reason) => (format!("{attempts}, but cannot: {}", as_clause(reason)), ""),
                None => (format!("{attempts}, which never happens"), ""),
            })
        }
        (ActionState::Pending | ActionState::Suspended, Trigger::When(_)) => Some((
            format!("waits for “{condition}”, which never happens"),
            "Your code must get there, and report() must show its state.",
        )),
        (ActionState::Pending | ActionState::Suspended, Trigger::At(_)) => Some((
            format!("runs out of time before its action {}", index + 1),
            "Your code may take too long over the earlier ones.",
        )),
    }
}

/// A sentence without its capital and its full stop.
fn as_clause(sentence: &str) -> String {
    let mut chars = sentence.trim_end_matches('.').chars();
    chars.next().map(|first| first.to_ascii_lowercase()).into_iter().chain(chars).collect()
}

/// A schedule is not shrunk, because its captions explain it.
fn replayable(mut failure: Failure) -> Box<Counterexample> {
    // The replay cannot give these actions a time, so they go, and with them whatever waits for
    // them. The actions that have a time stay, and so does the caption of the failure.
    let mut is_blocked = false;
    let mut is_kept = true;
    failure.run.script.retain(|action| {
        is_blocked |= action.trigger == UNSCHEDULED;
        is_kept = match &action.trigger {
            Trigger::At(_) => action.trigger != UNSCHEDULED,
            Trigger::When(condition) if condition == Trigger::IMMEDIATELY => is_kept,
            Trigger::When(_) => !is_blocked,
        };
        is_kept
    });
    Box::new(Counterexample::of(failure))
}
