//! Notes and messages as people read them: a text that names its fields in braces, and the fields.
//! The story, the stage and the inspector read the same values.

use view_model::{Fact, FactGroup, Flaw, MessageView, NoteText, Weight};

use crate::{Data, Datum, Names};

/// The fields of a note or a message as texts: name and value.
pub type Fields = Vec<(&'static str, String)>;

/// A note as data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoteData {
    /// Its code, which never changes once it is published.
    pub code: &'static str,
    /// What a trace writes of it.
    pub fields: Data,
    /// What only its sentence needs.
    pub more: Data,
}

/// The sentences of a system's notes.
#[derive(Clone, Copy, Debug)]
pub struct Sentences {
    /// Text files. An earlier one can replace a sentence of a later one. They have a line for each
    /// sentence, with tabs between four parts:
    /// - the code of the note, and conditions on its data: `refused why=old_term`, or `refused why`
    ///   if there is a reason at all. The first line that fits counts;
    /// - its weight: `silent`, `routine` or `meaningful`;
    /// - the rest of a sentence that begins with the name of the node;
    /// - the reason, with its source.
    pub files: &'static [&'static str],
    /// The notes that show an injected bug at work, by the name of the flaw, as a line begins. Then
    /// what happens instead takes the place of their reason.
    pub of_flaws: &'static [(&'static str, &'static [&'static str])],
}

impl Sentences {
    /// The codes and conditions of all lines, in order.
    pub fn notes(self) -> impl Iterator<Item = &'static str> {
        self.lines().map(pattern)
    }

    fn lines(self) -> impl Iterator<Item = &'static str> {
        self.files.iter().flat_map(|file| file.lines())
    }

    /// Every mistake in the table of a system with these flaws, as far as it shows without notes.
    pub fn mistakes(self, flaws: &[Flaw]) -> Vec<String> {
        let mut mistakes: Vec<String> =
            self.files.iter().flat_map(|file| mistakes_in(file)).collect();
        for (name, notes) in self.of_flaws {
            if flaws.iter().all(|flaw| flaw.name != *name) {
                mistakes.push(format!("unknown bug {name}"));
            }
            let unknown = notes.iter().filter(|note| self.notes().all(|it| code(it) != code(note)));
            mistakes.extend(unknown.map(|note| format!("{name}: unknown note {note}")));
        }
        mistakes
    }

    /// The sentence of a note while this bug is injected.
    ///
    /// # Panics
    /// If it has none, or its line has another form.
    pub fn say(self, note: &NoteData, flaw: Option<&Flaw>, names: Names<'_>) -> NoteText {
        let parts = self.lines().filter(|line| line.starts_with(note.code)).find_map(|line| {
            let parts: Vec<&str> = line.split('\t').collect();
            note.is(parts[0], names).then_some(parts)
        });
        let parts = parts.unwrap_or_else(|| panic!("{} has no sentence", note.code));
        let [_, weight, text, rule] = parts[..] else { panic!("four parts, not {parts:?}") };
        let instead = flaw.filter(|flaw| {
            let shows = self.of_flaws.iter().find(|(name, _)| *name == flaw.name);
            shows.is_some_and(|(_, notes)| notes.iter().any(|it| note.is(it, names)))
        });
        let weight = parse_weight(weight).expect("the catalog validates every table");
        let rule = instead.map_or_else(|| note.fill(rule, names), |flaw| flaw.instead.to_owned());
        NoteText { text: note.fill(text, names), rule, weight }
    }
}

fn mistakes_in(file: &str) -> Vec<String> {
    let mut mistakes = Vec::new();
    for (index, line) in file.lines().enumerate() {
        let mistake = match line.split('\t').collect::<Vec<_>>()[..] {
            [_, weight, _, _] if parse_weight(weight).is_none() => "unknown weight",
            [_, _, "", _] => "empty sentence",
            [note, _, _, _] if file.lines().map(pattern).take(index).any(|it| covers(it, note)) => {
                "an earlier line always matches first"
            }
            [note, _, text, rule] if [note, text, rule].into_iter().all(is_template) => {
                continue;
            }
            [_, _, _, _] => "malformed placeholder",
            _ => "expected four tab-separated parts",
        };
        mistakes.push(format!("line {}: {mistake}", index + 1));
    }
    mistakes
}

/// The code and the conditions of a line.
fn pattern(line: &str) -> &str {
    line.split('\t').next().unwrap_or_default()
}

fn parse_weight(text: &str) -> Option<Weight> {
    match text {
        "silent" => Some(Weight::Silent),
        "routine" => Some(Weight::Routine),
        "meaningful" => Some(Weight::Meaningful),
        _ => None,
    }
}

/// The code of a pattern, without its conditions.
fn code(pattern: &str) -> &str {
    pattern.split(' ').next().unwrap_or_default()
}

/// Whether every note that matches the second pattern matches the first.
fn covers(first: &str, second: &str) -> bool {
    code(first) == code(second)
        && first.split(' ').all(|part| second.split(' ').any(|it| it == part))
}

/// Whether all braces form placeholders: `{field}` or `{field|one|many}`.
fn is_template(text: &str) -> bool {
    let is_placeholder =
        |(inner, _): (&str, &str)| !inner.is_empty() && matches!(inner.split('|').count(), 1 | 3);
    text.matches('{').count() == text.matches('}').count()
        && text.split('{').skip(1).all(|rest| rest.split_once('}').is_some_and(is_placeholder))
}

impl NoteData {
    /// A note whose sentence needs nothing more.
    pub const fn new(code: &'static str, fields: Data) -> Self {
        Self { code, fields, more: Vec::new() }
    }

