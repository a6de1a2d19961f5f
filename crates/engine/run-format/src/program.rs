//! The source code of a user's node, which a run carries with it.

/// The code that the servers of a run execute.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Program {
    /// The files. The first is the main file, which may `require` the others.
    pub files: Vec<SourceFile>,
    /// The id of the exercise step that the code is for; empty if there is none.
    pub step: String,
}

/// One file of a [`Program`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SourceFile {
    /// Its path relative to the main file, with `/` as the separator: `node.js`.
    pub name: String,
    /// Its text, with `\n` as the line ending.
    pub text: String,
}

impl Program {
    /// The name of a main file that has no other.
    pub const MAIN: &str = "node.js";

    /// A program of one file, for no exercise.
    pub fn new(text: &str) -> Self {
        let main = SourceFile { name: Self::MAIN.to_owned(), text: text.to_owned() };
        Self { files: vec![main], step: String::new() }
    }
}
