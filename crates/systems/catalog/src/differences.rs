//! What differs between two compared runs, apart from their systems.

use run_format::check::clean_text;
use run_format::{Program, SavedRun, Trigger};
use view_model::{SettingForm, format_duration};

use crate::settings::{defaults, is_equivalent};
use crate::{open_valid, without_target};

/// The key of the timer preset. The settings that it supplies are compared instead.
const PRESET: &str = "timers";
const ABSENT: &str = "–";
/// A line of code is cut after this many characters.
const CODE_MAX: usize = 60;

/// A label, and its value in each of the two runs.
type Difference = (String, [String; 2]);

/// The differences between two valid runs: their code, shared settings with different values,
/// non-default settings that only one system has, and faults and commands that only one run has.
pub fn differences(runs: [&SavedRun; 2]) -> Vec<Difference> {
    let forms = runs.map(|run| open_valid(run).setup().settings());
    let actions = runs.map(actions);
    let programs = runs[0].program.as_ref().zip(runs[1].program.as_ref());
    let mut rows =
        Vec::from_iter(programs.and_then(|(one, other)| first_different_line([one, other])));
    for one in forms[0].iter().filter(|form| form.key != PRESET) {
        let other = forms[1].iter().find(|other| is_equivalent(one, other));
        if let Some(other) = other.filter(|other| other.effective != one.effective) {
            rows.push((one.label.clone(), [one, other].map(|form| form.effective.clone())));
        }
    }
    for (side, other) in [(0, 1), (1, 0)] {
        let exclusive = exclusive_settings(runs[side], &forms[side], &forms[other]);
        let unmatched = exclusive_actions(&actions[side], &actions[other]);
        for (label, value) in exclusive.into_iter().chain(unmatched) {
            let mut values = [ABSENT; 2].map(str::to_owned);
            values[side] = value;
            rows.push((label, values));
        }
    }
    rows
}

/// The first line in which two programs differ. Their main files are compared whatever their names.
fn first_different_line(programs: [&Program; 2]) -> Option<Difference> {
    let main = programs.map(|it| it.files.first());
    let others = programs.into_iter().flat_map(|it| it.files.iter().skip(1));
    let others = others
        .map(|file| programs.map(|it| it.files.iter().skip(1).find(|it| it.name == file.name)));
    std::iter::once(main).chain(others).find_map(|files| {
        let name = &files[0].or(files[1])?.name;
        let mut lines = files.map(|file| file.map_or("", |it| &it.text).lines());
        let pairs = std::iter::repeat_with(|| lines.each_mut().map(Iterator::next));
        let mut pairs = pairs.take_while(|pair| *pair != [None, None]).zip(1_usize..);
        let (pair, number) = pairs.find(|([one, other], _)| one != other)?;
        let shown = |line: Option<&str>| {
            clean_text(line.unwrap_or(ABSENT)).chars().take(CODE_MAX).collect()
        };
        Some((format!("Code, from {name}:{number} on"), pair.map(shown)))
    })
}

/// The changed settings of a run that the other system lacks, as label and value.
fn exclusive_settings(
    run: &SavedRun,
    forms: &[SettingForm],
    others: &[SettingForm],
) -> Vec<(String, String)> {
    let defaults = defaults(crate::find(&run.system).expect("an open run has a system"));
    let changed = forms.iter().zip(&defaults).filter(|(form, default)| form.value != default.value);
    let exclusive = changed.map(|(form, _)| form).filter(|form| {
        form.key != PRESET && !others.iter().any(|other| is_equivalent(form, other))
    });
    exclusive.map(|form| (form.label.clone(), form.effective.clone())).collect()
}

/// A fault or command, and its time unless it waits for a condition.
type TimedCommand = (String, Option<u64>);

fn actions(run: &SavedRun) -> Vec<TimedCommand> {
    let scripted = run.script.iter().map(|action| match action.trigger {
        Trigger::At(us) => (action.command(), Some(us)),
        Trigger::When(_) => (action.command(), None),
    });
    let manual = run.interventions.iter().map(|done| (done.command.as_str(), Some(done.at_us)));
    let all = scripted.chain(manual).filter(|(command, _)| !command.is_empty());
    all.map(|(command, at_us)| (command.to_owned(), at_us)).collect()
}

/// The unmatched actions, as command and time. A conditional action matches at any time, and a
/// command with a target server matches the same command without one.
fn exclusive_actions(actions: &[TimedCommand], others: &[TimedCommand]) -> Vec<(String, String)> {
    let mut unmatched: Vec<&TimedCommand> = others.iter().collect();
    let is_shortened = |long: &str, short: &str| without_target(long).is_some_and(|it| it == short);
    let exclusive = actions.iter().filter(|(command, at_us)| {
        let index = unmatched.iter().position(|(other, other_us)| {
            (command == other || is_shortened(command, other) || is_shortened(other, command))
                && at_us.zip(*other_us).is_none_or(|(one, other)| one == other)
        });
        index.map(|index| unmatched.remove(index)).is_none()
    });
    let when = |at_us: Option<u64>| {
        at_us.map_or("planned".to_owned(), |us| format!("at {}", format_duration(us)))
    };
    exclusive.map(|(command, at_us)| (command.clone(), when(*at_us))).collect()
}
