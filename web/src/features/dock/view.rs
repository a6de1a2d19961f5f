//! Draws the dock. Its places have fixed widths, so no button moves when its label changes.

use scene::Subject;
use view_model::Verbs;
use yew::{
    AttrValue, Callback, FocusEvent, Html, InputEvent, MouseEvent, Properties, SubmitEvent,
    classes, function_component, html, use_force_update, use_mut_ref,
};

use super::verb::{Press, Verb};
use super::{Basis, Dock};
use crate::base::ByAddress;
use crate::features::faults::{REQUEST_FIELD, SELECTION_BUTTONS};
use crate::ports::{document, events, hover_highlight};
use crate::ui::intent::{FaultAction, Intent, PageAction};
use crate::ui::menu::{item, labelled_item, popover, use_menu};
use crate::ui::widgets::{Enabled, forward, with_icon};

#[derive(Properties, PartialEq)]
pub(crate) struct DockProps {
    pub(crate) dock: ByAddress<Dock>,
    /// Whether it has room for only one of the system's verbs.
    pub(crate) is_narrow: bool,
    /// Why the last request was rejected.
    pub(crate) error: Option<AttrValue>,
    /// What follows the faults.
    pub(crate) last: Html,
    /// What the page adds to More.
    pub(crate) more: Html,
    pub(crate) intent: Callback<Intent>,
}

#[function_component]
pub(crate) fn DockView(props: &DockProps) -> Html {
    let DockProps { dock, is_narrow, intent, .. } = props;
    let menu = use_menu();
    let (shown, others) =
        dock.own.split_at(if *is_narrow { dock.shown.min(1) } else { dock.shown });
    let button = |class: &'static str| {
        move |verb: &Verb| {
            html! {
                <VerbButton
                    key={verb.id.clone()}
                    verb={verb.clone()}
                    basis={dock.basis.clone()}
                    {class}
                    intent={intent.clone()}
                />
            }
        }
    };
    let form = dock.example.map(|example| request_form(example, dock, intent));
    let (form_in_dock, form_in_menu) = if *is_narrow { (None, form) } else { (form, None) };
    let more = || {
        html! {
            <>
                <div class="menu-group">
                    { form_in_menu }
                    <>{ for others.iter().map(button("menu-item")) }</>
                </div>
                <div class="menu-group">
                    { item(FaultAction::HealAll, intent) }
                    { labelled_item(PageAction::Menu.into(), "All faults…", Enabled::Yes, intent) }
                </div>
                { props.more.clone() }
            </>
        }
    };
    let has_own = dock.about.is_some() || !shown.is_empty();
    html! {
        <div id={SELECTION_BUTTONS} class="dock" role="group" tabindex="-1" aria-label="Actions">
            if has_own {
                <div class="dock-own">
                    if let Some((name, remark)) = dock.about.clone() {
                        <p class="dock-about" title={remark.clone()}>
                            <b>{ name }</b>{ " " }{ remark }
                        </p>
                    }
                    { form_in_dock }
                    <>{ for shown.iter().map(button("button quiet")) }</>
                </div>
            }
            <div class="dock-faults">{ for dock.faults.iter().map(button("button quiet")) }</div>
            { props.last.clone() }
            { menu.view("dock-more", "quiet is-bare", with_icon("ellipsis", "More"), more) }
            if let Some(error) = props.error.clone() {
                <p class="dock-error" role="alert">{ error }</p>
            }
        </div>
    }
}

/// The field of the selected node. Enter sends its first request.
fn request_form(example: &'static str, dock: &Dock, intent: &Callback<Intent>) -> Html {
    let first = dock.own.iter().find(|verb| matches!(verb.press, Press::Request { .. })).cloned();
    let onsubmit = forward(intent, move |event: SubmitEvent| {
        event.prevent_default();
        let (verb, text) = (first.as_ref()?, events::value_of(REQUEST_FIELD));
        // Space should pause again. A text with a mistake keeps the focus, to be corrected.
        if let Press::Request { command, .. } = &verb.press
            && Verbs::fill(command, &text).is_ok()
        {
            document::focus(SELECTION_BUTTONS);
        }
        verb.intent(text)
    });
    html! { <form class="verb-form" {onsubmit}><RequestField {example} /></form> }
}

