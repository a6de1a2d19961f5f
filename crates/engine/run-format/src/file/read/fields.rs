//! Typed access to the fields of one TOML table, with a line number in every error.

use std::fmt::Display;

use sim::delay::Delay;
use toml::de::{DeInteger, DeString, DeTable, DeValue};

use super::{FileError, invalid};
use crate::check::clean_text;
use crate::duration::parse_us;
use crate::file::document::entries_in_order;
use crate::given::Notation;
use crate::old_words;

/// One table of a TOML file. Names match in any letter case, and an absent field is `None`.
#[derive(Debug)]
pub struct Fields<'t> {
    text: &'t str,
    offset: usize,
    table: &'t DeTable<'t>,
}

/// The line number of a byte offset.
pub(crate) fn line_at(text: &str, offset: usize) -> usize {
    text.bytes().take(offset).filter(|byte| *byte == b'\n').count() + 1
}

impl<'t> Fields<'t> {
    /// The table that starts at this byte offset of the text.
    pub fn new(text: &'t str, offset: usize, table: &'t DeTable<'t>) -> Self {
        Self { text, offset, table }
    }

    /// Rejects unknown and duplicate fields, ignoring letter case.
    pub fn deny_unknown(&self, names: &[&'static str]) -> Result<(), FileError> {
        let mut seen: Vec<&str> = Vec::new();
        for (key, _) in entries_in_order(self.table) {
            let line = || line_at(self.text, key.span().start);
            let name = names.iter().find(|name| is_named(key.get_ref(), name));
            let input = abbreviate(key.get_ref());
            let name = name.ok_or_else(|| {
                let keys = Notation::ALL.map(Notation::key);
                if names.contains(&"config") && (input == "state" || keys.contains(&&*input)) {
                    let keys = keys.join("` or `");
                    let advice = format!("to start from a state, put `{keys}` in `[config]`");
                    return invalid(line(), format!("unknown field `{input}`; {advice}"));
                }
                let closest =
                    crate::closest_match(&input, names.iter().copied()).unwrap_or_default();
                invalid(line(), format!("unknown field `{input}`; did you mean `{closest}`?"))
            })?;
            // Format 1 allows the system under both of its names, if they agree.
            let value = |key: &str| self.table.get(key).and_then(|it| it.get_ref().as_str());
            let is_repeated_system = *name == "system"
                && value("system")
                    .zip(value("lab"))
                    .is_some_and(|(a, b)| a.eq_ignore_ascii_case(b));
            if seen.contains(name) && !is_repeated_system {
                return Err(invalid(line(), format!("duplicate field `{input}`; remove one")));
            }
            seen.push(name);
        }
        Ok(())
    }

    /// Whether the table has this field.
    pub fn has(&self, name: &str) -> bool {
        self.entry(name).is_some()
    }

    /// Whether the table has this field under the name that earlier releases wrote.
    pub(super) fn has_old_name(&self, name: &str) -> bool {
        self.in_order()
            .iter()
            .any(|(key, _)| is_named(key, name) && !key.eq_ignore_ascii_case(name))
    }

    pub(crate) fn in_order(&self) -> Vec<(&'t str, &'t DeValue<'t>)> {
        let fields = entries_in_order(self.table);
        fields.into_iter().map(|(key, value)| (key.get_ref().as_ref(), value.get_ref())).collect()
    }

    /// A quoted string.
    pub fn string(&self, name: &str) -> Result<Option<&'t str>, FileError> {
        match self.value(name) {
            None => Ok(None),
            Some(DeValue::String(string)) => Ok(Some(string.as_ref())),
            Some(_) => Err(self.wrong_type(name, "a quoted string")),
        }
    }

