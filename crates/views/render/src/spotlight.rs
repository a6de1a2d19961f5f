//! The geometry of the spotlight, which all painters share: the halos behind subjects, and the
//! choice of the messages that keep their labels.

use scene::geometry::Rect;
use scene::{Prominence, Scene};

use crate::layout::{Body, Marker, Placement, Traffic};
use crate::shapes;

/// The opacity of a halo.
pub const HALO_OPACITY: f64 = 0.3;
/// The opacity of a receded message.
pub const RECEDED_OPACITY: f64 = 0.3;
/// How far a halo reaches beyond its subject.
const HALO: f64 = 7.0;
/// More different labels than this would compete with the subjects.
const LABELS_MAX: usize = 2;

/// The halo of a node: its box, and the radius of its corners.
pub fn node_halo(placement: &Placement) -> (Rect, f64) {
    match placement.body {
        Body::Node { radius } if !placement.is_framed => {
            let radius = shapes::outer_radius(radius) + HALO;
            (Rect::square(placement.centre, radius), radius)
        }
        Body::Node { .. } | Body::Card(_) => (placement.frame.inflated(HALO), 10.0 + HALO),
    }
}

/// The halo of the message at this index of the scene: around its label, or else around its dot.
pub fn message_halo(traffic: &Traffic, packet: usize) -> Option<Rect> {
    let pill = traffic.pills().iter().find(|it| it.marker.packet == packet).map(|it| it.area);
    let marker = traffic.markers().iter().find(|it| it.packet == packet);
    let area = pill.or(marker.map(|it| Rect::square(it.pose.point, it.radius)))?;
    Some(area.inflated(HALO - 2.0))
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
    tags.sort_unstable();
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
