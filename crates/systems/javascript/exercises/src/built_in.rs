//! The exercises that come with Synod.

use crate::{Exercise, read};

/// The files of a built-in exercise.
#[derive(Clone, Copy, Debug)]
pub struct BuiltIn {
    /// The `id` of its file.
    pub id: &'static str,
    /// The exercise file.
    pub toml: &'static str,
    /// The name and the text of each file that it refers to.
    pub files: &'static [(&'static str, &'static str)],
}

/// The built-in exercises, in the order of the page.
pub static BUILT_IN: &[BuiltIn] = &[];

impl BuiltIn {
    /// Reads the exercise.
    pub fn read(&self) -> Exercise {
        let file = |name: &str| {
            let found = self.files.iter().find(|(known, _)| *known == name);
            found.map(|(_, text)| (*text).to_owned()).ok_or_else(|| "it is not built in".to_owned())
        };
        read(self.toml, &file).unwrap_or_else(|error| panic!("exercise {}: {error}", self.id))
    }
}

/// The built-in exercise with this id.
pub fn built_in(id: &str) -> Option<Exercise> {
    BUILT_IN.iter().find(|it| it.id == id).map(BuiltIn::read)
}

/// The built-in exercise that has the step with this [`key`](crate::Step::key), and its index.
pub fn built_in_step(key: &str) -> Option<(Exercise, usize)> {
    let exercise = built_in(key.split_once('/')?.0)?;
    let index = exercise.steps.iter().position(|step| step.key == key)?;
    Some((exercise, index))
}
