//! An output that replaces an earlier file only once it is complete.
//!
//! The content goes to a hidden file beside its target, which is renamed at the end. That file exists
//! only from the first write on, so a command that is killed during its work leaves nothing behind.

use std::fs::{self, File, Metadata};
use std::hash::{BuildHasher, RandomState};
use std::io::{self, BufWriter, ErrorKind, Seek, Write};
use std::path::{self, Path, PathBuf};
use std::{env, process};

/// The most symbolic links in a row, as on Linux.
const LINKS_MAX: usize = 40;

/// A file, a pipe or a device. A file stays as it was unless [`Self::finish`] is called.
pub(crate) struct OutputFile(Destination);

enum Destination {
    /// It has no content to keep, and its reader may be waiting.
    Stream(BufWriter<Box<dyn Write>>),
    Regular {
        target: PathBuf,
        draft: Option<Draft>,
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
        drop(Draft::create(&target)?);
        Ok(Self(Destination::Regular { target, draft: None }))
    }

    /// Puts the complete content in its place.
    pub(crate) fn finish(self) -> io::Result<()> {
        match self.0 {
            Destination::Stream(mut out) => out.flush(),
            Destination::Regular { target, draft: Some(draft) } => draft.replace(&target),
            Destination::Regular { target, draft: None } => {
                Draft::create(&target)?.replace(&target)
            }
        }
    }

    fn writer(&mut self) -> io::Result<&mut dyn Write> {
        match &mut self.0 {
            Destination::Stream(out) => Ok(out),
            Destination::Regular { target, draft } => match draft {
                Some(draft) => Ok(&mut draft.out),
                None => Ok(&mut draft.insert(Draft::create(target)?).out),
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

/// A temporary file with the new content. It is removed when it is dropped.
struct Draft {
    path: PathBuf,
    out: BufWriter<File>,
}

impl Draft {
    fn create(target: &Path) -> io::Result<Self> {
        let name = format!(".synod-{:x}.tmp", RandomState::new().hash_one(process::id()));
        let mut options = File::options();
        options.read(true).write(true).create_new(true);
        // The earlier file may be private.
        #[cfg(unix)]
        if target.exists() {
            std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
        }
        let mut path = target.with_file_name(&name);
        let file = match options.open(&path) {
            // A file may be writable in a folder that is not.
            Err(error) if is_refusal(&error) && target.exists() => {
                path = env::temp_dir().join(name);
                options.open(&path)?
            }
            opened => opened?,
        };
        Ok(Self { path, out: BufWriter::new(file) })
    }

    fn replace(mut self, target: &Path) -> io::Result<()> {
        self.out.flush()?;
        let Ok(earlier) = fs::metadata(target) else { return fs::rename(&self.path, target) };
        let file = self.out.get_mut();
        // Without it, a power loss could leave the name with neither content.
        file.sync_all()?;
        let is_beside = self.path.parent() == target.parent();
        if is_beside && inherit(file, &earlier) && fs::rename(&self.path, target).is_ok() {
            return Ok(());
        }
        // No other file can take its place, as when it is mounted into a container.
        file.rewind()?;
        io::copy(file, &mut File::create(target)?)?;
        Ok(())
    }
}

impl Drop for Draft {
    fn drop(&mut self) {
        drop(fs::remove_file(&self.path));
    }
}

fn is_refusal(error: &io::Error) -> bool {
    matches!(error.kind(), ErrorKind::PermissionDenied | ErrorKind::ReadOnlyFilesystem)
}

/// Gives a file the owner and the permissions of an earlier one. Returns whether it can stand in for it.
fn inherit(file: &File, earlier: &Metadata) -> bool {
    #[cfg(unix)]
    {
        use std::os::unix::fs::{MetadataExt, fchown};

        let has_other_names = 1 < earlier.nlink();
        if has_other_names || fchown(file, Some(earlier.uid()), Some(earlier.gid())).is_err() {
            return false;
        }
    }
    file.set_permissions(earlier.permissions()).is_ok()
}
