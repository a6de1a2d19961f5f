//! What a shell does before `etcdctl` starts: it splits words and supplies standard input.

use std::borrow::Cow;

use mvcc::Bytes;

use super::table::{self, Name};
use super::{txn, unsupported};
use crate::ParseError;

/// `word` as a shell must read it, with quotes only where they are needed.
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
    let text = text.replace("\r\n", "\n").replace('⏎', "\n").replace("\\\n", "");
    let text = text.trim();
    let text = text.strip_prefix('$').unwrap_or(text).trim_start();
    let end = unquoted(text).find(|&(at, c)| c == '\n' || text[at..].starts_with("<<"));
    let (line, input) = text.split_at(end.map_or(text.len(), |(at, _)| at));
    if let Some((at, _)) = txn::keywords(line).next()
        && let Ok(words) = words(&line[..at])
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
    Ok((words, (!input.is_empty()).then(|| standard_input(input)).transpose()?))
}

fn is_txn(words: &[String]) -> bool {
    let words: Vec<Bytes> = words.iter().map(|word| word.as_str().into()).collect();
    table::find(&words).is_ok_and(|(spec, _)| spec.name == Name::Txn)
}

/// The words after the name of the program.
fn words(line: &str) -> Result<Vec<String>, ParseError> {
    let starts_comment = |&(at, c): &(usize, char)| c == '#' && line[..at].ends_with(' ');
    let line = &line[..unquoted(line).find(starts_comment).map_or(line.len(), |(at, _)| at)];
    // Every command runs in the background here.
    let line = line.trim_end().strip_suffix(" &").unwrap_or(line);
    if let Some((_, sign)) = unquoted(line).find(|(_, c)| "|&;<>$`".contains(*c)) {
        return unsupported(format!("The shell's {sign} is not simulated. Remove or quote it"));
    }
    let mut words = shell_words(line)?;
    let variables =
        words.iter().take_while(|word| word.to_uppercase().starts_with("ETCDCTL_")).count();
    if let Some(other) =
        words.drain(..variables).find(|word| word.to_uppercase() != "ETCDCTL_API=3")
    {
        return unsupported(format!("{other} is not simulated. Remove it, or use a flag"));
    }
    if words.first().is_some_and(|program| program.rsplit('/').next() == Some("etcdctl")) {
        words.remove(0);
    }
    Ok(words)
}

fn shell_words(text: &str) -> Result<Vec<String>, ParseError> {
    shlex::split(text).map_or_else(|| unsupported("A quote is not closed"), Ok)
}

/// The text of a here-string, of a here-document, or of the lines after the first.
fn standard_input(input: &str) -> Result<String, ParseError> {
    if let Some(word) = input.strip_prefix("<<<") {
        return Ok(txn::from_pasted(shell_words(word)?.concat().lines()));
    }
    let (first, lines) = input.split_once('\n').unwrap_or((input, ""));
    let end = first.strip_prefix("<<").map(|end| end.trim_matches(['-', ' ', '\'', '"']));
    Ok(txn::from_pasted(lines.lines().take_while(|line| Some(line.trim()) != end)))
}
