//! A chart of successes and failures below the stage.

use scene::geometry::{Point, Rect};
use scene::{ChartPanel, Tone};

use super::{TextStyle, Theme, write_line, write_text};
use crate::layout::Anchor;
use crate::measure::{self, Face};

/// The height of the chart with its texts.
pub(super) const HEIGHT: f64 = 112.0;

pub(super) fn paint(chart: &ChartPanel, top: f64, width: f64, theme: &Theme) -> String {
    let mut out = String::new();
    let border = format!("stroke=\"{}\"", theme.line);
    write_line(&mut out, Point::new(0.0, top), Point::new(width, top), &border);
    let area = Rect::new(42.0, top + 30.0, width - 60.0, HEIGHT - 52.0);
    out += &chart_bars(&chart.paths(area), theme);
    let totals: Vec<String> = chart.legend().into_iter().flatten().collect();
    let mut label = |x, y, anchor, text: &str| {
        let style = TextStyle::new(Face::Note, anchor, theme.soft);
        write_text(&mut out, Point::new(x, y), style, text);
    };
    let (title, totals) = (chart.title(), totals.join(", "));
    // In a narrow picture the totals matter more.
    if 18.0 + measure::width(&format!("{title}  {totals}"), Face::Note) < area.right() {
        label(18.0, top + 20.0, Anchor::Start, &title);
    }
    label(area.right(), top + 20.0, Anchor::End, &totals);
    label(area.x - 6.0, area.y + 9.0, Anchor::End, &chart.peak().to_string());
    let ticks =
        [(area.x, Anchor::Start), (area.centre().x, Anchor::Middle), (area.right(), Anchor::End)];
    for ((x, anchor), text) in ticks.into_iter().zip(chart.ticks()) {
        label(x, area.bottom() + 15.0, anchor, &text);
    }
    out
}

/// The [paths](ChartPanel::paths) of a chart, as SVG elements.
pub fn chart_bars([succeeded, slow, failed]: &[String; 3], theme: &Theme) -> String {
    let Theme { good, bad, .. } = theme;
    let amber = theme.fill(Tone::Term(2));
    format!(
        "<path d=\"{succeeded}\" fill=\"{good}\" opacity=\"0.4\"/>\n\
         <path d=\"{slow}\" fill=\"{amber}\"/>\n\
         <path d=\"{failed}\" fill=\"{bad}\"/>\n"
    )
}
