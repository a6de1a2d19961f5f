//! Records the actions of a run up to the event, and builds its variants without some candidates.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use protocol::{Micros, NodeSet};
use run_format::{Action, Intervention, SavedRun, Setting, Trigger};
use scene::Order;
use sim::{Choice, Event, Fault, LossReason, PacketId, SelectiveLoss, Step};
use system_api::whiteboard::{Move, stored_text};
use system_api::{Cluster, Config, Message, Node, ParsedCommand, command_text};
use verify::{ActionState, Run};

use super::candidates::{
    Candidate, Removal, action_kind, affected_message, message_sentence, of_move, of_settings,
};
use super::effect::Effect;
use super::report::CauseKind;
use super::search::{Timing, Trial};
use crate::wording::actions::Sentences;

/// How many of the latest random losses are candidates.
const LOSSES_MAX: usize = 12;

/// A run up to the event.
pub(super) struct Record {
    pub(super) saved: SavedRun,
    /// Its settings and its nodes.
    config: Config,
    /// Whether each command on the whiteboard follows the one before it at once, instead of keeping its
    /// time. A replay without a wait then lacks its time, too.
    has_no_gaps: bool,
    pub(super) ends_on_whiteboard: bool,
    /// The faults, repairs and commands that made a step, in order.
    actions: Vec<RecordedAction>,
    /// The requests of a suspended script that were due, but whose clients were down or paused. A
    /// replay without that fault sends them.
    unsent: Vec<Intervention>,
    /// The indices of the script's actions that had finished by then.
    finished: Vec<usize>,
    pub(super) candidates: Vec<Candidate>,
}

struct RecordedAction {
    /// Its exact moment and its command, with node names in place of roles.
    intervention: Intervention,
    /// Its index in the script. None for an intervention, on the whiteboard, and after a suspension.
    scripted: Option<usize>,
    /// The move, if it is one.
    made: Option<Rc<Move>>,
}

/// The state of a recording between two steps.
#[derive(Default)]
pub(super) struct Recorder {
    interventions_done: usize,
    /// Whether each action of the script was done before the last step.
    done: Vec<bool>,
    /// Whether the run was on the whiteboard before the last step.
    is_on_whiteboard: bool,
    in_flight: BTreeMap<PacketId, Message>,
    losses: VecDeque<Candidate>,
}

impl Record {
    pub(super) const fn new(saved: SavedRun, config: Config, effect: &Effect) -> Self {
        Self {
            saved,
            config,
            // An interval is recognised by its time.
            has_no_gaps: effect.is_violation(),
            ends_on_whiteboard: false,
            actions: Vec::new(),
            unsent: Vec::new(),
            finished: Vec::new(),
            candidates: Vec::new(),
        }
    }

    /// Whether the script reacts to the run, by waiting for a condition or by naming a role.
    pub(super) fn has_conditions(&self) -> bool {
        let Some(last) = self.last_scripted() else { return false };
        let waits = |action: &Action| matches!(&action.trigger, Trigger::When(it) if it != Trigger::IMMEDIATELY);
        let has_role = |action: &RecordedAction| {
            let written = action.scripted.map(|index| &self.saved.script[index].statement);
            written.is_some_and(|it| *it != action.intervention.command)
        };
        self.saved.script[..=last].iter().any(waits) || self.actions.iter().any(has_role)
    }

    fn last_scripted(&self) -> Option<usize> {
        self.actions.iter().filter_map(|action| action.scripted).max()
    }

    /// The run of a trial. It has no captions, and no action that followed the event.
    pub(super) fn variant(&self, trial: &Trial) -> SavedRun {
        let SavedRun { system, config, program, network, fsync, seed, clock, .. } = &self.saved;
        let default = SavedRun::new(system);
        let mut run = SavedRun {
            config: config.clone(),
            program: program.clone(),
            network: *network,
            fsync: *fsync,
            seed: seed.wrapping_add(trial.seed_offset),
            clock: *clock,
            ..default.clone()
        };
        let mut is_kept = vec![true; self.actions.len()];
        let mut further_hearers = vec![NodeSet::default(); self.actions.len()];
        for candidate in &trial.removed {
            match &self.candidates[*candidate].removal {
                Removal::Action(index) => is_kept[*index] = false,
                Removal::LeavingOut(index, node) => _ = further_hearers[*index].insert(*node),
                Removal::Delivery(delivery) => run.interventions.push(delivery.clone()),
                Removal::Settings(keys) => run.config.retain(|it| !keys.contains(&it.key)),
                Removal::Switch(key) => {
                    run.config.retain(|it| it.key != *key);
                    run.config.push(Setting { key: (*key).to_owned(), value: "off".to_owned() });
                }
                Removal::Latency => run.network.delay = default.network.delay,
                Removal::Loss => run.network.loss_permille = 0,
                Removal::Fsync => run.fsync = default.fsync,
            }
        }
        if trial.timing == Timing::Scripted {
            run.script = self.script(&is_kept);
        }
        run.interventions.extend(self.interventions(&is_kept, &further_hearers, trial.timing));
        run.interventions.extend_from_slice(&self.unsent);
        run.interventions.order_by_key(|it| (it.at_us, it.nth));
        run
    }

