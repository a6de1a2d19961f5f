//! The share dialog: what is shared, its link, and the row of other ways to pass it on.

use catalog::audience::Shareable;
use run_format::deck::Deck;
use yew::{AttrValue, Callback, Html, html};

use super::{CopyResult, LINK_ID, PANEL_ID, Panel, ShareState, SharedMoves, Subject};
use crate::features::caption::CaptionText;
use crate::features::deck::{OpenDeck, figure};
use crate::tools::dialogs::thumbnail;
use crate::ui::intent::{
    DialogAction, DialogIntent, ExportAction, Intent, MainView, ShareIntent, SharePanel,
    ShareScope, SpeakerNotes, ToolAction, action_info,
};
use crate::ui::widgets::{button, on_action, seconds};
use crate::workspace::{Opens, ShortLink, Workspace};

/// Some chat apps cut off a longer link.
const SAFE_LENGTH: usize = 2_000;
/// The size of the layout of the preview, which is scaled down.
const PREVIEW_SIZE: (f64, f64) = (440.0, 330.0);

const PANELS: [(SharePanel, &str, &str); 4] = [
    (SharePanel::Embed, "share-show-embed", "Embed"),
    (SharePanel::Slides, "share-show-slides", "Slides"),
    (SharePanel::Picture, "share-show-picture", "Picture"),
    (SharePanel::More, "share-show-more", "More"),
];

/// Renders the dialog.
pub(super) struct View<'a> {
    pub(super) state: &'a ShareState,
    pub(super) workspace: &'a Workspace,
    pub(super) intent: &'a Callback<Intent>,
}

impl ShareState {
    pub(crate) fn view(
        &self,
        workspace: &Workspace,
        notice: Option<AttrValue>,
        intent: &Callback<Intent>,
    ) -> Html {
        let view = View { state: self, workspace, intent };
        html! {
            <>
                if self.whole.is_some() { { view.scopes() } }
                <div class="share-subject">
                    <div class="share-preview" aria-hidden="true">{ view.preview() }</div>
                    <div>
                        <h3 id="share-heading">{ self.heading(workspace) }</h3>
                        <p id="share-opens">{ self.description(workspace) }</p>
                    </div>
                </div>
                { view.link() }
                if self.offers_notes(workspace) {
                    { notes_switch(self.notes, &view.send(ShareIntent::Notes)) }
                }
                { for self.warnings(workspace).into_iter().map(|warning| html! {
                    <p class="share-warning">{ warning }</p>
                }) }
                { view.ways() }
                if let Some(panel) = &self.panel {
                    <div class="share-panel" id={PANEL_ID} tabindex="-1">{ view.panel(panel) }</div>
                }
                if let Some(notice) = notice {
                    <p class="dialog-status" role="status">{ notice }</p>
                }
            </>
        }
    }

    /// Where the link opens.
    pub(super) fn description(&self, workspace: &Workspace) -> String {
        if let Some(deck) = self.shared_deck() {
            return match deck.slides.len() {
                1 => "One slide.".to_owned(),
                count => format!("{count} slides. Opens at the first."),
            };
        }
        let opens = self.link.as_ref().map(|link| link.opens);
        let place = match (self.subject, &workspace.deck) {
            (Subject::Home, _) => return "Opens the home page.".to_owned(),
            _ if opens == Some(Opens::Exercise) => {
                return "Opens this step of the exercise, without any code of yours.".to_owned();
            }
            (_, Some(open)) if matches!(opens, Some(Opens::Lesson | Opens::OwnDeck)) => {
                match open.deck.title.as_str() {
                    "" => format!("Slide {}", open.counter()),
                    title => format!("{title}, slide {}", open.index + 1),
                }
            }
            _ if self.whole.is_some() && workspace.pane().run.program().is_some() => {
                "With the code, without the other slides".to_owned()
            }
            _ if self.whole.is_some() => "Without the other slides".to_owned(),
            _ if workspace.pane().run.program().is_some() => "With the code".to_owned(),
            _ if workspace.session.runs.other().is_some() => "Both runs".to_owned(),
            _ => workspace.pane().run.system.title.to_owned(),
        };
        if self.subject == Subject::Card {
            return format!("{place}.");
        }
        let later = match self.contents.moves {
            SharedMoves::NoAttempt => {
                return format!("{place}. Opens the challenge unplayed, without your moves.");
            }
            SharedMoves::AsOnScreen => String::new(),
            SharedMoves::NoLater => " The later moves are left out.".to_owned(),
            SharedMoves::Later(1) => " It also has the later move.".to_owned(),
            SharedMoves::Later(count) => format!(" It also has the {count} later moves."),
        };
        let has_changes = workspace.session.first_change.is_some() || workspace.is_off_script();
        let changes = if has_changes { ", with your changes" } else { "" };
        format!("{place}{changes}. Opens at {}{later}", self.moment(workspace))
    }

