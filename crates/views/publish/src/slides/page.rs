//! A page of a slide file, as plain data. All lengths are in points.

use render::direction::{Direction, direction};
use scene::geometry::Rect;

use crate::player::PRINT_THEME;

/// The width and the height of a page: the usual 16:9 slide.
pub const SIZE: (f64, f64) = (960.0, 540.0);
/// Where a page has its link.
pub(super) const LINK_AREA: Rect = Rect { x: 808.0, y: 512.0, width: 120.0, height: 16.0 };

/// One page.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Page {
    /// The texts in reading order. The first is the title.
    pub texts: Vec<TextBox>,
    /// The pictures.
    pub images: Vec<Image>,
    /// The table of a card.
    pub table: Option<Table>,
    /// What only the speaker sees, with its line breaks.
    pub notes: String,
    /// The URL that shows the same in the live page.
    pub link: Option<String>,
}

/// A table. Its first row is the head.
#[derive(Clone, Debug, PartialEq)]
pub struct Table {
    /// The cells of each row in reading order. There is at least one.
    pub rows: Vec<Vec<TextBox>>,
    /// The side on which its first column stands.
    pub direction: Direction,
}

/// A picture.
#[derive(Clone, Debug, PartialEq)]
pub struct Image {
    /// Its place, which has the proportions of the document.
    pub area: Rect,
    /// An SVG document.
    pub svg: String,
    /// The alternative text.
    pub description: String,
}

/// A text that wraps in its area, and fits it.
#[derive(Clone, Debug, PartialEq)]
pub struct TextBox {
    /// What it is for, which decides its look.
    pub role: Role,
    /// Its place, with the padding.
    pub area: Rect,
    /// The size of its font.
    pub size: u8,
    /// At least one paragraph.
    pub paragraphs: Vec<Paragraph>,
}

/// What a text is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// The title of a card, or the caption or question of a stop.
    Title,
    /// The subtitle and the points of a card, or the premise of a run.
    Body,
    /// A cell in the first row of a table.
    Head,
    /// A cell in another row.
    Cell,
    /// One choice of a question, or one value of a slider.
    Choice,
    /// The answer to a question.
    Answer,
    /// Lines of a program.
    Code,
    /// What a picture is, above or below it.
    Label,
    /// The place in the deck.
    Footer,
    /// The text of [`Page::link`].
    Link,
}

/// A paragraph without line breaks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Paragraph {
    /// Its text, which is not escaped.
    pub text: String,
    /// Its look.
    pub style: Style,
}

/// The look of a paragraph.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Style {
    /// Regular.
    Plain,
    /// Bold.
    Strong,
    /// Grey.
    Soft,
    /// Bold and blue: a question, or the line of code that has run.
    Marked,
    /// An item of a list.
    Bullet,
}

impl Page {
    /// The box for the link, if there is one.
    pub fn link_box(&self) -> Option<TextBox> {
        let paragraphs = vec![Paragraph::new("Open in Synod", Style::Plain)];
        self.link.as_ref().map(|_| TextBox::fit(Role::Link, LINK_AREA, 12, paragraphs))
    }
}

impl Table {
    /// The place of all cells.
    pub fn area(&self) -> Rect {
        let head = self.rows[0].iter().map(|cell| cell.area);
        Rect {
            x: head.clone().map(|area| area.x).fold(SIZE.0, f64::min),
            y: self.rows[0][0].area.y,
            width: head.map(|area| area.width).sum(),
            height: self.rows.iter().map(|row| row[0].area.height).sum(),
        }
    }
}

impl TextBox {
    /// The side on which its lines begin: that of most of its text.
    pub fn side(&self) -> Direction {
        let texts: Vec<&str> = self.paragraphs.iter().map(|own| own.text.as_str()).collect();
        self.direction(&texts.join(" "))
    }

    /// The direction in which one of its paragraphs is read.
    pub fn direction(&self, text: &str) -> Direction {
        if self.role == Role::Code { Direction::LeftToRight } else { direction(text) }
    }
}

impl Role {
    /// The name of its shape in a file.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Title => "Title",
            Self::Body => "Body",
            Self::Head => "Head",
            Self::Cell => "Cell",
            Self::Choice => "Choice",
            Self::Answer => "Answer",
            Self::Code => "Code",
            Self::Label => "Label",
            Self::Footer => "Footer",
            Self::Link => "Link",
        }
    }

    /// The colour of the box, if it has one.
    pub const fn fill(self) -> Option<&'static str> {
        match self {
            Self::Head | Self::Choice | Self::Code => Some(PRINT_THEME.shade),
            Self::Answer => Some(PRINT_THEME.washes[1]),
            Self::Title | Self::Body | Self::Cell | Self::Label | Self::Footer | Self::Link => None,
        }
    }

    /// The space on each side of the text.
    pub const fn padding(self) -> f64 {
        if self.fill().is_some() || matches!(self, Self::Cell) { 8.0 } else { 0.0 }
    }

    /// The space between two paragraphs, as a fraction of the font size.
    pub(super) fn paragraph_gap(self) -> f64 {
        if self == Self::Body { 0.6 } else { 0.0 }
    }
}

impl Paragraph {
    pub(super) fn new(text: impl Into<String>, style: Style) -> Self {
        Self { text: text.into(), style }
    }
}

impl Style {
    pub(super) const fn is_bold(self) -> bool {
        matches!(self, Self::Strong | Self::Marked)
    }
}
