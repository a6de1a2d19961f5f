//! Sentences with typed references to the nodes, messages and entries that they name, so that no
//! code has to parse their text.

use std::cell::RefCell;
use std::fmt::{self, Display, Write};
use std::ops::{Deref, Range};

use protocol::{NodeId, NodeSet};

use crate::fault_syntax::show_packet;
use crate::packet::PacketId;

/// Text for a reader, with a typed reference for each thing that it names.
///
/// [`sentence!`](crate::sentence!) writes one. It displays as its plain text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Sentence {
    text: String,
    references: Vec<(Range<usize>, Reference)>,
}

/// Something that a sentence is about.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Reference {
    /// A node.
    Node(NodeId),
    /// The link between two nodes.
    Link(NodeId, NodeId),
    /// A message.
    Message(PacketId),
    /// The nodes that form a quorum.
    Quorum(NodeSet),
    /// A log entry, by its label in the log: an index, slot, sequence number or zxid.
    Entry(String),
    /// A key, or the path of a znode.
    Key(String),
    /// A term, epoch, ballot or view, by its label.
    Epoch(String),
}

impl Reference {
    /// The log entry with this label.
    pub fn entry(label: impl Display) -> Self {
        Self::Entry(label.to_string())
    }

    /// The key or znode with this name.
    pub fn key(name: impl Display) -> Self {
        Self::Key(name.to_string())
    }

    /// The term, epoch, ballot or view with this label.
    pub fn epoch(label: impl Display) -> Self {
        Self::Epoch(label.to_string())
    }

    /// The nodes that it involves.
    pub fn nodes(&self) -> NodeSet {
        match *self {
            Self::Node(node) => [node].into_iter().collect(),
            Self::Link(a, b) => [a, b].into_iter().collect(),
            Self::Message(id) => [id.from(), id.to()].into_iter().collect(),
            Self::Quorum(nodes) => nodes,
            Self::Entry(_) | Self::Key(_) | Self::Epoch(_) => NodeSet::default(),
        }
    }
}

/// Writes a [`Sentence`] like `format!`.
///
/// The first argument is anything with a method `display_name(NodeId) -> String`, such as a
/// [`World`](crate::World). Positional arguments are [`Phrase`]s and keep their references.
/// Variables that the template captures become plain text.
///
/// ```
/// # use protocol::NodeId;
/// # use synod_sim::{Reference, sentence};
/// # struct Servers;
/// # impl Servers { fn display_name(&self, node: NodeId) -> String { format!("s{}", node.0 + 1) } }
/// # let world = Servers;
/// let (node, entry) = (NodeId(0), Reference::entry(7));
/// let sentence = sentence!(world, "{} commits entry {}.", node, entry);
/// assert_eq!(sentence, "s1 commits entry 7.");
/// assert!(sentence.subjects().eq(&[Reference::Node(node), entry]));
/// ```
#[macro_export]
macro_rules! sentence {
    ($names:expr, $template:literal $(, $phrase:expr)* $(,)?) => {{
        let names = |node| $names.display_name(node);
        let writer = $crate::SentenceWriter::new(&names);
        writer.write(format_args!($template $(, writer.argument(&$phrase))*))
    }};
}

impl Sentence {
    /// The plain text.
    pub fn as_str(&self) -> &str {
        &self.text
    }

    /// Each reference with its byte range in the text. One that contains others, such as a link,
    /// follows them.
    pub fn references(&self) -> &[(Range<usize>, Reference)] {
        &self.references
    }

    /// The things that it names.
    pub fn subjects(&self) -> impl Iterator<Item = &Reference> {
        self.references.iter().map(|(_, reference)| reference)
    }

    /// The nodes that its subjects involve.
    pub fn nodes(&self) -> NodeSet {
        self.subjects().map(Reference::nodes).fold(NodeSet::default(), NodeSet::union)
    }

    /// Appends plain text.
    pub fn push_str(&mut self, text: &str) {
        self.text.push_str(text);
    }

    /// Appends another sentence, with its references.
    pub fn append(&mut self, other: &Self) {
        let offset = self.text.len();
        self.text.push_str(&other.text);
        self.references.reserve_exact(other.references.len());
        for (range, reference) in &other.references {
            self.references.push((range.start + offset..range.end + offset, reference.clone()));
        }
    }

    /// Begins it with a capital letter, unless it begins with a name or with a key, as in `x=2`.
    #[must_use]
    pub fn capitalised(mut self) -> Self {
        let begins_with_name = self.references.iter().any(|(range, _)| range.start == 0)
            || self.text.split(' ').next().is_some_and(|word| word.contains('='));
        if let Some(letter) = self.text.get_mut(..1).filter(|_| !begins_with_name) {
            letter.make_ascii_uppercase();
        }
        self
    }

    /// A clause as a sentence, with a capital letter and a full stop.
    #[must_use]
    pub fn finished(self) -> Self {
        let mut sentence = self.capitalised();
        if !sentence.ends_with(['.', '?', '!']) {
            sentence.push_str(".");
        }
        sentence
    }

    /// Makes its whole text a reference.
    #[must_use]
    pub fn referring_to(mut self, reference: Reference) -> Self {
        // Most phrases have one reference, and a frame may write hundreds of them.
        self.references.reserve_exact(1);
        self.references.push((0..self.text.len(), reference));
        self
    }

