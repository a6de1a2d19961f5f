//! The colours of the cast by name, and the colours that each tone stands for.

use scene::Tone;

/// A colour of the theme.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Colour {
    /// The background.
    Paper,
    /// Cards and plain bodies.
    Panel,
    /// What is empty or down.
    Sunk,
    /// Wires and borders.
    Line,
    /// Outlines that matter less.
    Edge,
    /// Secondary text.
    Soft,
    /// Text.
    Ink,
    /// Text on the colour of a term, which is dark in every theme.
    OnTone,
    /// A watch that fires.
    Accent,
    /// Healthy or successful.
    Good,
    /// The text of a warning.
    Warn,
    /// Failed, refused or wrong.
    Bad,
    /// The ground of a refusal.
    BadWash,
    /// A crown, the fill of a warning, and the halo of what has no colour.
    Gold,
    /// The colour of a term, a value or a client: see [`Tone::colour`].
    Term(usize),
}

/// A colour, one of its shades, or none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Paint {
    /// Nothing is drawn.
    None,
    /// One colour.
    Solid(Colour),
    /// A pale fill, on which ordinary text is legible.
    Wash(Colour),
    /// The same, twice as strong.
    Tint(Colour),
    /// The outline of a fill of this colour.
    Rim(Colour),
}

impl Colour {
    /// The colour of a tone as a fill. `None` if it has none of its own.
    pub fn of(tone: Tone) -> Option<Self> {
        match tone {
            Tone::Term(0) | Tone::Plain => None,
            Tone::Term(_) | Tone::Value(_) => tone.colour().map(Self::Term),
            Tone::Good => Some(Self::Good),
            // The brown of a warning's text would pass for red as a fill.
            Tone::Warning => Some(Self::Gold),
            Tone::Bad => Some(Self::Bad),
        }
    }

    /// The colour of a text of this tone on the paper.
    pub const fn of_text(tone: Tone) -> Self {
        match tone {
            Tone::Term(_) | Tone::Value(_) | Tone::Plain => Self::Soft,
            Tone::Good => Self::Good,
            Tone::Warning => Self::Warn,
            Tone::Bad => Self::Bad,
        }
    }

    /// The colour of text on a fill of this colour.
    #[must_use]
    pub const fn contrast(self) -> Self {
        match self {
            Self::Term(_) | Self::Gold => Self::OnTone,
            Self::Paper | Self::Panel | Self::Sunk | Self::Line => Self::Ink,
            Self::BadWash => Self::Bad,
            Self::Edge
            | Self::Soft
            | Self::Ink
            | Self::OnTone
            | Self::Accent
            | Self::Good
            | Self::Warn
            | Self::Bad => Self::Panel,
        }
    }

    /// The name of its custom property in the page's style sheet.
    pub fn token(self) -> String {
        let name = match self {
            Self::Paper => "paper",
            Self::Panel => "panel",
            Self::Sunk => "hair",
            Self::Line => "line",
            Self::Edge => "edge",
            Self::Soft => "soft",
            Self::Ink => "ink",
            Self::OnTone => "on-tone",
            Self::Accent => "accent",
            Self::Good => "good",
            Self::Warn => "warn",
            Self::Bad => "bad",
            Self::BadWash => "bad-wash",
            Self::Gold => "halo",
            Self::Term(index) => return format!("--t{}", index + 1),
        };
        format!("--{name}")
    }
}

impl Paint {
    /// All shades that the cast may use.
    pub fn shades() -> impl Iterator<Item = Self> {
        let others = [Colour::Good, Colour::Bad, Colour::Gold, Colour::Soft];
        let colours = (0..Tone::COLOURS).map(Colour::Term).chain(others);
        colours.flat_map(|colour| [Self::Wash, Self::Tint, Self::Rim].map(|shade| shade(colour)))
    }

    /// A percentage of one colour in another. `None` if nothing is drawn.
    pub(crate) const fn mix(self) -> Option<(Colour, u32, Colour)> {
        match self {
            Self::None => None,
            Self::Solid(colour) => Some((colour, 100, colour)),
            Self::Wash(colour) => Some((colour, 20, Colour::Panel)),
            Self::Tint(colour) => Some((colour, 42, Colour::Panel)),
            Self::Rim(colour) => Some((colour, 64, Colour::OnTone)),
        }
    }

    /// As a CSS colour that follows the page's theme.
    pub fn css(self) -> String {
        match self.mix() {
            None => "none".to_owned(),
            Some((colour, 100, _)) => format!("var({})", colour.token()),
            Some((colour, percent, base)) => {
                let (colour, base) = (colour.token(), base.token());
                format!("color-mix(in srgb, var({colour}) {percent}%, var({base}))")
            }
        }
    }
}

impl From<Colour> for Paint {
    fn from(colour: Colour) -> Self {
        Self::Solid(colour)
    }
}
