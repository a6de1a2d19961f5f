//! `synod export`: writes a deck as a web page.

mod unpack;

use std::ffi::OsString;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

use publish::site::{self, Addresses, File, FolderUrl, PAGE, Preview, Repository, UNPACKED_PAGE};

use self::unpack::unpack;
use crate::base::Failure;
use crate::commands::serve;
use crate::input::source::{self, Input};
use crate::output;
use crate::reports::deck::DeckReport;

/// The picture that an author may put beside an export, for chat previews.
const PREVIEW_IMAGE: &str = "preview.png";

/// Write a deck as a web page, for any static host
///
/// The page has the deck's prose, its figures, and its questions with hidden answers. It needs no
/// JavaScript. Beside it go synod.html and the folder player, which bring each figure to life.
#[derive(clap::Args)]
pub(crate) struct Options {
    /// A deck: its name, its file or its link
    #[arg(required_unless_present = "course")]
    deck: Option<OsString>,
    /// The folder to write. Its other files stay
    #[arg(short, long, value_name = "FOLDER")]
    out: PathBuf,
    /// The address at which the folder will be published, for search engines and chat previews.
    /// Those show the folder's preview.png, if it has one
    #[arg(long, value_name = "URL")]
    base: Option<FolderUrl>,
    /// Write the generated files of Synod's own site instead, for `cargo xtask build`
    #[arg(long, hide = true, conflicts_with = "deck")]
    course: bool,
    /// The repository of Synod's source, to which that site links
    #[arg(long, hide = true, conflicts_with = "deck", value_name = "URL")]
    source: Option<Repository>,
}

pub(crate) fn export(options: &Options, out: &mut dyn Write) -> Result<(), Failure> {
    let folder = &options.out;
    let Some(name) = &options.deck else {
        output::progress::stop_reminders();
        let addresses = Addresses { site: options.base.clone(), source: options.source.clone() };
        return write_all(folder, &site::course(&addresses));
    };
    let Input::Deck(deck) = source::open_any(name)? else {
        let message = "This is a run, and `synod export` takes a deck. `synod draw` draws a run";
        return Err(Failure::Input(message.to_owned()));
    };
    let index = folder.join("index.html");
    let player = folder.join(UNPACKED_PAGE);
    let is_export = |page: Vec<u8>| site::is_generated(&String::from_utf8_lossy(&page));
    // An export without its index cannot be told from somebody's own files.
    let foreign = match fs::read(&index).map(is_export) {
        Ok(true) => None,
        Ok(false) => Some(&index),
        Err(_) => player.exists().then_some(&player),
    };
    if let Some(page) = foreign {
        let page = page.display();
        return Err(Failure::Input(format!(
            "“{page}” is not an earlier export. Choose another folder"
        )));
    }
    // The figures show whatever happens, also if the code does not even start.
    for (number, problem) in DeckReport::play(&deck)?.problems() {
        output::print_warning(&format!("Slide {number}: "), problem);
    }
    let page = serve::single_file();
    let export = site::export(&deck, page.as_ref().map(|_| PAGE), preview(options));
    write_all(folder, &export.files)?;
    match page {
        Some(page) => write_player(folder, &page)?,
        None => output::print_warning(
            "",
            "The page is not built, so no figure can be run. Run `cargo xtask build`",
        ),
    }
    for number in export.too_long {
        output::print_warning(
            "",
            &format!("Slide {number} is too long for a link, so it cannot be run"),
        );
    }
    Ok(writeln!(out, "Wrote {}. Publish its folder on any static host.", index.display())?)
}

/// The command draws no PNG, and chat programs show no SVG. So a picture has to be the author's.
fn preview(options: &Options) -> Preview {
    let Some(base) = &options.base else { return Preview::default() };
    let has_image = options.out.join(PREVIEW_IMAGE).is_file();
    let image = has_image.then(|| format!("{base}{PREVIEW_IMAGE}"));
    Preview { url: Some(base.to_string()), image }
}

/// Writes the page as one file, which also works from a disk, and as the files that a figure loads.
fn write_player(folder: &Path, single_file: &[u8]) -> Result<(), Failure> {
    write(&folder.join(PAGE), single_file)?;
    let unpacked = unpack(&String::from_utf8_lossy(single_file));
    let page = folder.join(UNPACKED_PAGE);
    for (name, content) in &unpacked.assets {
        write(&page.with_file_name(name), content)?;
    }
    write(&page, unpacked.page.as_bytes())
}

fn write_all(folder: &Path, files: &[File]) -> Result<(), Failure> {
    files.iter().try_for_each(|file| write(&folder.join(&file.path), file.text.as_bytes()))
}

fn write(path: &Path, content: &[u8]) -> Result<(), Failure> {
    output::write_with_folders(path, content)
        .map_err(|error| Failure::Input(format!("Cannot write “{}”: {error}", path.display())))
}
