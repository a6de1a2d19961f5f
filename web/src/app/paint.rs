//! Paints the parts that move in every frame, without the virtual DOM.

use render::svg::Theme;
use run_format::Arrangement;
use scene::Point;

use super::controls;
use crate::features::timeline::{CLOCK_ID, PLAYHEAD_ID, Scale};
use crate::pane::Pane;
use crate::pane::paint::{paint_gauges, paint_message_halos, paint_messages};
use crate::pane::surface::Surface;
use crate::ports::{frames, gauges};
use crate::session::player::Player;
use crate::ui::spotlight::Layer;
use crate::ui::widgets::seconds;
use crate::workspace::Workspace;

/// Paints the messages and the sequence diagrams of all panes.
///
/// Drawing text on a canvas makes the browser apply all pending changes of style. So during
/// playback this comes before every change to the document.
pub(super) fn paint_canvases(workspace: &mut Workspace, theme: &Theme) {
    let (motion, arrangement) = (workspace.session.player.motion, workspace.arrangement());
    let is_playing = workspace.session.player.is_playing();
    for pane in workspace.session.runs.iter_mut() {
        let at_us = shown_us(pane, &workspace.session.player);
        pane.data.motion = motion;
        if arrangement != Arrangement::Sequence {
            paint_messages(pane, at_us, motion);
            if is_playing {
                let Surface { recent_messages, traffic, .. } = &mut pane.surface;
                recent_messages.record(traffic, &pane.data.frame, at_us, frames::now_ms());
            }
        }
        if arrangement != Arrangement::Cluster {
            pane.diagram.suggest_level(workspace.view.diagram_level());
            (controls::loaded().paint_diagram)(pane, at_us, theme);
        }
    }
}

/// Updates the timers and halos of all panes, the clock and the playhead.
pub(super) fn paint_elements(workspace: &Workspace, timeline_width: f64) {
    let arrangement = workspace.arrangement();
    for pane in workspace.session.runs.in_order() {
        if arrangement != Arrangement::Sequence {
            paint_message_halos(pane);
            paint_gauges(pane, shown_us(pane, &workspace.session.player));
        }
        if arrangement != Arrangement::Cluster {
            for (subject, id) in Layer::Sequence.halos(pane.slot, &pane.data.frame.scene) {
                let found = pane.diagram.drawing.subject_areas.iter().find(|(it, _)| it == subject);
                gauges::area(&id, found.map_or_default(|(_, area)| *area));
            }
        }
    }
    let pane = workspace.pane();
    let at_us = shown_us(pane, &workspace.session.player);
    let scale = Scale::new(pane.data.timeline.tip_us, &pane.data.stop_times_us);
    gauges::text(CLOCK_ID, &seconds(at_us));
    gauges::translate(PLAYHEAD_ID, Point::new(scale.fraction(at_us) * timeline_width, 0.0));
}

/// The time of a pane's picture, which stays behind during a seek.
fn shown_us(pane: &Pane, player: &Player) -> u64 {
    match player.pending_seek {
        Some(_) => pane.data.frame.position.at_us,
        None => pane.position().at_us,
    }
}
