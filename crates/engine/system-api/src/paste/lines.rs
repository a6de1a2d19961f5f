//! The lines of pasted text: continued lines, line breaks in quotes, and standard input.

use super::typography::{find_unquoted, quotation_length};
use crate::Layout;

pub(super) const QUOTED_BREAK: &str =
    "A quoted text continues on the next line. Close the quote, or enter the text on one line";

/// Joins each line that ends with a backslash to the next, as a shell does.
pub(super) fn join_continued(text: &str) -> String {
    // A terminal that shows a prompt also shows `>` before each continued line.
    let has_prompt = text.contains("$ ") || text.contains("# ");
    let (mut joined, mut is_continued) = (String::with_capacity(text.len()), false);
    for line in text.split_inclusive('\n') {
        let line = line.strip_prefix("> ").filter(|_| is_continued && has_prompt).unwrap_or(line);
        let content = line.trim_end();
        let backslashes = content.len() - content.trim_end_matches('\\').len();
        is_continued = line.ends_with('\n') && backslashes % 2 == 1;
        joined.push_str(if is_continued { &content[..content.len() - 1] } else { line });
    }
    joined
}

/// The first line, and the text after it.
pub(super) fn first(text: &str) -> (&str, &str) {
    text.split_once('\n').unwrap_or((text, ""))
}

/// Like [`first`], but a line break within quotes does not end the line.
pub(super) fn first_quoted(text: &str) -> (&str, &str) {
    find_unquoted(text, "\n").map_or((text, ""), |at| (&text[..at], &text[at + 1..]))
}

/// Takes the lines before the first one that `is_end` accepts.
pub(super) fn take_until(rest: &mut &str, is_end: impl Fn(&str) -> bool) -> String {
    let lines = rest.split_inclusive('\n').take_while(|line| !is_end(line.trim()));
    let (taken, after) = rest.split_at(lines.map(str::len).sum());
    *rest = after;
    taken.to_owned()
}

/// Takes a here-string off the end of a command, or a here-document off the lines after it.
pub(super) fn take_here_text(
    command: &mut String,
    rest: &mut &str,
) -> Result<Option<String>, String> {
    let Some(at) = find_unquoted(command, "<<") else { return Ok(None) };
    let redirection = command.split_off(at);
    command.truncate(command.trim_end().len());
    if let Some(word) = redirection.strip_prefix("<<<") {
        return here_string(word.trim()).map(Some);
    }
    let delimiter = redirection[2..].trim_start_matches('-').trim();
    if delimiter.is_empty() || delimiter.contains(char::is_whitespace) {
        return Err("A here-document begins on the line after <<EOF, and ends with EOF".to_owned());
    }
    let delimiter = delimiter.trim_matches(|c: char| !c.is_alphanumeric() && c != '_');
    let input = take_until(rest, |line| without_prompt(line) == delimiter);
    *rest = first(rest).1;
    Ok(Some(input))
}

fn here_string(word: &str) -> Result<String, String> {
    if quotation_length("", word) != Some(word.len()) {
        return Err("Enter one quoted text after <<<, and nothing after it".to_owned());
    }
    let mut inside = word.chars();
    let (quote, _) = (inside.next(), inside.next_back());
    let inside = inside.as_str();
    Ok(if quote == Some('"') {
        inside.split(r"\\").map(|part| part.replace("\\\"", "\"")).collect::<Vec<_>>().join("\\")
    } else {
        inside.to_owned()
    })
}

/// A line of input without the shell's prompt for it.
fn without_prompt(line: &str) -> &str {
    let line = line.trim();
    line.strip_prefix('>').map_or(line, str::trim_start)
}

/// A command, followed by the lines of its input without comments.
pub(super) fn with_input(command: &str, input: &str) -> String {
    let is_content = |line: &&str| !line.starts_with('#') && !line.starts_with("```");
    let input = input.lines().map(without_prompt).filter(is_content);
    let lines: Vec<&str> = [command].into_iter().chain(input).collect();
    lines.join("\n").trim_end().to_owned()
}

/// A command with only the line breaks that its layout allows.
pub(super) fn flatten(command: &str, layout: Layout) -> Result<String, String> {
    match layout {
        Layout::Input => Ok(command.to_owned()),
        Layout::Line | Layout::List if command.contains('\n') && !opens_json(first(command).0) => {
            Err(QUOTED_BREAK.to_owned())
        }
        Layout::Line | Layout::List | Layout::Script => {
            Ok(command.split('\n').filter(|line| !line.is_empty()).collect::<Vec<_>>().join(" "))
        }
    }
}

/// Whether a line begins a quoted JSON value, in which a line break means the same as a space.
fn opens_json(line: &str) -> bool {
    ["'{", "'[", "\"{", "\"["].iter().any(|start| line.contains(start))
}
