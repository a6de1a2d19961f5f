//! `synod fuzz SYSTEM --set`: the settings that every run has in place of random ones.

use std::collections::BTreeMap;
use std::fmt;

use run_format::alias::standard_key;
use run_format::normalize::setting_value;
use run_format::{BUG_KEY, Setting};
use serde_json::Value;
use verify::fuzz::{FuzzRun, PROGRESS};

use super::Options;
use crate::input::settings;
use crate::output::{ignored, print_warning};

/// The settings, with the keys and values that a run stores.
pub(super) struct FixedSettings(pub(super) Vec<Setting>);

impl FixedSettings {
    pub(super) fn new(options: &Options) -> Self {
        let mut settings: Vec<Setting> = Vec::new();
        for Setting { key, value } in options.node.settings() {
            let mut key = key.to_lowercase();
            if key == "servers" {
                key = catalog::size_key(options.system());
            }
            if key == BUG_KEY && (options.bugs || options.bug.is_some()) {
                ignored::warn_of("--set bug", "--bug or --bugs chooses the bug");
                continue;
            }
            settings.retain(|earlier| earlier.key != key);
            settings.push(Setting { value: setting_value(&key, value), key });
        }
        Self(settings)
    }

    pub(super) fn json(&self) -> Value {
        self.0.iter().map(|setting| (standard_key(&setting.key), setting.value.as_str())).collect()
    }
}

/// The options that give these settings, each after a space.
impl fmt::Display for FixedSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for Setting { key, value } in &self.0 {
            let quote = if value.contains(' ') { "\"" } else { "" };
            write!(f, " --set {}={quote}{value}{quote}", standard_key(key))?;
        }
        Ok(())
    }
}

/// What the fixed settings meant for the runs, beyond their verdicts.
#[derive(Default)]
pub(super) struct Caveats {
    runs: u64,
    /// For each message about a setting without effect, the number of runs that have it.
    unused: BTreeMap<String, u64>,
    has_stalled: bool,
}

impl Caveats {
    pub(super) fn add(&mut self, outcome: &FuzzRun, fixed: &FixedSettings) {
        if fixed.0.is_empty() {
            return;
        }
        self.runs += 1;
        for message in settings::unused(&outcome.run, &fixed.0) {
            *self.unused.entry(message).or_default() += 1;
        }
        self.has_stalled |=
            outcome.failure.as_ref().is_some_and(|failure| failure.invariant == PROGRESS);
    }

    pub(super) fn warn(&self) {
        for (message, runs) in &self.unused {
            print_warning(&format!("In {runs} of {} runs: ", self.runs), message);
        }
        if self.has_stalled {
            let message = format!(
                "“{PROGRESS}” expects that clients send requests, and that any healthy majority \
                 answers them within a few timeouts. If your settings prevent that, a stall is no bug"
            );
            print_warning("", &message);
        }
    }
}
