//! The caption row: one sentence, and the report of a violation.
//!
//! Its font size and its least height are fixed within a run, so the picture keeps its size. Only a
//! sentence that does not fit makes the row grow: none is cut off.

pub(crate) mod announcer;
mod text;

use catalog::exercises::FAILED_CHECK;
use publish::violation_heading;
use scene::Scene;
use view_model::{Frame, Narration, ViolationReport};
use yew::{AttrValue, Callback, Html, MouseEvent, Properties, classes, function_component, html};

use super::questions::view::{Verdict, VerdictKind};
use crate::base::ByAddress;
use crate::ui::author_text::{dir, isolated};
use crate::ui::intent::{
    DialogIntent, Intent, PlaybackIntent, ViewAction, ViewIntent, WhyIntent, action_info,
};
use crate::ui::slot::Slot;
use crate::ui::spotlight;
use crate::ui::widgets::{citation, on_action, seconds};

/// The most characters that fit the large line of a playground in its full size.
const ONE_LINE_MAX: usize = 74;

#[derive(Clone, PartialEq)]
pub(crate) enum CaptionText {
    /// The latest event, with its reason and rule.
    Event(Narration),
    /// The two sentences of an outcome, where each has a line of its own.
    Outcome(Narration),
    /// The two lines of a playground. The large one is its status or its newest headline.
    Playground { large: view_model::Sentence, small: view_model::Sentence, is_unsafe: bool },
    /// The result of a move on the whiteboard, above the refusals.
    Move(view_model::Sentence, view_model::Sentence),
    /// The answer of an experiment, above its question.
    Answer { question: String, answer: String },
    /// A caption from the scenario's script, and the scenario's source.
    Scripted(AttrValue, AttrValue),
    /// The title and the description of a slide that has not started, or a remark on edited code.
    SlideIntro(AttrValue, AttrValue),
    /// A question or a task of the scenario.
    Question(AttrValue),
    /// A task, and what follows from the reader's attempt at it.
    Attempt(AttrValue, Narration),
    /// The answer to a question, or the end of a task.
    Verdict(Verdict),
    /// The name and the latest event of each compared run.
    Pair([(AttrValue, AttrValue); 2]),
}

impl CaptionText {
    /// The attribute `dir` of the row. What Synod itself says is English, whatever names it has.
    fn dir(&self) -> &'static str {
        match self {
            Self::Scripted(text, _) | Self::Question(text) => dir(text),
            Self::SlideIntro(title, description) => dir(&format!("{title} {description}")),
            Self::Verdict(verdict) => dir(&verdict.reason),
            Self::Event(_)
            | Self::Outcome(_)
            | Self::Playground { .. }
            | Self::Move(..)
            | Self::Answer { .. }
            | Self::Attempt(..)
            | Self::Pair(_) => "ltr",
        }
    }

    /// The text for screen readers.
    pub(crate) fn announcement(&self) -> String {
        match self {
            Self::Event(narration) | Self::Attempt(_, narration) => narration.headline.to_string(),
            Self::Playground { large, .. } => large.to_string(),
            Self::Move(result, refusals) => format!("{result} {refusals}"),
            Self::Answer { answer, .. } => answer.clone(),
            Self::Outcome(lines) => {
                format!("{} {}", lines.headline, lines.detail)
            }
            Self::Scripted(text, _) | Self::Question(text) => text.to_string(),
            Self::Verdict(verdict) => verdict.announcement(),
            Self::SlideIntro(title, description) => format!("{title}. {description}"),
            Self::Pair(both) => {
                both.each_ref().map(|(name, text)| format!("{name}: {text}")).join(" ")
            }
        }
    }
}

/// What follows the sentence.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum SecondLine {
    /// "Why?", the source and the reason.
    Details,
    /// Only "Why?", and only after what the simulation has said. An author gives their own reasons.
    Why,
    Nothing,
}

