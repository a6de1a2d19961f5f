//! Repairs the damage that word processors, chat programs and email do to a file.

use std::borrow::Cow;

use toml::de::DeTable;

use super::StringTracker;
use crate::text::normalize_newlines;

/// Restores mangled text to TOML. Valid TOML and the lines of a multi-line string are unchanged,
/// and line numbers are preserved.
pub fn repair(text: &str) -> Cow<'_, str> {
    let text = normalize_newlines(text);
    if DeTable::parse(&text).is_ok() {
        return text;
    }
    let clean = |line: &str| line.replace(is_unicode_space, " ").replace(is_hidden, "");
    let quoted = text.split('\n').map(clean).all(|line| line.is_empty() || line.starts_with('>'));
    let mut strings = StringTracker::default();
    let repaired = |line: &str| {
        let cleaned = clean(line);
        match (strings.is_within(&cleaned), quoted) {
            (true, true) => {
                let line = line.trim_start_matches('>');
                line.strip_prefix(' ').unwrap_or(line).to_owned()
            }
            (true, false) => line.to_owned(),
            (false, true) => straighten_quotes(cleaned.trim_start_matches('>')),
            (false, false) => straighten_quotes(&cleaned),
        }
    };
    let lines: Vec<String> = text.split('\n').map(repaired).collect();
    Cow::Owned(without_fence(lines).join("\n"))
}

/// Blanks all lines outside Markdown code fences, if there are any.
fn without_fence(mut lines: Vec<String>) -> Vec<String> {
    let mut strings = StringTracker::default();
    let is_fence = |line: &String| !strings.is_within(line) && line.trim_start().starts_with("```");
    let fences: Vec<bool> = lines.iter().map(is_fence).collect();
    if !fences.contains(&true) {
        return lines;
    }
    let mut is_inside = false;
    for (line, is_delimiter) in lines.iter_mut().zip(fences) {
        is_inside ^= is_delimiter;
        if is_delimiter || !is_inside {
            line.clear();
        }
    }
    lines
}

/// Straightens the quotes around a value, but not those within it, and lowercases Booleans.
fn straighten_quotes(line: &str) -> String {
    let mut repaired = String::with_capacity(line.len());
    let mut inside = false;
    for (index, c) in line.char_indices() {
        if !matches!(c, '"' | '“' | '”' | '„' | '‟' | '«' | '»' | '″') {
            repaired.push(c);
            continue;
        }
        let before = line[..index].trim_end().chars().next_back();
        let after = line[index + c.len_utf8()..].trim_start().chars().next();
        let opens = !inside && before.is_none_or(|it| "=[,{".contains(it));
        let closes = inside && after.is_none_or(|it| ",]}#=".contains(it));
        if opens || closes {
            inside = opens;
            repaired.push('"');
        } else {
            repaired.push(c);
        }
    }
    for (wrong, right) in
        [("True", "true"), ("False", "false"), ("TRUE", "true"), ("FALSE", "false")]
    {
        if let Some((name, value)) = repaired.split_once('=')
            && value.trim() == wrong
        {
            return format!("{name}= {right}");
        }
    }
    repaired
}

fn is_unicode_space(c: char) -> bool {
    c.is_whitespace() && !c.is_ascii()
}

fn is_hidden(c: char) -> bool {
    matches!(c, '\u{200b}'..='\u{200d}' | '\u{2060}' | '\u{feff}')
}
