//! Reads the scenario fields of a step, a schedule or a group, and rejects what cannot work.
//!
//! A scenario opens with a warning if it names an unknown node. Here that is an error, because the
//! student could neither see nor correct it.

use javascript_model::ENTRY;
use javascript_model::printable;
use playback::Simulation;
use run_format::check::{RunField, clean_text};
use run_format::duration::show_us;
use run_format::file::{Fields, read_setup_and_script};
use run_format::normalize::{self, LINE_BREAK};
use run_format::{Action, FileError, SavedRun, Trigger};
use system_api::{action_warning, condition_warning};

use super::text::at_most;
use crate::exercise::WORKLOAD_KEY;
use crate::player::Player;

/// The most characters of a condition that a caption quotes.
const QUOTE_MAX: usize = 100;
const ACTIONS_MAX: usize = 200;
pub(super) const UNTIL_US_MAX: u64 = 600_000_000;

/// Reads the fields of a table over those of `base`. Its actions may have the fields in `extra`.
pub(super) fn read(
    table: &Fields<'_>,
    base: SavedRun,
    extra: &[&'static str],
) -> Result<SavedRun, FileError> {
    let actions = at_most(table, "action", ACTIONS_MAX)?;
    let (mut run, mut inherited) = (base.clone(), base.config);
    read_setup_and_script(table, extra, &mut run)?;
    let mut run = normalize::run(&run);
    if UNTIL_US_MAX < run.until_us {
        return Err(table.wrong_type("until", "at most 10min"));
    }
    if let Some(index) = run.config.iter().position(|it| it.key == WORKLOAD_KEY) {
        let message = "`workload` is a field of the step, not a setting".to_owned();
        return Err(FileError::Invalid {
            line: table.line_of(RunField::SettingKey(index)),
            message,
        });
    }
    inherited.retain(|setting| run.config.iter().all(|own| own.key != setting.key));
    let inherited_count = inherited.len();
    run.config.splice(..0, inherited);
    for (action, fields) in run.script.iter_mut().zip(&actions) {
        caption_goal(action, fields);
    }
    Simulation::open(ENTRY.system, &run).map_err(|error| {
        let line = match error.location {
            Some(RunField::SettingKey(index) | RunField::SettingValue(index)) => index
                .checked_sub(inherited_count)
                .map_or(table.line("config"), |own| table.line_of(RunField::SettingValue(own))),
            Some(field) => table.line_of(field),
            None => table.line("config"),
        };
        FileError::Invalid { line, message: error.message }
    })?;
    let player = Player::reopen(run);
    for (action, fields) in player.saved.script.iter().zip(&actions) {
        check_action(&player, action, fields)?;
    }
    Ok(player.saved)
}

/// Gives a caption to a goal that does nothing else, since a script has no empty actions.
fn caption_goal(action: &mut Action, fields: &Fields<'_>) {
    let is_goal = ["otherwise", "until", "within"].iter().any(|name| fields.has(name));
    if is_goal && action.statement.is_empty() && action.caption.is_empty() {
        // The trigger has the condition in lower case.
        let condition = ["until", "when"].iter().find_map(|key| fields.string(key).ok().flatten());
        let condition = condition.map_or_default(clean_text);
        action.caption = match condition.as_str() {
            "" | Trigger::IMMEDIATELY => "The check has got this far without a failure.".to_owned(),
            _ => format!("As the check expects: {}.", printable(&condition, QUOTE_MAX)),
        };
    }
}

fn check_action(player: &Player, action: &Action, fields: &Fields<'_>) -> Result<(), FileError> {
    let (world, until_us) = (player.world(), player.saved.until_us);
    if action.statement.contains(LINE_BREAK) {
        return Err(fields.error("do", "give each command an action of its own"));
    }
    if let Some((_, reason)) = action_warning(world, action.command()) {
        return Err(fields.error("do", reason));
    }
    match &action.trigger {
        Trigger::At(us) if until_us < *us => {
            let message = format!("the run ends at {}; raise `until`", show_us(until_us));
            Err(fields.error("at", message))
        }
        Trigger::At(_) => Ok(()),
        Trigger::When(condition) => condition_warning(world.config(), condition)
            .map_or(Ok(()), |reason| Err(fields.error("when", reason))),
    }
}
