//! Changes to the text of a file.

use boa_engine::ast::Position;

use super::syntax::LINES_BEFORE;
use super::tokens::{Token, Tokens};

/// Replaces a range of the source, which is usually empty.
pub(super) struct Edit {
    start: usize,
    end: usize,
    text: String,
}

pub(super) fn insert(offset: usize, text: String) -> Edit {
    Edit { start: offset, end: offset, text }
}

pub(super) fn replace(token: &Token<'_>, text: &str) -> Edit {
    Edit { start: token.offset, end: token.end(), text: text.to_owned() }
}

/// The token at a position in the syntax tree.
pub(super) fn token_at<'a>(tokens: &'a Tokens<'a>, position: Position) -> Option<&'a Token<'a>> {
    let line = position.line_number().checked_sub(LINES_BEFORE)?;
    tokens.at((line, position.column_number())).map(|index| &tokens.all[index])
}

/// Edits at the same offset apply in the given order.
pub(super) fn apply(mut edits: Vec<Edit>, source: &str) -> String {
    edits.sort_by_key(|edit| edit.start);
    let (mut code, mut copied) = (String::new(), 0);
    for edit in edits {
        code.extend([&source[copied..edit.start], &edit.text]);
        copied = edit.end;
    }
    code + &source[copied..]
}
