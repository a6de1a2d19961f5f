//! The fields for teaching, which follow the body in a link of version 2 or later.
//!
//! Invariant: the order and meaning of these fields never change. A new field needs a
//! new format version.

use serde::{Deserialize, Serialize};

use super::LinkError;
use super::body::BoundedVec;
use crate::check::{ACTIONS_MAX, QUESTIONS_MAX, clean_text, collapse_spaces};
use crate::{Action, Expect, SavedRun};

#[derive(Serialize, Deserialize)]
pub(super) struct TeachingFields<'a> {
    #[serde(borrow)]
    questions: BoundedVec<&'a str, QUESTIONS_MAX>,
    source: &'a str,
    #[serde(borrow)]
    expect: Expected<'a>,
    scripted_stops: BoundedVec<u16, ACTIONS_MAX>,
    /// The index and the question of each action that has one.
    #[serde(borrow)]
    action_questions: BoundedVec<(u16, &'a str), ACTIONS_MAX>,
}

#[derive(Serialize, Deserialize)]
enum Expected<'a> {
    Unspecified,
    Holds,
    Violates(&'a str),
}

impl<'a> TeachingFields<'a> {
    /// Excess questions are kept, so that decoding rejects the link.
    pub(super) fn of(run: &'a SavedRun) -> Self {
        let actions = || (0..=u16::MAX).zip(&run.script);
        let scripted_stops =
            actions().filter(|(_, action)| action.scripted_stop).map(|(index, _)| index);
        let action_questions = actions().filter(|(_, action)| !action.question.is_empty());
        Self {
            questions: BoundedVec(run.questions.iter().map(String::as_str).collect()),
            source: &run.source,
            expect: match &run.expect {
                None => Expected::Unspecified,
                Some(Expect::Holds) => Expected::Holds,
                Some(Expect::Violates(invariant)) => Expected::Violates(invariant),
            },
            scripted_stops: BoundedVec(scripted_stops.collect()),
            action_questions: BoundedVec(
                action_questions.map(|(index, action)| (index, action.question.as_str())).collect(),
            ),
        }
    }

    /// Whether the run has no such fields, and so fits version 1, which every release reads.
    pub(super) fn is_empty(&self) -> bool {
        self.questions.0.is_empty()
            && self.source.is_empty()
            && matches!(self.expect, Expected::Unspecified)
            && self.scripted_stops.0.is_empty()
            && self.action_questions.0.is_empty()
    }

    /// Adds these fields to the run that was decoded from the body.
    pub(super) fn add_to(self, run: &mut SavedRun) -> Result<(), LinkError> {
        run.questions = self.questions.0.into_iter().map(clean_text).collect();
        run.source = clean_text(self.source);
        run.expect = match self.expect {
            Expected::Unspecified => None,
            Expected::Holds => Some(Expect::Holds),
            Expected::Violates(invariant) => Some(Expect::Violates(collapse_spaces(invariant))),
        };
        for index in self.scripted_stops.0 {
            let action = action(run, index)?;
            if std::mem::replace(&mut action.scripted_stop, true) {
                return Err(LinkError::Malformed);
            }
        }
        for (index, question) in self.action_questions.0 {
            let action = action(run, index)?;
            if !action.question.is_empty() {
                return Err(LinkError::Malformed);
            }
            action.question = clean_text(question);
        }
        Ok(())
    }
}

fn action(run: &mut SavedRun, index: u16) -> Result<&mut Action, LinkError> {
    run.script.get_mut(usize::from(index)).ok_or(LinkError::Malformed)
}
