//! Reads the checks of a step: its schedules and its groups of random runs.

use run_format::check::{ACTION_MAX, TEXT_MAX};
use run_format::file::Fields;
use run_format::{Action, FileError, SavedRun, Trigger, normalize};
use system_api::{Cluster, condition_warning};
use toml::Spanned;
use toml::de::{DeTable, DeValue};
use verify::SystemUnderTest;

use super::text::{HINT_MAX, at_most, read_line, read_title};
use super::{LABEL_MAX, runs};
use crate::exercise::{DEFAULT_DURATION_US, DEFAULT_SEEDS, DEFAULT_UNTIL_US, default_checks};
use crate::player::Player;
use crate::schedule::{ActionRule, Forbidden};
use crate::{Check, CheckKind, FaultClass, SEEDS_MAX, Schedule};

const SCHEDULES_MAX: usize = 20;
const GROUPS_MAX: usize = 10;
const NEVER_MAX: usize = 10;
const DURATION_US_MAX: u64 = 60_000_000;

pub(super) fn read(step: &Fields<'_>, base: &SavedRun) -> Result<Vec<Check>, FileError> {
    let mut checks = Vec::new();
    for schedule in at_most(step, "schedule", SCHEDULES_MAX)? {
        checks.push(read_schedule(&schedule, base.clone())?);
    }
    for group in at_most(step, "random", GROUPS_MAX)? {
        checks.push(read_group(&group, base.clone())?);
    }
    Ok(if checks.is_empty() { default_checks(base) } else { checks })
}

/// Adds `when = "immediately"` to each action that has only `after`, because the reader of
/// scenarios requires a trigger.
pub(super) fn complete_delayed_actions(table: &mut DeTable<'_>) {
    let find = |name: &str| table.keys().find(|key| key.get_ref().eq_ignore_ascii_case(name));
    if let (Some(after), None, None) = (find("after"), find("when"), find("at")) {
        let span = after.span();
        let value = Spanned::new(span.clone(), DeValue::String(Trigger::IMMEDIATELY.into()));
        table.insert(Spanned::new(span, "when".into()), value);
    }
    for (_, value) in table.iter_mut() {
        let DeValue::Array(items) = value.get_mut() else { continue };
        for item in items.iter_mut() {
            if let DeValue::Table(nested) = item.get_mut() {
                complete_delayed_actions(nested);
            }
        }
    }
}

fn read_schedule(table: &Fields<'_>, base: SavedRun) -> Result<Check, FileError> {
    table.deny_unknown(&[
        "title", "about", "hint", "seed", "until", "config", "network", "fsync", "action", "never",
        "optional",
    ])?;
    let title = read_title(table, LABEL_MAX)?;
    let about = read_line(table, "about", TEXT_MAX)?;
    let base = SavedRun { title: title.clone(), about, until_us: DEFAULT_UNTIL_US, ..base };
    let player = Player::reopen(runs::read(table, base, &["after", "otherwise"])?);
    let actions = table.tables("action")?;
    let actions = actions.iter().zip(&player.saved.script);
    let never = at_most(table, "never", NEVER_MAX)?;
    let schedule = Schedule {
        is_optional: table.boolean("optional")?.unwrap_or(false),
        actions: actions.map(|(it, action)| read_rule(it, action)).collect::<Result<_, _>>()?,
        never: never.iter().map(|it| read_forbidden(it, &player)).collect::<Result<_, _>>()?,
    };
    Ok(Check {
        title,
        hint: read_line(table, "hint", HINT_MAX)?,
        run: player.saved,
        kind: CheckKind::Schedule(schedule),
        is_opt_in: false,
    })
}

fn read_rule(table: &Fields<'_>, action: &Action) -> Result<ActionRule, FileError> {
    let after_us = table.duration("after")?;
    if after_us.is_some_and(|us| !(1..=DURATION_US_MAX).contains(&us)) {
        return Err(table.wrong_type("after", "more than 0s and at most 60s"));
    }
    if after_us.is_some() && action.trigger != Trigger::When(Trigger::IMMEDIATELY.to_owned()) {
        return Err(table.error("after", "an action needs exactly one of `at`, `when` and `after`"));
    }
    let otherwise = read_line(table, "otherwise", TEXT_MAX)?;
    if table.has("otherwise") && otherwise.is_empty() {
        return Err(table.wrong_type("otherwise", "a sentence that says what did not happen"));
    }
    Ok(ActionRule {
        after_us,
        otherwise: Some(otherwise).filter(|it| !it.is_empty()),
        condition: read_line(table, "when", ACTION_MAX)?,
        command: read_line(table, "do", ACTION_MAX)?,
    })
}

fn read_forbidden(table: &Fields<'_>, player: &Player) -> Result<Forbidden, FileError> {
    table.deny_unknown(&["when", "say"])?;
    let required = |name| {
        let text = read_line(table, name, TEXT_MAX)?;
        if text.is_empty() { Err(table.missing(name)) } else { Ok(text) }
    };
    let condition = normalize::condition(&required("when")?);
    let config = player.world().config();
    let error = Cluster::condition(config, &condition).err();
    if let Some(reason) = error.or_else(|| condition_warning(config, &condition)) {
        return Err(table.error("when", reason));
    }
    Ok(Forbidden { condition, explanation: required("say")? })
}

fn read_group(table: &Fields<'_>, base: SavedRun) -> Result<Check, FileError> {
    table.deny_unknown(&[
        "title", "hint", "faults", "seeds", "duration", "config", "network", "fsync",
    ])?;
    let mut faults: Vec<FaultClass> = Vec::new();
    for (index, name) in table.strings("faults")?.into_iter().enumerate() {
        let error =
            |message| FileError::Invalid { line: table.line_of_item("faults", index), message };
        let class = name.parse().map_err(error)?;
        if !faults.contains(&class) {
            faults.push(class);
        }
    }
    let seeds = table.narrow_integer("seeds")?.unwrap_or(DEFAULT_SEEDS);
    if !(1..=SEEDS_MAX).contains(&seeds) {
        return Err(table.error("seeds", format!("`seeds` must be from 1 to {SEEDS_MAX}")));
    }
    let duration_us = table.duration("duration")?.unwrap_or(DEFAULT_DURATION_US);
    if !(1..=DURATION_US_MAX).contains(&duration_us) {
        return Err(table.wrong_type("duration", "more than 0s and at most 60s"));
    }
    let title = Some(read_line(table, "title", LABEL_MAX)?).filter(|it| !it.is_empty());
    let title = title.unwrap_or_else(|| FaultClass::title(&faults).to_owned());
    Ok(Check {
        run: runs::read(table, SavedRun { title: title.clone(), ..base }, &[])?,
        title,
        hint: read_line(table, "hint", HINT_MAX)?,
        kind: CheckKind::Random { faults, seeds, duration_us },
        is_opt_in: false,
    })
}
