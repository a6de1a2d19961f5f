//! The address bar: reads a shared run from the URL, and writes the current run to it.
//!
//! Browsers limit history writes (Safari throws after 100 in 30 s). So the URL is written at most
//! once a second, and a rejected write is ignored.

use catalog::links::Link;
use js_sys::{Date, Math, Reflect};
use wasm_bindgen::JsValue;
use yew::Callback;

use super::frames::now_ms;
use super::listener::Listener;
use super::window;

const WRITE_INTERVAL_MS: f64 = 1000.0;
/// What follows the id in the state of an entry that was added for a dialog.
const DIALOG_SUFFIX: &str = "+dialog";

/// The part of the URL that holds a run, if any: the fragment, or the query if a messaging app
/// moved it there.
pub(crate) fn shared_run() -> Option<String> {
    let location = window().location();
    [location.hash(), location.search()]
        .into_iter()
        .filter_map(Result::ok)
        .find(|part| Link::is_in(part))
}

/// The fragment of the address, if it holds a run.
pub(crate) fn fragment() -> Option<String> {
    window().location().hash().ok().filter(|hash| Link::is_in(hash))
}

/// Whether the fragment or the query has this parameter.
pub(crate) fn has(parameter: &str) -> bool {
    let location = window().location();
    let parts = [location.hash(), location.search()];
    parts.iter().flatten().any(|part| part.split(['#', '?', '&']).any(|other| other == parameter))
}

/// Whether the page is inside an iframe.
pub(crate) fn is_embedded() -> bool {
    let window = window();
    window.parent().ok().flatten().is_some_and(|parent| parent != window)
}

/// What embeds the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Host {
    /// Any web page.
    Page,
    /// A slide show, which needs some of the keys.
    Slides,
    /// An article, in which the page stands in for the figure of one slide.
    Figure,
}

/// What embeds the page, as `embed.js` or the script of an article has named the frame.
pub(crate) fn host() -> Option<Host> {
    is_embedded().then(|| match window().name().as_deref() {
        Ok("synod-slide") => Host::Slides,
        Ok("synod-figure") => Host::Figure,
        _ => Host::Page,
    })
}

/// Whether the page has a URL that can hold a run.
pub(crate) fn can_hold_run() -> bool {
    window().location().protocol().is_ok_and(|protocol| protocol != "about:")
}

/// The URL of the page without any run. It is not built from the origin, which a file may lack.
pub(crate) fn base() -> String {
    let address = window().location().href().unwrap_or_default();
    address.split(['?', '#']).next().unwrap_or_default().to_owned()
}

/// The state that the URL encodes: the run's version and time, the slide with its stop and
/// the value of its slider, and the view options.
pub(crate) type AddressState = (u64, u64, Option<[usize; 3]>, [&'static str; 6]);

/// The id of the current history entry, if the page has assigned one.
pub(crate) fn entry_id() -> Option<String> {
    Some(entry_state()?.trim_end_matches(DIALOG_SUFFIX).to_owned())
}

/// Whether the current entry repeats the one before it, so that Back can close a dialog.
pub(crate) fn is_dialog_entry() -> bool {
    entry_state().is_some_and(|state| state.ends_with(DIALOG_SUFFIX))
}

fn entry_state() -> Option<String> {
    window().history().ok()?.state().ok()?.as_string()
}

/// Adds such an entry, unless this is one. Returns whether the current entry is one now.
pub(crate) fn push_dialog_entry() -> bool {
    if let Some(id) = entry_id()
        && !is_dialog_entry()
    {
        let state = format!("{id}{DIALOG_SUFFIX}");
        let _pushed = window().history().and_then(|history| history.push_state(&state.into(), ""));
    }
    is_dialog_entry()
}

pub(crate) fn go_back() {
    let _gone = window().history().and_then(|history| history.back());
}

/// Whether the page was opened by a reload.
pub(crate) fn is_reloaded() -> bool {
    let navigation = window().performance().map(|it| it.get_entries_by_type("navigation").get(0));
    let kind = navigation.and_then(|navigation| Reflect::get(&navigation, &"type".into()).ok());
    kind.is_some_and(|kind| kind == "reload")
}

/// An id for a new history entry. Ids sort by age, and stay unique when a duplicated tab shares
/// earlier entries with its original.
pub(crate) fn new_entry_id() -> String {
    format!("{:.0}-{:.0}", Date::now(), Math::random() * 1e9)
}

/// Writes the URL of one history entry.
pub(crate) struct AddressBar {
    /// The id of the entry; `None` if the browser refuses to store it.
    id: Option<String>,
    written_ms: Option<f64>,
    last_written: Option<AddressState>,
}

impl AddressBar {
    /// Gives this id to the current entry.
    pub(crate) fn claim(id: &str) -> Self {
        if entry_id().is_none() {
            let _claimed = window().history().and_then(|it| it.replace_state(&id.into(), ""));
        }
        Self { id: entry_id(), written_ms: None, last_written: None }
    }

    pub(crate) const fn last_written(&self) -> Option<AddressState> {
        self.last_written
    }

    /// False if the user has navigated to another entry, and that event is still pending.
    pub(crate) fn is_current_entry(&self) -> bool {
        entry_id() == self.id
    }

    /// Whether the last write is too recent to allow another.
    pub(crate) fn is_throttled(&self) -> bool {
        self.written_ms.is_some_and(|written_ms| now_ms() - written_ms < WRITE_INTERVAL_MS)
    }

    /// Leaves this entry with one fragment, and adds an entry with an id and another fragment.
    /// Returns whether the browser allowed that.
    pub(crate) fn push(&self, left: &str, id: &str, fragment: &str) -> bool {
        self.replace(left);
        // The home page has no fragment, and an empty URL would keep that of the entry before.
        let url = if fragment.is_empty() { &base() } else { fragment };
        let Ok(history) = window().history() else { return false };
        if is_dialog_entry() {
            history.replace_state_with_url(&id.into(), "", Some(url)).is_ok()
        } else {
            history.push_state_with_url(&id.into(), "", Some(url)).is_ok()
        }
    }

    /// Writes a run into the URL, unless the user has left this entry.
    pub(crate) fn write(&mut self, fragment: &str, state: AddressState) {
        self.last_written = Some(state);
        if self.replace(fragment) {
            self.written_ms = Some(now_ms());
        }
    }

    /// Returns whether the URL had to be written.
    fn replace(&self, fragment: &str) -> bool {
        let is_current = window().location().hash().is_ok_and(|hash| hash == fragment);
        if is_current || !self.is_current_entry() {
            return false;
        }
        let state = entry_state().map_or(JsValue::NULL, JsValue::from);
        // An embedded page may have no URL of its own; session storage still works.
        let _written =
            window().history().and_then(|it| it.replace_state_with_url(&state, "", Some(fragment)));
        true
    }
}

/// Calls `navigated` when the user moves to another history entry within this page. One navigation
/// may call it twice.
pub(crate) fn on_navigation(navigated: &Callback<()>) -> [Listener; 2] {
    ["popstate", "hashchange"].map(|kind| {
        let navigated = navigated.clone();
        Listener::new(&window(), kind, move |_| navigated.emit(()))
    })
}
