//! Carries out what the user asks for.

use playback::{Change, Stop, Travel};
use run_format::ClockMode;
use scene::{ActorId, Group};
use view_model::Selection;
use yew::{AttrValue, Context};

use super::pair::last_intervention_us;
use super::player::{PendingSeek, SPEEDS, TRAVEL_MS};
use super::point::PausedByDialog;
use super::{App, Dialog, Msg, Notice, preferences, view};
use crate::header::SYSTEM_FIELD;
use crate::intent::{Action, Intent, SingleKeys, Tab, Turn};
use crate::ports::api::Reply;
use crate::ports::media::Theme;
use crate::ports::{clipboard, document, focus};

/// The longest simulated time to wait for an event: ten minutes.
const UNTIL_US: u64 = 600_000_000;

impl App {
    pub(super) fn act(&mut self, ctx: &Context<Self>, intent: Intent) -> bool {
        let had_menu = !intent.keeps_menu_open() && document::close_popover();
        let had_notice =
            self.notice.take_if(|it| matches!(it, Notice::Text(_) | Notice::Foreign(..))).is_some();
        // Whatever the presenter does next ends a blank screen.
        if std::mem::take(&mut self.presenting.is_blank) {
            return true;
        }
        // Escape closes one thing at a time.
        if intent == Intent::Do(Action::Leave) && (had_menu || had_notice && self.dialog.is_none())
        {
            return true;
        }
        match intent {
            Intent::Do(action) => self.perform(action),
            Intent::Select(selection) => self.select(selection),
            Intent::SelectServer(place) => self.select_server(place),
            Intent::Neighbour(turn) => self.select_neighbour(turn),
            Intent::Intervene(words) => {
                self.say(&words);
                self.close_menu();
            }
            Intent::Ask(words) => self.refused = self.intervene(&words).err().map(AttrValue::from),
            Intent::Partition(names) => self.partition(&names),
            Intent::Seek(at_us) => self.go(Travel::To(at_us)),
            Intent::AfterStep(step) => self.go(Travel::AfterStep(step)),
            Intent::Explain(step) => self.explain_step(step),
            Intent::Until(goal) => {
                document::close_dialog();
                let at_us = self.pane.run.lab.position().at_us;
                self.go(Travel::Until(goal, at_us + UNTIL_US));
            }
            Intent::StoryOfOne => self.tell_of_one(),
            Intent::Branch(number) => self.change(Change::Branch(number)),
            Intent::Speed(place) => self.set_speed(place),
            Intent::Tab(tab) => self.open_tab(tab),
            Intent::LogFrom(first) => self.scroll_logs(first),
            Intent::View(view) => self.view_as(view),
            Intent::Arrange(arrangement) => self.arrange(arrangement),
            Intent::Diagram(intent) => self.act_in_diagram(intent),
            Intent::SaveDiagram(file) => self.save_diagram(file),
            Intent::TreeOf(actor) => self.show_tree_of(actor),
            Intent::TreeNode(node) => self.select_node(node),
            Intent::Folding(folding) => self.fold(folding),
            Intent::System(name) => self.show_system(&name),
            Intent::Scenario(place) => self.open_scenario(place),
            Intent::Settings(values) => self.apply_settings(&values),
            Intent::Open(text) => {
                if self.open_text(&text).is_ok() {
                    document::close_dialog();
                }
            }
            Intent::ShareMoment(with_moment) => {
                (self.shared.with_moment, self.shared.copied) = (with_moment, None);
            }
            Intent::ShareWords(title, note) => self.share_as(title, note),
            Intent::PictureLogs(with_logs) => self.shared.picture_logs = with_logs,
            Intent::Keys(keys) => self.set_single_keys(keys),
            Intent::Pair(what) => self.act_on_pair(&what),
            Intent::InjectBug(flaw) => self.inject_bug(flaw),
            Intent::ModelCheck(request) => self.start_model_check(ctx, &request),
            Intent::Experiment(request) => self.start_experiment(ctx, &request),
            Intent::Draft(text) => self.write(text),
            Intent::DraftVersion(intent) => self.act_on_version(intent),
            Intent::Word(word) => self.look_up(&word),
            Intent::Filter(text) => self.filter = text,
            Intent::Deck(intent) => self.act_on_deck(intent),
            Intent::Dismiss => self.notice = None,
            Intent::CloseViolation => self.close_violation(),
        }
        true
    }

