//! Turns the pieces of `render::cast` into SVG elements.

use render::cast::{Form, Paint, Piece};
use render::shapes::number;
use yew::virtual_dom::VTag;
use yew::{Html, html};

/// The elements of these pieces. A part that stays keeps its element, so the style sheet can animate
/// its changes, and the arrival of a new one.
pub(crate) fn pieces(all: &[Piece]) -> Html {
    keyed(all, |piece| element(piece).into())
}

/// The same, with each piece drawn by `draw`.
pub(super) fn keyed(all: &[Piece], draw: impl Fn(&Piece) -> Html) -> Html {
    // A variant such as `body is-heavy` is the same part as `body`.
    let part = |piece: &Piece| piece.part.split(' ').next().unwrap_or_default();
    let with_key = |(index, piece): (usize, &Piece)| {
        let earlier = all[..index].iter().filter(|other| part(other) == part(piece)).count();
        html! { <key={format!("{}{earlier}", part(piece))}>{ draw(piece) }</> }
    };
    all.iter().enumerate().map(with_key).collect()
}

pub(super) fn element(piece: &Piece) -> VTag {
    let (name, attributes) = piece.element(Paint::css);
    let mut element = VTag::new(name);
    element.add_attribute("class", piece.part);
    for (name, value) in attributes {
        element.add_attribute(name, value);
    }
    if let Form::Text(text) = &piece.form {
        element.add_attribute("text-anchor", text.anchor.svg_value());
        element.add_attribute("font-size", number(text.size));
        element.add_attribute("font-weight", text.face.weight().to_string());
        element.add_child(text.content.clone().into());
    }
    element
}
