//! The banner that says whether a change of the runs on screen goes to the user's talk.

use catalog::decks;
use run_format::check::TITLE_MAX;
use yew::{Callback, FocusEvent, Html, SubmitEvent, classes, html};

use super::{DeckDraft, set_text};
use crate::ports::{document, events};
use crate::tools::dialogs::limited_text::LimitedText;
use crate::ui::intent::{
    Action, DialogAction, FaultAction, Field, Intent, ToolAction, ToolIntent, action_info,
};
use crate::ui::widgets::on_action;
use crate::workspace::{SlideStatus, Workspace};

/// The id of the field for the title of the edited slide.
pub(super) const TITLE_FIELD: &str = "edited-title";
const CONTINUE_HELP: &str = "Starts the next slide where this one ends, with its names and faults";

impl DeckDraft {
    pub(crate) fn banner(&self, workspace: &Workspace, intent: &Callback<Intent>) -> Html {
        if let Some(edited) = &workspace.edited_slide {
            return self.editing(edited.status, workspace.session.at_us(), intent);
        }
        // In front of an audience, a fault is a question, and nobody expects it to stay.
        if workspace.view.is_lecture || !workspace.is_off_script() {
            return Html::default();
        }
        let onclick = intent.reform(|_| Intent::Tool(ToolIntent::KeepChange));
        html! {
            <div class="notice edited-slide is-doubt">
                <p><b>{ "This change is not in your talk." }</b></p>
                <button type="button" id="slide-keep" class="button" {onclick}>
                    { "Keep it" }
                </button>
            </div>
        }
    }

    fn editing(&self, status: SlideStatus, at_us: u64, intent: &Callback<Intent>) -> Html {
        let (title, detail) = match status {
            SlideStatus::Missing => ("This run is no longer in your talk.".to_owned(), ""),
            SlideStatus::Refused(index) => {
                (format!("Slide {} has no room for this change.", index + 1), "It is not saved.")
            }
            SlideStatus::Saved(index) if self.is_unsaved => (
                format!("Slide {} of your talk.", index + 1),
                "The browser's storage is full or denied, so a reload would lose it.",
            ),
            SlideStatus::Saved(index) if self.is_before_start(index, at_us) => {
                (format!("Slide {} of your talk.", index + 1), "It starts after this moment.")
            }
            SlideStatus::Saved(index) => {
                (format!("Slide {} of your talk.", index + 1), "Every change is saved to it.")
            }
        };
        let is_saved = matches!(status, SlideStatus::Saved(_)) && !self.is_unsaved;
        let button = |id: &'static str, action: Action, label: &'static str| {
            let title = action_info(action).title();
            let onclick = on_action(action, intent);
            html! { <button type="button" {id} class="button" {title} {onclick}>{ label }</button> }
        };
        let on_continue = intent.reform(|_| Intent::Tool(ToolIntent::ContinueSlide));
        html! {
            <div class={classes!("notice", "edited-slide", (!is_saved).then_some("is-doubt"))}>
                <p><b>{ title }</b>{ " " }<span>{ detail }</span></p>
                if let SlideStatus::Saved(index) = status { { self.title_field(index, intent) } }
                if status == SlideStatus::Missing {
                    { button("slide-add-again", ToolAction::AddToDeck.into(), "Add it again") }
                } else {
                    { button("slide-undo", FaultAction::Undo.into(), "Undo") }
                    { button("slide-add-pause", DialogAction::AddPause.into(), "Add a stop here") }
                    <button
                        type="button"
                        id="slide-continue"
                        class="button"
                        title={CONTINUE_HELP}
                        onclick={on_continue}
                    >
                        { "Continue on a new slide" }
                    </button>
                }
                { button("slide-done", DialogAction::DeckEditor.into(), "All slides") }
            </div>
        }
    }

    fn is_before_start(&self, index: usize, at_us: u64) -> bool {
        self.copy.deck.slides.get(index).is_some_and(|slide| at_us < slide.start_us)
    }

    /// A new slide has the title of its system or of the slide before, so typing replaces it.
    fn title_field(&self, index: usize, intent: &Callback<Intent>) -> Html {
        let Some(slide) = self.copy.deck.slides.get(index) else { return Html::default() };
        let (title, _) = decks::heading(slide);
        let onfocusin = |event: FocusEvent| events::select_text(&event);
        let onsubmit = |event: SubmitEvent| {
            event.prevent_default();
            document::focus("stage");
        };
        html! {
            <form class="edited-title" {onfocusin} {onsubmit}>
                <LimitedText
                    id={TITLE_FIELD}
                    label="Title of the slide"
                    max={TITLE_MAX}
                    value={title}
                    on_change={intent.reform(move |text| set_text(Field::Title(index), text))}
                />
            </form>
        }
    }
}
