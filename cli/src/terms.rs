//! What the commands for agreements and contracts share: files of terms, simulation and signing.

pub(crate) mod rehearsal;
pub(crate) mod signed_terms;
