//! Plans moves for a search, which needs their steps and none of their words.
//!
//! Invariant: a sketch has the steps of the move, provided that [`super::Whiteboard::quiet_after`] holds.

use protocol::{Micros, NodeId};
use sim::Step;

use super::board::{Effort, WAIT_MAX};
use super::offers::{Offer, offers_with};
use super::syntax::Request;
use super::{Position, plan, story};
use crate::{Config, Node};

/// Plans the moves of one run, and leaves out the work that changes no step.
#[derive(Clone, Debug)]
pub struct Sketcher {
    sentences: String,
    wait_max: Micros,
}

impl Sketcher {
    /// For a run with these settings.
    pub fn new(config: &Config) -> Self {
        let spec = config.system.spec().whiteboard;
        Self {
            sentences: story::deciding_lines(spec),
            wait_max: spec.quiet_after.map_or(WAIT_MAX, |after| after(config).min(WAIT_MAX)),
        }
    }

    /// The steps of the move with this text. `None` if it is refused.
    pub fn steps(&self, position: Position<'_>, at: Micros, text: &str) -> Option<Vec<Step<Node>>> {
        let request = Request::parse(position.world, text).ok()?;
        let (board, _) = plan::play(position, at, &request, self.effort()).ok()?;
        Some(board.steps)
    }

    /// Like [`super::offers()`], but their deeds may be empty.
    pub fn offers(
        &self,
        position: Position<'_>,
        node: Option<NodeId>,
        example: &str,
        is_wanted: &dyn Fn(&str) -> bool,
    ) -> Vec<Offer> {
        offers_with(position, node, example, is_wanted, self.effort())
    }

    fn effort(&self) -> Effort<'_> {
        Effort { sentences: &self.sentences, wait_max: self.wait_max }
    }
}
