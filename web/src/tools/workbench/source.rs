//! Finds the line of code that the picture is about.

use sequence_diagram::Target;
use view_model::SourceLine;

use crate::pane::Pane;
use crate::session::Session;

/// The line of the selected message, or else of the step, unless a misstep explains that. Edited
/// code has other lines.
pub(super) fn line(session: &Session, is_explained: impl Fn(u64) -> bool) -> Option<&SourceLine> {
    let pane = &session.runs.active;
    let line = of_selection(pane)
        .or_else(|| of_step(session).filter(|_| !is_explained(pane.position().step)));
    line.filter(|_| pane.run.edited.is_none())
}

/// The line that sent the message which is selected in the cluster or in the diagram.
fn of_selection(pane: &Pane) -> Option<&SourceLine> {
    let in_diagram = || match pane.diagram.target()? {
        Target::Arrow(index) => pane.diagram.diagram.arrows[index].message.source.as_ref(),
        Target::Mark(_) => None,
    };
    let in_cluster = pane.data.inspection.as_ref().and_then(|it| it.source.as_ref());
    in_cluster.or_else(in_diagram)
}

/// The line at which the code has failed, or that of a single step.
fn of_step(session: &Session) -> Option<&SourceLine> {
    let frame = &session.runs.active.data.frame;
    frame.source.as_ref().filter(|it| it.kind.is_failure() || session.player.has_stepped())
}
