//! What became of a write: whether a server has applied it, or has discarded its entry.

use protocol::NodeId;
use sim::{Event, Sentence, sentence};
use view_model::RequestEvent;

use super::Inspector;

/// The most steps after the start of a write that are searched for its effect.
const STEPS_MAX: u64 = 20_000;

/// Whether a server has applied a write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fate {
    /// The step in which one did, or else the last one that was searched.
    pub step: u64,
    /// Its time, in microseconds.
    pub at_us: u64,
    /// The answer, in a sentence.
    pub text: Sentence,
}

impl Inspector<'_> {
    /// What has become, by the playhead, of the request with this number, which a client began in
    /// this step. None if it is a read, or if the system cannot tell.
    pub fn fate_of_write(&self, client: NodeId, number: u64, start: u64) -> Option<Fate> {
        let previous = start.checked_sub(1)?;
        let mut replay = self.timeline.replay_before(previous).skip_to(previous)?;
        let last = self.world.steps().min(start + STEPS_MAX);
        while replay.world().steps() < last {
            replay.step()?;
            let (world, observed) = (replay.world(), replay.run().observed());
            let (step, at_us) = (world.steps(), world.now().0);
            for event in replay.events() {
                let Event::Output { node, output } = event else { continue };
                let request_event = self.system.request_event(output);
                let is_own = request_event.is_some_and(|(it, _)| it == number);
                if step == start && is_own && self.system.begins_read(output) {
                    return None;
                }
                // A client that has restarted may count from the beginning, so the number says nothing.
                let is_invoked = request_event == Some((number, RequestEvent::Invoked));
                if start < step && *node == client && is_invoked {
                    return None;
                }
                if self.system.spec().log?.applies_request(observed, output, (client, number))? {
                    let text = sentence!(
                        world,
                        "{} applies the request from its log, but {} does not learn the result.",
                        *node,
                        client
                    );
                    return Some(Fate { step, at_us, text });
                }
            }
        }
        let text = if last < self.world.steps() {
            "No server has applied the request by this time. Later steps were not searched.".into()
        } else {
            "No server has applied the request so far.".into()
        };
        Some(Fate { step: last, at_us: replay.world().now().0, text })
    }

    /// The first log entry that a node discarded in this step. `leader` has sent it other entries.
    pub fn discard_sentence(&self, step: u64, leader: Option<NodeId>) -> Option<Sentence> {
        let discard = self.timeline.history().discards.at(step)?;
        let cell = discard.cells.first()?;
        let name = &cell.name;
        // A given entry has no command.
        let content = if cell.text.is_empty() {
            format!("one of term {}", cell.term_name)
        } else {
            format!("“{}”", cell.text)
        };
        let had = sentence!(self.world, "{} has {content} as entry {name}", discard.node);
        let count = discard.cells.len() as u64;
        Some(match leader {
            // Longer runs of entries are not kept whole.
            Some(leader) if (2..scene::LogPanel::COLUMNS_MAX).contains(&count) => {
                sentence!(
                    self.world,
                    "{}. That conflicts with the log of {}, and the leader’s log wins: {count} entries are lost.",
                    had,
                    leader
                )
            }
            Some(leader) => sentence!(
                self.world,
                "{}. That conflicts with the log of {}, and the leader’s log wins.",
                had,
                leader
            ),
            None => had.finished(),
        })
    }
}
