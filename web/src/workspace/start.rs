//! Builds the workspace with which the page starts.

use catalog::DEFAULT_SYSTEM;
use catalog::links::Links;
use playback::Seek;
use run_format::deck::link::parameter;
use scene::Window;

use super::link_options::LinkOptions;
use super::{Environment, HistoryEntry, Workspace};
use crate::features::caption::announcer::Announcer;
use crate::features::view_state::ViewState;
use crate::pane::Pane;
use crate::pane::data::Size;
use crate::pane::run::{self, Origin, Run};
use crate::session::Session;
use crate::session::player::{Mode, PendingSeek, Player};
use crate::ui::effect::{Derived, Effect, Effects};
use crate::ui::notice::Notice;
use crate::ui::slot::Slot;

/// The size of the stage until it is measured.
const STAGE_SIZE: Size = (1280.0, 440.0);
/// The most steps that the default run skips to reach its first message.
const SKIPPED_STEPS_MAX: u32 = 100;

/// What the address and the tab's history ask the page to open.
#[derive(Default)]
pub(crate) struct Launch {
    /// What the tab showed before a reload.
    pub(crate) history_entry: Option<HistoryEntry>,
    /// The run or deck in the address. It is empty if there is a stored history entry.
    pub(crate) fragment: String,
    /// The time at which to pause the run after a crash.
    pub(crate) reopen_at_us: Option<u64>,
    pub(crate) is_lecture: bool,
    /// Whether the address refers to a run in the tab's storage.
    pub(crate) needs_stored_entry: bool,
}

impl Workspace {
    pub(crate) fn start(
        environment: Environment,
        player: Player,
        launch: &Launch,
        fx: &mut Effects,
    ) -> Self {
        let (fragment, options) = (&launch.fragment, LinkOptions::parse(&launch.fragment));
        let linked = linked_run(fragment, fx);
        let position = linked.as_ref().and_then(|run| {
            launch.reopen_at_us.map(Seek::To).or(run.saved.position.map(|_| Seek::SavedPosition))
        });
        let run = linked.unwrap_or_else(default_run);
        let target = position.or(run.is_manual().then_some(Seek::To(0)));

        let mut view = ViewState::default();
        view.adapt_to(&run);
        view.pin_arrangement(options.arrangement);
        view.is_lecture = options.lecture || launch.is_lecture;
        let mut session =
            Session::new(Pane::new(Slot::First, run, options.main_view, STAGE_SIZE), player);
        session.player.pending_seek =
            target.map(|target| PendingSeek { target, reply: None, resumes: false });
        // In an embedded page, nothing moves until the reader starts it.
        if target.is_none() && !environment.is_embedded {
            session.player.mode = Mode::Playing;
        }

        let (announcer, links) = (Announcer::default(), Links::default());
        let mut workspace =
            Self { session, deck: None, workbench: None, view, announcer, environment, links };
        if let Some(history_entry) = &launch.history_entry {
            workspace.restore(history_entry, fx);
        } else if !fragment.is_empty() {
            if workspace.open_deck_or_named(fragment, fx).is_none() {
                workspace.session.open_second_run(fragment, fx);
            }
            workspace.report_divergence(fragment, fx);
        } else if launch.needs_stored_entry {
            fx.notify("This run is too long for a link. Open its file instead");
        }
        fx.invalidate(Derived::Title);
        fx.invalidate(Derived::SavedRun);
        workspace
    }
}

/// Opens the run that a fragment encodes. Decks, exercises and named scenarios are opened later.
fn linked_run(fragment: &str, fx: &mut Effects) -> Option<Run> {
    if fragment.is_empty()
        || ["d", "deck", "scenario", "exercise"]
            .iter()
            .any(|key| parameter(fragment, key).is_some())
    {
        return None;
    }
    let (saved, origin) =
        run::parse(fragment).map_err(|it| fx.show(Notice::LoadFailed(it))).ok()?;
    let run = fx.report(Run::open(saved, origin))?;
    fx.push(Effect::Notify(Notice::author_note(&run)));
    Some(run)
}

/// The default run at its first message, so that a visitor sees movement at once.
fn default_run() -> Run {
    let mut run =
        Run::open((DEFAULT_SYSTEM.default_run)(), Origin::Page).expect("the default run is valid");
    for _ in 0..SKIPPED_STEPS_MAX {
        if !run.simulation.frame(Window::default()).scene.packets.is_empty() {
            break;
        }
        run.simulation.seek(Seek::Step, 1);
    }
    run
}
