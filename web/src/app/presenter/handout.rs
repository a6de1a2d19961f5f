//! The printed form of a deck: the picture and the caption of each pause point.

use catalog::decks::{self, Runs, pause_points_reached, seek_pause_point, seek_time};
use playback::Simulation;
use render::layout::arrange;
use render::svg::{Theme, paint_with_logs};
use run_format::deck::{Content, Deck, Slide};
use run_format::{Arrangement, SavedRun};
use scene::Window;
use sequence_diagram::{Export, Filter, Format};
use view_model::ActionStatus;
use yew::{Html, html};

use crate::ports::files::image_url;
use crate::slide::card_text;

/// The size of the cluster in a picture, in CSS pixels.
const SIZE: (f64, f64) = (600.0, 380.0);

pub(super) fn render(deck: &Deck) -> Html {
    html! {
        <article class="handout">
            if !deck.title.is_empty() { <h1>{ deck.title.clone() }</h1> }
            { for deck.slides.iter().map(|slide| html! { <section>{ section(slide) }</section> }) }
        </article>
    }
}

fn section(slide: &Slide) -> Html {
    if let Content::Card(card) = &slide.content {
        return card_text(card);
    }
    let Ok(Some(runs)) = Runs::of(slide) else { return Html::default() };
    let Ok((mut first, mut second)) = runs.open() else { return Html::default() };
    let mut figures = Vec::new();
    for number in 1.. {
        seek_pause_point(&mut first, number);
        let frame = first.frame(Window::default());
        let is_reached = number <= pause_points_reached(&frame).0;
        let Some(action) = frame.pause_point.filter(|_| is_reached).map(|it| &frame.script[it])
        else {
            break;
        };
        let second_picture = second.as_mut().zip(runs.second.as_ref()).map(|(simulation, run)| {
            seek_time(&mut *simulation, frame.position.at_us);
            picture(&mut *simulation, run, slide.view)
        });
        figures.push(html! {
            <figure>
                <div class="handout-pictures">{ picture(&mut first, &runs.first, slide.view) }{ second_picture }</div>
                <figcaption>{ if action.question.is_empty() { &action.caption } else { &action.question }.clone() }</figcaption>
            </figure>
        });
    }
    html! {
        <>
            <h2>{ decks::title(slide) }</h2>
            <p>{ decks::subtitle(slide) }</p>
            <div class="handout-figures">{ for figures }</div>
        </>
    }
}

/// The cluster or the sequence diagram at the playhead.
fn picture(simulation: &mut Simulation, run: &SavedRun, view: Option<Arrangement>) -> Html {
    let frame = simulation.frame(Window::default());
    let done = run
        .script
        .iter()
        .zip(&frame.script)
        .filter(|it| matches!(it.1.state, ActionStatus::Done(_)));
    let view = view.or_else(|| done.filter_map(|(action, _)| action.view()).next_back());
    let export = Export {
        range: 0..=frame.position.at_us,
        format: Format::Svg,
        filter: Filter::default(),
        theme: Theme::LIGHT,
        size: Some(SIZE),
    };
    let diagram = (view == Some(Arrangement::Sequence)).then(|| export.write(simulation, run).ok());
    let svg = diagram.flatten().unwrap_or_else(|| {
        paint_with_logs(&frame.scene, &arrange(&frame.scene, SIZE.0, SIZE.1), &Theme::LIGHT)
    });
    html! { <img src={image_url(&svg)} alt="" /> }
}
