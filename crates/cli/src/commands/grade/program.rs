//! Chooses the main file of a submission, and reads its program. It never guesses.

use std::path::{Path, PathBuf};

use catalog::links::{Link, LinkContent};
use run_format::check::clean_text;
use run_format::file::FILE_MAX;
use run_format::{Program, text};

use super::assignment::{Assignment, NoAnswer};
use super::review::Doubt;
use super::script::is_script;
use super::submissions::Files;
use super::{extension, listed};
use crate::input::node::files::{self, Folder, Loaded, ReadError};
use crate::input::reading;

/// The most files among which the main one is sought.
const CANDIDATES_MAX: usize = 2 * Program::FILES_MAX;
/// The most names in a message.
const NAMES_MAX: usize = 5;
/// The usual names of a main file, without the extension.
const MAIN_NAMES: [&str; 3] = ["node", "main", "index"];
/// The extensions of reports and their pictures.
const DOCUMENTS: [&str; 11] =
    ["pdf", "doc", "docx", "odt", "rtf", "md", "tex", "txt", "png", "jpg", "jpeg"];

/// The search for the program that answers one step.
pub(super) struct Search<'a> {
    pub(super) files: &'a Files,
    /// Whether the files may be those of several students.
    pub(super) may_be_mixed: bool,
    /// The option `--main`.
    pub(super) main: &'a [String],
    pub(super) assignment: &'a Assignment,
}

/// The program that is graded.
pub(super) struct Answer {
    pub(super) program: Program,
    /// The files that it was read from. The first is the main file.
    pub(super) paths: Vec<PathBuf>,
    pub(super) doubts: Vec<Doubt>,
}

impl<'a> Search<'a> {
    /// The error is a message for the teacher.
    pub(super) fn answer(&self) -> Result<Answer, String> {
        let (candidates, set_aside) = self.candidates();
        if candidates.is_empty() {
            return self.shared_run().unwrap_or_else(|| Err(self.why_no_code(&set_aside)));
        }
        let mut by_main =
            self.main.iter().map(|main| matching(&candidates, |name| has_name(name, main)));
        let named = by_main.find(|named| !named.is_empty()).unwrap_or_default();
        let mut programs = matching(&candidates, |name| !is_tooling(name));
        if programs.is_empty() && named.is_empty() {
            let tests = listed(&candidates, NAMES_MAX);
            return Err(format!(
                "All its code is named like a test: {tests}. Choose a file with --main"
            ));
        }
        let mut scripts = Vec::new();
        if named.is_empty() {
            scripts = self.scripts(&programs);
            let roots = self.roots(programs.clone());
            programs.retain(|name| !scripts.contains(name));
            // A helper that another file requires is nobody's answer.
            scripts.retain(|name| roots.contains(name));
            programs = self.roots(programs);
        }
        let chosen = self.choose(if named.is_empty() { &programs } else { &named })?;
        let Loaded { program, paths, repairs, missing } = self.read(chosen)?;

        // What looks like a script may be a broken answer: by its name, or as another student's.
        programs.extend(matching(&scripts, |name| {
            let is_copy = is_version(name, chosen) || is_version(chosen, name);
            self.may_be_mixed
                || is_copy
                || is_main(name)
                || self.assignment.is_for_exercise(&stem(name))
        }));
        let rivals = matching(&programs, |name| {
            !paths.contains(&self.files[name]) && !self.assignment.is_for_other_step(&stem(name))
        });
        if named.is_empty() && !rivals.is_empty() {
            return Err(self.several(&[&[chosen][..], &rivals].concat()));
        }
        // `--main` is the teacher's decision, but it does not know which version a student meant.
        let mut guesses = Vec::new();
        let close = matching(&rivals, |rival| self.may_be_mixed || is_version(rival, chosen));
        if !close.is_empty() {
            guesses.push(format!("{chosen} was graded, and not {}", listed(&close, NAMES_MAX)));
        }
        let mut left_over = self.files.values().filter(|path| !paths.contains(path));
        if self.may_be_mixed && left_over.any(|path| !is_document(path)) {
            guesses
                .push(format!("{chosen} was graded, and the other files may be of other students"));
        }
        let mut doubts: Vec<Doubt> = guesses.into_iter().map(Doubt::Guess).collect();
        doubts.extend(missing.into_iter().map(Doubt::MissingFile));
        doubts.extend(repairs.into_iter().map(Doubt::Repair));
        Ok(Answer { program, paths, doubts })
    }