    #[expect(clippy::too_many_lines, reason = "one line for each action")]
    fn perform(&mut self, action: Action) {
        if self.dialog == Some(Dialog::Qr) {
            // Any key of the remote or the speaker window puts the code away.
            return document::close_dialog();
        }
        self.join_deck(action);
        if self.perform_in_deck(action) {
            return;
        }
        match action {
            Action::PlayPause if self.player.playing => self.pause(),
            Action::PlayPause => self.play(),
            Action::Continue => self.continue_lesson(),
            Action::NextScenario | Action::NextSlide => self.next_scenario(),
            Action::Introduction => self.open_introduction(),
            Action::Forward => self.go(Travel::Step),
            Action::Back => self.go(Travel::Back),
            Action::NextMeaningful => self.go(Travel::NextMeaningful),
            Action::PreviousMeaningful => self.go(Travel::PreviousMeaningful),
            Action::First => self.go(Travel::To(0)),
            Action::Last => self.go(Travel::AfterStep(self.pane.run.lab.position().tip_step)),
            Action::NextPausePoint => self.next_pause_point(),
            Action::PreviousPausePoint => self.go(Travel::PreviousPausePoint),
            Action::PausePoints => self.toggle_pause_points(),
            Action::Until => self.dialog = Some(Dialog::Time),
            Action::Network => self.toggle_manual_scheduling(),
            Action::Crash => self.verb("crash"),
            Action::Cut => self.verb("cut"),
            Action::Slow => self.verb("slow"),
            Action::PauseNode => self.verb("pause"),
            Action::JumpClock => self.verb("jump"),
            Action::Faults => self.focus_tab(Tab::Faults),
            Action::Menu => self.open_menu_of_selection(),
            Action::HealAll => self.change(Change::HealAll),
            Action::Undo => self.change(Change::Undo),
            Action::Redo => self.change(Change::Redo),
            Action::BackToPlan => self.back_to_plan(),
            Action::Reset => self.restart(|_| {}),
            Action::NewSeed => {
                self.restart(|saved| saved.seed = saved.seed.wrapping_add(1) % 1_000_000);
            }
            Action::EarlierRun => self.return_to_earlier(),
            Action::System => document::focus(SYSTEM_FIELD),
            Action::Gallery => self.show_gallery(),
            Action::Editor => self.open_editor(),
            Action::Apply => self.apply_draft(),
            Action::Record => self.record(),
            Action::ResetDraft => self.reset_draft(),
            Action::Glossary => self.look_up(""),
            Action::Bugs => self.show_bugs(),
            Action::ModelCheck => self.dialog = Some(Dialog::ModelCheck),
            Action::StopModelCheck => self.stop_model_check(),
            Action::Experiments => self.dialog = Some(Dialog::Experiments),
            Action::StopExperiment => self.stop_experiment(),
            Action::OpenCounterexample => self.open_counterexample(),
            Action::Compare => self.dialog = Some(Dialog::Compare),
            Action::OtherRun => self.turn_over(),
            Action::Alone => self.end_comparison(),
            Action::CopyTable => self.copy(&self.table_text()),
            Action::Settings => self.focus_tab(Tab::Settings),
            Action::Share => self.share(),
            Action::CopyLink => self.copy(self.shared.link()),
            Action::SaveFile => self.save_file(),
            Action::SavePng => self.save_png(),
            Action::SaveSvg => self.save_svg(),
            Action::OpenFile => document::click(view::FILE_FIELD),
            Action::Details => self.toggle_drawer(),
            Action::Inspect => self.focus_tab(Tab::Inspect),
            Action::Metrics => self.focus_tab(Tab::Metrics),
            Action::Legend => self.focus_tab(Tab::Legend),
            Action::Tree => self.toggle_view(),
            Action::Why => self.toggle_why(),
            Action::Arrange => self.next_arrangement(),
            Action::Theme => self.set_theme(self.preferences.theme.next()),
            Action::Lecture => self.toggle_lecture(),
            Action::FullScreen => self.toggle_full_screen(),
            Action::Help => self.dialog = Some(Dialog::Help),
            Action::Leave => self.leave(),
            Action::StartPresenting => self.start_presenting(),
            Action::Blank => self.blank(),
            Action::Overview => self.show_overview(),
            Action::Speaker => self.open_speaker_window(),
            Action::QrCode => self.show_qr_code(),
            Action::Print => {
                self.prepare_handout();
                self.presenting.prints = true;
            }
            Action::AddPause => self.ask_for_pause(),
            Action::AddToDeck => self.add_to_deck(),
            Action::DeckEditor => self.open_deck_editor(),
            Action::PresentDraft => self.present_draft(),
            Action::CopyDeckLink => self.copy_deck_link(),
            Action::SaveDeck => self.save_deck(),
            Action::DeckAsText => self.edit_deck_as_text(),
            Action::EditOpenDeck => self.edit_open_deck(),
        }
    }

    fn set_speed(&mut self, place: usize) {
        self.preferences.speed = place.min(SPEEDS.len() - 1);
        self.player.speed = SPEEDS[self.preferences.speed].1;
        self.player.anchor(self.pane.run.lab.position().at_us);
    }

