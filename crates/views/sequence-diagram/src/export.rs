//! A range of a run as a file.

mod text;

use std::ops::RangeInclusive;

use playback::{Seek, Simulation, StopReason};
use render::svg::{Theme, with_notice};
use run_format::SavedRun;
use run_format::duration::show_us;
use scene::Window;

use crate::axis::Scale;
use crate::diagram::Diagram;
use crate::draw::{Level, View, draw, natural_size};
use crate::drawing::svg;
use crate::filter::Filter;
use crate::scripted_overlay;

/// The most steps in an export.
const STEPS_MAX: usize = 100_000;
/// The most arrows in a picture.
const ARROWS_MAX: usize = 1_000;

/// The width beyond which a picture compresses its time axis even in a run about latency.
const LINEAR_WIDTH_MAX: f64 = 8_000.0;
/// The number of steps that are played or recorded at a time.
const SLICE: u32 = 1_024;

/// The formats of an export.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// A picture.
    Svg,
    /// A picture at [`Level::Figure`].
    Figure,
    /// The source of a Mermaid sequence diagram.
    Mermaid,
    /// A log with vector clocks.
    ShiViz,
}

/// What to export.
#[derive(Clone, Debug)]
pub struct Export {
    /// The times, in microseconds.
    pub range: RangeInclusive<u64>,
    /// The format.
    pub format: Format,
    /// What a picture leaves out. A log has every step.
    pub filter: Filter,
    /// The colours of an SVG.
    pub theme: Theme,
    /// The minimum width and the height of an SVG. None for a size that suits the diagram.
    pub size: Option<(f64, f64)>,
}

impl Export {
    /// The content of the file, for a run that was played to the end of the range. The error suggests
    /// which range would fit.
    pub fn write(&self, simulation: &mut Simulation, saved: &SavedRun) -> Result<String, String> {
        self.write_while(simulation, saved, &|_| false)
    }

    /// Like [`Self::write`], but first plays the run up to `seek`, the end of the range. It stops
    /// early if the range is too large.
    pub fn play_and_write(
        &self,
        simulation: &mut Simulation,
        saved: &SavedRun,
        seek: Seek,
    ) -> Result<String, String> {
        self.write_while(simulation, saved, &|simulation| {
            let stop = simulation.seek(seek, SLICE).stop;
            matches!(stop, StopReason::StepLimit | StopReason::Violation)
        })
    }

    /// `play` plays some more steps, and returns whether others follow.
    fn write_while(
        &self,
        simulation: &mut Simulation,
        saved: &SavedRun,
        play: &dyn Fn(&mut Simulation) -> bool,
    ) -> Result<String, String> {
        let (from_us, to_us) = (*self.range.start(), *self.range.end());
        let mut diagram = Diagram::new(&simulation.frame(Window::default()).scene);
        let (mut arrows, mut is_playing) = (0, true);
        while is_playing {
            is_playing = play(simulation);
            let before = || {
                from_us.checked_sub(1).map_or(0, |before| simulation.timeline().steps_until(before))
            };
            let next = diagram.steps.last().map_or_else(before, |record| record.step) + 1;
            let last = simulation.timeline().steps_until(to_us);
            for start in (next..=last).step_by(SLICE as usize) {
                let end = last.min(start + u64::from(SLICE) - 1);
                for record in simulation.step_records(start..=end) {
                    let (known, at_us) = (diagram.arrows.len(), record.at_us);
                    diagram.push(record);
                    let new = diagram.arrows[known..].iter();
                    arrows += new.filter(|arrow| self.filter.shows(arrow)).count();
                    self.check_size(diagram.steps.len(), arrows, at_us)?;
                }
            }
        }
        if diagram.steps.is_empty() {
            let (from, to) = (show_us(from_us), show_us(to_us));
            return Err(format!("Nothing happens from {from} to {to}. Choose a longer range"));
        }
        Ok(match self.format {
            Format::Mermaid => text::mermaid(&diagram, &self.filter),
            Format::ShiViz => text::shiviz(&diagram),
            Format::Svg | Format::Figure => {
                // The spotlight and the overlay are those of the playhead.
                let frame =
                    Some(simulation.frame(Window::default())).filter(|it| it.scene.at_us == to_us);
                let shown = frame.map(|it| (scripted_overlay(saved, &it), it.scene.spotlight));
                let (overlay, spotlight) = shown.unwrap_or_default();
                diagram.prepare(&overlay, simulation);
                let hidden = simulation.script().hidden_details().cloned().collect();
                let view =
                    View { hidden, spotlight, overlay, ..View::new((0.0, 0.0), to_us, saved) };
                self.picture(&diagram, saved, view, &simulation.scene(Window::default()).notice)
            }
        })
    }

    fn check_size(&self, steps: usize, arrows: usize, at_us: u64) -> Result<(), String> {
        if self.format != Format::ShiViz && ARROWS_MAX < arrows {
            return Err(too_large(&format!("{ARROWS_MAX} messages"), at_us));
        }
        if STEPS_MAX < steps {
            return Err(too_large(&format!("{STEPS_MAX} steps"), at_us));
        }
        Ok(())
    }

    fn picture(&self, diagram: &Diagram, saved: &SavedRun, mut view: View, notice: &str) -> String {
        view.filter = self.filter.clone();
        if self.format == Format::Figure {
            view.level = Level::Figure;
        }
        if LINEAR_WIDTH_MAX < natural_size(diagram, &view).0 {
            view.scale = Scale::Compressed;
        }
        let natural = natural_size(diagram, &view);
        view.size = self.size.map_or((natural.0.max(960.0), natural.1), |(width, height)| {
            (width.max(natural.0), height)
        });
        let title = format!("Sequence diagram: {}", saved.title);
        let picture = svg(&draw(diagram, &view, &self.theme), &self.theme, &title);
        with_notice(picture, &title, notice, &self.theme)
    }
}

fn too_large(limit: &str, at_us: u64) -> String {
    let end = show_us(at_us);
    format!("The range has more than {limit}. Choose one that ends before {end}, or starts later")
}
