//! The stage from back to front: shaded regions, titles, links, nodes and messages.

use scene::geometry::Point;
use scene::{Connection, LinkState, Scene, Usage};

use super::{TextStyle, Theme, messages, node, push, style, write_box, write_cross, write_text};
use crate::layout::{Anchor, Layout, Region};
use crate::measure::Face;
use crate::shapes::decimal;

pub(super) fn paint(scene: &Scene, layout: &Layout, theme: &Theme) -> String {
    let mut out = format!("<g transform=\"scale({})\">\n", decimal(layout.zoom, 4));
    for (region, colour) in [(&layout.minority, theme.warn), (&layout.quorum, theme.good)] {
        if let Some(region) = region {
            shade(&mut out, region, colour);
        }
    }
    for title in &layout.titles {
        push(&mut out, format_args!("<g transform=\"{}\">", title.transform()));
        let style =
            TextStyle { weight: 650, ..TextStyle::new(Face::Note, Anchor::Middle, theme.soft) };
        write_text(&mut out, Point::default(), style, &title.text);
        push(&mut out, format_args!("</g>"));
    }
    for connection in scene.connections() {
        link(&mut out, connection, layout, theme);
    }
    for placement in &layout.placements {
        node::paint(&mut out, scene, placement, theme);
    }
    messages::paint(&mut out, scene, layout, theme);
    out + "</g>\n"
}

fn shade(out: &mut String, region: &Region, colour: &str) {
    push(out, format_args!("<g opacity=\"0.2\" fill=\"{colour}\">"));
    for area in &region.areas {
        write_box(out, *area, 14.0, "");
    }
    let style = style("none", colour, 14.0, "none");
    for points in &region.wires {
        push(out, format_args!("<polyline points=\"{points}\" {style}/>"));
    }
    push(out, format_args!("</g>"));
}

fn link(out: &mut String, connection: Connection, layout: &Layout, theme: &Theme) {
    let Some(route) = layout.route(connection.from, connection.to) else { return };
    // In a partition the cut links recede, so that those within each side stand out.
    let is_split = layout.minority.is_some();
    let (colour, dashes, cut_at) = match connection.fault {
        None => (if is_split { theme.soft } else { theme.line }, "none", None),
        Some(LinkState::Cut) => (theme.bad, "2 6", Some(0.5)),
        Some(LinkState::CutOneWay) => (theme.bad, "6 3", Some(0.8)),
        Some(LinkState::Slow) => (theme.warn, "9 6", None),
    };
    let width = if is_split && connection.fault == Some(LinkState::Cut) { 0.6 } else { 1.4 };
    let attrs = match connection.usage.filter(|_| connection.fault.is_none()) {
        None => style("none", colour, width, dashes),
        Some(Usage::Control) => style("none", theme.faint, 1.0, "4 4"),
        Some(Usage::Requests) => style("none", theme.good, 2.0, "none") + " opacity=\"0.4\"",
        Some(Usage::Failures) => style("none", theme.bad, 3.2, "none"),
    };
    push(out, format_args!("<polyline points=\"{}\" {attrs}/>", route.outline()));
    if let Some(fraction) = cut_at.filter(|_| !connection.is_bundled) {
        write_cross(out, route.pose(fraction).0, 4.0, colour);
    }
}
