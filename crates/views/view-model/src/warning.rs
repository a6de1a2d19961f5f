//! Parts of a run that have no effect, or another than they seem to have, although the run opens.

use serde::Serialize;

/// A part of a run that does not do what it seems to. Stored runs may contain one, so it is not an error.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Warning {
    /// Its kind.
    pub kind: WarningKind,
    /// Where it is, and what to enter instead.
    pub message: String,
}

/// The kinds of warnings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum WarningKind {
    /// An action, a condition or an intervention names a node that the run does not have.
    UnknownNode,
    /// The text of an action or an intervention is ambiguous, or would be misread.
    RefusedAction,
    /// A setting does not apply to this deployment.
    UnusedSetting,
    /// A setting or a command takes effect with another value than it seems to ask for.
    ChangedValue,
    /// A partition leaves out clients, which then reach no server.
    CutOffClients,
    /// A condition does not apply to its node, or never holds with these settings.
    ImpossibleCondition,
    /// No run leads to the given state.
    ImpossibleState,
}

impl Warning {
    /// Prefixes the message with a location, such as `Slide 2`.
    #[must_use]
    pub fn within(self, location: &str) -> Self {
        Self { message: format!("{location}: {}", self.message), ..self }
    }

    /// Whether a run with this warning does not test what its script says, and so has no verdict.
    pub fn withholds_verdict(&self) -> bool {
        match self.kind {
            WarningKind::UnknownNode
            | WarningKind::RefusedAction
            | WarningKind::ImpossibleCondition => true,
            WarningKind::UnusedSetting
            | WarningKind::ChangedValue
            | WarningKind::ImpossibleState
            | WarningKind::CutOffClients => false,
        }
    }
}
