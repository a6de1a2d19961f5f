//! CSV whose texts stay text in a spreadsheet, which would otherwise run formulas, and turn names
//! such as `007` or `3-4` into numbers and dates. An apostrophe before a text prevents both.

use csv::{Terminator, WriterBuilder};
use run_format::check::clean_text;

/// The characters that begin a formula. Some spreadsheets accept their full-width forms too.
const FORMULA: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];
/// The words that dates and times consist of. Three letters of a month suffice.
const MONTHS: [&str; 12] = [
    "january",
    "february",
    "march",
    "april",
    "may",
    "june",
    "july",
    "august",
    "september",
    "october",
    "november",
    "december",
];
/// The other letters in numbers and times.
const MARKS: [&str; 7] = ["e", "a", "p", "am", "pm", "t", "z"];
/// A spreadsheet shows a whole number of more digits with an exponent.
const DIGITS_MAX: usize = 11;

/// One field.
pub(super) enum Cell {
    Number(u32),
    Text(String),
}

/// One line, as RFC 4180 describes it.
pub(super) fn line(cells: impl Iterator<Item = Cell>) -> String {
    let field = |cell: Cell| match cell {
        Cell::Number(number) => number.to_string(),
        Cell::Text(text) => as_text(&clean_text(&text)),
    };
    // The writer quotes a field that has the character of comments. A semicolon needs quotes,
    // because some spreadsheets split at both separators.
    let mut writer = WriterBuilder::new()
        .terminator(Terminator::CRLF)
        .comment(Some(b';'))
        .from_writer(Vec::new());
    writer.write_record(cells.map(field)).expect("a vector can grow");
    let bytes = writer.into_inner().expect("a vector can grow");
    String::from_utf8(bytes).expect("the fields are text")
}

fn as_text(text: &str) -> String {
    // Where a semicolon separates fields, as in much of Europe, a formula may begin after each.
    let protected = |part: &str| {
        let start = part.trim_start_matches(|c: char| c.is_whitespace() || c == '"');
        if start.starts_with(FORMULA) { format!("'{part}") } else { part.to_owned() }
    };
    let text = text.split(';').map(protected).collect::<Vec<_>>().join(";");
    if !text.starts_with('\'') && is_converted(&text) { format!("'{text}") } else { text }
}

/// Whether a spreadsheet may take this text for a value, and show it differently.
fn is_converted(text: &str) -> bool {
    let text = text.to_lowercase();
    if text.bytes().all(|byte| byte.is_ascii_digit()) {
        return DIGITS_MAX < text.len() || (1 < text.len() && text.starts_with('0'));
    }
    let is_month = |word: &str| 3 <= word.len() && MONTHS.iter().any(|it| it.starts_with(word));
    let mut words = text.split(|c: char| !c.is_alphabetic() && c != '_');
    let is_number_or_date = text.contains(|c: char| c.is_ascii_digit())
        && words.all(|word| word.is_empty() || MARKS.contains(&word) || is_month(word));
    is_number_or_date || matches!(text.as_str(), "true" | "false")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn field(text: &str) -> String {
        let line = line([Cell::Text(text.to_owned()), Cell::Number(1)].into_iter());
        line.strip_suffix(",1\r\n").unwrap().to_owned()
    }

    #[test]
    fn formulas_and_values_stay_text() {
        for text in [
            "=1+1",
            "+ada",
            "-2",
            "@ada",
            "＝1",
            "007",
            "123456789012",
            "1e5",
            "3-4",
            "1.10",
            "Mar-1",
            "SEPT2",
            "12:30 pm",
            "TRUE",
        ] {
            assert_eq!(field(text), format!("'{text}"));
        }
    }

    #[test]
    fn plain_texts_are_unchanged() {
        for text in ["", "0", "4711", "Zoë", "May", "4711_815", "team 3", "a=b", "#s=3.AbC"] {
            assert_eq!(field(text), text);
        }
    }

    #[test]
    fn text_cannot_leave_its_field() {
        for (text, expected) in [
            ("King, \"Ada\"", "\"King, \"\"Ada\"\"\""),
            ("a;=1; @b; c", "\"a;'=1;' @b; c\""),
            ("\t=1", "'=1"),
            ("b\r\n=1\u{1b}", "b =1"),
        ] {
            assert_eq!(field(text), expected);
        }
    }
}
