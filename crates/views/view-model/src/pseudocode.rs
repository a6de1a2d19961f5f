//! A rule of a protocol as a few lines of pseudocode, with the branch that one step took.

use std::fmt;

use serde::Serialize;

/// The rule that a step applied. It displays as plain text, in which `>` marks the taken branch.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Pseudocode {
    /// The name of the rule: `Voting`.
    pub title: &'static str,
    /// Where it comes from: `Raft §5.2`.
    pub source: &'static str,
    /// What decided the outcome, in sentences: why this candidate won. Empty for most steps.
    pub rationale: String,
    /// Its lines, in order.
    pub lines: Vec<CodeLine>,
}

/// One line of pseudocode.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct CodeLine {
    /// Its level of indentation, from 0 to [`Self::DEPTH_MAX`].
    pub depth: usize,
    /// Its text.
    pub code: &'static str,
    /// Whether the step reports this line, or one that is nested in it.
    #[serde(rename = "taken")]
    pub is_taken: bool,
    /// Whether the step reports this very line.
    #[serde(skip)]
    pub is_reported: bool,
    /// The actual values in this step: `votes = 3, needed = 3`. Empty if there are none to show.
    pub values: String,
    /// What the injected bug does instead of this line.
    pub bug: Option<&'static str>,
    /// The names of all bugs that change this line. One that removes it comes first.
    #[serde(skip)]
    pub changed_by: Vec<&'static str>,
}

impl Pseudocode {
    /// Whether the injected bug changes one of its lines.
    pub fn has_bug(&self) -> bool {
        self.lines.iter().any(|line| line.bug.is_some())
    }
}

impl CodeLine {
    /// The deepest indentation.
    pub const DEPTH_MAX: usize = 3;
    /// The value of [`Self::bug`] if the bug does nothing in place of the line.
    pub const REMOVED: &str = "(nothing)";
}

impl fmt::Display for Pseudocode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{} ({})", self.title, self.source)?;
        for CodeLine { depth, code, is_taken, values, bug, .. } in &self.lines {
            let (mark, indent) = (if *is_taken { '>' } else { ' ' }, "  ".repeat(*depth));
            match bug {
                Some(bug) => {
                    writeln!(f, "{mark} {indent}{bug}  // injected bug, instead of: {code}")?;
                }
                None => writeln!(f, "{mark} {indent}{code}")?,
            }
            if !values.is_empty() {
                writeln!(f, "  {indent}  // {values}")?;
            }
        }
        Ok(())
    }
}
