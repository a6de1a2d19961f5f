//! The page opens a playground that a release has shared as its link has it, and not as a new one
//! starts. The command's tests compare the same links with what that release recorded.

use catalog::links::{Link, LinkContent};
use playback::Seek;

use crate::session::player::PendingSeek;
use crate::test_support::workspace;
use crate::ui::effect::Effects;

const PLAYGROUNDS_4B165C9D: &str =
    include_str!("../../../../../crates/cli/tests/compatibility/4b165c9d-playgrounds.jsonl");
const PLAYGROUNDS_8B373B7D: &str =
    include_str!("../../../../../crates/cli/tests/compatibility/8b373b7d-playgrounds.jsonl");

#[test]
fn released_playgrounds_open_as_they_were_shared() {
    for line in PLAYGROUNDS_4B165C9D.lines().chain(PLAYGROUNDS_8B373B7D.lines()) {
        // This crate has no parser for JSON, and a link has no quotes.
        let link = line.split('"').find(|text| text.starts_with("#s=")).expect("a line has a link");
        let LinkContent::Runs(stored) = Link::parse(link).content else { panic!("{link}") };
        let mut expected = catalog::open(&stored.first).expect("a released run opens");
        expected.seek_through_violations(Seek::SavedPosition);

        let mut page = workspace(link);
        let fx = &mut Effects::default();
        page.session.finish_seek(fx);
        page.refresh(fx);

        assert!(page.playground().is_some(), "{link}");
        let opened = &page.pane().run.simulation;
        assert_eq!(opened.setup().settings(), expected.setup().settings(), "{link}");
        assert_eq!(opened.position().digest, expected.position().digest, "{link}");

        // In 1.2, `state()` had every node at the index of its id, also the spares.
        let scene = page.pane().frame_with_spares().scene;
        let ids = scene.actors.iter().map(|actor| actor.id);
        assert!(ids.eq(0..expected.setup().config().roster.count()), "{link}");
    }
}

#[test]
fn pause_holds_while_a_playground_opens() {
    let mut page = workspace("");
    let fx = &mut Effects::default();
    page.open_playground("zookeeper", fx).unwrap();
    // A slow machine needs several frames to reach the moment at which it opens.
    let seek = PendingSeek { target: Seek::To(5_000_000), reply: None, resumes: false };
    page.session.player.pending_seek = Some(seek);
    page.session.play_on_arrival();
    page.session.pause_by_user(fx);
    page.session.finish_seek(fx);
    assert!(!page.session.player.will_play());
}
