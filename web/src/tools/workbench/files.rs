//! The files of a program: as one text for the storage, and as the user opens them.

use std::fmt::Write;

use run_format::SourceFile;

/// Writes each file as its name, its length in bytes, and its text.
pub(super) fn encode(files: &[SourceFile]) -> String {
    files.iter().fold(String::new(), |mut stored, SourceFile { name, text }| {
        write!(stored, "{name}\n{}\n{text}", text.len()).expect("a string can grow");
        stored
    })
}

/// The reverse of [`encode`]. `None` if the text has no files, or is damaged.
pub(super) fn decode(mut stored: &str) -> Option<Vec<SourceFile>> {
    let mut files = Vec::new();
    while files.is_empty() || !stored.is_empty() {
        let (name, rest) = stored.split_once('\n')?;
        let (length, rest) = rest.split_once('\n')?;
        let (text, rest) = rest.split_at_checked(length.parse().ok()?)?;
        files.push(SourceFile { name: name.to_owned(), text: text.to_owned() });
        stored = rest;
    }
    Some(files)
}

/// The program after the user has opened files. Files that the current program requires join it,
/// and any others replace it. A browser tells no folders, so the `require` decides the path.
pub(super) fn merge(current: &[SourceFile], mut opened: Vec<SourceFile>) -> Vec<SourceFile> {
    if opened.iter().all(|file| required_path(file, current).is_some()) {
        let mut files = current.to_vec();
        for mut file in opened {
            file.name = required_path(&file, current).unwrap_or(file.name);
            match files.iter_mut().find(|it| it.name == file.name) {
                Some(existing) => *existing = file,
                None => files.push(file),
            }
        }
        return files;
    }
    let paths: Vec<_> = opened.iter().map(|file| required_path(file, &opened)).collect();
    let main = paths.iter().position(Option::is_none).unwrap_or(0);
    for (file, path) in opened.iter_mut().zip(paths) {
        path.into_iter().for_each(|path| file.name = path);
    }
    opened[..=main].rotate_right(1);
    opened
}

/// The path by which one of these files requires a file, if any does.
fn required_path(file: &SourceFile, files: &[SourceFile]) -> Option<String> {
    let calls = files.iter().flat_map(|it| it.text.split("require(").skip(1));
    let mut paths = calls.filter_map(|call| call.split(['"', '\'']).nth(1)?.strip_prefix("./"));
    paths.find_map(|path| {
        let names = [path.to_owned(), format!("{path}.js"), format!("{path}.json")];
        names.into_iter().find(|it| it.rsplit('/').next() == Some(&file.name))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(name: &str, text: &str) -> SourceFile {
        SourceFile { name: name.to_owned(), text: text.to_owned() }
    }

    fn names(files: &[SourceFile]) -> Vec<&str> {
        files.iter().map(|it| it.name.as_str()).collect()
    }

    #[test]
    fn encoding_round_trips() {
        let files = vec![file("a.js", "é\n3\n\0"), file("b.js", ""), file("c.js", "\n")];
        assert_eq!(decode(&encode(&files)), Some(files));
    }

    #[test]
    fn damaged_text_has_no_files() {
        for text in ["", "a.js", "a.js\nx\n", "a.js\n9\nshort", "a.js\n1\né"] {
            assert_eq!(decode(text), None, "{text}");
        }
    }

    #[test]
    fn unrequired_file_is_main() {
        let opened = vec![file("node.js", ""), file("echo.js", "require('./lib/node')")];
        assert_eq!(names(&merge(&[file("old.js", "")], opened)), ["echo.js", "lib/node.js"]);
    }

    #[test]
    fn required_file_joins_program() {
        let current = [file("echo.js", "const node = require(\"./node.js\");")];
        let merged = merge(&current, vec![file("node.js", "1")]);
        let replaced = merge(&merged, vec![file("node.js", "2")]);
        assert_eq!(replaced, [current[0].clone(), file("node.js", "2")]);
    }
}
