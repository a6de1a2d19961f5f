//! Nothing that the page gives to an audience has a speaker note, a solution or an author's attempt.

use publish::slides::Builder;
use run_format::{deck, pair};

use super::*;
use crate::test_support::{CHALLENGE, address};

/// It stands in every note and every solution, and in the move that the author tries.
const MARKER: &str = "zebra";
const FIRST_MOVE: &str = "timeout s1 heard by s2";
const MARKED_MOVE: &str = "c1 put x zebra to s1 heard by nobody";

fn challenge() -> String {
    CHALLENGE.replace(FIRST_MOVE, &format!("{FIRST_MOVE}\", \"{MARKED_MOVE}"))
}

fn talk() -> String {
    let card = format!("[[slide]]\ntitle = 'Welcome'\nnotes = '{MARKER}'\n");
    let task = format!("[[slide]]\nnotes = '{MARKER}'\n[slide.run]\n{}", challenge());
    let comparison =
        format!("[[slide]]\n[slide.run]\nsystem = 'raft'\n[slide.run.with]\n{}", challenge());
    format!("deck = 1\n{task}{card}{comparison}")
}

fn play(page: &mut Workspace, commands: &[&str]) {
    let fx = &mut Effects::default();
    if page.pane().run.simulation.script().task().is_none() {
        page.session.seek(Seek::NextStop, fx);
        page.session.finish_seek(fx);
    }
    for command in commands {
        page.session.inject(command, fx);
        page.session.finish_move(fx);
    }
    let made = page.pane().run.simulation.interventions();
    assert!(made.iter().map(|made| &made.command).eq(commands), "{made:?}");
}

fn go_back_to_first_move(page: &mut Workspace) {
    let fx = &mut Effects::default();
    let first = page.pane().run.simulation.whiteboard().moves().remove(0);
    page.session.seek(Seek::AfterStep(first.last_step), fx);
    page.session.finish_seek(fx);
}

/// All that a recipient can read in a link.
fn contents(link: &str) -> String {
    let page = open(link);
    let (first, second) = page.session.save(OpensAt::Playhead);
    let deck = page.deck.as_ref().map_or_default(|open| deck::write(&open.deck));
    deck + &pair::write_optional(&first, second.as_ref())
}

/// The text of each thing that Share offers, with its name.
fn outputs(page: &mut Workspace, notes: SpeakerNotes) -> Vec<(String, String)> {
    let mut outputs = Vec::new();
    let scopes = [ShareScope::Moment, ShareScope::WholeDeck];
    for scope in scopes.into_iter().take(if page.deck.is_some() { 2 } else { 1 }) {
        let mut add = |name: &str, text: String| outputs.push((format!("{scope:?} {name}"), text));
        let choices = [ShareIntent::Scope(scope), ShareIntent::Notes(notes)];
        let mut state = share(page, choices);
        assert!(state.offers_notes(page));
        add("link", contents(&copied(&mut state)));
        add("QR code", contents(&state.scannable_link(page).unwrap()));
        add("file", state.runs_to_send(page));
        state.talk_to_send().into_iter().for_each(|talk| add("talk", talk.file()));
        for panel in [SharePanel::More, SharePanel::Slides, SharePanel::Embed] {
            state.update(ShareIntent::Toggle(panel), page, &mut Effects::default());
            match &state.panel {
                Some(Panel::More { full_link: Some(link) }) => add("full link", contents(link)),
                Some(Panel::Slides { deck, .. }) => add("slides", deck.file()),
                // A picture shows only an attempt, so it need not have the marker if asked.
                Some(Panel::Embed { poster: Some(poster) }) if notes == SpeakerNotes::Omitted => {
                    add("poster", poster.clone());
                }
                Some(Panel::More { .. } | Panel::Embed { .. } | Panel::Picture) | None => {}
            }
        }
    }
    outputs
}

