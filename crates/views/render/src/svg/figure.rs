//! A scene with its panels: as a figure that is only as high as its content needs, or filling a screen.

use scene::geometry::Point;
use scene::{LogPanel, Panel, Scene};

use super::{
    Theme, describe_actors, document, grid, logs, paint_with_logs, stage, stage_and_logs,
    stage_height,
};
use crate::layout::{Layout, arrange};
use crate::log_columns::{self, OPEN_ENDED_ROOM};
use crate::shapes::number;
use crate::table_alone::{Fit, width_of_logs};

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
/// The most of its width that the page gives to logs, as in `frame.css`.
const LOGS_SHARE_MAX: f64 = 0.38;
/// More logs than this, below the stage, would take half of a slide's height.
const ROWS_BELOW_MAX: usize = 3;
/// The height of the page's tables, against that of the painted ones.
const PAGE_TABLE_RATIO: f64 = 0.9;
/// A figure is wide from this width on.
const WIDE: f64 = LOGS_WIDTH + 400.0;

/// The cluster and its panels as an SVG document. In a wide one, the logs stand beside the stage.
pub fn paint_figure(scene: &Scene, width: f64, theme: &Theme) -> String {
    let Some(log) = log_of(&scene.panels).filter(|_| WIDE <= width) else {
        let heights = match (WIDE <= width, scene.has_tiers()) {
            (false, _) => HEIGHTS_NARROW,
            (true, true) => HEIGHTS_ABOVE,
            (true, false) => HEIGHTS,
        };
        return paint_with_logs(scene, &lowest_layout(scene, width, heights), theme);
    };
    beside(scene, &lowest_layout(scene, width - LOGS_WIDTH, HEIGHTS), log, (LOGS_WIDTH, 1.0), theme)
}

/// The cluster and its panels in a room of this size, about where the page has them. `planned` are
/// the panels as the script leaves them, for which the page makes room from the start.
pub fn paint_screen(
    scene: &Scene,
    (width, height): (f64, f64),
    planned: Option<&[Panel]>,
    theme: &Theme,
) -> String {
    if WIDE <= width
        && let Some(log) = log_of(&scene.panels)
        && let Some(room) = room_beside(scene, log, planned)
    {
        let zoom = log_zoom(log, room, width);
        let side = (f64::from(room) * zoom).min(LOGS_SHARE_MAX * width);
        return beside(scene, &arrange(scene, width - side, height), log, (side, zoom), theme);
    }
    let whole = arrange(scene, width, height);
    let panels = stage_and_logs(scene, &whole, theme).1 - stage_height(scene, &whole);
    paint_with_logs(
        scene,
        &arrange(scene, width, (height - PAGE_TABLE_RATIO * panels).max(height / 2.0)),
        theme,
    )
}

/// The logs or the table, if they take the place of the cluster. Without a height, the picture is
/// as high as they need.
pub fn paint_table_alone(
    scene: &Scene,
    (width, height): (f64, Option<f64>),
    planned: &[Panel],
    theme: &Theme,
) -> Option<String> {
    let table = scene.table_alone()?;
    let fit = Fit::new(table, planned, scene, (width, height.unwrap_or(HEIGHTS[2])));
    let zoom = fit.zoom();
    let room = width / zoom;
    let (body, own_height) = match table {
        Panel::Log(log) => {
            let planned = planned.iter().filter_map(|panel| log_of(std::slice::from_ref(panel)));
            let widest =
                planned.chain([log]).map(|log| width_of_logs(log, scene)).fold(0.0, f64::max);
            let left = ((room - widest - fit.state_width()) / 2.0).max(0.0);
            let widths = (room - left, fit.state_width());
            (logs::paint_table(scene, log, Point::new(left, 0.0), widths, theme), logs::height(log))
        }
        Panel::Grid(table) => grid::paint(table, &scene.spotlight, 0.0, room, theme),
        Panel::Table(_)
        | Panel::Quorum(_)
        | Panel::Tree(_)
        | Panel::Console(_)
        | Panel::Chart(_) => return None,
    };
    let height = height.unwrap_or(0.0).max(zoom * own_height);
    let top = number((height - zoom * own_height) / 2.0);
    let body = format!("<g transform=\"translate(0 {top}) scale({zoom})\">\n{body}</g>\n");
    Some(document((width, height), theme, &describe_actors(scene), &body))
}

/// The width beside the stage, and the height below it, that the page keeps free for logs which a
/// script hides until later.
pub fn room_of_hidden_logs(scene: &Scene, width: f64, planned: &[Panel]) -> (f64, f64) {
    match (log_of(&scene.panels), log_of(planned), log_columns::room(planned, scene)) {
        (None, Some(log), Some(room)) if WIDE <= width => {
            (f64::from(room) * log_zoom(log, room, width), 0.0)
        }
        (None, Some(log), Some(_)) => (0.0, PAGE_TABLE_RATIO * logs::height(log)),
        _ => (0.0, 0.0),
    }
}

/// The width of logs beside the stage. `None` if they belong below it.
fn room_beside(scene: &Scene, log: &LogPanel, planned: Option<&[Panel]>) -> Option<u16> {
    match planned.map(|panels| log_columns::room(panels, scene)) {
        Some(Some(room)) => Some(room),
        // They outgrow every room, and show more of their entries below.
        Some(None) if log.rows.len() <= ROWS_BELOW_MAX => None,
        Some(None) | None => Some(OPEN_ENDED_ROOM),
    }
}

/// How much the player enlarges short logs in a wide window: see `web/style/player.css`.
fn log_zoom(log: &LogPanel, room: u16, width: f64) -> f64 {
    match room {
        _ if width < 900.0 || 5 < log.rows.len() => 1.0,
        ..=240 => 1.4,
        241..=320 => 1.2,
        _ => 1.0,
    }
}

fn log_of(panels: &[Panel]) -> Option<&LogPanel> {
    panels.iter().find_map(|it| if let Panel::Log(log) = it { Some(log) } else { None })
}

/// The stage, and beside it logs that are enlarged by `zoom` to the width `side`.
fn beside(
    scene: &Scene,
    layout: &Layout,
    log: &LogPanel,
    (side, zoom): (f64, f64),
    theme: &Theme,
) -> String {
    let height = stage_height(scene, layout).max(zoom * logs::height(log));
    let corner = Point::new(layout.width / zoom, (height / zoom - logs::height(log)) / 2.0);
    let mut logs = logs::paint_table(scene, log, corner, (side / zoom, 0.0), theme);
    if 1.0 < zoom {
        logs = format!("<g transform=\"scale({zoom})\">\n{logs}</g>\n");
    }
    let body = stage(scene, layout, theme) + &logs;
    document((layout.width + side, height), theme, &describe_actors(scene), &body)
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
