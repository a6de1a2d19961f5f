//! A problem: requests, invariants and lanes that a teacher writes in JavaScript.
//!
//! It runs in a context of its own, so the servers' code cannot change it. To the engine that
//! context is one more node, with the same limits: its main file is `problem/judge.js`, which gives
//! the problem its interface, takes each step of the run as a message, and reports the findings.
//! So a [`Judge`] is a history like a server's, and rewinding runs no code.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use javascript_wire::tokens::{Token, tokens};
use javascript_wire::{Clocks, Failure, FailureKind, Location};
use protocol::{Micros, NodeId};
use serde_json::json;

use crate::action::Action;
use crate::client::{Operation, Request};
use crate::config::{Config, NoEngine, Source, node_id, node_name};
use crate::history::{Cause, History, Input, Start};
use crate::names::{invariant_text, kind_name};
use crate::{Json, Values, engine, limits};

/// The name of a problem's file in errors.
pub const FILE: &str = "problem.js";

/// The most invariants and conditions for progress in a problem.
const DECLARATIONS_MAX: usize = 16;

/// The files that the engine runs for the problem with this code.
pub fn files(text: &str) -> Vec<(String, String)> {
    let files = [("judge.js", include_str!("../problem/judge.js")), (FILE, text)];
    files.map(|(name, text)| (name.to_owned(), text.to_owned())).into()
}

/// The code of a problem, and what its text declares.
///
/// A run lists its invariants before the user has allowed any code. So they are read from the
/// text, and the judge refuses a problem that declares others when it runs.
#[derive(Debug)]
pub struct Problem {
    source: Rc<Source>,
    /// Its invariants and its conditions for progress.
    pub declarations: Vec<Declaration>,
    /// The names of the workload's invariants that it drops.
    pub dropped: Vec<String>,
}

/// An invariant of a problem, or a condition for progress.
#[derive(Clone, Copy, Debug)]
pub struct Declaration {
    /// Its name: `Agreement`.
    pub name: &'static str,
    /// What it demands, in a sentence.
    pub statement: &'static str,
    /// Whether it may be unmet for a while.
    pub is_progress: bool,
}

impl Problem {
    pub(crate) fn new(text: &str, config: &Config) -> Result<Self, NoEngine> {
        use Token::{Symbol, Text, Word};
        let tokens: Vec<Token<'_>> = tokens(text).collect();
        let calls = || {
            (0..tokens.len()).filter_map(|index| match &tokens[index..] {
                [Word("problem"), Symbol('.'), Word(method), Symbol('('), arguments @ ..] => {
                    Some((*method, arguments))
                }
                _ => None,
            })
        };
        let declarations: Vec<Declaration> =
            calls().filter_map(Declaration::of_call).take(DECLARATIONS_MAX).collect();
        let dropped = calls().filter_map(|call| match call {
            ("drop", [Text(name), Symbol(')' | ','), ..]) => Some((*name).to_owned()),
            _ => None,
        });
        let dropped: Vec<String> = dropped.collect();
        let clients =
            (config.servers..config.members()).map(|it| node_name(NodeId(it), config.servers));
        let setup = json!({
            "workload": config.workload.name(),
            "clients": clients.collect::<Vec<_>>(),
            "requests": config.clients.requests,
            "parameters": config.source.parameters.as_deref().unwrap_or("{}"),
            "declared": declarations.iter().map(|it| it.name).collect::<Vec<_>>(),
            "dropped": dropped,
        });
        // A run without code opens without an engine, also if it has a problem.
        let files = if config.source.is_blank() { Vec::new() } else { files(text) };
        let source = Source::new(files, config.source.seed)?.with_parameters(setup.to_string());
        Ok(Self { source: Rc::new(source), declarations, dropped })
    }

    /// The first line that has this text as a string.
    pub fn location_of(&self, literal: &str) -> Option<Location> {
        self.first_line(|tokens| tokens.contains(&Token::Text(literal)))
    }

