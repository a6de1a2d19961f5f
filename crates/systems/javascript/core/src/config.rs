//! The configuration of a run: its code, its nodes and their names.

use std::fmt;
use std::rc::Rc;

use javascript_wire::tokens::reads_standard_input;
use protocol::{Digest, NodeId};

use crate::client::ClientConfig;
use crate::engine;
use crate::maelstrom;
use crate::outline::Outline;
use crate::problem::Problem;
use crate::service::ServiceKind;
use crate::workload::Workload;

/// What the nodes of a run are started with.
#[derive(Clone, Debug)]
pub struct Config {
    /// The workload.
    pub workload: Workload,
    /// The number of servers. They have the lowest ids.
    pub servers: u8,
    /// The clients.
    pub clients: ClientConfig,
    /// Maelstrom's services. They have the highest ids.
    pub services: Rc<[ServiceKind]>,
    /// When the timer `election` expires.
    pub election_timer: ElectionTimer,
    /// The code of the servers.
    pub source: Rc<Source>,
    /// What its text tells about the code.
    pub outline: Outline,
    /// The problem, if the run brings its own.
    pub problem: Option<Rc<Problem>>,
    /// Lives as long as a world of this run does, so that the run's contexts can be freed afterwards.
    pub(crate) lease: Rc<()>,
}

/// When the timer `election` expires.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ElectionTimer {
    /// After the time that the code sets.
    Automatic,
    /// When a script forces it, so that a schedule does not depend on the timeouts of the code.
    Scripted,
    /// The same, also for code that measures its election timeout with other timers. A leader's
    /// timers expire as usual.
    Held,
}

impl Config {
    /// The configuration of a run with these clients, and the servers that they are given.
    /// Maelstrom's rules apply only to code that reads standard input.
    pub fn new(source: Source, mut clients: ClientConfig, election_timer: ElectionTimer) -> Self {
        clients.maelstrom_rules = clients.maelstrom_rules
            && source.files.iter().any(|(_, text)| reads_standard_input(text));
        let services = clients.maelstrom_rules.then(|| maelstrom::services(&source.files));
        let services = services.unwrap_or_default().into();
        let (workload, servers) = (clients.workload, clients.servers);
        let outline = Outline::of(&source.files);
        let (source, lease) = (Rc::new(source), Rc::default());
        Self {
            workload,
            servers,
            clients,
            services,
            election_timer,
            source,
            outline,
            problem: None,
            lease,
        }
    }

    /// This configuration with the problem that has this code.
    pub fn with_problem(self, text: &str) -> Result<Self, NoEngine> {
        Ok(Self { problem: Some(Rc::new(Problem::new(text, &self)?)), ..self })
    }

    /// The number of servers and clients.
    pub(crate) const fn members(&self) -> u8 {
        self.servers + self.clients.clients
    }

    /// Which service a node is, if any.
    pub fn service_kind(&self, node: NodeId) -> Option<ServiceKind> {
        self.services.get(usize::from(node.0.checked_sub(self.members())?)).copied()
    }

    /// The node of a service, if the run has it.
    pub(crate) fn service_node(&self, kind: ServiceKind) -> Option<NodeId> {
        let mut nodes = self.services.iter().zip(self.members()..);
        nodes.find(|(it, _)| **it == kind).map(|(_, id)| NodeId(id))
    }
}

/// The code of a run, and the seed of its random numbers.
#[derive(Debug)]
pub struct Source {
    files: Vec<(String, String)>,
    pub(crate) seed: u64,
    /// The JSON of `node.parameters`, unless there are none.
    pub(crate) parameters: Option<String>,
    /// Equal for the runs that share their histories.
    pub(crate) key: u64,
    is_blank: bool,
}

/// The error of a run with code, in a program that has no JavaScript engine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NoEngine;

impl Source {
    /// The code with these files, each as name and text. The first is the main file.
    pub fn new(files: Vec<(String, String)>, seed: u64) -> Result<Self, NoEngine> {
        let is_blank = files.iter().all(|(_, text)| text.trim().is_empty());
        if !is_blank && !engine::is_installed() {
            return Err(NoEngine);
        }
        // A backstop may not be reached again, so later runs do not inherit its failure.
        let mut key = Digest::of([seed, engine::backstops()]);
        for (name, text) in &files {
            key.text(name);
            key.text(text);
        }
        Ok(Self { files, seed, parameters: None, key: key.value(), is_blank })
    }

    /// This code with these parameters, a JSON object.
    #[must_use]
    pub fn with_parameters(self, parameters: String) -> Self {
        let mut key = Digest::of([self.key]);
        key.text(&parameters);
        Self { parameters: Some(parameters), key: key.value(), ..self }
    }

    /// The name and text of each file.
    pub fn files(&self) -> &[(String, String)] {
        &self.files
    }

    /// Whether there is no code. Then no engine is needed.
    pub const fn is_blank(&self) -> bool {
        self.is_blank
    }
}

impl fmt::Display for NoEngine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("This run contains code, but the JavaScript engine has not been loaded")
    }
}

impl std::error::Error for NoEngine {}

/// The name of a server: `s1`.
pub fn server_name(server: NodeId) -> String {
    format!("s{}", server.0 + 1)
}

/// The name by which the code knows a node: `s1`, `c1`.
pub(crate) fn node_name(node: NodeId, servers: u8) -> String {
    match node.0.checked_sub(servers) {
        None => server_name(node),
        Some(client) => format!("c{}", client + 1),
    }
}

/// The node with this name. A client of that name need not exist.
pub(crate) fn node_id(name: &str, servers: u8) -> Option<NodeId> {
    let index = name.get(1..)?.parse::<u8>().ok()?.checked_sub(1)?;
    let node = NodeId(if name.starts_with('c') { index.checked_add(servers)? } else { index });
    (node_name(node, servers) == name).then_some(node)
}
