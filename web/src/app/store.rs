//! Saves what survives a reload: the run, in the address and in the tab's storage, and the preferences.

use lab::OpensAt;
use saved::link;
use yew::Context;

use super::{App, Msg};
use crate::intent::SingleKeys;
use crate::ports::address::Written;
use crate::ports::later::Later;
use crate::ports::media::Theme;
use crate::ports::shell;
use crate::ports::storage::{self, Keep};

const RUN: &str = "synod.run";
const THEME: &str = "synod.theme";
const PAUSE_POINTS: &str = "synod.beats";
const KEYS: &str = "synod.keys";
const WELCOMED: &str = "synod.welcomed";
const EDITOR: &str = "synod.editor";
/// The delay from a pause to writing the address, so that quick steps write it once.
const SOON_MS: u32 = 400;

/// The run that this tab showed, as a fragment.
pub(super) fn kept() -> Option<String> {
    storage::read(Keep::Tab, RUN)
}

/// The text that the user left in the editor.
pub(super) fn editor_text() -> Option<String> {
    storage::read(Keep::Always, EDITOR).filter(|text| !text.is_empty())
}

/// Saves the text of the editor; an empty one forgets it. Returns whether the browser stored it.
pub(super) fn keep_editor_text(text: &str) -> bool {
    storage::write(Keep::Always, EDITOR, text)
}

/// The theme that the user chose.
pub(super) fn theme() -> Option<Theme> {
    let kept = storage::read(Keep::Always, THEME)?;
    Theme::ALL.into_iter().find(|theme| theme.name() == kept)
}

/// Are keys of a single character switched on?
pub(super) fn single_keys() -> SingleKeys {
    match storage::read(Keep::Always, KEYS).as_deref() {
        Some("off") => SingleKeys::Off,
        _ => SingleKeys::On,
    }
}

/// Whether to stop at pause points, if the user chose.
pub(super) fn pause_points() -> Option<bool> {
    storage::read(Keep::Always, PAUSE_POINTS).map(|kept| kept == "on")
}

/// Was the introduction offered before?
pub(super) fn welcomed() -> bool {
    storage::read(Keep::Always, WELCOMED).is_some()
}

/// Saves that the introduction was offered.
pub(super) fn keep_welcomed() -> bool {
    storage::write(Keep::Always, WELCOMED, "yes")
}

/// Saves whether to stop at pause points.
pub(super) fn keep_pause_points(switch: &str) -> bool {
    storage::write(Keep::Always, PAUSE_POINTS, switch)
}

/// Saves the theme. If storage is forbidden, it lasts until the page is closed.
pub(super) fn keep_theme(theme: Theme) -> bool {
    storage::write(Keep::Always, THEME, theme.name())
}

/// Saves whether keys of a single character are on.
pub(super) fn keep_single_keys(keys: SingleKeys) -> bool {
    let name = match keys {
        SingleKeys::On => "on",
        SingleKeys::Off => "off",
    };
    storage::write(Keep::Always, KEYS, name)
}

/// Is the link short enough to be read again? A longer one is never written.
fn opens_again(fragment: &str) -> bool {
    fragment.starts_with("#d") || fragment.split("&with=").all(|run| run.len() <= link::LINK_MAX)
}

impl App {
    /// Gives the current run to the shell, which offers it after a failure.
    pub(super) fn tell_shell(&mut self) {
        shell::run(&self.fragment(OpensAt::Start));
    }

    /// The state that the address should hold.
    fn stand(&self) -> Written {
        let position = self.pane.run.lab.position();
        let slide = self.talk.as_ref().map(|talk| (talk.index, self.pause_points_passed()));
        (position.version, position.at_us, slide, self.manner())
    }

    /// Has anything changed since the address was written?
    pub(super) fn address_is_old(&self) -> bool {
        self.address.stands_at() != Some(self.stand()) && self.write_later.is_none()
    }

    /// Writes the address after a short delay, if the run is still paused then.
    pub(super) fn write_soon(&mut self, ctx: &Context<Self>) {
        let write = ctx.link().callback(|()| Msg::WriteAddress);
        self.write_later = Some(Later::after(SOON_MS, write));
    }

    /// Writes the run into the address and into the tab's storage.
    pub(super) fn write_address(&mut self, ctx: &Context<Self>) -> bool {
        self.write_later = None;
        if self.player.is_busy() {
            return false;
        }
        let fragment = self.address_fragment();
        if !opens_again(&fragment) {
            self.address.stand_at(self.stand());
            return false;
        }
        if self.address.show(&fragment) {
            self.keep(&fragment);
        } else {
            self.write_soon(ctx);
        }
        false
    }

    /// Writes at once, because the page is being left.
    pub(super) fn write_now(&mut self) {
        let fragment = self.address_fragment();
        if !opens_again(&fragment) {
            return;
        }
        // An embedded page may have no address of its own; the tab's storage still works.
        let _written = self.address.write_now(&fragment);
        self.keep(&fragment);
    }

    fn keep(&mut self, fragment: &str) {
        self.address.stand_at(self.stand());
        // If storage is forbidden, only the run after a reload is lost.
        let _kept = storage::write(Keep::Tab, RUN, fragment);
    }
}
