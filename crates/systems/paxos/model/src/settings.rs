//! The settings, and the cluster that they configure. Keys and values are stored in saved runs.

use std::rc::Rc;

use paxos::{Config, Learning};
use protocol::{Micros, NodeId, NodeSet, Span};
use system_api::{
    GivenState, NodeGroup, Roster, SettingError, SettingSpec, SettingValues, Settings, Zone,
};

use crate::bugs::{BUGS, core_bug};
use crate::{given, quorums};

const ACCEPTORS_MAX: u8 = 7;
/// As many as there are with the roles together.
pub(crate) const PROPOSERS_MAX: u8 = ACCEPTORS_MAX;

/// All settings, in the order of the form.
pub(crate) const SETTINGS: &[SettingSpec] = &[
    SettingSpec::new(
        "servers",
        "Acceptors",
        SettingValues::Number(1, ACCEPTORS_MAX as u64),
        "3",
        "By default a majority of them is a quorum (Paxos Made Simple §2.2)",
    ),
    SettingSpec::new(
        "roles",
        "Roles",
        SettingValues::Choice(&[
            ("together", "All three on every server"),
            ("apart", "One role per server"),
        ]),
        "together",
        "Whether proposer, acceptor and learner run on the same server or on separate ones (Paxos Made Simple §2.5)",
    ),
    SettingSpec::new(
        "proposers",
        "Proposers",
        SettingValues::Number(2, PROPOSERS_MAX as u64),
        "2",
        "The second number of a ballot is that of its proposer",
    ).only_with("roles", &["apart"]),
    SettingSpec::new(
        "clients",
        "Clients",
        SettingValues::Number(0, 4),
        "2",
        "Each client proposes a different value: x, y, z or a",
    ),
    SettingSpec::new(
        "learning",
        "Accepted goes to",
        SettingValues::Choice(&[
            ("all", "Every learner"),
            ("distinguished", "A distinguished learner"),
            ("asking", "The proposer only"),
        ]),
        "all",
        "The recipients of Accepted messages. A distinguished learner informs the others (Paxos Made Simple §2.3)",
    ),
    SettingSpec::new(
        "ask",
        "Learner timeout",
        SettingValues::DurationOr("off", 1_000, 60_000_000),
        "off",
        "A learner that has learned no value requests a ballot after one to two times this duration (Paxos Made Simple §2.3)",
    ).behind_timers(&["ask"]),
    SettingSpec::new(
        "ballot-timeout",
        "Ballot timeout",
        SettingValues::Duration(1_000, 60_000_000),
        "200ms",
        "How long a proposer waits before it retries with a higher ballot",
    ).behind_timers(&["ballot"]),
    SettingSpec::new(
        "backoff",
        "Backoff",
        SettingValues::DurationOr("off", 1_000, 10_000_000),
        "50ms",
        "The upper limit of the random delay before a retry, doubled after each ballot. If off, a refused proposer retries immediately (Paxos Made Simple §2.4)",
    ),
    SettingSpec::new(
        "think",
        "Think time",
        SettingValues::DurationOr("off", 1_000, 60_000_000),
        "50ms",
        "A client proposes after one to two times this duration. If off, clients act only on your commands",
    ),
    SettingSpec::new(
        "timeout",
        "Client timeout",
        SettingValues::Duration(1_000, 600_000_000),
        "1s",
        "How long a client waits for a reply before it tries the next proposer",
    ).behind_timers(&["answer"]),
    quorums::PHASE_1,
    quorums::PHASE_2,
    SettingSpec::new(
        "accepted",
        "Given acceptances",
        GivenState::VALUES,
        "off",
        "The ballot and the value that each acceptor starts with: “1.1 x, 2.2 y, -”. They set the number of acceptors",
    ),
    SettingSpec::new(
        run_format::BUG_KEY,
        "Injected bug",
        SettingValues::Bug(BUGS),
        "none",
        "Disables one rule of Paxos to show why it is needed",
    ),
];

/// The nodes of a run and their configuration.
pub(crate) fn build(settings: &mut Settings) -> Result<(Roster, Rc<Config>), SettingError> {
    given::GIVEN.set_size(settings, ACCEPTORS_MAX)?;
    let number =
        |key| u8::try_from(settings.number(key)).expect("the setting's limit fits in a byte");
    let (proposers, acceptors) = (number("proposers"), number("servers"));
    let set = |from, count| (from..from + count).map(NodeId).collect::<NodeSet>();
    let (servers, clients) = (NodeGroup::servers(acceptors), NodeGroup::clients(number("clients")));
    let group = |column, prefix, [title, role]: [&'static str; 2], count| NodeGroup {
        prefix,
        title,
        role,
        zone: Zone::Column(column),
        is_voter: false,
        ..NodeGroup::servers(count)
    };
    let (groups, [proposers, acceptors, learners]) = match settings.text("roles") {
        "apart" => (
            vec![
                group(1, "p", ["Proposers", "Proposer"], proposers),
                NodeGroup { is_voter: true, ..group(2, "a", ["Acceptors", "Acceptor"], acceptors) },
                group(3, "l", ["Learner", "Learner"], 1),
                NodeGroup { zone: Zone::Column(0), ..clients },
            ],
            [set(0, proposers), set(proposers, acceptors), set(proposers + acceptors, 1)],
        ),
        // Servers that have all three roles are peers, so they form a ring.
        _ => (vec![servers, clients], [set(0, acceptors); 3]),
    };
    let duration = |key| settings.duration_us(key).map(Micros);
    let span = |key| duration(key).map(|min| Span { min, max: Micros(2 * min.0) });
    let config = Config {
        proposers,
        acceptors,
        learners,
        quorums: quorums::read(settings)?,
        learning: match settings.text("learning") {
            "distinguished" => Learning::Distinguished,
            "asking" => Learning::OnRequest,
            _ => Learning::AllToAll,
        },
        poll_interval: span("ask"),
        ballot_timeout: duration("ballot-timeout").expect("the timeout cannot be off"),
        backoff: duration("backoff"),
        think_time: span("think"),
        client_timeout: duration("timeout").expect("the timeout cannot be off"),
        bug: settings.bug().map(core_bug),
    };
    let roster = Roster::new(groups);
    given::read(settings, &roster, &config)?;
    Ok((roster, Rc::new(config)))
}
