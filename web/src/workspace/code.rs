//! Connects the workbench to a run that carries a program.

use catalog::links::Link;
use catalog::user_node::Workload;
use playback::{OpensAt, Seek};
use run_format::link::{self, Fit};
use run_format::{Arrangement, Program, SavedRun};
use sequence_diagram::Target;
use view_model::{SettingForm, SourceKind, SourceLine};

use super::Workspace;
use crate::pane::run::{Origin, Run, with_program};
use crate::tools::workbench::{Workbench, WorkbenchIntent};
use crate::ui::effect::{Derived, Effects};

impl Workspace {
    /// Calls the workbench, which is created on first use. `None` if its part has not loaded.
    pub(crate) fn with_workbench<T>(
        &mut self,
        call: impl FnOnce(&mut dyn Workbench, &mut Self) -> T,
    ) -> Option<T> {
        let mut workbench = self.workbench.take().or_else(self.environment.create_workbench)?;
        let result = call(&mut *workbench, self);
        self.workbench = Some(workbench);
        Some(result)
    }

    /// Passes an intent to the workbench. An error is also shown as a notice.
    pub(crate) fn update_workbench(
        &mut self,
        intent: WorkbenchIntent,
        fx: &mut Effects,
    ) -> Result<(), String> {
        let result = self.with_workbench(|it, workspace| it.update(intent, workspace, fx));
        report(result, fx)
    }

    /// Implements `synod.load`. An error is also shown as a notice.
    pub(crate) fn load_code(&mut self, link: &Link, fx: &mut Effects) -> Result<(), String> {
        report(self.with_workbench(|it, workspace| it.load(link, workspace, fx)), fx)
    }

    pub(super) fn refresh_workbench(&mut self) {
        if self.workbench.is_some() || self.program().is_some() {
            self.with_workbench(|it, workspace| it.follow(workspace));
        }
    }

    /// The latest code of the active run, if it has any.
    pub(crate) fn program(&self) -> Option<&Program> {
        let run = &self.pane().run;
        run.edited.as_ref().or(run.saved.program.as_ref())
    }

    /// Whether the code is newer than the picture.
    pub(crate) const fn has_edited_code(&self) -> bool {
        self.pane().run.edited.is_some()
    }

    pub(crate) fn set_edited_code(&mut self, program: &Program, fx: &mut Effects) {
        fx.invalidate(Derived::SavedRun);
        let run = &mut self.session.runs.active.run;
        run.edited = (run.saved.program.as_ref() != Some(program)).then(|| program.clone());
    }

    pub(crate) fn is_held(&self) -> bool {
        self.pane().run.simulation.is_held()
    }

    /// Opens a held run again, if its code may run by now.
    pub(crate) fn release_code(&mut self, fx: &mut Effects) {
        let run = &self.pane().run;
        if self.is_held()
            && run.code_error().is_none()
            && let Ok(run) = Run::open(run.save(OpensAt::Playhead), run.origin)
            && !run.simulation.is_held()
        {
            self.session.replace_active(run, fx);
        }
    }

    /// Opens a run with other code, paused at this time or at an earlier violation.
    pub(crate) fn open_with_program(
        &mut self,
        saved: SavedRun,
        program: &Program,
        at_us: u64,
        fx: &mut Effects,
    ) -> Result<(), String> {
        self.open(with_program(saved, program), Origin::Page, fx)?;
        self.session.pause(fx);
        self.session.seek(Seek::To(at_us), fx);
        Ok(())
    }

    /// Adds the sequence diagram to the cluster, unless the logs need its room, or a phone has none.
    pub(crate) fn arrange_beside_code(&mut self) {
        let has_logs = Workload::from_name(self.workload()) == Some(Workload::LinKv);
        let has_room = !has_logs && !(self.environment.is_narrow)();
        self.view.pin_arrangement(has_room.then_some(Arrangement::Both));
    }

    pub(crate) fn is_code_too_long_for_link(&self) -> bool {
        self.program().is_some() && link::fit(&self.pane().run.save(OpensAt::Start)) != Fit::Fits
    }

    /// The setting that chooses the workload.
    pub(crate) fn workload_setting(&self) -> Option<&SettingForm> {
        self.pane().data.settings.iter().find(|form| form.key == "workload")
    }

    pub(crate) fn workload(&self) -> &str {
        self.workload_setting().map_or("", |form| &form.value)
    }

    /// The line that sent the message which is selected in the cluster or in the diagram.
    pub(crate) fn source_of_selection(&self) -> Option<&SourceLine> {
        let pane = self.pane();
        let in_diagram = || match pane.diagram.target()? {
            Target::Arrow(index) => pane.diagram.diagram.arrows[index].message.source.as_ref(),
            Target::Mark(_) => None,
        };
        let in_cluster = pane.data.inspection.as_ref().and_then(|it| it.source.as_ref());
        in_cluster.or_else(in_diagram).filter(|_| !self.has_edited_code())
    }

    /// The line at which the code has failed, or that of a violation or a single step.
    pub(crate) fn source_of_step(&self) -> Option<&SourceLine> {
        let frame = &self.pane().data.frame;
        let is_violation = frame.reported.as_ref().is_some_and(|it| it.step == frame.position.step);
        let is_of_interest = is_violation || self.session.player.has_stepped();
        let source = frame.source.as_ref().filter(|_| !self.has_edited_code());
        source.filter(|it| it.kind == SourceKind::Failed || is_of_interest)
    }

    pub(crate) const fn is_lecture(&self) -> bool {
        self.view.is_lecture
    }
}

fn report(result: Option<Result<(), String>>, fx: &mut Effects) -> Result<(), String> {
    let result = result.unwrap_or_else(|| Err("The workbench has not loaded yet".to_owned()));
    result.inspect_err(|error| fx.notify(error.clone()))
}
