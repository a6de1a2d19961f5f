//! Searches the real lessons, scenarios, exercises and glossary.

use super::*;
use crate::test_support::MemoryStore;

struct Gallery {
    lessons: Vec<Lesson>,
    cards: Vec<Card>,
    exercises: Vec<ExerciseSummary>,
    index: Index,
}

impl Gallery {
    fn new() -> Self {
        let lessons = Lesson::all(&MemoryStore::default());
        let cards = Card::all();
        let exercises = crate::tools::workbench::in_memory().exercises();
        let index = Index::new(&lessons, &cards, &exercises);
        Self { lessons, cards, exercises, index }
    }

    /// The titles of the results of a kind, which have to match the query as it was typed.
    fn titles(&self, query: &str, kind: Kind) -> Vec<&str> {
        let results = self.index.search(query);
        assert_eq!(results.similar_query, None, "{query}");
        let title = |index: usize| match kind {
            Kind::Playground => catalog::LISTINGS[index].title,
            Kind::Lesson => self.lessons[index].deck.title.as_str(),
            Kind::Scenario => &self.cards[index].scenario.title,
            Kind::Exercise => &self.exercises[index].title,
            Kind::Names => "Names",
            Kind::Term => glossary::entries()[index].term,
        };
        let groups = results.groups.into_iter().filter(|it| it.kind == kind);
        groups.flat_map(|it| it.indices).map(title).collect()
    }
}

#[test]
fn best_result_is_the_expected_one() {
    let gallery = Gallery::new();
    for (query, kind, expected) in [
        ("election tree", Kind::Scenario, "Leader election with ephemeral znodes"),
        ("netsplit zk", Kind::Scenario, "A ZooKeeper client in a minority partition"),
        ("a lesson about locks", Kind::Lesson, "Redis locks"),
        ("distributed locking", Kind::Lesson, "Redis locks"),
        ("Byzantine generals", Kind::Lesson, "PBFT"),
        ("Consul", Kind::Lesson, "Service discovery"),
        ("How does Raft work?", Kind::Lesson, "Raft"),
        ("2pc", Kind::Lesson, "Atomic commit"),
        ("2PC", Kind::Exercise, "Two-phase commit"),
        ("Lamport timestamps", Kind::Lesson, "Time and order"),
        ("happens-before", Kind::Lesson, "Time and order"),
        ("Cassandra", Kind::Lesson, "Replication"),
        ("conflict resolution", Kind::Lesson, "Gossip"),
        ("raft homework", Kind::Exercise, "Write Raft"),
        ("maelstrom", Kind::Exercise, "Free mode"),
        ("what is a quorum", Kind::Term, "Quorum"),
        ("linearisability", Kind::Term, "Linearizability"),
    ] {
        let titles = gallery.titles(query, kind);
        assert!(titles.first().is_some_and(|it| it.starts_with(expected)), "{query}: {titles:?}");
    }
    assert_eq!(gallery.index.search("election tree").groups[0].kind, Kind::Scenario);
}

#[test]
fn sites_lead_to_the_names() {
    let gallery = Gallery::new();
    for query in ["data centre", "data centers", "datacenter", "region", "zone", "rename"] {
        let results = gallery.index.search(query);
        assert_eq!((results.groups[0].kind, results.similar_query), (Kind::Names, None), "{query}");
    }
}

#[test]
fn scenarios_are_found_by_title_and_by_bug() {
    let gallery = Gallery::new();
    assert!(gallery.cards.iter().any(|it| it.scenario.bug.is_some()));
    for Card { scenario, .. } in &gallery.cards {
        let title = scenario.title.as_str();
        assert_eq!(gallery.titles(title, Kind::Scenario)[0], title);
        if let Some(bug) = scenario.bug {
            assert!(gallery.titles(bug.label, Kind::Scenario).contains(&title), "{}", bug.label);
        }
    }
}

#[test]
fn bugs_are_found_by_their_rule() {
    let gallery = Gallery::new();
    for (query, expected) in [
        ("votedFor", "second-vote"),
        ("votedFor", "vote-not-durable"),
        ("up to date", "longer-log-only"),
        ("up-to-date", "longer-log-only"),
        ("highest seen", "fence-unchecked"),
    ] {
        let groups = gallery.index.search(query).groups;
        let scenarios = groups.iter().filter(|group| group.kind == Kind::Scenario);
        let cards = scenarios.flat_map(|group| &group.indices).map(|index| &gallery.cards[*index]);
        let bugs: Vec<_> = cards.filter_map(|card| card.scenario.bug).map(|bug| bug.name).collect();
        assert!(bugs.contains(&expected), "{query}: {bugs:?}");
    }
}

#[test]
fn textbook_terms_and_suggestions_find_scenarios() {
    let gallery = Gallery::new();
    let terms = "Byzantine,equivocation,split brain,partition,livelock,backoff,quorum,fencing";
    for term in terms.split(',').chain(SUGGESTIONS) {
        assert!(!gallery.titles(term, Kind::Scenario).is_empty(), "{term}");
    }
}

#[test]
fn every_synonym_finds_something() {
    let gallery = Gallery::new();
    let rules = include_str!("../search/synonyms.txt").lines();
    let phrases = rules.flat_map(|rule| rule.split([',', '=']));
    let missing: Vec<&str> =
        phrases.filter(|it| search::rank(&gallery.index.documents, it).is_empty()).collect();
    assert_eq!(missing, [""; 0]);
}

#[test]
fn query_without_match_gives_way_to_similar_one() {
    let gallery = Gallery::new();
    for (query, expected) in [("zookeper", "zookeeper"), ("fencing giraffe", "fencing")] {
        let results = gallery.index.search(query);
        assert_eq!(results.similar_query.as_deref(), Some(expected));
        assert!(!results.groups.is_empty());
    }
}
