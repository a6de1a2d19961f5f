//! Tests that the SVG output is well-formed and escapes all text.

use scene::{
    Actor, Delivery, Group, Lifecycle, Link, LinkState, LogPanel, Packet, PacketKind, Panel, Scene,
    Shape, Standing, TimerArc, Tone, VoteMark,
};

use super::{Theme, escape, paint, paint_screen, paint_with_logs};
use crate::layout::arrange;
use crate::text::tests::{log_cell, log_row};

fn actor(id: u8, standing: Standing, lifecycle: Lifecycle) -> Actor {
    let (client, due_us) = (100 < id, 600 + 150 * u64::from(id));
    let (role, caption) = match standing {
        _ if client => ("Client", "put x 7 waits 1.2 s"),
        Standing::Leader | Standing::Deposed => ("Leader", "commit 1 · heartbeat in 31 ms"),
        Standing::Ordinary => ("Follower", "commit 1 · applied 1"),
        Standing::Candidate => ("Candidate", "commit 1 · applied 1"),
    };
    Actor {
        id,
        name: if client { format!("c{}", id - 100) } else { format!("s{id}") },
        group: if client { Group::Client } else { Group::Server },
        shape: if client { Shape::Client } else { Shape::Server },
        standing,
        role: role.into(),
        mark: "t4".into(),
        tone: if client { Tone::Warning } else { Tone::Term(if id == 4 { 2 } else { 4 }) },
        lifecycle,
        caption: caption.split(" · ").collect(),
        timers: vec![TimerArc { name: "election".into(), armed_us: 0, due_us, full_us: due_us }],
        ..Actor::default()
    }
}

fn packet(ends: (u8, u8), at: u64, kind: PacketKind, delivery: Delivery) -> Packet {
    Packet {
        id: format!("s{}>s{}#{at}", ends.0, ends.1),
        from: ends.0,
        to: ends.1,
        sent_us: 500 - at,
        due_us: 1_500 - at,
        letter: 'A',
        kind,
        tone: Tone::Term(4),
        label: "append 2@2".into(),
        tag: format!("Append {at}"),
        detail: String::new(),
        delivery,
    }
}

/// A cluster with a leader, a candidate, and isolated, crashed and paused servers, as far as
/// `servers` allows.
fn busy_scene(servers: u8, clients: u8) -> Scene {
    let server = |id| match id {
        1 => actor(id, Standing::Leader, Lifecycle::Up),
        3 => actor(id, Standing::Candidate, Lifecycle::Up),
        5 => actor(id, Standing::Ordinary, Lifecycle::Crashed),
        6 => actor(id, Standing::Ordinary, Lifecycle::Paused),
        _ => actor(id, Standing::Ordinary, Lifecycle::Up),
    };
    let client_actors =
        (101..=100 + clients).map(|id| actor(id, Standing::Ordinary, Lifecycle::Up));
    let mut actors: Vec<Actor> = (1..=servers).map(server).chain(client_actors).collect();
    if let Some(candidate) = actors.iter_mut().find(|actor| actor.standing == Standing::Candidate) {
        let marks = [VoteMark::Granted, VoteMark::Refused, VoteMark::Pending];
        candidate.votes = (0..servers).map(|n| marks[usize::from(n % 3)]).collect();
    }
    let cut = |to| Link { from: 4, to, state: LinkState::Cut };
    let mut links: Vec<Link> = (1..=servers).filter(|id| *id != 4).map(cut).collect();
    links.push(Link { from: 1, to: 5, state: LinkState::Slow });
    links.push(Link { from: 2, to: 5, state: LinkState::CutOneWay });
    let packets = vec![
        packet((1, 2), 460, PacketKind::Request, Delivery::InFlight),
        packet((1, 3), 300, PacketKind::Request, Delivery::Held),
        packet((3, 1), 300, PacketKind::Granted, Delivery::InFlight),
        packet((2, 1), 250, PacketKind::Refused, Delivery::InFlight),
        packet((1, 5), 450, PacketKind::Request, Delivery::Lost),
        packet((1, 6), 450, PacketKind::Request, Delivery::Queued),
        packet((2, 6), 450, PacketKind::Request, Delivery::Queued),
        packet((101, 1), 400, PacketKind::Request, Delivery::InFlight),
    ];
    Scene {
        at_us: 500,
        epoch_name: "term",
        actors,
        packets,
        links,
        notice: "Broken <on> purpose".to_owned(),
        panels: vec![Panel::Log(logs(servers))],
        ..Scene::default()
    }
}

fn logs(servers: u8) -> LogPanel {
    let cells = || vec![log_cell(1, 1, "x=1"), log_cell(2, 2, "y=2"), log_cell(3, 14, "no-op")];
    let row = |actor| log_row(actor, cells(), 3);
    LogPanel {
        title: "Logs".into(),
        first: 1,
        last: 3,
        wide: false,
        headers: Vec::new(),
        rows: (1..=servers).map(row).collect(),
        earlier: None,
    }
}

