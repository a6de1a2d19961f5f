//! The headers and the footer, which lead from each page of the site to the others.
//!
//! `root` is always the relative path from the page to the root of the site.

use maud::{Html, html};

use super::{ARTICLES, Addresses, PAGE, TEACHERS};

/// The index of the manual, in the repository.
const MANUAL: &str = "docs/README.md";

/// The header of a page. That of an article also has the address of its slides.
pub(super) fn header(trail: &Html, slides: Option<String>) -> Html {
    html! {
        header {
            nav aria-label="Site" { (trail) }
            @if let Some(slides) = slides {
                nav.forms aria-label="Forms of this lesson" {
                    span aria-current="page" { "Read" }
                    a href=(slides) { "Slides" }
                }
            }
        }
    }
}

/// The logo, as a link to the home page if there is one.
pub(super) fn logo(home: Option<&str>) -> Html {
    html! { a href=[home] { b { "Synod" } } }
}

/// The logo and the link to the index of the articles.
pub(super) fn trail(root: &str) -> Html {
    html! { (logo(Some(root))) a href={ (root) (ARTICLES) } { "Lessons" } }
}

pub(super) fn footer(root: &str, addresses: &Addresses) -> Html {
    html! { footer { (footer_links(root, addresses)) } }
}

pub(super) fn footer_links(root: &str, addresses: &Addresses) -> Html {
    html! {
        a href={ (root) (TEACHERS) } { "For teachers" }
        a href={ (root) (ARTICLES) } { "Lessons as articles" }
        a href={ (root) (PAGE) } download=(PAGE) { "Download as one file" }
        @if let Some(source) = &addresses.source {
            @if let Some(manual) = source.file(MANUAL) { a href=(manual) { "Manual" } }
            a href=(source.url()) { "Source" }
        }
    }
}
