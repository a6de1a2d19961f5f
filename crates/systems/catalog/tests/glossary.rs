//! The glossary is well formed, and has the terms that the page looks up.

use synod_catalog::SYSTEMS;
use synod_catalog::glossary::{entries, explain, paper};

const ENTRIES: &str = include_str!("../src/glossary.txt");

#[test]
fn entries_are_sorted_and_complete() {
    let mut previous = String::new();
    for line in ENTRIES.lines() {
        let [headword, definition, source]: [&str; 3] =
            line.split('\t').collect::<Vec<_>>().try_into().unwrap();
        assert!(previous < headword.to_lowercase(), "{headword} is listed after {previous}");
        assert!(definition.ends_with('.') && !source.is_empty(), "{headword}");
        assert!(definition.len() < 160, "{headword}: one sentence");
        previous = headword.to_lowercase();
    }
}

#[test]
fn labels_and_citations_find_entries() {
    let term = |text| explain(text).map(|entry| entry.term);
    for (text, headword) in [
        ("Follower", Some("Follower")),
        ("commit 3 · learner", Some("Commit index")),
        ("zxid 1:4", Some("zxid")),
        ("Client c1", Some("Client")),
        ("View change", Some("View change")),
        ("view 2", Some("View")),
        ("Byzantine primary", Some("Byzantine fault")),
        ("promised 2.2", Some("Promise")),
        ("equivocates", Some("Equivocation")),
        ("learned x", Some("Learner")),
        ("preparing 1.1", Some("Prepare")),
        ("proposing x", Some("Accept")),
        ("token 33", Some("Fencing token")),
        ("Coordinator", Some("Coordinator")),
        ("uncertain", Some("Uncertain")),
        ("aborted", Some("Abort")),
        ("suspects s2", Some("Suspicion")),
        ("no leader", None),
        ("idle", None),
        ("", None),
    ] {
        assert_eq!(term(text), headword, "{text}");
    }
    let paper = |source| paper(source).map(|entry| entry.term);
    assert_eq!(paper("Raft §5.4.2, Figure 8"), Some("Paper: Raft"));
    assert_eq!(paper("Raft thesis §6.3"), Some("Paper: Raft thesis"));
    assert_eq!(paper("Castro and Liskov §4.2"), Some("Paper: Castro and Liskov"));
    assert_eq!(paper("Zab §III"), Some("Paper: Zab"));
    let complex = "Paper: Paxos Made Moderately Complex";
    assert_eq!(paper("Paxos Made Moderately Complex §4.2"), Some(complex));
    assert_eq!(paper("Learner.registerWithLeader"), None);
}

#[test]
fn covers_violated_invariants() {
    let terms: Vec<String> = entries().iter().map(|entry| entry.term.to_lowercase()).collect();
    for entry in SYSTEMS {
        for invariant in entry.bugs.iter().flat_map(|bug| bug.violates) {
            let hint = "add it to src/glossary.txt";
            assert!(terms.contains(&invariant.to_lowercase()), "{invariant} is missing: {hint}");
        }
    }
    // Other terms that the page looks up on a click.
    for headword in ["unknown", "stale", "swap", "matchindex", "nextindex", "progress"] {
        assert!(terms.iter().any(|term| term.starts_with(headword)), "{headword}");
    }
}

#[test]
fn textbook_terms_are_headwords() {
    let terms = "Backoff,Ballot,Byzantine fault,Equivocation,Fencing token,Invariant,\
        Linearizability,Livelock,Partition,Quorum,Split brain,ABD,CAP theorem,CRDT,Gossip,\
        Lamport clock,SWIM,Two-phase commit,Vector clock,FLP,Partial synchrony";
    for term in terms.split(',') {
        assert!(entries().iter().any(|entry| entry.term == term), "{term}");
    }
}
