//! Recognises the built-in scenario that a run plays.

use playback::{OpensAt, Simulation};
use run_format::{Action, SavedRun, file, normalize};
use system_api::Scenario;

use crate::pane::run::{Run, System};

/// Finds the scenario that this run plays. The user may have changed its settings, and a link may
/// have older captions, so only the title and the commands have to agree.
pub(super) fn find(run: &Run) -> Option<&'static Scenario> {
    (searches()?.by_commands)(run)
}

/// Finds the scenario or comparison that has exactly these runs.
pub(super) fn find_exact(first: &SavedRun, second: Option<&SavedRun>) -> Option<&'static Scenario> {
    (searches()?.exact)(first, second)
}

/// Both parse the files of the scenarios, with code of the part `player`.
struct Searches {
    by_commands: fn(&Run) -> Option<&'static Scenario>,
    exact: fn(&SavedRun, Option<&SavedRun>) -> Option<&'static Scenario>,
}

/// `None` until that part has loaded. The run of the home page is no scenario.
fn searches() -> Option<Searches> {
    system_api::in_part!(
        player,
        fn scenario_searches() -> Searches {
            Searches { by_commands, exact: catalog::scenario_of }
        }
    )
}

fn by_commands(run: &Run) -> Option<&'static Scenario> {
    run.system.scenarios.iter().find(|scenario| {
        // The substring test avoids parsing every file.
        scenario.toml.contains(run.title())
            && file::read(scenario.toml).is_ok_and(|own| {
                own.title == run.title()
                    && commands(run.system, &own) == commands(run.system, &run.saved)
            })
    })
}

/// The commands of a script as a link has them, with one in each action.
fn commands(system: System, run: &SavedRun) -> Vec<String> {
    let Ok(simulation) = Simulation::open(system.system, &normalize::run(run)) else {
        return Vec::new();
    };
    let script = simulation.save(OpensAt::Start).script;
    let commands = script.iter().map(Action::command).filter(|command| !command.is_empty());
    commands.map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use run_format::Trigger;

    use super::*;
    use crate::pane::run::Origin;

    fn slug(saved: SavedRun) -> Option<&'static str> {
        find(&Run::open(saved, Origin::File).unwrap()).map(|scenario| scenario.slug)
    }

    #[test]
    fn scenario_is_found_by_its_commands() {
        for system in catalog::SYSTEMS {
            for scenario in system.scenarios {
                let saved = file::read(scenario.toml).unwrap();
                let variant = normalize::run(&SavedRun { seed: 77, ..saved.clone() });
                assert_eq!(slug(variant), Some(scenario.slug));
                let script = vec![Action::new(Trigger::At(1), "loss 1", "")];
                assert_eq!(slug(SavedRun { script, ..saved }), None, "{}", scenario.slug);
            }
        }
    }
}
