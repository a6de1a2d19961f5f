//! The state of the share dialog: what is shared, its link, and the panel that is open below it.
//!
//! It is in the part `controls`, so that a changed run can be saved without a further download.

mod panels;
#[cfg(test)]
mod tests;
mod view;

use catalog::audience::{self, RunPair, Shareable, Shared};
use catalog::decks;
use playback::OpensAt;
use publish::embed_poster;
use render::svg::BelowStage;
use run_format::deck::link::parameter;
use run_format::deck::{Content, Deck, Slide};

pub(super) use self::view::{notes_switch, own_copy_hint, send_file_button};
use crate::base::ByAddress;
use crate::tools::export;
use crate::ui::effect::{Effect, Effects};
use crate::ui::intent::{ShareIntent, SharePanel, ShareScope, SpeakerNotes};
use crate::workspace::{Bookmark, Opens, ShortLink, Workspace};

/// The id of the field with the main link.
const LINK_ID: &str = "share-link";
const PANEL_ID: &str = "share-panel";

/// The result of copying to the clipboard.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum CopyResult {
    Copied,
    Denied,
}

/// What is shared.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Subject {
    Home,
    Deck,
    Card,
    /// One run or two, in a deck or not.
    #[default]
    Runs,
}

/// What the dialog says of the runs, beyond their link.
#[derive(Default)]
struct Contents {
    has_own_solution: bool,
    moves: SharedMoves,
}

/// How the moves that are shared differ from those on screen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum SharedMoves {
    #[default]
    AsOnScreen,
    /// The author's attempt at their challenge is left out.
    NoAttempt,
    /// The user has gone back, and the moves after the playhead are left out.
    NoLater,
    /// This many of them are included.
    Later(usize),
}

/// The open panel, with what takes too long to compute for each render.
enum Panel {
    /// `poster` is an SVG document, for a link of which the site has no poster.
    Embed {
        poster: Option<String>,
    },
    Slides {
        deck: ByAddress<Shared<Deck>>,
        link: String,
        is_first_only: bool,
    },
    Picture,
    More {
        full_link: Option<String>,
    },
}

impl Panel {
    const fn kind(&self) -> SharePanel {
        match self {
            Self::Embed { .. } => SharePanel::Embed,
            Self::Slides { .. } => SharePanel::Slides,
            Self::Picture => SharePanel::Picture,
            Self::More { .. } => SharePanel::More,
        }
    }
}

#[derive(Default)]
pub(crate) struct ShareState {
    /// The deck to which the screen belongs.
    whole: Option<ByAddress<Deck>>,
    notes: SpeakerNotes,
    scope: ShareScope,
    subject: Subject,
    /// `None` if only a file can hold the subject.
    link: Option<ShortLink>,
    contents: Contents,
    panel: Option<Panel>,
    pub(super) title: String,
    note: String,
    /// Whether the run opens at its start, and not at the playhead.
    opens_at_start: bool,
    /// Whether a slide file leaves out the other slides of the deck.
    saves_one_slide: bool,
    /// Whether exported pictures include the logs.
    includes_logs: bool,
    /// The id of the field that was copied last.
    copied_field: &'static str,
    pub(super) copy_result: Option<CopyResult>,
}

impl ShareState {
    /// `edited_talk` is the user's talk, if the screen has a slide of it to be edited.
    pub(super) fn new(workspace: &mut Workspace, edited_talk: Option<Deck>) -> Self {
        let first = &workspace.session.runs.in_order()[0].run.saved;
        let whole = match &workspace.deck {
            Some(open) => Some(open.deck.clone()),
            None => edited_talk.map(ByAddress::new),
        };
        // A run does not know the answer of Show me, so its link takes that along as its note.
        let answer = workspace.pane().answer();
        let mut state = Self {
            whole,
            title: first.title.clone(),
            note: answer.unwrap_or_else(|| first.about.clone()),
            ..Self::default()
        };
        state.refresh(None, workspace);
        state
    }

    pub(super) fn update(
        &mut self,
        intent: ShareIntent,
        workspace: &mut Workspace,
        fx: &mut Effects,
    ) {
        let mut panel = self.panel.as_ref().map(Panel::kind);
        match intent {
            ShareIntent::Copy { field, text } => return self.copy(field, text, fx),
            ShareIntent::IncludeLogs(is_on) => return self.includes_logs = is_on,
            ShareIntent::Notes(notes) => self.notes = notes,
            ShareIntent::Scope(scope) => {
                self.scope = scope;
                self.saves_one_slide = scope == ShareScope::Moment;
            }
            ShareIntent::OnlyThisSlide(is_on) => self.saves_one_slide = is_on,
            ShareIntent::Toggle(chosen) if panel == Some(chosen) => panel = None,
            ShareIntent::Toggle(chosen) => {
                panel = Some(chosen);
                // In a small window, this also scrolls the panel into view.
                fx.push(Effect::FocusAfterRender(PANEL_ID));
            }
            ShareIntent::Title(title) => self.title = title,
            ShareIntent::Note(note) => self.note = note,
            ShareIntent::OpenAtPlayhead(is_on) => self.opens_at_start = !is_on,
        }
        self.refresh(panel, workspace);
    }

