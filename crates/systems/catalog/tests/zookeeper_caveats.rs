//! What the lessons on ZooKeeper warn of, without showing it in a run of their own.

use serde_json::Value;

use crate::harness::{SECOND, scripted, trace};

/// The note with this code of each step that has one, with its step.
fn notes<'a>(steps: &'a [Value], code: &str) -> Vec<(&'a Value, &'a Value)> {
    let note_of = |step: &'a Value| {
        let note = step["notes"].as_array()?.iter().find(|note| note["code"] == code)?;
        Some((note, step))
    };
    steps.iter().filter_map(note_of).collect()
}

/// The worker whose server is cut off steps down as it should, but is disconnected only after
/// `syncLimit` ticks. These are the 10 s of `zoo_sample.cfg`.
#[test]
fn cut_off_server_gives_two_leaders_with_a_short_session() {
    let script = [
        (2_000, "c1 connect s1"),
        (2_000, "c2 connect s2"),
        (3_000, "c1 elect /election"),
        (3_500, "c2 elect /election"),
        (5_000, "clog s1 s3"),
    ];
    for (session, leaders_meanwhile) in [("6s", &["c1", "c2"][..]), ("30s", &["c1"])] {
        let fields = format!(
            "system = 'zookeeper'\nconfig = {{ clients = 2, tick = '2s', session = '{session}', connects = 'told' }}"
        );
        let steps = trace(&scripted(&fields, &script), 20 * SECOND);
        let (_, stepped_down) = notes(&steps, "stops_acting")[0];
        assert_eq!(stepped_down["node"], "c1");
        let earlier = steps.split(|step| step == stepped_down).next().unwrap();
        let leaders: Vec<_> =
            notes(earlier, "acts").iter().map(|(_, step)| &step["node"]).collect();
        assert_eq!(leaders, leaders_meanwhile, "{session}");
    }
}

/// The parent is a container, as Curator creates it, and is deleted while it is empty.
#[test]
fn czxid_grows_when_sequence_numbers_start_again() {
    let script = [
        (500, "c1 create -c /election"),
        (600, "c1 elect /election"),
        (1_000, "c2 elect /election"),
        (1_500, "c1 release"),
        (2_000, "c2 release"),
        (8_000, "c1 elect /election"),
    ];
    let steps = trace(&scripted("system = 'zookeeper'\nconfig.clients = 2", &script), 9 * SECOND);
    let (mut numbers, mut czxids) = (Vec::new(), Vec::new());
    for (note, step) in notes(&steps, "acts") {
        let (_, number) = note["fields"]["path"].as_str().unwrap().rsplit_once('-').unwrap();
        numbers.push(number.parse::<u32>().unwrap());
        // A client begins to lead on the reply that describes its own znode.
        let czxid = step["message"]["outcome"]["stat"]["czxid"].as_str().unwrap();
        czxids.push(u64::from_str_radix(czxid.trim_start_matches("0x"), 16).unwrap());
    }
    assert_eq!(numbers, [0, 1, 0]);
    assert!(czxids.is_sorted_by(|earlier, later| earlier < later), "{czxids:x?}");
}
