//! The table of a card. On a phone that is too narrow for its columns, each row becomes a list.

use maud::{Html, html};
use run_format::deck::Card;

use super::NARROW;
use crate::card::table::columns;
use crate::card::table_markup;
use crate::html::{dir, isolated};

/// The size of a table's text on a phone. `article.css` has 14, but the reader's font may be wider
/// than the one that is measured.
const FONT_SIZE: f64 = 15.0;
/// The padding of both sides of a cell on a phone, as in `article.css`.
const PADDING: f64 = 10.0;

pub(super) fn table(card: &Card) -> Html {
    let Some((head, body)) = card.rows.split_first() else { return html! {} };
    let needs_lists =
        !body.is_empty() && columns(&card.rows, FONT_SIZE, PADDING, NARROW.width).breaks_words;
    html! {
        // A table that is still too wide scrolls, which a keyboard can do only with the focus.
        div.card-table.wide[needs_lists] tabindex="0" { (table_markup(card)) }
        @if needs_lists {
            div.card-rows.narrow { @for row in body { (row_as_list(head, row)) } }
        }
    }
}

/// Each cell beside the heading of its column.
fn row_as_list(head: &[String], row: &[String]) -> Html {
    html! {
        dl dir=[dir(&row.join(" "))] {
            @for (heading, cell) in head.iter().zip(row).filter(|(_, cell)| !cell.is_empty()) {
                div { dt { (isolated(heading, heading)) } " " dd { (isolated(cell, cell)) } }
            }
        }
    }
}
