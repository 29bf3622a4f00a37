//! How far an account or a holding is frozen.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// How far a freeze goes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum FreezeGrade {
    /// Nothing leaves; credits arrive and stay frozen.
    HoldNew,
    /// Nothing moves, in neither direction.
    HoldAll,
}
