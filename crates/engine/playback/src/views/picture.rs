//! The picture at the playhead: the scene, the timeline, invariants and faults.

use protocol::{Micros, NodeId};
use run_format::duration::show_us;
use run_format::{Action, Detail, Expect, Intervention, Trigger};
use scene::{Actor, Group, Lifecycle, Link, LinkState, Scene, TimerArc, Tone, Window};
use sim::{ActiveFaults, PacketId, Sentence, sentence};
use system_api::{Role, note_text};
use verify::{ActionState, Property, SkippedIntervention, Violation};
use view_model::{
    ActionStatus, Band, Branch, Frame, InvariantState, InvariantStatus, Mark, Narration,
    ScriptAction, Skipped, Timeline, ViolationReport, Weight,
};

use super::event_buffer::EventKind;
use super::marks::decode;
use super::{Epoch, SavedBranch, Simulation};

/// A caption of the script is shown this long, unless a key event happens.
const CAPTION_US: u64 = 400_000;

impl Simulation {
    /// The picture at the playhead.
    pub fn frame(&mut self, window: Window) -> Frame {
        let violation = self.run.unexpected().or(self.run.violations().first());
        let mut script = script_actions(&self.saved.script, self.run.actions());
        self.mark_rescheduled(&mut script);
        let mut scene = self.scene(window);
        scene.spotlight = self.spotlight(self.cue().as_ref(), &scene);
        Frame {
            scene,
            position: self.position(),
            narration: self.narration(),
            invariants: self.invariants(),
            unchecked: self.system.unchecked_guarantees(self.config(), self.run.observed()),
            bug: self.config().settings.bug(),
            is_bug_hidden: self.hidden_details().any(|it| *it == Detail::Bug),
            faults: self.faults().list(),
            script: self.mark_ignored(script),
            pause_point: self.pause_point_here(),
            what_if: self.what_if_state(),
            skipped: skipped_lines(self.run.skipped(), &self.script.interventions),
            metrics: self.metrics(),
            violation: violation.map(violation_report),
            reported: self.reported_violation().map(violation_report),
            divergence: self.divergence.clone(),
            can_undo: !self.script.interventions.is_empty(),
            can_redo: !self.redo.is_empty(),
            source: self.system.current_source(self.run.observed()),
        }
    }

    /// See [`Frame::reported`].
    fn reported_violation(&self) -> Option<&Violation> {
        let is_named = |it: &&Violation| matches!(&self.saved.expect, Some(Expect::Violates(name)) if name == it.invariant.name);
        let violations = self.run.violations();
        let named = violations.iter().filter(|it| !it.is_expected()).find(is_named);
        named.or(self.run.unexpected()).or(violations.last())
    }

    /// In leaderless protocols colours identify proposed values, so an epoch has none.
    fn epoch_tone(&self, epoch: u64) -> Tone {
        let has_leader = self.config().election().is_some();
        if epoch != 0 && has_leader { Tone::Term(epoch) } else { Tone::Plain }
    }

    fn invariants(&self) -> Vec<InvariantStatus> {
        let shared = self.system.spec().texts.assumptions;
        let statuses = self.run.monitors().map(|monitor| {
            let assumptions = monitor.assumption().into_iter().chain(shared.iter().copied());
            invariant(monitor.property(), assumptions.collect(), self.run.violations())
        });
        statuses.collect()
    }

    /// The scene at the playhead, without the texts and the spotlight of a frame.
    pub fn scene(&self, window: Window) -> Scene {
        let world = self.world();
        let (packets, backlogs) = self.traffic();
        let bug = world.config().settings.bug();
        let mut scene = self.with_network(Scene {
            at_us: self.at.0,
            actors: world.hosts().map(|(node, _)| self.actor(node)).collect(),
            packets,
            backlogs,
            links: self.links(),
            epoch_name: self.system.spec().texts.epoch_name,
            roles: self.system.spec().texts.roles,
            notice: bug.map_or(String::new(), |bug| format!("Injected bug: {}", bug.label)),
            panels: self.panels(window),
            tiers: world.config().roster.tiers(),
            channels: self.channels().map(|(a, b)| (a.0, b.0)).collect(),
            ..Scene::default()
        });
        self.hide_details(&mut scene);
        scene
    }

