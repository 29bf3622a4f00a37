//! The files from which the SDKs are generated and tested are those of today's types. `SYNDIC_RECORD=1` writes them again.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't read its files has failed")]

mod json;
mod vectors;

fn check_recorded(file: &str, text: &str) {
    let path = std::env::current_dir().unwrap().join("../sdk").join(file);
    if std::env::var_os("SYNDIC_RECORD").is_some() {
        std::fs::write(&path, text).unwrap();
    }
    let is_current = std::fs::read_to_string(path).is_ok_and(|recorded| recorded == text);
    assert!(is_current, "sdk/{file} is out of date: run this test with SYNDIC_RECORD=1, then scripts/generate-sdks");
}
