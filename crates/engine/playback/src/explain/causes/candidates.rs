//! The candidates for a cause: what each is called, and what its removal changes in a run.

use protocol::NodeId;
use run_format::{Intervention, SavedRun};
use sim::delay::Delay;
use sim::{Choice, Fault, PacketId, Sentence, World, sentence};
use system_api::whiteboard::{Hearers, Move, stored_text};
use system_api::{Cluster, Config, Node};
use verify::PlannedMove;
use view_model::{Bug, SettingForm, SettingKind};

use super::report::CauseKind;

/// The settings that make clients send requests by themselves. Restoring one in a scripted run would
/// add requests, not remove a cause.
const WORKLOAD_KEYS: [&str; 2] = ["think", "requests"];

/// Something that may have caused the event.
pub(super) struct Candidate {
    pub(super) kind: CauseKind,
    pub(super) text: Sentence,
    /// A short name: `crash s1`.
    pub(super) name: String,
    /// Its step and time. None for a bug or a setting.
    pub(super) moment: Option<(u64, u64)>,
    pub(super) removal: Removal,
    /// Whether it makes the network lose some messages, so that it is of interest which.
    pub(super) is_lossy: bool,
    pub(super) changes_members: bool,
    /// Whether it happened on the whiteboard, where nothing is a matter of timing.
    pub(super) is_by_hand: bool,
}

/// How a replay omits a candidate.
pub(super) enum Removal {
    /// It skips the recorded action with this index.
    Action(usize),
    /// This node hears the recorded move with this index.
    LeavingOut(usize, NodeId),
    /// It delivers the message, with this intervention.
    Delivery(Intervention),
    /// It has the defaults of the settings with these keys.
    Settings(Vec<String>),
    /// It has the switch with this key off.
    Switch(&'static str),
    /// It has the default network latency.
    Latency,
    /// It has no random loss.
    Loss,
    /// It has the default fsync latency.
    Fsync,
}

impl Candidate {
    /// Whether it is the number of servers.
    pub(super) fn is_size(&self) -> bool {
        matches!(&self.removal, Removal::Settings(keys) if keys == &[run_format::syntax::SIZE_KEY])
    }

