//! A small full-text search: ranks documents for a query, and corrects a query that has a typo.
//!
//! The ranking is BM25F (Robertson and Zaragoza 2009): a word counts for more if few documents have
//! it, if it is in the title, and if the text around it is short. It also matches in another
//! inflection, or as a synonym. Case, hyphens and words such as "why" do not count.

mod words;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;
use std::sync::LazyLock;

use scene::Order;

use self::words::{index_words, query_words, stem};

/// One rule on each line: the phrases that people type, `=`, and the page's own phrases for them.
const SYNONYMS: &str = include_str!("search/synonyms.txt");
/// For the title, the summary and the details: what a word counts for, and the usual number of words.
const FIELDS: [(f32, f32); 3] = [(5.0, 4.0), (2.0, 16.0), (0.7, 80.0)];
/// How much a long field dilutes its words, from 0 to 1: BM25's `b`.
const DILUTION: f32 = 0.6;
/// The frequency at which a word has half of its highest score: BM25's `k1`.
const SATURATION: f32 = 1.5;
/// What a synonym counts for, compared with the word itself.
const SYNONYM_FACTOR: f32 = 0.8;
/// The share of the first result's score that the others need. A topic has many results, but a
/// question has few answers.
const TOPIC_SHARE_MIN: f32 = 0.3;
const QUESTION_SHARE_MIN: f32 = 0.55;
/// A query of more words is a question.
const TOPIC_WORDS_MAX: usize = 4;
/// A longer query is a sentence, in which an unknown word is usually no typo.
const CORRECTED_WORDS_MAX: usize = 3;

/// A text to search in.
pub(crate) struct Document {
    /// The words of the query for which it comes first.
    name: Vec<String>,
    /// The words of its title and summary.
    heading: BTreeSet<String>,
    /// How often it has each word, weighted by the field.
    frequencies: BTreeMap<String, f32>,
}

impl Document {
    pub(crate) fn new(title: &str, summary: &str, details: &str) -> Self {
        let fields = [title, summary, details].map(index_words);
        let heading = fields[..2].iter().flatten().cloned().collect();
        let mut frequencies = BTreeMap::<String, f32>::new();
        for (words, (weight, usual_length)) in fields.into_iter().zip(FIELDS) {
            let dilution = 1.0 - DILUTION + DILUTION * float(words.len()) / usual_length;
            for word in words {
                *frequencies.entry(word).or_default() += weight / dilution;
            }
        }
        Self { name: query_words(title), heading, frequencies }
    }

    /// Makes it the first result for this name, in place of its title.
    pub(crate) fn known_as(self, name: &str) -> Self {
        Self { name: query_words(name), ..self }
    }

    /// Its words that begin with a prefix, and their frequencies.
    fn completions(&self, prefix: &str) -> impl Iterator<Item = (&String, &f32)> {
        let following =
            self.frequencies.range::<str, _>((Bound::Included(prefix), Bound::Unbounded));
        following.take_while(move |(word, _)| word.starts_with(prefix))
    }

    /// How often it has a word, in any inflection.
    fn frequency(&self, wanted: &str) -> f32 {
        let forms = self.completions(stem(wanted)).filter(|(word, _)| is_same_word(word, wanted));
        forms.map(|(_, frequency)| frequency).sum()
    }

    /// How often it has one of these phrases. A phrase is as frequent as its rarest word.
    fn phrase_frequency(&self, phrases: &[Vec<String>]) -> f32 {
        let of_phrase =
            |words: &Vec<String>| words.iter().map(|word| self.frequency(word)).reduce(f32::min);
        phrases.iter().filter_map(of_phrase).fold(0.0, f32::max)
    }
}

fn float(count: usize) -> f32 {
    u16::try_from(count).unwrap_or(u16::MAX).into()
}

fn is_same_word(a: &str, b: &str) -> bool {
    stem(a) == stem(b)
}

/// A phrase that people type, and the page's own phrases for it.
struct Rule {
    typed: Vec<String>,
    synonyms: Vec<Vec<String>>,
}

