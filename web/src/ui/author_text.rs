//! Text that an author has written: its direction, and the links in it.

use publish::web_links::{self, Piece};
use render::direction::{Direction, direction};
use yew::{Html, html};

/// The attribute `dir` of the element around a text.
pub(crate) fn dir(text: &str) -> &'static str {
    direction(text).html_value()
}

/// A text that keeps its own direction, whatever stands around it.
pub(crate) fn isolated(text: &str) -> Html {
    html! { <span dir={dir(text)}>{ text.to_owned() }</span> }
}

/// The same where only plain text may stand, as in an `<option>`.
pub(crate) fn isolated_plain(text: &str) -> String {
    match direction(text) {
        Direction::LeftToRight => text.to_owned(),
        Direction::RightToLeft => format!("\u{2067}{text}\u{2069}"),
    }
}

/// A line of Synod's own with names in it. A name that runs from right to left would otherwise take
/// the numbers and signs after it to its other side.
pub(crate) fn with_names_in_place(line: &str) -> String {
    let is_name = |word: &str| direction(word) == Direction::RightToLeft;
    let mut text = String::new();
    let mut words = line.split_inclusive(' ').peekable();
    while let Some(word) = words.next() {
        let name = word.trim_end_matches(|last: char| last == ' ' || last.is_ascii_punctuation());
        let after = &word[name.len()..];
        let goes_on = after == " " && words.peek().is_some_and(|next| is_name(next));
        text.extend([name, if is_name(name) && !goes_on { "\u{200e}" } else { "" }, after]);
    }
    text
}

/// Like [`isolated`], with addresses as links. They open in a new tab, so a talk keeps its place.
pub(crate) fn with_links(text: &str) -> Html {
    let piece = |piece| match piece {
        Piece::Text(text) => html! { { text.to_owned() } },
        Piece::Address(address) => html! {
            <a
                class="web-link"
                href={address.to_owned()}
                title={address.to_owned()}
                target="_blank"
                rel="noopener noreferrer"
                dir="ltr"
            >
                <span>{ web_links::label(address) }</span>
            </a>
        },
    };
    html! { <span dir={dir(text)}>{ for web_links::split(text).into_iter().map(piece) }</span> }
}

#[cfg(test)]
mod tests {
    #[test]
    fn name_ends_before_a_number() {
        let line = super::with_names_in_place("on תל אביב: 0 entries from القاهرة 3 times");
        assert_eq!(line, "on תל אביב\u{200e}: 0 entries from القاهرة\u{200e} 3 times");
    }
}
