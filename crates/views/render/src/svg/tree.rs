//! Renders a tree behind the servers and clients. Outlines show a node's lifetime, and arrows the
//! watches. Nothing is shown by colour alone.

use scene::{Prominence, Tone, TreeChange, TreeShape};

use super::{TextStyle, Theme, escape, push, style, write_box, write_text};
use crate::layout::tree::{LineKind, MarkKind, TreeCard, TreeLayout, TreeLine, TreeText};
use crate::measure::Face;
use crate::shapes::{number, points};

pub(super) fn paint(out: &mut String, tree: &TreeLayout, at_us: u64, theme: &Theme) {
    let fill = format!("fill=\"{}\" fill-opacity=\"0.7\"", theme.shade);
    push(out, format_args!("<path d=\"{}\" {fill}/>", tree.area));
    for mark in &tree.marks {
        let style = match mark.kind {
            MarkKind::Halo(tone) => format!("fill=\"{}\" opacity=\"0.2\"", theme.fill(tone)),
            MarkKind::Region(tone) => format!("fill=\"{}\" opacity=\"0.11\"", theme.text(tone)),
            MarkKind::CutOff => style(theme.bad, theme.bad, 2.4, "6 4") + " fill-opacity=\"0.1\"",
        };
        write_box(out, mark.area, mark.corner, &style);
    }
    tree.lines.iter().for_each(|it| line(out, it, theme));
    tree.all_cards().for_each(|it| card(out, it, at_us, theme));
    for label in &tree.texts {
        text(out, label, theme.text(label.tone));
    }
}

fn opacity(prominence: Prominence) -> &'static str {
    if prominence == Prominence::Receded { "0.5" } else { "1" }
}

fn line(out: &mut String, line: &TreeLine, theme: &Theme) {
    let (colour, width, dashes) = match line.kind {
        LineKind::Branch => (theme.edge, 1.6, "none"),
        LineKind::BrokenBranch => (theme.edge, 1.6, "2 6"),
        LineKind::Owner => (theme.soft, 2.0, "none"),
        LineKind::BrokenOwner => (theme.soft, 2.0, "2 6"),
        LineKind::Watch => (theme.accent, 2.0, "none"),
        LineKind::FiredWatch => (theme.warn, 3.4, "none"),
        LineKind::Wall => (theme.bad, 2.4, "none"),
    };
    push(out, format_args!("<g opacity=\"{}\">", opacity(line.prominence)));
    let style = style("none", colour, width, dashes);
    let style = format!("{style} stroke-linecap=\"round\"");
    push(out, format_args!("<polyline points=\"{}\" {style}/>", line.route.outline()));
    if let Some(head) = line.arrowhead() {
        push(out, format_args!("<polygon points=\"{}\" fill=\"{colour}\"/>", points(&head)));
    }
    push(out, format_args!("</g>"));
}

fn card(out: &mut String, card: &TreeCard, at_us: u64, theme: &Theme) {
    let (x, y) = (number(card.bounds.centre().x), number(card.bounds.centre().y));
    let title = escape(&card.tooltip);
    push(out, format_args!("<g transform=\"translate({x} {y})\"><title>{title}</title>"));
    let dashes = match card.shape {
        TreeShape::Solid | TreeShape::Double => "none",
        TreeShape::Dashed => "6 4",
        TreeShape::Dotted => "2 4",
    };
    let is_strong = card.tone != Tone::Plain || card.prominence == Prominence::Highlighted;
    let colour = theme.text(card.tone);
    let outline = style(theme.panel, colour, if is_strong { 2.6 } else { 1.4 }, dashes);
    let outline = format!("{outline} stroke-opacity=\"{}\"", opacity(card.prominence));
    write_box(out, card.outline(), TreeCard::CORNER, &outline);
    if card.tone != Tone::Plain {
        write_box(
            out,
            card.outline(),
            TreeCard::CORNER,
            &format!("fill=\"{colour}\" opacity=\"0.1\""),
        );
    }
    if card.shape == TreeShape::Double {
        let (inner, corner) = (card.outline().inflated(-TreeCard::INNER), TreeCard::CORNER);
        write_box(out, inner, corner - TreeCard::INNER, &style("none", colour, 1.0, "none"));
    }
    if let Some((tab, tone)) = card.owner_tab() {
        let fill = theme.at(card.prominence).fill(tone);
        write_box(out, tab, TreeCard::TAB_CORNER, &style(fill, theme.soft, 1.0, "none"));
    }
    let is_deleted = card.change == TreeChange::Deleted;
    for label in &card.texts {
        let is_name = label.face == Face::Name;
        let colour = match card.prominence {
            _ if is_deleted => theme.bad,
            Prominence::Normal | Prominence::Highlighted if is_name => theme.ink,
            Prominence::Normal | Prominence::Highlighted | Prominence::Receded => {
                theme.text(label.tone)
            }
        };
        text(out, label, colour);
    }
    if let Some(bar) = &card.gauge {
        super::node::gauge(out, bar, at_us, theme);
    }
    push(out, format_args!("</g>"));
}

fn text(out: &mut String, label: &TreeText, colour: &'static str) {
    let font = TextStyle { size: label.size, ..TextStyle::new(label.face, label.anchor, colour) };
    write_text(out, label.at, font, &label.text);
}
