//! The rule of a built-in system that a slide shows, as lines of text.

use playback::{AppliedRule, Simulation};
use run_format::deck::{ShownCode, Slide};
use view_model::{CodeLine, Pseudocode};

/// A rule at one stop of a slide.
pub(crate) struct ShownRule {
    pub(crate) rule: Pseudocode,
    /// The name of the node that has just applied it, if one has.
    node: Option<String>,
}

impl ShownRule {
    /// The rule that the slide names, or else the one behind the caption at the playhead.
    pub(crate) fn at_playhead(slide: &Slide, simulation: &mut Simulation) -> Option<Self> {
        let shown = slide.code.as_ref().filter(|code| **code != ShownCode::None)?;
        if simulation.script().hides_bug() {
            return None;
        }
        let is_shown = |rule: &Pseudocode| {
            shown.named().is_none_or(|title| rule.title.eq_ignore_ascii_case(title))
        };
        match simulation.rule_behind_caption() {
            Some(AppliedRule { node, rule }) if is_shown(&rule) => {
                Some(Self { rule, node: Some(node) })
            }
            _ if shown.named().is_none() => None,
            _ => Some(Self { rule: simulation.rules().into_iter().find(is_shown)?, node: None }),
        }
    }

    /// Each line, and whether it is lit. A lit one ends with the node and its values.
    pub(crate) fn lines(&self) -> impl Iterator<Item = (String, bool)> {
        self.rule.lines.iter().map(|line| {
            let text = line_text(line);
            match self.node.as_ref().filter(|_| line.is_reported) {
                Some(node) if line.values.is_empty() => (format!("{text}  ← {node}"), true),
                Some(node) => (format!("{text}  ← {node}: {}", line.values), true),
                None => (text, false),
            }
        })
    }
}

/// A line with its indentation, and with what the injected bug makes of it.
pub(crate) fn line_text(line: &CodeLine) -> String {
    let CodeLine { depth, code, bug, .. } = line;
    let indent = "  ".repeat(*depth);
    match *bug {
        None => format!("{indent}{code}"),
        Some(CodeLine::REMOVED) => format!("{indent}// removed by the bug: {code}"),
        Some(instead) => format!("{indent}{instead}  // the bug, instead of: {code}"),
    }
}
