//! How fees appear on the ledger: an offer is two records of the bank, its acceptance a mandate, and a bill an order key.

use super::FeeMandate;
use crate::families::mandate::DORMANT_AFTER_DEFAULT;
use crate::text::IdText;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::{Period, UTC_OFFSET_MAX};
use syndic_types::codec::List;
use syndic_types::families::mandate::{self, Action, Limit, Limits, MandateId, Scheme, Terms};
use syndic_types::hash::{self, Context};
use syndic_types::instruction::{Actor, DocumentHash, Instruction, Order};
use syndic_types::numbers::{Amount, Timestamp};

/// How the reference of a fee mandate begins.
pub const MANDATE_PREFIX: &str = "fees-";
/// How the end-to-end id of a payment begins that also settles earlier bills. The first day of those follows.
pub const SET_OFF_PREFIX: &str = "fees-since-";
/// The most offers that a bank can make.
pub const OFFERS_MAX: u32 = 1_000;

/// A tariff that a bank offers to its shops.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Offer {
    /// The fee account.
    pub account: AccountId,
    /// The asset.
    pub asset: AssetCode,
    /// The tariff's text.
    pub tariff: String,
    /// The most that the bank collects from a shop in a calendar month.
    pub monthly_limit: Amount,
    /// The offset from UTC at which billing days begin, in minutes.
    pub utc_offset: i16,
}

impl Offer {
    /// The records of a bank's offer with a number, from 0: that of the tariff, and that of the other terms.
    pub fn documents(number: u32) -> [DocumentHash; 2] {
        ["fee tariff", "fee terms"]
            .map(|part| DocumentHash::Blake3(*hash::hash_of(Context::Name, &(part, number)).as_bytes()))
    }

    /// Reads the topics of those records.
    pub fn read(tariff: &str, terms: &str) -> Option<Self> {
        let mut words = terms.split(' ');
        let offer = Self {
            account: words.next()?.parse().ok()?,
            asset: words.next()?.parse().ok()?,
            monthly_limit: Amount::new(words.next()?.parse().ok()?),
            utc_offset: words.next()?.parse().ok()?,
            tariff: tariff.to_owned(),
        };
        (words.next().is_none() && offer.is_valid()).then_some(offer)
    }

    fn is_valid(&self) -> bool {
        !self.monthly_limit.is_zero() && (-UTC_OFFSET_MAX..=UTC_OFFSET_MAX).contains(&self.utc_offset)
    }

    /// The instructions with which the bank makes it; none if it exceeds a limit.
    pub fn publish(&self, number: u32) -> Option<Vec<Instruction>> {
        if number >= OFFERS_MAX || !self.is_valid() {
            return None;
        }
        let terms = format!("{} {} {} {}", self.account, self.asset, self.monthly_limit.get(), self.utc_offset);
        let by = Actor::Institution(self.account.institution);
        let records = Self::documents(number).into_iter().zip([&self.tariff, &terms]);
        records
            .map(|(document, topic)| {
                Some(Instruction::RecordPut { by, document, topic: topic.parse().ok()?, supersedes: None })
            })
            .collect()
    }

    /// The terms of a mandate that accepts it.
    pub fn terms(&self) -> Option<Terms> {
        Some(Terms {
            asset: self.asset,
            payees: List::new(),
            purpose: self.tariff.parse().ok()?,
            scheme: Scheme::Business,
            from: Timestamp::new(0),
            until: Timestamp::MAX,
            utc_offset: self.utc_offset,
            notice: 0,
            interval: 0,
            dormant_after: DORMANT_AFTER_DEFAULT,
            kyc_level: 0,
        })
    }

    /// The periodic limit of that mandate.
    pub const fn limit(&self) -> Limit {
        Limit { period: Period::Month, is_anchored: false, amount: Some(self.monthly_limit), count: None }
    }

    /// The instructions with which a shop accepts it in place of other mandates. Two devices choose the same number, so the
    /// ledger refuses the second grant.
    pub fn accept(&self, shop: AccountId, number: u32, replaced: &[FeeMandate]) -> Option<Vec<Instruction>> {
        let limits = Limits { each: self.monthly_limit, periodic: List::try_from(vec![self.limit()]).ok()? };
        let new = IdText(format!("{MANDATE_PREFIX}{}-{number}", self.asset).parse().ok()?);
        let instruction = |creditor: AccountId, reference: &IdText, action: Action| -> Instruction {
            let id = MandateId { payer: shop, creditor, reference: reference.0.clone() };
            mandate::Instruction::Mandate(id, action).into()
        };
        let grant = instruction(self.account, &new, Action::Grant(self.terms()?, limits));
        Some(
            replaced
                .iter()
                .map(|old| instruction(old.creditor.0, &old.reference, Action::Revoke))
                .chain([grant])
                .collect(),
        )
    }
}

/// The order key of a shop's bill for a day.
pub fn bill_order(shop: AccountId, asset: AssetCode, date: &str) -> Option<Order> {
    Some(Order { run: format!("fees-{asset}-{date}").parse().ok()?, id: shop.to_string().parse().ok()? })
}

/// The date in an order key, if it is that of a bill of this shop in this asset.
pub fn read_bill_order(order: &Order, shop: AccountId, asset: AssetCode) -> Option<&str> {
    let date = order.run.as_str().strip_prefix("fees-")?.strip_prefix(asset.as_str())?.strip_prefix('-')?;
    (order.id.as_str() == shop.to_string()).then_some(date)
}
