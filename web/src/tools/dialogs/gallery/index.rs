//! What the gallery's search knows of each lesson, scenario, exercise and term of the glossary.

#[cfg(test)]
mod tests;

use catalog::decks;
use catalog::glossary::{self, GlossaryEntry};
use run_format::deck::Content;
use system_api::ThumbnailView;
use view_model::Bug;

use super::lessons::Lesson;
use super::search::{self, Document};
use crate::tools::dialogs::thumbnail::Card;
use crate::workspace::ExerciseSummary;

/// Queries to offer when nothing matches.
pub(super) const SUGGESTIONS: [&str; 6] =
    ["leader election", "partition", "locks", "Byzantine", "stale read", "service discovery"];

/// A kind of result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Lesson,
    Scenario,
    Exercise,
    Playground,
    /// The form that names the nodes.
    Names,
    /// An entry of the glossary.
    Term,
}

/// The results of one kind.
pub(super) struct Group {
    pub(super) kind: Kind,
    /// Their positions in the list of that kind, with the best match first.
    pub(super) indices: Vec<usize>,
}

pub(super) struct Results {
    /// The group with the best match comes first, and the glossary last.
    pub(super) groups: Vec<Group>,
    /// The query that they match, if the reader's own matches nothing.
    pub(super) similar_query: Option<String>,
}

pub(super) struct Index {
    documents: Vec<Document>,
    /// For each document, its kind and its position in the list of that kind.
    items: Vec<(Kind, usize)>,
}

impl Index {
    pub(super) fn new(lessons: &[Lesson], cards: &[Card], exercises: &[ExerciseSummary]) -> Self {
        let mut index = Self { documents: Vec::new(), items: Vec::new() };
        index.add(Kind::Lesson, lessons.iter().map(of_lesson));
        index.add(Kind::Scenario, cards.iter().map(|card| of_scenario(&card.scenario)));
        index.add(Kind::Exercise, exercises.iter().map(of_exercise));
        index.add(Kind::Playground, catalog::LISTINGS.iter().map(of_playground));
        index.add(Kind::Names, std::iter::once(of_names()));
        index.add(Kind::Term, glossary::entries().iter().map(of_term));
        index
    }

    fn add(&mut self, kind: Kind, documents: impl Iterator<Item = Document>) {
        for (position, document) in documents.enumerate() {
            self.documents.push(document);
            self.items.push((kind, position));
        }
    }

    pub(super) fn search(&self, query: &str) -> Results {
        let mut matches = search::rank(&self.documents, query);
        let similar_query =
            matches.is_empty().then(|| search::similar_query(&self.documents, query)).flatten();
        if let Some(similar) = &similar_query {
            matches = search::rank(&self.documents, similar);
        }
        let mut groups: Vec<Group> = Vec::new();
        let items = matches.into_iter().map(|it| self.items[it]);
        // A headword matches a short query better than any title, but most readers want a run.
        let (terms, others): (Vec<_>, Vec<_>) = items.partition(|(kind, _)| *kind == Kind::Term);
        for (kind, position) in others.into_iter().chain(terms) {
            match groups.iter_mut().find(|group| group.kind == kind) {
                Some(group) => group.indices.push(position),
                None => groups.push(Group { kind, indices: vec![position] }),
            }
        }
        Results { groups, similar_query }
    }
}

fn of_lesson(Lesson { deck, .. }: &Lesson) -> Document {
    let mut details = Vec::new();
    for slide in &deck.slides {
        details.push(decks::title(slide));
        if let Content::Card(card) = &slide.content {
            details.extend(card.points.iter().cloned());
        }
    }
    Document::new(&deck.title, &format!("{} lesson", deck.about), &details.join(" "))
}

fn of_scenario(card: &catalog::Card) -> Document {
    let catalog::Card { system, section, title, about, run, .. } = card;
    let picture = if card.view == ThumbnailView::Tree { "tree" } else { "" };
    let form = if card.second_run.is_some() { "comparison" } else { "" };
    let bug = card.bug.map(|bug| bug_words(&run.system, bug)).unwrap_or_default();
    let violates = card.violates.as_deref().unwrap_or_default();
    let summary = [about, *system, picture, form, &bug, violates, "scenario"].join(" ");
    let details = [*section, &run.questions.join(" "), &run.source].join(" ");
    Document::new(title, &summary, &details)
}

/// A reader looks for a bug by its name, or by the rule that it breaks.
fn bug_words(system: &str, bug: &Bug) -> String {
    let rules = catalog::find(system).map(|entry| entry.system.spec().rules);
    let lines = rules.map(|rules| rules.changed_by(bug.name)).unwrap_or_default();
    format!("injected bug {} {} {}", bug.label, bug.behaviour, lines.join(" "))
}

fn of_exercise(exercise: &ExerciseSummary) -> Document {
    let summary = format!("{} exercise", exercise.about);
    let steps = exercise.step_titles.join(" ");
    let details = format!("{steps} write your own node code JavaScript workbench");
    Document::new(&exercise.title, &summary, &details)
}

fn of_playground(system: &catalog::Listing) -> Document {
    Document::new(
        "Playground",
        "sandbox chaos",
        &format!("{} free play random faults", system.title),
    )
}

/// Synod knows no sites, so whoever looks for them wants names.
fn of_names() -> Document {
    let title = "Name the nodes: data centre, data center, datacentre, datacenter, region, zone";
    Document::new(title, "rename site city location availability", "")
}

fn of_term(entry: &GlossaryEntry) -> Document {
    Document::new(entry.term, "glossary", entry.definition)
}
