//! Reads a run from TOML.
//!
//! A field that is absent takes its value from [`SavedRun::new`]. An unknown field is an error, and
//! every error names its line.

mod fields;

use std::fmt;
use std::str::FromStr;

use toml::de::{DeTable, DeValue};

pub use self::fields::Fields;
use crate::check::{ACTIONS_MAX, RunField, clean_text, collapse_spaces, validate};
use crate::duration::parse_us;
use crate::file::repair::repair;
use crate::presentation::{NAMES_MAX, Presentation};
use crate::solution::{CHOICE_MAX, CHOICES_MAX};
use crate::syntax::Syntax;
use crate::{
    Action, ClockMode, DisplayNames, Expect, Intervention, Program, RecordedDigest, SavedPosition,
    SavedRun, Setting, Solution, SourceFile, Suspension, Trigger, old_data, old_words,
};

/// The maximum size of a file, in bytes.
pub const FILE_MAX: usize = 1 << 20;

/// The version of the format that Synod writes.
pub(super) const FORMAT: u64 = 3;

/// Why a file cannot be read. Lines are numbered from 1.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FileError {
    /// The file is longer than [`FILE_MAX`].
    #[error("The file has more than {} MiB, which is the maximum", FILE_MAX >> 20)]
    TooLong,
    /// The file has no fields.
    #[error("The file is empty. Enter at least the system, as in system = \"raft\"")]
    Empty,
    /// A line is not valid TOML, or does not describe a valid run.
    #[error("Line {line}: {message}")]
    Invalid {
        /// The line.
        line: usize,
        /// What is wrong, and how to correct it.
        message: String,
    },
    /// A given state can mean two things, or nothing.
    #[error("Line {line}: {message}")]
    Doubt {
        /// The line of its setting.
        line: usize,
        /// A question, or what to change.
        message: String,
        /// The state.
        state: Box<super::DoubtfulState>,
    },
}

/// Reads a run.
pub fn read(text: &str) -> Result<SavedRun, FileError> {
    read_both(text).map(|(run, _)| run)
}

/// Reads the second run of a comparison, if the file has one.
pub fn read_second(text: &str) -> Result<Option<SavedRun>, FileError> {
    read_both(text).map(|(_, second)| second)
}

fn read_both(text: &str) -> Result<(SavedRun, Option<SavedRun>), FileError> {
    if FILE_MAX < text.len() {
        return Err(FileError::TooLong);
    }
    let text = &*repair(text);
    let document = DeTable::parse(text).map_err(|error| syntax_error(text, &error))?;
    if document.get_ref().is_empty() {
        return Err(FileError::Empty);
    }
    read_pair(&Fields::new(text, 0, document.get_ref()))
}

/// Reads the run of a table, and the run that it is compared with.
pub(crate) fn read_pair(root: &Fields<'_>) -> Result<(SavedRun, Option<SavedRun>), FileError> {
    let second = root.table("with")?;
    let run = read_valid(root, ROOT, root)?;
    let Some(second) = second else { return Ok((run, None)) };
    let head = if second.has("format") { &second } else { root };
    Ok((run, Some(read_valid(&second, &ROOT[1..], head)?)))
}

