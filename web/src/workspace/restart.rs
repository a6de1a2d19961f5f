//! The ways to start a run again, and their errors.

use catalog::decks::Runs;
use catalog::playground;
use playback::{OpenError, Simulation};
use run_format::check::RunField::SettingValue;
use run_format::{Action, ClockMode, SavedRun};
use view_model::{Bug, SettingForm};

use crate::features::deck::OpenDeck;
use crate::pane::Pane;
use crate::pane::run::{Origin, System};
use crate::session::open_runs::OpenRuns;
use crate::ui::effect::{Effect, Effects};
use crate::ui::notice::Notice;

/// What a restart changes.
pub(crate) enum Restart {
    /// Nothing. Both runs of a comparison restart.
    Same,
    /// The seed, in both runs of a comparison.
    NextSeed,
    /// The values of the settings form, with their keys.
    Settings(Vec<(String, String)>),
    /// Injects this bug with the settings that it needs, or no bug.
    Bug(Option<&'static Bug>),
}

impl Restart {
    /// The run that starts in the place of this pane's.
    pub(super) fn of(&self, pane: &Pane) -> Result<SavedRun, FieldError> {
        let run = &pane.run;
        let mut saved = run.without_interventions();
        match self {
            Self::Same => {}
            Self::NextSeed => saved.seed = saved.seed.wrapping_add(1) % 1_000_000,
            Self::Settings(values) => {
                for (key, value) in values {
                    change_setting(&mut saved, key, value)?;
                }
            }
            Self::Bug(None) => {
                if let Some(bug) = pane.data.frame.bug {
                    catalog::remove_bug(&mut saved, bug);
                }
            }
            Self::Bug(Some(bug)) => {
                for (key, value) in bug.needs {
                    change_setting(&mut saved, key, value)?;
                }
                catalog::forget_removed_bug(run.system, &mut saved);
                change_setting(&mut saved, run_format::BUG_KEY, bug.name)?;
            }
        }
        catalog::drop_unused_names(&mut saved);
        if run.simulation.playground().is_some() && saved.clock == ClockMode::Running {
            // If the settings are invalid, opening the run reports that beside their field.
            let restart = if run.simulation.is_on_whiteboard() {
                playground::restart_on_whiteboard
            } else {
                playground::restart
            };
            return Ok(restart(saved.clone()).unwrap_or(saved));
        }
        Ok(saved)
    }

    /// Shows an error beside its field, or as a notice if the settings form is not the cause.
    pub(super) fn report(&self, error: FieldError, forms: &[SettingForm], fx: &mut Effects) {
        let FieldError { key, message } = error;
        if let Self::Settings(_) = self {
            fx.push(Effect::Focus(format!("setting-{key}")));
            fx.show(Notice::InvalidSetting(key.into(), message.into()));
        } else {
            let form = forms.iter().find(|form| form.key == key);
            fx.notify(format!("{}: {message}", form.map_or(&key, |form| &form.label)));
        }
    }
}

/// Leaves out the written captions that a changed run makes false. Returns whether there are any.
pub(super) fn fit_captions(
    changed: &mut SavedRun,
    runs: &OpenRuns,
    deck: Option<&OpenDeck>,
) -> bool {
    let run = &runs.active.run;
    // An author adjusts the settings and the captions in turns.
    let is_own = matches!(run.origin, Origin::Page | Origin::File | Origin::EditedSlide);
    if is_own || deck.is_some_and(|deck| deck.is_own) || run.program().is_some() {
        return false;
    }
    let mut written = run.without_interventions();
    // Undoing the change must bring back the captions that it has removed.
    let scenario = runs.scenario.filter(|_| deck.is_none());
    let built_in = scenario.map(|scenario| Runs::of_scenario(scenario).first);
    if let Some(built_in) = built_in.filter(|built_in| has_words_of(&written, built_in)) {
        written = built_in;
        let SavedRun { script, about, questions, expect, .. } = written.clone();
        *changed = SavedRun { script, about, questions, expect, ..changed.clone() };
    }
    let has_lost_captions = catalog::keep_true_captions(&written, changed);
    if written.script.iter().any(Action::is_stop) {
        catalog::stop_at_violation(changed);
    }
    has_lost_captions
}

/// Whether all captions and questions of a run are those of the original, and none is reworded.
fn has_words_of(run: &SavedRun, original: &SavedRun) -> bool {
    let is_original = |text: &String| {
        text.is_empty()
            || original.script.iter().any(|own| own.caption == *text || own.question == *text)
    };
    run.script.iter().all(|action| is_original(&action.caption) && is_original(&action.question))
}

/// An error in the value of one setting.
#[derive(Debug)]
pub(super) struct FieldError {
    key: String,
    message: String,
}

impl FieldError {
    /// The setting because of which a run does not open, if a single one is the cause.
    pub(super) fn find(system: System, saved: &SavedRun) -> Option<Self> {
        let Err(OpenError { message, location: Some(SettingValue(index)), setting }) =
            Simulation::open(system.system, saved)
        else {
            return None;
        };
        let key = saved.config[index].key.clone();
        // The field's label names the setting, unless the error is about another one.
        let at_field = setting.filter(|it| it.key.as_ref() == Some(&key));
        Some(Self { message: at_field.map_or(message, |it| it.reason), key })
    }
}

fn change_setting(saved: &mut SavedRun, key: &str, value: &str) -> Result<(), FieldError> {
    catalog::change_setting(saved, key, value)
        .map_err(|message| FieldError { key: key.to_owned(), message })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::workspace;

    #[test]
    fn changes_only_what_it_names() {
        let saved = SavedRun { seed: 999_999, ..SavedRun::new("raft") };
        let mut page = workspace("");
        page.open(saved.clone(), Origin::Page, &mut Effects::default()).unwrap();
        for (restart, expected) in
            [(Restart::Same, saved.clone()), (Restart::NextSeed, SavedRun { seed: 0, ..saved })]
        {
            assert_eq!(restart.of(page.pane()).unwrap(), expected);
        }
    }

    #[test]
    fn story_with_an_injected_bug_ends_on_its_violation() {
        let (mut page, fx) = (workspace("#scenario=election-restriction"), &mut Effects::default());
        let written = page.pane().run.saved.script.clone();
        let bug = page.pane().run.system.bugs.iter().find(|bug| bug.name == "logs-not-compared");
        page.restart(&Restart::Bug(bug), fx);
        let simulation = &mut page.session.runs.active.run.simulation;
        catalog::decks::seek_scripted_stop(simulation, usize::MAX);
        assert!(simulation.frame(scene::Window::default()).violation.is_some());
        page.session.refresh_frames();
        page.restart(&Restart::Bug(None), fx);
        assert_eq!(page.pane().run.saved.script, written);
    }
}
