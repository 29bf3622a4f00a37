//! The kinds of state entries: which value belongs to which key, and the prefixes by which storage scans them.

use super::{StateKey, StateValue};
use crate::codec::{self, Encode};
use crate::families::payment_order::Key;
use crate::with_families;

/// A tag, a second one, and an account.
const PREFIX_BYTES_MAX: usize = 48;

/// The bytes with which the encodings of some keys begin.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct KeyPrefix {
    bytes: [u8; PREFIX_BYTES_MAX],
    length: usize,
}

impl KeyPrefix {
    const fn of_tag(tag: Tag) -> Self {
        let mut bytes = [0; PREFIX_BYTES_MAX];
        bytes[0] = tag as u8;
        Self { bytes, length: 1 }
    }

    /// The keys among these that go on with a value, such as an account.
    ///
    /// # Panics
    /// The prefix would have more than 48 bytes.
    #[must_use]
    pub fn then(mut self, value: &impl Encode) -> Self {
        let more = codec::encode(value);
        let end = self.length.saturating_add(more.len());
        assert!(end <= PREFIX_BYTES_MAX, "a key prefix of {end} bytes");
        self.bytes.iter_mut().skip(self.length).zip(more).for_each(|(place, byte)| *place = byte);
        Self { length: end, ..self }
    }

    /// The bytes.
    pub fn as_bytes(&self) -> &[u8] {
        self.bytes.get(..self.length).unwrap_or_default()
    }
}

macro_rules! kinds {
    ([$($released:tt)*] [$($Added:ident $added:ident),*] $($Kind:ident)*) => {
        kinds!(@all $($Kind)* $($Added)*);
    };
    (@all $($Kind:ident)*) => {
        /// The variants of `StateKey` in their order.
        enum Tag {
            $($Kind,)*
        }

        #[expect(non_upper_case_globals, reason = "each is named after its variant of StateKey")]
        impl KeyPrefix {
            $(#[doc = concat!("All keys of [`StateKey::", stringify!($Kind), "`].")]
            pub const $Kind: Self = Self::of_tag(Tag::$Kind);)*
        }

        impl StateKey {
            /// Whether a value is of the kind that this key holds.
            pub const fn holds_kind_of(&self, value: &StateValue) -> bool {
                if matches!(self, Self::PaymentOrder(Key::Claimed(_) | Key::ClaimedOn(..))) {
                    return matches!(value, StateValue::Idempotency(_));
                }
                // From protocol 4 this key can hold a value with more details.
                if matches!(self, Self::StandingOrder(_)) && matches!(value, StateValue::PaymentOrder(_)) {
                    return true;
                }
                match self {
                    $(Self::$Kind { .. } => matches!(value, StateValue::$Kind(_)),)*
                }
            }

            /// The prefix of all keys of its kind.
            pub const fn kind(&self) -> KeyPrefix {
                match self {
                    $(Self::$Kind { .. } => KeyPrefix::$Kind,)*
                }
            }
        }
    };
}

with_families! { kinds
    Parameters Chain Institution Account Asset Holding Order Payment Record TransactionIds OrderedBatches Ending EndingItem
    Roster Proposal Gift Sponsorship Offer VoucherTerms Shown Auction VoucherHolder Sale Request FormerVoteKeys LastChange
    AssetCode DeepTree QuotaUse
}

impl StateKey {
    /// Whether its entry is a leaf of the state tree. The order keys and idempotency keys of protocol 4 are not: the tree
    /// has a digest of those that expire on each day, and a host may delete them once that day is over. Nor are dated keys.
    pub const fn is_in_tree(&self) -> bool {
        !matches!(self, Self::PaymentOrder(Key::Paid(..) | Key::Claimed(_) | Key::ClaimedOn(..)))
    }

    /// Whether release 0.1.0 can decode it.
    pub fn is_of_first_release(&self) -> bool {
        self.kind().as_bytes() < KeyPrefix::LastChange.as_bytes()
    }
}
