//! The actions that a system names first for a node, and the field for their arguments.

use crate::MenuAction;

/// What a node can do now, apart from suffering faults.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Verbs {
    /// Their commands may have placeholders, which [`Self::fill`] replaces.
    pub actions: Vec<MenuAction>,
    /// The first text of the field, if a command has a placeholder: `x = 7`, or only a value.
    pub example: Option<&'static str>,
    /// Why its usual request is missing: `No client reaches s1.`
    pub obstacle: Option<String>,
}

impl Verbs {
    /// A command with the user's text in place of `{key}` and `{value}`. The error is a message for
    /// the user.
    pub fn fill(command: &str, text: &str) -> Result<String, &'static str> {
        let (has_key, has_value) = (command.contains("{key}"), command.contains("{value}"));
        if !has_key && !has_value {
            return Ok(command.to_owned());
        }
        Self::check_signs(text)?;
        let spaced = if has_key { text.replacen('=', " ", 1) } else { text.to_owned() };
        let words: Vec<&str> = spaced.split_whitespace().collect();
        match words[..] {
            [value] if !has_key => Ok(command.replace("{value}", value)),
            [key] if !has_value => Ok(command.replace("{key}", key)),
            // Without the sign, two words such as `del x` may be meant as a command.
            [key, value] if has_key && (text.contains('=') || value.parse::<i64>().is_ok()) => {
                Ok(command.replace("{key}", key).replace("{value}", value))
            }
            _ if has_key => Err("Enter “key = value”, with one word on each side"),
            _ => Err("Enter one word"),
        }
    }

    /// Refuses what a console would take for syntax, such as the start of a second command. The error
    /// is a message for the user.
    pub fn check_signs(text: &str) -> Result<(), &'static str> {
        if text.contains([';', '|', '&', '#', '{', '}', '"', '\'', '\\']) {
            return Err("Leave out quotes and the signs ; | & # { } \\");
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::Verbs;

    #[test]
    fn fills_in_what_people_type() {
        for text in ["x = 7", "x=7", " x 7 ", "x\u{a0}=\u{a0}7"] {
            assert_eq!(Verbs::fill("put {key} {value}", text).unwrap(), "put x 7");
            assert_eq!(Verbs::fill("get {key}", text).unwrap(), "get x");
        }
        for text in ["", "x", "del x", "x = 7 8", "x = 7;heal", "{value} = 1"] {
            assert!(Verbs::fill("put {key} {value}", text).is_err(), "{text}");
        }
    }
}
