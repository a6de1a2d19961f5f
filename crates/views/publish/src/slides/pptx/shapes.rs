//! The shapes of a slide (ECMA-376 part 1, §21.1). Their elements must be in the schema's order.

use std::ops::RangeInclusive;

use render::direction::{Direction, direction};
use render::svg::escape;
use scene::geometry::Rect;

use crate::slides::page::{Image, Paragraph, Role, Style, TextBox};
use crate::slides::text::BULLET_INDENT;

const HEBREW: RangeInclusive<char> = '\u{590}'..='\u{5ff}';
/// Letters that these languages add to the Arabic alphabet.
const ONLY_URDU: [char; 5] = ['ٹ', 'ڈ', 'ڑ', 'ں', 'ے'];
const PERSIAN_AND_URDU: [char; 6] = ['پ', 'چ', 'ژ', 'ک', 'گ', 'ی'];

/// The placeholders that the master and the layouts define.
pub(super) const TITLE: &str = r#"<p:ph type="title"/>"#;
pub(super) const BODY: &str = r#"<p:ph type="body" idx="1"/>"#;

/// A length in points as English Metric Units.
pub(super) fn emu(points: f64) -> String {
    format!("{:.0}", points * 12_700.0)
}

/// The shapes of one slide. Their ids start at 2.
pub(super) fn tree(shapes: &str) -> String {
    format!(
        "<p:spTree><p:nvGrpSpPr><p:cNvPr id=\"1\" name=\"\"/><p:cNvGrpSpPr/><p:nvPr/></p:nvGrpSpPr>\
         <p:grpSpPr/>{shapes}</p:spTree>"
    )
}

/// A rectangle at this place.
pub(super) fn geometry(area: Rect) -> String {
    let [x, y, width, height] = [area.x, area.y, area.width, area.height].map(emu);
    format!(
        "<a:xfrm><a:off x=\"{x}\" y=\"{y}\"/><a:ext cx=\"{width}\" cy=\"{height}\"/></a:xfrm>\
         <a:prstGeom prst=\"rect\"><a:avLst/></a:prstGeom>"
    )
}

/// A shape with a text body, which may be empty. Without a placeholder it is a text box.
pub(super) fn shape(id: usize, name: &str, placeholder: &str, look: &str, body: &str) -> String {
    let kind = match placeholder {
        "" => r#"<p:cNvSpPr txBox="1"/>"#,
        _ => r#"<p:cNvSpPr><a:spLocks noGrp="1"/></p:cNvSpPr>"#,
    };
    format!(
        "<p:sp><p:nvSpPr><p:cNvPr id=\"{id}\" name=\"{name}\"/>{kind}<p:nvPr>{placeholder}</p:nvPr>\
         </p:nvSpPr><p:spPr>{look}</p:spPr>{body}</p:sp>"
    )
}

/// A picture whose file has this relationship.
pub(super) fn picture(id: usize, image: &Image, relationship: &str) -> String {
    let (description, geometry) = (escape(&image.description), geometry(image.area));
    format!(
        "<p:pic><p:nvPicPr><p:cNvPr id=\"{id}\" name=\"Picture\" descr=\"{description}\"/>\
         <p:cNvPicPr><a:picLocks noChangeAspect=\"1\"/></p:cNvPicPr><p:nvPr/></p:nvPicPr>\
         <p:blipFill><a:blip r:embed=\"{relationship}\"/><a:stretch><a:fillRect/></a:stretch>\
         </p:blipFill><p:spPr>{geometry}</p:spPr></p:pic>"
    )
}

/// A text, which is a link if it has the relationship of one.
pub(super) fn text_box(id: usize, text: &TextBox, link: Option<&str>) -> String {
    let (placeholder, anchor) = match text.role {
        Role::Title => (TITLE, "ctr"),
        Role::Body => (BODY, "t"),
        Role::Label => ("", "t"),
        Role::Head
        | Role::Cell
        | Role::Choice
        | Role::Answer
        | Role::Code
        | Role::Footer
        | Role::Link => ("", "ctr"),
    };
    let fill = text.role.fill().map(solid_fill);
    let padding = emu(text.role.padding());
    let side = text.side();
    let paragraphs: String =
        text.paragraphs.iter().map(|own| paragraph(own, text, side, link)).collect();
    let body = format!(
        "<p:txBody><a:bodyPr wrap=\"square\" lIns=\"{padding}\" tIns=\"0\" rIns=\"{padding}\" \
         bIns=\"0\" anchor=\"{anchor}\"><a:normAutofit/></a:bodyPr><a:lstStyle/>{paragraphs}</p:txBody>"
    );
    let look = geometry(text.area) + &fill.unwrap_or_default();
    shape(id, text.role.name(), placeholder, &look, &body)
}

