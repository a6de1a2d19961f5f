//! An incremental model check, which the page runs in a worker so that it stays responsive.
//!
//! The worker, `web/shell/search.js`, requests one slice at a time and reports the progress.
//! Requests and responses are tab-separated text, so neither side needs a parser.

use run_format::SavedRun;
use verify::search::{Bounds, Disks, End, Exploration, ModelChecker, Progress, Timeouts};

use crate::settings::{set, size_key};

/// A model check in progress.
#[expect(missing_debug_implementations, reason = "it holds a trait object")]
pub struct ModelCheck(Exploration);

impl ModelCheck {
    /// Starts a model check. The request has tab-separated fields: the system, the injected bug,
    /// the invariant, the number of servers, and the maximum numbers of crashes, lost messages and
    /// states. An empty field takes the default for that bug; an empty invariant means all. The
    /// error is a message for the user.
    pub fn new(request: &str) -> Result<Self, String> {
        let (checker, run, bounds) = read(request)?;
        (checker.begin)(&run, &bounds).map(Self).map_err(|error| error.to_string())
    }

    /// Describes the bounds of this request in sentences.
    pub fn bounds(request: &str) -> Result<String, String> {
        read(request).map(|(_, _, bounds)| sentences(&bounds))
    }

    /// Visits about this many more states and returns the progress as tab-separated fields: the
    /// visited states, the steps, the depth, the frontier size, and `complete`, `bounded` or
    /// `found` at the end. After `found` come the invariant, the violation, and the counterexample:
    /// a line for each setting (key and value), and a line for each step (the time in microseconds,
    /// the index within that instant, the command).
    pub fn advance(&mut self, states: u32) -> String {
        let progress = self.0.advance(u64::from(states));
        progress_line(progress, &self.0)
    }
}

fn read(request: &str) -> Result<(ModelChecker, SavedRun, Bounds), String> {
    let mut parts = request.split('\t');
    let mut part = || parts.next().unwrap_or_default();
    let (system, bug, invariant) = (part(), part(), part());
    let (servers, crashes, drops, states) = (part(), part(), part(), part());
    let known = crate::find(system).and_then(|entry| Some((entry, entry.search?)));
    let (entry, checker) =
        known.ok_or_else(|| format!("Model checking is not supported for “{system}”"))?;
    let (mut run, mut bounds) = (checker.usual)((!bug.is_empty()).then_some(bug));
    if !servers.is_empty() {
        set(&mut run, &size_key(entry), servers);
    }
    if !invariant.is_empty() {
        bounds.invariant = Some(invariant.to_owned());
    }
    bounds.crashes = number(crashes, bounds.crashes)?;
    bounds.drops = number(drops, bounds.drops)?;
    bounds.states = number(states, bounds.states)?;
    Ok((checker, run, bounds))
}

fn sentences(bounds: &Bounds) -> String {
    let mut counted = match &bounds.timeouts {
        Timeouts::Any(max) => vec![(*max, "timeout".to_owned(), "s")],
        Timeouts::Each(all) => {
            all.iter().map(|(timer, max)| (*max, format!("{timer} timeout"), "s")).collect()
        }
    };
    counted.extend([
        (bounds.crashes, "crash".to_owned(), "es"),
        (bounds.drops, "lost message".to_owned(), "s"),
        (bounds.duplicates, "duplicate".to_owned(), "s"),
    ]);
    let allowed = counted
        .into_iter()
        .filter(|(max, ..)| 0 < *max)
        .map(|(max, noun, plural)| format!("{max} {noun}{}", if max == 1 { "" } else { plural }));
    let mut all = vec![match &*allowed.collect::<Vec<_>>().join(", ") {
        "" => "Bounds: no timeouts and no faults.".to_owned(),
        allowed => format!("Bounds: at most {allowed}."),
    }];
    if bounds.disks == Disks::Fast {
        all.push("Each fsync completes before any other event, except a crash.".to_owned());
    }
    if !bounds.workload.is_empty() {
        all.push(format!("Commands: “{}”.", bounds.workload.join("”, “")));
    }
    all.join(" ")
}

fn number<N: std::str::FromStr>(text: &str, default: N) -> Result<N, String> {
    if text.is_empty() {
        return Ok(default);
    }
    text.parse().map_err(|_| {
        format!("Invalid bound “{text}”; enter a whole number within the allowed range")
    })
}

fn progress_line(progress: Progress, checker: &Exploration) -> String {
    let Progress { states, steps, depth, frontier, end } = progress;
    let end = match end {
        None => "",
        Some(End::Complete) => "complete",
        Some(End::States | End::Depth) => "bounded",
        Some(End::Found) => "found",
    };
    let mut line = format!("{states}\t{steps}\t{depth}\t{frontier}\t{end}");
    if let Some(found) = checker.found() {
        let settings = found.run.config.iter();
        let settings = settings.map(|setting| format!("{} {}", setting.key, setting.value));
        let steps = found.run.interventions.iter();
        let steps = steps.map(|step| format!("{} {} {}", step.at_us, step.nth, step.words));
        for part in [found.invariant.to_owned(), found.words.clone(), lines(settings), lines(steps)]
        {
            line.push('\t');
            line.push_str(&part);
        }
    }
    line
}

fn lines(parts: impl Iterator<Item = String>) -> String {
    parts.collect::<Vec<_>>().join("\n")
}
