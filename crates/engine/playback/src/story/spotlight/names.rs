//! Finds the names in an author's text: of nodes and roles, messages, entries, ballots and keys.
//!
//! A word is a name only if the scene has something of that name, so a text needs no markup.

use scene::{ActorId, Scene, Subject};

use super::phrases::words_in_scene;
use super::words::{Word, singular};
use super::{Mention, lookup, messages};

/// The nouns that precede the number of a log entry.
const ENTRY_NOUNS: [&str; 5] = ["entry", "entries", "slot", "slots", "index"];
/// After one of these a noun means a particular thing: “the leader”, unlike “becomes leader”.
const DEFINITE: [&str; 7] = ["the", "its", "their", "this", "that", "each", "every"];
/// After one of these a noun means nothing in particular.
const INDEFINITE: [&str; 7] = ["a", "an", "no", "as", "any", "one", "for"];
const NUMBERS: [&str; 8] = ["two", "three", "four", "five", "six", "seven", "eight", "nine"];

/// The phrases of a text that name parts of the scene, in order and without overlap.
pub fn names(text: &str, scene: &Scene) -> Vec<Mention> {
    let words = words_in_scene(text, scene);
    let nodes = words.iter().filter_map(|word| lookup::node(word.text, scene)).collect();
    let reader = Reader { text, words, nodes, scene };
    let (mut mentions, mut index) = (Vec::<Mention>::new(), 0);
    while index < reader.words.len() {
        let Some((count, subjects)) = reader.name_at(index) else {
            index += 1;
            continue;
        };
        let (start, mut end) =
            (reader.words[index].range.start, reader.words[index + count - 1].range.end);
        if text[start..end].contains('(') && text[end..].starts_with(')') {
            end += 1;
        }
        let term = lookup::cell_with(&text[start..end], scene).map(|cell| cell.term);
        let term = term.filter(|_| matches!(subjects[..], [Subject::Entry(_)]));
        mentions.push(Mention { range: start..end, subjects, term });
        index += count;
    }
    mentions
}

/// The number of words in a name, and what it stands for.
type Name = (usize, Vec<Subject>);

struct Reader<'a> {
    text: &'a str,
    words: Vec<Word<'a>>,
    /// The nodes that the text names.
    nodes: Vec<ActorId>,
    scene: &'a Scene,
}

