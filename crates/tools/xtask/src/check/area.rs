//! `cargo xtask test NAME`: runs only the tests of one area, without the lints.

use super::{Context, Tier, browser_tools, end_to_end, page, reference_digests, rust_tests};
use crate::shell::{TaskResult, failure, files_below, root};
use crate::tools;

/// Runs the Rust tests, and the files of browser tests, that have one of these words in their names.
pub(crate) fn check_area(tier: Tier, names: &[&str]) -> TaskResult {
    let mut context = Context::new(tier);
    let outcome = run_tests(&mut context, names);
    println!("{}", context.report);
    outcome?;
    if context.report.passed == 0 {
        return failure(format!(
            "No test has `{}` in its name. Enter a module of Rust tests, such as `lessons::`, \
             or a file of e2e/tests, such as `page-tree`",
            names.join("` or `")
        ));
    }
    Ok(())
}

fn run_tests(context: &mut Context, names: &[&str]) -> TaskResult {
    rust_tests(context, names)?;
    if context.tier == Tier::Quick || !names_browser_tests(names)? {
        return Ok(());
    }
    tools::wasm_target()?;
    browser_tools(context)?;
    page(context)?;
    if context.tier == Tier::Long {
        reference_digests(context)?;
    }
    end_to_end(context, names)
}

/// Whether `e2e/run.mjs` would find a file by one of these words.
fn names_browser_tests(names: &[&str]) -> TaskResult<bool> {
    let files = files_below(&root().join("e2e/tests"))?;
    let mut file_names = files.iter().filter_map(|file| file.file_name()?.to_str());
    Ok(file_names.any(|file_name| names.iter().any(|name| file_name.contains(name))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_file_name_selects_browser_tests() {
        assert!(names_browser_tests(&["narration::", "page-tree"]).unwrap());
        // The path of every file contains the second word.
        assert!(!names_browser_tests(&["tree::", "e2e"]).unwrap());
    }
}
