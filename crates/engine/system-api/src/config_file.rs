//! Configuration files of real servers, which people open in place of a scenario.
//!
//! Nothing here parses YAML or properties. A file is lines of words, and a value is the word after
//! its name, so `tickTime=2000`, `tick-time: 2000` and `--tick-time 2000` are the same.

/// Recognises a configuration file of a system, or a Compose file that runs it.
pub type RecogniseFn = fn(&ConfigFile<'_>) -> Option<Recognised>;

/// A configuration file that a system has recognised.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recognised {
    /// Its description, unless it is a Compose file: `a configuration file of etcd`.
    pub description: &'static str,
    /// The matching settings, by key. A value is `None` if the file has none.
    pub settings: Vec<(&'static str, Option<String>)>,
    /// The real server's default for each of those settings whose default in the model differs.
    pub defaults: Vec<(&'static str, &'static str)>,
}

/// The words of each line, without comments.
#[derive(Clone, Debug)]
pub struct ConfigFile<'a> {
    lines: Vec<Vec<&'a str>>,
}

impl<'a> ConfigFile<'a> {
    /// Splits a text into words.
    pub fn new(text: &'a str) -> Self {
        let words = |line: &'a str| {
            let words = line.split(|it: char| it.is_whitespace() || "=,\"'[]".contains(it));
            let words = words.map(|word| word.trim_end_matches(':'));
            let words = words.filter(|word| !matches!(*word, "" | "-" | "\\"));
            words.take_while(|word| !word.starts_with('#')).collect()
        };
        Self { lines: text.split(['\n', '\r']).map(words).collect() }
    }

    /// The words of each line.
    pub fn lines(&self) -> impl Iterator<Item = &[&'a str]> {
        self.lines.iter().map(Vec::as_slice)
    }

    /// The rest of the line after each occurrence of a name. Letter case, punctuation and a prefix
    /// such as `ETCD_` do not matter.
    pub fn after(&self, name: &str) -> impl Iterator<Item = &[&'a str]> {
        let name = letters(name);
        let suffixes = self.lines().flat_map(|line| (0..line.len()).map(move |at| &line[at..]));
        suffixes.filter(move |rest| is_named(rest[0], &name)).map(|rest| &rest[1..])
    }

    /// Whether one of these names occurs.
    pub fn has_any(&self, names: &[&str]) -> bool {
        names.iter().any(|name| self.after(name).next().is_some())
    }

    /// The last value of a name, as in a server that reads the file from top to bottom.
    pub fn value(&self, name: &str) -> Option<&'a str> {
        self.after(name).filter_map(|rest| rest.first().copied()).last()
    }

    /// The value of a name if it is a whole number, followed by this unit.
    pub fn number(&self, name: &str, unit: &str) -> Option<String> {
        let number: u64 = self.value(name)?.parse().ok()?;
        Some(format!("{number}{unit}"))
    }

    /// The value of a name as `on` or `off`.
    pub fn switch(&self, name: &str) -> Option<String> {
        match &*self.value(name)?.to_lowercase() {
            "true" | "yes" => Some("on".to_owned()),
            "false" | "no" => Some("off".to_owned()),
            _ => None,
        }
    }

    /// Whether it is a Compose file.
    pub fn is_compose(&self) -> bool {
        let has_key = |key| self.lines().any(|line| line.first() == Some(&key));
        has_key("services") && (has_key("image") || has_key("build"))
    }

    /// How many containers have one of these images, from any registry and with any tag.
    pub fn containers(&self, images: &[&str]) -> usize {
        let runs_one = |line: &&[&str]| {
            let ["image", image, ..] = line else { return false };
            let name = image.rsplit('/').next().and_then(|it| it.split([':', '@']).next());
            name.is_some_and(|name| images.contains(&name))
        };
        self.lines().filter(runs_one).count()
    }
}

/// A count as the value of a setting. None for 0, which means that nothing was found.
pub fn count(number: usize) -> Option<String> {
    (0 < number).then(|| number.to_string())
}

/// Whether a word is this name, alone or after a prefix that ends in punctuation.
fn is_named(word: &str, name: &str) -> bool {
    let mut starts = word.rmatch_indices(['.', '_', '-']).map(|(at, _)| at + 1).chain([0]);
    // Names are short, and the search must stay linear in a file that is one long word.
    starts.any(|start| word.len() - start <= 2 * name.len() && letters(&word[start..]) == name)
}

fn letters(word: &str) -> String {
    word.chars().filter(char::is_ascii_alphanumeric).map(|it| it.to_ascii_lowercase()).collect()
}
