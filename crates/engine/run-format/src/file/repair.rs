//! Repairs the damage that word processors, chat programs and email do to a file.

use std::borrow::Cow;

use toml::de::DeTable;

use crate::text::normalize_newlines;

/// Restores mangled text to TOML. Valid TOML is unchanged, and line numbers are preserved.
pub fn repair(text: &str) -> Cow<'_, str> {
    let text = normalize_newlines(text);
    if DeTable::parse(&text).is_ok() {
        return text;
    }
    let text = text.replace(is_unicode_space, " ").replace(is_hidden, "");
    let lines: Vec<&str> = text.split('\n').collect();
    let quoted = lines.iter().all(|line| line.is_empty() || line.starts_with('>'));
    let unquoted = |line: &&'_ str| {
        let line = if quoted { line.trim_start_matches('>') } else { *line };
        straighten_quotes(line)
    };
    let lines: Vec<String> = lines.iter().map(unquoted).collect();
    Cow::Owned(without_fence(lines).join("\n"))
}

/// Blanks all lines outside Markdown code fences, if there are any.
fn without_fence(mut lines: Vec<String>) -> Vec<String> {
    let is_fence = |line: &String| line.trim_start().starts_with("```");
    if !lines.iter().any(is_fence) {
        return lines;
    }
    let mut is_inside = false;
    for line in &mut lines {
        let is_delimiter = is_fence(line);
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
