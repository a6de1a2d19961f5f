//! The files of the published course, and those of one exported deck.

mod address;
mod home;
mod navigation;
mod poster;
mod teachers;
#[cfg(test)]
mod tests;

use catalog::audience::{self, SpeakerNotes};
use catalog::decks::{BuiltIn, COURSE};
use catalog::links::Links as Encoder;
use maud::{Html, html};
use run_format::deck::{Content, Deck};
use run_format::file;

pub use self::address::{Addresses, FolderUrl, Repository};
use self::navigation::{footer, header, logo, trail};
use crate::article::{self, Links, article};
use crate::card::Still;
pub use crate::html::Preview;
use crate::html::{self, GENERATOR, Head};
use crate::player::PRINT_THEME;
use crate::{embed_poster, first_picture};

/// The name of the live page beside an exported deck.
pub const PAGE: &str = "synod.html";
/// The same page with its files apart, so that a figure fetches only those that it needs.
pub const UNPACKED_PAGE: &str = "player/index.html";

/// The folders of the articles, and of the page for teachers.
const ARTICLES: &str = "learn/";
const TEACHERS: &str = "teach/";
/// The folder in which `embed.js` looks for the poster of a link.
const EMBED_POSTERS: &str = "embed-posters/";

const INDEX_TITLE: &str = "Lessons on distributed systems";
const INDEX_DESCRIPTION: &str = "How servers agree, and how they fail. Every figure is a moment of a \
    simulated cluster, which you can run and break.";

/// The size at which the picture of a lesson is laid out for the index.
const THUMBNAIL_SIZE: (f64, f64) = (560.0, 340.0);

/// A generated file.
pub struct File {
    /// Its path from the root of the site, with `/` as the separator.
    pub path: String,
    /// Its content.
    pub text: String,
}

/// An exported deck.
pub struct Export {
    /// Its files, without the live page.
    pub files: Vec<File>,
    /// The numbers of the slides that are too long for a link, and so cannot be run from the article.
    pub too_long: Vec<usize>,
}

/// Whether a page was written by [`export`] or [`course`].
pub fn is_generated(page: &str) -> bool {
    page.contains(GENERATOR)
}

/// A deck as `index.html`. `page` is the address of the live page.
pub fn export(deck: &Deck, page: Option<&str>, preview: Preview) -> Export {
    let deck = &*audience::copy(deck, SpeakerNotes::Omitted);
    let name = catalog::decks::name(deck);
    let link_to = |copy: Deck| match name {
        Some(name) => Some(format!("deck={name}")),
        None => Encoder::default().to_deck(&audience::copy(&copy, SpeakerNotes::Omitted)),
    };
    let ids = deck.ids();
    // Each slide is a deck of its own, because a whole deck is often too long for a link.
    let slide = |id: &str| {
        let mut alone = deck.excerpt(ids.iter().position(|other| other == id)?);
        id.clone_into(&mut alone.slides[0].id);
        Some(format!("{}&slide={id}", link_to(alone)?))
    };
    // Nothing links to a card.
    let slides = ids
        .iter()
        .zip(1..)
        .filter(|(_, number)| !matches!(deck.slides[number - 1].content, Content::Card(_)));
    let too_long = slides.filter(|(id, _)| slide(id).is_none()).map(|(_, number)| number);
    let mut talk = deck.clone();
    talk.remove_prose();
    let talk = page.zip(link_to(talk));
    let body = html! {
        (header(&logo(page), talk.map(|(page, link)| format!("{page}#{link}"))))
        main { (article(deck, &Links { page, player: page.map(|_| UNPACKED_PAGE), slide: &slide })) }
    };
    let title = &article::title(deck);
    let head = Head { title, description: &deck.about, kind: "article", assets: "", preview };
    let index = File { path: "index.html".to_owned(), text: html::page(&head, &body) };
    Export {
        files: std::iter::once(index).chain(html::assets()).collect(),
        too_long: too_long.collect(),
    }
}

