//! Parses a file, and explains why it is not valid.

use boa_engine::ast::Script;
use boa_engine::ast::scope::Scope;
use boa_engine::interner::Interner;
use boa_engine::parser::{Error, Parser, Source, lexer};

use super::tokens::{Kind, Tokens};
use super::{COUNT_CALL, COUNT_ITERATION, MARK, PARAMETERS, POWER, nesting};

/// The number of lines that [`parse`] puts before the file.
pub(super) const LINES_BEFORE: u32 = 1;

#[derive(Clone)]
pub(super) struct SyntaxError {
    pub(super) message: String,
    pub(super) line: u32,
}

/// Parses the file as the body of a function.
pub(super) fn parse(tokens: &Tokens<'_>) -> Result<Script, SyntaxError> {
    if let Some(line) = nesting::first_excess(tokens) {
        return Err(SyntaxError { message: nesting::too_deep(), line });
    }
    for (index, token) in tokens.all.iter().enumerate() {
        if let Some(message) = mistake(tokens, index) {
            return Err(SyntaxError { message, line: token.position.0 });
        }
    }
    let unpaired =
        |kind| tokens.all.iter().filter(move |it| it.kind == kind && it.partner.is_none());
    let unclosed = unpaired(Kind::Open).next_back();
    if unclosed.is_some() || unpaired(Kind::Close).next().is_some() {
        // Within a function, the error would be found at a bracket that the user has not written.
        match (parse_script(tokens.source), unclosed) {
            (Err(Error::AbruptEnd), Some(open)) => {
                let message = format!("this {} is never closed", open.text);
                return Err(SyntaxError { message, line: open.position.0 });
            }
            (Err(error), _) => return Err(explain(&error, tokens, 0)),
            (Ok(_), _) => {}
        }
    }
    parse_script(&format!("(function({PARAMETERS}){{\n{}\n}})", tokens.source))
        .map_err(|error| explain(&error, tokens, LINES_BEFORE))
}

fn parse_script(text: &str) -> Result<Script, Error> {
    Parser::new(Source::from_bytes(text)).parse_script(&Scope::new_global(), &mut Interner::new())
}

/// Recognises the mistakes for which boa's message would not help.
fn mistake(tokens: &Tokens<'_>, index: usize) -> Option<String> {
    let (token, next) = (&tokens.all[index], tokens.all.get(index + 1));
    let is_declaration = next.is_some_and(|next| {
        matches!(next.kind, Kind::Word | Kind::Literal) || matches!(next.text, "{" | "*")
    });
    Some(match tokens.text(index) {
        "import" if is_declaration => "import is not available; use require(\"./file\")".to_owned(),
        "export" if is_declaration => {
            "export is not available; leave it out, or use module.exports".to_owned()
        }
        "`" if token.position.1 == 1 && tokens.source[token.offset..].starts_with("```") => {
            "``` is Markdown, not JavaScript; remove this line".to_owned()
        }
        COUNT_CALL | COUNT_ITERATION | MARK | POWER => {
            format!("the name {} is reserved", token.text)
        }
        word if token.kind == Kind::Word && word.contains(['‘', '’', '“', '”']) => {
            "a string needs straight quotes (\" or '), not curly ones".to_owned()
        }
        _ => return None,
    })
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
