//! `synod export`: a deck as a web page.

use std::fs;

use crate::common::Folder;

const MARKUP: &str = "<script>alert(1)</script>";

const DECK: &str = r#"
deck = 1
title = "TEXT"
about = "\" TEXT"

[[slide]]
title = "TEXT"
prose = "First TEXT\n\nSecond"

[[slide]]
title = "Points"
points = ["TEXT"]

[[slide]]
title = "Told twice"
points = ["A quorum is 2f + 1"]
prose = "Any two groups of 2f + 1 overlap, however they are picked."

[[slide]]
id = "quiz"
conclusion = "The conclusion."

[slide.run]
system = "raft"
title = "TEXT"
until = "1s"
action = [
    { at = "300ms", say = "Before TEXT", pause = true },
    { at = "400ms", ask = "Which?", choices = ["TEXT", "Other"], correct = "Other", answer = "The reason." },
    { at = "500ms", say = "The outcome.", pause = true },
]
"#;

fn exported(test: &str, text: &str) -> (Folder, String) {
    let folder = Folder::new(test, &[("talk.toml", &DECK.replace("TEXT", text))]);
    folder.synod("export talk.toml -o site --base https://example.org/talk").assert_status(0);
    let page = fs::read_to_string(folder.0.join("site/index.html")).unwrap();
    (folder, page)
}

#[test]
#[ignore = "slow: exports or plays whole decks"]
fn text_stays_text() {
    let (_, page) = exported("export-text", MARKUP);
    assert!(!page.contains(MARKUP) && page.contains("&lt;script&gt;alert(1)"), "{page}");
    assert_eq!(page.matches("<script").count(), 1);
}

#[test]
#[ignore = "slow: exports or plays whole decks"]
fn figure_starts_at_its_first_stop_and_alone_has_the_question() {
    let (_, page) = exported("export-answer", "plain");
    assert!(page.contains("<p>First plain</p><p>Second</p>"));
    assert!(page.contains(r#"<link rel="canonical" href="https://example.org/talk/">"#));
    let parts: Vec<&str> = page.split(r#"<figure class="stops""#).collect();
    let [before, rest] = parts[..] else { panic!("{} figures", parts.len() - 1) };
    assert!(!before.contains("Before plain"));

    let (figure, rest) = rest.split_once("</figure>").unwrap();
    assert!(figure.contains(r#"aria-label="Stop 1 of 3: Before plain" checked"#), "{figure}");
    assert!(figure.contains("Which?") && figure.contains("The reason."));
    assert!(!rest.contains("Which?") && !rest.contains("The reason."));
    for text in ["The outcome.", "<svg", "The conclusion."] {
        assert!(rest.contains(text), "{text}");
    }
    assert!(before.contains("2f\u{a0}+\u{a0}1") && !before.contains("A quorum is"), "{before}");
}

#[test]
#[ignore = "slow: exports or plays whole decks"]
fn outcomes_of_a_slider_follow_the_question() {
    let slider = "slider = { setting = 'servers', values = ['3', '5'] }\nconclusion =";
    let deck = DECK.replace("conclusion =", slider);
    let folder = Folder::new("export-slider", &[("talk.toml", &deck)]);
    folder.synod("export talk.toml -o site").assert_status(0);
    let page = fs::read_to_string(folder.0.join("site/index.html")).unwrap();
    let (_, after_answer) = page.rsplit_once("The reason.").unwrap();
    assert!(after_answer.contains(r#"<dl class="outcomes">"#));
}

#[test]
#[ignore = "slow: exports or plays whole decks"]
fn addresses_are_links_and_a_term_is_marked_once() {
    let (_, page) = exported("export-links", "A quorum (https://a.org/?lease=1&b).");
    let link = r#"href="https://a.org/?lease=1&amp;b""#;
    assert_eq!(page.matches(link).count(), 2, "in the prose and in the point");
    assert_eq!(page.matches(r#"<button class="term""#).count(), 1);
    assert!(page.contains(r#"popover="auto"><b>Quorum.</b> A set of nodes"#));
}

#[test]
#[ignore = "slow: exports or plays whole decks"]
fn arabic_runs_from_the_right_after_a_name() {
    let (_, page) = exported("export-arabic", "s1 أصبح قائدًا");
    for tag in ["<h1", "<h2", "<ul", r#"<p class="caption""#] {
        assert!(page.contains(&format!(r#"{tag} dir="rtl">"#)), "{tag}");
    }
    assert!(page.contains("<p>The conclusion.</p>"));
}

#[test]
#[ignore = "slow: lays out many pictures"]
fn preview_names_only_a_picture_that_exists() {
    let (folder, page) = exported("export-preview", "plain");
    assert!(page.contains(r#"<meta property="og:url" content="https://example.org/talk/">"#));
    assert!(page.contains(r#"<meta property="og:type" content="article">"#));
    assert!(!page.contains("og:image") && !page.contains("<footer"));

    folder.write("site/preview.png", "");
    folder.synod("export talk.toml -o site --base https://example.org/talk").assert_status(0);
    let page = fs::read_to_string(folder.0.join("site/index.html")).unwrap();
    assert!(page.contains(r#""og:image" content="https://example.org/talk/preview.png""#));
}

#[test]
#[ignore = "slow: exports or plays whole decks"]
fn replaces_only_its_own_page() {
    let (folder, _) = exported("export-again", "plain");
    folder.synod("export talk.toml -o site").assert_status(0);
    folder.write("site/index.html", "Mine");
    folder.synod("export talk.toml -o site").assert_error("is not an earlier export");
    assert_eq!(fs::read_to_string(folder.0.join("site/index.html")).unwrap(), "Mine");
}

#[test]
#[ignore = "slow: exports or plays whole decks"]
fn mistakes_get_messages() {
    let folder = Folder::new("export-mistakes", &[("file", "")]);
    for (line, message) in [
        ("export duel -o site", "takes a deck"),
        ("export paxos -o file", "Cannot write"),
        ("export paxos -o site --base example.org", "enter an address such as"),
        ("export --course -o site --source ada/synod", "enter the address of a repository"),
    ] {
        folder.synod(line).assert_error(message);
    }
}
