//! Holds the display names of a run against its nodes.

use run_format::names::ids;
use run_format::{DisplayNames, SavedRun};
use system_api::{Config, Roster, SystemRef};

/// Removes the names that other settings or another system have left without a node, or have made
/// ambiguous. A run with invalid settings keeps them all.
pub fn drop_unused_names(system: SystemRef, saved: &mut SavedRun) {
    if saved.names.is_empty() {
        return;
    }
    let Ok(config) = Config::read(system, saved) else { return };
    let roster = &config.roster;
    saved.names.retain(|id, name| roster.node(id).is_some() && id_within(name, roster).is_none());
}

/// Refuses a name that could be taken for the id of a node. The error is a message for the user.
pub(crate) fn check(names: &DisplayNames, roster: &Roster) -> Result<(), String> {
    for (id, name) in names.iter() {
        if let Some(other) = id_within(name, roster) {
            return Err(format!(
                "The name of {id} could be taken for the id {other}; choose another"
            ));
        }
    }
    Ok(())
}

/// The id that a name has as a word, or spells with capitals. Any number counts, because the cluster
/// may grow.
fn id_within(name: &str, roster: &Roster) -> Option<String> {
    let lowercase = name.to_ascii_lowercase();
    let whole = ids(&lowercase).filter(|id| *id == lowercase);
    let has_group = |id: &&str| {
        let prefix = id.trim_end_matches(|c: char| c.is_ascii_digit());
        roster.node(&format!("{prefix}1")).is_some()
    };
    ids(name).chain(whole).find(has_group).map(str::to_owned)
}

#[cfg(test)]
mod tests {
    use raft_model::RaftKv;
    use scene::Window;

    use super::*;
    use crate::input::control::{OpensAt, Seek, TargetEvent};
    use crate::simulation::Simulation;

    fn names(id: &str, name: &str) -> DisplayNames {
        let mut names = DisplayNames::default();
        names.set(id, name).unwrap();
        names
    }

    #[test]
    fn name_must_not_look_like_an_id() {
        for (name, opens) in
            [("S2", false), ("old c7", false), ("Amazon S3", true), ("db1", true), ("dc1", true)]
        {
            let saved = SavedRun { names: names("s1", name), ..SavedRun::new("raft") };
            assert_eq!(Simulation::open(&RaftKv, &saved).is_ok(), opens, "{name}");
        }
    }

    #[test]
    fn name_without_node_is_reported_and_dropped() {
        let mut saved = SavedRun { names: names("s9", "Oslo"), ..SavedRun::new("raft") };
        let warnings = Simulation::open(&RaftKv, &saved).unwrap().setup().warnings();
        assert!(warnings[0].message.contains("“s9” in `names`"), "{warnings:?}");
        drop_unused_names(&RaftKv, &mut saved);
        assert!(saved.names.is_empty());
    }

    #[test]
    fn renaming_changes_only_what_is_shown() {
        let mut simulation = Simulation::open(&RaftKv, &SavedRun::new("raft")).unwrap();
        simulation.seek(Seek::Until(TargetEvent::Leader, 10_000_000), u32::MAX);
        simulation.intervene("crash s2").unwrap();
        let before = simulation.save(OpensAt::Playhead);
        simulation.set_names(names("s2", "Dublin")).unwrap();
        let expected = SavedRun { names: names("s2", "Dublin"), ..before };
        assert_eq!(simulation.save(OpensAt::Playhead), expected);
        let frame = simulation.frame(Window::default());
        let actor = &frame.scene.actors[1];
        assert_eq!((&*actor.name, &*actor.display_name), ("s2", "Dublin"));
        assert!(frame.narration.headline.starts_with("Dublin crashes"));
        assert_eq!(frame.faults[0].text, "Dublin is down");
        assert_eq!(frame.faults[0].heal, "restart s2");
    }
}
