//! Edits of a slide's run reach that slide, whatever happens to the talk meanwhile.

mod recording_tests;

use catalog::links::{Link, LinkContent};
use playback::Seek;
use run_format::Authorship;
use run_format::deck::{Content, Deck, ShownCode};

use super::DeckDraft;
use super::stop_row::StopRow;
use crate::test_support::{MemoryStore, install_engine, last_notice, workspace};
use crate::tools::dialogs::editor::EditorState;
use crate::ui::effect::Effects;
use crate::ui::intent::{Edit, Field, NewStop, RunAction, TalkStart, ViewAction};
use crate::workspace::{Destination, HistoryEntry, Restart, SlideStatus, Workspace};

/// A tab of the browser, without a dialog.
struct Tab {
    page: Workspace,
    draft: DeckDraft<MemoryStore>,
    editor: EditorState<MemoryStore>,
    fx: Effects,
}

impl Tab {
    fn open(store: &MemoryStore) -> Self {
        let mut tab = Self {
            page: workspace(""),
            draft: DeckDraft::new(store.clone(), MemoryStore::default()),
            editor: EditorState::load(store.clone(), MemoryStore::default()),
            fx: Effects::default(),
        };
        tab.sync();
        tab
    }

    /// A tab that edits the second slide of a new talk, which follows a title card.
    fn editing(store: &MemoryStore) -> Self {
        let mut tab = Self::open(store);
        tab.edit(Edit::AddCard);
        tab.draft.add_open_runs(&mut tab.page, &mut tab.fx);
        tab
    }

    /// What the page does after each input.
    fn sync(&mut self) {
        let Self { page, draft, editor, fx } = self;
        draft.reload(editor, fx);
        draft.save_screen(page, fx);
        draft.update_screen(page, fx);
        page.refresh(fx);
    }

    fn edit(&mut self, edit: Edit) {
        self.draft.edit_in_form(edit, &mut self.page, &mut self.fx);
        self.sync();
    }

    fn seek(&mut self, at_ms: u64) {
        self.page.session.pause(&mut self.fx);
        self.page.session.seek(Seek::To(at_ms * 1_000), &mut self.fx);
    }

    fn inject(&mut self, at_ms: u64, command: &str) {
        self.seek(at_ms);
        self.page.session.inject(command, &mut self.fx);
        self.sync();
    }

    fn pause(&mut self, at_ms: u64, caption: &str) {
        self.seek(at_ms);
        let pause = NewStop { caption: caption.to_owned(), ..NewStop::default() };
        assert!(pause.add_to(&mut self.page.session, &mut self.fx));
        self.sync();
    }

    /// A reload, Back or Forward.
    fn restore(&mut self, entry: HistoryEntry) {
        let Destination::Entry(entry) = Destination::of_entry(entry) else {
            panic!("a slide is not the home page")
        };
        self.page.restore(&entry, &mut self.fx);
        self.sync();
    }

    fn status(&self) -> Option<SlideStatus> {
        self.page.edited_slide.as_ref().map(|edited| edited.status)
    }

    /// The faults of each slide of the talk.
    fn faults(&self) -> Vec<String> {
        let of_slide = |content: &Content| {
            let Content::Run(runs) = content else { return String::new() };
            assert_eq!(runs.0.interventions, [], "a slide has its faults in its script");
            let commands = runs.0.script.iter().map(run_format::Action::command);
            let commands: Vec<&str> = commands.filter(|it| it.starts_with("crash")).collect();
            commands.join(", ")
        };
        self.draft.normalized().slides.iter().map(|slide| of_slide(&slide.content)).collect()
    }
}

#[test]
fn slide_shows_the_rules_that_are_open_while_it_is_edited() {
    let mut tab = Tab::editing(&MemoryStore::default());
    let toggle = |tab: &mut Tab| {
        tab.page.perform_view_action(ViewAction::Rules, &mut tab.fx);
        tab.sync();
        tab.draft.normalized().slides[1].code.clone()
    };
    assert_eq!(toggle(&mut tab), Some(ShownCode::Running));
    tab.page.view.rules.is_open = false;
    tab.draft.open_run(1, 0, &mut tab.page, &mut tab.fx);
    assert!(tab.page.algorithm().shows_rules());
    assert_eq!(toggle(&mut tab), None);
}

