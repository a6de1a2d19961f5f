//! Handles the inputs that change the run.

use playback::RunEdit;

use super::partition::PartitionEdit;
use crate::session::Session;
use crate::session::intervention::Intervention;
use crate::ui::effect::Effects;
use crate::ui::intent::{FaultAction, FaultIntent};

impl FaultAction {
    pub(crate) fn apply(self, session: &mut Session, fx: &mut Effects) {
        match self {
            Self::Crash => session.inject_verb("crash", fx),
            Self::Isolate => session.inject_verb("cut", fx),
            Self::Slow => session.inject_verb("slow", fx),
            Self::PauseNode => session.inject_verb("pause", fx),
            Self::JumpClock => session.inject_verb("jump", fx),
            Self::MoveNode => PartitionEdit::MoveSelection.apply(session, fx),
            Self::HealAll => session.change(RunEdit::HealAll, fx),
            Self::Undo => session.change(RunEdit::Undo, fx),
            Self::Redo => session.change(RunEdit::Redo, fx),
        }
    }
}

impl FaultIntent {
    pub(crate) fn apply(self, session: &mut Session, fx: &mut Effects) {
        match self {
            Self::Intervene(command) => session.inject(&command, fx),
            Self::SendCommand(command) => {
                let result = session.intervene(&Intervention::what_if(&command), fx);
                if result.is_ok()
                    && let Some(warning) =
                        session.runs.active.run.simulation.setup().changed_value(&command)
                {
                    fx.notify(warning);
                }
                session.runs.active.command_error = result.err();
            }
            Self::Verb { command, text } => {
                match session.runs.active.run.simulation.faults().request(&command, &text) {
                    Ok(command) => Self::SendCommand(command).apply(session, fx),
                    Err(error) => session.runs.active.command_error = Some(error.to_owned()),
                }
            }
            Self::Partition(names) => PartitionEdit::Split(names).apply(session, fx),
            Self::InBothRuns(own, other) => {
                let result = session.intervene(&Intervention::in_both_runs(&own, other), fx);
                fx.report(result);
            }
            Self::AddCandidate => session.add_candidate(fx),
        }
    }
}

#[cfg(test)]
mod tests {
    use playback::Seek;

    use super::*;
    use crate::test_support::{last_notice, workspace};

    #[test]
    fn console_warns_of_changed_value() {
        let mut session = workspace("#play=etcd").session;
        session.seek(Seek::To(3_000_000), &mut Effects::default());
        for (command, is_warned) in [("c1 lease grant 9", false), ("c2 lease grant 1", true)] {
            let fx = &mut Effects::default();
            FaultIntent::SendCommand(command.to_owned()).apply(&mut session, fx);
            assert_eq!(session.runs.active.command_error, None);
            assert_eq!(last_notice(fx).is_some_and(|text| text.contains("grant 2s")), is_warned);
        }
    }
}