    /// The stop or the time at which the runs open, as the end of a sentence.
    fn moment(&self, workspace: &Workspace) -> String {
        let (frame, session) = (&workspace.pane().data.frame, &workspace.session);
        let stop = workspace.deck.as_ref().and_then(|deck| deck.exact_stop(session));
        if frame.stops.here.is_some() && !self.opens_at_start {
            // The recipient has not answered any question yet.
            let caption = CaptionText::choose(session, workspace.deck.as_ref(), None);
            format!("“{}”", caption.announcement())
        } else if self.opens_at_start || stop == Some(0) || session.at_us() == 0 {
            "the start.".to_owned()
        } else if workspace.pane().run.simulation.is_on_whiteboard() {
            "the move on screen.".to_owned()
        } else {
            format!("{}.", seconds(session.at_us()))
        }
    }

    /// What the user should know before they send the link.
    pub(super) fn warnings(&self, workspace: &Workspace) -> Vec<String> {
        let mut warnings = Vec::new();
        if let Some(error) = workspace.pane().run.code_error() {
            warnings.push(format!("{error}. The run is shared with the earlier code."));
        }
        let Some(ShortLink { url, opens }) = &self.link else { return warnings };
        if catalog::links::is_local(url) {
            let text = "This page is not published, so its link works on this machine only.";
            warnings.push(text.to_owned());
        }
        if SAFE_LENGTH < url.len() {
            warnings.push(format!(
                "Some chat apps cut off a link of {} characters. A file is safer.",
                url.len()
            ));
        }
        if *opens == Opens::OwnDeck && self.notes == SpeakerNotes::Included {
            warnings.push("Anyone with this link can read the speaker notes.".to_owned());
        } else if self.notes == SpeakerNotes::Included && self.contents.has_own_solution {
            warnings.push("Anyone with this link can read the solution.".to_owned());
        }
        warnings
    }
}

/// The button that saves a talk for others, if it is too long for a link.
pub(crate) fn send_file_button(action: ExportAction, intent: &Callback<Intent>) -> Html {
    let id = format!("do-{}", action_info(action).id);
    html! {
        <button type="button" {id} class="button primary" onclick={on_action(action, intent)}>
            { "Save a copy to send" }
        </button>
    }
}

/// What stands beside **Save as file**.
pub(crate) fn own_copy_hint(deck: &Deck) -> Html {
    html! {
        if deck.is_private() {
            <span class="hint" id="own-copy">
                { "This is your own copy, with the speaker notes." }
            </span>
        }
    }
}

/// The tick box that puts the speaker notes into links and into files for others.
pub(crate) fn notes_switch(notes: SpeakerNotes, on_change: &Callback<SpeakerNotes>) -> Html {
    let checked = notes == SpeakerNotes::Included;
    let toggled = if checked { SpeakerNotes::Omitted } else { SpeakerNotes::Included };
    let onchange = on_change.reform(move |_| toggled);
    html! {
        <label class="switch">
            <input type="checkbox" id="include-notes" {checked} {onchange} />
            { "Include speaker notes and solutions" }
        </label>
    }
}

