//! The slides of the open deck, and the presenter's tools.

use std::rc::Rc;

use run_format::deck::Deck;
use yew::{AttrValue, Callback, Html, html};

use super::slide_grid::SlideGrid;
use crate::features::deck::OpenDeck;
use crate::ui::intent::{DeckIntent, DialogAction, Intent, PageAction, ToolAction};
use crate::ui::widgets::{button, on_action};

pub(super) fn view(open: &OpenDeck, notice: Option<AttrValue>, intent: &Callback<Intent>) -> Html {
    html! {
        <div class="overview">
            <div class="button-row">
                { button(PageAction::Speaker, "", intent) }
                { button(DialogAction::QrCode, "", intent) }
                { button(PageAction::Print, "", intent) }
                if open.is_own {
                    <button
                        type="button"
                        id="edit-talk"
                        class="button"
                        onclick={on_action(DialogAction::DeckEditor, intent)}
                    >
                        { "Edit your talk" }
                    </button>
                } else {
                    { button(ToolAction::EditOpenDeck, "", intent) }
                }
            </div>
            if let Some(notice) = notice { <p class="dialog-status" role="status">{ notice }</p> }
            <SlideGrid
                deck={Rc::new(Deck::clone(&open.deck))}
                current={open.index}
                on_select={intent.reform(|index| Intent::Deck(DeckIntent::GoTo(index)))}
            />
        </div>
    }
}
