//! Follows the pointer on the drawing of a cluster, and on the blank space around it.
//!
//! The listeners are on the document, so a stroke can begin and end outside the drawing.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_events::{EventListenerOptions, EventListenerPhase};
use js_sys::Reflect;
use scene::{ActorId, Point, Rect};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, EventTarget, KeyboardEvent, MouseEvent, PointerEvent};
use yew::Callback;

use super::listener::Listener;
use super::{bounds, document, events, page, window};

/// The drawings that take input. The one behind a title card is inert.
const DRAWINGS: &str = ".picture:not([inert]) .cluster";
/// The elements that only hold others. A pointer that hits one of them is on blank space.
const BLANK: &str = ".page, .main, .caption-row, .earlier, .earlier ol, .narration, .small-line, .picture, \
    .pane, .stage-room, .stage, .drawing, .key-table, .logs, .logs :is(div, table, tr, td:empty)";

/// The place of an entry in a log on the whiteboard, from which it can be dragged.
const ENTRY: &str = ".is-whiteboard .log-slot:has(> span.cell)";

/// What the pointer has done.
pub(crate) enum PointerInput {
    Down(Position, Press, Option<PressedEntry>),
    /// A move while pressed.
    Move(Position),
    Up,
    /// Escape, the browser or a second finger has cancelled the gesture.
    Cancel,
    /// A finger has stayed where it was put.
    LongPress,
    /// A request for the context menu.
    Menu(Position),
    /// A move without a press. `None` if the pointer has left for another part of the page.
    Hover(Option<Position>),
}

/// Where the pointer is.
#[derive(Clone, Copy)]
pub(crate) struct Position {
    /// Whether this is about the second drawing of a comparison.
    pub(crate) is_in_second: bool,
    /// In the drawing's CSS pixels, which differ from those of the window if the page is enlarged.
    pub(crate) in_drawing: Point,
    pub(crate) in_window: Point,
}

/// The log entry under a press.
pub(crate) struct PressedEntry {
    pub(crate) node: ActorId,
    pub(crate) index: u64,
    /// The place for this index in the log of each node, in the window.
    pub(crate) slots: Vec<(ActorId, Rect)>,
}

/// How the pointer was pressed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Press {
    Mouse,
    MouseWithShift,
    Touch,
}

/// Reports the pointer until the listeners are dropped.
pub(crate) fn listen(report: Callback<PointerInput>) -> Vec<Listener> {
    let tracker =
        Rc::new(Tracker { report, pressed: RefCell::default(), owns_click: false.into() });
    let on = |name: &'static str, handle: fn(&Tracker, &Event)| {
        let tracker = Rc::clone(&tracker);
        let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
        Listener::new_with_options(&page(), name, options, move |event| handle(&tracker, event))
    };
    let mut listeners = vec![
        on("pointerdown", |tracker, event| tracker.on_down(event.unchecked_ref())),
        on("pointermove", |tracker, event| tracker.on_move(event.unchecked_ref())),
        on("pointerup", |tracker, _| tracker.end(PointerInput::Up)),
        on("pointercancel", |tracker, _| tracker.end(PointerInput::Cancel)),
        on("click", |tracker, event| tracker.on_click(event.unchecked_ref())),
        on("contextmenu", |tracker, event| tracker.on_menu(event.unchecked_ref())),
        on("keydown", |tracker, event| tracker.on_key(event.unchecked_ref())),
        on("selectstart", Tracker::on_select_text),
    ];
    listeners.extend(pan_while_zoomed());
    listeners
}

struct Tracker {
    report: Callback<PointerInput>,
    /// The drawing to which the present press belongs.
    pressed: RefCell<Option<Element>>,
    /// Whether the next click is the end of such a press.
    owns_click: Cell<bool>,
}

impl Tracker {
    fn on_down(&self, event: &PointerEvent) {
        // If a press is going on, this is a second finger, and two fingers zoom the page.
        self.end(PointerInput::Cancel);
        self.owns_click.set(false);
        if !event.is_primary() || event.button() != 0 {
            return;
        }
        let Some(drawing) = drawing_under(event) else { return };
        let press = if event.pointer_type() == "touch" {
            Press::Touch
        } else if event.shift_key() {
            Press::MouseWithShift
        } else {
            Press::Mouse
        };
        let position = position(event, &drawing);
        self.pressed.replace(Some(drawing));
        self.owns_click.set(true);
        self.report.emit(PointerInput::Down(position, press, pressed_entry(event)));
    }