    fn actor(&self, node: NodeId) -> Actor {
        let world = self.world();
        let host = world.host(node).expect("every node has a host");
        let mut view = self.system.node_view(world, self.run.observed(), node);
        super::bottleneck::show(&mut view, world, node);
        let timers = host.timers.iter().filter_map(|armed| {
            let name = armed.timer.name().to_owned();
            let arc = TimerArc { name, armed_us: armed.set_at.0, due_us: armed.due.0 };
            armed.timer.shows_countdown().then_some(arc)
        });
        let status = self.system.status(world, node);
        let epoch = status.epoch.map(|epoch| epoch.to_string());
        let is_client = world.config().roster.is_client(node);
        Actor {
            id: node.0,
            name: world.name(node),
            group: if is_client { Group::Client } else { Group::Server },
            shape: view.shape.unwrap_or(status.shape()),
            role: view.role,
            mark: view.mark.or_else(|| epoch.clone()).unwrap_or_default(),
            tone: view.tone.unwrap_or(status.tone()),
            lifecycle: lifecycle(host),
            caption: view.caption,
            timers: timers.collect(),
            votes: view.votes,
            state: view.state,
            tally: view.tally,
            in_quorum: view.in_quorum,
            is_leader: status.role == Role::Leader,
            epoch,
            headline: view.headline,
            alert: view.alert,
            gauge: view.gauge,
            entries: view.entries,
            used_links: view.used_links,
            is_hidden: false,
        }
    }

    pub(super) fn packet_name(&self, id: PacketId) -> String {
        self.faults().packet_name(id)
    }

    /// The pairs of nodes that exchange messages, the lower id first.
    fn channels(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        let config = self.config();
        let nodes = config.roster.count();
        let pairs =
            (0..nodes).flat_map(move |a| (a + 1..nodes).map(move |b| (NodeId(a), NodeId(b))));
        pairs.filter(|(a, b)| self.system.has_link(config, *a, *b))
    }

    /// The links that have a fault.
    fn links(&self) -> Vec<Link> {
        let world = self.world();
        self.channels().filter_map(|(a, b)| link(world.active_faults(), self.at, a, b)).collect()
    }

    /// The narration of the most important event or state at the playhead.
    /// That is a stop of what-if mode, the last key event, or a caption of the script if that is
    /// newer.
    pub fn narration(&self) -> Narration {
        if let Some(narration) = self.stop_narration() {
            return narration;
        }
        // A suspended script has no captions but those of the pause points that the user has added.
        let is_shown =
            |at| !self.run.is_suspended() || at == self.at && self.pause_point_here().is_some();
        let caption = caption(self.at, &self.saved.script, self.run.actions());
        let caption = caption.filter(|(at, _)| is_shown(*at));
        combine(caption, self.latest_event(), self.system.narrate(self.world()))
    }

    /// The last key event, action or violation, with its time.
    pub(super) fn latest_event(&self) -> Option<(Micros, Narration)> {
        let recent = self.events.newest_first().filter(|logged| logged.at <= self.at);
        // Every frame calls this, and most notes are routine, so their sentences are not built.
        let codes = self.system.spec().sentences.key_event_codes();
        let is_routine = |note| !codes.contains(&self.system.note(self.config(), note).code);
        recent.take(400).find_map(|logged| match &logged.kind {
            EventKind::Note(_, note) if is_routine(note) => None,
            EventKind::Note(node, note) => {
                let event = note_text(self.world(), *node, note);
                (event.weight == Weight::KeyEvent).then(|| {
                    let headline = sentence!(self.world(), "{} {}", node, event.text);
                    (logged.at, Narration::new(headline, event.rule))
                })
            }
            EventKind::Action(choice) => {
                let headline = self.sentence(choice);
                Some((logged.at, Narration { headline, ..Narration::default() }))
            }
            EventKind::Ignored(text) => Some((logged.at, Narration::new((*text).clone(), ""))),
            EventKind::Violation(evidence) => {
                let headline = "Invariant violated".into();
                let detail = sentence!(self.world(), "{}.", evidence);
                Some((logged.at, Narration { headline, detail, ..Narration::default() }))
            }
            EventKind::Lost(..) => None,
        })
    }

