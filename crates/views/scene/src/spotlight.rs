//! The spotlight: the parts of a scene that the current sentence is about.

use crate::model::ActorId;

/// A part of a scene that a sentence can be about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    /// A node.
    Actor(ActorId),
    /// The link between two nodes, lower id first.
    Link(ActorId, ActorId),
    /// A message, by its [`crate::Packet::id`].
    Packet(String),
    /// A log entry, by its [`crate::LogCell::name`].
    Entry(String),
    /// A key or a znode, by its [`crate::TreeNode::path`].
    Key(String),
}

/// The subjects that stand out while the rest of the picture recedes. Without any, nothing recedes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Spotlight {
    /// The subjects, in the order of the sentence.
    pub subjects: Vec<Subject>,
}

/// How prominently a part of the picture is drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Prominence {
    /// There is no spotlight.
    #[default]
    Normal,
    /// The part is in the spotlight.
    Highlighted,
    /// Something else is in the spotlight.
    Receded,
}

impl Spotlight {
    /// The prominence of one part of the picture.
    pub fn prominence(&self, part: &Subject) -> Prominence {
        if self.subjects.is_empty() {
            Prominence::Normal
        } else if self.subjects.contains(part) {
            Prominence::Highlighted
        } else {
            Prominence::Receded
        }
    }
}
