//! What is known of the current branch, from its start to its tip.

use protocol::Micros;
use sim::{Checkpoints, Event, StepLog, StepSummary};
use system_api::{Cluster, Node};
use verify::{ActionState, Run};
use view_model::MarkKind;

use super::commits::Commits;
use super::console_log::ConsoleLog;
use super::discards::Discards;
use super::evidence::EvidenceLog;
use super::headlines::Headlines;
use super::moves::MoveLog;
use super::playhead::{Checkpoint, Playhead};
use crate::observe::lanes::{LaneLog, LaneRecorder};
use crate::observe::marks::encode;
use crate::observe::metrics::{Counts, Recorder, Sample};
use crate::observe::replay::Moment;
use crate::observe::request::RequestLog;

const CHECKPOINT_EVERY: u64 = 512;
const CHECKPOINTS_MAX: usize = 1_024;

/// The record of a branch. It grows when a step is played for the first time.
pub(crate) struct History {
    /// The furthest time played so far.
    pub(crate) tip: Micros,
    pub(crate) steps: StepLog,
    /// The stops that the run has reached, in order.
    pub(crate) scripted_stops: Vec<Moment>,
    pub(crate) discards: Discards,
    pub(crate) commits: Commits,
    pub(crate) evidence: EvidenceLog,
    pub(crate) lanes: LaneLog,
    pub(crate) requests: RequestLog,
    pub(crate) moves: MoveLog,
    /// Only a free run has them.
    pub(crate) headlines: Option<Headlines>,
    /// The counters over time.
    pub(crate) samples: Recorder,
    /// The counters at the tip, while the playhead is before it.
    pub(super) tip_counts: Counts,
    pub(super) epochs: Vec<Epoch>,
    pub(super) console_log: ConsoleLog,
    checkpoints: Checkpoints<Checkpoint>,
}

/// A term or epoch, and where it begins.
pub(super) struct Epoch {
    pub(super) start: Moment,
    pub(super) number: u64,
    /// Its number or ballot as text. Empty before the first epoch.
    pub(super) label: String,
}

impl History {
    /// The history of a run that has not made a step.
    pub(super) fn new(start: &Playhead) -> Self {
        let mut history = Self {
            tip: Micros(0),
            steps: StepLog::default(),
            scripted_stops: Vec::new(),
            discards: Discards::default(),
            commits: Commits::default(),
            evidence: EvidenceLog::default(),
            lanes: LaneLog::default(),
            requests: RequestLog::default(),
            moves: MoveLog::default(),
            headlines: None,
            samples: Recorder::default(),
            tip_counts: start.counts.clone(),
            epochs: Vec::new(),
            console_log: ConsoleLog::default(),
            checkpoints: Checkpoints::new(CHECKPOINT_EVERY, CHECKPOINTS_MAX),
        };
        history.keep_checkpoint(start);
        history
    }

    /// The last checkpoint with at most this many steps.
    pub(crate) fn checkpoint(&self, steps: u64) -> &Checkpoint {
        let (_, checkpoint) = self.checkpoints.before(steps).expect("the start is always kept");
        checkpoint
    }

    /// The recorder of the lanes for a replay from that checkpoint.
    pub(crate) fn lane_recorder(&self, steps: u64) -> LaneRecorder {
        let Checkpoint { run, counts } = self.checkpoint(steps);
        let here = Moment { step: run.world().steps(), at: run.world().now() };
        LaneRecorder::resume(&counts.lanes, &self.lanes, here)
    }

    /// The tip, with its counters.
    pub(crate) fn last_sample<'a>(&'a self, playhead: &'a Playhead) -> Sample<'a> {
        (self.tip, if self.ends_at(playhead) { &playhead.counts } else { &self.tip_counts })
    }

    /// Whether no step has been played beyond the playhead.
    pub(super) fn ends_at(&self, playhead: &Playhead) -> bool {
        playhead.steps() == self.steps.len()
    }

    /// The number of steps before this time.
    pub(super) fn steps_before(&self, at: Micros) -> u64 {
        at.0.checked_sub(1).map_or(0, |us| self.steps.until(Micros(us)))
    }

    /// Whether this step has a mark.
    pub(super) fn is_marked(&self, step: u64) -> bool {
        self.steps.get(step).is_some_and(|it| it.mark != 0)
    }

    /// Adds the step that the run has just made, with these events.
    pub(super) fn push(
        &mut self,
        run: &Run<Cluster>,
        events: &[Event<Node>],
        mark: Option<MarkKind>,
    ) {
        self.console_log.record(run, events);
        self.discards.record(run, events);
        self.evidence.record(run.world(), events);
        if mark.is_some() {
            self.evidence.record_faults(run.world());
            self.commits.record(run.world());
        }
        self.steps.push(StepSummary::of(run.world().now(), mark.map_or(0, encode)));
        if matches!(mark, Some(MarkKind::Role | MarkKind::Fault | MarkKind::Healed)) {
            self.record_epoch(run);
        }
    }

    fn record_epoch(&mut self, run: &Run<Cluster>) {
        let world = run.world();
        let epoch = world.config().system.epoch(world);
        let (number, label) = epoch.map_or_default(|it| (it.number, it.to_string()));
        if self.epochs.last().is_none_or(|epoch| epoch.number != number) {
            let start = Moment { step: world.steps(), at: world.now() };
            self.epochs.push(Epoch { start, number, label });
        }
    }

    /// Adds the stops that the run has reached for the first time.
    pub(super) fn record_stops(&mut self, run: &Run<Cluster>) {
        for action in run.scripted_stops().iter().skip(self.scripted_stops.len()) {
            if let ActionState::Done(at) = run.actions()[*action] {
                self.scripted_stops.push(Moment { step: run.world().steps(), at });
            }
        }
    }

    /// Copies the state at the playhead, if the last checkpoint is long enough ago.
    pub(super) fn keep_checkpoint(&mut self, playhead: &Playhead) {
        // Its size relative to that of a small cluster. Nodes keep state about each other, and every
        // checkpoint has a copy of the latest messages.
        let world = playhead.world();
        let weight = 1 + world.node_count().pow(2) / 64 + world.unshared_packets() / 256;
        let copy = || Checkpoint { run: playhead.run.clone(), counts: playhead.counts.clone() };
        self.checkpoints.push_if_due(playhead.steps(), weight, copy);
    }

    /// Adds the samples of a time without steps, unless they were taken when it was first played.
    pub(super) fn sample_at_tip(&mut self, playhead: &Playhead, before: Micros) {
        if self.ends_at(playhead) {
            self.samples.sample_until(before, &playhead.counts);
        }
    }

    /// Forgets everything after the last step of this run, and puts the tip at this time.
    pub(super) fn truncate(&mut self, run: &Run<Cluster>, tip: Micros) {
        let steps = run.world().steps();
        self.steps.truncate(steps);
        self.console_log.truncate(steps);
        self.discards.truncate(steps);
        self.commits.truncate(steps);
        self.evidence.truncate(steps);
        self.requests.truncate(steps);
        self.moves.truncate(steps);
        self.headlines.iter_mut().for_each(|headlines| headlines.truncate(steps));
        self.lanes.truncate(Moment { step: steps, at: tip });
        self.checkpoints.truncate(steps);
        self.scripted_stops.truncate(run.scripted_stops().len());
        self.epochs.retain(|epoch| epoch.start.step <= steps);
        self.samples.truncate(tip);
        self.tip = tip;
    }
}
