//! The further hints, the solutions and the moves of tasks, which end a version 6 link.
//!
//! Invariant: the order and meaning of these fields never change. A new field needs a new format
//! version.

use serde::{Deserialize, Serialize};

use super::LinkError;
use super::body::BoundedVec;
use crate::check::{ACTIONS_MAX, clean_text};
use crate::solution::COMMANDS_MAX;
use crate::{SavedRun, Solution};

type Texts<'a> = BoundedVec<&'a str, COMMANDS_MAX>;

/// The index of each action that has any of them, and the three lists in that order.
#[derive(Serialize, Deserialize)]
pub(super) struct Tasks<'a>(#[serde(borrow)] BoundedVec<(u16, [Texts<'a>; 3]), ACTIONS_MAX>);

impl<'a> Tasks<'a> {
    pub(super) fn of(run: &'a SavedRun) -> Self {
        let mut tasks = Vec::new();
        for (index, action) in (0..=u16::MAX).zip(&run.script) {
            let Solution { hints, commands, moves, .. } = &action.solution;
            let lists = [hints.get(1..).unwrap_or_default(), commands, moves];
            if lists.iter().any(|list| !list.is_empty()) {
                tasks.push((
                    index,
                    lists.map(|list| BoundedVec(list.iter().map(String::as_str).collect())),
                ));
            }
        }
        Self(BoundedVec(tasks))
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.0.is_empty()
    }

    /// Adds these fields to the run that was decoded from the body.
    pub(super) fn add_to(self, run: &mut SavedRun) -> Result<(), LinkError> {
        for (index, lists) in self.0.0 {
            let action = run.script.get_mut(usize::from(index)).ok_or(LinkError::Malformed)?;
            let Solution { hints, commands, moves, .. } = &mut action.solution;
            for (list, texts) in [hints, commands, moves].into_iter().zip(lists) {
                list.extend(texts.0.into_iter().map(clean_text));
            }
        }
        Ok(())
    }
}
