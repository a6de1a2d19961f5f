//! The Details drawer and its tabs.

mod charts;
mod client_form;
mod command_line;
mod console;
mod event_log;
mod inspect;
mod legend;
mod metrics;
mod quorum;
mod script;
mod settings;
mod state;

use run_format::SavedRun;
use view_model::{
    EventLog, Frame, Inspection, MenuGroup, Selection, Series, SettingForm, Timeline,
};
use yew::{AttrValue, Callback, Html, KeyboardEvent, Properties, function_component, html};

use self::console::console;
pub(crate) use self::event_log::EVENT_LOG_ID;
use self::event_log::event_log;
use self::inspect::inspect;
use self::legend::legend;
use self::metrics::metrics;
pub(crate) use self::script::NOW_ID;
use self::script::script;
pub(crate) use self::settings::SYSTEM_FIELD;
use self::settings::{Settings, systems};
use self::state::state;
use crate::base::ByAddress;
use crate::ports::document;
use crate::session::comparison::ComparisonResults;
use crate::ui::intent::{Intent, Tab, ViewAction, ViewIntent};

/// A tab with its element id and its label.
type TabInfo = (Tab, &'static str, &'static str);

const TABS: [TabInfo; 8] = [
    (Tab::Events, "tab-events", "Events"),
    (Tab::Inspect, "tab-inspect", "Inspect"),
    (Tab::Faults, "tab-faults", "Faults"),
    (Tab::State, "tab-state", "State"),
    (Tab::Metrics, "tab-metrics", "Metrics"),
    (Tab::Script, "tab-plan", "Script"),
    (Tab::Settings, "tab-settings", "Settings"),
    (Tab::Legend, "tab-legend", "Legend"),
];

/// The id of the scrollable panel below the tabs.
pub(crate) const PANEL_ID: &str = "tab-panel";

#[derive(Properties, PartialEq)]
pub(crate) struct DrawerProps {
    pub(crate) tab: Tab,
    /// The name of the system.
    pub(crate) system: &'static str,
    pub(crate) frame: ByAddress<Frame>,
    /// The metrics over time.
    pub(crate) series: ByAddress<Series>,
    /// The timeline, whose faults the charts mark.
    pub(crate) timeline: ByAddress<Timeline>,
    /// The strip with all lanes, while its tab is open.
    pub(crate) lanes: Html,
    /// The results of a comparison, while their tab is open.
    pub(crate) compared: Option<ComparisonResults>,
    pub(crate) settings: ByAddress<Vec<SettingForm>>,
    /// The key of a rejected setting, and the error message.
    pub(crate) setting_error: Option<(AttrValue, AttrValue)>,
    pub(crate) event_log: ByAddress<EventLog>,
    /// Whether the event log shows only the selected node's events.
    pub(crate) is_log_filtered: bool,
    /// The details of the selection, if there is one.
    pub(crate) inspection: Option<ByAddress<Inspection>>,
    /// All faults for the selection or the cluster, loaded while their tab is open.
    pub(crate) fault_menu: ByAddress<Vec<MenuGroup>>,
    /// The run as it was opened, with its questions and its source.
    pub(crate) run: ByAddress<SavedRun>,
    pub(crate) selected: Option<Selection>,
    /// Why the last client command was rejected.
    pub(crate) command_error: Option<AttrValue>,
    pub(crate) intent: Callback<Intent>,
}

#[function_component]
pub(crate) fn Drawer(props: &DrawerProps) -> Html {
    let DrawerProps { frame, intent, .. } = props;
    let panel = match props.tab {
        Tab::Events => html! { <>{ node_filter(props) }{ event_log(&props.event_log, intent) }</> },
        Tab::Inspect => inspect(props),
        Tab::Faults => console(props),
        Tab::State => state(&frame.scene),
        Tab::Metrics => metrics(props),
        Tab::Script => script(frame, &props.run, intent),
        Tab::Settings => settings(props),
        Tab::Legend => legend(&frame.scene, intent),
    };
    let close = intent.reform(|_| Intent::of(ViewAction::Details));
    html! {
        <aside class="drawer" aria-label="Details">
            <div class="drawer-head">
                { tabs(props) }
                <button
                    type="button"
                    id="close-details"
                    class="button quiet sign"
                    aria-label="Close Details"
                    onclick={close}
                >
                    { "✕" }
                </button>
            </div>
            <div
                class="tab-panel"
                id={PANEL_ID}
                role="tabpanel"
                tabindex="0"
                aria-labelledby={tab_id(props.tab)}
            >
                { panel }
            </div>
        </aside>
    }
}

/// The id of a tab's button.
pub(crate) fn tab_id(tab: Tab) -> &'static str {
    TABS.iter().find(|(it, ..)| *it == tab).map_or("", |(_, id, _)| id)
}

/// The settings form. Its key changes when another run opens, which discards pending input.
fn settings(drawer: &DrawerProps) -> Html {
    let key: String =
        drawer.settings.iter().flat_map(|it| [&it.key, "=", &it.value, "\n"]).collect();
    html! {
        <div class="contents">
            { systems(drawer.system, &drawer.intent) }
            <Settings
                {key}
                forms={drawer.settings.clone()}
                error={drawer.setting_error.clone()}
                intent={drawer.intent.clone()}
            />
        </div>
    }
}

/// The switch that filters the event log by the selected node.
fn node_filter(drawer: &DrawerProps) -> Html {
    let Some(Selection::Actor(_)) = drawer.selected else { return Html::default() };
    let name = drawer.inspection.as_ref().map(|inspection| inspection.title.clone());
    let onchange = drawer.intent.reform(|_| Intent::View(ViewIntent::ToggleNodeFilter));
    html! {
        <label class="switch story-of-one">
            <input type="checkbox" checked={drawer.is_log_filtered} {onchange} />
            <span>{ "Only " }{ name }</span>
        </label>
    }
}

fn tabs(drawer: &DrawerProps) -> Html {
    html! {
        <div class="tabs" role="tablist" aria-label="Details">
            { for TABS.iter().enumerate().map(|(index, (tab, id, label))| {
                let (open, tab) = (*tab == drawer.tab, *tab);
                let onclick = drawer.intent.reform(move |_| Intent::View(ViewIntent::Tab(tab)));
                let intent = drawer.intent.clone();
                let onkeydown =
                    move |event: KeyboardEvent| on_tab_key(&event, index, &intent);
                html! {
                    <button key={*id} type="button" role="tab" id={*id} class="tab" aria-controls={
                        PANEL_ID
                    }
                        aria-selected={open.to_string()} tabindex={if open { "0" } else { "-1" }}
                        {onclick} {onkeydown}>{ *label }</button>
                }
            }) }
        </div>
    }
}

/// Moves between the tabs with the arrow keys.
fn on_tab_key(event: &KeyboardEvent, index: usize, intent: &Callback<Intent>) {
    let target = match event.key().as_str() {
        "ArrowRight" => (index + 1) % TABS.len(),
        "ArrowLeft" => (index + TABS.len() - 1) % TABS.len(),
        "Home" => 0,
        "End" => TABS.len() - 1,
        _ => return,
    };
    let (tab, id, _) = TABS[target];
    intent.emit(Intent::View(ViewIntent::Tab(tab)));
    document::focus(id);
    event.prevent_default();
}
