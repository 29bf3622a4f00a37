//! Account statements: opening balance + credits - debits = closing balance, for each asset.
//!
//! [`fetching`] makes one from a node, [`presenting`] adds the details that its other forms have, and [`verifying`] checks its
//! JSON form without a network.

pub mod bai2;
mod camt;
mod details;
pub mod fetching;
pub mod formats;
mod ids;
mod mt940;
mod narrative;
pub mod presenting;
pub mod verifying;
#[cfg(test)]
mod writing_tests;

use crate::bookings::Entry;
use crate::failure::Failure;
use serde::{Deserialize, Serialize};
use syndic_client::api::booking::{Booking, TransactionEvidence};
use syndic_client::api::number::Whole;
use syndic_client::api::text::{AccountText, AssetText};
use syndic_iso20022::Decimal;
use syndic_rules::period::Zone;
use syndic_types::asset::AssetCode;

/// What stands in [`Statement::format`].
pub const FORMAT: &str = "syndic statement 1";
/// The most decimals and digits of an ISO 20022 amount.
const ISO_DECIMALS_MAX: u8 = 5;
const ISO_DIGITS_MAX: usize = 18;

/// A statement, as its JSON file has it.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Statement {
    pub format: String,
    pub chain: String,
    pub account: AccountText,
    pub from: String,
    pub to: String,
    pub timezone: String,
    pub assets: Vec<Section>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub evidence: Option<Evidence>,
}

impl Statement {
    /// Reads a statement's file, which may have no unknown field.
    pub fn parse(text: &str) -> Result<Self, String> {
        syndic_client::proof_file::parse_strictly(text).map_err(|error| error.to_string())
    }

    pub fn entries(&self) -> impl Iterator<Item = &Entry> {
        self.assets.iter().flat_map(|section| &section.entries)
    }

    /// Leaves out the assets that bank formats can't express, and gives their codes.
    pub fn keep_currencies(&mut self) -> Result<Vec<String>, Failure> {
        let others: Vec<String> = self
            .assets
            .extract_if(.., |section| !section.is_currency())
            .map(|section| section.asset.0.to_string())
            .collect();
        let sums = self
            .assets
            .iter()
            .flat_map(|each| [&each.opening_balance, &each.credits, &each.debits, &each.closing_balance]);
        if self.assets.is_empty()
            || sums.into_iter().any(|sum| sum.bytes().filter(u8::is_ascii_digit).count() > ISO_DIGITS_MAX)
        {
            return Err(Failure::usage("this format needs an asset with a code of three letters, at most 5 decimals and amounts of at most 18 digits")
                .hint("name such an asset with --asset, or use --format csv"));
        }
        Ok(others)
    }
}

/// The part of a statement that is about one asset.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Section {
    pub asset: AssetText,
    pub decimals: u8,
    pub(crate) opening_balance: String,
    pub credits: String,
    pub debits: String,
    pub(crate) closing_balance: String,
    /// The last block that it covers. If that is before the end of the period, more entries may follow.
    pub(crate) through_block: Whole,
    pub entries: Vec<Entry>,
}

/// What lets a statement be verified offline.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Evidence {
    /// Oldest first: the transactions of the entries, and for each asset those of the bookings just before and after the period.
    pub transactions: Vec<TransactionEvidence>,
    /// For each asset, in the order of the sections, its balance at `through_block`.
    pub balances: Vec<BalanceEvidence>,
}

/// A balance under an attested state root, hex-encoded.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BalanceEvidence {
    pub proof: String,
    pub block: String,
}

/// An account's balance of an asset after a block.
#[derive(Debug, Clone, Copy)]
pub struct Anchor {
    pub asset: AssetCode,
    pub decimals: u8,
    pub height: u64,
    pub balance: u64,
}

impl Section {
    /// The section for the bookings of a period, and its opening balance. The closing balance is the anchor's, unless there is a
    /// `later` booking: then it is the balance before that. Fails where a booking does not follow from the one before it.
    pub fn of(
        anchor: Anchor,
        bookings: Vec<Booking>,
        later: Option<&Booking>,
        zone: &Zone,
    ) -> Result<(Self, i128), String> {
        let before = |booking: &Booking| i128::from(booking.balance.0) - booking.signed();
        let closing = later.map_or(i128::from(anchor.balance), before);
        let opening = bookings.first().map_or(closing, before);
        let mut balance = opening;
        let mut credits = 0;
        let mut debits = 0;
        for booking in &bookings {
            if before(booking) != balance {
                return Err(format!("a booking of {} is missing before payment {}", anchor.asset, booking.payment.0));
            }
            balance += booking.signed();
            *if booking.signed() < 0 { &mut debits } else { &mut credits } += booking.signed().abs();
        }
        if balance != closing {
            return Err(format!("a booking of {} is missing at the end of the period", anchor.asset));
        }
        let Anchor { asset, decimals, height, .. } = anchor;
        let text = |units| format!("{:.*}", usize::from(decimals), Decimal::of_units(units, decimals));
        let section = Self {
            asset: AssetText(asset),
            decimals,
            opening_balance: text(opening),
            credits: text(credits),
            debits: text(debits),
            closing_balance: text(closing),
            through_block: Whole(height),
            entries: bookings.into_iter().map(|booking| Entry::of(booking, decimals, zone)).collect(),
        };
        Ok((section, opening))
    }

    fn is_currency(&self) -> bool {
        let code = self.asset.0.as_str();
        code.len() == 3 && code.bytes().all(|byte| byte.is_ascii_uppercase()) && self.decimals <= ISO_DECIMALS_MAX
    }

    /// The sum in one line.
    pub fn equation(&self) -> String {
        self.equation_with("closing")
    }

    /// The same with another name for the last balance.
    fn equation_with(&self, last: &str) -> String {
        let Self { asset, opening_balance, credits, debits, closing_balance, .. } = self;
        format!(
            "opening balance {opening_balance} + credits {credits} - debits {debits} = {last} balance {closing_balance} {}",
            asset.0
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_field_that_was_added_to_the_evidence_is_refused() {
        let file = |added: &str| {
            format!(
                r#"{{"format": "{FORMAT}", "chain": "", "account": "AB11-1001", "from": "", "to": "", "timezone": "UTC",
                "assets": [], "evidence": {{"balances": [], "transactions": [{{{added} "proof": "", "block": ""}}]}}}}"#
            )
        };
        assert!(Statement::parse(&file("")).is_ok());
        assert!(Statement::parse(&file(r#""paid": "1000","#)).unwrap_err().ends_with("`evidence.transactions.0.paid`"));
        assert!(Statement::parse(&(file("") + "{}")).is_err());
    }
}
