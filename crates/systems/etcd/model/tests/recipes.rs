//! The recipes, observed through the console and the store.

use crate::harness::Harness;

/// The values of the keys with this prefix, oldest first.
fn values(run: &mut Harness, prefix: &str) -> String {
    run.cli(&format!("get {prefix} --prefix --sort-by CREATE --print-value-only"))
        .replace('\n', " ")
}

#[test]
fn lock_is_fifo_and_cleans_up() {
    let mut run = Harness::new("clients=4");
    let holders = |run: &mut Harness| ["c2", "c3", "c4"].map(|it| run.output(it).starts_with("m/"));
    assert_eq!(holders(run.act("c2 lock m; c4 lock m; c3 lock m")), [true, false, false]);
    assert_eq!(holders(run.wait(15_000).act("c2 interrupt")), [true, false, true]);
    assert_eq!(holders(run.act("c4 release")), [true, true, true]);
    assert_eq!(run.act("c3 release").cli("get '' --prefix"), "");
    assert_eq!(run.cli("lease list"), "found 0 leases");
}

#[test]
fn lease_expiry_releases_crashed_holder() {
    for algorithm in ["queue", "single-key"] {
        let mut run = Harness::new(&format!("contention={algorithm}"));
        run.act("c2 lock m --ttl 3; c3 lock m; crash c2");
        assert_eq!(run.wait(2_500).output("c3"), "", "{algorithm}");
        assert!(run.wait(1_500).output("c3").starts_with('m'), "{algorithm}");
    }
}

#[test]
fn waiter_with_deleted_key_fails() {
    let mut run = Harness::new("");
    run.act("c2 lock m; c3 lock m");
    let waiter = run.cli("get m/ --prefix --sort-by CREATE --order DESCEND --keys-only --limit 1");
    run.act(&format!("c1 del {waiter}; c2 release"));
    assert_eq!(run.output("c3"), "Error: session expired");
}

#[test]
fn isolated_holder_steps_down() {
    let mut run = Harness::new("");
    run.act("c2 lock m --ttl 3; isolate c2").wait(3_500);
    assert!(run.output("c2").ends_with("Error: session expired"));
}

#[test]
fn holder_resigns_when_health_report_fails() {
    let holds = |settings: &str| {
        let mut run = Harness::new(&format!("session-ttl=60 {settings}"));
        run.act("c2 campaign; isolate c2").wait(7_000).0.intervene("c2 proclaim x").is_ok()
    };
    assert_eq!([holds(""), holds("report-interval=1s")], [true, false]);
}

#[test]
fn fencing_rejects_former_holder() {
    let holds = |storage| {
        let mut run = Harness::new(&format!("storage={storage}"));
        run.act("c2 acquire; c3 acquire");
        let key =
            run.cli("get lock/ --prefix --sort-by CREATE --order ASCEND --keys-only --limit 1");
        run.act(&format!("c1 del {key}; c3 write; c2 write")).0.intervene("c2 write").is_ok()
    };
    assert_eq!([holds("unfenced"), holds("fenced")], [true, false]);
}

#[test]
fn observer_sees_every_leader_value() {
    let mut run = Harness::new("");
    run.act("c1 elect -l e; c2 elect e one; c3 elect e three; c2 proclaim two; c2 resign");
    let output = run.output("c1");
    assert_eq!(output.lines().skip(1).step_by(2).collect::<Vec<_>>(), ["one", "two", "three"]);
}

#[test]
fn put_without_lease_orphans_lock_key() {
    let leftover = |write: &str| {
        let mut run = Harness::new("contention=single-key");
        values(run.act(&format!("c2 acquire; c2 {write}; crash c2")).wait(12_000), "lock")
    };
    assert_eq!([leftover("proclaim x"), leftover("put lock x")], ["", "x"]);
}

#[test]
fn registration_recovers_from_partition() {
    let mut run = Harness::new("recipe=discovery recipe-delay=10ms session-ttl=2");
    assert_eq!(values(run.act("isolate c2").wait(3_000), "services/"), "c3:80");
    assert_eq!(values(run.act("heal").wait(3_000), "services/"), "c3:80 c2:80");
    assert_eq!(values(run.act("c3 deregister"), "services/"), "c2:80");
}

#[test]
fn discovery_relists_after_compaction() {
    let mut run = Harness::new("");
    run.act("c1 put pods/a c2; c2 discover pods/; isolate c2");
    run.act("c1 del pods/a; c1 put x 1; c1 compaction 4; heal").wait(3_000);
    assert_eq!([run.count_logged("c2 starts"), run.count_logged("c2 stops")], [1, 1]);
}
