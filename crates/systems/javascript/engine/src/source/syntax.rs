//! Parses a file, and explains why it is not valid.

use boa_engine::ast::Script;
use boa_engine::ast::scope::Scope;
use boa_engine::interner::Interner;
use boa_engine::parser::{Error, Parser, Source, lexer};

use super::edit::token_at;
use super::tokens::{Kind, Token, Tokens};
use super::{PARAMETERS, duplicates, nesting, runtime};

/// The number of lines that [`parse`] puts before the file.
pub(super) const LINES_BEFORE: u32 = 1;

#[derive(Clone)]
pub(super) struct SyntaxError {
    pub(super) message: String,
    pub(super) line: u32,
}

impl SyntaxError {
    fn at(token: &Token<'_>, message: String) -> Self {
        Self { message, line: token.position.0 }
    }
}

/// Parses the file as the body of a function.
pub(super) fn parse(tokens: &Tokens<'_>) -> Result<Script, SyntaxError> {
    if let Some(line) = nesting::first_excess(tokens) {
        return Err(SyntaxError { message: nesting::too_deep(), line });
    }
    if let Some(error) = tokens.all.iter().find_map(|token| forbidden(token, tokens.source)) {
        return Err(error);
    }
    let script = parse_body(tokens).map_err(|error| {
        (0..tokens.all.len()).find_map(|index| mistake(tokens, index)).unwrap_or(error)
    })?;
    match duplicates::first(&script).and_then(|start| token_at(tokens, start)) {
        Some(name) => Err(SyntaxError::at(name, format!("{} is already declared", name.text))),
        None => Ok(script),
    }
}

fn parse_body(tokens: &Tokens<'_>) -> Result<Script, SyntaxError> {
    let mut brackets = tokens.all.iter().filter(|it| matches!(it.kind, Kind::Open | Kind::Close));
    // Within a function, boa would blame a bracket that the user has not written.
    if brackets.any(|bracket| bracket.partner.is_none())
        && let Err(error) = parse_script(tokens.source)
    {
        return Err(match unclosed(tokens) {
            Some(open) if matches!(error, Error::AbruptEnd) => {
                SyntaxError::at(open, format!("the {} on this line is never closed", open.text))
            }
            _ => explain(&error, tokens, 0),
        });
    }
    parse_script(&format!("(function({PARAMETERS}){{\n{}\n}})", tokens.source))
        .map_err(|error| explain(&error, tokens, LINES_BEFORE))
}

fn parse_script(text: &str) -> Result<Script, Error> {
    Parser::new(Source::from_bytes(text)).parse_script(&Scope::new_global(), &mut Interner::new())
}

/// The bracket that lacks its partner. Judging by indentation, it may have taken an outer one's.
fn unclosed<'a>(tokens: &'a Tokens<'a>) -> Option<&'a Token<'a>> {
    let last = tokens.all.iter().rposition(|it| it.kind == Kind::Open && it.partner.is_none())?;
    let indentation = |index| {
        let first = (0..=index).rfind(|index| tokens.begins_line(*index)).unwrap_or(0);
        tokens.all[first].position.1
    };
    let misplaced = (last..tokens.all.len()).find_map(|close| {
        let open = tokens.all[close].partner.filter(|_| tokens.text(close) == "}")?;
        // The header of a block may have several lines.
        let header = tokens.all.get(open.wrapping_sub(1)).and_then(|it| it.partner).unwrap_or(open);
        (tokens.begins_line(close) && indentation(close) < indentation(header)).then_some(open)
    });
    Some(&tokens.all[misplaced.unwrap_or(last)])
}

/// Recognises what boa would accept, but cannot have been meant.
fn forbidden(token: &Token<'_>, source: &str) -> Option<SyntaxError> {
    let message = match token.kind {
        Kind::Open if token.position.1 == 1 && source[token.offset..].starts_with("```") => {
            "``` is Markdown, not JavaScript; remove this line".to_owned()
        }
        Kind::Word if runtime::NAMES.contains(&token.text) => {
            format!("the name {} is reserved", token.text)
        }
        Kind::Word | Kind::Open | Kind::Property | Kind::Literal | Kind::Close | Kind::Operator => {
            return None;
        }
    };
    Some(SyntaxError::at(token, message))
}

/// Recognises the mistakes for which boa's message would not help.
fn mistake(tokens: &Tokens<'_>, index: usize) -> Option<SyntaxError> {
    let token = &tokens.all[index];
    let is_declaration = tokens.all.get(index + 1).is_some_and(|next| {
        matches!(next.kind, Kind::Word | Kind::Literal) || matches!(next.text, "{" | "*")
    });
    let is_open_string =
        |quote| token.text.strip_prefix(quote).is_some_and(|it| !it.ends_with(quote));
    let message = match tokens.text(index) {
        "import" if is_declaration => "import is not available; use require(\"./file\")",
        "export" if is_declaration => {
            "export is not available; leave it out, or use module.exports"
        }
        _ if is_open_string('"') || is_open_string('\'') => "a string on this line is never closed",
        word if token.kind == Kind::Word && word.contains(['‘', '’', '“', '”']) => {
            "a string needs straight quotes (\" or '), not curly ones"
        }
        _ => return None,
    };
    Some(SyntaxError::at(token, message.to_owned()))
}

fn explain(error: &Error, tokens: &Tokens<'_>, lines_before: u32) -> SyntaxError {
    let (message, position) = match error {
        Error::Expected { expected, found, span, .. } => {
            let expected: Vec<String> = expected.iter().map(|it| token_name(it)).collect();
            let message =
                format!("expected {}, but found {}", expected.join(" or "), token_name(found));
            (message, Some(span.start()))
        }
        Error::Unexpected { found, span, .. } => {
            (format!("unexpected {}", token_name(found)), Some(span.start()))
        }
        Error::General { message, position }
        | Error::Lex { err: lexer::Error::Syntax(message, position) } => {
            (message.to_string(), Some(*position))
        }
        Error::Lex { err: lexer::Error::IO(error) } => (error.to_string(), None),
        Error::AbruptEnd => ("the file ends too early".to_owned(), None),
        Error::ScopeAnalysis { err } => ((*err).to_owned(), None),
    };
    let last_line = tokens.all.last().map_or(1, |token| token.position.0);
    let Some(position) = position else { return SyntaxError { message, line: last_line } };
    let line = position.line_number().saturating_sub(lines_before);
    if line > last_line
        && lines_before > 0
        && matches!(error, Error::Expected { .. } | Error::Unexpected { .. })
    {
        return SyntaxError { message: "the file ends too early".to_owned(), line: last_line };
    }
    let index = tokens.at((line, position.column_number()));
    let message = match index.map(|index| tokens.before(index)) {
        Some("await") => "await can be used only in an async function".to_owned(),
        _ => message,
    };
    SyntaxError { message, line: line.max(1) }
}

/// Boa names a token by its text, or by its kind.
fn token_name(name: &str) -> String {
    if name.contains(' ') || name == "identifier" { name.to_owned() } else { format!("'{name}'") }
}
