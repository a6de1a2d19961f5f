//! The slides that have left the built-in decks.
//!
//! Invariant: a link to a slide keeps its run and its moment. So a slide whose run, start or pause
//! points have to change gets a new id, and the old one is kept here. A link to it opens its deck
//! with that slide put back.

use run_format::deck::{self, Deck};

const SLIDES: &str = include_str!("retired_slides.toml");

/// The place of a retired slide.
struct Retired {
    id: &'static str,
    /// The id of the current slide that it precedes, which only one built-in deck has.
    before: &'static str,
}

const RETIRED: &[Retired] = &[
    Retired { id: "building-blocks-for-coordination", before: "queue" },
    Retired { id: "compare-and-swap-txn", before: "leases-and-watches" },
    Retired { id: "watch-resume", before: "election-queue" },
    Retired { id: "a-lock-from-keys-leases-and-watches", before: "mutex-with-fencing" },
    Retired { id: "two-stories", before: "prepared-request" },
    Retired { id: "redlock-two-crashes", before: "clock-jump" },
    Retired { id: "the-failure-window", before: "poll-or-watch" },
    Retired { id: "the-cost-of-a-write", before: "crash-faults-or-byzantine-faults" },
    Retired { id: "replica-count", before: "five-instead-of-three" },
    Retired { id: "writes-in-raft-and-in-pbft", before: "five-instead-of-three" },
    Retired { id: "failover-in-raft-and-in-multi-paxos", before: "five-instead-of-three" },
    Retired { id: "a-session-can-expire-while-its-client-runs", before: "paused-leader" },
    Retired { id: "quorums", before: "leader-crash-in-write" },
    Retired { id: "a-partition-on-etcd-and-on-peers", before: "dead-or-cut-off" },
    Retired { id: "duel", before: "endless-tie" },
    Retired { id: "random-waits", before: "random-timeouts" },
];

/// Puts the slide with this id back into a built-in deck, if it has left that deck.
pub(super) fn restore(id: &str, deck: &mut Deck) {
    let Some((retired, index)) = find(id, deck) else { return };
    let slides = deck::read(SLIDES).expect("the retired slides are a valid file").slides;
    let slide = slides.into_iter().find(|it| it.id == retired.id);
    deck.slides.insert(index, slide.expect("every retired slide is in the file"));
}

/// The id of the slide that has been put back into this deck.
pub(super) fn restored_id(deck: &Deck) -> Option<&str> {
    deck.slides.iter().map(|slide| slide.id.as_str()).find(|id| find(id, deck).is_some())
}

/// The retired slide with this id and its place, if it belongs to this deck.
fn find(id: &str, deck: &Deck) -> Option<(&'static Retired, usize)> {
    let retired = RETIRED.iter().find(|it| it.id.eq_ignore_ascii_case(id))?;
    Some((retired, deck.slides.iter().position(|it| it.id == retired.before)?))
}
