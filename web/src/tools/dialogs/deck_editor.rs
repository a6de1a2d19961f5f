//! The editor of the user's deck, which the page calls their talk: its slides in order, and the
//! fields of one of them.

mod banner;
mod card_fields;
mod draft;
mod losses;
mod options;
mod run_buttons;
mod slide_sync;
mod solution;
mod stop_row;
mod stop_tiles;
#[cfg(test)]
mod tests;
mod undo_stack;
mod working_copy;

use catalog::decks;
use run_format::check::{TEXT_MAX, TITLE_MAX};
use run_format::deck::{Content, NOTES_MAX, PROSE_MAX, Slide};
use run_format::solution::ANSWER_MAX;
use yew::{AttrValue, Callback, Html, MouseEvent, html};

pub(crate) use self::draft::DeckDraft;
pub(crate) use self::run_buttons::run_buttons;
pub(crate) use self::slide_sync::start_new_run;
use self::slide_sync::system_of_new_run;
use super::limited_text::LimitedText;
use super::share::{notes_switch, own_copy_hint, send_file_button};
use crate::base::ByAddress;
use crate::tools::slide_files::SlideFiles;
use crate::tools::versions::version_list;
use crate::ui::author_text::isolated;
use crate::ui::intent::{
    DialogIntent, Edit, ExportAction, Field, Intent, SolutionField, ToolAction, ToolIntent,
};
use crate::ui::widgets::{Enabled, button, button_enabled_if, on_action};
use crate::workspace::Workspace;

const UNSAVED: &str =
    "The browser's storage is full or denied, so a reload would lose this talk. Save it as a file.";
const SCENARIO_HINT: &str = "To add a built-in scenario, open it under Lessons and press Shift+A.";
const EMPTY: &str = "A slide is a title card, or a run: a live cluster in which you crash a node \
    or cut the network. Your talk is kept in this browser.";

impl DeckDraft {
    pub(super) fn view(
        &self,
        workspace: &Workspace,
        notice: Option<AttrValue>,
        intent: &Callback<Intent>,
    ) -> Html {
        let form = Form { draft: self, intent };
        let deck = &self.copy.deck;
        let has_slides = Enabled::from(!deck.slides.is_empty());
        html! {
            <div class="deck-editor">
                if self.is_unsaved {
                    <p class="dialog-notice" role="alert">{ UNSAVED }</p>
                }
                { form.input("deck-title", "Title of the talk", Field::DeckTitle, &deck.title) }
                { form.additions(workspace) }
                <ol class="deck-slides">
                    { for deck.slides.iter().enumerate().map(|(index, slide)| {
                        form.slide(index, slide)
                    }) }
                </ol>
                if deck.slides.is_empty() { <p class="empty">{ EMPTY }</p> }
                <p class="hint">{ SCENARIO_HINT }</p>
                { version_list(
                    "deck",
                    &self.other_versions(),
                    intent,
                    |it| Intent::Tool(ToolIntent::DeckVersion(it)),
                ) }
                <div class="button-row deck-file">
                    { button_enabled_if(has_slides, ExportAction::SaveDeck, "quiet", intent) }
                    { own_copy_hint(deck) }
                    { button(ToolAction::DeckAsText, "quiet", intent) }
                    <button
                        type="button"
                        id="deck-clear"
                        class="button quiet"
                        title="This talk is kept under “Other drafts”"
                        disabled={has_slides == Enabled::No}
                        onclick={form.on_click(ToolIntent::EditDeck(Edit::Clear))}
                    >
                        { "Start a new talk" }
                    </button>
                </div>
                { self.ways_out(workspace, notice, intent) }
            </div>
        }
    }

