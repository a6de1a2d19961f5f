//! Asks the shell for the parts of the program that have the code of some systems or tools, and for the
//! JavaScript engine.

use catalog::Listing;
use js_sys::Array;
use wasm_bindgen::JsValue;
use yew::Callback;

use super::{engine, promise, shell};

/// Something that the page downloads when it needs it.
#[derive(Clone, Copy)]
pub(crate) enum Download {
    System(&'static Listing),
    /// What any link needs, and the home page does not.
    Player,
    /// All that a run does not need in order to play, except the tools.
    Controls,
    /// Most dialogs, the model checker and the experiments.
    Tools,
    Engine,
}

impl Download {
    pub(crate) const fn title(self) -> &'static str {
        match self {
            Self::System(listing) => listing.title,
            Self::Player | Self::Controls => "the controls",
            Self::Tools => "the tools",
            Self::Engine => "the JavaScript engine",
        }
    }

    const fn part(self) -> Option<&'static str> {
        match self {
            Self::System(listing) => listing.part,
            Self::Player => Some("player"),
            Self::Controls => Some("controls"),
            Self::Tools => Some("tools"),
            Self::Engine => Some(engine::PART),
        }
    }
}

/// Who waits for a download, which decides how the shell shows its progress and its failure.
#[derive(Clone, Copy)]
pub(crate) enum Requester {
    /// The page has not started yet. The loading screen shows the download.
    Launch,
    /// A dialog shows the download, and offers to cancel or repeat it.
    User,
    /// A call of `window.synod`. Nothing is shown.
    Script,
}

/// Loads these, and then calls `done` with whether that succeeded.
pub(crate) fn load(downloads: &[Download], requester: Requester, done: &Callback<bool>) {
    let Some((shell, _)) = shell::find("loadParts") else { return done.emit(false) };
    let parts: Array = downloads.iter().filter_map(|it| it.part()).map(JsValue::from).collect();
    let titles: Array = downloads.iter().map(|it| JsValue::from(it.title())).collect();
    let requester = match requester {
        Requester::Launch => "launch",
        Requester::User => "user",
        Requester::Script => "script",
    };
    promise::call(&shell, "loadParts", &Array::of3(&parts, &titles, &requester.into()), done);
}
