//! Exports the run as a link, a file or an image.

use lab::{OpensAt, Window};
use scene::layout::arrange;
use scene::svg::{Beneath, Theme as Colours, paint_with_words};
use sim::saved::{SavedRun, file, pair};

use super::act::text_notice;
use super::trees::encode;
use super::{App, Dialog, Shared};
use crate::look::seconds;
use crate::ports::files::{self, Painting};
use crate::ports::{address, media};

/// The size of an exported picture, in CSS pixels.
const PICTURE: (f64, f64) = (960.0, 540.0);

const SAVED: &str = "Saved to your downloads";
const NOT_SAVED: &str = "The browser blocked the download";

impl App {
    /// Opens the share dialog.
    pub(super) fn share(&mut self) {
        self.pause();
        let SavedRun { title, about, .. } = SavedRun::clone(&self.pane.run.saved);
        self.shared = Shared { with_moment: true, ..Shared::default() };
        self.share_as(title, about);
        self.dialog = Some(Dialog::Share);
    }

    /// Makes links with this title and note.
    pub(super) fn share_as(&mut self, title: String, note: String) {
        let manner = self.manner().concat();
        let base = address::base();
        let mut link_at = |opens_at| {
            let (title, about) = (title.trim().to_owned(), note.trim().to_owned());
            let (first, second) = self.saved(opens_at);
            let first = SavedRun { title, about, ..first };
            format!("{base}#{}{manner}", encode(&(first, second))).into()
        };
        let links = [OpensAt::Start, OpensAt::Moment].map(&mut link_at);
        [self.shared.start, self.shared.moment] = links;
        self.shared.copied = None;
        (self.shared.title, self.shared.note) = (title.into(), note.into());
    }

    /// Saves the run as a readable file.
    pub(super) fn save_file(&mut self) {
        let text = match self.saved(OpensAt::Moment) {
            (first, Some(second)) => pair::write(&first, &second),
            (run, None) => file::write(&run),
        };
        let name = self.file_name("toml");
        let was_saved = files::save(&name, "application/toml", &text);
        self.notice = Some(text_notice(if was_saved { SAVED } else { NOT_SAVED }));
    }

    /// Saves the picture as SVG.
    pub(super) fn save_svg(&mut self) {
        let picture = self.picture();
        let name = self.file_name("svg");
        let was_saved = files::save(&name, "image/svg+xml", &picture);
        self.notice = Some(text_notice(if was_saved { SAVED } else { NOT_SAVED }));
    }

    /// Saves the picture as PNG.
    pub(super) fn save_png(&mut self) {
        let picture = self.picture();
        self.painting = Painting::start(self.file_name("png"), &picture);
        self.notice = Some(text_notice(if self.painting.is_some() { SAVED } else { NOT_SAVED }));
    }

    fn file_name(&self, ending: &str) -> String {
        format!("{}.{ending}", slug(self.pane.run.title()))
    }

    /// The current picture as an SVG document.
    fn picture(&mut self) -> String {
        let frame = self.pane.run.lab.frame(Window::default());
        let colours = match self.preferences.theme {
            media::Theme::Dark => Colours::DARK,
            media::Theme::Light | media::Theme::Projector => Colours::LIGHT,
        };
        let layout = arrange(&frame.scene, PICTURE.0, PICTURE.1);
        let sentence = &self.pane.shown.frame.narration.headline;
        let time = seconds(frame.position.at_us);
        let words = (sentence.as_str(), time.as_str());
        let beneath = if self.shared.picture_logs { Beneath::Logs } else { Beneath::Nothing };
        paint_with_words(&frame.scene, &layout, &colours, words, beneath)
    }
}

/// Turns a title into a file name.
fn slug(title: &str) -> String {
    let mut slug = String::new();
    for letter in title.chars().map(|letter| letter.to_ascii_lowercase()) {
        if letter.is_ascii_alphanumeric() {
            slug.push(letter);
        } else if !slug.ends_with('-') {
            slug.push('-');
        }
    }
    slug.trim_matches('-').to_owned()
}

#[cfg(test)]
mod tests {
    use super::slug;

    #[test]
    fn a_title_becomes_a_plain_file_name() {
        assert_eq!(slug("Log repair (Fig. 7)"), "log-repair-fig-7");
    }
}
