//! Captions, questions and `focus` against one small scene.

use scene::{
    Actor, Delivery, Group, LogCell, LogPanel, LogRow, Packet, PacketKind, Panel, Prominence,
};

use super::*;

fn packet(from: u8, to: u8, tag: &str) -> Packet {
    Packet {
        id: format!("{from}{to} {tag}"),
        from,
        to,
        sent_us: 0,
        due_us: 10,
        letter: 'A',
        kind: PacketKind::Request,
        tone: Tone::Plain,
        label: String::new(),
        tag: tag.to_owned(),
        detail: String::new(),
        delivery: Delivery::InFlight,
    }
}

fn log() -> Panel {
    let cell = |(text, index): (&str, u64)| LogCell {
        index,
        term: 1,
        term_name: "1".to_owned(),
        name: index.to_string(),
        text: text.to_owned(),
        committed: true,
        is_skipped: false,
    };
    let row = LogRow {
        discarded: Vec::new(),
        actor: 0,
        cells: ["no-op", "y=2", "x=1"].into_iter().zip(1..).map(cell).collect(),
        compacted: 0,
        length: 3,
        commit: 3,
        applied: 3,
        applied_name: String::new(),
        durable: 3,
        progress: None,
    };
    let (title, headers) = Default::default();
    Panel::Log(LogPanel {
        title,
        first: 1,
        last: 3,
        wide: false,
        headers,
        rows: vec![row],
        earlier: None,
    })
}

fn scene() -> Scene {
    let roles = [("s1", "Leader"), ("s2", "Follower"), ("s3", "Follower"), ("c1", "Client")];
    let actor = |((name, role), id): ((&str, &str), u8)| Actor {
        id,
        name: name.to_owned(),
        role: role.to_owned(),
        group: if role == "Client" { Group::Client } else { Group::Server },
        ..Actor::default()
    };
    let packets = [(0, 1, "COMMIT A"), (0, 2, "COMMIT A"), (0, 1, "COMMIT A #2"), (0, 3, "OK")];
    Scene {
        actors: roles.into_iter().zip(0..).map(actor).collect(),
        packets: packets.map(|(from, to, tag)| packet(from, to, tag)).into(),
        channels: vec![(0, 1)],
        panels: vec![log()],
        ..Scene::default()
    }
}

fn subjects_of(cue: &Cue) -> String {
    let subjects = cue.spotlight(&scene()).subjects;
    subjects.iter().map(Subject::to_string).collect::<Vec<_>>().join(", ")
}

#[test]
fn captions_name_their_subjects() {
    for (caption, subjects) in [
        ("“s2's” log is not on s4 or xs1", "node:1"),
        ("Entry 3, of term 2, follows y=2.", "entry:3, entry:2"),
        ("Slots 1 to 3 but not entry 9", "entry:1, entry:2, entry:3"),
        ("The leader has two followers.", "node:0"),
        ("Each follower waits for a leader.", "node:1, node:2"),
        ("s2 does not become leader.", "node:1"),
        ("The COMMIT A is late.", "message:01 COMMIT A, message:02 COMMIT A"),
        ("The COMMITs of s1 reach s3.", "message:02 COMMIT A, node:0, node:2"),
        ("s1 replies to c1.", "node:0, node:3, message:03 OK"),
        ("s1 outlives c1.", "node:0, node:3"),
        ("Of the servers, s2 is first.", "node:1"),
        ("Two servers are a majority.", ""),
        ("Nothing is named.", ""),
    ] {
        assert_eq!(subjects_of(&Cue::Caption(caption.to_owned())), subjects, "{caption}");
    }
}

#[test]
fn finds_text_range_of_each_name() {
    let text = "“s1's” COMMIT(A) has entries 1 and 2.";
    let mentions = names(text, &scene());
    let phrases = mentions.iter().map(|mention| &text[mention.range.clone()]);
    assert_eq!(phrases.collect::<Vec<_>>(), ["s1", "COMMIT(A)", "entries 1 and 2"]);
}

