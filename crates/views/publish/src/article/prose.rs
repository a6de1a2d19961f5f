//! The running text of an article, with its links and its new terms.
//!
//! A term is a button that opens its definition as a popover, which needs no script.

use std::cell::RefCell;

use catalog::decks::Runs;
use maud::{Html, html};
use run_format::deck::Deck;

use super::terms::Terms;
use crate::html::{dir, isolated};
use crate::web_links::{self, Piece};

/// Writes the texts of one article, which it must get in their order.
pub(super) struct Prose {
    terms: RefCell<Terms>,
}

impl Prose {
    pub(super) fn new(deck: &Deck) -> Self {
        let runs = deck.slides.iter().filter_map(|slide| Runs::of(slide).ok().flatten());
        let systems: Vec<String> = runs.map(|runs| runs.first.system).collect();
        Self { terms: RefCell::new(Terms::new(&systems)) }
    }

    /// A text in which an empty line separates paragraphs.
    pub(super) fn paragraphs(&self, text: &str) -> Html {
        html! {
            @for paragraph in text.split("\n\n").filter(|paragraph| !paragraph.trim().is_empty()) {
                p dir=[dir(paragraph)] { (with_links(paragraph, |text| self.with_terms(text))) }
            }
        }
    }

    /// The points of a card.
    pub(super) fn points(&self, points: &[String]) -> Html {
        html! {
            @if !points.is_empty() {
                ul dir=[dir(&points.join(" "))] {
                    @for point in points { li { (isolated(point, self.point(point))) } }
                }
            }
        }
    }

    /// The definitions of all terms that have been marked.
    pub(super) fn definitions(&self) -> Html {
        html! {
            @for (index, entry) in self.terms.borrow().used().iter().enumerate() {
                p.definition id=(definition_id(index)) popover="auto" { b { (entry.term) "." } " " (entry.definition) }
            }
        }
    }

    fn point(&self, point: &str) -> Html {
        // A point with an address is a source, whose title introduces no term.
        if point.contains("://") {
            with_links(point, |text| html! { (text) })
        } else {
            self.with_terms(point)
        }
    }

    fn with_terms(&self, text: &str) -> Html {
        // A sum such as “2f + 1” stays on one line.
        let text = &text.replace(" + ", "\u{a0}+\u{a0}");
        let mut terms = self.terms.borrow_mut();
        let uses = terms.first_uses(text);
        let ends = std::iter::once(0).chain(uses.iter().map(|first| first.range.end));
        let last_end = uses.last().map_or(0, |first| first.range.end);
        html! {
            @for (first, previous_end) in uses.iter().zip(ends) {
                (text[previous_end..first.range.start])
                button.term type="button" popovertarget=(definition_id(first.index)) title=(terms.used()[first.index].definition) {
                    (text[first.range.clone()])
                }
            }
            (text[last_end..])
        }
    }
}

/// A text with its addresses as links. `write_text` writes what is between them.
fn with_links(text: &str, write_text: impl Fn(&str) -> Html) -> Html {
    html! {
        @for piece in web_links::split(text) {
            @match piece {
                Piece::Address(address) => {
                    a.web-link href=(address) title=(address) dir="ltr" { span { (web_links::label(address)) } }
                }
                Piece::Text(text) => { (write_text(text)) }
            }
        }
    }
}

/// No id of a slide begins with an underscore.
fn definition_id(index: usize) -> String {
    format!("_term_{index}")
}
