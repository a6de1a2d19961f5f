//! The deck in the editor, and the file that it becomes.
//!
//! A dropped stop is not in the file. It stays in the working copy, so that the author can keep it
//! after all.

use std::collections::{BTreeMap, BTreeSet};

use catalog::decks::stops::{drop_stops, with_dependants};
use publish::card;
use run_format::check::clean_text;
use run_format::deck::{self, Card, Content, Deck, Slide};
use run_format::solution::answer_points;
use run_format::{Action, Authorship};

use super::solution::drop_unfinished;

/// A deck with the changes of its stops.
#[derive(Clone, Default)]
pub(super) struct WorkingCopy {
    /// Its scripts have every stop, with its first wording.
    pub(super) deck: Deck,
    /// The changes for each slide.
    pub(super) stops: Vec<StopEdits>,
}

/// What the author has done to the stops of a slide, by the indices of their actions.
#[derive(Clone, Default)]
pub(super) struct StopEdits {
    /// The captions and questions as they were typed.
    texts: BTreeMap<usize, String>,
    dropped: BTreeSet<usize>,
}

impl From<Deck> for WorkingCopy {
    fn from(deck: Deck) -> Self {
        Self { stops: vec![StopEdits::default(); deck.slides.len()], deck }
    }
}

impl WorkingCopy {
    pub(super) fn push(&mut self, slide: Slide) {
        // The id of a card follows its title, which is yet to be typed.
        let has_run = !matches!(slide.content, Content::Card(_));
        self.deck.slides.push(slide);
        if has_run {
            let index = self.deck.slides.len() - 1;
            self.deck.slides[index].id = self.deck.ids().swap_remove(index);
        }
        self.stops.push(StopEdits::default());
    }

    /// Adds a slide before the one with this index. The others keep their ids.
    pub(super) fn insert(&mut self, index: usize, slide: Slide) {
        self.push(slide);
        self.deck.slides[index..].rotate_right(1);
        self.stops[index..].rotate_right(1);
    }

    pub(super) fn move_slide(&mut self, from: usize, to: usize) {
        let (slide, stops) = (self.deck.slides.remove(from), self.stops.remove(from));
        self.deck.slides.insert(to, slide);
        self.stops.insert(to, stops);
        if from.min(to) == 0 {
            self.omit_cover();
        }
    }

    pub(super) fn remove(&mut self, index: usize) {
        self.deck.slides.remove(index);
        self.stops.remove(index);
        if index == 0 {
            self.omit_cover();
        }
    }

    /// A card whose picture was "None" does not gain one by becoming the first.
    fn omit_cover(&mut self) {
        if let Some(Slide { content: Content::Card(card), .. }) = self.deck.slides.first_mut() {
            card.omits_cover = true;
        }
    }

    pub(super) fn replace(&mut self, index: usize, slide: Slide) {
        self.deck.slides[index] = slide;
        self.stops[index] = StopEdits::default();
    }

    /// The file. It leaves out what is invalid only because its author is still typing.
    pub(super) fn file(&self) -> String {
        let mut deck = self.deck.clone();
        for (slide, edits) in deck.slides.iter_mut().zip(&self.stops) {
            if let Content::Run(runs) = &mut slide.content {
                edits.reword(&mut runs.0.script);
                if !edits.dropped.is_empty() {
                    drop_stops(&mut runs.0, &edits.dropped);
                }
            }
        }
        deck::write(&deck)
    }

    /// Lets the picture of each card stay at its stop, whose number an edit may have changed.
    pub(super) fn keep_pictures_of(&mut self, earlier: &Self) {
        let picture = |slide: &Slide| {
            if let Content::Card(card) = &slide.content { card.picture.clone() } else { None }
        };
        if self.deck.slides.iter().all(|slide| picture(slide).is_none()) {
            return;
        }
        let (Ok(before), Ok(after)) = (deck::read(&earlier.file()), deck::read(&self.file()))
        else {
            return;
        };
        for (index, slide) in self.deck.slides.iter_mut().enumerate() {
            let chosen = picture(slide);
            // A picture that the edit itself has chosen is not among the earlier ones.
            let old_index = before.slides.iter().position(|old| picture(old) == chosen);
            if let Content::Card(Card { picture: Some(picture), .. }) = &mut slide.content
                && let Some(old) = old_index.and_then(|index| before.picture_source(index))
                && let Some(new) = after.picture_source(index)
                && let Some(stop) = same_stop(&before.slides[old], picture.stop, &after.slides[new])
            {
                picture.stop = stop;
            }
        }
    }

