//! What the engine's parser finds in a file: enough to tell which line is behind a mistake.

use serde::{Deserialize, Serialize};

/// The code of a file, without comments and layout. Empty if the file is not valid.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Listing {
    /// The lines that have code, in order.
    pub lines: Vec<Line>,
    /// The functions and methods that have a name, outer ones first.
    pub functions: Vec<Section>,
    /// The code that is selected by a name: with `==`, `case`, a table of handlers, or a call such
    /// as `node.on("read", …)`.
    pub branches: Vec<Section>,
}

/// A line that has code.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Line {
    /// Its number, from 1.
    pub number: u32,
    /// The number of the line in which its last bracket closes.
    pub last: u32,
    /// Its tokens. A string has its quotation marks.
    pub tokens: Vec<String>,
    /// The variables and properties that it assigns, or whose elements it changes.
    pub changes: Vec<String>,
    /// Those of them that it adds to, as with `++` or `push`.
    pub additions: Vec<String>,
    /// The keys of its object literals.
    pub keys: Vec<String>,
    /// The fields that it reads and has no fallback for, each after its variable: `msg.term`,
    /// `const { term } = msg`.
    pub reads: Vec<(String, String)>,
}

/// A function or a branch.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Section {
    /// The name of the function, or the one that selects the branch.
    pub name: String,
    /// The names of a function's parameters. That of a pattern is empty.
    pub parameters: Vec<String>,
    /// The number of its first line.
    pub first: u32,
    /// The number of its last line.
    pub last: u32,
}
