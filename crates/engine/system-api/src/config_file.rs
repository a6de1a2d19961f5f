//! Configuration files of real servers, which people open in place of a scenario.
//!
//! Nothing here parses YAML or properties in full. A file is lines of words, and a value is the word
//! after its name, so `tickTime=2000`, `tick-time: 2000` and `--tick-time 2000` are the same.
//!
//! Invariant: every setting that is read knows the keys that gave it.

mod lines;

use self::lines::Line;

/// Recognises a configuration file of a system, or a Compose file that runs it.
pub type RecogniseFn = fn(&ConfigFile<'_>) -> Option<Recognised>;

/// A key with one of these in its name and a number as its value is a timeout or a size.
const NUMBER_WORDS: &[&str] = &[
    "timeout",
    "interval",
    "ttl",
    "tick",
    "limit",
    "duration",
    "lease",
    "heartbeat",
    "period",
    "delay",
    "retention",
    "millis",
    "size",
    "count",
    "replicas",
    "quorum",
    "scale",
];
/// A key that ends in one of these lists the members of a cluster.
const LIST_WORDS: &[&str] =
    &["servers", "members", "peers", "initialcluster", "defaultzone", "dynamicconfigfile"];

/// The most words of such a list that are read.
const LIST_WORDS_MAX: usize = 256;

/// A configuration file that a system has recognised.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recognised {
    /// Its description, unless it is a Compose file: `a configuration file of etcd`.
    pub description: &'static str,
    /// The images that run the system.
    pub images: &'static [&'static str],
    /// The prefix of the keys that count in any service of a Compose file, because clients have them.
    pub client_prefix: Option<&'static str>,
    /// The matching settings, by key. A value is `None` if the file has none.
    pub settings: Vec<(&'static str, Option<Found>)>,
    /// The real server's default for each of those settings whose default in the model differs.
    pub defaults: Vec<(&'static str, &'static str)>,
}

/// The value of a setting, and where it comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    /// The value, as a scenario has it.
    pub value: String,
    /// The keys that gave it.
    pub keys: Vec<Key>,
    /// Why it has that value, if no key gave it.
    pub reason: &'static str,
}

/// One occurrence of a key.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Key {
    /// The number of its line, counted from 1.
    pub line: usize,
    /// The key, as the file spells it.
    pub name: String,
}

/// A word of a file as a key, with the rest of its line.
#[derive(Clone, Copy, Debug)]
pub struct Entry<'a> {
    /// The key.
    pub name: &'a str,
    /// The words after it. There is at least one.
    pub rest: &'a [&'a str],
    line: usize,
    is_merged: bool,
}

/// The words of each line, without comments.
#[derive(Clone, Debug)]
pub struct ConfigFile<'a> {
    lines: Vec<Line<'a>>,
}

impl Found {
    /// A value that these entries give.
    pub fn new<'a>(value: impl Into<String>, entries: impl IntoIterator<Item = Entry<'a>>) -> Self {
        Self {
            value: value.into(),
            keys: entries.into_iter().map(Entry::key).collect(),
            reason: "",
        }
    }

    /// A size that these entries give. None for 0, which means that nothing was found.
    pub fn count<'a>(count: usize, entries: impl IntoIterator<Item = Entry<'a>>) -> Option<Self> {
        (0 < count).then(|| Self::new(count.to_string(), entries))
    }

    /// A value that follows from the rest of the file, for this reason.
    pub fn implied(value: impl Into<String>, reason: &'static str) -> Self {
        Self { value: value.into(), keys: Vec::new(), reason }
    }

    /// The same with its value converted. None if that fails.
    pub fn convert(self, convert: impl FnOnce(&str) -> Option<String>) -> Option<Self> {
        Some(Self { value: convert(&self.value)?, ..self })
    }
}

impl<'a> Entry<'a> {
    /// The words after it as a list of members. A limit keeps the work linear in a line of many lists.
    pub fn list(self) -> &'a [&'a str] {
        &self.rest[..self.rest.len().min(LIST_WORDS_MAX)]
    }

    fn key(self) -> Key {
        Key { line: self.line, name: self.name.to_owned() }
    }

    fn is_timeout_or_size(&self) -> bool {
        let name = letters(self.name);
        // A variable may hold a number too.
        let is_number =
            |word: &&str| word.starts_with(|first: char| first.is_ascii_digit() || first == '$');
        // In `sentinel.conf` the master's name precedes the value.
        let has_number =
            is_number(&self.rest[0]) || self.rest.len() == 2 && is_number(&self.rest[1]);
        has_number && NUMBER_WORDS.iter().any(|word| name.contains(word))
            || LIST_WORDS.iter().any(|word| name.ends_with(word)) && !name.contains("bootstrap")
    }
}

impl<'a> ConfigFile<'a> {
    /// Splits a text into words.
    pub fn new(text: &'a str) -> Self {
        Self { lines: lines::read(text) }
    }

