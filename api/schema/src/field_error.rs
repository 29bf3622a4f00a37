//! Why a JSON field is not a valid value.

/// Why fields are no instruction.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum FieldError {
    /// A field that the kind needs is missing.
    #[error("the field {field} is missing")]
    Missing {
        /// Which.
        field: &'static str,
    },
    /// A field that the kind does not use.
    #[error("the field {field} is not used by this kind of instruction: remove it")]
    Unused {
        /// Which.
        field: &'static str,
    },
    /// A field with a value that is not possible.
    #[error("invalid field {field}: {reason}")]
    Invalid {
        /// Which.
        field: &'static str,
        /// What is wrong with it.
        reason: String,
    },
}

impl FieldError {
    /// The field at fault.
    pub const fn field(&self) -> &'static str {
        match self {
            Self::Missing { field } | Self::Unused { field } | Self::Invalid { field, .. } => field,
        }
    }
}
