//! An editor for JavaScript: a transparent text area over coloured and numbered lines.
//!
//! The text area is a plain one, so selection, undo, input methods and screen readers are the
//! browser's own.

mod indent;
mod tokens;

use yew::prelude::*;

use self::indent::Key;
use self::tokens::{Carry, TokenKind};
use crate::ports::text_area::TextArea;

const KEYS: &str = "Tab indents. To leave the editor, press Escape and then Tab.";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MarkerKind {
    /// The code failed at this line.
    Error,
    /// This line sent the selected message.
    Source,
}

/// A highlighted line, with a text that is shown below the code and announced.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Marker {
    /// The line, from 1.
    pub(crate) line: u32,
    pub(crate) kind: MarkerKind,
    pub(crate) text: String,
}

#[derive(Properties, PartialEq)]
pub(crate) struct CodeEditorProps {
    pub(crate) label: AttrValue,
    /// A text that the user did not type replaces the code as an edit that can be undone.
    pub(crate) text: AttrValue,
    pub(crate) marker: Option<Marker>,
    pub(crate) on_change: Callback<String>,
}

#[function_component]
pub(crate) fn CodeEditor(props: &CodeEditorProps) -> Html {
    let CodeEditorProps { label, text, marker, on_change } = props;
    let area = TextArea(use_node_ref());
    // Whoever presses Tab may be trying to leave, and is shown how.
    let shows_keys = use_state_eq(|| false);
    let is_leaving = use_mut_ref(|| false);
    use_effect_with((area.clone(), text.clone()), |(area, text)| area.show(text));
    use_effect_with((area.clone(), marker.clone()), |(area, _)| reveal(area));
    let oninput = {
        let (area, text, on_change) = (area.clone(), text.clone(), on_change.clone());
        move |_| {
            let typed = area.text();
            if typed != *text {
                on_change.emit(typed);
            }
        }
    };
    let onkeydown = {
        let (area, shows_keys) = (area.clone(), shows_keys.clone());
        move |event: KeyboardEvent| {
            if event.key() == "Shift" {
                return;
            }
            let leaves = is_leaving.replace(event.key() == "Escape") && event.key() == "Tab";
            shows_keys.set(event.key() == "Tab" && !leaves);
            if *is_leaving.borrow() {
                // The page's own Escape would move the focus or close something.
                event.prevent_default();
            } else if let Some(key) = key_of(&event).filter(|_| !leaves)
                && let Some(edit) = indent::edit(key, &area.text(), area.selection())
            {
                event.prevent_default();
                area.replace(edit.range, &edit.text, edit.selection);
            }
        }
    };
    let onclick = {
        let (area, text, line) = (area.clone(), text.clone(), marker.as_ref().map(|it| it.line));
        move |_| line.into_iter().for_each(|line| area.focus_at(indent::line_offset(&text, line)))
    };
    let is_invalid = marker.as_ref().is_some_and(|it| it.kind == MarkerKind::Error);
    html! {
        <div class={classes!("code-editor", is_invalid.then_some("has-error"), shows_keys.then_some("shows-keys"))}>
            <div class="code-scroller">
                <div class="code-sheet">
                    <ol class="source-lines" aria-hidden="true">{ lines(text, marker.as_ref()) }</ol>
                    <textarea ref={area.0} spellcheck="false" autocomplete="off" autocapitalize="off" autocorrect="off"
                        aria-label={label} aria-invalid={is_invalid.to_string()} aria-describedby="code-marker code-keys"
                        {oninput} {onkeydown} />
                </div>
            </div>
            <div id="code-marker" role="status">
                if let Some(Marker { line, text, .. }) = marker {
                    <button type="button" class="code-marker" title="Go to this line" {onclick}>
                        <b>{ format!("Line {line}") }</b>{ " " }{ text }
                    </button>
                }
            </div>
            <p id="code-keys" class="code-keys">{ KEYS }</p>
        </div>
    }
}

/// Scrolls to the marked line, or while the user types to theirs, which the marker's text may cover.
fn reveal(area: &TextArea) {
    if area.has_focus() {
        let line = area.text()[..area.selection().end].split('\n').count();
        area.reveal_sibling(&format!("li:nth-child({line})"));
    } else {
        area.reveal_sibling(".is-marked");
    }
}

/// The key of an event, if the editor may handle it.
fn key_of(event: &KeyboardEvent) -> Option<Key> {
    let is_plain = !(event.ctrl_key() || event.meta_key() || event.alt_key());
    match event.key().as_str() {
        _ if event.is_composing() => None,
        // Many keyboard layouts type a bracket with Alt.
        "}" if !event.meta_key() => Some(Key::ClosingBrace),
        "Tab" if is_plain && event.shift_key() => Some(Key::Outdent),
        "Tab" if is_plain => Some(Key::Indent),
        "Enter" if is_plain => Some(Key::Enter),
        _ => None,
    }
}

fn lines(text: &str, marker: Option<&Marker>) -> Html {
    let mut carry = Carry::default();
    let line = |(number, text): (u32, &str)| {
        let before = carry;
        carry = tokens::split(text, before).1;
        let is_marked = marker.is_some_and(|it| it.line == number);
        html! { <Line text={text.to_owned()} {before} {is_marked} /> }
    };
    (1..).zip(text.split('\n')).map(line).collect()
}

#[derive(Properties, PartialEq)]
struct LineProps {
    text: AttrValue,
    before: Carry,
    is_marked: bool,
}

/// One line. As a component, it is rendered again only if it has changed.
#[function_component]
fn Line(LineProps { text, before, is_marked }: &LineProps) -> Html {
    let token = |(kind, text): (TokenKind, &str)| {
        let class = match kind {
            TokenKind::Plain => return text.to_owned().into(),
            TokenKind::Keyword => "code-keyword",
            TokenKind::Text => "code-string",
            TokenKind::Constant => "code-constant",
            TokenKind::Comment => "code-comment",
        };
        html! { <span {class}>{ text.to_owned() }</span> }
    };
    let tokens: Html = tokens::split(text, *before).0.into_iter().map(token).collect();
    html! { <li class={classes!(is_marked.then_some("is-marked"))}>{ tokens }</li> }
}