    /// The script with the commands that are kept. The other actions keep their triggers, because
    /// later ones wait for them.
    fn script(&self, is_kept: &[bool]) -> Vec<Action> {
        let mut commands = vec![""; self.saved.script.len()];
        for (action, _) in self.actions.iter().zip(is_kept).filter(|(_, is_kept)| **is_kept) {
            if let Some(index) = action.scripted {
                commands[index] = &self.saved.script[index].statement;
            }
        }
        let last = self.last_scripted();
        let needed = self.finished.iter().filter(|index| Some(**index) <= last);
        needed
            .map(|index| {
                Action::new(self.saved.script[*index].trigger.clone(), commands[*index], "")
            })
            .collect()
    }

    /// The actions that are kept and happen at their recorded times.
    fn interventions(
        &self,
        is_kept: &[bool],
        further_hearers: &[NodeSet],
        timing: Timing,
    ) -> Vec<Intervention> {
        let (mut kept, mut instant_us, mut removed) = (Vec::new(), 0, 0);
        for (index, RecordedAction { intervention, scripted, made }) in
            self.actions.iter().enumerate()
        {
            if intervention.at_us != instant_us {
                (instant_us, removed) = (intervention.at_us, 0);
            }
            if !is_kept[index] {
                removed += 1;
            } else if timing == Timing::Recorded || scripted.is_none() {
                let command = match made {
                    Some(made) => {
                        let hearers = further_hearers[index].iter();
                        stored_text(
                            &self.config,
                            &hearers.fold(Move::clone(made), Move::with_hearer),
                        )
                    }
                    None => intervention.command.clone(),
                };
                kept.push(Intervention {
                    at_us: instant_us,
                    nth: intervention.nth - removed,
                    command,
                });
            }
        }
        kept
    }

    /// Adds an action that has happened on the whiteboard.
    fn push_by_hand(&mut self, mut intervention: Intervention, made: Option<Rc<Move>>) {
        if let Some(RecordedAction { intervention: last, .. }) = self.actions.last()
            && (self.has_no_gaps || last.at_us == intervention.at_us)
        {
            (intervention.at_us, intervention.nth) = (last.at_us, last.nth + 1);
        }
        self.actions.push(RecordedAction { intervention, scripted: None, made });
    }
}

impl Recorder {
    /// Records the step that the run has just made.
    pub(super) fn observe(
        &mut self,
        run: &Run<Cluster>,
        step: &Step<Node>,
        events: &[Event<Node>],
        record: &mut Record,
    ) {
        let scripted = self.new_action(run, &record.saved);
        let is_intervention = run.is_intervention(self.interventions_done);
        self.interventions_done = run.interventions_done();
        let was_on_whiteboard =
            std::mem::replace(&mut self.is_on_whiteboard, run.world().is_whiteboard());
        if let Some((planned, steps_made)) = run.last_move() {
            if let (ParsedCommand::Move(made), 1) = (&planned.command, steps_made) {
                // The first step of a move that stops the clock does only that.
                let intervention = intervention(run, &step.choice);
                if !was_on_whiteboard {
                    let intervention = intervention.clone();
                    record.actions.push(RecordedAction {
                        intervention,
                        scripted: None,
                        made: None,
                    });
                }
                record.candidates.extend(of_move(run.world(), planned, made, record.actions.len()));
                record.push_by_hand(intervention, Some(Rc::clone(made)));
            }
        } else if is_intervention || scripted.is_some() {
            let intervention = intervention(run, &step.choice);
            record.candidates.extend(self.candidate(run, step, record));
            if was_on_whiteboard {
                record.push_by_hand(intervention, None);
            } else {
                // A suspended script sends its requests at fixed times.
                let scripted = scripted.filter(|index| run.rescheduled(*index).is_none());
                record.actions.push(RecordedAction { intervention, scripted, made: None });
            }
        }
        for event in events {
            if let Event::Sent(id) = event {
                self.in_flight.extend(run.world().packet(*id).map(|it| (*id, it.message.clone())));
            } else if let Event::Lost { packet, reason } = event {
                if *reason == LossReason::Random {
                    self.record_loss(run, *packet);
                }
                self.in_flight.remove(packet);
            }
        }
        if let Choice::Deliver(id) = &step.choice {
            self.in_flight.remove(id);
        }
    }

