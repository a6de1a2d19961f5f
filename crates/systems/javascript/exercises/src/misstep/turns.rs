//! A run as a list of turns: what each server received, reported and sent.

use std::collections::BTreeMap;

use javascript_model::{Json, Message, Node, Note, Report, ServerNote, Values, Vote, VoteWatch};
use protocol::{NodeId, NodeSet};
use sim::{Choice, Event, World};
use system_api::Cluster;
use verify::Advance;

use super::Clue;
use crate::player::{ELECTION_TIMER, Player};

/// One step of one server.
pub(super) struct Turn {
    pub(super) step: u64,
    pub(super) at_us: u64,
    pub(super) server: NodeId,
    pub(super) input: Input,
    /// Its report before the step; empty at a start.
    pub(super) before: Report,
    pub(super) after: Report,
    /// Its disk after the step, with the writes that are not durable yet.
    pub(super) disk: Values,
    pub(super) sent: Vec<Message>,
    /// The receivers of those messages.
    pub(super) receivers: NodeSet,
    /// Whether it has written to its disk, or set or cleared a timer.
    pub(super) uses_disk_or_timer: bool,
    /// Whether it has set the timer `election`.
    pub(super) sets_timer: bool,
    pub(super) vote: Option<Vote>,
    /// Whether one of those messages has arrived.
    pub(super) is_heard: bool,
}

/// What began a turn.
pub(super) enum Input {
    Start,
    Timer(&'static str),
    Message {
        from: NodeId,
        message: Message,
        /// The index of the first turn that sent such a message. `None` for a client's.
        sent_in: Option<usize>,
    },
}

impl Input {
    /// The function of the program that gets it.
    pub(super) const fn entry(&self) -> &'static str {
        match self {
            Self::Start => "onStart",
            Self::Timer(_) => "onTimer",
            Self::Message { sent_in: None, .. } => "onRequest",
            Self::Message { .. } => "onMessage",
        }
    }

    /// The type of the message, or the name of the timer.
    pub(super) fn subject(&self) -> &'static str {
        match self {
            Self::Start => "the start",
            Self::Timer(name) => name,
            Self::Message { message, .. } => message.kind(),
        }
    }
}

/// The turns of a run, in order.
#[derive(Default)]
pub(super) struct Turns {
    pub(super) all: Vec<Turn>,
    pub(super) servers: Vec<NodeId>,
    /// The time of the last step of any node.
    pub(super) end_us: u64,
    /// The reply that a client has received in the last step, and the index of its turn.
    pub(super) final_reply: Option<(usize, Message)>,
    names: BTreeMap<NodeId, String>,
    votes: VoteWatch,
    /// For each sender, receiver and message, the index of the first turn that sent it.
    senders: BTreeMap<(NodeId, NodeId, Json), usize>,
}

impl Turns {
    /// Plays up to this many steps, or to a failure.
    pub(super) fn record(player: &mut Player, steps: u64) -> Self {
        let world = player.world();
        let mut turns = Self {
            servers: world.config().roster.servers().collect(),
            names: world.hosts().map(|(node, _)| (node, world.name(node))).collect(),
            ..Self::default()
        };
        while player.world().steps() < steps
            && let Some(advance) = player.advance(World::<Cluster>::TIME_MAX.0 - 1)
        {
            if let Advance::Step(step) = advance {
                turns.observe(player, &step.choice);
            }
        }
        turns.end_us = player.world().now().0;
        turns
    }

    pub(super) fn name(&self, node: NodeId) -> &str {
        self.names.get(&node).map_or("", String::as_str)
    }

    /// The last report of a server up to the turn with this index, even if it has crashed since.
    pub(super) fn report(&self, server: NodeId, index: usize) -> Option<&Report> {
        self.all[..=index].iter().rfind(|turn| turn.server == server).map(|turn| &turn.after)
    }