/// The author's own captions on a slide.
fn captions(talk: &Deck, index: usize) -> Vec<String> {
    let actions =
        StopRow::of(&talk.slides[index]).unwrap().tiles.into_iter().map(|tile| tile.action);
    actions.filter(|action| !action.is_generated()).map(|action| action.caption).collect()
}

#[test]
fn pauses_reach_the_presentation() {
    let mut tab = Tab::editing(&MemoryStore::default());
    tab.draft.open_run(1, 0, &mut tab.page, &mut tab.fx);
    tab.pause(400, "One.");
    tab.pause(900, "Two.");
    tab.draft.present(&mut tab.page, &mut tab.fx);
    assert_eq!(captions(&tab.page.deck.as_ref().unwrap().deck, 1), ["One.", "Two."]);

    tab.edit(Edit::SetText(Field::DeckTitle, "Renamed".to_owned()));
    assert_eq!(tab.page.deck.as_ref().unwrap().deck.title, "Renamed");
}

#[test]
fn pause_stays_before_the_fault_of_its_instant() {
    let mut tab = Tab::editing(&MemoryStore::default());
    tab.pause(400, "All are up.");
    tab.page.session.inject("crash leader", &mut tab.fx);
    tab.sync();
    tab.draft.select(Some(1));
    tab.edit(Edit::SetText(Field::Stop(1, 2), "Reworded.".to_owned()));
    let tiles = StopRow::of(&tab.draft.normalized().slides[1]).unwrap().tiles;
    let faults = |tile: usize| tiles[tile].frame.as_ref().unwrap().faults.len();
    assert_eq!(tiles[2].action.caption, "Reworded.");
    assert_eq!((faults(0), faults(1)), (0, 1));
}

#[test]
fn run_opens_at_its_first_stop() {
    // The author's pause and the generated opening both come before the fault of their instant.
    for has_pause in [true, false] {
        let mut tab = Tab::editing(&MemoryStore::default());
        tab.seek(400);
        if has_pause {
            tab.pause(400, "All are up.");
        }
        tab.page.session.inject("crash leader", &mut tab.fx);
        tab.sync();
        tab.draft.open_run_at_first_stop(1, &mut tab.page, &mut tab.fx);
        tab.page.session.finish_seek(&mut tab.fx);
        let frame = &tab.page.pane().data.frame;
        assert_eq!((frame.position.at_us / 1_000, frame.faults.len()), (400, 0));
    }
}

#[test]
fn impossible_fault_is_named_with_its_stale_captions() {
    let mut tab = Tab::editing(&MemoryStore::default());
    tab.inject(500, "crash s5");
    tab.draft.select(Some(1));
    tab.edit(Edit::SetText(Field::Stop(1, 0), "Reworded.".to_owned()));
    tab.inject(400, "crash s5");
    let notice = last_notice(&tab.fx).unwrap();
    assert!(notice.contains("“crash s5”") && notice.contains("no longer be true"), "{notice}");
}

#[test]
fn earlier_fault_keeps_the_authors_pauses() {
    let mut tab = Tab::editing(&MemoryStore::default());
    tab.pause(900, "Mine.");
    tab.draft.open_run(1, 0, &mut tab.page, &mut tab.fx);
    tab.inject(500, "crash s2");
    assert_eq!(captions(&tab.draft.normalized(), 1), ["Mine."]);
    assert!(last_notice(&tab.fx).unwrap().contains("may no longer be true"));
}

#[test]
fn another_system_goes_to_the_slide() {
    let mut tab = Tab::editing(&MemoryStore::default());
    tab.edit(Edit::SetText(Field::Notes(1), "Mine".to_owned()));
    tab.page.open_system("paxos", &mut tab.fx);
    tab.sync();
    assert_eq!(last_notice(&tab.fx), None, "an untouched run is no loss");
    tab.inject(10, "crash a1");
    assert_eq!(tab.faults(), ["", "crash a1"]);
    assert_eq!(tab.draft.normalized().slides[1].notes, "Mine");

    // Now it has work to lose.
    tab.page.open_system("raft", &mut tab.fx);
    tab.sync();
    assert!(last_notice(&tab.fx).unwrap().contains("not in your talk"));
    assert_eq!((tab.status(), tab.faults()[1].as_str()), (None, "crash a1"));
}

