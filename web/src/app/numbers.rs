//! The numbers of both runs of a comparison, and their titles.

use lab::{Difference, Frame, MetricTable, SettingForm};
use yew::{Event, Html, classes, html};

use super::pane::Pane;
use super::{App, spoken};
use crate::intent::{Action, Intent, PairIntent};
use crate::look::{button, seconds};
use crate::ports::events;
use crate::stage::Slot;

impl App {
    /// The title of a run on its stage: a button that chooses it.
    pub(super) fn pane_title(&self, pane: &Pane) -> Html {
        let (slot, intent) = (pane.slot, self.intent.clone());
        let is_active = slot == self.pane.slot;
        let onclick = move |_| intent.emit(Intent::Pair(PairIntent::TurnTo(slot)));
        let verdict = pane.shown.frame.violation.as_ref().map(crate::look::verdict);
        html! {
            <h2 class="pane-title">
                <button type="button" id={slot.id("choose")} class="pane-name" aria-pressed={is_active.to_string()}
                    title="The panels, the keys and the timeline show this run" {onclick}>
                    { self.name_of(pane) }
                </button>
                if let Some(verdict) = verdict { <span class="pane-broken">{ verdict }</span> }
            </h2>
        }
    }

    /// The name of a run beside the other: its system, or else what is special about it.
    fn name_of(&self, pane: &Pane) -> String {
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
        if special.is_empty() { system } else { special.join(", ") }
    }

    /// The numbers of both runs, side by side.
    pub(super) fn numbers(&self, panes: &[&Pane]) -> Html {
        let [one, other] = panes else { return Html::default() };
        let table = self.table([one, other], |pane| &pane.shown.settled);
        let intent = self.intent.clone();
        let onchange = move |event: Event| {
            intent.emit(Intent::Pair(PairIntent::ToBoth(events::ticked(&event))));
        };
        html! {
            <section class="numbers-room" aria-label="Both runs in numbers">
                <div class="numbers-bar">
                    <label class="switch">
                        <input type="checkbox" id="to-both" checked={self.to_both} {onchange} />
                        <span>{ "Faults go to both" }</span>
                    </label>
                    { button(Action::CopyTable, "small", &self.intent) }
                    { button(Action::Alone, "small", &self.intent) }
                </div>
                { self.difference() }
                <div class="numbers-tables" role="region" aria-label="Numbers" tabindex="0">
                    { lines("In numbers", &table.names, &table.main) }
                    { lines("Messages by kind", &table.names, &table.kinds) }
                </div>
            </section>
        }
    }

    /// Where two runs of one system part, with a button that goes there.
    fn difference(&self) -> Html {
        let Some(Difference { step, at_us, sentences: [one, other] }) = &self.difference else {
            return Html::default();
        };
        let (step, intent) = (*step, self.intent.clone());
        let onclick = move |_| intent.emit(Intent::AfterStep(step));
        let at = seconds(*at_us);
        let words = if one == other {
            format!("They part at {at}, at another time or with another effect: {one}")
        } else {
            format!("They part at {at}. First run: {one} Second run: {other}")
        };
        html! {
            <p class="difference">
                <span title={words.clone()}>{ words.clone() }</span>
                <button type="button" id="go-difference" class="button small" {onclick}>{ "Go there" }</button>
            </p>
        }
    }

    fn table(&self, panes: [&Pane; 2], frame: fn(&Pane) -> &Frame) -> MetricTable {
        let names = panes.map(|pane| self.name_of(pane));
        MetricTable::new(names, panes.map(|pane| &frame(pane).metrics))
    }

    /// The numbers of both runs as a text.
    pub(super) fn table_text(&self) -> String {
        let Some(beside) = &self.beside else { return String::new() };
        let mut panes = [&self.pane, beside];
        panes.sort_by_key(|pane| pane.slot == Slot::Second);
        self.table(panes, |pane| &pane.shown.frame).to_string()
    }
}

/// A setting in which two runs differ.
fn special(form: &SettingForm) -> String {
    let is_flaw = form.key == "flaw";
    if is_flaw && form.value == "none" { "No broken rule".to_owned() } else { spoken(form) }
}

fn lines(title: &'static str, names: &[String; 2], lines: &[(String, [String; 2])]) -> Html {
    html! {
        <table class={classes!("table", "numbers")}>
            <thead><tr>
                <th scope="col">{ title }</th>
                { for names.iter().map(|name| html! { <th scope="col" title={name.clone()}><span>{ name.clone() }</span></th> }) }
            </tr></thead>
            <tbody>{ for lines.iter().map(|(label, values)| html! {
                <tr><th scope="row">{ label.clone() }</th>{ for values.iter().map(|value| html! { <td>{ value.clone() }</td> }) }</tr>
            }) }</tbody>
        </table>
    }
}
