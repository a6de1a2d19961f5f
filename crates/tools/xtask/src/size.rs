//! The download size of the page, gzipped as common hosts serve it.

use std::path::Path;

use miniz_oxide::deflate::compress_to_vec;

use crate::shell::{TaskResult, failure, files_below, read_bytes};
use crate::site::SINGLE_FILE;

/// The size budget of the site, in bytes.
pub(crate) const SITE_MAX: usize = 3_000_000;

/// The header and the checksum that gzip puts around a deflated file.
const GZIP_FRAME: usize = 18;
/// The highest compression level that hosts use.
const LEVEL: u8 = 9;

/// The gzipped size of a built site in total and by file, largest first. The single-file page is
/// excluded, because visitors do not download it.
pub(crate) fn gzipped_sizes(site: &Path) -> TaskResult<(usize, Vec<(String, usize)>)> {
    let mut files = Vec::new();
    for file in files_below(site)? {
        let name = file.strip_prefix(site).expect("the file is below the site");
        if name != Path::new(SINGLE_FILE) {
            let bytes = compress_to_vec(&read_bytes(&file)?, LEVEL).len() + GZIP_FRAME;
            files.push((name.display().to_string(), bytes));
        }
    }
    files.sort_by_key(|(_, bytes)| std::cmp::Reverse(*bytes));
    Ok((files.iter().map(|(_, bytes)| bytes).sum(), files))
}

/// Prints the size of each file of a built site. Fails if the total exceeds the budget.
pub(crate) fn check(site: &Path) -> TaskResult {
    let (total, files) = gzipped_sizes(site)?;
    for (name, bytes) in &files {
        println!("  {:>7.1} kB  {name}", kilobytes(*bytes));
    }
    let [total_kb, limit_kb] = [total, SITE_MAX].map(kilobytes);
    println!("  {total_kb:>7.1} kB  total (gzip); the limit is {limit_kb:.0} kB");
    if SITE_MAX < total {
        return failure(format!("the gzipped site is {total} bytes; the limit is {SITE_MAX}"));
    }
    Ok(())
}

/// Converts bytes to kilobytes for display.
#[expect(clippy::cast_precision_loss, reason = "shown with one decimal")]
pub(crate) fn kilobytes(bytes: usize) -> f64 {
    bytes as f64 / 1000.0
}
