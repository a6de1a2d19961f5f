//! The settings of a system. Files, links, the form and its help all read one table.

use std::fmt;
use std::rc::Rc;

use run_format::duration::{DurationError, parse_us, show_us};
use run_format::{Program, SavedRun, Setting};
use view_model::{Bug, SettingForm, SettingKind, format_duration};

/// Why the settings of a run are rejected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SettingError {
    /// The standard key of the setting. `None` if the reason itself names several.
    pub key: Option<String>,
    /// The index of the wrong item, if the setting is a list.
    pub row: Option<usize>,
    /// Whether the setting is a given state that is well formed, but cannot occur.
    pub breaks_rule: bool,
    /// What is wrong, and what to enter.
    pub reason: String,
}

impl SettingError {
    /// An error in one setting.
    pub fn new(key: &str, reason: impl Into<String>) -> Self {
        Self { key: Some(key.to_owned()), ..Self::general(reason.into()) }
    }

    /// An error that is not in one setting.
    pub const fn general(reason: String) -> Self {
        Self { key: None, row: None, breaks_rule: false, reason }
    }
}

impl fmt::Display for SettingError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.key.iter().try_for_each(|key| write!(f, "Setting “{key}”: "))?;
        f.write_str(&self.reason)
    }
}

impl std::error::Error for SettingError {}

/// One setting.
#[derive(Clone, Copy, Debug)]
pub struct SettingSpec {
    /// Its key in files and links: `ballot-timeout`.
    pub key: &'static str,
    /// Its label on the page: `Ballot timeout`.
    pub label: &'static str,
    /// Its effect, in a sentence with its source.
    pub help: &'static str,
    /// The allowed values.
    pub values: SettingValues,
    /// The value of a run that does not set it.
    pub default: &'static str,
    /// What another setting must be for this one to have an effect.
    requires: Option<Requirement>,
    /// Invalid values that users often enter, each with the closest valid one.
    suggestions: &'static [(&'static str, &'static str)],
    /// The names of the timers whose length or effect it decides.
    pub timers: &'static [&'static str],
    /// Whether commands may give their own value in its place.
    is_overridable: bool,
    /// Whether forms and error messages offer it.
    is_offered: bool,
}

