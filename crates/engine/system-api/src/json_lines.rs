//! Reads JSON lines leniently, as people save and paste them.

/// The object on a line. None for an empty line, a comment, the brackets of a list, and the fences of
/// Markdown around it.
pub fn object(line: &str) -> Option<&str> {
    let line = line.trim_matches(|c: char| c.is_whitespace() || c == '\u{feff}');
    let line = line.strip_prefix('[').unwrap_or(line).trim_start();
    let line = line.strip_suffix(',').unwrap_or(line);
    let line = if line.ends_with("}]") { &line[..line.len() - 1] } else { line };
    let is_ignored =
        line.is_empty() || line == "]" || line.starts_with("//") || line.starts_with("```");
    (!is_ignored).then_some(line)
}

#[cfg(test)]
mod tests {
    use super::object;

    #[test]
    fn skips_comments_and_fences() {
        let text = "```json\n// mine\n[{\"a\": [1]},\n\n  {\"b\": [2]},\r\n{\"c\": [3]}]\n]\n```";
        let objects: Vec<&str> = text.lines().filter_map(object).collect();
        assert_eq!(objects, ["{\"a\": [1]}", "{\"b\": [2]}", "{\"c\": [3]}"]);
    }
}
