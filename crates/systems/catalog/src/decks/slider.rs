//! The slider of a slide: its values, and the run with each of them.
//!
//! A script's sentences describe one run. With any other value its commands and conditions stay,
//! and its sentences are removed.

mod outcome;

use playback::Simulation;
use run_format::check::{ACTIONS_MAX, TEXT_MAX, TITLE_MAX};
use run_format::deck::{SLIDER_VALUES_MAX, Slide, Slider};
use run_format::duration::{parse_us, show_us};
use run_format::{Action, Presentation, SavedRun, Trigger, closest_match};
use view_model::{SettingForm, SettingKind, Topic, format_duration};

pub use self::outcome::SliderEnding;
use super::Runs;

/// The run of a slide with each value of its slider.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SliderRuns {
    /// The label of the setting: `Election timeout`.
    pub label: String,
    /// The values, from left to right.
    pub values: Vec<Value>,
    /// The index of the value that the script was written for.
    pub scripted: usize,
    start_us: u64,
    /// The lane that the slide names.
    topic: Option<Topic>,
}

/// One value of a slider.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Value {
    /// The value as the page shows it: `300 ms`.
    pub label: String,
    /// The value in a link: `300ms`.
    pub name: String,
    pub(super) runs: Runs,
}

impl SliderRuns {
    /// The runs of a slide's slider, if it has one. The error is a message for the user.
    pub fn of(slide: &Slide) -> Result<Option<Self>, String> {
        let Some(slider) = &slide.slider else { return Ok(None) };
        let Some(runs) = Runs::of(slide)? else { return Ok(None) };
        Self::new(&runs, slider, slide).map(Some).map_err(|it| format!("Slider: {it}"))
    }

    fn new(
        runs: &Runs,
        Slider { setting, values }: &Slider,
        slide: &Slide,
    ) -> Result<Self, String> {
        let own = form(runs, setting)?;
        let mut all = Self {
            label: own.label,
            values: Vec::new(),
            scripted: 0,
            start_us: slide.start_us,
            topic: super::topic(slide),
        };
        for text in values {
            let value = Value::new(runs, setting, text)
                .map_err(|error| format!("the value “{text}” is invalid. {error}"))?;
            if all.position(&value.name).is_some() {
                return Err(format!("the value “{text}” is listed twice"));
            }
            all.values.push(value);
        }
        all.scripted = all
            .position(&link_name(&own.effective))
            .ok_or_else(|| format!("`values` must include the run's own, “{}”", own.effective))?;
        all.values[all.scripted].runs = runs.clone();
        Ok(all)
    }

    /// The index of the value that has this name in a link.
    pub fn position(&self, name: &str) -> Option<usize> {
        self.values.iter().position(|value| value.name.eq_ignore_ascii_case(name))
    }

    /// The setting with one of its values: `Election timeout: 300 ms`.
    pub fn title(&self, index: usize) -> String {
        format!("{}: {}", self.label, self.values[index].label)
    }

    /// The time up to which the run is played with every value, in microseconds.
    pub fn end_us(&self) -> u64 {
        let end_us = crate::links::end_us(&self.values[self.scripted].runs.first);
        if self.start_us < end_us { end_us } else { self.start_us + 1_000_000 }
    }

    /// Plays the run with each value.
    pub fn outcomes(&self) -> Vec<SliderEnding> {
        let runs: Vec<&Runs> = self.values.iter().map(|value| &value.runs).collect();
        outcome::compare(&runs, &(self.start_us..self.end_us()), self.topic.as_ref())
    }

    /// The runs with a value that the script was not written for. Their only stop is at the
    /// end, and states the outcome.
    pub fn replay(&self, index: usize, outcome: &SliderEnding) -> Runs {
        let mut runs = self.values[index].runs.clone();
        let shorten = |text: String, max| text.chars().take(max).collect::<String>();
        if runs.second.is_none() {
            runs.first.title = shorten(self.title(index), TITLE_MAX);
        }
        let caption = shorten(outcome.text(), TEXT_MAX);
        if runs.first.script.len() < ACTIONS_MAX {
            let end = Action::new(Trigger::At(outcome.end_us), "", &caption);
            // The outcome is about the whole picture.
            let presentation = Presentation { focus: Some(Vec::new()), hide: None };
            runs.first.script.push(Action { scripted_stop: true, presentation, ..end });
        }
        runs
    }
}