#[test]
fn new_run_is_the_playground_of_any_system() {
    let mut tab = Tab::open(&MemoryStore::default());
    for (index, listing) in catalog::LISTINGS.iter().enumerate() {
        let system = super::system_of_new_run(&tab.page).name;
        super::start_new_run(system, &tab.draft.normalized(), &mut tab.page, &mut tab.fx);
        tab.page.open_system(listing.name, &mut tab.fx);
        tab.page.session.finish_seek(&mut tab.fx);
        assert!(tab.page.session.is_free(), "{}", listing.name);
        tab.draft.add_open_runs(&mut tab.page, &mut tab.fx);
        tab.sync();
        assert_eq!(tab.status(), Some(SlideStatus::Saved(index)), "{}", listing.name);
        assert_eq!(tab.page.title(), listing.title);
    }
}

#[test]
fn edits_follow_the_slide() {
    let mut tab = Tab::editing(&MemoryStore::default());
    tab.edit(Edit::Move { from: 0, to: 1 });
    tab.edit(Edit::SetText(Field::Title(0), "Renamed".to_owned()));
    tab.edit(Edit::SetText(Field::Id(0), "other".to_owned()));
    tab.inject(500, "crash s2");
    assert_eq!(tab.faults(), ["crash s2", ""]);
    assert_eq!(tab.page.title(), "Renamed");

    tab.edit(Edit::Remove(0));
    tab.inject(600, "crash s3");
    assert_eq!((tab.status(), tab.faults().len()), (Some(SlideStatus::Missing), 1));
    tab.edit(Edit::Undo);
    assert_eq!(tab.faults(), ["crash s2, crash s3", ""]);
}

#[test]
fn old_history_entry_takes_nothing_back() {
    let store = MemoryStore::default();
    let mut tab = Tab::editing(&store);
    let old = tab.page.history_entry();
    tab.inject(500, "crash s2");
    tab.page.follow_link(&Link::parse("#scenario=duel"), &mut tab.fx).unwrap();
    tab.inject(10, "crash a1");
    assert_eq!(tab.status(), None);

    let mut reloaded = Tab::open(&store);
    reloaded.restore(old);
    reloaded.inject(600, "crash s3");
    assert_eq!(reloaded.faults(), ["", "crash s2, crash s3"]);
}

#[test]
fn two_tabs_overwrite_nothing() {
    let store = MemoryStore::default();
    let mut first = Tab::editing(&store);
    let mut second = Tab::open(&store);
    second.draft.open_run(1, 0, &mut second.page, &mut second.fx);
    second.inject(500, "crash s2");
    first.sync();
    first.inject(600, "crash s3");
    assert_eq!(first.faults(), ["", "crash s2, crash s3"]);

    // The second tab has not heard of that.
    second.inject(700, "crash s4");
    assert_eq!(second.faults(), ["", "crash s2, crash s3", "crash s2, crash s4"]);
    assert_eq!(second.status(), Some(SlideStatus::Saved(2)));
}

#[test]
fn fault_outlasts_new_settings() {
    let mut tab = Tab::editing(&MemoryStore::default());
    tab.inject(500, "crash s2");
    tab.page.perform_run_action(RunAction::BackToScript, &mut tab.fx);
    tab.sync();
    assert_eq!(tab.faults()[1], "crash s2");

    let settings = Restart::Settings(vec![("servers".to_owned(), "3".to_owned())]);
    tab.page.restart(&settings, &mut tab.fx);
    tab.sync();
    assert_eq!(tab.faults()[1], "crash s2");
    let servers = |tab: &Tab| tab.page.pane().run.simulation.faults().active_servers().len();
    assert_eq!(servers(&tab), 3);
    tab.edit(Edit::Undo);
    assert_eq!(servers(&tab), 5);
}

#[test]
fn undo_takes_back_the_edit_of_another_tab() {
    let store = MemoryStore::default();
    let mut first = Tab::editing(&store);
    first.inject(500, "crash s2");
    Tab::open(&store).edit(Edit::Remove(0));
    first.sync();
    first.edit(Edit::Undo);
    assert_eq!(first.faults(), ["", "crash s2"]);
    first.edit(Edit::Undo);
    assert_eq!(first.faults(), ["", ""]);
    first.edit(Edit::Redo);
    first.edit(Edit::Redo);
    assert_eq!(first.faults(), ["crash s2"]);
}

