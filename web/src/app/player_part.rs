//! The root's ways into the part `player`, which has what a link needs and the home page does not:
//! the readers of links and files, the caption, the logs, the timeline, and paging.
//!
//! Whatever could lead there has waited for that part in [`super::loading`].

use yew::Html;

use super::App;
use crate::ports::api::{Reply, Request};
use crate::ui::effect::Effects;
use crate::ui::intent::PlaybackAction;
use crate::workspace::Workspace;

/// A direct call of one of these functions would move its code into the main module.
pub(super) struct Entries {
    pub(super) navigate: fn(&mut App, &mut Effects) -> bool,
    pub(super) open_text: fn(&mut Workspace, &str, &mut Effects),
    pub(super) handle_api_call: fn(&mut App, Request, Reply, &mut Effects),
    pub(super) perform_playback: fn(&mut Workspace, PlaybackAction, &mut Effects),
    pub(super) prepare_print: fn(&mut App, &mut Effects),
    pub(super) caption: fn(&App) -> Html,
    pub(super) footer: fn(&App) -> Html,
}

/// `None` until the part has loaded.
pub(super) fn entries() -> Option<&'static Entries> {
    system_api::in_part!(
        player,
        fn player_entries() -> &'static Entries {
            &Entries {
                navigate: App::navigate,
                open_text: Workspace::open_text,
                handle_api_call: App::handle_api_call,
                perform_playback: Workspace::perform_playback,
                prepare_print: App::prepare_print,
                caption: App::caption,
                footer: App::footer,
            }
        }
    )
}

/// The entries, anywhere but on the home page or for an input that has waited for them.
pub(super) fn loaded() -> &'static Entries {
    entries().expect("the player has loaded")
}
