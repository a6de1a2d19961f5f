//! The outcome of the interventions: what differs from the baseline once the run has settled.

use protocol::Micros;
use sim::{Choice, Sentence, World, sentence};
use system_api::Cluster;
use verify::{Run, Violation};
use view_model::Narration;

use super::look_ahead::{ExclusiveRole, LookAhead, Takeover, duration};
use super::requests::{Scope, Summary};
use super::stops::{Caption, Stop, StopPosition};

/// The most characters that a caption has room for.
const LENGTH_MAX: usize = 130;

/// A run at the time of the outcome.
struct Ending<'a> {
    ahead: &'a LookAhead,
    run: &'a Run<Cluster>,
}

struct Outcome<'a> {
    origin: &'a LookAhead,
    actual: Ending<'a>,
    baseline: Ending<'a>,
    at: Micros,
    /// The time up to which a later violation in the baseline counts.
    script_end: Micros,
}

/// A difference between the runs.
struct Difference {
    /// What the actual run does.
    effect: Sentence,
    /// What the baseline does, as the end of a sentence that begins `Without the fault`.
    contrast: Sentence,
}

/// The last stop, at the time at which the runs have [`settled`]. `runs` are the actual run and the
/// baseline, each with its state at that time.
pub(super) fn stop(
    origin: &LookAhead,
    runs: [(&LookAhead, &Run<Cluster>); 2],
    at: Micros,
    script_end: Micros,
) -> Stop {
    let [actual, baseline] = runs.map(|(ahead, run)| Ending { ahead, run });
    let position = StopPosition { at, step: Some(actual.run.world().steps()) };
    let outcome = Outcome { origin, actual, baseline, at, script_end };
    Stop { position, caption: Caption::Text(Narration::new(outcome.sentence(), "")) }
}

/// When the requests so far are answered, and a timeout would have shown. `last` is the time of
/// the stop before the outcome.
pub(super) fn settled(
    origin: &LookAhead,
    runs: [&LookAhead; 2],
    last: Micros,
    script_end: Micros,
) -> Micros {
    let ([actual, baseline], config) = (runs, origin.run.world().config());
    let next = Micros(last.0 + 1);
    if actual.run.violations().iter().any(|it| it.at == last) {
        return next;
    }
    let busy = last.max(actual.record.last_command);
    let answered = runs.into_iter().filter_map(|it| it.record.requests.last_end(busy));
    let averted =
        new_violation(origin, &baseline.run).map(|it| it.at).filter(|at| *at <= script_end);
    let quiet_us = answered.chain(averted).fold(busy, Micros::max).0 + origin.record.hop_us;
    let timeout_us = config.system.peer_timeout(config).map_or(0, |it| it.0);
    let waited_us = actual.record.last_command.max(actual.record.last_intervention()).0
        + (3 * timeout_us).max(5 * origin.record.tolerance_us());
    Micros(quiet_us.max(waited_us)).min(baseline.record.end).max(next)
}

/// The first violation since the origin.
fn new_violation<'a>(origin: &LookAhead, run: &'a Run<Cluster>) -> Option<&'a Violation> {
    run.violations().get(origin.run.violations().len())
}

