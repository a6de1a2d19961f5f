//! Places the texts and the pictures of a page. The pictures get the room that the texts leave.

use render::svg;
use run_format::Arrangement;
use run_format::deck::{Card, Figure};
use scene::Scene;
use scene::geometry::{Rect, to_f64};

use super::page::{Image, LINK_AREA, Page, Paragraph, Role, SIZE, Style, TextBox};
use crate::figure::picture;
use crate::figure::state::FigureState;
use crate::player::{PRINT_THEME, Picture, Room, SlidePlayer};

const MARGIN: f64 = 32.0;
const WIDTH: f64 = SIZE.0 - 2.0 * MARGIN;
const GAP: f64 = 8.0;
pub(super) const TITLE_AREA: Rect = Rect { x: MARGIN, y: 18.0, width: WIDTH, height: 68.0 };
/// All between the title and the footer.
const CONTENT_AREA: Rect = Rect { x: MARGIN, y: 92.0, width: WIDTH, height: 412.0 };
pub(super) const BODY_AREA: Rect = Rect { y: 104.0, height: 400.0, ..CONTENT_AREA };
const FOOTER_AREA: Rect = Rect { x: MARGIN, width: LINK_AREA.x - MARGIN - GAP, ..LINK_AREA };
/// The most that a row of text takes from the pictures.
const ROW_HEIGHT_MAX: f64 = 120.0;
/// The height of the name of a run in a comparison.
const LABEL_HEIGHT: f64 = 22.0;
/// The height of the conclusion below a case of a figure.
const CASE_LABEL_HEIGHT: f64 = 60.0;
/// How many points a CSS pixel of a picture takes, if the picture has the whole content area.
const ZOOM: f64 = 1.15;
/// The same if two runs or two views share that area.
const SPLIT_ZOOM: f64 = 0.95;
/// Below this height in CSS pixels, a stage leaves out labels. It is then drawn smaller instead.
const STAGE_HEIGHT_MIN: f64 = 320.0;

/// A title card.
pub(super) fn card(card: &Card) -> Page {
    let subtitle = (!card.subtitle.is_empty()).then(|| Paragraph::new(&card.subtitle, Style::Soft));
    let points = card.points.iter().map(|point| Paragraph::new(point, Style::Bullet));
    let paragraphs: Vec<Paragraph> = subtitle.into_iter().chain(points).collect();
    // Without a list, the title stands in the middle of the page.
    let (title_area, body_area) = if card.points.is_empty() && card.figure.is_none() {
        let title_area = Rect { y: 190.0, height: 90.0, ..TITLE_AREA };
        (title_area, Rect { y: 284.0, height: 200.0, ..BODY_AREA })
    } else {
        (TITLE_AREA, BODY_AREA)
    };
    let title = vec![Paragraph::new(&card.title, Style::Strong)];
    let mut page = Page::default();
    page.texts.push(TextBox::fit(Role::Title, title_area, 36, title));
    let mut free = body_area;
    if !paragraphs.is_empty() {
        // A figure keeps at least half of the room.
        let (share, size_max) = if card.figure.is_some() { (0.5, 22) } else { (1.0, 24) };
        let area = Rect { height: share * free.height, ..free };
        let mut body = TextBox::fit(Role::Body, area, size_max, paragraphs);
        if card.figure.is_some() {
            body.area.height = body.needed_height();
        }
        free = below(free, body.area.height + 2.0 * GAP);
        page.texts.push(body);
    }
    if let Some(figure) = card.figure {
        add_cases(&mut page, figure, free);
    }
    page
}

/// The figure of a card: a case that is safe, beside one that is not.
fn add_cases(page: &mut Page, figure: Figure, free: Rect) {
    let cases = [FigureState::new(figure), FigureState::counterexample(figure)];
    let row = Rect { height: free.height - CASE_LABEL_HEIGHT, ..free };
    for (case, area) in cases.iter().zip(columns(row, cases.len())) {
        let diagram = case.diagram();
        let svg = picture::document(&diagram, &PRINT_THEME);
        let description = format!("Two sets of servers. {} {}", diagram.conclusion, diagram.reason);
        page.images.push(Image { area: centred(picture::SIZE, area), svg, description });
        let text = vec![
            Paragraph::new(diagram.conclusion, Style::Strong),
            Paragraph::new(diagram.reason, Style::Plain),
        ];
        let label = Rect { y: area.y + area.height, height: CASE_LABEL_HEIGHT, ..area };
        page.texts.push(TextBox::fit(Role::Label, label, 16, text));
    }
}

/// A page of text alone.
pub(super) fn list(title: &str, paragraphs: Vec<Paragraph>) -> Page {
    let title =
        TextBox::fit(Role::Title, TITLE_AREA, 26, vec![Paragraph::new(title, Style::Strong)]);
    let texts = vec![title, TextBox::fit(Role::Body, BODY_AREA, 22, paragraphs)];
    Page { texts, ..Page::default() }
}

pub(super) fn footer(text: String) -> TextBox {
    TextBox::fit(Role::Footer, FOOTER_AREA, 12, vec![Paragraph::new(text, Style::Soft)])
}

/// Boxes of text that stand side by side, below the pictures.
pub(super) type Row = Vec<(Role, Vec<Paragraph>)>;

