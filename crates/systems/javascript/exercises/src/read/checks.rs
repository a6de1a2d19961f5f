//! Reads the checks of a step: its schedules and its groups of random runs.

use run_format::check::{ACTION_MAX, TEXT_MAX};
use run_format::file::Fields;
use run_format::{Action, FileError, SavedRun, Trigger, normalize};
use system_api::{Cluster, action_warning, condition_warning};
use toml::Spanned;
use toml::de::{DeTable, DeValue};
use verify::{ActionError, SystemUnderTest};

use super::hint::read_symptoms;
use super::text::{HINT_MAX, at_most, read_line, read_title};
use super::{LABEL_MAX, read_points, runs};
use crate::exercise::{
    DEFAULT_DURATION_US, DEFAULT_SEEDS, DEFAULT_UNTIL_US, default_checks, without_script,
};
use crate::player::Player;
use crate::schedule::{ActionRule, Forbidden};
use crate::{Check, CheckKind, FaultClass, SEEDS_MAX, Schedule, Step, search};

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
    if checks.is_empty() {
        checks = default_checks(base);
    }
    if step.boolean("search")? == Some(true) {
        checks.push(search_check(base, &checks, read_points(step, "search_points")?));
    } else if step.has("search_points") {
        return Err(step.error("search_points", "`search_points` needs `search = true`"));
    }
    Ok(checks)
}

/// The search of a step, which has the faults of its random runs.
fn search_check(base: &SavedRun, others: &[Check], points: u32) -> Check {
    let allows = |check: &Check, class: &FaultClass| {
        matches!(&check.kind, CheckKind::Random { faults, .. } if faults.contains(class))
            && !asks_for_less(&check.run, base)
    };
    let is_allowed = |class: &FaultClass| others.iter().any(|check| allows(check, class));
    let faults = FaultClass::ALL.into_iter().filter(is_allowed).collect();
    Check {
        title: search::TITLE.to_owned(),
        hint: String::new(),
        hint_for: Vec::new(),
        run: SavedRun {
            title: search::TITLE.to_owned(),
            config: without_script(base),
            ..base.clone()
        },
        kind: CheckKind::Search { faults, seeds: search::seeds(base) },
        is_opt_in: false,
        points,
    }
}

/// Whether a group may allow its faults only because of a setting that the step does not have.
fn asks_for_less(group: &SavedRun, step: &SavedRun) -> bool {
    let mut own = group.config.iter().filter(|setting| !step.config.contains(setting));
    own.any(|setting| match setting.key.as_str() {
        "servers" | "clients" | "requests" => false,
        "progress" => setting.value == "off",
        _ => true,
    })
}

/// Adds the schedules of the earlier steps that `schedules_of` names, after those of the step itself.
pub(super) fn inherit(
    step: &Fields<'_>,
    earlier: &[Step],
    checks: &mut Vec<Check>,
) -> Result<(), FileError> {
    let is_schedule = |check: &&Check| matches!(check.kind, CheckKind::Schedule(_));
    for source in super::earlier_steps(step, "schedules_of", earlier)? {
        for schedule in source.checks.iter().filter(is_schedule) {
            if !checks.contains(schedule) {
                checks.insert(checks.iter().filter(is_schedule).count(), schedule.clone());
            }
        }
    }
    Ok(())
}

/// Adds `when` to each action that has `until` or `after` instead, because the reader of scenarios
/// requires a trigger.
pub(super) fn complete_triggers(table: &mut DeTable<'_>) {
    for (key, value) in table.iter_mut() {
        let DeValue::Array(items) = value.get_mut() else { continue };
        for item in items.iter_mut() {
            let DeValue::Table(nested) = item.get_mut() else { continue };
            if key.get_ref().eq_ignore_ascii_case("action") {
                complete_trigger(nested);
            } else {
                complete_triggers(nested);
            }
        }
    }
}

fn complete_trigger(action: &mut DeTable<'_>) {
    let find = |name: &str| action.iter().find(|(key, _)| key.get_ref().eq_ignore_ascii_case(name));
    if find("when").or_else(|| find("at")).is_some() {
        return;
    }
    let (span, value) = match (find("until"), find("after").or_else(|| find("repeat"))) {
        (Some((key, condition)), _) => (key.span(), condition.get_ref().clone()),
        (None, Some((key, _))) => (key.span(), DeValue::String(Trigger::IMMEDIATELY.into())),
        (None, None) => return,
    };
    action.insert(Spanned::new(span.clone(), "when".into()), Spanned::new(span, value));
}

