//! Nothing that the command prints or writes for an audience has a speaker note or a solution.

use crate::common::{Folder, synod};

/// It stands in every note and every solution.
const MARKER: &str = "zebra";

const CHALLENGE: &str = r#"system = "raft"
until = "1s"
config = { servers = 3, bug = "second-vote" }
action = [
    { at = "1us", do = "whiteboard" },
    { when = "immediately", ask = "Task: Two leaders.", moves = ["timeout", "put"], solution = [
        "timeout s1 heard by s2", "c1 put x zebra to s1 heard by nobody", "timeout s3 heard by s2",
    ] },
    { when = "election safety violated", say = "Two.", pause = true },
]
"#;

fn folder(name: &str) -> Folder {
    let comparison = format!("system = 'raft'\nuntil = '10ms'\n[with]\n{CHALLENGE}");
    let slide = |id: &str, run: &str| format!("[[slide]]\nid = '{id}'\n[slide.run]\n{run}");
    let second_only = slide("pair", &comparison.replace("[with]", "[slide.run.with]"));
    let card = format!("[[slide]]\ntitle = 'Welcome'\nnotes = '{MARKER}'\n");
    let files = [
        ("task.toml", CHALLENGE),
        ("pair.toml", &comparison),
        ("deck.toml", &format!("deck = 1\n{card}{}", slide("task", CHALLENGE))),
        ("deck-of-pair.toml", &format!("deck = 1\n{second_only}")),
    ];
    Folder::new(name, &files)
}

/// A text, followed by the file of each link in it.
fn with_contents_of_links(text: &str) -> (String, usize) {
    let words = text.split(|sign: char| sign.is_whitespace() || sign == '"');
    let links = words.filter_map(|word| Some(&word[word.find("#s=").or(word.find("#d="))?..]));
    let files: Vec<String> =
        links.map(|link| synod(&["show", link], "").assert_status(0).stdout).collect();
    (format!("{text}{}", files.concat()), files.len())
}

#[test]
#[ignore = "slow: calls the command for each kind of output"]
fn marker_is_only_in_what_the_author_asks_for() {
    let folder = folder("audience");
    let runs = ["task.toml", "pair.toml", "deck.toml --slide task"];
    let mut lines = vec!["reach task.toml".to_owned(), "reach task.toml --json".to_owned()];
    for source in runs.into_iter().chain(["deck.toml", "deck-of-pair.toml"]) {
        for (command, has_marker) in
            [("link --notes", true), ("show", true), ("show --audience", false)]
        {
            let output = folder.synod(&format!("{command} {source}")).assert_status(0);
            let (text, _) = with_contents_of_links(&output.stdout);
            assert_eq!(text.contains(MARKER), has_marker, "{command} {source}:\n{text}");
        }
        lines.extend(["link", "run", "run --json"].map(|command| format!("{command} {source}")));
    }
    lines.extend(runs.map(|source| format!("run {source} --trace -")));
    for line in lines {
        let output = folder.synod(&line).assert_status(0);
        let (text, links) = with_contents_of_links(&(output.stdout + &output.stderr));
        assert!(links > 0 && !text.contains(MARKER), "{line}:\n{text}");
    }
}

#[test]
#[ignore = "slow: exports a deck"]
fn article_has_no_marker() {
    let folder = folder("audience-article");
    folder.synod("export deck.toml -o site").assert_status(0);
    let article = std::fs::read_to_string(folder.0.join("site/index.html")).unwrap();
    let (text, _) = with_contents_of_links(&article.replace("&amp;", "&"));
    assert!(text.contains("Two leaders") && !text.contains(MARKER));
}

#[test]
fn only_a_reader_passes_on_their_moves() {
    let attempt = "intervention = [{ at = '20us', do = 'timeout s1 heard by s2' }]";
    let own = format!("{CHALLENGE}{attempt}");
    let readers = synod(&["show", "-", "--audience"], CHALLENGE).stdout
        + "[[intervention]]\nat = '20us'\ndo = 'timeout s1 heard by s2'";
    for (file, has_move) in [(own, false), (readers, true)] {
        let copy = synod(&["show", "-", "--audience"], &file).assert_status(0).stdout;
        assert_eq!(copy.contains("heard by"), has_move, "{copy}");
    }
}

#[test]
fn copy_lacks_what_follows_from_an_attempt() {
    let moves = "intervention = [{ at = '20us', do = 'timeout s1 heard by s2' }]\n";
    let without_solution: String =
        CHALLENGE.replace("solution = [", "hints = [").replace("heard by", "to");
    for file in [
        format!("expect = 'violates Election Safety'\n{CHALLENGE}{moves}"),
        format!("{CHALLENGE}{moves}[with]\nsystem = 'raft'\n{moves}"),
        format!(
            "deck = 1\n[[slide]]\n[slide.run]\n{without_solution}{moves}moment = {{ at = '1us', nth = 1, digest = '0000' }}"
        ),
    ] {
        let copy = synod(&["show", "-", "--audience"], &file).assert_status(0).stdout;
        assert!(!copy.contains("heard by") && !copy.contains("violates"), "{copy}");
    }
}
