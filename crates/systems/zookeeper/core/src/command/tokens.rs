//! Splits a command line into options, paths, numbers and data.

use std::rc::Rc;

use super::ParseError;
use crate::path::Path;

/// The unparsed rest of a line.
pub(super) struct Tokens<'a> {
    pub(super) rest: &'a str,
}

impl<'a> Tokens<'a> {
    pub(super) fn next(&mut self) -> Option<&'a str> {
        let (token, rest) = self.peek()?;
        self.rest = rest;
        Some(token)
    }

    pub(super) fn option(&mut self) -> Option<&'a str> {
        let (token, rest) = self.peek().filter(|(token, _)| is_option(token))?;
        self.rest = rest;
        Some(token)
    }

    /// The next token, and the text after it.
    pub(super) fn peek(&self) -> Option<(&'a str, &'a str)> {
        let text = self.rest.trim_start();
        let end = text.find(char::is_whitespace).unwrap_or(text.len());
        Some(text.split_at(end)).filter(|(token, _)| !token.is_empty())
    }

    /// Splits off the options that follow the data. Quoted text contains no options.
    pub(super) fn split_off_options(&mut self, allowed: &[&str]) -> Self {
        let text = self.rest.trim_start();
        let quote = text.chars().next().filter(|first| matches!(first, '"' | '\''));
        let data = quote.and_then(|quote| text.rfind(quote)).unwrap_or(0);
        let from = self.rest.len() - text.len() + data;
        let starts_option = |offset: &usize| {
            let token = self.rest[*offset..].split_whitespace().next();
            self.rest[..*offset].ends_with(char::is_whitespace)
                && self.rest[*offset..].starts_with('-')
                && token.is_some_and(|token| allowed.contains(&token))
        };
        let mut hyphens = self.rest[from..].match_indices('-').map(|(offset, _)| from + offset);
        let offset = hyphens.find(starts_option).unwrap_or(self.rest.len());
        let (data, options) = self.rest.split_at(offset);
        self.rest = data;
        Self { rest: options }
    }

    pub(super) fn end(&mut self) -> Result<(), ParseError> {
        self.next().map_or(Ok(()), |extra| Err(ParseError::Unexpected(extra.to_owned())))
    }

    /// Reads a path. No path begins with `-`: that is an unknown option, or several in one token.
    pub(super) fn path(&mut self) -> Result<Path, ParseError> {
        let token = self.next().ok_or(ParseError::Missing("path"))?;
        if token.starts_with('-') {
            return Err(ParseError::Option(token.to_owned()));
        }
        Ok(Path::new(token))
    }

    pub(super) fn number<N: std::str::FromStr>(
        &mut self,
        argument: &'static str,
    ) -> Result<N, ParseError> {
        let token = self.next().ok_or(ParseError::Missing(argument))?;
        token.parse().map_err(|_| ParseError::Number(token.to_owned()))
    }

    /// The rest of the line. Repeated spaces count only within quotes around all of it.
    pub(super) fn data(&mut self) -> Rc<str> {
        let text = std::mem::take(&mut self.rest).trim();
        if unquoted(text) != text {
            return Rc::from(unquoted(text));
        }
        Rc::from(text.split_whitespace().collect::<Vec<_>>().join(" "))
    }
}

/// Removes the quotes around a text, if there are any (`ZooKeeperMain.parseCommand`).
pub(super) fn unquoted(text: &str) -> &str {
    let strip = |quote| text.strip_prefix(quote)?.strip_suffix(quote);
    strip('"').or_else(|| strip('\'')).unwrap_or(text)
}

/// Whether a token is a single-letter option.
pub(super) fn is_option(token: &str) -> bool {
    token.starts_with('-') && token.len() == 2
}
