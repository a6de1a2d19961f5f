//! The printed form of a deck or a run: the picture and the caption of each pause point.

use catalog::decks::{self, Runs, pause_points_reached, seek_pause_point, seek_time};
use playback::Simulation;
use run_format::deck::{Content, Deck, Slide};
use run_format::{Arrangement, SavedRun};
use scene::Window;
use scene::layout::arrange;
use scene::svg::{Theme, paint_with_logs};
use sequence_diagram::{Export, Filter, Format};
use view_model::PlanState;
use yew::{Html, html};

use crate::app::App;
use crate::ports::files::image_url;
use crate::slide::card_text;

/// The size of the cluster in a picture, in CSS pixels.
const PICTURE: (f64, f64) = (600.0, 380.0);

impl App {
    /// Lays out the handout of the open deck or run. A run without pause points has none.
    pub(in crate::app) fn prepare_handout(&mut self) {
        self.pause();
        if self.presenting.handout.is_some() {
            return;
        }
        let of_run = self
            .has_pause_points()
            .then(|| Deck { slides: vec![self.current_slide()], ..Deck::default() });
        let deck = self.talk.as_ref().map(|talk| &*talk.deck).or(of_run.as_ref());
        self.presenting.handout = deck.map(handout);
    }
}

fn handout(deck: &Deck) -> Html {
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
    let Ok((mut lab, mut beside)) = runs.open() else { return Html::default() };
    let mut figures = Vec::new();
    for number in 1.. {
        seek_pause_point(&mut lab, number);
        let frame = lab.frame(Window::default());
        let is_there = number <= pause_points_reached(&frame).0;
        let Some(plan) = frame.pause_point.filter(|_| is_there).map(|at| &frame.plan[at]) else {
            break;
        };
        let other = beside.as_mut().zip(runs.second.as_ref()).map(|(lab, run)| {
            seek_time(lab, frame.position.at_us);
            picture(lab, run, slide.view)
        });
        figures.push(html! {
            <figure>
                <div class="handout-pictures">{ picture(&mut lab, &runs.first, slide.view) }{ other }</div>
                <figcaption>{ if plan.ask.is_empty() { &plan.caption } else { &plan.ask }.clone() }</figcaption>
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

/// The run at its playhead.
fn picture(lab: &mut Simulation, run: &SavedRun, view: Option<Arrangement>) -> Html {
    let frame = lab.frame(Window::default());
    let done =
        run.script.iter().zip(&frame.plan).filter(|it| matches!(it.1.state, PlanState::Done(_)));
    let view = view.or_else(|| done.filter_map(|(action, _)| action.view()).next_back());
    let diagram = Export {
        range: 0..=frame.position.at_us,
        format: Format::Svg,
        filter: Filter::default(),
        theme: Theme::LIGHT,
        size: Some(PICTURE),
    };
    let diagram = (view == Some(Arrangement::Sequence)).then(|| diagram.write(lab, run).ok());
    let svg = diagram.flatten().unwrap_or_else(|| {
        paint_with_logs(&frame.scene, &arrange(&frame.scene, PICTURE.0, PICTURE.1), &Theme::LIGHT)
    });
    html! { <img src={image_url(&svg)} alt="" /> }
}