#[test]
fn marker_is_only_in_what_the_author_asks_for() {
    let comparison = format!("system = 'raft'\n[with]\n{}", challenge());
    let attempt = &[FIRST_MOVE, MARKED_MOVE][..];
    for (file, moves) in [
        (challenge(), &[][..]),
        (challenge(), attempt),
        (comparison, &[]),
        (talk(), &[]),
        (talk(), attempt),
    ] {
        let page = &mut open(&file);
        page.environment.has_site = true;
        if !moves.is_empty() {
            play(page, moves);
        }
        let mut public = outputs(page, SpeakerNotes::Omitted);
        let for_script = page.bookmark(OpensAt::Playhead).fragment(&page.links);
        for link in [address(page), page.history_entry().address, for_script] {
            public.push(("address".to_owned(), contents(&link)));
        }
        for (name, text) in public {
            assert!(!text.contains(MARKER), "{name} after {moves:?}:\n{text}");
        }
        for (name, text) in outputs(page, SpeakerNotes::Included) {
            assert!(text.contains(MARKER), "{name} after {moves:?}:\n{text}");
        }
    }
}

#[test]
fn slide_file_for_an_audience_has_no_marker() {
    let talk = deck::read(&talk()).unwrap();
    for (notes, expected) in [(SpeakerNotes::Omitted, false), (SpeakerNotes::Included, true)] {
        let copy = Deck::clone(&audience::copy(&talk, notes));
        let mut builder = Builder::new(copy, "https://example.org/").unwrap();
        while builder.step() {}
        assert_eq!(format!("{:?}", builder.pages()).contains(MARKER), expected);
        let mut links = builder.pages().iter().filter_map(|page| page.link.as_ref());
        assert!(!contents(links.next().unwrap()).contains(MARKER));
    }
}

#[test]
fn author_shares_the_challenge_unplayed_and_keeps_the_attempt() {
    let page = &mut open(CHALLENGE);
    play(page, &[FIRST_MOVE, "timeout s3 heard by s2"]);
    let mut state = share(page, []);
    assert!(state.description(page).ends_with("unplayed, without your moves."));
    let student = &mut open(&copied(&mut state));
    play(student, &[]);
    let task = student.pane().run.simulation.script().task().unwrap();
    assert_eq!(task.state, view_model::TaskState::Open);

    let reloaded = run_format::read(&page.history_entry().fragment).unwrap();
    assert!(reloaded.has_solution() && reloaded.interventions.len() == 2);
}

#[test]
fn reader_shares_no_move_beyond_the_one_on_screen() {
    let without_solution = run_format::read(CHALLENGE).unwrap().without_solutions();
    for source in
        [&run_format::file::write(&without_solution), "#deck=challenges&slide=second-vote"]
    {
        let page = &mut open(source);
        play(page, &[FIRST_MOVE, "timeout s3 heard by s2"]);
        go_back_to_first_move(page);
        for is_at_playhead in [true, false] {
            let mut state = share(page, [ShareIntent::OpenAtPlayhead(is_at_playhead)]);
            assert!(state.description(page).ends_with("The later moves are left out."));
            let received = open(&copied(&mut state));
            assert_eq!(received.pane().run.simulation.interventions().len(), 1, "{source}");
        }
        let intents = [ShareIntent::Toggle(SharePanel::Slides), ShareIntent::OnlyThisSlide(true)];
        let Some(Panel::Slides { deck, .. }) = share(page, intents).panel else {
            panic!("Slides is closed")
        };
        assert_eq!(deck.file().matches("[[slide.run.intervention]]").count(), 1, "{source}");
    }
}

#[test]
fn free_whiteboard_keeps_its_later_moves() {
    let page =
        &mut open("system = 'raft'\naction = [{ at = '1us', do = 'whiteboard', pause = true }]");
    play(page, &["timeout s1 heard by all", "c1 put x 7 to s1 heard by s2", "crash s1"]);
    go_back_to_first_move(page);
    let mut state = share(page, []);
    assert!(state.description(page).ends_with("It also has the 2 later moves."));

    let mut reloaded = open("");
    reloaded.restore(&page.history_entry().parse(), &mut Effects::default());
    settle(&mut reloaded);
    for other in [&open(&copied(&mut state)), &reloaded] {
        let moves = |page: &Workspace| page.pane().run.simulation.whiteboard().moves();
        assert_eq!(moves(other), moves(page));
        assert_eq!(other.pane().position().step, page.pane().position().step);
    }
}