/// The runs at their playhead, between a title and a row.
pub(super) fn stop(title: Paragraph, row: Row, player: &mut SlidePlayer) -> Page {
    let mut free = CONTENT_AREA;
    let row = place_row(row, &mut free);
    let mut page = Page::default();
    page.texts.push(TextBox::fit(Role::Title, TITLE_AREA, 26, vec![title]));
    add_pictures(&mut page, player, free);
    page.texts.extend(row);
    page
}

/// Takes the room for a row from the bottom of `free`. Its boxes have one height and one font size.
fn place_row(row: Row, free: &mut Rect) -> Vec<TextBox> {
    // A line of code should not wrap, even where it has only half of the row.
    let size_max = match row[..] {
        [(Role::Code, _)] => 14,
        [(Role::Code, _), ..] => 12,
        _ => 17,
    };
    let areas = columns(Rect { height: ROW_HEIGHT_MAX, ..*free }, row.len());
    let fit = |((role, paragraphs), area)| TextBox::fit(role, area, size_max, paragraphs);
    let mut texts: Vec<TextBox> = row.into_iter().zip(areas).map(fit).collect();
    let Some(size) = texts.iter().map(|text| text.size).min() else { return texts };
    texts.iter_mut().for_each(|text| text.size = size);
    let height = texts.iter().map(TextBox::needed_height).fold(0.0, f64::max);
    for text in &mut texts {
        text.area = Rect { y: free.y + free.height - height, height, ..text.area };
    }
    free.height -= height + GAP;
    texts
}

fn add_pictures(page: &mut Page, player: &mut SlidePlayer, mut free: Rect) {
    let is_comparison = player.runs.second.is_some();
    if is_comparison {
        free = below(free, LABEL_HEIGHT);
    }
    let is_split = is_comparison || player.arrangement() == Arrangement::Both;
    let zoom_max = if is_split { SPLIT_ZOOM } else { ZOOM };
    let zoom = zoom_max.min(free.height / STAGE_HEIGHT_MIN);
    let pictures = draw(player, (free.width / zoom, free.height / zoom));
    let areas = columns(free, pictures.len());
    for ((picture, scene), area) in pictures.iter().zip(player.drawn_scenes()).zip(areas) {
        if is_comparison {
            let above = Rect { y: area.y - LABEL_HEIGHT, height: LABEL_HEIGHT, ..area };
            let label = vec![Paragraph::new(&picture.label, Style::Strong)];
            page.texts.push(TextBox::fit(Role::Label, above, 16, label));
        }
        let description = describe(&scene, player.arrangement());
        let svg = stack(picture, &description);
        page.images.push(Image { area: centred(size_of(picture), area), svg, description });
    }
}

/// The pictures for a room of this size in CSS pixels, which a strip or a long table may exceed.
fn draw(player: &mut SlidePlayer, (width, height): (f64, f64)) -> Vec<Picture> {
    let room = |height| Room { height: Some(height), ..Room::column(width) };
    let pictures = player.pictures(room(height));
    let excess = pictures.iter().map(|picture| size_of(picture).1 - height).fold(0.0, f64::max);
    let lower = (height - excess).max(0.8 * height);
    if GAP < excess { player.pictures(room(lower)) } else { pictures }
}

/// What a picture shows. It is about this moment alone, and so answers no question.
fn describe(scene: &Scene, arrangement: Arrangement) -> String {
    let subject = match arrangement {
        Arrangement::Cluster => "The cluster",
        Arrangement::Sequence => {
            "A sequence diagram of the messages so far. The cluster at its end"
        }
        Arrangement::Both => "The cluster, above a sequence diagram of its messages",
    };
    let text = render::text::paint(scene);
    let lines: Vec<&str> = text.lines().map(str::trim).collect();
    format!("{subject}: {}", lines.join("; "))
}

/// The images of a picture as one SVG document.
fn stack(picture: &Picture, title: &str) -> String {
    let mut parts = Vec::new();
    let mut top = 0.0;
    for image in &picture.images {
        parts.push(format!("<g transform=\"translate(0 {top})\">{image}</g>\n"));
        top += document_size(image).1;
    }
    svg::document(size_of(picture), &PRINT_THEME, title, &parts.concat())
}

fn size_of(picture: &Picture) -> (f64, f64) {
    let sizes = picture.images.iter().map(|image| document_size(image));
    sizes.fold((0.0, 0.0), |(width, height), size| (size.0.max(width), height + size.1))
}

/// The width and the height of a [document](svg::document).
fn document_size(svg: &str) -> (f64, f64) {
    let length = |attribute: &str| {
        let (_, rest) = svg.split_once(attribute)?;
        rest.split('"').next()?.parse().ok()
    };
    length(" width=\"").zip(length(" height=\"")).expect("a document begins with its size")
}

/// The largest area with these proportions in the middle of another.
fn centred((width, height): (f64, f64), area: Rect) -> Rect {
    let scale = (area.width / width).min(area.height / height);
    let (width, height) = (width * scale, height * scale);
    let (x, y) = (area.x + (area.width - width) / 2.0, area.y + (area.height - height) / 2.0);
    Rect { x, y, width, height }
}

/// An area without this much of its top.
fn below(area: Rect, height: f64) -> Rect {
    Rect { y: area.y + height, height: area.height - height, ..area }
}

/// An area as equal columns, with gaps between them.
fn columns(area: Rect, count: usize) -> impl Iterator<Item = Rect> {
    let pitch = (area.width + GAP) / to_f64(count);
    (0..count).map(move |index| Rect {
        x: area.x + to_f64(index) * pitch,
        width: pitch - GAP,
        ..area
    })
}
