//! The notations of the manual, and texts that leave them or can mean two things.

use super::Notation::{Acceptors, Logs};
use super::*;

/// Reads a text as it is, and as other programs leave it on the clipboard.
#[track_caller]
fn assert_reads(notation: Notation, text: &str, rows: &[&str]) {
    for text in [
        text.to_owned(),
        format!("\u{feff}{}\r\n", text.replace('\n', "\r\n")),
        text.replace(' ', "\u{a0}"),
        format!("\n{} \n\n", text.replace('\n', " \n")),
        format!("```text\n{text}\n```"),
    ] {
        assert_eq!(read(notation, &text).expect(&text), rows, "{text}");
    }
}

fn read(notation: Notation, text: &str) -> Result<Vec<String>, Doubt> {
    let rows = notation.read(text, &DisplayNames::default())?;
    Ok(rows.into_iter().map(|row| row.text).collect())
}

#[test]
fn reads_logs() {
    for text in [
        "1 1 2\n1\n-",
        "1 1 2, 1, -",
        "[1, 1, 2], [1], []",
        "S2: 1, S1: 1 1 2, S3: -",
        "\t1 1 2\n\t1\n\t—",
        "S3:\nS1:\t1\t1\t2\n\nS2: 1",
        "index:\t1 2 3\nS1:\t\t1 1 2\nS2:\t\t1\nS3:\t\t⊥",
        "(b) 1\n(a) 1 1 2\n(c)",
        "2) 1\n1) 1 1 2\n3) none",
        "Server 1: [1, 1, 2]\n---\ns2 : [1]\nNode 3: []",
        "Oslo: 1 1 2\nNew York: 1\nSão Paulo: None",
        "**S1:** 1 1 2\n**S₂**: 1\nS3: -",
        "index: 1 2 3\nS1: 1:5 1:6 2:7\nS2: 1:x=5\nS3: -",
        "log index  1  2  3\nS1:        1  1  2\nS2:        1\nS3:",
        "\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\nS3",
        "Server,1,2,3\n2,1,,\n1,1,1,2\n3,,,",
        "1\t1\t2\n1\t\t\n\t\t",
        "| 1 | 2 | 3 |\n|-|-|-|\n| 1 | 1 | 2 |\n| 1 | - | - |\n| - | - | - |",
        "| **Server** | **Log** |\n|---|---|\n| **S1** | `1 1 2` |\n| S2 | [1] |\n| S3 | |",
        "１ １ ２\n１\n－",
        "1 1 2, 1, -,",
        "1 1 2; 1; -",
        "[[1, 1, 2], [1], []]",
        "S1 = 1, 1, 2\nS2 = 1\nS3 = -",
        "s1 1 1 2\ns2 1\ns3 -",
        "Logs:\nServer B: 1\nServer A: 1 1 2\nServer C: -",
        "1 2 3\nS1: 1 1 2\nS2: 1\nS3: -",
        "Name\t1\t2\t3\nOslo\t1\t1\t2\nRome\t1\nBern",
        "| Log | Server |\n|-|-|\n| 1 | S2 |\n| 1 1 2 | S1 |\n| | S3 |",
        "leader: 1 1 2\n(a) 1\n(b)",
        "leader for term 8: 1 1 2\n(a) 1\n(b)",
    ] {
        assert_reads(Logs, text, &["1 1 2", "1", "-"]);
    }
    assert_reads(Logs, "Server 1: 2 3\nServer 2: 2", &["2 3", "2"]);
    assert_reads(Logs, "Oslo: 1 2\nRome: 1", &["1 2", "1"]);
    assert_reads(Logs, "S1: 1:x 2:y\nS2: 1:x", &["1 2", "1"]);
}

#[test]
fn reads_acceptors() {
    for text in
        ["7.1 X=5, -, 9.1 y", "7.1\tX=5\n\t\n9.1\ty", "A3: (9.1, y)\nA1: ⟨7.1, X=5⟩\nA2: none"]
    {
        assert_reads(Acceptors, text, &["7.1 X=5", "-", "9.1 y"]);
    }
    for text in [
        "7 X=5, -, 9 y",
        "7 X=5\n⊥\n9 y",
        "Acceptor\tBallot\tValue\n1\t7\tX=5\n2\t\t\n3\t9\ty",
        "| | Accepted |\n|-|-|\n| A1 | (7, X=5) |\n| A2 | - |\n| A3 | 9 y |",
        "| Acceptor | Value | Ballot |\n|-|-|-|\n| A1 | X=5 | 7 |\n| A2 | | |\n| A3 | y | 9 |",
        "a1 7:X=5\na2: (0, ⊥)\na3: (9, \"y\")",
    ] {
        assert_reads(Acceptors, text, &["7 X=5", "-", "9 y"]);
    }
}

#[test]
fn label_can_name_several_servers() {
    for label in
        ["S2-S4", "S2–4", "2-4", "S2..S4", "Servers 2 to 4", "S2, S3 and S4", "b-d", "S4/S2-S3"]
    {
        assert_reads(Logs, &format!("{label}: 1\nS1: 1 2"), &["1 2", "1", "1", "1"]);
    }
    assert_reads(Logs, "S1, S2: 1 1", &["1 1", "1 1"]);
}

