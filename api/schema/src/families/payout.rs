//! Payouts as JSON: their instructions, their events, and the answers of their routes.

pub mod stored;
mod views;

pub use views::{LineProofQuery, Payout, PayoutPage, PayoutsQuery, ProvenLine};

use super::FamilyJson;
use crate::field_error::FieldError;
use crate::lookup::{Details, Lookup};
use crate::number::Whole;
use crate::payment_failure::PaymentFailure;
use crate::text::{
    AccountText, AssetText, DigestText, IdText, IdentityText, PaymentText, PublicKeyText, RemittanceText, RunText,
    listed,
};
use stored::{PayoutHeader, PayoutLine};
use syndic_api_schema_derive::json;
use syndic_types::families::payout::{
    Change, Chunk, Event, FileChunk, Header, Instruction, Line, Mode, PayoutId, Refusal, Status, Step, Totals,
};
use syndic_types::families::refusal::Money;
use syndic_types::hash::parse_hex;
use syndic_types::instruction::Order;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt_tree::ReceiptPath;
use syndic_types::time_text::utc;
use syndic_types::transaction::TransactionId;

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

/// The count, run, totals and mode of a header in words.
fn header_text(header: &Header, money: &Money<'_>) -> String {
    let totals: Vec<String> = header.totals.iter().map(|(asset, amount)| money.of(*amount, *asset)).collect();
    let mode = if header.mode == Mode::AllOrNothing { "all or nothing" } else { "line by line" };
    format!("{} payments of run {}, {} in total, {mode}", header.count, header.run, totals.join(" and "))
}

fn window_text(header: &Header) -> String {
    let from =
        if header.from == Timestamp::ZERO { "on release".to_owned() } else { format!("at {}", utc(header.from)) };
    format!("due {from} and valid until {}", utc(header.until))
}

const fn parts(id: PayoutId) -> (AccountText, PaymentText) {
    (AccountText(id.payer), PaymentText(id.opened))
}

/// The identified form of an instruction that runs or stores a chunk.
fn identified(plain: Instruction, identities: &[IdentityText]) -> Result<Instruction, FieldError> {
    let identities = listed("identities", identities.iter().map(|identity| identity.0))?;
    Ok(match plain {
        Instruction::Chunk(chunk) => Instruction::IdentifiedChunk { chunk, identities },
        Instruction::Store(chunk) => Instruction::IdentifiedStore { chunk, identities },
        other => other,
    })
}

impl InstructionJson {
    fn with_identities(self, instruction: &Instruction) -> Self {
        let identities = instruction.identities().iter().copied().map(IdentityText).collect();
        match self {
            Self::Chunk { payer, payout, index, chunks, path, step } => {
                Self::IdentifiedChunk { payer, payout, index, chunks, path, step, identities }
            }
            Self::Store { payer, payout, index, chunks, path, lines } => {
                Self::IdentifiedStore { payer, payout, index, chunks, path, lines, identities }
            }
            other => other,
        }
    }
}

impl FamilyJson for InstructionJson {
    type Instruction = Instruction;
    type Refusal = Refusal;
    type Event = Event;
    type EventJson = EventJson;

    fn read(&self) -> Result<Instruction, FieldError> {
        Ok(match self.clone() {
            Self::Open { payer, run, root, salt, count, totals, from, until, all_or_nothing } => {
                let header = PayoutHeader { payer, run, root, salt, count, totals, from, until, all_or_nothing };
                Instruction::Open(header_of(header)?)
            }
            Self::Chunk { payer, payout, index, chunks, path, step } => Instruction::Chunk(Chunk {
                payout: PayoutId { payer: payer.0, opened: payout.0 },
                path: ReceiptPath {
                    position: index,
                    count: chunks,
                    siblings: listed("path", path.iter().map(|each| each.0))?,
                },
                step: match step {
                    PayoutStep::Pay => Step::Pay,
                    PayoutStep::Stage => Step::Stage,
                    PayoutStep::Settle => Step::Settle,
                },
            }),
            Self::Line { payer, payee, asset, amount, run, order, end_to_end_id, remittance } => {
                Instruction::Line(Line {
                    payer: payer.0,
                    payee: payee.0,
                    asset: asset.0,
                    amount: Amount::new(amount.0),
                    order: Order { run: run.0, id: order.0 },
                    end_to_end_id: end_to_end_id.map(|id| id.0),
                    remittance: remittance.map(|text| text.0),
                })
            }
            Self::Cancel { payer, payout } => Instruction::Cancel(PayoutId { payer: payer.0, opened: payout.0 }),
            Self::Prepare { header, by } => Instruction::Prepare { header: header_of(header)?, by: by.0 },
            Self::Store { payer, payout, index, chunks, path, lines } => Instruction::Store(FileChunk {
                payout: PayoutId { payer: payer.0, opened: payout.0 },
                path: ReceiptPath {
                    position: index,
                    count: chunks,
                    siblings: listed("path", path.iter().map(|each| each.0))?,
                },
                lines: listed("lines", lines.iter().map(Line::from))?,
            }),
            Self::Release { payer, payout, header } => Instruction::Release {
                payout: PayoutId { payer: payer.0, opened: payout.0 },
                header: header_of(header)?,
            },
            Self::IdentifiedChunk { payer, payout, index, chunks, path, step, identities } => {
                identified(Self::Chunk { payer, payout, index, chunks, path, step }.read()?, &identities)?
            }
            Self::IdentifiedStore { payer, payout, index, chunks, path, lines, identities } => {
                identified(Self::Store { payer, payout, index, chunks, path, lines }.read()?, &identities)?
            }
        })
    }

