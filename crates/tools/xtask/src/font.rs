//! Builds the page's font: Inter in all weights, reduced to the characters that the layout can
//! measure, as a WOFF file.
//!
//! The subset has no kerning and no ligatures, so the width of a text is the sum of its advances.

#[path = "../../../views/render/src/measure/advances.rs"]
mod advances;

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use font_subset::{Font, OpenTypeReader};
use miniz_oxide::deflate::compress_to_vec_zlib;
use ttf_parser::Face;

use self::advances::ADVANCES;

/// The private-use characters at which Inter has its digits of equal width.
const TABULAR_DIGITS: RangeInclusive<char> = '\u{e071}'..='\u{e07a}';

/// The tables of a font, by their tags.
type Tables = BTreeMap<[u8; 4], Vec<u8>>;

/// The font file.
pub(crate) fn woff() -> Vec<u8> {
    let subset = subset();
    let reader = OpenTypeReader::new(&subset).expect("the subset is a font");
    let tag = |name: String| name.into_bytes().try_into().expect("a tag has four bytes");
    let mut tables: Tables =
        reader.raw_tables().map(|(name, table)| (tag(name.to_string()), table.to_vec())).collect();
    tables.insert(*b"GSUB", tabular_figures(&subset));
    pack(&tables)
}

/// The glyphs that the page needs, as a TrueType font.
fn subset() -> Vec<u8> {
    let characters = ADVANCES.iter().map(|(character, ..)| *character).chain(TABULAR_DIGITS);
    // With its feature `v`, the crate exports the variable font under this name.
    let font = Font::opentype(ttf_inter::REGULAR).expect("Inter is a font");
    font.subset(&characters.collect()).expect("Inter's glyphs are valid").to_opentype()
}

/// A `GSUB` table with the one feature `tnum`, because subsetting drops all features.
fn tabular_figures(font: &[u8]) -> Vec<u8> {
    let face = Face::parse(font, 0).expect("the subset is a font");
    let glyph = |character| face.glyph_index(character).expect("the subset has all digits").0;
    let words = |words: &[u16]| words.iter().flat_map(|it| it.to_be_bytes()).collect::<Vec<u8>>();
    // Each offset counts bytes from the start of its own structure.
    let header = words(&[1, 0, 10, 30, 44]);
    let scripts = [&words(&[1])[..], b"DFLT", &words(&[8, 4, 0, 0, 0xffff, 1, 0])].concat();
    let features = [&words(&[1])[..], b"tnum", &words(&[8, 0, 1, 0])].concat();
    let lookups = words(&[1, 4, 1, 0, 1, 8]);
    let substitutes: Vec<u16> = [2, 26, 10].into_iter().chain(TABULAR_DIGITS.map(glyph)).collect();
    let coverage: Vec<u16> = [1, 10].into_iter().chain(('0'..='9').map(glyph)).collect();
    [header, scripts, features, lookups, words(&substitutes), words(&coverage)].concat()
}

/// Compresses the tables into a file of the format [WOFF 1.0](https://www.w3.org/TR/WOFF/).
fn pack(tables: &Tables) -> Vec<u8> {
    let long = |value: usize| u32::try_from(value).expect("the font is small").to_be_bytes();
    let start = 44 + 20 * tables.len();
    let (mut directory, mut data) = (Vec::new(), Vec::<u8>::new());
    let mut unpacked = 12 + 16 * tables.len();
    for (tag, table) in tables {
        let compressed = compress_to_vec_zlib(table, 9);
        let stored = if compressed.len() < table.len() { &compressed } else { table };
        let [offset, length] = [start + data.len(), stored.len()].map(long);
        directory.extend([*tag, offset, length, long(table.len()), checksum(*tag, table)].concat());
        data.extend(stored);
        data.resize(data.len().next_multiple_of(4), 0);
        unpacked += table.len().next_multiple_of(4);
    }
    let (true_type, count) = (long(0x1_0000), long(tables.len() << 16));
    let mut header =
        [*b"wOFF", true_type, long(start + data.len()), count, long(unpacked)].concat();
    // No version, metadata or private data.
    header.resize(44, 0);
    [header, directory, data].concat()
}

fn checksum(tag: [u8; 4], table: &[u8]) -> [u8; 4] {
    let mut padded = table.to_vec();
    padded.resize(table.len().next_multiple_of(4), 0);
    if tag == *b"head" {
        // The checksum of the whole font does not count.
        padded[8..12].fill(0);
    }
    let words = padded.as_chunks().0.iter().map(|word| u32::from_be_bytes(*word));
    words.fold(0, u32::wrapping_add).to_be_bytes()
}

#[cfg(test)]
mod tests {
    use ttf_parser::Tag;

    use super::*;

    #[test]
    fn font_fits_budget() {
        let bytes = woff().len();
        assert!(bytes <= 100_000, "{bytes} bytes");
    }

    #[test]
    fn glyph_widths_match_font() {
        assert!(ADVANCES.is_sorted());
        let font = subset();
        let mut face = Face::parse(&font, 0).unwrap();
        assert_eq!(face.units_per_em(), 2816);
        for weight in [400_u16, 500, 650, 900] {
            face.set_variation(Tag::from_bytes(b"wght"), weight.into()).unwrap();
            for (character, regular, black) in ADVANCES {
                let [regular, black] = [*regular, *black].map(f64::from);
                let listed = regular + (black - regular) * f64::from(weight - 400) / 500.0;
                let actual = face.glyph_hor_advance(face.glyph_index(*character).unwrap()).unwrap();
                assert!(
                    (listed - f64::from(actual)).abs() < 2.0,
                    "{character} at {weight}: {actual}"
                );
            }
        }
    }
}