#[test]
fn presenters_fault_is_saved_only_on_request() {
    let mut tab = Tab::editing(&MemoryStore::default());
    tab.draft.present(&mut tab.page, &mut tab.fx);
    tab.page.go_to_slide(1, &mut tab.fx);
    tab.inject(500, "crash s2");
    assert_eq!(tab.faults(), ["", ""]);
    tab.draft.keep_change(&mut tab.page, &mut tab.fx);
    tab.sync();
    assert_eq!(tab.faults(), ["", "crash s2"]);
}

#[test]
fn playing_is_no_edit() {
    let mut tab = Tab::editing(&MemoryStore::default());
    tab.inject(500, "crash s2");
    tab.seek(3_000);
    tab.sync();
    tab.edit(Edit::Undo);
    assert_eq!(tab.faults(), ["", ""], "the fault was the last edit");
}

#[test]
fn first_pause_leaves_the_table_its_room() {
    let mut tab = Tab::editing(&MemoryStore::default());
    let before = tab.page.pane().table_room.log_width;
    tab.pause(400, "One.");
    assert_eq!(tab.page.pane().table_room.log_width, before);
}

#[test]
fn copy_has_the_texts_and_takes_the_edits() {
    let mut tab = Tab::editing(&MemoryStore::default());
    tab.edit(Edit::SetText(Field::Notes(1), "Mine".to_owned()));
    tab.draft.add_open_runs(&mut tab.page, &mut tab.fx);
    tab.inject(500, "crash s2");
    assert_eq!(tab.faults(), ["", "", "crash s2"]);
    assert_eq!(tab.draft.normalized().slides[2].notes, "Mine");
}

#[test]
fn undo_keeps_the_edited_slide() {
    let mut tab = Tab::open(&MemoryStore::default());
    tab.draft.append(tab.page.current_slide(), &mut tab.fx);
    tab.edit(Edit::SetText(Field::DeckTitle, "Mine".to_owned()));
    tab.draft.open_run(0, 0, &mut tab.page, &mut tab.fx);
    tab.edit(Edit::Undo);
    tab.inject(500, "crash s2");
    assert_eq!(tab.faults(), ["crash s2"]);
}

#[test]
fn run_added_in_a_lecture_is_not_edited() {
    let mut tab = Tab::open(&MemoryStore::default());
    tab.page.view.is_lecture = true;
    tab.draft.add_open_runs(&mut tab.page, &mut tab.fx);
    tab.inject(500, "crash s2");
    assert_eq!(tab.faults(), [""]);
    assert!(tab.page.view.is_lecture);
}

#[test]
fn kept_fault_joins_a_slide_with_new_notes() {
    let mut tab = Tab::editing(&MemoryStore::default());
    tab.draft.present(&mut tab.page, &mut tab.fx);
    tab.page.go_to_slide(1, &mut tab.fx);
    tab.inject(500, "crash s2");
    tab.edit(Edit::SetText(Field::Notes(1), "Mine".to_owned()));
    tab.draft.keep_change(&mut tab.page, &mut tab.fx);
    tab.sync();
    assert_eq!(tab.faults(), ["", "crash s2"]);
}

#[test]
fn text_of_a_comparison_has_both_runs() {
    let mut tab = Tab::open(&MemoryStore::default());
    tab.page.follow_link(&Link::parse("#scenario=five-instead-of-three"), &mut tab.fx).unwrap();
    tab.editor.load_runs(&tab.page.session);
    let LinkContent::Runs(runs) = Link::parse_file(&tab.editor.draft.text).content else {
        panic!("it is a scenario file")
    };
    assert!(runs.second.is_some());
}

#[test]
fn reloaded_copy_of_a_lesson_needs_its_code() {
    install_engine();
    let mut tab = Tab::open(&MemoryStore::default());
    tab.page.present(catalog::decks::built_in("gossip").unwrap().deck(), &mut tab.fx);
    let needed = Destination::of_entry(tab.page.history_entry()).systems();
    for listing in Link::parse("#deck=gossip").systems() {
        assert!(needed.iter().any(|other| std::ptr::eq(*other, listing)));
    }
}

