//! An output that replaces an earlier file only once it is complete.
//!
//! The content goes to a hidden file beside its target, which is renamed at the end. That file exists
//! only from the first write on, so a command that is killed during its work leaves nothing behind.

use std::fs::{self, File};
use std::io::{self, BufWriter, ErrorKind, IntoInnerError, Write};
use std::path::{self, Path, PathBuf};

use atomic_write_file::AtomicWriteFile;

/// The most symbolic links in a row, as on Linux.
const LINKS_MAX: usize = 40;

/// A file, a pipe or a device. A file stays as it was unless [`Self::finish`] is called.
pub(crate) struct OutputFile(Destination);

enum Destination {
    /// It has no content to keep, and its reader may be waiting.
    Stream(BufWriter<Box<dyn Write>>),
    Regular {
        target: PathBuf,
        draft: Option<BufWriter<AtomicWriteFile>>,
    },
}

impl OutputFile {
    pub(super) fn stream(out: impl Write + 'static) -> Self {
        Self(Destination::Stream(BufWriter::new(Box::new(out))))
    }

    /// Fails at once if the path cannot be written.
    pub(super) fn create(path: &Path) -> io::Result<Self> {
        let Some(target) = regular_target(path)? else {
            return Ok(Self::stream(File::create(path)?));
        };
        if target.exists() {
            // A rename would also replace a file that is read-only.
            File::options().write(true).open(&target)?;
        }
        AtomicWriteFile::open(&target)?.discard()?;
        Ok(Self(Destination::Regular { target, draft: None }))
    }

    /// Puts the complete content in its place.
    pub(crate) fn finish(self) -> io::Result<()> {
        match self.0 {
            Destination::Stream(mut out) => out.flush(),
            Destination::Regular { draft: Some(draft), .. } => {
                draft.into_inner().map_err(IntoInnerError::into_error)?.commit()
            }
            Destination::Regular { target, draft: None } => AtomicWriteFile::open(target)?.commit(),
        }
    }

    fn writer(&mut self) -> io::Result<&mut dyn Write> {
        match &mut self.0 {
            Destination::Stream(out) => Ok(out),
            Destination::Regular { target, draft } => match draft {
                Some(draft) => Ok(draft),
                None => Ok(draft.insert(BufWriter::new(AtomicWriteFile::open(target)?))),
            },
        }
    }
}

impl Write for OutputFile {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.writer()?.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.writer()?.flush()
    }
}

/// The regular file behind any symbolic links, which need not exist. `None` for anything else.
pub(super) fn regular_target(path: &Path) -> io::Result<Option<PathBuf>> {
    let is_regular = match fs::metadata(path) {
        Ok(metadata) => metadata.is_file(),
        Err(error) => error.kind() == ErrorKind::NotFound,
    };
    if !is_regular || path.to_string_lossy().ends_with(path::is_separator) {
        return Ok(None);
    }
    let mut path = path::absolute(path)?;
    for _ in 0..=LINKS_MAX {
        let (Some(folder), Some(name)) = (path.parent(), path.file_name()) else { return Ok(None) };
        // Some drives of Windows have no canonical path. A missing folder fails with the draft.
        let folder = folder.canonicalize().unwrap_or_else(|_| folder.to_owned());
        // `/dev/stdout` may lead to a file that the caller holds open, and would lose by a rename.
        if folder.starts_with("/proc") || folder.starts_with("/dev/fd") {
            return Ok(None);
        }
        match path.read_link() {
            Ok(target) => path = folder.join(target),
            Err(_) => return Ok(Some(folder.join(name))),
        }
    }
    Err(io::Error::other("too many symbolic links"))
}
