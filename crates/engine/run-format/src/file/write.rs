//! Writes a run as readable TOML, always in the same order, so that files diff well.

use std::fmt::{self, Write};

use toml_writer::{TomlKeyBuilder, TomlStringBuilder, TomlWrite};

use super::multiline::{Multiline, StringTracker};
use super::read::FORMAT;
use crate::duration::show_us;
use crate::given::{EMPTY_ROW, stored_rows};
use crate::syntax::Syntax;
use crate::{Action, ClockMode, Expect, Presentation, Program, SavedRun, Trigger};

/// Writes a run as a file.
pub fn write(run: &SavedRun) -> String {
    let mut text = String::new();
    write_run(run, &mut text).expect("writing to a String cannot fail");
    text
}

/// Nests the output of [`write()`] under a table.
pub(crate) fn nested(table: &str, file: &str) -> String {
    let mut text = format!("[{table}]\n");
    let mut strings = StringTracker::default();
    for line in file.lines() {
        // Outside strings, only table headers start a line with `[`.
        let is_code = strings.is_within(line);
        let header =
            ["[[", "["].into_iter().find_map(|open| Some((open, line.strip_prefix(open)?)));
        match header.filter(|_| !is_code) {
            Some((open, name)) => text.extend([open, table, ".", name]),
            None => text.push_str(line),
        }
        text.push('\n');
    }
    text
}

fn write_run(run: &SavedRun, text: &mut String) -> fmt::Result {
    write_head(run, text)?;
    if !run.config.is_empty() {
        writeln!(text, "\n[config]")?;
        for setting in &run.config {
            let rows = stored_rows(&setting.value);
            // As one text, its commas could be read in two ways.
            if matches!(Syntax::of(&setting.key), Syntax::Rows(_)) && !rows.is_empty() {
                let rows: Vec<&str> = rows
                    .into_iter()
                    .map(|row| if row.is_empty() { EMPTY_ROW } else { row })
                    .collect();
                write_names(&setting.key, Some(&rows), text)?;
            } else {
                writeln!(text, "{} = {}", Key(&setting.key), Value(&setting.value))?;
            }
        }
    }
    if !run.names.is_empty() {
        writeln!(text, "\n[names]")?;
        for (id, name) in run.names.iter() {
            writeln!(text, "{id} = {}", Quoted(name))?;
        }
    }
    for action in &run.script {
        write_action(action, text)?;
    }
    for intervention in &run.interventions {
        writeln!(text, "\n[[intervention]]\nat = \"{}\"", show_us(intervention.at_us))?;
        writeln!(text, "nth = {}\ndo = {}", intervention.nth, Quoted(&intervention.command))?;
    }
    if let Some(suspension) = &run.suspension {
        writeln!(text, "\n[suspension]\nat = \"{}\"", show_us(suspension.at_us))?;
        writeln!(text, "nth = {}\npauses = {}", suspension.nth, suspension.scripted_stops)?;
        let kept: Vec<String> = suspension.kept_us.iter().map(|us| show_us(*us)).collect();
        write_list("keep", &kept, text)?;
    }
    for recorded in &run.digests {
        writeln!(text, "\n[[digest]]\nbefore = {}", recorded.before)?;
        writeln!(text, "digest = \"{:04x}\"", recorded.digest)?;
    }
    if let Some(position) = run.position {
        writeln!(text, "\n[moment]\nat = \"{}\"", show_us(position.at_us))?;
        writeln!(text, "nth = {}\ndigest = \"{:04x}\"", position.nth, position.digest)?;
    }
    run.program.iter().try_for_each(|program| write_program(program, text))
}

fn write_program(program: &Program, text: &mut String) -> fmt::Result {
    if !program.step.is_empty() || program.problem.is_some() {
        writeln!(text, "\n[program]")?;
    }
    write_optional("step", &program.step, text)?;
    if let Some(problem) = &program.problem {
        writeln!(text, "problem = {}", Multiline(problem))?;
    }
    program.files.iter().try_for_each(|file| {
        writeln!(text, "\n[[program.file]]\nname = {}", Quoted(&file.name))?;
        writeln!(text, "text = {}", Multiline(&file.text))
    })
}

