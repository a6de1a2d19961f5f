//! Places the texts and the pictures of a page. The pictures get the room that the texts leave.

use render::direction::{Direction, direction};
use render::svg;
use run_format::Arrangement;
use scene::Scene;
use scene::geometry::{Rect, to_f64};

use super::page::{Image, LINK_AREA, Page, Paragraph, Role, SIZE, Style, TextBox};
use crate::player::{PRINT_THEME, Picture, Room, SlidePlayer};

const MARGIN: f64 = 32.0;
const WIDTH: f64 = SIZE.0 - 2.0 * MARGIN;
pub(super) const GAP: f64 = 8.0;
pub(super) const TITLE_AREA: Rect = Rect { x: MARGIN, y: 18.0, width: WIDTH, height: 68.0 };
/// All between the title and the footer.
const CONTENT_AREA: Rect = Rect { x: MARGIN, y: 92.0, width: WIDTH, height: 412.0 };
pub(super) const BODY_AREA: Rect = Rect { y: 104.0, height: 400.0, ..CONTENT_AREA };
const FOOTER_AREA: Rect = Rect { x: MARGIN, width: LINK_AREA.x - MARGIN - GAP, ..LINK_AREA };
/// The most that a row of text takes from the pictures.
const ROW_HEIGHT_MAX: f64 = 120.0;
/// The height of the name of a run in a comparison.
const LABEL_HEIGHT: f64 = 22.0;
/// How many points a CSS pixel of a picture takes, if the picture has the whole content area.
const ZOOM: f64 = 1.15;
/// The same if two runs or two views share that area.
const SPLIT_ZOOM: f64 = 0.95;
/// Below this height in CSS pixels, a stage leaves out labels. It is then drawn smaller instead.
const STAGE_HEIGHT_MIN: f64 = 320.0;

/// A page of text alone.
pub(super) fn list(title: &str, paragraphs: Vec<Paragraph>) -> Page {
    let title =
        TextBox::fit(Role::Title, TITLE_AREA, 26, vec![Paragraph::new(title, Style::Strong)]);
    let texts = vec![title, TextBox::fit(Role::Body, BODY_AREA, 22, paragraphs)];
    Page { texts, ..Page::default() }
}

/// The width of the text in a row of [`illustrated_list`], and that of its picture in CSS pixels.
const ITEM_WIDTH: f64 = 0.42 * WIDTH;
pub(super) const ITEM_PICTURE_WIDTH: f64 = (WIDTH - ITEM_WIDTH - GAP) / ZOOM;

/// A page with a row for each item: its text, and beside it its picture.
pub(super) fn illustrated_list(title: &str, items: Vec<(Paragraph, Picture)>) -> Page {
    let title =
        TextBox::fit(Role::Title, TITLE_AREA, 26, vec![Paragraph::new(title, Style::Strong)]);
    let mut page = Page { texts: vec![title], ..Page::default() };
    let height = CONTENT_AREA.height / to_f64(items.len());
    for (index, (paragraph, picture)) in items.into_iter().enumerate() {
        let row = Rect { y: CONTENT_AREA.y + to_f64(index) * height, height, ..CONTENT_AREA };
        if !picture.images.is_empty() {
            let area = Rect { x: row.x + ITEM_WIDTH + GAP, width: WIDTH - ITEM_WIDTH - GAP, ..row };
            let description = format!("The run over time. {}", paragraph.text);
            let svg = svg::document(picture.size(), &PRINT_THEME, &description, &picture.stacked());
            page.images.push(Image { area: centred(picture.size(), area), svg, description });
        }
        let area = Rect { width: ITEM_WIDTH, height: height - GAP / 2.0, ..row };
        page.texts.push(TextBox::fit(Role::Choice, area, 17, vec![paragraph]));
    }
    let size = page.texts[1..].iter().map(|text| text.size).min();
    for text in &mut page.texts[1..] {
        text.size = size.unwrap_or(text.size);
    }
    page
}

pub(super) fn footer(text: String) -> TextBox {
    TextBox::fit(Role::Footer, FOOTER_AREA, 12, vec![Paragraph::new(text, Style::Soft)])
}

/// Boxes of text that stand side by side, below the pictures.
pub(super) type Row = Vec<(Role, Vec<Paragraph>)>;

