//! A user who takes their time over an experiment, remembers the captions, and times the result.

use system_api::{Cue, Experiment};
use view_model::{Lanes, RequestTally, Selection, Topic};

use super::{FRAME_MS, User};
use crate::features::faults::partition::PartitionEdit;
use crate::features::playground::show;
use crate::ui::intent::{FaultAction, PlaybackAction, PlaygroundIntent};

/// How long a user takes from an action or a result to the next action, in seconds.
pub(super) const WAITS_S: [f64; 2] = [1.0, 7.0];
/// The longest time from the last action to a result.
const RESULT_S_MAX: f64 = 15.0;
/// How long a result must stay after it was told, if it is the last one.
pub(super) const AFTERWARDS_S: f64 = 20.0;

pub(super) struct Visitor {
    pub(super) user: User,
    wait_s: f64,
    earlier_requests: u32,
    since_action_s: f64,
    /// The time from the last action to the last result that was awaited.
    pub(super) result_s: f64,
    /// The lines of the caption row whenever they have changed, with `since_action_s`.
    seen: Vec<(f64, String)>,
    /// What is on screen before the first action is no result.
    has_begun: bool,
}

impl Visitor {
    pub(super) fn new(system: &str, wait_s: f64) -> Self {
        let mut visitor = Self {
            user: User::play(system),
            wait_s,
            earlier_requests: 0,
            since_action_s: 0.0,
            result_s: 0.0,
            seen: Vec::new(),
            has_begun: false,
        };
        (visitor.earlier_requests, _) = visitor.all_requests();
        visitor
    }

    pub(super) fn screen(&self) -> String {
        self.user.screen()
    }

    fn look(&mut self) {
        let screen = self.screen();
        for raw in ["0x", "zxid", "fsync", "of request", "receives the command", "{"] {
            assert!(!screen.contains(raw), "{screen}");
        }
        if self.has_begun && self.seen.last().is_none_or(|(_, last)| *last != screen) {
            self.seen.push((self.since_action_s, screen));
        }
    }

    pub(super) fn watch(&mut self, seconds: f64) {
        let mut left_ms = seconds * 1_000.0;
        while 0.0 < left_ms {
            self.user.frame();
            self.since_action_s += FRAME_MS / 1_000.0;
            self.look();
            left_ms -= FRAME_MS;
        }
    }

    pub(super) fn transcript(&self) -> String {
        let lines: Vec<_> =
            self.seen.iter().map(|(at_s, screen)| format!("\n{at_s:6} {screen}")).collect();
        lines.concat()
    }

    pub(super) fn has_seen(&self, text: &str) -> bool {
        self.seen.iter().any(|(_, screen)| screen.contains(text))
    }

    /// Watches until the caption row has had this text.
    pub(super) fn reads(&mut self, text: &str) {
        self.waits_for(text, |visitor| visitor.has_seen(text));
    }

    pub(super) fn waits_for(&mut self, result: &str, has_come: impl Fn(&Self) -> bool) {
        while !has_come(self) {
            assert!(
                self.since_action_s < RESULT_S_MAX,
                "“{result}” is late: {}",
                self.transcript()
            );
            self.watch(FRAME_MS / 1_000.0);
            self.result_s = self.since_action_s;
        }
    }

    /// Like [`Self::reads`], and that stays on screen.
    pub(super) fn ends_with(&mut self, text: &str) {
        self.reads(text);
        self.watch(AFTERWARDS_S);
        assert!(self.screen().contains(text), "“{text}” has gone: {}", self.transcript());
    }

    /// Takes the time to find a control, and uses it.
    pub(super) fn act(&mut self, action: impl FnOnce(&mut User)) {
        self.watch(self.wait_s);
        self.act_now(action);
    }

    fn act_now(&mut self, action: impl FnOnce(&mut User)) {
        self.has_begun = true;
        action(&mut self.user);
        self.since_action_s = 0.0;
        self.look();
    }

    pub(super) fn press(&mut self, node: &str, label: &str) {
        self.act(|user| user.press(node, label));
    }

    /// Selects a node, and presses the button of a common fault, or of its repair.
    pub(super) fn fault(&mut self, node: &str, action: FaultAction) {
        self.user.select(Selection::Actor(self.id(node)));
        self.act(|user| assert_eq!(user.act(|page, fx| action.apply(&mut page.session, fx)), None));
    }

    /// Draws a line around these nodes.
    pub(super) fn cut_off(&mut self, nodes: &[&str]) {
        let cut = PartitionEdit::Cut(nodes.iter().map(|node| self.id(node)).collect());
        self.act(|user| assert_eq!(user.act(|page, fx| cut.apply(&mut page.session, fx)), None));
    }

