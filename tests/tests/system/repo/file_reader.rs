//! The treasury page reads files with the same code as the command line.
#![allow(clippy::unwrap_used, reason = "a test that can't read the tree has failed")]

use super::tidy::root;
use std::process::Command;

#[test]
fn the_served_module_was_built_from_the_present_sources() {
    let checked = Command::new(root().join("scripts/build-file-reader")).arg("--check").output().unwrap();
    assert!(checked.status.success(), "{}", String::from_utf8_lossy(&checked.stderr));
    let built = std::fs::read(root().join("web/app/treasury/file/reader.wasm")).unwrap();
    assert!(syndic_web::MODULES.iter().any(|(_, served)| *served == built), "web/dist has another module: build it");
}
