//! The slides that have left the built-in decks.
//!
//! Invariant: a link to a slide keeps its run and its moment. So a slide whose run, start or pause
//! points have to change gets a new id, and the old one is kept here. A link to it opens its deck
//! with that slide put back.

use run_format::deck::{self, Deck, Slide};

/// The place of a retired slide.
struct Retired {
    id: &'static str,
    /// The id of the current slide that it precedes, which only one built-in deck has.
    before: &'static str,
}

const RETIRED: &[Retired] = &[
    Retired { id: "building-blocks-for-coordination", before: "candidates" },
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
    Retired { id: "a-session-can-expire-while-its-client-runs", before: "zab" },
    Retired { id: "quorums", before: "leader-crash-in-write" },
    Retired { id: "a-partition-on-etcd-and-on-peers", before: "dead-or-cut-off" },
    Retired { id: "duel", before: "endless-tie" },
    Retired { id: "random-waits", before: "random-timeouts" },
    Retired { id: "one-server", before: "replicated-state-machines" },
    Retired { id: "split-vote", before: "tied-vote" },
    Retired { id: "election-timeout", before: "short-timeout" },
    Retired { id: "leader-crash", before: "old-leader" },
    Retired { id: "log-repair", before: "old-leader" },
    Retired { id: "consistency-check", before: "log-matching" },
    Retired { id: "election-restriction", before: "commit-survives" },
    Retired { id: "two-phases", before: "one-ballot" },
    Retired { id: "adopted-value", before: "seen-not-chosen" },
    Retired { id: "two-reports", before: "highest-report" },
    Retired { id: "safety-and-liveness", before: "acceptor-forgets" },
    Retired { id: "forgetful-acceptor", before: "acceptor-forgets" },
    Retired { id: "first-write", before: "candidates" },
    Retired { id: "queue", before: "election" },
    Retired { id: "paused-leader", before: "zab" },
    Retired { id: "stale-read", before: "leader-crash-in-write" },
    Retired { id: "majority", before: "same-split" },
    Retired { id: "normal-case", before: "three-phases" },
];

/// Puts the slide with this id back into a built-in deck, if it has left that deck.
pub(super) fn restore(id: &str, deck: &mut Deck) {
    let Some((retired, index)) = find(id, deck) else { return };
    let slide = slides().into_iter().find(|slide| slide.id == retired.id);
    deck.slides.insert(index, slide.expect("every retired slide is in the file"));
}

/// Puts back every slide that has left a built-in deck.
pub(super) fn restore_all(deck: &mut Deck) {
    // A slide that is put back may have the id of a slide in another deck, so look at none of them.
    let current = deck.clone();
    for slide in slides().into_iter().filter(|slide| find(&slide.id, &current).is_some()) {
        let (_, index) = find(&slide.id, deck).expect("the deck has only gained slides");
        deck.slides.insert(index, slide);
    }
}

fn slides() -> Vec<Slide> {
    let text = system_api::in_part!(
        controls,
        fn retired_slides() -> &'static str {
            include_str!("retired_slides.toml")
        }
    );
    let text = text.expect("it loads with the decks that have retired slides");
    deck::read(text).expect("the retired slides are a valid file").slides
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
