//! The settings of `--set`, and which of them a run does not use.

use run_format::{SavedRun, Setting};
use system_api::Config;

use crate::output::print_warning;

/// A message for each of these settings that a valid run has, but does not use.
pub(crate) fn unused(run: &SavedRun, settings: &[Setting]) -> Vec<String> {
    if settings.is_empty() {
        return Vec::new();
    }
    let entry = catalog::find(&run.system).expect("the run is valid");
    let config = Config::read(entry.system, run).expect("the run is valid");
    let why_unused = |setting: &Setting| config.settings.why_unused(&setting.key.to_lowercase());
    settings.iter().filter_map(why_unused).collect()
}

/// Prints those messages as warnings.
pub(crate) fn warn_if_unused(run: &SavedRun, settings: &[Setting]) {
    unused(run, settings).iter().for_each(|message| print_warning("", message));
}
