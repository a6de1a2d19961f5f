//! Finds the comments that were meant to mark a region of the code, but do not.
//!
//! An exercise with one opens, but has no copy for students.

use javascript_model::printable;

use crate::Step;

/// The most characters of a line that a warning quotes.
const QUOTE_MAX: usize = 60;
/// The words that other tools put beside a marker, as in `// BEGIN SOLUTION`.
const FILLERS: [&str; 9] =
    ["begin", "begins", "start", "starts", "end", "ends", "here", "of", "region"];

impl Step {
    /// Refuses a starter that its markers have not made as they were meant to.
    pub(crate) fn check_markers(&self) -> Result<(), String> {
        if let Some(line) = self.starter.lines().find(|line| resembles(line, "SOLUTION")) {
            return Err(format!(
                "The starter of “{}” has a part that is marked as its solution by `{}`. Only \
                 `// SOLUTION` and `// END`, each alone on its line in `code` or `code_file`, hide \
                 one. If it marks none, reword the comment",
                self.title,
                printable(line.trim(), QUOTE_MAX)
            ));
        }
        // One that is in both texts is a heading, such as `// STARTER CODE`.
        let is_lost = |line: &&str| resembles(line, "STARTER") && !self.starter.contains(*line);
        if let Some(line) = self.solution.as_deref().unwrap_or_default().lines().find(is_lost) {
            return Err(format!(
                "The starter of “{}” lacks the part after `{}`. Only `// STARTER`, alone on its \
                 line in `code` or `code_file`, begins one",
                self.title,
                printable(line.trim(), QUOTE_MAX)
            ));
        }
        Ok(())
    }
}

/// Whether the line has a comment that uses this word as a label, and not in a sentence.
fn resembles(line: &str, marker: &str) -> bool {
    let Some((_, comment)) = line.split_once("//").or_else(|| line.split_once("/*")) else {
        return false;
    };
    let label = comment.split([':', '(']).next().unwrap_or_default();
    let is_filler = |word: &&str| FILLERS.iter().any(|filler| filler.eq_ignore_ascii_case(word));
    let words = label.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty());
    let words: Vec<&str> = words.filter(|word| !is_filler(word)).collect();
    match words[..] {
        [] => false,
        [only] if only.eq_ignore_ascii_case(marker) => true,
        [first, ..] => first.starts_with(marker),
    }
}
