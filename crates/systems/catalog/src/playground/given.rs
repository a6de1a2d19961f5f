//! The given state of a playground's run: see [`GivenState`].

use run_format::SavedRun;
use run_format::given::{EMPTY_ROW, stored_rows, stored_value};
use system_api::GivenState;

use crate::settings;

/// The hooks of the run's system, if it can start from a given state.
pub fn hooks(run: &SavedRun) -> Option<&'static GivenState> {
    crate::require_system(&run.system).ok()?.system.spec().given_state
}

/// The run that is given the logs which a script of moves leaves. `None` if the run has no moves, has
/// a given state already, or its system takes no logs. The error is a message for the user.
pub fn after_moves(run: &SavedRun) -> Result<Option<SavedRun>, String> {
    let given = crate::require_system(&run.system)?.system.spec().given_state;
    let takes_logs = given.is_some_and(|given| given.notation == run_format::given::Notation::Logs);
    if !takes_logs || !run.may_use_whiteboard() || !rows(run).is_empty() {
        return Ok(None);
    }
    let mut simulation = crate::open(run)?;
    crate::decks::seek_time(&mut simulation, crate::length_us(run));
    let mut logs = Vec::new();
    for panel in simulation.scene(scene::Window::default()).panels {
        let scene::Panel::Log(log) = panel else { continue };
        for row in log.rows {
            if row.cells.len() as u64 != row.length {
                return Err(
                    "These logs are too long, or compacted. Enter them as `logs`".to_owned()
                );
            }
            let terms: Vec<String> = row.cells.iter().map(|cell| cell.term.to_string()).collect();
            logs.push(if terms.is_empty() { EMPTY_ROW.to_owned() } else { terms.join(" ") });
        }
    }
    let mut given = SavedRun::new(&run.system);
    replace(&mut given, &logs.iter().map(String::as_str).collect::<Vec<_>>())?;
    remove_spares(&mut given);
    Ok(Some(given))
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