/// The runs at their playhead, between a title and a row. Any premise stands above the title.
pub(super) fn stop(premise: &str, title: Paragraph, row: Row, player: &mut SlidePlayer) -> Page {
    // A question must not rearrange the picture of its slide. So the pictures are laid out for the
    // room that every page of the slide has, and a premise or a row only shrinks them.
    let mut common = CONTENT_AREA;
    let code = row.iter().filter(|(role, _)| *role == Role::Code).cloned().collect();
    place_row(code, Direction::LeftToRight, &mut common);
    let mut free = CONTENT_AREA;
    let row = place_row(row, direction(&title.text), &mut free);
    let mut page = Page::default();
    page.texts.push(TextBox::fit(Role::Title, TITLE_AREA, 26, vec![title]));
    if !premise.is_empty() {
        let paragraphs = vec![Paragraph::new(premise, Style::Plain)];
        let mut text = TextBox::fit(Role::Body, TITLE_AREA, 20, paragraphs);
        text.area.height = text.needed_height();
        page.texts[0].area.y += text.area.height;
        free = below(free, text.area.height);
        page.texts.push(text);
    }
    add_pictures(&mut page, player, common, free);
    page.texts.extend(row);
    page
}

/// Takes the room for a row from the bottom of `free`. Its boxes have one height, and those of one
/// role have one font size.
fn place_row(row: Row, direction: Direction, free: &mut Rect) -> Vec<TextBox> {
    let count = row.len();
    let size_max = |role| match role {
        Role::Code if count == 1 => 14,
        // A line of code should not wrap, even where it has only half of the row.
        Role::Code => 12,
        Role::Choice => 20,
        Role::Title
        | Role::Body
        | Role::Head
        | Role::Cell
        | Role::Answer
        | Role::Label
        | Role::Footer
        | Role::Link => 17,
    };
    let mut areas: Vec<Rect> = columns(Rect { height: ROW_HEIGHT_MAX, ..*free }, count).collect();
    if direction == Direction::RightToLeft {
        areas.reverse();
    }
    let fit = |((role, paragraphs), area)| TextBox::fit(role, area, size_max(role), paragraphs);
    let mut texts: Vec<TextBox> = row.into_iter().zip(areas).map(fit).collect();
    let choices = texts.iter().filter(|text| text.role == Role::Choice);
    if let Some(size) = choices.map(|text| text.size).min() {
        for choice in texts.iter_mut().filter(|text| text.role == Role::Choice) {
            choice.size = size;
        }
    }
    if texts.is_empty() {
        return texts;
    }
    let height = texts.iter().map(TextBox::needed_height).fold(0.0, f64::max);
    for text in &mut texts {
        text.area = Rect { y: free.y + free.height - height, height, ..text.area };
    }
    free.height -= height + GAP;
    texts
}

/// Lays out the pictures for the area `common`, and fits them into `free`.
fn add_pictures(page: &mut Page, player: &mut SlidePlayer, mut common: Rect, mut free: Rect) {
    let is_comparison = player.runs.second.is_some();
    if is_comparison {
        common = below(common, LABEL_HEIGHT);
        free = below(free, LABEL_HEIGHT);
    }
    let is_split = is_comparison || player.arrangement() == Arrangement::Both;
    let zoom_max = if is_split { SPLIT_ZOOM } else { ZOOM };
    let zoom = zoom_max.min(common.height / STAGE_HEIGHT_MIN);
    let room = Room { height: Some(common.height / zoom), ..Room::column(common.width / zoom) };
    let pictures = player.pictures_within(room);
    let areas = columns(free, pictures.len());
    for ((picture, scene), area) in pictures.iter().zip(player.drawn_scenes()).zip(areas) {
        if is_comparison {
            let above = Rect { y: area.y - LABEL_HEIGHT, height: LABEL_HEIGHT, ..area };
            let label = vec![Paragraph::new(&picture.label, Style::Strong)];
            page.texts.push(TextBox::fit(Role::Label, above, 16, label));
        }
        let description = describe(&scene, player.arrangement());
        let svg = svg::document(picture.size(), &PRINT_THEME, &description, &picture.stacked());
        page.images.push(Image { area: centred(picture.size(), area), svg, description });
    }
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

/// The largest area with these proportions in the middle of another.
pub(super) fn centred((width, height): (f64, f64), area: Rect) -> Rect {
    let scale = (area.width / width).min(area.height / height);
    let (width, height) = (width * scale, height * scale);
    let (x, y) = (area.x + (area.width - width) / 2.0, area.y + (area.height - height) / 2.0);
    Rect { x, y, width, height }
}

/// An area without this much of its top.
pub(super) fn below(area: Rect, height: f64) -> Rect {
    Rect { y: area.y + height, height: area.height - height, ..area }
}

/// An area as equal columns, with gaps between them.
pub(super) fn columns(area: Rect, count: usize) -> impl Iterator<Item = Rect> {
    let pitch = (area.width + GAP) / to_f64(count);
    (0..count).map(move |index| Rect {
        x: area.x + to_f64(index) * pitch,
        width: pitch - GAP,
        ..area
    })
}
