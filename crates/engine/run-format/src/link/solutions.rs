//! The answers, choices and first hints, which may follow `focus` and `hide` in a version 3 link.
//!
//! Invariant: the order and meaning of these fields never change. A new field needs a new format
//! version.

use serde::{Deserialize, Serialize};

use super::LinkError;
use super::body::BoundedVec;
use crate::check::{ACTIONS_MAX, clean_text};
use crate::solution::CHOICES_MAX;
use crate::{SavedRun, Solution};

/// The index and the fields of each action that has any.
#[derive(Serialize, Deserialize)]
pub(super) struct Solutions<'a>(#[serde(borrow)] BoundedVec<(u16, Fields<'a>), ACTIONS_MAX>);

#[derive(Serialize, Deserialize)]
struct Fields<'a> {
    answer: &'a str,
    #[serde(borrow)]
    choices: BoundedVec<&'a str, CHOICES_MAX>,
    correct: Option<usize>,
    hint: &'a str,
    reveals: bool,
}

impl<'a> Solutions<'a> {
    pub(super) fn of(run: &'a SavedRun) -> Self {
        let actions = (0..=u16::MAX).zip(run.script.iter().map(|action| &action.solution));
        let actions = actions.filter(|(_, it)| !it.is_empty());
        Self(BoundedVec(actions.map(|(index, it)| (index, Fields::of(it))).collect()))
    }

    /// Whether the run has no such fields. A link can then end before them.
    pub(super) fn is_empty(&self) -> bool {
        self.0.0.is_empty()
    }

    /// Adds these fields to the run that was decoded from the body.
    pub(super) fn add_to(self, run: &mut SavedRun) -> Result<(), LinkError> {
        for (index, fields) in self.0.0 {
            let action = run.script.get_mut(usize::from(index)).filter(|it| it.solution.is_empty());
            action.ok_or(LinkError::Malformed)?.solution = Solution {
                answer: clean_text(fields.answer),
                choices: fields.choices.0.into_iter().map(clean_text).collect(),
                correct: fields.correct,
                hints: Vec::from_iter(
                    Some(clean_text(fields.hint)).filter(|hint| !hint.is_empty()),
                ),
                reveals: fields.reveals,
                ..Solution::default()
            };
        }
        Ok(())
    }
}

impl<'a> Fields<'a> {
    fn of(Solution { answer, choices, correct, hints, reveals, .. }: &'a Solution) -> Self {
        let hint = hints.first().map_or("", String::as_str);
        let choices = BoundedVec(choices.iter().map(String::as_str).collect());
        Self { answer, choices, correct: *correct, hint, reveals: *reveals }
    }
}
