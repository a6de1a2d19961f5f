//! Finds the calls of `require` in JavaScript, without running it.
//!
//! The scanner knows just enough of the syntax to skip comments, strings, templates and regular
//! expressions. It accepts any text: syntax errors are for the engine to report.

/// A call of `require` with a literal path.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Require<'a> {
    pub(super) path: &'a str,
    /// The line, from 1.
    pub(super) line: usize,
}

/// The calls whose path starts with `./`, `../` or `/`. Any other names a module of Node.js.
pub(super) fn local_requires(text: &str) -> Vec<Require<'_>> {
    let tokens: Vec<(usize, Token<'_>)> = Scanner::new(text).collect();
    let mut found = Vec::new();
    for (index, call) in tokens.windows(4).enumerate() {
        let is_symbol = |back: usize, symbol| {
            index.checked_sub(back).is_some_and(|before| tokens[before].1 == Token::Symbol(symbol))
        };
        let is_method = is_symbol(1, '.') && !is_symbol(2, '.');
        if let [
            (line, Token::Word("require")),
            (_, Token::Symbol('(')),
            (_, Token::Text(path)),
            (_, Token::Symbol(')' | ',')),
        ] = *call
            && !is_method
            && matches!(path.split_once('/').map_or(path, |(first, _)| first), "." | ".." | "")
        {
            found.push(Require { path, line });
        }
    }
    found
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Token<'a> {
    /// A name, a keyword or a number.
    Word(&'a str),
    /// The content of a string, or of a template without placeholders.
    Text(&'a str),
    /// A regular expression, or the end of a template with placeholders.
    Value,
    Symbol(char),
}

/// Yields each token with its line.
struct Scanner<'a> {
    rest: &'a str,
    line: usize,
    previous: Token<'a>,
    /// The braces that are open, innermost last.
    braces: Vec<Brace>,
}

#[derive(PartialEq, Eq)]
enum Brace {
    Block,
    /// The `${` of a template.
    Placeholder,
}

impl<'a> Iterator for Scanner<'a> {
    type Item = (usize, Token<'a>);

    fn next(&mut self) -> Option<Self::Item> {
        self.skip_blanks();
        let (line, first) = (self.line, self.rest.chars().next()?);
        let is_word = |c: char| c.is_alphanumeric() || matches!(c, '_' | '$');
        self.previous = if is_word(first) {
            Token::Word(self.take(self.rest.find(|c| !is_word(c)).unwrap_or(self.rest.len())))
        } else {
            self.take(first.len_utf8());
            self.after_symbol(first)
        };
        Some((line, self.previous))
    }
}

impl<'a> Scanner<'a> {
    fn new(text: &'a str) -> Self {
        Self { rest: text, line: 1, previous: Token::Symbol(';'), braces: Vec::new() }
    }

    fn take(&mut self, bytes: usize) -> &'a str {
        let (taken, rest) = self.rest.split_at(bytes);
        self.rest = rest;
        self.line += taken.matches('\n').count();
        taken
    }

    /// Skips white space and comments.
    fn skip_blanks(&mut self) {
        loop {
            self.take(self.rest.len() - self.rest.trim_start().len());
            let end = match self.rest.get(..2) {
                Some("//" | "#!") => "\n",
                Some("/*") => "*/",
                Some(_) | None => return,
            };
            self.take(self.rest[2..].find(end).map_or(self.rest.len(), |at| 2 + at + end.len()));
        }
    }

    /// The token that starts with a character which has just been taken.
    fn after_symbol(&mut self, symbol: char) -> Token<'a> {
        match symbol {
            '"' | '\'' => Token::Text(self.take_until(|c, _| c == symbol || c == '\n').0),
            '`' => self.template().map_or(Token::Symbol('{'), Token::Text),
            '/' if self.expects_value() => {
                let mut is_in_class = false;
                self.take_until(|c, _| {
                    is_in_class = c == '[' || is_in_class && c != ']';
                    c == '/' && !is_in_class || c == '\n'
                });
                Token::Value
            }
            '{' => {
                self.braces.push(Brace::Block);
                Token::Symbol(symbol)
            }
            '}' => match self.braces.pop() {
                Some(Brace::Placeholder) => {
                    self.template().map_or(Token::Symbol('{'), |_| Token::Value)
                }
                Some(Brace::Block) | None => Token::Symbol(symbol),
            },
            _ => Token::Symbol(symbol),
        }
    }

    /// The text up to the end of a template; `None` if a placeholder comes first.
    fn template(&mut self) -> Option<&'a str> {
        let (text, end) = self.take_until(|c, rest| c == '`' || c == '$' && rest.starts_with('{'));
        if end != Some('$') {
            return Some(text);
        }
        self.take(1);
        self.braces.push(Brace::Placeholder);
        None
    }

    /// Takes the text before the first unescaped character that ends it, and that character.
    /// `is_end` also sees what follows the character.
    fn take_until(
        &mut self,
        mut is_end: impl FnMut(char, &str) -> bool,
    ) -> (&'a str, Option<char>) {
        let mut chars = self.rest.char_indices();
        while let Some((at, c)) = chars.next() {
            if c == '\\' {
                chars.next();
            } else if is_end(c, chars.as_str()) {
                return (&self.take(at + c.len_utf8())[..at], Some(c));
            }
        }
        (self.take(self.rest.len()), None)
    }

    /// Whether a slash would start a regular expression here, instead of dividing.
    fn expects_value(&self) -> bool {
        match self.previous {
            Token::Word(word) => {
                matches!(word, "return" | "case" | "typeof" | "else" | "in" | "of")
            }
            Token::Text(_) | Token::Value => false,
            Token::Symbol(symbol) => !matches!(symbol, ')' | ']'),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_only_calls_in_code() {
        for (text, paths) in [
            (
                "require('./a'); require ( \"../b.js\" ); require(`/c`)",
                &["./a", "../b.js", "/c"][..],
            ),
            ("require('readline'); require(name); require('./' + name); require('.env')", &[]),
            ("// require('./a')\n/* require('./b') */ require(/* c */ './c')", &["./c"]),
            (r#""require('./a')"; 'it\'s'; `require('./b')`; require('./c')"#, &["./c"]),
            ("`${ { a: require('./a') } } require('./b') ${1}`; require('./c')", &["./a", "./c"]),
            ("x = /['/]require('.')/; y = a / 2; require('./a'); z = (b) / 3", &["./a"]),
            ("other.require('./a'); myrequire('./b'); ({ ...require('./c') })", &["./c"]),
            ("#!/usr/bin/env node\n'unclosed\nrequire('./é') /* unclosed", &["./é"]),
        ] {
            let found: Vec<&str> = local_requires(text).iter().map(|it| it.path).collect();
            assert_eq!(found, paths, "{text}");
        }
    }

    #[test]
    fn counts_lines_in_comments_and_templates() {
        let found = local_requires("/*\n*/ `\n`\n// a\nrequire('./a')");
        assert_eq!(found, [Require { path: "./a", line: 5 }]);
    }
}
