//! Opens a saved run: checks it, and reads its settings and its commands.

use run_format::check::RunField;
use run_format::{Expect, SavedRun, Setting};
use sim::World;
use system_api::{Cluster, Config, SystemRef, may_be_stored};
use verify::{Run, Script};

use crate::input::error::OpenError;
use crate::input::{host, names};

/// A valid run at its start, with its script.
pub(crate) fn start(
    system: SystemRef,
    saved: &SavedRun,
) -> Result<(Run<Cluster>, Script<Cluster>), OpenError> {
    let error_at = |message, field| OpenError { message, location: Some(field), setting: None };
    run_format::validate(saved).map_err(|error| error_at(error.to_string(), error.field))?;
    let mut config = Config::read(system, saved).map_err(|error| OpenError {
        message: error.to_string(),
        setting: Some(error),
        location: invalid_setting(system, saved),
    })?;
    names::check(&saved.names, &config.roster)
        .map_err(|message| error_at(message, RunField::Names))?;
    config.roster.set_display_names(saved.names.clone());
    let world = World::<Cluster>::new(config, saved.setup());
    let script = Script::read(saved, &world)
        .map_err(|error| error_at(error.to_string(), RunField::Condition(error.action)))?;
    if let Some((field, message)) = script.find_invalid(saved, &world, may_be_stored) {
        return Err(error_at(message, field));
    }
    let run = Run::new(world, &script);
    if let Some(Expect::Violates(name)) = &saved.expect
        && run.monitors().all(|monitor| monitor.property().name != name)
    {
        return Err(error_at(format!("Unknown invariant “{name}”"), RunField::Expect));
    }
    Ok((if host::must_hold(saved) { run.held() } else { run }, script))
}

/// The first setting that the system rejects.
fn invalid_setting(system: SystemRef, saved: &SavedRun) -> Option<RunField> {
    let mut run = SavedRun { config: Vec::new(), ..saved.clone() };
    let is_bad = |setting: &Setting| {
        run.config.push(setting.clone());
        Config::read(system, &run).is_err()
    };
    saved.config.iter().position(is_bad).map(RunField::SettingValue)
}