fn write_head(run: &SavedRun, text: &mut String) -> fmt::Result {
    writeln!(text, "format = {FORMAT}\nsystem = {}", Quoted(&run.system))?;
    writeln!(text, "title = {}", Quoted(&run.title))?;
    write_optional("about", &run.about, text)?;
    write_teaching_fields(run, text)?;
    write_presentation(&run.presentation, text)?;
    let clock = match run.clock {
        ClockMode::Running => "runs",
        ClockMode::Stopped => "stopped",
    };
    writeln!(text, "seed = {}\nclock = \"{clock}\"", run.seed)?;
    if run.until_us != 0 {
        writeln!(text, "until = \"{}\"", show_us(run.until_us))?;
    }
    writeln!(text, "fsync = \"{}\"", run.fsync)?;
    writeln!(text, "\n[network]\ndelay = \"{}\"", run.network.delay)?;
    writeln!(text, "loss = {}", run.network.loss_permille)
}

fn write_teaching_fields(run: &SavedRun, text: &mut String) -> fmt::Result {
    write_list("questions", &run.questions, text)?;
    write_optional("source", &run.source, text)?;
    let expect = match &run.expect {
        None => String::new(),
        Some(Expect::Holds) => "holds".to_owned(),
        Some(Expect::Violates(invariant)) => format!("violates {invariant}"),
    };
    write_optional("expect", &expect, text)
}

fn write_action(action: &Action, text: &mut String) -> fmt::Result {
    writeln!(text, "\n[[action]]")?;
    match &action.trigger {
        Trigger::At(us) => writeln!(text, "at = \"{}\"", show_us(*us))?,
        Trigger::When(condition) => writeln!(text, "when = {}", Quoted(condition))?,
    }
    write_optional("do", &action.statement, text)?;
    write_optional("say", &action.caption, text)?;
    write_optional("ask", &action.question, text)?;
    write_list("choices", &action.solution.choices, text)?;
    write_optional("correct", action.solution.correct_choice().unwrap_or_default(), text)?;
    write_optional("answer", &action.solution.answer, text)?;
    match &action.solution.hints[..] {
        [only] => write_optional("hint", only, text)?,
        several => write_list("hints", several, text)?,
    }
    write_list("moves", &action.solution.moves, text)?;
    write_list("solution", &action.solution.commands, text)?;
    if action.solution.reveals {
        writeln!(text, "reveal = true")?;
    }
    if action.scripted_stop {
        writeln!(text, "pause = true")?;
    }
    match action.authorship {
        crate::Authorship::Own => {}
        crate::Authorship::Unchecked => writeln!(text, "unchecked = true")?,
        crate::Authorship::Generated => writeln!(text, "generated = true")?,
    }
    write_presentation(&action.presentation, text)
}

/// Writes `focus` and `hide`. An empty array differs from an absent field.
pub(crate) fn write_presentation(presentation: &Presentation, text: &mut String) -> fmt::Result {
    write_names("focus", presentation.focus.as_deref(), text)?;
    write_names("hide", presentation.hide.as_deref(), text)
}

fn write_names<T: ToString>(key: &str, names: Option<&[T]>, text: &mut String) -> fmt::Result {
    let Some(names) = names else { return Ok(()) };
    let quoted: Vec<String> = names.iter().map(|it| Quoted(&it.to_string()).to_string()).collect();
    writeln!(text, "{key} = [{}]", quoted.join(", "))
}

/// Writes a string field, unless it is empty.
pub(crate) fn write_optional(key: &str, value: &str, text: &mut String) -> fmt::Result {
    if value.is_empty() { Ok(()) } else { writeln!(text, "{key} = {}", Quoted(value)) }
}

/// Writes an array of strings, unless it is empty.
pub(crate) fn write_list(key: &str, items: &[String], text: &mut String) -> fmt::Result {
    if items.is_empty() {
        return Ok(());
    }
    writeln!(text, "{key} = [")?;
    items.iter().try_for_each(|item| writeln!(text, "    {},", Quoted(item)))?;
    writeln!(text, "]")
}

/// A TOML basic string.
pub(crate) struct Quoted<'a>(pub(crate) &'a str);

impl fmt::Display for Quoted<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.value(TomlStringBuilder::new(self.0).as_basic())
    }
}

pub(super) struct Key<'a>(pub(super) &'a str);

impl fmt::Display for Key<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let key = TomlKeyBuilder::new(self.0);
        f.key(key.as_unquoted().unwrap_or_else(|| key.as_basic()))
    }
}

/// The value of a setting, unquoted if it is a TOML integer or Boolean.
struct Value<'a>(&'a str);

impl fmt::Display for Value<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let number = self.0.parse::<i64>();
        let is_number = number.is_ok_and(|number| number.to_string() == self.0);
        let is_bare = is_number || self.0 == "true" || self.0 == "false";
        if is_bare { f.write_str(self.0) } else { Quoted(self.0).fmt(f) }
    }
}