impl Value {
    fn new(runs: &Runs, key: &str, text: &str) -> Result<Self, String> {
        let mut runs = runs.clone();
        for run in std::iter::once(&mut runs.first).chain(&mut runs.second) {
            crate::change_setting(run, key, text)?;
            remove_sentences(run);
        }
        let SettingForm { effective, kind, .. } = form(&runs, key)?;
        let label = match kind {
            SettingKind::Choice(all) => {
                all.into_iter().find(|(value, _)| *value == effective).map(|(_, label)| label)
            }
            // Every system counts this setting in thousandths, and every audience in percent.
            SettingKind::Number(..) if key == "clock-drift" => {
                effective.parse::<f64>().ok().map(|permille| format!("{} %", permille / 10.0))
            }
            SettingKind::Number(..) => None,
            SettingKind::Text => {
                parse_us(effective.trim_start_matches("constant ")).ok().map(format_duration)
            }
        };
        Ok(Self { name: link_name(&effective), label: label.unwrap_or(effective), runs })
    }
}

fn link_name(value: &str) -> String {
    value.replace(|c: char| !c.is_ascii_alphanumeric() && c != '.' && c != '-', "_")
}

/// A setting of the run. Both runs of a comparison must agree in it.
fn form(runs: &Runs, key: &str) -> Result<SettingForm, String> {
    let find = |sim: &Simulation| sim.setup().settings().into_iter().find(|form| form.key == key);
    let (first, second) = runs.open()?;
    let form = find(&first).ok_or_else(|| {
        let all = first.setup().settings();
        let nearest = closest_match(key, all.iter().map(|form| form.key.as_str()));
        format!("unknown setting “{key}”. Did you mean “{}”?", nearest.unwrap_or_default())
    })?;
    if second.is_some_and(|sim| find(&sim).is_none_or(|it| it.effective != form.effective)) {
        return Err(format!("both runs must have the same “{key}”, because it changes both"));
    }
    Ok(form)
}

/// Removes everything that the author says about a run. Each action stays, because a later one may
/// wait for it. The picture shows what it shows at the end of the script.
pub fn remove_sentences(run: &mut SavedRun) {
    let statements = run.script.iter().filter(|action| action.question.is_empty());
    let last = statements.filter_map(|action| action.presentation.hide.as_ref()).next_back();
    let hide = last.or(run.presentation.hide.as_ref()).cloned().unwrap_or_default();
    let presentation = Presentation { focus: None, hide: Some(hide) };
    for action in &mut run.script {
        let silent = Action::new(action.trigger.clone(), &action.statement, "");
        *action = Action { presentation: presentation.clone(), ..silent };
    }
    (run.about, run.questions, run.expect) = Default::default();
    (run.digests, run.position, run.presentation) = (Vec::new(), None, presentation);
}

/// The settings for which a slide can have a slider.
pub fn settings(slide: &Slide) -> Vec<SettingForm> {
    let first = Runs::of(slide).ok().flatten().and_then(|runs| crate::open(&runs.first).ok());
    first.map_or_default(|sim| sim.setup().settings())
}

/// A slider with valid values around the run's own. The error is a message for the user.
pub fn suggest(slide: &Slide, key: &str) -> Result<Slider, String> {
    let runs = Runs::of(slide)?.ok_or("A title card has no settings")?;
    let SettingForm { label, effective, kind, .. } = form(&runs, key)?;
    let duration = parse_us(effective.trim_start_matches("constant "));
    let candidates: Vec<String> = match (kind, effective.parse::<u64>(), duration) {
        (SettingKind::Choice(all), ..) => all.into_iter().map(|(value, _)| value).collect(),
        (_, Ok(number), _) => {
            (number.saturating_sub(2)..=number.saturating_add(2)).map(|it| it.to_string()).collect()
        }
        (_, _, Ok(us)) => [us / 4, us / 2, us, us * 2, us * 4].map(show_us).into(),
        _ => ["1ms", "10ms", "100ms", "1s"].map(str::to_owned).into(),
    };
    let (own, mut names, mut values) = (link_name(&effective), Vec::new(), Vec::new());
    for text in candidates.into_iter().take(SLIDER_VALUES_MAX - 1) {
        if let Some(value) =
            Value::new(&runs, key, &text).ok().filter(|it| !names.contains(&it.name))
        {
            names.push(value.name);
            values.push(text);
        }
    }
    if !names.contains(&own) {
        values.insert(0, effective);
    }
    if values.len() < 2 {
        return Err(format!("“{label}” has no other value that suits this run"));
    }
    Ok(Slider { setting: key.to_owned(), values })
}
