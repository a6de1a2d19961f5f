//! The keyboard of the whole page.

use wasm_bindgen::JsCast;
use web_sys::{Document, Element, HtmlElement, HtmlSelectElement, KeyboardEvent, MouseEvent};
use yew::Callback;

use super::listener::Listener;
use super::page;

/// The kind of element that has the focus: some use some keys themselves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Focus {
    /// Anything else.
    Page,
    /// A server or client on the stage.
    Stage,
    /// A button, link or summary: Space and Enter are its own.
    Button,
    /// A tab: the arrows are its own.
    Tab,
    /// A drop-down list: arrows are its own, and Space and Enter, which open it.
    Choice,
    /// A panel that is wider than its room: the arrows scroll it.
    Scroller,
    /// A field to type in.
    Field,
}

/// One key press.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "any of them can be held with any other")]
pub(crate) struct Press {
    /// The key's name: `x`, `ArrowLeft`, `?`.
    pub(crate) key: String,
    /// With Shift.
    pub(crate) shift: bool,
    /// With Ctrl, or Command on a Mac.
    pub(crate) control: bool,
    /// With Alt.
    pub(crate) alt: bool,
    /// Repeated because the key is held down.
    pub(crate) repeat: bool,
    /// The element that has the focus.
    pub(crate) focus: Focus,
}

/// Listens to every key press. `wanted` returns whether the page uses it; only then the browser's
/// own reaction is prevented.
pub(crate) fn listen(wanted: Callback<Press, bool>) -> Listener {
    listen_in(&page(), wanted)
}

/// The same in any document. That of another window has classes of its own, so no cast is checked.
pub(super) fn listen_in(document: &Document, wanted: Callback<Press, bool>) -> Listener {
    Listener::on(document, "keydown", move |event| {
        let event: KeyboardEvent = event.unchecked_into();
        // Autofill sends an event without a key.
        if event.default_prevented()
            || !js_sys::Reflect::has(&event, &"key".into()).unwrap_or(false)
        {
            return;
        }
        let press = Press {
            key: latin(&event.key(), &event.code()).unwrap_or_else(|| event.key()),
            shift: event.shift_key(),
            control: event.ctrl_key() || event.meta_key(),
            alt: event.alt_key(),
            repeat: event.repeat(),
            focus: event
                .target()
                .filter(|target| js_sys::Reflect::has(target, &"tagName".into()).unwrap_or(false))
                .map(JsCast::unchecked_into)
                .map_or(Focus::Page, |element: Element| focus_of(&element)),
        };
        if wanted.emit(press) {
            event.prevent_default();
        }
    })
}

/// Takes the focus off a button that a pointer has pressed. Space then plays or pauses, as
/// elsewhere on the page, and Tab goes on from there. A click by key or by assistive technology
/// counts no presses and keeps the focus. This runs first, before a dialog opens and remembers
/// which element had the focus.
pub(crate) fn release_after_pointer() -> Listener {
    Listener::first(&page(), "click", |event| {
        let Some(event) = event.dyn_ref::<MouseEvent>().filter(|event| event.detail() > 0) else {
            return;
        };
        let Some(hit) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) else {
            return;
        };
        let pressed =
            hit.closest("button, summary, input[type=checkbox], input[type=radio]").ok().flatten();
        let outside = |element: &Element| matches!(element.closest("dialog"), Ok(None));
        if let Some(pressed) = pressed.filter(outside) {
            let element: &HtmlElement = pressed.unchecked_ref();
            element.blur().expect("an element can give up the focus");
        }
    })
}

/// Takes the focus off a drop-down list once a pointer has chosen in it.
pub(crate) fn release_after_choice() -> Listener {
    Listener::on(&page(), "change", |event| {
        let Some(hit) = event.target().and_then(|it| it.dyn_into::<HtmlSelectElement>().ok())
        else {
            return;
        };
        // A keyboard user sees the focus, and goes on from there.
        if matches!(hit.matches(":focus-visible"), Ok(false)) {
            hit.blur().expect("an element can give up the focus");
        }
    })
}

/// The character at the same position of a US keyboard, if the key types one of another script.
fn latin(key: &str, code: &str) -> Option<String> {
    const LAST_LATIN: char = '\u{24f}';
    key.parse::<char>().ok().filter(|typed| LAST_LATIN < *typed)?;
    let name = match code {
        "Comma" => ",",
        "Period" => ".",
        "BracketLeft" => "[",
        "BracketRight" => "]",
        _ => code.strip_prefix("Key")?,
    };
    Some(name.to_ascii_lowercase())
}

fn focus_of(element: &Element) -> Focus {
    let role = element.get_attribute("role").unwrap_or_default();
    match (element.tag_name().to_ascii_lowercase().as_str(), role.as_str()) {
        (_, "tab") => Focus::Tab,
        ("select", _) => Focus::Choice,
        ("input", _) if element.get_attribute("type").as_deref() == Some("radio") => Focus::Tab,
        ("input" | "textarea", _) => Focus::Field,
        ("button" | "a" | "summary", _) => Focus::Button,
        ("g", "button" | "option") => Focus::Stage,
        ("section", _) if is_scroller(element) => Focus::Scroller,
        _ => Focus::Page,
    }
}

fn is_scroller(element: &Element) -> bool {
    element.get_attribute("tabindex").as_deref() == Some("0")
        && element.client_width() < element.scroll_width()
}
