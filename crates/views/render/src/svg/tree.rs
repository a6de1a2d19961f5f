//! Renders a tree behind the servers and clients.

use super::{Theme, escape, push, write_pieces};
use crate::cast::tree;
use crate::layout::tree::TreeLayout;
use crate::shapes::number;

pub(super) fn paint(out: &mut String, layout: &TreeLayout, at_us: u64, theme: &Theme) {
    push(out, format_args!("<path d=\"{}\" fill=\"{}\"/>", layout.area, theme.paint(tree::AREA)));
    write_pieces(out, layout.marks.iter().map(tree::mark), theme);
    write_pieces(out, layout.lines.iter().flat_map(tree::line), theme);
    for card in layout.all_cards() {
        let (x, y) = (number(card.bounds.centre().x), number(card.bounds.centre().y));
        let title = escape(&card.tooltip);
        push(out, format_args!("<g transform=\"translate({x} {y})\"><title>{title}</title>"));
        write_pieces(out, tree::card(card), theme);
        if let Some(bar) = &card.gauge {
            super::node::gauge(out, bar, at_us, theme);
        }
        push(out, format_args!("</g>"));
    }
    write_pieces(out, layout.texts.iter().map(tree::text), theme);
}
