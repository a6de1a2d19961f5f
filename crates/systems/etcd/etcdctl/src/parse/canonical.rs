//! The canonical single-line form of a command, used in transcripts, links and digests.

use super::flags::Kind;
use super::quote;
use super::table::{Found, GLOBAL, TLS};

/// Normalises the arguments: expands the command name, lower-cases endpoints and drops TLS flags.
pub(super) fn line(words: &[String], found: &Found) -> String {
    let mut words = words.to_vec();
    for (at, name) in found.positions.iter().zip(found.spec.path.split(' ')) {
        name.clone_into(&mut words[*at]);
    }
    let (mut kept, mut words) = (Vec::new(), words.into_iter());
    while let Some(word) = words.next() {
        let (name, value) = word.split_once('=').map_or((&*word, None), |(n, v)| (n, Some(v)));
        let flag = GLOBAL.iter().find(|flag| flag.is_spelled(name));
        let takes_next = value.is_none() && flag.is_some_and(|flag| flag.kind == Kind::Text);
        let next = takes_next.then(|| words.next()).flatten();
        match flag.map(|flag| flag.name) {
            Some("endpoints") => {
                kept.extend([word].into_iter().chain(next).map(|it| it.to_lowercase()));
            }
            Some(name) if TLS.contains(&name) => {}
            _ if word == "--" => kept.extend([word].into_iter().chain(&mut words)),
            _ => kept.extend([word].into_iter().chain(next)),
        }
    }
    kept.iter().map(|word| quote(word)).collect::<Vec<_>>().join(" ")
}
