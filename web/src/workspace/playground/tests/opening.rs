//! What a playground does before the user has touched it, and what a link to it at rest shows.

use catalog::LISTINGS;

use super::User;
use crate::features::caption::CaptionText;
use crate::test_support::address;
use crate::ui::intent::{PlaygroundIntent, RunAction};

impl User {
    fn large_line(&self) -> String {
        self.0.caption_row().text.announcement()
    }
}

#[test]
fn something_happens_by_itself() {
    for (system, result) in [
        ("raft", "is the leader"),
        ("etcd", "x = 1"),
        ("paxos", "pasta"),
        ("pbft", "x = 1"),
        ("redis", "c1 holds"),
    ] {
        let mut user = User::open(&catalog::playground::link(system));
        user.reads(result);
        assert!(!user.0.pane().data.frame.can_undo, "{system}");
        user.assert_link_replays();
    }
}

#[test]
fn experiments_and_the_whiteboard_begin_without_the_opening() {
    let starts: [fn(&mut User); 3] = [
        |user| _ = user.row(PlaygroundIntent::StartOver),
        |user| _ = user.row(PlaygroundIntent::Try(0)),
        |user| _ = user.act(|page, fx| page.perform_run_action(RunAction::Whiteboard, fx)),
    ];
    for start in starts {
        let mut user = User::open("#play=paxos");
        user.reads("pasta");
        start(&mut user);
        (0..20).for_each(|_| user.frame());
        let picture = render::text::paint(&user.0.pane().data.frame.scene);
        assert!(!picture.contains("pasta"), "{picture}");
    }
}

#[test]
fn link_at_rest_has_the_same_caption() {
    let mut differences = Vec::new();
    for system in LISTINGS {
        for experiment in User::play(system.name).0.playground().unwrap().experiments.iter().take(2)
        {
            let mut user = User::open(&format!("#play={}&try={}", system.name, experiment.id));
            user.show_me();
            while user.0.pane().answered.is_none() {
                user.frame();
            }
            user.act(|page, _| page.session.play());
            let mut rests = 0;
            for frame in 0..200 {
                user.frame();
                let is_status = matches!(user.0.caption_row().text, CaptionText::Playground { .. })
                    && user.0.pane().status.is_some();
                if is_status && frame % 5 == 0 && rests < 2 {
                    rests += 1;
                    let linked = User::open(&address(&user.0));
                    if linked.large_line() != user.large_line() {
                        differences.push((user.large_line(), linked.large_line()));
                    }
                }
                if rests == 2 {
                    break;
                }
            }
            assert!(rests > 0, "{} never comes to rest", experiment.id);
        }
    }
    assert!(differences.is_empty(), "{differences:#?}");
}
