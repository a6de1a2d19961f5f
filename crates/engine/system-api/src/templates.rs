//! Templates for messages and for notes, which are a node's reports of its decisions. A template is
//! text with field names in braces. The event log, the stage and the inspector read the same fields.

use std::cell::RefCell;

use protocol::NodeId;
use sim::{Names, Phrase, Reference, Sentence};
use view_model::{Bug, Fact, FactGroup, MessageView, Milestone, NoteText, Weight};

use crate::{Data, Datum};

/// The fields of a note or a message as text: name and value.
pub type Fields = Vec<(&'static str, String)>;

/// A note as data, from which its sentence, its line in a trace and its place in a figure derive.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NoteData {
    /// Its code, which never changes once it is published.
    pub code: &'static str,
    /// The fields that a trace records.
    pub fields: Data,
    /// Further fields that only its sentence uses. The field `self` is always the node itself.
    pub context: Data,
    /// The state that it reports as reached, which a figure writes on the node's row.
    pub milestone: Option<Milestone>,
    /// The node to which it reports a lie.
    pub deceived: Option<NodeId>,
}

/// The sentences of a system's notes.
#[derive(Clone, Copy, Debug)]
pub struct Sentences {
    /// Text files. An earlier one can replace a sentence of a later one. They have a line for each
    /// sentence, with tabs between four parts:
    /// - the code of the note, and conditions on its data: `refused why=old_term`, or `refused why`
    ///   if there is a reason at all. The first matching line is used;
    /// - its weight: `silent`, `routine` or `meaningful`;
    /// - the rest of a sentence that begins with the name of the node;
    /// - the reason, with its source.
    ///
    /// `{field}` is replaced by a value, and `{field|entry|entries}` by the singular or the plural.
    /// Nodes become references, which the page highlights. So does a field with a kind:
    /// `{index:entry}`, `{path:key}`, `{term:epoch}` or `{voters:quorum}`.
    pub files: &'static [&'static str],
    /// For each injected bug, the patterns of the notes that show its effect. While it is injected,
    /// its description replaces the reason of those notes.
    pub bug_notes: &'static [(&'static str, &'static [&'static str])],
}

type Texts = &'static [&'static str];

/// The lines of these files that begin with this code. They are kept, because a search of the files
/// takes as long as all the rest of a sentence.
pub(crate) fn lines_of(files: Texts, code: &'static str) -> Texts {
    thread_local! {
        static FOUND: RefCell<Vec<(Texts, &'static str, Texts)>> =
            const { RefCell::new(Vec::new()) };
    }
    FOUND.with_borrow_mut(|found| {
        let known = found.iter().find(|(table, it, _)| std::ptr::eq(*table, files) && *it == code);
        if let Some((_, _, lines)) = known {
            return *lines;
        }
        let all = files.iter().flat_map(|file| file.lines());
        let lines: Texts = all.filter(|line| line.starts_with(code)).collect::<Vec<_>>().leak();
        found.push((files, code, lines));
        lines
    })
}

impl Sentences {
    /// The codes and conditions of all lines, in order.
    pub fn notes(self) -> impl Iterator<Item = &'static str> {
        self.lines().map(pattern)
    }

    /// The codes and conditions of the lines that the event log lists.
    pub(crate) fn listed_notes(self) -> impl Iterator<Item = &'static str> {
        let weight = |line: &str| line.split('\t').nth(1).and_then(parse_weight);
        self.lines().filter(move |line| weight(line) != Some(Weight::Silent)).map(pattern)
    }

    /// Whether a note with this code can be a key event.
    pub fn can_be_key_event(self, note_code: &'static str) -> bool {
        let weight = |line: &str| line.split('\t').nth(1).and_then(parse_weight);
        let mut lines = lines_of(self.files, note_code).iter();
        lines.any(|line| code(pattern(line)) == note_code && weight(line) == Some(Weight::KeyEvent))
    }

    fn lines(self) -> impl Iterator<Item = &'static str> {
        self.files.iter().flat_map(|file| file.lines())
    }

    /// The errors that can be found in the table without running a system with these bugs.
    pub fn errors(self, bugs: &[Bug]) -> Vec<String> {
        let mut errors: Vec<String> = self.files.iter().flat_map(|file| errors_in(file)).collect();
        for (name, notes) in self.bug_notes {
            if bugs.iter().all(|bug| bug.name != *name) {
                errors.push(format!("unknown bug {name}"));
            }
            let unknown = notes.iter().filter(|note| self.notes().all(|it| code(it) != code(note)));
            errors.extend(unknown.map(|note| format!("{name}: unknown note {note}")));
        }
        errors
    }

    /// The four parts of the line of a note. It panics if there is none, or if it is malformed.
    fn parts_for(self, note: &NoteData, names: Names<'_>) -> [&'static str; 4] {
        let line =
            lines_of(self.files, note.code).iter().find(|line| note.matches(pattern(line), names));
        let line = line.unwrap_or_else(|| panic!("{} has no sentence", note.code));
        let mut parts = line.split('\t');
        std::array::from_fn(|_| parts.next().expect("a line has four parts"))
    }

    /// Whether the event log leaves out this note.
    pub(crate) fn is_silent(self, note: &NoteData, names: Names<'_>) -> bool {
        let [_, weight, ..] = self.parts_for(note, names);
        parse_weight(weight) == Some(Weight::Silent)
    }

    /// Whether this note shows the effect of that bug.
    pub(crate) fn shows_bug(self, note: &NoteData, bug: &Bug, names: Names<'_>) -> bool {
        let listed = self.bug_notes.iter().find(|(name, _)| *name == bug.name);
        listed.is_some_and(|(_, notes)| notes.iter().any(|pattern| note.matches(pattern, names)))
    }

    /// The sentence of a note while this bug is injected.
    ///
    /// # Panics
    /// If no line matches the note, or that line is malformed.
    pub fn render(self, note: &NoteData, bug: Option<&Bug>, names: Names<'_>) -> NoteText {
        let [pattern, weight, text, rule] = self.parts_for(note, names);
        let causing_bug = bug.filter(|bug| self.shows_bug(note, bug, names));
        let weight = parse_weight(weight).expect("the catalog validates every table");
        let rule =
            causing_bug.map_or_else(|| note.fill_text(rule, names), |bug| bug.behaviour.to_owned());
        let mut values = String::new();
        let text = fill_with(text, &mut |path| {
            let value = note.find(path)?;
            let phrase = value.phrase(names);
            values.extend([&phrase, "\t"]);
            Some((phrase, value.is_one()))
        });
        NoteText { text, pattern, values, rule, shows_bug: causing_bug.is_some(), weight }
    }
}

