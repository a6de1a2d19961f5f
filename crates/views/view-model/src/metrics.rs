//! The metrics of a run, which have one definition for every system: at the playhead as a table,
//! and over time as series.

use std::fmt;

use run_format::duration::show_us;
use serde::Serialize;

mod csv;
mod durations;
mod series;

pub use csv::{Csv, exact_seconds};
pub use durations::Durations;
pub use series::{Alert, Histogram, Series, Signal, Unit};

/// The metrics from the start of a run up to the playhead.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Metrics {
    /// How many messages of each kind were sent. Kinds that were never sent are left out.
    pub sent: Vec<(&'static str, u32)>,
    /// How many messages were lost.
    pub lost: u32,
    /// The number of fsyncs. One fsync covers everything written before it began.
    pub disk_writes: u32,
    /// How the requests of clients ended.
    pub requests: Requests,
    /// The longest times without a successful write; none until the first leader is elected.
    pub stalls: Option<LongestStalls>,
    /// Changes of leader; none if the system has no leader.
    pub leader: Option<Leadership>,
    /// The system-specific counters, with their totals.
    pub counters: Vec<(Counter, u64)>,
}

/// A metric that only one system has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Counter {
    /// Its name in metrics files, after the name of the system and before its unit: `stale_writes`.
    pub name: &'static str,
    /// Its label in tables and charts: `Stale writes`.
    pub label: &'static str,
    /// Its definition, in one line.
    pub help: &'static str,
    /// [`Unit::Total`] or [`Unit::Duration`].
    #[serde(skip)]
    pub unit: Unit,
}

impl Counter {
    /// A count that only grows: name, label and help.
    pub const fn total(name: &'static str, label: &'static str, help: &'static str) -> Self {
        Self { name, label, help, unit: Unit::Total }
    }

    /// A duration in microseconds that rises and falls. Zero stands for no value.
    pub const fn duration(name: &'static str, label: &'static str, help: &'static str) -> Self {
        Self { name, label, help, unit: Unit::Duration }
    }

    fn row(self, value: u64) -> MetricRow {
        let row = if self.unit == Unit::Duration {
            MetricRow::time(self.label, Some(value).filter(|us| 0 < *us))
        } else {
            MetricRow::count(self.label, Some(value))
        };
        row.with_help(self.help)
    }
}

/// How the requests of clients ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Requests {
    /// Requests that succeeded.
    #[serde(rename = "answered")]
    pub succeeded: u32,
    /// Requests that were rejected, and certainly had no effect.
    #[serde(rename = "refused")]
    pub rejected: u32,
    /// Requests without a response, which may or may not have taken effect.
    #[serde(rename = "unknown")]
    pub indeterminate: u32,
    /// The median latency, in microseconds to two significant digits.
    pub median_us: Option<u32>,
    /// The p99 latency, in microseconds to two significant digits.
    pub p99_us: Option<u32>,
}

/// The longest write stalls of a run, in microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct LongestStalls {
    /// The longest in which no client's write succeeded.
    pub all_clients_us: u64,
    /// The longest of any one client.
    pub one_client_us: u64,
}

/// The stability of leadership.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Leadership {
    /// The number of leader changes after the first election.
    pub changes: u32,
    /// How many terms, ballots or views were begun, whether or not they got a leader.
    pub elections: u32,
    /// How long no leader was able to commit, in microseconds.
    #[serde(rename = "without_us")]
    pub leaderless_us: u64,
    /// The part of that time after the first leader was elected.
    pub downtime_us: u64,
    /// The length of the current outage, or else of the last one after the first election.
    #[serde(skip)]
    pub last_outage_us: u64,
}

/// What a client reports about one of its requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestEvent {
    /// The client sends the request for the first time.
    Invoked,
    /// It receives a successful response.
    Succeeded,
    /// The request was rejected, and certainly had no effect.
    Rejected,
    /// The client gave up, so the request may or may not have taken effect.
    Indeterminate,
}

/// One line of the metrics, as a table shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MetricRow {
    /// The metric: `Leader changes`.
    pub label: String,
    /// The number with its unit.
    pub value: String,
    /// The number itself; none if there was nothing to measure.
    pub number: Option<u64>,
    /// [`Unit::Time`] for microseconds, or else [`Unit::Total`].
    pub unit: Unit,
    /// Its definition, if the label needs one.
    pub help: Option<&'static str>,
}

impl MetricRow {
    fn count(label: &str, number: Option<u64>) -> Self {
        let value = number.map_or("–".to_owned(), |count| count.to_string());
        Self { label: label.to_owned(), value, number, unit: Unit::Total, help: None }
    }

    fn time(label: &str, us: Option<u64>) -> Self {
        let value = us.map_or("–".to_owned(), format_duration);
        Self { value, unit: Unit::Time, ..Self::count(label, us) }
    }

    fn with_help(self, help: &'static str) -> Self {
        Self { help: Some(help), ..self }
    }
}

