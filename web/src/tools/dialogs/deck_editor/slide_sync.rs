//! Keeps the user's talk and what is on screen of it equal.
//!
//! Invariant: after each input, the [edited slide](EditedSlide) has the runs that are on screen, or
//! its status says that it does not. So nothing waits to be saved when the user leaves, and wherever
//! the two differ after a reload or Back, the slide is the newer one.

use catalog::decks::slider::SliderRuns;
use playback::{OpensAt, Seek};
use run_format::SavedRun;
use run_format::deck::{Content, Deck, Slide};
use view_model::ActionStatus;

use super::DeckDraft;
use super::draft::Revision;
use crate::pane::run::System;
use crate::ports::storage::Store;
use crate::ui::effect::{Derived, Effect, Effects};
use crate::ui::intent::{Edit, Field};
use crate::workspace::{EditedSlide, SlideRuns, SlideStatus, Workspace};

impl<S: Store> DeckDraft<S> {
    /// Appends the open runs as a slide, and returns its index unless the talk would exceed a limit.
    /// An open deck or a lecture goes on. Any other run is that slide from now on.
    pub(crate) fn add_open_runs(
        &mut self,
        workspace: &mut Workspace,
        fx: &mut Effects,
    ) -> Option<usize> {
        if let Some(SlideStatus::Saved(index)) =
            workspace.edited_slide.as_ref().map(|slide| slide.status)
        {
            return self.add_copy(index, workspace, fx);
        }
        let start_us = workspace.deck.as_ref().map_or(0, |deck| deck.slide().start_us);
        let index = self.append(Slide { start_us, ..workspace.current_slide() }, fx)? - 1;
        if workspace.deck.is_none() && !workspace.view.is_lecture {
            workspace.edit_slide(&self.slide_with_id(index, fx), index, fx);
        }
        Some(index)
    }

    /// Appends a copy of the edited slide, with its texts, and goes on to edit the copy.
    fn add_copy(
        &mut self,
        index: usize,
        workspace: &mut Workspace,
        fx: &mut Effects,
    ) -> Option<usize> {
        let slide = Slide { id: String::new(), ..self.normalized().slides.get(index)?.clone() };
        let copy_index = self.append(slide, fx)? - 1;
        let edited = workspace.edited_slide.as_mut()?;
        edited.id = self.slide_with_id(copy_index, fx).id;
        edited.status = SlideStatus::Saved(copy_index);
        fx.invalidate(Derived::SavedRun);
        Some(copy_index)
    }

    /// Appends a run without faults, and opens it to be edited.
    pub(crate) fn add_new_run(&mut self, workspace: &mut Workspace, fx: &mut Effects) {
        let run = (system_of_new_run(workspace).default_run)();
        if let Some(number) = self.append(Content::Run(Box::new((run, None))).into(), fx) {
            self.open_run(number - 1, 0, workspace, fx);
            workspace.session.play();
        }
    }

    /// Opens the run of a slide at the first stop that it shows, or else at its start.
    pub(crate) fn open_run_at_first_stop(
        &mut self,
        index: usize,
        workspace: &mut Workspace,
        fx: &mut Effects,
    ) {
        let Some(slide) = self.copy.deck.slides.get(index) else { return };
        self.open_run(index, slide.start_us, workspace, fx);
        if workspace.edited_index() != Some(index) {
            return;
        }
        // The time of the stop would not do: a fault can follow a pause at the same instant.
        let session = &mut workspace.session;
        session.finish_seek(fx);
        session.finish_planning(fx);
        if session.runs.active.data.frame.stops.here.is_none() {
            session.seek(Seek::NextPausePoint, fx);
        }
    }

    /// Opens the run of a slide at this time, so that the user can change it with the page's controls.
    pub(crate) fn open_run(
        &mut self,
        index: usize,
        at_us: u64,
        workspace: &mut Workspace,
        fx: &mut Effects,
    ) {
        if self.copy.deck.slides.len() <= index {
            return;
        }
        let slide = self.slide_with_id(index, fx);
        let replaced = workspace.history_entry();
        if workspace.load_slide(&slide, at_us, fx) {
            workspace.replaced = Some(replaced);
            workspace.edit_slide(&slide, index, fx);
            fx.push(Effect::CloseDialog);
            fx.push(Effect::FocusAfterRender("stage"));
        }
    }

