//! Payouts as JSON: their instructions, their events, and the answers of their routes.

mod instructions;
pub mod stored;
mod views;

pub use views::{LineProofQuery, Payout, PayoutPage, PayoutsQuery, ProvenLine};

use crate::field_error::FieldError;
use crate::number::Whole;
use crate::payment_failure::PaymentFailure;
use crate::text::{
    AccountText, AssetText, DigestText, IdText, IdentityText, PaymentText, PublicKeyText, RemittanceText, RunText,
    listed,
};
use stored::{PayoutHeader, PayoutLine};
use syndic_api_schema_derive::json;
use syndic_types::families::payout::{Header, Mode, Status, Totals};
use syndic_types::hash::parse_hex;
use syndic_types::numbers::{Amount, Timestamp};

/// Lists an account's payouts ([`PayoutsQuery`], [`PayoutPage`]).
pub const PAYOUTS: &str = "/v1/payouts";
/// Proves one line ([`LineProofQuery`]).
pub const PROOF_LINE: &str = "/v1/proofs/line";

/// An amount of one asset.
#[json]
#[serde(deny_unknown_fields)]
pub struct PayoutTotal {
    /// The asset.
    pub asset: AssetText,
    /// The amount, in minor units.
    pub amount: Whole,
}

/// What a chunk does with its lines.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum PayoutStep {
    /// Line by line: pays them.
    Pay,
    /// All or nothing: checks them, and claims their order keys.
    Stage,
    /// All or nothing: pays them if the payout is committed, and discards them if it was cancelled or has expired.
    Settle,
}

/// The status of a payout.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum PayoutStatus {
    /// It accepts chunks within its window.
    Open,
    /// All or nothing: every line will be paid.
    Committed,
    /// Every chunk was run.
    Completed,
    /// It was cancelled, or released after it had expired.
    Cancelled,
}

impl From<Status> for PayoutStatus {
    fn from(status: Status) -> Self {
        match status {
            Status::Open => Self::Open,
            Status::Committed => Self::Committed,
            Status::Completed => Self::Completed,
            Status::Cancelled => Self::Cancelled,
        }
    }
}

