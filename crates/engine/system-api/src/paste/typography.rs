//! Quotations, and the curly quotes and dashes that word processors put into commands.

use super::{Token, lookalikes};

const DOUBLE_QUOTES: [char; 7] = ['“', '”', '„', '‟', '«', '»', '＂'];
const SINGLE_QUOTES: [char; 5] = ['‘', '’', '‚', '‛', '＇'];

/// Whether it is a hyphen, a dash or a minus sign.
pub const fn is_dash(c: char) -> bool {
    matches!(c, '-' | '\u{2010}'..='\u{2015}' | '\u{2212}')
}

/// Whether it is a quotation mark, straight or curly.
pub(super) fn is_quote(c: char) -> bool {
    matches!(c, '"' | '\'') || DOUBLE_QUOTES.contains(&c) || SINGLE_QUOTES.contains(&c)
}

fn starts_word(before: &str) -> bool {
    before.chars().next_back().is_none_or(|c| c.is_whitespace() || "=(<,".contains(c))
}

fn ends_word(after: &str) -> bool {
    after.chars().next().is_none_or(|c| c.is_whitespace() || ");,".contains(c))
}

/// The length in bytes of the quotation that `text` begins with, if it is closed. Curly quotes
/// count only at the edges of words, because an apostrophe looks the same.
pub(super) fn quotation_length(before: &str, text: &str) -> Option<usize> {
    let mut chars = text.char_indices().map(|(at, c)| (at + c.len_utf8(), c));
    let (_, open) = chars.next()?;
    if !matches!(open, '"' | '\'') {
        let kind = [&DOUBLE_QUOTES[..], &SINGLE_QUOTES].into_iter().find(|it| it.contains(&open));
        let kind = kind.filter(|_| starts_word(before))?;
        return chars.find(|(end, c)| kind.contains(c) && ends_word(&text[*end..])).map(|it| it.0);
    }
    while let Some((end, c)) = chars.next() {
        // In single quotes `redis-cli` has the escape `\'`, and a shell has none.
        let is_last = open == '\'' && text[end..].strip_prefix('\'').is_some_and(ends_word);
        if c == open {
            return Some(end);
        } else if c == '\\' && !is_last {
            chars.next();
        }
    }
    None
}

/// The first piece of a text: a quotation, an escaped quote, or one character.
fn piece<'a>(before: &str, text: &'a str) -> Option<&'a str> {
    let first = text.chars().next()?;
    let is_escape = first == '\\' && text[1..].starts_with(['"', '\'', '\\']);
    let length = if is_escape { Some(2) } else { quotation_length(before, text) };
    Some(&text[..length.unwrap_or(first.len_utf8())])
}

/// Each [`piece`] of a text, with its position.
pub(super) fn pieces(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let piece_at = |at: usize| Some((at, piece(&text[..at], &text[at..])?));
    std::iter::successors(piece_at(0), move |(at, piece)| piece_at(at + piece.len()))
}

/// The position of the first `pattern` outside quotes.
pub(super) fn find_unquoted(text: &str, pattern: &str) -> Option<usize> {
    pieces(text).map(|(at, _)| at).find(|at| text[*at..].starts_with(pattern))
}

/// The command with straight quotes, and with hyphens in its options. Text in straight quotes stays
/// as it is, and so does what [`Syntax::is_data`](super::Syntax::is_data) accepts.
pub(super) fn straighten(text: &str, is_data: fn(Token<'_>) -> bool) -> Result<String, String> {
    let (mut plain, mut rest) = (String::with_capacity(text.len()), text);
    while let Some(mut next) = piece(&plain, rest) {
        let is_first = plain.chars().next_back().is_none_or(char::is_whitespace);
        let is_option = is_first && lookalikes::starts_option(rest);
        if is_option {
            let ends = |c: char| c.is_whitespace() || c == '=' || c == '＝' || is_quote(c);
            next = &rest[..rest.find(ends).unwrap_or(rest.len())];
        }
        rest = &rest[next.len()..];
        let is_apostrophe = next == "’" || !is_first && next.trim_matches(SINGLE_QUOTES).is_empty();
        let is_inch_mark = next == "”" && plain.ends_with(|c: char| c.is_ascii_digit());
        let is_curly = next.starts_with(|c: char| is_quote(c) && !c.is_ascii())
            && !is_apostrophe
            && !is_inch_mark;
        let has_dash = is_option && next.contains(|c| is_dash(lookalikes::to_ascii(c)) && c != '-');
        let token = if is_option { &lookalikes::fold(next) } else { next };
        if !(is_curly || has_dash) || is_data(Token { before: &plain, text: token, after: rest }) {
            plain.push_str(next);
        } else {
            plain.push_str(&if is_curly { straight_quotes(token)? } else { hyphens(token)? });
        }
    }
    Ok(plain)
}

fn straight_quotes(quotation: &str) -> Result<String, String> {
    let mut inside = quotation.chars();
    let (Some(open), Some(_)) = (inside.next(), inside.next_back()) else {
        return Err(format!(
            "The curly quote {quotation} is not part of a pair. Remove it, or put it in straight quotes"
        ));
    };
    let inside = inside.as_str();
    let quotes = if DOUBLE_QUOTES.contains(&open) { ['"', '\''] } else { ['\'', '"'] };
    let quote = quotes.into_iter().find(|quote| !inside.contains(*quote));
    let quote =
        quote.ok_or_else(|| format!("Replace the curly quotes of {quotation} by straight ones"))?;
    Ok(format!("{quote}{inside}{quote}"))
}

/// One dash stands for one hyphen before a letter or a number, and for two before a longer name.
fn hyphens(option: &str) -> Result<String, String> {
    let name = option.trim_start_matches(is_dash);
    if name.is_empty() {
        return Err(format!(
            "The dash {option} stands alone. Enter hyphens for an option, or put it in straight quotes"
        ));
    }
    let is_short = name.chars().count() == 1 || name.starts_with(|c: char| c.is_ascii_digit());
    Ok(format!("{}{}", if is_short { "-" } else { "--" }, name.replace(is_dash, "-")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn straightens_quotes_and_dashes() {
        for (pasted, plain) in [
            ("put “a  b” ‘it’s’", r#"put "a  b" 'it’s'"#),
            ("put „a“ «b»", r#"put "a" "b""#),
            (r#"put a “{"b": 1}”"#, r#"put a '{"b": 1}'"#),
            ("if mod(“a”) = “1”; –x=“y”", r#"if mod("a") = "1"; -x="y""#),
            ("–prefix —prev‑kv -–hex –w −1", "--prefix --prev-kv --hex -w -1"),
            ("－－prefix ーｗ ﹣-hex ＂a b＂", r#"--prefix -w --hex "a b""#),
        ] {
            assert_eq!(straighten(pasted, |_| false).as_deref(), Ok(plain));
        }
    }

    #[test]
    fn preserves_characters_in_quoted_data() {
        for text in [r#"put "“a” –b" '– ‘c'"#, r#"put "a\" –b""#, "put it’s 3–5 dogs’ --a=–b"]
        {
            assert_eq!(straighten(text, |_| false).as_deref(), Ok(text));
        }
    }

    #[test]
    fn rejects_unmatched_typographic_marks() {
        for text in ["put a “b c", "put a \"b c”", "put a ‘b c", "put – a", r#"put “'a' "b"”"#]
        {
            assert!(straighten(text, |_| false).is_err(), "{text}");
        }
    }
}
