//! The page as a function of its state.

use catalog::SYSTEMS;
use lab::{Frame, Plan, PlanState, SystemEntry};
use yew::{AttrValue, Callback, Context, Event, Html, classes, html};

use super::pane::Pane;
use super::{App, Dialog, Msg, Notice};
use crate::dialogs::{
    Compare, Editor, Gallery, Help, Menu, Rules, Seek, Settings, Share, Time, Words, frame,
};
use crate::intent::{Action, Intent, View, row_of};
use crate::look::{button, sign_button};
use crate::panels::{Lesson, Logs, Notices, Side, Strip};
use crate::ports::events;
use crate::ports::media::Theme;
use crate::stage::{Slot, Stage};
use crate::timeline::{Footer, Playback};

/// The hidden field that opens files.
pub(super) const FILE_FIELD: &str = "file-field";
/// The list of systems.
pub(super) const SYSTEM_FIELD: &str = "system-field";

impl App {
    pub(super) fn page(&self, ctx: &Context<Self>) -> Html {
        html! {
            <div class={classes!("page", self.lecture.then_some("is-lecture"))}>
                <a class="skip" href="#stage">{ "Skip to the stage" }</a>
                if !self.lecture { { self.header() } }
                { self.notices() }
                { self.stage() }
                { self.beside() }
                { self.footer() }
                { self.dialog() }
                { Self::file_field(ctx) }
                <p class="unseen" role="status" aria-live="polite">{ self.announced.0.clone() }</p>
            </div>
        }
    }

    fn header(&self) -> Html {
        let intent = &self.intent;
        let theme = match self.preferences.theme {
            Theme::Light => "☾",
            Theme::Dark => "▣",
            Theme::Projector => "☀",
        };
        let sign = |action, sign: &'static str, label: &'static str| {
            let sign = html! { <>{ sign }<span class="more-label">{ label }</span></> };
            sign_button(action, row_of(action).help, "sign", sign, intent)
        };
        html! {
            <header class="header">
                <span class="mark">{ logo() }<span class="mark-name">{ "Synod" }</span></span>
                <div class="crumb">
                    <div class="crumb-line">
                        { self.system() }{ "/" }
                        <h1 class="crumb-title" title={self.pane.run.title().to_owned()}>{ self.pane.run.title().to_owned() }</h1>
                    </div>
                    if let Some(flaw) = self.pane.shown.frame.flaw {
                        <p class="flaw-badge"><b>{ "Bug injected: " }</b>{ flaw.label }</p>
                    }
                </div>
                <nav class="header-buttons" aria-label="Page">
                    // A narrow window shows these as a menu.
                    <div id="more" class="more" popover="auto">
                        { button(Action::Gallery, "", intent) }
                        if !self.pane.run.system.flaws.is_empty() { { button(Action::Rules, "", intent) } }
                        { button(Action::Seek, "", intent) }
                        { button(Action::Settings, "", intent) }
                        { button(Action::Lecture, "", intent) }
                        { sign(Action::Theme, theme, "Light, dark or projector") }
                        { sign(Action::Help, "?", "Help") }
                    </div>
                    <button type="button" class="button sign more-button" popovertarget="more" aria-label="More" title="More">{ "☰" }</button>
                    { button(Action::Share, "primary", intent) }
                </nav>
            </header>
        }
    }

    /// The list of systems, with the one that is shown.
    fn system(&self) -> Html {
        let (intent, now) = (self.intent.clone(), self.pane.run.system.name);
        let onchange = move |event: Event| intent.emit(Intent::System(events::chosen(&event)));
        let option = |system: &SystemEntry| {
            html! { <option value={system.name} selected={system.name == now}>{ system.title }</option> }
        };
        html! {
            <select class="crumb-lab" id={SYSTEM_FIELD} aria-label="System" title={row_of(Action::System).title()} {onchange}>
                { for SYSTEMS.iter().map(option) }
            </select>
        }
    }

    fn notices(&self) -> Html {
        let frame = &self.pane.shown.frame;
        let violation = frame
            .announced
            .clone()
            .filter(|violation| self.pane.violation_read != Some(violation.step));
        html! {
            <Notices notice={self.notice.clone()} {violation} drift={frame.drift.clone()}
                travelling={self.player.pending_seek.is_some()} intent={self.intent.clone()} />
        }
    }

