//! Vouchers.

use crate::number::Whole;
use serde::{Deserialize, Serialize};
use syndic_types::codec::{List, Text};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::voucher::{self, Worth};
use utoipa::ToSchema;

/// What holds for all vouchers of a kind, for ever.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct VoucherTerms {
    /// The asset in which merchants are paid.
    pub currency: String,
    /// What one is worth at most, in minor units; missing if it has a balance, of which a purchase takes what it needs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub worth: Option<Whole>,
    /// The part of a purchase that it is worth, in hundredths of a per cent; missing if it is worth all of `worth`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub basis_points: Option<u16>,
    /// What has to be bought for at least.
    pub spend_min: Whole,
    /// From when it can be redeemed.
    pub from: Whole,
    /// Until when (exclusive).
    pub until: Whole,
    /// The accounts of the merchants who redeem it, in ascending order.
    pub redeemers: Vec<String>,
    /// The account that pays them.
    pub fund: String,
    /// For how long a redemption can be reversed, in milliseconds.
    pub reversible: Whole,
    /// How often one can be passed on; as often as anybody wants if it is missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub passes: Option<u8>,
    /// How many one holder can redeem; any number if it is missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub per_holder: Option<u32>,
    /// A sale takes one voucher of a group; missing if it belongs to none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub group: Option<String>,
    /// The most that the fund pays in all, in minor units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub budget: Option<Whole>,
}

impl From<&voucher::VoucherTerms> for VoucherTerms {
    fn from(terms: &voucher::VoucherTerms) -> Self {
        let (worth, basis_points) = match terms.worth {
            Worth::Face(face) => (Some(face), None),
            Worth::Share { basis_points, most } => (Some(most), Some(basis_points)),
            Worth::Balance => (None, None),
        };
        Self {
            currency: terms.currency.to_string(),
            worth: worth.map(|worth| Whole(worth.get())),
            basis_points,
            spend_min: Whole(terms.spend_min.get()),
            from: Whole(terms.from.get()),
            until: Whole(terms.until.get()),
            redeemers: terms.redeemers.iter().map(ToString::to_string).collect(),
            fund: terms.fund.to_string(),
            reversible: Whole(terms.reversible),
            passes: terms.passes,
            per_holder: terms.per_holder,
            group: Some(terms.group.to_string()).filter(|group| !group.is_empty()),
            budget: terms.budget.map(|budget| Whole(budget.get())),
        }
    }
}

impl TryFrom<&VoucherTerms> for voucher::VoucherTerms {
    type Error = String;

    fn try_from(terms: &VoucherTerms) -> Result<Self, String> {
        let account = |text: &String| text.parse().map_err(|reason| format!("{text}: {reason}"));
        let redeemers = terms.redeemers.iter().map(account).collect::<Result<Vec<_>, String>>()?;
        Ok(Self {
            currency: terms.currency.parse().map_err(|reason| format!("currency: {reason}"))?,
            worth: match (terms.worth, terms.basis_points) {
                (None, None) => Worth::Balance,
                (None, Some(_)) => return Err("worth: with basis_points it says how much at most".to_owned()),
                (Some(face), None) => Worth::Face(Amount::new(face.0)),
                (Some(most), Some(basis_points)) => Worth::Share { basis_points, most: Amount::new(most.0) },
            },
            spend_min: Amount::new(terms.spend_min.0),
            from: Timestamp::new(terms.from.0),
            until: Timestamp::new(terms.until.0),
            redeemers: List::try_from(redeemers).map_err(|reason| format!("redeemers: {reason}"))?,
            fund: account(&terms.fund)?,
            reversible: terms.reversible.0,
            passes: terms.passes,
            per_holder: terms.per_holder,
            group: Text::try_from(terms.group.clone().unwrap_or_default())
                .map_err(|reason| format!("group: {reason}"))?,
            budget: terms.budget.map(|budget| Amount::new(budget.0)),
        })
    }
}

/// A kind of voucher, and what became of it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Voucher {
    /// The asset whose units are the vouchers.
    pub asset: String,
    /// Its name.
    pub name: String,
    /// The institution to which it belongs.
    pub issuer: String,
    /// Digits after the decimal sign: none, unless it has a balance.
    pub decimals: u8,
    /// What holds for all of them.
    pub terms: VoucherTerms,
    /// How many there are now, in minor units.
    pub supply: Whole,
    /// How many redemptions there were, without those that were reversed.
    pub redeemed: Whole,
    /// What merchants were paid for them, in minor units of the currency.
    pub paid: Whole,
}

/// Kinds of vouchers, in ascending order of their codes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct VoucherList {
    /// The vouchers.
    pub vouchers: Vec<Voucher>,
    /// Give it as `after` to read on; missing at the end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub next: Option<String>,
}

/// Where a voucher stands that was shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum ShownStatus {
    /// It can be accepted.
    Open,
    /// It was redeemed.
    Redeemed,
    /// The redemption was reversed.
    Reversed,
    /// It was taken back, or nobody accepted it in time.
    Withdrawn,
}

/// A voucher that was shown to a cashier.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ShownVoucher {
    /// The public half of the code.
    pub code: String,
    /// Where it stands.
    pub status: ShownStatus,
    /// Of which kind.
    pub asset: String,
    /// How many units of it, in minor units: one, unless it has a balance.
    pub amount: Whole,
    /// Whose.
    pub from: String,
    /// Until when it can be accepted (exclusive).
    pub until: Whole,
    /// What its kind is worth.
    pub terms: VoucherTerms,
    /// The merchant's account, if it was redeemed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub redeemed_by: Option<String>,
    /// When.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub redeemed_at: Option<Whole>,
    /// What the merchant was paid.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub paid: Option<Whole>,
    /// The merchant's number of the sale.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub sale: Option<String>,
}
