//! The spotlight: highlights the parts of a scene that the current caption is about (its
//! *subjects*), and dims the rest.

use std::fmt;

use crate::model::{
    Actor, ActorId, GridColumn, GridRow, Group, LogCell, LogRow, Packet, Panel, Scene, Shape, Tone,
};

/// A part of a scene that a sentence can be about. It displays as the page's `data-subject`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    /// A node.
    Actor(ActorId),
    /// The link between two nodes, lower id first.
    Link(ActorId, ActorId),
    /// A message, by its [`crate::Packet::id`].
    Packet(String),
    /// A log entry, by its [`crate::LogCell::name`], or a struck-out one by its text.
    Entry(String),
    /// A key or a znode, by its [`crate::TreeNode::path`].
    Key(String),
    /// A row in a table of rounds, by its ballot.
    Round(String),
}

impl Subject {
    /// The link between two nodes, in either order.
    pub fn link(a: ActorId, b: ActorId) -> Self {
        Self::Link(a.min(b), a.max(b))
    }
}

impl fmt::Display for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Actor(id) => write!(f, "node:{id}"),
            Self::Link(a, b) => write!(f, "link:{a}-{b}"),
            Self::Packet(id) => write!(f, "message:{id}"),
            Self::Entry(name) => write!(f, "entry:{name}"),
            Self::Key(path) => write!(f, "key:{path}"),
            Self::Round(name) => write!(f, "round:{name}"),
        }
    }
}

/// The subjects that stand out while the rest of the picture recedes. Without any, nothing recedes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Spotlight {
    /// The subjects, in the order of the sentence.
    pub subjects: Vec<Subject>,
    /// The parts that neither stand out nor recede, such as the receivers of a subject message.
    pub context: Vec<Subject>,
    /// The roles and the [facts](Actor::facts) of subjects that the sentence names.
    pub facts: Vec<(ActorId, String)>,
    /// Whether an author has written the stop. Only then are the facts of its subjects stressed.
    pub is_written: bool,
}

/// How prominently a part of the picture is drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Prominence {
    /// There is no spotlight, or the part is its context.
    #[default]
    Normal,
    /// The part is in the spotlight.
    Highlighted,
    /// Something else is in the spotlight.
    Receded,
}

impl Spotlight {
    /// Whether nothing stands out.
    pub const fn is_empty(&self) -> bool {
        self.subjects.is_empty()
    }

    /// The prominence of one part of the picture.
    pub fn prominence(&self, part: &Subject) -> Prominence {
        if self.subjects.contains(part) {
            Prominence::Highlighted
        } else if self.is_empty() || self.context.contains(part) {
            Prominence::Normal
        } else {
            Prominence::Receded
        }
    }

    /// The prominence of a node.
    pub fn of_actor(&self, id: ActorId) -> Prominence {
        self.prominence(&Subject::Actor(id))
    }

    /// The prominence of a message.
    pub fn of_packet(&self, packet: &Packet) -> Prominence {
        // Every frame asks for every message, so playback must not pay for a copy of the id.
        if self.is_empty() {
            return Prominence::Normal;
        }
        self.prominence(&Subject::Packet(packet.id.clone()))
    }

    /// The prominence of a link. It recedes only if one of its ends does.
    pub fn of_link(&self, a: ActorId, b: ActorId) -> Prominence {
        let has_receded_end = [a, b].iter().any(|end| self.of_actor(*end) == Prominence::Receded);
        match self.prominence(&Subject::link(a, b)) {
            Prominence::Receded if !has_receded_end => Prominence::Normal,
            prominence @ (Prominence::Normal | Prominence::Highlighted | Prominence::Receded) => {
                prominence
            }
        }
    }

    /// The prominence of a row of a table. A round recedes only if the spotlight is on another.
    pub fn of_row(&self, row: &GridRow) -> Prominence {
        let is_round = |subject: &Subject| matches!(subject, Subject::Round(_));
        if is_round(&row.subject) && !self.subjects.iter().any(is_round) {
            return Prominence::Normal;
        }
        self.prominence(&row.subject)
    }

