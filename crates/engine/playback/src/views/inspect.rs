//! The inspector's content for a selection, and the settings form.

use protocol::{Micros, NodeId};
use run_format::SavedRun;
use run_format::duration::show_us;
use sim::{Clocks, Fault, PacketId, PacketState, PendingSync, World};
use system_api::Cluster;
use view_model::{
    CommandInput, Fact, FactGroup, Inspection, MenuAction, MenuGroup, Selection, SettingForm,
    SettingKind,
};

use super::Simulation;
use crate::faults::{cpu_time_text, drift_text, skew_text};

impl Simulation {
    /// The actions on a selection, or on the leader when nothing is selected. For a node the
    /// first three are the verbs `crash`, `cut` and `slow`, each a toggle.
    pub fn actions(&self, selection: Option<&Selection>) -> Vec<MenuAction> {
        self.faults().actions(selection)
    }

    /// All faults for a selection, or for the whole cluster when nothing is selected. The
    /// fault console and the context menu show them.
    pub fn fault_menu(&self, selection: Option<&Selection>) -> Vec<MenuGroup> {
        self.faults().menu(selection)
    }

    /// The inspector's content for a selection.
    pub fn inspect(&mut self, selection: &Selection) -> Inspection {
        let actions = self.faults().actions(Some(selection));
        let inspection = match selection {
            Selection::Actor(id) => self.inspect_node(NodeId(*id)),
            Selection::Link(a, b) => self.inspect_link(NodeId(*a), NodeId(*b)),
            Selection::Packet(name) => self.inspect_packet(name),
        };
        Inspection { actions, ..inspection }
    }

    fn inspect_node(&self, node: NodeId) -> Inspection {
        let world = self.world();
        if world.host(node).is_none() {
            return Inspection { title: "Unknown node".to_owned(), ..Inspection::default() };
        }
        let system = world.config().system;
        let (subtitle, mut groups) = system.facts(world, self.run.observed(), node);
        groups.push(Self::machine_facts(world, node));
        if let Some(before) = self.previous_run() {
            let (_, mut old) = system.facts(before.world(), before.observed(), node);
            old.push(Self::machine_facts(before.world(), node));
            mark_changes(&mut groups, &old);
        }
        let is_client = world.config().roster.is_client(node);
        let command_line = self.system.command_line();
        let examples = command_line.map_or(&[][..], |it| it.examples_of(world.config(), node));
        let command_input = match examples {
            [] => is_client.then(|| {
                let servers = self.config().roster.servers();
                CommandInput::KeyValueForm(servers.map(|node| world.name(node)).collect())
            }),
            commands => Some(CommandInput::CommandLine(commands)),
        };
        let (title, actions) = (world.name(node), Vec::new());
        Inspection { title, subtitle, groups, actions, command_input, source: None }
    }

    /// Facts that every machine has: its disk, sends that wait for it, clocks and timers.
    fn machine_facts(world: &World<Cluster>, node: NodeId) -> FactGroup {
        let host = world.host(node).expect("every node has a host");
        let timers = host.timers.iter().map(|armed| (armed.timer.name(), armed.due));
        let (written, held) = (host.written.len(), host.pending_send_count());
        let mut facts = disk_facts(host.syncing, written, held);
        facts.extend(clock_facts(host.clocks, world.active_faults().slow_cpus.get(node).copied()));
        facts.extend(timers.map(|(name, due)| timer_fact(name, due)));
        FactGroup { title: "Machine".to_owned(), facts }
    }

    /// The run one step earlier, to find what the last event changed.
    fn previous_run(&self) -> Option<verify::Run<Cluster>> {
        let before = self.step_count().checked_sub(1)?;
        let mut run = self.checkpoints.before(before)?.1.0.clone();
        let mut events = Vec::new();
        while run.world().steps() < before {
            run.step(&self.script, World::<Cluster>::TIME_MAX, &mut events)?;
        }
        Some(run)
    }

    fn inspect_packet(&self, name: &str) -> Inspection {
        let world = self.world();
        let found = self.faults().find_packet(name).and_then(|id| Some((id, world.packet(id)?)));
        let Some((id, packet)) = found else {
            let subtitle = "No longer in flight".to_owned();
            return Inspection { title: name.to_owned(), subtitle, ..Inspection::default() };
        };
        let view = self.system.message_view(&packet.message);
        let due =
            (!packet.will_be_lost || packet.state != PacketState::InFlight).then_some(packet.due);
        let delivery = self.delivery_facts(id, packet.sent, due, packet.state);
        let contents = self.system.message_facts(world.config(), id.from(), &packet.message);
        Inspection {
            title: name.to_owned(),
            subtitle: view.label,
            groups: vec![FactGroup { title: "Contents".to_owned(), facts: contents }, delivery],
            source: self.system.message_source(&packet.message),
            ..Inspection::default()
        }
    }

    /// The settings of this run, as a form.
    pub fn settings(&self) -> Vec<SettingForm> {
        let mut all = self.config().settings.form();
        all.extend(common_settings(&self.saved));
        all
    }