/// `head` is the table that states the format.
fn read_valid(
    root: &Fields<'_>,
    names: &[&'static str],
    head: &Fields<'_>,
) -> Result<SavedRun, FileError> {
    let mut run = read_run(root, names)?;
    // Only the releases before format 2 had another name for `system`.
    if matches!(head.integer("format")?, Some(1 | 2)) || head.has_old_name("system") {
        old_data::quote(&mut run);
    }
    validate(&run).map_err(|cause| invalid(root.line_of(cause.field), cause))?;
    Ok(run)
}

/// The line of a field that the system rejects, given by its display name, such as
/// `value of setting 2`. Returns 1 if the file has no such field, or is not TOML.
pub fn line_of(text: &str, field: &str) -> usize {
    let text = &*repair(text);
    let Ok(document) = DeTable::parse(text) else { return 1 };
    let root = Fields::new(text, 0, document.get_ref());
    let numbered =
        [RunField::SettingKey, RunField::SettingValue, RunField::Condition, RunField::Action];
    let numbered = (0..ACTIONS_MAX).flat_map(|index| numbered.map(|field| field(index)));
    let interventions = (0..ACTIONS_MAX).map(RunField::Intervention);
    let unnumbered = [
        RunField::Expect,
        RunField::Settings,
        RunField::Names,
        RunField::Program,
        RunField::System,
    ];
    let mut fields = numbered.chain(interventions).chain(unnumbered);
    fields.find(|candidate| candidate.to_string() == field).map_or(1, |field| root.line_of(field))
}

const ROOT: &[&str] = &[
    "with",
    "format",
    "system",
    "title",
    "about",
    "questions",
    "source",
    "expect",
    "focus",
    "hide",
    "seed",
    "clock",
    "until",
    "fsync",
    "network",
    "config",
    "names",
    "program",
    "action",
    "intervention",
    "suspension",
    "digest",
    "moment",
];

fn read_run(root: &Fields<'_>, names: &[&'static str]) -> Result<SavedRun, FileError> {
    if let Some(format) = root.integer("format")?
        && !(1..=FORMAT).contains(&format)
    {
        return Err(root.unsupported_format("format", format));
    }
    root.deny_unknown(names)?;
    let system = root.string("system")?.ok_or_else(|| root.missing("system"))?;
    let mut run = SavedRun::new(&collapse_spaces(system).replace(' ', "-"));
    run.title = root.string("title")?.map_or_default(clean_text);
    run.about = root.string("about")?.map_or_default(clean_text);
    run.questions = root.strings("questions")?.into_iter().map(clean_text).collect();
    run.source = root.string("source")?.map_or_default(clean_text);
    run.expect = read_expect(root)?;
    run.presentation = read_presentation(root)?;
    run.names = read_display_names(root)?;
    let interventions = root.tables("intervention")?;
    run.interventions = interventions.iter().map(read_intervention).collect::<Result<_, _>>()?;
    read_setup_and_script(root, &[], &mut run)?;
    if !root.is_written_by_synod() {
        add_maelstrom_rules(&mut run);
    }
    run.suspension = root.table("suspension")?.as_ref().map(read_suspension).transpose()?;
    run.digests = root.tables("digest")?.iter().map(read_digest).collect::<Result<_, _>>()?;
    run.position = root.table("moment")?.as_ref().map(read_position).transpose()?;
    Ok(run)
}

/// A program for Maelstrom gets its rules, as it does from `--node` and in the editor. A run that
/// Synod has stored without the setting was played without them.
fn add_maelstrom_rules(run: &mut SavedRun) {
    const KEY: &str = "maelstrom-rules";
    let mut files = run.program.iter().flat_map(|program| &program.files);
    if files.any(|file| javascript_wire::tokens::reads_standard_input(&file.text))
        && !run.config.iter().any(|setting| setting.key.eq_ignore_ascii_case(KEY))
    {
        run.config.push(Setting { key: KEY.to_owned(), value: "on".to_owned() });
    }
}

