//! The standard commands for Byzantine behaviour are aliases of the stored ones.

use playback::{Seek, Simulation};
use run_format::file;
use scene::Window;
use synod_pbft_model::ENTRY;
use view_model::ActionStatus;

/// The digest of a short run in which s1 gets this command. None if the command is not carried out.
fn digest(command: &str) -> Option<String> {
    let text = format!("system = \"pbft\"\n[[action]]\nat = \"1ms\"\ndo = \"s1 {command}\"");
    let mut simulation =
        Simulation::open(ENTRY.system, &file::read(&text).expect("the file is valid")).ok()?;
    simulation.seek(Seek::To(300_000), u32::MAX);
    let is_done =
        matches!(simulation.frame(Window::default()).script[0].state, ActionStatus::Done(_));
    is_done.then(|| simulation.position().digest)
}

#[test]
fn aliases_give_same_digest() {
    let mut digests = Vec::new();
    for (standard, stored) in [
        ("silent", "silent"),
        ("omit half", "silent-towards half"),
        ("omit s2", "silent-towards s2"),
        ("delay", "slow"),
        ("equivocate", "two-stories"),
        ("equivocate together", "two-stories together"),
        ("equivocate with s3", "two-stories with s3"),
        ("twins", "two-copies"),
        ("wrong-digest", "wrong-digest"),
        ("wrong-sequence", "wrong-number"),
        ("wrong-view", "wrong-view"),
        ("impersonate", "wrong-name"),
        ("replay", "old-messages"),
        ("invalid-certificate", "thin-certificate"),
        ("stale-view-change", "old-view-change"),
        ("invalid-new-view", "wrong-new-view"),
        ("wrong-checkpoint", "wrong-checkpoint"),
        ("wrong-reply", "wrong-answer"),
    ] {
        let expected = digest(&format!("lie {stored}")).expect(stored);
        assert_eq!(digest(&format!("byzantine {standard}")).as_ref(), Some(&expected));
        assert!(!digests.contains(&expected), "{standard} is a distinct behaviour");
        digests.push(expected);
    }
}

#[test]
fn rejects_invalid_behaviour_arguments() {
    for arguments in ["", "omit", "omit c1", "equivocate with", "twins s2", "gossip"] {
        assert_eq!(digest(&format!("byzantine {arguments}")), None, "{arguments}");
    }
}