impl View<'_> {
    pub(super) fn send<E: 'static>(
        &self,
        read: impl Fn(E) -> ShareIntent + 'static,
    ) -> Callback<E> {
        self.intent.reform(move |event| Intent::Dialog(DialogIntent::Share(read(event))))
    }

    fn scopes(&self) -> Html {
        let is_lesson = self.workspace.deck.as_ref().is_some_and(OpenDeck::is_built_in);
        let whole = if is_lesson { "The whole lesson" } else { "The whole talk" };
        let choice = |id: &'static str, label: &'static str, scope: ShareScope| {
            html! {
                <button
                    type="button"
                    {id}
                    aria-pressed={(self.state.scope == scope).to_string()}
                    onclick={self.send(move |_| ShareIntent::Scope(scope))}
                >
                    { label }
                </button>
            }
        };
        html! {
            <div class="share-scopes" role="group" aria-label="What to share">
                { choice("share-this-moment", "This moment", ShareScope::Moment) }
                { choice("share-whole-deck", whole, ShareScope::WholeDeck) }
            </div>
        }
    }

    fn preview(&self) -> Html {
        let Self { state, workspace, .. } = self;
        let card = workspace.deck.as_ref().and_then(OpenDeck::card);
        match (state.subject, card.and_then(|card| card.figure)) {
            (Subject::Card, Some(shown)) => figure::thumbnail(shown),
            (Subject::Card | Subject::Deck, _) => html! { <b>{ state.heading(workspace) }</b> },
            (Subject::Home | Subject::Runs, _) => {
                let runs = &workspace.session.runs;
                let pictures = runs.in_order().into_iter().map(|pane| {
                    let view = runs.main_view(pane).unwrap_or(MainView::Logs);
                    thumbnail::picture_of_size(&pane.data.frame, view, PREVIEW_SIZE)
                });
                pictures.collect()
            }
        }
    }

    /// The link with the main button, or else the file.
    fn link(&self) -> Html {
        let Some(link) = &self.state.link else {
            let (subject, save) = match self.state.subject {
                Subject::Deck | Subject::Card => {
                    ("talk", send_file_button(ExportAction::SaveDeck, self.intent))
                }
                Subject::Home | Subject::Runs => {
                    ("run", button(ExportAction::SaveFile, "primary", self.intent))
                }
            };
            let text = format!("This {subject} is too long for a link. Send it as a file.");
            return html! {
                <div class="share-field" id="share-too-long"><p>{ text }</p>{ save }</div>
            };
        };
        let copy = html! {
            <button
                type="button"
                id="do-copy"
                class="button primary"
                autofocus=true
                onclick={on_action(ExportAction::CopyLink, self.intent)}
            >
                { if self.is_copied(LINK_ID) { "✓ Copied" } else { "Copy link" } }
            </button>
        };
        self.field_with(LINK_ID, "Link", &link.url, copy)
    }

    fn copy_result(&self, field: &str) -> Option<CopyResult> {
        self.state.copy_result.filter(|_| self.state.copied_field == field)
    }

    fn is_copied(&self, field: &str) -> bool {
        self.copy_result(field) == Some(CopyResult::Copied)
    }

    /// A text to copy, with its label and its button.
    pub(super) fn field(&self, id: &'static str, label: &'static str, text: &str) -> Html {
        let copied = text.to_owned();
        let copy = html! {
            <button
                type="button"
                id={format!("{id}-copy")}
                class="button"
                aria-describedby={format!("{id}-label")}
                onclick={self.send(move |_| ShareIntent::Copy { field: id, text: copied.clone() })}
            >
                { if self.is_copied(id) { "✓ Copied" } else { "Copy" } }
            </button>
        };
        html! {
            <div>
                <label class="hint" id={format!("{id}-label")} for={id}>{ label }</label>
                { self.field_with(id, label, text, copy) }
            </div>
        }
    }

    fn field_with(&self, id: &'static str, label: &'static str, text: &str, copy: Html) -> Html {
        let result = self.copy_result(id);
        let status = match result {
            None => "",
            Some(CopyResult::Copied) => "Copied",
            Some(CopyResult::Denied) => "The browser blocked copying. Select the text and copy it.",
        };
        let class = if result == Some(CopyResult::Denied) { "share-warning" } else { "unseen" };
        html! {
            <div class="share-field">
                <input
                    class="field"
                    type="text"
                    {id}
                    readonly=true
                    aria-label={label}
                    value={text.to_owned()}
                />
                { copy }
                <p {class} role="status">{ status }</p>
            </div>
        }
    }

    fn ways(&self) -> Html {
        let open = self.state.panel.as_ref().map(Panel::kind);
        let offered = PANELS.into_iter().filter(|(panel, ..)| self.state.offers(*panel));
        html! {
            <div class="share-ways">
                if self.state.link.is_some() { { button(DialogAction::QrCode, "", self.intent) } }
                { for offered.map(|(panel, id, label)| html! {
                    <button
                        type="button"
                        {id}
                        class="button"
                        aria-expanded={(open == Some(panel)).to_string()}
                        onclick={self.send(move |_| ShareIntent::Toggle(panel))}
                    >
                        { label }
                    </button>
                }) }
                if self.workspace.playground().is_some()
                    && !self.workspace.playgrounds.is_making_talk() {
                    { button(ToolAction::AddToDeck, "", self.intent) }
                }
            </div>
        }
    }
}