fn read_schedule(table: &Fields<'_>, base: SavedRun) -> Result<Check, FileError> {
    table.deny_unknown(&[
        "title", "about", "hint", "seed", "until", "config", "network", "fsync", "action", "never",
        "optional", "patience", "hint_for", "points",
    ])?;
    let title = read_title(table, LABEL_MAX)?;
    let about = read_line(table, "about", TEXT_MAX)?;
    let patience_us = read_wait(table, "patience")?;
    let until_us = if patience_us.is_some() { runs::UNTIL_US_MAX } else { DEFAULT_UNTIL_US };
    let base = SavedRun { title: title.clone(), about, until_us, ..base };
    let extra = ["after", "otherwise", "repeat", "until", "within"];
    let player = Player::reopen(runs::read(table, base, &extra)?);
    let actions = table.tables("action")?;
    let actions = actions.iter().zip(&player.saved.script);
    let never = at_most(table, "never", NEVER_MAX)?;
    let schedule = Schedule {
        is_optional: table.boolean("optional")?.unwrap_or(false),
        patience_us,
        actions: actions
            .map(|(it, action)| read_rule(it, action, &player))
            .collect::<Result<_, _>>()?,
        never: never.iter().map(|it| read_forbidden(it, &player)).collect::<Result<_, _>>()?,
    };
    Ok(Check {
        title,
        hint: read_line(table, "hint", HINT_MAX)?,
        hint_for: read_symptoms(table, &player.saved, &schedule.conditions())?,
        run: player.saved,
        kind: CheckKind::Schedule(schedule),
        is_opt_in: false,
        points: read_points(table, "points")?,
    })
}

fn read_wait(table: &Fields<'_>, name: &str) -> Result<Option<u64>, FileError> {
    let wait_us = table.duration(name)?;
    if wait_us.is_some_and(|us| !(1..=DURATION_US_MAX).contains(&us)) {
        return Err(table.wrong_type(name, "more than 0s and at most 60s"));
    }
    Ok(wait_us)
}

fn read_rule(
    table: &Fields<'_>,
    action: &Action,
    player: &Player,
) -> Result<ActionRule, FileError> {
    let after_us = read_wait(table, "after")?;
    let within_us = read_wait(table, "within")?;
    let has_condition = matches!(&action.trigger, Trigger::When(it) if it != Trigger::IMMEDIATELY);
    if within_us.is_some() && !has_condition {
        return Err(
            table.error("within", "`within` limits the wait for `when` or `until`; add one")
        );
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
        repeat: read_repeat(table, player)?,
        within_us,
    })
}

fn read_repeat(table: &Fields<'_>, player: &Player) -> Result<Option<String>, FileError> {
    let example = r#"{ repeat = "timeout s3", until = "s3 leads" }"#;
    let command = read_line(table, "repeat", ACTION_MAX)?;
    match (table.has("repeat"), table.string("until")?) {
        (false, None) => return Ok(None),
        (true, Some(goal)) if !command.is_empty() && table.string("when")? == Some(goal) => {}
        (has_repeat, _) => {
            let message = format!("`repeat` and `until` go together, without `when`: {example}");
            return Err(table.error(if has_repeat { "repeat" } else { "until" }, message));
        }
    }
    let normalized = normalize::action(&command);
    let reason = match Cluster::choice(player.world(), &normalized) {
        Err(ActionError::Invalid(reason)) => Some(reason),
        Ok(_) | Err(_) => action_warning(player.world(), &normalized).map(|(_, reason)| reason),
    };
    reason.map_or(Ok(Some(command)), |reason| Err(table.error("repeat", reason)))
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
        "title", "hint", "faults", "seeds", "duration", "config", "network", "fsync", "hint_for",
        "points",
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
    let run = runs::read(table, SavedRun { title: title.clone(), ..base }, &[])?;
    Ok(Check {
        hint_for: read_symptoms(table, &run, &[])?,
        run,
        title,
        hint: read_line(table, "hint", HINT_MAX)?,
        kind: CheckKind::Random { faults, seeds, duration_us },
        is_opt_in: false,
        points: read_points(table, "points")?,
    })
}
