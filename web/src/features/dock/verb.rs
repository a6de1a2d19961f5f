//! One button of the dock, as data.

use scene::ActorId;
use view_model::MenuAction;

use crate::pane::tree::QueueButton;
use crate::ui::intent::{FaultIntent, Intent};

/// A button.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Verb {
    /// It stays the same whatever the node is: `crash`.
    pub(super) id: String,
    /// The name of its icon in `icons.css`.
    pub(super) icon: Option<&'static str>,
    pub(super) label: String,
    /// What it does, or why it does nothing now.
    pub(super) help: String,
    pub(super) press: Press,
    /// The nodes that light up while the user points at it.
    pub(super) nodes: Vec<ActorId>,
    /// Whether it ends a fault.
    pub(super) is_repair: bool,
    /// Whether **Show me** is about to press it.
    pub(super) is_lit: bool,
}

/// What a press does.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Press {
    /// Enters this command.
    Command(String),
    /// Enters this command, with the text of the field in its placeholders. A phone has the field
    /// under More, so until that opens, the example stands in.
    Request {
        command: String,
        example: &'static str,
    },
    Send(Intent),
    /// Lists these buttons.
    Choose(Vec<Verb>),
    Nothing,
}

impl Verb {
    pub(super) fn new(id: &str, label: impl Into<String>, press: Press) -> Self {
        Self {
            id: id.to_owned(),
            icon: None,
            label: label.into(),
            help: String::new(),
            press,
            nodes: Vec::new(),
            is_repair: false,
            is_lit: false,
        }
    }

    pub(super) fn refused(id: &str, label: &str, reason: &str) -> Self {
        Self { help: reason.to_owned(), ..Self::new(id, label, Press::Nothing) }
    }

    pub(super) fn of_action(action: &MenuAction, nodes: Vec<ActorId>) -> Self {
        if let Some(reason) = &action.disabled {
            return Self::refused(&action.verb, &action.label, reason);
        }
        let verb = Self::new(&action.verb, &action.label, Press::Command(action.command.clone()));
        Self { help: action.help.clone(), nodes, is_repair: action.active, ..verb }
    }

    pub(super) fn of_request(action: &MenuAction, node: ActorId, example: &'static str) -> Self {
        Self {
            press: Press::Request { command: action.command.clone(), example },
            ..Self::of_action(action, vec![node])
        }
    }

    pub(super) fn of_queue(id: &str, QueueButton { label, client, press }: QueueButton) -> Self {
        match press {
            Ok(fault) => {
                let verb = Self::new(id, label, Press::Send(Intent::Fault(fault)));
                Self { nodes: client.into_iter().collect(), ..verb }
            }
            Err(reason) => Self::refused(id, &label, reason),
        }
    }

    /// What Partition becomes while the network has sides.
    pub(super) fn heal() -> Self {
        let verb = Self::new("partition", "Heal", Press::Command("heal all".to_owned()));
        Self { help: "Restores all links".to_owned(), is_repair: true, ..verb }
    }

    pub(super) fn with_id(self, id: &str) -> Self {
        Self { id: id.to_owned(), ..self }
    }

    pub(super) fn with_icon(self, icon: &'static str) -> Self {
        Self { icon: Some(icon), ..self }
    }

    /// Lets a press also enter the command of the same button in the other run of a comparison.
    pub(super) fn mirror(&mut self, twin: Self) {
        if let (Press::Command(own), Press::Command(other)) = (&self.press, twin.press) {
            self.press = Press::Send(Intent::Fault(FaultIntent::InBothRuns(own.clone(), other)));
        }
    }

    /// The input that a press is, while the field has this text.
    pub(super) fn intent(&self, text: String) -> Option<Intent> {
        match &self.press {
            Press::Command(command) => Some(Intent::Fault(FaultIntent::Intervene(command.clone()))),
            Press::Request { command, example } => {
                let text = if text.is_empty() { (*example).to_owned() } else { text };
                Some(Intent::Fault(FaultIntent::Verb { command: command.clone(), text }))
            }
            Press::Send(intent) => Some(intent.clone()),
            Press::Choose(_) | Press::Nothing => None,
        }
    }
}
