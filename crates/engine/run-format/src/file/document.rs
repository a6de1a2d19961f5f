//! Writes a parsed TOML document again, whatever its fields are. Its comments are lost.

use std::fmt::{self, Write};

use toml::Spanned;
use toml::de::{DeString, DeTable, DeValue};

use super::multiline::Multiline;
use super::write::{Key, Quoted};

/// The text of a document. The fields of each table keep the order of their spans.
pub fn write_document(document: &DeTable<'_>) -> String {
    let mut text = String::new();
    write_table(document, "", &mut text).expect("a string can grow");
    text
}

/// `prefix` is the path of the table with a final dot, or empty for the document.
fn write_table(table: &DeTable<'_>, prefix: &str, out: &mut String) -> fmt::Result {
    // A field after a header would belong to that header's table, so the sections come last.
    let (sections, fields): (Vec<_>, Vec<_>) =
        in_order(table).into_iter().partition(|(_, value)| !tables(value).is_empty());
    for (key, value) in fields {
        match value.as_str() {
            Some(text) if text.contains('\n') => writeln!(out, "{key} = {}", Multiline(text))?,
            Some(_) | None => writeln!(out, "{key} = {}", Inline(value))?,
        }
    }
    for (key, value) in sections {
        for section in tables(value) {
            writeln!(out, "\n[[{prefix}{key}]]")?;
            write_table(section, &format!("{prefix}{key}."), out)?;
        }
    }
    Ok(())
}

/// The keys and values of a table, as the file lists them.
pub(super) fn entries_in_order<'t>(
    table: &'t DeTable<'t>,
) -> Vec<(&'t Spanned<DeString<'t>>, &'t Spanned<DeValue<'t>>)> {
    let mut entries: Vec<_> = table.iter().collect();
    entries.sort_unstable_by_key(|(key, _)| key.span().start);
    entries
}

fn in_order<'t>(table: &'t DeTable<'t>) -> Vec<(Key<'t>, &'t DeValue<'t>)> {
    let fields = entries_in_order(table);
    fields.into_iter().map(|(key, value)| (Key(key.get_ref()), value.get_ref())).collect()
}

/// The items of an array of tables. Any other value has none.
fn tables<'t>(value: &'t DeValue<'t>) -> Vec<&'t DeTable<'t>> {
    let Some(items) = value.as_array() else { return Vec::new() };
    let tables: Option<Vec<_>> = items.iter().map(|item| item.get_ref().as_table()).collect();
    tables.unwrap_or_default()
}

/// A value on one line.
struct Inline<'t>(&'t DeValue<'t>);

impl fmt::Display for Inline<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            DeValue::String(text) => Quoted(text).fmt(f),
            DeValue::Integer(number) => number.fmt(f),
            DeValue::Float(number) => number.fmt(f),
            DeValue::Boolean(boolean) => boolean.fmt(f),
            DeValue::Datetime(time) => time.fmt(f),
            DeValue::Array(items) => {
                let items: Vec<String> =
                    items.iter().map(|item| Inline(item.get_ref()).to_string()).collect();
                write!(f, "[{}]", items.join(", "))
            }
            DeValue::Table(table) => {
                let field = |(key, value)| format!("{key} = {}", Inline(value));
                let fields: Vec<String> = in_order(table).into_iter().map(field).collect();
                write!(f, "{{ {} }}", fields.join(", "))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keeps_values_and_order_without_comments() {
        let text = "z = 0x1f # A comment\n'a b' = [1.5, { y = true }, []]\n\
            [[step]]\ncode = \"a\\n'''\"\n[[step.check]]\n[step.config]\nb = '\"'\na.c = -1_0\n";
        let expected = "z = 0x1f\n\"a b\" = [1.5, { y = true }, []]\n\n\
            [[step]]\ncode = \"\"\"\na\n'''\"\"\"\nconfig = { b = \"\\\"\", a = { c = -10 } }\n\n\
            [[step.check]]\n";
        let rewrite = |text| write_document(DeTable::parse(text).unwrap().get_ref());
        assert_eq!(rewrite(text), expected);
        assert_eq!(rewrite(expected), expected);
    }
}