    /// How many stops of a slide the author has neither confirmed, reworded nor dropped since its run
    /// has changed.
    pub(super) fn unchecked(&self, index: usize) -> usize {
        let Content::Run(runs) = &self.deck.slides[index].content else { return 0 };
        let edits = &self.stops[index];
        let is_open = |(position, action): &(usize, &Action)| {
            action.authorship == Authorship::Unchecked
                && action.is_stop()
                && edits.text(*position).is_none()
                && !edits.is_dropped(*position)
        };
        runs.0.script.iter().enumerate().filter(is_open).count()
    }

    /// A slide that can be played, and still has its dropped stops.
    pub(super) fn with_all_stops(&self, index: usize) -> Option<Slide> {
        let mut slide = self.deck.slides.get(index)?.clone();
        if let Content::Run(runs) = &mut slide.content {
            self.stops[index].reword(&mut runs.0.script);
        }
        let file = deck::write(&Deck { slides: vec![slide], ..Deck::default() });
        deck::read(&file).ok()?.slides.pop()
    }
}

/// The number that a stop has after its slide has changed, if that still has a stop with its text.
fn same_stop(before: &Slide, number: usize, after: &Slide) -> Option<usize> {
    if before.content == after.content && before.start_us == after.start_us {
        return None;
    }
    let (_, text) = card::stops(before).into_iter().find(|(other, _)| *other == number)?;
    let candidates = card::stops(after).into_iter().filter(|(_, other)| *other == text);
    candidates.map(|(other, _)| other).min_by_key(|other| other.abs_diff(number))
}

impl StopEdits {
    /// The text that was typed for a stop, if any.
    pub(super) fn text(&self, index: usize) -> Option<&str> {
        self.texts.get(&index).map(String::as_str)
    }

    /// Whether the author has dropped this very stop.
    pub(super) fn is_dropped(&self, index: usize) -> bool {
        self.dropped.contains(&index)
    }

    /// The dropped stops, and those that go with them.
    pub(super) fn left_out(&self, script: &[Action]) -> BTreeSet<usize> {
        with_dependants(script, &self.dropped)
    }

    /// Emptying a text drops its stop, and typing keeps it.
    pub(super) fn set_text(&mut self, index: usize, action: &Action, text: String) {
        let needs_text = !(action.caption.is_empty() && action.question.is_empty());
        if needs_text && clean_text(&text).is_empty() {
            self.dropped.insert(index);
        } else {
            self.dropped.remove(&index);
        }
        self.texts.insert(index, text);
    }

    /// Drops a stop, or keeps a dropped one. An emptied text gets its first wording back.
    pub(super) fn toggle(&mut self, index: usize) {
        if !self.dropped.remove(&index) {
            self.dropped.insert(index);
        } else if self.text(index).is_some_and(|text| clean_text(text).is_empty()) {
            self.texts.remove(&index);
        }
    }

    /// Shows the answer to a question at this stop.
    pub(super) fn place_answer(&mut self, script: &mut [Action], question: usize, stop: usize) {
        for index in answer_points(script, question).collect::<Vec<_>>() {
            let action = &mut script[index];
            let has_only_answer = action.caption.is_empty() && !action.scripted_stop;
            if index == stop {
                action.solution.reveals = true;
                self.dropped.remove(&index);
            } else if has_only_answer {
                self.dropped.insert(index);
            } else {
                action.solution.reveals = false;
            }
        }
    }

    fn reword(&self, script: &mut [Action]) {
        let texts = self.texts.iter().map(|(index, text)| (*index, clean_text(text)));
        for (index, text) in texts.filter(|(_, text)| !text.is_empty()) {
            let action = &mut script[index];
            action.authorship = Authorship::Own;
            if action.question.is_empty() {
                action.caption = text;
            } else if action.is_task() && !text.starts_with(Action::TASK_PREFIX) {
                action.question = format!("{}{text}", Action::TASK_PREFIX);
            } else {
                action.question = text;
            }
        }
        script.iter_mut().for_each(drop_unfinished);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn picture_stays_at_its_stop() {
        let talk = |stops: &[u32], shown: usize| {
            let stop = |ms| format!("{{ at = '{ms}ms', say = 'At {ms}.', pause = true }},");
            let stops: String = stops.iter().map(stop).collect();
            let file = format!(
                "deck = 1\n[[slide]]\ntitle = 'Why'\npicture = {{ slide = 'run', stop = {shown} }}\n\
                 [[slide]]\nid = 'run'\nrun = {{ system = 'raft', action = [{stops}] }}"
            );
            WorkingCopy::from(deck::read(&file).unwrap())
        };
        for (stops, chosen, expected) in
            [(&[5, 10, 20][..], 2, 3), (&[20], 2, 1), (&[5, 10, 20], 1, 1)]
        {
            let mut edited = talk(stops, chosen);
            edited.keep_pictures_of(&talk(&[10, 20], 2));
            assert_eq!(edited.file(), talk(stops, expected).file());
        }
    }
}
