//! A scene as a figure for print: of a given width, and only as high as legible text needs.

use scene::geometry::Point;
use scene::{Panel, Scene};

use super::{Theme, describe_actors, document, logs, paint, paint_with_logs, stage, stage_height};
use crate::layout::{Layout, arrange};

/// The heights that are tried for a stage beside the logs, and for one above something else.
const HEIGHTS_BESIDE: [f64; 3] = [262.0, 310.0, 356.0];
const HEIGHTS_ABOVE: [f64; 3] = [200.0, 240.0, 290.0];
/// A stage is too low if its text is scaled down further than this.
const ZOOM_MIN: f64 = 0.95;
/// The width of the logs beside a stage, and the least that they leave to it.
const LOGS_WIDTH: f64 = 370.0;
const STAGE_WIDTH_MIN: f64 = 400.0;

/// The stage and its panels as an SVG document. Logs stand beside the stage if the width allows.
pub fn paint_figure(scene: &Scene, width: f64, theme: &Theme) -> String {
    let has_tree = scene.panels.iter().any(|panel| matches!(panel, Panel::Tree(_)));
    let log =
        scene.panels.iter().find_map(|it| if let Panel::Log(log) = it { Some(log) } else { None });
    let Some(log) = log.filter(|_| !has_tree && STAGE_WIDTH_MIN + LOGS_WIDTH <= width) else {
        return paint_with_logs(scene, &lowest_layout(scene, width, HEIGHTS_ABOVE), theme);
    };
    let layout = lowest_layout(scene, width - LOGS_WIDTH, HEIGHTS_BESIDE);
    let height = stage_height(scene, &layout).max(logs::height(log));
    let corner = Point::new(layout.width, (height - logs::height(log)) / 2.0);
    let body = stage(scene, &layout, theme) + &logs::paint(scene, log, corner, LOGS_WIDTH, theme);
    document((width, height), theme, &describe_actors(scene), &body)
}

/// Like [`paint_figure`], without the panels.
pub fn paint_stage_figure(scene: &Scene, width: f64, theme: &Theme) -> String {
    paint(scene, &lowest_layout(scene, width, HEIGHTS_ABOVE), theme)
}

/// The layout on the lowest of these stages on which the text is legible, or else on the highest.
fn lowest_layout(scene: &Scene, width: f64, [lower @ .., highest]: [f64; 3]) -> Layout {
    let mut layouts = lower.into_iter().map(|height| arrange(scene, width, height));
    layouts.find(|it| ZOOM_MIN <= it.zoom).unwrap_or_else(|| arrange(scene, width, highest))
}
