//! The edits with which the editor indents code. All offsets are in bytes.

use std::ops::Range;

const UNIT: &str = "  ";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Key {
    Enter,
    ClosingBrace,
    Indent,
    Outdent,
}

/// The replacement of a range, and the selection afterwards.
#[derive(Debug)]
pub(super) struct Edit {
    pub(super) range: Range<usize>,
    pub(super) text: String,
    pub(super) selection: Range<usize>,
}

impl Edit {
    /// An edit that leaves the caret after the text.
    fn insert(range: Range<usize>, text: String) -> Self {
        let caret = range.start + text.len();
        Self { range, text, selection: caret..caret }
    }
}

/// The edit that a key makes. `None` if it does what it does in any text area.
pub(super) fn edit(key: Key, text: &str, selection: Range<usize>) -> Option<Edit> {
    let start = text[..selection.start].rfind('\n').map_or(0, |at| at + 1);
    let before = &text[start..selection.start];
    match key {
        Key::Enter => Some(new_line(before, &text[selection.end..], selection)),
        Key::ClosingBrace => {
            let indent = outdented(before);
            let is_blank = !before.is_empty() && before.trim().is_empty();
            is_blank.then(|| Edit::insert(start..selection.end, format!("{indent}}}")))
        }
        Key::Indent if selection.is_empty() => Some(Edit::insert(selection, UNIT.to_owned())),
        Key::Indent => Some(map_lines(text, start, &selection, |line| {
            if line.is_empty() { String::new() } else { format!("{UNIT}{line}") }
        })),
        Key::Outdent => Some(map_lines(text, start, &selection, |it| outdented(it).to_owned())),
    }
}

/// The offset of the first character of a line after its indentation. Lines count from 1.
pub(super) fn line_offset(text: &str, line: u32) -> usize {
    let preceding = (1..line).zip(text.split_inclusive('\n'));
    let start: usize = preceding.map(|(_, line)| line.len()).sum();
    start + indentation(&text[start..]).len()
}

fn new_line(before: &str, after: &str, selection: Range<usize>) -> Edit {
    let indent = indentation(before);
    if !before.trim_end().ends_with(['{', '[', '(']) {
        return Edit::insert(selection, format!("\n{indent}"));
    }
    let mut edit = Edit::insert(selection, format!("\n{indent}{UNIT}"));
    if after.starts_with(['}', ']', ')']) {
        edit.text.extend(["\n", indent]);
    }
    edit
}

/// Changes each line that the selection touches. The first of them begins at `start`.
fn map_lines(text: &str, start: usize, selection: &Range<usize>, map: fn(&str) -> String) -> Edit {
    let last = selection.end - usize::from(text[selection.clone()].ends_with('\n'));
    let end = text[last..].find('\n').map_or(text.len(), |at| last + at);
    let lines = text[start..end].split('\n').map(map).collect::<Vec<_>>().join("\n");
    let new_end = start + lines.len();
    let selection = if selection.is_empty() {
        let caret = new_end.saturating_sub(end - selection.start).max(start);
        caret..caret
    } else {
        start..new_end
    };
    Edit { range: start..end, text: lines, selection }
}

fn indentation(line: &str) -> &str {
    &line[..line.len() - line.trim_start_matches([' ', '\t']).len()]
}

fn outdented(line: &str) -> &str {
    [UNIT, "\t", " "].iter().find_map(|it| line.strip_prefix(it)).unwrap_or(line)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Presses a key in a text with one `|` for the caret, or two around the selection.
    fn press(key: Key, marked: &str) -> Option<String> {
        let start = marked.find('|').unwrap();
        let end = marked.rfind('|').unwrap().saturating_sub(1).max(start);
        let mut text = marked.replace('|', "");
        let Edit { range, text: inserted, selection } = edit(key, &text, start..end)?;
        text.replace_range(range, &inserted);
        text.insert(selection.end, '|');
        if !selection.is_empty() {
            text.insert(selection.start, '|');
        }
        Some(text)
    }

    #[test]
    fn keys_indent() {
        for (key, before, after) in [
            (Key::Enter, "  é;|", Some("  é;\n  |")),
            (Key::Enter, "  if (a) {|", Some("  if (a) {\n    |")),
            (Key::Enter, "f({|})", Some("f({\n  |\n})")),
            (Key::ClosingBrace, "{\n    |", Some("{\n  }|")),
            (Key::ClosingBrace, "  { a |", None),
            (Key::Indent, "a|b", Some("a  |b")),
            (Key::Indent, "a|b\n\nc\n|d", Some("|  ab\n\n  c|\nd")),
            (Key::Outdent, "x\n    a|b", Some("x\n  a|b")),
            (Key::Outdent, "x\n |  a", Some("x\n| a")),
            (Key::Outdent, "|\ta\nb|", Some("|a\nb|")),
        ] {
            assert_eq!(press(key, before).as_deref(), after, "{key:?} in {before:?}");
        }
    }

    #[test]
    fn line_offset_skips_indentation() {
        assert_eq!([1, 2, 9].map(|line| line_offset("é\n  b", line)), [0, 5, 6]);
    }
}
