//! The inspector's content for a selection.

use protocol::{Micros, NodeId};
use run_format::duration::show_us;
use sim::{Choice, Clocks, PacketId, PacketState, PendingSync, Sentence, World};
use system_api::{Cluster, SystemRef};
use view_model::{CommandInput, Fact, FactGroup, Inspection, Selection, SettingForm};

use crate::observe::replay::Replay;
use crate::story::faults::Faults;
use crate::timeline::Timeline;
use crate::wording::actions::{Sentences, cpu_time_text, drift_text, skew_text};

/// Answers questions about the nodes, links and messages at the playhead.
pub struct Inspector<'a> {
    /// For replays of the last steps.
    pub(super) timeline: &'a Timeline,
    pub(super) world: &'a World<Cluster>,
    pub(super) system: SystemRef,
    pub(super) faults: Faults<'a>,
}

impl<'a> Inspector<'a> {
    pub(crate) fn of(timeline: &'a Timeline) -> Self {
        let world = timeline.playhead().world();
        Self { timeline, world, system: world.config().system, faults: Faults::of(timeline) }
    }

    /// The fault or the command of a past step in a sentence, without what the manual says about it.
    pub fn action_sentence(&self, step: u64) -> Option<Sentence> {
        let previous = step.checked_sub(1)?;
        let mut replay = self.timeline.replay_before(previous).skip_to(previous)?;
        let choice = replay.step()?.choice;
        let sentences = Sentences::of(replay.world());
        Some(if let Choice::Fault(fault) = &choice {
            sentences.fault_summary(fault).0
        } else {
            sentences.choice_sentence(&choice)
        })
    }

    /// Whether a past step made a timer expire before it was due.
    pub fn is_forced_timeout(&self, step: u64) -> bool {
        let is_forced = || {
            let previous = step.checked_sub(1)?;
            let mut replay = self.timeline.replay_before(previous).skip_to(previous)?;
            let before = replay.world().clone();
            let step = replay.step()?;
            let Choice::Expire(node, timer) = step.choice else { return None };
            let armed = before.host(node)?.timers.iter().find(|armed| armed.timer == timer)?;
            Some(step.at < armed.due)
        };
        is_forced().unwrap_or(false)
    }

    /// The settings behind a timer, each with its value: `Election timeout: 150ms`.
    pub fn timer_settings(&self, timer: &str) -> Vec<String> {
        let settings = &self.world.config().settings;
        let is_behind = |key: &str| {
            settings.behind_timers().any(|spec| spec.key == key && spec.timers.contains(&timer))
        };
        let forms = settings.form().into_iter().filter(|form| is_behind(&form.key));
        let line = |SettingForm { key, label, effective, .. }| match settings.granted(&key) {
            Some(granted) => format!("{label}: {granted} granted, {effective} asked for"),
            None => format!("{label}: {effective}"),
        };
        forms.map(line).collect()
    }

    /// Why the cluster is stalled, in at most 70 characters. None in a healthy run and during an
    /// ordinary election.
    pub fn diagnosis(&self) -> Option<String> {
        self.system.diagnosis(self.world)
    }

    /// The inspector's content for a selection.
    pub fn inspect(&self, selection: &Selection) -> Inspection {
        let actions = self.faults.actions(Some(selection));
        let inspection = match selection {
            Selection::Actor(id) => self.inspect_node(NodeId(*id)),
            Selection::Link(a, b) => self.inspect_link(NodeId(*a), NodeId(*b)),
            Selection::Packet(name) => self.inspect_packet(name),
        };
        Inspection { actions, ..inspection }
    }

    fn inspect_node(&self, node: NodeId) -> Inspection {
        let world = self.world;
        if world.host(node).is_none() {
            return Inspection { title: "Unknown node".to_owned(), ..Inspection::default() };
        }
        let system = world.config().system;
        let (subtitle, mut groups) =
            system.facts(world, self.timeline.playhead().run.observed(), node);
        groups.push(Self::machine_facts(world, node));
        if let Some(before) = self.previous_step() {
            let (_, mut old) = system.facts(before.world(), before.run().observed(), node);
            old.push(Self::machine_facts(before.world(), node));
            mark_changes(&mut groups, &old);
        }
        let is_client = world.config().roster.is_client(node);
        let command_line = self.system.spec().command_line;
        let examples = command_line.map_or(&[][..], |it| it.examples_of(world.config(), node));
        let command_input = match examples {
            [] => is_client.then(|| {
                let servers = world.config().roster.servers();
                CommandInput::KeyValueForm(servers.map(|node| world.name(node)).collect())
            }),
            commands => Some(CommandInput::CommandLine(commands)),
        };
        let (title, actions) = (world.display_name(node), Vec::new());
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
    fn previous_step(&self) -> Option<Replay> {
        let steps = self.world.steps().checked_sub(1)?;
        self.timeline.replay_before(steps).skip_to(steps)
    }

    fn inspect_packet(&self, name: &str) -> Inspection {
        let world = self.world;
        let found = self.faults.find_packet(name).and_then(|id| Some((id, world.packet(id)?)));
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
            source: world.config().message_source(&packet.message),
            ..Inspection::default()
        }
    }

    /// The route of a message and its arrival. `due` is none if the network will lose it.
    fn delivery_facts(
        &self,
        id: PacketId,
        sent: Micros,
        due: Option<Micros>,
        state: PacketState,
    ) -> FactGroup {
        let receiver = self.world.host(id.to());
        let arrives = match (state, due) {
            (PacketState::InFlight, None) => "never: it will be lost".to_owned(),
            (PacketState::InFlight, Some(due)) => show_us(due.0),
            (PacketState::Held(_), _) => "when it is released".to_owned(),
            (PacketState::Waiting, _) if self.world.active_faults().clogs(id.from(), id.to()) => {
                "when its link is unclogged".to_owned()
            }
            (PacketState::Waiting, _) if receiver.is_some_and(|receiver| !receiver.paused) => {
                "queued at a receiver with a slow CPU".to_owned()
            }
            (PacketState::Waiting, _) => "queued at a paused receiver".to_owned(),
        };
        let facts = vec![
            fact("From", self.world.display_name(id.from())),
            fact("To", self.world.display_name(id.to())),
            fact("Sent at", show_us(sent.0)),
            fact("Arrives at", arrives),
        ];
        FactGroup { title: "Delivery".to_owned(), facts }
    }

    fn inspect_link(&self, a: NodeId, b: NodeId) -> Inspection {
        let (from, to) = (self.world.display_name(a), self.world.display_name(b));
        let faults = self.world.active_faults();
        let state =
            |from, to| match (faults.blocks(from, to, self.faults.at), faults.clogs(from, to)) {
                (true, _) => "cut",
                (false, true) => "clogged: messages are queued",
                (false, false) => "open",
            };
        let delay = faults.delay(a, b).unwrap_or(self.world.setup().network.delay);
        let factor = faults.slowdown(a, b);
        let latency = if factor > 1 { format!("{delay}, × {factor}") } else { delay.to_string() };
        let in_flight = self.world.link_sample(a, b).total() + self.world.link_sample(b, a).total();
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
