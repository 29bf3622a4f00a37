//! How far an account or a holding is frozen.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The grade of a freeze: `hold-new` blocks debits, and `hold-all` blocks debits and credits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum FreezeGrade {
    /// Debits are blocked. Credits are accepted and stay frozen.
    HoldNew,
    /// Debits and credits are blocked.
    HoldAll,
}
