//! Draws the stage of a run at one moment, or a range of it as a sequence diagram.

use std::ffi::{OsStr, OsString};
use std::fs;
use std::io::Write;
use std::path::Path;

use lab::{Simulation, Stop, Travel};
use scene::layout::arrange;
use scene::svg::{self, Theme};
use sequence::{Export, Filter, Format};
use sim::saved::SavedRun;

use crate::{Failure, play, source};

/// Options of `synod draw`.
pub(crate) struct Drawing {
    /// The run.
    pub(crate) run: OsString,
    /// The moment, in microseconds.
    pub(crate) at_us: Option<u64>,
    /// File for the picture; none for standard output.
    pub(crate) out: Option<OsString>,
    /// Colours and scale.
    pub(crate) theme: Theme,
    /// Width and height of the stage, before a theme makes it larger.
    pub(crate) size: Option<(u16, u16)>,
    /// Whether to draw the logs beneath it.
    pub(crate) logs: bool,
    /// What to draw.
    pub(crate) view: View,
    /// The format of a sequence diagram.
    pub(crate) format: Format,
    /// The start of a sequence diagram, in microseconds.
    pub(crate) from_us: Option<u64>,
}

/// What `synod draw` draws.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum View {
    Cluster,
    Sequence,
}

impl Default for Drawing {
    fn default() -> Self {
        let (run, theme, size) = (OsString::new(), Theme::LIGHT, None);
        Self {
            run,
            at_us: None,
            out: None,
            theme,
            size,
            logs: false,
            view: View::Cluster,
            format: Format::Svg,
            from_us: None,
        }
    }
}

/// The theme with this name.
pub(crate) fn theme(name: &str) -> Result<Theme, String> {
    Theme::named(name).ok_or_else(|| "choose from light, dark, projector".to_owned())
}

/// The view with this name.
pub(crate) fn view(name: &str) -> Result<View, &'static str> {
    match name.to_ascii_lowercase().as_str() {
        "cluster" => Ok(View::Cluster),
        "sequence" => Ok(View::Sequence),
        _ => Err("choose from cluster, sequence"),
    }
}

/// The format with this name.
pub(crate) fn format(name: &str) -> Result<Format, &'static str> {
    match name.to_ascii_lowercase().as_str() {
        "svg" => Ok(Format::Svg),
        "mermaid" => Ok(Format::Mermaid),
        "shiviz" => Ok(Format::ShiViz),
        _ => Err("choose from svg, mermaid, shiviz"),
    }
}

/// Draws a run.
pub(crate) fn draw(wanted: &Drawing, out: &mut dyn Write) -> Result<(), Failure> {
    let to = wanted.out.as_deref().filter(|path| !source::is_dash(path));
    let misfit = match wanted.view {
        View::Cluster if wanted.format != Format::Svg => {
            Some("This --format needs --view sequence")
        }
        View::Cluster => wanted.from_us.map(|_| "--from needs --view sequence"),
        View::Sequence => wanted.logs.then_some("--logs needs --view cluster"),
    };
    if let Some(why) = misfit {
        return Err(Failure::Run(why.to_owned()));
    }
    let svg_file = to.filter(|_| wanted.format == Format::Svg);
    if let Some(other) = svg_file.and_then(|path| Path::new(path).extension()).filter(is_other_kind)
    {
        return Err(Failure::Run(format!(
            "Cannot write the format {}: use a name that ends in .svg, or export a PNG from the \
             page",
            other.display()
        )));
    }
    let saved = source::open(&wanted.run)?;
    let picture = picture(&saved, wanted).map_err(Failure::Run)?;
    match to {
        None => out.write_all(picture.as_bytes())?,
        Some(path) => fs::write(path, picture).map_err(|why| play::unwritable(path, &why))?,
    }
    Ok(())
}

fn is_other_kind(extension: &&OsStr) -> bool {
    !extension.eq_ignore_ascii_case("svg")
}

fn picture(saved: &SavedRun, wanted: &Drawing) -> Result<String, String> {
    let entry = catalog::find(&saved.lab).expect("the run was opened once");
    let mut lab = (entry.open)(saved).map_err(|why| why.to_string())?;
    go(lab.as_mut(), saved, wanted.at_us);
    if wanted.view == View::Sequence {
        let export = Export {
            range: wanted.from_us.unwrap_or(0)..=lab.position().at_us,
            format: wanted.format,
            filter: Filter::default(),
            theme: wanted.theme,
            size: wanted.size.map(|(width, height)| (width.into(), height.into())),
        };
        return export.write(lab.as_mut(), saved);
    }
    let frame = lab.frame(lab::Window::default());
    let usual = if wanted.theme.scale == 1 { (960, 600) } else { (640, 400) };
    let (width, height) = wanted.size.unwrap_or(usual);
    let layout = arrange(&frame.scene, f64::from(width), f64::from(height));
    let paint = if wanted.logs { svg::paint_with_logs } else { svg::paint };
    Ok(paint(&frame.scene, &layout, &wanted.theme))
}

fn go(lab: &mut dyn Simulation, saved: &SavedRun, at_us: Option<u64>) {
    let travel = match (at_us, saved.moment) {
        (Some(us), _) => Travel::To(us),
        (None, Some(_)) => Travel::Moment,
        (None, None) if saved.until_us == 0 => Travel::To(play::UNTIL_US),
        (None, None) => Travel::To(saved.until_us),
    };
    while matches!(lab.travel(travel, play::STEPS).stop, Stop::Budget | Stop::Violation) {}
}
