//! All charts as one standalone SVG document, in light colours for slides and reports.

use render::shapes::number;
use render::svg::{Theme, escape};

use super::ink::{Ink, MARKS};
use super::plot::{Context, Element, Plot};
use super::{ordered, text};
use crate::ui::widgets::{mark_symbol, seconds};

const WIDTH: f64 = 720.0;
const MARGIN: f64 = 16.0;
/// The height of the legend, and of the title of each chart.
const LINE: f64 = 24.0;
const THEME: Theme = Theme::LIGHT;
/// The accent colour of the page's light theme.
const CURVE: &str = "#0b5cad";

pub(super) fn svg(context: &Context<'_>) -> String {
    let (mut elements, mut top) = (vec![legend(context.at_us)], LINE);
    for signal in ordered(context.series) {
        let plot = Plot::new(signal, context, WIDTH);
        elements.push(format!(
            "<g transform=\"translate(0 {})\"><desc>{}</desc>\
             <text y=\"-2\" font-size=\"13\"><tspan font-weight=\"600\">{}</tspan> {}</text>\
             <text x=\"{}\" y=\"-2\" font-size=\"13\" text-anchor=\"end\">{}</text>",
            number(top + LINE),
            escape(&text::summary(signal, context.series)),
            escape(signal.label),
            text::aggregation(signal, context.series),
            number(plot.right),
            text::value(signal.current, signal.unit),
        ));
        elements.extend(plot.figures.iter().map(figure));
        elements.push("</g>".to_owned());
        top += LINE + plot.height;
    }
    let [width, height, margin] = [WIDTH + 2.0 * MARGIN, top + 2.0 * MARGIN, MARGIN].map(number);
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" \
         viewBox=\"0 0 {width} {height}\" font-family=\"sans-serif\" font-size=\"11\">\n\
         <rect width=\"{width}\" height=\"{height}\" fill=\"{}\"/>\n\
         <g transform=\"translate({margin} {margin})\" fill=\"{}\" stroke-linecap=\"round\" \
         stroke-linejoin=\"round\">\n{}\n</g>\n</svg>\n",
        THEME.panel,
        THEME.ink,
        elements.join("\n"),
    )
}

fn legend(at_us: u64) -> String {
    let entries = MARKS.map(|(kind, ink, label)| {
        format!("<tspan dx=\"14\" fill=\"{}\">{}</tspan> {label}", colour(ink), mark_symbol(kind).0)
    });
    format!("<text y=\"12\">Values at {}{}</text>", seconds(at_us), entries.concat())
}

fn figure(figure: &Element) -> String {
    match figure {
        Element::Stroke { ink, width, dashes, path } => format!(
            "<path d=\"{path}\" fill=\"none\" stroke=\"{}\" stroke-width=\"{}\" \
             stroke-dasharray=\"{dashes}\"/>",
            colour(*ink),
            number(*width),
        ),
        Element::Text { ink, at, anchor, text } => format!(
            "<text x=\"{}\" y=\"{}\" text-anchor=\"{anchor}\" fill=\"{}\">{}</text>",
            number(at.x),
            number(at.y),
            colour(*ink),
            escape(text),
        ),
    }
}

const fn colour(ink: Ink) -> &'static str {
    match ink {
        Ink::Grid => THEME.line,
        Ink::Label => THEME.soft,
        Ink::Curve => CURVE,
        Ink::Threshold => THEME.warn,
        Ink::Good => THEME.good,
        Ink::Bad => THEME.bad,
        Ink::Playhead => THEME.ink,
    }
}
