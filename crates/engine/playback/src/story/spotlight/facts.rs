//! Finds the lines of a node's label that an author's text is about: those with which it shares a word.

use scene::{ActorId, Prominence, Scene, Spotlight};

use super::words::{Word, share_stem, words};
use super::{lookup, names};

/// Words that say nothing about which line is meant.
const FILLERS: [&str; 16] = [
    "a", "an", "and", "as", "by", "for", "from", "has", "in", "is", "its", "of", "on", "the", "to",
    "=",
];

/// The role and the facts of each node in the spotlight that the text names.
pub(super) fn named(text: &str, spotlight: &Spotlight, scene: &Scene) -> Vec<(ActorId, String)> {
    let mut told = words(text);
    // “A” is also the name of a value.
    told.retain(|word| word.text == "A" || !word.is_any(&FILLERS));
    told.retain(|word| lookup::node(word.text, scene).is_none());
    // “The leader” only says who is meant, unlike “becomes leader”.
    let mentions = names(text, scene);
    let is_said =
        |word: &&Word<'_>| mentions.iter().all(|name| !name.range.contains(&word.range.start));
    let mut named = Vec::new();
    for actor in &scene.actors {
        if spotlight.of_actor(actor.id) != Prominence::Highlighted {
            continue;
        }
        if shares_word(&actor.role, told.iter().filter(is_said)) {
            named.push((actor.id, actor.role.clone()));
        }
        let facts = actor.facts().into_iter().filter(|fact| shares_word(fact, told.iter()));
        named.extend(facts.map(|fact| (actor.id, fact)));
    }
    named
}

fn shares_word<'a>(line: &str, mut told: impl Iterator<Item = &'a Word<'a>>) -> bool {
    let (own, lower) = (words(line), str::to_lowercase);
    told.any(|word| {
        // Only their case tells the value “A” from the article.
        own.iter().any(|own| match word.text.len() {
            1 => own.text == word.text,
            _ => share_stem(&lower(own.text), &lower(word.text)),
        })
    })
}
