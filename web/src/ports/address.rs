//! The address bar: reads the run of a link from it, and writes it there.
//!
//! Browsers limit frequent writes (Safari throws after 100 in 30 s). So the address is written at
//! most once a second, on a pause only, and a refused write does no harm.

use wasm_bindgen::{JsCast, JsValue};
use web_sys::HashChangeEvent;
use yew::Callback;

use super::frames::now_ms;
use super::listener::Listener;
use super::window;

/// Milliseconds between two writes.
const APART_MS: f64 = 1000.0;

/// The part of the address that holds a run: its fragment, or its query if a messenger moved it
/// there. None if the address holds no run.
pub(crate) fn shared() -> Option<String> {
    let location = window().location();
    [location.hash(), location.search()]
        .into_iter()
        .filter_map(Result::ok)
        .find(|part| holds_run(part))
}

fn holds_run(part: &str) -> bool {
    part.split(['#', '?', '&'])
        .any(|piece| ["s=", "d=1.", "deck=", "scenario="].iter().any(|key| piece.starts_with(key)))
}

/// Does the fragment or the query have this piece?
pub(crate) fn has(piece: &str) -> bool {
    let location = window().location();
    let parts = [location.hash(), location.search()];
    parts.iter().flatten().any(|part| part.split(['#', '?', '&']).any(|other| other == piece))
}

/// Is this page shown inside another one?
pub(crate) fn is_embedded() -> bool {
    let window = window();
    window.parent().ok().flatten().is_some_and(|parent| parent != window)
}

/// Has this page an address that can hold a run?
pub(crate) fn is_own() -> bool {
    window().location().protocol().is_ok_and(|protocol| protocol != "about:")
}

/// The address of this page without any run. Not built from the origin: a file may have none.
pub(crate) fn base() -> String {
    let address = window().location().href().unwrap_or_default();
    address.split(['?', '#']).next().unwrap_or_default().to_owned()
}

/// A state of a run: its version, its time, its slide with its pause point, and its view options.
pub(crate) type Written = (u64, u64, Option<(usize, usize)>, [&'static str; 4]);

/// Writes the address, not too often.
#[derive(Default)]
pub(crate) struct AddressBar {
    written_ms: Option<f64>,
    text: String,
    stands_at: Option<Written>,
}

impl AddressBar {
    /// Which state of the run was written last.
    pub(crate) fn stands_at(&self) -> Option<Written> {
        self.stands_at
    }

    /// Remembers which state was written.
    pub(crate) fn stand_at(&mut self, written: Written) {
        self.stands_at = Some(written);
    }

    /// Writes the run into the address, unless it is there already or the last write was too
    /// recent. Returns whether the address is up to date.
    pub(crate) fn show(&mut self, fragment: &str) -> bool {
        if self.text == fragment {
            return true;
        }
        let now = now_ms();
        if self.written_ms.is_some_and(|then| now - then < APART_MS) {
            return false;
        }
        self.write_now(fragment)
    }

    /// Writes the run into the address at once, as when the page is being left.
    pub(crate) fn write_now(&mut self, fragment: &str) -> bool {
        self.written_ms = Some(now_ms());
        let written = window().history().is_ok_and(|history| {
            history.replace_state_with_url(&JsValue::NULL, "", Some(fragment)).is_ok()
        });
        if written {
            fragment.clone_into(&mut self.text);
        }
        written
    }
}

/// Calls `changed` with the new fragment when the user puts another link into the address bar of this
/// page. The event carries it: the bar itself may hold the old run again, which the page writes there.
pub(crate) fn on_change(changed: Callback<String>) -> Listener {
    Listener::on(&window(), "hashchange", move |event| {
        let address = event.unchecked_into::<HashChangeEvent>().new_url();
        if let Some((_, fragment)) = address.split_once('#').filter(|(_, part)| holds_run(part)) {
            changed.emit(format!("#{fragment}"));
        }
    })
}
