//! The side panel: its tabs, and the invariants below them.

use lab::{Frame, Inspection, MenuGroup, Selection, Series, Story, Timeline};
use sim::saved::SavedRun;
use yew::{
    AttrValue, Callback, Html, KeyboardEvent, Properties, classes, function_component, html,
};

use super::console::console;
use super::contents::contents;
use super::inspect::inspect;
use super::invariants::invariants;
use super::script::script;
use super::story::story;
use crate::faults;
use crate::intent::{Intent, Tab};
use crate::look::ByAddress;
use crate::ports::document;

const TABS: [(Tab, &str, &str); 6] = [
    (Tab::Inbox, "tab-inbox", "Inboxes"),
    (Tab::Story, "tab-story", "Story"),
    (Tab::Inspect, "tab-inspect", "Inspect"),
    (Tab::Faults, "tab-faults", "Faults"),
    (Tab::State, "tab-state", "State"),
    (Tab::Script, "tab-script", "Script"),
];

/// The id of the panel below the tabs, which may be scrolled.
pub(crate) const PANEL_ID: &str = "tab-panel";

/// See [`Side`].
#[derive(Properties, PartialEq)]
pub(crate) struct SideProps {
    /// Which tab is open.
    pub(crate) tab: Tab,
    /// The frame that is shown.
    pub(crate) frame: ByAddress<Frame>,
    /// The metrics over time.
    pub(crate) series: ByAddress<Series>,
    /// The timeline of the run.
    pub(crate) timeline: ByAddress<Timeline>,
    /// The events so far, as sentences.
    pub(crate) story: ByAddress<Story>,
    /// Are they only those of the selected node?
    pub(crate) story_of_one: bool,
    /// The selected thing, if something is selected.
    pub(crate) inspection: Option<ByAddress<Inspection>>,
    /// All faults for it or for the cluster, read while their tab is open.
    pub(crate) console: ByAddress<Vec<MenuGroup>>,
    /// The events that can happen next, if the clock is stopped.
    pub(crate) inbox: Option<ByAddress<Vec<MenuGroup>>>,
    /// The run as it was opened, with its questions and its source.
    pub(crate) lesson: ByAddress<SavedRun>,
    /// What is selected.
    pub(crate) selected: Option<Selection>,
    /// Why the last command to a client was refused.
    pub(crate) refused: Option<AttrValue>,
    /// Called with what the user asks for.
    pub(crate) intent: Callback<Intent>,
}

/// The side panel.
#[function_component]
pub(crate) fn Side(props: &SideProps) -> Html {
    let (frame, intent) = (props.frame.clone(), props.intent.clone());
    let panel = match props.tab {
        Tab::Story => html! { <>{ of_one(props) }{ story(&props.story, &intent) }</> },
        Tab::Inspect => inspect(props),
        Tab::Inbox => inbox(props),
        Tab::Faults => console(props),
        Tab::State => contents(props),
        Tab::Script => script(&frame, &props.lesson, &intent),
    };
    let beside = match props.tab {
        Tab::Faults | Tab::Inbox => "is-console",
        Tab::Script | Tab::State | Tab::Inspect => "is-script",
        Tab::Story => "",
    };
    let open = TABS.iter().find(|(tab, ..)| *tab == props.tab).map_or("", |(_, id, _)| id);
    html! {
        <aside class={classes!("side", beside)} aria-label="Beside the stage">
            { tabs(props) }
            <div class="tab-panel" id={PANEL_ID} role="tabpanel" tabindex="0" aria-labelledby={open}>{ panel }</div>
            { invariants(&props.frame.invariants, &intent) }
        </aside>
    }
}

/// Narrows the story to the selected node.
fn of_one(side: &SideProps) -> Html {
    let Some(Selection::Actor(_)) = side.selected else { return Html::default() };
    let name = side.inspection.as_ref().map(|inspection| inspection.title.clone());
    let (intent, of_one) = (side.intent.clone(), side.story_of_one);
    let onchange = move |_| intent.emit(Intent::StoryOfOne);
    html! {
        <label class="switch story-of-one">
            <input type="checkbox" checked={of_one} {onchange} />
            <span>{ "Only " }{ name }</span>
        </label>
    }
}

fn tabs(side: &SideProps) -> Html {
    // With a longer name, or beside the inboxes, the last tab would not fit.
    let fits = |name: &String| name.len() <= 3 && side.inbox.is_none();
    let name = side.inspection.as_ref().map(|inspection| inspection.title.clone()).filter(fits);
    html! {
        <div class="tabs" role="tablist" aria-label="Beside the stage">
            { for shown(side).enumerate().map(|(place, (tab, id, label))| {
                let (open, intent, tab) = (*tab == side.tab, side.intent.clone(), *tab);
                let label = match (&name, tab) {
                    (Some(name), Tab::Inspect) => format!("{label} {name}"),
                    _ => (*label).to_owned(),
                };
                let onclick = move |_| intent.emit(Intent::Tab(tab));
                let intent = side.intent.clone();
                let first = usize::from(side.inbox.is_none());
                let onkeydown = move |event: KeyboardEvent| turn(&event, &TABS[first..], place, &intent);
                html! {
                    <button type="button" role="tab" id={*id} class="tab" aria-controls={PANEL_ID}
                        aria-selected={if open { "true" } else { "false" }} tabindex={if open { "0" } else { "-1" }}
                        {onclick} {onkeydown}>{ label }</button>
                }
            }) }
        </div>
    }
}

/// The tabs of this run. Only a run with a stopped clock has inboxes.
fn shown(side: &SideProps) -> impl Iterator<Item = &'static (Tab, &'static str, &'static str)> {
    TABS.iter().skip(usize::from(side.inbox.is_none()))
}

/// The inbox of each node.
fn inbox(side: &SideProps) -> Html {
    let groups = side.inbox.as_deref().map_or(&[][..], |groups| groups);
    html! {
        <div class="console inbox">
            <h2 class="unseen">{ "What can happen next" }</h2>
            <p class="offer-help">{ "The clock stands still. Pick what happens next; ← takes a step back." }</p>
            { faults::groups(groups, &side.intent) }
        </div>
    }
}

/// Moves between the tabs with the arrow keys.
fn turn(
    event: &KeyboardEvent,
    tabs: &[(Tab, &'static str, &'static str)],
    place: usize,
    intent: &Callback<Intent>,
) {
    let there = match event.key().as_str() {
        "ArrowRight" => (place + 1) % tabs.len(),
        "ArrowLeft" => (place + tabs.len() - 1) % tabs.len(),
        "Home" => 0,
        "End" => tabs.len() - 1,
        _ => return,
    };
    let (tab, id, _) = tabs[there];
    intent.emit(Intent::Tab(tab));
    document::focus(id);
    event.prevent_default();
}
