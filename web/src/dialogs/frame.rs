//! The frame of every dialog: a heading and a close button.

use yew::{AttrValue, Callback, Html, NodeRef, PointerEvent, classes, html};

use crate::intent::{Action, Intent};
use crate::ports::events;

/// The id of the part of a dialog that scrolls.
pub(super) const BODY_ID: &str = "dialog-body";

/// A dialog with a heading and a close button. The caller opens it once it is in the document. One
/// of the class `menu` also closes when the user points outside it.
pub(crate) fn frame(
    title: AttrValue,
    class: &'static str,
    body: Html,
    dialog: &NodeRef,
    intent: &Callback<Intent>,
) -> Html {
    let (leave, beside) = (intent.clone(), intent.clone());
    let close = move |_| leave.emit(Intent::Do(Action::Leave));
    // Not on a click: the finger of the long press that opens the menu is lifted outside it.
    let onpointerdown = move |event: PointerEvent| {
        if class == "menu" && events::is_beside_dialog(&event) {
            beside.emit(Intent::Do(Action::Leave));
        }
    };
    html! {
        <dialog class={classes!("dialog", class)} ref={dialog.clone()} aria-labelledby="dialog-title" {onpointerdown}>
            <div class="dialog-head">
                <h2 class="dialog-title" id="dialog-title">{ title }</h2>
                <button type="button" id="dialog-close" class="button sign" aria-label="Close" title="Close (Esc)" onclick={close}>{ "✕" }</button>
            </div>
            <div class="dialog-body" id={BODY_ID}>{ body }</div>
        </dialog>
    }
}
