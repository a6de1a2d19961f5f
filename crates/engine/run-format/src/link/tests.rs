//! Link encoding, and the error for each kind of invalid link.

use super::*;
use crate::check::{Problem, RunField};
use crate::{Action, Expect, Setting, Trigger};

/// A link with this flag and body, and a valid checksum.
fn link_with(flag: u8, body: &[u8]) -> String {
    fragment(Version::Plain, flag, body)
}

fn link() -> String {
    encode(&SavedRun::new("raft"))
}

#[test]
fn checksum_matches_crc32_test_vector() {
    assert_eq!(checksum(b'1', b"23456789"), 0xcbf4_3926);
}

#[test]
fn decodes_uncompressed_link() {
    let mut run = SavedRun::new("raft");
    run.script = vec![Action::new(Trigger::At(1), "crash leader", "A caption that is repeated"); 9];
    let (_, body) = body::to_bytes(&run);
    let (short, long) = (encode(&run), link_with(STORED, &body));
    assert!(short.len() < long.len());
    assert_eq!((decode(&short), decode(&long)), (Ok(run.clone()), Ok(run)));
}

#[test]
fn detects_oversized_run() {
    let mut run = SavedRun::new("raft");
    assert!(!is_too_large(&run));
    let caption = |n: u32| format!("{:x}", n.wrapping_mul(2_654_435_761)).repeat(10);
    run.script = (0..1_000).map(|n| Action::new(Trigger::At(n.into()), "", &caption(n))).collect();
    assert!(is_too_large(&run));
}

#[test]
fn finds_link_in_url() {
    let link = link();
    for text in [
        link.clone(),
        format!("#{link}"),
        format!("?{link}"),
        format!(" \n#{link}\t"),
        format!("https://synod.example/#{link}"),
        format!("https://synod.example/a/?{link}"),
        format!("https://synod.example/?{link}&utm=x#"),
        format!("https://synod.example/?utm=x#view=log&{link}&at=5"),
        format!("https://synod.example/?s=1.other#{link}"),
        format!("https://synod.example/?{link}#top"),
    ] {
        assert_eq!(decode(&text), Ok(SavedRun::new("raft")), "{text}");
    }
}

#[test]
fn finds_mangled_link_in_text() {
    let link = format!("https://synod.example/#{}", link());
    let (start, end) = link.split_at(link.len() - 12);
    for text in [
        format!("<{link}>"),
        format!("[run]({link})"),
        format!("“{link}”"),
        format!("\"{link}\","),
        format!("See {link}."),
        format!("_{link}_"),
        format!("{link}A"),
        link.replace('#', "%23").replace('=', "%3D"),
        link.replace('=', "%3d"),
        format!("{start}\n{end}"),
        format!("> {start}\r\n> {end}\r\n> What do you think?"),
        format!("{start}=\n{end} is the link"),
        format!("at 5s: s1 crashed\ndigest 0123\n{link}\n{}", "more\n".repeat(2_000)),
    ] {
        assert_eq!(decode(&text), Ok(SavedRun::new("raft")), "{text}");
        assert!(contains_link(&text));
    }
    assert!(!contains_link("system = \"raft\"\nseeds = 1.5"));
}

#[test]
fn link_ends_with_alphanumeric_character() {
    let mut repaired = 0;
    for seed in 0..2_000_u16 {
        let title = ["", "t", "tt"][usize::from(seed % 3)].to_owned();
        let run = SavedRun { title, seed: seed.into(), ..SavedRun::new("raft") };
        let link = encode(&run);
        assert!(link.ends_with(|c: char| c.is_ascii_alphanumeric()), "{link}");
        assert_eq!(decode(&link), Ok(run.clone()));
        // Older links have no `&end`, so chat programs may mangle them.
        let older = link.strip_suffix("&end").unwrap_or(&link);
        let received = older.strip_suffix(['-', '_']).unwrap_or(older).replace("--", "–");
        repaired += u32::from(received != older);
        assert_eq!(decode(&received), Ok(run), "{received}");
    }
    assert!(20 < repaired, "{repaired} links have such an end or two hyphens");
}

