//! The header row: the title or the tabs of the systems, the badges, and the page's buttons.

mod invariants;
mod tools;

use catalog::{LISTINGS, Listing};
use view_model::{Frame, SettingForm};
use yew::{AttrValue, Callback, Html, Properties, function_component, html};

use self::tools::Tools;
use super::deck::slide_counter;
use super::faults;
use crate::base::ByAddress;
use crate::pane::run::Finding;
use crate::ports::address;
use crate::ui::author_text::dir;
use crate::ui::intent::{DialogAction, Intent, LearnAction, PageAction, RunIntent, ViewAction};
use crate::ui::menu::use_menu;
use crate::ui::widgets::{icon, labelled_icon_button, on_link, playground_link};

#[derive(Properties, PartialEq)]
pub(crate) struct HeaderProps {
    pub(crate) place: Place,
    /// The name of the system.
    pub(crate) system: &'static str,
    pub(crate) title: AttrValue,
    pub(crate) frame: ByAddress<Frame>,
    /// What Details adds.
    pub(crate) badges: Option<Badges>,
    /// In a comparison, whether faults are applied to both runs.
    pub(crate) is_mirrored: Option<bool>,
    /// The buttons that choose what stands beside the picture.
    pub(crate) views: Html,
    pub(crate) intent: Callback<Intent>,
}

/// What the header stands above.
#[derive(PartialEq)]
pub(crate) enum Place {
    Home,
    Learn,
    Playground,
    /// A slide with its number: `3 of 7`.
    Slide(AttrValue),
    Run,
}

/// What the badges say besides the active faults.
#[derive(PartialEq)]
pub(crate) struct Badges {
    /// Whether they give the verdict of the invariants.
    pub(crate) is_judged: bool,
    pub(crate) finding: Option<Finding>,
    /// The settings that the user or a link has changed. `None` in a built-in scenario.
    pub(crate) changed: Option<ByAddress<Vec<SettingForm>>>,
}

#[function_component]
pub(crate) fn Header(props: &HeaderProps) -> Html {
    let HeaderProps { place, system, title, frame, badges, intent, .. } = props;
    let (faults_menu, invariants_menu) = (use_menu(), use_menu());
    let has_run = !matches!(place, Place::Home | Place::Learn);
    let learn_class = if *place == Place::Learn { "quiet is-current" } else { "quiet" };
    html! {
        <header class="header">
            { mark(intent) }
            <div class="crumb">
                if has_run {
                    <h1 class="crumb-title" dir={dir(title)} title={title.clone()}>
                        { title.clone() }
                    </h1>
                    if let Place::Slide(number) = place { { slide_counter(number, intent) } }
                    { bug_badge(frame) }
                }
            </div>
            if *place == Place::Playground { { playgrounds(system, intent) } }
            if let Some(Badges { is_judged, finding, changed }) = badges {
                if let Some(changed) = changed { { settings_badge(changed, intent) } }
                { faults::badge::view(&faults_menu, frame, intent) }
                if *is_judged { { invariants::badge(&invariants_menu, frame, *finding, intent) } }
            }
            { props.views.clone() }
            <nav class="header-buttons" aria-label="Page">
                if *place != Place::Playground { { playground_button(system, intent) } }
                { labelled_icon_button(LearnAction::Course, "graduation-cap", learn_class, intent) }
                if has_run {
                    { labelled_icon_button(
                        PageAction::Present,
                        "presentation",
                        "quiet wide-only",
                        intent,
                    ) }
                    { labelled_icon_button(DialogAction::Share, "share-2", "", intent) }
                }
                <Tools {has_run} is_mirrored={props.is_mirrored} intent={intent.clone()} />
            </nav>
        </header>
    }
}

/// The link to the playground of this system, or to the first one if it has none.
fn playground_button(system: &'static str, intent: &Callback<Intent>) -> Html {
    let listing = catalog::playground::listing(system).unwrap_or(&LISTINGS[0]);
    playground_link(listing.name, "Playground", "button quiet to-playground", intent)
}

fn playgrounds(current: &str, intent: &Callback<Intent>) -> Html {
    let tab = |system: &Listing| {
        html! {
            if system.name == current {
                <b aria-current="page">{ system.title }</b>
            } else {
                { playground_link(system.name, system.title, "", intent) }
            }
        }
    };
    let title = catalog::listing(current).map_or("", |system| system.title);
    html! {
        <>
            <button
                type="button"
                id="playgrounds-button"
                class="button"
                popovertarget="playgrounds"
            >
                { title }{ icon("chevron-down") }
            </button>
            // Where the header has room for the tabs, the style sheet shows them without being opened.
            <nav id="playgrounds" class="playgrounds" popover="auto" aria-label="Playgrounds">
                { for LISTINGS.iter().map(tab) }
            </nav>
        </>
    }
}

/// Says that a bug is injected, and names it unless the lesson hides that.
pub(crate) fn bug_badge(frame: &Frame) -> Html {
    let label = frame.bug.filter(|_| !frame.is_bug_hidden).map(|bug| bug.label);
    html! {
        if frame.bug.is_some() {
            <p class="bug-badge" title={label}>
                <b>{ "Injected bug" }</b>
                if let Some(label) = label { <span class="bug-label">{ ": " }{ label }</span> }
            </p>
        }
    }
}

fn settings_badge(changed: &[SettingForm], intent: &Callback<Intent>) -> Html {
    let descriptions: Vec<String> = changed.iter().map(SettingForm::describe).collect();
    let label = match &descriptions[..] {
        [] => return Html::default(),
        [one] => one.clone(),
        _ => format!("{} changed settings", descriptions.len()),
    };
    let onclick = intent.reform(|_| Intent::of(ViewAction::Settings));
    html! {
        <button
            type="button"
            class="button settings-badge wide-only"
            title={descriptions.join("\n")}
            {onclick}
        >
            { label }
        </button>
    }
}

/// The link to the home page.
fn mark(intent: &Callback<Intent>) -> Html {
    // A frame has no home page, and no history of its own that could keep its run.
    let (target, onclick) = if address::is_embedded() {
        (Some("_blank"), None)
    } else {
        (None, Some(on_link(intent, || Intent::Run(RunIntent::Home))))
    };
    html! {
        <a id="go-home" class="mark" href="#" aria-label="Synod: home page" {target} {onclick}>
            <i class="icon logo" /><span class="mark-name">{ "Synod" }</span>
        </a>
    }
}
