//! Helpers shared by all components: colour classes, time formats, and buttons for the actions of
//! the intent table.

use catalog::glossary;
use scene::Tone;
use view_model::MarkKind;
use yew::{Callback, Html, KeyboardEvent, MouseEvent, SubmitEvent, classes, html};

use super::intent::{Action, DialogIntent, Intent, RunIntent, action_info};
use crate::ports::events;

/// The result of a component that might otherwise render no DOM node. It adds an empty text node,
/// which CSS does not see.
///
/// Yew 0.23 finds the position of an empty component through its next sibling, but updates that
/// sibling only after the parent has rendered. If one render removes the node after the component
/// and inserts one before it, Yew panics: <https://github.com/yewstack/yew/issues/4092>.
pub(crate) fn never_empty(content: Html) -> Html {
    html! { <>{ "" }{ content }</> }
}

/// The class that sets the CSS variable `--tone`. Colours repeat, so callers also show the number.
pub(crate) fn tone_class(tone: Tone) -> &'static str {
    const CLASSES: [&str; Tone::COLOURS] = [
        "tone-1", "tone-2", "tone-3", "tone-4", "tone-5", "tone-6", "tone-7", "tone-8", "tone-9",
        "tone-10", "tone-11", "tone-12",
    ];
    match tone {
        Tone::Term(_) | Tone::Value(_) => CLASSES[tone.colour().unwrap_or(0)],
        Tone::Plain => "tone-plain",
        Tone::Good => "tone-good",
        Tone::Warning => "tone-doubt",
        Tone::Bad => "tone-bad",
    }
}

/// The class of a term's colour.
pub(crate) fn term_class(term: u64) -> &'static str {
    tone_class(Tone::Term(term))
}

/// The symbol and the label of a mark on the timeline.
pub(crate) fn mark_symbol(kind: MarkKind) -> (&'static str, &'static str) {
    match kind {
        MarkKind::Violation => ("!", "Violation"),
        MarkKind::Fault => ("✕", "Fault"),
        MarkKind::Healed => ("↺", "Healed"),
        MarkKind::Request => ("›", "Request"),
        MarkKind::Role => ("◆", "Role change"),
        MarkKind::Commit => ("✓", "Commit"),
        MarkKind::Response => ("•", "Reply to a client"),
    }
}

/// Formats a time as the page's clock shows it: `4.182 s`.
pub(crate) fn seconds(us: u64) -> String {
    format!("{}.{:03} s", us / 1_000_000, us / 1000 % 1000)
}

/// The click handler for an action.
pub(crate) fn on_action(
    action: impl Into<Action>,
    intent: &Callback<Intent>,
) -> Callback<MouseEvent> {
    let action = action.into();
    intent.reform(move |_| Intent::Do(action))
}

/// The key handler of a drawn button, which unlike a real one does not click on Enter.
pub(crate) fn on_enter(pressed: Intent, intent: &Callback<Intent>) -> Callback<KeyboardEvent> {
    forward(intent, move |event: KeyboardEvent| (event.key() == "Enter").then(|| pressed.clone()))
}

/// An event handler that emits a value to `target` only if `read` returns one.
pub(crate) fn forward<E: 'static, T: 'static>(
    target: &Callback<T>,
    read: impl Fn(E) -> Option<T> + 'static,
) -> Callback<E> {
    let target = target.clone();
    Callback::from(move |event| read(event).into_iter().for_each(|value| target.emit(value)))
}

/// Follows a link within this page. With a modifier key, the browser opens another tab or window.
pub(crate) fn on_link(
    target: &Callback<Intent>,
    intent: impl Fn() -> Intent + 'static,
) -> Callback<MouseEvent> {
    forward(target, move |event: MouseEvent| {
        if event.ctrl_key() || event.meta_key() || event.shift_key() {
            return None;
        }
        event.prevent_default();
        Some(intent())
    })
}

/// The click on a link to this fragment of the page.
pub(crate) fn on_follow(link: &str, intent: &Callback<Intent>) -> Callback<MouseEvent> {
    let link = link.to_owned();
    on_link(intent, move || Intent::Run(super::intent::RunIntent::Open(link.clone())))
}

/// A button whose label, tooltip and shortcut come from the intent table.
pub(crate) fn button(
    action: impl Into<Action>,
    class: &'static str,
    intent: &Callback<Intent>,
) -> Html {
    button_enabled_if(Enabled::Yes, action, class, intent)
}

