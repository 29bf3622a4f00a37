//! The lines of a payout that are direct debits. Each is a collection under its mandate, by the rules of `mandate`.

use super::{CHUNK_LINES, Line};
use crate::account::AccountId;
use crate::codec::{Decode, Encode, List, Text};
use crate::families::mandate::{Collect, MANDATE_REFERENCE_BYTES_MAX, MandateId};
use crate::hash::{self, Context, Digest};
use crate::schema::Schema;

/// The reference that a debtor and a creditor have for their mandate.
pub type MandateReference = Text<MANDATE_REFERENCE_BYTES_MAX>;
/// The mandate of each line of a chunk.
pub type Mandates = List<MandateReference, CHUNK_LINES>;

/// One direct debit of a payout.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
#[non_exhaustive]
pub struct Debit {
    /// The account that collects, which is that of the header. The line's order key is its own.
    pub creditor: AccountId,
    /// The reference of the mandate.
    pub mandate: MandateReference,
    /// The payment, from the debtor to the creditor or its sub-merchant.
    pub line: Line,
}

impl Debit {
    /// The direct debit of a line.
    pub const fn new(creditor: AccountId, mandate: MandateReference, line: Line) -> Self {
        Self { creditor, mandate, line }
    }

    /// Its mandate, and what it collects.
    pub fn collection(&self) -> (MandateId, Collect) {
        let Line { payer, payee, asset, amount, order, end_to_end_id, remittance } = self.line.clone();
        let id = MandateId { payer, creditor: self.creditor, reference: self.mandate.clone() };
        (id, Collect { payee, asset, amount, order, end_to_end_id, remittance })
    }
}

/// The root of a chunk's lines, bound to their mandates if they have any.
pub fn debits_root(root: Digest, mandates: &[MandateReference]) -> Digest {
    if mandates.is_empty() { root } else { hash::hash_of(Context::Name, &("payout mandates", root, mandates)) }
}
