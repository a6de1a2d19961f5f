//! What all buttons, lists and menus do about an unsteady hand, and where they leave the focus.

use std::cell::RefCell;

use gloo_events::{EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, Event, HtmlElement, KeyboardEvent, MouseEvent};

use super::events::closest;
use super::listener::Listener;
use super::{document, focus, page, window};

/// The controls that are meant to be pressed many times in a row, such as those that step.
const REPEATING: &str = "[data-repeats]";
/// Whoever keeps clicking for this long means more than one click.
const MULTIPLE_CLICK_MS: f64 = 500.0;

thread_local! {
    /// The control that has the focus only because the pointer pressed it. `:focus-visible` cannot
    /// tell, because Chromium applies it to a clicked `<select>`.
    static CLICKED: RefCell<Option<Element>> = const { RefCell::new(None) };
}

/// Listens until the listeners are dropped.
pub(crate) fn listen() -> [Listener; 7] {
    [
        ignore_double_clicks(),
        keep_focus_of_new_dialog(),
        capture("keydown", ignore_held_enter),
        capture("pointerdown", remember_clicked),
        capture("click", blur_after_click),
        capture("change", blur_after_choice),
        capture("keyup", follow_tab),
    ]
}

/// Listens before the control itself does.
fn capture(name: &'static str, handle: impl FnMut(&Event) + 'static) -> Listener {
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    Listener::new_with_options(&page(), name, options, handle)
}

/// By the second click, Crash has become Restart, or another button has taken its place.
fn ignore_double_clicks() -> Listener {
    let mut accepted_ms = f64::NEG_INFINITY;
    capture("click", move |event| {
        let is_repeat = match click_count(event) {
            0 | 1 => false,
            2 => true,
            _ => event.time_stamp() - accepted_ms < MULTIPLE_CLICK_MS,
        };
        if !is_repeat {
            accepted_ms = event.time_stamp();
        } else if closest(event, "button, a, summary").is_some()
            && closest(event, REPEATING).is_none()
        {
            event.prevent_default();
            event.stop_propagation();
        }
    })
}

/// If the first press of a double click has opened a dialog, the second was not aimed at it.
fn keep_focus_of_new_dialog() -> Listener {
    let mut began_in_dialog = false;
    capture("mousedown", move |event| {
        let is_in_dialog = closest(event, "dialog").is_some();
        if click_count(event) <= 1 {
            began_in_dialog = is_in_dialog;
        } else if is_in_dialog && !began_in_dialog {
            event.prevent_default();
        }
    })
}

/// It is 0 for a click by keyboard or assistive technology.
fn click_count(event: &Event) -> i32 {
    event.dyn_ref::<MouseEvent>().map_or(0, |click| click.detail())
}

fn ignore_held_enter(event: &Event) {
    let Some(press) = event.dyn_ref::<KeyboardEvent>() else { return };
    let may_repeat = || closest(event, "textarea").or_else(|| closest(event, REPEATING)).is_some();
    if press.repeat() && press.key() == "Enter" && !may_repeat() {
        event.prevent_default();
    }
}

fn remember_clicked(event: &Event) {
    let is_in_dialog = closest(event, "dialog").is_some();
    CLICKED.set(if is_in_dialog { None } else { closest(event, "select, #do-continue") });
}

/// Takes the focus from a control that was only clicked, and returns whether this is one.
pub(super) fn blur_if_clicked(control: &Element) -> bool {
    let is_clicked = CLICKED.with_borrow(|clicked| clicked.as_ref() == Some(control));
    if is_clicked {
        CLICKED.set(None);
        blur(control);
    }
    is_clicked
}

/// Blurs a clicked button, so that Space plays or pauses as elsewhere on the page, and Tab continues
/// from there. That has to happen before a dialog opens and records the focused element. Continue
/// keeps the focus for Enter, and a slider for the arrow keys.
fn blur_after_click(event: &Event) {
    let buttons = "button:not(#do-continue), summary, [type=checkbox], [type=radio]";
    if click_count(event) > 0
        && closest(event, "dialog").is_none()
        && let Some(button) = closest(event, buttons)
    {
        blur(&button);
    }
}

/// A keyboard user keeps the focus, to continue from there.
fn blur_after_choice(event: &Event) {
    let Some(list) = closest(event, "select") else { return };
    // If a script has made the choice while the list is open, the blur fires a second `change`. A
    // listener must not be called from within itself, so the blur waits until this one has returned.
    let blur_list = Closure::once_into_js(move || blur_if_clicked(&list));
    window().queue_microtask(blur_list.unchecked_ref());
}

fn follow_tab(event: &Event) {
    if event.dyn_ref::<KeyboardEvent>().is_some_and(|press| press.key() == "Tab") {
        CLICKED.set(None);
        // A menu that the focus has left could cover the control that has it now.
        if !focus::is_within("[popover], [popovertarget]") {
            document::close_popover();
        }
    }
}

fn blur(element: &Element) {
    element.unchecked_ref::<HtmlElement>().blur().expect("blur() does not throw");
}
