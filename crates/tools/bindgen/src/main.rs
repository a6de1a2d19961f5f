//! `synod-bindgen PROGRAM.wasm FOLDER [--split]`: writes a Wasm module and its JavaScript
//! bindings to a folder. `--split` is for the main module that `synod-split` writes: it keeps the
//! exports that the parts import, and strips the function names, which are a tenth of the module.
//!
//! It is equivalent to `wasm-bindgen --target web`. That command would have to be installed in the
//! exact version of the crate, whereas cargo builds this one from the workspace's lock file.
#![expect(clippy::print_stderr, reason = "this is a command-line tool")]

use std::env;
use std::process::ExitCode;

use wasm_bindgen_cli_support::Bindgen;

fn main() -> ExitCode {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let (module, folder, is_split) = match arguments.as_slice() {
        [module, folder] => (module, folder, false),
        [module, folder, option] if option == "--split" => (module, folder, true),
        _ => {
            eprintln!("Usage: synod-bindgen PROGRAM.wasm FOLDER [--split]");
            return ExitCode::FAILURE;
        }
    };
    let mut bindgen = Bindgen::new();
    bindgen.keep_lld_exports(is_split).demangle(!is_split).remove_name_section(is_split);
    let web = bindgen.input_path(module).typescript(false).omit_default_module_path(true).web(true);
    match web.and_then(|bindgen| bindgen.generate(folder)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{module}: {error:#}");
            ExitCode::FAILURE
        }
    }
}