#[test]
fn classifies_invalid_links() {
    let (link, long) = (link(), format!("#s=1.{}", "A".repeat(7_996)));
    let payload = link.len() - "s=1.".len();
    let bad_char = link.replacen("s=1.A", "s=1.~", 1);
    for (text, error) in [
        ("", LinkError::Empty),
        (" \n ", LinkError::Empty),
        ("#", LinkError::Empty),
        ("?", LinkError::Empty),
        ("hello", LinkError::NotALink(5)),
        ("https://synod.example/", LinkError::NotALink(22)),
        ("#view=log", LinkError::NotALink(9)),
        ("#S=1.AAAA", LinkError::NotALink(9)),
        ("#s", LinkError::Truncated { received: 0, expected: None }),
        ("#s=", LinkError::Truncated { received: 0, expected: None }),
        ("#s=1", LinkError::Truncated { received: 1, expected: None }),
        ("#s=1.", LinkError::Truncated { received: 2, expected: None }),
        ("#s=1.AAA", LinkError::Truncated { received: 3, expected: None }),
        (&link[..20], LinkError::Truncated { received: 16, expected: Some(payload) }),
        ("#s=0.AAAA", LinkError::Corrupted(6)),
        ("#s=x.AAAA", LinkError::Corrupted(6)),
        ("#s=-1.AAAA", LinkError::Corrupted(7)),
        ("#s=9999.AAAA", LinkError::Corrupted(9)),
        ("#s=1AAAA", LinkError::Corrupted(5)),
        ("#s=1.A__A", LinkError::Corrupted(4)),
        (&bad_char, LinkError::Corrupted(payload)),
        ("#s=2.A__A", LinkError::Corrupted(4)),
        ("#s=8.AAAA", LinkError::NewerVersion(8)),
        ("#s=117.whatever it is", LinkError::NewerVersion(117)),
        (&long, LinkError::TooLong(8_001)),
        (&"é".repeat(8_001), LinkError::TooLong(8_001)),
    ] {
        assert_eq!(decode(text), Err(error), "{text}");
    }
}

#[test]
fn rejects_malformed_body() {
    let (_, body) = body::to_bytes(&SavedRun::new("raft"));
    assert!(decode(&link_with(STORED, &body)).is_ok());
    assert!(decode(&link_with(DEFLATED, &compress_to_vec(&body, 9))).is_ok());
    let longer = [&body[..], &[0]].concat();
    for bytes in [&[][..], &[0], &body[..body.len() - 1], &longer, &[0xff; 64]] {
        assert_eq!(decode(&link_with(STORED, bytes)), Err(LinkError::Malformed), "{bytes:?}");
    }
    assert_eq!(decode(&link_with(4, &body)), Err(LinkError::Malformed));
    assert_eq!(decode(&link_with(DEFLATED, &body)), Err(LinkError::Malformed));
    let mut unknown_keyword = body;
    unknown_keyword[1] = 0xbf;
    assert_eq!(decode(&link_with(STORED, &unknown_keyword)), Err(LinkError::UnknownKeyword));
}

fn lecture() -> SavedRun {
    let question =
        Action { question: "Who wins?".to_owned(), ..Action::new(Trigger::At(5), "", "") };
    let crash =
        Action { scripted_stop: true, ..Action::new(Trigger::At(6), "crash s1", "It crashes.") };
    SavedRun {
        questions: vec!["Why two?".to_owned(), "Why three?".to_owned()],
        source: "Raft 5.2".to_owned(),
        expect: Some(Expect::Violates("Election Safety".to_owned())),
        script: vec![question, crash],
        ..SavedRun::new("raft")
    }
}

#[test]
fn only_teaching_fields_need_version_2() {
    assert!(link().starts_with("s=1."));
    let plain =
        SavedRun { questions: Vec::new(), source: String::new(), expect: None, ..lecture() };
    for (run, version) in [
        (lecture(), "s=2."),
        (SavedRun { script: plain.script[1..].to_vec(), ..plain.clone() }, "s=2."),
        (SavedRun { script: plain.script[..1].to_vec(), ..plain.clone() }, "s=2."),
        (SavedRun { script: Vec::new(), questions: lecture().questions, ..plain.clone() }, "s=2."),
        (SavedRun { script: Vec::new(), source: lecture().source, ..plain.clone() }, "s=2."),
        (SavedRun { script: Vec::new(), expect: Some(Expect::Holds), ..plain.clone() }, "s=2."),
        (SavedRun { script: vec![Action::new(Trigger::At(5), "heal", "")], ..plain }, "s=1."),
    ] {
        let link = encode(&run);
        assert!(link.starts_with(version), "{link}");
        assert_eq!(decode(&link), Ok(run));
    }
}

#[test]
fn checksum_covers_version() {
    let mut hiding = lecture();
    hiding.presentation.hide = Some(vec![crate::Detail::Logs]);
    for (link, from, to) in [
        (link(), "s=1.", "s=2."),
        (encode(&lecture()), "s=2.", "s=1."),
        (encode(&lecture()), "s=2.", "s=3."),
        (encode(&hiding), "s=3.", "s=2."),
    ] {
        let changed = link.replacen(from, to, 1);
        assert_eq!(decode(&changed), Err(LinkError::Corrupted(link.len() - from.len())));
    }
}

