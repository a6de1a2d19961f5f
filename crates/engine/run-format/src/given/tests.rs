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
        let reading = notation.read(&text).expect(&text);
        assert_eq!((&reading.texts()[..], &reading.doubt), (rows, &None), "{text}");
    }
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
    ] {
        assert_reads(Logs, text, &["1 1 2", "1", "-"]);
    }
    assert_reads(Logs, "Server 1: 2 3\nServer 2: 2", &["2 3", "2"]);
    assert_reads(Logs, "Oslo: 1 2\nRome: 1", &["1 2", "1"]);
    assert_reads(Logs, "S1: 1:x 2:y\nS2: 1:x", &["1 2", "1"]);
}

#[test]
fn reads_acceptors() {
    for text in [
        "7.1 X=5, -, 9.1 y",
        "7 X=5\n⊥\n9 y",
        "7.1\tX=5\n\t\n9.1\ty",
        "A3: (9, y)\nA1: ⟨7.1, X=5⟩\nA2: none",
        "Acceptor\tBallot\tValue\n1\t7\tX=5\n2\t\t\n3\t9\ty",
        "| | Accepted |\n|-|-|\n| A1 | (7, X=5) |\n| A2 | - |\n| A3 | 9 y |",
    ] {
        assert_reads(Acceptors, text, &["7.1 X=5", "-", "9.1 y"]);
    }
}

#[test]
fn question_names_its_line_and_yes_settles_it() {
    #[rustfmt::skip]
    let cases = [
        (Logs, "1 1 2, 1 1, 1,", 0, "end with server 3", "1 1 2, 1 1, 1"),
        (Logs, "1 1,, 1", 0, "the gap", "1 1, -, 1"),
        (Logs, "1, 1, 2", 0, "one entry each", "1, 1, 2"),
        (Logs, "\n1 2 3\n1 1\n1", 1, "the log of s1", "1 2 3, 1 1, 1"),
        (Logs, "1 1\n\n1", 1, "blank line", "1 1, 1"),
        (Logs, "1 1 2\n---\n1 1", 1, "be skipped", "1 1 2, 1 1"),
        (Logs, "1 2\n---\n1 1", 0, "the indexes", "1 1"),
        (Logs, "S1: 1\nS3: 2", 1, "“S3” server 2", "1, 2"),
        (Logs, "S0: 1\nS1: 2", 0, "“S0” server 1", "1, 2"),
        (Logs, "leader: 1\n(a) 2", 1, "“a” server 2", "1, 2"),
        (Logs, "S3 log: 1 1 3\nS1 log: 1\nS2 log: 1 1 2", 0, "“S3 log” server 1", "1 1 3, 1, 1 1 2"),
        (Logs, "S1: 1 1\nS2: 1\ncommit: 1", 2, "“commit” server 3", "1 1, 1, 1"),
        (Logs, "T1: 1\nT2: 2", 0, "“T1” server 1", "1, 2"),
        (Logs, "Logs:\nS1: 1", 0, "only a title", "1"),
        (Logs, "Server B: 1\nServer A: 2", 0, "“Server B” server 1", "1, 2"),
        (Logs, "S1: 1:1 2:1 3:1\nS2: 1:1 2:2\nS3: 1:1 2:2", 0, "index:term", "1 2 3, 1 2, 1 2"),
        (Logs, "s1: 1:1 2:1 3:2\ns2: 1:1 2:1\ns3: 1:1", 0, "index:term", "1 2 3, 1 2, 1"),
        (Logs, "S1: -\nS2: 4:t2 5:t2", 1, "index:term", "-, 4 5"),
        (Logs, "1,1 1,2\n1", 0, "3 servers", "1, 1 1, 2, 1"),
        (Logs, "1 1 2; 1", 0, "2 servers", "1 1 2, 1"),
        (Logs, "[[1, 1, 2], [1]]", 0, "2 servers", "1 1 2, 1"),
        (Logs, "S1: 1\nS2 = 1, 2", 1, "mean “s2: 1 2”", "1, 1 2"),
        (Logs, "S1:\n1 1\nS2: 1", 1, "mean “s1: 1 1”", "1 1, 1"),
        (Logs, "S1: 1 1 | 2\nS2: 1", 0, "mean “s1: 1 1 2”", "1 1 2, 1"),
        (Logs, "index: 1 2 3\nS1:    1   2", 1, "mean “s1: 1 2”", "1 2"),
        (Acceptors, "a1 7:x\na2: (0, ⊥)", 0, "mean “a1: 7.1 x”", "7.1 x, -"),
    ];
    for (notation, text, line, question, rows) in cases {
        let reading = notation.read(text).expect(text);
        let confirmed = notation.confirm(text, &reading).expect(text);
        assert_eq!(stored_value(&reading.texts()), rows, "{text}");
        assert_reads(notation, &confirmed, &reading.texts());
        let remark = reading.doubt.expect(text).remark;
        assert!(remark.line == line && remark.message.contains(question), "{text}: {remark:?}");
    }
}