impl Rule {
    /// Whether a query has its phrase around the word at this position.
    fn covers(&self, words: &[String], position: usize) -> bool {
        let length = self.typed.len();
        words.windows(length).enumerate().any(|(start, phrase)| {
            (start..start + length).contains(&position)
                && phrase.iter().zip(&self.typed).all(|(a, b)| is_same_word(a, b))
        })
    }
}

static THESAURUS: LazyLock<Vec<Rule>> = LazyLock::new(|| {
    let mut rules = Vec::new();
    for (typed, own) in SYNONYMS.lines().filter_map(|line| line.split_once('=')) {
        let synonyms: Vec<Vec<String>> = own.split(',').map(query_words).collect();
        let rule = |phrase| Rule { typed: query_words(phrase), synonyms: synonyms.clone() };
        rules.extend(typed.split(',').map(rule));
    }
    rules
});

/// The score of each document for one term, given how often a document has it.
fn bm25(documents: &[Document], frequency: &dyn Fn(&Document) -> f32) -> Vec<f32> {
    let frequencies: Vec<f32> = documents.iter().map(frequency).collect();
    let matching = float(count_matches(&frequencies));
    let rarity = ((float(documents.len()) + 1.0) / (matching + 0.5)).ln();
    frequencies.iter().map(|frequency| rarity * frequency / (frequency + SATURATION)).collect()
}

fn count_matches(scores: &[f32]) -> usize {
    scores.iter().filter(|score| 0.0 < **score).count()
}

/// The score of each document for the word at this position of a query.
fn word_scores(documents: &[Document], words: &[String], position: usize) -> Vec<f32> {
    let word = &words[position];
    let mut scores = bm25(documents, &|document| document.frequency(word));
    for rule in THESAURUS.iter().filter(|rule| rule.covers(words, position)) {
        let of_synonyms = bm25(documents, &|document| document.phrase_frequency(&rule.synonyms));
        for (score, of_synonym) in scores.iter_mut().zip(of_synonyms) {
            *score = score.max(of_synonym * SYNONYM_FACTOR);
        }
    }
    if count_matches(&scores) == 0 {
        // The reader may still be typing it.
        return bm25(documents, &|document| document.completions(word).map(|(_, own)| own).sum());
    }
    scores
}

/// The indices of the documents that match a query, best first. Equal ones keep their order.
pub(crate) fn rank(documents: &[Document], query: &str) -> Vec<usize> {
    let words = query_words(query);
    let by_word: Vec<Vec<f32>> =
        (0..words.len()).map(|position| word_scores(documents, &words, position)).collect();
    let is_system = |word: &&String| catalog::LISTINGS.iter().any(|system| system.name == *word);
    let systems: Vec<&String> = words.iter().filter(is_system).collect();
    let is_question = query.split_whitespace().count() > TOPIC_WORDS_MAX;
    let known_words = by_word.iter().filter(|scores| count_matches(scores) > 0).count();
    let mut matches = Vec::new();
    for (index, document) in documents.iter().enumerate() {
        let scores: Vec<f32> = by_word.iter().map(|scores| scores[index]).collect();
        // Several words of a question say more than one rare word.
        let score = scores.iter().sum::<f32>() * float(count_matches(&scores)).sqrt();
        // What has few of a question's words is about something else.
        let fits = !is_question || 2 * count_matches(&scores) >= known_words;
        if score > 0.0 && fits {
            // Whatever its score, the document with this name leads, and then those of a named system.
            let has_system = systems.iter().any(|system| document.heading.contains(*system));
            matches.push((index, (document.name == words, has_system), score));
        }
    }
    matches.order_by(|(_, tier, score), (_, other_tier, other_score)| {
        other_tier.cmp(tier).then(other_score.total_cmp(score))
    });
    let share_min = if is_question { QUESTION_SHARE_MIN } else { TOPIC_SHARE_MIN };
    let score_min = matches.first().map_or(0.0, |(.., score)| score * share_min);
    matches.retain(|(.., score)| score_min <= *score);
    matches.into_iter().map(|(index, ..)| index).collect()
}