fn errors_in(file: &str) -> Vec<String> {
    let mut errors = Vec::new();
    for (index, line) in file.lines().enumerate() {
        let error = match line.split('\t').collect::<Vec<_>>()[..] {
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
        errors.push(format!("line {}: {error}", index + 1));
    }
    errors
}

/// The code and the conditions of a line.
fn pattern(line: &str) -> &str {
    line.split('\t').next().unwrap_or_default()
}

fn parse_weight(text: &str) -> Option<Weight> {
    match text {
        "silent" => Some(Weight::Silent),
        "routine" => Some(Weight::Routine),
        "meaningful" => Some(Weight::KeyEvent),
        _ => None,
    }
}

/// The code of a pattern, without its conditions.
pub(crate) fn code(pattern: &str) -> &str {
    pattern.split(' ').next().unwrap_or_default()
}

/// Whether every note that matches the second pattern matches the first.
pub(crate) fn covers(first: &str, second: &str) -> bool {
    code(first) == code(second)
        && first.split(' ').all(|part| second.split(' ').any(|it| it == part))
}

/// Whether all braces form placeholders: `{field}`, `{field:kind}` or `{field|one|many}`.
pub(crate) fn is_template(text: &str) -> bool {
    let is_placeholder = |(inner, _): (&str, &str)| match inner.split_once(':') {
        Some((_, kind)) => reference(kind, &Sentence::default()).is_some(),
        None => !inner.is_empty() && matches!(inner.split('|').count(), 1 | 3),
    };
    text.matches('{').count() == text.matches('}').count()
        && text.split('{').skip(1).all(|rest| rest.split_once('}').is_some_and(is_placeholder))
}

/// What a value refers to, if its placeholder has this kind.
fn reference(kind: &str, value: &Sentence) -> Option<Reference> {
    match kind {
        "entry" => Some(Reference::entry(value)),
        "key" => Some(Reference::key(value)),
        "epoch" => Some(Reference::epoch(value)),
        "quorum" => Some(Reference::Quorum(value.nodes())),
        _ => None,
    }
}

impl NoteData {
    /// A note whose sentence uses no further fields.
    pub const fn new(code: &'static str, fields: Data) -> Self {
        Self { code, fields, context: Vec::new(), milestone: None, deceived: None }
    }

    /// Whether the pattern has its code, and all conditions of the pattern hold.
    pub(crate) fn matches(&self, pattern: &str, names: Names<'_>) -> bool {
        let mut parts = pattern.split(' ');
        let holds = |condition: &str| match condition.split_once('=') {
            None => self.find(condition).is_some_and(|value| *value != Datum::Absent),
            Some((path, wanted)) => {
                let equals = |value: &Datum| value.text(names) == self.fill_text(wanted, names);
                // Parts may contain user text, which must not select a sentence.
                self.find(path)
                    .is_some_and(|value| !matches!(value, Datum::Parts(_)) && equals(value))
            }
        };
        parts.next() == Some(self.code) && parts.all(holds)
    }

    fn find(&self, path: &str) -> Option<&Datum> {
        Datum::find(&self.fields, path).or_else(|| Datum::find(&self.context, path))
    }

    pub(crate) fn fill(&self, template: &str, names: Names<'_>) -> Sentence {
        let find = &mut |path: &str| self.find(path).map(|it| (it.phrase(names), it.is_one()));
        fill_with(template, find)
    }

    pub(crate) fn fill_text(&self, template: &str, names: Names<'_>) -> String {
        self.fill(template, names).into()
    }
}

/// A message as it is shown on the stage and in the inspector.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageText {
    /// How it looks.
    pub view: MessageView,
    /// Its fields, by the names of the paper.
    pub fields: Fields,
}

