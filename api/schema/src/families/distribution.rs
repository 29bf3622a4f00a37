//! Distributions as JSON.

use crate::families::FamilyJson;
use crate::lookup::{Details, Lookup};
use crate::mirror::{mirror, mirrored_family};
use crate::number::Whole;
use crate::payment_failure::PaymentFailure;
use crate::text::{AccountText, AssetText, IdText, PeriodText};
use syndic_api_schema_derive::json;
use syndic_types::families::distribution::{Event, Instruction, Key, Refusal, State, Terms};
use syndic_types::families::refusal::Money;
use syndic_types::numbers::Amount;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::time_text::utc;

/// Returns the distribution of a security ([`DistributionQuery`], [`Distribution`]).
pub const DISTRIBUTIONS: &str = "/v1/distributions";

mirror! {
    /// What a distribution pays, and when.
    struct DistributionTerms = Terms {
        /// The account that pays. Its own units earn nothing.
        payer: AccountText,
        /// The currency.
        currency: AssetText,
        /// What is paid on each date, in minor units: for each whole unit of the security, or in all.
        amount: Whole,
        /// Whether `amount` is the total.
        is_total: bool,
        /// The first record date, in milliseconds since 1970. One in the past means now.
        first: Whole,
        /// How far apart the dates are.
        period: PeriodText,
        /// The number of dates.
        count: u16,
        /// What is also paid for each whole unit on the last date, when the units are burned.
        principal: Option<Whole>,
        /// The end-to-end id of the payments.
        reference: IdText,
    }
}

mirror! {
    /// The instructions. They need protocol 3, except where noted.
    enum InstructionJson = Instruction {
        /// Announces a dividend, coupons or a redemption. The issuer and the payer sign.
        #[schema(examples(json!({
            "kind": "distribution-announce", "asset": "BOND30", "terms": {"payer": "AB11-1001", "currency": "EUR",
            "amount": "250", "is_total": false, "first": "1798761600000", "period": "half-year", "count": 6,
            "principal": "10000", "reference": "coupon"}
        })))]
        "distribution-announce" Announce {
            /// The asset.
            asset: AssetText,
            /// The terms.
            terms: DistributionTerms,
        }
        /// Cancels the dates whose payment has not begun. The issuer or, from protocol 4 on, the payer signs.
        #[schema(examples(json!({
            "kind": "distribution-cancel", "asset": "BOND30"
        })))]
        "distribution-cancel" Cancel {
            /// The asset.
            asset: AssetText,
        }
        /// Pays the next holders. Any key may sign; nodes send it by themselves.
        #[schema(examples(json!({
            "kind": "distribution-pay", "asset": "BOND30", "reference": "coupon"
        })))]
        "distribution-pay" Pay {
            /// The asset.
            asset: AssetText,
            /// The reference of the terms.
            reference: IdText,
        }
        /// Sets the most that the payer pays on each date. It is refused if the next date needs more. The payer signs. Needs
        /// protocol 4.
        #[schema(examples(json!({
            "kind": "distribution-limit", "asset": "BOND30", "per_date": "250000", "last_date": "10250000"
        })))]
        "distribution-limit" Limit {
            /// The asset.
            asset: AssetText,
            /// The most for each date but the last, in minor units of the distribution's currency.
            per_date: Whole,
            /// The most for the last date, including the principal.
            last_date: Whole,
        }
        /// Has each date paid some time after its record date. It directly follows the announcement. Needs protocol 4.
        #[schema(examples(json!({
            "kind": "distribution-defer", "asset": "BOND30", "delay": "172800000"
        })))]
        "distribution-defer" Defer {
            /// The asset.
            asset: AssetText,
            /// The delay, in milliseconds. With several dates it must be shorter than the period.
            delay: Whole,
        }
    }
}