/// The articles with their index, the page for teachers, the pieces of the home page, the first
/// pictures, and the posters. With the address of the site, also a sitemap, and tags that name a PNG
/// copy of the home page's poster and of each deck's.
pub fn course(addresses: &Addresses) -> Vec<File> {
    let decks: Vec<(&BuiltIn, Deck)> = COURSE.iter().map(|it| (it, it.deck())).collect();
    let mut files = Vec::new();
    let mut add = |path: String, text: String| files.push(File { path, text });
    html::assets().into_iter().for_each(|file| add(format!("{ARTICLES}{}", file.path), file.text));
    home::pieces(addresses).into_iter().for_each(|file| add(file.path, file.text));
    add(format!("{}.svg", poster::HOME), poster::of_home());
    add(format!("{TEACHERS}index.html"), teachers::page(addresses));
    add(format!("{ARTICLES}index.html"), index(&decks, addresses));
    let mut firsts = vec![("home".to_owned(), first_picture::of_home())];
    for (index, (built_in, deck)) in decks.iter().enumerate() {
        let name = built_in.name;
        let next = decks.get(index + 1).map(|(it, deck)| (it.name, article::title(deck)));
        add(format!("{ARTICLES}{name}/index.html"), lesson(name, deck, next, addresses));
        // An embed may be older than the lesson.
        let linked = built_in.deck_with_retired();
        for (position, id) in linked.ids().into_iter().enumerate() {
            let poster = embed_poster::of_card(&linked, position)
                .unwrap_or_else(|| embed_poster::of_stops(&linked.slides[position]));
            if position == 0 {
                add(format!("{EMBED_POSTERS}deck.{name}.svg"), poster.clone());
            }
            add(format!("{EMBED_POSTERS}deck.{name}.{id}.svg"), poster);
        }
        let slides = first_picture::of_deck(name, deck);
        firsts.push((format!("deck.{name}"), slides[0].1.clone()));
        firsts.extend(slides);
        add(format!("{}.svg", poster::path_of_lesson(name)), poster::of_deck(deck));
    }
    for scenario in catalog::scenarios() {
        let slug = scenario.slug;
        firsts.push((format!("scenario.{slug}"), first_picture::of_scenario(scenario)));
        let title =
            file::read(scenario.toml).expect("every built-in scenario is a valid file").title;
        let poster =
            embed_poster::of_playhead(&title, &mut first_picture::scenario_player(scenario));
        add(format!("{EMBED_POSTERS}scenario.{slug}.svg"), poster);
    }
    for system in catalog::LISTINGS {
        firsts.push((format!("play.{}", system.name), first_picture::of_playground(system)));
    }
    for (name, first) in &firsts {
        for (window, text) in first_picture::by_window(first) {
            add(format!("first/{window}/{name}.json"), text);
        }
    }
    if let Some(address) = &addresses.site {
        add("sitemap.xml".to_owned(), sitemap(address));
    }
    files
}

fn lesson(name: &str, deck: &Deck, next: Option<(&str, String)>, addresses: &Addresses) -> String {
    const ROOT: &str = "../../";
    let slide = |id: &str| Some(format!("deck={name}&slide={id}"));
    let body = html! {
        (header(&trail(ROOT), Some(format!("{ROOT}#deck={name}"))))
        main {
            (article(deck, &Links { page: Some(ROOT), player: None, slide: &slide }))
            @if let Some((name, title)) = next {
                p.next { a href={ "../" (name) "/" } { "Next lesson: " (title) } }
            }
        }
        (footer(ROOT, addresses))
    };
    let path = format!("{ARTICLES}{name}/");
    let head = Head {
        title: &article::title(deck),
        description: &deck.about,
        kind: "article",
        assets: "../",
        preview: Preview::on_site(addresses, &path, &poster::path_of_lesson(name)),
    };
    html::page(&head, &body)
}

fn index(decks: &[(&BuiltIn, Deck)], addresses: &Addresses) -> String {
    const ROOT: &str = "../";
    let body = html! {
        (header(&logo(Some(ROOT)), None))
        main {
            h1 { (INDEX_TITLE) }
            p.lead { (INDEX_DESCRIPTION) }
            @for group in decks.chunk_by(|(one, _), (next, _)| one.group == next.group) {
                h2 { (group[0].0.group) }
                ol.course {
                    @for (BuiltIn { name, .. }, deck) in group {
                        @let title = article::title(deck);
                        li {
                            div aria-hidden="true" { (thumbnail(name, deck)) }
                            h3 { (title) }
                            p { (deck.about) }
                            p.forms {
                                a.read href={ (name) "/" } aria-label={ "Read: " (title) } { "Read" }
                                a href={ (ROOT) "#deck=" (name) } aria-label={ "Slides: " (title) } { "Slides" }
                            }
                        }
                    }
                }
            }
        }
        (footer(ROOT, addresses))
    };
    let head = Head {
        title: INDEX_TITLE,
        description: INDEX_DESCRIPTION,
        kind: "website",
        assets: "",
        preview: Preview::on_site(addresses, ARTICLES, poster::HOME),
    };
    html::page(&head, &body)
}

fn thumbnail(name: &str, deck: &Deck) -> Html {
    let cover = Still::of_deck(deck).map(|mut cover| cover.draw(THUMBNAIL_SIZE, &PRINT_THEME));
    html::inline_svg(&cover.unwrap_or_default(), name)
}

fn sitemap(address: &FolderUrl) -> String {
    let lessons = COURSE.iter().map(|lesson| format!("{ARTICLES}{}/", lesson.name));
    let paths = ["", TEACHERS, ARTICLES].map(str::to_owned).into_iter().chain(lessons);
    let urls = html! { @for path in paths { url { loc { (address) (path) } } } }.into_string();
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
         <urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">{urls}</urlset>\n"
    )
}