    /// The timeline of the whole run, with at most `marks_max` marks.
    /// Each of `marks_max` equal buckets of time keeps only its most important mark and, if there
    /// are more epochs than buckets, its last epoch.
    pub fn timeline(&self, marks_max: usize) -> Timeline {
        let tip = self.tip.0.max(1);
        let buckets = u64::try_from(marks_max.max(1)).expect("a page is not that wide");
        let bucket = |at: Micros| at.0.saturating_mul(buckets) / (tip + 1);
        let mut marks: Vec<Mark> = Vec::new();
        let mut slot = None;
        for (step, summary) in self.history.iter() {
            let Some(kind) = decode(summary.mark) else { continue };
            let at_us = summary.at().0;
            let here = bucket(summary.at());
            let mark = Mark { at_us, step, kind };
            match marks.last_mut().filter(|_| slot == Some(here)) {
                Some(last) if kind < last.kind => *last = mark,
                Some(_) => {}
                None => marks.push(mark),
            }
            slot = Some(here);
        }
        let is_merged = marks_max < self.epochs.len();
        let epochs = self.epochs.chunk_by(|a, b| is_merged && bucket(a.at) == bucket(b.at));
        let epochs: Vec<&Epoch> = epochs.filter_map(<[Epoch]>::last).collect();
        Timeline {
            tip_us: self.tip.0,
            bands: self.bands(&epochs),
            marks,
            branches: self.branches.iter().map(branch).collect(),
        }
    }

    fn bands(&self, epochs: &[&Epoch]) -> Vec<Band> {
        let ends = epochs.iter().skip(1).map(|epoch| epoch.at.0).chain([self.tip.0]);
        let name = self.system.spec().texts.epoch_name;
        let band = |(Epoch { at, number, label, .. }, to_us): (&Epoch, u64)| Band {
            from_us: at.0,
            to_us,
            epoch: *number,
            tone: self.epoch_tone(*number),
            label: if label.is_empty() { String::new() } else { format!("{name} {label}") },
            short_label: label.clone(),
        };
        epochs.iter().copied().zip(ends).map(band).collect()
    }
}

pub(super) fn lifecycle<P: protocol::Process>(host: &sim::Host<P>) -> Lifecycle {
    match (host.is_up() || host.boots == 0, host.paused) {
        (false, _) if host.lost_disk.is_some() => Lifecycle::Wiped,
        (false, _) => Lifecycle::Crashed,
        (true, true) => Lifecycle::Paused,
        (true, false) => Lifecycle::Up,
    }
}

fn link(faults: &ActiveFaults, now: Micros, a: NodeId, b: NodeId) -> Option<Link> {
    let is_slow = || 1 < faults.slowdown(a, b) || faults.delay(a, b).is_some();
    let (from, to, state) = match (faults.blocks(a, b, now), faults.blocks(b, a, now)) {
        (true, true) => (a, b, LinkState::Cut),
        (true, false) => (a, b, LinkState::CutOneWay),
        (false, true) => (b, a, LinkState::CutOneWay),
        (false, false) if is_slow() || faults.clogs(a, b) => (a, b, LinkState::Slow),
        (false, false) => return None,
    };
    Some(Link { from: from.0, to: to.0, state })
}

/// Joins the last event, a caption of the script if that is newer, and the current state.
fn combine(
    caption: Option<(Micros, Sentence)>,
    event: Option<(Micros, Narration)>,
    state: Narration,
) -> Narration {
    match (caption, event) {
        (Some((at, text)), Some((event_at, event))) if event_at <= at => {
            Narration { headline: text, detail: event.headline, rule: event.rule, is_caption: true }
        }
        (Some((_, text)), None) => Narration { headline: text, is_caption: true, ..state },
        (_, Some((_, event))) if event.rule.is_empty() => {
            Narration { rule: state.headline.to_string(), ..event }
        }
        (_, Some((_, event))) => {
            Narration { rule: format!("{} · {}", event.rule, state.headline), ..event }
        }
        (None, None) => state,
    }
}