mirror! { out
    /// The events.
    enum EventJson = Event {
        /// A distribution was announced.
        "distribution-announced" Announced {
            /// The asset.
            asset: AssetText,
            /// The account that pays.
            payer: AccountText,
            /// The record date, in milliseconds since 1970.
            record_date: Whole,
        }
        /// The payer could not pay at the record date. Nodes keep trying.
        "distribution-unfunded" Unfunded {
            /// The asset.
            asset: AssetText,
            /// The account that pays.
            payer: AccountText,
            /// The record date, in milliseconds since 1970.
            record_date: Whole,
        }
        /// A holder could not be paid. The amount stays with the payer; from protocol 4 on, it is reserved for the holder.
        "distribution-unpaid" Unpaid {
            /// The asset.
            asset: AssetText,
            /// The account that pays.
            payer: AccountText,
            /// The account.
            account: AccountText,
            /// The currency.
            currency: AssetText,
            /// The amount, in minor units.
            amount: Whole,
            /// Why a payment was not made.
            failure: PaymentFailure,
        }
        /// All holders of a record date were paid.
        "distribution-paid" Paid {
            /// The asset.
            asset: AssetText,
            /// The account that pays.
            payer: AccountText,
            /// The record date, in milliseconds since 1970.
            record_date: Whole,
            /// The currency.
            currency: AssetText,
            /// The amount, in minor units.
            amount: Whole,
            /// What holders could not receive, in minor units.
            unpaid: Whole,
            /// How many holders were paid.
            holders: u32,
        }
        /// The remaining dates of a distribution were cancelled.
        "distribution-cancelled" Cancelled {
            /// The asset.
            asset: AssetText,
            /// The account that pays.
            payer: AccountText,
        }
    }
}

/// The terms in words.
pub fn terms_text(asset: syndic_types::asset::AssetCode, terms: &Terms, money: &Money<'_>) -> String {
    let Terms { payer, currency, amount, period, count, .. } = *terms;
    let basis = if terms.is_total { "in all to the holders of" } else { "for each unit of" };
    let first = if terms.first.get() == 0 { "now".to_owned() } else { format!("at {}", utc(terms.first)) };
    let dates = if count > 1 { format!("{count} times, {first} and then every {period}") } else { first };
    match terms.principal.map(|principal| money.of(principal, currency)) {
        Some(principal) if amount.is_zero() && count == 1 => {
            format!("{payer} redeems each unit of {asset} for {principal}, {dates}")
        }
        Some(principal) => format!(
            "{payer} pays {} {basis} {asset}, {dates}, and on the last date redeems each unit for {principal}",
            money.of(amount, currency)
        ),
        None => format!("{payer} pays {} {basis} {asset}, {dates}", money.of(amount, currency)),
    }
}

impl FamilyJson for InstructionJson {
    mirrored_family!();

    fn describe(instruction: &Instruction, money: &Money<'_>) -> String {
        match instruction {
            Instruction::Announce { asset, terms } => terms_text(*asset, terms, money),
            Instruction::Cancel { asset } => format!("cancel the remaining distributions of {asset}"),
            Instruction::Pay { asset, .. } => format!("pay the holders of {asset}"),
            Instruction::Limit { asset, per_date, last_date } => {
                // Before the announcement is executed, the state does not know the currency.
                let text = |amount: &Amount| money.paid(*amount);
                format!(
                    "the payer of the distribution of {asset} pays at most {} on the last date, and at most {} on each earlier one",
                    text(last_date),
                    text(per_date)
                )
            }
            Instruction::Defer { asset, delay } => {
                let whole = [(86_400_000, "d"), (3_600_000, "h"), (60_000, "min"), (1000, "s")];
                let (length, unit) =
                    whole.into_iter().find(|(length, _)| delay.is_multiple_of(*length)).unwrap_or((1, "ms"));
                format!("the holders of {asset} are paid {} {unit} after each record date", delay / length)
            }
        }
    }

    fn details(instruction: &Instruction, state: Lookup<'_>) -> Details {
        let Instruction::Limit { asset, .. } = instruction else { return Details::default() };
        let Some(StateValue::Distribution(found)) = state.0(&StateKey::Distribution(Key(*asset))) else {
            return Details::default();
        };
        Details { pays_in: Some(found.terms.currency), ..Details::default() }
    }
}

/// A security.
#[json(query)]
pub struct DistributionQuery {
    /// The asset.
    pub asset: AssetText,
}

mirror! { out
    /// A distribution that has not ended.
    struct Distribution = State {
        /// Its terms.
        terms: DistributionTerms,
        /// The number of the next date, from 1.
        number: u16,
        /// When its next payments are due, in milliseconds since 1970.
        due: Whole,
        /// What is reserved for them, in minor units.
        reserved: Whole,
        /// Whether the payer lacks the funds for a date that has passed.
        is_unfunded: bool,
    }
}
