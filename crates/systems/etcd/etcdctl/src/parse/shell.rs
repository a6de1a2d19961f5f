//! The shell's part of running `etcdctl`: splitting arguments and supplying standard input.

use std::borrow::Cow;

use mvcc::Bytes;

use super::table::{self, Name};
use super::{txn, unsupported};
use crate::ParseError;

/// Quotes an argument for a shell, if necessary.
pub fn quote(word: &str) -> Cow<'_, str> {
    let is_plain = |c: char| c.is_alphanumeric() || "-_=/.,:@%+".contains(c);
    if txn::KEYWORDS.contains(&word) {
        format!("'{word}'").into()
    } else if !word.is_empty() && word.chars().all(is_plain) {
        word.into()
    } else {
        let quoter = shlex::Quoter::new().allow_nul(true);
        quoter.quote(word).expect("only NUL is ever refused")
    }
}

/// The characters that are neither quoted nor escaped, with their positions.
pub(super) fn unquoted(text: &str) -> impl Iterator<Item = (usize, char)> {
    let (mut open, mut is_escaped) = (None, false);
    text.char_indices().filter(move |&(_, c)| {
        match (std::mem::take(&mut is_escaped), open, c) {
            (false, None | Some('"'), '\\') => is_escaped = true,
            (false, None, '"' | '\'') => open = Some(c),
            (false, None, _) => return true,
            (false, Some(quote), _) if quote == c => open = None,
            _ => {}
        }
        false
    })
}

/// The arguments of the program, and its standard input if there is any.
pub(super) fn split(text: &str) -> Result<(Vec<String>, Option<String>), ParseError> {
    let text = text.trim().replace('⏎', "\n");
    let (line, input) = text.split_once('\n').unwrap_or((&text, ""));
    if let Some((at, _)) = txn::keywords(&text).next()
        && !text[..at].trim_end().contains('\n')
        && let Ok(words) = words(&text[..at])
        && is_txn(&words)
    {
        return Ok((words, Some(txn::from_one_line(&text[at..])?)));
    }
    let words = words(line)?;
    if input.is_empty() && is_txn(&words) && !words.iter().any(|w| w == "--help" || w == "-h") {
        return unsupported(
            r#"Enter a transaction as in txn if mod("a") = "0" then put a 1 else get a"#,
        );
    }
    Ok((words, (!input.is_empty()).then(|| txn::from_pasted(input.lines()))))
}

/// Whether this line starts a command that reads standard input. Only `txn` does.
pub fn reads_input(line: &str) -> bool {
    let words = line.split(|c: char| c.is_whitespace() || c == '<' || c == '⏎');
    let words = words.filter(|word| !word.is_empty()).skip_while(|word| is_variable(word));
    is_txn(&words.map(str::to_owned).collect::<Vec<_>>())
}

fn is_variable(word: &str) -> bool {
    word.to_uppercase().starts_with("ETCDCTL_")
}

fn is_txn(words: &[String]) -> bool {
    let words: Vec<Bytes> = words.iter().map(|word| word.as_str().into()).collect();
    table::find(&words).is_ok_and(|found| found.spec.name == Name::Txn)
}

/// Splits a line into arguments, dropping comments and `ETCDCTL_API=3`.
fn words(line: &str) -> Result<Vec<String>, ParseError> {
    let starts_comment = |&(at, c): &(usize, char)| c == '#' && line[..at].ends_with(' ');
    let line = &line[..unquoted(line).find(starts_comment).map_or(line.len(), |(at, _)| at)];
    // Every command runs in the background here.
    let line = line.trim_end().strip_suffix(" &").unwrap_or(line);
    if let Some((_, sign)) = unquoted(line).find(|(_, c)| "|&;<>$`".contains(*c)) {
        return unsupported(format!("The shell's {sign} is not simulated. Remove or quote it"));
    }
    let mut words = shell_words(line)?;
    let variables = words.iter().take_while(|word| is_variable(word)).count();
    if let Some(other) =
        words.drain(..variables).find(|word| word.to_uppercase() != "ETCDCTL_API=3")
    {
        return unsupported(format!("{other} is not simulated. Remove it, or use a flag"));
    }
    Ok(words)
}

fn shell_words(text: &str) -> Result<Vec<String>, ParseError> {
    shlex::split(text).map_or_else(|| unsupported("A quote is not closed"), Ok)
}
