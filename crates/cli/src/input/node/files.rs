//! Reads a program from disk: its main file, and the files that it imports or requires.
//!
//! Code cannot read files, so they are collected here before it runs. They end up in links, and a
//! submission is not trusted, so none may be outside the folder of the main file.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use icu_normalizer::ComposingNormalizerBorrowed;
use javascript_engine::Import;
use javascript_wire::Failure;
use run_format::check::RunField;
use run_format::{Program, SourceFile, ValidationError, text};

use crate::input::reading;
use crate::output;

/// A program, and how it was read.
pub(crate) struct Loaded {
    pub(crate) program: Program,
    /// Where each of its files is.
    pub(crate) paths: Vec<PathBuf>,
    /// What was not taken as it is written, in sentences.
    pub(crate) repairs: Vec<String>,
    /// The required files that do not exist, in sentences. The engine reports such a call only if
    /// it is reached.
    pub(crate) missing: Vec<String>,
}

/// Why a program cannot be read, with a message for the user.
pub(crate) enum ReadError {
    /// It requires a file above its folder.
    Outside(String),
    Other(String),
}

impl From<String> for ReadError {
    fn from(message: String) -> Self {
        Self::Other(message)
    }
}

impl From<ReadError> for String {
    fn from((ReadError::Outside(message) | ReadError::Other(message)): ReadError) -> Self {
        message
    }
}

/// Reads the program with this main file, and warns of its repairs. The error is a message for the
/// user.
pub(super) fn read(main: &Path) -> Result<Program, String> {
    let Loaded { program, repairs, .. } = load(main)?;
    for repair in repairs {
        output::print_warning("", &repair);
    }
    Ok(program)
}

/// Like [`read`], but refuses an empty file, whose checks would blame anything but that.
pub(crate) fn read_to_check(main: &Path) -> Result<Program, String> {
    let program = read(main)?;
    if program.is_empty() {
        return Err(format!("The file {} is empty, so there is nothing to check", main.display()));
    }
    Ok(program)
}

/// Like [`read`], without the warnings.
pub(crate) fn load(main: &Path) -> Result<Loaded, String> {
    Ok(read_in(&Folder::of(main)?, &main.file_name().unwrap_or_default().to_string_lossy())?)
}

/// Reads one file of code, without those that it names.
pub(super) fn read_one(path: &Path) -> Result<String, String> {
    Ok(Folder::of(path)?.read(&path.file_name().unwrap_or_default().to_string_lossy())?.text)
}

/// Like [`load`], for the main file with this name.
pub(crate) fn read_in(folder: &Folder, main: &str) -> Result<Loaded, ReadError> {
    let program = Program { files: Vec::new(), step: String::new(), problem: None };
    let mut loaded =
        Loaded { program, paths: Vec::new(), repairs: Vec::new(), missing: Vec::new() };
    loaded.add(folder, main)?;
    validate(&loaded.program, &loaded.paths[0])?;
    let mut scanned = 0;
    while scanned < loaded.program.files.len() {
        loaded.straighten_paths(scanned)?;
        loaded.add_required(folder, scanned)?;
        scanned += 1;
    }
    Ok(loaded)
}

impl Loaded {
    fn add(&mut self, folder: &Folder, name: &str) -> Result<(), String> {
        self.program.files.push(folder.read(name)?);
        self.paths.push(folder.path(name));
        Ok(())
    }

    /// Rewrites a path such as `.\\log`, which Node.js takes on Windows, and the engine nowhere.
    fn straighten_paths(&mut self, index: usize) -> Result<(), String> {
        let file = &mut self.program.files[index];
        for Import { specifier, line, .. } in imports(file)? {
            let straight = specifier.replace('\\', "/");
            let literal = specifier.replace('\\', "\\\\");
            if straight != specifier && is_local(&straight) && file.text.contains(&literal) {
                file.text = file.text.replace(&literal, &straight);
                let name = &file.name;
                self.repairs.push(format!("{name}:{line}: “{specifier}” was read as “{straight}”"));
            }
        }
        Ok(())
    }

    /// Adds the files that the file with this index requires.
    fn add_required(&mut self, folder: &Folder, index: usize) -> Result<(), ReadError> {
        let file = self.program.files[index].clone();
        for Import { specifier, line, .. } in imports(&file)? {
            if !is_local(&specifier) {
                continue;
            }
            let at_call =
                |error: &str| format!("{}:{line}: {error}", folder.path(&file.name).display());
            if specifier.starts_with('/') {
                let error =
                    format!("“{specifier}” is an absolute path. Enter one that starts with ./");
                return Err(at_call(&error).into());
            }
            let Some(names) = names_for(&file.name, &specifier) else {
                let error = format!(
                    "“{specifier}” is outside the folder of the main file. Move it into that folder"
                );
                return Err(ReadError::Outside(at_call(&error)));
            };
            let Some(name) = names.iter().find(|name| folder.path(name).is_file()) else {
                self.missing.push(format!("{}:{line} requires “{specifier}”", file.name));
                continue;
            };
            if self.program.files.iter().any(|known| known.name == *name) {
                continue;
            }
            if let Some(actual) = folder.other_spelling(name) {
                self.repairs
                    .push(format!("{}:{line}: “{specifier}” was read as {actual}", file.name));
            }
            self.add(folder, name).map_err(|error| at_call(&error))?;
            validate(&self.program, &self.paths[0])?;
        }
        Ok(())
    }
}

