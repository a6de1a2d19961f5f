//! Accepts `redis-cli` lines as tutorials print them, with the address in the prompt or in `-h` and
//! `-p`.

use redis::{Bytes, Command, SENTINEL_PORT, SERVER_PORT, join_line, split_line};
use system_api::{Config, Layout, PastedLine, Syntax, Token, is_dash};

use crate::commands::WORKER_VERBS;
use crate::nodes;

pub(crate) const SYNTAX: Syntax =
    Syntax { programs: &["redis-cli"], has_queue: true, layout, is_data, rewrite };

const VALUE_COMMANDS: [&str; 6] = ["set", "setnx", "setex", "psetex", "eval", "ping"];
const LOCAL_HOSTS: [&str; 3] = ["127.0.0.1", "localhost", "::1"];
/// Local ports count up from the first one, for at most this many nodes.
const PORTS: u16 = 9;

fn layout(line: &str) -> Layout {
    let is_eval = line.split_whitespace().any(|word| word.eq_ignore_ascii_case("eval"));
    if is_eval { Layout::Script } else { Layout::Line }
}

/// Only options precede the command. After it, a dash is data unless it is a minus sign. A sign such
/// as `;` is data only in a command that takes a value.
fn is_data(Token { before, text: word, .. }: Token<'_>) -> bool {
    if word.starts_with([';', '&', '|', '<', '>']) {
        let name = before.split_whitespace().find(|it| Command::is_known(&(*it).into()));
        return name.is_some_and(|name| VALUE_COMMANDS.contains(&name.to_lowercase().as_str()));
    }
    let is_number = word.chars().skip(1).all(|c| c.is_ascii_digit()) && 1 < word.chars().count();
    word.starts_with(is_dash)
        && !is_number
        && before.split_whitespace().any(|it| Command::is_known(&it.into()))
}

fn rewrite(config: &Config, line: PastedLine<'_>) -> Result<String, String> {
    if line.has_comment() {
        let remedy = "Remove # and the text after it, or quote it";
        return Err(format!("The prompt of redis-cli has no comments. {remedy}"));
    }
    // The command parser reports unbalanced quotes.
    let Some(args) = split_line(line.text) else { return Ok(line.text.to_owned()) };
    let (mut host, mut port, mut args) = (None, None, &args[..]);
    while let [flag, value, rest @ ..] = args {
        match &**flag {
            b"-h" => host = Some(value.keyword()),
            b"-p" => port = Some(value.text()),
            _ => break,
        }
        args = rest;
    }
    let Some(name) = args.first().map(Bytes::keyword) else { return Ok(String::new()) };
    if WORKER_VERBS.contains(&name.as_str()) {
        return Ok(line.text.to_owned());
    }
    let config = nodes::core_config(config);
    let has_sentinels = !config.sentinel_ids().is_empty();
    if name == "sentinel" && !has_sentinels {
        return Err("There is no Sentinel. Set deployment = \"sentinel\"".to_owned());
    }
    let node = match (host, port) {
        (Some(host), None) if !LOCAL_HOSTS.contains(&host.as_str()) => Some(host),
        (None, None) if line.has_program => None,
        (None, None) => prompt_node(config, line.prompt)?,
        (host, port) => {
            let node = node_at(host.as_deref().unwrap_or("localhost"), port.as_deref())?;
            Some(node).filter(|node| 1 < config.servers || node != "s1")
        }
    };
    let node = node.or_else(|| (name == "sentinel").then(|| "sen1".to_owned()));
    let option = node.map_or_default(|node| format!("-h {} ", Bytes::from(node)));
    Ok(option + &join_line(&with_master_name(&name, args)?))
}

/// The node that a prompt such as `127.0.0.1:6380>` names. `None` selects the default server.
fn prompt_node(config: &redis::Config, prompt: &str) -> Result<Option<String>, String> {
    let address = prompt.strip_suffix('>').and_then(|it| it.rsplit(' ').next()).unwrap_or_default();
    if address.ends_with("(TX)") || address.ends_with(']') && !address.ends_with("[0]") {
        return Err(format!(
            "{prompt} shows a transaction or a database other than 0, which are not simulated"
        ));
    }
    let address = address.trim_end_matches("[0]").to_lowercase();
    let Some((host, port)) = address.rsplit_once(':').filter(|(_, it)| it.parse::<u16>().is_ok())
    else {
        return Ok(None);
    };
    let node = node_at(host.trim_matches(['[', ']']), Some(port))?;
    let is_other_name = node != "s1" && number_of(&node).is_some();
    Ok((1 < config.servers || is_other_name).then_some(node))
}

/// The name of the node at an address. An unknown host is returned unchanged, for the parser to
/// reject.
fn node_at(host: &str, port: Option<&str>) -> Result<String, String> {
    let number = port.map_or(Some(SERVER_PORT), |port| port.parse().ok());
    let group =
        [("s", SERVER_PORT), ("sen", SENTINEL_PORT)].into_iter().find_map(|(prefix, first)| {
            Some((prefix, number?.checked_sub(first).filter(|offset| *offset < PORTS)? + 1))
        });
    match (group, number_of(host)) {
        (Some((prefix, nth)), _) if LOCAL_HOSTS.contains(&host) => Ok(format!("{prefix}{nth}")),
        (Some((prefix, 1)), Some(nth)) => Ok(format!("{prefix}{nth}")),
        (Some((_, 1)), None) => Ok(host.to_owned()),
        (Some(_) | None, _) => Err(format!(
            "No node listens on {host}:{}. Enter -h s2 or -p 6380 for a server, and -h sen2 or \
             -p 26380 for a Sentinel",
            port.unwrap_or_default()
        )),
    }
}

/// The number in the name of a server or a Sentinel.
fn number_of(host: &str) -> Option<u16> {
    host.strip_prefix("sen").or_else(|| host.strip_prefix('s'))?.parse().ok()
}

/// Rewrites `REPLICAOF 127.0.0.1 6380` as `REPLICAOF s2 6379`.
fn with_master_name(name: &str, args: &[Bytes]) -> Result<Vec<Bytes>, String> {
    match (name, args) {
        ("replicaof" | "slaveof", [command, host, port])
            if LOCAL_HOSTS.contains(&host.keyword().as_str()) =>
        {
            let master = node_at(&host.keyword(), Some(&port.text()))?;
            Ok(vec![command.clone(), master.into(), SERVER_PORT.to_string().into()])
        }
        _ => Ok(args.to_vec()),
    }
}
