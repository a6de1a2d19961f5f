//! Reads the texts and ids of an exercise, within their limits.

use run_format::FileError;
use run_format::check::clean_text;
use run_format::file::Fields;
use run_format::file::code::check_limit;

const ID_MAX: usize = 30;
const PARAGRAPHS_MAX: usize = 2_000;
const HINTS_MAX: usize = 10;
pub(super) const HINT_MAX: usize = 500;

/// One line of text; empty if the field is absent.
pub(super) fn read_line(table: &Fields<'_>, name: &str, max: usize) -> Result<String, FileError> {
    let text = table.string(name)?.map_or_default(clean_text);
    check_limit(table, name, text.chars().count(), (max, "characters"))?;
    Ok(text)
}

pub(super) fn read_title(table: &Fields<'_>, max: usize) -> Result<String, FileError> {
    let title = read_line(table, "title", max)?;
    if title.is_empty() { Err(table.missing("title")) } else { Ok(title) }
}

/// Text that keeps its line breaks; empty if the field is absent.
pub(super) fn read_paragraphs(table: &Fields<'_>, name: &str) -> Result<String, FileError> {
    let lines: Vec<String> =
        table.string(name)?.unwrap_or_default().lines().map(clean_text).collect();
    let text = lines.join("\n").trim().to_owned();
    check_limit(table, name, text.chars().count(), (PARAGRAPHS_MAX, "characters"))?;
    Ok(text)
}

pub(super) fn read_hints(step: &Fields<'_>) -> Result<Vec<String>, FileError> {
    let mut hints: Vec<String> = step.strings("hints")?.into_iter().map(clean_text).collect();
    check_limit(step, "hints", hints.len(), (HINTS_MAX, "entries"))?;
    if let Some(index) = hints.iter().position(|hint| HINT_MAX < hint.chars().count()) {
        let message = format!("hint {} has more than {HINT_MAX} characters", index + 1);
        return Err(FileError::Invalid { line: step.line_of_item("hints", index), message });
    }
    hints.retain(|hint| !hint.is_empty());
    Ok(hints)
}

/// The field `id`, or else an id that is made from the title.
pub(super) fn read_id(table: &Fields<'_>, title: &str) -> Result<String, FileError> {
    let id = read_line(table, "id", ID_MAX)?.to_lowercase();
    if !id.is_empty() {
        let expected = "words of a to z and digits, joined by hyphens, such as \"leader-election\"";
        return if to_id(&id) == id { Ok(id) } else { Err(table.wrong_type("id", expected)) };
    }
    let id = to_id(title);
    // Without such letters or accents, different titles could have the same id.
    let is_lost =
        |c: char| !c.is_ascii() && c.is_alphanumeric() || ('\u{300}'..='\u{36f}').contains(&c);
    if id.is_empty() || title.contains(is_lost) {
        let message = "add an `id` of a to z, digits and hyphens, since this title cannot be one";
        return Err(table.error("title", message));
    }
    Ok(id)
}

fn to_id(text: &str) -> String {
    let words = text.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let mut id = words.collect::<Vec<_>>().join("-").to_ascii_lowercase();
    id.truncate(ID_MAX);
    id.trim_end_matches('-').to_owned()
}

/// An array of at most `max` tables.
pub(super) fn at_most<'t>(
    table: &Fields<'t>,
    name: &str,
    max: usize,
) -> Result<Vec<Fields<'t>>, FileError> {
    let tables = table.tables(name).map_err(|_| {
        table
            .error(name, format!("`{name}` must be an array of tables; its header needs [[ and ]]"))
    })?;
    check_limit(table, name, tables.len(), (max, "entries"))?;
    Ok(tables)
}
