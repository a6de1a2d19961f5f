//! Keys with their modifiers.

use crate::ports::keyboard::KeyPress;

/// A key with its modifiers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Key {
    name: &'static str,
    modifiers: Modifiers,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Modifiers {
    None,
    Shift,
    Control,
    ControlShift,
}

pub(super) const fn key(name: &'static str) -> Key {
    Key { name, modifiers: Modifiers::None }
}

pub(super) const fn shift(name: &'static str) -> Key {
    Key { name, modifiers: Modifiers::Shift }
}

pub(super) const fn control(name: &'static str) -> Key {
    Key { name, modifiers: Modifiers::Control }
}

pub(super) const fn control_shift(name: &'static str) -> Key {
    Key { name, modifiers: Modifiers::ControlShift }
}

impl Key {
    /// The label of the key in the help and in tooltips.
    pub(crate) fn label(&self) -> String {
        let name = match self.name {
            " " => "Space",
            "ArrowLeft" => "←",
            "ArrowRight" => "→",
            "Escape" => "Esc",
            "ContextMenu" => "Menu",
            name => name,
        };
        let name = if name.len() == 1 { name.to_ascii_uppercase() } else { name.to_owned() };
        match self.modifiers {
            Modifiers::None => name,
            Modifiers::Shift => format!("Shift+{name}"),
            Modifiers::Control => format!("Ctrl+{name}"),
            Modifiers::ControlShift => format!("Ctrl+Shift+{name}"),
        }
    }

    /// A single character without Ctrl: WCAG 2.1.4 requires that such keys can be switched off.
    pub(super) fn is_single_character(&self) -> bool {
        self.modifiers == Modifiers::None && self.name.chars().count() == 1 && self.name != " "
    }

    /// F1 to F12, with any modifiers.
    pub(super) const fn is_function_key(&self) -> bool {
        matches!(self.name.as_bytes(), [b'F', b'1'..=b'9', ..])
    }

    /// Whether nobody presses it to write or correct a text, unlike a capital, Enter or Backspace.
    pub(super) const fn is_no_part_of_typing(&self) -> bool {
        self.is_function_key()
            || matches!(self.modifiers, Modifiers::Control | Modifiers::ControlShift)
    }

    pub(super) fn matches(&self, press: &KeyPress) -> bool {
        let modifiers = match (press.control, press.shift) {
            (false, false) => Modifiers::None,
            // A symbol such as `?` needs Shift on some keyboards and not on others.
            (false, true) if self.is_punctuation() => Modifiers::None,
            (false, true) => Modifiers::Shift,
            (true, false) => Modifiers::Control,
            (true, true) => Modifiers::ControlShift,
        };
        !press.alt && modifiers == self.modifiers && press.key.eq_ignore_ascii_case(self.name)
    }

    fn is_punctuation(&self) -> bool {
        self.name.len() == 1 && self.name.chars().all(|it| it.is_ascii_punctuation())
    }
}