    /// Completes the record with the run at the event.
    pub(super) fn finish(self, run: &Run<Cluster>, record: &mut Record) {
        let states = run.actions().iter().enumerate();
        let finished =
            states.filter(|(_, it)| matches!(it, ActionState::Done(_) | ActionState::Refused(_)));
        record.finished = finished.map(|(index, _)| index).collect();
        let unsent = |(index, state): (usize, &ActionState)| {
            let is_done = matches!(state, ActionState::Done(_));
            let at_us = run.rescheduled(index)?.0;
            let command = record.saved.script[index].command().to_owned();
            (!is_done && at_us <= record.saved.until_us).then_some(Intervention {
                at_us,
                nth: 0,
                command,
            })
        };
        record.unsent = run.actions().iter().enumerate().filter_map(unsent).collect();
        record.ends_on_whiteboard = self.is_on_whiteboard;
        record.candidates.extend(self.losses);
        record.candidates.extend(of_settings(&record.saved, run.world().config()));
    }

    /// The index of the script's action that made the last step.
    fn new_action(&mut self, run: &Run<Cluster>, saved: &SavedRun) -> Option<usize> {
        self.done.resize(saved.script.len(), false);
        let mut found = None;
        for (index, (state, was_done)) in run.actions().iter().zip(&mut self.done).enumerate() {
            let is_new =
                matches!(state, ActionState::Done(_)) && !std::mem::replace(was_done, true);
            if is_new && !saved.script[index].command().is_empty() {
                found = Some(index);
            }
        }
        found
    }

    fn candidate(
        &self,
        run: &Run<Cluster>,
        step: &Step<Node>,
        record: &Record,
    ) -> Option<Candidate> {
        let world = run.world();
        let kind = action_kind(world.config(), &step.choice)?;
        let fault = if let Choice::Fault(fault) = &step.choice { Some(&**fault) } else { None };
        let labelled = fault
            .and_then(affected_message)
            .and_then(|(id, fate)| Some(message_sentence(world, id, &self.label(run, id)?, fate)));
        let commands = world.config().system.spec().command_line;
        let changes_members = matches!((&step.choice, commands), (Choice::Command(_, command), Some(commands)) if commands.changes_members(command));
        Some(Candidate {
            kind,
            changes_members,
            is_by_hand: world.is_whiteboard(),
            text: labelled.unwrap_or_else(|| Sentences::of(world).choice_sentence(&step.choice)),
            name: format!("“{}”", command_text(world.config(), &step.choice)),
            moment: Some((world.steps(), step.at.0)),
            removal: Removal::Action(record.actions.len()),
            is_lossy: matches!(
                fault,
                Some(
                    Fault::Loss(..1_000)
                        | Fault::SelectiveLoss(SelectiveLoss { permille: ..1_000, .. })
                )
            ),
        })
    }

    fn record_loss(&mut self, run: &Run<Cluster>, id: PacketId) {
        let (world, Some(label)) = (run.world(), self.label(run, id)) else { return };
        if self.losses.len() == LOSSES_MAX {
            self.losses.pop_front();
        }
        self.losses.push_back(Candidate {
            kind: CauseKind::LostMessage,
            text: message_sentence(world, id, &label, "lost"),
            name: format!("the loss of a message to {}", world.display_name(id.to())),
            moment: Some((world.steps(), world.now().0)),
            removal: Removal::Delivery(intervention(run, &Fault::DeliverNow(id).into())),
            is_lossy: false,
            changes_members: false,
            is_by_hand: false,
        });
    }

    fn label(&self, run: &Run<Cluster>, id: PacketId) -> Option<String> {
        Some(run.world().config().system.message_view(self.in_flight.get(&id)?).label)
    }
}

/// The intervention that makes this choice in place of the last step of a run.
fn intervention(run: &Run<Cluster>, choice: &Choice<Node>) -> Intervention {
    let (world, Micros(at_us)) = (run.world(), run.world().now());
    Intervention { at_us, nth: world.nth() - 1, command: command_text(world.config(), choice) }
}
