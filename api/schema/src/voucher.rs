//! Vouchers.

use crate::extended::extended;
use crate::number::Whole;
use syndic_api_schema_derive::json;
use syndic_types::codec::{List, Text};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::voucher::{self, Worth};

/// The terms of a voucher asset. They apply to all its vouchers and cannot be changed.
#[json]
#[serde(deny_unknown_fields)]
pub struct VoucherTerms {
    /// The asset in which merchants are paid.
    pub currency: String,
    /// The maximum value of one voucher, in minor units. Absent for a stored-balance voucher, from which each purchase
    /// deducts the amount needed.
    pub worth: Option<Whole>,
    /// The share of the purchase that the voucher covers, in basis points, up to `worth`. Absent for a fixed-value
    /// voucher.
    pub basis_points: Option<u16>,
    /// The minimum purchase amount, in minor units.
    pub spend_min: Whole,
    /// The start of the redemption period.
    pub from: Whole,
    /// The end of the redemption period (exclusive).
    pub until: Whole,
    /// The accounts of the merchants that may redeem the voucher, in ascending order.
    pub redeemers: Vec<String>,
    /// The account from which merchants are paid.
    pub fund: String,
    /// How long a redemption can be reversed, in milliseconds.
    pub reversible: Whole,
    /// The transfer limit: how often a voucher may change hands. Absent if unlimited.
    pub passes: Option<u8>,
    /// The maximum number of redemptions per holder. Absent if unlimited.
    pub per_holder: Option<u32>,
    /// The voucher's group, if it has one. A sale accepts at most one voucher from each group.
    pub group: Option<String>,
    /// The maximum total that the fund pays out, in minor units.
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
                (None, Some(_)) => {
                    return Err("worth: required with basis_points, as the maximum value of the voucher".to_owned());
                }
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

extended! {
    /// A voucher asset, with its terms and redemption totals.
    pub struct Voucher {
        /// The asset whose units are the vouchers.
        pub asset: String,
        /// The display name.
        pub name: String,
        /// The issuing institution.
        pub issuer: String,
        /// Number of decimal places: 0, except for a stored-balance voucher.
        pub decimals: u8,
        /// The voucher's terms.
        pub terms: VoucherTerms,
        /// The current supply, in minor units.
        pub supply: Whole,
        /// The number of redemptions, excluding reversed ones.
        pub redeemed: Whole,
        /// The total paid to merchants, in minor units of the currency.
        pub paid: Whole,
        /// The merchants that redeem it, with their names.
        #[serde(default)]
        pub shops: Vec<Shop>,
    }
    struct VoucherJson = "VoucherJson" {
        /// True if `redeemed` and `paid` are given as 0, because a visitor of the public listener has not signed the read
        /// for the funding account.
        are_totals_hidden: Option<bool>,
    }
    struct VoucherView;
}

impl serde::Serialize for Voucher {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serde::Serialize::serialize(&VoucherView::of(self), serializer)
    }
}

impl From<VoucherJson> for Voucher {
    fn from(json: VoucherJson) -> Self {
        json.released()
    }
}

/// A merchant that redeems a voucher.
#[json]
pub struct Shop {
    /// The merchant's account.
    pub account: String,
    /// The account's name, if it has one. Outside the caller's scope it is shown only if the account's institution has
    /// approved it as a shop's name.
    pub label: Option<String>,
}

/// A page of voucher assets, sorted by code.
#[json]
pub struct VoucherList {
    /// The vouchers.
    pub vouchers: Vec<Voucher>,
    /// Cursor for the next page: pass it as `after`. Absent on the last page.
    pub next: Option<String>,
}

/// The status of a redemption code.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum ShownStatus {
    /// A merchant can accept the code.
    Open,
    /// The voucher was redeemed.
    Redeemed,
    /// The redemption was reversed.
    Reversed,
    /// The code was withdrawn or has expired.
    Withdrawn,
}

/// A voucher that its holder has presented with a redemption code.
#[json]
pub struct ShownVoucher {
    /// The public key of the redemption code.
    pub code: String,
    /// The current status.
    pub status: ShownStatus,
    /// The voucher asset.
    pub asset: String,
    /// The amount presented, in minor units: 1, except for a stored-balance voucher.
    pub amount: Whole,
    /// The holder's account.
    pub from: String,
    /// The expiry time of the code (exclusive).
    pub until: Whole,
    /// The voucher's terms.
    pub terms: VoucherTerms,
    /// The merchant's account, if the voucher was redeemed.
    pub redeemed_by: Option<String>,
    /// The time of the redemption.
    pub redeemed_at: Option<Whole>,
    /// The amount paid to the merchant, in minor units of the currency.
    pub paid: Option<Whole>,
    /// The merchant's sale number.
    pub sale: Option<String>,
    /// The voucher's name.
    #[serde(default)]
    pub name: String,
    /// The number of decimal places of `amount`.
    #[serde(default)]
    pub decimals: u8,
    /// The purchase amount, in minor units of the currency.
    pub spend: Option<Whole>,
    /// The merchants that redeem it, with their names.
    #[serde(default)]
    pub shops: Vec<Shop>,
}
