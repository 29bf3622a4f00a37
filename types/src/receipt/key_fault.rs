//! Why a set of keys is refused.

use crate::account::KeySetError;
use crate::codec::{Decode, Encode};
use crate::schema::Schema;

/// What is wrong with keys, without the keys themselves.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum KeyFault {
    /// The threshold is zero.
    ThresholdZero,
    /// The threshold can't be reached.
    Unreachable,
    /// A key occurs twice.
    Duplicate,
    /// A key has no weight.
    WeightZero,
    /// A key is no usable point.
    Unusable,
}

impl From<KeySetError> for KeyFault {
    fn from(error: KeySetError) -> Self {
        match error {
            KeySetError::ThresholdZero => Self::ThresholdZero,
            KeySetError::Unreachable { .. } | KeySetError::TooManySignatures { .. } => Self::Unreachable,
            KeySetError::Duplicate { .. } => Self::Duplicate,
            KeySetError::WeightZero { .. } => Self::WeightZero,
            KeySetError::Unusable { .. } => Self::Unusable,
        }
    }
}

pub(super) fn key_fault_text(fault: KeyFault) -> &'static str {
    match fault {
        KeyFault::ThresholdZero => "the threshold is 0",
        KeyFault::Unreachable => {
            "all keys together do not reach the threshold, or their signatures do not fit into one transaction"
        }
        KeyFault::Duplicate => "a key occurs twice",
        KeyFault::WeightZero => "a key has weight 0",
        KeyFault::Unusable => {
            "a key is not a usable point of the curve, or has a type that is not allowed here: P-256 and SM2 keys need \
             protocol 4, and can only be account, restricted or operator keys"
        }
    }
}
