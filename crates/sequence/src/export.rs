//! A range of a run as a file.

mod text;

use std::ops::RangeInclusive;

use lab::{Simulation, Window};
use saved::SavedRun;
use saved::duration::show_us;
use scene::svg::Theme;

use crate::diagram::Diagram;
use crate::draw::{View, draw, natural_size};
use crate::drawing::svg;
use crate::filter::Filter;

/// The most steps in an export.
const STEPS_MAX: u64 = 100_000;
/// The most arrows in a picture.
const ARROWS_MAX: usize = 1_000;

/// The formats of an export.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// A picture.
    Svg,
    /// The source of a Mermaid sequence diagram.
    Mermaid,
    /// A log with vector clocks.
    ShiViz,
}

/// What to export.
#[derive(Clone, Debug)]
pub struct Export {
    /// The times, in microseconds. The run must have been played to their end.
    pub range: RangeInclusive<u64>,
    /// The format.
    pub format: Format,
    /// What a picture leaves out. A log has every step.
    pub filter: Filter,
    /// The colours of an SVG.
    pub theme: Theme,
    /// The least width and the height of an SVG. None for a size that suits the diagram.
    pub size: Option<(f64, f64)>,
}

impl Export {
    /// The content of the file. The error says which range would fit.
    pub fn write(&self, lab: &mut dyn Simulation, saved: &SavedRun) -> Result<String, String> {
        let (from_us, to_us) = (*self.range.start(), *self.range.end());
        let first = from_us.checked_sub(1).map_or(0, |before| lab.steps_until(before)) + 1;
        let last = lab.steps_until(to_us);
        if last < first {
            let (from, to) = (show_us(from_us), show_us(to_us));
            return Err(format!("Nothing happens from {from} to {to}. Choose a longer range"));
        }
        let mut diagram = Diagram::new(&lab.frame(Window::default()).scene);
        let mut arrows = 0;
        for start in (first..=last).step_by(1_024) {
            for record in lab.steps(start..=last.min(start + 1_023)) {
                let (known, step, at_us) = (diagram.arrows.len(), record.step, record.at_us);
                diagram.push(record);
                arrows += diagram.arrows[known..].iter().filter(|it| self.filter.shows(it)).count();
                if self.format != Format::ShiViz && ARROWS_MAX < arrows {
                    return Err(too_large(&format!("{ARROWS_MAX} messages"), at_us));
                }
                if first + STEPS_MAX <= step {
                    return Err(too_large(&format!("{STEPS_MAX} steps"), at_us));
                }
            }
        }
        Ok(match self.format {
            Format::Mermaid => text::mermaid(&diagram, &self.filter),
            Format::ShiViz => text::shiviz(&diagram),
            Format::Svg => self.picture(&diagram, saved),
        })
    }

    fn picture(&self, diagram: &Diagram, saved: &SavedRun) -> String {
        let mut view = View::new((0.0, 0.0), *self.range.end(), saved);
        view.filter = self.filter.clone();
        let natural = natural_size(diagram, &view);
        view.size = self.size.map_or((natural.0.max(960.0), natural.1), |(width, height)| {
            (width.max(natural.0), height)
        });
        svg(
            &draw(diagram, &view, &self.theme),
            &self.theme,
            &format!("Sequence diagram: {}", saved.title),
        )
    }
}

fn too_large(limit: &str, at_us: u64) -> String {
    format!(
        "The range has more than {limit}. Choose one that ends before {}, or starts later",
        show_us(at_us)
    )
}