    /// Presents the talk or sends it. This stays in sight, and with it the notice about an edit.
    fn ways_out(
        &self,
        workspace: &Workspace,
        notice: Option<AttrValue>,
        intent: &Callback<Intent>,
    ) -> Html {
        let deck = self.normalized();
        let link = workspace.links.deck_url(&deck, self.notes_in_link).map(AttrValue::from);
        let has_slides = Enabled::from(!deck.slides.is_empty());
        let on_notes = intent.reform(|notes| Intent::Dialog(DialogIntent::NotesInTalkLink(notes)));
        html! {
            <div class="deck-out">
                <card_fields::CardWarnings deck={deck.clone()} />
                if decks::has_private_notes(&deck) {
                    { notes_switch(self.notes_in_link, &on_notes) }
                }
                if let Some(notice) = notice {
                    <p class="dialog-status" role="status">{ notice }</p>
                }
                <div class="button-row">
                    { button_enabled_if(has_slides, ToolAction::PresentDraft, "primary", intent) }
                    if has_slides == Enabled::Yes {
                        if let Some(link) = link.clone() {
                            { button(ExportAction::CopyDeckLink, "", intent) }
                            // The browser may refuse to copy.
                            <input
                                class="field"
                                type="text"
                                id="deck-link"
                                aria-label="Link"
                                readonly=true
                                value={link}
                            />
                        } else {
                            <p class="hint">{ "Too long for a link." }</p>
                            { send_file_button(ExportAction::CopyDeckLink, intent) }
                        }
                        <SlideFiles
                            deck={ByAddress::new(self.notes_in_link.copy_of(&deck))}
                            {link}
                        />
                    }
                </div>
            </div>
        }
    }
}

/// Renders the controls that edit a draft.
struct Form<'a> {
    draft: &'a DeckDraft,
    intent: &'a Callback<Intent>,
}

