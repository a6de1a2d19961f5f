//! Saves a deck as a PPTX file, and prints it as a 16:9 PDF.
//!
//! [`SlideFiles`] is self-contained: it has its two buttons, its progress and Cancel, and stops when
//! it is unmounted. For a run, pass a deck whose only slide is `Workspace::current_slide`.
//!
//! A dialog of any part but the main module may render it, and needs no `in_part` or `Needs` for it:
//! the work is behind the part `tools`, and a press first downloads that and the deck's systems.
//! It runs no code that the user has not allowed, and says which slides lack pictures because of it.

mod job;
mod printed;

use catalog::audience::Shared;
use catalog::links::systems_of_deck;
use run_format::deck::Deck;
use yew::{AttrValue, Component, Context, Html, Properties, html};

use self::job::{Format, JobProps};
use crate::base::ByAddress;
use crate::ports::parts::{self, Download, Requester};
use crate::ports::{address, document, focus};

#[derive(Properties, PartialEq)]
pub(crate) struct SlideFilesProps {
    /// Read when a button is pressed, so it may change while a file is being made.
    pub(crate) deck: ByAddress<Shared<Deck>>,
    /// The URL of the deck that the slides are from. It gives those of a lesson short links.
    #[prop_or_default]
    pub(crate) link: Option<AttrValue>,
    /// Whether the other slides are only there for the picture of the first.
    #[prop_or_default]
    pub(crate) is_first_only: bool,
}

/// The buttons `#save-pptx` and `#print-slides`, with the progress beside them and the result below.
#[derive(Default)]
pub(crate) struct SlideFiles {
    /// The file that is being made.
    job: Option<JobProps>,
    /// How the last one ended.
    status: String,
}

pub(crate) enum Msg {
    Press(Format),
    /// All that a job needs has loaded.
    Start(JobProps),
    /// The job is done or cancelled, with this to say.
    End(String),
}

/// What renders a job, and so starts it. `None` until the part `tools` has loaded.
fn job_view() -> Option<fn(JobProps) -> Html> {
    system_api::in_part!(
        tools,
        fn slide_file_job() -> fn(JobProps) -> Html {
            job::view
        }
    )
}

impl Component for SlideFiles {
    type Message = Msg;
    type Properties = SlideFilesProps;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn update(&mut self, context: &Context<Self>, msg: Msg) -> bool {
        match msg {
            // An impatient user presses twice, and means it once.
            Msg::Press(format) if self.job.as_ref().is_some_and(|job| job.format == format) => {}
            Msg::Press(format) => {
                let SlideFilesProps { deck, link, is_first_only } = context.props();
                let url = link.clone().unwrap_or_else(|| address::base().into());
                let on_end = context.link().callback(Msg::End);
                let job = JobProps {
                    format,
                    deck: deck.clone(),
                    is_first_only: *is_first_only,
                    url,
                    on_end,
                };
                let missing = missing_downloads(deck);
                let start = context.link().batch_callback(move |has_loaded: bool| {
                    has_loaded.then(|| Msg::Start(job.clone()))
                });
                if missing.is_empty() {
                    start.emit(true);
                } else {
                    parts::load(&missing, Requester::User, &start);
                }
            }
            Msg::Start(job) => (self.job, self.status) = (Some(job), String::new()),
            Msg::End(status) => {
                self.status = status;
                // Cancel goes away with its job.
                if let Some(job) = self.job.take()
                    && focus::is_within("#cancel-slides")
                {
                    document::focus(button_id(job.format));
                }
            }
        }
        true
    }

    fn view(&self, context: &Context<Self>) -> Html {
        let button = |format: Format, label: &'static str| {
            html! {
                <button
                    type="button"
                    id={button_id(format)}
                    class="button"
                    disabled={context.props().deck.slides.is_empty()}
                    onclick={context.link().callback(move |_| Msg::Press(format))}
                >
                    { label }
                </button>
            }
        };
        let job = self.job.clone().zip(job_view());
        html! {
            <div class="slide-files">
                <div class="button-row">
                    { button(Format::Pptx, "PowerPoint file") }
                    { button(Format::Pdf, "PDF") }
                    if let Some((job, view)) = job { { view(job) } }
                </div>
                <p class="hint" id="slide-files-status" role="status">{ self.status.clone() }</p>
            </div>
        }
    }
}

const fn button_id(format: Format) -> &'static str {
    match format {
        Format::Pptx => "save-pptx",
        Format::Pdf => "print-slides",
    }
}

/// The engine is not among them: code that the user has allowed has loaded it.
fn missing_downloads(deck: &Deck) -> Vec<Download> {
    let systems = systems_of_deck(deck).into_iter().filter(|listing| listing.entry().is_none());
    systems.map(Download::System).chain(job_view().is_none().then_some(Download::Tools)).collect()
}