/// The last caption, until `CAPTION_US` have passed.
fn caption(now: Micros, script: &[Action], states: &[ActionState]) -> Option<(Micros, Sentence)> {
    let done = states.iter().zip(script);
    let shown = done.filter_map(|(state, action)| match state {
        ActionState::Done(at) if !action.caption.is_empty() => Some((*at, &action.caption)),
        ActionState::Done(_)
        | ActionState::Pending
        | ActionState::Waiting(_)
        | ActionState::Refused(_)
        | ActionState::Suspended => None,
    });
    let (at, text) = shown.max_by_key(|(at, _)| *at)?;
    (now.0 <= at.0 + CAPTION_US).then(|| (at, text.as_str().into()))
}

fn invariant(
    property: Property,
    assumptions: Vec<&'static str>,
    violations: &[Violation],
) -> InvariantStatus {
    // An unexpected violation is the last one recorded for its property.
    let last = violations.iter().rfind(|violation| violation.invariant == property);
    InvariantStatus {
        name: property.name.to_owned(),
        statement: property.statement.to_owned(),
        state: if last.is_some() { InvariantState::Violated } else { InvariantState::Holds },
        source: property.source.to_owned(),
        assumptions,
        broken_assumption: last.and_then(|violation| violation.broken_assumption.clone()),
    }
}

fn violation_report(violation: &verify::Violation) -> ViolationReport {
    ViolationReport {
        invariant: violation.invariant.name.to_owned(),
        evidence: violation.message.clone(),
        broken_assumption: violation.broken_assumption.clone(),
        at_us: violation.at.0,
        step: violation.step,
    }
}

/// When an action runs, as the page shows it: `at 2s`, `when s1 leads`, `then`.
fn trigger_text(trigger: &Trigger) -> String {
    match trigger {
        Trigger::At(us) => format!("at {}", show_us(*us)),
        Trigger::When(condition) => match condition.as_str() {
            Trigger::IMMEDIATELY => "then".to_owned(),
            Trigger::VIOLATION => "when an invariant is violated".to_owned(),
            "leader elected" => "when a leader is elected".to_owned(),
            "no leader" => "when there is no leader".to_owned(),
            other => format!("when {other}"),
        },
    }
}

fn script_actions(script: &[Action], states: &[ActionState]) -> Vec<ScriptAction> {
    let line = |(action, state): (&Action, &ActionState)| ScriptAction {
        trigger: trigger_text(&action.trigger),
        command: action.statement.clone(),
        caption: action.caption.clone(),
        pause_point: action.is_pause_point(),
        question: action.question.clone(),
        is_task: action.is_task(),
        state: match state {
            ActionState::Pending => ActionStatus::Pending,
            ActionState::Waiting(reason) => ActionStatus::Waiting(reason.clone()),
            ActionState::Done(at) => ActionStatus::Done(at.0),
            ActionState::Refused(reason) => ActionStatus::Refused(reason.clone()),
            ActionState::Suspended => ActionStatus::Suspended,
        },
    };
    script.iter().zip(states).map(line).collect()
}

fn skipped_lines(skipped: &[SkippedIntervention], interventions: &[Intervention]) -> Vec<Skipped> {
    let line = |skipped: &SkippedIntervention| {
        let intervention = &interventions[skipped.index];
        let (command, reason) = (intervention.command.clone(), skipped.reason.clone());
        Skipped { at_us: intervention.at_us, command, reason }
    };
    skipped.iter().map(line).collect()
}

fn branch(saved: &SavedBranch) -> Branch {
    let SavedBranch { number, from, tip, label, .. } = saved;
    Branch { number: *number, from_us: from.0, to_us: tip.0, label: label.clone() }
}