    /// Goes through the steps by hand.
    pub(super) fn perform(&mut self, experiment: &Experiment) {
        // The other settings only hurry **Show me** along, and the playground has no control for them.
        let playground = self.user.0.playground().unwrap();
        let has_control = |key| {
            playground.deployment == Some(key)
                || playground.switches.iter().any(|switch| switch.key == key)
        };
        for (key, value) in experiment.settings.iter().filter(|(key, _)| has_control(*key)) {
            self.act(|user| _ = user.row(PlaygroundIntent::Setting(key, (*value).to_owned())));
        }
        self.has_begun = experiment.steps.is_empty();
        let mut since_us = 0;
        for &(cue, act) in experiment.steps {
            let due_us = self.user.0.pane().run.simulation.time_of(cue, since_us);
            while self.user.0.session.at_us() < due_us {
                assert!(self.since_action_s < RESULT_S_MAX, "{cue:?}: {}", self.transcript());
                self.watch(FRAME_MS / 1_000.0);
            }
            if cue != Cue::AtOnce {
                self.watch(self.wait_s);
            }
            self.act_now(|user| {
                let notice = user.act(|page, fx| {
                    show::point(Some(act), &mut page.session.runs.active, fx);
                    show::perform(act, &mut page.session, fx);
                });
                assert_eq!((notice, &user.0.pane().command_error), (None, &None), "{act:?}");
            });
            since_us = self.user.0.session.at_us();
        }
    }

    /// Presses **Show me**, and returns the seconds up to its answer.
    pub(super) fn watch_show(&mut self) -> f64 {
        self.act(User::show_me);
        while self.user.0.pane().answered.is_none() {
            assert!(self.since_action_s < 60.0, "{}", self.transcript());
            self.watch(FRAME_MS / 1_000.0);
        }
        self.since_action_s
    }

    /// The longest time for which the caption has not changed while **Show me** ran.
    pub(super) fn longest_silence_s(&self) -> f64 {
        self.seen.windows(2).map(|pair| pair[1].0 - pair[0].0).fold(0.0, f64::max)
    }

    pub(super) fn play_or_pause(&mut self) {
        self.act(|user| {
            _ = user.act(|page, fx| page.perform_playback(PlaybackAction::PlayPause, fx));
        });
    }

    pub(super) fn id(&self, node: &str) -> scene::ActorId {
        let actors = &self.user.0.pane().data.frame.scene.actors;
        actors.iter().find(|actor| actor.name == node).expect(node).id
    }

    pub(super) fn lanes(&self) -> Lanes {
        self.user.0.pane().run.simulation.timeline().lanes()
    }

    /// The nodes that the first such lane has now.
    pub(super) fn now(&self, is_topic: fn(&Topic) -> bool) -> String {
        let lanes = self.lanes();
        let lane = lanes.lanes.iter().find(|lane| is_topic(&lane.topic)).unwrap();
        lanes.list(lane.last().value.nodes()).into()
    }

    pub(super) fn leader(&self) -> String {
        self.now(|topic| *topic == Topic::Leader)
    }

    pub(super) fn holders(&self) -> String {
        self.now(|topic| matches!(topic, Topic::Holder(_)))
    }

    pub(super) fn chosen(&self) -> Vec<String> {
        let lanes = self.lanes();
        let last = lanes.get(&Topic::Chosen).unwrap().last();
        last.value.chosen().into_iter().map(str::to_owned).collect()
    }

    /// How many requests have succeeded since the playground opened, and how many have failed.
    pub(super) fn requests(&self) -> (u32, u32) {
        let (succeeded, failed) = self.all_requests();
        (succeeded - self.earlier_requests, failed)
    }

    fn all_requests(&self) -> (u32, u32) {
        let lanes = self.lanes();
        let intervals = lanes.get(&Topic::Requests(None)).map_or(&[][..], |lane| &lane.intervals);
        let all = intervals.iter().map(|interval| interval.requests).reduce(RequestTally::plus);
        all.map_or((0, 0), |all| (all.succeeded, all.failed()))
    }

    /// The znodes or keys that the waiting candidates watch.
    pub(super) fn watched(&self) -> Vec<String> {
        let lanes = self.lanes();
        let queue = lanes.lanes.iter().find(|lane| matches!(lane.topic, Topic::Queue(_))).unwrap();
        queue.last().value.waiters().iter().filter_map(|waiter| waiter.watches.clone()).collect()
    }

    /// The instances in the list of a caller or a registry.
    pub(super) fn listed_by(&self, node: &str) -> Vec<&str> {
        let actor = self.user.0.pane().data.frame.scene.actor(self.id(node)).unwrap();
        actor.entries.iter().flatten().map(|entry| entry.name.as_str()).collect()
    }

    pub(super) fn is_violated(&self) -> bool {
        self.user.0.pane().data.frame.violation.is_some()
    }
}