/// Checks that tags are balanced, attributes are quoted, and ampersands are escaped.
fn check_xml(svg: &str) -> Result<(), String> {
    let mut open: Vec<&str> = Vec::new();
    let mut rest = svg;
    while let Some(start) = rest.find('<') {
        let end = rest[start..].find('>').ok_or("a tag does not end")? + start;
        let tag = &rest[start + 1..end];
        let name = tag.trim_start_matches('/').split([' ', '/']).next().unwrap_or("");
        if !tag.matches('"').count().is_multiple_of(2) || tag.contains('<') {
            return Err(format!("bad attributes: {tag}"));
        }
        if tag.starts_with('/') {
            if open.pop() != Some(name) {
                return Err(format!("{name} is closed out of order"));
            }
        } else if !tag.ends_with('/') {
            open.push(name);
        }
        rest = &rest[end + 1..];
    }
    let entities = ["&amp;", "&lt;", "&gt;", "&quot;", "&#39;"];
    let known = |at: usize| entities.iter().any(|entity| svg[at..].starts_with(entity));
    match svg.match_indices('&').find(|(at, _)| !known(*at)) {
        Some((at, _)) => Err(format!("a bare ampersand at {at}")),
        None if open.is_empty() => Ok(()),
        None => Err(format!("never closed: {open:?}")),
    }
}

#[test]
fn projector_theme_triples_size() {
    let scene = busy_scene(7, 3);
    let layout = arrange(&scene, 908.0, 470.0);
    let large = paint(&scene, &layout, &Theme::PROJECTOR);
    assert!(large.contains("width=\"2724\" height=\"1482\" viewBox=\"0 0 908 494\""));
}

#[test]
#[ignore = "slow: lays out many pictures"]
fn svg_is_well_formed() {
    for theme in [Theme::LIGHT, Theme::DARK, Theme::PROJECTOR] {
        for (width, height) in [(908.0, 470.0), (690.0, 430.0), (360.0, 330.0)] {
            for servers in 0..=9 {
                let scene = busy_scene(servers, servers % 4);
                let layout = arrange(&scene, width, height);
                assert_eq!(check_xml(&paint(&scene, &layout, &theme)), Ok(()));
                assert_eq!(check_xml(&paint_with_logs(&scene, &layout, &theme)), Ok(()));
            }
        }
    }
}

#[test]
fn svg_includes_notice() {
    let scene = busy_scene(3, 1);
    let picture = paint(&scene, &arrange(&scene, 960.0, 600.0), &Theme::LIGHT);
    assert!(picture.contains(">Broken &lt;on&gt; purpose</text>"), "{picture}");
}

#[test]
fn escapes_all_text() {
    let mut scene = busy_scene(5, 1);
    let hostile = "</text><script>alert('1')</script>&\"\u{0}";
    for actor in &mut scene.actors {
        actor.name = hostile.into();
        actor.role = hostile.into();
        actor.mark = hostile.into();
        actor.caption = hostile.into();
    }
    scene.packets[0].label = hostile.into();
    scene.packets[0].tag = "<script>".into();
    let svg = paint_with_logs(&scene, &arrange(&scene, 1400.0, 760.0), &Theme::DARK);
    assert_eq!(check_xml(&svg), Ok(()));
    assert!(!svg.contains("<script") && !svg.contains('\u{0}'));
    assert_eq!(escape("a<b & \"c\" 'd'\u{7}"), "a&lt;b &amp; &quot;c&quot; &#39;d&#39; ");
}

#[test]
fn tree_svg_is_well_formed() {
    use scene::TreeShape;

    let mut fixture = crate::tree::tests::TreeFixture::election(7);
    let shapes = [TreeShape::Dashed, TreeShape::Double, TreeShape::Dotted, TreeShape::Solid];
    let nodes = fixture.panel.nodes.iter_mut();
    nodes.zip(shapes.into_iter().cycle()).for_each(|(node, shape)| node.shape = shape);
    fixture.panel.nodes[4].short_name = "a<b>&\"c\"".into();
    fixture.panel.nodes[4].path = "</title><script>".into();
    let mut scene = busy_scene(3, 0);
    scene.actors.extend(fixture.scene.actors);
    scene.panels = vec![Panel::Tree(fixture.panel)];
    for theme in [Theme::LIGHT, Theme::DARK, Theme::PROJECTOR] {
        for (width, height) in [(908.0, 470.0), (360.0, 330.0)] {
            let layout = crate::layout::tree::arrange(&scene, width, height);
            let svg = paint_with_logs(&scene, &layout, &theme);
            assert_eq!(check_xml(&svg), Ok(()));
            assert!(!svg.contains("<script") && svg.contains(">n-3</text>"));
            assert_eq!(svg.matches(">Being notified</text>").count(), 1, "one watch has fired");
        }
    }
}

#[test]
fn checker_rejects_malformed_xml() {
    for broken in ["<g>", "<g></a>", "<a b=\"></a>", "<g>&x</g>", "<g"] {
        assert!(check_xml(broken).is_err(), "{broken}");
    }
}

