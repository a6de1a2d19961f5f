//! Finds the nodes and log entries that a script's captions mention, which the page highlights.
//! Authors write plain text, so these *subjects* are resolved here, once, when the run is opened.

use run_format::Action;
use sim::{Reference, Sentence};
use system_api::Roster;

/// The nouns that precede the label of a log entry.
const ENTRY_NOUNS: [&str; 4] = ["entry", "entries", "slot", "slots"];

/// The caption of an action.
pub(super) struct Caption {
    pub(super) text: Sentence,
    /// The subjects of the caption and of the action's question.
    pub(super) subjects: Vec<Reference>,
}

/// The caption of each action of a script.
pub(super) fn resolve(script: &[Action], roster: &Roster) -> Vec<Caption> {
    let caption = |action: &Action| {
        let [text, question] = [&action.caption, &action.question].map(|text| parse(text, roster));
        Caption { subjects: text.subjects().chain(question.subjects()).cloned().collect(), text }
    };
    script.iter().map(caption).collect()
}

/// Finds nodes by their names, and log entries by a noun (`entry 3`) or as a zxid (`1:5`).
fn parse(text: &str, roster: &Roster) -> Sentence {
    let (mut sentence, mut previous) = (Sentence::default(), "");
    let is_separator = |letter: char| !letter.is_alphanumeric() && letter != ':';
    for piece in text.split_inclusive(is_separator) {
        let word = piece.trim_end_matches(|letter: char| !letter.is_alphanumeric());
        let is_entry = word.starts_with(|letter: char| letter.is_ascii_digit())
            && (word.contains(':')
                || ENTRY_NOUNS.iter().any(|it| previous.eq_ignore_ascii_case(it)));
        let entry = || is_entry.then(|| Reference::entry(word));
        match roster.node(word).map(Reference::Node).or_else(entry) {
            Some(reference) => sentence.append(&Sentence::from(word).referring_to(reference)),
            None => sentence.push_str(word),
        }
        sentence.push_str(&piece[word.len()..]);
        previous = word;
    }
    sentence
}

#[cfg(test)]
mod tests {
    use protocol::NodeId;
    use system_api::NodeGroup;

    use super::*;

    #[test]
    fn resolves_nodes_and_entries() {
        let roster = Roster::new(vec![NodeGroup::servers(3)]);
        let (node, entry) = (|id| Reference::Node(NodeId(id)), Reference::entry);
        for (text, subjects) in [
            ("Entry 3, of term 2, replaces slots 1 to 5.", vec![entry("3"), entry("1")]),
            (
                "s1 reports its zxid, 1:2, to s3: it is behind.",
                vec![node(0), entry("1:2"), node(2)],
            ),
            ("“s2's” entry is not on s4 or xs1", vec![node(1)]),
        ] {
            let sentence = parse(text, &roster);
            assert_eq!(sentence, text);
            assert!(sentence.subjects().eq(&subjects), "{sentence:?}");
        }
    }
}