    fn scroll_logs(&mut self, first: Option<u64>) {
        self.pane.window.log_first = first;
        self.redraw();
        self.refresh_panels();
    }

    pub(super) fn copy(&self, text: &str) {
        clipboard::copy(text, &self.link.callback(Msg::Copied));
    }

    /// Plays the run from the playhead.
    pub(super) fn play(&mut self) {
        self.panes().for_each(|pane| pane.diagram.reset_pan());
        self.player.leave_way();
        self.player.anchor(self.pane.run.lab.position().at_us);
        self.player.pending_seek = None;
        self.player.playing = true;
    }

    /// Pauses the run.
    pub(super) fn pause(&mut self) {
        self.player.leave_way();
        self.player.playing = false;
        self.find_difference();
        self.refresh_panels();
        self.refresh_readings();
    }

    /// Updates the stages in words.
    pub(super) fn refresh_readings(&mut self) {
        self.panes().for_each(|pane| pane.shown.refresh_reading());
    }

    pub(super) fn go(&mut self, travel: Travel) {
        self.start_seek(travel, None);
    }

    /// Seeks: at once if the target is near, else over the next frames.
    pub(super) fn start_seek(&mut self, travel: Travel, reply: Option<Reply>) {
        self.player.leave_way();
        // It stands where the user sent it, also once the dialog is closed.
        self.paused_by_dialog = PausedByDialog::Nothing;
        // A run that played while the user dragged the playhead plays on afterwards.
        let played =
            self.player.pending_seek.as_ref().is_some_and(|pending_seek| pending_seek.then_play);
        let then_play = (self.player.playing || played) && matches!(travel, Travel::To(_));
        self.player.playing = false;
        self.player.restart(self.pane.run.lab.position().at_us);
        self.player.pending_seek = Some(PendingSeek { travel, reply, then_play });
        self.continue_seek();
    }

    /// Continues the pending seek for one frame.
    pub(super) fn continue_seek(&mut self) {
        let arrived = self.player.travel(&mut self.pane.run.lab, TRAVEL_MS);
        let is_step = |travel| matches!(travel, Travel::Step | Travel::Back);
        if arrived.as_ref().is_some_and(|(pending_seek, _)| is_step(pending_seek.travel)) {
            self.player.tell_step(&self.pane.run.lab);
        }
        self.redraw();
        self.refresh_panels();
        let Some((PendingSeek { reply, then_play, .. }, stop)) = arrived else { return };
        if stop == Stop::TimedOut {
            self.notice =
                Some(text_notice("The event did not occur within 10 minutes of simulated time"));
        }
        if let Some(reply) = reply {
            while self.lags() {
                self.catch_up();
            }
            reply.answer(&super::answer::done());
        }
        if then_play {
            self.play();
        } else {
            self.refresh_readings();
        }
    }

    fn verb(&mut self, verb: &str) {
        let Some(offer) = self.pane.shown.offers.iter().find(|offer| offer.verb == verb) else {
            self.notice = Some(text_notice("This fault does not apply to the selection"));
            return;
        };
        let done = match &offer.disabled {
            Some(why) => Err(why.clone()),
            None => self.intervene_as(&offer.words.clone(), self.twin_of(verb).as_deref()),
        };
        if let Err(why) = done {
            self.notice = Some(Notice::Text(why.into()));
        }
    }

    pub(super) fn say(&mut self, words: &str) {
        if let Err(why) = self.intervene(words) {
            self.notice = Some(Notice::Text(why.into()));
        }
    }

    fn tell_of_one(&mut self) {
        self.pane.shown.is_of_one = !self.pane.shown.is_of_one;
        self.refresh_panels();
    }

    /// Applies a fault or command to the run. The error is a message for the user.
    pub(super) fn intervene(&mut self, words: &str) -> Result<(), String> {
        self.intervene_as(words, None)
    }

    /// The same; in a comparison `twin` happens to the other run.
    fn intervene_as(&mut self, words: &str, twin: Option<&str>) -> Result<(), String> {
        self.player.pending_seek = None;
        self.pane.run.lab.intervene(words).map_err(|why| why.to_string())?;
        self.mirror(words, twin);
        self.changed();
        Ok(())
    }

    fn change(&mut self, change: Change) {
        let last_us = last_intervention_us(&mut self.pane);
        match self.pane.run.lab.change(change) {
            Ok(()) => {
                self.mirror_change(change, last_us);
                self.changed();
            }
            Err(why) => self.notice = Some(Notice::Text(why.to_string().into())),
        }
    }

