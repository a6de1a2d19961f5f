//! Display names: what an audience calls the nodes, such as “Frankfurt” for `s1`.
//!
//! They change only what is shown. The simulation, its commands and its traces know only ids.

use std::ops::Range;

use crate::check::{NAME_MAX, clean_text, is_invisible};

/// The maximum length of a display name, in characters.
pub const LENGTH_MAX: usize = 16;
/// The maximum number of display names in a run.
pub const COUNT_MAX: usize = 128;
/// Commands and captions use these for whichever node has the role at the time.
const ROLES: [&str; 2] = ["leader", "follower"];
/// These join an id to the rest of a path, a key, a value or the id of a message.
const JOINERS: &str = "/-_.:=>→#@\"`";

/// The display names of a run. Each is valid, and differs from the others.
///
/// ```
/// # use synod_run_format::DisplayNames;
/// let mut names = DisplayNames::default();
/// names.set("c1", "scheduler A").unwrap();
/// assert_eq!(names.substitute("c1 creates /lock/c1-0."), "scheduler A creates /lock/c1-0.");
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DisplayNames {
    /// The id and the name, ordered by id, so that equal names give equal links.
    entries: Vec<(String, String)>,
}

/// Why a node cannot have a name.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NameError {
    /// What is to be named has not the form of an id.
    #[error("A name belongs to the id of a node, as in s1 = \"Frankfurt\"")]
    NotAnId,
    /// The run has [`COUNT_MAX`] names already.
    #[error("A run can have at most {COUNT_MAX} names")]
    TooMany,
    /// The name of a node has this many characters.
    #[error("The name of {0} has {1} characters; enter at most {LENGTH_MAX}")]
    TooLong(String, usize),
    /// The name of a node has only digits, punctuation or invisible characters.
    #[error("The name of {0} could be read as a number or a sign; add a letter")]
    NoLetter(String),
    /// The name of a node is that of a role.
    #[error("The name of {0} is a role that any node can have; choose another")]
    Role(String),
    /// These two nodes would have the same name.
    #[error("{0} and {1} have the same name; change one of them")]
    Shared(String, String),
}

impl DisplayNames {
    /// Whether no node has a name.
    pub const fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// The name of the node with this id.
    pub fn get(&self, id: &str) -> Option<&str> {
        self.iter().find(|(other, _)| *other == id).map(|(_, name)| name)
    }

    /// Each id with its name.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.entries.iter().map(|(id, name)| (id.as_str(), name.as_str()))
    }

    /// Names a node, or removes its name if the new one is blank. An error changes nothing.
    pub fn set(&mut self, id: &str, name: &str) -> Result<(), NameError> {
        let id = id.to_ascii_lowercase();
        if !is_id(&id) {
            return Err(NameError::NotAnId);
        }
        let name = clean_text(&name.replace(char::is_whitespace, " "));
        if !name.is_empty() {
            self.check(&id, &name)?;
        }
        self.retain(|other, _| other != id);
        if !name.is_empty() {
            let index = self.entries.partition_point(|(other, _)| *other < id);
            self.entries.insert(index, (id, name));
        }
        Ok(())
    }

    /// Keeps the names for whose id and text this holds.
    pub fn retain(&mut self, keeps: impl Fn(&str, &str) -> bool) {
        self.entries.retain(|(id, name)| keeps(id, name));
    }

    /// Repeats the renaming of a related run. A node that had a name of its own keeps it.
    pub fn follow(&mut self, old: &Self, new: &Self) {
        // The old names go first, so that two nodes can swap theirs.
        self.retain(|id, name| old.get(id) != Some(name) || new.get(id) == Some(name));
        for (id, name) in new.iter() {
            if self.get(id).is_none() && old.get(id) != Some(name) {
                // If another node has that name here, this one goes by its id.
                _ = self.set(id, name);
            }
        }
    }

    /// A text with names in the place of ids. It is for texts that have no references: a stored
    /// caption, or what a user's code shows. An id within a path, a key or a quoted value is data,
    /// and stays.
    pub fn substitute(&self, text: &str) -> String {
        let mut named = text.to_owned();
        if self.is_empty() {
            return named;
        }
        // From the end, so that the earlier words stay where they are.
        for word in words(text).into_iter().rev() {
            if let Some(name) = self.get(&text[word.clone()]) {
                named.replace_range(word, name);
            }
        }
        named
    }

    fn check(&self, id: &str, name: &str) -> Result<(), NameError> {
        let length = name.chars().count();
        if LENGTH_MAX < length {
            return Err(NameError::TooLong(id.to_owned(), length));
        }
        let look = appearance(name);
        // “3 leads term 3” would be a riddle.
        if look.chars().all(|c| c.is_ascii() && !c.is_ascii_alphabetic()) {
            return Err(NameError::NoLetter(id.to_owned()));
        }
        if ROLES.contains(&look.as_str()) {
            return Err(NameError::Role(id.to_owned()));
        }
        if let Some((other, _)) =
            self.iter().find(|(other, name)| *other != id && appearance(name) == look)
        {
            return Err(NameError::Shared(other.to_owned(), id.to_owned()));
        }
        if self.get(id).is_none() && COUNT_MAX <= self.entries.len() {
            return Err(NameError::TooMany);
        }
        Ok(())
    }
}

/// The words of a text that have the form of an id, whether or not there is such a node.
pub fn ids(text: &str) -> impl Iterator<Item = &str> {
    words(text).into_iter().map(|word| &text[word]).filter(|word| is_id(word))
}

/// A prefix and a number: `s1`, `db1`, `lin-kv1`.
fn is_id(word: &str) -> bool {
    let prefix = word.trim_end_matches(|c: char| c.is_ascii_digit());
    prefix.starts_with(|c: char| c.is_ascii_lowercase())
        && prefix.chars().all(|c| c.is_ascii_lowercase() || c == '-')
        && (prefix.len() + 1..=NAME_MAX).contains(&word.len())
}

/// The bytes of each word, without the full stop or the colon after it.
fn words(text: &str) -> Vec<Range<usize>> {
    let is_gap = |c: char| !c.is_ascii_alphanumeric() && !JOINERS.contains(c);
    let mut words = Vec::new();
    let mut start = 0;
    for piece in text.split_inclusive(is_gap) {
        let word = piece.trim_end_matches(is_gap).trim_end_matches(['.', ':']);
        words.push(start..start + word.len());
        start += piece.len();
    }
    words
}

/// What a reader tells names apart by.
fn appearance(name: &str) -> String {
    name.to_lowercase().replace(is_invisible, "")
}

#[cfg(test)]
mod tests;
