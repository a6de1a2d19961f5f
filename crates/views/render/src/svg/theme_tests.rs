//! Tests that an exported picture has the colours of the page.

use std::collections::BTreeMap;

use scene::Tone;

use super::Theme;

const TOKENS: &str = include_str!("../../../../../web/style/tokens.css");
const PROJECTOR: &str = include_str!("../../../../../web/style/projector.css");

/// The custom properties of the first rule with this selector.
fn properties<'a>(sheet: &'a str, selector: &str) -> impl Iterator<Item = (&'a str, &'a str)> {
    let (_, rule) = sheet.split_once(&format!("{selector} {{")).unwrap();
    let (body, _) = rule.split_once('}').unwrap();
    body.split(';').filter_map(|declaration| declaration.trim().split_once(": "))
}

#[test]
fn themes_match_the_style_sheet() {
    for (theme, sheet, selector) in [
        (Theme::LIGHT, TOKENS, ":root"),
        (Theme::DARK, TOKENS, "[data-theme=\"dark\"]"),
        (Theme::PROJECTOR, PROJECTOR, "[data-theme=\"projector\"]"),
    ] {
        let page: BTreeMap<&str, &str> =
            properties(TOKENS, ":root").chain(properties(sheet, selector)).collect();
        // Every field is named, so that a new colour has to be compared too.
        let Theme {
            paper,
            panel,
            ink,
            soft,
            faint,
            edge,
            line,
            shade,
            accent,
            good,
            warn,
            bad,
            bad_wash,
            on_term,
            terms,
            plain_halo,
            washes,
            term_lines: _,
            scale: _,
        } = theme;
        let colours = [
            ("--paper", paper),
            ("--panel", panel),
            ("--ink", ink),
            ("--soft", soft),
            ("--faint", faint),
            ("--edge", edge),
            ("--line", line),
            ("--hair", shade),
            ("--accent", accent),
            ("--good", good),
            ("--warn", warn),
            ("--bad", bad),
            ("--bad-wash", bad_wash),
            ("--on-tone", on_term),
            ("--halo", plain_halo),
        ];
        let tokens: Vec<String> = (1..=terms.len()).map(|number| format!("--t{number}")).collect();
        let terms = tokens.iter().map(String::as_str).zip(terms);
        let washes = ["--now", "--good-wash", "--warn-wash"].into_iter().zip(washes);
        for (token, colour) in colours.into_iter().chain(terms).chain(washes) {
            assert_eq!(colour.to_lowercase(), page[token], "{token} of {selector}");
        }
    }
}

/// As WCAG defines it.
fn luminance(colour: &str) -> f64 {
    let channel = |at: usize| {
        let value = f64::from(u8::from_str_radix(&colour[at..at + 2], 16).unwrap()) / 255.0;
        if value <= 0.040_45 { value / 12.92 } else { ((value + 0.055) / 1.055).powf(2.4) }
    };
    0.2126 * channel(1) + 0.7152 * channel(3) + 0.0722 * channel(5)
}

#[test]
fn every_term_is_visible_as_an_arrow() {
    for theme in [Theme::LIGHT, Theme::DARK, Theme::PROJECTOR] {
        for term in 0..=Tone::COLOURS as u64 {
            let colour = theme.arrow(Tone::Term(term));
            let [line, paper] = [colour, theme.paper].map(|colour| luminance(colour) + 0.05);
            assert!(3.0 <= line.max(paper) / line.min(paper), "{colour} on {}", theme.paper);
        }
    }
}