    /// The route of a message and its arrival. `due` is none if the network will lose it.
    fn delivery_facts(
        &self,
        id: PacketId,
        sent: Micros,
        due: Option<Micros>,
        state: PacketState,
    ) -> FactGroup {
        let receiver = self.world().host(id.to());
        let arrives = match (state, due) {
            (PacketState::InFlight, None) => "never: it will be lost".to_owned(),
            (PacketState::InFlight, Some(due)) => show_us(due.0),
            (PacketState::Held(_), _) => "when it is released".to_owned(),
            (PacketState::Waiting, _) if self.world().active_faults().clogs(id.from(), id.to()) => {
                "when its link is unclogged".to_owned()
            }
            (PacketState::Waiting, _) if receiver.is_some_and(|receiver| !receiver.paused) => {
                "queued at a receiver with a slow CPU".to_owned()
            }
            (PacketState::Waiting, _) => "queued at a paused receiver".to_owned(),
        };
        let facts = vec![
            fact("From", self.world().name(id.from())),
            fact("To", self.world().name(id.to())),
            fact("Sent at", show_us(sent.0)),
            fact("Arrives at", arrives),
        ];
        FactGroup { title: "Delivery".to_owned(), facts }
    }

    fn inspect_link(&self, a: NodeId, b: NodeId) -> Inspection {
        let (from, to) = (self.world().name(a), self.world().name(b));
        let faults = self.world().active_faults();
        let state = |from, to| match (faults.blocks(from, to, self.at), faults.clogs(from, to)) {
            (true, _) => "cut",
            (false, true) => "clogged: messages are queued",
            (false, false) => "open",
        };
        let delay = faults.delay(a, b).unwrap_or(self.world().setup().network.delay);
        let factor = faults.slowdown(a, b);
        let latency = if factor > 1 { format!("{delay}, × {factor}") } else { delay.to_string() };
        let in_flight =
            self.world().link_sample(a, b).total() + self.world().link_sample(b, a).total();
        let facts = vec![
            fact(&format!("{from} to {to}"), state(a, b).to_owned()),
            fact(&format!("{to} to {from}"), state(b, a).to_owned()),
            fact("One-way latency", latency),
            fact("Messages in flight", in_flight.to_string()),
        ];
        Inspection {
            title: format!("Link {from} – {to}"),
            groups: vec![FactGroup { title: "Network".to_owned(), facts }],
            ..Inspection::default()
        }
    }
}

fn fact(label: &str, value: String) -> Fact {
    Fact { label: label.to_owned(), value, changed: false }
}

fn disk_facts(syncing: Option<PendingSync>, written: usize, held_sends: u64) -> Vec<Fact> {
    let disk = match syncing {
        Some(syncing) => format!("fsync in progress until {}", show_us(syncing.due.0)),
        None => "idle".to_owned(),
    };
    vec![
        fact("Disk", disk),
        fact("Unsynced writes", written.to_string()),
        fact("Messages waiting for fsync", held_sends.to_string()),
    ]
}

/// Faults of the clocks and the processor.
fn clock_facts(clocks: Clocks, cpu: Option<u32>) -> Vec<Fact> {
    let mut facts = Vec::new();
    if clocks.skew_us != 0 {
        facts.push(fact("Wall clock", skew_text(clocks.skew_us)));
    }
    if clocks.drift_ppm != 0 {
        facts.push(fact("Clock drift", drift_text(clocks.drift_ppm)));
    }
    if let Some(factor) = cpu {
        facts.push(fact("CPU time per event", cpu_time_text(factor)));
    }
    facts
}

fn timer_fact(name: &str, due: Micros) -> Fact {
    fact(&format!("Timer: {name}"), format!("expires at {}", show_us(due.0)))
}

/// The settings that every run has.
fn common_settings(saved: &SavedRun) -> [SettingForm; 4] {
    let form = |key: &str, label: &str, value: String, help: &str, kind| SettingForm {
        key: key.to_owned(),
        label: label.to_owned(),
        effective: value.clone(),
        value,
        help: help.to_owned(),
        kind,
    };
    let network = saved.network;
    let seed = saved.seed.to_string();
    let loss = network.loss_permille.to_string();
    [
        form(
            "delay",
            "Network latency",
            network.delay.to_string(),
            "One-way delay of a message, such as constant 10ms, uniform 10ms 15ms or exponential \
             5ms 10ms",
            SettingKind::Text,
        ),
        form(
            "loss",
            "Message loss (per 1000)",
            loss,
            "How many of every 1000 messages are dropped at random",
            SettingKind::Number(0, u64::from(Fault::LOSS_PERMILLE_MAX)),
        ),
        form(
            "fsync",
            "fsync latency",
            saved.fsync.to_string(),
            "Time for a write to become durable, such as constant 2ms or uniform 1ms 2ms",
            SettingKind::Text,
        ),
        form(
            "seed",
            "Seed",
            seed,
            "Seed of the random number generator: the same seed always gives the same run",
            SettingKind::Number(0, u64::MAX),
        ),
    ]
}

/// Marks the facts that have changed.
fn mark_changes(groups: &mut [FactGroup], before: &[FactGroup]) {
    for group in groups {
        let old = before.iter().find(|old| old.title == group.title);
        for fact in &mut group.facts {
            // Several requests of a client may have the same label.
            let mut previous = old.into_iter().flat_map(|old| &old.facts);
            fact.changed = previous
                .all(|previous| (&previous.label, &previous.value) != (&fact.label, &fact.value));
        }
    }
}