/// The instructions.
#[json]
#[serde(tag = "kind", deny_unknown_fields)]
pub enum InstructionJson {
    /// Authorises many payments by their Merkle root. The payer signs. Needs protocol 3.
    #[serde(rename = "payout-open")]
    #[schema(examples(json!({
        "kind": "payout-open", "payer": "AB11-1001", "run": "2026-11", "count": 2, "salt": "0f".repeat(16), "root": "5e".repeat(32),
        "totals": [{"asset": "EUR", "amount": "500000"}], "from": "1798758000000", "until": "1798761600000"
    })))]
    Open {
        /// The account that pays.
        payer: AccountText,
        /// The run of every line's order key.
        run: RunText,
        /// The Merkle root over the roots of the chunks.
        root: DigestText,
        /// 32 random hexadecimal digits, from which each line's salt is derived.
        salt: String,
        /// The number of lines.
        count: u32,
        /// What the lines add up to: up to 8 assets, in ascending order.
        totals: Vec<PayoutTotal>,
        /// From when chunks are accepted, in milliseconds since 1970.
        from: Whole,
        /// Until when.
        until: Whole,
        /// Whether no line is paid unless all are.
        #[serde(default)]
        all_or_nothing: bool,
    },
    /// Runs the lines after it. It must be the first instruction. Any key may sign.
    #[serde(rename = "payout-chunk")]
    #[schema(examples(json!({
        "kind": "payout-chunk", "payer": "AB11-1001", "payout": format!("{}:0", "7a".repeat(32)), "index": 0, "chunks": 1,
        "path": [], "step": "pay"
    })))]
    Chunk {
        /// The account that pays.
        payer: AccountText,
        /// The instruction that opened the payout.
        payout: PaymentText,
        /// The chunk's number, from 0.
        index: u32,
        /// The number of chunks.
        chunks: u32,
        /// The siblings from the chunk's root upwards.
        path: Vec<DigestText>,
        /// What to do with the lines.
        step: PayoutStep,
    },
    /// One payment of the chunk with which its transaction begins.
    #[serde(rename = "payout-line")]
    #[schema(examples(json!({
        "kind": "payout-line", "payer": "AB11-1001", "payee": "CD23-2002", "asset": "EUR", "amount": "250000",
        "run": "2026-11", "order": "17"
    })))]
    Line {
        /// The account that pays.
        payer: AccountText,
        /// The account that is paid.
        payee: AccountText,
        /// The asset.
        asset: AssetText,
        /// The amount, in minor units.
        amount: Whole,
        /// The run of the order key.
        run: RunText,
        /// The order id.
        order: IdText,
        /// The payer's reference.
        end_to_end_id: Option<IdText>,
        /// A text for the payee.
        remittance: Option<RemittanceText>,
    },
    /// Ends a payout that is not committed. The payer signs; after its window any key may.
    #[serde(rename = "payout-cancel")]
    #[schema(examples(json!({"kind": "payout-cancel", "payer": "AB11-1001", "payout": format!("{}:0", "7a".repeat(32))})))]
    Cancel {
        /// The account that pays.
        payer: AccountText,
        /// The instruction that opened the payout.
        payout: PaymentText,
    },
    /// Begins a stored file, and authorises nothing. Needs protocol 4.
    #[serde(rename = "payout-prepare")]
    #[schema(examples(json!({
        "kind": "payout-prepare", "by": "ed25519:3b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29",
        "header": {"payer": "AB11-1001", "run": "2026-11", "count": 2,
        "salt": "0f".repeat(16), "root": "5e".repeat(32), "totals": [{"asset": "EUR", "amount": "500000"}],
        "from": "1798758000000", "until": "1798761600000", "all_or_nothing": false}
    })))]
    Prepare {
        /// The file's header.
        header: PayoutHeader,
        /// The key that signs: any one key of the payer, or a restricted key that may transfer.
        by: PublicKeyText,
    },
    /// Stores a chunk of a prepared file. Any key may sign. Needs protocol 4.
    #[serde(rename = "payout-store")]
    #[schema(examples(json!({
        "kind": "payout-store", "payer": "AB11-1001", "payout": format!("{}:0", "7a".repeat(32)), "index": 0, "chunks": 1,
        "path": [], "lines": [{"payer": "AB11-1001", "payee": "CD23-2002", "asset": "EUR", "amount": "250000",
        "run": "2026-11", "order": "17"}]
    })))]
    Store {
        /// The account that pays.
        payer: AccountText,
        /// The instruction that prepared the file.
        payout: PaymentText,
        /// The chunk's number, from 0.
        index: u32,
        /// The number of chunks.
        chunks: u32,
        /// The siblings from the chunk's root upwards.
        path: Vec<DigestText>,
        /// The chunk's lines: 63, or fewer in the last chunk.
        lines: Vec<PayoutLine>,
    },
    /// Authorises the lines of a stored file, which nodes then pay when they are due. The payer signs. Needs protocol 4.
    #[serde(rename = "payout-release")]
    #[schema(examples(json!({
        "kind": "payout-release", "payer": "AB11-1001", "payout": format!("{}:0", "7a".repeat(32)),
        "header": {"payer": "AB11-1001", "run": "2026-11", "count": 2,
        "salt": "0f".repeat(16), "root": "5e".repeat(32), "totals": [{"asset": "EUR", "amount": "500000"}],
        "from": "1798758000000", "until": "1798761600000", "all_or_nothing": false}
    })))]
    Release {
        /// The account that pays.
        payer: AccountText,
        /// The instruction that prepared the file.
        payout: PaymentText,
        /// The file's header, unchanged.
        header: PayoutHeader,
    },
    /// `payout-chunk` for lines that claim identities. Needs protocol 6.
    #[serde(rename = "payout-identified-chunk")]
    #[schema(examples(json!({
        "kind": "payout-identified-chunk", "payer": "AB11-1001", "payout": format!("{}:0", "7a".repeat(32)), "index": 0,
        "chunks": 1, "path": [], "step": "pay", "identities": [format!("identity:{}00010000", "5e".repeat(20))]
    })))]
    IdentifiedChunk {
        /// The account that pays.
        payer: AccountText,
        /// The instruction that opened the payout.
        payout: PaymentText,
        /// The chunk's number, from 0.
        index: u32,
        /// The number of chunks.
        chunks: u32,
        /// The siblings from the chunk's leaf upwards.
        path: Vec<DigestText>,
        /// What to do with the lines.
        step: PayoutStep,
        /// One for each line.
        identities: Vec<IdentityText>,
    },
    /// `payout-store` for lines that claim identities. Needs protocol 6.
    #[serde(rename = "payout-identified-store")]
    #[schema(examples(json!({
        "kind": "payout-identified-store", "payer": "AB11-1001", "payout": format!("{}:0", "7a".repeat(32)), "index": 0,
        "chunks": 1, "path": [], "lines": [{"payer": "AB11-1001", "payee": "CD23-2002", "asset": "EUR", "amount": "250000",
        "run": "2026-11", "order": "17"}], "identities": [format!("identity:{}00010000", "5e".repeat(20))]
    })))]
    IdentifiedStore {
        /// The account that pays.
        payer: AccountText,
        /// The instruction that prepared the file.
        payout: PaymentText,
        /// The chunk's number, from 0.
        index: u32,
        /// The number of chunks.
        chunks: u32,
        /// The siblings from the chunk's leaf upwards.
        path: Vec<DigestText>,
        /// The chunk's lines.
        lines: Vec<PayoutLine>,
        /// One for each line.
        identities: Vec<IdentityText>,
    },
    /// `payout-open` for direct debits. The creditor signs. Needs protocol 6.
    #[serde(rename = "payout-open-debits")]
    #[schema(examples(json!({
        "kind": "payout-open-debits", "header": {"payer": "CD23-2002", "run": "2026-11", "count": 2,
        "salt": "0f".repeat(16), "root": "5e".repeat(32), "totals": [{"asset": "EUR", "amount": "5000"}],
        "from": "1798758000000", "until": "1798761600000", "all_or_nothing": false}
    })))]
    OpenDebits {
        /// The header. Its `payer` is the creditor, and `all_or_nothing` is false.
        header: PayoutHeader,
    },
    /// `payout-prepare` for direct debits. Needs protocol 6.
    #[serde(rename = "payout-prepare-debits")]
    #[schema(examples(json!({
        "kind": "payout-prepare-debits", "by": "ed25519:3b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29",
        "header": {"payer": "CD23-2002", "run": "2026-11", "count": 2,
        "salt": "0f".repeat(16), "root": "5e".repeat(32), "totals": [{"asset": "EUR", "amount": "5000"}],
        "from": "1798758000000", "until": "1798761600000", "all_or_nothing": false}
    })))]
    PrepareDebits {
        /// The file's header. Its `payer` is the creditor, and `all_or_nothing` is false.
        header: PayoutHeader,
        /// The key that signs: any one key of the creditor, or a restricted key that may transfer.
        by: PublicKeyText,
    },
    /// `payout-store` for direct debits. Any key may sign. Needs protocol 6.
    #[serde(rename = "payout-store-debits")]
    #[schema(examples(json!({
        "kind": "payout-store-debits", "creditor": "CD23-2002", "payout": format!("{}:0", "7a".repeat(32)), "index": 0,
        "chunks": 1, "path": [], "lines": [{"payer": "AB11-1001", "payee": "CD23-2002", "asset": "EUR", "amount": "2500",
        "run": "2026-11", "order": "17"}], "mandates": ["gym-17"], "identities": []
    })))]
    StoreDebits {
        /// The account that collects.
        creditor: AccountText,
        /// The instruction that prepared the file.
        payout: PaymentText,
        /// The chunk's number, from 0.
        index: u32,
        /// The number of chunks.
        chunks: u32,
        /// The siblings from the chunk's leaf upwards.
        path: Vec<DigestText>,
        /// The chunk's lines. The payer of each is its debtor.
        lines: Vec<PayoutLine>,
        /// The reference of each line's mandate.
        mandates: Vec<IdText>,
        /// One for each line, or none.
        identities: Vec<IdentityText>,
    },
    /// `payout-release` for direct debits. The creditor signs. Needs protocol 6.
    #[serde(rename = "payout-release-debits")]
    #[schema(examples(json!({
        "kind": "payout-release-debits", "creditor": "CD23-2002", "payout": format!("{}:0", "7a".repeat(32)),
        "header": {"payer": "CD23-2002", "run": "2026-11", "count": 2,
        "salt": "0f".repeat(16), "root": "5e".repeat(32), "totals": [{"asset": "EUR", "amount": "5000"}],
        "from": "1798758000000", "until": "1798761600000", "all_or_nothing": false}
    })))]
    ReleaseDebits {
        /// The account that collects.
        creditor: AccountText,
        /// The instruction that prepared the file.
        payout: PaymentText,
        /// The file's header, unchanged.
        header: PayoutHeader,
    },
    /// One direct debit of the chunk with which its transaction begins. Needs protocol 6.
    #[serde(rename = "payout-debit")]
    #[schema(examples(json!({
        "kind": "payout-debit", "payer": "AB11-1001", "creditor": "CD23-2002", "reference": "gym-17", "payee": "CD23-2002",
        "asset": "EUR", "amount": "2500", "run": "2026-11", "order": "17"
    })))]
    Debit {
        /// The account that is debited.
        payer: AccountText,
        /// The account that collects.
        creditor: AccountText,
        /// The reference of the mandate.
        reference: IdText,
        /// The account that is paid: the creditor, or its sub-merchant.
        payee: AccountText,
        /// The asset.
        asset: AssetText,
        /// The amount, in minor units.
        amount: Whole,
        /// The run of the creditor's order key.
        run: RunText,
        /// The order id.
        order: IdText,
        /// The creditor's reference.
        end_to_end_id: Option<IdText>,
        /// A text for the payer.
        remittance: Option<RemittanceText>,
    },
}