    fn changed(&mut self) {
        self.leave_plan();
        let on_the_way = self.player.leave_way();
        let beside = self.beside.as_mut().map(|beside| &mut beside.run.lab as _);
        self.player.tell_change(&mut self.pane.run.lab, beside);
        self.redraw();
        self.refresh_panels();
        self.refresh_readings();
        self.run_changed();
        if on_the_way {
            // The change may have moved or removed the next pause point: look for it again.
            self.reveal();
        }
    }

    pub(super) fn select(&mut self, selection: Option<Selection>) {
        if let Some(selection) = &selection {
            self.show_selection();
            // A node shows its state in the picture; a link or a message only in the inspector.
            self.drawer.is_open |= !self.lecture && !matches!(selection, Selection::Actor(_));
        }
        self.pane.selection = selection;
        self.refused = None;
        self.pane.trees.node = None;
        self.refresh_panels();
    }

    fn select_server(&mut self, place: usize) {
        let actors = self.pane.shown.frame.scene.actors.iter();
        let server =
            actors.filter(|actor| actor.group == Group::Server).nth(place).map(|actor| actor.id);
        if let Some(id) = server {
            self.select(Some(Selection::Actor(id)));
        }
    }

    fn select_neighbour(&mut self, turn: Turn) {
        if focus::is_within(".tree") {
            document::focus_next(".tree-drawing .handle", turn);
            return;
        }
        let ids: Vec<ActorId> =
            self.pane.shown.layout.places.iter().map(|place| place.id).collect();
        if ids.is_empty() {
            return;
        }
        let here = match self.pane.selection {
            Some(Selection::Actor(id)) => ids.iter().position(|other| *other == id).unwrap_or(0),
            _ => 0,
        };
        let there = match turn {
            Turn::On => (here + 1) % ids.len(),
            Turn::Back => (here + ids.len() - 1) % ids.len(),
        };
        self.select(Some(Selection::Actor(ids[there])));
        document::focus(&crate::stage::actor_id(self.pane.slot, ids[there]));
    }

    /// Restarts the run without its script and with its clock stopped, so that the user picks each
    /// event. If the clock was stopped already, it runs again.
    fn toggle_manual_scheduling(&mut self) {
        let mut saved = self.pane.run.fresh();
        saved.script.clear();
        saved.clock = match saved.clock {
            ClockMode::Runs => ClockMode::Stopped,
            ClockMode::Stopped => ClockMode::Runs,
        };
        document::close_dialog();
        self.replace(saved);
    }

    /// Opens a dialog, in place of the open one if there is one.
    pub(super) fn switch_dialog(&mut self, dialog: Dialog) {
        if self.dialog.replace(dialog).is_some() {
            self.focus.request("dialog-close");
        }
    }

    fn close_menu(&self) {
        if self.dialog == Some(Dialog::Menu) {
            document::close_dialog();
        }
    }

    fn leave(&mut self) {
        if self.dialog.is_some() {
            document::close_dialog();
        } else if document::leave_choice() {
            // The drop-down list lost the focus, so the page handles the next key.
        } else if self.player.pending_seek.take().is_some() {
            self.pause();
        } else if self.notice.is_some() {
            self.notice = None;
        } else if self.pane.selection.is_some() || self.pane.trees.node.is_some() {
            self.select(None);
        } else if self.explained.is_some() {
            self.toggle_why();
        } else if self.escape_ends_lecture() {
            self.toggle_lecture();
        } else if self.drawer.is_open && !self.lecture {
            self.toggle_drawer();
        }
    }

    fn close_violation(&mut self) {
        for pane in self.panes() {
            pane.violation_read = pane.shown.frame.announced.as_ref().map(|it| it.step);
        }
    }

    pub(super) fn name_page(&self) {
        document::set_title(&format!("{} · Synod", self.title()));
    }

    pub(super) fn toggle_full_screen(&self) {
        let refused = |worked: bool| (!worked).then_some(Msg::FullScreenRefused);
        document::toggle_full_screen(&self.link.batch_callback(refused));
    }

    fn toggle_pause_points(&mut self) {
        self.player.pause_points = !self.player.pause_points;
        self.preferences.pause_points = Some(self.player.pause_points);
        let _kept =
            preferences::keep_pause_points(if self.player.pause_points { "on" } else { "off" });
    }

    fn set_single_keys(&mut self, keys: SingleKeys) {
        self.preferences.single_keys = keys;
        let _kept = preferences::keep_single_keys(keys);
    }

    fn set_theme(&mut self, theme: Theme) {
        self.preferences.theme = theme;
        self.preferences.theme_chosen = Some(theme);
        let _kept = preferences::keep_theme(theme);
        self.apply_theme();
    }
}

pub(super) fn text_notice(words: &'static str) -> Notice {
    Notice::Text(AttrValue::Static(words))
}
