//! The instructions of payouts between their JSON and the wire format, and in words.

use super::stored::{PayoutHeader, PayoutLine};
use super::{EventJson, InstructionJson, PayoutStep, header_of};
use crate::families::FamilyJson;
use crate::field_error::FieldError;
use crate::lookup::{Details, Lookup};
use crate::number::Whole;
use crate::text::{
    AccountText, AssetText, DigestText, IdText, IdentityText, PaymentText, PublicKeyText, RemittanceText, RunText,
    listed,
};
use syndic_types::families::payout::{
    Change, Chunk, Debit, Event, FileChunk, Header, Instruction, Line, Mode, PayoutId, Refusal, Step,
};
use syndic_types::families::refusal::Money;
use syndic_types::instruction::Order;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt_tree::ReceiptPath;
use syndic_types::time_text::utc;
use syndic_types::transaction::TransactionId;

/// The count, run, totals and mode of a header in words.
fn header_text(header: &Header, money: &Money<'_>) -> String {
    let totals: Vec<String> = header.totals.iter().map(|(asset, amount)| money.of(*amount, *asset)).collect();
    let mode = if header.mode == Mode::AllOrNothing { "all or nothing" } else { "line by line" };
    let lines = if header.mode == Mode::Collect { "direct debits" } else { "payments" };
    format!("{} {lines} of run {}, {} in total, {mode}", header.count, header.run, totals.join(" and "))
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

fn header_of_debits(header: PayoutHeader) -> Result<Header, FieldError> {
    if header.all_or_nothing {
        let reason = "direct debits are collected line by line".to_owned();
        return Err(FieldError::Invalid { field: "all_or_nothing", reason });
    }
    Ok(Header { mode: Mode::Collect, ..header_of(header)? })
}

fn file_chunk(
    payout: PayoutId,
    (position, count): (u32, u32),
    path: &[DigestText],
    lines: &[PayoutLine],
) -> Result<FileChunk, FieldError> {
    let path = ReceiptPath { position, count, siblings: listed("path", path.iter().map(|each| each.0))? };
    Ok(FileChunk { payout, path, lines: listed("lines", lines.iter().map(Line::from))? })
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
            Self::Store { payer, payout, index, chunks, path, lines } => {
                let id = PayoutId { payer: payer.0, opened: payout.0 };
                Instruction::Store(file_chunk(id, (index, chunks), &path, &lines)?)
            }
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
            Self::OpenDebits { header } => Instruction::Open(header_of_debits(header)?),
            Self::PrepareDebits { header, by } => Instruction::Prepare { header: header_of_debits(header)?, by: by.0 },
            Self::StoreDebits { creditor, payout, index, chunks, path, lines, mandates, identities } => {
                let id = PayoutId { payer: creditor.0, opened: payout.0 };
                Instruction::StoreDebits {
                    chunk: file_chunk(id, (index, chunks), &path, &lines)?,
                    mandates: listed("mandates", mandates.into_iter().map(|each| each.0))?,
                    identities: listed("identities", identities.iter().map(|identity| identity.0))?,
                }
            }
            Self::ReleaseDebits { creditor, payout, header } => Instruction::Release {
                payout: PayoutId { payer: creditor.0, opened: payout.0 },
                header: header_of_debits(header)?,
            },
            Self::Debit { payer, creditor, reference, payee, asset, amount, run, order, end_to_end_id, remittance } => {
                let line = PayoutLine { payer, payee, asset, amount, run, order, end_to_end_id, remittance };
                Instruction::Debit(Debit::new(creditor.0, reference.0, Line::from(&line)))
            }
        })
    }

    fn write(instruction: &Instruction) -> Self {
        match instruction.clone() {
            Instruction::Open(header) if header.mode == Mode::Collect => Self::OpenDebits { header: (&header).into() },
            Instruction::Prepare { header, by } if header.mode == Mode::Collect => {
                Self::PrepareDebits { header: (&header).into(), by: PublicKeyText(by) }
            }
            Instruction::Release { payout, header } if header.mode == Mode::Collect => {
                let (creditor, payout) = parts(payout);
                Self::ReleaseDebits { creditor, payout, header: (&header).into() }
            }
            Instruction::StoreDebits { chunk: FileChunk { payout, path, lines }, mandates, identities } => {
                Self::StoreDebits {
                    creditor: AccountText(payout.payer),
                    payout: PaymentText(payout.opened),
                    index: path.position,
                    chunks: path.count,
                    path: path.siblings.iter().copied().map(DigestText).collect(),
                    lines: lines.iter().map(PayoutLine::from).collect(),
                    mandates: mandates.iter().cloned().map(IdText).collect(),
                    identities: identities.iter().copied().map(IdentityText).collect(),
                }
            }
            Instruction::Debit(debit) => {
                let PayoutLine { payer, payee, asset, amount, run, order, end_to_end_id, remittance } =
                    (&debit.line).into();
                let (creditor, reference) = (AccountText(debit.creditor), IdText(debit.mandate));
                Self::Debit { payer, creditor, reference, payee, asset, amount, run, order, end_to_end_id, remittance }
            }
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
            | Instruction::StoreDebits { chunk: FileChunk { payout, path, lines }, .. }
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
            Instruction::Debit(Debit { creditor, mandate, line, .. }) => format!(
                "{creditor} collects {} from {} for {} under mandate {mandate} (order {} of run {})",
                money.of(line.amount, line.asset),
                line.payer,
                line.payee,
                line.order.id,
                line.order.run
            ),
            Instruction::Cancel(id) => format!("cancel payout {} of {}", id.opened, id.payer),
        }
    }

    fn details(instruction: &Instruction, _: Lookup<'_>) -> Details {
        let Some(line) = instruction.line() else { return Details::default() };
        Details { pays_in: Some(line.asset), ..Details::default() }
    }

    fn first_transaction(refusal: &Refusal) -> Option<TransactionId> {
        if let Refusal::ChunkRepeated(first) | Refusal::OrderPending(first) = refusal { Some(*first) } else { None }
    }
}
