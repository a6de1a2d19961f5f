//! Splits a configuration file into lines of words. Of YAML it knows anchors, folded values, the
//! services of a Compose file, and the workloads and variables of a Kubernetes manifest.

use std::collections::BTreeMap;

use super::Entry;

/// The most words that aliases may add to a file, since nested ones multiply.
const MERGED_WORDS_MAX: usize = 50_000;
/// The most anchors of a file. Each may hold nearly all of it.
const ANCHORS_MAX: usize = 64;

/// A line that has words.
#[derive(Clone, Debug)]
pub(super) struct Line<'a> {
    /// Its number, counted from 1.
    number: usize,
    indent: usize,
    /// Whether it begins an item of a list.
    is_item: bool,
    pub(super) words: Vec<&'a str>,
    /// The number of the line that begins its service in a Compose file, or its `spec` in a manifest.
    pub(super) service: Option<usize>,
    /// Whether an alias has copied it here.
    pub(super) is_merged: bool,
}

impl Line<'_> {
    /// Each of its words that has a value after it.
    pub(super) fn entries(&self) -> impl Iterator<Item = Entry<'_>> {
        let is_value = |word: &str| !matches!(word, "null" | "~") && !word.starts_with("--");
        let keys = (1..self.words.len()).filter(move |index| is_value(self.words[*index]));
        keys.map(|index| Entry {
            name: self.words[index - 1],
            rest: &self.words[index..],
            line: self.number,
            is_merged: self.is_merged,
        })
    }
}

pub(super) fn read(text: &str) -> Vec<Line<'_>> {
    let mut lines = join_variables(resolve_aliases(fold(split(text))));
    // What a Compose file has under `x-name` is a template, which counts only where it is used.
    let mut section = "";
    let mut service: Option<(usize, usize)> = None;
    lines.retain_mut(|line| {
        if line.indent == 0 {
            section = line.words[0];
            service = (section == "spec").then_some((line.number, 0));
        } else if section == "services" && service.is_none_or(|(_, indent)| line.indent <= indent) {
            service = Some((line.number, line.indent));
        }
        line.service = service.map(|(number, _)| number);
        !section.starts_with("x-")
    });
    lines
}

fn split(text: &str) -> Vec<Line<'_>> {
    let texts = text.lines().flat_map(|line| line.split('\r'));
    let lines = (1..).zip(texts).map(|(number, text)| {
        let words = text.split(|it: char| it.is_whitespace() || "=,\"'[]".contains(it));
        let words = words.map(|word| without_braces(word).trim_end_matches(':'));
        let words = words.filter(|word| !matches!(*word, "" | "-" | "\\"));
        Line {
            number,
            indent: text.len() - text.trim_start().len(),
            is_item: text.trim_start().starts_with('-'),
            words: words.take_while(|word| !word.starts_with('#')).collect(),
            service: None,
            is_merged: false,
        }
    });
    lines.filter(|line| !line.words.is_empty()).collect()
}

/// Takes off the braces of `{key: value}`, but not that of `${VARIABLE}`.
fn without_braces(word: &str) -> &str {
    if word.contains('$') { word } else { word.trim_matches(['{', '}']) }
}

/// Joins a value to the line of its key: the lines after `key: >`, and the item after a lone flag.
fn fold(lines: Vec<Line<'_>>) -> Vec<Line<'_>> {
    let mut folded: Vec<Line<'_>> = Vec::new();
    let mut is_open = false;
    for mut line in lines {
        if let Some(key) = folded.last_mut().filter(|key| is_open && key.indent < line.indent) {
            key.words.append(&mut line.words);
            continue;
        }
        if let Some(flag) = folded.last_mut()
            && matches!(flag.words[..], [name] if name.starts_with("--"))
            && flag.indent == line.indent
            && !line.words[0].starts_with("--")
        {
            flag.words.append(&mut line.words);
            continue;
        }
        // The flags of a command keep their own line numbers.
        is_open = matches!(line.words[..], [key, ">" | ">-"] if !matches!(key, "command" | "entrypoint"))
            || matches!(line.words[..], ["value", "|" | "|-"]);
        if is_open {
            line.words.truncate(1);
        }
        folded.push(line);
    }
    folded
}

/// Makes `A 1` of a manifest's `name: A` and `value: 1`, on one line or two and in either order.
fn join_variables(lines: Vec<Line<'_>>) -> Vec<Line<'_>> {
    let mut joined: Vec<Line<'_>> = Vec::new();
    for mut line in lines {
        let Some(previous) = joined.last_mut().filter(|_| !line.is_item) else {
            joined.push(line);
            continue;
        };
        match (&previous.words[..], &line.words[..]) {
            (["name", _], ["value" | "valueFrom", ..]) => previous.words.append(&mut line.words),
            (["value", ..], ["name", _]) => {
                line.words.append(&mut previous.words);
                previous.words = line.words;
            }
            _ => joined.push(line),
        }
    }
    for line in &mut joined {
        let (mut words, mut rest) = (Vec::new(), &line.words[..]);
        loop {
            let (kept, after): (&[&str], _) = match *rest {
                ["name", name, "value", ref after @ ..] => (&[name], after),
                // What comes from elsewhere is as unknown as a variable of the shell.
                ["name", name, "valueFrom", ref after @ ..] => (&[name, "$"], after),
                ["value", value, "name", name, ref after @ ..] => (&[name, value], after),
                [word, ref after @ ..] => (&[word], after),
                [] => break,
            };
            words.extend_from_slice(kept);
            rest = after;
        }
        line.words = words;
    }
    joined
}

/// Replaces each `*alias` by the words after its `&anchor`, and adds the lines below that.
fn resolve_aliases(lines: Vec<Line<'_>>) -> Vec<Line<'_>> {
    let mut resolved: Vec<Line<'_>> = Vec::new();
    // The index of each anchor's line, and that of the first word of its value.
    let mut anchors: BTreeMap<&str, (usize, usize)> = BTreeMap::new();
    let mut room = MERGED_WORDS_MAX;
    for mut line in lines {
        let mut merged = Vec::new();
        for word in std::mem::take(&mut line.words) {
            let anchor =
                word.strip_prefix('&').filter(|name| name.starts_with(char::is_alphanumeric));
            if let Some(name) = anchor.filter(|_| anchors.len() < ANCHORS_MAX) {
                anchors.insert(name, (resolved.len(), line.words.len()));
                continue;
            }
            let target = word.strip_prefix('*').and_then(|name| anchors.get(name));
            let Some(&(index, start)) = target.filter(|(index, _)| *index < resolved.len()) else {
                line.words.push(word);
                continue;
            };
            let value = &resolved[index].words[start.min(resolved[index].words.len())..];
            line.words.extend(value.iter().take(room));
            room = room.saturating_sub(value.len());
            let below = resolved[index + 1..].iter();
            for copied in below.take_while(|other| resolved[index].indent < other.indent) {
                let Some(left) = room.checked_sub(copied.words.len()) else { break };
                room = left;
                merged.push(Line { indent: line.indent + 1, is_merged: true, ..copied.clone() });
            }
        }
        if line.words.is_empty() {
            // An anchor alone on its line, as in a list, still marks the lines below it.
            line.words.push("-");
        }
        resolved.push(line);
        resolved.append(&mut merged);
    }
    resolved
}
