//! Pointer input on the stage: selecting, context menus, and a line drawn around servers to cut them off.

use scene::Point;
use scene::shapes::number;
use view_model::Selection;
use yew::{AttrValue, Context};

use super::{App, Dialog, Msg, Notice};
use crate::look::ByAddress;
use crate::ports::later::Later;
use crate::ports::{document, gauges};
use crate::stage::{LASSO, Pointed, actor_id};

/// The reach of a link for a pointer, in pixels of the stage.
const LINK_REACH: f64 = 8.0;
/// The duration of a long press, which opens the context menu.
const LONG_PRESS_MS: u32 = 500;
/// Shorter movements of a pointer do not count.
const STILL: f64 = 8.0;

/// A pressed pointer.
#[derive(Default)]
pub(super) struct Pointer {
    down: Option<Point>,
    /// The line drawn so far.
    line: Vec<Point>,
    /// The timer of a long press.
    rest: Option<Later>,
    /// Ignore the next click: it only ends a line or a long press.
    spent: bool,
}

/// What a dialog has paused.
#[derive(Clone, Copy, Default)]
pub(super) enum PausedByDialog {
    /// The run was paused already.
    #[default]
    Nothing,
    /// The run was playing.
    Play,
    /// The run was playing to a pause point.
    WayToPausePoint,
}

impl App {
    pub(super) fn pointed(&mut self, ctx: &Context<Self>, pointed: &Pointed) -> bool {
        match *pointed {
            Pointed::Click(at) => {
                let spent = std::mem::take(&mut self.pane.pointer.spent);
                return !spent && self.pick(at);
            }
            Pointed::Menu(at, seen) => return self.open_menu_at(at, seen),
            Pointed::Down(at, seen, touch) => {
                let at = point(at);
                let ground = self.pane.packet_at(at).or_else(|| self.actor_at(at)).is_none();
                self.pane.pointer = Pointer { down: Some(at), ..Pointer::default() };
                if ground {
                    self.pane.pointer.line.push(at);
                }
                let slot = self.pane.slot;
                let rests =
                    ctx.link().callback(move |()| Msg::Pointed(slot, Pointed::Rests(at, seen)));
                self.pane.pointer.rest = touch.then(|| Later::after(LONG_PRESS_MS, rests));
            }
            Pointed::Rests(at, seen) => {
                self.pane.pointer = Pointer { spent: true, ..Pointer::default() };
                return self.open_menu_at((at.x, at.y), seen);
            }
            Pointed::Move(at) => self.draw_on(point(at)),
            Pointed::Up => return self.close_line(),
            Pointed::Gone => {
                self.pane.pointer = Pointer::default();
                gauges::outline(&self.pane.slot.id(LASSO), "");
            }
        }
        false
    }

    fn draw_on(&mut self, at: Point) {
        let pointer = &mut self.pane.pointer;
        let Some(down) = pointer.down else { return };
        if down.distance(at) < STILL && pointer.line.len() < 2 {
            return;
        }
        pointer.rest = None;
        if pointer.line.last().is_some_and(|last| 2.0 < last.distance(at)) {
            pointer.line.push(at);
            let points =
                pointer.line.iter().map(|at| format!("{},{} ", number(at.x), number(at.y)));
            gauges::outline(&self.pane.slot.id(LASSO), &points.collect::<String>());
        }
    }

    /// Closes the line, and cuts off everything inside it from the rest.
    fn close_line(&mut self) -> bool {
        let line = std::mem::take(&mut self.pane.pointer.line);
        self.pane.pointer = Pointer { spent: 2 < line.len(), ..Pointer::default() };
        gauges::outline(&self.pane.slot.id(LASSO), "");
        if line.len() < 3 {
            return false;
        }
        let actors = self.pane.shown.frame.scene.actors.iter();
        let within = actors.filter(|actor| {
            let place = self.pane.shown.layout.place(actor.id);
            place.is_some_and(|place| encloses(&line, place.centre))
        });
        let names: Vec<String> = within.map(|actor| actor.name.clone()).collect();
        self.partition(&names);
        true
    }

