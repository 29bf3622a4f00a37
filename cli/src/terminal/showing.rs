//! Tables and keys on a terminal.

use syndic_types::signature::PublicKey;

/// A key from a node's answer, with its type if its text does not show that.
pub(crate) fn key_text(text: &str) -> String {
    match text.parse::<PublicKey>() {
        Ok(key) if key.is_fingerprint() => format!("{text} ({})", key.scheme().title()),
        _ => text.to_owned(),
    }
}
