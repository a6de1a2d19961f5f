//! The commands that a node has buttons for.

/// A command with a button, in the menu of each node that accepts it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Button {
    /// The text after the name of the node, or with `{node}` the whole command. `{key}` and
    /// `{value}` stand for what the user enters. A menu has no field, and leaves those commands out.
    pub command: &'static str,
    /// Its text in the menu.
    pub label: &'static str,
    /// What it does.
    pub help: &'static str,
    /// Where the player also offers it directly.
    pub first: Option<FirstAction>,
}

/// A button that is shown as soon as a node is selected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FirstAction {
    /// The [prefix](crate::NodeGroup::prefix) of the nodes that have it.
    pub nodes: &'static str,
    /// Its text, which is a word or two.
    pub label: &'static str,
    /// Whether only the leader has it, or only the others. `None` if all have it.
    pub for_leader: Option<bool>,
}

impl Button {
    /// A client of a key-value store writes a key.
    pub const PUT: Self = Self::only_first("put {key} {value}", "c", "Write");
    /// It reads a key.
    pub const GET: Self = Self::only_first("get {key}", "c", "Read");

    /// A button in the menu.
    pub const fn new(command: &'static str, label: &'static str, help: &'static str) -> Self {
        Self { command, label, help, first: None }
    }

    /// A first action of these nodes, whose command has a placeholder.
    pub const fn only_first(
        command: &'static str,
        nodes: &'static str,
        label: &'static str,
    ) -> Self {
        Self::new(command, label, "").first(nodes, label)
    }

    /// Makes it a first action of these nodes too.
    #[must_use]
    pub const fn first(self, nodes: &'static str, label: &'static str) -> Self {
        Self { first: Some(FirstAction { nodes, label, for_leader: None }), ..self }
    }

    /// Like [`Self::first`], for the server that leads.
    #[must_use]
    pub const fn first_for_leader(self, label: &'static str) -> Self {
        Self { first: Some(FirstAction { nodes: "s", label, for_leader: Some(true) }), ..self }
    }

    /// Like [`Self::first`], for the servers that do not lead.
    #[must_use]
    pub const fn first_for_others(self, label: &'static str) -> Self {
        Self { first: Some(FirstAction { nodes: "s", label, for_leader: Some(false) }), ..self }
    }

    /// The words of its command before any placeholder: `put`, `get -w`. They identify it among
    /// the first actions of a node.
    pub fn verb(&self) -> &'static str {
        self.command.split_once(" {").map_or(self.command, |(words, _)| words)
    }

    /// Whether its command is complete after the name of a node.
    pub fn is_in_menu(&self) -> bool {
        !self.command.contains('{')
    }

    /// What the user has typed into its field to get this command: `x = 7` for `put x 7`. `None` if
    /// the command is not this button's.
    pub fn typed_for(&self, command: &str) -> Option<String> {
        let mut words = command.split(' ');
        let mut typed = Vec::new();
        for expected in self.command.split(' ') {
            let word = words.next()?;
            if matches!(expected, "{key}" | "{value}") && !word.starts_with('-') {
                typed.push(word);
            } else if word != expected {
                return None;
            }
        }
        words.next().is_none().then(|| typed.join(" = "))
    }

    /// Its command for the node of this name.
    pub fn command_for(&self, node: &str) -> String {
        if self.command.contains("{node}") {
            self.command.replace("{node}", node)
        } else {
            format!("{node} {}", self.command)
        }
    }
}
