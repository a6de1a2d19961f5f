//! Validation of saved runs. Links and files both pass through [`validate`], which never clamps or
//! repairs a value: an invalid run is rejected.
//!
//! The meaning of settings and commands, and the number of nodes, are checked by the system.

use std::fmt;

use sim::delay::{Delay, DelayError};

use super::solution::{
    ANSWER_MAX, CHOICE_MAX, CHOICES_MAX, CHOICES_MIN, COMMANDS_MAX, HINTS_MAX, Solution,
};
use super::{
    Action, Expect, Intervention, Program, RecordedDigest, SavedRun, Setting, Suspension, Trigger,
};

/// The maximum length of a title, in characters.
pub const TITLE_MAX: usize = 80;
/// The maximum length of any other text, in characters.
pub const TEXT_MAX: usize = 200;
/// The maximum length of an action, in characters. It may consist of several pasted commands.
pub const ACTION_MAX: usize = 1_000;
/// The maximum length of the name of a system or a setting, in characters.
pub const NAME_MAX: usize = 40;
/// The maximum number of questions about a run.
pub const QUESTIONS_MAX: usize = 5;
/// The maximum number of settings.
pub const SETTINGS_MAX: usize = 64;
/// The maximum number of scripted actions, and of interventions.
pub const ACTIONS_MAX: usize = 1_000;
/// The maximum number of digests.
pub const RECORDED_DIGESTS_MAX: usize = 8;
/// The maximum simulated time: 24 hours.
pub const TIME_US_MAX: u64 = 86_400_000_000;

/// An invalid field of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{field}: {problem}")]
pub struct ValidationError {
    /// The field.
    pub field: RunField,
    /// What is wrong with it.
    pub problem: Problem,
}

/// A field of a saved run. Indices start at 0, and are displayed starting at 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunField {
    /// The name of the system.
    System,
    /// The title.
    Title,
    /// The description.
    About,
    /// The questions as a whole.
    Questions,
    /// A question about the run.
    Question(usize),
    /// The source.
    Source,
    /// Whether the invariants hold.
    Expect,
    /// The settings as a whole.
    Settings,
    /// The name of a setting.
    SettingKey(usize),
    /// The value of a setting.
    SettingValue(usize),
    /// The display names.
    Names,
    /// The files of the program as a whole.
    Program,
    /// The name of a file of the program.
    FileName(usize),
    /// The exercise step of the program.
    Step,
    /// The network latency.
    NetworkDelay,
    /// The message loss rate.
    Loss,
    /// The fsync latency.
    Fsync,
    /// The length of the run.
    Until,
    /// The script as a whole.
    Script,
    /// The statement of an action.
    Action(usize),
    /// The time of an action.
    ActionTime(usize),
    /// The condition of an action.
    Condition(usize),
    /// The caption of an action.
    Caption(usize),
    /// The question of an action.
    ActionQuestion(usize),
    /// The answer of an action.
    Answer(usize),
    /// The choices of an action as a whole.
    Choices(usize),
    /// An action, and one of its choices.
    Choice(usize, usize),
    /// The hints of an action.
    Hint(usize),
    /// The commands that solve the task of an action.
    Solution(usize),
    /// The moves that the task of an action offers.
    Moves(usize),
    /// Whether an action reveals an answer.
    Reveal(usize),
    /// The interventions as a whole.
    Interventions,
    /// An intervention.
    Intervention(usize),
    /// The suspension of the script.
    Suspension,
    /// The digests as a whole.
    RecordedDigests,
    /// A digest.
    RecordedDigest(usize),
    /// The saved position.
    SavedPosition,
}

