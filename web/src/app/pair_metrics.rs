//! The names and metrics of both runs of a comparison.

use view_model::{MetricTable, SettingForm};

use super::pane::Pane;
use super::{App, spoken};

impl App {
    /// The name of a run beside the other: its system, or else the settings or the first planned
    /// action in which it differs.
    pub(super) fn name_of(&self, pane: &Pane) -> String {
        let other = match &self.beside {
            Some(beside) if pane.slot == self.pane.slot => beside,
            Some(_) | None => &self.pane,
        };
        let system = pane.run.system.title.to_owned();
        if other.run.system.name != pane.run.system.name {
            return system;
        }
        let forms = pane.shown.settings.iter().zip(other.shown.settings.iter());
        let differs = |(one, other): &(&SettingForm, &SettingForm)| one.value != other.value;
        let special: Vec<String> = forms.filter(differs).map(|(one, _)| special(one)).collect();
        if !special.is_empty() {
            return special.join(", ");
        }
        let is_shared =
            |words: &&String| other.run.saved.script.iter().any(|it| it.words == **words);
        let planned = pane.run.saved.script.iter().map(|action| &action.words);
        let own = planned.filter(|words| !words.is_empty()).find(|words| !is_shared(words));
        own.map_or(system, |words| format!("Action: {words}"))
    }

    /// The metrics of both runs; none without a comparison.
    pub(super) fn metric_table(&self) -> Option<MetricTable> {
        let panes: [&Pane; 2] = self.panes_in_order().try_into().ok()?;
        let names = panes.map(|pane| self.name_of(pane));
        Some(MetricTable::new(names, panes.map(|pane| &pane.shown.settled.metrics)))
    }

    /// The same as tab-separated text.
    pub(super) fn table_text(&self) -> String {
        self.metric_table().map(|table| table.to_string()).unwrap_or_default()
    }
}

/// A setting in which two runs differ.
fn special(form: &SettingForm) -> String {
    let is_flaw = form.key == "flaw";
    if is_flaw && form.value == "none" { "No injected bug".to_owned() } else { spoken(form) }
}
