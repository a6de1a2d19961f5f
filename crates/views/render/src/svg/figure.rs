//! A scene as a figure for print: of a given width, and only as high as legible text needs.

use scene::geometry::Point;
use scene::{Panel, Scene};

use super::{Theme, describe_actors, document, logs, paint, paint_with_logs, stage, stage_height};
use crate::layout::{Layout, arrange};

/// The heights that are tried for the stage.
const HEIGHTS: [f64; 5] = [220.0, 260.0, 300.0, 360.0, 440.0];
/// The width of the logs beside a stage, and the least that they leave to it.
const LOGS_WIDTH: f64 = 370.0;
const STAGE_WIDTH_MIN: f64 = 400.0;

/// The stage and its panels as an SVG document. Logs stand beside the stage if the width allows.
pub fn paint_figure(scene: &Scene, width: f64, theme: &Theme) -> String {
    let has_tree = scene.panels.iter().any(|panel| matches!(panel, Panel::Tree(_)));
    let log =
        scene.panels.iter().find_map(|it| if let Panel::Log(log) = it { Some(log) } else { None });
    let Some(log) = log.filter(|_| !has_tree && STAGE_WIDTH_MIN + LOGS_WIDTH <= width) else {
        return paint_with_logs(scene, &lowest_layout(scene, width), theme);
    };
    let layout = lowest_layout(scene, width - LOGS_WIDTH);
    let height = stage_height(scene, &layout).max(logs::height(log));
    let corner = Point::new(layout.width, (height - logs::height(log)) / 2.0);
    let body = stage(scene, &layout, theme) + &logs::paint(scene, log, corner, LOGS_WIDTH, theme);
    document((width, height), theme, &describe_actors(scene), &body)
}

/// Like [`paint_figure`], without the panels.
pub fn paint_stage_figure(scene: &Scene, width: f64, theme: &Theme) -> String {
    paint(scene, &lowest_layout(scene, width), theme)
}

/// The lowest layout whose text is not scaled down and whose labels omit nothing more than on the
/// highest stage.
fn lowest_layout(scene: &Scene, width: f64) -> Layout {
    let lines =
        |layout: &Layout| layout.placements.iter().map(|it| it.label.lines.len()).sum::<usize>();
    let [lower @ .., highest] = HEIGHTS;
    let highest = arrange(scene, width, highest);
    // A role that the title of a tier repeats is no loss.
    let spare_lines = if scene.has_tiers() { scene.actors.len() } else { 0 };
    let is_legible = |layout: &Layout| {
        highest.zoom.min(1.0) <= layout.zoom && lines(&highest) <= lines(layout) + spare_lines
    };
    let found = lower.into_iter().map(|height| arrange(scene, width, height)).find(is_legible);
    found.unwrap_or(highest)
}
