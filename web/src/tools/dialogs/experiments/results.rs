//! The tables with the results of an experiment.

use std::collections::BTreeSet;
use std::rc::Rc;

use catalog::batch::Spread;
use catalog::experiment::{Annotation, Measure, Row, Study};
use render::shapes::number;
use run_format::file;
use yew::{Callback, Html, MouseEvent, classes, html};

use crate::base::to_f64;
use crate::ui::intent::{Intent, RunIntent};

const OPEN_HINT: &str = "Open a run with this result";

/// Renders the rows of an experiment. Each cell opens a run.
pub(super) struct Tables<'a> {
    pub(super) experiment: &'a Rc<Study>,
    pub(super) rows: &'a [Row],
    pub(super) intent: &'a Callback<Intent>,
}

impl Tables<'_> {
    /// A table of all rows, with a small chart in each cell.
    pub(super) fn list(&self) -> Html {
        let Study { factors, measures, .. } = **self.experiment;
        let column_max = |index: usize| {
            let spreads = self.rows.iter().filter_map(|row| row.spreads[index]);
            spreads.map(|spread| spread.high).max().unwrap_or(0).max(1)
        };
        let maxima: Vec<u64> = (0..measures.len()).map(column_max).collect();
        let heading = |it: &Measure| html! { <th scope="col">{ it.label }</th> };
        html! {
            <>
                <p class="hint">
                    { "Medians, with a line from p10 to p90. Select a value to open its run." }
                </p>
                <div class="table-room" role="region" aria-label="Results" tabindex="0">
                    <table class="table trial">
                        <thead>
                            <tr>
                                { for factors.iter().map(heading) }
                                if self.experiment.varies_tolerance() {
                                    <th scope="col">{ "Failures tolerated" }</th>
                                }
                                { for measures.iter().map(heading) }
                                <th scope="col">
                                    { "Remarks" }
                                </th>
                            </tr>
                        </thead>
                        <tbody>
                            { for self.rows.iter().map(|row| self.table_row(row, &maxima)) }
                        </tbody>
                    </table>
                </div>
            </>
        }
    }

    fn table_row(&self, row: &Row, maxima: &[u64]) -> Html {
        let values = row.values.iter().zip(self.experiment.factors);
        let spreads = row.spreads.iter().zip(self.experiment.measures).zip(maxima);
        html! {
            <tr class={classes!(row.is_recommended.then_some("is-advised"))}>
                { for values.map(|(value, factor)| html! {
                    <th scope="row">{ factor.unit.format(*value) }</th>
                }) }
                if self.experiment.varies_tolerance() { <td>{ row.tolerated }</td> }
                { for spreads.map(|((spread, measure), max)| html! {
                    <td>{ spread.map(|spread| self.cell(&spread, measure, *max)) }</td>
                }) }
                <td class="trial-remarks">{ row.annotations() }</td>
            </tr>
        }
    }

    fn cell(&self, spread: &Spread, measure: &Measure, max: u64) -> Html {
        let x = |value: u64| 100.0 * to_f64(value) / to_f64(max);
        let (low, high) = (x(spread.low), x(spread.high));
        let title = format!("{}. {OPEN_HINT}", spread.format(measure.unit));
        html! {
            <button type="button" class="trial-cell" {title} onclick={self.on_open(spread)}>
                { measure.unit.format(spread.median) }
                <svg
                    viewBox="0 0 100 6"
                    preserveAspectRatio="none"
                    aria-hidden="true"
                    focusable="false"
                >
                    <rect class="trial-median" width={number(x(spread.median))} height="6" />
                    <rect
                        class="trial-spread"
                        x={number(low)}
                        y="2"
                        width={number((high - low).max(0.5))}
                        height="2"
                    />
                </svg>
            </button>
        }
    }

    /// A grid over two factors. Each cell shows the second measure, annotated with the first.
    pub(super) fn grid(&self) -> Html {
        let Study { factors, measures, .. } = **self.experiment;
        let ([row_factor, column_factor], [spurious, measure, ..]) = (factors, measures) else {
            return Html::default();
        };
        let values_of =
            |index: usize| self.rows.iter().map(|row| row.values[index]).collect::<BTreeSet<u64>>();
        let columns = values_of(1);
        let cell = |values: [u64; 2]| match self.rows.iter().find(|row| row.values == values) {
            Some(row) => self.grid_cell(row, measure),
            None => html! { <td /> },
        };
        let caption = format!(
            "{} and {}. Recommended settings are outlined; those that break etcd's rules are struck out.",
            measure.label,
            spurious.label.to_lowercase()
        );
        html! {
            <>
                <p class="hint">{ caption }</p>
                <div
                    class="table-room"
                    role="region"
                    aria-label="Recommended settings"
                    tabindex="0"
                >
                    <table class="table region">
                        <thead>
                            <tr>
                                <th scope="col">
                                    { format!("{} ↓ {} →", row_factor.label, column_factor.label) }
                                </th>
                                { for columns.iter().map(|value| html! {
                                    <th scope="col">{ column_factor.unit.format(*value) }</th>
                                }) }
                            </tr>
                        </thead>
                        <tbody>
                            { for values_of(0).into_iter().map(|value| html! {
                            <tr>
                                <th scope="row">{ row_factor.unit.format(value) }</th>
                                { for columns.iter().map(|column| cell([value, *column])) }
                            </tr>
                        }) }
                        </tbody>
                    </table>
                </div>
            </>
        }
    }

    fn grid_cell(&self, row: &Row, measure: &Measure) -> Html {
        let [Some(spurious), Some(spread), ..] = row.spreads[..] else {
            return html! { <td /> };
        };
        let breaks_rule = matches!(row.annotation, Some(Annotation::Violates(_)));
        let title = row
            .annotation
            .map_or(OPEN_HINT.to_owned(), |_| format!("{OPEN_HINT} ({})", row.annotations()));
        html! {
            <td
                class={classes!(
                    row.is_recommended.then_some("is-advised"),
                    breaks_rule.then_some("breaks-rule"),
                )}
            >
                <button type="button" class="trial-cell" {title} onclick={self.on_open(&spread)}>
                    <span>{ measure.unit.format(spread.median) }</span>
                    if 0 < spurious.median {
                        <small class="region-spurious">
                            { format!(" {} spurious", spurious.median) }
                        </small>
                    }
                    if row.annotation == Some(Annotation::EtcdDefaults) {
                        <small>{ " etcd's defaults" }</small>
                    }
                </button>
            </td>
        }
    }

    /// Opens the run that produced the median.
    fn on_open(&self, spread: &Spread) -> Callback<MouseEvent> {
        let (experiment, index) = (Rc::clone(self.experiment), spread.median_run);
        self.intent
            .reform(move |_| Intent::Run(RunIntent::Open(file::write(&experiment.run(index)))))
    }
}
