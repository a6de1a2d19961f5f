//! The table of an experiment as CSV, for the command line and the page.

use super::{Measure, Row, Study};
use crate::batch::Spread;

impl Study {
    /// A header, and a line for each row. No field contains a comma, so none is quoted.
    pub fn csv(&self, rows: &[Row]) -> String {
        let factors = self.factors.iter().map(|factor| factor.name.to_owned());
        let names = |it: &Measure| format!("{0}_p10,{0}_median,{0}_p90", it.name);
        let fixed = ["runs", "recommended", "failures_tolerated", "remarks"].map(str::to_owned);
        let header = self.line(factors.collect(), self.measures.iter().map(names).collect(), fixed);
        rows.iter().fold(header, |text, row| text + &self.row(row))
    }

    fn row(&self, row: &Row) -> String {
        let factors =
            self.factors.iter().zip(&row.values).map(|(it, value)| it.unit.format_plain(*value));
        let spread = |(measure, spread): (&Measure, &Option<Spread>)| match spread {
            Some(it) => {
                [it.low, it.median, it.high].map(|it| measure.unit.format_plain(it)).join(",")
            }
            None => ",,".to_owned(),
        };
        let measures = self.measures.iter().zip(&row.spreads).map(spread);
        let recommended = if row.is_recommended { "yes" } else { "no" }.to_owned();
        let fixed =
            [row.runs.to_string(), recommended, row.tolerated.to_string(), row.annotations()];
        self.line(factors.collect(), measures.collect(), fixed)
    }

    fn line(&self, factors: Vec<String>, mut measures: Vec<String>, fixed: [String; 4]) -> String {
        let [runs, recommended, tolerated, annotations] = fixed;
        measures.insert(self.csv_measures, recommended);
        [factors, vec![runs], measures, vec![tolerated, annotations]].concat().join(",") + "\n"
    }
}