    /// Whether a column of a table is about a node that is a subject.
    pub fn highlights_column(&self, column: &GridColumn) -> bool {
        column.actor.is_some_and(|actor| self.of_actor(actor) == Prominence::Highlighted)
    }
}

impl Scene {
    /// The colour of the halo of a node, if it has one.
    pub fn halo_of(&self, actor: &Actor) -> Option<Tone> {
        if actor.is_counted || actor.in_quorum {
            Some(Tone::Good)
        } else if self.spotlight.of_actor(actor.id) == Prominence::Highlighted {
            Some(self.tone_of(&Subject::Actor(actor.id)).unwrap_or_default())
        } else {
            None
        }
    }

    /// The colour that a client shares with the nodes that it owns, in a system with a tree.
    pub fn client_tone(&self, id: ActorId) -> Option<Tone> {
        if !self.panels.iter().any(|panel| matches!(panel, Panel::Tree(_))) {
            return None;
        }
        let clients = self.actors.iter().filter(|actor| actor.group == Group::Client);
        let (_, number) = clients.zip(1..).find(|(client, _)| client.id == id)?;
        Some(Tone::of_client(number))
    }

    /// The colour of a node's body. That of a client tells it from the others, and its label says
    /// how it fares.
    pub fn body_tone(&self, actor: &Actor) -> Tone {
        match (actor.shape, actor.tone) {
            _ if actor.is_byzantine => Tone::Bad,
            (Shape::Server, tone) => tone,
            (Shape::Client, own @ Tone::Value(_)) => own,
            (Shape::Client, _) => self.client_tone(actor.id).unwrap_or_default(),
            (Shape::Storage, _) => Tone::Plain,
        }
    }

    /// The colour in which a subject is drawn, or `None` if the scene does not have it.
    pub fn tone_of(&self, subject: &Subject) -> Option<Tone> {
        match subject {
            Subject::Actor(id) => {
                let actor = self.actor(*id).filter(|actor| !actor.is_hidden)?;
                Some(if actor.lifecycle.is_down() { Tone::Bad } else { self.body_tone(actor) })
            }
            Subject::Link(a, b) => self.channels.contains(&(*a, *b)).then_some(Tone::Plain),
            Subject::Packet(id) => self.packets.iter().find(|it| it.id == *id).map(|it| it.tone),
            Subject::Entry(name) => {
                // Where the logs conflict, prefer the entry of a node in the spotlight.
                let copies = self.log_rows().filter_map(|row| {
                    let cell = row.cells.iter().find(|cell| cell.name == *name)?;
                    Some((self.spotlight.of_actor(row.actor) == Prominence::Highlighted, cell.term))
                });
                copies.max().map(|(_, term)| Tone::Term(term))
            }
            Subject::Key(path) => self.panels.iter().find_map(|panel| {
                let Panel::Tree(tree) = panel else { return None };
                let node = tree.nodes.iter().find(|node| node.path == *path)?;
                let owner = node.owner.and_then(|owner| tree.watchers.get(owner as usize));
                let own = owner.and_then(|owner| self.client_tone(owner.actor));
                Some(own.filter(|_| node.tone != Tone::Bad).unwrap_or(node.tone))
            }),
            Subject::Round(_) => self.panels.iter().find_map(|panel| {
                let Panel::Grid(grid) = panel else { return None };
                grid.rows.iter().find(|row| row.subject == *subject).map(|row| row.tone)
            }),
        }
    }

    /// The entries of all logs.
    pub fn log_cells(&self) -> impl Iterator<Item = &LogCell> {
        self.log_rows().flat_map(|row| &row.cells)
    }

    /// The log of each node that has one.
    pub fn log_rows(&self) -> impl Iterator<Item = &LogRow> {
        let logs = self.panels.iter();
        let logs = logs.filter_map(|it| if let Panel::Log(log) = it { Some(log) } else { None });
        logs.flat_map(|log| &log.rows)
    }
}
