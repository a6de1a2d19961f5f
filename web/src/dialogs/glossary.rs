//! The glossary: the technical terms of the page, each with a definition and a source.

use catalog::glossary::Word;
use yew::{Callback, Html, InputEvent, Properties, function_component, html};

use crate::intent::Intent;
use crate::look::ByAddress;
use crate::ports::events;

/// See [`Glossary`].
#[derive(Properties, PartialEq)]
pub(crate) struct GlossaryProps {
    /// All words.
    pub(crate) all: ByAddress<Vec<Word>>,
    /// The text to search for.
    pub(crate) filter: String,
    /// Called with what the user asks for.
    pub(crate) intent: Callback<Intent>,
}

/// The dialog.
#[function_component]
pub(crate) fn Glossary(props: &GlossaryProps) -> Html {
    let intent = props.intent.clone();
    let oninput = move |event: InputEvent| intent.emit(Intent::Filter(events::typed(&event)));
    let found = found(&props.all, &props.filter.to_ascii_lowercase());
    html! {
        <>
            <label class="form-field wide">{ "Search" }
                <input class="field" type="text" id="words-filter" autofocus=true autocomplete="off" spellcheck="false"
                    value={props.filter.clone()} {oninput} />
            </label>
            <p class="hint" role="status">
                { if found.is_empty() { "No term matches".to_owned() } else { format!("{} of {} terms", found.len(), props.all.len()) } }
            </p>
            <dl class="words-list">
                { for found.into_iter().map(|word| html! {
                    <div><dt>{ word.term }</dt><dd>{ word.sentence }{ " " }<cite>{ word.source }</cite></dd></div>
                }) }
            </dl>
        </>
    }
}

/// The words whose term begins with the text, then those whose term contains it, then those whose
/// sentence does. If there are none, each word of the text is searched for.
fn found<'a>(words: &'a [Word], text: &str) -> Vec<&'a Word> {
    let text = text.trim();
    let begins = |word: &Word| word.term.to_ascii_lowercase().starts_with(text);
    let holds = |word: &Word| word.term.to_ascii_lowercase().contains(text);
    let speaks = |word: &Word| word.sentence.to_ascii_lowercase().contains(text);
    let mut found: Vec<&Word> = words.iter().filter(|word| begins(word)).collect();
    found.extend(words.iter().filter(|word| holds(word) && !begins(word)));
    found.extend(words.iter().filter(|word| speaks(word) && !holds(word)));
    if found.is_empty() {
        // `sessions` finds the session, `stale lead` finds the leader.
        let akin = |term: &str, part: &str| {
            part.starts_with(term) || (3 < part.len() && term.starts_with(part))
        };
        found.extend(words.iter().filter(|word| {
            let term = word.term.to_ascii_lowercase();
            text.split(' ').any(|part| akin(&term, part))
        }));
    }
    found
}

#[cfg(test)]
mod tests {
    use super::{Word, found};

    #[test]
    fn the_nearest_word_comes_first() {
        let word = |term, sentence| Word { term, sentence, source: "" };
        let words = [
            word("Candidate", "asks for votes in a term"),
            word("Split vote", "no"),
            word("Vote", "a yes"),
        ];
        let terms = |text: &str| -> Vec<&str> {
            found(&words, text).into_iter().map(|word| word.term).collect()
        };
        assert_eq!(terms("vote"), ["Vote", "Split vote", "Candidate"]);
        assert_eq!(terms("votes of s1"), ["Vote"]);
        assert_eq!(terms("all candidates"), ["Candidate"]);
        assert_eq!(terms("paxos"), [""; 0]);
        assert_eq!(terms("").len(), 3);
    }
}
