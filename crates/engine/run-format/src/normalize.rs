//! Normalises user input to the form that systems parse: keywords are case-insensitive, and
//! `200 ms` is one token.

use super::check::collapse_spaces;
use super::duration::join_units;
use super::syntax::Syntax;
use super::text::normalize_newlines;
use super::{SavedRun, Trigger};

/// Represents a line break in an action, because links and input fields hold a single line.
pub const LINE_BREAK: char = '⏎';

/// The value of a setting in lower case, unless it holds the user's own text.
pub fn setting_value(key: &str, value: &str) -> String {
    if Syntax::of(key).is_case_sensitive() { value.to_owned() } else { value.to_lowercase() }
}

/// Normalises the system name, settings, conditions and commands of a run, and the line endings of
/// its code. Prose is unchanged.
pub fn run(input: &SavedRun) -> SavedRun {
    let mut run = input.clone();
    run.system = run.system.to_lowercase();
    for setting in &mut run.config {
        setting.key = setting.key.to_lowercase();
        setting.value = setting_value(&setting.key, &setting.value);
    }
    for scripted in &mut run.script {
        scripted.statement = action(&scripted.statement);
        if let Trigger::When(text) = &mut scripted.trigger {
            *text = condition(text);
        }
    }
    for intervention in &mut run.interventions {
        intervention.command = action(&intervention.command);
    }
    if let Some(program) = &mut run.program {
        program.normalize();
    }
    run
}

/// Converts typed or pasted text to one line, with [`LINE_BREAK`] for each line break.
pub fn one_line(text: &str) -> String {
    let text = normalize_newlines(text);
    collapse_spaces(&text.trim().replace(['\n', '\u{85}', '\u{2028}', '\u{2029}'], "⏎"))
}

/// Normalises an action. Text with a prompt, several commands or curly quotes keeps its letter
/// case, because only the system's parser knows which tokens are data.
pub fn action(text: &str) -> String {
    let text = one_line(text);
    let first = text.split(' ').next().unwrap_or_default();
    let is_plain = first.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
    let may_precede_request = !is_client_name(first) && text.contains([';', '&', '；', '＆']);
    if is_plain && !is_pasted(&text) && !may_precede_request { command(&text) } else { text }
}

/// Whether the text has line breaks or curly quotes, so that straight quotes alone do not determine
/// which spaces are data.
pub(super) fn is_pasted(text: &str) -> bool {
    text.contains(|c| matches!(c, LINE_BREAK | '\u{2018}'..='\u{201f}' | '«' | '»'))
}

/// Normalises one command: `Crash S1` becomes `crash s1`. The arguments of a client command are
/// data, so only the client's name is lowercased, and the verb if it starts with a capital. Spaces
/// within quotes are preserved.
pub fn command(text: &str) -> String {
    let tokens = split_outside_quotes(text);
    let Some((name, arguments)) = tokens.split_first().filter(|(name, _)| is_client_name(name))
    else {
        return join_units(text).to_lowercase();
    };
    let mut normalized = name.to_lowercase();
    for (index, token) in arguments.iter().enumerate() {
        normalized.push(' ');
        if index == 0 && token.starts_with(char::is_uppercase) {
            normalized.push_str(&token.to_lowercase());
        } else {
            normalized.push_str(token);
        }
    }
    normalized
}

/// Splits at white space, except at plain spaces within single or double quotes.
pub(super) fn split_outside_quotes(text: &str) -> Vec<&str> {
    let (mut quote, mut is_escaped) = (None, false);
    let parts = text.trim().split(|c: char| {
        let was_escaped = std::mem::take(&mut is_escaped);
        match (quote, c) {
            _ if was_escaped => {}
            (None, '"' | '\'') => quote = Some(c),
            (Some(_), '\\') => is_escaped = true,
            _ => quote = quote.filter(|open| *open != c),
        }
        c.is_whitespace() && (quote.is_none() || c != ' ')
    });
    parts.filter(|part| !part.is_empty()).collect()
}

/// Normalises a condition: `Leader elected` becomes `leader elected`. Paths keep their letter case.
pub fn condition(text: &str) -> String {
    let normalized = |token: &str| {
        if token.starts_with('/') { token.to_owned() } else { token.to_lowercase() }
    };
    text.split_whitespace().map(normalized).collect::<Vec<_>>().join(" ")
}

/// Whether this names a client or a service instance: `c1`, `i1`.
pub fn is_client_name(name: &str) -> bool {
    let number = name.strip_prefix(['c', 'C', 'i', 'I']);
    number.is_some_and(|it| !it.is_empty() && it.bytes().all(|digit| digit.is_ascii_digit()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lowercases_all_but_client_data() {
        for (input, normalized) in [
            ("Crash  Leader", "crash leader"),
            ("FSYNC s1 constant 200 MS", "fsync s1 constant 200ms"),
            ("Drop S1>S2#3", "drop s1>s2#3"),
            ("C1 Put Key Value", "c1 put Key Value"),
            ("c1 getAcl /A", "c1 getAcl /A"),
            (r#"c1  set "a\"  b"  'c  d'"#, r#"c1 set "a\"  b" 'c  d'"#),
            ("I4 Register Zone=B", "i4 register Zone=B"),
            ("cut s1 s2", "cut s1 s2"),
        ] {
            assert_eq!(action(input), normalized);
        }
        assert_eq!(condition("S1 Has /Path"), "s1 has /Path");
        assert_eq!(condition("Leader  Elected"), "leader elected");
    }

    #[test]
    fn pasted_text_is_preserved() {
        for (input, stored) in [
            ("\n crash S1\r\n\r\n\tc1 put A 1\n", "crash S1⏎⏎ c1 put A 1"),
            ("c1 put A “b  c”", "c1 put A “b  c”"),
            ("crash s1; c1 put A 1", "crash s1; c1 put A 1"),
            ("c1>  discover Orders", "c1> discover Orders"),
        ] {
            assert_eq!(action(input), stored);
            assert_eq!(action(stored), stored);
        }
    }
}
