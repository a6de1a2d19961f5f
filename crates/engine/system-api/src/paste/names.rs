//! Lists of nodes as people write them: with commas, in quotes, or without spaces.

use run_format::normalize;

use super::lookalikes;
use super::typography::{is_dash, is_quote};

/// Normalises an action that is not addressed to a node: one space around each name.
pub(super) fn in_action(text: &str) -> Result<String, String> {
    let text = lookalikes::fold(text);
    let text = normalize::command(&text.replace(is_dash, "-").replace(is_quote, ""));
    let (verb, arguments) = text.split_once(' ').unwrap_or((&text, ""));
    let arguments = match verb {
        "member" => return Ok(as_list(&text)),
        "partition" if arguments.split('|').any(mixes_separators) => {
            return Err("Separate the groups with |, as in partition s1, s2 | s3, s4".to_owned());
        }
        "cut" => arguments.replace("->", ">").replace(['>', '→'], " > "),
        _ => arguments.to_owned(),
    };
    let arguments = arguments.replace('|', " | ");
    // A comma in a number is a decimal comma.
    let split = |word: &str| {
        if word.starts_with(char::is_alphabetic) || word.starts_with(',') {
            word.replace(',', " ")
        } else {
            word.to_owned()
        }
    };
    let words: Vec<String> = [verb].into_iter().chain(arguments.split(' ')).map(split).collect();
    Ok(words.join(" ").trim().to_owned())
}

/// In `s1 s2, s3 s4` the comma may separate groups rather than names.
fn mixes_separators(group: &str) -> bool {
    let parts: Vec<&str> = group.split(',').map(str::trim).filter(|it| !it.is_empty()).collect();
    1 < parts.len() && parts.iter().any(|part| part.contains(' '))
}

/// Removes the spaces from a comma-separated list: `members s1,s2`.
pub(super) fn as_list(text: &str) -> String {
    text.split(',').map(str::trim).collect::<Vec<_>>().join(",")
}
