//! PKCS#11 URIs and the tokens that they select, for the node and the command line. Internal to Syndic's crates.
#![doc(hidden)]

mod tokens;
mod uri;

pub use tokens::find_slot;
pub use uri::{Purpose, Uri};