/// Reads `seed`, `clock`, `until`, `fsync`, `network`, `config` and `action` into a run. The
/// settings and the script are replaced; any other field that is absent keeps its value. An
/// action may also have the fields in `extra`, which the caller reads.
pub fn read_setup_and_script(
    root: &Fields<'_>,
    extra: &[&'static str],
    run: &mut SavedRun,
) -> Result<(), FileError> {
    run.seed = root.integer("seed")?.unwrap_or(run.seed);
    run.clock = read_clock(root)?.unwrap_or(run.clock);
    run.until_us = read_until(root)?.unwrap_or(run.until_us);
    run.fsync = root.delay("fsync")?.unwrap_or(run.fsync);
    if let Some(network) = root.table("network")? {
        network.deny_unknown(&["delay", "loss"])?;
        run.network.delay = network.delay("delay")?.unwrap_or(run.network.delay);
        run.network.loss_permille =
            network.narrow_integer("loss")?.unwrap_or(run.network.loss_permille);
    }
    run.config = read_config(root, &run.system)?;
    if let Some(program) = root.table("program")? {
        run.program = Some(read_program(&program)?);
    }
    run.script =
        root.tables("action")?.iter().map(|it| read_action(it, extra)).collect::<Result<_, _>>()?;
    old_words::translate(run);
    Ok(())
}

fn read_clock(root: &Fields<'_>) -> Result<Option<ClockMode>, FileError> {
    match root.string("clock")?.map(str::to_lowercase).as_deref() {
        None => Ok(None),
        Some("runs") => Ok(Some(ClockMode::Running)),
        Some("stopped") => Ok(Some(ClockMode::Stopped)),
        Some(_) => Err(root.wrong_type("clock", "\"runs\" or \"stopped\"")),
    }
}

fn read_until(root: &Fields<'_>) -> Result<Option<u64>, FileError> {
    match root.duration("until")? {
        Some(0) => Err(root.wrong_type("until", "greater than 0s")),
        until => Ok(until),
    }
}

fn read_expect(root: &Fields<'_>) -> Result<Option<Expect>, FileError> {
    let Some(text) = root.string("expect")?.map(collapse_spaces) else { return Ok(None) };
    let expect = match text.split_once(' ') {
        None if text.eq_ignore_ascii_case("holds") => Some(Expect::Holds),
        Some((verb, invariant)) if old_words::outcome(verb).eq_ignore_ascii_case("violates") => {
            Some(Expect::Violates(invariant.to_owned()))
        }
        None | Some(_) => None,
    };
    let expected = "\"holds\", or \"violates\" followed by the name of an invariant";
    expect.map(Some).ok_or_else(|| root.wrong_type("expect", expected))
}

fn read_config(root: &Fields<'_>, system: &str) -> Result<Vec<Setting>, FileError> {
    let Some(config) = root.table("config")? else {
        return Ok(Vec::new());
    };
    let setting = |(key, value): (&str, &DeValue<'_>)| {
        let expected =
            "a number, a quoted string, a list of quoted strings without commas, true or false";
        let value = match Syntax::of(key) {
            Syntax::Rows(notation) => super::given::read(root, &config, key, notation, system)?,
            Syntax::Keywords | Syntax::Text => {
                setting_text(value).ok_or_else(|| config.wrong_type(key, expected))?
            }
        };
        Ok(Setting { key: collapse_spaces(key), value: collapse_spaces(&value) })
    };
    config.in_order().into_iter().map(setting).collect()
}

/// Reads the table `names`.
pub(crate) fn read_display_names(root: &Fields<'_>) -> Result<DisplayNames, FileError> {
    let mut names = DisplayNames::default();
    let Some(table) = root.table("names")? else { return Ok(names) };
    for (key, _) in table.in_order() {
        let id = key.to_ascii_lowercase();
        if names.get(&id).is_some() {
            return Err(table.error(key, format!("{id} has two names; remove one")));
        }
        let name = table.string(key)?.unwrap_or_default();
        names.set(&id, name).map_err(|error| table.error(key, error))?;
    }
    Ok(names)
}

pub(crate) fn setting_text(value: &DeValue<'_>) -> Option<String> {
    match value {
        DeValue::String(text) => Some(text.to_string()),
        DeValue::Boolean(boolean) => Some(boolean.to_string()),
        DeValue::Integer(number) => {
            let number = i128::from_str_radix(number.as_str(), number.radix()).ok()?;
            Some(number.to_string())
        }
        DeValue::Float(number) => Some(number.as_str().to_owned()),
        DeValue::Array(items) => {
            let names = items.iter().map(|it| it.get_ref().as_str().filter(|it| !it.contains(',')));
            Some(names.collect::<Option<Vec<_>>>()?.join(", "))
        }
        DeValue::Datetime(_) | DeValue::Table(_) => None,
    }
}

fn read_program(program: &Fields<'_>) -> Result<Program, FileError> {
    program.deny_unknown(&["step", "problem", "file"])?;
    let files = program.tables("file")?;
    let mut files: Vec<_> = files.iter().map(read_source_file).collect::<Result<_, _>>()?;
    // A scenario for other people's code has only its problem.
    if files.is_empty() && program.has("problem") {
        files = Program::new("").files;
    }
    Ok(Program {
        files,
        step: program.string("step")?.map_or_default(clean_text),
        problem: program.string("problem")?.map(str::to_owned),
    })
}

fn read_source_file(file: &Fields<'_>) -> Result<SourceFile, FileError> {
    file.deny_unknown(&["name", "text"])?;
    Ok(SourceFile {
        name: clean_text(file.string("name")?.unwrap_or(Program::MAIN)),
        text: file.string("text")?.ok_or_else(|| file.missing("text"))?.to_owned(),
    })
}
fn read_action(action: &Fields<'_>, extra: &[&'static str]) -> Result<Action, FileError> {
    let names = [
        "at",
        "when",
        "do",
        "say",
        "pause",
        "ask",
        "answer",
        "choices",
        "correct",
        "hint",
        "hints",
        "solution",
        "moves",
        "reveal",
        "focus",
        "hide",
        "generated",
        "unchecked",
    ];
    action.deny_unknown(&[&names[..], extra].concat())?;
    let trigger = match (action.duration("at")?, action.string("when")?) {
        (Some(us), None) => Trigger::At(us),
        (None, Some(condition)) => Trigger::When(collapse_spaces(condition)),
        (Some(_), Some(_)) | (None, None) => {
            return Err(action.error("when", "an action needs exactly one of `at` and `when`"));
        }
    };
    Ok(Action {
        trigger,
        statement: action.string("do")?.map_or_default(crate::normalize::one_line),
        caption: action.string("say")?.map_or_default(clean_text),
        scripted_stop: action.boolean("pause")?.unwrap_or(false),
        question: action.string("ask")?.map_or_default(clean_text),
        solution: read_solution(action)?,
        presentation: read_presentation(action)?,
        authorship: read_authorship(action)?,
    })
}

