//! The pieces of the home page that only a site has. `cargo xtask` puts each into `index.html`, in
//! place of the comment that names it.

use catalog::decks::COURSE;
use maud::html;

use super::navigation::footer_links;
use super::{ARTICLES, Addresses, File, poster};
use crate::article;
use crate::html::{Preview, preview_tags};

pub(super) fn pieces(addresses: &Addresses) -> [File; 3] {
    let preview = Preview::on_site(addresses, "", poster::HOME);
    // Without JavaScript, the articles are all that the site can show.
    let lessons = html! {
        @for lesson in COURSE {
            li { a href={ (ARTICLES) (lesson.name) "/" } { (article::title(&lesson.outline())) } }
        }
    };
    [
        ("preview", preview_tags(&preview)),
        ("lessons", lessons),
        ("links", footer_links("", addresses)),
    ]
    .map(|(name, piece)| File { path: format!("pieces/{name}"), text: piece.into_string() })
}
