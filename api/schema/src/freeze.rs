//! How far an account or a holding is frozen.

use syndic_api_schema_derive::json;

/// The grade of a freeze: `hold-new` blocks debits, and `hold-all` blocks debits and credits.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum FreezeGrade {
    /// Debits are blocked. Credits are accepted and stay frozen.
    HoldNew,
    /// Debits and credits are blocked.
    HoldAll,
}
