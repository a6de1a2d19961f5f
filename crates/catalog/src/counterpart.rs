//! The same run in another system: the same network, clients and faults, as far as its words fit.

use lab::{OpenError, Plan, PlanState, SettingForm, Simulation, Stop, SystemEntry, Travel, Window};
use sim::saved::check::Place;
use sim::saved::{Action, SavedRun, Setting, Trigger};

/// The same run in another system.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counterpart {
    /// The run.
    pub run: SavedRun,
    /// The faults and commands that this system does not know, or cannot carry out then.
    pub left_out: Vec<String>,
}

/// A script is played this far, to learn when its actions happen.
const SCRIPT_US_MAX: u64 = 60_000_000;
const STEPS_MAX: u32 = 200_000;
/// The settings that are the same thing under two names, and the least value of the second one.
const ALIKE: (&str, &str, u64) = ("servers", "replicas", 4);

/// Translates a run. Each planned action happens at the time at which it happens in the original, and
/// without its caption, which tells the original's story.
pub fn counterpart(saved: &SavedRun, system: &SystemEntry) -> Result<Counterpart, OpenError> {
    let old = crate::find(&saved.lab).expect("an open run has a system");
    let mut original = (old.open)(saved)?;
    let mut run = (system.first)();
    run.title.clone_from(&saved.title);
    (run.network, run.fsync, run.seed) = (saved.network, saved.fsync, saved.seed);
    (run.clock, run.until_us) = (saved.clock, saved.until_us);
    run.interventions.clone_from(&saved.interventions);
    let known = (system.open)(&SavedRun::new(system.name))?.settings();
    run.config = common_settings(&original.settings(), &known);
    run.script = timed(original.as_mut(), saved);
    let mut other = without_the_unknown(run, system)?;
    let plan = played((system.open)(&other.run)?.as_mut(), &other.run);
    for (at, action) in plan.into_iter().enumerate().rev() {
        if matches!(action.state, PlanState::Refused(_)) {
            other.run.script.remove(at);
            other.left_out.push(action.words);
        }
    }
    Ok(other)
}

/// The values of all settings that both systems have, and that say no more than the number of nodes
/// and what clients do.
fn common_settings(old: &[SettingForm], known: &[SettingForm]) -> Vec<Setting> {
    let (servers, replicas, least) = ALIKE;
    let value = |form: &SettingForm| {
        let other = match form.key.as_str() {
            "servers" => replicas,
            "replicas" => servers,
            "clients" | "think" | "timeout" => "",
            _ => return None,
        };
        let same = old.iter().find(|it| it.key == form.key || it.key == other)?;
        let count = same.value.parse::<u64>().ok().filter(|_| form.key == replicas);
        Some(count.map_or_else(|| same.value.clone(), |count| count.max(least).to_string()))
    };
    let setting = |form: &SettingForm| Some(Setting { key: form.key.clone(), value: value(form)? });
    known.iter().filter_map(setting).collect()
}

/// The planned actions at the times at which they happen in this run.
fn timed(original: &mut dyn Simulation, saved: &SavedRun) -> Vec<Action> {
    let action = |plan: Plan| match plan.state {
        PlanState::Done(us) if !plan.words.is_empty() => {
            Some(Action::new(Trigger::At(us), &plan.words, ""))
        }
        PlanState::Done(_) | PlanState::Ahead | PlanState::Waits(_) | PlanState::Refused(_) => None,
    };
    played(original, saved).into_iter().filter_map(action).collect()
}

/// The planned actions at the end of this run.
fn played(run: &mut dyn Simulation, saved: &SavedRun) -> Vec<Plan> {
    if saved.script.is_empty() {
        return Vec::new();
    }
    let until_us = if saved.until_us == 0 { SCRIPT_US_MAX } else { saved.until_us };
    // A violation stops a run once.
    while run.travel(Travel::To(until_us), STEPS_MAX).stop == Stop::Violation {}
    run.frame(Window::default()).plan
}

/// A client's command without the server that it goes to, if it names one: `c1 put x 1 to leader`.
/// Not every system lets a person choose that.
pub fn to_anybody(words: &str) -> Option<String> {
    let (command, _) = words.split_once(" to ")?;
    let number = command.split(' ').next()?.strip_prefix('c')?;
    number.parse::<u8>().ok()?;
    Some(command.to_owned())
}

/// Leaves out what the system refuses, one thing after the other, until the run opens.
fn without_the_unknown(mut run: SavedRun, system: &SystemEntry) -> Result<Counterpart, OpenError> {
    let mut left_out = Vec::new();
    loop {
        let Err(error) = (system.open)(&run) else { return Ok(Counterpart { run, left_out }) };
        match error.place {
            Some(Place::SettingKey(at) | Place::SettingValue(at)) => drop(run.config.remove(at)),
            Some(Place::Action(at)) => match to_anybody(&run.script[at].words) {
                Some(words) => run.script[at].words = words,
                None => left_out.push(run.script.remove(at).words),
            },
            Some(Place::Intervention(at)) => match to_anybody(&run.interventions[at].words) {
                Some(words) => run.interventions[at].words = words,
                None => left_out.push(run.interventions.remove(at).words),
            },
            _ => return Err(error),
        }
    }
}