    pub(super) fn copy_link(&mut self, fx: &mut Effects) {
        if let Some(link) = &self.link {
            self.copy(LINK_ID, link.url.clone(), fx);
        }
    }

    fn copy(&mut self, field: &'static str, text: String, fx: &mut Effects) {
        (self.copied_field, self.copy_result) = (field, None);
        fx.push(Effect::Copy(text));
    }

    /// The link for a QR code.
    pub(super) fn scannable_link(&self, workspace: &Workspace) -> Option<String> {
        let link = match self.scope {
            ShareScope::WholeDeck => self.link_to_deck(workspace),
            ShareScope::Moment => {
                workspace.linker().scannable_link(&self.bookmark(workspace), self.notes)
            }
        };
        link.map(|link| link.url)
    }

    /// `None` without a deck, or if only a file can hold it.
    fn link_to_deck(&self, workspace: &Workspace) -> Option<ShortLink> {
        if workspace.deck.is_some() {
            return workspace.linker().link_to_deck(self.notes);
        }
        let url = workspace.links.deck_url(self.whole.as_ref()?, self.notes)?;
        Some(ShortLink { url, opens: Opens::OwnDeck })
    }

    /// The deck, if all of it is shared.
    fn shared_deck(&self) -> Option<&ByAddress<Deck>> {
        self.whole.as_ref().filter(|_| self.scope == ShareScope::WholeDeck)
    }

    /// The copy of the talk to send as a file.
    pub(super) fn talk_to_send(&self) -> Option<Shared<Deck>> {
        Some(audience::copy(self.whole.as_deref()?, self.notes))
    }

    /// The file of the runs to send.
    pub(super) fn runs_to_send(&self, workspace: &Workspace) -> String {
        self.bookmark(workspace).shared_runs(self.notes).file()
    }

    /// Whether the link or a file could hold speaker notes or a solution. The link of an edited run has no deck.
    fn offers_notes(&self, workspace: &Workspace) -> bool {
        let has_deck = workspace.deck.is_some() || self.scope == ShareScope::WholeDeck;
        let has_slides = matches!(self.panel, Some(Panel::Slides { .. }));
        self.contents.has_own_solution
            || (has_deck || has_slides) && self.whole.as_deref().is_some_and(Deck::is_private)
    }

    fn refresh(&mut self, panel: Option<SharePanel>, workspace: &mut Workspace) {
        self.subject = match &workspace.deck {
            _ if workspace.is_home => Subject::Home,
            _ if self.shared_deck().is_some() => Subject::Deck,
            Some(deck) if deck.card().is_some() => Subject::Card,
            Some(_) | None => Subject::Runs,
        };
        let bookmark = self.bookmark(workspace);
        self.link = match self.scope {
            ShareScope::WholeDeck => self.link_to_deck(workspace),
            ShareScope::Moment => workspace.linker().short_link(&bookmark, self.notes),
        };
        self.contents = Contents {
            has_own_solution: bookmark.has_own_solution(),
            moves: self.shared_moves(&bookmark, workspace),
        };
        self.copy_result = None;
        let panel = panel.filter(|panel| self.offers(*panel));
        self.panel = panel.map(|panel| self.prepare(panel, workspace));
    }

    fn shared_moves(&self, bookmark: &Bookmark, workspace: &Workspace) -> SharedMoves {
        if bookmark.hides_attempt(self.notes) {
            return SharedMoves::NoAttempt;
        }
        let simulation = &workspace.session.runs.in_order()[0].run.simulation;
        let made = simulation.interventions_made();
        let all = simulation.timeline().intervention_count();
        if !simulation.is_on_whiteboard() || made == all {
            return SharedMoves::AsOnScreen;
        }
        let (shared, _) = &*bookmark.shared_runs(self.notes);
        if shared.interventions.len() < all {
            SharedMoves::NoLater
        } else {
            SharedMoves::Later(all - made)
        }
    }

    fn offers(&self, panel: SharePanel) -> bool {
        let has_link = self.link.is_some();
        match panel {
            _ if self.subject == Subject::Home => false,
            SharePanel::Embed => has_link,
            SharePanel::Slides => true,
            SharePanel::Picture => self.subject == Subject::Runs,
            // A deck has only its file there, which is the main button if there is no link.
            SharePanel::More => {
                self.subject == Subject::Runs || self.subject == Subject::Deck && has_link
            }
        }
    }

    fn prepare(&self, panel: SharePanel, workspace: &Workspace) -> Panel {
        match panel {
            SharePanel::Embed => Panel::Embed { poster: self.poster(workspace) },
            SharePanel::Slides => self.slides(workspace),
            SharePanel::Picture => Panel::Picture,
            SharePanel::More if self.subject == Subject::Runs => {
                let bookmark = self.bookmark(workspace);
                let fragment =
                    bookmark.shared_fragment(&workspace.pane().run, &workspace.links, self.notes);
                Panel::More { full_link: fragment.map(|fragment| workspace.links.url(&fragment)) }
            }
            SharePanel::More => Panel::More { full_link: None },
        }
    }

