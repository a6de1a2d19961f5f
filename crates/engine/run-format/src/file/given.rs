//! The setting with a given state in a file: see [`crate::given`].

use toml::de::DeValue;

use super::{Fields, FileError, read_display_names, setting_text};
use crate::DisplayNames;
use crate::check::TEXT_MAX;
use crate::given::{Notation, or_empty_row, stored_rows, stored_value};
use crate::syntax::SIZE_KEY;

/// A given state that has no reading. The page opens its dialog with it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DoubtfulState {
    /// The system of its run.
    pub system: String,
    /// The names of that run.
    pub names: DisplayNames,
    /// The state as the file has it.
    pub text: String,
}

/// The stored value of the setting `key` in the table `config` of a run.
pub(super) fn read(
    run: &Fields<'_>,
    config: &Fields<'_>,
    key: &str,
    notation: Notation,
    system: &str,
) -> Result<String, FileError> {
    let value = config.value(key).expect("the key is from this table");
    let wrong_type = || config.wrong_type(key, "a text, or a list with a text for each server");
    let texts: Vec<String> = match value.as_array() {
        Some(items) => items.iter().map(|item| row(item.get_ref())).collect(),
        None => setting_text(value).map(|text| vec![text]),
    }
    .ok_or_else(wrong_type)?;
    let text = texts.join("\n");
    let mut items = stored_rows(text.trim());
    if items.is_empty() && texts.len() < 2 {
        return Ok("off".to_owned());
    }
    // The size settles what the commas of a text mean.
    let has_size = config.value(SIZE_KEY).and_then(setting_text) == Some(items.len().to_string())
        && items.iter().all(|item| notation.is_stored(item) && !item.contains('\n'));
    if value.is_array() {
        items = texts.iter().map(|item| item.trim()).collect();
    } else if !has_size {
        items.pop_if(|last| last.is_empty());
    }
    // Synod writes whatever a run holds, even a value that nobody would mean, such as `?`.
    let is_stored = items.iter().all(|item| notation.is_stored(item) && !item.contains('\n'));
    if is_stored && run.is_written_by_synod() {
        let rows: Vec<&str> = items.iter().map(|item| or_empty_row(item)).collect();
        return Ok(stored_value(&rows));
    }

    let names = read_display_names(run)?;
    let (rows, unit) = if value.is_array() || has_size {
        (notation.read_list(&items, &names), "item")
    } else {
        (notation.read(&text, &names), "line")
    };
    let rows = rows.map_err(|doubt| FileError::Doubt {
        line: config.line(key),
        message: format!("`{key}`, {unit} {}: {}", doubt.line + 1, doubt.message),
        state: Box::new(DoubtfulState { system: system.to_owned(), names, text: text.clone() }),
    })?;
    let value = stored_value(&rows.iter().map(|row| row.text.as_str()).collect::<Vec<_>>());
    let length = value.chars().count();
    if TEXT_MAX < length {
        let message = format!(
            "`{key}` takes {length} characters for all servers together; shorten it to {TEXT_MAX}"
        );
        return Err(config.error(key, message));
    }
    Ok(value)
}

/// An item of the list: a text, or a list of terms.
fn row(item: &DeValue<'_>) -> Option<String> {
    let Some(cells) = item.as_array() else { return item.as_str().map(str::to_owned) };
    let cells: Option<Vec<String>> =
        cells.iter().map(|cell| setting_text(cell.get_ref())).collect();
    Some(cells?.join(" "))
}
