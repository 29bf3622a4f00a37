//! The bank store's background work, and the commands that maintain it. Internal to Syndic's crates.

mod machines;
mod notes;
mod retention;
pub(crate) mod upkeep;

pub use machines::{NOT_SHARED, stray_machine};
pub use retention::retention_disagreement;
pub use syndic_service::cases::requests::{FILES, import_files};
pub use upkeep::move_embedded;