/// A condition on the setting with this key.
#[derive(Clone, Copy, Debug)]
enum Requirement {
    OneOf(&'static str, &'static [&'static str]),
    NotOff(&'static str),
}

/// The allowed values of a setting.
#[derive(Clone, Copy, Debug)]
pub enum SettingValues {
    /// A whole number from the first to the second.
    Number(u64, u64),
    /// A whole number in this range, or `off`.
    NumberOrOff(u64, u64),
    /// One of these: value and label. TOML's `true` and `false` are `on` and `off`.
    Choice(&'static [(&'static str, &'static str)]),
    /// A duration from the first to the second, in microseconds.
    Duration(u64, u64),
    /// A duration in this range, or this keyword: `off`.
    DurationOr(&'static str, u64, u64),
    /// One line of text, of at most this many characters.
    Text(usize),
    /// The name of one of these bugs, or `none`.
    Bug(&'static [Bug]),
}

/// The settings of a run: a valid value for each [`SettingSpec`], in canonical form.
#[derive(Clone, Debug)]
pub struct Settings {
    specs: &'static [SettingSpec],
    values: Vec<String>,
    /// Whether the run sets each of them.
    is_set: Vec<bool>,
    /// The effective values of the settings that refer to a preset, by key.
    resolved: Vec<(&'static str, String)>,
    /// The values that the servers grant in place of those that are asked for.
    grants: Vec<Grant>,
    /// The program of the run, if it has one, and the seed of the run.
    program: Option<Rc<(Program, u64)>>,
}

/// See [`Settings::grant`].
#[derive(Clone, Debug)]
struct Grant {
    key: &'static str,
    value: String,
    rule: &'static str,
}

impl SettingSpec {
    /// A setting that applies to every deployment.
    pub const fn new(
        key: &'static str,
        label: &'static str,
        values: SettingValues,
        default: &'static str,
        help: &'static str,
    ) -> Self {
        Self {
            key,
            label,
            help,
            values,
            default,
            requires: None,
            suggestions: &[],
            timers: &[],
            is_overridable: false,
            is_offered: true,
        }
    }

    /// Marks it as used only if another setting has one of these values.
    #[must_use]
    pub const fn only_with(self, key: &'static str, values: &'static [&'static str]) -> Self {
        Self { requires: Some(Requirement::OneOf(key, values)), ..self }
    }

    /// Marks it as used only if another setting is not `off`.
    #[must_use]
    pub const fn unless_off(self, key: &'static str) -> Self {
        Self { requires: Some(Requirement::NotOff(key)), ..self }
    }

    /// Adds suggestions to its error message: pairs of an invalid value and a valid one.
    #[must_use]
    pub const fn suggesting(self, suggestions: &'static [(&'static str, &'static str)]) -> Self {
        Self { suggestions, ..self }
    }

    /// Marks it as deciding the length or the effect of these timers. "Why?" then names it beside
    /// their steps, and tests it as a cause if it is a switch that is on.
    #[must_use]
    pub const fn behind_timers(self, timers: &'static [&'static str]) -> Self {
        Self { timers, ..self }
    }

    /// Marks it as one that commands may override. It is then taken to be behind its timers only in
    /// a run that sets it.
    #[must_use]
    pub const fn overridable(self) -> Self {
        Self { is_overridable: true, ..self }
    }

    /// Marks it as one that runs store, but that nobody should choose.
    #[must_use]
    pub const fn not_offered(self) -> Self {
        Self { is_offered: false, ..self }
    }

    /// Why a value is not allowed, and what to enter.
    fn refusal(&self, value: &str) -> String {
        let allowed = self.values.allowed();
        let is_duration =
            matches!(self.values, SettingValues::Duration(..) | SettingValues::DurationOr(..));
        if is_duration && parse_us(value) == Err(DurationError::NoUnit) {
            let mut with_unit = ["ms", "s"].into_iter().map(|unit| format!("{value}{unit}"));
            let example = with_unit.find(|it| self.values.read(it).is_some());
            let example = example.map_or(String::new(), |it| format!(", such as \"{it}\""));
            return format!("the unit is missing; enter {allowed}{example}");
        }
        match self.suggestions.iter().find(|(word, _)| *word == value) {
            Some((_, choice)) => format!("enter {allowed}. The closest to “{value}” is “{choice}”"),
            None => format!("enter {allowed}"),
        }
    }
}

/// The key with which a run names the bug whose example it plays on the correct protocol. Every
/// system takes it beside its settings, and it has no effect on the run.
pub const REMOVED_BUG_KEY: &str = "removed-bug";

fn check_removed_bug(specs: &[SettingSpec], name: &str) -> Result<(), SettingError> {
    let mut of_bugs = specs.iter().filter(|spec| matches!(spec.values, SettingValues::Bug(_)));
    if of_bugs.any(|spec| spec.values.read(name).is_some()) {
        Ok(())
    } else {
        Err(SettingError::new(REMOVED_BUG_KEY, format!("this system has no bug “{name}”")))
    }
}

impl Settings {
    /// Reads the settings of a saved run.
    pub fn read(specs: &'static [SettingSpec], saved: &[Setting]) -> Result<Self, SettingError> {
        let mut values: Vec<String> = specs.iter().map(|spec| spec.default.to_owned()).collect();
        let mut is_set = vec![false; specs.len()];
        for Setting { key, value } in saved {
            if key == REMOVED_BUG_KEY {
                check_removed_bug(specs, value)?;
                continue;
            }
            let position = specs.iter().position(|spec| spec.key == key);
            let Some(index) = position else {
                let offered = specs.iter().filter(|spec| spec.is_offered);
                let keys: Vec<&str> = offered.map(|spec| spec.key).collect();
                let unknown = format!("unknown key (choose from {})", keys.join(", "));
                let reason = match run_format::likely_match(key, keys.iter().copied()) {
                    Some(likely) => format!("{unknown}. Did you mean “{likely}”?"),
                    None => unknown,
                };
                return Err(SettingError::new(key, reason));
            };
            let read = specs[index].values.read(value);
            let error = || SettingError::new(key, specs[index].refusal(value));
            values[index] = read.ok_or_else(error)?;
            is_set[index] = true;
        }
        Ok(Self { specs, values, is_set, resolved: Vec::new(), grants: Vec::new(), program: None })
    }

    /// Adds the program of the run that has these settings.
    pub(crate) fn of_run(self, run: &SavedRun) -> Self {
        Self { program: run.program.clone().map(|program| Rc::new((program, run.seed))), ..self }
    }

    /// The program of the run, if it has one, and the seed of its random numbers.
    pub fn program(&self) -> Option<(&Program, u64)> {
        self.program.as_deref().map(|(program, seed)| (program, *seed))
    }

    /// A message for each setting that the run sets but does not use.
    pub fn unused(&self) -> Vec<String> {
        self.specs.iter().filter_map(|spec| self.why_unused(spec.key)).collect()
    }

    /// A message if the run sets this setting but does not use it. A value of `off` is exempt,
    /// because the feature is indeed off.
    pub fn why_unused(&self, key: &str) -> Option<String> {
        let spec = self.specs.iter().find(|spec| spec.key == key)?;
        if self.is_set(key) && self.text(key) != "off" { self.unused_reason(spec) } else { None }
    }

    /// The settings that are in effect, and are behind some timer.
    pub fn behind_timers(&self) -> impl Iterator<Item = &'static SettingSpec> {
        let specs = self.specs.iter().zip(&self.is_set);
        let behind =
            specs.filter(|(it, is_set)| !it.timers.is_empty() && (**is_set || !it.is_overridable));
        behind
            .map(|(it, _)| it)
            .filter(|it| self.text(it.key) != "off" && self.unused_reason(it).is_none())
    }

    fn unused_reason(&self, spec: &SettingSpec) -> Option<String> {
        let (other, remedy) = match spec.requires? {
            Requirement::OneOf(other, values) if !values.contains(&self.text(other)) => {
                (other, format!("It needs {other} = \"{}\"", values.join("\" or \"")))
            }
            Requirement::NotOff(other) if self.text(other) == "off" => {
                (other, format!("Set “{other}” too"))
            }
            Requirement::OneOf(..) | Requirement::NotOff(_) => return None,
        };
        let (key, value) = (spec.key, self.text(other));
        Some(format!("Setting “{key}” has no effect with {other} = \"{value}\". {remedy}"))
    }

    /// Sets a value that follows from others.
    ///
    /// # Panics
    /// If there is no such setting.
    pub fn set(&mut self, key: &str, value: String) {
        let index = self.specs.iter().position(|spec| spec.key == key);
        self.values[index.expect("the system has this setting")] = value;
    }

    /// Records the effective value of a setting that may refer to a preset. Comparisons carry it over.
    pub fn resolve(&mut self, key: &'static str, value: String) {
        self.resolved.push((key, value));
    }

    /// Records that the servers grant another value than a setting asks for, by a rule that
    /// continues a sentence: `a session lasts 2 to 20 ticks`.
    pub fn grant(&mut self, key: &'static str, value: String, rule: &'static str) {
        self.grants.push(Grant { key, value, rule });
    }

    /// The value that the servers grant, if that is not the one of the setting.
    pub fn granted(&self, key: &str) -> Option<&str> {
        self.grants.iter().find(|grant| grant.key == key).map(|grant| grant.value.as_str())
    }

    /// A message for each setting that the run sets, and for which the servers grant another value.
    pub fn changed(&self) -> Vec<String> {
        let message = |Grant { key, value, rule }: &Grant| {
            let asked = self.text(key);
            format!("Setting “{key}” asks for {asked}, but the servers grant {value}: {rule}")
        };
        self.grants.iter().filter(|grant| self.is_set(grant.key)).map(message).collect()
    }

    /// Whether the run sets this setting.
    pub(crate) fn is_set(&self, key: &str) -> bool {
        self.specs.iter().zip(&self.is_set).any(|(spec, is_set)| spec.key == key && *is_set)
    }

    /// The value of a setting as text.
    ///
    /// # Panics
    /// If there is no such setting.
    pub fn text(&self, key: &str) -> &str {
        let index = self.specs.iter().position(|spec| spec.key == key);
        &self.values[index.expect("the system has this setting")]
    }

    /// The value of a setting that is a number.
    ///
    /// # Panics
    /// If it is not a number.
    pub fn number(&self, key: &str) -> u64 {
        self.optional_number(key).expect("it was checked when it was read")
    }

    /// The value of a setting that is a number or `off`.
    pub fn optional_number(&self, key: &str) -> Option<u64> {
        self.text(key).parse().ok()
    }

    /// Whether a setting that is `on` or `off` is on.
    pub fn is_on(&self, key: &str) -> bool {
        self.text(key) == "on"
    }

    /// The value of a setting that is a duration, in microseconds. None if it is a keyword.
    pub fn duration_us(&self, key: &str) -> Option<u64> {
        parse_us(self.text(key)).ok()
    }

    /// The injected bug, if any.
    pub fn bug(&self) -> Option<&'static Bug> {
        self.specs.iter().zip(&self.values).find_map(|(spec, value)| {
            let SettingValues::Bug(bugs) = spec.values else { return None };
            bugs.iter().find(|bug| bug.name == value)
        })
    }

    /// The bugs that can be injected.
    pub(crate) fn bugs(&self) -> &'static [Bug] {
        let bugs = self.specs.iter().find_map(|spec| {
            if let SettingValues::Bug(bugs) = spec.values { Some(bugs) } else { None }
        });
        bugs.unwrap_or_default()
    }

    /// The value of a setting, or what its preset stands for. `None` if there is no such setting.
    pub(crate) fn effective(&self, key: &str) -> Option<&str> {
        if let Some((_, value)) = self.resolved.iter().find(|(known, _)| *known == key) {
            return Some(value);
        }
        let index = self.specs.iter().position(|spec| spec.key == key)?;
        Some(&self.values[index])
    }

    /// The values of all settings, by key.
    pub(crate) fn data(&self) -> crate::Data {
        self.all().map(|(key, value)| (key, value.into())).collect()
    }

    /// The key and the value of every setting, offered or not.
    pub fn all(&self) -> impl Iterator<Item = (&'static str, &str)> {
        self.specs.iter().map(|spec| spec.key).zip(self.values.iter().map(String::as_str))
    }

    /// The offered settings as a form.
    pub fn form(&self) -> Vec<SettingForm> {
        let resolved = |key| self.resolved.iter().find(|(known, _)| *known == key);
        let field = |(spec, value): (&SettingSpec, &String)| SettingForm {
            key: spec.key.to_owned(),
            label: spec.label.to_owned(),
            value: value.clone(),
            effective: resolved(spec.key).map_or(value, |(_, value)| value).clone(),
            help: spec.help.to_owned(),
            kind: spec.values.kind(),
        };
        self.specs.iter().zip(&self.values).filter(|(spec, _)| spec.is_offered).map(field).collect()
    }
}

impl SettingValues {
    /// The value in canonical form, if it is allowed.
    fn read(self, value: &str) -> Option<String> {
        let number = |min, max| {
            let number = value.parse().ok().filter(|number: &u64| (min..=max).contains(number));
            number.map(|number| number.to_string())
        };
        let duration = |min, max| {
            let us = parse_us(value).ok().filter(|us| (min..=max).contains(us));
            us.map(show_us)
        };
        let word = |known: &str| (value == known).then(|| known.to_owned());
        match self {
            Self::Number(min, max) => number(min, max),
            Self::NumberOrOff(min, max) => word("off").or_else(|| number(min, max)),
            Self::Choice(choices) => {
                let switched = match value {
                    "true" => "on",
                    "false" => "off",
                    other => other,
                };
                let known = choices.iter().find(|(name, _)| *name == switched);
                known.map(|(name, _)| (*name).to_owned())
            }
            Self::Duration(min, max) => duration(min, max),
            Self::DurationOr(other, min, max) => word(other).or_else(|| duration(min, max)),
            Self::Text(max) => {
                let is_line = !value.contains(char::is_control);
                (is_line && value.chars().count() <= max).then(|| value.trim().to_owned())
            }
            Self::Bug(bugs) => word("none").or_else(|| bugs.iter().find_map(|bug| word(bug.name))),
        }
    }

    /// Describes the allowed values, for an error message.
    fn allowed(self) -> String {
        let number = |min, max| format!("a whole number from {min} to {max}");
        let duration = |min, max| {
            format!("a duration from {} to {}", format_duration(min), format_duration(max))
        };
        match self {
            Self::Number(min, max) => number(min, max),
            Self::NumberOrOff(min, max) => format!("off, or {}", number(min, max)),
            Self::Choice(choices) => {
                choices.iter().map(|(name, _)| *name).collect::<Vec<_>>().join(" or ")
            }
            Self::Duration(min, max) => duration(min, max),
            Self::DurationOr(other, min, max) => format!("{other}, or {}", duration(min, max)),
            Self::Text(max) => format!("one line of at most {max} characters"),
            Self::Bug(bugs) => {
                let names: Vec<&str> = bugs.iter().map(|bug| bug.name).collect();
                format!("none or one of {}", names.join(", "))
            }
        }
    }

    fn kind(self) -> SettingKind {
        let owned = |(name, label): (&str, &str)| (name.to_owned(), label.to_owned());
        match self {
            Self::Number(min, max) => SettingKind::Number(min, max),
            Self::Choice(choices) => {
                SettingKind::Choice(choices.iter().copied().map(owned).collect())
            }
            Self::NumberOrOff(..) | Self::Duration(..) | Self::DurationOr(..) | Self::Text(_) => {
                SettingKind::Text
            }
            Self::Bug(bugs) => {
                let bugs = bugs.iter().map(|bug| (bug.name, bug.label));
                SettingKind::Choice(
                    std::iter::once(("none", "None")).chain(bugs).map(owned).collect(),
                )
            }
        }
    }
}

/// A key and a value as a setting of a saved run.
pub(super) fn setting((key, value): (&str, &str)) -> Setting {
    Setting { key: key.to_owned(), value: value.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn spec(key: &'static str, default: &'static str, values: SettingValues) -> SettingSpec {
        SettingSpec::new(key, key, values, default, "")
    }

    const SPECS: &[SettingSpec] = &[
        spec("servers", "3", SettingValues::Number(1, 9)),
        spec("count", "off", SettingValues::NumberOrOff(1, 5)),
        spec("learning", "all", SettingValues::Choice(&[("all", "All"), ("one", "One")])),
        spec("wait", "1s", SettingValues::Duration(1_000, 2_000_000)),
        spec("think", "off", SettingValues::DurationOr("off", 1_000, 2_000_000)),
        // The stored key of the setting `bug`.
        spec(run_format::BUG_KEY, "none", SettingValues::Bug(&[])),
    ];

    fn read(key: &str, value: &str) -> Result<Settings, SettingError> {
        Settings::read(SPECS, &[Setting { key: key.into(), value: value.into() }])
    }

    #[test]
    fn parses_and_rejects_values() {
        let settings = read("think", "20ms").unwrap();
        assert_eq!(settings.number("servers"), 3);
        assert_eq!(settings.duration_us("think"), Some(20_000));
        assert_eq!(settings.duration_us("wait"), Some(1_000_000));
        assert_eq!(read("think", "off").unwrap().duration_us("think"), None);
        assert_eq!(read("count", "4").unwrap().optional_number("count"), Some(4));
        for (key, value, reason) in [
            ("servers", "0", "enter a whole number from 1 to 9"),
            ("count", "0", "enter off, or a whole number from 1 to 5"),
            ("learning", "none", "enter all or one"),
            ("wait", "off", "enter a duration from 1 ms to 2 s"),
            ("think", "3s", "enter off, or a duration from 1 ms to 2 s"),
            (
                "colour",
                "red",
                "unknown key (choose from servers, count, learning, wait, think, bug)",
            ),
        ] {
            let error = read(key, value).unwrap_err().to_string();
            assert!(error.starts_with(&format!("Setting “{key}”: ")), "{error}");
            assert!(error.contains(reason), "{error}");
        }
    }

    #[test]
    fn error_shows_current_name_of_legacy_key() {
        let error = read(run_format::BUG_KEY, "all").unwrap_err().to_string();
        assert!(error.starts_with("Setting “bug”: enter none"), "{error}");
    }

    #[test]
    fn form_round_trips() {
        let form = read("servers", "5").unwrap().form();
        assert_eq!((form[0].value.as_str(), &form[0].kind), ("5", &SettingKind::Number(1, 9)));
        let saved: Vec<Setting> =
            form.into_iter().map(|it| Setting { key: it.key, value: it.value }).collect();
        assert!(Settings::read(SPECS, &saved).is_ok(), "what the form shows can be read");
    }
}
