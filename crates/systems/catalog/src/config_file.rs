//! Explains a configuration file that was opened in place of a run.

use std::fmt::{self, Write};

use run_format::{SavedRun, Setting};
use system_api::SystemEntry;
use system_api::config_file::{ConfigFile, Recognised};

use crate::{DEFAULT_SYSTEM, loaded_systems};

/// Why a text is not a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadError {
    /// The message for the user.
    pub message: String,
    /// A scenario file to start from, if the text is the configuration of a real server.
    pub suggestion: Option<String>,
}

impl From<String> for ReadError {
    fn from(message: String) -> Self {
        Self { message, suggestion: None }
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)?;
        self.suggestion.iter().try_for_each(|scenario| write!(f, "\n\n{scenario}"))
    }
}

/// Names the format of a real server's configuration, and suggests a scenario with its settings.
pub(crate) fn explain(text: &str) -> Option<ReadError> {
    if run_format::has_system_field(text) || text.contains("[config]") {
        return None;
    }
    let file = ConfigFile::new(text);
    let found = loaded_systems().find_map(|entry| Some((entry, (entry.config_file?)(&file)?)));
    let Some((entry, Recognised { description, settings, defaults })) = found else {
        let message = "This is a Compose file, not a scenario, and Synod simulates none of its \
                       images. A scenario begins like this:";
        let suggestion = Some(scenario(&DEFAULT_SYSTEM, &[], &[]));
        return file.is_compose().then(|| ReadError { message: message.to_owned(), suggestion });
    };
    let description = if file.is_compose() { "a Compose file" } else { description };
    let mut suggested = Vec::new();
    let mut defaulted = Vec::new();
    for (key, value) in settings {
        if let Some(value) = value {
            suggested.push(Setting { key: key.to_owned(), value });
        } else if let Some((_, default)) = defaults.iter().find(|(known, _)| *known == key) {
            suggested.push(Setting { key: key.to_owned(), value: (*default).to_owned() });
            defaulted.push(key);
        }
    }
    let message = format!(
        "This is {description}, not a scenario. Start from this scenario, which has the matching \
         settings:"
    );
    Some(ReadError { message, suggestion: Some(scenario(entry, &suggested, &defaulted)) })
}

/// A scenario file with these settings. Rejected settings become comments. `defaulted` has the keys
/// whose values are not from the user's file.
fn scenario(entry: &SystemEntry, settings: &[Setting], defaulted: &[&str]) -> String {
    let rejections = rejections(entry, settings);
    let mut text = format!("system = \"{}\"", entry.name);
    if !settings.is_empty() {
        text.push_str("\n\n# Settings that are not listed have Synod's defaults.\n[config]");
    }
    for (Setting { key, value }, rejection) in settings.iter().zip(rejections) {
        let quote = if value.parse::<u64>().is_ok() { "" } else { "\"" };
        let line = format!("{key} = {quote}{value}{quote}");
        let written = match rejection {
            None if defaulted.contains(&key.as_str()) => {
                write!(text, "\n{line} # not found, so the real default")
            }
            None => write!(text, "\n{line}"),
            Some(reason) => {
                write!(text, "\n# {} is left out. {reason}", line.replace(char::is_control, ""))
            }
        };
        written.expect("writing to a String cannot fail");
    }
    text
}

/// For each setting, the reason why the system rejects it, given the accepted settings.
fn rejections(entry: &SystemEntry, settings: &[Setting]) -> Vec<Option<String>> {
    let mut run = SavedRun::new(entry.name);
    let mut rejections = vec![Some(String::new()); settings.len()];
    // A value may be valid only after a later one, as a heartbeat interval after a timeout.
    for _ in 0..2 {
        let rejected = settings.iter().zip(&mut rejections).filter(|(_, it)| it.is_some());
        for (setting, rejection) in rejected {
            run.config.push(setting.clone());
            *rejection = crate::open(&run).err();
            if rejection.is_some() {
                run.config.pop();
            }
        }
    }
    rejections
}
