//! `synod-bindgen PROGRAM.wasm FOLDER [--no-names]`: writes a Wasm module and its JavaScript
//! bindings to a folder. `--no-names` strips the function names, which makes the module a tenth
//! smaller.
//!
//! It is equivalent to `wasm-bindgen --target web`. That command would have to be installed in the
//! exact version of the crate, whereas cargo builds this one from the workspace's lock file.
#![expect(clippy::print_stderr, reason = "this is a command-line tool")]

use std::env;
use std::process::ExitCode;

use wasm_bindgen_cli_support::Bindgen;

fn main() -> ExitCode {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let (module, folder, keep_names) = match arguments.as_slice() {
        [module, folder] => (module, folder, true),
        [module, folder, option] if option == "--no-names" => (module, folder, false),
        _ => {
            eprintln!("Usage: synod-bindgen PROGRAM.wasm FOLDER [--no-names]");
            return ExitCode::FAILURE;
        }
    };
    let mut bindgen = Bindgen::new();
    bindgen.remove_name_section(!keep_names);
    let web = bindgen.input_path(module).typescript(false).omit_default_module_path(true).web(true);
    match web.and_then(|bindgen| bindgen.generate(folder)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{module}: {error:#}");
            ExitCode::FAILURE
        }
    }
}
