//! The steps of a link: what each press of Continue shows, in order.
//!
//! They follow `Workspace::next` of the page, where a test compares the two.

use catalog::decks::{self, seek_time};
use playback::spotlight::highlighted_names;
use render::svg::Theme;
use run_format::Action;
use run_format::deck::{ShownCode, Slide};
use run_format::solution::{last_question, reveal_point};
use scene::Scene;
use serde::Serialize;
use serde_json::{Value, json};

use super::stop_text;
use crate::label::violation_heading;
use crate::player::screen::WINDOWS;
use crate::player::{DrawnStop, SlidePlayer};

/// A part of a text, with the colour of what it names, if it does.
type Phrase = (String, Option<&'static str>);

/// What one press shows. An answer is a step of its own, with the picture of its stop.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Step {
    /// The fragment with which the page opens its stop, without `#`.
    pub link: String,
    /// The numbers under which a link finds it, as `stop` and as `pause`.
    pub(super) stop: Option<usize>,
    pub(super) pause: Option<usize>,
    /// How many stops are reached, and how many there are.
    pub(super) progress: Option<(usize, usize)>,
    /// The index of its [`Moment`].
    pub(super) moment: usize,
    /// The title of a slide that has not started.
    pub(super) heading: Option<String>,
    /// The premise of a slide, above its first stop.
    pub(super) premise: Option<String>,
    pub(super) text: Vec<Phrase>,
    /// What its text is.
    pub kind: Kind,
    /// The question that it asks or answers.
    pub question: Option<Question>,
    /// The label of the main button.
    pub button: &'static str,
    /// Whether only the program can do what that button says.
    pub needs_program: bool,
}

/// What the text of a step is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Kind {
    /// A caption, or the description of a slide.
    #[default]
    Caption,
    /// A question or a task.
    Question,
    /// The answer to a question.
    Answer,
}

/// A question of the script.
#[derive(Clone, Debug, Serialize)]
pub struct Question {
    /// The index of its action in the simulation.
    pub action: usize,
    text: String,
    /// What the reader can pick.
    pub choices: Vec<String>,
    correct: Option<usize>,
}

/// What is on screen at a stop, besides its text.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Moment {
    /// For a wide window and for a narrow one.
    pub(super) pictures: Value,
    code: Option<Value>,
    has_slider: bool,
    /// The label of an injected bug, which is empty if the lesson hides it.
    bug: Option<&'static str>,
    violation: Option<String>,
}

impl Moment {
    /// Only these pictures.
    pub(super) const fn of_pictures(pictures: Value) -> Self {
        Self { pictures, code: None, has_slider: false, bug: None, violation: None }
    }

    fn at_playhead(player: &mut SlidePlayer, slide: &Slide) -> Self {
        let frame = player.walk.frame();
        let code = player.excerpt(slide).map(|excerpt| {
            let lines: Vec<_> = excerpt.lines.iter().map(|it| (it.number, &it.text)).collect();
            let is_running = slide.code == Some(ShownCode::Running);
            json!({ "name": excerpt.function, "lines": lines, "marked": excerpt.marked, "isRunning": is_running })
        });
        let other = player.walk.second.as_ref().map(|run| run.frame(scene::Window::default()));
        let reported = frame.told_violation().or_else(|| other.as_ref()?.told_violation());
        Self {
            pictures: json!(WINDOWS.each_ref().map(|window| player.screen(slide, window))),
            code,
            has_slider: slide.slider.is_some(),
            bug: frame.bug.map(|bug| if frame.is_bug_hidden { "" } else { bug.label }),
            violation: reported
                .map(|report| format!("{}: {}.", violation_heading(report), report.invariant)),
        }
    }
}

/// What was read at a stop.
struct Seen {
    moment: Moment,
    scenes: Vec<Scene>,
    /// The index of its action in the simulation.
    action: Option<usize>,
    /// The question whose answer belongs to it, with its index.
    answered: Option<(usize, Action)>,
}

impl Seen {
    fn at_playhead(player: &mut SlidePlayer, slide: &Slide) -> Self {
        let action = player.walk.frame().scripted_stop;
        let script = player.walk.first.script().actions();
        let question = action.and_then(|here| last_question(script, here));
        let answered = question.filter(|question| reveal_point(script, *question) == action);
        let answered = answered.map(|question| (question, script[question].clone()));
        let scenes = player.drawn_scenes();
        Self { moment: Moment::at_playhead(player, slide), scenes, action, answered }
    }
}

/// The steps of a run, and the moments that they show.
#[derive(Default, Serialize)]
pub struct Steps {
    /// In the order of Continue.
    pub steps: Vec<Step>,
    pub(super) moments: Vec<Moment>,
    /// The index of the step at which a reader enters, and from which Back leaves.
    pub entry: usize,
}