#[test]
fn caption_can_highlight_compacted_entry() {
    let mut scene = scene();
    let Panel::Log(log) = &mut scene.panels[0] else { panic!("the scene has logs") };
    (log.rows[0].cells, log.rows[0].compacted) = (Vec::new(), 3);
    let spotlight = Cue::Caption("Entry 2 is gone, unlike entry 4.".to_owned()).spotlight(&scene);
    assert_eq!(spotlight.subjects, [Subject::Entry("2".to_owned())]);
}

#[test]
fn entry_named_by_content_has_its_own_colour() {
    let mut scene = scene();
    let Panel::Log(log) = &mut scene.panels[0] else { panic!("the scene has logs") };
    let mut other = LogRow { actor: 1, ..log.rows[0].clone() };
    (other.cells[1].text, other.cells[1].term) = ("y=3".to_owned(), 2);
    log.rows.push(other);
    let tones: Vec<Tone> =
        names("y=3 replaces y=2.", &scene).iter().map(|name| name.tone(&scene)).collect();
    assert_eq!(tones, [Tone::Term(2), Tone::Term(1)]);
}

#[test]
fn caption_names_facts_by_their_words() {
    let mut scene = scene();
    scene.actors[0].state = ["revision 1", "not a member"].map(scene::StateLine::plain).into();
    for (caption, expected) in [
        ("s1 is no member yet.", &["not a member"][..]),
        ("s1 becomes leader, with a new revision.", &["Leader", "revision 1"]),
        ("The leader has a plan.", &[]),
        ("s2 has another revision.", &[]),
    ] {
        let cue = Cue::Caption(caption.to_owned());
        let facts = cue.facts(&cue.spotlight(&scene), &scene);
        assert_eq!(facts.iter().map(|(_, fact)| fact).collect::<Vec<_>>(), expected, "{caption}");
    }
}

#[test]
fn question_highlights_only_what_it_names() {
    let question = |text: &str| subjects_of(&Cue::Question(text.to_owned()));
    assert_eq!(question("What will s1 reply?"), "node:0");
    assert_eq!(question("Who will become leader?"), "");
}

#[test]
fn named_node_stands_out_from_named_group() {
    let spotlight = Cue::Caption("The followers obey s1.".to_owned()).spotlight(&scene());
    let expected = [Prominence::Highlighted, Prominence::Normal, Prominence::Receded];
    assert_eq!([0, 1, 3].map(|id| spotlight.of_actor(id)), expected);
}

#[test]
fn focus_finds_each_kind_of_name() {
    let names = ["s2-s1", "s1>c1", "role clients", "message COMMIT A #2", "entry y=2", "key /x"];
    let cue = Cue::Focus(names.iter().map(|name| name.parse().unwrap()).collect(), String::new());
    let expected = "link:0-1, message:03 OK, node:3, message:01 COMMIT A #2, entry:2";
    assert_eq!(subjects_of(&cue), expected);
    assert_eq!(cue.unmatched(&scene()), [&Focus::Key("/x".to_owned())]);
}

#[test]
fn finds_ids_and_display_names_in_any_script() {
    let mut scene = scene();
    for (actor, name) in scene.actors.iter_mut().zip(["東京", "eu", "eu west", "scheduler A"]) {
        name.clone_into(&mut actor.display_name);
    }
    for (text, expected) in [
        ("现在s3即将崩溃，s1和s10呢？", &[("s3", 2), ("s1", 0)][..]),
        ("リーダーの東京が「scheduler A」に返信。", &[("東京", 0), ("scheduler A", 3)]),
        ("s1، وs2 ו-s3", &[("s1", 0), ("s2", 1), ("s3", 2)]),
        (
            "Scheduler A's vote for eu west, not eu.",
            &[("Scheduler A", 3), ("eu west", 2), ("eu", 1)],
        ),
        ("The queue /eu has a scheduler AB.", &[]),
    ] {
        let found: Vec<_> =
            names(text, &scene).into_iter().map(|it| (&text[it.range], it.subjects)).collect();
        let expected = expected.iter().map(|(name, id)| (*name, vec![Subject::Actor(*id)]));
        assert_eq!(found, expected.collect::<Vec<_>>(), "{text}");
    }
}
