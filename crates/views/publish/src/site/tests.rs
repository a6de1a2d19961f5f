//! The tags and links that depend on the addresses of a build.

use super::*;

fn published() -> Addresses {
    Addresses {
        site: Some("https://example.org/a&b".parse().unwrap()),
        source: Some("github.com/ada/synod".parse().unwrap()),
    }
}

/// The home page's pieces, the page for teachers, and an article with nothing to draw.
fn pages(addresses: &Addresses) -> [String; 3] {
    let deck = run_format::deck::read("deck = 1\n[[slide]]\ntitle = 'Hello'").unwrap();
    let home = home::pieces(addresses).map(|piece| piece.text).concat();
    [home, teachers::page(addresses), lesson("hello", &deck, None, addresses)]
}

#[test]
fn each_page_names_its_address_and_its_picture() {
    let expected = [("", "home"), ("teach/", "home"), ("learn/hello/", "deck.hello")];
    for (page, (path, picture)) in pages(&published()).iter().zip(expected) {
        let site = "https://example.org/a&amp;b/";
        for tag in [
            format!(r#"<meta property="og:url" content="{site}{path}">"#),
            format!(r#"<meta property="og:image" content="{site}posters/{picture}.png">"#),
            r#"<a href="https://github.com/ada/synod">Source</a>"#.to_owned(),
        ] {
            assert!(page.contains(&tag), "{path} lacks {tag}");
        }
    }
}

#[test]
fn without_addresses_no_page_names_another_host() {
    for page in pages(&Addresses::default()) {
        assert!(!page.contains("://") && !page.contains("og:image"), "{page}");
    }
}

#[test]
fn links_to_the_manual_name_its_files_and_headings() {
    let repository = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
    let page = teachers::page(&published());
    let links: Vec<&str> = page.split("/blob/HEAD/").skip(1).collect();
    assert_eq!(links.len(), 5);
    for link in links.iter().filter_map(|rest| rest.split('"').next()) {
        let (path, anchor) = link.split_once('#').unwrap_or((link, ""));
        let text = std::fs::read_to_string(repository.join(path)).expect(link);
        assert!(text.to_lowercase().contains(&format!("# {anchor}")), "{link}");
    }
}