/// A violation to report.
#[derive(Clone, PartialEq)]
pub(crate) struct Violation {
    /// The invariant and the evidence.
    pub(crate) report: ViolationReport,
    /// The frame of its run, in which the evidence names things.
    pub(crate) frame: ByAddress<Frame>,
    /// In a comparison, the name of its run.
    pub(crate) run: Option<AttrValue>,
    /// Whether the playhead is at the violating step.
    pub(crate) is_now: bool,
    /// Whether the report has the name of the invariant. A playground leaves that to "Why?".
    pub(crate) is_named: bool,
    /// When its run or slide starts, if a link has led straight to this later moment.
    pub(crate) start_us: Option<u64>,
    pub(crate) slot: Slot,
}

/// All that the row says. `Workspace::caption_row` chooses it.
#[derive(PartialEq)]
pub(crate) struct CaptionRow {
    pub(crate) text: CaptionText,
    /// Whether a playground has headlines to list.
    pub(crate) has_earlier: bool,
    /// A violation whose report the user has not closed.
    pub(crate) violation: Option<Violation>,
    /// The title and the premise of a slide, above the caption of its first stop.
    pub(crate) premise: Option<(String, String)>,
    /// What has become of the user's request, below a caption about something else.
    pub(crate) request: Option<String>,
    pub(crate) second_line: SecondLine,
}

#[derive(Properties, PartialEq)]
pub(crate) struct CaptionProps {
    pub(crate) row: CaptionRow,
    /// The frame of each run, in which the caption names things.
    pub(crate) frames: Vec<ByAddress<Frame>>,
    /// Sends intents to the run that has the violation.
    pub(crate) violation_intent: Callback<Intent>,
    /// What a click on the text of a stop does, if the user can edit that.
    pub(crate) on_edit: Option<Callback<MouseEvent>>,
    /// The buttons at its end.
    pub(crate) views: Option<Html>,
    pub(crate) intent: Callback<Intent>,
}

#[function_component]
pub(crate) fn Caption(props: &CaptionProps) -> Html {
    let row = &props.row;
    let is_question = matches!(row.text, CaptionText::Question(_) | CaptionText::Attempt(..));
    let is_scripted = is_question || matches!(row.text, CaptionText::Scripted(..));
    let kind = if let CaptionText::Verdict(it) = &row.text { Some(it.kind) } else { None };
    let is_failed_check = matches!(
        &row.text,
        CaptionText::Scripted(_, source) if source == FAILED_CHECK,
    ) && props
        .frames
        .iter()
        .any(|it| it.scripted_stop.is_some_and(|at| at + 1 == it.script.len()));
    let scenes: Vec<&Scene> = props.frames.iter().map(|frame| &frame.scene).collect();
    html! {
        <div
            class={classes!(
                "caption-row",
                kind.map(VerdictKind::class),
                is_question.then_some("question"),
                is_scripted.then_some("is-scripted"),
                is_failed_check.then_some("is-failed-check"),
                row.violation.is_some().then_some("has-violation"),
            )}
        >
            <div class="narration" dir={row.text.dir()}>
                if let Some((title, premise)) = row.premise.clone() {
                    <p class="premise"><b>{ isolated(&title) }</b>{ " " }{ isolated(&premise) }</p>
                }
                { content(&row.text, &scenes, props.on_edit.clone()) }
                { second_line(row, &props.intent) }
                if row.has_earlier { { earlier(&props.intent) } }
                if let Some(text) = row.request.clone() {
                    <p class="request">{ text }</p>
                }
            </div>
            if let Some(report) = &row.violation { { violation(report, props) } }
            { props.views.clone() }
        </div>
    }
}

/// The button that lists all headlines.
fn earlier(intent: &Callback<Intent>) -> Html {
    let onclick = intent.reform(|_| Intent::Dialog(DialogIntent::ListHeadlines));
    html! {
        <button
            type="button"
            id="do-earlier"
            class="why-link"
            title="List all that has happened"
            {onclick}
        >
            { "Earlier" }
        </button>
    }
}