/// The fill of a colour such as `#f0f0f0`.
pub(super) fn solid_fill(colour: &str) -> String {
    format!("<a:solidFill><a:srgbClr val=\"{}\"/></a:solidFill>", colour[1..].to_uppercase())
}

/// A paragraph that is read in its own direction, and aligned to where a text of `side` begins.
pub(super) fn paragraph(
    Paragraph { text, style }: &Paragraph,
    parent: &TextBox,
    side: Direction,
    link: Option<&str>,
) -> String {
    // The direction also places a bullet, and those of a list stay on one side.
    let direction = if *style == Style::Bullet && side == Direction::RightToLeft {
        side
    } else {
        parent.direction(text)
    };
    let is_right_to_left = direction == Direction::RightToLeft;
    let alignment = match (parent.role, side) {
        (Role::Choice, _) if parent.paragraphs.len() == 1 => "ctr",
        (Role::Label, _) => "ctr",
        (Role::Link, _) | (_, Direction::RightToLeft) => "r",
        (_, Direction::LeftToRight) => "l",
    };
    let (indent, bullet) = if *style == Style::Bullet {
        (format!("marL=\"{0}\" indent=\"-{0}\"", emu(BULLET_INDENT)), "")
    } else {
        ("marL=\"0\" indent=\"0\"".to_owned(), "<a:buNone/>")
    };
    let gap = 100.0 * parent.role.paragraph_gap() * f64::from(parent.size);
    // Colours and fonts are those of the theme, so that they follow the speaker's own template.
    let colour = match style {
        Style::Soft => r#"<a:solidFill><a:schemeClr val="tx2"/></a:solidFill>"#,
        Style::Marked => r#"<a:solidFill><a:schemeClr val="accent1"/></a:solidFill>"#,
        Style::Plain | Style::Strong | Style::Bullet => "",
    };
    let font = if parent.role == Role::Code { r#"<a:latin typeface="Courier New"/>"# } else { "" };
    let link = link.map_or_default(|id| format!("<a:hlinkClick r:id=\"{id}\"/>"));
    let (direction, bold) = (u8::from(is_right_to_left), u8::from(style.is_bold()));
    format!(
        "<a:p><a:pPr {indent} algn=\"{alignment}\" rtl=\"{direction}\"><a:spcAft>\
         <a:spcPts val=\"{gap:.0}\"/></a:spcAft>{bullet}</a:pPr>\
         <a:r><a:rPr{} sz=\"{}00\" b=\"{bold}\">{colour}{font}{link}</a:rPr><a:t>{}</a:t></a:r></a:p>",
        language_attribute(text),
        parent.size,
        escape(text),
    )
}

/// A text body in the style of its placeholder, with a paragraph for each line.
pub(super) fn plain_text(text: &str) -> String {
    let paragraph = |line: &str| match line {
        "" => "<a:p/>".to_owned(),
        _ if direction(line) == Direction::RightToLeft => {
            format!(
                "<a:p><a:pPr algn=\"r\" rtl=\"1\"/><a:r><a:rPr{}/><a:t>{}</a:t></a:r></a:p>",
                language_attribute(line),
                escape(line)
            )
        }
        _ => format!("<a:p><a:r><a:t>{}</a:t></a:r></a:p>", escape(line)),
    };
    let paragraphs: String = text.split('\n').map(paragraph).collect();
    format!("<p:txBody><a:bodyPr/><a:lstStyle/>{paragraphs}</p:txBody>")
}

/// The attribute `lang` of right-to-left text, without which its punctuation may be misplaced.
/// A deck states no language, so the letters decide.
fn language_attribute(text: &str) -> &'static str {
    let has = |letters: RangeInclusive<char>| text.chars().any(|letter| letters.contains(&letter));
    if direction(text) == Direction::LeftToRight {
        ""
    } else if has(HEBREW) {
        r#" lang="he-IL""#
    } else if text.contains(ONLY_URDU) {
        r#" lang="ur-PK""#
    } else if text.contains(PERSIAN_AND_URDU) {
        r#" lang="fa-IR""#
    } else {
        r#" lang="ar-SA""#
    }
}
