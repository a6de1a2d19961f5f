//! The actions that a system names first for its nodes, and changes of its membership.

use protocol::{NodeId, NodeSet};
use scene::ActorId;
use sim::Step;
use system_api::{Button, Playground, Role, menu_action, plain_choice};
use view_model::{MenuAction, Verbs};

use super::Faults;
use crate::membership::members;

/// A change of the number of members by one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberChange {
    /// A spare server joins.
    Add,
    /// A member becomes a spare.
    Remove,
}

impl Faults<'_> {
    /// The first actions of a node that would have an effect now.
    pub fn verbs(&self, node: ActorId) -> Verbs {
        let (node, system) = (NodeId(node), self.world.config().system);
        let (Some(playground), Some(command_line), Some(group)) =
            (system.spec().playground, system.spec().command_line, self.roster().group(node))
        else {
            return Verbs::default();
        };
        let example = self.example(playground);
        let is_leader = system.status(self.world, node).role == Role::Leader;
        let mut actions = Vec::new();
        for button in command_line.buttons() {
            let Some(first) = button.first else { continue };
            if first.nodes != group.prefix || first.for_leader == Some(!is_leader) {
                continue;
            }
            let command = button.command_for(&self.world.name(node));
            let filled = Verbs::fill(&command, example).expect("an example fits its commands");
            let label = first.label.to_owned();
            let action = menu_action(self.world, button.verb(), filled, label, button.help);
            if action.disabled.is_none() {
                actions.push(MenuAction { command, ..action });
            }
        }
        let has_field = actions.iter().any(|action| action.command.contains('{'));
        Verbs { actions, example: has_field.then_some(example), obstacle: None }
    }

    /// The command of a button, such as `c1 put {key} {value}`, with the text of its field. A text
    /// that is a request itself, such as `get x`, is sent in its place. The error is a message for the
    /// user.
    pub fn request(&self, command: &str, text: &str) -> Result<String, &'static str> {
        let Some(typed) = self.typed_request(text).filter(|_| command.contains('{')) else {
            return Verbs::fill(command, text);
        };
        Verbs::check_signs(text)?;
        let (client, _) = command.split_once(' ').expect("a request begins with its client");
        // What follows the placeholders names the server.
        let (_, mut target) = command.rsplit_once('}').expect("a placeholder is closed");
        if typed.contains(" to ") {
            target = "";
        }
        Ok(format!("{client} {typed}{target}"))
    }

    /// The request that a text is, if it begins with one of the system's verbs or a button's label.
    fn typed_request(&self, text: &str) -> Option<String> {
        let command_line = self.world.config().system.spec().command_line?;
        let (word, rest) = text.trim().split_once(char::is_whitespace)?;
        // In `get = 7`, it is a key.
        if rest.trim_start().starts_with('=') {
            return None;
        }
        let is_word = |name: &str| name.eq_ignore_ascii_case(word);
        let mut buttons = command_line.buttons().iter().filter(|button| !button.is_in_menu());
        let named = buttons.find(|button| {
            is_word(button.verb()) || button.first.is_some_and(|first| is_word(first.label))
        });
        // A button also takes `put x = 7`, which a console does not.
        if let Some(button) = named
            && !rest.trim_start().starts_with('-')
            && let Ok(filled) = Verbs::fill(button.command, rest)
        {
            return Some(filled);
        }
        let examples = command_line.examples().iter();
        let mut verbs = examples.filter_map(|(example, _)| example.split(' ').next());
        let verb = named.map(Button::verb).or_else(|| verbs.find(|verb| is_word(verb)))?;
        Some(format!("{verb} {}", rest.trim()))
    }

    /// Each request gets another value, so that the picture can tell them apart.
    pub(super) fn example(&self, playground: &Playground) -> &'static str {
        playground.examples[self.requests_entered() % playground.examples.len()]
    }

    pub(super) fn requests_entered(&self) -> usize {
        self.requests.map_or(0, |requests| requests.count(self.world.steps()))
    }

    /// How many servers are members, and how many could be, if that can change during the run.
    pub fn membership(&self) -> Option<(u64, u64)> {
        self.world.config().system.spec().playground?.membership?;
        Some((members(self.world).count(), self.roster().servers().collect::<NodeSet>().count()))
    }

    /// The commands for this change, if the leader would accept it now. As an operator would, they
    /// switch a server on before it is added, and off once it is removed: it would campaign for ever.
    pub fn member_command(&self, change: MemberChange) -> Option<String> {
        let is_up = |node: NodeId| self.host_status(node).is_some_and(|host| host.is_up);
        let leader = self.world.config().system.default_target(self.world);
        let is_accepted = |action: &MenuAction| {
            let Ok(choice) = plain_choice(self.world, &action.command) else { return false };
            let mut world = self.world.clone();
            world.apply(&Step { at: self.at, choice }, &mut Vec::new()).is_ok()
                && members(&world) != members(self.world)
        };
        let accepted = self
            .roster()
            .servers()
            .filter_map(|node| Some((node, self.member_action(node, change).filter(is_accepted)?)));
        let best = match change {
            MemberChange::Add => accepted.min_by_key(|(node, _)| *node),
            MemberChange::Remove => {
                accepted.max_by_key(|(node, _)| (!is_up(*node), *node != leader))
            }
        };
        let (node, MenuAction { command, .. }) = best?;
        let name = self.world.name(node);
        Some(match change {
            MemberChange::Add if !is_up(node) => format!("restart {name}\n{command}"),
            // A leader has to commit its own removal.
            MemberChange::Remove if is_up(node) && node != leader => {
                format!("{command}\ncrash {name}")
            }
            MemberChange::Add | MemberChange::Remove => command,
        })
    }

    fn member_action(&self, node: NodeId, change: MemberChange) -> Option<MenuAction> {
        let membership = self.world.config().system.spec().playground?.membership?;
        let verb = match change {
            MemberChange::Add => membership.add,
            MemberChange::Remove => membership.remove,
        };
        let groups = self.world.config().system.node_actions(self.world, node);
        groups.into_iter().flat_map(|group| group.actions).find(|action| action.verb == verb)
    }

    /// The servers that are no spares.
    pub fn active_servers(&self) -> Vec<ActorId> {
        let servers = match self.membership() {
            Some(_) => members(self.world),
            None => self.roster().servers().collect(),
        };
        servers.iter().map(|node| node.0).collect()
    }

    /// The clients.
    pub fn clients(&self) -> Vec<ActorId> {
        self.roster().clients().map(|node| node.0).collect()
    }

    /// The names of the clients.
    pub fn client_names(&self) -> Vec<String> {
        self.roster().clients().map(|node| self.world.name(node)).collect()
    }

    /// The latency and the loss at the playhead.
    pub fn network(&self) -> run_format::Network {
        self.world.setup().network
    }
}