#[test]
fn rejects_invalid_action_references() {
    let (version, full) = body::to_bytes(&lecture());
    assert_eq!((version, body::from_bytes(version, &full)), (Version::Extended, Ok(lecture())));
    let (_, bare) = body::to_bytes(&SavedRun { script: Vec::new(), ..lecture() });
    let (_, plain) = body::to_bytes(&SavedRun::new("raft"));
    let with = |bytes: &[u8]| body::from_bytes(Version::Extended, &[&plain[..], bytes].concat());
    assert_eq!(with(&[0, 0, 0, 0, 0]), Ok(SavedRun::new("raft")));
    for tail in [&[0, 0, 0, 1, 0, 0][..], &[0, 0, 0, 0, 1, 0, 1, b'a'], &[0, 0, 3, 0, 0], &[0; 4]] {
        assert_eq!(with(tail), Err(LinkError::Malformed), "{tail:?}");
    }
    assert_eq!(with(&[6, 0, 0, 0, 0]), Err(LinkError::Malformed), "six questions");
    assert!(body::from_bytes(Version::Extended, &bare).is_ok());
    let twice = |tail: &[u8]| {
        let prefix =
            full.strip_suffix(b"\x01\x01\x01\0\x09Who wins?").expect("one stop, one question");
        body::from_bytes(Version::Extended, &[prefix, tail].concat())
    };
    assert_eq!(twice(&[2, 1, 1, 0]), Err(LinkError::Malformed), "a duplicate stop");
    assert_eq!(twice(&[0, 2, 0, 1, b'a', 0, 1, b'b']), Err(LinkError::Malformed), "two questions");
}

#[test]
fn rejects_oversized_sequence() {
    let (_, mut body) = body::to_bytes(&SavedRun::new("raft"));
    assert_eq!(body[2..5], [0, 0, 0], "no title, no text, no settings");
    body.splice(4..5, [65]);
    body.extend([0; 400]);
    assert_eq!(decode(&link_with(STORED, &body)), Err(LinkError::Malformed));
    body.splice(4..5, [0xff, 0xff, 0xff, 0xff, 0x0f]);
    assert_eq!(decode(&link_with(STORED, &body)), Err(LinkError::Malformed));
}

#[test]
fn rejects_decompression_bomb() {
    for (byte, size, error) in [
        (0xff, BODY_MAX, LinkError::Malformed),
        (0xff, BODY_MAX + 1, LinkError::TooLarge),
        (0, 4 << 20, LinkError::TooLarge),
    ] {
        let bomb = compress_to_vec(&vec![byte; size], 9);
        assert_eq!(decode(&link_with(DEFLATED, &bomb)), Err(error));
    }
}

#[test]
fn decoding_validates_run() {
    let rejects = |field, problem, change: &dyn Fn(&mut SavedRun)| {
        let mut run = SavedRun::new("raft");
        change(&mut run);
        let error = LinkError::Invalid(ValidationError { field, problem });
        assert_eq!(decode(&encode(&run)), Err(error));
    };
    let too_long = Problem::TooLong { length: 81, max: 80 };
    rejects(RunField::Title, too_long, &|run| run.title = "x".repeat(81));
    rejects(RunField::System, Problem::Empty, &|run| run.system.clear());
    rejects(RunField::Until, Problem::TooLate, &|run| run.until_us = u64::MAX);
    let hidden = || Setting { key: "a".to_owned(), value: "\u{202e}b".to_owned() };
    rejects(RunField::SettingValue(0), Problem::Unprintable, &|run| run.config.push(hidden()));
    let crash = |at_us| crate::Intervention { at_us, nth: 0, command: "crash s1".to_owned() };
    let unordered = || vec![crash(2), crash(1)];
    rejects(RunField::Intervention(1), Problem::TooLate, &|run| run.interventions = unordered());
}

#[test]
fn decoding_cleans_text() {
    let mut run = SavedRun::new("raft");
    run.title = " Leader\u{202e}\n\n crash\u{7}".to_owned();
    let trigger = Trigger::When("leader  elected".to_owned());
    let action = Action::new(trigger, " crash   leader ", "It\tcrashes.");
    run.script = vec![Action { scripted_stop: true, ..action }];
    run.source = " Raft\t5.4 ".to_owned();
    let run = decode(&encode(&run)).unwrap();
    assert_eq!((&*run.title, &*run.source), ("Leader crash", "Raft 5.4"));
    assert_eq!(run.script[0].trigger, Trigger::When("leader elected".to_owned()));
    assert_eq!(run.script[0].statement, "crash leader");
    assert_eq!(run.script[0].caption, "It crashes.");
}

#[test]
fn error_messages_are_actionable() {
    let invalid = ValidationError { field: RunField::Title, problem: Problem::Empty };
    for (error, expected) in [
        (LinkError::Truncated { received: 12, expected: Some(34) }, "12 of 34 characters. Ask for"),
        (
            LinkError::Truncated { received: 2, expected: None },
            "only 2 characters. Ask for the whole",
        ),
        (LinkError::Corrupted(77), "its 77 characters were changed"),
        (
            LinkError::NewerVersion(8),
            "version 8, but this build supports only versions up to 7. Open it with",
        ),
        (LinkError::TooLong(9_000), "9000 characters; the maximum is 8000"),
        (LinkError::TooLarge, "64 KiB"),
        (LinkError::Invalid(invalid), "its run is invalid. title: must not be empty"),
    ] {
        assert!(error.to_string().contains(expected), "{error}");
    }
}
