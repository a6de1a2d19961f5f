//! The glossary: the technical terms of the page, each with a definition and a source.

use catalog::glossary::{self, GlossaryEntry};
use yew::{Callback, Html, InputEvent, Properties, function_component, html, use_memo};

use crate::ports::events;
use crate::ui::intent::{DialogIntent, Intent};

#[derive(Properties, PartialEq)]
pub(super) struct GlossaryProps {
    pub(super) query: String,
    pub(super) intent: Callback<Intent>,
}

#[function_component]
pub(super) fn Glossary(GlossaryProps { query, intent }: &GlossaryProps) -> Html {
    let entries = use_memo((), |()| glossary::entries());
    let oninput = intent.reform(|event: InputEvent| {
        Intent::Dialog(DialogIntent::SetQuery(events::input_value(&event)))
    });
    let matches = search(&entries, &query.to_ascii_lowercase());
    html! {
        <>
            <label class="form-field wide">
                { "Search" }
                <input
                    class="field"
                    type="text"
                    id="words-filter"
                    autofocus=true
                    autocomplete="off"
                    spellcheck="false"
                    value={query.clone()}
                    {oninput}
                />
            </label>
            <p class="hint" role="status">
                {
                    if matches.is_empty() { "No term matches".to_owned() } else {
                        format!("{} of {} terms", matches.len(), entries.len())
                    }
                }
            </p>
            <dl class="words-list">{ for matches.into_iter().map(definition) }</dl>
        </>
    }
}

/// An entry as an item of a description list.
pub(crate) fn definition(entry: &GlossaryEntry) -> Html {
    html! {
        <div>
            <dt>{ entry.term }</dt>
            <dd>{ entry.definition }{ " " }<cite>{ entry.source }</cite></dd>
        </div>
    }
}

/// The entries whose term starts with the query, then those whose term contains it, then those
/// whose definition does. If there are none, each word of the query is matched by prefix.
fn search<'a>(entries: &'a [GlossaryEntry], query: &str) -> Vec<&'a GlossaryEntry> {
    let query = query.trim();
    let rank = |entry: &GlossaryEntry| {
        let [term, definition] = [entry.term, entry.definition].map(str::to_ascii_lowercase);
        let criteria = [term.starts_with(query), term.contains(query), definition.contains(query)];
        criteria.iter().position(|it| *it)
    };
    let ranked =
        (0..3).flat_map(|wanted| entries.iter().filter(move |it| rank(it) == Some(wanted)));
    let mut matches: Vec<&GlossaryEntry> = ranked.collect();
    if matches.is_empty() {
        // `sessions` finds "Session", and `stale lead` finds "Leader".
        matches.extend(entries.iter().filter(|entry| {
            let term = entry.term.to_ascii_lowercase();
            let mut words = query.split(' ');
            words.any(|word| word.starts_with(&term) || 3 < word.len() && term.starts_with(word))
        }));
    }
    matches
}

/// Turns a variable of a paper into a query: `votedFor` becomes `voted for`.
pub(super) fn split_camel_case(name: &str) -> String {
    let mut query = String::new();
    let mut follows_lower_case = false;
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && follows_lower_case {
            query.push(' ');
        }
        query.push(letter.to_ascii_lowercase());
        follows_lower_case = letter.is_ascii_lowercase();
    }
    query
}

#[cfg(test)]
mod tests {
    use super::{GlossaryEntry, search, split_camel_case};

    #[test]
    fn closest_match_comes_first() {
        let entries =
            [("Candidate", "asks for votes in a term"), ("Split vote", "no"), ("Vote", "a yes")]
                .map(|(term, definition)| GlossaryEntry { term, definition, source: "" });
        let terms = |query| search(&entries, query).iter().map(|it| it.term).collect::<Vec<_>>();
        assert_eq!(terms("vote"), ["Vote", "Split vote", "Candidate"]);
        assert_eq!(terms("votes of s1"), ["Vote"]);
        assert_eq!(terms("all candidates"), ["Candidate"]);
        assert_eq!(terms("paxos"), [""; 0]);
        assert_eq!(terms("").len(), 3);
    }

    #[test]
    fn splits_camel_case_names() {
        assert_eq!(split_camel_case("commitIndex"), "commit index");
        assert_eq!(split_camel_case("Election Safety"), "election safety");
        assert_eq!(split_camel_case("PRE-PREPARE"), "pre-prepare");
    }
}
