//! The fields `focus` and `hide`, which follow the teaching fields in a version 3 link.
//!
//! Invariant: the order and meaning of the fields of [`Presentations`] never change. A new field
//! needs a new format version.

use std::str::FromStr;

use serde::{Deserialize, Serialize};

use super::LinkError;
use super::body::BoundedVec;
use crate::SavedRun;
use crate::check::ACTIONS_MAX;
use crate::presentation::{NAMES_MAX, Presentation};

#[derive(Serialize, Deserialize)]
pub(super) struct Presentations {
    run: Fields,
    /// The index and the fields of each action that has any.
    actions: BoundedVec<(u16, Fields), ACTIONS_MAX>,
}

#[derive(Serialize, Deserialize)]
struct Fields {
    focus: Option<Names>,
    hide: Option<Names>,
}

type Names = BoundedVec<String, NAMES_MAX>;

impl Presentations {
    pub(super) fn of(run: &SavedRun) -> Self {
        let actions = (0..=u16::MAX).zip(run.script.iter().map(|action| &action.presentation));
        let actions = actions.filter(|(_, it)| !it.is_empty());
        let actions: Vec<_> = actions.map(|(index, it)| (index, Fields::of(it))).collect();
        Self { run: Fields::of(&run.presentation), actions: BoundedVec(actions) }
    }

    /// Whether the run has no such fields. A link can then end before them.
    pub(super) fn is_empty(&self) -> bool {
        self.actions.0.is_empty() && self.run.focus.is_none() && self.run.hide.is_none()
    }

    /// Adds these fields to the run that was decoded from the body.
    pub(super) fn add_to(self, run: &mut SavedRun) -> Result<(), LinkError> {
        run.presentation = self.run.parse()?;
        for (index, fields) in self.actions.0 {
            let action = run.script.get_mut(usize::from(index));
            let action = action.filter(|it| it.presentation.is_empty());
            action.ok_or(LinkError::Malformed)?.presentation = fields.parse()?;
        }
        Ok(())
    }
}

impl Fields {
    fn of(Presentation { focus, hide }: &Presentation) -> Self {
        Self { focus: focus.as_deref().map(names), hide: hide.as_deref().map(names) }
    }

    fn parse(self) -> Result<Presentation, LinkError> {
        let (focus, hide) = (self.focus.as_ref().map(parse), self.hide.as_ref().map(parse));
        Ok(Presentation { focus: focus.transpose()?, hide: hide.transpose()? })
    }
}

fn names<T: ToString>(items: &[T]) -> Names {
    BoundedVec(items.iter().map(T::to_string).collect())
}

fn parse<T: FromStr>(names: &Names) -> Result<Vec<T>, LinkError> {
    names.0.iter().map(|name| name.parse().map_err(|_| LinkError::UnknownKeyword)).collect()
}
