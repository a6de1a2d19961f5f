//! `synod fuzz SYSTEM --set`: the settings that every run has in place of random ones.

use std::fmt;

use run_format::normalize::setting_value;
use run_format::{BUG_KEY, Setting};
use serde_json::Value;
use verify::fuzz::{FuzzRun, Fuzzer, PROGRESS};

use super::Options;
use crate::base::Failure;
use crate::input::settings;

/// The settings, with the keys and values that a run stores.
pub(super) struct FixedSettings(pub(super) Vec<Setting>);

impl FixedSettings {
    pub(super) fn new(options: &Options) -> Result<Self, Failure> {
        let mut settings: Vec<Setting> = Vec::new();
        for Setting { key, value } in options.node.settings() {
            let mut key = key.to_lowercase();
            if key == "servers" {
                key = catalog::size_key(options.system());
            }
            if key == BUG_KEY && (options.bugs || options.bug.is_some()) {
                let message = "--bug or --bugs chooses the bug. Remove --set bug";
                return Err(Failure::Input(message.to_owned()));
            }
            settings.retain(|earlier| earlier.key != key);
            settings.push(Setting { value: setting_value(&key, value), key });
        }
        Ok(Self(settings))
    }

    /// Refuses a setting that the others leave without effect. The fuzzer draws its own settings to
    /// suit the fixed ones, so the first run speaks for all.
    pub(super) fn refuse_unused(&self, fuzzer: &Fuzzer, seed: u64) -> Result<(), Failure> {
        if self.0.is_empty() {
            return Ok(());
        }
        let first = (fuzzer.run_with)(seed, None, &self.0).map_err(Failure::Input)?;
        settings::refuse_unused(&first.run, &self.0)
    }

    pub(super) fn json(&self) -> Value {
        self.0.iter().map(|setting| (setting.key.as_str(), setting.value.as_str())).collect()
    }
}

/// The options that give these settings, each after a space.
impl fmt::Display for FixedSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for Setting { key, value } in &self.0 {
            let quote = if value.contains(' ') { "\"" } else { "" };
            write!(f, " --set {key}={quote}{value}{quote}")?;
        }
        Ok(())
    }
}

/// A stall may be what the user's settings call for.
pub(super) fn explain_stall(outcome: &FuzzRun, fixed: &FixedSettings) -> Option<String> {
    let has_stalled = outcome.failure.as_ref().is_some_and(|failure| failure.invariant == PROGRESS);
    if !has_stalled || fixed.0.is_empty() {
        return None;
    }
    Some(format!(
        "“{PROGRESS}” expects that clients send requests, and that any healthy majority answers \
         them within a few timeouts. If your settings prevent that, a stall is no bug"
    ))
}