/// The button that opens the explanation.
pub(crate) fn why_button(intent: &Callback<Intent>) -> Html {
    html! {
        <button
            type="button"
            id="do-why"
            class="why-link"
            title={action_info(ViewAction::Why).title()}
            onclick={on_action(ViewAction::Why, intent)}
        >
            { "Why?" }
        </button>
    }
}

/// Says why the cluster is stalled, and opens the explanation. It stands in a row of text, never
/// over the picture.
pub(crate) fn diagnosis(text: &str, intent: &Callback<Intent>) -> Html {
    html! {
        <button
            type="button"
            class="diagnosis"
            title={action_info(ViewAction::Why).title()}
            onclick={on_action(ViewAction::Why, intent)}
        >
            { text.to_owned() }
        </button>
    }
}

fn content(
    content: &CaptionText,
    scenes: &[&Scene],
    on_edit: Option<Callback<MouseEvent>>,
) -> Html {
    match content {
        CaptionText::Event(Narration { headline: text, .. }) => {
            headline(spotlight::sentence(text, scenes[0]), None)
        }
        CaptionText::Playground { large, small, is_unsafe } => html! {
            <>
                <p
                    class={classes!(
                        "headline",
                        is_wordy(large).then_some("is-wordy"),
                        is_unsafe.then_some("is-unsafe"),
                    )}
                >
                    { spotlight::sentence(large, scenes[0]) }
                </p>
                <p class="small-line" title={small.to_string()}>{ small.to_string() }</p>
            </>
        },
        CaptionText::Move(result, refusals) => move_lines(result, refusals, scenes[0]),
        CaptionText::Answer { question, answer } => html! {
            <>
                <p id="answer" class={classes!("headline", is_wordy(answer).then_some("is-wordy"))}>
                    { spotlight::caption(answer, scenes) }
                </p>
                <p class="small-line">{ question.clone() }</p>
            </>
        },
        CaptionText::Outcome(Narration { headline: first, detail: second, .. }) => html! {
            <p class="headline">
                { spotlight::sentence(first, scenes[0]) }
                if !second.is_empty() {
                    { " " }
                    <span class="second-sentence">{ spotlight::sentence(second, scenes[0]) }</span>
                }
            </p>
        },
        CaptionText::Scripted(text, _) | CaptionText::Question(text) => {
            headline(spotlight::caption(text, scenes), on_edit)
        }
        CaptionText::SlideIntro(title, description) => html! {
            <div class="slide-intro">
                <h2>{ isolated(title) }</h2>
                <p title={description.clone()}>{ isolated(description) }</p>
            </div>
        },
        CaptionText::Attempt(task, Narration { headline: text, .. }) => html! {
            <div class="attempt">
                <p class="attempt-task">{ isolated(task) }</p>
                <p class="headline">{ spotlight::sentence(text, scenes[0]) }</p>
            </div>
        },
        CaptionText::Verdict(verdict) => verdict.view(scenes),
        CaptionText::Pair(both) => html! {
            <div class="headlines">
                { for both.iter().map(|(name, text)| html! {
                    <p class="headline is-one-of-two" title={text.clone()}>
                        <b>{ isolated(name) }{ ": " }</b>{ text.clone() }
                    </p>
                }) }
            </div>
        },
    }
}

fn is_wordy(text: &str) -> bool {
    text.chars().count() > ONE_LINE_MAX
}

fn move_lines(
    result: &view_model::Sentence,
    refusals: &view_model::Sentence,
    scene: &Scene,
) -> Html {
    html! {
        <>
            <p class={classes!("headline", is_wordy(result).then_some("is-wordy"))}>
                { spotlight::sentence(result, scene) }
            </p>
            <p class="refusals">{ spotlight::sentence(refusals, scene) }</p>
        </>
    }
}

