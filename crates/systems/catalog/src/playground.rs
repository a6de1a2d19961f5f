//! The free runs with which the playgrounds open.

mod chaos;
pub mod given;

use playback::OpensAt;
use run_format::{Action, BUG_KEY, SavedRun, Setting, Trigger};
use system_api::whiteboard::WhiteboardSpec;
use system_api::{Playground, SystemEntry};
use view_model::Bug;

pub use self::chaos::Chaos;
use crate::{LISTINGS, Listing, decks, normalize_name, settings};

/// When the first client runs its first command, and how long after it each further one, so that
/// candidates queue in the order of their names.
const FIRST_COMMAND_US: u64 = 600_000;
const COMMAND_GAP_US: u64 = 200_000;

/// The command that goes to the whiteboard.
const WHITEBOARD: &str = "whiteboard";

/// The fragment that opens the playground of a system.
pub fn link(system: &str) -> String {
    format!("#play={system}")
}

/// The system of the playground with this name. The error is a message for the user.
pub fn listing(name: &str) -> Result<&'static Listing, String> {
    let is_named = |listing: &&Listing| {
        [listing.name, listing.title].map(normalize_name).contains(&normalize_name(name))
    };
    LISTINGS.iter().find(is_named).ok_or_else(|| {
        let names: Vec<&str> = LISTINGS.iter().map(|listing| listing.name).collect();
        format!("There is no playground “{name}” (choose from {})", names.join(", "))
    })
}

/// The run of a playground in which nobody has asked for anything. The error is a message for the
/// user.
pub fn start(name: &str) -> Result<SavedRun, String> {
    restart(with_defaults(name)?)
}

/// The same as a visitor finds it, with the [first requests](Playground::opening) on their way.
pub fn opening(name: &str) -> Result<SavedRun, String> {
    let mut run = start(name)?;
    let playground = playground_of(&run)?;
    let at_us = playground.ready_us;
    let request = |command: &&str| Action::new(Trigger::At(at_us), command, "");
    run.script.extend(playground.opening.iter().map(request));
    saved_at(&run, at_us)
}

/// The same with the settings that an experiment needs.
pub fn start_for(name: &str, experiment: &system_api::Experiment) -> Result<SavedRun, String> {
    let mut run = with_defaults(name)?;
    for (key, value) in experiment.settings {
        change_setting(&mut run, key, value)?;
    }
    restart(run)
}

/// The same with a bug, the settings that it needs, and the deployment of its example.
pub fn start_with_bug(entry: &SystemEntry, bug: &Bug) -> Result<SavedRun, String> {
    let mut run = with_defaults(entry.name)?;
    for (key, value) in bug.needs {
        change_setting(&mut run, key, value)?;
    }
    // The values that a bug needs suit the fuzzer's cluster, and those of its example a reader.
    let deployment = playground_of(&run)?.deployment;
    if let Some(example) = crate::bug_example(entry, bug) {
        for Setting { key, value } in &decks::Runs::of_scenario(example).first.config {
            if deployment == Some(key.as_str()) || is_needed(bug, key) {
                change_setting(&mut run, key, value)?;
            }
        }
    }
    change_setting(&mut run, BUG_KEY, bug.name)?;
    restart(run)
}

/// Gives a run the bug of an earlier one, with that run's values of the settings that the bug
/// needs. The error is a message for the user.
pub fn copy_bug(earlier: &SavedRun, run: &mut SavedRun) -> Result<(), String> {
    let simulation = crate::open(earlier)?;
    let Some(bug) = simulation.setup().config().settings.bug() else { return Ok(()) };
    for Setting { key, value } in &earlier.config {
        if key == BUG_KEY || is_needed(bug, key) {
            change_setting(run, key, value)?;
        }
    }
    Ok(())
}

fn is_needed(bug: &Bug, key: &str) -> bool {
    bug.needs.iter().any(|(needed, _)| *needed == key)
}

/// The run with which a playground opens, but with the names, the sizes, the deployment and the
/// switches of an earlier run of its system.
pub fn start_like(earlier: &SavedRun) -> Result<SavedRun, String> {
    let mut run = with_defaults(&earlier.system)?;
    let playground = playground_of(&run)?;
    let sizes = playground.sizes.iter().map(|(key, _)| *key);
    // Traffic would act before the user does.
    let switches = playground.switches.iter().filter(|it| !it.is_traffic()).map(|it| it.key);
    let forms = crate::open(earlier)?.setup().settings();
    for key in playground.deployment.into_iter().chain(sizes).chain(switches) {
        if let Some(form) = forms.iter().find(|form| form.key == key) {
            change_setting(&mut run, key, &form.value)?;
        }
    }
    run.names.clone_from(&earlier.names);
    crate::drop_unused_names(&mut run);
    restart(run)
}

