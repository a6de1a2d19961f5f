//! The lessons and the challenges in their suggested order, with the reader's progress.

use catalog::decks::{self, CHALLENGES, COURSE};
use run_format::deck::{Content, Deck};

use crate::features::deck::progress::{self, Progress};
use crate::ports::storage::Store;
use crate::ui::intent::{DeckIntent, Intent};

pub(super) struct Course {
    pub(super) lessons: Vec<Lesson>,
    pub(super) levels: Vec<Level>,
    /// The deck that was shown last, and the id of its slide.
    latest: Option<(String, String)>,
}

/// A deck of the course.
pub(super) struct Lesson {
    pub(super) name: &'static str,
    pub(super) group: &'static str,
    pub(super) deck: Deck,
    pub(super) progress: Progress,
}

/// A challenge.
pub(super) struct Level {
    pub(super) index: usize,
    pub(super) id: String,
    pub(super) title: String,
    /// The name of its system, which is also that of the lesson that it belongs to.
    pub(super) system: String,
    pub(super) is_won: bool,
    /// The fewest moves with which the reader has won it, and the fewest that are known to win.
    pub(super) score: Option<usize>,
    pub(super) best: usize,
}

/// One thing to do.
#[derive(Clone, Copy)]
enum Step<'a> {
    Lesson(&'a Lesson),
    Level(&'a Level),
}

impl Course {
    pub(super) fn read(store: &impl Store) -> Self {
        let lesson = |built_in: &decks::BuiltIn| {
            let deck = built_in.outline();
            let progress = Progress::read(store, built_in.name, &deck.ids());
            Lesson { name: built_in.name, group: built_in.group, deck, progress }
        };
        let wins = progress::wins(store);
        let mut levels = Vec::new();
        for (index, slide) in CHALLENGES.deck().slides.iter().enumerate() {
            let Content::Run(runs) = &slide.content else { continue };
            levels.push(Level {
                index,
                id: slide.id.clone(),
                title: decks::title(slide),
                system: runs.0.system.clone(),
                is_won: wins.contains(&slide.id),
                score: progress::score(store, &slide.id),
                best: decks::tasks::solution(&runs.0).len(),
            });
        }
        Self {
            lessons: COURSE.iter().map(lesson).collect(),
            levels,
            latest: progress::latest(store),
        }
    }

    pub(super) fn levels_of(&self, lesson: &Lesson) -> Vec<&Level> {
        self.levels.iter().filter(|level| level.system == lesson.name).collect()
    }

    /// What **Continue** says and does: the first thing that is not done, from where the reader was last.
    pub(super) fn next(&self) -> Option<(String, Intent)> {
        let mut steps = Vec::new();
        for lesson in &self.lessons {
            steps.push(Step::Lesson(lesson));
            steps.extend(self.levels_of(lesson).into_iter().map(Step::Level));
        }
        let is_latest = |step: &Step<'_>| match (step, &self.latest) {
            (Step::Lesson(lesson), Some((deck, _))) => lesson.name == deck,
            (Step::Level(level), Some((deck, slide))) => {
                CHALLENGES.name == deck && level.id == *slide
            }
            // The browser may have progress from before it kept the latest deck.
            (Step::Lesson(lesson), None) => matches!(lesson.progress, Progress::Started { .. }),
            (Step::Level(_), None) => false,
        };
        let latest = steps.iter().position(is_latest);
        steps.rotate_left(latest.unwrap_or(0));
        let verb = if latest.is_some() { "Continue" } else { "Start" };
        steps.into_iter().find_map(|step| match step {
            Step::Lesson(lesson) if lesson.progress != Progress::Finished => {
                Some((format!("{verb}: {}", lesson.topic()), lesson.open()))
            }
            Step::Level(level) if !level.is_won => {
                Some((format!("{verb}: challenge {}", level.index + 1), level.open()))
            }
            Step::Lesson(_) | Step::Level(_) => None,
        })
    }
}

impl Lesson {
    /// Opens its slides, at the one where the reader has left it.
    pub(super) const fn open(&self) -> Intent {
        Intent::Deck(match self.progress {
            Progress::Started { slide, .. } => DeckIntent::Resume(self.name, slide),
            Progress::NotStarted | Progress::Finished => DeckIntent::Open(self.name),
        })
    }

    /// Its title without its length: `Paxos`.
    pub(super) fn topic(&self) -> &str {
        self.split_title().map_or(&self.deck.title, |(topic, _)| topic)
    }

    /// Its length, if its title has one: `20`.
    pub(super) fn minutes(&self) -> Option<&str> {
        self.split_title().map(|(_, minutes)| minutes)
    }

    fn split_title(&self) -> Option<(&str, &str)> {
        self.deck.title.strip_suffix(" minutes")?.rsplit_once(" in ")
    }
}

impl Level {
    pub(super) const fn open(&self) -> Intent {
        Intent::Deck(DeckIntent::Resume(CHALLENGES.name, self.index))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::deck::OpenDeck;
    use crate::test_support::MemoryStore;

    fn show(store: &MemoryStore, name: &str, slides: std::ops::Range<usize>) {
        let mut deck = OpenDeck::new(decks::built_in(name).unwrap().deck(), None);
        for index in slides.start..slides.end.min(deck.deck.slides.len()) {
            deck.index = index;
            progress::record(store, &deck);
        }
    }

    #[test]
    fn every_challenge_belongs_to_a_lesson() {
        let course = Course::read(&MemoryStore::default());
        let listed: usize = course.lessons.iter().map(|own| course.levels_of(own).len()).sum();
        assert_eq!(listed, CHALLENGES.deck().slides.len());
    }

    #[test]
    fn continue_follows_the_reader() {
        let store = MemoryStore::default();
        let next = || Course::read(&store).next().unwrap();
        assert_eq!(next().0, "Start: Consensus");

        show(&store, "raft", 0..3);
        show(&store, "paxos", 0..5);
        assert_eq!(next().1, Intent::Deck(DeckIntent::Resume("paxos", 4)));

        show(&store, "paxos", 0..usize::MAX);
        let course = Course::read(&store);
        let levels: Vec<_> = course.levels.iter().filter(|own| own.system == "paxos").collect();
        assert_eq!(next().1, levels[0].open());

        show(&store, CHALLENGES.name, levels[1].index..levels[1].index + 1);
        assert_eq!(next().1, levels[1].open());
        progress::record_win(&store, &levels[1].id, 4);
        assert_eq!(next().1, levels[2].open());
    }
}