impl Outcome<'_> {
    fn world(&self) -> &World<Cluster> {
        self.actual.run.world()
    }

    /// The first difference with its contrast, and as many others as fit.
    fn sentence(&self) -> Sentence {
        let (world, cause) = (self.world(), self.cause());
        if let Some(Difference { effect, contrast }) = self.violation() {
            let text = sentence!(world, "{} Without {cause}{}", effect, contrast);
            // An invariant may hold only because nothing happens any more.
            let stall = self.diagnosis().map(|it| it.effect).filter(|it| fits(&[it, &text]));
            return Sentence::join(stall.into_iter().chain([text]), " ");
        }
        let (scope, requests) = self.requests();
        let service = self.service(scope, &requests);
        let [mut served, usual] =
            requests.each_ref().map(|it| served(scope, it).filter(|_| service.is_none()));
        let mut others: Vec<Difference> = ExclusiveRole::ALL
            .into_iter()
            .filter_map(|it| self.takeover(it))
            .chain(self.diagnosis())
            .collect();
        if others.is_empty() {
            others.extend(self.state());
        }
        let mut differences = service.into_iter().chain(others);
        let (mut text, ending) = if let Some(Difference { effect, contrast }) = differences.next() {
            let ending = sentence!(world, " Without {cause}{}", contrast);
            let short = || format!(" Without {cause}, the result differs.").into();
            let ending = if fits(&[&effect, &ending]) { ending } else { short() };
            (effect, ending)
        } else {
            served.take_if(|it| Some(&*it) != usual.as_ref());
            let state = world.config().system.narrate(world).headline;
            (state, format!(" The same is true without {cause}.").into())
        };

        for effect in differences.map(|it| it.effect) {
            if fits(&[&text, &effect, &ending]) {
                text = Sentence::join([text, effect], " ");
            }
        }
        text.append(&ending);
        match served.filter(|it| fits(&[it, &text])) {
            Some(served) => Sentence::join([served, text], " "),
            None => text,
        }
    }

    /// What the baseline lacks.
    fn cause(&self) -> &'static str {
        let choices =
            || self.actual.ahead.record.interventions.iter().map(|(_, step)| &step.choice);
        let is_fault = |it: &Choice<_>| matches!(it, Choice::Fault(fault) if !fault.is_repair());
        let is_repair = |it: &Choice<_>| matches!(it, Choice::Fault(fault) if fault.is_repair());
        let [one, many] = if choices().all(is_fault) {
            ["the fault", "the faults"]
        } else if choices().all(is_repair) {
            ["the repair", "the repairs"]
        } else {
            ["the intervention", "the interventions"]
        };
        if choices().count() == 1 { one } else { many }
    }

    fn violation(&self) -> Option<Difference> {
        let of = |run: &Run<Cluster>, name| {
            run.violations().iter().find(|it| it.invariant.name == name).map(|it| it.at)
        };
        let Some(violation) = new_violation(self.origin, self.actual.run) else {
            let name = new_violation(self.origin, self.baseline.run)?.invariant.name;
            let effect = of(self.actual.run, name).is_none().then(|| format!("{name} holds."))?;
            return Some(Difference {
                effect: effect.into(),
                contrast: ", it is violated.".into(),
            });
        };
        let name = violation.invariant.name;
        let contrast = match of(&self.baseline.ahead.run, name) {
            None => ", it holds.",
            Some(at) if at <= self.at.max(self.script_end) => ", it is violated too.",
            Some(_) => ", it holds for longer.",
        };
        Some(Difference {
            effect: format!("{name} is violated.").into(),
            contrast: contrast.into(),
        })
    }

    /// The requests that count, and how they fared in the actual run and in the baseline.
    fn requests(&self) -> (Scope, [Summary; 2]) {
        let (config, runs) = (self.world().config(), [self.actual.ahead, self.baseline.ahead]);
        // Only the invariants of a replicated log show that no write was lost.
        let has_log =
            config.system.log().is_some() && config.election().is_some_and(|it| !it.is_embedded());
        let has_write = runs.iter().any(|it| it.record.requests.has_write(self.at));
        let scope = if has_log && has_write { Scope::Writes } else { Scope::All };
        let interval = [self.origin.record.end, self.at];
        let usual_us =
            self.baseline.ahead.record.requests.summary(scope, interval, u64::MAX).slowest_us;
        let timeout_us =
            usual_us.max(self.origin.record.tolerance_us()) + self.origin.record.tolerance_us();
        (scope, runs.map(|it| it.record.requests.summary(scope, interval, timeout_us)))
    }

    /// How the clients fare, if that differs.
    fn service(&self, scope: Scope, both: &[Summary; 2]) -> Option<Difference> {
        let ([actual, baseline], [one, many, title]) = (both, nouns(scope));
        let unserved = |it: &Summary| format!("{} of {}", it.unserved, it.unserved + it.succeeded);
        let (stall, fate) = (duration(actual.stall_us), fate(scope, actual));
        // With an injected bug, a loss may show only after a later repair.
        let is_safe = self.world().config().settings.bug().is_none()
            && new_violation(self.origin, &self.actual.ahead.run).is_none();
        let effect = match actual.stopped_us {
            _ if (actual.succeeded, actual.unserved, actual.failed, baseline.unserved)
                == (0, 1, 1, 0) =>
            {
                format!("The {one} {fate}.")
            }
            Some(us) if baseline.stopped_us.is_none() || actual.succeeded < baseline.succeeded => {
                format!("{title} have stopped: none has succeeded for {}.", duration(us))
            }
            None if is_slowed(both, self.origin) => match (actual.unserved, scope) {
                (0, Scope::Writes) if is_safe => {
                    format!("Writes stopped for {stall}, and none was lost.")
                }
                (0, _) => format!("{title} stopped for {stall}, and none failed."),
                _ => format!("{title} stopped for {stall}, and {} {fate}.", unserved(actual)),
            },
            _ if baseline.unserved < actual.unserved => {
                format!("{} {many} {fate}.", unserved(actual))
            }
            None if baseline.stopped_us.is_some() && actual.unserved == 0 => {
                served(scope, actual)?.into()
            }
            Some(_) | None => return None,
        };
        let slowest = duration(baseline.slowest_us);
        let contrast = match (baseline.succeeded, baseline.unserved) {
            (0, 0) => format!(", there is no {one}."),
            (1, 0) => format!(", the {one} takes {slowest}."),
            (_, 0) => format!(", each {one} takes at most {slowest}."),
            (0, _) => ", none succeeds.".to_owned(),
            (1, _) => format!(", 1 of {} succeeds.", baseline.unserved + 1),
            (succeeded, unserved) => format!(", {succeeded} of {} succeed.", succeeded + unserved),
        };
        Some(Difference { effect: effect.into(), contrast: contrast.into() })
    }

    /// Who has gained a role and still has it, if that differs.
    fn takeover(&self, role: ExclusiveRole) -> Option<Difference> {
        let world = self.world();
        let [actual, baseline] = [&self.actual, &self.baseline].map(|ending| {
            let nodes = role.nodes(ending.run.world());
            let lasts =
                |it: &&Takeover| it.role == role && it.at <= self.at && nodes.contains(it.node);
            ending.ahead.record.takeovers.iter().rfind(lasts)
        });
        let is_same = actual.zip(baseline).is_some_and(|(a, b)| {
            a.node == b.node && a.at.0.abs_diff(b.at.0) <= self.origin.record.tolerance_us()
        });
        let Takeover { at, node, .. } = actual.filter(|_| !is_same)?;
        let (before, elapsed) =
            (role.nodes(self.origin.run.world()), self.actual.ahead.record.elapsed(*at));
        let effect = match (before.first(), role) {
            (Some(previous), ExclusiveRole::Leader) if previous == *node => {
                sentence!(world, "{} became the leader again after {elapsed}.", node)
            }
            (Some(previous), ExclusiveRole::Holder) if previous == *node => return None,
            (Some(previous), _) => {
                sentence!(world, "{} took over from {} after {elapsed}.", node, previous)
            }
            (None, ExclusiveRole::Leader) => {
                sentence!(world, "{} became the leader after {elapsed}.", node)
            }
            (None, ExclusiveRole::Holder) => {
                sentence!(world, "{} got its turn after {elapsed}.", node)
            }
        };
        // Plain names, so that the spotlight stays on the actual run.
        let names = role.nodes(self.baseline.run.world()).first().map(|it| world.name(it));
        let contrast = match (baseline, names, role) {
            (Some(it), ..) => format!(
                ", {} takes over after {}.",
                world.name(it.node),
                self.actual.ahead.record.elapsed(it.at)
            ),
            (None, Some(name), ExclusiveRole::Leader) => format!(", {name} still leads."),
            (None, Some(name), ExclusiveRole::Holder) => format!(", it is still {name}'s turn."),
            (None, None, ExclusiveRole::Leader) => ", there is no leader.".to_owned(),
            (None, None, ExclusiveRole::Holder) => ", it is no client's turn.".to_owned(),
        };
        Some(Difference { effect, contrast: contrast.into() })
    }

    /// Why the system is stalled, if that differs.
    fn diagnosis(&self) -> Option<Difference> {
        let system = self.world().config().system;
        let [actual, baseline] =
            [&self.actual, &self.baseline].map(|it| system.diagnosis(it.run.world()));
        let effect = format!("{}.", actual.filter(|it| Some(it) != baseline.as_ref())?);
        Some(Difference { effect: effect.into(), contrast: self.baseline_state() })
    }

    /// The system's own summary of its state, if that differs.
    fn state(&self) -> Option<Difference> {
        let system = self.world().config().system;
        let [effect, baseline] =
            [&self.actual, &self.baseline].map(|it| system.narrate(it.run.world()).headline);
        (effect != baseline).then(|| Difference { effect, contrast: self.baseline_state() })
    }

    fn baseline_state(&self) -> Sentence {
        let world = self.baseline.run.world();
        format!(": {}", world.config().system.narrate(world).headline).into()
    }
}

