//! Load balancing, retries, outlier ejection, and the callers' caches.

use registry::CallerNote;

use crate::deployment::{BACKENDS, Deployment};

fn load(run: &Deployment) -> [usize; 3] {
    ["i1", "i2", "i3"].map(|instance| run.requests_to(instance).len())
}

#[test]
fn balancing_spreads_load_evenly() {
    let measure = |balancing| {
        let mut run =
            Deployment::new(&format!("balancing={balancing} callers=1 request-interval=100ms"));
        load(run.act("i1 heartbeat").wait(60_000))
    };
    assert_eq!(measure("round-robin"), [200; 3]);
    let random = measure("random");
    assert!(random != [200; 3] && random.iter().all(|it| (160..240).contains(it)), "{random:?}");
}

#[test]
fn power_of_two_choices_avoids_slow_instance() {
    let mut run =
        Deployment::new("balancing=two-choices callers=1 request-interval=50ms request-timeout=2s");
    let [slow, fast, _] = load(run.act("i1 slow").wait(30_000));
    assert!(0 < slow && 5 * slow < fast, "{slow} and {fast}");
    assert_eq!(run.failed, 0);
}

#[test]
fn retry_uses_another_instance() {
    for balancing in ["round-robin", "random", "two-choices"] {
        let mut run = Deployment::new(&format!("balancing={balancing} retries=2"));
        assert_eq!(run.act("i1 fail; i2 hang").wait(20_000).failed, 0, "{balancing}");
        assert!(run.has_note(CallerNote::Succeeded { at: run.id("i3"), retry: 2 }), "{balancing}");
        assert!(run.act("i3 fail").wait(2_000).failed > 0, "{balancing}");
    }
}

#[test]
fn ejection_avoids_gray_failure() {
    let mut run = Deployment::new("callers=1 eject-after=3 ejection-time=20s");
    assert_eq!(run.act("i1 fail").wait(20_000).failed, 3);
    assert_eq!(run.table("r1"), "i1 i2 i3");
    run.act("i1 recover").wait(10_000);
    assert!(run.has_note(CallerNote::Readmitted(run.id("i1"))));
    assert!(!run.requests_to("i1").is_empty());
}

#[test]
fn ignores_ejections_when_all_ejected() {
    let mut run = Deployment::new("instances=1 callers=1 eject-after=1");
    run.act("i1 fail").wait(2_000).act("i1 recover").wait(2_000);
    assert_eq!(run.requests_to("i1").len(), 4);
}

#[test]
fn caches_survive_registry_outage() {
    for backend in BACKENDS {
        for discovery in ["poll", "watch"] {
            let mut run = Deployment::new(&format!("{backend} discovery={discovery}"));
            let servers = run.config().servers;
            let all = |verb| {
                (1..=servers).map(|it| format!("{verb} r{it}")).collect::<Vec<_>>().join("; ")
            };
            assert_eq!(run.act(&all("crash")).wait(20_000).failed, 0, "{backend} {discovery}");
            assert_eq!(run.act(&all("restart")).wait(20_000).failed, 0, "{backend} {discovery}");
            run.act("i1 deregister").wait(4_000);
            assert_eq!(run.targets("c1"), "i2 i3", "{backend} {discovery}");
        }
    }
}

#[test]
fn watch_reports_health_changes_immediately() {
    for backend in ["single", "consistent"] {
        let mut run =
            Deployment::new(&format!("backend={backend} discovery=watch poll-interval=60s"));
        assert_eq!(run.act("pause i1").wait(4_100).targets("c1"), "i2 i3", "{backend}");
        assert_eq!(run.act("resume i1").wait(1_100).targets("c1"), "i1 i2 i3", "{backend}");
    }
}