fn imports(file: &SourceFile) -> Result<Vec<Import>, String> {
    let refusal = |Failure { message, location, .. }| {
        format!("{}:{}: {message}", file.name, location.map_or(1, |it| it.line))
    };
    javascript_engine::imports(&file.name, &file.text).map_err(refusal)
}

/// Whether a specifier starts with `./`, `../` or `/`. Any other names a module of Node.js.
fn is_local(specifier: &str) -> bool {
    matches!(specifier.split('/').next(), Some("." | ".." | ""))
}

/// The names that Node.js tries for a `require` in the file `from`. `None` if they are outside the
/// folder.
fn names_for(from: &str, specifier: &str) -> Option<[String; 4]> {
    let mut parts: Vec<&str> = from.split('/').collect();
    parts.pop();
    for part in specifier.split('/') {
        match part {
            "" | "." => {}
            ".." => drop(parts.pop()?),
            name => parts.push(name),
        }
    }
    let name = parts.join("/");
    parts.push("index.js");
    Some([name.clone(), format!("{name}.js"), format!("{name}.json"), parts.join("/")])
}

/// A name as Windows and macOS compare it: in any letter case, and however its accents are encoded.
pub(crate) fn fold(name: &str) -> String {
    ComposingNormalizerBorrowed::new_nfc().normalize(name).to_lowercase()
}

fn validate(program: &Program, main: &Path) -> Result<(), String> {
    let main = main.display();
    if Program::FILES_MAX < program.files.len() {
        return Err(format!(
            "{main} has more than {} files, which is the maximum",
            Program::FILES_MAX
        ));
    }
    let last = program.files.last().map_or("", |file| &file.name);
    program.validate().map_err(|ValidationError { field, problem }| {
        if matches!(field, RunField::FileName(_)) {
            format!("The name “{last}” {problem}")
        } else {
            format!("{main} {problem}")
        }
    })
}

/// The files that may be read.
pub(crate) enum Folder {
    /// Those in and below this folder, as the user has named it.
    Whole(PathBuf),
    /// Only these, by the names that the code knows. Other files may lie beside them. They come from
    /// another computer, so a name may be spelt as that one allows.
    Listed(BTreeMap<String, PathBuf>),
}

impl Folder {
    /// The folder of a file.
    pub(crate) fn of(file: &Path) -> Result<Self, String> {
        let folder = file.parent().filter(|_| !file.is_dir());
        let error = || format!("{} is a folder. Enter the main file in it", file.display());
        folder.map(|folder| Self::Whole(folder.to_owned())).ok_or_else(error)
    }

    /// Where the file with this name is. The path of a name that is not listed is empty.
    fn path(&self, name: &str) -> PathBuf {
        match self {
            Self::Whole(folder) => folder.join(name),
            Self::Listed(files) => {
                files.get(self.other_spelling(name).unwrap_or(name)).cloned().unwrap_or_default()
            }
        }
    }

    /// The only listed file that a name means, if that is not its exact name.
    fn other_spelling(&self, name: &str) -> Option<&str> {
        let Self::Listed(files) = self else { return None };
        if files.contains_key(name) {
            return None;
        }
        let folded = fold(name);
        let mut matches = files.keys().filter(|listed| fold(listed) == folded);
        let first = matches.next()?;
        matches.next().is_none().then_some(first)
    }

    /// Reads a file of code, however an editor has saved it as Unicode.
    pub(crate) fn read(&self, name: &str) -> Result<SourceFile, String> {
        let text = text::decode(self.read_bytes(name)?)
            .map_err(|error| format!("{}: {error}", self.path(name).display()))?;
        Ok(SourceFile { name: name.to_owned(), text: text::normalize_newlines(&text).into_owned() })
    }

    fn read_bytes(&self, name: &str) -> Result<Vec<u8>, String> {
        let path = self.path(name);
        let shown = path.display();
        let unreadable = |error| format!("Cannot read {shown}: {error}");
        let real = path.canonicalize().map_err(unreadable)?;
        let root = match self {
            Self::Whole(folder) => folder.join("."),
            Self::Listed(_) => path.with_file_name("."),
        };
        if !real.starts_with(root.canonicalize().map_err(unreadable)?) {
            return Err(format!("{shown} is a link to a file outside its folder. Use a copy"));
        }
        if !real.is_file() {
            return Err(format!("{shown} is not a regular file"));
        }
        // UTF-16 takes twice the space.
        let bytes_max = 2 * Program::BYTES_MAX + 2;
        let bytes =
            reading::read_bytes(real.as_os_str(), bytes_max as u64 + 1).map_err(unreadable)?;
        if bytes_max < bytes.len() {
            let max = Program::BYTES_MAX >> 10;
            return Err(format!("{shown} has more than {max} KiB of code, which is the maximum"));
        }
        Ok(bytes)
    }
}
