//! An output that replaces an earlier file only once it is complete.
//!
//! The content goes to a draft beside its target, which is renamed at the end.

use std::fs::{self, File};
use std::io::{self, BufWriter, IntoInnerError, Write};
use std::path::{self, Path};

use atomic_write_file::AtomicWriteFile;

/// The names of files that the caller holds open, and would lose by a rename.
const OPEN_FILES: [&str; 3] = ["/dev/stdout", "/dev/stderr", "/dev/fd"];

/// A file, a pipe or a device. A file stays as it was unless [`Self::finish`] is called.
pub(crate) enum OutputFile {
    /// It has no content to keep, and its reader may be waiting.
    Stream(BufWriter<Box<dyn Write>>),
    Draft(BufWriter<AtomicWriteFile>),
}

impl OutputFile {
    pub(super) fn stream(out: impl Write + 'static) -> Self {
        Self::Stream(BufWriter::new(Box::new(out)))
    }

    /// Fails at once if the path cannot be written.
    pub(super) fn create(path: &Path) -> io::Result<Self> {
        let is_held_open = OPEN_FILES.iter().any(|name| path.starts_with(name));
        let names_folder = path.to_string_lossy().ends_with(path::is_separator);
        let draft = if path.is_file() && !is_held_open {
            replacement(path)?
        } else if path.exists() || path.is_symlink() || names_folder {
            // The system knows what to do with anything else, or says why it cannot be written.
            return Ok(Self::stream(File::create(path)?));
        } else {
            AtomicWriteFile::open(path)?
        };
        Ok(Self::Draft(BufWriter::new(draft)))
    }

    /// Puts the complete content in its place.
    pub(crate) fn finish(self) -> io::Result<()> {
        match self {
            Self::Stream(mut out) => out.flush(),
            Self::Draft(draft) => draft.into_inner().map_err(IntoInnerError::into_error)?.commit(),
        }
    }
}

impl Write for OutputFile {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        match self {
            Self::Stream(out) => out.write(bytes),
            Self::Draft(draft) => draft.write(bytes),
        }
    }

    fn flush(&mut self) -> io::Result<()> {
        match self {
            Self::Stream(out) => out.flush(),
            Self::Draft(draft) => draft.flush(),
        }
    }
}

/// The draft that replaces an existing file, with the same access rights.
fn replacement(path: &Path) -> io::Result<AtomicWriteFile> {
    // A rename would also replace a file that the user may not write, or a link instead of its target.
    File::options().write(true).open(path)?;
    let target = if path.is_symlink() { fs::canonicalize(path)? } else { path.to_owned() };
    let draft = AtomicWriteFile::open(target)?;
    #[cfg(unix)]
    {
        use std::os::unix::fs::{MetadataExt, fchown};
        // The library sets the owner and the group in one call, which fails for a colleague's
        // file. A member may still set the group alone, and anybody else has to leave it.
        drop(fchown(&draft, None, Some(path.metadata()?.gid())));
    }
    Ok(draft)
}
