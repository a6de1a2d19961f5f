//! The errors of playback, as the user reads them.

use run_format::check::RunField;

/// Why something was not done, as shown to the user.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct Refused(pub String);

/// Why a run could not be opened.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{message}")]
pub struct OpenError {
    /// The message for the user.
    pub message: String,
    /// The part of the run that is wrong. None if it is the run as a whole.
    pub location: Option<RunField>,
    /// The parts of the message, if a setting is wrong.
    pub setting: Option<system_api::SettingError>,
}
