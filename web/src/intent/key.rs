//! Keys with their modifiers.

use crate::ports::keyboard::Press;

/// A key with its modifiers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Key {
    name: &'static str,
    with: With,
}

/// The modifiers of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum With {
    Nothing,
    Shift,
    Control,
    ControlShift,
}

pub(super) const fn key(name: &'static str) -> Key {
    Key { name, with: With::Nothing }
}

pub(super) const fn shift(name: &'static str) -> Key {
    Key { name, with: With::Shift }
}

pub(super) const fn control(name: &'static str) -> Key {
    Key { name, with: With::Control }
}

pub(super) const fn control_shift(name: &'static str) -> Key {
    Key { name, with: With::ControlShift }
}

impl Key {
    /// As the help and a button's title show it.
    pub(crate) fn shown(&self) -> String {
        let name = match self.name {
            " " => "Space",
            "ArrowLeft" => "←",
            "ArrowRight" => "→",
            "Escape" => "Esc",
            "ContextMenu" => "Menu",
            name => name,
        };
        let name = if name.len() == 1 { name.to_ascii_uppercase() } else { name.to_owned() };
        match self.with {
            With::Nothing => name,
            With::Shift => format!("Shift+{name}"),
            With::Control => format!("Ctrl+{name}"),
            With::ControlShift => format!("Ctrl+Shift+{name}"),
        }
    }

    /// A single character without Ctrl: WCAG 2.1.4 requires that such keys can be switched off.
    pub(super) fn is_single(&self) -> bool {
        self.with == With::Nothing && self.name.chars().count() == 1 && self.name != " "
    }

    pub(super) fn fits(&self, press: &Press) -> bool {
        let with = match (press.control, press.shift) {
            (false, false) => With::Nothing,
            // A sign such as `?` needs Shift on some keyboards and not on others.
            (false, true) if self.is_sign() => With::Nothing,
            (false, true) => With::Shift,
            (true, false) => With::Control,
            (true, true) => With::ControlShift,
        };
        !press.alt && with == self.with && press.key.eq_ignore_ascii_case(self.name)
    }

    fn is_sign(&self) -> bool {
        self.name.len() == 1 && self.name.chars().all(|name| name.is_ascii_punctuation())
    }
}