    /// The files that may be the main one, each under one name, and the code that is no answer.
    fn candidates(&self) -> (Vec<&'a str>, Vec<(&'a str, NoAnswer)>) {
        let mut code: Vec<(&PathBuf, &str)> =
            self.files.iter().map(|(name, path)| (path, name.as_str())).collect();
        code.retain(|(_, name)| is_code(name) || self.is_named(name));
        code.sort_by_key(|(path, name)| (*path, name.len()));
        code.dedup_by_key(|(path, _)| *path);

        let folder = Folder::Listed(self.files.clone());
        let mut candidates = Vec::new();
        let mut set_aside = Vec::new();
        let mut other_starters = Vec::new();
        for (_, name) in code {
            // A file that cannot be read may be the answer, and then its error is the reason.
            let text = folder.read(name).map(|file| file.text).ok();
            match text.as_deref().and_then(|text| self.assignment.why_no_answer(text)) {
                // The work may be in a file that the starter requires.
                Some(NoAnswer::Starter) if !self.required_by(name).is_empty() => {
                    candidates.push(name);
                }
                Some(reason) => set_aside.push((name, reason)),
                None if text.is_some_and(|text| self.assignment.is_other_starter(&text)) => {
                    other_starters.push(name);
                }
                None => candidates.push(name),
            }
        }
        // A test beside the starter is no answer either.
        if !set_aside.is_empty() {
            candidates.retain(|name| !is_tooling(name) || self.is_named(name));
        }
        // The starter of a later step may well solve this one.
        (if candidates.is_empty() { other_starters } else { candidates }, set_aside)
    }

    /// Whether `--main` names this file.
    fn is_named(&self, name: &str) -> bool {
        self.main.iter().any(|main| has_name(name, main))
    }

    /// The files that cannot be a node, provided that another can.
    fn scripts(&self, names: &[&'a str]) -> Vec<&'a str> {
        if !(2..=CANDIDATES_MAX).contains(&names.len()) {
            return Vec::new();
        }
        let mut scripts =
            matching(names, |name| self.read(name).is_ok_and(|loaded| is_script(&loaded.program)));
        if scripts.len() == names.len() {
            return Vec::new();
        }
        // The student has said that this is the answer.
        scripts.retain(|name| !self.assignment.is_for_step(&stem(name)));
        scripts
    }

    /// The files that no other requires.
    fn roots(&self, names: Vec<&'a str>) -> Vec<&'a str> {
        if !(2..=CANDIDATES_MAX).contains(&names.len()) {
            return names;
        }
        let required: Vec<PathBuf> = names.iter().flat_map(|name| self.required_by(name)).collect();
        let roots = matching(&names, |name| !required.contains(&self.files[name]));
        // Files that require each other have no root.
        if roots.is_empty() { names } else { roots }
    }

    /// The other files of the program with this main file.
    fn required_by(&self, main: &str) -> Vec<PathBuf> {
        self.read(main).map_or_default(|mut loaded| loaded.paths.split_off(1))
    }

    fn choose(&self, programs: &[&'a str]) -> Result<&'a str, String> {
        let rules: [&dyn Fn(&str) -> bool; 4] =
            [&|_| true, &|name| self.assignment.is_for_step(&stem(name)), &is_main, &|name| {
                self.assignment.is_for_exercise(&stem(name))
            }];
        for rule in rules {
            if let [only] = matching(programs, rule)[..] {
                return Ok(only);
            }
        }
        Err(self.several(programs))
    }

    fn several(&self, programs: &[&str]) -> String {
        let remedy = match self.may_be_mixed {
            true => "If they are of several students, give each a folder. Otherwise choose",
            false => "Choose",
        };
        let programs = listed(programs, NAMES_MAX);
        format!("There are several programs: {programs}. {remedy} one with --main")
    }

    /// Reads a program, which can require only the files of its own submission. Its names begin at
    /// the innermost folder that has them all.
    fn read(&self, main: &str) -> Result<Loaded, String> {
        let mut root = folder_of(main);
        loop {
            match self.read_within(root, main) {
                Err(ReadError::Outside(_)) if !root.is_empty() => {
                    root = folder_of(&root[..root.len() - 1]);
                }
                result => return result.map_err(String::from),
            }
        }
    }

    fn read_within(&self, root: &str, main: &str) -> Result<Loaded, ReadError> {
        let folder = folder_of(main);
        // A student loses no points for a name that a run cannot hold.
        let file = clean_text(&main[folder.len()..].replace('\\', " "));
        let file = if file.chars().count() <= Program::NAME_MAX { &file } else { Program::MAIN };
        let name = format!("{}{file}", &folder[root.len()..]);
        let within = self
            .files
            .iter()
            .filter_map(|(name, path)| Some((name.strip_prefix(root)?.to_owned(), path.clone())));
        let listed = within.chain([(name.clone(), self.files[main].clone())]).collect();
        files::read_in(&Folder::Listed(listed), &name)
    }

    /// The code in a run that the page has shared, as a file or as a link, if there is any.
    fn shared_run(&self) -> Option<Result<Answer, String>> {
        let runs: Vec<(&str, Program)> = self
            .files
            .iter()
            .filter_map(|(name, path)| Some((name.as_str(), shared_program(path)?)))
            .collect();
        let (name, program) = runs.first()?.clone();
        if runs.iter().any(|(_, other)| other.files != program.files) {
            let names: Vec<&str> = runs.iter().map(|(name, _)| *name).collect();
            let names = listed(&names, NAMES_MAX);
            return Some(Err(format!("There are several programs: {names}. Keep one of them")));
        }
        if let [file] = &program.files[..]
            && let Some(reason) = self.assignment.why_no_answer(&file.text)
        {
            return Some(Err(format!("The code in {name} {reason}")));
        }
        Some(Ok(Answer { program, paths: vec![self.files[name].clone()], doubts: Vec::new() }))
    }

    fn why_no_code(&self, set_aside: &[(&str, NoAnswer)]) -> String {
        let names: Vec<&str> = self.files.keys().map(String::as_str).collect();
        let with = |extensions: &[&str]| {
            self.files.values().find(|path| extensions.contains(&&*extension(path)))
        };
        if let Some(archive) = with(&["zip", "7z", "rar", "tar", "gz", "tgz"]) {
            format!("{} is an archive. Unpack it into a folder of the same name", archive.display())
        } else if !set_aside.is_empty() {
            let reason = |(name, why): &(&str, NoAnswer)| format!("the file {name} {why}");
            let reasons: Vec<String> = set_aside.iter().map(reason).collect();
            format!("There is no answer: {}", listed(&reasons, NAMES_MAX))
        } else if let Some(file) = with(&["ts", "mts", "cts"]) {
            format!("{} is TypeScript. Compile it to JavaScript", file.display())
        } else if names.is_empty() {
            "The submission has no files".to_owned()
        } else {
            format!("There is no JavaScript file, only {}", listed(&names, NAMES_MAX))
        }
    }
}

fn matching<'a>(names: &[&'a str], accepts: impl Fn(&str) -> bool) -> Vec<&'a str> {
    names.iter().copied().filter(|name| accepts(name)).collect()
}

/// Whether a file has this name, which may begin with some of its folders.
fn has_name(file: &str, name: &str) -> bool {
    let name = files::fold(name.replace('\\', "/").trim_start_matches("./"));
    Path::new(&files::fold(file)).ends_with(name)
}

fn shared_program(path: &Path) -> Option<Program> {
    let is_text = matches!(extension(path).as_str(), "toml" | "txt");
    if !is_text || !path.symlink_metadata().ok()?.is_file() {
        return None;
    }
    let bytes = reading::read_bytes(path.as_os_str(), FILE_MAX as u64 + 1).ok()?;
    let link = Link::parse_file(&text::decode(bytes).ok()?);
    let LinkContent::Runs(runs) = link.content else { return None };
    runs.first.program
}

/// Notepad adds `.txt` to a name.
fn is_code(name: &str) -> bool {
    let name = name.to_lowercase();
    matches!(extension(Path::new(name.trim_end_matches(".txt"))).as_str(), "js" | "cjs" | "mjs")
}

/// Whether a file is only for reading. A text file may also hold code, or a link with code.
fn is_document(path: &Path) -> bool {
    DOCUMENTS.contains(&&*extension(path))
        && !is_code(&path.to_string_lossy())
        && shared_program(path).is_none()
}

fn is_main(name: &str) -> bool {
    MAIN_NAMES.contains(&&*stem(name))
}

/// Whether a file is a test, or the configuration of a tool.
fn is_tooling(name: &str) -> bool {
    let name = name.to_lowercase();
    name.split(['/', '.']).any(|part| matches!(part, "test" | "tests" | "spec"))
        || name.contains(".config.")
}

/// Whether a name is that of a copy of the original, as `node (1).js` and `node2.js` are of `node.js`.
fn is_version(name: &str, original: &str) -> bool {
    let stem_of_copy = stem(name);
    let suffix = stem_of_copy.strip_prefix(&stem(original));
    suffix.is_some_and(|suffix| !suffix.starts_with(char::is_alphabetic))
}

/// The name of a file in lower case, without its folders and extensions.
fn stem(name: &str) -> String {
    let file = &name[folder_of(name).len()..];
    file.split_once('.').map_or(file, |(stem, _)| stem).to_lowercase()
}

/// The part of a name up to and including its last slash.
fn folder_of(name: &str) -> &str {
    name.trim_end_matches(|c| c != '/')
}