impl Steps {
    /// Those of a slide with a run. `link` names the slide.
    pub(super) fn of_slide(slide: &Slide, link: &str, premise: &str) -> Self {
        let mut player = SlidePlayer::open(slide).expect("every built-in slide opens");
        let mut all = Self::default();
        let is_at_stop = player.walk.start_at(slide.start_us).is_some();
        let start = (!is_at_stop).then(|| Moment::at_playhead(&mut player, slide));
        let stops = player.draw_stops(slide.start_us, |player| Seen::at_playhead(player, slide));
        if let Some(moment) = start {
            let count = stops.first().map(|stop| stop.count);
            all.moments.push(moment);
            all.steps.push(Step {
                link: format!("{link}&stop=0"),
                stop: Some(0),
                pause: Some(0),
                progress: count.map(|count| (0, count)),
                heading: Some(decks::title(slide)),
                text: vec![(decks::subtitle(slide), None)],
                button: if stops.is_empty() { "Play" } else { "Continue" },
                needs_program: stops.is_empty(),
                ..Step::default()
            });
            all.entry = usize::from(!stops.is_empty());
        }
        all.add_stops(stops, link, |stop| stop.number);
        let first = &mut all.steps[all.entry];
        if first.heading.is_none() && first.kind != Kind::Answer {
            first.premise = Some(premise.to_owned());
        }
        all
    }

    /// Those of a scenario, from its first caption on. `first` is the action with that caption.
    pub(super) fn of_scenario(slide: &Slide, link: &str, first: Option<&Action>) -> Self {
        let open = || SlidePlayer::open(slide).expect("every built-in scenario opens");
        let mut all = Self::default();
        let mut stops = open().draw_stops(0, |player| Seen::at_playhead(player, slide));
        // The link of a scenario can name only a stop.
        stops.retain(|stop| stop.stop.index.is_some());
        if !first.is_some_and(Action::is_stop) {
            let mut player = open();
            let run = player.runs.first.clone();
            decks::seek_first_caption(player.simulation(), &run);
            if let Some(second) = &mut player.walk.second {
                seek_time(second, player.walk.first.position().at_us);
            }
            let seen = Seen::at_playhead(&mut player, slide);
            // A later caption at the same instant replaces the first.
            let narration = player.walk.frame().narration;
            let own = first.map_or_default(stop_text);
            let text = if narration.kind == view_model::NarrationKind::Script {
                &*narration.headline
            } else {
                &own
            };
            all.moments.push(seen.moment);
            all.steps.push(Step {
                link: link.to_owned(),
                progress: stops.first().map(|stop| (0, stop.count)),
                text: phrases(text, &seen.scenes),
                button: "Continue",
                ..Step::default()
            });
        }
        all.add_stops(stops, link, |stop| stop.scripted_stops);
        all
    }

    /// `number` is what the parameter `stop` of the link counts.
    fn add_stops(
        &mut self,
        stops: Vec<DrawnStop<Seen>>,
        link: &str,
        number: fn(&DrawnStop<Seen>) -> usize,
    ) {
        for drawn in stops {
            let place = Step {
                link: format!("{link}&stop={}", number(&drawn)),
                stop: Some(number(&drawn)),
                pause: drawn.stop.index.map(|_| drawn.scripted_stops),
                progress: Some((drawn.number, drawn.count)),
                moment: self.moments.len(),
                button: "Continue",
                ..Step::default()
            };
            let (action, seen) = (drawn.stop.action, drawn.pictures);
            self.add_stop(place, &action, &seen);
            self.moments.push(seen.moment);
            // What follows a task depends on the reader.
            if action.is_task() {
                break;
            }
        }
    }

    /// Adds the step of a stop, and that of its answer.
    fn add_stop(&mut self, mut place: Step, action: &Action, seen: &Seen) {
        // A stop without a text shows its answer at once.
        if !stop_text(action).is_empty() || seen.answered.is_none() {
            let mut step =
                Step { text: phrases(&stop_text(action), &seen.scenes), ..place.clone() };
            if !action.question.is_empty() {
                step.kind = Kind::Question;
                step.question = seen.action.map(|index| Question::new(index, action));
            }
            if action.is_task() {
                (step.button, step.needs_program) = ("Start", true);
            } else if seen.answered.is_some() && action.solution.choices.is_empty() {
                step.button = "Show answer";
            }
            self.steps.push(step);
            (place.stop, place.pause) = (None, None);
        }
        if let Some((index, question)) = &seen.answered {
            self.steps.push(Step {
                text: phrases(question.solution.explanation().unwrap_or_default(), &seen.scenes),
                kind: Kind::Answer,
                question: Some(Question::new(*index, question)),
                ..place
            });
        }
    }
}

impl Step {
    /// Its text without colours.
    pub fn plain_text(&self) -> String {
        self.text.iter().map(|(text, _)| text.as_str()).collect()
    }
}

impl Question {
    fn new(index: usize, action: &Action) -> Self {
        Self {
            action: index,
            text: action.shown_question(),
            choices: action.solution.choices.clone(),
            correct: action.solution.correct,
        }
    }
}

/// A text, divided at the names of what the pictures highlight.
fn phrases(text: &str, scenes: &[Scene]) -> Vec<Phrase> {
    let mut names = Vec::new();
    for scene in scenes {
        for mention in highlighted_names(text, scene) {
            names.push((mention.range.clone(), Theme::LIGHT.halo(mention.tone(scene))));
        }
    }
    names.sort_by_key(|(range, _)| range.start);
    let mut phrases = Vec::new();
    let mut end = 0;
    for (range, colour) in names {
        // Both runs of a comparison may have the same name.
        if end <= range.start {
            phrases.push((text[end..range.start].to_owned(), None));
            end = range.end;
            phrases.push((text[range].to_owned(), Some(colour)));
        }
    }
    phrases.push((text[end..].to_owned(), None));
    phrases
}
