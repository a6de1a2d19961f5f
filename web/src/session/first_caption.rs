//! Skips the setting-up of a built-in scenario, so that a reader starts at its first caption.
//!
//! This is an ordinary seek: the skipped steps stay on the timeline, and the run is the same.

use catalog::decks::seek_first_caption;

use super::Session;
use crate::ui::effect::Effects;

impl Session {
    /// Goes to the first caption or question of a scenario that was just opened, and waits there
    /// unless the reader has turned stops off.
    pub(crate) fn seek_first_caption(&mut self, fx: &mut Effects) {
        let run = &mut self.runs.active.run;
        seek_first_caption(&mut run.simulation, &run.saved);
        self.player.reset(self.at_us());
        self.refresh(fx);
        if self.player.waits_at_stops { self.pause(fx) } else { self.play() }
    }
}

#[cfg(test)]
mod tests {
    use catalog::links::Link;
    use playback::{OpensAt, Seek};
    use view_model::ActionStatus;

    use super::*;
    use crate::test_support::workspace;
    use crate::ui::intent::SpeakerNotes;

    #[test]
    fn every_scenario_opens_on_its_first_caption() {
        let mut wrong = Vec::new();
        for scenario in catalog::scenarios() {
            let page = workspace(&format!("#scenario={}", scenario.slug));
            let script = &page.pane().data.frame.script;
            let shown = page.captions().text().announcement();
            let mut texts = script.iter().flat_map(|it| [&it.question, &it.caption]);
            let is_authored = texts.any(|it| !it.is_empty() && shown.contains(it));
            let now_us = page.session.at_us();
            let has_skipped = script.iter().any(|it| {
                (it.scripted_stop || !it.caption.is_empty())
                    && matches!(it.state, ActionStatus::Done(at_us) if at_us < now_us)
            });
            if !is_authored || has_skipped || page.session.player.is_busy() {
                wrong.push(format!("{}: {shown}", scenario.slug));
            }
        }
        assert_eq!(wrong, [""; 0]);
    }

    #[test]
    fn setting_up_can_be_rewound_and_gives_the_same_run() {
        let fx = &mut Effects::default();
        let mut skipped = workspace("#scenario=election");
        let mut scripted = workspace("");
        scripted.open_link(&Link::parse("#scenario=election"), fx).unwrap();
        assert_eq!(scripted.session.at_us(), 0, "`window.synod` opens a run at its start");
        assert_ne!(skipped.session.at_us(), 0);
        for at_us in [3_000_000, 0] {
            let [a, b] = [&mut skipped, &mut scripted].map(|page| {
                page.session.pause(fx);
                page.session.seek(Seek::To(at_us), fx);
                (page.session.at_us(), page.pane().position().digest)
            });
            assert_eq!((a.0, &a), (at_us, &b));
        }
    }

    #[test]
    fn saved_moment_is_kept() {
        for at_us in [0, 20_000, 2_000_000] {
            let mut page = workspace("#scenario=election");
            page.session.seek(Seek::To(at_us), &mut Effects::default());
            let bookmark = page.bookmark(OpensAt::Playhead);
            let link = page.linker().short_link(&bookmark, SpeakerNotes::Omitted).unwrap().url;
            assert!(link.starts_with("#scenario=election&then="), "{link}");
            assert_eq!(workspace(&link).session.at_us(), at_us);
        }
    }

    #[test]
    fn plays_on_if_stops_are_off() {
        let mut page = workspace("");
        page.session.player.pause_preference = Some(false);
        page.follow_link(&Link::parse("#scenario=election"), &mut Effects::default()).unwrap();
        assert!(page.session.player.is_playing() && 0 < page.session.at_us());
    }
}