/// The words of a query that no document has, in any form.
pub(crate) fn unknown_words(documents: &[Document], query: &str) -> Vec<String> {
    let words = query_words(query);
    let is_unknown =
        |position: &usize| count_matches(&word_scores(documents, &words, *position)) == 0;
    (0..words.len()).filter(is_unknown).map(|position| words[position].clone()).collect()
}

/// If a short query has words that match nothing: the query with those corrected or left out.
pub(crate) fn similar_query(documents: &[Document], query: &str) -> Option<String> {
    let words = query_words(query);
    if CORRECTED_WORDS_MAX < words.len() {
        return None;
    }
    let mut kept = Vec::new();
    for (position, word) in words.iter().enumerate() {
        if 0 < count_matches(&word_scores(documents, &words, position)) {
            kept.push(word.clone());
        } else {
            kept.extend(correction(documents, word));
        }
    }
    (!kept.is_empty() && kept != words).then(|| kept.join(" "))
}

/// The closest word of the documents, if it is close enough to be meant. Headings win a tie.
fn correction(documents: &[Document], typo: &str) -> Option<String> {
    let edits_max = match typo.len() {
        0..4 => return None,
        4..8 => 1,
        _ => 2,
    };
    let headings = documents.iter().flat_map(|document| &document.heading);
    let words = headings.chain(documents.iter().flat_map(|document| document.frequencies.keys()));
    let candidates = words.filter(|word| word.len().abs_diff(typo.len()) <= edits_max);
    let distances = candidates.map(|word| (strsim::osa_distance(word, typo), word));
    let (edits, word) = distances.min_by_key(|(edits, _)| *edits)?;
    (edits <= edits_max).then(|| word.clone())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn documents() -> [Document; 4] {
        [
            Document::new("Disruption", "Without pre-vote", "Why a zebra?"),
            Document::new("Pre-Vote", "", ""),
            Document::new("A clock jumps", "The mutex is lost", ""),
            Document::new("Locking", "CheckQuorum", ""),
        ]
    }

    #[test]
    fn ignores_case_and_hyphens_and_prefers_titles() {
        for query in ["prevote", "PRE-VOTE", " pre  vote ", "pre‑vote", "“ｐｒｅｖｏｔｅ”"]
        {
            assert_eq!(rank(&documents(), query), [1, 0], "{query}");
        }
    }

    #[test]
    fn finds_any_word_in_some_form() {
        for (query, expected) in [
            ("zebras, without disruption", &[0][..]),
            ("what is the zeb", &[0]),
            ("check quorum", &[3]),
            ("locks", &[3, 2]),
            ("prevote giraffe", &[1, 0]),
            ("giraffe", &[]),
            ("?!", &[]),
        ] {
            assert_eq!(rank(&documents(), query), expected, "{query}");
        }
    }

    #[test]
    fn rare_word_outweighs_common_one() {
        let documents =
            ["Green", "Green", "Green", "Purple"].map(|title| Document::new(title, "", ""));
        assert_eq!(rank(&documents, "green or purple")[0], 3);
    }

    #[test]
    fn named_system_ranks_first() {
        let system = catalog::DEFAULT_SYSTEM;
        let documents =
            [Document::new("Purple zebra", "", ""), Document::new("Other", system.title, "")];
        assert_eq!(rank(&documents, &format!("purple zebra {}", system.name)), [1, 0]);
    }

    #[test]
    fn similar_query_corrects_and_drops_words() {
        for (query, expected) in [
            ("disrupshon", Some("disruption")),
            ("giraffe zerba", Some("zebra")),
            ("zebra clock", None),
            ("a zerba, a clock, a mutex and a lock", None),
            ("giraffe", None),
            ("", None),
        ] {
            assert_eq!(similar_query(&documents(), query).as_deref(), expected, "{query}");
        }
    }

    #[test]
    fn every_synonym_leads_to_words() {
        assert!(SYNONYMS.lines().all(|line| line.contains('=')));
        for rule in THESAURUS.iter() {
            assert!(std::iter::once(&rule.typed).chain(&rule.synonyms).all(|it| !it.is_empty()));
        }
    }
}
