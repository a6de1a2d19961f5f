//! What the buttons of the dock say and do.

use catalog::LISTINGS;

use super::*;
use crate::test_support::{last_notice, workspace};
use crate::ui::effect::Effects;
use crate::workspace::Workspace;

struct User(Workspace);

impl User {
    fn open(link: &str) -> Self {
        let mut user = Self(workspace(link));
        user.act(|page, fx| page.session.finish_seek(fx));
        user
    }

    /// Raft, once s1 leads.
    fn with_leader() -> Self {
        let mut user = Self::open("#play=raft");
        user.wait_ms(300);
        user
    }

    fn act(&mut self, input: impl FnOnce(&mut Workspace, &mut Effects)) {
        let fx = &mut Effects::default();
        input(&mut self.0, fx);
        self.0.refresh(fx);
        assert_eq!((last_notice(fx), &self.0.pane().command_error), (None, &None));
    }

    fn wait_ms(&mut self, ms: u64) {
        let later_us = self.0.session.at_us() + ms * 1_000;
        self.act(|page, fx| {
            crate::features::playground::show::arrive(later_us, &mut page.session, fx);
        });
    }

    fn select(&mut self, name: &str) {
        let actors = &self.0.pane().data.frame.scene.actors;
        let node = actors.iter().find(|actor| actor.name == name).unwrap().id;
        self.act(|page, fx| {
            page.view.select(Some(Selection::Actor(node)), &mut page.session.runs.active, fx);
        });
    }

    /// The buttons that are not under More.
    fn buttons(&self) -> Vec<Verb> {
        let Dock { own, shown, faults, .. } = Dock::new(&self.0.session.runs);
        own.into_iter().take(shown).chain(faults).collect()
    }

    fn labels(&self) -> Vec<String> {
        self.buttons().into_iter().map(|verb| verb.label).collect()
    }

    fn press(&mut self, label: &str) {
        let verb = self.buttons().into_iter().find(|verb| verb.label == label);
        let intent = verb.and_then(|verb| verb.intent(String::new()));
        let Some(Intent::Fault(fault)) = intent else { panic!("{label}: {:?}", self.labels()) };
        self.act(|page, fx| fault.apply(&mut page.session, fx));
    }

    fn leaders(&self) -> Vec<&str> {
        let actors = self.0.pane().data.frame.scene.actors.iter();
        actors.filter(|actor| actor.is_leader).map(|actor| actor.name.as_str()).collect()
    }
}

#[test]
fn first_press_can_be_the_job_a_crash_or_a_partition() {
    for system in LISTINGS {
        let link = catalog::playground::link(system.name);
        let labels = User::open(&link).labels();
        assert_eq!(labels.len(), 5, "{labels:?}");
        for label in [&labels[0], &labels[2], &labels[4]] {
            let mut user = User::open(&link);
            user.press(label);
            assert!(user.0.pane().data.frame.can_undo, "{}: {label}", system.name);
        }
    }
}

#[test]
fn crash_asks_for_a_node_while_nobody_leads() {
    let mut user = User::with_leader();
    assert_eq!(user.labels(), ["Write x = 7", "Time out s2", "Crash s1", "Restart", "Partition"]);
    user.press("Crash s1");
    assert_eq!(user.labels()[2..], ["Crash…", "Restart s1", "Partition…"]);
    let Press::Choose(choices) = &user.buttons()[2].press else { panic!("it asks") };
    assert!(choices.len() == 6 && choices.iter().all(|verb| verb.label != "Crash s1"));

    user.wait_ms(1_000);
    assert_eq!(user.labels()[2], format!("Crash {}", user.leaders()[0]));
    user.press("Restart s1");
    assert_eq!(user.0.pane().data.frame.faults, []);
}

#[test]
fn partition_makes_two_leaders_and_names_the_newer() {
    let mut user = User::with_leader();
    user.press("Partition");
    user.wait_ms(1_000);
    let ["s1", newer] = user.leaders()[..] else { panic!("{:?}", user.leaders()) };
    assert_eq!(user.labels()[2..], [&format!("Crash {newer}"), "Restart", "Heal"]);

    // Each side has a client.
    user.press("Write x = 7");
    user.select("s1");
    assert_eq!(Dock::new(&user.0.session.runs).about, None);
    user.press("Heal");
    assert_eq!(user.0.pane().data.frame.faults, []);
}

#[test]
fn selection_takes_the_place_of_the_protagonist() {
    let mut user = User::with_leader();
    user.select("s3");
    assert_eq!(
        user.labels(),
        ["Time out", "Pause s3", "Isolate s3", "Crash s3", "Restart", "Partition"]
    );
    user.press("Crash s3");
    assert_eq!(
        user.labels().last_chunk(),
        Some(&["Crash", "Restart s3", "Partition"].map(String::from))
    );
}

#[test]
fn request_without_its_field_sends_the_example() {
    let mut user = User::with_leader();
    user.select("c1");
    user.press("Write");
    assert_eq!(user.0.pane().run.simulation.interventions()[0].command, "c1 put x 7");
}

#[test]
fn paused_holder_can_be_resumed_after_another_has_the_lock() {
    let mut user = User::open("#play=redis");
    user.wait_ms(100);
    user.press("Pause c1");
    user.press("Let c2 lock");
    user.wait_ms(14_000);
    assert_eq!(user.labels()[1..3], ["Resume c1", "Crash c2"]);
}

#[test]
fn show_me_lights_a_button_that_is_in_view() {
    use crate::features::playground::show;
    for system in LISTINGS {
        let link = catalog::playground::link(system.name);
        for experiment in User::open(&link).0.playground().unwrap().experiments {
            let mut user = User::open(&format!("{link}&try={}", experiment.id));
            let Some(&(_, act)) = experiment.steps.first() else { continue };
            user.act(|page, fx| show::point(Some(act), &mut page.session.runs.active, fx));
            assert!(user.buttons().iter().any(|verb| verb.is_lit), "{}", experiment.id);
        }
    }
}

#[test]
fn crash_hits_the_leader_of_each_compared_run() {
    let mut user = User::open(&format!("#scenario={}", catalog::COMPARISONS[0].slug));
    user.wait_ms(1_500);
    user.act(|page, fx| {
        page.session.sync_fully(fx);
        page.session.refresh(fx);
    });
    let crash = user.buttons().remove(0);
    let Press::Send(Intent::Fault(FaultIntent::InBothRuns(own, other))) = crash.press else {
        panic!("{crash:?}")
    };
    user.press(&crash.label);
    let runs = &user.0.session.runs;
    for (pane, command) in [(&runs.active, own), (runs.other().unwrap(), other)] {
        assert_eq!(pane.run.simulation.interventions()[0].command, command);
    }
}
