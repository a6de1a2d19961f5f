//! The user's preferences. If storage is unavailable, a change lasts until the page is closed.

use render::svg::Theme as Colours;

use crate::features::view_state::DrawerState;
use crate::ports::media::Theme;
use crate::ports::storage::{StorageArea, Store};
use crate::session::player::Player;
use crate::ui::intent::{Arrows, SingleKeys};

const THEME_KEY: &str = "synod.theme";
pub(super) const WAITS_AT_STOPS_KEY: &str = "synod.stops";
const SINGLE_KEYS_KEY: &str = "synod.keys";
const ARROWS_KEY: &str = "synod.arrows";
const DETAILS_KEY: &str = "synod.controls";

/// The preferences, and the storage that keeps them.
pub(crate) struct Preferences<S = StorageArea> {
    pub(super) theme: Theme,
    pub(super) single_keys: SingleKeys,
    /// Whether the theme is the operating system's, because the user has not chosen one.
    follows_system: bool,
    store: S,
}

impl<S: Store> Preferences<S> {
    pub(super) fn load(store: S, system_theme: Theme) -> Self {
        let name = store.read(THEME_KEY);
        let theme = Theme::ALL.into_iter().find(|theme| name.as_deref() == Some(theme.name()));
        let are_keys_off = store.read(SINGLE_KEYS_KEY).is_some_and(|value| value == "off");
        Self {
            theme: theme.unwrap_or(system_theme),
            single_keys: if are_keys_off { SingleKeys::Off } else { SingleKeys::On },
            follows_system: theme.is_none(),
            store,
        }
    }

    /// Whether to wait at stops, if the user has chosen.
    pub(super) fn scripted_stops(&self) -> Option<bool> {
        self.store.read(WAITS_AT_STOPS_KEY).map(|value| value == "on")
    }

    pub(super) fn toggle_waiting_at_stops(&self, player: &mut Player) {
        self.store
            .write(WAITS_AT_STOPS_KEY, if player.toggle_waiting_at_stops() { "on" } else { "off" });
    }

    /// Whether the user has left Details open.
    pub(super) fn has_details(&self) -> bool {
        self.store.read(DETAILS_KEY).as_deref() == Some("all")
    }

    pub(super) fn remember_details(&self, drawer: DrawerState) {
        self.store.write(DETAILS_KEY, if drawer.is_open { "all" } else { "simple" });
    }

    /// What the arrow keys move between.
    pub(super) fn arrows(&self) -> Arrows {
        match self.store.read(ARROWS_KEY).as_deref() {
            Some("events") => Arrows::Events,
            _ => Arrows::Stops,
        }
    }

    pub(super) fn set_arrows(&self, arrows: Arrows) {
        self.store.write(ARROWS_KEY, if arrows == Arrows::Stops { "stops" } else { "events" });
    }

    pub(super) fn set_single_keys(&mut self, single_keys: SingleKeys) {
        self.single_keys = single_keys;
        self.store.write(SINGLE_KEYS_KEY, if single_keys == SingleKeys::On { "on" } else { "off" });
    }

    /// Switches to the next theme, and returns it.
    pub(super) fn cycle_theme(&mut self) -> Theme {
        (self.theme, self.follows_system) = (self.theme.next(), false);
        self.store.write(THEME_KEY, self.theme.name());
        self.theme
    }

    /// Adopts the operating system's theme unless the user has chosen one. Returns whether it did.
    pub(super) const fn follow_system_theme(&mut self, theme: Theme) -> bool {
        if self.follows_system {
            self.theme = theme;
        }
        self.follows_system
    }

    /// The colours for what is drawn without a style sheet.
    pub(super) const fn canvas_theme(&self) -> Colours {
        match self.theme {
            Theme::Light => Colours::LIGHT,
            Theme::Dark => Colours::DARK,
            Theme::Projector => Colours::PROJECTOR,
        }
    }

    /// The colours for exported images.
    pub(super) fn export_theme(&self) -> &'static Colours {
        if self.theme == Theme::Dark { &Colours::DARK } else { &Colours::LIGHT }
    }
}