    /// The poster that the snippet has to bring along, if any.
    fn poster(&self, workspace: &Workspace) -> Option<String> {
        if !workspace.environment.has_site || site_has_poster(self.link.as_ref()?) {
            return None;
        }
        if let Some(deck) = self.shared_deck() {
            let deck = audience::copy(&**deck, self.notes);
            return Some(embed_poster::of_cover(self.heading(workspace), &deck));
        }
        // The picture on screen would show the attempt that the link leaves out.
        if self.contents.moves == SharedMoves::NoAttempt {
            let runs = RunPair::clone(&self.bookmark(workspace).shared_runs(self.notes));
            let deck =
                Deck { slides: vec![Content::Run(Box::new(runs)).into()], ..Deck::default() };
            return Some(embed_poster::of_cover(self.heading(workspace), &deck));
        }
        match &workspace.deck {
            Some(open) if open.card().is_some() => embed_poster::of_card(&open.deck, open.index),
            Some(_) | None => Some(export::poster(workspace)),
        }
    }

    /// The whole deck, unless the user asks for what is on screen or there is no deck.
    fn slides(&self, workspace: &Workspace) -> Panel {
        let page = workspace.links.url("");
        let deck_link = self.link_to_deck(workspace).map_or_else(|| page.clone(), |link| link.url);
        if let Some(whole) = self.whole.as_ref().filter(|_| !self.saves_one_slide) {
            let deck = ByAddress::new(audience::copy(&**whole, self.notes));
            return Panel::Slides { deck, link: deck_link, is_first_only: false };
        }
        let (slides, link) = match &workspace.deck {
            Some(open) if open.shows_own_slide(&workspace.session) => {
                let mut slides = open.deck.excerpt(open.index).slides;
                // With its id, the link to the deck leads to its live stops.
                open.slide_id().clone_into(&mut slides[0].id);
                (slides, deck_link)
            }
            Some(_) | None => {
                let mut slide = changed_slide(workspace);
                // A slide has no playhead, which decides where a reader's moves end.
                if self.contents.moves == SharedMoves::NoLater {
                    let runs = self.bookmark(workspace).shared_runs(self.notes).at_start();
                    slide.content = Content::Run(Box::new(RunPair::clone(&runs)));
                }
                (vec![slide], page)
            }
        };
        let title = self.heading(workspace).to_owned();
        // The notes of a lesson are public.
        let is_lesson = self.whole.as_deref().and_then(decks::name).is_some();
        let notes = if is_lesson { SpeakerNotes::Included } else { self.notes };
        let deck = audience::copy(&Deck { title, slides, ..Deck::default() }, notes);
        Panel::Slides { deck: ByAddress::new(deck), link, is_first_only: true }
    }

    /// The title of what is shared.
    fn heading<'a>(&'a self, workspace: &'a Workspace) -> &'a str {
        if let Some(deck) = self.shared_deck() {
            return if deck.title.is_empty() { "Untitled talk" } else { &deck.title };
        }
        let has_new_title = self.title != workspace.session.runs.in_order()[0].run.saved.title;
        match (self.subject, &workspace.deck) {
            (Subject::Home, _) => "Synod",
            (Subject::Card, Some(open)) => &open.titles[open.index],
            _ if has_new_title && !self.title.trim().is_empty() => &self.title,
            _ => workspace.title(),
        }
    }

    /// What is open, with the title, the note and the moment that this dialog gives it.
    fn bookmark(&self, workspace: &Workspace) -> Bookmark {
        let opens_at = if self.opens_at_start { OpensAt::Start } else { OpensAt::Playhead };
        let mut bookmark = workspace.bookmark(opens_at);
        bookmark.describe(self.title.trim(), self.note.trim());
        bookmark
    }

    pub(super) const fn picture_footer(&self) -> BelowStage {
        if self.includes_logs { BelowStage::Logs } else { BelowStage::Nothing }
    }
}

/// The site has posters of the stops of each lesson, and of the start of each scenario.
fn site_has_poster(link: &ShortLink) -> bool {
    let has = |key| parameter(&link.url, key).is_some();
    let is_changed = ["then", "value", "view"].into_iter().any(has);
    match link.opens {
        Opens::Lesson => !is_changed,
        Opens::Scenario => !is_changed && !has("stop"),
        Opens::Home | Opens::Exercise | Opens::OwnDeck | Opens::Alone => false,
    }
}

/// The open runs as a slide, with what the slide that they came from adds to them.
fn changed_slide(workspace: &Workspace) -> Slide {
    let origin = match (&workspace.deck, &workspace.edited_slide) {
        (Some(open), _) => Some(open.slide()),
        (None, Some(edited)) => edited.slide.as_ref(),
        (None, None) => None,
    };
    let Some(origin) = origin else { return workspace.current_slide() };
    let Slide { start_us, strip, code, notes, .. } = origin.clone();
    Slide { start_us, strip, code, notes, ..workspace.current_slide() }
}
