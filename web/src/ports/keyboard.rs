//! Keyboard handling for the whole page.

use gloo_events::EventListenerOptions;
use js_sys::Reflect;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Element, KeyboardEvent};
use yew::Callback;

use super::listener::Listener;
use super::{controls, page};

/// The kind of the focused element. Some kinds handle certain keys themselves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Focus {
    /// Anything else.
    Page,
    /// A server or client on the stage.
    Stage,
    /// A button, link or summary, which handles Space and Enter.
    Button,
    /// A tab, which handles the arrow keys.
    Tab,
    /// A drop-down list, which handles the arrow keys, Space and Enter.
    Select,
    /// A slider, which handles the arrow keys, but leaves the keys of a remote to the page.
    Slider,
    /// An overflowing panel, which the arrow keys scroll.
    Scroller,
    /// A text field.
    Field,
}

#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "the modifiers are independent")]
pub(crate) struct KeyPress {
    /// The key's name: `x`, `ArrowLeft`, `?`.
    pub(crate) key: String,
    /// What it would type, in the user's own alphabet.
    pub(crate) character: Option<char>,
    pub(crate) shift: bool,
    /// Ctrl, or Command on a Mac.
    pub(crate) control: bool,
    pub(crate) alt: bool,
    /// Whether the key is auto-repeating.
    pub(crate) repeat: bool,
    pub(crate) focus: Focus,
}

/// Listens to every key press. If `handle` returns true, the browser's default action is prevented.
pub(crate) fn listen(handle: Callback<KeyPress, bool>) -> Listener {
    listen_in(&page(), handle)
}

/// Like [`listen`], in any document. Casts are unchecked, because `instanceof` fails across
/// windows.
pub(super) fn listen_in(document: &Document, handle: Callback<KeyPress, bool>) -> Listener {
    let options = EventListenerOptions::enable_prevent_default();
    Listener::new_with_options(document, "keydown", options, move |event| {
        let event: &KeyboardEvent = event.unchecked_ref();
        // Autofill sends an event without a key.
        let has = |object: &JsValue, key: &str| Reflect::has(object, &key.into()).unwrap_or(false);
        if event.default_prevented() || !has(event, "key") {
            return;
        }
        let target = event.target().filter(|target| has(target, "tagName"));
        let focus = match target.as_ref().map(JsCast::unchecked_ref) {
            Some(control) if event.key() == " " && controls::blur_if_clicked(control) => {
                Focus::Page
            }
            Some(element) => focus_of(element),
            None => Focus::Page,
        };
        let press = KeyPress {
            key: shortcut_key(event),
            character: event.key().parse().ok(),
            shift: event.shift_key(),
            control: event.ctrl_key() || event.meta_key(),
            alt: event.alt_key(),
            repeat: event.repeat(),
            focus,
        };
        if handle.emit(press) {
            event.prevent_default();
        }
    })
}

/// The name of the pressed key, as a shortcut has it.
pub(crate) fn shortcut_key(event: &KeyboardEvent) -> String {
    latin_equivalent(&event.key(), &event.code()).unwrap_or_else(|| event.key())
}

/// The character at the same position on a US keyboard, if the key types a non-Latin one.
fn latin_equivalent(key: &str, code: &str) -> Option<String> {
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
        // Whoever fills in a form chooses from its lists by typing.
        ("select", _) if matches!(element.closest("form"), Ok(Some(_))) => Focus::Field,
        ("select", _) => Focus::Select,
        ("input", _) if element.get_attribute("type").as_deref() == Some("radio") => Focus::Tab,
        ("input", _) if element.get_attribute("type").as_deref() == Some("range") => Focus::Slider,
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
