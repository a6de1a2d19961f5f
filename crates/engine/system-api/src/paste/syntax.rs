//! What the reader needs to know about the command line of one system.

use crate::Config;

/// The prefix of a command that starts only when the earlier ones of its console have a reply.
pub const QUEUED: &str = "&& ";

/// How commands of a console look in a terminal.
#[derive(Clone, Copy, Debug)]
pub struct Syntax {
    /// The names of its client program.
    pub programs: &'static [&'static str],
    /// Whether it understands [`QUEUED`]. A console that keeps commands in order does not need to.
    pub has_queue: bool,
    /// What line breaks mean in the command that begins with this line.
    pub layout: fn(&str) -> Layout,
    /// Whether a token is data, and stays as it is. A sign before another command is never data.
    pub is_data: fn(Token<'_>) -> bool,
    /// The command as [`CommandLine::parse`](crate::CommandLine::parse) reads it; empty if the
    /// line only starts or sets up the program. The error is a message for the user.
    pub rewrite: fn(&Config, PastedLine<'_>) -> Result<String, String>,
}

impl Syntax {
    /// A console without a program, whose commands have one line each.
    pub const PLAIN: Self = Self {
        programs: &[],
        has_queue: false,
        layout: |_| Layout::Line,
        is_data: |_| false,
        rewrite: |_, line| Ok(line.text.to_owned()),
    };
}

/// A part of a command that may be syntax or data: a word with a typographic dash, a text in curly
/// quotes, or a sign such as `;`.
#[derive(Clone, Copy, Debug)]
pub struct Token<'a> {
    /// The command up to it.
    pub before: &'a str,
    /// The word, text or sign.
    pub text: &'a str,
    /// The rest of the line.
    pub after: &'a str,
}

/// What line breaks mean in a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layout {
    /// It has one line.
    Line,
    /// It is a list whose items are separated by `;`, after which a line may end.
    List,
    /// It has a script in quotes, where a line break is a space.
    Script,
    /// The lines after the first are its standard input.
    Input,
}

/// A command with straight quotes and plain hyphens.
#[derive(Clone, Copy, Debug)]
pub struct PastedLine<'a> {
    /// The prompt that preceded it. Empty if there was none.
    pub prompt: &'a str,
    /// Whether it began with the name of the program, and so is a line for a shell.
    pub has_program: bool,
    /// The text after the prompt and the program.
    pub text: &'a str,
}

impl PastedLine<'_> {
    /// Whether a `#` outside quotes begins what a shell would take for a comment.
    pub fn has_comment(&self) -> bool {
        super::typography::find_unquoted(self.text, " # ").is_some()
    }
}