fn fits(parts: &[&Sentence]) -> bool {
    parts.iter().map(|it| it.chars().count()).sum::<usize>() < LENGTH_MAX
}

/// Whether the clients of the actual run waited much longer than those of the baseline.
fn is_slowed([actual, baseline]: &[Summary; 2], origin: &LookAhead) -> bool {
    let usual_us = baseline.stall_us.max(baseline.slowest_us).max(origin.record.tolerance_us());
    0 < actual.succeeded && usual_us + origin.record.tolerance_us() < actual.stall_us
}

/// What became of the unserved requests, as the rest of a sentence about them.
fn fate(scope: Scope, Summary { unserved, failed, unknown, .. }: &Summary) -> &'static str {
    let [one, many] = if scope == Scope::Writes && unknown == unserved {
        ["has an unknown outcome", "have an unknown outcome"]
    } else if failed == unserved {
        ["ended with an error"; 2]
    } else if *failed == 0 {
        ["is still waiting", "are still waiting"]
    } else {
        ["got an error or no reply"; 2]
    };
    if *unserved == 1 { one } else { many }
}

/// Says that all requests succeeded, if there are any and they did.
fn served(scope: Scope, summary: &Summary) -> Option<Sentence> {
    let [one, many, _] = nouns(scope);
    let text = match (summary.succeeded, summary.unserved) {
        (1, 0) => format!("The {one} succeeded."),
        (2, 0) => format!("Both {many} succeeded."),
        (count @ 3.., 0) => format!("All {count} {many} succeeded."),
        _ => return None,
    };
    Some(text.into())
}

/// The singular, the plural, and the plural at the start of a sentence.
const fn nouns(scope: Scope) -> [&'static str; 3] {
    match scope {
        Scope::Writes => ["write", "writes", "Writes"],
        Scope::All => ["request", "requests", "Requests"],
    }
}
