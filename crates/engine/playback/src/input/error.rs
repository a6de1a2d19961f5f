//! The errors of playback, as the user reads them.

use std::fmt;

use run_format::check::RunField;

/// Why something was not done, as shown to the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refused(pub String);

impl fmt::Display for Refused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// Why a run could not be opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenError {
    /// The message for the user.
    pub message: String,
    /// The part of the run that is wrong. None if it is the run as a whole.
    pub location: Option<RunField>,
    /// The parts of the message, if a setting is wrong.
    pub setting: Option<system_api::SettingError>,
}

impl fmt::Display for OpenError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}
