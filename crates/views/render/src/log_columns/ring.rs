//! The emphasis of a cell of a log. A cell has at most one ring, so that its marks never pile up.

use scene::{LogCell, LogComparison, LogPanel, LogRow, Prominence, Scene, Subject};

use crate::cast::Colour;

/// Why a cell has a ring. The first reason that applies decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ring {
    /// It has just replaced another entry, or has failed a comparison.
    Differs,
    /// It has just passed a comparison.
    Matches,
    /// The caption is about it.
    Subject,
}

impl Ring {
    /// The ring at an index of a log, if it has one.
    pub fn of(scene: &Scene, log: &LogPanel, row: &LogRow, index: u64) -> Option<Self> {
        let (current, discarded) = (row.cell(index), row.discarded_cell(index));
        let has_failed = scene.comparison_at((row.actor, index)).map(LogComparison::has_failed);
        let name = match (current, discarded) {
            (Some(cell), _) => Some(cell.name.clone()),
            (None, Some(lost)) => Some(lost.text.clone()),
            (None, None) => (index <= row.compacted).then(|| log.header(index)),
        };
        let is_subject =
            |name| scene.spotlight.prominence(&Subject::Entry(name)) == Prominence::Highlighted;
        match has_failed {
            _ if current.is_some() && discarded.is_some() => Some(Self::Differs),
            Some(true) => Some(Self::Differs),
            // A caption about other entries is not about a check that has passed.
            Some(false) if !is_about_entries(scene) || name.clone().is_some_and(is_subject) => {
                Some(Self::Matches)
            }
            Some(false) | None => name.is_some_and(is_subject).then_some(Self::Subject),
        }
    }

    pub(crate) const fn colour(self) -> Colour {
        match self {
            Self::Differs => Colour::Bad,
            Self::Matches => Colour::Good,
            Self::Subject => Colour::Ink,
        }
    }
}

/// The prominence of an entry in a log. Unless the spotlight is on an entry, it recedes only with its
/// node.
pub fn prominence(scene: &Scene, row: &LogRow, cell: &LogCell) -> Prominence {
    if is_about_entries(scene) {
        scene.spotlight.prominence(&Subject::Entry(cell.name.clone()))
    } else if scene.spotlight.of_actor(row.actor) == Prominence::Receded {
        Prominence::Receded
    } else {
        Prominence::Normal
    }
}

fn is_about_entries(scene: &Scene) -> bool {
    scene.spotlight.subjects.iter().any(|subject| matches!(subject, Subject::Entry(_)))
}
