//! The content of messages and of notes (a node's reports of its decisions) as untyped data.
//! Traces, sentences and the inspector all read it.

use protocol::{NodeId, NodeSet};
use scene::Order;
use serde::{Serialize, Serializer};
use sim::{Names, Phrase, Sentence};

/// A value in a note or a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Datum {
    /// No value: `null` in a trace.
    Absent,
    /// A boolean.
    Flag(bool),
    /// A number.
    Number(i64),
    /// Plain text.
    Text(String),
    /// Text with references to nodes or entries, which a trace omits. Boxed to keep `Datum` small.
    Sentence(Box<Sentence>),
    /// A node, which is shown by its name.
    Node(NodeId),
    /// Several values.
    List(Vec<Self>),
    /// Named values.
    Parts(Data),
}

/// Named values.
pub type Data = Vec<(&'static str, Datum)>;

/// Builds [`Data`]: `data! { term: 3, from: node }`.
#[macro_export]
macro_rules! data {
    ($($name:ident: $value:expr),* $(,)?) => {
        vec![$((stringify!($name), $crate::Datum::from($value))),*]
    };
}

impl Datum {
    /// The value at this path: `last.index`.
    pub fn find<'a>(data: &'a [(&'static str, Self)], path: &str) -> Option<&'a Self> {
        let (first, rest) = path.split_once('.').unwrap_or((path, ""));
        let (_, found) = data.iter().find(|(name, _)| *name == first)?;
        if rest.is_empty() {
            return Some(found);
        }
        let Self::Parts(parts) = found else { return None };
        Self::find(parts, rest)
    }

    /// Whether it takes a singular noun: the number 1, or a list of one value.
    pub fn is_one(&self) -> bool {
        matches!(self, Self::Number(1)) || matches!(self, Self::List(values) if values.len() == 1)
    }

    /// The value as text.
    pub fn text(&self, names: Names<'_>) -> String {
        self.phrase(names).into()
    }

    /// The value as text, with the names of its parts.
    pub fn labelled(&self, names: Names<'_>) -> String {
        match self {
            Self::Parts(parts) if parts.is_empty() => "none".to_owned(),
            Self::List(values) if values.is_empty() => "none".to_owned(),
            Self::Text(text) if text.is_empty() => "none".to_owned(),
            Self::Parts(parts) => {
                let part =
                    |(name, value): &(&str, Self)| format!("{name} {}", value.labelled(names));
                parts.iter().map(part).collect::<Vec<_>>().join(", ")
            }
            Self::List(values) if values.iter().any(|it| matches!(it, Self::Parts(_))) => {
                values.iter().map(|it| it.labelled(names)).collect::<Vec<_>>().join("; ")
            }
            Self::Absent
            | Self::Flag(_)
            | Self::Number(_)
            | Self::Text(_)
            | Self::Sentence(_)
            | Self::Node(_)
            | Self::List(_) => self.text(names),
        }
    }
}

impl Phrase for Datum {
    fn phrase(&self, names: Names<'_>) -> Sentence {
        match self {
            Self::Absent => "none".into(),
            Self::Flag(flag) => flag.to_string().into(),
            Self::Number(number) => number.to_string().into(),
            Self::Text(text) => text.as_str().into(),
            Self::Sentence(sentence) => Sentence::clone(sentence),
            Self::Node(node) => node.phrase(names),
            Self::List(values) => Sentence::join(values.iter().map(|it| it.phrase(names)), ", "),
            Self::Parts(parts) => Sentence::join(parts.iter().map(|it| it.1.phrase(names)), ", "),
        }
    }
}

/// The order of fields in a trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldOrder {
    /// In the order of their declaration.
    AsDeclared,
    /// Sorted by name.
    ByName,
}

/// Data for a trace.
#[derive(Clone, Copy)]
pub struct TraceData<'a> {
    /// The data.
    pub data: &'a [(&'static str, Datum)],
    /// The names of nodes.
    pub names: Names<'a>,
    /// The order of the fields.
    pub order: FieldOrder,
}