fn with_defaults(name: &str) -> Result<SavedRun, String> {
    let entry = crate::require_system(listing(name)?.name)?;
    let title = format!("{} playground", entry.title);
    let mut run = SavedRun { title, seed: (entry.default_run)().seed, ..SavedRun::new(entry.name) };
    let playground = playground_of(&run)?;
    run.seed = playground.seed.unwrap_or(run.seed);
    for (key, value) in playground.settings {
        settings::set(&mut run, key, value);
    }
    if let Some(membership) = playground.membership {
        settings::set(&mut run, membership.spares_key, &membership.spares.to_string());
    }
    Ok(run)
}

/// Changes a setting of a playground, and those that would not go with it. The error is a message
/// for the user.
pub fn change_setting(run: &mut SavedRun, key: &str, value: &str) -> Result<(), String> {
    let playground = playground_of(run)?;
    crate::change_setting(run, key, value)?;
    for switch in playground.switches {
        if playground.deployment == Some(key) && switch.not_with == Some(value) {
            crate::change_setting(run, switch.key, "off")?;
        }
        if let Some((coupled, [off, on])) = switch.coupled.filter(|_| switch.key == key) {
            crate::change_setting(run, coupled, if value == "off" { off } else { on })?;
        }
    }
    if playground.sizes[0].0 == key
        && let Ok(members) = value.parse::<u8>()
    {
        given::resize(run, members.into());
        if let Some(membership) = playground.membership {
            let spares =
                membership.spares.min(membership.servers_max.saturating_sub(members.into()));
            crate::change_setting(run, membership.spares_key, &spares.to_string())?;
        }
    }
    Ok(())
}

fn playground_of(run: &SavedRun) -> Result<&'static Playground, String> {
    let system = crate::require_system(&run.system)?.system;
    system.spec().playground.ok_or_else(|| "This system has no playground".to_owned())
}

/// A run without interventions, saved at the moment at which its playground opens.
pub fn restart(mut run: SavedRun) -> Result<SavedRun, String> {
    let playground = playground_of(&run)?;
    run.script.clear();
    if let Some(command) = playground.first_command {
        for (index, name) in (0..).zip(crate::open(&run)?.faults().client_names()) {
            let trigger = Trigger::At(FIRST_COMMAND_US + index * COMMAND_GAP_US);
            let command = command.replace("{number}", &(index + 1).to_string());
            run.script.push(Action::new(trigger, &format!("{name} {command}"), ""));
        }
    }
    saved_at(&run, playground.ready_us)
}

/// The same on the whiteboard, where nothing has happened yet but what the user cannot steer.
pub fn restart_on_whiteboard(mut run: SavedRun) -> Result<SavedRun, String> {
    let playground = playground_of(&run)?;
    // Sessions are open by then. In the other systems, even the first election is a move.
    let at_us = if whiteboard_of(&run)?.is_timed() { playground.ready_us } else { 1 };
    run.script = vec![Action::new(Trigger::At(at_us), WHITEBOARD, "")];
    saved_at(&run, at_us)
}

/// The start of a run on the whiteboard, with the protocol as its paper has it. The settings that its
/// bug needs stay, and so do the sizes that the user has chosen on the whiteboard of `earlier`.
pub fn on_whiteboard(mut run: SavedRun, earlier: &SavedRun) -> Result<SavedRun, String> {
    let given = run.clone();
    let sizes = playground_of(&run)?.sizes;
    let began_there = earlier.script.iter().any(|action| action.command() == WHITEBOARD);
    for (key, value) in whiteboard_of(&run)?.settings {
        if !began_there || sizes.iter().all(|(size, _)| size != key) {
            // Another setting may need what the paper lacks, as ReadIndex needs no-ops.
            let mut changed = run.clone();
            if crate::change_setting(&mut changed, key, value).is_ok()
                && crate::open(&changed).is_ok()
            {
                run = changed;
            }
        }
    }
    copy_bug(&given, &mut run)?;
    restart_on_whiteboard(run)
}

/// The run with which the whiteboard of a system begins.
pub fn start_on_whiteboard(name: &str) -> Result<SavedRun, String> {
    let run = with_defaults(name)?;
    on_whiteboard(run.clone(), &run)
}

fn whiteboard_of(run: &SavedRun) -> Result<&'static WhiteboardSpec, String> {
    Ok(crate::require_system(&run.system)?.system.spec().whiteboard)
}

fn saved_at(run: &SavedRun, at_us: u64) -> Result<SavedRun, String> {
    let mut simulation = crate::open(run)?;
    decks::seek_time(&mut simulation, at_us);
    Ok(simulation.save(OpensAt::Playhead))
}
