//! The ids by which an importer recognises an entry that it has seen in another statement.

use crate::bookings::Entry;
use std::collections::BTreeMap;
use syndic_client::api::booking::BookingKind;

/// The id of one entry of an account. It is the same in every statement that has the entry.
#[derive(Debug, Clone)]
pub struct EntryId {
    /// At most 35 characters, for ISO 20022 and tables.
    pub long: String,
    /// 16 characters, for MT940 and BAI2. It begins with 10 digits of the transaction id.
    pub short: String,
}

/// Gives ids to entries. The entries of one payment, account and asset must come together and in the ledger's order.
#[derive(Debug, Default)]
pub(crate) struct EntryIds {
    payment: String,
    /// How many entries of that payment were seen, by account and asset.
    seen: BTreeMap<(String, String), u64>,
}

impl EntryIds {
    pub(super) fn next(&mut self, entry: &Entry) -> EntryId {
        if self.payment != entry.payment {
            self.payment.clone_from(&entry.payment);
            self.seen.clear();
        }
        let seen = self.seen.entry((entry.account.clone(), entry.asset.clone())).or_default();
        let ordinal = *seen;
        *seen += 1;
        let (transaction, instruction) = entry.payment.split_once(':').unwrap_or_default();
        // Counting up from a hash keeps the entries of one transaction and asset apart for certain.
        let hash = blake3::hash(format!("{transaction} {} {}", entry.account, entry.asset).as_bytes());
        let start = u64::from_be_bytes(hash.as_bytes().first_chunk().copied().unwrap_or_default());
        let number = start.wrapping_add(instruction.parse::<u64>().unwrap_or(0) << 20).wrapping_add(ordinal);
        let digit = |place: u32| char::from_digit(u32::try_from((number >> (5 * place)) & 31).ok()?, 32);
        let suffix: String = (0..6).rev().filter_map(digit).collect();
        // The payment's id is enough for the first entry of an instruction that moves only one asset.
        let has_one_asset = matches!(
            entry.kind,
            BookingKind::Transfer
                | BookingKind::Payout
                | BookingKind::StandingOrder
                | BookingKind::DirectDebit
                | BookingKind::Return
                | BookingKind::DirectDebitRefund
                | BookingKind::Issuance
        );
        let long = if has_one_asset && ordinal == 0 {
            format!("{transaction:.32}-{instruction}")
        } else {
            format!("{transaction:.28}-{suffix}")
        };
        EntryId { long, short: format!("{transaction:.10}{suffix}") }
    }
}
