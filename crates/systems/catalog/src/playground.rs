//! The free runs with which the playgrounds open.

mod chaos;

use playback::OpensAt;
use run_format::{Action, SavedRun, Trigger};
use system_api::Playground;

pub use self::chaos::Chaos;
use crate::{LISTINGS, Listing, decks, normalize_name, settings};

/// When the first candidate joins, and how long after it each further one, so that they queue in the
/// order of their names.
const FIRST_JOIN_US: u64 = 600_000;
const JOIN_GAP_US: u64 = 200_000;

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

/// The run with which a playground opens. The error is a message for the user.
pub fn start(name: &str) -> Result<SavedRun, String> {
    restart(with_defaults(name)?)
}

/// The same with the names, the sizes and the deployment of an earlier run of its system.
pub fn start_like(earlier: &SavedRun) -> Result<SavedRun, String> {
    let mut run = with_defaults(&earlier.system)?;
    let playground = playground_of(&run)?;
    let sizes = playground.sizes.iter().map(|(key, _)| *key);
    let forms = crate::open(earlier)?.setup().settings();
    for key in playground.deployment.into_iter().chain(sizes) {
        if let Some(form) = forms.iter().find(|form| form.key == key) {
            crate::change_setting(&mut run, key, &form.value)?;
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
    for (key, value) in playground_of(&run)?.settings {
        settings::set(&mut run, key, value);
    }
    Ok(run)
}

fn playground_of(run: &SavedRun) -> Result<&'static Playground, String> {
    let system = crate::require_system(&run.system)?.system;
    system.playground().ok_or_else(|| "This system has no playground".to_owned())
}

/// A run without interventions, saved at the moment when its cluster has started.
pub fn restart(mut run: SavedRun) -> Result<SavedRun, String> {
    let playground = playground_of(&run)?;
    if let Some(join) = playground.join {
        run.script.clear();
        let clients = crate::open(&run)?.faults().clients();
        for (index, _) in (0..).zip(clients) {
            let trigger = Trigger::At(FIRST_JOIN_US + index * JOIN_GAP_US);
            run.script.push(Action::new(trigger, &format!("c{} {join}", index + 1), ""));
        }
    }
    let mut simulation = crate::open(&run)?;
    decks::seek_time(&mut simulation, playground.ready_us);
    Ok(simulation.save(OpensAt::Playhead))
}
