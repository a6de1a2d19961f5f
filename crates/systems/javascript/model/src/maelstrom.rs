//! Maelstrom's rules as a setting, and how its services look.
//!
//! A run follows the rules only if it has the setting, which a new run of a program for Maelstrom
//! gets. So a run that was stored without it keeps its digest.

use javascript::{INIT_TIME, Json, Node, Service, ServiceKind, ServiceNote, reads_standard_input};
use protocol::NodeId;
use run_format::{Program, SavedRun, Setting};
use scene::StateLine;
use sim::World;
use system_api::{Cluster, Config, NodeGroup, NoteData, SettingSpec, SettingValues, data};
use view_model::{FactGroup, NodeView};

use crate::clients::{self, config_of};
use crate::nodes::{core_config, server};
use crate::{facts, messages};

pub(crate) const RULES: SettingSpec = SettingSpec::new(
    "maelstrom-rules",
    "Maelstrom's rules",
    SettingValues::Choice(&[("on", "On"), ("off", "Off")]),
    "off",
    "",
)
.not_offered();

/// The most characters of a line on a service's card.
const LINE_MAX: usize = 20;

fn is_for_maelstrom(program: &Program) -> bool {
    program.files.iter().any(|file| reads_standard_input(&file.text))
}

/// A run with this program in place of any other. If that makes it a run for Maelstrom, it gets
/// Maelstrom's rules, unless it says otherwise. It keeps its problem, unless the program has one.
pub fn with_program(mut run: SavedRun, program: Program) -> SavedRun {
    let has_rules = run.config.iter().any(|it| it.key == RULES.key)
        || run.program.as_ref().is_some_and(is_for_maelstrom);
    if !has_rules && is_for_maelstrom(&program) {
        run.config.push(Setting { key: RULES.key.to_owned(), value: "on".to_owned() });
    }
    let problem = program.problem.or_else(|| run.program.take()?.problem);
    SavedRun { program: Some(Program { problem, ..program }), ..run }
}

/// Whether a run follows Maelstrom's rules.
pub fn has_maelstrom_rules(config: &Config) -> bool {
    config_of(config).maelstrom_rules
}

/// Until when the start of a run may last, while a server or a client still waits for the end of
/// `init`. Maelstrom causes no faults before that.
pub fn initialising_until_us(world: &World<Cluster>) -> Option<u64> {
    let waits = |(node, host): (NodeId, &sim::Host<system_api::Node>)| {
        host.boots == 0
            || server(world, node).is_some_and(javascript::Server::awaits_init_ok)
            || clients::client(world, node).is_some_and(javascript::Client::awaits_init_ok)
    };
    (has_maelstrom_rules(world.config()) && world.hosts().any(waits)).then_some(2 * INIT_TIME.0)
}

/// The name by which a server's program knows it, if that is not the usual one.
pub(crate) fn own_name(world: &World<Cluster>, node: NodeId) -> Option<String> {
    let is_renamed = has_maelstrom_rules(world.config()) && server(world, node)?.uses_maelstrom();
    is_renamed.then(|| config_of(world.config()).name_in_code(node))
}

/// A service stands with the clients, because it is no part of the user's cluster.
pub(crate) const fn group(kind: ServiceKind) -> NodeGroup {
    NodeGroup { prefix: kind.name(), title: "Services", role: "Service", ..NodeGroup::clients(1) }
}

/// Which service a node is, if any.
pub(crate) fn service_kind(config: &Config, node: NodeId) -> Option<ServiceKind> {
    core_config(config).service_kind(node)
}

/// Whether a run has any service.
pub fn has_services(config: &Config) -> bool {
    !core_config(config).services.is_empty()
}

fn service(world: &World<Cluster>, node: NodeId) -> Option<&Service> {
    world.process(node)?.get::<Node>().service()
}

fn entries(service: &Service) -> impl Iterator<Item = (String, String)> {
    service.values().iter().map(|(key, value)| (Json::new(key).to_string(), value.to_string()))
}

/// A service's card: its only value, or the number of its keys.
pub(crate) fn node_view(world: &World<Cluster>, node: NodeId) -> NodeView {
    let line = |service: &Service| match (service.values().len(), entries(service).next()) {
        (_, None) => "empty".to_owned(),
        (1, Some((key, value))) => format!("{key} = {value}"),
        (keys, Some(_)) => format!("{keys} keys"),
    };
    let line = service(world, node).map(|it| javascript::printable(&line(it), LINE_MAX));
    NodeView {
        state: line.map(StateLine::plain).into_iter().collect(),
        ..NodeView::plain("Service")
    }
}

/// What the inspector lists for a service.
pub(crate) fn facts(
    world: &World<Cluster>,
    node: NodeId,
    kind: ServiceKind,
) -> (String, Vec<FactGroup>) {
    let consistency = match kind {
        ServiceKind::Linearizable => "linearizable",
        ServiceKind::Sequential => "sequentially consistent",
        ServiceKind::LastWriteWins => "eventually consistent",
    };
    let values = service(world, node)
        .filter(|it| !it.values().is_empty())
        .map(|it| FactGroup { title: "Latest values".to_owned(), facts: facts::rows(entries(it)) });
    (format!("Maelstrom's {consistency} store"), values.into_iter().collect())
}

/// The code and the fields of a note, for the sentences in `client_notes.txt`.
pub(crate) fn note(ServiceNote { server, request, reply, is_stale }: &ServiceNote) -> NoteData {
    let show = |message| String::from(messages::tag(&messages::name(message), message));
    let fields =
        data! { server: *server, request: show(request), reply: show(reply), stale: *is_stale };
    NoteData::new("served", fields)
}
