//! The whiteboard as the page shows it: the moves so far, those on offer, and the late messages.

use protocol::NodeId;
use scene::ActorId;
use sim::{Sentence, World};
use system_api::whiteboard::{self, LateMessage, Offer, Position};
use system_api::{Cluster, Playground};

use crate::timeline::Timeline;
use crate::timeline::moves::{MadeMove, MoveKind};

/// A move of the user, or another command of theirs on the whiteboard.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedMove {
    /// What it has done.
    pub summary: Sentence,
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
        let made = self.timeline.history().moves.0.iter();
        let list = |made: &MadeMove| ListedMove {
            summary: made.narration.headline.clone(),
            first_step: made.first.step,
            last_step: made.last.step,
        };
        made.filter(|made| made.is_own && made.kind != MoveKind::Opening).map(list).collect()
    }

    /// What the field of a request offers. Each gets another value, so the picture tells them apart.
    pub fn example(self) -> &'static str {
        let playground = self.world().config().system.spec().playground;
        let examples = playground.unwrap_or(&Playground::PLAIN).examples;
        let made = self
            .timeline
            .history()
            .moves
            .0
            .iter()
            .filter(|made| made.first.step <= self.world().steps());
        examples[made.filter(|made| made.kind == MoveKind::Request).count() % examples.len()]
    }

    /// The moves of a node, or without one those of the whole cluster, once the open move has ended.
    pub fn offers(self, node: Option<ActorId>) -> Vec<Offer> {
        self.at_rest(|position| whiteboard::offers(position, node.map(NodeId), self.example()))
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