fn second_line(
    CaptionRow { text, second_line, .. }: &CaptionRow,
    intent: &Callback<Intent>,
) -> Html {
    let (reason, source) = match text {
        CaptionText::Event(narration) => (&*narration.detail, &*narration.rule),
        CaptionText::Scripted(_, source) if *second_line == SecondLine::Details => ("", &**source),
        CaptionText::Outcome(_)
        | CaptionText::Playground { .. }
        | CaptionText::Move(..)
        | CaptionText::Answer { .. }
        | CaptionText::Pair(_) => ("", ""),
        CaptionText::Scripted(..)
        | CaptionText::SlideIntro(..)
        | CaptionText::Question(_)
        | CaptionText::Attempt(..)
        | CaptionText::Verdict(_) => return Html::default(),
    };
    match second_line {
        SecondLine::Details => detail(reason, source, intent),
        SecondLine::Why => why_button(intent),
        SecondLine::Nothing => Html::default(),
    }
}

/// The main sentence.
fn headline(with_highlights: Html, on_edit: Option<Callback<MouseEvent>>) -> Html {
    let title = on_edit.is_some().then_some("Click to edit this text");
    let class = classes!("headline", on_edit.is_some().then_some("is-editable"));
    html! { <p {class} {title} onclick={on_edit}>{ with_highlights }</p> }
}

fn detail(reason: &str, source: &str, intent: &Callback<Intent>) -> Html {
    html! {
        <p class="detail" title={format!("{source} {reason}")}>
            { why_button(intent) }
            if !source.is_empty() {
                <cite class="rule" title={citation(source)}>{ source.to_owned() }</cite>
            }
            if !source.is_empty() && !reason.is_empty() {
                { " · " }
            }
            { reason.to_owned() }
        </p>
    }
}

fn watch_button(start_us: u64, intent: &Callback<Intent>) -> Html {
    let onclick = intent.reform(move |_| Intent::Playback(PlaybackIntent::PlayFrom(start_us)));
    html! {
        <button type="button" id="watch-from-start" class="why-link" {onclick}>
            { "Watch from the start" }
        </button>
    }
}

/// The report of a violation. It shares the caption row, so that it covers no part of the picture.
fn violation(violation: &Violation, props: &CaptionProps) -> Html {
    let Violation { report, run, is_now, is_named, start_us, .. } = violation;
    let step = report.step;
    let evidence = spotlight::sentence(&report.evidence, &violation.frame.scene);
    let jump =
        props.violation_intent.reform(move |_| Intent::Playback(PlaybackIntent::AfterStep(step)));
    let why = props.violation_intent.reform(move |_| Intent::Why(WhyIntent::Explain(step)));
    let close = props.intent.reform(|_| Intent::View(ViewIntent::CloseViolation));
    let run = run.as_ref().map_or_default(|name| format!(" in {name}"));
    html! {
        <div class={classes!("violation", is_now.then_some("is-now"))} role="alert">
            <p tabindex="0">
                if matches!(props.row.text, CaptionText::Attempt(..) | CaptionText::Question(_)) {
                    { "On the way, but not the goal yet: " }
                }
                <b>
                    { violation_heading(report) }
                    <span class="violation-place">
                        { format!("{run} at {}", seconds(report.at_us)) }
                    </span>
                    if *is_named { { format!(": {}", report.invariant) } }
                    { ". " }
                </b>
                <span class="evidence">
                    { evidence }
                    if !report.evidence.ends_with('.') { { "." } }
                </span>
                if let Some(assumption) = &report.broken_assumption {
                    { " " }
                    <span class="broken-assumption">{ assumption }</span>
                }
                { " " }
                <button
                    type="button"
                    id="why-violation"
                    class="why-link"
                    onclick={why}
                >
                    { "Why?" }
                </button>
                if let Some(start_us) = *start_us { { watch_button(start_us, &props.intent) } }
            </p>
            <div class="violation-buttons">
                <button
                    type="button"
                    id="close-violation"
                    class="button quiet small"
                    aria-label="Close the report"
                    title="Close the report"
                    onclick={close}
                >
                    { "✕" }
                </button>
                if !is_now {
                    <button
                        type="button"
                        id="go-violation"
                        class="button quiet small"
                        aria-label="Go to the violation"
                        title="Go to the violation"
                        onclick={jump}
                    >
                        { "↩" }
                    </button>
                }
            </div>
        </div>
    }
}
