//! Explains a configuration file that was opened in place of a run.

use std::collections::BTreeSet;
use std::fmt;

use run_format::{SavedRun, Setting};
use system_api::SystemEntry;
use system_api::config_file::{ConfigFile, Found, Key, Recognised};

use crate::{DEFAULT_SYSTEM, loaded_systems};

/// The settings whose absence from a file is worth a comment.
const SIZES: [&str; 2] = ["servers", "sentinels"];
/// The most line numbers of one setting, and the most unused keys, that a comment names.
const LINES_MAX: usize = 8;
const UNUSED_MAX: usize = 12;
/// The most characters of a key in a comment.
const KEY_LENGTH_MAX: usize = 80;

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
    let candidates =
        loaded_systems().filter_map(|entry| Some((entry, (entry.config_file?)(&file)?)));
    // An image is better evidence than a key, which any application may have.
    let found = candidates.min_by_key(|(_, recognised)| !file.has_image(recognised.images));
    let Some((entry, mut recognised)) = found else {
        let message = "This is a Compose file, not a scenario, and Synod simulates none of its \
                       images. A scenario begins like this:";
        let suggestion = Some(format!("system = \"{}\"", DEFAULT_SYSTEM.name));
        return file.is_compose().then(|| ReadError { message: message.to_owned(), suggestion });
    };
    if file.is_compose() {
        let services = file.services_of(&recognised);
        let Some(own) = services.and_then(|services| (entry.config_file?)(&services)) else {
            return Some(ReadError::from(format!(
                "This is a Compose file, not a scenario, and Synod cannot tell which of its services run {}. Open the configuration of one server instead",
                recognised.images[0]
            )));
        };
        recognised = Recognised { description: "a Compose file", ..own };
    }
    let Recognised { description, settings, defaults, .. } = recognised;
    let mut found = Vec::new();
    let mut comments = Vec::new();
    for (key, value) in settings {
        let default = defaults.iter().find(|(known, _)| *known == key);
        match (value, default) {
            (Some(value), _) => found.push((key, value)),
            (None, Some((_, default))) => {
                found.push((key, Found::implied(*default, "not found, so the real default")));
            }
            (None, None) if SIZES.contains(&key) => {
                comments.push(format!("# {key}: not found, so Synod's default"));
            }
            (None, None) => {}
        }
    }
    let head = format!(
        "system = \"{}\"\n\n# Settings that are not listed have Synod's defaults.\n[config]",
        entry.name
    );
    let lines = [vec![head], comments, setting_lines(entry, &found), unused_lines(&file, &found)];
    let message = format!(
        "This is {description}, not a scenario. Start from this scenario, which has the matching \
         settings:"
    );
    Some(ReadError { message, suggestion: Some(lines.concat().join("\n")) })
}

/// A line for each setting, which says where it comes from. Rejected settings become comments.
fn setting_lines(entry: &SystemEntry, found: &[(&str, Found)]) -> Vec<String> {
    let setting = |(key, found): &(&str, Found)| Setting {
        key: (*key).to_owned(),
        value: found.value.clone(),
    };
    let settings: Vec<Setting> = found.iter().map(setting).collect();
    let line = |((key, found), rejection): (&(&str, Found), Option<String>)| {
        let quote = if found.value.parse::<u64>().is_ok() { "" } else { "\"" };
        let assignment = format!("{key} = {quote}{}{quote}", found.value);
        match rejection {
            None => format!("{assignment} # {}", origin(found)),
            Some(reason) => format!("# {} is left out. {reason}", printable(&assignment)),
        }
    };
    found.iter().zip(rejections(entry, &settings)).map(line).collect()
}

/// `line 3`, `lines 5, 6, 7`, or the reason for a value that no line gave.
fn origin(found: &Found) -> String {
    let lines: BTreeSet<usize> = found.keys.iter().map(|key| key.line).collect();
    let named: Vec<String> = lines.iter().take(LINES_MAX).map(usize::to_string).collect();
    match lines.len() {
        0 => found.reason.to_owned(),
        1 => format!("line {}", named[0]),
        2..=LINES_MAX => format!("lines {}", named.join(", ")),
        count => format!("lines {} and {} more", named.join(", "), count - LINES_MAX),
    }
}

/// Comments with the keys that look like a timeout or a size, and gave no setting.
fn unused_lines(file: &ConfigFile<'_>, found: &[(&str, Found)]) -> Vec<String> {
    let used: BTreeSet<&Key> = found.iter().flat_map(|(_, found)| &found.keys).collect();
    let mut names = BTreeSet::new();
    let mut unused = file.timeouts_and_sizes();
    unused.retain(|key| !used.contains(key) && names.insert(key.name.clone()));
    if unused.is_empty() {
        return Vec::new();
    }
    let mut lines = vec!["\n# These keys were not used:".to_owned()];
    for Key { line, name } in unused.iter().take(UNUSED_MAX) {
        let name: String = name.chars().take(KEY_LENGTH_MAX).collect();
        lines.push(format!("#   {}, line {line}", printable(&name)));
    }
    if UNUSED_MAX < unused.len() {
        lines.push(format!("#   and {} more", unused.len() - UNUSED_MAX));
    }
    lines
}

/// A comment of TOML must not have control characters.
fn printable(text: &str) -> String {
    text.replace(char::is_control, "")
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
