//! `syndic refund`: give back a payment or a part of it.

use crate::acting::{SigningArguments, act, parse};
use crate::context::{AssetBook, GlobalArguments, amount_text};
use crate::failure::Failure;
use clap::Args;
use std::time::Duration;
use syndic_client::api::instruction::InstructionKind;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::transaction::TransactionId;

/// Refund a payment in full or in part; the payee's keys sign
#[derive(Debug, Args)]
pub(crate) struct Refund {
    /// Transaction id of the original payment
    transaction: String,
    /// Amount to refund, such as 12.50
    #[arg(allow_negative_numbers = true, value_parser = amount_text)]
    amount: String,
    /// Index of the transfer within its transaction, starting at 0
    #[arg(long, default_value_t = 0)]
    instruction: u8,
    /// Sequence number of this refund of the payment, starting at 1; the ledger uses it to detect duplicates
    #[arg(long, value_name = "NUMBER", default_value_t = 1)]
    sequence: u32,
    /// Reason for the refund
    #[arg(long, default_value = "")]
    reason: String,
    #[command(flatten)]
    signing: SigningArguments,
}

pub(crate) async fn run(global: &GlobalArguments, refund: &Refund) -> Result<(), Failure> {
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    let id: TransactionId = parse("transaction", &refund.transaction)?;
    let payment = client.transaction(id, None, Duration::ZERO).await?;
    let transfer = payment.content.and_then(|content| {
        content
            .instructions
            .into_iter()
            .nth(usize::from(refund.instruction))
            .filter(|found| found.kind == InstructionKind::Transfer)
    });
    let asset = transfer.and_then(|transfer| transfer.asset).ok_or_else(|| {
        Failure::usage(format!(
            "instruction {} of transaction {id} is not a transfer, or is unknown to this node",
            refund.instruction
        ))
    })?;
    let instruction = Instruction::Refund {
        payment: PaymentId { transaction: id, instruction: refund.instruction },
        amount: book.amount(&refund.amount, &asset)?,
        sequence: refund.sequence,
        reason: parse("--reason", &refund.reason)?,
    };
    act(global, &client, &refund.signing, &book.paying_in(&asset), vec![instruction]).await
}
