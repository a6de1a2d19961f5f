//! Tests of display names: their rules, their substitution, and their files and links.

use super::{DisplayNames, NameError};
use crate::deck::{self, Content};
use crate::{Program, SavedRun, file, link, pair};

fn names(entries: &[(&str, &str)]) -> DisplayNames {
    let mut names = DisplayNames::default();
    for (id, name) in entries {
        names.set(id, name).unwrap();
    }
    names
}

#[test]
fn any_unquoted_name_gets_the_same_advice() {
    let error = |name| {
        crate::file::read(&format!("system = 'raft'\n[names]\ns1 = {name}"))
            .unwrap_err()
            .to_string()
    };
    assert!(error("Berlin").contains("must be quoted"));
    for name in ["Frankfurt", "Tokyo", "Nairobi", "Istanbul"] {
        assert_eq!(error(name), error("Berlin"));
    }
    assert!(error("True").contains("must be a quoted string"));
}

#[test]
fn refuses_long_and_ambiguous_names() {
    let before = names(&[("s1", "Frankfurt"), ("s2", "Dublin")]);
    let id = || "s2".to_owned();
    for (name, error) in [
        ("seventeen letters", NameError::TooLong(id(), 17)),
        ("FRANK\u{200b}FURT", NameError::Shared("s1".to_owned(), id())),
        ("Leader", NameError::Role(id())),
        ("1.2", NameError::NoLetter(id())),
        ("\u{200b}", NameError::NoLetter(id())),
    ] {
        let mut after = before.clone();
        assert_eq!((after.set("s2", name), &after), (Err(error), &before));
    }
    assert_eq!(before.clone().set("leader", "Bob"), Err(NameError::NotAnId));
}

#[test]
fn blank_name_removes_and_spaces_collapse() {
    let cleaned = names(&[("S2", " a\n\u{202e} b\u{3000}"), ("s1", "x"), ("s1", "\u{a0}")]);
    assert_eq!(cleaned.iter().collect::<Vec<_>>(), [("s2", "a b")]);
}

#[test]
fn substitutes_ids_but_not_data() {
    let names = names(&[("s1", "東京"), ("c1", "scheduler A")]);
    for (text, expected) in [
        ("s1 answers c1.", "東京 answers scheduler A."),
        ("c1's vote (s1, s10): s1: no", "scheduler A's vote (東京, s10): 東京: no"),
        ("Next: “c1 resumes.”", "Next: “scheduler A resumes.”"),
    ] {
        assert_eq!(names.substitute(text), expected);
    }
    let data = "/election/c1 c1-n-0 x=c1 \"c1\" s1>c1#3 dc1 c1.lock";
    assert_eq!(names.substitute(data), data);
}

#[test]
fn related_run_follows_but_keeps_its_own_names() {
    let old = names(&[("s1", "A"), ("s2", "B"), ("s3", "C"), ("s4", "D")]);
    let new = names(&[("s1", "B"), ("s2", "A"), ("s3", "E"), ("s5", "F")]);
    let mut related = names(&[("s1", "A"), ("s2", "B"), ("s3", "own"), ("s4", "D")]);
    related.follow(&old, &new);
    assert_eq!(related, names(&[("s1", "B"), ("s2", "A"), ("s3", "own"), ("s5", "F")]));
}

#[test]
fn only_a_run_with_names_needs_version_5() {
    let problem = Program { problem: Some(String::new()), ..Program::new("code") };
    for (program, version) in
        [(None, "s=1."), (Some(Program::new("code")), "s=3."), (Some(problem), "s=4.")]
    {
        let plain = SavedRun { program, ..SavedRun::new("raft") };
        assert!(link::encode(&plain).starts_with(version));
        let run = SavedRun { names: names(&[("s1", "תל אביב"), ("c1", "<a\"&>")]), ..plain };
        let link = link::encode(&run);
        assert!(link.starts_with("s=5."));
        assert_eq!(link::decode(&format!("See (#{link}).")), Ok(run.clone()));
        let text = pair::write(&run, &run);
        assert_eq!((file::read(&text), pair::second(&text)), (Ok(run.clone()), Some(Ok(run))));
    }
}

#[test]
fn file_error_names_line_and_node() {
    for (table, error) in [
        ("s1 = 'a'\ns2 = 'A'", "Line 4: s1 and s2 have the same name; change one of them"),
        ("s1 = 'a'\nS1 = 'b'", "Line 4: s1 has two names; remove one"),
        ("s1 = 7", "Line 3: `s1` must be a quoted string"),
    ] {
        let text = format!("system = 'raft'\n[names]\n{table}");
        assert_eq!(file::read(&text).unwrap_err().to_string(), error);
    }
}

#[test]
fn slides_keep_their_names() {
    let text = "deck = 1\n[[slide]]\nscenario = 'duel'\nnames = { s1 = 'Frankfurt' }\n\
                [[slide]]\n[slide.run]\nsystem = 'raft'\n[slide.run.names]\ns1 = 'Frankfurt'";
    let deck = deck::read(text).unwrap();
    let (Content::Scenario(scenario), Content::Run(runs)) =
        (&deck.slides[0].content, &deck.slides[1].content)
    else {
        panic!("the deck has a scenario and a run");
    };
    assert_eq!([scenario.names.get("s1"), runs.0.names.get("s1")], [Some("Frankfurt"); 2]);
    assert_eq!(deck::read(&deck::write(&deck)), Ok(deck));
    let misplaced = deck::read("deck = 1\n[[slide]]\ntitle = 'a'\nnames = { s1 = 'b' }");
    assert!(misplaced.unwrap_err().to_string().contains("[slide.run.names]"));
}
