//! A scene as a figure for print: of a given width, and only as high as its content needs.

use scene::geometry::Point;
use scene::{Panel, Scene};

use super::{Theme, describe_actors, document, logs, paint_with_logs, stage, stage_height};
use crate::layout::{Layout, arrange};

/// The heights that are tried for a stage. With its caption, a wide figure then takes between a
/// quarter and a third of a page.
const HEIGHTS: [f64; 3] = [262.0, 310.0, 356.0];
/// The same for a wide stage above its panels.
const HEIGHTS_ABOVE: [f64; 3] = [220.0, 262.0, 310.0];
/// The same for a narrow stage above its panels, which together take half a page.
const HEIGHTS_NARROW: [f64; 3] = [290.0, 310.0, 330.0];
/// A stage is too low if its text is scaled down further than this.
const ZOOM_MIN: f64 = 0.95;
/// The width of the logs beside a stage.
const LOGS_WIDTH: f64 = 340.0;
/// A figure is wide from this width on.
const WIDE: f64 = LOGS_WIDTH + 400.0;

/// The cluster and its panels as an SVG document. In a wide one, the logs stand beside the stage.
pub fn paint_figure(scene: &Scene, width: f64, theme: &Theme) -> String {
    let log =
        scene.panels.iter().find_map(|it| if let Panel::Log(log) = it { Some(log) } else { None });
    let Some(log) = log.filter(|_| WIDE <= width) else {
        let heights = match (WIDE <= width, scene.has_tiers()) {
            (false, _) => HEIGHTS_NARROW,
            (true, true) => HEIGHTS_ABOVE,
            (true, false) => HEIGHTS,
        };
        return paint_with_logs(scene, &lowest_layout(scene, width, heights), theme);
    };
    let layout = lowest_layout(scene, width - LOGS_WIDTH, HEIGHTS);
    let height = stage_height(scene, &layout).max(logs::height(log));
    let corner = Point::new(layout.width, (height - logs::height(log)) / 2.0);
    let body = stage(scene, &layout, theme) + &logs::paint(scene, log, corner, LOGS_WIDTH, theme);
    document((width, height), theme, &describe_actors(scene), &body)
}

/// The layout on the lowest of these stages that has legible and complete labels, or else on the
/// highest.
fn lowest_layout(scene: &Scene, width: f64, [lower @ .., highest]: [f64; 3]) -> Layout {
    let is_legible = |layout: &Layout| {
        ZOOM_MIN <= layout.zoom && !layout.placements.iter().any(|it| it.label.omits_key_line)
    };
    let mut layouts = lower.into_iter().map(|height| arrange(scene, width, height));
    layouts.find(is_legible).unwrap_or_else(|| arrange(scene, width, highest))
}