fn read_authorship(action: &Fields<'_>) -> Result<crate::Authorship, FileError> {
    Ok(match (action.boolean("generated")?, action.boolean("unchecked")?) {
        (Some(true), _) => crate::Authorship::Generated,
        (_, Some(true)) => crate::Authorship::Unchecked,
        _ => crate::Authorship::Own,
    })
}

fn read_solution(action: &Fields<'_>) -> Result<Solution, FileError> {
    let list = |name, clean: fn(&str) -> String| -> Result<Vec<String>, FileError> {
        Ok(action.strings(name)?.into_iter().map(clean).collect())
    };
    let choices = list("choices", clean_text)?;
    if action.has("hint") && action.has("hints") {
        return Err(action.error("hint", "an action has either `hint` or `hints`"));
    }
    let mut hints = list("hints", clean_text)?;
    hints.extend(action.string("hint")?.map(clean_text).filter(|hint| !hint.is_empty()));
    Ok(Solution {
        answer: action.string("answer")?.map_or_default(clean_text),
        correct: action.has("correct").then(|| read_correct(action, &choices)).transpose()?,
        hints,
        commands: list("solution", collapse_spaces)?,
        moves: list("moves", collapse_spaces)?,
        reveals: action.boolean("reveal")?.unwrap_or(false),
        choices,
    })
}

/// The index of the choice that `correct` repeats. Letter case matters only if it has to.
fn read_correct(action: &Fields<'_>, choices: &[String]) -> Result<usize, FileError> {
    if choices.is_empty() {
        return Err(action.error("correct", "`correct` needs `choices`; add them, or use `answer`"));
    }
    let index = action.string("correct").ok().flatten().map(clean_text).and_then(|text| {
        let exact = choices.iter().position(|choice| *choice == text);
        exact.or_else(|| choices.iter().position(|choice| choice.eq_ignore_ascii_case(&text)))
    });
    index.ok_or_else(|| {
        let quote = |it: &String| format!("“{}”", it.chars().take(CHOICE_MAX).collect::<String>());
        let listed = choices.iter().take(CHOICES_MAX).map(quote).collect::<Vec<_>>().join(", ");
        action.error("correct", format!("`correct` must be the text of a choice: {listed}"))
    })
}

/// Reads `focus` and `hide`.
pub(crate) fn read_presentation(table: &Fields<'_>) -> Result<Presentation, FileError> {
    Ok(Presentation { focus: read_names(table, "focus")?, hide: read_names(table, "hide")? })
}

fn read_names<T: FromStr<Err = String>>(
    table: &Fields<'_>,
    key: &str,
) -> Result<Option<Vec<T>>, FileError> {
    let names = table.strings(key)?;
    if NAMES_MAX < names.len() {
        let message = format!("`{key}` has {} names; the maximum is {NAMES_MAX}", names.len());
        return Err(table.error(key, message));
    }
    let parsed = names.into_iter().enumerate().map(|(index, name)| {
        name.parse::<T>().map_err(|message| invalid(table.line_of_item(key, index), message))
    });
    table.has(key).then(|| parsed.collect()).transpose()
}

fn read_intervention(intervention: &Fields<'_>) -> Result<Intervention, FileError> {
    intervention.deny_unknown(&["at", "nth", "do"])?;
    let text = intervention.string("do")?.ok_or_else(|| intervention.missing("do"))?;
    Ok(Intervention {
        at_us: intervention.duration("at")?.ok_or_else(|| intervention.missing("at"))?,
        nth: intervention.narrow_integer("nth")?.unwrap_or(0),
        command: crate::normalize::one_line(text),
    })
}

fn read_suspension(table: &Fields<'_>) -> Result<Suspension, FileError> {
    table.deny_unknown(&["at", "nth", "pauses", "keep"])?;
    let time = |text| parse_us(text).map_err(|error| table.error("keep", error));
    Ok(Suspension {
        at_us: table.duration("at")?.ok_or_else(|| table.missing("at"))?,
        nth: table.narrow_integer("nth")?.unwrap_or(0),
        scripted_stops: table.narrow_integer("pauses")?.unwrap_or(0),
        kept_us: table.strings("keep")?.into_iter().map(time).collect::<Result<_, _>>()?,
    })
}

