//! A drawing as an image for each theme.

use render::svg::Theme;
use yew::{Html, classes, html};

use crate::ports::files::image_url;

/// An image cannot read the page's colours, so the style sheet shows one of two.
pub(super) fn in_both_themes(
    class: Option<&'static str>,
    draw: &mut dyn FnMut(&'static Theme) -> String,
) -> Html {
    let image = |(name, theme): (&'static str, &'static Theme)| {
        html! {
            <img class={classes!("still", name, class)} src={image_url(&draw(theme))} alt="" />
        }
    };
    [("is-light", &Theme::LIGHT), ("is-dark", &Theme::DARK)].into_iter().map(image).collect()
}
