//! Tests that an exported picture has the colours of the page.

use std::collections::BTreeMap;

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
            on_term,
            terms,
            plain_halo,
            washes,
            pale_terms: _,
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
