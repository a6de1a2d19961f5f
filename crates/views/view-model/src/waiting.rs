//! Why a node makes no progress: what it needs, and what became of the missing messages.

use std::collections::BTreeSet;

/// What a node is waiting for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Waiting {
    /// The question that this answers: `Why is s2 not prepared?`.
    pub question: String,
    /// Its own needs, then those of the servers that it depends on.
    pub needs: Vec<Need>,
    /// The steps that delivered or lost the messages in question.
    pub steps: BTreeSet<u64>,
}

/// One condition for progress.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Need {
    /// Whether it holds.
    pub is_met: bool,
    /// The condition with its count: `Matching PREPAREs: 1 of 2`.
    pub text: String,
    /// What became of each missing message, in sentences.
    pub details: Vec<String>,
}
