//! The inbox of each node: all events that can happen next, for scheduling by hand.

use protocol::NodeId;
use sim::Choice;

use super::RunController;
use crate::contract::{MenuAction, MenuGroup};
use crate::system_view::SystemView;

impl<S: SystemView> RunController<S> {
    /// The nodes at which events can happen, with these events.
    pub(super) fn all_that_can_happen(&self) -> Vec<MenuGroup> {
        let mut groups: Vec<MenuGroup> = Vec::new();
        for (node, _) in self.world().hosts() {
            let title = self.world().name(node);
            groups.push(MenuGroup { title, offers: Vec::new() });
        }
        for choice in self.world().enabled() {
            let Some((node, offer)) = self.happening(&choice) else { continue };
            if let Some(group) = groups.get_mut(usize::from(node.0)) {
                group.offers.push(offer);
            }
        }
        groups.retain(|group| !group.offers.is_empty());
        groups
    }

    /// An event that can happen, and its node.
    fn happening(&self, choice: &Choice<S::Node>) -> Option<(NodeId, MenuAction)> {
        let world = self.world();
        let (node, verb, label, help, steps) = match choice {
            Choice::Deliver(id) => {
                let name = self.packet_name(*id);
                let said = S::message_view(&world.packet(*id)?.message).label;
                let label = format!("{said}, from {}", world.name(id.from()));
                let steps = vec![
                    ("Drop".to_owned(), format!("drop {name}")),
                    ("Duplicate".to_owned(), format!("duplicate {name}")),
                ];
                (id.to(), "deliver", label, "Delivers this message", steps)
            }
            Choice::Expire(node, timer) => {
                let label = format!("{} timer", S::timer(*timer));
                (*node, "timeout", label, "Fires this timer", Vec::new())
            }
            Choice::Sync(node) => {
                let help = "Makes its pending writes durable";
                (*node, "sync", "Complete fsync".to_owned(), help, Vec::new())
            }
            Choice::Close(node, _) => {
                let help = "The node detects that the connection is broken";
                (*node, "close", "Close connection".to_owned(), help, Vec::new())
            }
            Choice::Start(node) => {
                (*node, "start", "Start".to_owned(), "Starts this node", Vec::new())
            }
            Choice::Command(..) | Choice::Fault(_) => return None,
        };
        let offer = MenuAction {
            verb: verb.to_owned(),
            label,
            words: S::words(world, choice),
            help: help.to_owned(),
            disabled: None,
            active: false,
            steps,
        };
        Some((node, offer))
    }
}