    /// Joins phrases with a separator.
    pub fn join(phrases: impl IntoIterator<Item = Self>, separator: &str) -> Self {
        let mut joined = Self::default();
        for (index, phrase) in phrases.into_iter().enumerate() {
            joined.push_str(if index == 0 { "" } else { separator });
            joined.append(&phrase);
        }
        joined
    }

    /// `a, b and c`, or with another conjunction. `None` without any phrase.
    pub fn enumerate(phrases: impl IntoIterator<Item = Self>, conjunction: &str) -> Option<Self> {
        let mut phrases: Vec<Self> = phrases.into_iter().collect();
        let last = phrases.pop()?;
        if phrases.is_empty() {
            return Some(last);
        }
        Some(Self::join([Self::join(phrases, ", "), conjunction.into(), last], " "))
    }
}

impl Deref for Sentence {
    type Target = str;

    fn deref(&self) -> &str {
        &self.text
    }
}

impl Display for Sentence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.text)
    }
}

impl From<String> for Sentence {
    fn from(text: String) -> Self {
        Self { text, references: Vec::new() }
    }
}

impl From<&str> for Sentence {
    fn from(text: &str) -> Self {
        text.to_owned().into()
    }
}

impl From<Sentence> for String {
    fn from(sentence: Sentence) -> Self {
        sentence.text
    }
}

impl PartialEq<&str> for Sentence {
    fn eq(&self, text: &&str) -> bool {
        self.text == *text
    }
}

/// Gives each node its name.
pub type Names<'a> = &'a dyn Fn(NodeId) -> String;

/// A value that can be part of a sentence.
pub trait Phrase {
    /// Its text and references.
    fn phrase(&self, names: Names<'_>) -> Sentence;
}

impl Phrase for Reference {
    fn phrase(&self, names: Names<'_>) -> Sentence {
        let text = match self {
            Self::Node(node) => names(*node).into(),
            Self::Link(a, b) => Sentence::join([a.phrase(names), b.phrase(names)], " and "),
            Self::Message(id) => show_packet(*id, names).into(),
            Self::Quorum(nodes) => nodes.phrase(names),
            Self::Entry(label) | Self::Key(label) | Self::Epoch(label) => label.as_str().into(),
        };
        text.referring_to(self.clone())
    }
}

impl Phrase for NodeId {
    fn phrase(&self, names: Names<'_>) -> Sentence {
        Reference::Node(*self).phrase(names)
    }
}

impl Phrase for NodeSet {
    fn phrase(&self, names: Names<'_>) -> Sentence {
        Sentence::join(self.iter().map(|node| node.phrase(names)), ", ")
    }
}

impl Phrase for PacketId {
    fn phrase(&self, names: Names<'_>) -> Sentence {
        Reference::Message(*self).phrase(names)
    }
}

impl Phrase for Sentence {
    fn phrase(&self, _: Names<'_>) -> Sentence {
        self.clone()
    }
}

impl<T: Phrase + ?Sized> Phrase for &T {
    fn phrase(&self, names: Names<'_>) -> Sentence {
        T::phrase(self, names)
    }
}

macro_rules! plain_phrases {
    ($($plain:ty),*) => {$(
        impl Phrase for $plain {
            fn phrase(&self, _: Names<'_>) -> Sentence {
                self.to_string().into()
            }
        }
    )*};
}

plain_phrases!(str, String, u64);

/// The implementation of [`sentence!`](crate::sentence!). The template and the arguments append to
/// the same sentence in turn, so the compiler checks the template and no text is parsed.
#[doc(hidden)]
pub struct SentenceWriter<'a> {
    sentence: RefCell<Sentence>,
    names: Names<'a>,
}

impl<'a> SentenceWriter<'a> {
    pub fn new(names: Names<'a>) -> Self {
        Self { sentence: RefCell::default(), names }
    }

    pub fn argument(&'a self, phrase: &'a dyn Phrase) -> impl Display + 'a {
        fmt::from_fn(move |_| {
            self.sentence.borrow_mut().append(&phrase.phrase(self.names));
            Ok(())
        })
    }

    pub fn write(&self, arguments: fmt::Arguments<'_>) -> Sentence {
        fmt::write(&mut { self }, arguments).expect("writing to a string cannot fail");
        self.sentence.take()
    }
}

impl Write for &SentenceWriter<'_> {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        self.sentence.borrow_mut().push_str(text);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    struct Servers(&'static str);

    impl Servers {
        fn display_name(&self, node: NodeId) -> String {
            format!("{}{}", self.0, node.0 + 1)
        }
    }

    #[test]
    fn nested_sentence_keeps_offsets_of_names() {
        let (servers, captured) = (Servers("s"), "s4");
        let link = sentence!(servers, "“{}”", Reference::Link(NodeId(0), NodeId(1)));
        let sentence = sentence!(servers, "{captured} cuts {} at {}", link, NodeId(2));
        assert_eq!(sentence, "s4 cuts “s1 and s2” at s3");
        let named = sentence.references().iter().map(|(range, _)| &sentence[range.clone()]);
        assert!(named.eq(["s1", "s2", "s1 and s2", "s3"]));
        assert!(sentence.nodes().iter().eq([0, 1, 2].map(NodeId)), "captured text is no subject");
    }
}