    /// The first line that treats the problem as one of several modules.
    pub fn location_of_module_syntax(&self) -> Option<Location> {
        use Token::{Symbol, Text, Word};
        let is_local = |call: &[Token<'_>]| matches!(call, [Word("require"), Symbol('('), Text(path)] if path.starts_with('.'));
        self.first_line(|tokens| {
            matches!(tokens, [Word("import" | "export"), ..]) || tokens.windows(3).any(is_local)
        })
    }

    fn first_line(&self, is_wanted: impl Fn(&[Token<'_>]) -> bool) -> Option<Location> {
        let (_, text) = self.source.files().last()?;
        let mut lines = (1..).zip(text.lines());
        let (line, _) = lines.find(|(_, line)| is_wanted(&tokens(line).collect::<Vec<_>>()))?;
        Some(Location { file: FILE.to_owned(), line })
    }
}

impl Declaration {
    fn of_call((method, arguments): (&str, &[Token<'_>])) -> Option<Self> {
        use Token::{Symbol, Text};
        let ("invariant" | "progress", [Text(name), Symbol(','), Text(statement), Symbol(','), ..]) =
            (method, arguments)
        else {
            return None;
        };
        // The text is shown as it is written.
        if name.contains('\\') || statement.contains('\\') {
            return None;
        }
        let statement = invariant_text(statement.trim_end_matches('.'))?;
        Some(Self { name: invariant_text(name)?, statement, is_progress: method == "progress" })
    }
}

/// A problem that follows a run.
#[derive(Clone, Debug)]
pub struct Judge {
    history: History,
    report: Values,
    failure: Option<Rc<Failure>>,
    /// Whether a step has gone by since the failure.
    is_behind: bool,
}

impl Judge {
    /// Runs the code of the run's problem. `None` if the run has no problem, or no code.
    pub fn start(config: &Config) -> Option<Self> {
        let source = &config.problem.as_ref().filter(|it| !it.source.is_blank())?.source;
        let start = Start {
            source: Rc::clone(source),
            servers: config.servers,
            node: NodeId(0),
            // No server has this many restarts, so none has the problem's random numbers.
            incarnation: u32::MAX,
            disk: Values::default(),
            maelstrom_rules: false,
        };
        let input = Input { now: clocks(Micros(0)), cause: Cause::Start(Box::new(start)) };
        Some(Self::after(engine::extend(config, None, input), Values::default()))
    }

    /// Tells it about a step, as the JSON that `judge.js` expects. After a failure it does nothing.
    pub fn observe(&mut self, config: &Config, now: Micros, step: &str) {
        if self.failure.is_some() {
            self.is_behind = true;
        } else {
            let input =
                Input { now: clocks(now), cause: Cause::Message(NodeId(0), Json::new(step)) };
            let history = engine::extend(config, Some(&self.history), input);
            *self = Self::after(history, std::mem::take(&mut self.report));
        }
    }

    fn after(history: History, mut report: Values) -> Self {
        let mut failure = None;
        for action in history.actions() {
            if let Action::Report(key, edit) = action {
                report.apply(key, edit);
            } else if let Action::Fail(found) = action {
                let location = found.location.clone().filter(|it| it.file == FILE);
                failure = Some(Rc::new(Failure { location, ..Failure::clone(found) }));
            }
        }
        let failure = misuse(&report).or(failure).or_else(|| excess(&history));
        Self { history, report, failure, is_behind: false }
    }

    /// Why the problem has stopped.
    pub fn failure(&self) -> Option<&Failure> {
        self.failure.as_deref()
    }

    /// The sentence of the invariant or condition with this name, while it does not hold.
    pub fn finding(&self, name: &str) -> Option<String> {
        self.report.json("findings").filter(|_| self.failure.is_none())?.field(name)?.as_text()
    }

    /// Whether the problem has requests for the clients, also if the run lets them send none.
    pub fn has_requests(&self) -> bool {
        self.report.json("hasRequests").is_some()
    }

    /// Whether the problem has an observer, which alone can see messages.
    pub fn has_observer(&self) -> bool {
        self.report.json("hasObserver").is_some()
    }

    /// The title of each lane, with its value: null, or an object with `text` and `health`.
    pub fn lanes(&self) -> Vec<(String, Json)> {
        self.report.json("lanes").map_or_default(Json::fields)
    }

    /// What it says has become of the run, as a clause.
    pub fn outcome(&self) -> Option<String> {
        self.report.json("outcome").filter(|_| self.failure.is_none())?.as_text()
    }

    /// The lines that it has printed in the latest step of the run.
    pub fn printed(&self) -> impl Iterator<Item = &Rc<str>> {
        let actions = self.history.actions().iter().filter(|_| !self.is_behind);
        actions.filter_map(|it| if let Action::Print(line) = it { Some(line) } else { None })
    }

    /// The requests of the client with this index, which the start of the problem has sent.
    fn requests(&self, client: u8, servers: u8) -> Option<Rc<[Request]>> {
        let mut lists = self.history.actions().iter().filter_map(|action| {
            if let Action::Send(_, message) = action { message.field("requests") } else { None }
        });
        lists.nth(client.into())?.items().iter().map(|it| request(it, servers)).collect()
    }
}

const fn clocks(now: Micros) -> Clocks {
    Clocks { monotonic_us: now.0, wall_us: now.0 }
}

/// The mistake that `judge.js` has found in the use of its interface.
fn misuse(report: &Values) -> Option<Rc<Failure>> {
    let misuse = report.json("misuse")?;
    let line = misuse.field("line").and_then(|it| u32::try_from(it.as_u64()?).ok());
    Some(Rc::new(Failure {
        kind: FailureKind::Exception,
        message: misuse.field("message")?.as_text()?,
        location: line.map(|line| Location { file: FILE.to_owned(), line }),
    }))
}

/// Only effects count. A problem hears of the steps of all nodes, which have their own limits.
fn excess(history: &History) -> Option<Rc<Failure>> {
    let megabytes = limits::HISTORY_BYTES / 1_000_000;
    let text =
        || format!("the record of its steps, which rewinding needs, has reached {megabytes} MB");
    (limits::HISTORY_BYTES < history.effect_bytes()).then(|| limits::exceeded(text(), None))
}

/// A request as `judge.js` has checked it: `{ server, type, fields }`.
fn request(json: &Json, servers: u8) -> Option<Request> {
    let kind = kind_name(&json.field("type")?.as_text()?)?;
    let fields = json.field("fields")?.fields().into_iter();
    let arguments = fields.map(|(name, value)| Some((kind_name(&name)?, value)));
    let to = json.field("server").and_then(|it| node_id(&it.as_text()?, servers));
    Some(Request {
        operation: Operation::Custom { kind, arguments: arguments.collect::<Option<_>>()? },
        to,
    })
}

/// The requests that a problem has for one client. Its value is the number that were sent.
#[derive(Clone, Debug, Default)]
pub(crate) struct Plan {
    config: Option<Config>,
    /// `None` until the first is due, because no code runs when a node is created.
    requests: Option<Rc<[Request]>>,
    sent: usize,
}

impl Plan {
    /// A restarted client has no requests, because it would repeat them.
    pub(crate) fn new(config: &Config, incarnation: u32) -> Self {
        let has_requests = incarnation == 0 && config.problem.is_some();
        Self { config: has_requests.then(|| config.clone()), ..Self::default() }
    }

    pub(crate) fn next_request(&mut self, client: u8) -> Option<Request> {
        if let Some(config) = self.config.take() {
            self.requests = Judge::start(&config)?.requests(client, config.servers);
        }
        let request = self.requests.as_ref()?.get(self.sent)?.clone();
        self.sent += 1;
        Some(request)
    }
}

impl PartialEq for Plan {
    fn eq(&self, other: &Self) -> bool {
        self.sent == other.sent
    }
}

impl Eq for Plan {}

impl Hash for Plan {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.sent.hash(hasher);
    }
}
