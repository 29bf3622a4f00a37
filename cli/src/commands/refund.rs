//! `syndic refund`: give back a payment or a part of it.

use super::payment_return::{self, Reasoned, Return};
use crate::context::{GlobalArguments, amount_text};
use crate::submission::acting::{SigningArguments, act};
use clap::Args;
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::coverage;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_client::api::instruction::InstructionKind;
use syndic_types::instruction::{Instruction, PaymentId};

/// Refund a payment in full or in part; the payee's keys sign
#[derive(Debug, Args)]
pub(crate) struct Refund {
    /// Transaction id of the original payment
    transaction: String,
    /// Amount to refund, such as 12.50
    #[arg(allow_negative_numbers = true, value_parser = amount_text)]
    amount: String,
    /// Index of the transfer within its transaction, starting at 0 [default: 0, or the payee's line of a payout]
    #[arg(long)]
    instruction: Option<u8>,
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
    // A transfer is the only payment of its instruction, so its record id ends in `.0`.
    let named: PaymentId = parse("transaction", refund.transaction.trim_end_matches(".0"))?;
    let (id, instruction) =
        (named.transaction, refund.instruction.or(refund.transaction.contains(':').then_some(named.instruction)));
    let payment = client.transaction(id, None, Duration::ZERO).await?;
    if let Some(missing) = client.coverage().missing_history.filter(|_| payment.height.is_none()) {
        return Err(coverage::not_in_history(&format!("transaction {id}"), missing));
    }
    let place = instruction.unwrap_or(0);
    let transfer = payment.content.and_then(|content| {
        content.instructions.into_iter().nth(usize::from(place)).filter(|found| found.kind == InstructionKind::Transfer)
    });
    // Only a transfer can be made refundable, but from protocol 3 on any payment can be returned.
    let is_refundable = transfer.as_ref().is_some_and(|transfer| transfer.refundable_until.is_some());
    if !is_refundable && !payment.postings.is_empty() && client.status().await?.protocol.in_force >= 3 {
        let payment = instruction.map_or_else(|| id.to_string(), |place| format!("{id}:{place}"));
        let reasoned = Reasoned {
            payment,
            payee: None,
            code: String::new(),
            reason: refund.reason.clone(),
            signing: refund.signing.clone(),
        };
        return payment_return::send(
            global,
            &Return { reasoned, amount: Some(refund.amount.clone()), sequence: refund.sequence },
        )
        .await;
    }
    let asset = transfer.and_then(|transfer| transfer.asset).ok_or_else(|| {
        Failure::usage(format!("instruction {place} of transaction {id} is not a transfer, or is unknown to this node"))
    })?;
    let instruction = Instruction::Refund {
        payment: PaymentId { transaction: id, instruction: place },
        amount: book.amount(&refund.amount, &asset)?,
        sequence: refund.sequence,
        reason: parse("--reason", &refund.reason)?,
    };
    act(global, &client, &refund.signing, &book.paying_in(&asset), vec![instruction]).await.map_err(|failure| {
        failure.hint_for(
            "refund_sequence",
            "if this was a retry, nothing is left to do. Only to refund a further amount, give the next number with \
             --sequence: the refunds of a payment are numbered from 1, and `syndic payments` lists them",
        )
    })
}
