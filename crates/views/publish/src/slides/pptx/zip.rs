//! Packs files into a ZIP archive.

use std::io::Write;

use miniz_oxide::deflate::compress_to_vec;
use rawzip::time::UtcDateTime;
use rawzip::{CompressionMethod, DataDescriptorOutput, ZipArchiveWriter};

/// The time of every file, so that the same deck gives the same bytes: 1980-01-02, which ZIP can
/// express in every time zone.
const MODIFIED_S: i64 = 315_619_200;
/// The fastest level of deflate. Nearly all of a slide file is PNG, which is compressed already.
const LEVEL: u8 = 1;

/// The archive of these files, each with its path.
pub(super) fn archive<'a>(
    files: impl Iterator<Item = (&'a str, &'a [u8])>,
) -> Result<Vec<u8>, rawzip::Error> {
    let mut archive = ZipArchiveWriter::new(Vec::new());
    for (path, data) in files {
        // The size of a file follows its data, which some readers accept only with deflate.
        let (mut entry, _) = archive
            .new_file(path)
            .compression_method(CompressionMethod::DEFLATE)
            .last_modified(UtcDateTime::from_unix(MODIFIED_S))
            .start()?;
        entry.write_all(&compress_to_vec(data, LEVEL))?;
        entry.finish(DataDescriptorOutput::new(rawzip::crc32(data), data.len() as u64))?;
    }
    archive.finish()
}