fn read_digest(table: &Fields<'_>) -> Result<RecordedDigest, FileError> {
    table.deny_unknown(&["before", "digest"])?;
    Ok(RecordedDigest {
        before: table.narrow_integer("before")?.ok_or_else(|| table.missing("before"))?,
        digest: table.digest("digest")?,
    })
}

fn read_position(position: &Fields<'_>) -> Result<SavedPosition, FileError> {
    position.deny_unknown(&["at", "nth", "digest"])?;
    Ok(SavedPosition {
        at_us: position.duration("at")?.ok_or_else(|| position.missing("at"))?,
        nth: position.narrow_integer("nth")?.unwrap_or(0),
        digest: position.digest("digest")?,
    })
}

impl Fields<'_> {
    /// Whether this run is in a form that Synod writes, and so means what it did when it was saved.
    pub(super) fn is_written_by_synod(&self) -> bool {
        matches!(self.integer("format"), Ok(Some(2..))) || self.has_old_name("system")
    }

    /// The line of a field of the run, or of the nearest enclosing table that the file has.
    pub fn line_of(&self, field: RunField) -> usize {
        match field {
            RunField::System => self.line("system"),
            RunField::Title => self.line("title"),
            RunField::About => self.line("about"),
            RunField::Questions => self.line("questions"),
            RunField::Question(index) => self.line_of_item("questions", index),
            RunField::Source => self.line("source"),
            RunField::Expect => self.line("expect"),
            RunField::Settings => self.line("config"),
            RunField::SettingKey(index) | RunField::SettingValue(index) => {
                self.line_of_setting(index)
            }
            RunField::Names => self.line("names"),
            RunField::Program => self.line("program"),
            RunField::FileName(index) => match self.table("program") {
                Ok(Some(program)) => program.line_within("file", index, "name"),
                Ok(None) | Err(_) => self.line("program"),
            },
            RunField::Step => self.line_within("program", 0, "step"),
            RunField::NetworkDelay => self.line_within("network", 0, "delay"),
            RunField::Loss => self.line_within("network", 0, "loss"),
            RunField::Fsync => self.line("fsync"),
            RunField::Until => self.line("until"),
            RunField::Script => self.line("action"),
            RunField::Action(index) => self.line_within("action", index, "do"),
            RunField::ActionTime(index) => self.line_within("action", index, "at"),
            RunField::Condition(index) => self.line_within("action", index, "when"),
            RunField::Caption(index) => self.line_within("action", index, "say"),
            RunField::ActionQuestion(index) => self.line_within("action", index, "ask"),
            RunField::Answer(index) => self.line_within("action", index, "answer"),
            RunField::Choices(index) | RunField::Choice(index, _) => {
                self.line_within("action", index, "choices")
            }
            // A field that is absent has the line of its action, which is the earlier one.
            RunField::Hint(index) => {
                let [one, several] =
                    ["hint", "hints"].map(|name| self.line_within("action", index, name));
                one.max(several)
            }
            RunField::Solution(index) => self.line_within("action", index, "solution"),
            RunField::Moves(index) => self.line_within("action", index, "moves"),
            RunField::Reveal(index) => self.line_within("action", index, "reveal"),
            RunField::Interventions => self.line("intervention"),
            RunField::Intervention(index) => self.line_within("intervention", index, "do"),
            RunField::Suspension => self.line("suspension"),
            RunField::RecordedDigests => self.line("digest"),
            RunField::RecordedDigest(index) => self.line_within("digest", index, "before"),
            RunField::SavedPosition => self.line("moment"),
        }
    }
}

/// The error for text that is not TOML.
pub fn syntax_error(text: &str, error: &toml::de::Error) -> FileError {
    let offset = error.span().map_or(0, |span| span.start);
    let mut message: String = clean_text(error.message()).chars().take(200).collect();
    let word = error.span().and_then(|span| text.get(span)).unwrap_or_default();
    if is_unquoted_text(word, &message) {
        "string values must be quoted, expected literal string".clone_into(&mut message);
    }
    invalid(fields::line_at(text, offset), format_args!("invalid TOML: {message}"))
}

/// The parser goes by a value's first letter, and takes `Frankfurt` for a misspelt `false`, and
/// `Nairobi` for `nan`.
fn is_unquoted_text(word: &str, message: &str) -> bool {
    let is_guess = message.starts_with("invalid boolean") || message.starts_with("invalid float");
    let is_boolean = word.eq_ignore_ascii_case("true") || word.eq_ignore_ascii_case("false");
    is_guess && word.starts_with(char::is_alphabetic) && !is_boolean
}

fn invalid(line: usize, message: impl fmt::Display) -> FileError {
    FileError::Invalid { line, message: message.to_string() }
}

#[cfg(test)]
mod tests;