    fn stage(&self) -> Html {
        // The tree takes the space of the logs too.
        let tree = self.view_now() == Some(View::Tree);
        let next = self.course.as_ref().and_then(|course| course.next.clone());
        let settled = &self.pane.shown.settled;
        let mut panes: Vec<&Pane> = std::iter::once(&self.pane).chain(&self.beside).collect();
        panes.sort_by_key(|pane| pane.slot == Slot::Second);
        let is_pair = self.beside.is_some();
        html! {
            <main class={classes!("main", is_pair.then_some("is-pair"))} id="stage" tabindex="-1">
                <div class="panes">{ for panes.iter().map(|pane| self.pane(pane)) }</div>
                <Lesson frame={settled.clone()} playing={self.player.playing} recall={self.pane.recall.text.clone()} {next} welcome={self.welcomes() && !is_pair} intent={self.intent.clone()} />
                if !self.lecture {
                    <Strip frame={settled.clone()} can_return={!self.earlier.is_empty()} off_plan={self.is_off_plan()}
                        unusual={self.pane.run.unusual.clone()} verbs={is_pair.then(|| self.pane.shown.offers.clone())} intent={self.intent.clone()} />
                }
                if is_pair {
                    { self.numbers(&panes) }
                } else {
                    <div class="logs-room" hidden={tree} ref={self.nodes.logs.clone()}>
                        <Logs frame={settled.clone()} width={self.sizes.logs} first={self.pane.window.log_first} intent={self.intent.clone()} />
                    </div>
                }
            </main>
        }
    }

    /// A run on its stage, with its title if another one stands beside it.
    fn pane(&self, pane: &Pane) -> Html {
        let is_active = pane.slot == self.pane.slot;
        let (view, tree) = if is_active { (self.view_now(), self.tree()) } else { (None, None) };
        let key = pane.slot.id("pane");
        html! {
            <section {key} class={classes!("pane", is_active.then_some("is-active"))}>
                if self.beside.is_some() { { self.pane_title(pane) } }
                <div class="stage-room" ref={pane.room_node.clone()}>
                    <Stage picture={pane.picture()} reading={pane.shown.reading.clone()} {view} {tree} verbs={self.beside.is_none()}
                        canvas={pane.canvas_node.clone()} pointed={pane.pointed.clone()} intent={pane.intent.clone()} />
                </div>
            </section>
        }
    }

    fn beside(&self) -> Html {
        html! {
            <Side tab={self.tab} timeline={self.pane.shown.timeline.clone()} frame={self.pane.shown.settled.clone()} series={self.pane.shown.series.clone()} story={self.pane.shown.story_of_one.as_ref().unwrap_or(&self.pane.shown.story).clone()}
                story_of_one={self.pane.shown.is_of_one}
                inspection={self.pane.shown.inspection.clone()} console={self.pane.shown.console.clone()}
                inbox={self.pane.shown.inbox.clone()} lesson={self.pane.run.saved.clone()}
                selected={self.pane.selection.clone()} refused={self.refused.clone()} intent={self.intent.clone()} />
        }
    }

    fn footer(&self) -> Html {
        let playback = Playback {
            playing: self.player.playing,
            speed: self.preferences.speed,
            pause_points: pause_points(&self.pane.shown.settled),
            pauses: self.player.pause_points,
            off_plan: self.is_off_plan(),
        };
        html! {
            <Footer timeline={self.pane.shown.timeline.clone()} series={self.pane.shown.series.clone()} {playback} lecture={self.lecture} width={self.sizes.track}
                at_us={self.pane.shown.settled.position.at_us} track={self.nodes.track.clone()} intent={self.intent.clone()} />
        }
    }