/// Replaces each placeholder by the value of its field: `Promise {ballot}`.
pub fn fill(template: &str, fields: &Fields) -> String {
    let find = |name: &str| fields.iter().find(|(known, _)| *known == name);
    let value = |(_, value): &(_, String)| (value.as_str().into(), value == "1");
    fill_with(template, &mut |name| find(name).map(value)).into()
}

/// `find` returns the value of a field, and whether it is singular. A placeholder without a value
/// stays as it is.
fn fill_with(template: &str, find: &mut dyn FnMut(&str) -> Option<(Sentence, bool)>) -> Sentence {
    let (mut sentence, mut rest) = (Sentence::default(), template);
    while let Some((before, from)) = rest.split_once('{') {
        let (placeholder, after) = from.split_once('}').unwrap_or((from, ""));
        let (name, kind) = placeholder.split_once(':').unwrap_or((placeholder, ""));
        let mut parts = name.split('|');
        let value = match (parts.next().and_then(&mut *find), parts.next(), parts.next()) {
            (Some((_, is_one)), Some(one), Some(many)) => if is_one { one } else { many }.into(),
            (Some((value, _)), ..) => match reference(kind, &value) {
                Some(reference) => value.referring_to(reference),
                None => value,
            },
            (None, ..) => format!("{{{placeholder}}}").into(),
        };
        sentence.push_str(before);
        sentence.append(&value);
        rest = after;
    }
    sentence.push_str(rest);
    sentence
}

/// A group of facts for the inspector.
pub fn facts(title: &str, fields: Fields) -> FactGroup {
    let fact =
        |(label, value): (&str, String)| Fact { label: label.to_owned(), value, changed: false };
    FactGroup { title: title.to_owned(), facts: fields.into_iter().map(fact).collect() }
}

/// Converts text fields to data.
pub fn fields_to_data(fields: Fields) -> Data {
    fields.into_iter().map(|(name, value)| (name, value.into())).collect()
}

/// Data as facts for the inspector.
pub fn data_facts(data: &Data, names: Names<'_>) -> Vec<Fact> {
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
            "won by={self}\troutine\tvotes for itself.\t\nwon by\tmeaningful\twins with {have:entry} {have|vote|votes} and {by}, {why.x}.\tWhy {have}. Paper 1",
            "won\tsilent\twins.\t",
        ],
        bug_notes: &[("half", &["won by"])],
    };

    #[test]
    fn reports_malformed_template_lines() {
        for (lines, error) in [
            ("won\tsilent\twins.", "line 1: expected four tab-separated parts"),
            ("won\tsilnet\twins.\t", "line 1: unknown weight"),
            ("won\tsilent\t\t", "line 1: empty sentence"),
            ("won\tsilent\twins {term.\t", "line 1: malformed placeholder"),
            ("won\tsilent\twins.\t{have|vote}", "line 1: malformed placeholder"),
            ("won\tsilent\twins {term:trem}.\t", "line 1: malformed placeholder"),
            ("a\tsilent\tx\t\na b\tsilent\ty\t", "line 2: an earlier line always matches first"),
        ] {
            assert_eq!(errors_in(lines), [error]);
        }
        let table = Sentences { bug_notes: &[("half", &["won by", "lost"])], ..ALL };
        assert_eq!(table.errors(&[]), ["unknown bug half", "half: unknown note lost"]);
    }

    #[test]
    fn fills_and_selects_template() {
        let render = |by: Option<NodeId>, have: u64, bug| {
            let why = data! { x: "{by}" };
            let note = NoteData {
                code: "won",
                fields: data! { have: have, by: by, why: why },
                context: vec![("self", NodeId(0).into())],
                ..NoteData::default()
            };
            ALL.render(&note, bug, &|node| format!("s{}", node.0 + 1))
        };
        let rendered = render(Some(NodeId(1)), 1, None);
        assert_eq!(rendered.text, "wins with 1 vote and s2, {by}.", "values stay as they are");
        assert!(rendered.text.subjects().eq(&[Reference::entry(1), Reference::Node(NodeId(1))]));
        assert_eq!((&*rendered.rule, rendered.weight), ("Why 1. Paper 1", Weight::KeyEvent));
        assert_eq!(render(Some(NodeId(1)), 2, None).text, "wins with 2 votes and s2, {by}.");
        assert_eq!(render(Some(NodeId(0)), 2, None).text, "votes for itself.");
        assert_eq!(render(None, 2, None).weight, Weight::Silent);
    }
}
