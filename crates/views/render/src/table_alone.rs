//! The logs or a table in place of the cluster: how large they are drawn, and what each row says
//! about its node.

use scene::geometry::to_f64;
use scene::{Actor, Lifecycle, LogPanel, Panel, Scene};

use crate::log_columns::{GAP, column_width, non_column_width};

/// The factors by which a table can be enlarged, in percent, as in `tables.css`.
const ZOOMS: [u16; 7] = [100, 115, 130, 150, 175, 200, 240];
/// The width of the column with the state of each node, as in `tables.css`.
pub const STATE_WIDTH: f64 = 150.0;
/// The height of a row of logs, and that of the heading and the footer together.
const LOG_HEIGHTS: (f64, f64) = (35.0, 66.0);
/// The same for a table of rounds.
const GRID_HEIGHTS: (f64, f64) = (30.0, 56.0);
/// The width of a column of a table, and the least and the most that all of them need.
const GRID_WIDTHS: (f64, f64, f64) = (150.0, 400.0, 800.0);

/// How a table fills the room of the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fit {
    /// The enlargement, in percent.
    pub percent: u16,
    /// Whether the logs leave room for the [`state`] of their nodes.
    pub has_states: bool,
}

impl Fit {
    /// The largest size at which this table fits a room. So do those that a script has `planned`,
    /// so that the size stays the same from stop to stop.
    pub fn new(
        table: &Panel,
        planned: &[Panel],
        scene: &Scene,
        (width, height): (f64, f64),
    ) -> Self {
        let is_alike =
            |panel: &&Panel| std::mem::discriminant(*panel) == std::mem::discriminant(table);
        let sizes = planned.iter().filter(is_alike).chain([table]).map(|panel| size(panel, scene));
        let (mut needed_width, needed_height) =
            sizes.fold((0.0_f64, 0.0_f64), |all, size| (all.0.max(size.0), all.1.max(size.1)));
        let has_states = matches!(table, Panel::Log(_)) && needed_width + STATE_WIDTH <= width;
        if has_states {
            needed_width += STATE_WIDTH;
        }
        let zoom_max = (width / needed_width).min(height / needed_height);
        let percent = ZOOMS.into_iter().rfind(|percent| f64::from(*percent) <= 100.0 * zoom_max);
        Self { percent: percent.unwrap_or(ZOOMS[0]), has_states }
    }

    /// The enlargement as a factor.
    pub fn zoom(self) -> f64 {
        f64::from(self.percent) / 100.0
    }

    /// The width that the states take from the columns of the logs.
    pub const fn state_width(self) -> f64 {
        if self.has_states { STATE_WIDTH } else { 0.0 }
    }
}

/// The width and the height of a table that is not enlarged.
fn size(panel: &Panel, scene: &Scene) -> (f64, f64) {
    let height = |rows: usize, (row, rest): (f64, f64)| to_f64(rows) * row + rest;
    match panel {
        Panel::Log(log) => (width_of_logs(log, scene), height(log.rows.len(), LOG_HEIGHTS)),
        Panel::Grid(grid) => {
            let (column, least, most) = GRID_WIDTHS;
            let width = (to_f64(grid.columns.len() + 1) * column).clamp(least, most);
            (width, height(grid.rows_max, GRID_HEIGHTS))
        }
        Panel::Table(_)
        | Panel::Quorum(_)
        | Panel::Tree(_)
        | Panel::Console(_)
        | Panel::Chart(_) => (0.0, 0.0),
    }
}

/// The width of all columns, and of the empty one for the next entry.
pub(crate) fn width_of_logs(log: &LogPanel, scene: &Scene) -> f64 {
    let columns = (log.first..=log.end() + 1).map(|index| column_width(log, index) + GAP);
    non_column_width(log, scene) + columns.sum::<f64>()
}

/// What the cluster would have shown of a node: its role and its term, and a line below them.
pub fn state(actor: &Actor) -> [String; 2] {
    let role = match actor.lifecycle {
        Lifecycle::Crashed => return ["crashed".to_owned(), String::new()],
        Lifecycle::Wiped => return ["disk lost".to_owned(), String::new()],
        Lifecycle::Paused => "paused",
        Lifecycle::Up => &actor.role,
    };
    let heading =
        if actor.mark.is_empty() { role.to_owned() } else { format!("{role} · {}", actor.mark) };
    let line = actor.state.iter().find(|line| !line.is_implied).map(|line| line.text.clone());
    [heading, actor.tally.map(|tally| tally.describe()).or(line).unwrap_or_default()]
}
