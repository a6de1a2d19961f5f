//! Reads Rust sources as tokens, so that comments, strings and tests cannot mislead a rule.

use proc_macro2::{Delimiter, TokenStream, TokenTree};

use super::File;

/// The tokens of a file. A file of tests has none.
pub(crate) fn of_file(file: &File) -> Vec<TokenTree> {
    if file.ends_with(&["/tests.rs", "/test_support.rs"]) || file.path.contains("/tests/") {
        return Vec::new();
    }
    without_tests(file.text.parse().unwrap_or_else(|error| panic!("{}: {error}", file.path)))
}

/// The tokens, except those of the items with `#[cfg(test)]`.
pub(crate) fn without_tests(stream: TokenStream) -> Vec<TokenTree> {
    let mut tokens = Vec::new();
    let mut is_in_test = false;
    for token in stream {
        if is_in_test {
            is_in_test = !is(&token, ";") && braces(&token).is_none();
        } else if matches!(&token, TokenTree::Group(it) if it.to_string().replace(' ', "") == "[cfg(test)]")
        {
            // The `#` of the attribute.
            tokens.pop();
            is_in_test = true;
        } else {
            tokens.push(token);
        }
    }
    tokens
}

/// Whether a token is this word or punctuation mark.
pub(crate) fn is(token: &TokenTree, text: &str) -> bool {
    !matches!(token, TokenTree::Group(_)) && token.to_string() == text
}

/// The tokens inside, if this is a group in braces.
pub(crate) fn braces(token: &TokenTree) -> Option<Vec<TokenTree>> {
    let TokenTree::Group(group) = token else { return None };
    (group.delimiter() == Delimiter::Brace).then(|| without_tests(group.stream()))
}