/// One value for a trace.
struct TraceValue<'a>(&'a Datum, TraceData<'a>);

impl Serialize for TraceData<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut data: Vec<&(&str, Datum)> = self.data.iter().collect();
        if self.order == FieldOrder::ByName {
            data.order_by_key(|(name, _)| *name);
        }
        serializer
            .collect_map(data.into_iter().map(|(name, value)| (name, TraceValue(value, *self))))
    }
}

impl Serialize for TraceValue<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self(value, context) = self;
        match value {
            Datum::Absent => serializer.serialize_none(),
            Datum::Flag(flag) => serializer.serialize_bool(*flag),
            Datum::Number(number) => serializer.serialize_i64(*number),
            Datum::Text(text) => serializer.serialize_str(text),
            Datum::Sentence(text) => serializer.serialize_str(text),
            Datum::Node(node) => serializer.serialize_str(&(context.names)(*node)),
            Datum::List(values) => {
                serializer.collect_seq(values.iter().map(|value| TraceValue(value, *context)))
            }
            Datum::Parts(data) => TraceData { data, ..*context }.serialize(serializer),
        }
    }
}

impl From<bool> for Datum {
    fn from(flag: bool) -> Self {
        Self::Flag(flag)
    }
}

impl From<u64> for Datum {
    fn from(number: u64) -> Self {
        Self::Number(i64::try_from(number).expect("counts stay below 2^63"))
    }
}

impl From<u32> for Datum {
    fn from(number: u32) -> Self {
        Self::Number(number.into())
    }
}

impl From<i32> for Datum {
    fn from(number: i32) -> Self {
        Self::Number(number.into())
    }
}

impl From<&str> for Datum {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}

impl From<String> for Datum {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}

impl From<Sentence> for Datum {
    fn from(sentence: Sentence) -> Self {
        Self::Sentence(Box::new(sentence))
    }
}

impl From<NodeId> for Datum {
    fn from(node: NodeId) -> Self {
        Self::Node(node)
    }
}

impl From<NodeSet> for Datum {
    fn from(nodes: NodeSet) -> Self {
        nodes.iter().collect()
    }
}

impl From<Data> for Datum {
    fn from(parts: Data) -> Self {
        Self::Parts(parts)
    }
}

impl<T: Into<Self>> From<Option<T>> for Datum {
    fn from(value: Option<T>) -> Self {
        value.map_or(Self::Absent, Into::into)
    }
}

impl<T: Into<Self>> FromIterator<T> for Datum {
    fn from_iter<I: IntoIterator<Item = T>>(values: I) -> Self {
        Self::List(values.into_iter().map(Into::into).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_support_lookup_text_and_json() {
        let last = data! { term: 2, index: 7_u64 };
        let vote = data! { voter: NodeId(1), last: last, why: None::<bool>, by: "x" };
        let names: Names<'_> = &|node| format!("s{}", node.0 + 1);
        let found = |path| Datum::find(&vote, path).map(|value| value.text(names));
        assert_eq!(found("voter").as_deref(), Some("s2"));
        assert_eq!(found("last.index").as_deref(), Some("7"));
        assert_eq!((found("last.by"), found("by.x"), found("x")), (None, None, None));
        let last = Datum::find(&vote, "last").expect("the field exists");
        assert_eq!([last.text(names), last.labelled(names)], ["2, 7", "term 2, index 7"]);
        let written = |order| {
            serde_json::to_string(&TraceData { data: &vote, names, order })
                .expect("data can be serialised")
        };
        let given = r#"{"voter":"s2","last":{"term":2,"index":7},"why":null,"by":"x"}"#;
        assert_eq!(written(FieldOrder::AsDeclared), given);
        let sorted = r#"{"by":"x","last":{"index":7,"term":2},"voter":"s2","why":null}"#;
        assert_eq!(written(FieldOrder::ByName), sorted);
    }
}
