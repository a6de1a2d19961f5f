//! The frame of every dialog: a heading and a close button.

use yew::{Callback, Html, MouseEvent, NodeRef, classes, html};

use super::Dialog;
use crate::ports::events;
use crate::ui::intent::{Intent, PageAction};

/// The id of the part of a dialog that scrolls.
pub(super) const BODY_ID: &str = "dialog-body";

/// What a dialog puts into the frame.
pub(crate) struct Content {
    pub(super) title: String,
    pub(super) class: &'static str,
    pub(super) body: Html,
}

/// Renders a `<dialog>`. The caller shows it once it is in the document.
pub(crate) fn frame(
    Content { title, class, body }: Content,
    dialog: &Dialog,
    node: &NodeRef,
    intent: &Callback<Intent>,
) -> Html {
    let close = intent.reform(|()| Intent::of(PageAction::Escape));
    let onclick = close.reform(|_| ());
    let closes_on_backdrop = dialog.closes_on_backdrop();
    // A click would also come from selecting a text up to the backdrop.
    let onmousedown = move |event: MouseEvent| {
        // The first half of a double click has only just opened the dialog.
        if closes_on_backdrop && events::is_on_backdrop(&event) && event.detail() <= 1 {
            event.prevent_default();
            close.emit(());
        }
    };
    html! {
        <dialog
            class={classes!("dialog", class)}
            ref={node.clone()}
            aria-labelledby="dialog-title"
            {onmousedown}
        >
            <div class="dialog-head">
                <h2 class="dialog-title" id="dialog-title">{ title }</h2>
                <button
                    type="button"
                    id="dialog-close"
                    class="button sign"
                    aria-label="Close"
                    title="Close (Esc)"
                    {onclick}
                >
                    { "✕" }
                </button>
            </div>
            <div class="dialog-body" id={BODY_ID}>{ body }</div>
        </dialog>
    }
}