    fn on_move(&self, event: &PointerEvent) {
        let pressed = self.pressed.borrow().clone();
        if event.buttons() == 0 {
            // The button may have been released where the page could not see it.
            self.end(PointerInput::Cancel);
            let position = drawing_under(event).map(|drawing| position(event, &drawing));
            self.report.emit(PointerInput::Hover(position));
        } else if let Some(drawing) = pressed {
            self.report.emit(PointerInput::Move(position(event, &drawing)));
        }
    }

    fn end(&self, input: PointerInput) {
        if self.pressed.take().is_some() {
            self.report.emit(input);
        }
    }

    /// The release has had its effect, and may have put a button under the finger. A screen reader
    /// clicks without a press, so its click still reaches the node.
    fn on_click(&self, event: &MouseEvent) {
        if self.owns_click.take() && event.detail() > 0 {
            event.prevent_default();
            event.stop_propagation();
        }
    }

    /// Around the drawing, the browser's own menu stays.
    fn on_menu(&self, event: &MouseEvent) {
        self.end(PointerInput::Cancel);
        if let Some(drawing) = events::closest(event, DRAWINGS) {
            event.prevent_default();
            // WebKit follows a right click with a click.
            self.owns_click.set(true);
            self.report.emit(PointerInput::Menu(position(event, &drawing)));
        }
    }

    fn on_key(&self, event: &KeyboardEvent) {
        let is_pressed = self.pressed.borrow().is_some();
        if is_pressed && event.key() == "Escape" {
            event.prevent_default();
            self.end(PointerInput::Cancel);
        }
    }

    fn on_select_text(&self, event: &Event) {
        if self.pressed.borrow().is_some() {
            event.prevent_default();
        }
    }
}

/// The drawing under the pointer, or the nearest one if the pointer is on blank space.
fn drawing_under(event: &MouseEvent) -> Option<Element> {
    if let Some(drawing) = events::closest(event, DRAWINGS) {
        return Some(drawing);
    }
    let target: Element = event.target()?.dyn_into().ok()?;
    let is_blank = target.matches(BLANK).ok()? && !is_on_scroll_bar(event, &target);
    if !is_blank && events::closest(event, ENTRY).is_none() {
        return None;
    }
    let scope = events::closest(event, ".pane, .page")?;
    let (x, y) = events::window_position(event);
    let distance =
        |drawing: &Element| bounds::in_window(drawing).centre().distance(Point::new(x, y));
    let drawings = document::elements(scope.query_selector_all(DRAWINGS).ok());
    let visible = drawings.filter(|drawing| bounds::in_window(drawing).width > 0.0);
    visible.min_by(|one, other| distance(one).total_cmp(&distance(other)))
}

fn pressed_entry(event: &MouseEvent) -> Option<PressedEntry> {
    let node_of = |slot: &Element| slot.get_attribute("data-node")?.parse().ok();
    let pressed = events::closest(event, ENTRY)?;
    let index: u64 = pressed.get_attribute("data-index")?.parse().ok()?;
    let logs = events::closest(event, ".logs")?;
    let column = logs.query_selector_all(&format!("[data-index='{index}']")).ok();
    let slots = document::elements(column)
        .filter_map(|slot| Some((node_of(&slot)?, bounds::in_window(&slot))))
        .collect();
    Some(PressedEntry { node: node_of(&pressed)?, index, slots })
}

fn is_on_scroll_bar(event: &MouseEvent, element: &Element) -> bool {
    let (x, y) = events::position_in(event, element);
    x > f64::from(element.client_width()) || y > f64::from(element.client_height())
}

fn position(event: &MouseEvent, drawing: &Element) -> Position {
    let point = |(x, y)| Point::new(x, y);
    Position {
        is_in_second: matches!(drawing.closest(".pane ~ .pane"), Ok(Some(_))),
        in_drawing: point(events::position_in(event, drawing)),
        in_window: point(events::window_position(event)),
    }
}

/// After a pinch, one finger has to move the view. No media query tells the style sheet about that.
fn pan_while_zoomed() -> Option<Listener> {
    let viewport = Reflect::get(&window(), &"visualViewport".into()).ok()?;
    let target: EventTarget = viewport.clone().dyn_into().ok()?;
    Some(Listener::new(&target, "resize", move |_| {
        let scale = Reflect::get(&viewport, &"scale".into()).ok().and_then(|scale| scale.as_f64());
        let is_zoomed = scale.is_some_and(|scale| scale > 1.05);
        document::set_property("--touch-while-zoomed", if is_zoomed { "auto" } else { "" });
    }))
}
