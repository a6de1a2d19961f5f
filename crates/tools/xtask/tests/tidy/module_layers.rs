//! The modules of the page, of the command and of `playback` depend on each other in one direction.
//! The root of each crate explains its layers. Tests may use any module, because they build their
//! fixtures with the upper ones.

use std::collections::{BTreeMap, BTreeSet};

use proc_macro2::TokenTree;

use super::tokens::{self, braces, is, without_tests};
use super::{File, assert_no_errors, sources};

/// A crate whose top modules are layers.
struct Layered {
    /// The folder of its sources.
    folder: &'static str,
    /// Each may use only those before it.
    layers: &'static [&'static str],
    /// How far down siblings must not use each other. 2 stands for the modules of a layer.
    acyclic_depth: usize,
}

const PAGE: Layered = Layered {
    folder: "web/src/",
    layers: &["base", "ports", "ui", "pane", "session", "features", "workspace", "tools", "app"],
    acyclic_depth: usize::MAX,
};

const COMMAND: Layered = Layered {
    folder: "crates/cli/src/",
    layers: &["base", "output", "limits", "input", "reports", "commands"],
    acyclic_depth: usize::MAX,
};

const PLAYBACK: Layered = Layered {
    folder: "crates/engine/playback/src/",
    layers: &[
        "membership",
        "input",
        "wording",
        "observe",
        "timeline",
        "story",
        "views",
        "write",
        "solver",
        "simulation",
        "explain",
        "present",
    ],
    acyclic_depth: 2,
};

/// The segments of a path after `crate`.
type Path = Vec<String>;

/// A path in the source.
struct Reference {
    /// The module that contains it.
    from: Path,
    to: Path,
    /// The name under which `use` imports it.
    name: String,
}

/// Collects the paths in a module that begin with `crate`, `super` or `self`, or follow `use`.
fn scan(tokens: &[TokenTree], module: &Path, references: &mut Vec<Reference>) {
    for (index, token) in tokens.iter().enumerate() {
        let follows =
            |text, distance| index.checked_sub(distance).is_some_and(|at| is(&tokens[at], text));
        if let TokenTree::Group(group) = token {
            let mut inner = module.clone();
            if follows("mod", 2) {
                inner.push(tokens[index - 1].to_string());
            }
            scan(&without_tests(group.stream()), &inner, references);
            continue;
        }
        let is_first_segment = ["crate", "super", "self"].iter().any(|it| is(token, it))
            && after_separator(&tokens[index + 1..]).is_some()
            && !(follows(":", 1) && follows(":", 2));
        if is_first_segment || follows("use", 1) {
            // A path into another crate ends up below its own module, where no rule applies.
            read_tree(&tokens[index..], module.clone(), module, references);
        }
    }
}

/// The rest of a path, if `::` comes next.
fn after_separator(tokens: &[TokenTree]) -> Option<&[TokenTree]> {
    let [first, second, rest @ ..] = tokens else { return None };
    (is(first, ":") && is(second, ":")).then_some(rest)
}

/// Appends the segments at the start of `tokens` to a path, with one result for each branch.
fn read_tree(tokens: &[TokenTree], mut path: Path, from: &Path, references: &mut Vec<Reference>) {
    let [first, rest @ ..] = tokens else { return };
    if let Some(group) = braces(first) {
        for branch in group.split(|it| is(it, ",")) {
            read_tree(branch, path.clone(), from, references);
        }
        return;
    }
    match first.to_string().as_str() {
        "crate" => path.clear(),
        "super" => _ = path.pop(),
        "self" | "*" => {}
        segment => path.push(segment.to_owned()),
    }
    if let Some(rest) = after_separator(rest) {
        return read_tree(rest, path, from, references);
    }
    let name = match rest {
        [keyword, alias, ..] if is(keyword, "as") => alias.to_string(),
        _ => path.last().cloned().unwrap_or_default(),
    };
    references.push(Reference { from: from.clone(), to: path, name });
}