    /// Saves what the presenter has changed to the slide on screen, and goes on to edit it.
    pub(crate) fn keep_change(&mut self, workspace: &mut Workspace, fx: &mut Effects) {
        let replaced = workspace.history_entry();
        let Some(open) = workspace.deck.take() else { return };
        workspace.replaced = Some(replaced);
        fx.invalidate(Derived::Title);
        fx.push(Effect::FocusAfterRender("slide-done"));
        // These runs must not replace a newer slide, or one whose slider has taken their captions.
        let stored = self.normalized().slides.get(open.index).and_then(SlideRuns::of);
        if stored != SlideRuns::of(open.slide()) || open.moved_slider().is_some() {
            if let Some(index) = self.add_open_runs(workspace, fx) {
                fx.notify(format!("This run is now a slide of its own, number {}", index + 1));
            }
            return;
        }
        let added_us = workspace.pane().run.simulation.added_pause_points().to_vec();
        let slide = self.slide_with_id(open.index, fx);
        workspace.session.resume_stops(&slide.written_stops_us(), fx);
        workspace.edit_slide(&slide, open.index, fx);
        workspace.session.runs.active.run.simulation.added_pause_points_mut().extend(added_us);
        if let Some(edited) = &mut workspace.edited_slide {
            edited.shown.clone_from(&edited.stored);
        }
    }

    /// Applies an edit of the form. The edited slide stays the same one if its id changes.
    pub(crate) fn edit_in_form(&mut self, edit: Edit, workspace: &mut Workspace, fx: &mut Effects) {
        let renamed =
            if let Edit::SetText(Field::Id(index), _) = edit { Some(index) } else { None };
        self.edit(edit, fx);
        if let Some(index) = renamed.filter(|index| workspace.edited_index() == Some(*index))
            && let Some(edited) = &mut workspace.edited_slide
        {
            edited.id = self.slide_with_id(index, fx).id;
            fx.invalidate(Derived::SavedRun);
        }
    }

    /// Saves a change of the open runs to their slide.
    pub(crate) fn save_screen(&mut self, workspace: &mut Workspace, fx: &mut Effects) {
        let shown = workspace.slide_runs();
        let Some(edited) = &mut workspace.edited_slide else { return };
        let before = edited.shown.get_or_insert_with(|| shown.clone()).clone();
        let was_refused = matches!(edited.status, SlideStatus::Refused(_));
        let Some((index, slide, stored)) = find(&self.normalized(), edited) else {
            edited.status = SlideStatus::Missing;
            return;
        };
        edited.status = SlideStatus::Saved(index);
        edited.slide = Some(slide.clone());
        if shown == before {
            return;
        }
        // A refused change is tried again after each input, and reported once.
        let mut repeated = Effects::default();
        let fx = if was_refused { &mut repeated } else { fx };
        let saved_index = if edited.stored.as_ref() == Some(&stored) {
            self.write(index, slide, &before, workspace, fx).then_some(index)
        } else {
            // The slide has changed too, as in another tab. Neither may overwrite the other.
            self.append(workspace.current_slide(), fx).map(|number| {
                fx.notify(format!(
                    "Slide {} was changed elsewhere, so this run is now slide {number}",
                    index + 1
                ));
                number - 1
            })
        };
        if let Some(index) = saved_index {
            workspace.edit_slide(&self.slide_with_id(index, fx), index, fx);
        } else if let Some(edited) = &mut workspace.edited_slide {
            edited.status = SlideStatus::Refused(index);
        }
    }

    /// Gives a slide what is on screen. Returns whether the talk has room for it.
    fn write(
        &mut self,
        index: usize,
        mut slide: Slide,
        before: &SlideRuns,
        workspace: &Workspace,
        fx: &mut Effects,
    ) -> bool {
        let shown = workspace.slide_runs();
        (slide.view, slide.table) = (shown.view, shown.table);
        // A built-in scenario stays a name for as long as only its view changes.
        if shown.runs != before.runs {
            let was_built_in = matches!(slide.content, Content::Scenario(_));
            slide.content = Content::Run(Box::new(workspace.runs_for_slide()));
            // Whatever else joins a run of the slide's own is the author's.
            let written_us = if was_built_in { Vec::new() } else { slide.written_stops_us() };
            workspace.mark_generated_stops(&mut slide, written_us);
        }
        let has_other_system = shown.runs.0.system != before.runs.0.system;
        if has_other_system {
            // Its start, its lane and its highlights were chosen for the other run.
            let Slide { id, content, view, table, notes, prose, conclusion, .. } = slide;
            slide = Slide { id, view, table, notes, prose, conclusion, ..content.into() };
        }
        let has_lost_slider = SliderRuns::of(&slide).is_err() && slide.slider.take().is_some();
        let mut copy = self.copy.clone();
        copy.replace(index, slide);
        let is_typing = shown.runs.0.program != before.runs.0.program;
        let revision =
            if is_typing { Revision::Typing(Field::Code(index)) } else { Revision::Edit };
        // Its row of stops would be played again for nobody.
        self.expanded = None;
        if !self.commit(copy, revision, fx) {
            return false;
        }
        let loss = if has_other_system {
            Some("its run of the other system".to_owned())
        } else if has_lost_slider {
            Some("its slider".to_owned())
        } else if before.runs.1.is_some() && shown.runs.1.is_none() {
            Some("its second run".to_owned())
        } else {
            loss(&before.runs.0, &shown.runs.0, workspace)
        };
        let number = index + 1;
        match (loss, has_fault_before_pause(&before.runs.0, &shown.runs.0)) {
            (None, false) => {}
            (Some(loss), false) => {
                fx.notify(format!("Slide {number} has lost {loss}. Undo is under “All slides”"));
            }
            (None, true) => fx.notify(format!(
                "The later captions of slide {number} may no longer be true. Check them under “All slides”"
            )),
            (Some(loss), true) => fx.notify(format!(
                "Slide {number} has lost {loss}, and its later captions may no longer be true. Check them, or Undo, under “All slides”"
            )),
        }
        true
    }