impl Reader<'_> {
    /// The name that begins at a word. The more specific interpretations are tried first.
    fn name_at(&self, index: usize) -> Option<Name> {
        let interpretations =
            [Self::node, Self::message, Self::entry, Self::round, Self::key, Self::role];
        let mut names = interpretations.into_iter().filter_map(|interpret| interpret(self, index));
        names.find(|(_, subjects)| !subjects.is_empty())
    }

    fn node(&self, index: usize) -> Option<Name> {
        let word = self.words[index].text;
        // Besides a node, a single word of `focus` is a link or its messages: `s1-s2`, `s1>s2`.
        Some((1, lookup::focus(&word.parse().ok()?, self.scene)))
    }

    /// A type of message, with as many of its arguments as follow: `Accept(1.1, x)`. Of several
    /// copies it means those between the nodes that the text names.
    fn message(&self, index: usize) -> Option<Name> {
        let word = &self.words[index];
        let (count, packets) = messages::labelled(&self.words[index..], self.scene);
        let has_other_arguments = count == 1 && self.text[word.range.end..].starts_with('(');
        // A lower-case label such as `not leader` begins with an ordinary word.
        let is_name = 1 < count
            || word.text.starts_with(char::is_uppercase)
            || singular(word.text) == "heartbeat";
        let named_ends =
            |ends: [ActorId; 2]| ends.iter().filter(|it| self.nodes.contains(it)).count();
        let packets = messages::best(packets.into_iter(), |it| Some(named_ends([it.from, it.to])));
        let subjects = packets.into_iter().map(messages::subject).collect();
        (is_name && !has_other_arguments).then_some((count, subjects))
    }

    /// `entry 3`, `slots 4 to 6`, `the entry`, a zxid such as `1:5`, or a content such as `y=2`.
    fn entry(&self, index: usize) -> Option<Name> {
        let (word, scene) = (&self.words[index], self.scene);
        if !word.is_any(&ENTRY_NOUNS) {
            let by_name = || word.text.contains(':').then(|| lookup::entry(word.text, scene))?;
            let is_content = word.text.contains('=') || word.text == "no-op";
            let by_content = is_content.then(|| lookup::content(word.text, scene)).flatten();
            return Some((1, vec![by_content.or_else(by_name)?]));
        }
        let number = |offset: usize| self.words.get(index + offset)?.text.parse::<u64>().ok();
        let Some(first) = number(1) else {
            let is_last = word.text == "entry" && self.follows(index, 1, &["the", "this"]);
            return Some((1, vec![lookup::last_entry(scene).filter(|_| is_last)?]));
        };
        let is_range = self.follows(index + 3, 1, &["to", "and"]) && word.text.ends_with('s');
        let last = number(3).filter(|_| is_range);
        let is_listed = |number: &u64| match last {
            Some(last) if self.follows(index + 3, 1, &["to"]) => (first..=last).contains(number),
            Some(_) | None => *number == first || Some(*number) == last,
        };
        let mut subjects = Vec::new();
        let names =
            lookup::entry_names(scene).filter(|it| it.parse().is_ok_and(|it| is_listed(&it)));
        super::add_new(&mut subjects, names.map(Subject::Entry));
        Some((if last.is_some() { 4 } else { 2 }, subjects))
    }

    fn round(&self, index: usize) -> Option<Name> {
        let ballot = self.words[index].text;
        ballot.contains('.').then(|| (1, lookup::round(ballot, self.scene)))
    }

    /// A key or znode by its name, or `its znode` and `the keys` if the text names none.
    fn key(&self, index: usize) -> Option<Name> {
        let by_name = |word: &Word<'_>| {
            let is_name = word.text.contains(char::is_alphabetic) && !word.is_any(&["a", "i"]);
            if is_name { lookup::key(word.text, self.scene) } else { Vec::new() }
        };
        let word = &self.words[index];
        if !word.is_any(&["key", "keys", "znode", "znodes"]) {
            return Some((1, by_name(word)));
        }
        let is_unnamed = self.words.iter().all(|word| by_name(word).is_empty());
        let keys = lookup::keys_of(&self.nodes, self.scene);
        let is_clear = keys.len() == 1 || word.text.ends_with('s');
        (is_unnamed && is_clear && self.is_definite(index)).then_some((1, keys))
    }

    /// `the leader`, `each follower`, `acceptors`, `all logs`, or `the lock` for its server.
    fn role(&self, index: usize) -> Option<Name> {
        let word = &self.words[index];
        let nodes = if word.is_any(&["logs"]) {
            lookup::log_owners(self.scene)
        } else {
            [lookup::role(word.text, self.scene), lookup::holders(word.text, self.scene)].concat()
        };
        // The next word is more exact in “servers s1 and s2” and “each waiting client”.
        let is_exact = |next: &Word<'_>| {
            lookup::node(next.text, self.scene).is_some()
                || next.range.start == word.range.end + 1
                    && !lookup::role(next.text, self.scene).is_empty()
        };
        // “Two masters” does not say which of five.
        let mut counts = NUMBERS.iter().zip(2..).filter(|(it, _)| self.follows(index, 1, &[it]));
        let is_part = counts.any(|(_, count)| count != nodes.len());
        if self.words.get(index + 1).is_some_and(is_exact)
            || is_part && !self.follows(index, 2, &["other"])
        {
            return None;
        }
        // In “s1 is the primary” and “the leader s1”, the name identifies the node.
        let is_named = |node: &ActorId| nodes.contains(&Subject::Actor(*node));
        let is_group = word.text.ends_with('s') || self.follows(index, 2, &["each", "every"]);
        let is_redundant = self.nodes.iter().any(is_named) && (!is_group || nodes.len() == 1);
        (self.is_definite(index) && !is_redundant).then_some((1, nodes))
    }

    /// Whether a noun means particular things. One adjective may precede it: “the new leader”.
    fn is_definite(&self, index: usize) -> bool {
        let is_plural = self.words[index].text.ends_with('s');
        !self.follows(index, 1, &INDEFINITE) && (is_plural || self.follows(index, 2, &DEFINITE))
    }

    /// Whether one of the `distance` words before this one is among `words`.
    fn follows(&self, index: usize, distance: usize, words: &[&str]) -> bool {
        let before = self.words.get(index.saturating_sub(distance)..index).unwrap_or_default();
        before.iter().any(|word| word.is_any(words))
    }
}
