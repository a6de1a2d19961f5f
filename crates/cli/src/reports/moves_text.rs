//! The part of a report that tells a whiteboard: its moves, its tables, and its late messages.

use std::io::{self, Write};

use playback::{ListedMove, Simulation};
use scene::{GridPanel, LogPanel, Panel, Scene, TreePanel};
use system_api::whiteboard::LateMessage;

use crate::output::write_columns;

/// The most late messages that are listed. The others are older.
const LATE_MAX: usize = 100;

/// What has happened on the whiteboard of a run.
pub(crate) struct MovesReport {
    moves: Vec<ListedMove>,
    late: Vec<LateMessage>,
    is_timed: bool,
    /// Whether the run ends on the whiteboard of a system in which time does not matter.
    pub(crate) is_timeless: bool,
}

impl MovesReport {
    /// `None` unless something has been done on the whiteboard, up to the playhead.
    pub(crate) fn of(simulation: &Simulation) -> Option<Self> {
        let board = simulation.whiteboard();
        let mut moves = board.history();
        moves.retain(|made| made.first_step <= simulation.position().step);
        let late = if simulation.is_on_whiteboard() { board.late_messages() } else { Vec::new() };
        let is_timed = simulation.setup().config().system.spec().whiteboard.is_timed();
        let is_timeless = simulation.is_on_whiteboard() && !is_timed;
        (!moves.is_empty()).then_some(Self { moves, late, is_timed, is_timeless })
    }

    /// Writes each move with its whole caption.
    pub(crate) fn write_moves(&self, out: &mut dyn Write) -> io::Result<()> {
        writeln!(out, "\nMoves")?;
        let width = self.moves.len().to_string().len();
        for (number, made) in (1..).zip(&self.moves) {
            writeln!(out, "  {number:>width$}. {}", made.command)?;
            for line in [&made.summary, &made.detail].into_iter().filter(|line| !line.is_empty()) {
                writeln!(out, "  {:width$}  {line}", "")?;
            }
        }
        Ok(())
    }

    /// Writes what the moves have left: the tables of the scene, and the late messages.
    pub(crate) fn write_state(&self, scene: &Scene, out: &mut dyn Write) -> io::Result<()> {
        for panel in &scene.panels {
            match panel {
                // Where the servers agree by themselves, their logs are beside the point.
                Panel::Log(log) if !self.is_timed => write_logs(log, scene, out)?,
                Panel::Grid(grid) => write_grid(grid, out)?,
                Panel::Tree(tree) => write_tree(tree, out)?,
                Panel::Table(table) if self.is_timed => {
                    let head = [String::new()].into_iter().chain(table.columns.clone()).collect();
                    let rows = table.rows.iter().map(|(actor, cells)| {
                        [name(scene, *actor)].into_iter().chain(cells.clone()).collect()
                    });
                    write_table(&table.title, [head].into_iter().chain(rows).collect(), out)?;
                }
                Panel::Log(_)
                | Panel::Table(_)
                | Panel::Quorum(_)
                | Panel::Console(_)
                | Panel::Chart(_) => {}
            }
        }
        let listed = self.late.iter().take(LATE_MAX);
        let rows = listed.map(|late| vec![late.name.clone(), late.label.clone()]).collect();
        write_table("Late messages, newest first", rows, out)?;
        if self.late.len() > LATE_MAX {
            writeln!(out, "  and {} older ones", self.late.len() - LATE_MAX)?;
        }
        Ok(())
    }
}

fn name(scene: &Scene, actor: scene::ActorId) -> String {
    scene.actor(actor).map_or_default(|actor| actor.shown_name().to_owned())
}

fn write_logs(log: &LogPanel, scene: &Scene, out: &mut dyn Write) -> io::Result<()> {
    let mut rows = Vec::new();
    for row in &log.rows {
        let mut cells = vec![name(scene, row.actor)];
        cells.push(match scene.actor(row.actor) {
            Some(actor) => actor.role.to_lowercase(),
            None => String::new(),
        });
        for index in log.first..=log.last {
            cells.push(row.cell(index).map_or_default(|cell| {
                let mark = if cell.committed { "*" } else { "" };
                let term = if cell.term_name.is_empty() {
                    cell.term.to_string()
                } else {
                    cell.term_name.clone()
                };
                format!("{term}:{}{mark}", cell.text)
            }));
        }
        rows.push(cells);
    }
    let title =
        format!("Logs, from entry {} on; * if the server knows it to be committed", log.first);
    write_table(&title, rows, out)
}

fn write_grid(grid: &GridPanel, out: &mut dyn Write) -> io::Result<()> {
    if grid.rows.is_empty() {
        return Ok(());
    }
    let names = grid.columns.iter().map(ToString::to_string);
    let mut rows = vec![[String::new()].into_iter().chain(names).collect()];
    for row in &grid.rows {
        let cells = row.cells.iter().map(|cell| cell.text.clone());
        rows.push([row.name.clone()].into_iter().chain(cells).collect());
    }
    write_table(&grid.title, rows, out)
}

fn write_tree(tree: &TreePanel, out: &mut dyn Write) -> io::Result<()> {
    let row = |node: &scene::TreeNode| {
        vec![node.path.clone(), node.value.clone(), node.description.to_string()]
    };
    // A key that has just been deleted is still in the picture.
    let nodes = tree.nodes.iter().filter(|node| node.change != scene::TreeChange::Deleted);
    write_table(&tree.title, nodes.map(row).collect(), out)
}

fn write_table(title: &str, mut rows: Vec<Vec<String>>, out: &mut dyn Write) -> io::Result<()> {
    if rows.is_empty() {
        return Ok(());
    }
    writeln!(out, "\n{title}")?;
    for row in &mut rows {
        row[0].insert_str(0, "  ");
    }
    write_columns(&rows, out)
}
