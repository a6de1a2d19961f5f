//! The recipes, observed through the console and the store.

use crate::harness::Lab;

/// The values of the keys with this prefix, oldest first.
fn values(lab: &mut Lab, prefix: &str) -> String {
    lab.cli(&format!("get {prefix} --prefix --sort-by CREATE --print-value-only"))
        .replace('\n', " ")
}

#[test]
fn a_lock_passes_along_the_queue_and_leaves_nothing_behind() {
    let mut lab = Lab::new("clients=4");
    let holders = |lab: &mut Lab| ["c2", "c3", "c4"].map(|it| lab.output(it).starts_with("m/"));
    assert_eq!(holders(lab.act("c2 lock m; c4 lock m; c3 lock m")), [true, false, false]);
    assert_eq!(holders(lab.wait(15_000).act("c2 interrupt")), [true, false, true]);
    assert_eq!(holders(lab.act("c4 release")), [true, true, true]);
    assert_eq!(lab.act("c3 release").cli("get '' --prefix"), "");
    assert_eq!(lab.cli("lease list"), "found 0 leases");
}

#[test]
fn a_crashed_holder_loses_the_lock_with_its_lease_in_both_forms() {
    for form in ["queue", "single-key"] {
        let mut lab = Lab::new(&format!("contention={form}"));
        lab.act("c2 lock m --ttl 3; c3 lock m; crash c2");
        assert_eq!(lab.wait(2_500).output("c3"), "", "{form}");
        assert!(lab.wait(1_500).output("c3").starts_with('m'), "{form}");
    }
}

#[test]
fn a_waiter_whose_key_is_gone_does_not_get_the_lock() {
    let mut lab = Lab::new("");
    lab.act("c2 lock m; c3 lock m");
    let waiter = lab.cli("get m/ --prefix --sort-by CREATE --order DESCEND --keys-only --limit 1");
    lab.act(&format!("c1 del {waiter}; c2 release"));
    assert_eq!(lab.output("c3"), "Error: session expired");
}

#[test]
fn a_holder_that_is_cut_off_steps_down() {
    let mut lab = Lab::new("");
    lab.act("c2 lock m --ttl 3; isolate c2").wait(3_500);
    assert!(lab.output("c2").ends_with("Error: session expired"));
}

#[test]
fn a_holder_that_cannot_report_steps_down_while_its_session_lasts() {
    let holds = |settings: &str| {
        let mut lab = Lab::new(&format!("session-ttl=60 {settings}"));
        lab.act("c2 campaign; isolate c2").wait(7_000).0.intervene("c2 proclaim x").is_ok()
    };
    assert_eq!([holds(""), holds("report-interval=1s")], [true, false]);
}

#[test]
fn fencing_rejects_the_write_of_a_former_holder() {
    let holds = |storage| {
        let mut lab = Lab::new(&format!("storage={storage}"));
        lab.act("c2 acquire; c3 acquire");
        let key =
            lab.cli("get lock/ --prefix --sort-by CREATE --order ASCEND --keys-only --limit 1");
        lab.act(&format!("c1 del {key}; c3 write; c2 write")).0.intervene("c2 write").is_ok()
    };
    assert_eq!([holds("unfenced"), holds("fenced")], [true, false]);
}

#[test]
fn an_observer_sees_each_leader_and_each_proclamation() {
    let mut lab = Lab::new("");
    lab.act("c1 elect -l e; c2 elect e one; c3 elect e three; c2 proclaim two; c2 resign");
    let output = lab.output("c1");
    assert_eq!(output.lines().skip(1).step_by(2).collect::<Vec<_>>(), ["one", "two", "three"]);
}

#[test]
fn a_key_outlives_its_holder_only_after_a_put_without_the_lease() {
    let left = |write: &str| {
        let mut lab = Lab::new("contention=single-key");
        values(lab.act(&format!("c2 acquire; c2 {write}; crash c2")).wait(12_000), "lock")
    };
    assert_eq!([left("proclaim x"), left("put lock x")], ["", "x"]);
}

#[test]
fn a_registration_returns_after_a_partition_and_ends_on_request() {
    let mut lab = Lab::new("recipe=discovery recipe-delay=10ms session-ttl=2");
    assert_eq!(values(lab.act("isolate c2").wait(3_000), "services/"), "c3:80");
    assert_eq!(values(lab.act("heal").wait(3_000), "services/"), "c3:80 c2:80");
    assert_eq!(values(lab.act("c3 deregister"), "services/"), "c2:80");
}

#[test]
fn discovery_lists_again_when_its_watch_is_compacted() {
    let mut lab = Lab::new("");
    lab.act("c1 put pods/a c2; c2 discover pods/; isolate c2");
    lab.act("c1 del pods/a; c1 put x 1; c1 compaction 4; heal").wait(3_000);
    assert_eq!([lab.logged("c2 starts"), lab.logged("c2 stops")], [1, 1]);
}