    /// Whether this is its code, and the conditions behind it hold.
    fn is(&self, pattern: &str, names: Names<'_>) -> bool {
        let mut parts = pattern.split(' ');
        let holds = |condition: &str| match condition.split_once('=') {
            None => self.find(condition).is_some_and(|value| *value != Datum::Absent),
            Some((path, wanted)) => {
                let fits = |value: &Datum| value.words(names) == self.fill(wanted, names);
                // Parts have the words of a user's value in them.
                self.find(path)
                    .is_some_and(|value| !matches!(value, Datum::Parts(_)) && fits(value))
            }
        };
        parts.next() == Some(self.code) && parts.all(holds)
    }

    fn find(&self, path: &str) -> Option<&Datum> {
        Datum::find(&self.fields, path).or_else(|| Datum::find(&self.more, path))
    }

    fn fill(&self, template: &str, names: Names<'_>) -> String {
        fill_with(template, &|path| {
            self.find(path).map(|value| (value.words(names), value.is_one()))
        })
    }
}

/// A message as people see it, on the stage and in the inspector.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageText {
    /// How it looks.
    pub view: MessageView,
    /// Its fields, by the names of the paper.
    pub fields: Fields,
}

/// Puts the value of each field in the place of its name: `Promise {ballot}`.
pub fn fill(template: &str, fields: &Fields) -> String {
    let find = |name: &str| fields.iter().find(|(known, _)| *known == name);
    fill_with(template, &|name| find(name).map(|(_, value)| (value.clone(), value == "1")))
}

/// The same with any way to find a value, and whether it is one. Then `{count|entry|entries}` is the
/// first word, else the second. What is not found stays as it is.
fn fill_with(template: &str, find: &dyn Fn(&str) -> Option<(String, bool)>) -> String {
    let (mut text, mut rest) = (String::new(), template);
    while let Some((before, from)) = rest.split_once('{') {
        let (name, after) = from.split_once('}').unwrap_or((from, ""));
        let mut parts = name.split('|');
        let found = parts.next().and_then(find);
        let value = match (found, parts.next(), parts.next()) {
            (Some((_, is_one)), Some(one), Some(many)) => {
                if is_one { one } else { many }.to_owned()
            }
            (Some((value, _)), ..) => value,
            (None, ..) => format!("{{{name}}}"),
        };
        text = text + before + &value;
        rest = after;
    }
    text + rest
}

/// A group of facts for the inspector.
pub fn facts(title: &str, fields: Fields) -> FactGroup {
    let fact =
        |(label, value): (&str, String)| Fact { label: label.to_owned(), value, changed: false };
    FactGroup { title: title.to_owned(), facts: fields.into_iter().map(fact).collect() }
}

/// Fields that are texts as data.
pub fn texts(fields: Fields) -> Data {
    fields.into_iter().map(|(name, value)| (name, value.into())).collect()
}

/// Data as facts for the inspector.
pub fn listed(data: &Data, names: Names<'_>) -> Vec<Fact> {
    let fact = |(name, value): &(&str, Datum)| {
        let value = if let Datum::List(values) = value
            && 9 < values.len()
        {
            format!("{} items", values.len())
        } else {
            value.labelled(names)
        };
        let label = (*name).to_owned();
        Fact { label, value, changed: false }
    };
    data.iter().map(fact).collect()
}

#[cfg(test)]
mod tests {
    use protocol::NodeId;

    use super::*;
    use crate::data;

    const ALL: Sentences = Sentences {
        files: &[
            "won by={self}\troutine\tvotes for itself.\t\nwon by\tmeaningful\twins with {have} {have|vote|votes} and {by}, {why.x}.\tWhy {have}. Paper 1",
            "won\tsilent\twins.\t",
        ],
        of_flaws: &[("half", &["won by"])],
    };

    #[test]
    fn each_kind_of_mistake_is_reported() {
        for (lines, mistake) in [
            ("won\tsilent\twins.", "line 1: expected four tab-separated parts"),
            ("won\tsilnet\twins.\t", "line 1: unknown weight"),
            ("won\tsilent\t\t", "line 1: empty sentence"),
            ("won\tsilent\twins {term.\t", "line 1: malformed placeholder"),
            ("won\tsilent\twins.\t{have|vote}", "line 1: malformed placeholder"),
            ("a\tsilent\tx\t\na b\tsilent\ty\t", "line 2: an earlier line always matches first"),
        ] {
            assert_eq!(mistakes_in(lines), [mistake]);
        }
        let table = Sentences { of_flaws: &[("half", &["won by", "lost"])], ..ALL };
        assert_eq!(table.mistakes(&[]), ["unknown bug half", "half: unknown note lost"]);
    }

    #[test]
    fn a_sentence_has_the_values_of_its_note_and_fits_them() {
        let say = |by: Option<NodeId>, have: u64, flaw| {
            let why = data! { x: "{by}" };
            let note = NoteData {
                code: "won",
                fields: data! { have: have, by: by, why: why },
                more: vec![("self", NodeId(0).into())],
            };
            ALL.say(&note, flaw, &|node| format!("s{}", node.0 + 1))
        };
        let said = say(Some(NodeId(1)), 1, None);
        assert_eq!(said.text, "wins with 1 vote and s2, {by}.", "values stay as they are");
        assert_eq!((said.rule.as_str(), said.weight), ("Why 1. Paper 1", Weight::Meaningful));
        assert_eq!(say(Some(NodeId(1)), 2, None).text, "wins with 2 votes and s2, {by}.");
        assert_eq!(say(Some(NodeId(0)), 2, None).text, "votes for itself.");
        assert_eq!(say(None, 2, None).weight, Weight::Silent);
    }
}
