//! The whiteboard as the page shows it: the moves so far, those on offer, and the late messages.

use protocol::NodeId;
use scene::ActorId;
use sim::{Sentence, World};
use system_api::whiteboard::{self, LateMessage, Offer, Position};
use system_api::{Cluster, Playground};

use crate::story::script::ScriptProgress;
use crate::timeline::Timeline;
use crate::timeline::moves::{MadeMove, MoveKind};

/// A move of the user, or another command of theirs on the whiteboard.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedMove {
    /// What it has done, or while it plays what it sets out to do.
    pub summary: Sentence,
    /// The refusals that it has met. It may be empty.
    pub detail: Sentence,
    /// Its index among the interventions.
    pub intervention: usize,
    /// The number of its first and of its last step.
    pub first_step: u64,
    /// See [`Self::first_step`].
    pub last_step: u64,
}

/// The whiteboard of a run, at the playhead.
#[derive(Clone, Copy)]
pub struct Whiteboard<'a> {
    timeline: &'a Timeline,
}

impl<'a> Whiteboard<'a> {
    pub(crate) const fn of(timeline: &'a Timeline) -> Self {
        Self { timeline }
    }

    /// The world at the playhead.
    pub const fn world(self) -> &'a World<Cluster> {
        self.timeline.playhead().world()
    }

    /// Whether nothing happens by itself at the playhead, on the whiteboard or not.
    pub fn is_clock_stopped(self) -> bool {
        self.timeline.playhead().run.is_clock_stopped(self.timeline.script())
    }

    /// The times of the first and the last step of the move that is playing, in microseconds.
    pub fn open_move_us(self) -> Option<(u64, u64)> {
        let (start, end) = self.timeline.playhead().run.open_move()?.span();
        Some((start.0, end.0))
    }

    /// Whether a command comes next, and not a caption or the end of the run.
    pub(crate) fn is_command_next(self) -> bool {
        let mut run = self.timeline.playhead().run.clone();
        let next = run.advance(self.timeline.script(), World::<Cluster>::TIME_MAX, &mut Vec::new());
        matches!(next, Some(verify::Advance::Step(_)))
    }

    /// The user's moves, also those after the playhead.
    pub fn moves(self) -> Vec<ListedMove> {
        let steps = self.world().steps();
        let list = |made: &MadeMove| {
            let has_begun = made.first.step <= steps;
            let caption = made.caption(if has_begun { steps } else { made.last.step });
            Some(ListedMove {
                summary: caption.headline,
                detail: caption.detail,
                intervention: made.intervention.filter(|_| made.kind != MoveKind::Opening)?,
                first_step: made.first.step,
                last_step: made.last.step,
            })
        };
        self.timeline.history().moves.0.iter().filter_map(list).collect()
    }

    /// What a command would do next, without its result.
    pub fn describe(self, command: &str) -> Sentence {
        let plan =
            |position: Position<'_>| whiteboard::plan_move(position, position.world.now(), command);
        match run_format::may_be_move(command).then(|| self.at_rest(plan)) {
            Some(Ok(planned)) => planned.planned.story.act,
            Some(Err(_)) | None => Sentence::from(command).finished(),
        }
    }

    /// The names of the invariants that are violated at the playhead, in the order of time.
    pub fn violated(self) -> Vec<&'static str> {
        let violations = self.timeline.playhead().run.violations();
        violations.iter().map(|violation| violation.invariant.name).collect()
    }

    /// What has violated the invariant with this name.
    pub fn evidence(self, invariant: &str) -> Option<&'a Sentence> {
        let violations = self.timeline.playhead().run.violations();
        let violation =
            violations.iter().find(|violation| violation.invariant.name == invariant)?;
        Some(&violation.message)
    }

    /// What the field of a request offers. Each gets another value, so the picture tells them apart.
    pub fn example(self) -> &'static str {
        example(self.world(), self.requests())
    }

    /// The number of moves up to the playhead that were requests.
    pub(crate) fn requests(self) -> usize {
        let made = self.timeline.history().moves.0.iter();
        made.filter(|made| {
            made.kind == MoveKind::Request && made.first.step <= self.world().steps()
        })
        .count()
    }

    /// The moves of a node, or without one those of the whole cluster, once the open move has ended.
    pub fn offers(self, node: Option<ActorId>) -> Vec<Offer> {
        let is_wanted = |command: &str| ScriptProgress::of(self.timeline).offers(command);
        self.at_rest(|position| {
            whiteboard::offers(position, node.map(NodeId), self.example(), &is_wanted)
        })
    }

    /// The messages that are late by then, newest first.
    pub fn late_messages(self) -> Vec<LateMessage> {
        self.at_rest(|position| whiteboard::late_messages(position.world))
    }

    /// Reads the state after the open move, so that the next one can be chosen while that plays.
    fn at_rest<T>(self, read: impl FnOnce(Position<'_>) -> T) -> T {
        let mut replay = self.timeline.replay_ahead();
        while replay.run().open_move().is_some() && replay.step().is_some() {}
        read(Position::of(replay.run()))
    }
}

/// The value of the request that follows this many others.
pub(crate) fn example(world: &World<Cluster>, requests: usize) -> &'static str {
    let examples = world.config().system.spec().playground.unwrap_or(&Playground::PLAIN).examples;
    examples[requests % examples.len()]
}
