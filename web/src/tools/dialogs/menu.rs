//! The context menu: every action for the selection.
//!
//! It opens with the common actions and one row for each further group, which replaces them when it
//! is chosen. So the menu stays small.

use view_model::{Frame, Inspection, MenuAction, MenuGroup};
use yew::{
    Callback, Html, KeyboardEvent, Properties, function_component, html, use_effect_with, use_state,
};

use crate::base::{ByAddress, Direction};
use crate::features::faults;
use crate::ports::document;
use crate::ui::intent::{DialogAction, FaultAction, Intent};
use crate::ui::widgets::{Enabled, button_without_id};

/// The verb of the one action of a further group that is as common as those of the first.
const ISOLATE: &str = "cut";
const DETAILS: &str = "Details";

#[derive(Properties, PartialEq)]
pub(crate) struct MenuProps {
    pub(crate) groups: ByAddress<Vec<MenuGroup>>,
    pub(crate) frame: ByAddress<Frame>,
    pub(crate) inspection: Option<ByAddress<Inspection>>,
    /// Whether the selection is a node.
    pub(crate) is_node: bool,
    pub(crate) intent: Callback<Intent>,
}

#[derive(Clone, Copy, PartialEq)]
enum Page {
    Top,
    /// The group of actions with this index.
    Group(usize),
    /// The facts of the inspector, for when Details is closed.
    Details,
}

#[function_component]
pub(crate) fn Menu(props: &MenuProps) -> Html {
    let open = use_state(|| Page::Top);
    use_effect_with(*open, |_| document::focus_next(document::MENU_BUTTONS, Direction::Next));
    let setter = open.setter();
    let show = Callback::from(move |page| setter.set(page));
    let onkeydown =
        |event: KeyboardEvent| document::focus_by_arrow_key(&event, document::MENU_BUTTONS);
    let further = match *open {
        Page::Top => None,
        Page::Group(index) => props.groups.get(index).map(|group| {
            let actions = faults::list(&group.actions, &props.intent);
            (group.title.clone(), html! { <section class="offers">{ actions }</section> })
        }),
        Page::Details => {
            props.inspection.as_deref().map(|inspection| (DETAILS.to_owned(), details(inspection)))
        }
    };
    html! {
        <div class="menu-body" {onkeydown}>
            if let Some((title, content)) = further {
                <div>
                    <button
                        type="button"
                        class="menu-item menu-back"
                        aria-label={format!("{title}: back to all actions")}
                        onclick={show.reform(|_| Page::Top)}
                    >
                        { title.clone() }
                    </button>
                    { content }
                </div>
            } else {
                { top_level(props, &show) }
            }
        </div>
    }
}

fn details(inspection: &Inspection) -> Html {
    html! {
        <>
            { for inspection.groups.iter().map(|group| html! {
                <section class="facts">
                    <h3 class="panel-title">{ group.title.clone() }</h3>
                    <dl>
                        { for group.facts.iter().map(|fact| html! {
                            <div class="fact">
                                <dt>{ fact.label.clone() }</dt><dd>{ fact.value.clone() }</dd>
                            </div>
                        }) }
                    </dl>
                </section>
            }) }
        </>
    }
}

fn top_level(
    MenuProps { groups, frame, inspection, is_node, intent }: &MenuProps,
    show: &Callback<Page>,
) -> Html {
    let actions = groups.iter().enumerate().flat_map(|(index, group)| {
        group.actions.iter().filter(move |action| index == 0 || action.verb == ISOLATE)
    });
    let common: Vec<MenuAction> = actions.cloned().collect();
    let pages = groups
        .iter()
        .enumerate()
        .skip(1)
        .map(|(index, group)| (group.title.as_str(), Page::Group(index)));
    let further = pages.chain(inspection.is_some().then_some((DETAILS, Page::Details))).map(
        |(title, page)| {
            html! {
                <button
                    type="button"
                    class="menu-item menu-further"
                    onclick={show.reform(move |_| page)}
                >
                    { title.to_owned() }
                </button>
            }
        },
    );
    html! {
        <>
            <section class="offers">{ faults::list(&common, intent) }</section>
            <nav class="menu-groups" aria-label="More actions">{ for further }</nav>
            <div class="console-end">
                { button_without_id(Enabled::from(frame.can_undo), FaultAction::Undo, intent) }
                { button_without_id(
                    Enabled::from(!frame.faults.is_empty()),
                    FaultAction::HealAll,
                    intent,
                ) }
                if *is_node { { button_without_id(Enabled::Yes, DialogAction::Rename, intent) } }
            </div>
        </>
    }
}
