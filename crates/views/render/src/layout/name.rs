//! Fits the display names of a picture into the bodies, or else into the width of the labels.

use scene::{Actor, ActorId, Scene, Shape, Tone};

use super::Emphasis;
use crate::measure::{self, Face};
use crate::shapes::SIZE_MIN;
use crate::wrap::wrap;

/// The height that a label gains for a name.
pub(super) const HEIGHT: f64 = 18.0;
/// The height of each line of a name at the smallest size.
pub(super) const LINE_MIN: f64 = 15.0;

/// A smaller name is easier to read in the label.
const SIZE_IN_BODY_MIN: f64 = 13.0;

/// Where the names of a picture are. A reader looks for all of them in the same place.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Place {
    Bodies,
    Labels,
}

impl Place {
    /// The bodies, if each of these radii has room for its name.
    pub(super) fn of(scene: &Scene, mut bodies: impl Iterator<Item = (ActorId, f64)>) -> Self {
        let is_too_small = |(id, radius): (ActorId, f64)| {
            let named = scene.actor(id).filter(|actor| actor.is_named() && !actor.is_hidden);
            named.is_some_and(|actor| size_in_body(actor, radius).is_none())
        };
        if bodies.any(is_too_small) { Self::Labels } else { Self::Bodies }
    }

    /// Whether the label of a node begins with a display name.
    pub(super) fn is_label_of(self, actor: &Actor) -> bool {
        actor.is_named() && self == Self::Labels
    }
}

/// The font size of a display name in a body of this radius. `None` if it has no room.
pub(super) fn size_in_body(actor: &Actor, radius: f64) -> Option<f64> {
    size_within(actor, radius).filter(|_| actor.value.is_empty())
}

/// The same for a body of this radius that shows no value.
pub(super) fn size_within(actor: &Actor, radius: f64) -> Option<f64> {
    if !actor.is_named() {
        return None;
    }
    let room = radius * if actor.shape == Shape::Storage { 1.6 } else { 1.72 };
    let width_per_size =
        measure::width(&actor.display_name, Face::Headline) / Face::Headline.size();
    let size = (room / width_per_size).min((radius * 0.52).max(SIZE_IN_BODY_MIN));
    (SIZE_IN_BODY_MIN <= size).then_some(size)
}

/// The `A` of `worker A`, which tells a node from its like.
pub(super) fn suffix(name: &str) -> Option<&str> {
    let (_, last) = name.rsplit_once(' ')?;
    (last.chars().count() <= 2).then_some(last)
}

/// What stands for a name that has no room anywhere: its suffix, or else its first letter.
pub(super) fn monogram(name: &str) -> &str {
    suffix(name).unwrap_or_else(|| &name[..name.chars().next().map_or(0, char::len_utf8)])
}

/// The name of a node that is down recedes with it.
pub(super) const fn emphasis(actor: &Actor) -> Emphasis {
    if actor.lifecycle.is_down() { Emphasis::Muted(Tone::Plain) } else { Emphasis::Normal }
}

/// The lines of a name, and the face in which they fit this width at the smallest size. The last line
/// is truncated only if the name needs more than `lines_max`.
pub(super) fn lines(name: &str, width: f64, lines_max: usize) -> (Vec<String>, Face) {
    let room = |face: Face| width * face.size() / SIZE_MIN;
    let bold = wrap(name, Face::Role, room(Face::Role));
    // Regular type is narrower, which may save a line.
    let regular = wrap(name, Face::Text, room(Face::Text));
    let (lines, face) =
        if regular.len() < bold.len() { (regular, Face::Text) } else { (bold, Face::Role) };
    let is_whole = lines.len() <= lines_max;
    let kept = if is_whole { lines.len() } else { lines_max.saturating_sub(1) };
    let mut rest = name;
    let mut shown = Vec::new();
    for line in &lines[..kept] {
        rest = rest[line.len()..].trim_start();
        shown.push((*line).to_owned());
    }
    if !is_whole {
        shown.push(measure::fit(rest, face, room(face)));
    }
    (shown, face)
}

/// How many lines of a name, from 1 to 3, fit into this height.
pub(super) fn lines_within(height: f64) -> usize {
    1 + usize::from(2.0 * LINE_MIN <= height) + usize::from(3.0 * LINE_MIN <= height)
}