#[test]
fn own_names_find_their_servers() {
    let mut names = DisplayNames::default();
    names.set("s1", "Oslo").unwrap();
    names.set("s3", "Node 1").unwrap();
    let rows = Logs.read("node 1: 3\nBern: 2\nOSLO: 1", &names).unwrap();
    assert_eq!(rows.iter().map(|row| row.line).collect::<Vec<_>>(), [2, 1, 0]);
    let doubt = Logs.read("Olso: 1\nBern: 2", &names).unwrap_err();
    assert!(doubt.message.starts_with("Is “Olso” server 1?"), "{doubt:?}");
}

#[test]
fn question_names_its_line_and_yes_settles_it() {
    #[rustfmt::skip]
    let cases = [
        (Logs, "1 1,, 1", 0, "the gap", "1 1, -, 1"),
        (Logs, "1, 1, 2", 0, "one entry each", "1, 1, 2"),
        (Logs, "1, 1, 2\n1, 1", 0, "one server", "1 1 2, 1 1"),
        (Logs, "1: 1\n2: 1", 0, "one server", "1, 1"),
        (Logs, "\n1 2 3\n1 1\n1", 1, "the indexes", "1 2 3, 1 1, 1"),
        (Logs, "City\t1\t2\nOslo\t1\t1", 0, "the indexes", "1 2, 1 1"),
        (Logs, "1 1\n\n1", 1, "only a gap", "1 1, 1"),
        (Logs, "1 1 2\n---\n1 1", 1, "only a gap", "1 1 2, 1 1"),
        (Logs, "S1: 1\nS3: 2", 1, "servers 1 to 2", "1, 2"),
        (Logs, "S0: 1\nS1: 2", 0, "servers 1 to 2", "1, 2"),
        (Logs, "S3 log: 1 1 3\nS1 log: 1", 0, "“S3 log” server 1", "1 1 3, 1"),
        (Logs, "S1: 1 1\nS2: 1\ncommit: 1", 2, "“commit” server 3", "1 1, 1, 1"),
        (Logs, "Leader: 1 1\nOthers: 1", 1, "“Others” server 2", "1 1, 1"),
        (Logs, "T1: 1\nT2: 2", 0, "“T1” server 1", "1, 2"),
        (Logs, "s1: 1:1 2:1 3:2\ns2: 1:1 2:1\ns3: 1:1", 0, "index:term", "1 1 2, 1 1, 1"),
        (Logs, "index: 1 2 3\nS1:    1   2", 1, "empty cell", "1 2"),
        (Logs, "| Server | Log | commitIndex |\n|-|-|-|\n| S1 | 1 1 | 2 |", 2, "“commitindex”", "1 1"),
        (Acceptors, "Acceptor,Promised,Ballot,Value\nA1,3,2,x", 1, "“promised”", "2 x"),
    ];
    for (notation, text, line, question, rows) in cases {
        let doubt = read(notation, text).expect_err(text);
        assert!(doubt.line == line && doubt.message.contains(question), "{text}: {doubt:?}");
        assert_reads(notation, &doubt.confirmed.expect(text), &stored_rows(rows));
    }
}

#[test]
fn refusal_names_its_line() {
    #[rustfmt::skip]
    let cases = [
        (Logs, "S1: 1\n1 1", 1, "Label all or none"),
        (Logs, "1 1 2\nS2: 1", 0, "Label all or none"),
        (Logs, "S1: 1\ns1: 1 1", 1, "has a line already"),
        (Logs, "S1-S2: 1\nS2: 1 1", 1, "has a line already"),
        (Logs, "10 11\nS1: 3 3", 0, "from index 1"),
        (Logs, "S1: -\nS2: 4:t2 5:t2", 1, "index:term"),
        (Logs, "S1: (1, 1) (1, 2)", 0, "between its words"),
        (Logs, "S1: 1,1 1,2\nS2: 1,1", 0, "between its words"),
        (Logs, "S1: 1 1 | 2\nS2: 1", 0, "“|” is no term"),
        (Logs, "| Index | Term |\n|-|-|\n| 1 | 1 |", 0, "A header"),
        (Logs, "| | 1 | 2 | 3 | 4 |\n|-|-|-|-|-|\n| S1 | 1 | 1 |   | 2 |", 2, "empty cell"),
        (Logs, "S1\t1\nS2\t\t1", 1, "empty cell"),
        (Logs, "S1\t1 1\t2\nS2\t1\t1", 0, "further column"),
        (Logs, "index: 1 2\nS1: 1 1 2", 1, "further column"),
        (Logs, &"1\n".repeat(INPUT_MAX), 0, "shorten it"),
        (Acceptors, "1.1 x\n2.2 -", 1, "only an accepted proposal"),
        (Acceptors, "A1: 1.1 x\nA2: (2.2, none)", 1, "only an accepted proposal"),
        (Acceptors, "A1: 3 2 x", 0, "only an accepted proposal"),
        (Acceptors, "A1: (1, x)\nA2: (2, _)\nA3: -", 1, "“_” is no value"),
        (Acceptors, "A1: (2, ?)", 0, "“?” is no value"),
        (Acceptors, "A1: (2, N/A)", 0, "“N/A” is no value"),
        (Acceptors, "A1: (2, \\bot)", 0, "“\\bot” is no value"),
        (Acceptors, "A1: 1.1 x;\nA2: 2.2 x.\nA3: -", 0, "“x;” has punctuation"),
        (Acceptors, "A1: x 7", 0, "“x” is no ballot"),
    ];
    for (notation, text, line, cause) in cases {
        let doubt = read(notation, text).expect_err(text);
        assert!(doubt.line == line && doubt.message.contains(cause), "{text}: {doubt:?}");
        assert_eq!(doubt.confirmed, None, "{text}");
    }
}
