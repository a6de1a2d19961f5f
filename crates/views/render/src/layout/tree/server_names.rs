//! Puts the display names of a tree's servers into the gaps around them. These servers have no area
//! for a label, because the tree is about their clients.

use scene::geometry::{Rect, clamp, to_f64};
use scene::{Actor, Scene};

use super::TreeText;
use super::frame::{ActorPosition, Frame};
use super::label_writer::LabelWriter;
use crate::layout::{Anchor, Label, name};
use crate::measure::{self, Face};

/// The distance between a server and its name.
const GAP: f64 = 3.0;
/// The widths at which a name is tried: first whole, in up to three lines, and then truncated to one.
const WIDTHS: [f64; 7] = [210.0, 120.0, 100.0, 76.0, 60.0, 48.0, 36.0];
const LINES_MAX: usize = 3;

/// The label of each server. It is empty if not even the start of its name finds room.
pub(super) fn lay_out(
    scene: &Scene,
    frame: &Frame,
    texts: &[TreeText],
    names: name::Place,
) -> Vec<Label> {
    let bodies = frame.servers.iter().map(|server| Rect::square(server.centre, server.radius));
    let mut taken: Vec<Rect> = bodies.chain(texts.iter().map(TreeText::bounds)).collect();
    let mut labels = Vec::new();
    for server in &frame.servers {
        let actor = scene.actor(server.id).filter(|actor| names.is_label_of(actor));
        let label = actor.and_then(|actor| place(scene, actor, server, frame, &taken));
        // Two names in a row must not read as one.
        let widened = |area: Rect| Rect { x: area.x - GAP, width: area.width + 2.0 * GAP, ..area };
        taken.extend(label.as_ref().map(|label| widened(label.bounds)));
        labels.push(label.unwrap_or_else(|| Label { bounds: server.label, ..Label::default() }));
    }
    labels
}

/// The width for a name in a row with these others: an equal share, and what they leave of theirs.
fn share_of_row(width: f64, others: &[&str]) -> f64 {
    let equal = width / to_f64(others.len() + 1);
    let needs = others.iter().map(|name| (measure::width(name, Face::Role) + GAP).min(equal));
    width - needs.sum::<f64>()
}

/// The fullest form of a name that is free on some side of its server.
fn place(
    scene: &Scene,
    actor: &Actor,
    server: &ActorPosition,
    frame: &Frame,
    taken: &[Rect],
) -> Option<Label> {
    let mut regions = frame.regions.iter().map(|region| region.area);
    let bounds = regions.find(|area| area.contains(server.centre)).unwrap_or(frame.group);
    let peers: Vec<_> = frame.servers.iter().filter(|peer| bounds.contains(peer.centre)).collect();
    let is_upper = peers.iter().all(|peer| server.centre.y <= peer.centre.y + 1.0)
        && peers.iter().any(|peer| server.centre.y + 1.0 < peer.centre.y);
    let row = peers.iter().filter(|peer| (peer.centre.y - server.centre.y).abs() < 1.0);
    let others: Vec<&str> =
        row.filter(|peer| peer.id != server.id).map(|peer| scene.shown_name(peer.id)).collect();
    let share = share_of_row(bounds.width, &others) - GAP;
    let body = Rect::square(server.centre, server.radius + GAP);
    let widths = WIDTHS.map(|width| width.min(share));
    let is_whole =
        |width: &f64| name::lines(&actor.display_name, *width, usize::MAX).0.len() <= LINES_MAX;
    let whole = widths.into_iter().filter(is_whole).map(|width| (width, LINES_MAX));
    // A name is better whole in the body than truncated beside it.
    let needs_label = name::size_within(actor, server.radius).is_none();
    let truncated = widths.into_iter().filter(|_| needs_label).map(|width| (width, 1));
    for (width, lines_max) in whole.chain(truncated) {
        let write = |area: Rect| {
            let mut writer = LabelWriter::new(area, Anchor::Middle);
            writer.name(actor, lines_max);
            writer.finish()
        };
        let size = write(Rect::new(0.0, 0.0, width, bounds.height)).bounds;
        let x = clamp(server.centre.x - size.width / 2.0, bounds.x, bounds.right() - size.width);
        let y = server.centre.y - size.height / 2.0;
        let (above, below) = ((x, body.y - size.height), (x, body.bottom()));
        let (right, left) = ((body.right(), y), (body.x - size.width, y));
        let sides =
            if is_upper { [above, right, left, below] } else { [below, right, left, above] };
        let mut areas = sides.into_iter().map(|(x, y)| Rect { x, y, ..size });
        let is_free = |area: &Rect| {
            bounds.inflated(1.0).encloses(area) && !taken.iter().any(|other| other.overlaps(area))
        };
        if let Some(area) = areas.find(is_free) {
            let x = area.centre().x - width / 2.0;
            return Some(write(Rect::new(x, area.y, width, bounds.height)));
        }
    }
    None
}
