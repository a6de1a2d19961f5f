//! The start of the text report: what the service did for its users.

use std::cmp::Reverse;
use std::io::{self, Write};

use run_format::duration::show_us;
use view_model::{Health, Interval, Lane, Lanes, Topic};

use crate::output::write_columns;

/// The most incidents that are listed, and the most lanes beside the main one.
const INCIDENTS_MAX: usize = 6;
const OTHER_LANES_MAX: usize = 8;

/// Writes the incidents of the main lane and of the servers' leader, and how each lane ends.
pub(crate) fn write(lanes: &Lanes, out: &mut dyn Write) -> io::Result<()> {
    let Some(main) = lanes.main() else { return Ok(()) };
    let mut rows = Vec::new();
    let mut add = |lane: &Lane, lines: Vec<[String; 2]>| {
        let mut title = lanes.title(&lane.topic);
        for [time, label] in lines {
            rows.push(vec![format!("  {}", std::mem::take(&mut title)), time, label]);
        }
    };
    let mut lines = earlier_incidents(lanes, main, 0);
    lines.extend(ending(lanes, main));
    add(main, lines);

    // The lane of all requests stands for those of each client.
    let is_other =
        |lane: &&Lane| lane.topic != main.topic && !matches!(lane.topic, Topic::Requests(Some(_)));
    let others = lanes.lanes.iter().filter(is_other);
    let endings: Vec<_> = others.filter_map(|lane| Some((lane, ending(lanes, lane)?))).collect();
    for (lane, line) in endings.iter().take(OTHER_LANES_MAX) {
        let mut lines = Vec::new();
        if lane.topic == Topic::Leader {
            // Every run begins without one, which says nothing about the clients' trouble.
            lines = earlier_incidents(lanes, lane, lane.first_normal().unwrap_or(0));
        }
        lines.push(line.clone());
        add(lane, lines);
    }
    write_columns(&rows, out)?;
    if OTHER_LANES_MAX < endings.len() {
        writeln!(out, "  --json has {} more lanes.", endings.len() - OTHER_LANES_MAX)?;
    }
    Ok(())
}

fn is_incident(lane: &Lane, interval: &Interval) -> bool {
    Health::Normal < lane.topic.health(&interval.value)
}

/// The incidents from the interval with this index on that are over, in order of time. Of too many,
/// the worst and longest stay.
fn earlier_incidents(lanes: &Lanes, lane: &Lane, first: usize) -> Vec<[String; 2]> {
    let earlier = &lane.intervals[first..lane.intervals.len() - 1];
    let mut incidents: Vec<_> = earlier.iter().filter(|it| is_incident(lane, it)).collect();
    let left_out = incidents.len().saturating_sub(INCIDENTS_MAX);
    incidents.sort_by_key(|it| Reverse((lane.topic.health(&it.value), it.duration_us())));
    incidents.truncate(INCIDENTS_MAX);
    incidents.sort_by_key(|it| it.from_us);

    let line = |interval: &&Interval| {
        let time = format!("{} to {}", show_us(interval.from_us), show_us(interval.to_us));
        [time, lanes.label(&lane.topic, interval)]
    };
    let mut lines: Vec<_> = incidents.iter().map(line).collect();
    if 0 < left_out {
        lines.push([String::new(), format!("and {left_out} more, which --json has")]);
    }
    lines
}

/// The last value of a lane, unless it has nothing to say.
fn ending(lanes: &Lanes, lane: &Lane) -> Option<[String; 2]> {
    let last = lane.last();
    let label = lanes.label(&lane.topic, last);
    if label.is_empty() {
        None
    } else if is_incident(lane, last) {
        Some([format!("{} to the end", show_us(last.from_us)), label])
    } else {
        Some(["at the end".to_owned(), label])
    }
}
