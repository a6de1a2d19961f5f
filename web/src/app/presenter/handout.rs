//! The printed form of a deck: its questions, and then the picture and the caption of every other
//! pause point. So no question stands beside its answer.

mod picture;

use catalog::decks::{self, Runs, pause_points_reached, seek_pause_point, seek_time};
use run_format::deck::{Content, Deck, Slide};
use scene::Window;
use yew::{Html, classes, html};

use crate::app::open_runs::run_label;
use crate::slide::card_text;

/// The most figures of the usual size on a printed page.
const FIGURES_PER_PAGE: usize = 4;

/// One pause point.
struct Figure {
    /// The numbers of its slide and of the pause point: `7.3`.
    number: String,
    text: String,
    kind: Kind,
    pictures: Html,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Caption,
    Question,
}

pub(super) fn render(deck: &Deck) -> Html {
    let slides: Vec<_> =
        deck.slides.iter().zip(1..).map(|(it, number)| (it, number, figures(it, number))).collect();
    let all = || slides.iter().flat_map(|(.., figures)| figures);
    let questions: Vec<Html> = slides
        .iter()
        .flat_map(|(slide, _, figures)| {
            figures.iter().filter(|it| it.kind == Kind::Question).map(|it| question(it, slide))
        })
        .collect();
    let kinds: Vec<Kind> = all().map(|it| it.kind).collect();
    html! {
        <article class="handout">
            if !deck.title.is_empty() { <h1>{ deck.title.clone() }</h1> }
            if !questions.is_empty() {
                <section class={classes!("handout-questions", needs_page_break(&kinds).then_some("ends-page"))}>
                    <h2>{ "Questions" }</h2>
                    <p>{ "Each number gives the slide and the step. The answers are in the slides that follow." }</p>
                    { for questions }
                </section>
            }
            { for slides.iter().map(|(slide, number, figures)| section(slide, *number, figures)) }
        </article>
    }
}

/// Whether a question and its answer could share a page, unless the questions end theirs.
fn needs_page_break(kinds: &[Kind]) -> bool {
    let count = |kinds: &[Kind]| kinds.iter().filter(|it| **it == Kind::Caption).count();
    (0..kinds.len()).filter(|index| kinds[*index] == Kind::Question).any(|index| {
        let (before, after) = (&kinds[..index], &kinds[index + 1..]);
        count(before) + (after.len() - count(after)) + 2 <= FIGURES_PER_PAGE
    })
}

fn question(figure: &Figure, slide: &Slide) -> Html {
    html! {
        <figure class="handout-question">
            <figcaption>
                <span class="handout-source"><b>{ format!("Question {}", figure.number) }</b>{ decks::title(slide) }</span>
                { figure.text.clone() }
            </figcaption>
            { figure.pictures.clone() }
        </figure>
    }
}

fn section(slide: &Slide, number: usize, figures: &[Figure]) -> Html {
    let number = html! { <span class="handout-number">{ format!("Slide {number}") }</span> };
    if let Content::Card(card) = &slide.content {
        return html! { <section class="handout-card">{ number }{ card_text(card) }</section> };
    }
    let figure = |(index, figure): (usize, &Figure)| {
        let before = index.checked_sub(1).map(|before| &figures[before]);
        let asked = before.filter(|it| it.kind == Kind::Question);
        html! {
            <figure>
                <figcaption>
                    <b>{ figure.number.clone() }</b>
                    if let Some(asked) = asked { <i>{ format!("The answer to {} begins here.", asked.number) }</i> }
                    { figure.text.clone() }
                </figcaption>
                { figure.pictures.clone() }
            </figure>
        }
    };
    html! {
        <section>
            <header>{ number }<h2>{ decks::title(slide) }</h2><p>{ decks::subtitle(slide) }</p></header>
            { for figures.iter().enumerate().filter(|(_, it)| it.kind == Kind::Caption).map(figure) }
        </section>
    }
}

/// Plays a slide from pause point to pause point.
fn figures(slide: &Slide, slide_number: usize) -> Vec<Figure> {
    let Ok(Some(runs)) = Runs::of(slide) else { return Vec::new() };
    let Ok((mut first, mut second)) = runs.open() else { return Vec::new() };
    let mut figures = Vec::new();
    for number in 1.. {
        seek_pause_point(&mut first, number);
        let frame = first.frame(Window::default());
        let is_reached = number <= pause_points_reached(&frame).0;
        let Some(action) = frame.pause_point.filter(|_| is_reached).map(|it| &frame.script[it])
        else {
            break;
        };
        let arrangement = slide.view.unwrap_or_else(|| picture::scripted_view(&runs.first, &frame));
        let shown = picture::Shown { arrangement, main_view: runs.view.into() };
        let pictures = if let Some((simulation, run)) = second.as_mut().zip(runs.second.as_ref()) {
            seek_time(simulation, frame.position.at_us);
            let settings = [first.settings(), simulation.settings()];
            let (one, other) = ((&runs.first, &settings[0][..]), (run, &settings[1][..]));
            html! {
                <div class="handout-pair">
                    <div><h3>{ run_label(&first, one, other) }</h3>{ picture::half(&mut first, &runs.first, shown) }</div>
                    <div><h3>{ run_label(simulation, other, one) }</h3>{ picture::half(simulation, run, shown) }</div>
                </div>
            }
        } else {
            picture::whole(&mut first, &runs.first, shown)
        };
        let (kind, text) = match &*action.question {
            "" => (Kind::Caption, &*action.caption),
            question => (Kind::Question, question),
        };
        let number = format!("{slide_number}.{number}");
        figures.push(Figure { number, text: text.to_owned(), kind, pictures });
    }
    figures
}

#[cfg(test)]
mod tests {
    use super::Kind::{Caption, Question};
    use super::needs_page_break;

    #[test]
    fn page_break_separates_near_answer() {
        for (kinds, expected) in [
            (&[Caption, Caption][..], false),
            (&[Question, Caption], true),
            (&[Caption, Caption, Question, Caption], true),
            (&[Caption, Caption, Caption, Question, Caption], false),
            (&[Caption, Caption, Question, Caption, Question, Caption], false),
        ] {
            assert_eq!(needs_page_break(kinds), expected, "{} figures", kinds.len());
        }
    }
}
