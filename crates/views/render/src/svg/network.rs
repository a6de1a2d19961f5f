//! Paints the state of the network: the sides of a partition with the walls between them, and the
//! text on links.

use scene::Tone;

use super::{TextStyle, Theme, push, style, write_box, write_text};
use crate::layout::{Anchor, LinkNote, PartitionLayout};
use crate::measure::Face;
use crate::shapes::polygon_path;

pub(super) fn partition(out: &mut String, partition: &PartitionLayout, theme: &Theme) {
    for region in &partition.regions {
        let colour = theme.text(region.tone);
        let [plain, good, warning] = theme.washes;
        let wash = match region.tone {
            Tone::Good => good,
            Tone::Warning => warning,
            Tone::Plain | Tone::Bad | Tone::Term(_) | Tone::Value(_) => plain,
        };
        push(out, format_args!("<path d=\"{}\" fill=\"{wash}\"/>", polygon_path(&region.corners)));
        for line in &region.heading {
            let style = TextStyle::new(Face::Headline, Anchor::Middle, colour);
            write_text(out, line.baseline(), TextStyle { size: line.size, ..style }, &line.text);
        }
    }
    let style = style("none", theme.bad, 3.0, "none") + " stroke-linejoin=\"round\"";
    for wall in &partition.walls {
        push(out, format_args!("<polyline points=\"{}\" {style}/>", wall.outline()));
    }
}

pub(super) fn note(out: &mut String, note: &LinkNote, theme: &Theme) {
    let colour = theme.text(note.tone);
    let edge = if note.tone == Tone::Plain { theme.line } else { colour };
    write_box(out, note.area, 4.0, &style(theme.paper, edge, 1.0, "none"));
    write_text(
        out,
        note.baseline(),
        TextStyle::new(LinkNote::FACE, Anchor::Middle, colour),
        &note.text,
    );
}
