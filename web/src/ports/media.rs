//! The user's system preferences and the page's state: reduced motion, dark mode and visibility.

use web_sys::{MediaQueryList, VisibilityState};
use yew::Callback;

use super::listener::Listener;
use super::{page, window};

const REDUCED_MOTION: &str = "(prefers-reduced-motion: reduce)";
const DARK: &str = "(prefers-color-scheme: dark)";
/// The layout for phones, as in `phone.css`.
const NARROW: &str = "(max-width: 760px)";
const LARGE: &str = "(min-width: 1400px) and (min-height: 850px)";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Theme {
    Light,
    Dark,
    /// White background, thick lines and large text, for a lecture hall.
    Projector,
}

impl Theme {
    /// In the order in which the theme button switches them.
    pub(crate) const ALL: [Self; 3] = [Self::Light, Self::Dark, Self::Projector];

    /// The name in the style sheet and in storage.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Light => "light",
            Self::Dark => "dark",
            Self::Projector => "projector",
        }
    }

    pub(crate) fn next(self) -> Self {
        match self {
            Self::Light => Self::Dark,
            Self::Dark => Self::Projector,
            Self::Projector => Self::Light,
        }
    }
}

pub(crate) fn reduced_motion() -> bool {
    matches(REDUCED_MOTION)
}

pub(crate) fn is_touch_screen() -> bool {
    matches("(pointer: coarse)")
}

/// Whether the page uses the phone layout.
pub(crate) fn is_narrow() -> bool {
    matches(NARROW)
}

/// Whether the window has room for all panels of the workbench at once.
pub(crate) fn is_large() -> bool {
    matches(LARGE)
}

/// The theme that the system prefers.
pub(crate) fn theme() -> Theme {
    if matches(DARK) { Theme::Dark } else { Theme::Light }
}

/// Calls `changed` when either preference changes.
pub(crate) fn on_change(changed: &Callback<()>) -> Vec<Listener> {
    let listen = |query: MediaQueryList| {
        let changed = changed.clone();
        Listener::new(&query, "change", move |_| changed.emit(()))
    };
    [REDUCED_MOTION, DARK].into_iter().filter_map(query).map(listen).collect()
}

/// Calls `hidden` with true when the page is hidden or left, and with false when it is visible
/// again.
pub(crate) fn on_hidden(hidden: &Callback<bool>) -> Vec<Listener> {
    let (on_visibility, on_leave) = (hidden.clone(), hidden.clone());
    vec![
        Listener::new(&page(), "visibilitychange", move |_| {
            on_visibility.emit(page().visibility_state() == VisibilityState::Hidden);
        }),
        Listener::new(&window(), "pagehide", move |_| on_leave.emit(true)),
    ]
}

fn matches(query_text: &str) -> bool {
    query(query_text).is_some_and(|query| query.matches())
}

fn query(text: &str) -> Option<MediaQueryList> {
    window().match_media(text).ok()?
}
