//! The rules beside a playground, a scenario and a slide, and what the page says of an injected bug.

use catalog::links::Link;
use view_model::CodeLine;

use super::*;
use crate::features::caption::CaptionText;
use crate::pane::run::Origin;
use crate::ui::intent::{PlaybackIntent, ViewAction, ViewIntent};
use crate::workspace::Restart;

impl User {
    fn toggle_rules(&mut self) {
        self.act(|page, fx| page.perform_view_action(ViewAction::Rules, fx));
    }

    fn rule(&self) -> &view_model::Pseudocode {
        &self.0.view.rules.content.as_ref().expect("the rules are open").rule
    }

    /// The lit lines of the rule on screen.
    fn lit(&self) -> Vec<CodeLine> {
        self.rule().lines.iter().filter(|line| line.is_reported).cloned().collect()
    }

    fn lit_node(&self) -> Option<String> {
        self.0.view.rules.content.as_ref()?.lit.clone().map(|(_, node)| node)
    }

    fn inject_bug(&mut self, name: Option<&str>) {
        let bugs = self.0.pane().run.system.bugs;
        let bug = name.map(|name| bugs.iter().find(|bug| bug.name == name).unwrap());
        self.act(|page, fx| page.restart(&Restart::Bug(bug), fx));
    }

    fn captions(&self) -> Vec<String> {
        let script = self.0.pane().run.saved.script.iter();
        script.map(|action| action.caption.clone()).filter(|text| !text.is_empty()).collect()
    }
}

#[test]
fn lit_line_changes_only_with_the_caption() {
    let mut user = User::play("raft");
    user.toggle_rules();
    user.inject("crash leader");
    assert_eq!(user.lit(), []);
    let mut seen = Vec::new();
    for _ in 0..80 {
        let (caption, lit) = (user.0.pane().data.frame.narration.clone(), user.lit());
        user.frame();
        if user.0.pane().data.frame.narration == caption {
            assert_eq!(user.lit(), lit, "{caption:?}");
        }
        seen.extend(user.lit());
    }
    assert!(seen.iter().any(|line| line.code.contains("become the leader")), "{seen:#?}");
}

#[test]
fn single_steps_and_selection_light_their_lines() {
    let mut user = User::play("raft");
    user.toggle_rules();
    let mut nodes = Vec::new();
    for _ in 0..12 {
        user.act(|page, fx| page.session.seek(Seek::Step, fx));
        nodes.extend(user.lit_node());
    }
    nodes.dedup();
    assert!(nodes.len() > 2, "{nodes:?}");
    user.select(Selection::Actor(1));
    assert_eq!(user.lit_node().as_deref(), Some("s2"));
}

#[test]
fn chosen_rule_stays_until_the_user_acts() {
    let mut user = User::play("raft");
    user.toggle_rules();
    user.inject("crash leader");
    user.act(|page, fx| page.handle_view(ViewIntent::Rule("Voting"), fx));
    user.reads("leads");
    assert_eq!(user.rule().title, "Voting");
    user.inject("crash leader");
    (0..80).for_each(|_| user.frame());
    assert_ne!(user.rule().title, "Voting");
}

#[test]
fn link_keeps_the_rules_open() {
    for listing in LISTINGS {
        let mut user = User::open(&catalog::playground::link(listing.name));
        user.toggle_rules();
        let mut linked = User::open(&address(&user.0));
        assert_eq!(linked.rule().title, user.rule().title, "{}", listing.name);
        linked.toggle_rules();
        assert!(!User::open(&address(&linked.0)).0.algorithm().shows_rules());
    }
}

#[test]
fn slide_opens_with_its_rule_but_not_at_a_question() {
    const DECK: &str = "deck = 1\n[[slide]]\nscenario = 'double-vote'\ncode = 'voting'\n\
        [[slide]]\nscenario = 'double-vote'\n";
    let mut user = User::open("");
    user.act(|page, fx| page.follow_link(&Link::parse(DECK), fx).unwrap());
    assert_eq!((user.rule().title, user.0.algorithm().shows_rules()), ("Voting", true));
    while !user.0.quiz().is_asking() {
        user.act(|page, fx| page.perform_playback(PlaybackAction::NextStop, fx));
        user.frame();
    }
    assert!(user.0.view.rules.is_open && !user.0.algorithm().shows_rules());
    user.act(|page, fx| page.go_to_slide(1, fx));
    assert!(user.0.algorithm().offers_rules() && !user.0.algorithm().shows_rules());
}

