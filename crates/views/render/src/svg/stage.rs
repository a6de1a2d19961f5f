//! Paints the stage, the picture of the cluster, from back to front: shaded regions, titles, links,
//! nodes and messages.

use scene::geometry::Point;
use scene::{Connection, LinkState, Prominence, Scene, Usage};

use super::{TextStyle, Theme, messages, network, node, push, style, write_box, write_text};
use crate::layout::{Anchor, Layout, SetOutline, fault_sign};
use crate::measure::Face;
use crate::spotlight::RECEDED_OPACITY;

pub(super) fn paint(scene: &Scene, layout: &Layout, theme: &Theme) -> String {
    let mut out = format!("<g transform=\"{}\">\n", layout.camera().transform());
    network::partition(&mut out, &layout.partition, theme);
    for set in &layout.sets {
        outline(&mut out, set, theme);
    }
    for title in &layout.titles {
        push(&mut out, format_args!("<g transform=\"{}\">", title.transform()));
        let style = TextStyle::new(Face::Role, Anchor::Middle, theme.soft);
        write_text(&mut out, Point::default(), style, &title.text);
        push(&mut out, format_args!("</g>"));
    }
    if let Some(tree) = &layout.tree {
        super::tree::paint(&mut out, tree, scene.at_us, theme);
    }
    for connection in layout.connections(scene) {
        if scene.spotlight.of_link(connection.from, connection.to) == Prominence::Receded {
            push(&mut out, format_args!("<g opacity=\"{RECEDED_OPACITY}\">"));
            link(&mut out, connection, layout, theme);
            push(&mut out, format_args!("</g>"));
        } else {
            link(&mut out, connection, layout, theme);
        }
    }
    for note in &layout.link_notes {
        network::note(&mut out, note, theme);
    }
    for set in &layout.sets {
        set_title(&mut out, set, theme);
    }
    for placement in &layout.placements {
        node::paint(&mut out, scene, layout, placement, theme);
    }
    messages::paint(&mut out, scene, layout, theme);
    out + "</g>\n"
}

fn outline(out: &mut String, set: &SetOutline, theme: &Theme) {
    let colour = theme.stroke(set.tone);
    let style = style(colour, colour, 2.2, set.dashes);
    for points in &set.loops {
        push(out, format_args!("<polygon points=\"{points}\" {style} fill-opacity=\"0.1\"/>"));
    }
}

fn set_title(out: &mut String, set: &SetOutline, theme: &Theme) {
    let edge = style(theme.panel, theme.stroke(set.tone), 2.2, set.dashes);
    write_box(out, set.title_area, 6.0, &edge);
    let font = TextStyle::new(SetOutline::FACE, Anchor::Middle, theme.ink);
    write_text(out, set.baseline(), font, &set.title);
}

fn link(out: &mut String, connection: Connection, layout: &Layout, theme: &Theme) {
    let Some(route) = layout.route(connection.from, connection.to) else { return };
    let (colour, width, dashes) = match connection.fault {
        None if layout.partition.is_divided() => (theme.edge, 0.6, "none"),
        None => (theme.line, 1.2, "none"),
        Some(LinkState::Cut) => (theme.bad, 1.8, "2 6"),
        Some(LinkState::CutOneWay) => (theme.bad, 1.4, "12 4"),
        Some(LinkState::Slow) => (theme.warn, 1.4, "9 5"),
    };
    let attrs = match connection.usage.filter(|_| connection.fault.is_none()) {
        None | Some(Usage::Control) => style("none", colour, width, dashes),
        Some(Usage::Requests) => style("none", theme.good, 2.0, "none") + " opacity=\"0.4\"",
        Some(Usage::Failures) => style("none", theme.bad, 3.2, "none"),
    };
    push(out, format_args!("<polyline points=\"{}\" {attrs}/>", route.outline()));
    if let Some(path) = fault_sign(&connection, &route) {
        let style = style("none", colour, 2.6, "none");
        push(out, format_args!("<path d=\"{path}\" {style} stroke-linecap=\"round\"/>"));
    }
}
