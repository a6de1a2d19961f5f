//! The ids by which links name slides.

use super::{Content, Deck, Slide};

/// The maximum length of a slide's id.
pub const ID_MAX: usize = 48;

/// Whether a file may use this id. It starts with a letter, so that it differs from every number.
pub(super) fn is_valid(id: &str) -> bool {
    id.len() <= ID_MAX
        && id.starts_with(|c: char| c.is_ascii_lowercase())
        && id.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-')
        // Chat programs drop a hyphen from the end of a link.
        && !id.ends_with('-')
}

impl Deck {
    /// A unique id for each slide. A slide that states none gets it from its scenario or its title.
    pub fn ids(&self) -> Vec<String> {
        let mut ids: Vec<String> = self.slides.iter().map(|slide| slide.id.clone()).collect();
        for (index, slide) in self.slides.iter().enumerate().filter(|(_, it)| it.id.is_empty()) {
            let (name, mut count) = (default_id(slide), 1);
            let mut id = name.clone();
            while ids.contains(&id) {
                count += 1;
                id = format!("{name}-{count}");
            }
            ids[index] = id;
        }
        ids
    }
}

/// The first words of the slide's name, up to a colon: `exercise` for “Exercise: break Redlock”.
fn default_id(slide: &Slide) -> String {
    let name = match &slide.content {
        Content::Card(card) => &card.title,
        Content::Scenario(scenario) => &scenario.name,
        Content::Run(runs) => &runs.0.title,
    };
    let name = name.split(':').next().unwrap_or_default().to_ascii_lowercase();
    let mut words: Vec<&str> = name
        .split(|c: char| !c.is_ascii_alphanumeric())
        .skip_while(|word| !word.starts_with(|c: char| c.is_ascii_lowercase()))
        .filter(|word| !word.is_empty())
        .take(ID_MAX)
        .collect();
    // The number that makes it unique needs room too.
    while ID_MAX < words.join("-").len() + "-100".len() {
        words.pop();
    }
    if words.is_empty() { "slide".to_owned() } else { words.join("-") }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::deck::Card;

    fn ids(slides: &[(&str, &str)]) -> Vec<String> {
        let slide = |&(id, title): &(&str, &str)| {
            let card = Card { title: title.to_owned(), ..Card::default() };
            Slide { id: id.to_owned(), ..Content::Card(card).into() }
        };
        Deck { slides: slides.iter().map(slide).collect(), ..Deck::default() }.ids()
    }

    #[test]
    fn default_id_follows_title() {
        for (title, id) in [
            ("Exercise: break Redlock", "exercise"),
            ("Crash faults, or Byzantine faults?", "crash-faults-or-byzantine-faults"),
            ("2. Leases", "leases"),
            ("2024", "slide"),
            ("共识", "slide"),
            (&"word ".repeat(16), &["word"; 9].join("-")),
        ] {
            assert_eq!(ids(&[("", title)]), [id]);
            assert!(is_valid(id), "{id}");
        }
    }

    #[test]
    fn stated_ids_take_precedence() {
        let slides = [("", "Rules"), ("rules", "Other"), ("", "Rules")];
        assert_eq!(ids(&slides), ["rules-2", "rules", "rules-3"]);
    }
}
