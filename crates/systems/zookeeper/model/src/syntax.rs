//! Accepts `zkCli` lines as they are pasted from tutorials.

use run_format::check::collapse_spaces;
use system_api::{Config, Layout, PastedLine, Syntax, Token, is_dash};

pub(crate) const SYNTAX: Syntax = Syntax {
    programs: &["zkCli.sh", "zkCli.cmd", "zkCli"],
    has_queue: true,
    layout,
    is_data,
    rewrite,
};

fn layout(line: &str) -> Layout {
    let mut before_path = line.split_whitespace().take_while(|it| !it.starts_with('/'));
    if before_path.any(|it| it.eq_ignore_ascii_case("multi")) { Layout::List } else { Layout::Line }
}

/// The data of a znode is the rest of the line. Only quotes around all of it, and options after
/// it, are syntax.
fn is_data(Token { before, text: token, after }: Token<'_>) -> bool {
    // Each operation of `multi` has its own path. Before a sign, an earlier `;` was data.
    let is_sign = token.starts_with([';', '&', '|', '<', '>']);
    let operation = if is_sign { before } else { before.rsplit(';').next().unwrap_or_default() };
    let mut since_path = operation.split_whitespace().skip_while(|it| !it.starts_with('/'));
    if since_path.next().is_none() {
        return false;
    }
    match (token.strip_prefix(is_dash), since_path.last()) {
        (Some(_), Some("-v" | "-t")) => false,
        (Some(name), _) => name.len() != 1 || !"sectvwRma".contains(name),
        // A `;` that ends the path or an option ends the command.
        (None, last) if token == ";" => {
            last.map_or(before.ends_with(' '), |it| !it.starts_with(is_dash))
        }
        (None, None) => {
            let after = after.trim_start();
            !(after.is_empty() || after.starts_with(';') || after.starts_with(is_dash))
        }
        (None, Some(_)) => true,
    }
}

fn rewrite(config: &Config, line: PastedLine<'_>) -> Result<String, String> {
    // Quoted data keeps its spaces, so the line is split at single ones.
    let text = collapse_spaces(line.text);
    let mut tokens: Vec<&str> = text.split(' ').collect();
    let in_prompt = line.prompt.strip_prefix("[zk:").and_then(|it| it.split('(').next());
    let address = if let ["-server" | "--server", address, ..] = tokens[..] {
        tokens.drain(..2);
        Some(address)
    } else {
        in_prompt.map(str::trim)
    };
    if let Some(address) = address.filter(|address| names_one_server(config, address)) {
        return Err(format!(
            "A client chooses its server itself. Remove {address}, and move it with connect s2"
        ));
    }
    // `zkCli` removes the quotes around a path.
    if let Some(path) =
        tokens.iter_mut().find(|it| it.trim_start_matches(['"', '\'']).starts_with('/'))
    {
        let strip = |quote| path.strip_prefix(quote)?.strip_suffix(quote);
        let unquoted = strip('"').or_else(|| strip('\''));
        if unquoted.is_some_and(|it| it.ends_with(';')) {
            return Err("A path cannot end with ;, which separates commands".to_owned());
        }
        *path = unquoted.unwrap_or(path);
    }
    Ok(tokens.join(" "))
}

/// Whether an address means one particular server, rather than the ensemble.
fn names_one_server(config: &Config, address: &str) -> bool {
    let (host, port) = address.rsplit_once(':').unwrap_or((address, "2181"));
    let is_chroot = address.contains('/');
    is_chroot || !address.contains(',') && (port != "2181" || config.roster.node(host).is_some())
}