    /// Cuts these off from the rest.
    pub(super) fn partition(&mut self, names: &[String]) {
        if names.is_empty() || names.len() == self.pane.shown.frame.scene.actors.len() {
            let why = "A partition needs two sides: select at least one node, but not all";
            self.notice = Some(Notice::Text(AttrValue::Static(why)));
        } else {
            self.say(&format!("partition {}", names.join(" ")));
        }
    }

    /// Finds what is at this point of the stage: a message, else a server or client, else a link.
    fn at_point(&self, at: Point) -> Option<Selection> {
        let message = self.pane.packet_at(at);
        message.or_else(|| self.actor_at(at)).or_else(|| self.link_at(at))
    }

    fn actor_at(&self, at: Point) -> Option<Selection> {
        let there = self.pane.shown.layout.places.iter().find(|place| place.contains(at));
        there.map(|place| Selection::Actor(place.id))
    }

    fn link_at(&self, at: Point) -> Option<Selection> {
        let shown = &self.pane.shown;
        let lines = shown.frame.scene.connections().into_iter();
        lines
            .filter_map(|line| Some((shown.layout.route(line.from, line.to)?.distance(at), line)))
            .filter(|(distance, _)| *distance <= LINK_REACH)
            .min_by(|a, b| a.0.total_cmp(&b.0))
            .map(|(_, line)| Selection::Link(line.from.min(line.to), line.from.max(line.to)))
    }

    /// Selects the message or the link under a click on the stage, or nothing.
    fn pick(&mut self, at: (f64, f64)) -> bool {
        let at = point(at);
        self.select(self.pane.packet_at(at).or_else(|| self.link_at(at)));
        true
    }

    fn open_menu_at(&mut self, at: (f64, f64), seen: (f64, f64)) -> bool {
        if self.dialog.is_none() {
            let what = self.at_point(point(at));
            self.open_menu(what, seen);
        }
        true
    }

    /// Opens the context menu of the selected thing beside it, for the Menu key.
    pub(super) fn open_menu_of_selection(&mut self) {
        let seen = match &self.pane.selection {
            Some(Selection::Actor(id)) => document::middle_of(&actor_id(self.pane.slot, *id)),
            Some(Selection::Link(..) | Selection::Packet(_)) | None => None,
        };
        let seen = seen.or_else(|| document::middle_of("stage")).unwrap_or_default();
        self.open_menu(self.pane.selection.clone(), seen);
    }

    pub(super) fn open_menu(&mut self, what: Option<Selection>, seen: (f64, f64)) {
        if self.player.playing {
            self.pause_for_dialog();
        }
        let drawer = self.drawer;
        self.select(what);
        self.drawer = drawer;
        self.pane.shown.console =
            ByAddress::new(self.pane.run.lab.console(self.pane.selection.as_ref()));
        self.menu_at = seen;
        self.dialog = Some(Dialog::Menu);
    }

    /// Pauses the run while a dialog is open.
    pub(super) fn pause_for_dialog(&mut self) {
        self.paused_by_dialog = if self.player.is_on_the_way() {
            PausedByDialog::WayToPausePoint
        } else {
            PausedByDialog::Play
        };
        self.pause();
    }

    /// Resumes what a dialog has paused.
    pub(super) fn dialog_closed(&mut self) {
        match std::mem::take(&mut self.paused_by_dialog) {
            PausedByDialog::Nothing => {}
            PausedByDialog::Play => self.play(),
            PausedByDialog::WayToPausePoint => self.reveal(),
        }
    }
}

fn point((x, y): (f64, f64)) -> Point {
    Point::new(x, y)
}

/// Is the point inside the closed line? Counts how often the line crosses the ray to its right.
fn encloses(line: &[Point], at: Point) -> bool {
    let next = line.iter().cycle().skip(1);
    let crossings = line.iter().zip(next).filter(|(a, b)| {
        (a.y <= at.y) != (b.y <= at.y) && at.x < a.x + (at.y - a.y) / (b.y - a.y) * (b.x - a.x)
    });
    crossings.count() % 2 == 1
}