/// What is wrong with a field.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Problem {
    /// A required value is empty.
    #[error("must not be empty")]
    Empty,
    /// More characters than allowed.
    #[error("has {length} characters; enter at most {max}")]
    TooLong {
        /// The actual length.
        length: usize,
        /// The maximum length.
        max: usize,
    },
    /// More entries than allowed.
    #[error("{count} entries; the maximum is {max}")]
    TooMany {
        /// The actual number.
        count: usize,
        /// The maximum number.
        max: usize,
    },
    /// More code than [`Program::BYTES_MAX`]. The number is its size in bytes.
    #[error(
        "has {} KiB of code; the maximum is {} KiB",
        .0.div_ceil(1_024),
        Program::BYTES_MAX / 1_024
    )]
    TooMuchCode(usize),
    /// The name of a file is not a path within the folder of the main file.
    #[error("must be a path within the program's folder, such as lib/log.js")]
    NotRelativePath,
    /// Characters that are invisible, or that reverse the direction of the text.
    #[error("contains unprintable characters; remove them")]
    Unprintable,
    /// White space that is not a single space between two words, or any at all in a name.
    #[error("contains extra spaces; remove them")]
    Spaces,
    /// A setting, a choice or a file appears twice.
    #[error("appears twice; remove one")]
    Duplicate,
    /// A rate above 1000 per mille.
    #[error("must be at most 1000 (per 1000 messages)")]
    TooHigh,
    /// Later than [`TIME_US_MAX`].
    #[error("must be at most 24 hours")]
    TooLate,
    /// Earlier than the previous entry.
    #[error("is out of order; list the entries chronologically")]
    OutOfOrder,
    /// The referenced intervention does not exist.
    #[error("refers to an intervention that does not exist")]
    NoIntervention,
    /// An action has both a question and a command.
    #[error("cannot be combined with `do`; move `do` to the next action")]
    QuestionWithCommand,
    /// An answer or choices belong to no question.
    #[error("needs a question; add `ask` to this action")]
    NoQuestion,
    /// A hint, a solution or a list of moves belongs to no task.
    #[error("needs a task; start `ask` with \"Task: \"")]
    NoTask,
    /// A task has choices.
    #[error("a task has none; remove them")]
    TaskWithChoices,
    /// Fewer than [`CHOICES_MIN`] choices.
    #[error("enter at least {CHOICES_MIN}")]
    TooFewChoices,
    /// None of the choices is the correct one.
    #[error("add `correct`, with the text of one of them")]
    NoCorrectChoice,
    /// An action both asks a question and reveals an answer.
    #[error("belongs to a later action, which shows the outcome; move it there")]
    QuestionWithReveal,
    /// An invalid delay.
    #[error("{0}")]
    Delay(DelayError),
}

/// Checks a run against every rule.
pub fn validate(run: &SavedRun) -> Result<(), ValidationError> {
    check_name(RunField::System, &run.system)?;
    check_text(RunField::Title, &run.title, TITLE_MAX)?;
    check_text(RunField::About, &run.about, TEXT_MAX)?;
    check_teaching_fields(run)?;
    check_settings(&run.config)?;
    run.program.iter().try_for_each(check_program)?;
    check_delay(RunField::NetworkDelay, run.network.delay)?;
    RunField::Loss.require(run.network.loss_permille <= 1_000, Problem::TooHigh)?;
    check_delay(RunField::Fsync, run.fsync)?;
    check_time(RunField::Until, run.until_us)?;
    check_count(RunField::Script, run.script.len(), ACTIONS_MAX)?;
    for (index, action) in run.script.iter().enumerate() {
        check_action(index, action)?;
    }
    check_interventions(&run.interventions)?;
    if let Some(Suspension { at_us, kept_us, .. }) = &run.suspension {
        check_count(RunField::Suspension, kept_us.len(), ACTIONS_MAX)?;
        kept_us.iter().chain([at_us]).try_for_each(|us| check_time(RunField::Suspension, *us))?;
    }
    check_digests(&run.digests, run.interventions.len())?;
    run.position.map_or(Ok(()), |position| check_time(RunField::SavedPosition, position.at_us))
}

/// Checks the command of an intervention before it is added to a run.
pub fn validate_intervention(text: &str) -> Result<(), Problem> {
    check_identifier_text(RunField::Interventions, text).map_err(|error| error.problem)
}

/// Collapses white space to single spaces, except within quotes, and except in text with curly
/// quotes or several pasted lines.
pub fn collapse_spaces(text: &str) -> String {
    if super::normalize::is_pasted(text) {
        return text.trim().replace(char::is_whitespace, " ");
    }
    super::normalize::split_outside_quotes(text).join(" ")
}

