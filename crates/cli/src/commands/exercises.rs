//! `synod exercises`: lists the built-in exercises, and prints the starter code of a step.

use std::ffi::OsString;
use std::io::Write;

use catalog::lessons;
use exercises::{Exercise, Step};
use textwrap::WordSplitter;

use crate::base::Failure;
use crate::input::node::exercise;
use crate::output::{self, write_columns};

/// List the built-in exercises, or print the starter code of one
#[derive(clap::Args)]
pub(crate) struct Options {
    /// The step to print, with its task as a comment; or the file or the link of an exercise
    #[arg(value_name = "ID|FILE|LINK")]
    exercise: Option<OsString>,
    /// The id or the number of a step of the exercise
    #[arg(long, requires = "exercise")]
    step: Option<String>,
    /// Print the interfaces of a node and of a problem as a type file for your editor. Save it as synod.d.ts
    #[arg(long, conflicts_with_all = ["exercise", "step"])]
    types: bool,
}

/// Lists all built-in steps, or prints the starter code of one, or the type file.
pub(crate) fn exercises(options: &Options, out: &mut dyn Write) -> Result<(), Failure> {
    if options.types {
        return Ok(write!(out, "{}\n{}", exercises::TYPES, exercises::PROBLEM_TYPES)?);
    }
    let Some(name) = &options.exercise else {
        let exercises: Vec<Exercise> = lessons::all_exercises().collect();
        return Ok(write_columns(&exercises.iter().flat_map(rows).collect::<Vec<_>>(), out)?);
    };
    let step = exercise::step_for_students(name, options.step.as_deref());
    let step = step.map_err(Failure::Input)?;
    let Step { title, task, starter, .. } = step;
    let comment = |line: &str| format!("// {line}").trim_end().to_owned() + "\n";
    let heading = [title.as_str(), ""].into_iter();
    let task: String = heading.chain(task.lines()).flat_map(wrap).map(|it| comment(&it)).collect();
    Ok(write!(out, "{}", output::printable(&format!("{task}\n{}", starter.replace('\t', "  "))))?)
}

/// The argument and the title of each step.
fn rows(exercise: &Exercise) -> Vec<Vec<String>> {
    let row = |step: &Step| vec![step.key.clone(), format!("{}: {}", exercise.title, step.title)];
    match &exercise.steps[..] {
        [_] => vec![vec![exercise.id.clone(), exercise.title.clone()]],
        steps => steps.iter().map(row).collect(),
    }
}

/// Breaks a paragraph into lines that fit a comment.
fn wrap(paragraph: &str) -> Vec<String> {
    const WIDTH: usize = 96;
    // Some white space, such as U+2028, would end the comment.
    let words = paragraph.split_whitespace().collect::<Vec<_>>().join(" ");
    // A name or an address stays in one piece.
    let options =
        textwrap::Options::new(WIDTH).break_words(false).word_splitter(WordSplitter::NoHyphenation);
    textwrap::wrap(&words, options).into_iter().map(String::from).collect()
}
