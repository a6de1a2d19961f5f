//! The given state of a playground's run: see [`GivenState`].

use run_format::SavedRun;
use run_format::given::{EMPTY_ROW, stored_rows, stored_value};
use system_api::GivenState;

use crate::settings;

/// The hooks of the run's system, if it can start from a given state.
pub fn hooks(run: &SavedRun) -> Option<&'static GivenState> {
    crate::require_system(&run.system).ok()?.system.spec().given_state
}

/// The rows of the given state. There are none if the run starts from empty disks.
pub fn rows(run: &SavedRun) -> Vec<&str> {
    let Some(given) = hooks(run) else { return Vec::new() };
    let setting = run.config.iter().find(|setting| setting.key == given.key());
    setting.map_or_default(|setting| stored_rows(&setting.value))
}

/// Replaces the given state and the size by these rows. Without any, it removes the state. The
/// error is a message for the user.
pub fn replace(run: &mut SavedRun, rows: &[&str]) -> Result<(), String> {
    let Some(given) = hooks(run) else { return Ok(()) };
    run.config
        .retain(|setting| setting.key != given.key() && !given.other_keys.contains(&&*setting.key));
    if !rows.is_empty() {
        super::change_setting(run, "servers", &rows.len().to_string())?;
        // The rows set the size, so that whoever edits the run need not keep both equal.
        run.config.retain(|setting| setting.key != "servers");
        settings::set(run, given.key(), &stored_value(rows));
        crate::drop_unused_names(run);
    }
    Ok(())
}

/// Gives a run the state that another one starts from. The error is a message for the user.
pub fn copy(from: &SavedRun, to: &mut SavedRun) -> Result<(), String> {
    let Some(given) = hooks(from) else { return Ok(()) };
    replace(to, &rows(from))?;
    let others = from.config.iter().filter(|setting| given.other_keys.contains(&&*setting.key));
    to.config.extend(others.cloned());
    copy_rules(from, to);
    Ok(())
}

/// Gives a run with a given state the settings of another one that decide what can occur.
pub fn copy_rules(from: &SavedRun, to: &mut SavedRun) {
    let Some(given) = hooks(from).filter(|_| !rows(to).is_empty()) else { return };
    for setting in from.config.iter().filter(|setting| given.rule_keys.contains(&&*setting.key)) {
        settings::set(to, &setting.key, &setting.value);
    }
}

/// Removes the spare servers that a playground adds by itself. They are no part of the user's state.
pub fn remove_spares(run: &mut SavedRun) {
    if let Some(membership) =
        super::playground_of(run).ok().and_then(|playground| playground.membership)
    {
        run.config.retain(|setting| setting.key != membership.spares_key);
    }
}

/// Adds empty rows or drops the last ones, if the run has a given state.
pub(super) fn resize(run: &mut SavedRun, count: usize) {
    let mut rows = rows(run);
    if let Some(given) = hooks(run)
        && !rows.is_empty()
    {
        rows.resize(count, EMPTY_ROW);
        let value = stored_value(&rows);
        settings::set(run, given.key(), &value);
    }
}

/// Whether a run is still in its given state, in which the first move is the user's.
pub fn awaits_first_move(run: &SavedRun) -> bool {
    run.interventions.is_empty() && !rows(run).is_empty()
}
