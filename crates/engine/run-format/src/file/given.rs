//! The setting with a given state in a file: see [`crate::given`].

use toml::de::{DeTable, DeValue};

use super::{FILE_MAX, Fields, FileError, repair, setting_text};
use crate::check::collapse_spaces;
use crate::given::{Notation, Remark, stored_rows, stored_value};
use crate::syntax::{SIZE_KEY, Syntax};

/// The stored value of the setting, and a warning if the file can mean something else.
pub(super) fn read(
    config: &Fields<'_>,
    key: &str,
    notation: Notation,
) -> Result<(String, Option<FileError>), FileError> {
    let value = config.value(key).expect("the key is from this table");
    let wrong_type = || config.wrong_type(key, "a text, or a list with a text for each server");
    let text = setting_text(value);
    let between_commas = text.as_deref().map(|text| stored_rows(text.trim()));
    if between_commas.as_ref().is_some_and(Vec::is_empty) {
        return Ok(("off".to_owned(), None));
    }
    let (reading, unit) = if let Some(items) = value.as_array() {
        let items: Option<Vec<String>> = items.iter().map(|item| row(item.get_ref())).collect();
        (notation.read_list(&items.ok_or_else(wrong_type)?), "item")
    } else {
        (notation.read(text.as_deref().ok_or_else(wrong_type)?), "line")
    };
    let located = |Remark { line, message }| {
        config.error(key, format!("`{key}`, {unit} {}: {message}", line + 1))
    };
    let warning = |Remark { line, message }, value: &str| {
        let state = if value.is_empty() { "empty disks" } else { &format!("“{value}”") };
        located(Remark { line, message: format!("{message}. The run starts from {state}") })
    };

    // A text in the stored form may be wrapped anywhere, and the size tells whether it is one.
    let stored = between_commas.filter(|rows| rows.iter().all(|row| notation.is_stored(row)));
    let count = reading.as_ref().map_or(0, |reading| reading.rows.len());
    if let Some(rows) = stored.filter(|rows| rows.len() != count) {
        let servers = config.value(SIZE_KEY).and_then(setting_text);
        if reading.is_err() || servers == Some(rows.len().to_string()) {
            let value = stored_value(&rows);
            let is_wrapped = text.as_deref().is_some_and(|text| text.trim().contains('\n'));
            let remark =
                if is_wrapped { Some(wrapped_list()) } else { doubt_about_stored(notation, &rows) };
            let warning = remark.map(|remark| warning(remark, &collapse_spaces(&value)));
            return Ok((value, warning));
        }
    }
    let reading = reading.map_err(located)?;
    let value = stored_value(&reading.texts());
    let warning = reading.doubt.map(|doubt| warning(doubt.remark, &value));
    Ok((value, warning))
}

/// What is doubtful about a text whose servers are separated by its commas alone.
fn doubt_about_stored(notation: Notation, rows: &[&str]) -> Option<Remark> {
    let message = notation.read(&notation.write(rows)).ok()?.doubt?.remark.message;
    Some(Remark { line: 0, message })
}

fn wrapped_list() -> Remark {
    let message =
        "Is this one list on several lines? Separate the servers by lines or by commas alone";
    Remark { line: 0, message: message.to_owned() }
}

/// An item of the list: a text, or a list of terms.
fn row(item: &DeValue<'_>) -> Option<String> {
    let Some(cells) = item.as_array() else { return item.as_str().map(str::to_owned) };
    let cells: Option<Vec<String>> =
        cells.iter().map(|cell| setting_text(cell.get_ref())).collect();
    Some(cells?.join(" "))
}

/// A message for each given state that has a doubt, in a scenario, a comparison or a deck.
pub fn warnings(text: &str) -> Vec<String> {
    let mut found = Vec::new();
    if text.len() <= FILE_MAX {
        let text = &*repair(text);
        if let Ok(document) = DeTable::parse(text) {
            add_warnings(&Fields::new(text, 0, document.get_ref()), &mut found);
        }
    }
    found
}

fn add_warnings(table: &Fields<'_>, found: &mut Vec<String>) {
    for (key, value) in table.in_order() {
        if let Syntax::Rows(notation) = Syntax::of(key)
            && let Ok((_, Some(warning))) = read(table, key, notation)
        {
            found.push(warning.to_string());
        } else if value.is_table() {
            table.table(key).iter().flatten().for_each(|inner| add_warnings(inner, found));
        } else if key == "slide" {
            table.tables(key).iter().flatten().for_each(|slide| add_warnings(slide, found));
        }
    }
}
