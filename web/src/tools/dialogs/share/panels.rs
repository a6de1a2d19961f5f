//! The panels of the share dialog: the embed code, the slide files, the picture, and the rest.

use render::svg::escape;
use run_format::check::{TEXT_MAX, TITLE_MAX};
use sequence_diagram::Format;
use yew::{AttrValue, Callback, Event, Html, html};

use super::view::View;
use super::{Panel, Subject};
use crate::ports::events;
use crate::ports::files::image_url;
use crate::tools::dialogs::limited_text::LimitedText;
use crate::tools::slide_files::SlideFiles;
use crate::ui::intent::{DiagramFile, ExportAction, Image, Intent, ShareIntent, ToolIntent};
use crate::ui::widgets::button;
use crate::workspace::Opens;

const DIAGRAM_FILES: [(&str, &str, DiagramFile); 5] = [
    ("save-diagram-png", "PNG", DiagramFile::Png),
    ("save-diagram-svg", "SVG", DiagramFile::Text(Format::Svg)),
    ("save-diagram-figure", "Figure", DiagramFile::Text(Format::Figure)),
    ("save-diagram-mermaid", "Mermaid", DiagramFile::Text(Format::Mermaid)),
    ("save-diagram-shiviz", "ShiViz", DiagramFile::Text(Format::ShiViz)),
];

impl View<'_> {
    pub(super) fn panel(&self, panel: &Panel) -> Html {
        match panel {
            Panel::Embed { poster } => self.embed(poster.as_deref()),
            Panel::Slides { deck, link, is_first_only } => html! {
                <>
                    if self.state.whole.is_some() && self.state.shared_deck().is_none() {
                        { self.one_slide_switch() }
                    }
                    <SlideFiles
                        deck={deck.clone()}
                        link={AttrValue::from(link.clone())}
                        is_first_only={*is_first_only}
                    />
                </>
            },
            Panel::Picture => self.picture(),
            Panel::More { .. } if self.state.subject == Subject::Deck => {
                html! {
                    <div class="button-row">
                        { button(ExportAction::SaveDeck, "", self.intent) }
                    </div>
                }
            }
            Panel::More { full_link } => self.more(full_link.as_deref()),
        }
    }

    fn one_slide_switch(&self) -> Html {
        let checked = self.state.saves_one_slide;
        let onchange = self.send(move |_: Event| ShareIntent::OnlyThisSlide(!checked));
        html! {
            <label class="switch">
                <input type="checkbox" id="only-this-slide" {checked} {onchange} />
                { "Only the slide on screen, with your changes" }
            </label>
        }
    }

    fn embed(&self, poster: Option<&str>) -> Html {
        let Some(link) = &self.state.link else { return Html::default() };
        // An exercise has no stops, and its reader needs the arrows to step through events.
        let arrows = if link.opens == Opens::Exercise { "" } else { "&arrows=stops" };
        let url = format!("{}{arrows}", link.url);
        let title = escape(self.state.heading(self.workspace));
        let frame = format!(
            "<iframe src=\"{}\" width=\"640\" height=\"400\" title=\"{title}\" \
             allow=\"fullscreen; clipboard-write\" loading=\"lazy\"></iframe>",
            escape(&url),
        );
        if !self.workspace.environment.has_site {
            return self.field("share-embed", "For a web page", &frame);
        }
        // The element shows its content until it is used, or else the poster of the site.
        let content = match poster {
            Some(poster) => format!("<img alt=\"{title}\" src=\"{}\">", image_url(poster)),
            None => String::new(),
        };
        let snippet = snippet(&url, &content);
        html! {
            <>
                { self.field("share-snippet", "For a web page or web slides", &snippet) }
                { self.field("share-embed", "Where a page allows no script", &frame) }
            </>
        }
    }

    fn picture(&self) -> Html {
        html! {
            <div class="button-row">
                { button(ExportAction::SavePng, "", self.intent) }
                { button(ExportAction::SaveSvg, "", self.intent) }
                <label class="switch">
                    <input
                        type="checkbox"
                        id="picture-logs"
                        checked={self.state.includes_logs}
                        onchange={self.on_toggle(ShareIntent::IncludeLogs)}
                    />
                    { "Include the logs" }
                </label>
            </div>
        }
    }

    fn on_toggle(&self, wrap: fn(bool) -> ShareIntent) -> Callback<Event> {
        self.send(move |event: Event| wrap(events::is_checked(&event)))
    }

    fn more(&self, full_link: Option<&str>) -> Html {
        let state = self.state;
        html! {
            <>
                <label class="form-field wide">
                    { "Title" }
                    <LimitedText
                        id="share-title"
                        max={TITLE_MAX}
                        value={state.title.clone()}
                        on_change={self.send(ShareIntent::Title)}
                    />
                </label>
                <label class="form-field wide">
                    { "Note for the reader" }
                    <LimitedText
                        id="share-note"
                        max={TEXT_MAX}
                        value={state.note.clone()}
                        on_change={self.send(ShareIntent::Note)}
                    />
                </label>
                <label class="switch">
                    <input
                        type="checkbox"
                        id="share-moment"
                        checked={!state.opens_at_start}
                        onchange={self.on_toggle(ShareIntent::OpenAtPlayhead)}
                    />
                    { "Open at the current time" }
                </label>
                if let Some(link) = full_link {
                    { self.field("share-full", "The run in full, with its digest", link) }
                }
                { self.files() }
            </>
        }
    }

    fn files(&self) -> Html {
        let save = |id: &'static str, label: &'static str, intent: ToolIntent| {
            let onclick = self.intent.reform(move |_| Intent::Tool(intent.clone()));
            html! { <button type="button" {id} class="button" {onclick}>{ label }</button> }
        };
        let diagrams =
            DIAGRAM_FILES.map(|(id, label, file)| save(id, label, ToolIntent::SaveDiagram(file)));
        html! {
            <>
                // Without a link, this is the main button.
                if self.state.link.is_some() {
                    <div class="share-files">
                        <span>{ "The run as TOML" }</span>
                        { button(ExportAction::SaveFile, "", self.intent) }
                    </div>
                }
                <div class="share-files" role="group" aria-label="Save the sequence diagram">
                    <span>{ "Sequence diagram" }</span>
                    { for diagrams }
                </div>
                <div class="share-files" role="group" aria-label="Save the strip">
                    <span>{ "Strip" }</span>
                    { save("save-strip-png", "PNG", ToolIntent::SaveStrip(Image::Png)) }
                    { save("save-strip-svg", "SVG", ToolIntent::SaveStrip(Image::Svg)) }
                </div>
            </>
        }
    }
}

/// The element of `embed.js`, which lies beside the page. `content` is markup.
fn snippet(link: &str, content: &str) -> String {
    let page = link.split('#').next().unwrap_or_default();
    let folder = page.trim_end_matches(|letter| letter != '/');
    let (folder, link) = (escape(folder), escape(link));
    format!(
        "<script src=\"{folder}embed.js\"></script><synod-run src=\"{link}\">{content}</synod-run>"
    )
}
