//! Where a site and its source are published, read from addresses as people paste them.

use std::fmt;
use std::str::FromStr;

/// What a build has been told about its publication.
#[derive(Clone, Debug, Default)]
pub struct Addresses {
    /// Chat previews and the sitemap need it, because they take no relative address.
    pub site: Option<FolderUrl>,
    /// Without it, no page links to the source or to the manual.
    pub source: Option<Repository>,
}

/// The full address of a published folder. It ends with a slash.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FolderUrl(String);

impl FromStr for FolderUrl {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let url = Url::parse(unquote(text)).filter(Url::is_web);
        let url = url.ok_or("enter an address such as https://example.org/talk/")?;
        let path = url.path.strip_suffix("/index.html").unwrap_or(url.path);
        Ok(Self(format!("{}://{}{path}/", url.scheme, url.host)))
    }
}

impl fmt::Display for FolderUrl {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.0)
    }
}

/// The web pages of a Git repository that has Synod's source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repository {
    url: String,
    /// What stands between its address and the path of a file. Each kind of host has its own.
    file_route: Option<&'static str>,
}

impl Repository {
    /// The address of its front page.
    pub(super) fn url(&self) -> &str {
        &self.url
    }

    /// The page of a file on the default branch. `None` on an unknown kind of host.
    pub(super) fn file(&self, path: &str) -> Option<String> {
        Some(format!("{}/{}/{path}", self.url, self.file_route?))
    }
}

impl FromStr for Repository {
    type Err = &'static str;

    /// Takes the address of any page of the repository, or one from which Git clones it.
    fn from_str(text: &str) -> Result<Self, Self::Err> {
        const ERROR: &str =
            "enter the address of a repository, such as https://github.com/OWNER/synod";
        let text = match unquote(text) {
            text if text.contains("://") => text.to_owned(),
            text if text.starts_with("git@") => format!("ssh://{}", text.replacen(':', "/", 1)),
            text => format!("https://{text}"),
        };
        let url = Url::parse(&text).ok_or(ERROR)?;
        let (scheme, host) = match url.scheme.as_str() {
            // The port of a clone's address is not that of the web pages.
            "ssh" | "git" => ("https", url.host_name()),
            scheme if url.is_web() => (scheme, url.host.as_str()),
            _ => return Err(ERROR),
        };
        let is_on = |forge: &str| host.split('.').any(|label| label == forge);
        let mut segments: Vec<&str> = url.path.split('/').skip(1).collect();
        let (length, file_route) = if is_on("github") {
            (2, Some("blob/HEAD"))
        } else if is_on("gitlab") {
            // Groups can be nested, so a dash marks the end of the repository's name.
            let dash = segments.iter().position(|segment| *segment == "-");
            (dash.unwrap_or(segments.len()).max(2), Some("-/blob/HEAD"))
        } else {
            (segments.len().max(1), None)
        };
        // `OWNER/synod` names no host, and `OWNER.github.io` has sites.
        if segments.len() < length || !host.contains('.') || is_on("io") && file_route.is_some() {
            return Err(ERROR);
        }
        segments.truncate(length);
        let path = segments.join("/");
        let path = path.strip_suffix(".git").unwrap_or(&path);
        Ok(Self { url: format!("{scheme}://{host}/{path}"), file_route })
    }
}

/// The parts of an address that may be published: all but its credentials, query and fragment.
struct Url<'a> {
    scheme: String,
    /// With the port, if it has one.
    host: String,
    /// Empty, or with a slash at its start and none at its end.
    path: &'a str,
}

impl<'a> Url<'a> {
    fn parse(text: &'a str) -> Option<Self> {
        let (scheme, rest) = text.split(['?', '#']).next()?.split_once("://")?;
        let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
        let host = authority.rsplit('@').next()?.to_lowercase();
        let url = Self { scheme: scheme.to_lowercase(), host, path: path.trim_end_matches('/') };
        let is_plain = !rest.contains(|sign: char| sign.is_whitespace() || "\"<>\\".contains(sign));
        let has_host = url.host.starts_with(|sign: char| sign.is_alphanumeric() || sign == '[');
        (is_plain && has_host).then_some(url)
    }

    fn is_web(&self) -> bool {
        self.scheme == "https" || self.scheme == "http"
    }

    fn host_name(&self) -> &str {
        self.host.split_once(':').map_or(&self.host, |(name, _)| name)
    }
}

/// An address without the spaces, quotes or angle brackets that were copied with it.
fn unquote(text: &str) -> &str {
    text.trim_matches(|sign: char| sign.is_whitespace() || "\"'<>".contains(sign))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn folder_ends_with_one_slash() {
        for text in [
            "https://example.org/talk",
            " <HTTPS://Example.org/talk//> ",
            "https://example.org/talk/index.html",
            "https://example.org/talk/?utm=1#deck=raft",
            "https://me:secret@example.org/talk/",
        ] {
            let folder: FolderUrl = text.parse().unwrap();
            assert_eq!(folder.to_string(), "https://example.org/talk/", "{text}");
        }
        for text in
            ["", "example.org", "https://", "https:///a", "ftp://a.org", "https://a.org/b c"]
        {
            assert!(text.parse::<FolderUrl>().is_err(), "{text}");
        }
    }

    #[test]
    fn repository_is_read_from_any_of_its_addresses() {
        for text in [
            "github.com/ada/synod/",
            "https://github.com/ada/synod.git\n",
            "https://github.com/ada/synod/tree/main/docs",
            "https://github.com/ada/synod?tab=readme-ov-file#manual",
            "https://token@github.com/ada/synod",
            "git@github.com:ada/synod.git",
            "ssh://git@github.com:22/ada/synod.git",
        ] {
            let repository: Repository = text.parse().unwrap();
            assert_eq!(repository.url(), "https://github.com/ada/synod", "{text}");
        }
        for text in [
            "",
            "ada/synod",
            "../synod",
            "https://github.com/ada",
            "https://ada.github.io/synod/learn/",
            "https://example.org",
            "javascript:alert(1)",
            "file://example.org/synod",
            "https://example.org/a\"b",
        ] {
            assert!(text.parse::<Repository>().is_err(), "{text}");
        }
    }

    #[test]
    fn files_are_linked_only_on_known_hosts() {
        for (text, file) in [
            ("github.com/a/b", Some("https://github.com/a/b/blob/HEAD/x.md")),
            (
                "gitlab.example.edu/a/b/c/-/tree/main",
                Some("https://gitlab.example.edu/a/b/c/-/blob/HEAD/x.md"),
            ),
            ("git.example.org/synod", None),
        ] {
            assert_eq!(text.parse::<Repository>().unwrap().file("x.md").as_deref(), file);
        }
    }
}