    fn write(instruction: &Instruction) -> Self {
        match instruction.clone() {
            Instruction::Open(header) => {
                let PayoutHeader { payer, run, root, salt, count, totals, from, until, all_or_nothing } =
                    PayoutHeader::from(&header);
                Self::Open { payer, run, root, salt, count, totals, from, until, all_or_nothing }
            }
            Instruction::Chunk(Chunk { payout, path, step }) => {
                let step = match step {
                    Step::Pay => PayoutStep::Pay,
                    Step::Stage => PayoutStep::Stage,
                    Step::Settle => PayoutStep::Settle,
                };
                let ((payer, payout), siblings) = (parts(payout), path.siblings.iter().copied().map(DigestText));
                Self::Chunk { payer, payout, index: path.position, chunks: path.count, path: siblings.collect(), step }
            }
            Instruction::Line(line) => Self::Line {
                payer: AccountText(line.payer),
                payee: AccountText(line.payee),
                asset: AssetText(line.asset),
                amount: Whole(line.amount.get()),
                run: RunText(line.order.run),
                order: IdText(line.order.id),
                end_to_end_id: line.end_to_end_id.map(IdText),
                remittance: line.remittance.map(RemittanceText),
            },
            Instruction::Cancel(id) => Self::Cancel { payer: AccountText(id.payer), payout: PaymentText(id.opened) },
            Instruction::Prepare { header, by } => Self::Prepare { header: (&header).into(), by: PublicKeyText(by) },
            Instruction::Store(FileChunk { payout, path, lines }) => Self::Store {
                payer: AccountText(payout.payer),
                payout: PaymentText(payout.opened),
                index: path.position,
                chunks: path.count,
                path: path.siblings.iter().copied().map(DigestText).collect(),
                lines: lines.iter().map(PayoutLine::from).collect(),
            },
            Instruction::Release { payout, header } => {
                let (payer, payout) = parts(payout);
                Self::Release { payer, payout, header: (&header).into() }
            }
            Instruction::IdentifiedChunk { chunk, .. } => {
                Self::write(&Instruction::Chunk(chunk)).with_identities(instruction)
            }
            Instruction::IdentifiedStore { chunk, .. } => {
                Self::write(&Instruction::Store(chunk)).with_identities(instruction)
            }
        }
    }

    fn event(event: &Event) -> Option<EventJson> {
        let (payer, payout) = parts(event.payout);
        Some(match event.change {
            Change::Status(status) => EventJson::Payout { payer, payout, status: status.into() },
            Change::LineRefused(failure) => EventJson::PayoutLineRefused { payer, payout, failure: failure.into() },
            Change::Discarded => EventJson::PayoutChunkDiscarded { payer, payout },
        })
    }

    fn describe(instruction: &Instruction, money: &Money<'_>) -> String {
        match instruction {
            Instruction::Open(header) => {
                format!("{} authorises {}, until {}", header.payer, header_text(header, money), utc(header.until))
            }
            Instruction::Prepare { header, .. } => {
                format!("{} prepares a file of {}, {}", header.payer, header_text(header, money), window_text(header))
            }
            Instruction::Store(FileChunk { payout, path, lines })
            | Instruction::IdentifiedStore { chunk: FileChunk { payout, path, lines }, .. } => format!(
                "store {} lines as chunk {} of {} of file {}",
                lines.len(),
                path.position.saturating_add(1),
                path.count,
                payout.opened
            ),
            Instruction::Release { payout, header } => format!(
                "{} releases file {} and authorises its {}, {}",
                header.payer,
                payout.opened,
                header_text(header, money),
                window_text(header)
            ),
            Instruction::Chunk(Chunk { payout, path, step })
            | Instruction::IdentifiedChunk { chunk: Chunk { payout, path, step }, .. } => {
                let verb = match step {
                    Step::Pay => "pay",
                    Step::Stage => "stage",
                    Step::Settle => "settle",
                };
                format!(
                    "{verb} chunk {} of {} of payout {}",
                    path.position.saturating_add(1),
                    path.count,
                    payout.opened
                )
            }
            Instruction::Line(Line { payer, payee, asset, amount, order, remittance, .. }) => {
                let text = remittance.as_ref().map(|text| format!(": {text}")).unwrap_or_default();
                format!(
                    "{payer} pays {} to {payee} (order {} of run {}){text}",
                    money.of(*amount, *asset),
                    order.id,
                    order.run
                )
            }
            Instruction::Cancel(id) => format!("cancel payout {} of {}", id.opened, id.payer),
        }
    }

    fn details(instruction: &Instruction, _: Lookup<'_>) -> Details {
        let Instruction::Line(line) = instruction else { return Details::default() };
        Details { pays_in: Some(line.asset), ..Details::default() }
    }

    fn first_transaction(refusal: &Refusal) -> Option<TransactionId> {
        if let Refusal::ChunkRepeated(first) | Refusal::OrderPending(first) = refusal { Some(*first) } else { None }
    }
}
