//! Each written answer is true at the moment at which **Show me** pauses on it. The evidence is the
//! trace of that run, its lanes and its picture, and never a caption.

mod evidence;

use serde_json::json;
use view_model::{LaneValue, Topic};

use self::evidence::Evidence;
use super::experiments::all;

/// The id of an experiment, and the assertions of what its answer says.
type Check = (&'static str, fn(&mut Evidence));

/// The most characters that fit the large line in its full size.
const ANSWER_LENGTH_MAX: usize = 88;

#[test]
fn each_asks_one_question_and_answers_in_one_line() {
    for (_, experiment) in all() {
        let (question, answer) = (experiment.question, experiment.answer);
        assert!(!experiment.task.contains('?'), "{}", experiment.task);
        assert_eq!(question.find('?'), Some(question.len() - 1), "{question}");
        assert!(answer.ends_with('.') && answer.chars().count() <= ANSWER_LENGTH_MAX, "{answer}");
    }
}

/// Links have these ids. So the checks are listed here, and one without an experiment fails too.
#[track_caller]
fn check_all(system: &str, checks: &[Check]) {
    let experiments = all().filter(|(name, _)| *name == system);
    let ids: Vec<&str> = experiments.map(|(_, experiment)| experiment.id).collect();
    assert_eq!(ids, checks.iter().map(|(id, _)| *id).collect::<Vec<_>>());
    for (id, check) in checks {
        check(&mut Evidence::at_answer(system, id));
    }
}

#[test]
#[ignore = "slow: shows every experiment"]
fn raft() {
    check_all(
        "raft",
        &[
            ("election", |run| {
                assert_eq!(run.who("campaigned", json!({})), ["s1"]);
                let won = json!({"servers": 5, "voters": ["s1", "s2", "s3"]});
                assert_eq!(run.who("won", won), ["s1"]);
            }),
            ("leader-crash", |run| {
                assert_eq!(run.leader(), "s5");
                let had_entry = json!({"term": 2, "last": {"index": 2, "term": 1}});
                assert!(run.who("campaigned", had_entry).contains(&"s5"));
                assert_eq!(run.committed("s5"), ["no-op", "x=7", "no-op", "x=8"]);
            }),
            ("minority", |run| {
                assert_eq!(run.holding("x=8"), ["s1", "s2", "s3", "s4", "s5"]);
                assert_eq!(run.committed("s4"), ["no-op", "no-op", "x=8"]);
                assert_eq!((run.holding("x=7"), run.discarding("x=7")), (vec![], vec!["s1", "s5"]));
                assert_eq!(run.who("heard", json!({"answer": "done"})), ["c2"]);
                run.play_on(1_000);
                assert!(0 < run.last_ms("c1", "asked_again", json!({"operation": "put x 7"})));
            }),
            ("timeout", |run| {
                assert_eq!(run.who("stepped_down", json!({"from": "s4", "led": true})), ["s1"]);
                let won = json!({"term": 2, "voters": ["s2", "s4", "s5"]});
                assert_eq!(run.who("won", won), ["s4"]);
            }),
            ("split-vote", |run| {
                assert_eq!(run.who("campaigned", json!({"term": 2})).len(), 4);
                assert!(run.who("won", json!({"term": 2})).is_empty());
                assert_eq!(run.who("campaigned", json!({"term": 3})), ["s2"]);
                assert_eq!(run.who("won", json!({"term": 3})), ["s2"]);
            }),
            ("stale-candidate", |run| {
                assert_eq!(run.committed("s1"), ["no-op", "x=7"]);
                assert_eq!(run.holding("x=7"), ["s1", "s2", "s3", "s5"]);
                let refusal = json!({"candidate": "s4", "why": {"log_behind": {}}});
                assert_eq!(run.who("refused_vote", refusal), ["s1", "s2", "s3", "s5"]);
            }),
            ("log-repair", |run| {
                let first_try = json!({"to": "s4", "after": 3});
                assert_eq!(run.who("sent_entries", first_try), ["s2"]);
                for next in [3, 2] {
                    assert_eq!(
                        run.who("backed_up", json!({"follower": "s4", "next": next})),
                        ["s2"]
                    );
                }
                assert_eq!(
                    run.who("stored", json!({"leader": "s2", "kept": 1, "added": 3})),
                    ["s4"]
                );
            }),
        ],
    );
}

#[test]
#[ignore = "slow: shows every experiment"]
fn zookeeper() {
    check_all(
        "zookeeper",
        &[
            ("write", |run| {
                assert_eq!(
                    run.who("applied", json!({"outcome": {"path": "/x"}})),
                    ["s1", "s2", "s3"]
                );
                assert!(0 < run.last_ms("s3", "committed", json!({"have": 2})));
            }),
            ("leader-crash", |run| {
                assert_eq!((run.holders().as_str(), run.tenths_of_s()), ("c2", 19));
                assert_eq!(run.expired_sessions(), "c1");
            }),
            ("waiter-crash", |run| {
                assert_eq!((run.watched(), run.holders().as_str()), (vec!["n-0".to_owned()], "c1"));
                assert_eq!(run.now(|topic| matches!(topic, Topic::Queue(_))), "c3");
                assert_eq!(run.who("watched", json!({})), ["c3"]);
            }),
            ("quick-restart", |run| {
                let last = json!({
                    "own": "/election/c1.1.1.1-n-0000000003",
                    "before": "/election/c3.0.1.1-n-0000000002",
                });
                assert_eq!(run.who("watches_before", last), ["c1"]);
                assert_eq!(run.holders(), "nobody");
                run.play_on(3_000);
                assert!(
                    run.last_ms("s3", "expired", json!({})) < run.last_ms("c2", "acts", json!({}))
                );
                assert!(run.last_ms("c1", "acts", json!({})) < 0);
            }),
            ("server-crash", |run| {
                let as_before = json!({"path": "/election/c1.0.1.1-n-0000000000", "session": "0x300000000000001"});
                let gap_ms = run.last_ms("c1", "acts", as_before)
                    - run.last_ms("c1", "stops_acting", json!({}));
                assert_eq!((run.holders().as_str(), gap_ms / 100), ("c1", 4));
                assert!(run.who("expired", json!({})).is_empty());
            }),
            ("isolated-leader", |run| {
                assert_eq!(run.last_ms("c1", "stops_acting", json!({})) / 100, 4);
                assert!(500 < run.last_ms("s3", "expired", json!({})));
                assert_eq!((run.holders().as_str(), run.tenths_of_s()), ("c2", 19));
                let lanes = run.lanes();
                let mut intervals = lanes.lanes.iter().flat_map(|lane| &lane.intervals);
                assert!(
                    intervals.all(|interval| !matches!(interval.value, LaneValue::Conflict(_)))
                );
            }),
        ],
    );
}

#[test]
#[ignore = "slow: shows every experiment"]
fn etcd() {
    check_all(
        "etcd",
        &[
            ("write", |run| {
                let commit_ms = run.last_ms("s1", "committed", json!({"copies": 2, "servers": 3}));
                let reply_ms = run.last_ms("s1", "replied", json!({"request": "put x 7"}));
                assert_eq!((commit_ms, run.requests()), (reply_ms, (1, 0)));
            }),
            ("watch", |run| {
                let event = json!({"events": "PUT x = 7"});
                let sent_ms = run.last_ms("s2", "watch_sent", event.clone());
                assert!(run.last_ms("s1", "committed", json!({})) < sent_ms);
                assert_eq!(run.who("watch_received", event), ["c2"]);
                assert!(run.last_ms("c2", "watch_requested", json!({})) < 0);
            }),
            ("lease-expiry", |run| {
                assert_eq!((run.holders().as_str(), run.seconds()), ("c2", 10));
                assert_eq!(run.expired_sessions(), "c1");
                let expired_ms = run.last_ms("s1", "lease_expired", json!({}));
                assert!(expired_ms < run.last_ms("c2", "woken", json!({})));
            }),
            ("paused-leader", |run| {
                assert_eq!(
                    (run.holders(), run.expired_sessions()),
                    ("c1 and c2".into(), "c1".into())
                );
            }),
            ("no-quorum", |run| {
                assert_eq!(run.requests(), (0, 1));
                assert!(0 < run.last_ms("s1", "proposed", json!({})));
                run.play_on(5_000);
                assert!(run.last_ms("s1", "committed", json!({})) < 0);
                assert_eq!(run.who("committed", json!({})), ["s1"]);
            }),
        ],
    );
}

#[test]
#[ignore = "slow: shows every experiment"]
fn paxos() {
    check_all(
        "paxos",
        &[
            ("one-value", |run| {
                let quorum = run.scene().actors.iter().filter(|actor| actor.in_quorum);
                assert_eq!(quorum.map(|actor| &actor.name).collect::<Vec<_>>(), ["a2", "a3"]);
                assert_eq!(run.chosen(), ["pizza"]);
            }),
            ("second-value", |run| {
                assert_eq!(
                    run.who("heard-other", json!({"own": "sushi", "value": "pizza"})),
                    ["c2"]
                );
                assert_eq!(run.chosen(), ["pizza"]);
            }),
            ("adoption", |run| {
                let adopted = json!({"own": "sushi", "value": "pizza", "node": "a1"});
                assert_eq!(run.who("proposed-instead", adopted), ["p2"]);
            }),
            ("race", |run| {
                let refusal = json!({"ballot": "1.1", "higher": "1.2"});
                assert_eq!(run.who("refused-prepare", refusal), ["a1", "a2", "a3"]);
                assert_eq!(run.who("proposed", json!({"ballot": "1.2", "value": "sushi"})), ["p2"]);
                assert_eq!(run.who("heard-own", json!({"value": "sushi"})), ["c2"]);
                assert_eq!(run.who("heard-other", json!({"value": "sushi"})), ["c1"]);
                assert_eq!(run.chosen(), ["sushi"]);
                let acceptors = ["a1", "a2", "a3"];
                let times_ms = |code, ballot| {
                    let mut all =
                        acceptors.map(|it| run.last_ms(it, code, json!({"ballot": ballot})));
                    all.sort_unstable();
                    all
                };
                let [_, chosen_ms, _] = times_ms("accepted", "1.2");
                let [first_promise_ms, ..] = times_ms("promised-reporting", "2.1");
                assert!(chosen_ms < first_promise_ms);
            }),
            ("no-quorum", |run| {
                assert_eq!(run.who("promised", json!({})), ["a3"]);
                assert_eq!(run.who("prepared-late", json!({})), ["p1"]);
                assert!(run.chosen().is_empty());
            }),
        ],
    );
}

#[test]
#[ignore = "slow: shows every experiment"]
fn multipaxos() {
    check_all(
        "multipaxos",
        &[
            ("write", |run| {
                assert_eq!(run.who("prepared", json!({})), ["s1"]);
                assert_eq!(run.all_ms("s1", "prepared", &json!({})).len(), 1);
                assert_eq!(run.committed("s1")[2..], ["x=7", "x=8"]);
            }),
            ("leader-crash", |run| {
                assert_eq!(run.leader(), "s2");
                assert_eq!(run.committed("s2")[2..], ["x=7", "x=8"]);
            }),
            ("catch-up", |run| {
                let chosen = json!({"node": "s1", "slot": 3, "value": "x=7"});
                assert!(0 < run.last_ms("s3", "heard-chosen", chosen));
                assert_eq!(run.who("accepted", json!({"slot": 3})), ["s1", "s2"]);
            }),
            ("minority", |run| {
                assert_eq!(run.who("accepted", json!({"value": "x=7"})), ["s1"]);
                assert_eq!((run.leader().as_str(), run.requests()), ("s2", (0, 0)));
                run.play_on(10_000);
                assert_eq!(run.requests(), (0, 1));
            }),
        ],
    );
}

#[test]
#[ignore = "slow: shows every experiment"]
fn pbft() {
    check_all(
        "pbft",
        &[
            ("write", |run| {
                assert_eq!(run.all_ms("c1", "counted-reply", &json!({})).len(), 2);
                assert_eq!(run.who("accepted-answer", json!({"answer": "done"})), ["c1"]);
            }),
            ("lying-backup", |run| {
                assert_eq!(run.who("lied", json!({"node": "c1"})), ["s2"]);
                assert_eq!(run.who("counted-reply", json!({"node": "s2"})), ["c1"]);
                let honest = json!({"answer": "done", "by": "s3 and s4"});
                assert_eq!(run.who("accepted-answer", honest), ["c1"]);
            }),
            ("view-change", |run| {
                assert_eq!(run.who("lost-patience", json!({"view": 1})), ["s2", "s3", "s4"]);
                assert_eq!(run.who("began-view", json!({"view": 1})), ["s2"]);
            }),
            ("lying-primary", |run| {
                assert_eq!(run.who("refused-proposal", json!({"node": "s1"})), ["s2", "s3", "s4"]);
                run.play_on(2_000);
                assert!(run.who("accepted", json!({"view": 0})).is_empty());
                assert_eq!(run.who("proposed", json!({"view": 1})), ["s2"]);
                assert_eq!((run.requests(), run.is_violated()), ((1, 0), false));
            }),
            ("two-liars", |run| {
                assert_eq!(run.who("lied", json!({"node": "c1"})), ["s2", "s3"]);
                assert_eq!(run.who("accepted-answer", json!({"by": "s2 and s3"})), ["c1"]);
                assert!(run.is_violated());
            }),
        ],
    );
}

#[test]
#[ignore = "slow: shows every experiment"]
fn redis() {
    check_all(
        "redis",
        &[
            ("lock", |run| {
                assert_eq!(run.who("granted", json!({"holder": "c1"})), ["s1"]);
                let settings = &run.user.0.pane().data.settings;
                assert!(settings.iter().any(|form| form.key == "ttl" && form.value == "10s"));
            }),
            ("holder-crash", |run| {
                assert_eq!((run.holders().as_str(), run.seconds()), ("c2", 13));
                let expired_ms = run.last_ms("s1", "expired", json!({"holder": "c1"}));
                assert_eq!((expired_ms + 500) / 1_000, 10);
                assert!(run.last_ms("c2", "ended", json!({})) < expired_ms);
            }),
            ("paused-holder", |run| {
                assert_eq!(run.who("expired", json!({"holder": "c1"})), ["s1"]);
                let expired_ms = run.last_ms("s1", "expired", json!({"holder": "c1"}));
                let granted_ms = run.last_ms("s1", "granted", json!({"holder": "c2"}));
                assert_eq!((granted_ms - expired_ms + 500) / 1_000, 3);
                assert_eq!(run.holders(), "c1 and c2");
            }),
            ("fencing", |run| {
                assert_eq!(run.who("write-accepted", json!({"client": "c2", "fence": 2})), ["db1"]);
                let rejection = json!({"client": "c1", "fence": 1, "highest": 2});
                assert_eq!(run.who("write-rejected", rejection), ["db1"]);
            }),
            ("failover", |run| {
                assert_eq!(run.who("granted", json!({"holder": "c1"})), ["s1"]);
                assert_eq!(run.who("granted", json!({"holder": "c2"})), ["s2"]);
                assert_eq!((run.holders(), run.leader()), ("c1 and c2".into(), "s2".into()));
                assert!(run.longest_silence_s() <= 3.0, "it stands still on the way");
            }),
        ],
    );
}

#[test]
#[ignore = "slow: shows every experiment"]
fn registry() {
    /// When c1 and c2 have dropped i1, in seconds.
    fn dropped_s(run: &Evidence) -> [i64; 2] {
        let dropped_ms = |caller| run.last_ms(caller, "listed", json!({"removed": "i1"}));
        ["c1", "c2"].map(|caller| (dropped_ms(caller) + 500) / 1_000)
    }
    check_all(
        "registry",
        &[
            ("deregister", |run| {
                assert_eq!(dropped_s(run), [14, 19]);
                assert!((0..50).contains(&run.last_ms("r1", "removed", json!({"instance": "i1"}))));
                assert!(run.who("failed", json!({})).is_empty());
            }),
            ("instance-crash", |run| {
                assert_eq!(dropped_s(run), [44, 49]);
                let noticed = json!({"instance": "i1", "health": "critical"});
                assert_eq!(run.last_ms("r1", "health", noticed) / 1_000, 32);
                assert!(45_000 < run.last_ms("c2", "sent", json!({"instance": "i1"})));
            }),
            ("failing-instance", |run| {
                assert!(0 < run.last_ms("r1", "renewed", json!({"instance": "i1"})));
                assert_eq!(run.listed_by("r1"), ["i1", "i2", "i3"]);
                assert_eq!(run.who("failed", json!({"instance": "i1"})), ["c1", "c2"]);
                run.play_on(40_000);
                assert!(run.who("health", json!({"health": "critical"})).is_empty());
            }),
            ("isolated-registry", |run| {
                let expired_ms = run.all_ms("r1", "health", &json!({"health": "critical"}));
                assert_eq!((expired_ms.len(), run.requests().1), (3, 0));
                for caller in ["c1", "c2"] {
                    assert!(expired_ms[2] < run.last_ms(caller, "succeeded", json!({})));
                    assert_eq!(run.listed_by(caller), ["i1", "i2", "i3"]);
                }
            }),
        ],
    );
}
