//! The colours of the themes, for pictures that stand outside the page.

use scene::Tone;

use crate::cast::{Colour, Paint};

/// The colours of a picture, named like the tokens of the page's style sheet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Theme {
    /// The background.
    pub paper: &'static str,
    /// Cards and hollow shapes.
    pub panel: &'static str,
    /// Text and outlines.
    pub ink: &'static str,
    /// Secondary text, timers.
    pub soft: &'static str,
    /// The names of crashed nodes.
    pub faint: &'static str,
    /// Outlines that matter less: crashed nodes, branches.
    pub edge: &'static str,
    /// Links and borders.
    pub line: &'static str,
    /// A subtle fill: the track of a timer arc, a compacted entry, a paused node.
    pub shade: &'static str,
    /// Watches.
    pub accent: &'static str,
    /// Healthy or successful.
    pub good: &'static str,
    /// Waiting, uncertain or slow.
    pub warn: &'static str,
    /// Failed, broken, cut.
    pub bad: &'static str,
    /// The ground of a refusal.
    pub bad_wash: &'static str,
    /// Text on the colour of a term.
    pub on_term: &'static str,
    /// The colours that terms cycle through.
    pub terms: [&'static str; Tone::COLOURS],
    /// The same colours for thin lines, which need more contrast to the paper.
    pub term_lines: [&'static str; Tone::COLOURS],
    /// A crown, the fill of a warning, and the halo of a subject that has no colour of its own.
    pub plain_halo: &'static str,
    /// The tints of a partition's sides: a plain one, one with a quorum, and one without.
    pub washes: [&'static str; 3],
    /// The scale of the picture, relative to its layout.
    pub scale: u8,
}

const TERMS: [&str; Tone::COLOURS] = [
    "#62B6EC", "#F2AD2B", "#36BF94", "#DF8FBC", "#F0E442", "#F08650", "#B49CFB", "#A6D854",
    "#C9A27E", "#FF9EB5", "#5FD0C5", "#E59BF0",
];
const DARK_TERMS: [&str; Tone::COLOURS] = [
    "#2B8CC4", "#B57A00", "#009E73", "#BC5F93", "#9A8F00", "#D55E00", "#8B6BE8", "#6A9A1F",
    "#A67B52", "#DB5F80", "#1F9A8F", "#BB5FCB",
];
const PLAIN_HALO: &str = "#f5b81c";

impl Theme {
    /// Dark on light.
    pub const LIGHT: Self = Self {
        paper: "#f8f8f5",
        panel: "#ffffff",
        ink: "#1b1f27",
        soft: "#565e6c",
        faint: "#666e7c",
        edge: "#85898f",
        line: "#dcdcd5",
        shade: "#edede7",
        accent: "#0b5cad",
        good: "#00795a",
        warn: "#a34900",
        bad: "#b3261e",
        bad_wash: "#fbe9e7",
        on_term: "#15181d",
        terms: TERMS,
        term_lines: DARK_TERMS,
        plain_halo: PLAIN_HALO,
        washes: ["#e8eff7", "#e3f2ec", "#fbeedd"],
        scale: 1,
    };

    /// Light on dark.
    pub const DARK: Self = Self {
        paper: "#101319",
        panel: "#171b23",
        ink: "#e9ecf2",
        soft: "#a9b1c0",
        faint: "#8f98a9",
        edge: "#6c7688",
        line: "#2c3340",
        shade: "#222833",
        accent: "#7db8ff",
        good: "#4cc79f",
        warn: "#ffb066",
        bad: "#ff8a80",
        bad_wash: "#37201f",
        on_term: "#15181d",
        terms: TERMS,
        term_lines: TERMS,
        plain_halo: PLAIN_HALO,
        washes: ["#1f2a38", "#14302a", "#33261a"],
        scale: 1,
    };

    /// Black on white, for a projector: laid out for a small stage, then enlarged three times.
    pub const PROJECTOR: Self = Self {
        paper: "#ffffff",
        panel: "#ffffff",
        ink: "#000000",
        soft: "#2b2f36",
        faint: "#454a52",
        edge: "#4a4a4a",
        line: "#8a8a8a",
        shade: "#d8d8d8",
        accent: "#00448c",
        good: "#00573f",
        warn: "#7d3800",
        bad: "#a3130c",
        bad_wash: "#ffe0dc",
        on_term: "#15181d",
        terms: TERMS,
        term_lines: DARK_TERMS,
        plain_halo: PLAIN_HALO,
        washes: ["#dbe8f7", "#d9f0e6", "#ffe7c7"],
        scale: 3,
    };

    /// The theme of this name: `light`, `dark` or `projector`.
    pub fn named(name: &str) -> Option<Self> {
        match name {
            "light" => Some(Self::LIGHT),
            "dark" => Some(Self::DARK),
            "projector" => Some(Self::PROJECTOR),
            _ => None,
        }
    }

    /// The value of a colour.
    pub const fn colour(&self, colour: Colour) -> &'static str {
        match colour {
            Colour::Paper => self.paper,
            Colour::Panel => self.panel,
            Colour::Sunk => self.shade,
            Colour::Line => self.line,
            Colour::Edge => self.edge,
            Colour::Soft => self.soft,
            Colour::Ink => self.ink,
            Colour::OnTone => self.on_term,
            Colour::Accent => self.accent,
            Colour::Good => self.good,
            Colour::Warn => self.warn,
            Colour::Bad => self.bad,
            Colour::BadWash => self.bad_wash,
            Colour::Gold => self.plain_halo,
            Colour::Term(index) => self.terms[index],
        }
    }

    /// The value of a paint. A mix is worked out, because slide programs know no `color-mix`.
    pub fn paint(&self, paint: Paint) -> String {
        let channels = |colour| {
            let digits = self.colour(colour).trim_start_matches('#');
            let value = u32::from_str_radix(digits, 16).expect("a theme's colours are hexadecimal");
            [16, 8, 0].map(|shift| (value >> shift) & 0xff)
        };
        match paint.mix() {
            None => "none".to_owned(),
            Some((colour, 100, _)) => self.colour(colour).to_owned(),
            Some((colour, part, base)) => {
                let (colour, base) = (channels(colour), channels(base));
                let [red, green, blue] =
                    [0, 1, 2].map(|at| (colour[at] * part + base[at] * (100 - part) + 50) / 100);
                format!("#{red:02x}{green:02x}{blue:02x}")
            }
        }
    }

    /// The fill of a body of this tone.
    pub fn fill(&self, tone: Tone) -> &'static str {
        self.colour(Colour::of(tone).unwrap_or(Colour::Panel))
    }

    /// The colour of a line or a message of this tone.
    pub fn stroke(&self, tone: Tone) -> &'static str {
        match tone {
            Tone::Term(0) | Tone::Plain => self.soft,
            Tone::Warning => self.warn,
            Tone::Term(_) | Tone::Value(_) | Tone::Good | Tone::Bad => self.fill(tone),
        }
    }

    /// The colour of a thin arrow of this tone.
    pub fn arrow(&self, tone: Tone) -> &'static str {
        match tone {
            Tone::Term(1..) | Tone::Value(_) => self.term_lines[tone.colour().unwrap_or(0)],
            Tone::Term(0) | Tone::Plain | Tone::Warning | Tone::Good | Tone::Bad => {
                self.stroke(tone)
            }
        }
    }

    /// The colour of text on a body of this tone.
    pub fn text_on(&self, tone: Tone) -> &'static str {
        self.colour(Colour::of(tone).unwrap_or(Colour::Panel).contrast())
    }

    /// The colour of text of this tone on the background.
    pub fn text(&self, tone: Tone) -> &'static str {
        self.colour(Colour::of_text(tone))
    }
}
