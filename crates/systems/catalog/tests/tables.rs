//! The tables and the state lines show what the captions talk about: values, discarded entries,
//! leases and blocked nodes.

use playback::Seek;
use render::log_columns::{Column, Columns};
use scene::{LogCell, LogPanel, LogRow, Panel, Scene};

use crate::harness::{Sim, scenario, scripted};

/// A scenario at this stop, counted from 1.
fn at_scripted_stop(slug: &str, number: usize) -> Sim {
    let mut sim = Sim::open(&scenario(slug));
    (0..number).for_each(|_| sim.seek(Seek::NextStop));
    sim
}

fn logs(scene: Scene) -> LogPanel {
    let log = |panel| if let Panel::Log(log) = panel { Some(log) } else { None };
    scene.panels.into_iter().find_map(log).unwrap()
}

fn texts(cells: &[LogCell]) -> Vec<String> {
    cells.iter().map(|cell| cell.text.clone()).collect()
}

fn discarded(sim: &mut Sim) -> Vec<Vec<String>> {
    logs(sim.frame().scene).rows.iter().map(|row: &LogRow| texts(&row.discarded)).collect()
}

#[test]
fn divergence_stays_in_view_however_long_the_logs_grow() {
    let mut sim = Sim::open(&(synod_catalog::DEFAULT_SYSTEM.default_run)());
    sim.seek(Seek::To(1_500_000));
    sim.intervene("crash s1");
    for (until_us, is_in_frame) in [(4_000_000, true), (30_000_000, false)] {
        sim.seek(Seek::To(until_us));
        let panel = logs(sim.frame().scene);
        assert_eq!(panel.earlier.is_none(), is_in_frame);
        let columns = Columns::new(&panel, None, 364.0);
        let headers: Vec<String> = columns.shown.iter().map(Column::header).collect();
        let length = panel.rows[0].length;
        assert_eq!(headers[..2], [length, length + 1].map(|index| index.to_string()));
        assert_eq!(headers.last(), Some(&panel.last.to_string()));
        let covered =
            |column: &Column<'_>| if let Column::Fold { count, .. } = column { *count } else { 1 };
        assert_eq!(columns.shown.iter().map(covered).sum::<u64>(), panel.last + 1 - length);
        assert!(columns.width() <= 364.0);
    }
    sim.intervene("restart s1");
    sim.run_for(2_000_000);
    let panel = logs(sim.frame().scene);
    let is_fold = |column: &Column<'_>| matches!(column, Column::Fold { .. });
    assert!(!Columns::new(&panel, None, 364.0).shown.iter().any(is_fold));
}

#[test]
fn overwritten_entry_is_struck_out_for_a_while() {
    let mut sim = at_scripted_stop("log-repair", 6);
    let (at_us, expected) = (sim.now(), [vec!["y=2"], vec![], vec![], vec![], vec!["y=2"]]);
    assert_eq!(discarded(&mut sim), expected);
    for outside_us in [at_us + 1_000_000, 760_000] {
        sim.seek(Seek::To(outside_us));
        assert!(discarded(&mut sim).concat().is_empty(), "at {outside_us} µs");
        sim.seek(Seek::To(at_us));
        assert_eq!(discarded(&mut sim), expected, "from {outside_us} µs");
    }
}

#[test]
fn repaired_logs_look_identical() {
    let struck_out = |number| discarded(&mut at_scripted_stop("log-repair", number)).concat().len();
    assert_eq!([6, 7].map(struck_out), [2, 0]);
}

#[test]
fn new_branch_shows_no_later_truncations() {
    let mut sim = at_scripted_stop("log-repair", 6);
    let at_us = sim.now();
    sim.seek(Seek::To(760_000));
    ["crash s1", "crash s5"].into_iter().for_each(|command| sim.intervene(command));
    sim.seek(Seek::To(at_us));
    assert!(discarded(&mut sim).concat().is_empty());
}

#[test]
fn zab_strikes_out_truncated_proposal() {
    let mut sim = Sim::open(&scenario("trunc"));
    let is_struck = (0..2_000).any(|_| {
        sim.seek(Seek::Step);
        !discarded(&mut sim).concat().is_empty()
    });
    assert!(is_struck);
}

#[test]
fn logs_show_values() {
    for (slug, scripted_stop, server, expected) in [
        ("compare-and-swap-txn", 3, 0, ["c1: stock=0 if mod=2", "c2: stock=0 if mod=2"]),
        ("stale-read", 1, 2, ["/x=old", "/x=new"]),
    ] {
        let log = logs(at_scripted_stop(slug, scripted_stop).frame().scene);
        assert_eq!(texts(&log.rows[server].cells[2..]), expected);
    }
}

#[test]
fn raft_lease_counts_down_and_ends() {
    let mut sim = Sim::open(&scripted(
        "system = \"raft\"\n[config]\nreads = \"lease\"\nignore-candidates = \"on\"",
        &[],
    ));
    sim.run_for(2_000_000);
    let leader = sim.leader().unwrap();
    assert!(sim.now() < leader.gauge.unwrap().due_us);
    sim.intervene(&format!("isolate {}", leader.name));
    sim.run_for(1_000_000);
    assert_eq!(sim.frame().scene.actor(leader.id).unwrap().gauge, None);
}

#[test]
fn stalled_leader_says_it_is_blocked() {
    let scene = at_scripted_stop("stalled-leader", 2).frame().scene;
    let is_blocked = |lines: &[scene::StateLine]| lines[0].text == "blocked on fsync";
    let blocked = scene.actors.iter().filter(|actor| is_blocked(&actor.state));
    assert_eq!(blocked.map(|actor| &*actor.name).collect::<Vec<_>>(), ["s1"]);
}

#[test]
fn chart_counts_retried_requests_as_slow() {
    let Panel::Chart(chart) = at_scripted_stop("retry-elsewhere", 5).frame().scene.panels.remove(0)
    else {
        panic!("the chart comes first")
    };
    assert!(chart.total.failed == 0 && 0 < chart.total.slow, "{:?}", chart.total);
}

#[test]
fn reports_violation_that_scenario_expects() {
    let frame = at_scripted_stop("forgetful-acceptor", 8).frame();
    let names = [frame.violation, frame.reported].map(|it| it.unwrap().invariant);
    assert_eq!(names, ["Safe proposals", "Agreement"]);
}

#[test]
fn last_outage_excludes_earlier_ones() {
    let mut sim = Sim::played(&scenario("leader-crash"));
    let first = sim.leadership();
    assert_eq!(first.last_outage_us, first.downtime_us);
    sim.intervene("crash leader");
    sim.run_for(2_000_000);
    let second = sim.leadership();
    assert!(0 < second.last_outage_us);
    assert_eq!(second.last_outage_us, second.downtime_us - first.downtime_us);
}

#[test]
fn phases_fit_half_a_printed_page_unscaled() {
    let mut sim = Sim::open(&scenario("two-stories"));
    for number in 1..=6 {
        sim.seek(Seek::NextStop);
        let svg = render::svg::paint_figure(&sim.frame().scene, 414.0, &render::svg::Theme::LIGHT);
        assert!(svg.contains(" scale(1.000)\"><line"), "stop {number}");
    }
}