    /// The first word of each line.
    pub fn first_words(&self) -> impl Iterator<Item = &'a str> {
        self.lines.iter().map(|line| line.words[0])
    }

    /// Each word that has a value after it. A key with an empty value counts as absent.
    pub fn entries(&self) -> impl Iterator<Item = Entry<'_>> {
        self.lines.iter().flat_map(Line::entries)
    }

    /// The entries with a name. Letter case, punctuation and a prefix such as `ETCD_` do not matter.
    pub fn named(&self, name: &str) -> impl Iterator<Item = Entry<'_>> {
        let name = letters(name);
        self.entries().filter(move |entry| is_named(entry.name, &name))
    }

    /// Whether one of these names has a value.
    pub fn has_any(&self, names: &[&str]) -> bool {
        names.iter().any(|name| self.named(name).next().is_some())
    }

    /// The last value of a name, as in a server that reads the file from top to bottom.
    pub fn value(&self, name: &str) -> Option<Found> {
        // In YAML, a key overrides one that an alias merges in, wherever it stands.
        let value = self.named(name).max_by_key(|entry| !entry.is_merged)?.rest[0];
        Some(Found::new(value, self.named(name).filter(|entry| entry.rest[0] == value)))
    }

    /// The value of a name if it is a whole number, followed by this unit.
    pub fn number(&self, name: &str, unit: &str) -> Option<Found> {
        self.value(name)?.convert(|value| Some(format!("{}{unit}", value.parse::<u64>().ok()?)))
    }

    /// The value of a name as `on` or `off`.
    pub fn switch(&self, name: &str) -> Option<Found> {
        self.value(name)?.convert(|value| match &*value.to_lowercase() {
            "true" | "yes" => Some("on".to_owned()),
            "false" | "no" => Some("off".to_owned()),
            _ => None,
        })
    }

    /// Whether it is a Compose file.
    pub fn is_compose(&self) -> bool {
        let has_key = |key| self.first_words().any(|word| word == key);
        has_key("services") && (self.has_any(&["image"]) || has_key("build"))
    }

    /// The lines of a Compose file that configure a system. None if it cannot tell which do.
    pub fn services_of(&self, system: &Recognised) -> Option<Self> {
        let in_services = self.lines.chunk_by(|one, next| one.service == next.service);
        let services: Vec<_> = in_services.filter(|lines| lines[0].service.is_some()).collect();
        let is_of_client = |line: &Line<'_>| {
            system.client_prefix.is_some_and(|prefix| letters(line.words[0]).starts_with(prefix))
        };
        let mut lines = Vec::new();
        for service in &services {
            let mut own = Self { lines: service.to_vec() };
            if services.len() > 1 && !own.has_image(system.images) {
                own.lines.retain(is_of_client);
            }
            lines.append(&mut own.lines);
        }
        (!lines.is_empty()).then_some(Self { lines })
    }

    /// Whether it names one of these images, from any registry and with any tag.
    pub fn has_image(&self, images: &[&str]) -> bool {
        self.named("image").any(|entry| is_image(entry, images))
    }

    /// The containers of a Compose file or a manifest that have one of these images, and that
    /// `select` accepts. It gets the words of each line of their service.
    pub fn containers(&self, images: &[&str], select: fn(&[&[&str]]) -> bool) -> Option<Found> {
        let mut count = 0_usize;
        let mut sources = Vec::new();
        for lines in self.lines.chunk_by(|one, next| one.service == next.service) {
            // A service's own key overrides the one that it merges in.
            let entry = |names: &[&str]| {
                let with_name = lines.iter().filter(|line| names.contains(&line.words[0]));
                with_name.min_by_key(|line| line.is_merged)?.entries().next()
            };
            let Some(image) = entry(&["image"]).filter(|entry| is_image(*entry, images)) else {
                continue;
            };
            let words: Vec<&[&str]> = lines.iter().map(|line| &line.words[..]).collect();
            if lines[0].service.is_none() || !select(&words) {
                continue;
            }
            let scale = entry(&["replicas", "scale"]);
            // A manifest without a number may be that of one pod among several.
            if scale.is_none() && lines[0].words[0] == "spec" {
                return None;
            }
            let copies = scale.map_or(Some(1), |scale| scale.rest[0].parse().ok())?;
            count = count.saturating_add(copies);
            sources.extend([image].into_iter().chain(scale));
        }
        Found::count(count, sources)
    }

    /// The keys that look like a timeout or a size, in the order of the file.
    pub fn timeouts_and_sizes(&self) -> Vec<Key> {
        let entries = self.entries().filter(Entry::is_timeout_or_size);
        let keys: std::collections::BTreeSet<Key> = entries.map(Entry::key).collect();
        keys.into_iter().collect()
    }
}

fn is_image(entry: Entry<'_>, images: &[&str]) -> bool {
    let name = entry.rest[0].rsplit('/').next().and_then(|name| name.split([':', '@']).next());
    name.is_some_and(|name| images.contains(&name))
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
