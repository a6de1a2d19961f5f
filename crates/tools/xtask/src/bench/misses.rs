//! Judges the missed limits of a benchmark by the table "Missed limits" of the page of the budgets.

use crate::shell::{TaskResult, failure};

pub(super) const BUDGETS: &str = "docs/results/budgets.md";

/// A row whose limit is missed.
pub(super) struct Miss {
    name: String,
    /// How many times as bad as its limit the value is. Infinite if a condition does not hold.
    factor: f64,
}

impl Miss {
    /// Reads a printed row, whose last cell ends in `MISSED` or `MISSED by 1.20x` if it is a miss.
    pub(super) fn of_row(line: &str) -> Option<Self> {
        let [name, _, measured] = cells(line)[..] else { return None };
        let (_, degree) = measured.split_once(", MISSED")?;
        let factor = degree.strip_prefix(" by ").and_then(parse_factor).unwrap_or(f64::INFINITY);
        Some(Self { name: name.to_owned(), factor })
    }
}

/// Fails unless the page lists each miss with a cause, and with a ceiling that it does not exceed.
pub(super) fn judge(missed: &[Miss], budgets: &str) -> TaskResult {
    let mut errors = Vec::new();
    for Miss { name, factor } in missed {
        match ceiling(name, budgets) {
            None => errors.push(format!("{name}: {BUDGETS} gives no ceiling and cause")),
            Some(ceiling) if *factor <= ceiling => {}
            Some(ceiling) => errors.push(format!("{name}: above its ceiling of {ceiling}x")),
        }
    }
    if !errors.is_empty() {
        return failure(format!("Limits missed:\n  {}", errors.join("\n  ")));
    }
    println!("\nEvery limit is met, or is missed within the ceiling that {BUDGETS} gives.");
    Ok(())
}

/// The ceiling of a row, if it is listed with one and with a cause.
fn ceiling(name: &str, budgets: &str) -> Option<f64> {
    listed_misses(budgets).find_map(|row| match row[..] {
        [listed, ceiling, cause] if listed == name && !cause.is_empty() => parse_factor(ceiling),
        _ => None,
    })
}

/// The cells of each row under "Missed limits", without the head of the table.
fn listed_misses(budgets: &str) -> impl Iterator<Item = Vec<&str>> {
    let section = budgets.split("\n## ").find(|section| section.starts_with("Missed limits"));
    section.into_iter().flat_map(str::lines).map(cells).filter(|row| !row.is_empty()).skip(2)
}

/// Parses the start of `1.5x, or 12 ms`.
fn parse_factor(text: &str) -> Option<f64> {
    text.split_once('x')?.0.parse().ok()
}

/// The cells of a row of a Markdown table; none for any other line.
pub(super) fn cells(line: &str) -> Vec<&str> {
    let row = line.strip_prefix('|').and_then(|row| row.strip_suffix('|'));
    row.into_iter().flat_map(|row| row.split('|')).map(str::trim).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shell::{read, root};

    #[test]
    fn only_miss_with_cause_and_within_ceiling_passes() {
        let budgets = "# Budgets\n\n| above | 9x | No. |\n\n## Missed limits\n\n\
            | what | ceiling | cause |\n| --- | --- | --- |\n\
            | known; slow | 1.5x, or 12 ms | It waits. |\n| unexplained | 2x | |\n\
            | unbounded | | It grows. |\n\n## Long runs\n\n| below | 9x | No. |\n";
        for (name, measured, passes) in [
            ("any", "1 ms, met", true),
            ("known; slow", "12 ms, MISSED by 1.50x", true),
            ("known; slow", "13 ms, MISSED by 1.51x", false),
            ("known; slow", "2 untested, MISSED", false),
            ("known", "9 ms, MISSED by 1.10x", false),
            ("unexplained", "9 ms, MISSED by 1.10x", false),
            ("unbounded", "9 ms, MISSED by 1.10x", false),
            ("above", "9 ms, MISSED by 1.10x", false),
            ("below", "9 ms, MISSED by 1.10x", false),
        ] {
            let missed = Vec::from_iter(Miss::of_row(&format!("| {name} | 8 ms | {measured} |")));
            assert_eq!(judge(&missed, budgets).is_ok(), passes, "{name}: {measured}");
        }
    }

    #[test]
    fn every_listed_miss_has_a_ceiling() {
        let budgets = read(&root().join(BUDGETS)).unwrap();
        let names: Vec<&str> = listed_misses(&budgets).map(|row| row[0]).collect();
        assert!(!names.is_empty());
        for name in names {
            assert!(ceiling(name, &budgets).is_some_and(|factor| 1.0 < factor), "{name}");
        }
    }
}