impl Metrics {
    /// The rows of a table: the system-specific counters, then the common metrics.
    pub fn rows(&self) -> Vec<MetricRow> {
        let Requests { succeeded, rejected, indeterminate, median_us, p99_us } = self.requests;
        let count = |label, count: u32| MetricRow::count(label, Some(count.into()));
        let (leader, time) = (self.leader, MetricRow::time);
        let rows = [
            count("Successful requests", succeeded),
            count("Rejected requests", rejected),
            count("Indeterminate requests", indeterminate),
            time("Median latency", median_us.map(u64::from)),
            time("p99 latency", p99_us.map(u64::from)),
            time("Longest write stall", self.stalls.map(|it| it.all_clients_us))
                .with_help("The longest time in which clients tried to write and none succeeded"),
            time("Longest client stall", self.stalls.map(|it| it.one_client_us))
                .with_help("The longest time in which one client tried to write without success"),
            MetricRow::count("Elections", leader.map(|it| it.elections.into()))
                .with_help("Terms, ballots or views that were begun, with or without a winner"),
            MetricRow::count("Leader changes", leader.map(|it| it.changes.into())),
            time("Time without a leader", leader.map(|it| it.leaderless_us))
                .with_help("Time in which no leader was able to commit"),
            time("Leader downtime", leader.map(|it| it.downtime_us))
                .with_help("Time without a leader after the first leader was elected"),
            count("fsyncs", self.disk_writes),
            count("Messages lost", self.lost),
            count("Messages sent", self.messages()),
        ];
        let custom = self.counters.iter().map(|(counter, total)| counter.row(*total));
        custom.chain(rows).collect()
    }

    /// How many messages were sent.
    pub fn messages(&self) -> u32 {
        self.sent.iter().map(|(_, count)| count).sum()
    }

    /// The messages by kind, as further lines of the table.
    pub fn kinds(&self) -> Vec<MetricRow> {
        let row = |(kind, count): &(&str, u32)| MetricRow::count(kind, Some((*count).into()));
        self.sent.iter().map(row).collect()
    }
}

/// The metrics of two runs as one table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MetricTable {
    /// The names of the runs.
    pub names: [String; 2],
    /// Each metric, with both values.
    pub main: Vec<(String, [String; 2])>,
    /// The messages by kind.
    pub kinds: Vec<(String, [String; 2])>,
}

impl MetricTable {
    /// Puts the metrics of two runs side by side.
    pub fn new(names: [String; 2], [one, other]: [&Metrics; 2]) -> Self {
        let main = merge_rows(one.rows(), other.rows());
        Self { names, main, kinds: merge_rows(one.kinds(), other.kinds()) }
    }
}

/// Tab-separated lines, which paste into a spreadsheet or a document as a table.
impl fmt::Display for MetricTable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [one, other] = &self.names;
        writeln!(f, "\t{one}\t{other}")?;
        for (label, [one, other]) in self.main.iter().chain(&self.kinds) {
            writeln!(f, "{label}\t{one}\t{other}")?;
        }
        Ok(())
    }
}

/// Joins two tables on their labels. Where only one has a label, the other value is a dash.
fn merge_rows(one: Vec<MetricRow>, other: Vec<MetricRow>) -> Vec<(String, [String; 2])> {
    let line = |row: MetricRow| (row.label, [row.value, "–".to_owned()]);
    let mut lines: Vec<_> = one.into_iter().map(line).collect();
    // A row that only the second table has is inserted after its predecessor in that table.
    let mut next = 0;
    for row in other {
        let same = lines.iter().position(|(label, _)| *label == row.label);
        let index = same.unwrap_or_else(|| {
            lines.insert(next, (row.label, ["–".to_owned(), String::new()]));
            next
        });
        lines[index].1[1] = row.value;
        next = index + 1;
    }
    lines
}

/// A duration with a space before its unit. From 100 ms on, it is rounded down to milliseconds.
pub fn format_duration(us: u64) -> String {
    let us = if 100_000 <= us { us / 1_000 * 1_000 } else { us };
    let text = show_us(us);
    let unit = text.find(|letter: char| letter.is_ascii_alphabetic()).unwrap_or(text.len());
    format!("{} {}", &text[..unit], &text[unit..])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn merges_rows_by_label() {
        let rows = |labels: &str| {
            labels.chars().map(|label| MetricRow::count(&label.to_string(), Some(1))).collect()
        };
        let lines = merge_rows(rows("abcd"), rows("bxdy"));
        let short = |(label, values): &(String, [String; 2])| format!("{label}{}", values.concat());
        let lines: Vec<String> = lines.iter().map(short).collect();
        assert_eq!(lines, ["a1–", "b11", "x–1", "c1–", "d11", "y–1"]);
    }

    #[test]
    fn formats_durations() {
        assert_eq!([0, 12_000, 1_234_567].map(format_duration), ["0 s", "12 ms", "1.234 s"]);
    }
}
