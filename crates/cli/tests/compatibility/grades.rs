//! A script that reads the table of `synod grade` by the names of its columns keeps working.
//!
//! A line of the fixture has the `files` of an exercise with a problem and of a class, and the exit
//! `status` and the `table` of `synod grade` for them.

use std::collections::BTreeMap;

use super::{fixtures, folder_of, text};
use crate::common::synod;

pub(super) const GRADES_C3476A0C: &str = include_str!("c3476a0c-grades.jsonl");

/// The columns that may be written differently: text for people, and links.
const REWORDABLE: [&str; 3] = ["first_failure", "no_verdict_because", "link"];

/// The cells of each row, by the name of their column.
fn rows(table: &str) -> Vec<BTreeMap<String, String>> {
    csv::Reader::from_reader(table.as_bytes()).deserialize().map(Result::unwrap).collect()
}

#[test]
#[ignore = "slow: grades a class"]
fn table_keeps_its_columns_and_grades() {
    for fixture in fixtures(GRADES_C3476A0C) {
        let command = format!("grade {}.toml class", text(&fixture, "name"));
        let output = folder_of("grades", &fixture).synod(&command);
        assert_eq!(fixture["status"], output.status);
        let released = rows(text(&fixture, "table"));
        let current = rows(&output.stdout);
        assert_eq!((released.len(), current.len()), (4, 4));
        for (released, current) in released.iter().zip(&current) {
            for (column, cell) in released {
                let place = format!("{column} of {}", released["submission"]);
                let now = current.get(column).unwrap_or_else(|| panic!("{place} is missing"));
                if REWORDABLE.contains(&column.as_str()) {
                    assert_eq!(now.is_empty(), cell.is_empty(), "{place}");
                } else {
                    // Windows writes the path of a file with backslashes.
                    assert_eq!(&now.replace('\\', "/"), cell, "{place}");
                }
            }
        }
    }
}

#[test]
#[ignore = "slow: plays runs with code"]
fn links_of_a_released_table_still_fail() {
    let rows = fixtures(GRADES_C3476A0C).flat_map(|fixture| rows(text(&fixture, "table")));
    let failed: Vec<_> = rows.filter(|row| row["verdict"] == "failed").collect();
    assert_eq!(failed.len(), 2);
    for row in failed {
        synod(&["run", &row["link"]], "").assert_status(1);
    }
}