#[test]
fn reworded_caption_stays_and_is_marked_until_confirmed() {
    let mut tab = Tab::editing(&MemoryStore::default());
    tab.inject(400, "crash leader");
    tab.draft.select(Some(1));
    tab.edit(Edit::SetText(Field::Stop(1, 1), "Mine.".to_owned()));
    tab.inject(300, "isolate s2");
    assert_eq!(captions(&tab.draft.normalized(), 1), ["Mine."]);
    assert_eq!(tab.draft.copy.unchecked(1), 1);

    tab.draft.select(Some(1));
    let tiles = &tab.draft.row.as_ref().unwrap().tiles;
    let tile = tiles.iter().position(|tile| tile.action.authorship == Authorship::Unchecked);
    tab.edit(Edit::ConfirmStop(1, tile.unwrap()));
    assert_eq!(tab.draft.copy.unchecked(1), 0);
}

#[test]
fn every_start_keeps_the_present_talk() {
    let lesson = catalog::decks::built_in("zookeeper").unwrap();
    for (start, slides) in [
        (TalkStart::Lesson(lesson), lesson.deck().slides.len()),
        (TalkStart::Playground("etcd"), 0),
        (TalkStart::Empty, 0),
    ] {
        let mut tab = Tab::editing(&MemoryStore::default());
        tab.draft.start(start, &mut tab.page, &mut tab.fx);
        tab.sync();
        assert_eq!(tab.draft.normalized().slides.len(), slides, "{start:?}");
        assert_eq!(tab.draft.other_versions()[0].label, "“Untitled”, 2 slides", "{start:?}");
        let is_in_playground = tab.page.pane().run.system.name == "etcd";
        assert_eq!(is_in_playground, start == TalkStart::Playground("etcd"));
    }
}

#[test]
fn opening_card_follows_the_title_until_it_has_its_own() {
    let mut tab = Tab::open(&MemoryStore::default());
    let lesson = catalog::decks::built_in("zookeeper-elections").unwrap();
    tab.draft.start(TalkStart::Lesson(lesson), &mut tab.page, &mut tab.fx);
    for (field, text, shown) in [
        (Field::DeckTitle, "Mine", "Mine"),
        (Field::Title(0), "Welcome", "Welcome"),
        (Field::DeckTitle, "Ours", "Welcome"),
    ] {
        tab.edit(Edit::SetText(field, text.to_owned()));
        assert_eq!(catalog::decks::title(&tab.draft.normalized().slides[0]), shown);
    }
}

#[test]
fn found_slides_can_be_added_twice() {
    let mut tab = Tab::open(&MemoryStore::default());
    let lesson = catalog::decks::built_in("zookeeper").unwrap();
    for _ in 0..2 {
        tab.draft.add_scenario(0, &mut tab.fx);
        tab.draft.add_lesson_slide(lesson, 0, &mut tab.fx);
        tab.draft.add_lesson_slide(lesson, 1, &mut tab.fx);
    }
    let talk = tab.draft.normalized();
    assert_eq!((talk.slides.len(), catalog::decks::check(&talk)), (6, Ok(())));
    assert_eq!(publish::card::warnings(&talk), [""; 0]);
}

#[test]
fn selection_follows_its_slide() {
    let mut tab = Tab::open(&MemoryStore::default());
    for title in ["a", "b", "c"] {
        tab.edit(Edit::AddCard);
        tab.edit(Edit::SetText(Field::Title(tab.draft.selected.unwrap()), title.to_owned()));
    }
    for (edit, order, selected) in [
        (Edit::Move { from: 0, to: 2 }, "bca", Some(1)),
        (Edit::Move { from: 1, to: 0 }, "cba", Some(0)),
        (Edit::Move { from: 2, to: 0 }, "acb", Some(1)),
        (Edit::Move { from: 2, to: 3 }, "acb", Some(1)),
        (Edit::Remove(0), "cb", Some(0)),
        (Edit::Remove(0), "b", None),
    ] {
        tab.edit(edit);
        let ids = tab.draft.normalized().ids().concat();
        assert_eq!((ids.as_str(), tab.draft.selected), (order, selected));
    }
}