    fn setting(kind: CauseKind, text: String, name: String, removal: Removal) -> Self {
        let is_lossy = matches!(removal, Removal::Loss);
        Self {
            kind,
            text: text.into(),
            name,
            moment: None,
            removal,
            is_lossy,
            changes_members: false,
            is_by_hand: false,
        }
    }
}

/// The kind of an action as a cause. None for a repair, a step that is scheduled by hand, and the way
/// to or from the whiteboard.
pub(super) fn action_kind(config: &Config, choice: &Choice<Node>) -> Option<CauseKind> {
    match choice {
        Choice::Fault(fault) if fault.is_repair() || matches!(**fault, Fault::DeliverNow(_)) => {
            None
        }
        Choice::Fault(fault) if matches!(**fault, Fault::Whiteboard | Fault::Live) => None,
        Choice::Fault(fault) if matches!(**fault, Fault::Drop(_)) => Some(CauseKind::LostMessage),
        Choice::Fault(_) => Some(CauseKind::Fault),
        Choice::Command(_, command) => match config.harmless_command(command) {
            Some(_) => Some(CauseKind::Fault),
            None => Some(CauseKind::Command),
        },
        Choice::Expire(..) => Some(CauseKind::Command),
        Choice::Start(_) | Choice::Deliver(_) | Choice::Sync(_) | Choice::DetectDisconnect(..) => {
            None
        }
    }
}

/// The move that has begun with the last step, and each node that it leaves out. `index` is that of its
/// recorded action.
pub(super) fn of_move(
    world: &World<Cluster>,
    planned: &PlannedMove<Cluster>,
    made: &Move,
    index: usize,
) -> Vec<Candidate> {
    let candidate = |kind, text, name, removal| Candidate {
        kind,
        text,
        name,
        moment: Some((world.steps(), world.now().0)),
        removal,
        is_lossy: false,
        changes_members: false,
        is_by_hand: true,
    };
    let name = format!("“{}”", stored_text(world.config(), made));
    let text = planned.caption.summary.clone();
    let mut candidates = vec![candidate(CauseKind::Command, text, name, Removal::Action(index))];
    let Hearers::Only(hearers) = made.hearers else { return candidates };
    for node in planned.audience.missed.without(hearers).iter() {
        let text = if made.act.is_wait() {
            sentence!(world, "{} is out of touch while time passes.", node)
        } else {
            sentence!(world, "{} does not hear it when {}.", node, planned.caption.action)
        };
        let name = format!("leaving out {}", world.display_name(node));
        let removal = Removal::LeavingOut(index, node);
        candidates.push(candidate(CauseKind::LostMessage, text, name, removal));
    }
    candidates
}

/// The message that a fault acts on, and what becomes of it.
#[expect(clippy::wildcard_enum_match_arm, reason = "most faults act on no single message")]
pub(super) fn affected_message(fault: &Fault) -> Option<(PacketId, &'static str)> {
    match *fault {
        Fault::Drop(id) => Some((id, "dropped")),
        Fault::Hold(id) => Some((id, "held")),
        Fault::Duplicate(id) | Fault::Replay(id, _) => Some((id, "duplicated")),
        _ => None,
    }
}

pub(super) fn message_sentence(
    world: &World<Cluster>,
    id: PacketId,
    label: &str,
    fate: &str,
) -> Sentence {
    sentence!(world, "“{label}” from {} to {} is {fate}.", id.from(), id.to())
}

/// The injected bug, and the settings of a run that may be causes.
pub(super) fn of_settings(saved: &SavedRun, config: &Config) -> Vec<Candidate> {
    let forms = config.settings.form();
    let setting = |form: &SettingForm| {
        let without = config_without(saved, config, &form.key);
        if let Some(bug) = config.settings.bug().filter(|bug| bug.name == form.value) {
            return Some(of_bug(bug, form, without.as_ref()));
        }
        let without = without.filter(|it| {
            !WORKLOAD_KEYS.contains(&form.key.as_str())
                && (it.roster == config.roster || is_too_small(config, it, &form.key))
        })?;
        let default = without.settings.form().into_iter().find(|it| it.key == form.key)?;
        (default.effective != form.effective).then(|| {
            let (value, default) = (value_label(form), value_label(&default));
            let text = format!("{}: {value}, instead of {default}.", form.label);
            let name = format!("{} = {}", form.key, form.value);
            Candidate::setting(
                CauseKind::Setting,
                text,
                name,
                Removal::Settings(vec![form.key.clone()]),
            )
        })
    };
    let set = forms.iter().filter(|form| saved.config.iter().any(|it| it.key == form.key));
    set.filter_map(setting).chain(of_switches(config)).chain(of_network(saved)).collect()
}

/// The switches behind timers that are on by default.
fn of_switches(config: &Config) -> impl Iterator<Item = Candidate> {
    config.settings.behind_timers().filter(|spec| spec.default == "on").map(|spec| {
        let text = format!("{} is on, as it is by default.", spec.label);
        Candidate::setting(CauseKind::Setting, text, spec.key.to_owned(), Removal::Switch(spec.key))
    })
}

/// Whether the run has only some of the default's servers, and that may be the cause. With any other
/// change of its nodes, its actions would mean something else.
fn is_too_small(config: &Config, default: &Config, key: &str) -> bool {
    let (few, all) = (&config.roster, &default.roster);
    // A larger cluster would only hide a bug from faults that were chosen for a small one.
    let may_matter = config.settings.bug().is_none_or(|bug| bug.needs.iter().any(|it| it.0 == key));
    may_matter
        && few.voters().count() < all.voters().count()
        && (0..few.count()).all(|node| all.node(&few.name(NodeId(node))).is_some())
}

/// Settings that are valid only with the bug are removed with it.
fn of_bug(bug: &Bug, form: &SettingForm, without: Option<&Config>) -> Candidate {
    let needed = bug.needs.iter().filter(|_| without.is_none()).map(|(key, _)| (*key).to_owned());
    let removal = Removal::Settings(needed.chain([form.key.clone()]).collect());
    let text = format!("Injected bug: {}.", bug.label);
    Candidate::setting(CauseKind::Bug, text, "the injected bug".to_owned(), removal)
}

/// Random loss, and latencies of more than twice the default.
fn of_network(saved: &SavedRun) -> Vec<Candidate> {
    let (default, mut found) = (SavedRun::new(&saved.system), Vec::new());
    let median_us = |delay: Delay| delay.draw(u64::MAX / 2);
    let latencies = [
        ("Network latency", saved.network.delay, default.network.delay, Removal::Latency),
        ("fsync latency", saved.fsync, default.fsync, Removal::Fsync),
    ];
    for (label, delay, default, removal) in latencies {
        if 2 * median_us(default) < median_us(delay) {
            let text = format!("{label}: {}, instead of {}.", delay.describe(), default.describe());
            let name = format!("the high {}", label.to_lowercase());
            found.push(Candidate::setting(CauseKind::Setting, text, name, removal));
        }
    }
    if let permille @ 1.. = saved.network.loss_permille {
        let text = format!(
            "The network drops {} of all messages.",
            crate::wording::actions::percent(permille)
        );
        let name = "message loss".to_owned();
        found.push(Candidate::setting(CauseKind::Setting, text, name, Removal::Loss));
    }
    found
}

fn config_without(saved: &SavedRun, config: &Config, key: &str) -> Option<Config> {
    let others = saved.config.iter().filter(|it| it.key != key).cloned().collect();
    let program = saved.program.clone();
    let run = SavedRun { config: others, program, ..SavedRun::new(&saved.system) };
    let mut without = Config::read(config.system, &run).ok()?;
    without.roster.set_display_names(saved.names.clone());
    Some(without)
}

fn value_label(form: &SettingForm) -> String {
    let SettingKind::Choice(choices) = &form.kind else { return form.effective.clone() };
    let choice = choices.iter().find(|(value, _)| *value == form.value);
    format!("“{}”", choice.map_or(&form.value, |(_, label)| label))
}
