//! The interface of a node as TypeScript declarations, for other editors and for completion.

/// The text of the type file.
pub const TYPES: &str = include_str!("../node.d.ts");

/// The same for the interface of a problem. It needs the types of [`TYPES`].
pub const PROBLEM_TYPES: &str = include_str!("../problem.d.ts");

/// The name under which users save it. As `node.d.ts`, it would hide a `node.js` from TypeScript.
pub const TYPES_FILE: &str = "synod.d.ts";

/// A property or a method of an interface in [`TYPES`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Member {
    /// Its name: `send`.
    pub name: &'static str,
    /// Its parameters and its type: `(to: string, message: Message): void`, `: string`.
    pub signature: &'static str,
    /// Its description.
    pub about: &'static str,
}

/// The members of `node`, or of what these properties lead to from it: `["disk"]`.
pub fn node_members(path: &[&str]) -> Vec<Member> {
    path.iter().fold(members("SynodNode"), |all, name| {
        let property = all.iter().find(|member| member.name == *name);
        property.and_then(|it| it.signature.strip_prefix(": ")).map_or_default(members)
    })
}

/// The members of an interface. The file has each on one line, below a comment of one line.
fn members(interface: &str) -> Vec<Member> {
    let header = format!("interface {interface} {{");
    let lines = TYPES.lines().skip_while(|line| *line != header).skip(1);
    let lines: Vec<&str> = lines.take_while(|line| *line != "}").map(str::trim).collect();
    let member = |pair: &[&'static str]| {
        let about = pair[0].strip_prefix("/** ")?.strip_suffix(" */")?;
        let declaration = pair[1].trim_start_matches("readonly ").strip_suffix(';')?;
        let (name, signature) = declaration.split_at(declaration.find(['(', ':'])?);
        Some(Member { name, signature, about })
    };
    lines.windows(2).filter_map(member).collect()
}