/// Reduces text to one line with single spaces, and removes control and bidirectional control
/// characters.
pub fn clean_text(text: &str) -> String {
    let visible: String = text
        .chars()
        .map(|c| if is_line_break_or_tab(c) { ' ' } else { c })
        .filter(|c| !is_forbidden(*c))
        .collect();
    visible.split(' ').filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

impl RunField {
    fn error(self, problem: Problem) -> ValidationError {
        ValidationError { field: self, problem }
    }

    #[expect(clippy::fn_params_excessive_bools, reason = "a condition, as in `assert!`")]
    fn require(self, holds: bool, problem: Problem) -> Result<(), ValidationError> {
        if holds { Ok(()) } else { Err(self.error(problem)) }
    }
}

fn check_teaching_fields(run: &SavedRun) -> Result<(), ValidationError> {
    check_count(RunField::Questions, run.questions.len(), QUESTIONS_MAX)?;
    for (index, question) in run.questions.iter().enumerate() {
        let field = RunField::Question(index);
        field.require(!question.is_empty(), Problem::Empty)?;
        check_text(field, question, TEXT_MAX)?;
    }
    check_text(RunField::Source, &run.source, TEXT_MAX)?;
    let Some(Expect::Violates(invariant)) = &run.expect else { return Ok(()) };
    RunField::Expect.require(!invariant.is_empty(), Problem::Empty)?;
    check_length(RunField::Expect, invariant, TITLE_MAX)?;
    check_identifier_text(RunField::Expect, invariant)
}

fn check_settings(settings: &[Setting]) -> Result<(), ValidationError> {
    check_count(RunField::Settings, settings.len(), SETTINGS_MAX)?;
    for (index, setting) in settings.iter().enumerate() {
        check_name(RunField::SettingKey(index), &setting.key)?;
        let is_new = settings[..index].iter().all(|before| before.key != setting.key);
        RunField::SettingKey(index).require(is_new, Problem::Duplicate)?;
        check_identifier_text(RunField::SettingValue(index), &setting.value)?;
    }
    Ok(())
}

/// The text of a file may hold any character.
pub(super) fn check_program(program: &Program) -> Result<(), ValidationError> {
    let (files, bytes) = (&program.files, program.bytes());
    RunField::Program.require(!files.is_empty(), Problem::Empty)?;
    check_count(RunField::Program, files.len(), Program::FILES_MAX)?;
    RunField::Program.require(bytes <= Program::BYTES_MAX, Problem::TooMuchCode(bytes))?;
    for (index, file) in files.iter().enumerate() {
        let (field, name) = (RunField::FileName(index), &file.name);
        field.require(!name.is_empty(), Problem::Empty)?;
        check_text(field, name, Program::NAME_MAX)?;
        let is_entry = |part: &str| !(matches!(part, "" | "." | "..") || part.contains('\\'));
        field.require(name.split('/').all(is_entry), Problem::NotRelativePath)?;
        field.require(files[..index].iter().all(|it| it.name != *name), Problem::Duplicate)?;
    }
    check_text(RunField::Step, &program.step, Program::NAME_MAX)
}

fn check_action(index: usize, action: &Action) -> Result<(), ValidationError> {
    match &action.trigger {
        Trigger::At(us) => check_time(RunField::ActionTime(index), *us)?,
        Trigger::When(condition) => {
            RunField::Condition(index).require(!condition.is_empty(), Problem::Empty)?;
            check_identifier_text(RunField::Condition(index), condition)?;
        }
    }
    let (has_command, has_question) = (!action.statement.is_empty(), !action.question.is_empty());
    let is_shown = !action.caption.is_empty() || action.presentation.hide.is_some();
    let has_content = has_command || has_question || is_shown || action.solution.reveals;
    RunField::Action(index).require(has_content, Problem::Empty)?;
    check_length(RunField::Action(index), &action.statement, ACTION_MAX)?;
    check_characters(RunField::Action(index), &action.statement)?;
    check_text(RunField::Caption(index), &action.caption, TEXT_MAX)?;
    RunField::ActionQuestion(index)
        .require(!(has_command && has_question), Problem::QuestionWithCommand)?;
    check_text(RunField::ActionQuestion(index), &action.question, TEXT_MAX)?;
    let Solution { answer, hints, commands, moves, .. } = &action.solution;
    RunField::Answer(index).require(answer.is_empty() || has_question, Problem::NoQuestion)?;
    check_text(RunField::Answer(index), answer, ANSWER_MAX)?;
    for (field, texts, count_max) in [
        (RunField::Hint(index), hints, HINTS_MAX),
        (RunField::Solution(index), commands, COMMANDS_MAX),
        (RunField::Moves(index), moves, COMMANDS_MAX),
    ] {
        field.require(texts.is_empty() || action.is_task(), Problem::NoTask)?;
        check_count(field, texts.len(), count_max)?;
        for text in texts {
            field.require(!text.is_empty(), Problem::Empty)?;
            check_text(field, text, TEXT_MAX)?;
        }
    }
    RunField::Reveal(index)
        .require(!(has_question && action.solution.reveals), Problem::QuestionWithReveal)?;
    check_choices(index, action)
}

fn check_choices(index: usize, action: &Action) -> Result<(), ValidationError> {
    let (all, choices) = (RunField::Choices(index), &action.solution.choices);
    if choices.is_empty() && action.solution.correct.is_none() {
        return Ok(());
    }
    all.require(!action.question.is_empty(), Problem::NoQuestion)?;
    all.require(!action.is_task(), Problem::TaskWithChoices)?;
    all.require(CHOICES_MIN <= choices.len(), Problem::TooFewChoices)?;
    check_count(all, choices.len(), CHOICES_MAX)?;
    for (number, choice) in choices.iter().enumerate() {
        let field = RunField::Choice(index, number);
        field.require(!choice.is_empty(), Problem::Empty)?;
        field.require(!choices[..number].contains(choice), Problem::Duplicate)?;
        check_text(field, choice, CHOICE_MAX)?;
    }
    all.require(action.solution.correct_choice().is_some(), Problem::NoCorrectChoice)
}

fn check_interventions(interventions: &[Intervention]) -> Result<(), ValidationError> {
    check_count(RunField::Interventions, interventions.len(), ACTIONS_MAX)?;
    let mut last = (0, 0);
    for (index, intervention) in interventions.iter().enumerate() {
        let field = RunField::Intervention(index);
        check_time(field, intervention.at_us)?;
        field.require(last <= (intervention.at_us, intervention.nth), Problem::OutOfOrder)?;
        last = (intervention.at_us, intervention.nth);
        field.require(!intervention.command.is_empty(), Problem::Empty)?;
        check_identifier_text(field, &intervention.command)?;
    }
    Ok(())
}

fn check_digests(digests: &[RecordedDigest], interventions: usize) -> Result<(), ValidationError> {
    check_count(RunField::RecordedDigests, digests.len(), RECORDED_DIGESTS_MAX)?;
    let mut last = None;
    for (index, digest) in digests.iter().enumerate() {
        let (field, before) = (RunField::RecordedDigest(index), digest.before);
        field.require(last < Some(before), Problem::OutOfOrder)?;
        last = Some(before);
        field.require(usize::from(before) < interventions, Problem::NoIntervention)?;
    }
    Ok(())
}

fn check_name(field: RunField, name: &str) -> Result<(), ValidationError> {
    field.require(!name.is_empty(), Problem::Empty)?;
    field.require(!name.contains(char::is_whitespace), Problem::Spaces)?;
    check_length(field, name, NAME_MAX)?;
    check_identifier_text(field, name)
}

fn check_identifier_text(field: RunField, text: &str) -> Result<(), ValidationError> {
    check_length(field, text, TEXT_MAX)?;
    check_characters(field, text)
}

fn check_characters(field: RunField, text: &str) -> Result<(), ValidationError> {
    let is_printable = |c: char| c.is_whitespace() || !(is_forbidden(c) || is_invisible(c));
    field.require(text.chars().all(is_printable), Problem::Unprintable)?;
    field.require(collapse_spaces(text) == text, Problem::Spaces)
}

fn check_text(field: RunField, text: &str, max: usize) -> Result<(), ValidationError> {
    check_length(field, text, max)?;
    let is_printable = |c: char| !(is_line_break_or_tab(c) || is_forbidden(c));
    field.require(text.chars().all(is_printable), Problem::Unprintable)?;
    field.require(clean_text(text) == text, Problem::Spaces)
}

fn check_length(field: RunField, text: &str, max: usize) -> Result<(), ValidationError> {
    let length = text.chars().count();
    field.require(length <= max, Problem::TooLong { length, max })
}

fn check_count(field: RunField, count: usize, max: usize) -> Result<(), ValidationError> {
    field.require(count <= max, Problem::TooMany { count, max })
}

fn check_time(field: RunField, us: u64) -> Result<(), ValidationError> {
    field.require(us <= TIME_US_MAX, Problem::TooLate)
}

fn check_delay(field: RunField, delay: Delay) -> Result<(), ValidationError> {
    delay.check().map_err(|error| field.error(Problem::Delay(error)))
}

/// Such characters are replaced by a space.
fn is_line_break_or_tab(c: char) -> bool {
    matches!(c, '\t'..='\r' | '\u{85}' | '\u{2028}' | '\u{2029}')
}

/// A control character (C0, C1), a bidirectional control, or the byte order mark.
fn is_forbidden(c: char) -> bool {
    c.is_control()
        || matches!(c, '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}')
        || matches!(c, '\u{2066}'..='\u{2069}' | '\u{feff}')
}

/// Invisible characters. Names and commands must not contain them, so that those which look alike
/// are equal. Prose may, because they join some visible characters.
pub(super) fn is_invisible(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{200b}'..='\u{200d}' | '\u{2060}'..='\u{2064}')
        || matches!(c, '\u{fe00}'..='\u{fe0f}' | '\u{e0000}'..='\u{e0fff}')
}

/// Fields are displayed by their names in a file.
impl fmt::Display for RunField {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::System => f.write_str("system"),
            Self::Title => f.write_str("title"),
            Self::About => f.write_str("about"),
            Self::Questions => f.write_str("questions"),
            Self::Question(index) => write!(f, "question {}", index + 1),
            Self::Source => f.write_str("source"),
            Self::Expect => f.write_str("expect"),
            Self::Settings => f.write_str("settings"),
            Self::SettingKey(index) => write!(f, "name of setting {}", index + 1),
            Self::SettingValue(index) => write!(f, "value of setting {}", index + 1),
            Self::Names => f.write_str("names"),
            Self::Program => f.write_str("program"),
            Self::FileName(index) => write!(f, "name of file {}", index + 1),
            Self::Step => f.write_str("step"),
            Self::NetworkDelay => f.write_str("network delay"),
            Self::Loss => f.write_str("network loss"),
            Self::Fsync => f.write_str("fsync"),
            Self::Until => f.write_str("until"),
            Self::Script => f.write_str("actions"),
            Self::Action(index) => write!(f, "action {}", index + 1),
            Self::ActionTime(index) => write!(f, "time of action {}", index + 1),
            Self::Condition(index) => write!(f, "condition of action {}", index + 1),
            Self::Caption(index) => write!(f, "caption of action {}", index + 1),
            Self::ActionQuestion(index) => write!(f, "question of action {}", index + 1),
            Self::Answer(index) => write!(f, "answer of action {}", index + 1),
            Self::Choices(index) => write!(f, "choices of action {}", index + 1),
            Self::Choice(index, n) => write!(f, "choice {} of action {}", n + 1, index + 1),
            Self::Hint(index) => write!(f, "hint of action {}", index + 1),
            Self::Solution(index) => write!(f, "solution of action {}", index + 1),
            Self::Moves(index) => write!(f, "moves of action {}", index + 1),
            Self::Reveal(index) => write!(f, "reveal of action {}", index + 1),
            Self::Interventions => f.write_str("interventions"),
            Self::Intervention(index) => write!(f, "intervention {}", index + 1),
            Self::Suspension => f.write_str("suspension"),
            Self::RecordedDigests => f.write_str("digests"),
            Self::RecordedDigest(index) => write!(f, "digest {}", index + 1),
            Self::SavedPosition => f.write_str("moment"),
        }
    }
}

#[cfg(test)]
mod tests;
