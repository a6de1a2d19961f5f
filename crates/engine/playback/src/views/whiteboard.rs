//! The whiteboard as the page shows it: the moves so far, those on offer, and the late messages.

use protocol::NodeId;
use scene::ActorId;
use sim::{Sentence, World};
use system_api::whiteboard::{self, Audience, Detail, LateMessage, Offer, Position};
use system_api::{Cluster, Playground};

use crate::story::script::ScriptProgress;
use crate::timeline::Timeline;
use crate::timeline::moves::{MadeMove, MoveKind};

/// A move, or another command on the whiteboard.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedMove {
    /// Its text, with nodes in place of its roles.
    pub command: String,
    /// Who does what, without the hearers and a full stop.
    pub action: Sentence,
    /// Who has made it, and who has heard it.
    pub audience: Audience,
    /// What it has done, or while it plays what it sets out to do.
    pub summary: Sentence,
    /// The refusals that it has met. It may be empty.
    pub detail: Sentence,
    /// Its index among the interventions. `None` if the script has made it.
    pub intervention: Option<usize>,
    /// The number of its first and of its last step.
    pub first_step: u64,
    /// See [`Self::first_step`].
    pub last_step: u64,
}

/// The whiteboard of a run, at the playhead.
#[derive(Clone, Copy)]
pub struct WhiteboardView<'a> {
    timeline: &'a Timeline,
}

impl<'a> WhiteboardView<'a> {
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
        self.made().filter(|made| made.intervention.is_some()).map(|made| self.list(made)).collect()
    }

    /// The same with those of the script, as far as the run has been played.
    pub fn history(self) -> Vec<ListedMove> {
        self.made().map(|made| self.list(made)).collect()
    }

    /// The move that is playing, or else the last one before the playhead.
    pub fn last_move(self) -> Option<ListedMove> {
        let last = self.timeline.history().moves.at(self.world().steps())?;
        (last.kind != MoveKind::Opening && self.world().is_whiteboard()).then(|| self.list(last))
    }

    fn made(self) -> impl Iterator<Item = &'a MadeMove> {
        self.timeline.history().moves.0.iter().filter(|made| made.kind != MoveKind::Opening)
    }

    fn list(self, made: &MadeMove) -> ListedMove {
        let steps = self.world().steps();
        let has_begun = made.first.step <= steps;
        let caption = made.caption(if has_begun { steps } else { made.last.step });
        ListedMove {
            command: made.command.clone(),
            action: made.action.clone(),
            audience: made.audience.clone(),
            summary: caption.headline,
            detail: caption.detail,
            intervention: made.intervention,
            first_step: made.first.step,
            last_step: made.last.step,
        }
    }

    /// What a command would do next, without its result.
    pub fn describe(self, command: &str) -> Sentence {
        let plan =
            |position: Position<'_>| whiteboard::plan_text(position, position.world.now(), command);
        match run_format::may_be_move(command).then(|| self.at_rest(plan)) {
            Some(Ok(planned)) => planned.caption.act,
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

    /// What the field of a request offers. It has a value that no earlier request has had, so the
    /// picture tells them apart.
    pub fn example(self) -> String {
        example(self.world(), self.next_example())
    }

    /// The number of that [`example`].
    pub(crate) fn next_example(self) -> usize {
        let is_request = |made: &&MadeMove| {
            made.kind == MoveKind::Request && made.first.step <= self.world().steps()
        };
        let requests: Vec<&MadeMove> = self.made().filter(is_request).collect();
        let is_used = |number: usize| {
            let example = example(self.world(), number);
            let value = example.rsplit(' ').next();
            requests.iter().any(|made| made.command.split(' ').any(|word| Some(word) == value))
        };
        let mut number = requests.len();
        while is_used(number) {
            number += 1;
        }
        number
    }

    /// The moves of a node, or without one those of the whole cluster, once the open move has ended.
    pub fn offers(self, node: Option<ActorId>) -> Vec<Offer> {
        let (allowed, example) =
            (ScriptProgress::of(self.timeline).allowed_moves(), self.example());
        self.at_rest(|position| {
            whiteboard::offers(position, node.map(NodeId), &example, &allowed, Detail::Caption)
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

/// The value of the request with this number. After the playground's own examples, a number at their
/// end counts on, and a word gets one.
pub(crate) fn example(world: &World<Cluster>, number: usize) -> String {
    let examples = world.config().system.spec().playground.unwrap_or(&Playground::PLAIN).examples;
    let (round, example) = (number / examples.len(), examples[number % examples.len()]);
    let stem = example.trim_end_matches(|last: char| last.is_ascii_digit());
    match example[stem.len()..].parse::<usize>() {
        _ if round == 0 => example.to_owned(),
        Ok(value) => format!("{stem}{}", value + round * examples.len()),
        Err(_) => format!("{stem}{}", round + 1),
    }
}
