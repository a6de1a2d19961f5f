//! A type with very many methods has more than one job.

use std::collections::BTreeMap;

use proc_macro2::TokenTree;

use super::tokens::{self, braces, is, without_tests};
use super::{File, assert_no_errors, sources};

const METHODS_MAX: usize = 50;

/// The folders to which the limit applies. Within one, types of the same name count as one.
const FOLDERS: &[&str] = &["web/src/", "crates/engine/playback/src/"];

/// Adds the functions in the inherent `impl` blocks to the count of their type.
fn count(tokens: &[TokenTree], counts: &mut BTreeMap<String, usize>) {
    for (index, token) in tokens.iter().enumerate() {
        if let TokenTree::Group(group) = token {
            count(&without_tests(group.stream()), counts);
        } else if is(token, "impl")
            && tokens[..index].last().is_none_or(ends_item)
            && let Some((name, body)) = inherent_block(&tokens[index + 1..])
        {
            // The type of a function pointer has no name after `fn`.
            let is_function =
                |pair: &&[TokenTree]| is(&pair[0], "fn") && matches!(pair[1], TokenTree::Ident(_));
            *counts.entry(name).or_default() += body.windows(2).filter(is_function).count();
        }
    }
}

/// Whether an item may follow this token. Elsewhere, `impl` begins a type.
fn ends_item(token: &TokenTree) -> bool {
    is(token, ";") || matches!(token, TokenTree::Group(_))
}

/// The type and the body of the block that follows `impl`, unless it implements a trait.
fn inherent_block(tokens: &[TokenTree]) -> Option<(String, Vec<TokenTree>)> {
    let (end, body) = tokens.iter().enumerate().find_map(|(at, it)| Some((at, braces(it)?)))?;
    let mut name = None;
    let mut depth = 0;
    for (index, token) in tokens[..end].iter().enumerate() {
        match token.to_string().as_str() {
            "<" => depth += 1,
            ">" if !is(&tokens[index - 1], "-") => depth -= 1,
            "for" if depth == 0 => return None,
            "where" => break,
            word if depth == 0 && matches!(token, TokenTree::Ident(_)) => {
                name = Some(word.to_owned());
            }
            _ => {}
        }
    }
    Some((name?, body))
}

fn errors(folder: &str, files: &[File]) -> Vec<String> {
    let mut counts = BTreeMap::new();
    for file in files.iter().filter(|it| it.path.starts_with(folder) && it.ends_with(&[".rs"])) {
        count(&tokens::of_file(file), &mut counts);
    }
    assert!(!counts.is_empty(), "{folder} has no methods");
    let error = |(name, count)| format!("{folder}: `{name}` has {count} methods; extract a type");
    counts.into_iter().filter(|(_, count)| METHODS_MAX < *count).map(error).collect()
}

#[test]
fn types_have_few_methods() {
    let files = sources();
    assert_no_errors(&FOLDERS.iter().flat_map(|it| errors(it, &files)).collect::<Vec<_>>());
}

#[test]
fn methods_are_counted_over_all_inherent_blocks() {
    let file = |path: &str, text: String| File { path: path.to_owned(), text };
    let errors_with = |more: &str| {
        let full = format!("impl<T> Big<T> {{ {} }}", "fn a() {}".repeat(METHODS_MAX));
        errors("src/", &[file("src/a.rs", full), file("src/b.rs", more.to_owned())])
    };
    for counted in [
        "impl Big<u8> { pub(crate) const fn b(&self) {} }",
        "#[inline] impl<F: Fn() -> u8> super::Big<F> where F: for<'a> Other { fn b() {} }",
        "mod inner { impl Big<u8> { fn b(_: fn()) { fn local() {} } } }",
        "#[cfg(test)] mod tests; impl Big<u8> { fn b() {} }",
    ] {
        assert_eq!(errors_with(counted), ["src/: `Big` has 51 methods; extract a type"]);
    }
    for ignored in [
        "impl Other { fn b() {} }",
        "impl<T> Default for Big<T> { fn default() {} }",
        "#[cfg(test)] mod tests { impl Big<u8> { fn b() {} } }",
        "impl Big<u8> { const B: fn() = b; /* fn b() {} */ }",
        "fn b() -> impl Big { fn local() {} }",
    ] {
        assert_no_errors(&errors_with(ignored));
    }
}
