//! The JSON forms of the instructions about mandates.

use super::terms::{MandateLimits, MandateTerms};
use crate::number::Whole;
use crate::text::{AccountText, AssetText, IdText, PaymentText, PeriodText, RemittanceText, RunText};
use syndic_api_schema_derive::json;

/// The instructions.
#[json]
#[serde(tag = "kind", deny_unknown_fields)]
pub enum InstructionJson {
    /// Lets a creditor collect. The payer signs. Needs protocol 3.
    #[serde(rename = "mandate-grant")]
    #[schema(examples(json!({
        "kind": "mandate-grant", "payer": "AB11-1001", "creditor": "CD23-2002", "reference": "gym-17",
        "terms": {"asset": "EUR", "scheme": "core", "from": "1798761600000"}, "limits": {"each": "4000"}
    })))]
    Grant {
        /// The account that is debited.
        payer: AccountText,
        /// The account that collects.
        creditor: AccountText,
        /// The reference that names the mandate between these two.
        reference: IdText,
        /// The terms.
        terms: MandateTerms,
        /// The limits.
        limits: MandateLimits,
    },
    /// Changes the limits of a mandate. The payer signs.
    #[serde(rename = "mandate-amend")]
    #[schema(examples(json!({
        "kind": "mandate-amend", "payer": "AB11-1001", "creditor": "CD23-2002", "reference": "gym-17",
        "limits": {"each": "4000", "periodic": [{"period": "month", "count": 1}]}
    })))]
    Amend {
        /// The account that is debited.
        payer: AccountText,
        /// The account that collects.
        creditor: AccountText,
        /// The reference that names the mandate between these two.
        reference: IdText,
        /// The new limits.
        limits: MandateLimits,
    },
    /// Announces a collection. The creditor signs.
    #[serde(rename = "mandate-announce")]
    #[schema(examples(json!({
        "kind": "mandate-announce", "payer": "AB11-1001", "creditor": "CD23-2002", "reference": "gym-17",
        "run": "2026-11", "order": "17", "amount": "3500", "due": "1798761600000"
    })))]
    Announce {
        /// The account that is debited.
        payer: AccountText,
        /// The account that collects.
        creditor: AccountText,
        /// The reference that names the mandate between these two.
        reference: IdText,
        /// The run of the order key.
        run: RunText,
        /// The order id.
        order: IdText,
        /// The amount, in minor units.
        amount: Whole,
        /// When it is due, in milliseconds since 1970.
        due: Whole,
    },
    /// Refuses an announced collection. The payer signs.
    #[serde(rename = "mandate-refuse")]
    #[schema(examples(json!({
        "kind": "mandate-refuse", "payer": "AB11-1001", "creditor": "CD23-2002", "reference": "gym-17",
        "run": "2026-11", "order": "17"
    })))]
    Refuse {
        /// The account that is debited.
        payer: AccountText,
        /// The account that collects.
        creditor: AccountText,
        /// The reference that names the mandate between these two.
        reference: IdText,
        /// The run of the order key.
        run: RunText,
        /// The order id.
        order: IdText,
    },
    /// Collects an amount, once per creditor and order key. The creditor signs.
    #[serde(rename = "mandate-collect")]
    #[schema(examples(json!({
        "kind": "mandate-collect", "payer": "AB11-1001", "creditor": "CD23-2002", "reference": "gym-17",
        "payee": "CD23-2002", "asset": "EUR", "amount": "3500", "run": "2026-11", "order": "17"
    })))]
    Collect {
        /// The account that is debited.
        payer: AccountText,
        /// The account that collects.
        creditor: AccountText,
        /// The reference that names the mandate between these two.
        reference: IdText,
        /// Who is paid: the creditor, or a sub-merchant that the mandate names.
        payee: AccountText,
        /// The asset.
        asset: AssetText,
        /// The amount, in minor units.
        amount: Whole,
        /// The run of the order key.
        run: RunText,
        /// The order id.
        order: IdText,
        /// The creditor's reference.
        end_to_end_id: Option<IdText>,
        /// A text for the payer.
        remittance: Option<RemittanceText>,
    },
    /// Stops collections for now. The payer signs.
    #[serde(rename = "mandate-pause")]
    #[schema(examples(json!({"kind": "mandate-pause", "payer": "AB11-1001", "creditor": "CD23-2002", "reference": "gym-17"})))]
    Pause {
        /// The account that is debited.
        payer: AccountText,
        /// The account that collects.
        creditor: AccountText,
        /// The reference that names the mandate between these two.
        reference: IdText,
    },
    /// Allows collections again. The payer signs.
    #[serde(rename = "mandate-resume")]
    #[schema(examples(json!({
        "kind": "mandate-resume", "payer": "AB11-1001", "creditor": "CD23-2002", "reference": "gym-17"
    })))]
    Resume {
        /// The account that is debited.
        payer: AccountText,
        /// The account that collects.
        creditor: AccountText,
        /// The reference that names the mandate between these two.
        reference: IdText,
    },
    /// Ends a mandate. The payer signs.
    #[serde(rename = "mandate-revoke")]
    #[schema(examples(json!({
        "kind": "mandate-revoke", "payer": "AB11-1001", "creditor": "CD23-2002", "reference": "gym-17"
    })))]
    Revoke {
        /// The account that is debited.
        payer: AccountText,
        /// The account that collects.
        creditor: AccountText,
        /// The reference that names the mandate between these two.
        reference: IdText,
    },
    /// Ends a mandate. The creditor signs.
    #[serde(rename = "mandate-surrender")]
    #[schema(examples(json!({
        "kind": "mandate-surrender", "payer": "AB11-1001", "creditor": "CD23-2002", "reference": "gym-17"
    })))]
    Surrender {
        /// The account that is debited.
        payer: AccountText,
        /// The account that collects.
        creditor: AccountText,
        /// The reference that names the mandate between these two.
        reference: IdText,
    },
    /// Takes a collection back within eight weeks. The payer signs.
    #[serde(rename = "mandate-refund")]
    #[schema(examples(json!({
        "kind": "mandate-refund", "payer": "AB11-1001", "creditor": "CD23-2002", "reference": "gym-17",
        "payment": format!("{}:0", "7a".repeat(32))
    })))]
    Refund {
        /// The account that is debited.
        payer: AccountText,
        /// The account that collects.
        creditor: AccountText,
        /// The reference that names the mandate between these two.
        reference: IdText,
        /// The instruction that collected.
        payment: PaymentText,
    },
    /// Limits what all mandates of an account collect together per calendar period. The account signs.
    #[serde(rename = "mandate-ceiling")]
    #[schema(examples(json!({
        "kind": "mandate-ceiling", "account": "AB11-1001", "asset": "EUR", "period": "week", "amount": "50000"
    })))]
    Ceiling {
        /// The account.
        account: AccountText,
        /// The asset.
        asset: AssetText,
        /// The period. Without it and `amount`, the ceiling is removed.
        period: Option<PeriodText>,
        /// The most in one period, in minor units.
        amount: Option<Whole>,
        /// The offset from UTC at which periods are counted, in minutes.
        #[serde(default)]
        utc_offset: i16,
    },
    /// Guarantees the refunds that a creditor cannot pay, up to an amount. The creditor's institution signs, and unless the
    /// guarantee is withdrawn also the account that pays.
    #[serde(rename = "mandate-guarantee")]
    #[schema(examples(json!({
        "kind": "mandate-guarantee", "creditor": "CD23-2002", "account": "AB11-1001", "asset": "CZK", "amount": "500000"
    })))]
    Guarantee {
        /// The creditor.
        creditor: AccountText,
        /// The account that pays.
        account: AccountText,
        /// The asset.
        asset: AssetText,
        /// The most that it pays from now on, in total; 0 withdraws the guarantee.
        amount: Whole,
    },
}
