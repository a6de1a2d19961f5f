//! The header row: the title and the page's buttons, and with all controls also the system and the
//! badges of faults and invariants.

mod invariants;
mod tools;

use catalog::{LISTINGS, Listing};
use view_model::{Frame, SettingForm};
use yew::{AttrValue, Callback, Event, Html, Properties, function_component, html};

use self::tools::Tools;
use super::faults;
use crate::base::ByAddress;
use crate::pane::run::Finding;
use crate::ports::{address, events};
use crate::ui::author_text::dir;
use crate::ui::intent::{DialogAction, Intent, PageAction, RunIntent, ViewAction, action_info};
use crate::ui::menu::use_menu;
use crate::ui::widgets::{button, on_action, on_link, playground_link};

/// The id of the system selector.
pub(crate) const SYSTEM_FIELD: &str = "system-field";
const FEWER_CONTROLS: &str = "Fewer controls";

#[derive(Properties, PartialEq)]
pub(crate) struct HeaderProps {
    /// The name of the system.
    pub(crate) system: &'static str,
    pub(crate) title: AttrValue,
    pub(crate) frame: ByAddress<Frame>,
    /// Whether it shows the verdict of the invariants.
    pub(crate) is_judged: bool,
    pub(crate) finding: Option<Finding>,
    /// The settings that the user or a link has changed. `None` in a built-in scenario.
    pub(crate) changed: Option<ByAddress<Vec<SettingForm>>>,
    /// In a comparison, whether faults are applied to both runs.
    pub(crate) is_mirrored: Option<bool>,
    pub(crate) is_drawer_open: bool,
    pub(crate) intent: Callback<Intent>,
}

#[function_component]
pub(crate) fn Header(props: &HeaderProps) -> Html {
    let HeaderProps { system, title, frame, changed, is_mirrored, is_drawer_open, intent, .. } =
        props;
    let (faults_menu, invariants_menu) = (use_menu(), use_menu());
    let toggle = intent.reform(|_| Intent::of(ViewAction::Details));
    html! {
        <header class="header">
            { mark(intent) }
            <div class="crumb">
                { systems(system, intent) }
                <h1 class="crumb-title" dir={dir(title)} title={title.clone()}>
                    { title.clone() }
                </h1>
                { bug_badge(frame) }
                { for changed.iter().map(|changed| settings_badge(changed, intent)) }
            </div>
            { faults::badge::view(&faults_menu, frame, intent) }
            if props.is_judged {
                { invariants::badge(&invariants_menu, frame, props.finding, intent) }
            }
            <nav class="header-buttons" aria-label="Page">
                { playground_button(system, intent) }
                { button(DialogAction::Lessons, "quiet", intent) }
                { button(DialogAction::Gallery, "quiet", intent) }
                { button(DialogAction::Exercises, "quiet", intent) }
                <Tools is_mirrored={*is_mirrored} intent={intent.clone()} />
                <button
                    type="button"
                    id="do-details"
                    class="button quiet wide-only"
                    aria-expanded={is_drawer_open.to_string()}
                    title={action_info(ViewAction::Details).title()}
                    onclick={toggle}
                >
                    { action_info(ViewAction::Details).label }
                </button>
                <button
                    type="button"
                    id="do-all-controls"
                    class="button quiet wide-only"
                    title={action_info(PageAction::AllControls).title()}
                    onclick={on_action(PageAction::AllControls, intent)}
                >
                    { FEWER_CONTROLS }
                </button>
                { button(PageAction::Present, "quiet wide-only", intent) }
                { button(DialogAction::Share, "primary wide-only", intent) }
            </nav>
        </header>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct SimpleHeaderProps {
    pub(crate) title: AttrValue,
    /// In a deck, the number of the slide: `3 of 7`.
    pub(crate) slide: Option<AttrValue>,
    /// The name of the system.
    pub(crate) system: &'static str,
    pub(crate) is_playground: bool,
    pub(crate) frame: ByAddress<Frame>,
    pub(crate) intent: Callback<Intent>,
}

/// The header of the simple player.
#[function_component]
pub(crate) fn SimpleHeader(props: &SimpleHeaderProps) -> Html {
    let SimpleHeaderProps { title, slide, system, is_playground, frame, intent } = props;
    html! {
        <header class="header">
            { mark(intent) }
            <div class="crumb">
                <h1 class="crumb-title" dir={dir(title)} title={title.clone()}>
                    { title.clone() }
                </h1>
                { bug_badge(frame) }
            </div>
            if *is_playground { { playgrounds(system, intent) } }
            <nav class="header-buttons" aria-label="Page">
                if !is_playground { { playground_button(system, intent) } }
                if let Some(slide) = slide {
                    <button
                        type="button"
                        id="do-overview"
                        class="button quiet"
                        title={format!(
                            "Slide {slide}. {}",
                            action_info(DialogAction::Overview).title(),
                        )}
                        onclick={on_action(DialogAction::Overview, intent)}
                    >
                        { "Slides" }
                    </button>
                }
                { button(DialogAction::Lessons, "quiet wide-only", intent) }
                { button(PageAction::Present, "quiet wide-only", intent) }
                { button(PageAction::AllControls, "is-framed", intent) }
                { button(DialogAction::Share, "is-framed", intent) }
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
    html! {
        <nav class="playgrounds" aria-label="Playgrounds">{ for LISTINGS.iter().map(tab) }</nav>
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

fn systems(current: &str, intent: &Callback<Intent>) -> Html {
    let onchange =
        intent.reform(|event: Event| Intent::Run(RunIntent::System(events::input_value(&event))));
    let option = |system: &Listing| {
        html! {
            <option value={system.name} selected={system.name == current}>{ system.title }</option>
        }
    };
    let unlisted = Some(&catalog::user_node::LISTING).filter(|it| it.name == current);
    html! {
        <select
            class="crumb-system"
            id={SYSTEM_FIELD}
            aria-label="System"
            title={action_info(PageAction::System).title()}
            {onchange}
        >
            { for LISTINGS.iter().chain(unlisted).map(option) }
        </select>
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
            { logo() }<span class="mark-name">{ "Synod" }</span>
        </a>
    }
}

fn logo() -> Html {
    html! {
        <svg
            class="logo"
            width="22"
            height="22"
            viewBox="0 0 22 22"
            aria-hidden="true"
            focusable="false"
        >
            <circle class="logo-ring" cx="11" cy="11" r="8.2" />
            <circle class="logo-node" cx="11" cy="2.8" r="2.1" />
            <circle class="logo-node" cx="18.1" cy="15.1" r="2.1" />
            <circle class="logo-leader" cx="3.9" cy="15.1" r="2.6" />
        </svg>
    }
}