#[test]
fn term_colours_cycle() {
    let fill = |term| Theme::LIGHT.fill(Tone::Term(term));
    for (term, colour) in
        [(0, "#ffffff"), (1, "#62B6EC"), (7, "#B49CFB"), (13, "#62B6EC"), (u64::MAX, "#36BF94")]
    {
        assert_eq!(fill(term), colour, "{term}");
    }
}

#[test]
fn long_log_shows_last_entries() {
    let cells = || (1..=38).map(|index| log_cell(index, 1, "x=1")).collect();
    let rows = (1..=3).map(|actor| log_row(actor, cells(), 38)).collect();
    let log = LogPanel { last: 38, rows, ..logs(3) };
    let corner = scene::geometry::Point::default();
    let svg = super::logs::paint(&Scene::default(), &log, corner, 900.0, &Theme::LIGHT);
    let has_column = |index: u64| svg.contains(&format!(">{index}</text>"));
    assert!(has_column(30) && has_column(38) && !has_column(13) && !has_column(39));
}

#[test]
fn long_logs_go_below_the_stage_only_if_few() {
    for (servers, is_beside) in [(3, false), (5, true)] {
        let panels = vec![Panel::Log(LogPanel { last: 38, ..logs(servers) })];
        let scene = Scene { panels, ..busy_scene(servers, 2) };
        let screen = |planned| paint_screen(&scene, (780.0, 360.0), planned, &Theme::LIGHT);
        // Without a plan, logs are always beside it.
        assert_eq!(screen(Some(&scene.panels)) == screen(None), is_beside, "{servers} servers");
    }
}

#[test]
fn discarded_entry_is_struck_out() {
    let paint = |log: &LogPanel| {
        super::logs::paint(&Scene::default(), log, scene::Point::default(), 900.0, &Theme::LIGHT)
    };
    let mut log = logs(3);
    let strokes = |svg: &str| svg.matches("<line ").count() + svg.matches("<path ").count();
    let before = strokes(&paint(&log));
    log.rows[0].discarded = vec![log_cell(3, 1, "y=9"), log_cell(4, 1, "z=9")];
    let svg = paint(&log);
    assert!(svg.contains(">y=9</text>") && svg.contains(">z=9</text>"));
    assert_eq!(strokes(&svg), before + 2);
}

#[test]
fn replaced_entry_widens_no_column() {
    let mut log = logs(3);
    log.rows[0].discarded = vec![log_cell(2, 1, "stock=1000")];
    let widths = [1, 2, 3].map(|index| crate::log_columns::column_width(&log, index).to_string());
    assert_eq!(widths, ["44"; 3]);
}

#[test]
fn failed_check_is_marked_in_both_logs() {
    let verdict = scene::LogVerdict::Conflict(2, 3);
    let comparisons = vec![scene::LogComparison { own: (1, 2), other: (2, 2), verdict }];
    let scene = Scene { comparisons, shows_next_index: true, ..busy_scene(3, 0) };
    let svg = super::logs::paint(&scene, &logs(3), scene::Point::default(), 900.0, &Theme::LIGHT);
    assert_eq!(svg.matches(&format!("stroke=\"{}\"", Theme::LIGHT.bad)).count(), 2);
    assert!(svg.contains("entry 2: term 2, not 3") && svg.contains(">nextIndex<"));
}

#[test]
fn long_entry_is_not_clipped() {
    let (mut log, text) = (logs(3), "c1: stock=0 if mod=2");
    log.rows[1].cells[2].text = text.to_owned();
    let svg =
        super::logs::paint(&Scene::default(), &log, scene::Point::default(), 400.0, &Theme::LIGHT);
    assert!(svg.contains(&format!(">{text}</text>")));
}

/// The `<text>` elements of a caption above a picture.
fn caption_lines(sentence: &str) -> Vec<String> {
    let scene = busy_scene(3, 0);
    let layout = arrange(&scene, 400.0, 300.0);
    let below = super::BelowStage::Nothing;
    let svg = super::paint_with_caption(&scene, &layout, &Theme::LIGHT, (sentence, "1 s"), below);
    svg.lines().filter(|line| line.contains("font-weight=\"550\"")).map(str::to_owned).collect()
}

#[test]
fn chinese_caption_wraps() {
    // A line has room for 20 characters.
    assert_eq!(caption_lines(&"领导者已经崩溃了吗？".repeat(5)).len(), 3);
}

#[test]
fn every_line_of_arabic_caption_starts_at_right() {
    let lines = caption_lines(
        "s1 أصبح قائدًا بعد أن أرسل إلى الجميع AppendEntries RequestVote InstallSnapshot",
    );
    assert!(1 < lines.len());
    for line in lines {
        assert!(line.contains("x=\"380\"") && line.contains("text-anchor=\"end\""), "{line}");
        assert!(line.contains(">\u{202b}") && line.contains("\u{202c}<"), "{line}");
    }
}