#[test]
fn reworded_copy_of_a_scenario_keeps_its_words() {
    let mut user = User::open("#scenario=election-restriction");
    let mut copy = user.0.pane().run.without_interventions();
    let first = copy.script.iter_mut().find(|action| !action.caption.is_empty()).unwrap();
    first.caption = "In my own words.".to_owned();
    user.act(|page, fx| page.open(copy, Origin::LinkWithStops, fx).unwrap());
    user.inject_bug(Some("longer-log-only"));
    assert_eq!(user.captions()[0], "In my own words.");
}

#[test]
fn example_shows_its_changed_lines() {
    let user = User::open("#scenario=double-vote");
    let [line] = user.0.algorithm().changed_lines() else { panic!("the bug changes one line") };
    assert!(line.changed_by.contains(&"vote-not-durable"));
    assert_eq!(User::open("#scenario=first-election").0.algorithm().changed_lines(), []);
}

#[test]
fn shared_moment_shows_its_violation() {
    let mut user = User::open("#scenario=old-term-entry-broken&stop=99");
    user.0.view.needs_timeline = false;
    let violation = user.0.caption_row().violation.expect("it has happened");
    assert_eq!(violation.start_us, Some(0));
    user.act(|page, fx| page.session.handle(&PlaybackIntent::PlayFrom(0), fx));
    assert!(user.0.session.player.is_playing() && user.0.caption_row().violation.is_none());
}

#[test]
fn removing_a_bug_brings_back_the_replicas_that_it_took() {
    let mut user = User::play("pbft");
    let size = |user: &User| user.0.pane().data.frame.scene.actors.len();
    let before = size(&user);
    let mut bugs = user.0.pane().run.system.bugs.iter();
    let bug = bugs.find(|bug| bug.needs.iter().any(|(key, _)| *key == "replicas")).unwrap();
    user.inject_bug(Some(bug.name));
    assert!(size(&user) < before);
    user.inject_bug(None);
    assert_eq!((size(&user), user.0.pane().data.frame.bug), (before, None));
}

#[test]
fn captions_stop_where_a_bug_changes_the_run() {
    let mut user = User::open("#scenario=election-restriction");
    let written = user.captions();
    user.inject_bug(Some("longer-log-only"));
    let kept = user.captions();
    assert!(!kept.is_empty() && kept.len() < written.len() && written.starts_with(&kept));
    assert!(kept.iter().all(|caption| !caption.contains("s3 denies")), "{kept:#?}");
    let end_us = user.0.pane().run.saved.length_us();
    // The first seek stops at the violation.
    for _ in 0..2 {
        user.act(|page, fx| page.session.seek(Seek::To(end_us), fx));
    }
    assert_eq!(user.0.session.at_us(), end_us);
    assert!(matches!(user.0.caption_row().text, CaptionText::Event(_)));

    user.inject_bug(None);
    assert_eq!(user.captions(), written);
    // This setting makes no difference without leases.
    let drift = vec![("clock-drift".to_owned(), "50".to_owned())];
    user.act(|page, fx| page.restart(&Restart::Settings(drift), fx));
    assert!(user.0.pane().run.saved.config.iter().any(|setting| setting.key == "clock-drift"));
    assert_eq!(user.captions(), written);
}

#[test]
fn slide_on_a_phone_shows_its_rule_on_request() {
    const DECK: &str = "deck = 1\n[[slide]]\nscenario = 'double-vote'\ncode = 'voting'\n";
    let mut user = User::open("");
    user.0.view.is_narrow = || true;
    user.act(|page, fx| page.follow_link(&Link::parse(DECK), fx).unwrap());
    assert!(!user.0.algorithm().shows_rules());
    user.toggle_rules();
    assert_eq!(user.rule().title, "Voting");
}
