//! The lanes of a run for `--json`. Its names are a documented format, and never change.

use serde_json::{Value, json};
use view_model::{Health, Interval, Lane, LaneValue, Lanes, ResourceKind, Topic};

/// Every lane with its intervals, the main lane first.
pub(crate) fn lanes(lanes: &Lanes) -> Value {
    let main = lanes.main();
    let others = lanes.lanes.iter().filter(|lane| Some(&lane.topic) != main.map(|it| &it.topic));
    main.into_iter().chain(others).map(|it| lane(lanes, it)).collect()
}

/// The faults, repairs and interventions.
pub(crate) fn injections(lanes: &Lanes) -> Value {
    let injections = lanes.injections.iter().map(|it| {
        json!({ "at_us": it.at_us, "step": it.step, "label": it.label.as_str(), "repair": it.is_repair })
    });
    injections.collect()
}

fn lane(lanes: &Lanes, Lane { topic, intervals }: &Lane) -> Value {
    let mut lane = match topic {
        Topic::Holder(resource) | Topic::Queue(resource) => json!({
            "topic": if matches!(topic, Topic::Holder(_)) { "holder" } else { "queue" },
            "kind": if resource.kind == ResourceKind::Lock { "lock" } else { "election" },
            "resource": &*resource.name,
        }),
        Topic::List(caller) => json!({ "topic": "list", "client": lanes.name(*caller) }),
        Topic::Requests(client) => {
            json!({ "topic": "requests", "client": client.map(|it| lanes.name(it)) })
        }
        Topic::Sessions(kind) => json!({ "topic": "sessions", "kind": kind.noun() }),
        Topic::Custom(..) => json!({ "topic": "custom" }),
        Topic::Chosen => json!({ "topic": "chosen" }),
        Topic::Leader => json!({ "topic": "leader" }),
        Topic::StaleLeaders => json!({ "topic": "stale_leaders" }),
        Topic::Masters => json!({ "topic": "masters" }),
        Topic::Learned => json!({ "topic": "learned" }),
    };
    lane["title"] = lanes.title(topic).into();
    lane["intervals"] = intervals.iter().map(|it| interval(lanes, topic, it)).collect();
    lane
}

fn interval(lanes: &Lanes, topic: &Topic, interval: &Interval) -> Value {
    let health = match topic.health(&interval.value) {
        Health::Idle => "idle",
        Health::Normal => "normal",
        Health::Degraded => "degraded",
        Health::Outage => "outage",
        Health::Unsafe => "unsafe",
    };
    let mut fields = json!({
        "from_us": interval.from_us,
        "to_us": interval.to_us,
        "step": interval.step,
        "health": health,
        "label": lanes.label(topic, interval),
        "value": value(lanes, &interval.value),
    });
    if let Topic::Requests(_) = topic {
        let tally = interval.requests;
        fields["requests"] = json!({
            "succeeded": tally.succeeded,
            "rejected": tally.rejected,
            "indeterminate": tally.indeterminate,
            "mean_latency_us": tally.latency_us(),
        });
    }
    fields
}

fn value(lanes: &Lanes, value: &LaneValue) -> Value {
    let name = |node| lanes.name(node);
    let nodes: Vec<String> = value.nodes().iter().map(name).collect();
    match value {
        LaneValue::Idle => json!({ "type": "idle" }),
        LaneValue::Nobody => json!({ "type": "nobody" }),
        LaneValue::Leader { epoch, .. } => {
            json!({ "type": "leader", "nodes": nodes, "epoch": epoch })
        }
        LaneValue::Stuck { epoch, .. } => {
            json!({ "type": "stuck", "nodes": nodes, "epoch": epoch })
        }
        LaneValue::Holder(_) => json!({ "type": "holder", "nodes": nodes }),
        LaneValue::Conflict(_) => json!({ "type": "conflict", "nodes": nodes }),
        LaneValue::Nodes(_) => json!({ "type": "nodes", "nodes": nodes }),
        LaneValue::Queue(waiters) => {
            let watches: Vec<_> = waiters.iter().map(|it| &it.watches).collect();
            let nodes: Vec<String> = waiters.iter().map(|it| name(it.node)).collect();
            json!({ "type": "queue", "nodes": nodes, "watches": watches })
        }
        LaneValue::Sessions { expired, .. } => {
            let expired: Vec<String> = expired.iter().map(name).collect();
            json!({ "type": "sessions", "nodes": nodes, "expired": expired })
        }
        LaneValue::Chosen(_) => json!({ "type": "chosen", "values": value.chosen() }),
        LaneValue::List { dead, missing } => {
            let [dead, missing] = [dead, missing].map(|it| it.iter().map(name).collect::<Vec<_>>());
            json!({ "type": "list", "dead": dead, "missing": missing })
        }
        LaneValue::Custom(clause, _) => {
            json!({ "type": "custom", "nodes": nodes, "text": clause.as_str() })
        }
        LaneValue::Served => json!({ "type": "served" }),
        LaneValue::Failing => json!({ "type": "failing" }),
        LaneValue::Stalled => json!({ "type": "stalled" }),
    }
}
