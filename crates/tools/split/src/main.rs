//! `synod-split PROGRAM.wasm MAIN.wasm FOLDER`: splits a module at its `#[wasm_split]` functions.
//! The module must have been linked with `--emit-relocs`. The main module is for `synod-bindgen`.
//!
//! Code that only some parts use goes into a file of the folder that is named after them:
//! `part.etcd.wasm`, or `part.etcd.redis.wasm` for what those two share.
#![expect(clippy::print_stderr, reason = "this is a command-line tool")]

use std::collections::BTreeMap;
use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::{env, fs};

use wasm_split_cli_support::{Options, transform};

fn main() -> ExitCode {
    let arguments: Vec<PathBuf> = env::args_os().skip(1).map(PathBuf::from).collect();
    let [module, main, folder] = arguments.as_slice() else {
        eprintln!("Usage: synod-split PROGRAM.wasm MAIN.wasm FOLDER");
        return ExitCode::FAILURE;
    };
    match split(module, main, folder) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{}: {error:#}", module.display());
            ExitCode::FAILURE
        }
    }
}

fn split(module: &Path, main: &Path, folder: &Path) -> Result<(), Box<dyn Error>> {
    let (input, staging) = (fs::read(module)?, folder.join("staging"));
    let mut options = Options::new(&input);
    (options.output_dir, options.main_out_path) = (&staging, main);
    let files_by_part = BTreeMap::from_iter(transform(options)?.prefetch_map);

    let mut parts_by_file = BTreeMap::<&str, Vec<&str>>::new();
    for (part, files) in &files_by_part {
        files.iter().for_each(|file| parts_by_file.entry(file).or_default().push(part));
    }
    // As `synod-bindgen` does for the main module, this drops the names and the linker's padding.
    let mut config = walrus::ModuleConfig::new();
    config.generate_name_section(false).generate_producers_section(false);
    for (file, parts) in parts_by_file {
        let mut module = config.parse_file(staging.join(file).with_extension("wasm"))?;
        module.emit_wasm_file(folder.join(format!("part.{}.wasm", parts.join("."))))?;
    }
    Ok(fs::remove_dir_all(staging)?)
}