    fn dialog(&self) -> Html {
        let intent = self.intent.clone();
        let title = AttrValue::Static;
        let (title, class, body) = match self.dialog {
            None => return Html::default(),
            Some(Dialog::Share) => (
                title("Share this run"),
                "",
                html! { <Share shared={self.shared.clone()} {intent} /> },
            ),
            Some(Dialog::Settings) => {
                let (forms, notice) = (self.pane.shown.settings.clone(), self.sentence());
                let refused = match &self.notice {
                    Some(Notice::Setting(key, why)) => Some((key.clone(), why.clone())),
                    Some(Notice::Said(_) | Notice::Trouble(_) | Notice::Foreign(..)) | None => None,
                };
                (title("Settings"), "", html! { <Settings {forms} {notice} {refused} {intent} /> })
            }
            Some(Dialog::Compare) => {
                let (forms, notice) = (self.pane.shown.settings.clone(), self.sentence());
                let system = self.pane.run.system;
                let compare = html! { <Compare {system} {forms} {notice} {intent} /> };
                (title("Compare this run"), "", compare)
            }
            Some(Dialog::Experiments) => (title("Experiments"), "wide", self.experiments()),
            Some(Dialog::Help) => (
                title("Help"),
                "",
                html! { <Help single_keys={self.preferences.single_keys} {intent} /> },
            ),
            Some(Dialog::Gallery) => {
                let (cards, notice) = (self.cards.clone(), self.sentence());
                let (system, filter) = (self.pane.run.system.title, self.filter.clone());
                let gallery = html! { <Gallery {cards} {system} {filter} {notice} {intent} /> };
                (title("Gallery"), "wide", gallery)
            }
            Some(Dialog::Editor) => {
                let (draft, notice) = (self.draft.clone(), self.sentence());
                (title("Editor"), "wide", html! { <Editor {draft} {notice} {intent} /> })
            }
            Some(Dialog::Words) => {
                let (all, filter) = (self.words.clone(), self.filter.clone());
                (title("Glossary"), "", html! { <Words {all} {filter} {intent} /> })
            }
            Some(Dialog::Rules) => {
                let (flaws, now) = (self.pane.run.system.flaws, self.pane.shown.frame.flaw);
                (
                    title("Inject a bug"),
                    "wide",
                    html! { <Rules {flaws} {now} system={self.pane.run.system.title} cards={self.cards.clone()} {intent} /> },
                )
            }
            Some(Dialog::Time) => {
                let (stopped, has_leader) =
                    (self.pane.run.is_stopped(), self.pane.run.system.has_leader);
                (title("Time"), "", html! { <Time {stopped} {has_leader} {intent} /> })
            }
            Some(Dialog::Seek) => {
                let (flaws, now) = (self.pane.run.system.flaws, self.pane.shown.frame.flaw);
                let invariants = self.pane.shown.frame.invariants.clone();
                let (lab, sought) = (self.pane.run.system.name, self.sought.clone());
                let dialog = html! { <Seek {lab} {flaws} {now} {invariants} {sought} {intent} /> };
                (title("Model check"), "", dialog)
            }
            Some(Dialog::Menu) => {
                let (console, frame) =
                    (self.pane.shown.console.clone(), self.pane.shown.settled.clone());
                (self.menu_title(), "menu", html! { <Menu {console} {frame} {intent} /> })
            }
        };
        frame(title, class, body, &self.nodes.dialog, &self.intent)
    }

    fn menu_title(&self) -> AttrValue {
        let chosen = self.pane.shown.inspection.as_ref().map(|it| it.title.clone().into());
        chosen.unwrap_or(AttrValue::Static("The cluster"))
    }

    /// The last notice as a sentence, for a dialog.
    fn sentence(&self) -> Option<AttrValue> {
        match &self.notice {
            Some(Notice::Said(words)) => Some(words.clone()),
            Some(Notice::Trouble(trouble)) => Some(trouble.cause.clone().into()),
            Some(Notice::Foreign(..) | Notice::Setting(..)) | None => None,
        }
    }

    fn file_field(ctx: &Context<Self>) -> Html {
        let onchange: Callback<Event> = ctx.link().callback(|_: Event| Msg::FilePicked);
        html! {
            <input class="unseen" type="file" id={FILE_FIELD} tabindex="-1" aria-hidden="true"
                aria-label="A saved run" accept=".toml,text/plain" {onchange} />
        }
    }
}

/// The number of pause points, and how many of them the run has reached.
fn pause_points(frame: &Frame) -> (usize, usize) {
    let count = |plan: &[Plan]| plan.iter().filter(|plan| plan.pause_point).count();
    let done = |plan: &&Plan| plan.pause_point && matches!(plan.state, PlanState::Done(_));
    // A pause point with a question is not done while the run stands at it.
    let here = frame.pause_point.map_or(0, |at| count(&frame.plan[..=at]));
    (count(&frame.plan), frame.plan.iter().filter(done).count().max(here))
}

fn logo() -> Html {
    html! {
        <svg class="logo" width="22" height="22" viewBox="0 0 22 22" aria-hidden="true" focusable="false">
            <circle class="logo-ring" cx="11" cy="11" r="8.2" />
            <circle class="logo-node" cx="11" cy="2.8" r="2.1" />
            <circle class="logo-node" cx="18.1" cy="15.1" r="2.1" />
            <circle class="logo-leader" cx="3.9" cy="15.1" r="2.6" />
        </svg>
    }
}
