//! The geometry of the spotlight, which highlights what a caption is about (its *subjects*). All
//! painters share it: the halos behind subjects, and the choice of the messages that keep their
//! labels.

use scene::Order;
use scene::geometry::Rect;
use scene::{Prominence, Scene};

use crate::layout::{Layout, Marker, Placement, Traffic};
use crate::shapes;

/// The opacity of a halo.
pub const HALO_OPACITY: f64 = 0.3;
/// The opacity of a receded message or link.
pub const RECEDED_OPACITY: f64 = 0.3;
/// How far a halo reaches beyond its subject.
const HALO: f64 = 6.0;
/// More different labels than this would compete with the subjects.
const LABELS_MAX: usize = 2;

/// The halo of a node: its box, and the radius of its corners.
pub fn node_halo(layout: &Layout, placement: &Placement) -> (Rect, f64) {
    if let Some(tree) = &layout.tree {
        return tree.halo(placement);
    }
    let (centre, outer) = (placement.centre, shapes::outer_radius(placement.radius));
    // The halo stops short of the label.
    let distances = placement.label.lines.iter().map(|line| line.area.distance(centre) - 1.5);
    // In a tier, it also stays within its cell, so that two never touch.
    let reach = (outer + HALO).min(if placement.is_framed {
        placement.frame.height / 2.0
    } else {
        f64::MAX
    });
    let radius = distances.fold(reach, f64::min).max(outer);
    (Rect::square(centre, radius), radius)
}

/// The halo of the message at this index of the scene: around its label, or else around its dot.
pub fn message_halo(traffic: &Traffic, packet: usize) -> Option<Rect> {
    let pill = traffic.pills().iter().find(|it| it.marker.packet == packet).map(|it| it.area);
    let marker = traffic.markers().iter().find(|it| it.packet == packet);
    let area = pill.or(marker.map(|it| Rect::square(it.pose.point, it.radius)))?;
    Some(area.inflated(HALO - 1.0))
}

/// Moves the label of a broadcast to its subjects. If the labels would crowd, only subjects keep one.
pub(crate) fn label_subjects(markers: &mut [Marker], scene: &Scene) {
    let spotlight = &scene.spotlight;
    if spotlight.is_empty() {
        return;
    }
    let is_subject = |packet| spotlight.of_packet(packet) == Prominence::Highlighted;
    let labelled = markers.iter().filter(|it| 0 < it.label_count);
    let mut tags: Vec<&str> = labelled.map(|it| scene.packets[it.packet].tag.as_str()).collect();
    tags.order_by(Ord::cmp);
    tags.dedup();
    let subjects: Vec<_> = scene.packets.iter().filter(|it| is_subject(it)).collect();
    for marker in markers {
        let packet = &scene.packets[marker.packet];
        let is_copy = subjects.iter().any(|subject| subject.tag == packet.tag);
        if !is_subject(packet) && (is_copy || LABELS_MAX < tags.len()) {
            marker.label_count = 0;
        }
    }
}

#[cfg(test)]
mod tests {
    use scene::Subject;

    use super::*;
    use crate::cast::{Colour, Paint};
    use crate::layout::arrange;
    use crate::layout::tests::{packet, scene};
    use crate::svg::{self, Theme};

    /// Node 0 sends each tag to nodes 1 and 2, and the first tag's copy to node 2 is the subject.
    fn highlighted_scene(tags: &[&str]) -> Scene {
        let mut scene = Scene { at_us: 1_500, ..scene(5, 0) };
        let copies = |to| tags.iter().map(move |tag| packet(0, to, tag));
        scene.packets = copies(1).chain(copies(2)).collect();
        scene.spotlight.subjects = vec![Subject::Packet(packet(0, 2, tags[0]).id)];
        scene
    }

    fn labels(scene: &Scene) -> Vec<(String, u8)> {
        let traffic = Traffic::from_scene(scene, &arrange(scene, 1_280.0, 720.0));
        let receiver = |marker: &Marker| scene.packets[marker.packet].to;
        traffic.pills().iter().map(|it| (it.text.clone(), receiver(&it.marker))).collect()
    }

    #[test]
    fn crowded_picture_labels_only_highlighted_messages() {
        let few = labels(&highlighted_scene(&["a", "b"]));
        assert!(few.len() == 2 && few.contains(&("a".to_owned(), 2)), "{few:?}");
        assert_eq!(labels(&highlighted_scene(&["a", "b", "c"])), [("a".to_owned(), 2)]);
    }

    #[test]
    fn svg_highlights_subjects_and_dims_the_rest() {
        let mut scene = scene(3, 0);
        scene.actors.iter_mut().for_each(|actor| actor.tone = scene::Tone::Term(2));
        let counts = |scene: &Scene| {
            let svg = svg::paint(scene, &arrange(scene, 960.0, 540.0), &Theme::LIGHT);
            let halo = format!("opacity=\"{HALO_OPACITY}\"/>");
            let pale = Theme::LIGHT.paint(Paint::Wash(Colour::Term(1)));
            [halo, pale].map(|it| svg.matches(&it).count())
        };
        assert_eq!(counts(&scene), [0, 0]);
        scene.spotlight.subjects.push(Subject::Actor(0));
        assert_eq!(counts(&scene), [1, 2]);
    }
}
