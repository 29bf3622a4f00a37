//! The UETR, which nodes derive too.

pub use syndic_api_schema::uetr::{NotAUetr, Uetr};