/// The events.
#[json]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum EventJson {
    /// A payout has a new status.
    Payout {
        /// The account that pays.
        payer: AccountText,
        /// The instruction that opened the payout.
        payout: PaymentText,
        /// The status of the payout.
        status: PayoutStatus,
    },
    /// The line with the event's instruction index was not paid.
    PayoutLineRefused {
        /// The account that pays.
        payer: AccountText,
        /// The instruction that opened the payout.
        payout: PaymentText,
        /// Why a payment was not made.
        failure: PaymentFailure,
    },
    /// A staged chunk was discarded.
    PayoutChunkDiscarded {
        /// The account that pays.
        payer: AccountText,
        /// The instruction that opened the payout.
        payout: PaymentText,
    },
}

fn totals_of(totals: &Totals) -> Vec<PayoutTotal> {
    totals.iter().map(|(asset, amount)| PayoutTotal { asset: AssetText(*asset), amount: Whole(amount.get()) }).collect()
}

fn header_of(json: PayoutHeader) -> Result<Header, FieldError> {
    let PayoutHeader { payer, run, root, salt, count, totals, from, until, all_or_nothing } = json;
    let reason = "expected 32 hexadecimal digits".to_owned();
    Ok(Header {
        payer: payer.0,
        run: run.0,
        root: root.0,
        salt: parse_hex(&salt).ok_or(FieldError::Invalid { field: "salt", reason })?,
        count,
        totals: listed("totals", totals.iter().map(|total| (total.asset.0, Amount::new(total.amount.0))))?,
        from: Timestamp::new(from.0),
        until: Timestamp::new(until.0),
        mode: if all_or_nothing { Mode::AllOrNothing } else { Mode::LineByLine },
    })
}

impl From<&Header> for PayoutHeader {
    fn from(header: &Header) -> Self {
        Self {
            payer: AccountText(header.payer),
            run: RunText(header.run.clone()),
            root: DigestText(header.root),
            salt: hex::encode(header.salt),
            count: header.count,
            totals: totals_of(&header.totals),
            from: Whole(header.from.get()),
            until: Whole(header.until.get()),
            all_or_nothing: header.mode == Mode::AllOrNothing,
        }
    }
}
