//! Help: the keyboard shortcuts, generated from the table of actions.

use yew::{Callback, Event, Html, Properties, function_component, html};

use super::version::version_line;
use crate::ports::events;
use crate::ui::intent::{
    Action, ActionInfo, Arrows, DialogAction, HelpSection, Intent, LearnAction, SingleKeys,
    ToolAction, action_rows,
};
use crate::ui::widgets::on_action;

#[derive(Properties, PartialEq)]
pub(crate) struct HelpProps {
    pub(crate) single_keys: SingleKeys,
    pub(crate) arrows: Arrows,
    pub(crate) intent: Callback<Intent>,
}

#[function_component]
pub(crate) fn Help(props: &HelpProps) -> Html {
    let onchange = props.intent.reform(|event: Event| {
        let is_on = events::is_checked(&event);
        Intent::SingleKeys(if is_on { SingleKeys::On } else { SingleKeys::Off })
    });
    let on_arrows = props.intent.reform(|event: Event| {
        Intent::Arrows(if events::is_checked(&event) { Arrows::Stops } else { Arrows::Events })
    });
    let arrows_page = props.arrows == Arrows::Stops;
    html! {
        <>
            <p>
                { "Synod runs the actual protocols on a simulated cluster in your browser. \
                Inject faults, step back in time, and share the exact run as a link." }
            </p>
            <p>
                { "Letters and digits never change the run. On a laptop, a function key such as F8 \
                may need Fn." }
            </p>
            <label class="switch">
                <input type="checkbox" checked={props.single_keys == SingleKeys::On} {onchange} />
                { "Enable single-key shortcuts" }
            </label>
            <label class="switch">
                <input type="checkbox" checked={arrows_page} onchange={on_arrows} />
                { "Arrow keys move between stops and slides, unless the timeline is shown" }
            </label>
            { for HelpSection::ALL.into_iter().map(|it| section_view(it, &props.intent)) }
            <h3 class="panel-title">{ "Picture" }</h3>
            <dl class="keys">
                <div>
                    <dt><kbd translate="no">{ "Tab" }</kbd></dt>
                    <dd>{ "Move the focus into the picture" }</dd>
                </div>
                <div>
                    <dt>
                        <kbd translate="no">{ "↑" }</kbd>
                        { " " }
                        <kbd translate="no">{ "↓" }</kbd>
                    </dt>
                    <dd>{ "Select the previous or next node" }</dd>
                </div>
                <div>
                    <dt>
                        <kbd translate="no">{ "1" }</kbd>
                        { " to " }
                        <kbd translate="no">{ "9" }</kbd>
                    </dt>
                    <dd>{ "Select a server" }</dd>
                </div>
                <div>
                    <dt>{ "Drag across" }</dt>
                    <dd>{ "Cut the network along the line, or around a loop (Shift+X)" }</dd>
                </div>
                <div>
                    <dt>{ "Drag a node" }</dt>
                    <dd>{ "Move it to another side of the partition" }</dd>
                </div>
            </dl>
            <h3 class="panel-title">{ "Workbench, for the exercises" }</h3>
            <dl class="keys">
                <div>
                    <dt><kbd translate="no">{ "Ctrl+Enter" }</kbd></dt>
                    <dd>{ "Run the checks" }</dd>
                </div>
                <div>
                    <dt><kbd translate="no">{ "Ctrl+S" }</kbd></dt>
                    <dd>{ "Save the code as a file" }</dd>
                </div>
                <div>
                    <dt>
                        <kbd translate="no">{ "Tab" }</kbd>
                        { " " }
                        <kbd translate="no">{ "Shift+Tab" }</kbd>
                    </dt>
                    <dd>{ "Indent or outdent" }</dd>
                </div>
                <div>
                    <dt>
                        <kbd translate="no">{ "Esc" }</kbd>
                        { ", then " }
                        <kbd translate="no">{ "Tab" }</kbd>
                    </dt>
                    <dd>{ "Leave the editor, in which the other shortcuts are off" }</dd>
                </div>
            </dl>
            { version_line() }
        </>
    }
}

/// The actions whose description is a link, so that their dialogs open without a keyboard.
const LINKED_ACTIONS: [Action; 8] = [
    Action::Dialog(DialogAction::PlayUntil),
    Action::Learn(LearnAction::Course),
    Action::Learn(LearnAction::Scenarios),
    Action::Tool(ToolAction::Editor),
    Action::Dialog(DialogAction::Glossary),
    Action::Dialog(DialogAction::Bugs),
    Action::Dialog(DialogAction::ModelCheck),
    Action::Dialog(DialogAction::Share),
];

fn section_view((section, title): (HelpSection, &str), intent: &Callback<Intent>) -> Html {
    let rows = action_rows().filter(|row| row.section == section && !row.keys.is_empty());
    html! {
        <>
            <h3 class="panel-title">{ title }</h3>
            <dl class="keys">
                { for rows.map(|row| html! {
                    <div>
                        <dt>
                            { for row.keys.iter().map(|key| html! {
                                <><kbd translate="no">{ key.label() }</kbd>{ " " }</>
                            }) }
                        </dt>
                        <dd>{ help(row, intent) }</dd>
                    </div>
                }) }
            </dl>
        </>
    }
}

fn help(row: &ActionInfo, intent: &Callback<Intent>) -> Html {
    if !LINKED_ACTIONS.contains(&row.action) {
        return html! { row.help };
    }
    let onclick = on_action(row.action, intent);
    html! { <button type="button" class="link-button" {onclick}>{ row.help }</button> }
}