impl Form<'_> {
    /// The buttons that add a slide, and Undo.
    fn additions(&self, workspace: &Workspace) -> Html {
        let on_screen = match (workspace.edited_index(), &workspace.deck) {
            (Some(index), _) => Some(format!("Add a copy of slide {}", index + 1)),
            // The run behind a title card is not on screen.
            (None, Some(deck)) if deck.card().is_some() => None,
            (None, Some(deck)) if deck.is_own && !workspace.is_off_script() => None,
            (None, Some(_) | None) => Some("Add the run on screen".to_owned()),
        };
        let can_undo = Enabled::from(!self.draft.undo_stack.is_empty());
        html! {
            <div class="button-row deck-additions">
                { self.edit_button(
                    "deck-add-card",
                    "Add a title card",
                    Edit::AddCard,
                    Enabled::Yes,
                ) }
                <button
                    type="button"
                    id="deck-add-run"
                    class="button"
                    title={format!(
                        "Opens the playground of {}",
                        system_of_new_run(workspace).title
                    )}
                    onclick={self.on_click(ToolIntent::AddNewRun)}
                >
                    { "Add a new run" }
                </button>
                if let Some(label) = on_screen {
                    <button
                        type="button"
                        id="deck-add-open"
                        class="button"
                        onclick={on_action(ToolAction::AddToDeck, self.intent)}
                    >
                        { label }
                    </button>
                }
                { self.edit_button("deck-undo", "Undo", Edit::Undo, can_undo) }
            </div>
        }
    }

    fn slide(&self, index: usize, slide: &Slide) -> Html {
        let is_open = self.draft.expanded == Some(index);
        let kind = match &slide.content {
            Content::Card(_) => "Title card",
            Content::Scenario(_) => "Built-in scenario",
            Content::Run(runs) if runs.1.is_some() => "Comparison",
            Content::Run(_) => "Run",
        };
        let unchecked = self.draft.copy.unchecked(index);
        let icon_button = |icon, template: &str, edit, is_enabled: bool| {
            let label = template.replace('#', &format!("slide {}", index + 1));
            self.icon_button(icon, label, edit, is_enabled.into())
        };
        html! {
            <li class="deck-slide">
                <div class="deck-slide-head">
                    <button
                        type="button"
                        class="deck-slide-name"
                        aria-expanded={is_open.to_string()}
                        title="Edit its text, stops and notes"
                        onclick={self.on_click(ToolIntent::ExpandSlide(index))}
                    >
                        <b>{ isolated(&decks::title(slide)) }</b>
                        <span class="hint">{ kind }</span>
                        if 0 < unchecked {
                            <span class="hint is-doubt">{ format!("{unchecked} to check") }</span>
                        }
                    </button>
                    if !matches!(slide.content, Content::Card(_)) {
                        <button
                            type="button"
                            class="button small slide-open"
                            aria-label={format!("Edit the run of slide {}", index + 1)}
                            title="Add faults and stops, or change its settings"
                            onclick={self.on_click(ToolIntent::OpenSlideRun(index))}
                        >
                            { "Edit the run" }
                        </button>
                    }
                    { icon_button(
                        "↑",
                        "Move # up",
                        Edit::Swap(index, index.saturating_sub(1)),
                        0 < index,
                    ) }
                    { icon_button(
                        "↓",
                        "Move # down",
                        Edit::Swap(index, index + 1),
                        index + 1 < self.draft.copy.deck.slides.len(),
                    ) }
                    { icon_button("✕", "Remove #", Edit::Remove(index), true) }
                </div>
                if is_open { <div class="deck-slide-fields">{ self.fields(index, slide) }</div> }
            </li>
        }
    }

    fn icon_button(&self, icon: &'static str, label: String, edit: Edit, enabled: Enabled) -> Html {
        html! {
            <button
                type="button"
                class="button sign"
                aria-label={label.clone()}
                title={label}
                disabled={enabled == Enabled::No}
                onclick={self.on_click(ToolIntent::EditDeck(edit))}
            >
                { icon }
            </button>
        }
    }

    fn fields(&self, index: usize, slide: &Slide) -> Html {
        let ([title_label, subtitle_label], title, subtitle) = match &slide.content {
            Content::Card(card) => (["Title", "Subtitle"], &card.title, &card.subtitle),
            Content::Scenario(named) => (
                ["Title, in place of its own", "Description, in place of its own"],
                &named.title,
                &named.subtitle,
            ),
            Content::Run(runs) => (["Title", "Description"], &runs.0.title, &runs.0.about),
        };
        let area = |id, label, field, text: &str| self.text_area(id, label, field, text.to_owned());
        html! {
            <>
                { self.input("slide-title", title_label, Field::Title(index), title) }
                { self.input("slide-subtitle", subtitle_label, Field::Subtitle(index), subtitle) }
                if let Content::Card(card) = &slide.content {
                    { area(
                        "slide-points",
                        "Points, one per line",
                        Field::Points(index),
                        &card.points.join("\n"),
                    ) }
                    { self.card_fields(index, card) }
                } else {
                    { self.stops(index, slide) }
                }
                { area("slide-notes", "Speaker notes", Field::Notes(index), &slide.notes) }
                <details class="slide-more">
                    <summary>{ "Prose for the article, and more" }</summary>
                    { area(
                        "slide-prose",
                        "Prose before the picture",
                        Field::Prose(index),
                        &slide.prose,
                    ) }
                    { area(
                        "slide-conclusion",
                        "Prose after it",
                        Field::Conclusion(index),
                        &slide.conclusion,
                    ) }
                    if let Content::Card(card) = &slide.content {
                        { self.figure_field(index, card) }
                    } else {
                        { self.view_field(index, slide) }
                        { self.slider_fields(index, slide) }
                        { self.strip_field(index, slide) }
                    }
                    { self.id_field(index, slide) }
                </details>
            </>
        }
    }

    fn input(&self, id: &str, label: &str, field: Field, text: &str) -> Html {
        let max = match matches!(field, Field::DeckTitle | Field::Title(_)) {
            true => TITLE_MAX,
            false if matches!(field, Field::Solution(.., SolutionField::Answer)) => ANSWER_MAX,
            false => TEXT_MAX,
        };
        html! {
            <label class="form-field wide">
                { label }
                <LimitedText
                    id={id.to_owned()}
                    {max}
                    value={text.to_owned()}
                    on_change={self.on_text(field)}
                />
            </label>
        }
    }

    fn text_area(&self, id: &'static str, label: &str, field: Field, value: String) -> Html {
        let is_prose = matches!(field, Field::Prose(_) | Field::Conclusion(_));
        html! {
            <label class="form-field wide">
                { label }
                <LimitedText
                    {id}
                    is_area=true
                    max={if is_prose { PROSE_MAX } else { NOTES_MAX }}
                    {value}
                    on_change={self.on_text(field)}
                />
            </label>
        }
    }

    fn edit_button(&self, id: &'static str, label: &str, edit: Edit, enabled: Enabled) -> Html {
        html! {
            <button
                type="button"
                {id}
                class="button"
                disabled={enabled == Enabled::No}
                onclick={self.on_click(ToolIntent::EditDeck(edit))}
            >
                { label }
            </button>
        }
    }

    fn on_click(&self, intent: ToolIntent) -> Callback<MouseEvent> {
        self.intent.reform(move |_| Intent::Tool(intent.clone()))
    }

    fn on_text(&self, field: Field) -> Callback<String> {
        self.intent.reform(move |text| set_text(field, text))
    }
}

fn set_text(field: Field, text: String) -> Intent {
    Intent::Tool(ToolIntent::EditDeck(Edit::SetText(field, text)))
}
