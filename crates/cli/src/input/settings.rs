//! Refuses a setting of `--set` that its run does not use.

use run_format::{SavedRun, Setting};
use system_api::Config;

use crate::base::Failure;

/// The run must be valid, and have these settings.
pub(crate) fn refuse_unused(run: &SavedRun, settings: &[Setting]) -> Result<(), Failure> {
    if settings.is_empty() {
        return Ok(());
    }
    let entry = catalog::find(&run.system).expect("the run is valid");
    let config = Config::read(entry.system, run).expect("the run is valid");
    let why_unused = |setting: &Setting| config.settings.why_unused(&setting.key.to_lowercase());
    match settings.iter().find_map(why_unused) {
        Some(message) => Err(Failure::Input(message)),
        None => Ok(()),
    }
}
