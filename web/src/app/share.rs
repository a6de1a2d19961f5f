//! Exports the run as a link, a file or an image.

use playback::OpensAt;
use run_format::{SavedRun, pair};
use scene::Window;
use scene::layout::arrange;
use scene::svg::{Beneath, Theme as Colours, paint_with_words};
use sequence_diagram::{Export, Format};

use super::{App, Dialog, Notice, Shared};
use crate::intent::DiagramFile;
use crate::look::seconds;
use crate::ports::files::{self, Painting};
use crate::ports::{address, media};

/// The size of an exported picture, in CSS pixels.
const PICTURE: (f64, f64) = (960.0, 540.0);

/// The longest file name, in characters. File systems allow 255 bytes.
const NAME_MAX: usize = 60;

impl App {
    /// Opens the share dialog.
    pub(super) fn share(&mut self) {
        self.pause();
        let SavedRun { title, about, .. } = SavedRun::clone(&self.pane.run.saved);
        self.shared = Shared { with_moment: true, short: self.short_link(), ..Shared::default() };
        self.dialog = Some(Dialog::Share);
        self.share_as(title, about);
    }

    /// Makes links with this title and note.
    pub(super) fn share_as(&mut self, title: String, note: String) {
        let manner = self.manner().concat();
        let base = address::base();
        (self.shared.title, self.shared.note) = (title.into(), note.into());
        let link_at = |at| {
            let (first, second) = self.titled(at);
            format!("{base}#{}{manner}", self.links.to_runs(&first, second.as_ref())).into()
        };
        let links = [OpensAt::Start, OpensAt::Moment].map(link_at);
        [self.shared.start, self.shared.moment] = links;
        self.shared.copied = None;
    }

    /// The saved runs, with the title and the note of the share dialog while that is open.
    fn titled(&mut self, opens_at: OpensAt) -> (SavedRun, Option<SavedRun>) {
        let (mut first, second) = self.saved(opens_at);
        if self.dialog == Some(Dialog::Share) {
            self.shared.title.trim().clone_into(&mut first.title);
            self.shared.note.trim().clone_into(&mut first.about);
        }
        (first, second)
    }

    /// Saves the run as a readable file.
    pub(super) fn save_file(&mut self) {
        if self.dialog == Some(Dialog::Editor) {
            return self.save_toml("draft", &self.editor.shown.text.clone());
        }
        let (first, second) = self.titled(OpensAt::Moment);
        let text = pair::write_optional(&first, second.as_ref());
        self.save_toml(self.file_name("").trim_end_matches('.'), &text);
    }

    /// Saves a text as a TOML file that is named after a title.
    pub(super) fn save_toml(&mut self, title: &str, text: &str) {
        let name = format!("{}.toml", slug(title));
        self.report_download(files::save(&name, "application/toml", text).then_some(&name));
    }

    /// Saves the picture as SVG.
    pub(super) fn save_svg(&mut self) {
        let picture = self.picture();
        let name = self.file_name("svg");
        self.report_download(files::save(&name, "image/svg+xml", &picture).then_some(&name));
    }

    /// Saves the picture as PNG.
    pub(super) fn save_png(&mut self) {
        let picture = self.picture();
        let name = self.file_name("png");
        self.painting = Painting::start(name.clone(), &picture);
        self.report_download(self.painting.is_some().then_some(&name));
    }

    /// Saves the sequence diagram up to the playhead, with its filter: from the start of the run if
    /// that fits, and else from its first visible event.
    pub(super) fn save_diagram(&mut self, file: DiagramFile) {
        let (format, ending, kind) = match file {
            DiagramFile::Png => (Format::Svg, "png", ""),
            DiagramFile::Text(Format::Svg) => (Format::Svg, "svg", "image/svg+xml"),
            DiagramFile::Text(Format::Mermaid) => (Format::Mermaid, "mmd", "text/plain"),
            DiagramFile::Text(Format::ShiViz) => (Format::ShiViz, "log", "text/plain"),
        };
        let (name, theme) = (self.file_name(ending), self.export_colours());
        let (run, diagram) = (&mut self.pane.run, &self.pane.diagram);
        let (now_us, filter) = (run.lab.position().at_us, &diagram.view.filter);
        let mut write = |from_us| {
            let export = Export {
                range: from_us..=now_us,
                format,
                filter: filter.clone(),
                theme,
                size: None,
            };
            export.write(&mut run.lab, &run.saved)
        };
        let visible = diagram.drawing.from_us.filter(|it| *it <= now_us);
        match write(0).or_else(|why| visible.ok_or(why).and_then(write)) {
            Err(why) => {
                let hint = "The Sequence view exports the visible range of a long run";
                self.notice = Some(Notice::Text(format!("{why}. {hint}").into()));
            }
            Ok(text) if file == DiagramFile::Png => {
                self.painting = Painting::start(name.clone(), &text);
                self.report_download(self.painting.is_some().then_some(&name));
            }
            Ok(text) => self.report_download(files::save(&name, kind, &text).then_some(&name)),
        }
    }

    fn export_colours(&self) -> Colours {
        match self.preferences.theme {
            media::Theme::Dark => Colours::DARK,
            media::Theme::Light | media::Theme::Projector => Colours::LIGHT,
        }
    }

    /// A page cannot tell whether a download arrives, and a sandboxed frame drops it silently.
    fn report_download(&mut self, requested: Option<&str>) {
        let text = match requested {
            None => "The browser blocked the download".to_owned(),
            Some(name) if address::is_embedded() => {
                format!("Requested {name}. If nothing arrives, the embedding page blocks downloads")
            }
            Some(name) => format!("Downloading {name}"),
        };
        self.notice = Some(Notice::Text(text.into()));
    }

    fn file_name(&self, ending: &str) -> String {
        let is_typed = self.dialog == Some(Dialog::Share);
        let title = if is_typed { self.shared.title.as_str() } else { self.pane.run.title() };
        format!("{}.{ending}", slug(title))
    }

    /// The current picture as an SVG document.
    fn picture(&mut self) -> String {
        let frame = self.pane.run.lab.frame(Window::default());
        let colours = self.export_colours();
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
    for letter in title.chars().flat_map(char::to_lowercase).take(NAME_MAX) {
        if letter.is_alphanumeric() {
            slug.push(letter);
        } else if !slug.ends_with('-') {
            slug.push('-');
        }
    }
    Some(slug.trim_matches('-')).filter(|slug| !slug.is_empty()).unwrap_or("synod-run").to_owned()
}

#[cfg(test)]
mod tests {
    use super::slug;

    #[test]
    fn a_title_becomes_a_plain_file_name() {
        assert_eq!(slug("Log repair (Fig. 7)"), "log-repair-fig-7");
        assert_eq!(slug("Выборы лидера"), "выборы-лидера");
        assert_eq!(slug("../?"), "synod-run");
        assert!(slug(&"𠀀".repeat(200)).len() < 250);
    }
}