    /// An array of strings; empty if the field is absent.
    pub fn strings(&self, name: &str) -> Result<Vec<&'t str>, FileError> {
        let type_error = || self.wrong_type(name, "an array of quoted strings");
        let text =
            |item: &'t toml::Spanned<DeValue<'t>>| item.get_ref().as_str().ok_or_else(type_error);
        match self.value(name) {
            None => Ok(Vec::new()),
            Some(DeValue::Array(items)) => items.iter().map(text).collect(),
            Some(_) => Err(type_error()),
        }
    }

    /// `true` or `false`.
    pub fn boolean(&self, name: &str) -> Result<Option<bool>, FileError> {
        let type_error = || self.wrong_type(name, "true or false");
        match self.value(name) {
            None => Ok(None),
            Some(DeValue::Boolean(boolean)) => Ok(Some(*boolean)),
            Some(DeValue::String(text)) => {
                text.trim().to_ascii_lowercase().parse().map(Some).map_err(|_| type_error())
            }
            Some(_) => Err(type_error()),
        }
    }

    /// A non-negative whole number.
    pub fn integer(&self, name: &str) -> Result<Option<u64>, FileError> {
        let type_error = || self.wrong_type(name, "a non-negative whole number");
        match self.value(name) {
            None => Ok(None),
            Some(DeValue::Integer(number)) => to_u64(number).map(Some).ok_or_else(type_error),
            Some(DeValue::String(text)) => text.trim().parse().map(Some).map_err(|_| type_error()),
            Some(_) => Err(type_error()),
        }
    }

    /// An integer that must fit into `T`.
    pub fn narrow_integer<T: TryFrom<u64>>(&self, name: &str) -> Result<Option<T>, FileError> {
        let narrow = |number| {
            T::try_from(number).map_err(|_| self.wrong_type(name, "a smaller whole number"))
        };
        self.integer(name)?.map(narrow).transpose()
    }

    /// A duration, in microseconds.
    pub fn duration(&self, name: &str) -> Result<Option<u64>, FileError> {
        let error = |cause| self.error(name, cause);
        self.duration_text(name)?.map(|text| parse_us(text.trim()).map_err(error)).transpose()
    }

    pub(crate) fn delay(&self, name: &str) -> Result<Option<Delay>, FileError> {
        let error = |cause| self.error(name, cause);
        self.duration_text(name)?.map(|text| text.parse().map_err(error)).transpose()
    }

    fn duration_text(&self, name: &str) -> Result<Option<&'t str>, FileError> {
        if matches!(self.value(name), Some(DeValue::Integer(_) | DeValue::Float(_))) {
            return Err(self.wrong_type(name, "a string such as \"10s\": the unit is missing"));
        }
        self.string(name)
    }

    pub(crate) fn digest(&self, name: &'static str) -> Result<u16, FileError> {
        let digits = self.string(name)?.ok_or_else(|| self.missing(name))?;
        let is_hex = digits.bytes().all(|byte| byte.is_ascii_hexdigit());
        let digest = u16::from_str_radix(digits, 16).ok().filter(|_| is_hex);
        digest.ok_or_else(|| self.wrong_type(name, "four hexadecimal digits in quotes"))
    }

    /// A nested table.
    pub fn table(&self, name: &str) -> Result<Option<Self>, FileError> {
        match self.value(name) {
            None => Ok(None),
            Some(DeValue::Table(table)) => {
                Ok(Some(Self::new(self.text, self.offset_of(name), table)))
            }
            Some(_) => Err(self.wrong_type(name, "a table")),
        }
    }

    /// An array of tables; empty if the field is absent.
    pub fn tables(&self, name: &str) -> Result<Vec<Self>, FileError> {
        let type_error = || self.wrong_type(name, "an array of tables");
        let items = match self.value(name) {
            None => return Ok(Vec::new()),
            Some(DeValue::Array(items)) => items,
            Some(_) => return Err(type_error()),
        };
        let table = |item: &'t toml::Spanned<DeValue<'t>>| {
            let table = item.get_ref().as_table().ok_or_else(type_error)?;
            Ok(Self::new(self.text, item.span().start, table))
        };
        items.iter().map(table).collect()
    }

    /// The error for a required field that is absent.
    pub fn missing(&self, name: &'static str) -> FileError {
        self.error(name, format!("missing field `{name}`"))
    }

    /// The error for a field whose value is not what is `expected`.
    pub fn wrong_type(&self, name: &str, expected: &'static str) -> FileError {
        self.error(name, format!("`{}` must be {expected}", abbreviate(name)))
    }

    /// The error for a file of format `n`.
    pub fn unsupported_format(&self, name: &str, n: u64) -> FileError {
        self.error(name, format!("unsupported format {n}; it needs a newer version of Synod"))
    }

    /// An error at the line of a field.
    pub fn error(&self, name: &str, message: impl Display) -> FileError {
        invalid(self.line(name), message)
    }

    /// The line of a field, or of the table if the field is absent.
    pub fn line(&self, name: &str) -> usize {
        line_at(self.text, self.offset_of(name))
    }

    /// The line of the field `name` in the table `list`, or in its element `index` if that is an
    /// array.
    pub(crate) fn line_within(&self, list: &str, index: usize, name: &str) -> usize {
        let table = self.table(list).ok().flatten();
        let item = || self.tables(list).ok().and_then(|items| items.into_iter().nth(index));
        table.or_else(item).map_or_else(|| self.line(list), |table| table.line(name))
    }

    /// The line of an element of an array.
    pub fn line_of_item(&self, list: &str, index: usize) -> usize {
        let items = self.value(list).and_then(DeValue::as_array);
        let item = items.and_then(|items| items.get(index));
        item.map_or_else(|| self.line(list), |item| line_at(self.text, item.span().start))
    }

    pub(crate) fn line_of_setting(&self, index: usize) -> usize {
        let config = self.table("config").ok().flatten();
        let line = config.and_then(|config| {
            let (name, _) = *config.in_order().get(index)?;
            Some(config.line(name))
        });
        line.unwrap_or_else(|| self.line("config"))
    }

    pub(crate) fn value(&self, name: &str) -> Option<&'t DeValue<'t>> {
        self.entry(name).map(|(_, value)| value.get_ref())
    }

    fn offset_of(&self, name: &str) -> usize {
        self.entry(name).map_or(self.offset, |(key, _)| key.span().start)
    }

    fn entry(
        &self,
        name: &str,
    ) -> Option<(&'t toml::Spanned<DeString<'t>>, &'t toml::Spanned<DeValue<'t>>)> {
        let exact = self.table.get_key_value(name);
        exact.or_else(|| self.table.iter().find(|(key, _)| is_named(key.get_ref(), name)))
    }
}

fn is_named(key: &str, name: &str) -> bool {
    name.eq_ignore_ascii_case(key) || name == old_words::field(key)
}

fn to_u64(number: &DeInteger<'_>) -> Option<u64> {
    u64::from_str_radix(number.as_str(), number.radix()).ok()
}

/// A name for an error message: one line of at most 40 characters.
fn abbreviate(name: &str) -> String {
    clean_text(name).chars().take(40).collect()
}
