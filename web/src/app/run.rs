//! The open run with its origin, and the reading of links and files.

use playback::Simulation;
use run_format::link::BadLink;
use run_format::{ClockMode, SavedRun, Setting, is_link, link, normalize};
use system_api::SystemEntry;
use view_model::{SettingForm, SettingKind, Warning};

use crate::look::ByAddress;

/// A system of the catalog.
pub(crate) type System = &'static SystemEntry;

/// Finds the system of this name. The error is a message for the user.
pub(super) fn find_system(name: &str) -> Result<System, String> {
    catalog::named_system(name)
}

/// A run that is open.
pub(crate) struct Run {
    /// The engine.
    pub(crate) lab: Simulation,
    /// Its system.
    pub(crate) system: System,
    /// As it was opened.
    pub(crate) saved: ByAddress<SavedRun>,
    /// Where it came from.
    pub(crate) origin: Origin,
    /// The settings that differ from the defaults.
    pub(crate) unusual: ByAddress<Vec<SettingForm>>,
    /// Its unknown nodes and unused settings.
    pub(crate) warnings: Vec<Warning>,
}

/// Where a run came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Origin {
    /// Made on this page.
    Page,
    /// A scenario of the catalog, or after a reload a run that stopped at its pause points before.
    Scenario,
    /// A link.
    Link,
    /// A link that asks to stop at pause points.
    PausingLink,
    /// A file.
    File,
}

/// Why a link or file did not open, as a message for the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Trouble {
    /// What is wrong.
    pub(crate) cause: String,
    /// What kind of text it was.
    pub(crate) kind: TroubleKind,
}

/// The kind of text that did not open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TroubleKind {
    /// A link.
    Link,
    /// A file.
    File,
}

impl Run {
    /// The run that a system starts with.
    pub(crate) fn first(system: System) -> Self {
        let first = Self::open(system, (system.first)(), Origin::Page);
        first.unwrap_or_else(|why| panic!("the first run of a system opens: {why}"))
    }

    /// Opens a run of this system. The error is a message for the user.
    pub(crate) fn open(system: System, saved: SavedRun, origin: Origin) -> Result<Self, String> {
        let lab = Simulation::open(system.system, &saved).map_err(|error| error.to_string())?;
        let is_first = saved == (system.first)();
        let unusual = ByAddress::new(if is_first { Vec::new() } else { unusual(system, &lab) });
        let warnings = lab.warnings();
        Ok(Self { lab, system, saved: ByAddress::new(saved), origin, unusual, warnings })
    }

    /// The same script from the start, without the user's interventions.
    pub(crate) fn fresh(&self) -> SavedRun {
        let mut saved = SavedRun::clone(&self.saved);
        saved.interventions.clear();
        saved.digests.clear();
        saved.moment = None;
        saved
    }

    /// The title to show.
    pub(crate) fn title(&self) -> &str {
        if self.saved.title.is_empty() { "Untitled run" } else { &self.saved.title }
    }

    /// Is the clock stopped, so that the user picks each event?
    pub(crate) fn is_stopped(&self) -> bool {
        self.saved.clock == ClockMode::Stopped
    }
}

/// The settings of a run that differ from those of the system's first run, except the seed and the
/// injected bug, which has its own badge.
fn unusual(system: System, lab: &Simulation) -> Vec<SettingForm> {
    let usual = Simulation::open(system.system, &(system.first)()).map(|lab| lab.settings());
    let usual = usual.unwrap_or_default();
    let differs = |form: &SettingForm| {
        let stands_elsewhere = matches!(form.key.as_str(), "seed" | "flaw");
        !stands_elsewhere && usual.iter().any(|it| it.key == form.key && it.value != form.value)
    };
    lab.settings().into_iter().filter(differs).collect()
}

/// A setting with its value, as the form names it.
pub(crate) fn spoken(form: &SettingForm) -> String {
    let label = match &form.kind {
        SettingKind::Choice(choices) => choices.iter().find(|(value, _)| *value == form.value),
        SettingKind::Number(..) | SettingKind::Words => None,
    };
    format!("{}: {}", form.label, label.map_or(&form.value, |(_, label)| label))
}

/// Added to a link after the run: stop at pause points. The decoder of runs ignores it.
pub(super) const PAUSES: &str = "&pauses=on";

/// Reads a link, a fragment or the text of a file.
pub(crate) fn read(text: &str) -> Result<(SavedRun, Origin), Trouble> {
    if text.contains('\n') && !is_link(text) {
        return read_file(text)
            .map(|saved| (saved, Origin::File))
            .map_err(|cause| Trouble { cause, kind: TroubleKind::File });
    }
    let origin = if text.contains(PAUSES) { Origin::PausingLink } else { Origin::Link };
    link::decode(text)
        .map(|saved| (normalize::run(&saved), origin))
        .map_err(|error: BadLink| Trouble { cause: error.to_string(), kind: TroubleKind::Link })
}

const TOO_LARGE: &str =
    "This run exceeds the page's limit of 64 KiB. Open it with the command line instead.";

/// Reads the text of a file, or a link in it. The error is a message for the user.
pub(crate) fn read_file(text: &str) -> Result<SavedRun, String> {
    let saved = catalog::read_run(text)?;
    if link::is_too_large(&saved) { Err(TOO_LARGE.to_owned()) } else { Ok(saved) }
}

/// Changes one setting of a run. The error is a message for the user.
pub(crate) fn set(saved: &mut SavedRun, key: &str, value: &str) -> Result<(), String> {
    let value = value.trim();
    match key {
        "seed" => saved.seed = value.parse().map_err(|_| "enter a whole number")?,
        "delay" => {
            saved.network.delay = value.parse().map_err(|why| format!("{why}"))?;
        }
        "fsync" => saved.fsync = value.parse().map_err(|why| format!("{why}"))?,
        "loss" => {
            let loss = value.parse::<u16>().ok().filter(|loss| *loss <= 1000);
            saved.network.loss_permille = loss.ok_or("enter a whole number from 0 to 1000")?;
        }
        _ => match saved.config.iter_mut().find(|setting| setting.key == key) {
            Some(setting) => setting.value = value.to_lowercase(),
            None => {
                saved.config.push(Setting { key: key.to_owned(), value: value.to_lowercase() });
            }
        },
    }
    Ok(())
}