#[test]
fn yes_turns_a_row_with_an_unknown_corner_into_the_header() {
    for (notation, text, rows) in [
        (Logs, "Name\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t1\nS3\t1\t1\t3", ["1 1 2", "1 1", "1 1 3"]),
        (Logs, "Position: 1 2\r\nS2: 1\r\nS1: 1 1\r\nS3: -", ["1 1", "1", "-"]),
        (Logs, "\t1\t2\n2\t1\n1\t1\t1\n3\t\t", ["1 1", "1", "-"]),
        (
            Acceptors,
            "Name\tBallot\tValue\nOslo\t1\tx\nRome\t\t\nLima\t2\ty",
            ["1.1 x", "-", "2.1 y"],
        ),
    ] {
        let reading = notation.read(text).expect(text);
        assert_reads(notation, &notation.confirm(text, &reading).expect(text), &rows);
        assert_eq!(reading.doubt.expect(text).remark.line, 0, "{text}");
    }
}

#[test]
fn flaw_names_its_line_and_cannot_be_confirmed() {
    #[rustfmt::skip]
    let cases = [
        (Logs, "S1: 1 1 2\nS2: 1 1 2\nS3-S5: 1 1", 2, "“S3-S5” may name several"),
        (Logs, "S1, S2: 1 1 2\nS3: 1 1", 0, "“S1, S2” may name several"),
        (Logs, "| Server | Log | commitIndex |\n|---|---|---|\n| S1 | 1 1 | 2 |", 0, "A header"),
        (Logs, "S1: 1 1 1\nS2: 1 1\nS3: 1\nlog index: 1 2 3", 3, "A header"),
        (Logs, "log: [1, 2]\nlog: [1]\nlog: [1]", 0, "A header"),
        (Logs, "| | 1 | 2 | 3 | 4 |\n|-|-|-|-|-|\n| S1 | 1 | 1 |   | 2 |", 2, "empty cell"),
        (Logs, "S1\t1\nS2\t\t1", 1, "empty cell"),
        (Logs, "S1\t1 1\t2\nS2\t1\t1", 0, "further column"),
        (Logs, "index: 1 2\nS1: 1 1 2", 1, "further column"),
        (Logs, "S1: 1,1 1,2\nS2: 1,1\nS3: 1,1", 0, "term:command"),
        (Acceptors, "Acceptor\tValue\tBallot\nA1\t8\t1\nA2\t\t\nA3\t5\t2", 0, "in this order"),
        (Acceptors, "1.1 x\n2.2 -", 1, "Is “-” a value"),
        (Acceptors, "A1: (1, x)\nA2: (2, _)\nA3: -", 1, "Is “_” a value"),
        (Acceptors, "A1: (2, ?)", 0, "Is “?” a value"),
        (Acceptors, "A1: (2, N/A)", 0, "Is “N/A” a value"),
        (Acceptors, "A1: (2, \\bot)", 0, "Is “\\bot” a value"),
        (Acceptors, "A1: 1.1 x;\nA2: 2.2 x.\nA3: -", 0, "“x;” has punctuation"),
        (Acceptors, "||Accepted|\n|-|-|\n|A1|2.1 x|", 2, "put a space"),
        (Acceptors, "1.1 x, 2.1 a;b", 0, "“a;b” has punctuation"),
    ];
    for (notation, text, line, cause) in cases {
        let reading = notation.read(text).expect(text);
        assert_eq!(notation.confirm(text, &reading), None, "{text}");
        let remark = reading.doubt.expect(text).remark;
        assert!(remark.line == line && remark.message.contains(cause), "{text}: {remark:?}");
    }
}

#[test]
fn error_names_its_line() {
    for (notation, text, line, cause) in [
        (Logs, "S1: 1\n1 1", 1, "Label all or none"),
        (Logs, "1 1 2\nS2: 1", 0, "Label all or none"),
        (Logs, "S1: 1\ns1: 1 1", 1, "has a line already"),
        (Logs, "Name\t1\t2\n1\t1\t1", 0, "hold the indexes"),
        (Logs, "10 11\nS1: 3 3", 0, "begin at 10"),
        (Logs, "S1: (1, 1) (1, 2)", 0, "term:command"),
        (Logs, &"1\n".repeat(INPUT_MAX), 0, "shorten it"),
        (Acceptors, "A1: 1.1 x\nA2: (2.2, none)", 1, "only an accepted proposal"),
        (Acceptors, "A1: 3 2 x", 0, "only an accepted proposal"),
    ] {
        let error = notation.read(text).expect_err(text);
        assert!(error.line == line && error.message.contains(cause), "{text}: {error:?}");
    }
}
