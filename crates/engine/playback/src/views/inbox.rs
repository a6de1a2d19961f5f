//! The inbox of each node: all events that can happen next, for scheduling by hand.

use protocol::NodeId;
use sim::{Choice, PacketId};
use system_api::{Node, command_text};
use view_model::{MenuAction, MenuGroup};

use super::Inspector;

impl Inspector<'_> {
    /// All events that can happen next, whenever they are due, grouped by node: the inbox of each
    /// node. For scheduling by hand.
    /// A long backlog is listed as a sample and a count.
    pub fn inbox(&self) -> Vec<MenuGroup> {
        let mut groups: Vec<MenuGroup> = Vec::new();
        for (node, _) in self.world.hosts() {
            let title = self.world.display_name(node);
            groups.push(MenuGroup { title, actions: Vec::new() });
        }
        let sampled = self.world.sampled_packets().map(|(id, _)| id);
        for choice in self.world.enabled_among(sampled) {
            let Some((node, action)) = self.inbox_action(&choice) else { continue };
            groups[usize::from(node.0)].actions.push(action);
        }
        for sample in self.world.link_samples().filter(|sample| 0 < sample.omitted) {
            let can_arrive = |id: PacketId| self.world.check(&Choice::Deliver(id)).is_ok();
            if sample.packets.last().is_some_and(|(id, _)| can_arrive(*id)) {
                let action = unlisted(sample.omitted, &self.world.display_name(sample.from));
                groups[usize::from(sample.to.0)].actions.push(action);
            }
        }
        groups.retain(|group| !group.actions.is_empty());
        groups
    }

    /// The action that triggers an enabled event, and the node of that event.
    fn inbox_action(&self, choice: &Choice<Node>) -> Option<(NodeId, MenuAction)> {
        let world = self.world;
        let (node, verb, label, help, variants) = match choice {
            Choice::Deliver(id) => {
                let name = self.faults.packet_name(*id);
                let message = self.system.message_view(&world.packet(*id)?.message).label;
                let label = format!("{message}, from {}", world.display_name(id.from()));
                let variants = vec![
                    ("Drop".to_owned(), format!("drop {name}")),
                    ("Duplicate".to_owned(), format!("duplicate {name}")),
                ];
                (id.to(), "deliver", label, "Delivers this message", variants)
            }
            Choice::Expire(node, timer) => {
                let label = format!("{} timer", timer.name());
                (*node, "timeout", label, "Fires this timer", Vec::new())
            }
            Choice::Sync(node) => {
                let help = "Makes its pending writes durable";
                (*node, "sync", "Complete fsync".to_owned(), help, Vec::new())
            }
            Choice::DetectDisconnect(node, _) => {
                let help = "The node detects that the connection is broken";
                (*node, "close", "Close connection".to_owned(), help, Vec::new())
            }
            Choice::Start(node) => {
                (*node, "start", "Start".to_owned(), "Starts this node", Vec::new())
            }
            Choice::Command(..) | Choice::Fault(_) => return None,
        };
        let action = MenuAction::new(verb, label, command_text(world.config(), choice), help);
        Some((node, MenuAction { variants, ..action }))
    }
}

/// The entry that counts the messages from a sender that are not listed.
fn unlisted(count: usize, sender: &str) -> MenuAction {
    let help = "Only the oldest and the newest messages of a link are listed";
    let action =
        MenuAction::new("unlisted", format!("{count} more from {sender}"), String::new(), help);
    MenuAction { disabled: Some(help.to_owned()), ..action }
}
