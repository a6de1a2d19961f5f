//! The content of notes and messages as data. Traces write it, sentences name it, and the inspector
//! lists it.

use protocol::{NodeId, NodeSet};
use serde::{Serialize, Serializer};

/// A value in a note or a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Datum {
    /// There is none: `null` in a trace.
    Absent,
    /// Yes or no.
    Flag(bool),
    /// A number.
    Number(i64),
    /// A text.
    Text(String),
    /// A node, which people see by its name.
    Node(NodeId),
    /// Several values.
    List(Vec<Self>),
    /// Several values, each with its name.
    Parts(Data),
}

/// Values by their names.
pub type Data = Vec<(&'static str, Datum)>;

/// Gives each node its name.
pub type Names<'a> = &'a dyn Fn(NodeId) -> String;

/// Values by their names: `data! { term: 3, from: node }`.
#[macro_export]
macro_rules! data {
    ($($name:ident: $value:expr),* $(,)?) => {
        vec![$((stringify!($name), $crate::Datum::from($value))),*]
    };
}

impl Datum {
    /// The value at this path: `why.own.index`.
    pub fn find<'a>(data: &'a [(&'static str, Self)], path: &str) -> Option<&'a Self> {
        let (first, rest) = path.split_once('.').unwrap_or((path, ""));
        let (_, found) = data.iter().find(|(name, _)| *name == first)?;
        match found {
            found if rest.is_empty() => Some(found),
            Self::Parts(parts) => Self::find(parts, rest),
            Self::Absent
            | Self::Flag(_)
            | Self::Number(_)
            | Self::Text(_)
            | Self::Node(_)
            | Self::List(_) => None,
        }
    }

    /// Whether it is the number 1, or one value.
    pub fn is_one(&self) -> bool {
        match self {
            Self::Number(number) => *number == 1,
            Self::List(values) => values.len() == 1,
            Self::Absent | Self::Flag(_) | Self::Text(_) | Self::Node(_) | Self::Parts(_) => false,
        }
    }

    /// The value as people read it.
    pub fn words(&self, names: Names<'_>) -> String {
        let all = |values: &mut dyn Iterator<Item = &Self>| {
            values.map(|value| value.words(names)).collect::<Vec<_>>().join(", ")
        };
        match self {
            Self::Absent => "none".to_owned(),
            Self::Flag(flag) => flag.to_string(),
            Self::Number(number) => number.to_string(),
            Self::Text(text) => text.clone(),
            Self::Node(node) => names(*node),
            Self::List(values) => all(&mut values.iter()),
            Self::Parts(parts) => all(&mut parts.iter().map(|(_, value)| value)),
        }
    }

    /// The same, with the names of its parts.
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
            | Self::Node(_)
            | Self::List(_) => self.words(names),
        }
    }
}

/// The order of values in a trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// As they were given.
    Given,
    /// By their names.
    ByName,
}

/// Data for a trace.
#[derive(Clone, Copy)]
pub struct Written<'a> {
    /// The data.
    pub data: &'a [(&'static str, Datum)],
    /// The names of nodes.
    pub names: Names<'a>,
    /// The order of the values.
    pub order: Order,
}

/// One value for a trace.
struct One<'a>(&'a Datum, Written<'a>);

impl Serialize for Written<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut data: Vec<&(&str, Datum)> = self.data.iter().collect();
        if self.order == Order::ByName {
            data.sort_by_key(|(name, _)| *name);
        }
        serializer.collect_map(data.into_iter().map(|(name, value)| (name, One(value, *self))))
    }
}

impl Serialize for One<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self(value, around) = self;
        match value {
            Datum::Absent => serializer.serialize_none(),
            Datum::Flag(flag) => serializer.serialize_bool(*flag),
            Datum::Number(number) => serializer.serialize_i64(*number),
            Datum::Text(text) => serializer.serialize_str(text),
            Datum::Node(node) => serializer.serialize_str(&(around.names)(*node)),
            Datum::List(values) => {
                serializer.collect_seq(values.iter().map(|value| One(value, *around)))
            }
            Datum::Parts(data) => Written { data, ..*around }.serialize(serializer),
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
        Self::Number(i64::try_from(number).expect("no count gets that high"))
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
    fn data_is_found_told_and_written() {
        let last = data! { term: 2, index: 7_u64 };
        let vote = data! { voter: NodeId(1), last: last, why: None::<bool>, by: "x" };
        let names: Names<'_> = &|node| format!("s{}", node.0 + 1);
        let found = |path| Datum::find(&vote, path).map(|value| value.words(names));
        assert_eq!(found("voter").as_deref(), Some("s2"));
        assert_eq!(found("last.index").as_deref(), Some("7"));
        assert_eq!((found("last.by"), found("by.x"), found("x")), (None, None, None));
        let last = Datum::find(&vote, "last").expect("it has this value");
        assert_eq!(
            (last.words(names), last.labelled(names)),
            ("2, 7".into(), "term 2, index 7".into())
        );
        let written = |order| {
            serde_json::to_string(&Written { data: &vote, names, order }).expect("it has a form")
        };
        let given = r#"{"voter":"s2","last":{"term":2,"index":7},"why":null,"by":"x"}"#;
        assert_eq!(written(Order::Given), given);
        let sorted = r#"{"by":"x","last":{"index":7,"term":2},"voter":"s2","why":null}"#;
        assert_eq!(written(Order::ByName), sorted);
    }
}