    /// The message from a server that a turn handled, and the turn that sent it.
    pub(super) fn received<'a>(&'a self, turn: &'a Turn) -> Option<(&'a Message, &'a Turn)> {
        let Input::Message { message, sent_in, .. } = &turn.input else { return None };
        Some((message, &self.all[(*sent_in)?]))
    }

    /// The turns of the same server before the one with this index, the latest first.
    pub(super) fn earlier(&self, index: usize) -> impl Iterator<Item = (usize, &Turn)> {
        let server = self.all[index].server;
        self.all[..index].iter().enumerate().rev().filter(move |(_, turn)| turn.server == server)
    }

    /// The turn that sent the message of the turn with this index, with that message as its clue.
    pub(super) fn origin(&self, index: usize) -> Option<(usize, Clue)> {
        let Input::Message { message, sent_in, .. } = &self.all[index].input else { return None };
        // The code may have sent an equal message from another line.
        let sent = self.all[(*sent_in)?].sent.iter().find(|sent| *sent == message)?;
        Some(((*sent_in)?, Clue::Sent(sent.clone())))
    }

    pub(super) const fn majority(&self) -> usize {
        self.servers.len() / 2 + 1
    }

    fn observe(&mut self, player: &Player, choice: &Choice<system_api::Node>) {
        self.final_reply = None;
        if let Choice::Expire(node, timer) = choice {
            self.push(player, *node, Input::Timer(timer.name()));
        }
        for event in &player.events {
            if let Event::Started(node) = event {
                self.push(player, *node, Input::Start);
            }
        }
        for (node, note) in system_api::notes::<Note>(&player.events) {
            if let Note::Received { from, message } = note {
                let sent_in = self.senders.get(&(*from, node, message.json().clone())).copied();
                if let Some(index) = sent_in {
                    self.all[index].is_heard = true;
                    let is_client = !self.servers.contains(&node);
                    self.final_reply = is_client.then(|| (index, message.clone()));
                }
                let message = message.clone();
                self.push(player, node, Input::Message { from: *from, message, sent_in });
            }
        }
    }

    /// Adds the turn of a node in the step that was just made, if that is a running server.
    fn push(&mut self, player: &Player, server: NodeId, input: Input) {
        let world = player.world();
        let Some(state) = world.process(server).and_then(|it| it.get::<Node>().server()) else {
            return;
        };
        let mut sent = Vec::new();
        let mut receivers = NodeSet::default();
        for (node, note) in system_api::notes::<Note>(&player.events) {
            if let Note::Server(ServerNote::Sent { message, to }) = note
                && node == server
            {
                for receiver in to.iter() {
                    let key = (server, receiver, message.json().clone());
                    self.senders.entry(key).or_insert(self.all.len());
                }
                sent.push(message.clone());
                receivers = receivers.union(*to);
            }
        }
        let uses_disk_or_timer = player.events.iter().any(|event| {
            matches!(
                event,
                Event::Wrote { .. } | Event::TimerSet { .. } | Event::TimerCancelled { .. }
            )
        });
        let previous = self.all.iter().rfind(|turn| turn.server == server);
        let previous = previous.filter(|_| !matches!(input, Input::Start));
        self.all.push(Turn {
            step: world.steps(),
            at_us: world.now().0,
            server,
            before: previous.map_or_default(|turn| turn.after.clone()),
            after: state.report().clone(),
            disk: state.disk().clone(),
            input,
            sent,
            receivers,
            uses_disk_or_timer,
            sets_timer: player.events.iter().any(|event| matches!(event, Event::TimerSet { timer, .. } if timer.name() == ELECTION_TIMER)),
            vote: self.votes.observe(world, &player.events),
            is_heard: false,
        });
    }
}

impl Turn {
    /// The message that it has handled, from a server or a client.
    pub(super) const fn message(&self) -> Option<&Message> {
        if let Input::Message { message, .. } = &self.input { Some(message) } else { None }
    }

    pub(super) const fn is_start(&self) -> bool {
        matches!(self.input, Input::Start)
    }

    /// Whether it has handled the request of a client.
    pub(super) const fn is_request(&self) -> bool {
        matches!(self.input, Input::Message { sent_in: None, .. })
    }

    /// Whether nothing shows that it has happened. It may have changed an unreported variable.
    pub(super) fn has_no_effect(&self) -> bool {
        self.sent.is_empty() && !self.uses_disk_or_timer && self.before == self.after
    }

    pub(super) fn changes(&self, key: &str) -> bool {
        self.before.get(key) != self.after.get(key)
    }

    /// How it changed a key of the report, if it did: `set votedFor to s1`.
    pub(super) fn change_of(&self, key: &str) -> Option<String> {
        self.changes(key).then(|| match self.after.json(key) {
            Some(value) => format!("set {key} to {value}"),
            None => format!("changed its {key}"),
        })
    }
}

/// Whether a message plainly says no, by a field or by its type.
pub(super) fn is_refusal(message: &Message) -> bool {
    const WORDS: [&str; 8] =
        ["nack", "reject", "refus", "deny", "denied", "fail", "err", "preempt"];
    let kind = message.kind().to_lowercase();
    message.is_negative() || WORDS.iter().any(|word| kind.contains(word))
}

/// The first field of a message that has one of these names, in any case and with any underscores.
pub(super) fn field(message: &Message, names: &[&str]) -> Option<Json> {
    let is_named = |name: &str| {
        let name = name.replace('_', "");
        names.iter().any(|it| it.eq_ignore_ascii_case(&name))
    };
    message.fields().into_iter().find(|(name, _)| is_named(name)).map(|(_, value)| value)
}
