//! The cards and thumbnails of the gallery.

use run_format::file;
use synod_catalog::{SYSTEMS, gallery, thumbnail};
use system_api::ThumbnailView;

#[test]
#[ignore = "slow: goes through the built-in scenarios"]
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
