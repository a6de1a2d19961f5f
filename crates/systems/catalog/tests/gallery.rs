//! The cards, thumbnails and search of the gallery.

use run_format::file;
use synod_catalog::{Card, SYSTEMS, comparisons, gallery, search, thumbnail};
use system_api::ThumbnailView;

fn all_cards() -> Vec<Card> {
    SYSTEMS.iter().flat_map(gallery).chain(comparisons()).collect()
}

#[test]
fn scenarios_have_cards_and_thumbnails() {
    for entry in SYSTEMS {
        let all = gallery(entry);
        assert_eq!(all.len(), entry.scenarios.len());
        for (card, scenario) in all.iter().zip(entry.scenarios) {
            let run = &card.run;
            assert_eq!(Ok(run), file::read(scenario.toml).as_ref());
            assert!(scenario.at_us <= run.until_us, "{}", scenario.slug);
            let frame = thumbnail(card);
            assert_eq!(frame.position.at_us, scenario.at_us, "{}", scenario.slug);
            let has_tree = frame.scene.panels.iter().any(|it| matches!(it, scene::Panel::Tree(_)));
            assert!(has_tree || scenario.thumbnail != ThumbnailView::Tree, "{}", scenario.slug);
            assert_eq!(card.bug, frame.bug, "{}", scenario.slug);
        }
    }
}

#[test]
fn search_ignores_case_and_hyphens() {
    let template = gallery(&SYSTEMS[0]).remove(0);
    let card = |title: &str, about: &str, question: &str| {
        let mut card = Card { title: title.into(), about: about.into(), ..template.clone() };
        card.run.questions = vec![question.into()];
        card
    };
    let cards = [card("Disruption", "Without pre-vote", "Why a zebra?"), card("Pre-Vote", "", "")];
    for query in ["prevote", "PRE-VOTE", " pre  vote "] {
        assert_eq!(search(&cards, query), [1, 0], "{query}: a match in the title comes first");
    }
    assert_eq!(search(&cards, &format!("zebra {} disruption", template.system)), [0]);
    assert_eq!(search(&cards, "prevote giraffe"), [0; 0]);
}

#[test]
fn search_finds_injected_bugs() {
    let cards = all_cards();
    let bugs: Vec<_> =
        cards.iter().enumerate().filter_map(|(index, it)| Some((index, it.bug?))).collect();
    assert!(!bugs.is_empty());
    for (index, bug) in bugs {
        assert!(search(&cards, bug.label).contains(&index), "{}", bug.label);
    }
}

#[test]
fn search_finds_textbook_terms() {
    let cards = all_cards();
    let terms = "Byzantine,equivocation,split brain,partition,livelock,backoff,quorum,fencing";
    let missing: Vec<_> = terms.split(',').filter(|term| search(&cards, term).is_empty()).collect();
    assert!(missing.is_empty(), "no scenario mentions {missing:?}");
}