/// A link to the playground of a system.
pub(crate) fn playground_link(
    system: &'static str,
    label: &'static str,
    class: &'static str,
    intent: &Callback<Intent>,
) -> Html {
    let onclick = on_link(intent, move || Intent::open_playground(system));
    html! { <a {class} href={catalog::playground::link(system)} {onclick}>{ label }</a> }
}

/// An input with its label, and a hint below it.
pub(crate) fn field(id: &'static str, label: &str, hint: &str, input: Html) -> Html {
    html! {
        <div class="setting">
            <label class="setting-label" for={id}>{ label }</label>
            { input }
            <p class="hint">{ hint }</p>
        </div>
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Enabled {
    Yes,
    No,
}

impl From<bool> for Enabled {
    fn from(enabled: bool) -> Self {
        if enabled { Self::Yes } else { Self::No }
    }
}

/// Like [`button`], but possibly disabled.
pub(crate) fn button_enabled_if(
    enabled: Enabled,
    action: impl Into<Action>,
    class: &'static str,
    intent: &Callback<Intent>,
) -> Html {
    let row = action_info(action);
    let onclick = on_action(row.action, intent);
    html! {
        <button
            type="button"
            id={format!("do-{}", row.id)}
            class={classes!("button", class)}
            title={row.title()}
            data-repeats={row.repeats_on_click().then_some("")}
            disabled={enabled == Enabled::No}
            {onclick}
        >
            { row.label }
        </button>
    }
}

/// A small button without an id, for an action that appears twice on the page.
pub(crate) fn button_without_id(
    enabled: Enabled,
    action: impl Into<Action>,
    intent: &Callback<Intent>,
) -> Html {
    let row = action_info(action);
    let onclick = on_action(row.action, intent);
    html! {
        <button
            type="button"
            class="button small"
            title={row.title()}
            data-repeats={row.repeats_on_click().then_some("")}
            disabled={enabled == Enabled::No}
            {onclick}
        >
            { row.label }
        </button>
    }
}

/// The full citation for a short source such as `Raft §5.2`.
pub(crate) fn citation(source: &str) -> Option<String> {
    let paper = glossary::paper(source)?;
    Some(format!("{source}: {} {}", paper.definition, paper.source))
}

/// A technical term, which opens the glossary when clicked.
pub(crate) fn glossary_term(label: &str, intent: &Callback<Intent>) -> Html {
    let term = label.to_owned();
    let onclick = intent.reform(move |_| Intent::Dialog(DialogIntent::LookUp(term.clone())));
    html! {
        <button type="button" class="word" title="Look up in the glossary" {onclick}>
            { label.to_owned() }
        </button>
    }
}

/// The submit handler of a form that opens the link in the field with this id.
pub(crate) fn open_link_on_submit(
    id: &'static str,
    intent: &Callback<Intent>,
) -> Callback<SubmitEvent> {
    intent.reform(move |event: SubmitEvent| {
        event.prevent_default();
        Intent::Run(RunIntent::Open(events::value_of(id)))
    })
}

/// An icon of `icons.css`. It has no name if the text has none.
pub(crate) fn icon(name: &str) -> Html {
    html! { if !name.is_empty() { <i class={format!("icon icon-{name}")} /> } }
}

/// The content of a button. The class `is-bare` leaves its label to screen readers.
pub(crate) fn with_icon(name: &str, label: &str) -> Html {
    html! { <>{ icon(name) }<span class="label">{ label.to_owned() }</span></> }
}

/// Like [`button`], with an icon before its label.
pub(crate) fn labelled_icon_button(
    action: impl Into<Action>,
    name: &str,
    class: &'static str,
    intent: &Callback<Intent>,
) -> Html {
    let row = action_info(action);
    icon_button(row.action, row.label, class, with_icon(name, row.label), intent)
}

/// A button with an icon instead of a label.
pub(crate) fn icon_button(
    action: impl Into<Action>,
    label: &'static str,
    class: &'static str,
    icon: Html,
    intent: &Callback<Intent>,
) -> Html {
    let row = action_info(action);
    let onclick = on_action(row.action, intent);
    html! {
        <button
            type="button"
            id={format!("do-{}", row.id)}
            class={classes!("button", class)}
            title={row.title()}
            data-repeats={row.repeats_on_click().then_some("")}
            aria-label={label}
            {onclick}
        >
            { icon }
        </button>
    }
}

#[cfg(test)]
mod tests {
    use super::seconds;

    #[test]
    fn formats_seconds_with_milliseconds() {
        for (us, text) in [(0, "0.000 s"), (4_182_499, "4.182 s"), (61_000_000, "61.000 s")] {
            assert_eq!(seconds(us), text);
        }
    }
}