#[derive(Properties, PartialEq)]
struct RequestFieldProps {
    example: &'static str,
}

/// It shows each next example, until the user types a text of their own.
#[function_component]
fn RequestField(RequestFieldProps { example }: &RequestFieldProps) -> Html {
    let typed = use_mut_ref(|| None::<String>);
    let value = typed.borrow().clone().unwrap_or_else(|| (*example).to_owned());
    let oninput = move |event: InputEvent| _ = typed.replace(Some(events::input_value(&event)));
    html! {
        <input
            id={REQUEST_FIELD}
            class="field"
            aria-label={format!("What to send, such as {example}")}
            autocomplete="off"
            autocapitalize="off"
            spellcheck="false"
            {value}
            {oninput}
            onfocus={|event: FocusEvent| events::select_text(&event)}
        />
    }
}

#[derive(Properties, PartialEq)]
struct VerbButtonProps {
    verb: Verb,
    basis: Basis,
    class: &'static str,
    intent: Callback<Intent>,
}

/// While the pointer or the focus is on it, it keeps its node: a leader that changes just before the
/// press must not take the fault that was meant for another.
#[function_component]
fn VerbButton(VerbButtonProps { verb, basis, class, intent }: &VerbButtonProps) -> Html {
    let redraw = use_force_update();
    let is_aimed_at = use_mut_ref(|| false);
    let shown = use_mut_ref(|| (verb.clone(), basis.clone()));
    let is_held = {
        let (held, held_basis) = &*shown.borrow();
        *is_aimed_at.borrow() && !held.nodes.is_empty() && held_basis == basis
    };
    if !is_held {
        shown.replace((verb.clone(), basis.clone()));
    }
    let aim = Callback::from(move |is_on: bool| {
        is_aimed_at.replace(is_on);
        redraw.force_update();
    });
    let verb = shown.borrow().0.clone();
    let class =
        classes!(*class, verb.is_repair.then_some("is-on"), verb.is_lit.then_some("is-lit"));
    let list_id = format!("nodes-to-{}", verb.id);
    let choices = if let Press::Choose(verbs) = &verb.press { &verbs[..] } else { &[] };
    let choice = |verb: &Verb| {
        html! {
            <button
                type="button"
                class="menu-item"
                data-mentions={mentions(verb)}
                onclick={on_press(verb, intent)}
            >
                { verb.label.clone() }
            </button>
        }
    };
    html! {
        <>
            <button
                type="button"
                id={format!("verb-{}", verb.id.replace(' ', "-"))}
                {class}
                title={verb.help.clone()}
                aria-disabled={(verb.press == Press::Nothing).then_some("true")}
                popovertarget={(!choices.is_empty()).then(|| list_id.clone())}
                data-mentions={mentions(&verb)}
                onpointerenter={aim.reform(|_| true)}
                onpointerleave={aim.reform(|_| false)}
                onfocus={aim.reform(|_| true)}
                onblur={aim.reform(|_| false)}
                onclick={on_press(&verb, intent)}
            >
                { with_icon(verb.icon.unwrap_or_default(), &verb.label) }
            </button>
            if !choices.is_empty() { { popover(list_id, choices.iter().map(choice).collect()) } }
        </>
    }
}

fn on_press(verb: &Verb, intent: &Callback<Intent>) -> Callback<MouseEvent> {
    let verb = verb.clone();
    forward(intent, move |event: MouseEvent| {
        // A key and a click can come between two renders, so the text is read when it is sent.
        let pressed = verb.intent(events::value_of(REQUEST_FIELD))?;
        // By the time the browser acts on this click, Crash has become a button that opens a list.
        event.prevent_default();
        Some(pressed)
    })
}

/// The nodes of a button, in the form in which a name in a caption has them.
fn mentions(verb: &Verb) -> String {
    let subjects: Vec<String> =
        verb.nodes.iter().map(|id| Subject::Actor(*id).to_string()).collect();
    subjects.join(hover_highlight::SEPARATOR)
}
