//! The model checking hooks that a system implements, and their adapter to the model checker.

use std::fmt::Debug;

use run_format::SavedRun;
use sim::{Choice, World};
use verify::model_check::{Bounds, Disks, ModelCheckable, Timeouts};

use super::script;
use super::settings::setting;
use crate::{Cluster, Config, Node, SystemRef, Timer};

/// The hooks that make a system model checkable: every order of events is explored, within bounds.
pub trait ModelChecking: Debug {
    /// The default model checks: first that of the correct system, then one for each injected bug
    /// that a model check finds.
    fn presets(&self) -> &'static [CheckPreset];
    /// Extra settings for an injected bug. The preset's own settings take precedence.
    fn extra_settings(&self, _bug: &str) -> &'static [(&'static str, &'static str)] {
        &[]
    }
    /// The reason why this configuration cannot be model checked, if it depends on elapsed time.
    fn needs_clock(&self, _: &Config) -> Option<&'static str> {
        None
    }
}

/// The settings and bounds of a default model check.
#[derive(Clone, Copy, Debug)]
pub struct CheckPreset {
    /// The injected bug; empty for none.
    pub bug: &'static str,
    /// The settings, as keys and values.
    pub settings: &'static [(&'static str, &'static str)],
    /// The timers that may expire, and how often.
    pub timeouts: &'static [(&'static str, u8)],
    /// How often a server may crash.
    pub crashes: u8,
    /// How many messages may arrive twice.
    pub duplicates: u8,
    /// When disks finish writing.
    pub disks: Disks,
    /// The commands for clients.
    pub workload: &'static [&'static str],
    /// The maximum number of states.
    pub states: u64,
}

impl CheckPreset {
    /// The correct system with its default settings, without timeouts, faults and commands.
    pub const DEFAULT: Self = Self {
        bug: "",
        settings: &[],
        timeouts: &[],
        crashes: 0,
        duplicates: 0,
        disks: Disks::Any,
        workload: &[],
        states: Bounds::STATES_DEFAULT,
    };
}

impl ModelCheckable for Cluster {
    fn command_for(world: &World<Self>, choice: &Choice<Node>) -> String {
        script::command_text(world.config(), choice)
    }

    fn timer_name(timer: Timer) -> &'static str {
        timer.name()
    }

    fn timer_names(config: &Config) -> Vec<&'static str> {
        config.system.timers().iter().map(|timer| timer.name()).collect()
    }

    fn needs_clock(config: &Config) -> Option<&'static str> {
        config.system.spec().model_checking?.needs_clock(config)
    }

    fn defaults(system: SystemRef, bug: Option<&str>) -> (SavedRun, Bounds) {
        let presets = system.spec().model_checking.map_or_default(ModelChecking::presets);
        let for_bug = presets.iter().find(|preset| Some(preset.bug) == bug);
        let preset = for_bug.or(presets.first()).unwrap_or(&CheckPreset::DEFAULT);
        let timeouts = preset.timeouts.iter().map(|(name, max)| ((*name).to_owned(), *max));
        let bounds = Bounds {
            states: preset.states,
            crashes: preset.crashes,
            duplicates: preset.duplicates,
            disks: preset.disks,
            timeouts: Timeouts::Each(timeouts.collect()),
            workload: preset.workload.iter().map(|command| (*command).to_owned()).collect(),
            ..Bounds::default()
        };
        let bug_setting = bug.map(|bug| (run_format::BUG_KEY, bug));
        let extra =
            system.spec().model_checking.zip(bug).map(|(hooks, bug)| hooks.extra_settings(bug));
        let is_unset = |(key, _): &(&str, &str)| preset.settings.iter().all(|(set, _)| set != key);
        let extra = extra.unwrap_or_default().iter().copied().filter(is_unset);
        let settings = preset.settings.iter().copied().chain(bug_setting).chain(extra);
        let config = settings.map(setting).collect();
        (SavedRun { config, ..SavedRun::new(system.spec().name) }, bounds)
    }
}