/// The module of a Rust file, if it is in this folder of sources.
fn module_of(file: &File, folder: &str) -> Option<Path> {
    let path = file.path.strip_prefix(folder)?.strip_suffix(".rs")?;
    Some(
        path.split('/')
            .filter(|it| !matches!(*it, "main" | "lib" | "mod"))
            .map(str::to_owned)
            .collect(),
    )
}

/// The modules of a crate, and the paths in them.
struct Graph {
    modules: BTreeSet<Path>,
    references: Vec<Reference>,
}

impl Graph {
    fn read(files: &[File], folder: &str) -> Self {
        let mut graph = Self { modules: BTreeSet::new(), references: Vec::new() };
        for (module, file) in files.iter().filter_map(|it| Some((module_of(it, folder)?, it))) {
            let tokens = tokens::of_file(file);
            if !tokens.is_empty() {
                scan(&tokens, &module, &mut graph.references);
                graph.modules.insert(module);
            }
        }
        graph
    }

    /// Finds the modules outside the layers, and the paths that lead to a higher one.
    fn upward_errors(&self, layers: &[&str]) -> BTreeSet<String> {
        let rank =
            |path: &Path| layers.iter().position(|it| path.first().is_some_and(|top| top == it));
        let mut errors = BTreeSet::new();
        for module in self.modules.iter().filter(|it| !it.is_empty() && rank(it).is_none()) {
            errors.insert(format!("{} is in no layer", module.join("::")));
        }
        for Reference { from, to, .. } in &self.references {
            // The root of the crate is above all layers.
            if rank(from).is_some_and(|own| rank(to).is_none_or(|other| own < other)) {
                errors.insert(format!("{} must not use crate::{}", from.join("::"), to.join("::")));
            }
        }
        errors
    }

    /// The modules that a path uses, among the siblings of the module at this depth.
    fn siblings_used(
        &self,
        Reference { from, to, .. }: &Reference,
        depth: usize,
    ) -> Vec<&[String]> {
        let parent = &from[..depth - 1];
        let Some(below) = to.strip_prefix(parent) else { return Vec::new() };
        // The parent may have imported the name. A glob or an alias of it reaches all such names.
        let imports = self.references.iter().filter(|it| {
            it.from == parent
                && it.to.starts_with(parent)
                && below.first().is_none_or(|name| *name == it.name)
        });
        let paths = imports.map(|it| &it.to).chain([to]);
        let modules = paths.filter_map(|path| self.modules.get(path.get(..depth)?));
        modules.map(Vec::as_slice).filter(|it| !from.starts_with(it)).collect()
    }

    /// Finds the sibling modules that use each other, directly or through further siblings.
    fn cycle_errors(&self, depth_max: usize) -> BTreeSet<String> {
        let mut uses: BTreeMap<&[String], BTreeSet<&[String]>> = BTreeMap::new();
        for reference in &self.references {
            for depth in 2..=reference.from.len().min(depth_max) {
                let siblings = self.siblings_used(reference, depth);
                uses.entry(&reference.from[..depth]).or_default().extend(siblings);
            }
        }
        let mut errors = BTreeSet::new();
        for (module, used) in &uses {
            for other in used.iter().filter(|other| reachable(&uses, other).contains(module)) {
                let [module, other] = [module, other].map(|it| it.join("::"));
                errors.insert(format!("{module} uses {other}, in a cycle"));
            }
        }
        errors
    }
}

fn reachable<T: Copy + Ord>(edges: &BTreeMap<T, BTreeSet<T>>, start: &T) -> BTreeSet<T> {
    let mut seen = BTreeSet::new();
    let mut pending = vec![*start];
    while let Some(node) = pending.pop() {
        pending.extend(edges.get(&node).into_iter().flatten().filter(|it| seen.insert(**it)));
    }
    seen
}

impl Layered {
    fn errors(&self, files: &[File]) -> Vec<String> {
        let graph = Graph::read(files, self.folder);
        graph
            .upward_errors(self.layers)
            .into_iter()
            .chain(graph.cycle_errors(self.acyclic_depth))
            .collect()
    }

