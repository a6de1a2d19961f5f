//! Console output, and the errors for invalid settings.

use playback::Simulation;
use run_format::{Setting, normalize};
use synod_registry_model::ENTRY;

use crate::deployment::{BACKENDS, saved_run};
use crate::simulation::TestSimulation;

#[test]
fn console_covers_instance_life_cycle() {
    for backend in BACKENDS {
        let mut run = TestSimulation::new(&format!("{backend} instances=1 spares=1"));
        run.act("c2 watch", 3_000);
        assert_eq!(run.act("i2 register zone=B v=2", 0).output("i2"), None, "{backend}");
        assert_eq!(run.act("i1 heartbeat", 2_000).output("i2").as_deref(), Some("Registered"));
        let found = run.act("c1 discover orders", 500).output("c1").expect(backend);
        let rows = "i1 10.0.0.1:8080 passing\ni2 10.0.0.2:8080 passing zone=B v=2\nindex ";
        assert!(found.starts_with(rows), "{backend}: {found}");
        assert_eq!(run.act("i2 deregister", 3_000).output("i2").as_deref(), Some("Deregistered"));
        let watched = run.output("c2").expect(backend);
        let changes: Vec<_> =
            watched.lines().filter_map(|it| Some(it.split_once(": ")?.1)).collect();
        assert_eq!(changes, ["+i2", "-i2"], "{backend}");
        assert_eq!(run.act("c1 request", 100).output("c1").as_deref(), Some("i1: 200 OK"));
    }
}

#[test]
fn console_prints_failures() {
    let mut run = TestSimulation::new("instances=1");
    let output = run.act("i1 hang", 0).act("c1 request", 500).output("c1");
    assert_eq!(output.as_deref(), Some("i1: timeout"));
    let output = run.act("crash r1", 0).act("c1 discover", 3_000).output("c1");
    assert_eq!(output.as_deref(), Some("Error: the registry is unavailable"));
}

#[test]
fn rejects_conflicting_settings() {
    for (settings, key) in [
        ("instances=10 spares=3", "spares"),
        ("services=a,a", "services"),
        ("services=a,", "services"),
        ("services=a,b,c,d,e instances=5", "services"),
        ("services=a,b instances=1", "instances"),
        ("ttl=1s", "ttl"),
        ("backend=consistent ttl=2500ms", "ttl"),
        ("servers=3", "servers"),
        ("backend=available check-interval=5s", "check-interval"),
        ("check-interval=1s", "check-timeout"),
        ("stale-reads=on", "stale-reads"),
        ("doubled-lease=on", "doubled-lease"),
    ] {
        let error =
            Simulation::open(ENTRY.system, &saved_run(settings, 1)).err().expect(settings).message;
        assert!(error.contains(&format!("Setting “{key}”: ")), "{settings}: {error}");
    }
}

#[test]
fn escapes_service_names_and_metadata() {
    for backend in BACKENDS {
        let mut saved = saved_run(&format!("{backend} instances=2"), 1);
        for (key, value) in [("services", "<a>/{ttl}B, <a>"), ("metadata", "\"&\" leader")] {
            saved.config.push(Setting { key: key.to_owned(), value: value.to_owned() });
        }
        let mut run = TestSimulation::at(&normalize::run(&saved), 10_000_000);
        let found = run.act("c1 discover <a>", 500).output("c1").expect(backend);
        let rows = "i2 10.0.0.2:8080 passing \"&\" leader\nindex";
        assert!(found.starts_with(rows), "{backend}: {found}");
        let log = run.0.event_log(500).lines;
        assert!(log.iter().any(|line| line.text.contains("<a>/{ttl}B")), "{backend}");
        let scene = run.frame().scene;
        let layout = render::layout::arrange(&scene, 1280.0, 480.0);
        let svg = render::svg::paint(&scene, &layout, &render::svg::Theme::LIGHT);
        assert!(svg.contains("&lt;a&gt;/{ttl}B") && !svg.contains("<a>"), "{backend}");
    }
}