    /// Shows on screen what the editor, or another tab, has changed in the talk.
    pub(crate) fn update_screen(&self, workspace: &mut Workspace, fx: &mut Effects) {
        let talk = self.normalized();
        let Some(edited) = &workspace.edited_slide else {
            return workspace.follow_talk(talk, fx);
        };
        let Some((index, slide, stored)) = find(&talk, edited) else { return };
        if edited.stored.as_ref() == Some(&stored) || edited.status != SlideStatus::Saved(index) {
            return;
        }
        // After a reload, the playhead may still be on its way.
        let position = workspace.session.save(OpensAt::Playhead).0.position;
        let at_us = position.map_or(0, |position| position.at_us);
        if stored != workspace.slide_runs() {
            let level = workspace.view.level;
            if !workspace.load_slide(&slide, at_us, fx) {
                return;
            }
            // To the user this is still the same run, so the controls stay as they are.
            fx.take_stale(Derived::Level);
            workspace.view.set_level(level, fx);
        }
        workspace.edit_slide(&slide, index, fx);
    }
}

/// The system on screen, unless that is the user's own node, which starts without any code.
pub(super) fn system_of_new_run(workspace: &Workspace) -> System {
    let run = &workspace.pane().run;
    if run.program().is_some() { &catalog::DEFAULT_SYSTEM } else { run.system }
}

/// The edited slide in this talk, with its index and its runs.
fn find(talk: &Deck, edited: &EditedSlide) -> Option<(usize, Slide, SlideRuns)> {
    // Undo can go back to before the id was written down. An id that is only derived may also have
    // passed to another slide, so it counts only with the same runs.
    let is_edited = |(slide, id): (&Slide, String)| {
        id == edited.id && (!slide.id.is_empty() || SlideRuns::of(slide) == edited.stored)
    };
    let index = talk.slides.iter().zip(talk.ids()).position(is_edited)?;
    let slide = Slide { id: edited.id.clone(), ..talk.slides[index].clone() };
    let runs = SlideRuns::of(&slide)?;
    Some((index, slide, runs))
}

/// What a change has taken from a run, as a restart does with faults, and a fault with the script.
fn loss(before: &SavedRun, after: &SavedRun, workspace: &Workspace) -> Option<String> {
    let lost = before.interventions.iter().filter(|fault| !after.interventions.contains(fault));
    let commands: Vec<String> = lost.map(|fault| format!("“{}”", fault.command)).collect();
    let frame = &workspace.pane().data.frame;
    // Recording moves the faults into the script.
    let has_longer_script = before.script.len() < after.script.len();
    if !commands.is_empty() && !has_longer_script {
        return Some(commands.join(", "));
    }
    if let (Some(earlier), Some(later)) = (&before.suspension, &after.suspension)
        && later.kept_us.len() < earlier.kept_us.len()
    {
        return Some("its later captions".to_owned());
    }
    let cut = || frame.script.iter().filter(|action| action.state == ActionStatus::Suspended);
    if before.suspension.is_some() || cut().next().is_none() {
        return None;
    }
    Some(match cut().find(|action| !action.command.is_empty()) {
        Some(first) => format!("“{}” and the rest of its script", first.command),
        None => "the rest of its script".to_owned(),
    })
}

/// Whether a new fault comes before a pause that the author has written for the run without it.
fn has_fault_before_pause(before: &SavedRun, after: &SavedRun) -> bool {
    let Some(suspension) = &after.suspension else { return false };
    let Some(last_pause_us) = suspension.kept_us.iter().max() else { return false };
    let mut added =
        after.interventions.iter().filter(|fault| !before.interventions.contains(fault));
    added.any(|fault| fault.at_us < *last_pause_us)
}
