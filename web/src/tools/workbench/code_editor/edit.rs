//! A change of the code that a key makes. All offsets are in bytes.

use std::ops::Range;

/// The replacement of a range, and the selection afterwards.
#[derive(Debug)]
pub(super) struct Edit {
    pub(super) range: Range<usize>,
    pub(super) text: String,
    pub(super) selection: Range<usize>,
}

impl Edit {
    /// An edit that leaves the caret after the text.
    pub(super) fn insert(range: Range<usize>, text: String) -> Self {
        let caret = range.start + text.len();
        Self { range, text, selection: caret..caret }
    }

    /// The edit that turns one text into another, and leaves their common start and end alone.
    pub(super) fn between(old: &str, new: &str) -> Self {
        let start = common_length(old.chars(), new.chars());
        let end = common_length(old[start..].chars().rev(), new[start..].chars().rev());
        Self::insert(start..old.len() - end, new[start..new.len() - end].to_owned())
    }

    /// Changes each line that the selection touches.
    pub(super) fn map_lines(
        text: &str,
        selection: &Range<usize>,
        map: impl Fn(&str) -> String,
    ) -> Self {
        let range = touched_lines(text, selection);
        let lines = text[range.clone()].split('\n').map(map).collect::<Vec<_>>().join("\n");
        let end = range.start + lines.len();
        let selection = if selection.is_empty() {
            let caret = end.saturating_sub(range.end - selection.start).max(range.start);
            caret..caret
        } else {
            range.start..end
        };
        Self { range, text: lines, selection }
    }
}

fn common_length(left: impl Iterator<Item = char>, right: impl Iterator<Item = char>) -> usize {
    let common = left.zip(right).take_while(|(left, right)| left == right);
    common.map(|(character, _)| character.len_utf8()).sum()
}

/// The whole lines that a selection touches, without the last line break.
pub(super) fn touched_lines(text: &str, selection: &Range<usize>) -> Range<usize> {
    let last = selection.end - usize::from(text[selection.clone()].ends_with('\n'));
    line_start(text, selection.start)..text[last..].find('\n').map_or(text.len(), |at| last + at)
}

pub(super) fn line_start(text: &str, offset: usize) -> usize {
    text[..offset].rfind('\n').map_or(0, |at| at + 1)
}

pub(super) fn indentation(line: &str) -> &str {
    &line[..line.len() - line.trim_start_matches([' ', '\t']).len()]
}

/// Applies an edit to a text with one `|` for the caret, or two around the selection.
#[cfg(test)]
pub(super) fn apply(
    marked: &str,
    edit: impl FnOnce(&str, Range<usize>) -> Option<Edit>,
) -> Option<String> {
    let start = marked.find('|').unwrap();
    let end = marked.rfind('|').unwrap().saturating_sub(1).max(start);
    let mut text = marked.replace('|', "");
    let Edit { range, text: inserted, selection } = edit(&text, start..end)?;
    text.replace_range(range, &inserted);
    text.insert(selection.end, '|');
    if !selection.is_empty() {
        text.insert(selection.start, '|');
    }
    Some(text)
}
