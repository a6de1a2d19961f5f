//! The pictures of a handout. They are laid out for the width of a page, on which text of
//! 12 px has 7.5 points.

use playback::Simulation;
use render::svg::{Theme, paint, paint_figure};
use run_format::{Arrangement, SavedRun, Trigger};
use scene::geometry::to_f64;
use scene::{Panel, Scene, Window};
use sequence_diagram::{Diagram, View};
use view_model::{ActionStatus, Frame};
use yew::{Html, html};

use crate::intent::MainView;
use crate::ports::files::image_url;

/// The width of a picture, in CSS pixels.
const WIDTH: f64 = 840.0;
/// The heights of pictures that, with their captions, take a third and half of a page.
const THIRD_HEIGHT: f64 = 340.0;
const HALF_HEIGHT: f64 = 480.0;
/// The height of a stage above a sequence diagram.
const ABOVE_DIAGRAM_HEIGHT: f64 = 270.0;
/// The height of a lane of a sequence diagram, and of its headings and times.
const LANE_HEIGHT: f64 = 36.0;
const MARGINS_HEIGHT: f64 = 50.0;
/// How many steps before the playhead a sequence diagram covers.
const STEPS: u64 = 1_024;
const THEME: Theme = Theme { paper: Theme::LIGHT.panel, ..Theme::LIGHT };

/// The view that the script has chosen so far.
pub(super) fn scripted_view(run: &SavedRun, frame: &Frame) -> Arrangement {
    let done = run.script.iter().zip(&frame.script).filter(|(action, status)| {
        matches!(status.state, ActionStatus::Done(_)) || action.trigger == Trigger::At(0)
    });
    done.filter_map(|(action, _)| action.view()).next_back().unwrap_or(Arrangement::Cluster)
}

/// What the page shows of a run.
#[derive(Clone, Copy)]
pub(super) struct Shown {
    pub(super) arrangement: Arrangement,
    pub(super) main_view: MainView,
}

/// The run at its playhead, across the page.
pub(super) fn whole(simulation: &mut Simulation, run: &SavedRun, shown: Shown) -> Html {
    images(simulation, run, shown, (WIDTH, THIRD_HEIGHT))
}

/// One run of a comparison.
pub(super) fn half(simulation: &mut Simulation, run: &SavedRun, shown: Shown) -> Html {
    images(simulation, run, shown, (WIDTH / 2.0 - 6.0, HALF_HEIGHT))
}

/// `size` is that of a tree. Other pictures have its width.
fn images(simulation: &mut Simulation, run: &SavedRun, shown: Shown, size: (f64, f64)) -> Html {
    let (scene, width) = (simulation.frame(Window::default()).scene, size.0);
    let has_tree = scene.panels.iter().any(|panel| matches!(panel, Panel::Tree(_)));
    let stage = |size| paint(&scene, &shown.main_view.arrange(&scene, size), &THEME);
    let cluster = match shown.arrangement {
        Arrangement::Cluster if has_tree && shown.main_view == MainView::Tree => Some(stage(size)),
        Arrangement::Cluster => Some(paint_figure(&scene, width, &THEME)),
        Arrangement::Both => Some(stage((width, ABOVE_DIAGRAM_HEIGHT))),
        Arrangement::Sequence => None,
    };
    let has_diagram = shown.arrangement != Arrangement::Cluster;
    let diagram = has_diagram.then(|| diagram(simulation, run, &scene, width));
    let images = cluster.into_iter().chain(diagram);
    images.map(|svg| html! { <img src={image_url(&svg)} alt="" /> }).collect()
}

/// The end of the sequence diagram, as the page shows it.
fn diagram(simulation: &mut Simulation, run: &SavedRun, scene: &Scene, width: f64) -> String {
    let (mut diagram, last) = (Diagram::new(scene), simulation.position().step);
    for record in simulation.step_records(last.saturating_sub(STEPS) + 1..=last) {
        diagram.push(record);
    }
    let height = to_f64(diagram.lanes.len()) * LANE_HEIGHT + MARGINS_HEIGHT;
    let view =
        View { spotlight: scene.spotlight.clone(), ..View::new((width, height), scene.at_us, run) };
    sequence_diagram::svg(&sequence_diagram::draw(&diagram, &view, &THEME), &THEME, &run.title)
}