    /// Checks the real sources, in which every layer must exist.
    fn check(&self) {
        let files = sources();
        let modules: Vec<Path> =
            files.iter().filter_map(|file| module_of(file, self.folder)).collect();
        for layer in self.layers {
            let exists = modules.iter().any(|module| module == &[*layer]);
            assert!(exists, "{} has no module {layer}", self.folder);
        }
        assert_no_errors(&self.errors(&files));
    }

    /// The errors if the crate had only these files.
    fn errors_in(&self, files: &[(&str, &str)]) -> Vec<String> {
        let file = |(path, text): &(&str, &str)| File {
            path: format!("{}{path}", self.folder),
            text: (*text).to_owned(),
        };
        self.errors(&files.iter().map(file).collect::<Vec<_>>())
    }
}

#[test]
fn page_modules_depend_in_one_direction() {
    PAGE.check();
}

#[test]
fn command_modules_depend_in_one_direction() {
    COMMAND.check();
}

#[test]
fn playback_modules_depend_in_one_direction() {
    PLAYBACK.check();
}

#[test]
fn command_has_its_own_layers() {
    let errors = COMMAND.errors_in(&[
        ("commands/run.rs", "use crate::input::source;"),
        ("input/source.rs", "use crate::commands::run;"),
        ("limits/memory.rs", "use crate::Failure;"),
    ]);
    assert_eq!(
        errors,
        [
            "input::source must not use crate::commands::run",
            "limits::memory must not use crate::Failure",
        ]
    );
}

#[test]
fn every_form_of_upward_path_is_found() {
    for text in [
        "use crate::app::App;",
        "pub(crate) use crate::{base::Direction, app::{App as Root}};",
        "use {std::rc::Rc, crate::app::App};",
        "use super::super::app::App;",
        "use super::{slot::Slot, super::app::App};",
        "fn f(app: &crate::app::App) {}",
        "fn f() -> Html { html! { <crate::app::App /> } }",
        "#[cfg(test)] mod tests; struct S { app: crate::app::App }",
    ] {
        let errors = PAGE.errors_in(&[("ui/menu.rs", text)]);
        assert_eq!(errors, ["ui::menu must not use crate::app::App"], "{text}");
    }
    let inline = PAGE.errors_in(&[("ui.rs", "mod inner { use super::super::app; }")]);
    assert_eq!(inline, ["ui::inner must not use crate::app"]);
    for text in ["use crate::*;", "use super as root;"] {
        assert_eq!(PAGE.errors_in(&[("ui.rs", text)]), ["ui must not use crate::"], "{text}");
    }
    assert_eq!(PAGE.errors_in(&[("extra.rs", "struct S;")]), ["extra is in no layer"]);
}

#[test]
fn downward_paths_comments_and_tests_are_allowed() {
    for text in [
        "use crate::ports::events; use super::slot::Slot; pub(crate) fn f(&self) {}",
        "/// See [`crate::app`].\nconst TEXT: &str = \"crate::app\"; // crate::app",
        "#[cfg(test)] mod tests { use crate::app::App; }",
        "mod inner { use super::super::app; }",
    ] {
        assert_no_errors(&PAGE.errors_in(&[("ui/menu.rs", text)]));
    }
}

#[test]
fn cycles_between_siblings_are_found() {
    let errors_with = |text| {
        PAGE.errors_in(&[
            ("ui.rs", "use a::A as Renamed; struct Own;"),
            ("ui/a.rs", "use super::b::B;"),
            ("ui/b.rs", "use crate::ui::c::C;"),
            ("ui/c.rs", "mod inner;"),
            ("ui/c/inner.rs", text),
        ])
    };
    let cycle = [("a", "b"), ("b", "c"), ("c", "a")]
        .map(|(from, to)| format!("ui::{from} uses ui::{to}, in a cycle"));
    for text in ["use super::super::a::A;", "use crate::ui::Renamed;", "use crate::ui::*;"] {
        assert_eq!(errors_with(text), cycle, "{text}");
    }
    assert_no_errors(&errors_with("use crate::ui::Own; use super::C;"));
}
