//! `syndic transfer`: pay one account.

use crate::context::{GlobalArguments, amount_text};
use crate::submission::acting::{Signed, SigningArguments, act_signed, with_reference};
use crate::submission::invoice::InvoiceArguments;
use crate::submission::paying;
use clap::Args;
use std::collections::BTreeSet;
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::clock::valid_for;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::sealing::{Details, keys_of};
use syndic_client::api::payment_details::PaymentDetails;
use syndic_client::client::Client;
use syndic_types::codec::Text;
use syndic_types::families::sealed;
use syndic_types::instruction::{self, Instruction, Order, REMITTANCE_BYTES_MAX, TransferAmount};
use syndic_types::numbers::Timestamp;

/// Pay one account
#[derive(Debug, Args)]
pub(crate) struct Transfer {
    /// Amount, such as 12.50, or `all` for the entire available balance
    #[arg(allow_negative_numbers = true, value_parser = amount_text)]
    amount: String,
    /// Asset code
    asset: String,
    /// Payer's account
    #[arg(long, value_name = "ACCOUNT")]
    from: String,
    /// Payee's account
    #[arg(long, value_name = "ACCOUNT")]
    to: String,
    /// Allow a partial payment: pay as much of the amount as is available, but no less than this
    #[arg(long, value_name = "AMOUNT")]
    at_least: Option<String>,
    /// With `all`: amount to leave in the account
    #[arg(long, value_name = "AMOUNT")]
    keep: Option<String>,
    /// Label of the payment run. The run and --order form an idempotency key, so the payment is made at most once
    #[arg(long, value_name = "LABEL", requires = "order")]
    run: Option<String>,
    /// Order id within the run
    #[arg(long, value_name = "ID", requires = "run")]
    order: Option<String>,
    /// Your own payment id, passed on to the payee
    #[arg(long, value_name = "ID")]
    end_to_end_id: Option<String>,
    /// Remittance text for the payee, at most 140 characters (140 bytes before protocol 3)
    #[arg(long, value_name = "TEXT")]
    remittance: Option<String>,
    #[command(flatten)]
    invoice: InvoiceArguments,
    /// Encrypt the remittance text and the names, so that only the two institutions and their auditors can read them
    #[arg(long, conflicts_with = "invoice")]
    seal: bool,
    /// The payer's name, at most 140 characters; with --seal, or for a payment that leaves the shared ledger
    #[arg(long, value_name = "NAME")]
    payer_name: Option<String>,
    /// The payee's name, at most 140 characters; with --seal, or for a payment that leaves the ledger
    #[arg(long, value_name = "NAME")]
    payee_name: Option<String>,
    /// For a payment that leaves the ledger: the party on whose behalf the payer pays
    #[arg(long, value_name = "NAME", conflicts_with = "seal")]
    ultimate_payer: Option<String>,
    /// For a payment that leaves the ledger: the party on whose behalf the payee is paid
    #[arg(long, value_name = "NAME", conflicts_with = "seal")]
    ultimate_payee: Option<String>,
    /// Allow the payee to refund the payment with `syndic refund` for this many days
    #[arg(long, value_name = "DAYS")]
    refundable_days: Option<u64>,
    /// Confirm that a payment to a settlement account is meant for the bank itself, not for one of its customers
    #[arg(long)]
    to_bank: bool,
    #[command(flatten)]
    signing: SigningArguments,
}

pub(crate) async fn run(global: &GlobalArguments, transfer: &Transfer) -> Result<(), Failure> {
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    let mut payment = instruction::Transfer {
        from: parse("--from", &transfer.from)?,
        to: parse("--to", &transfer.to)?,
        asset: parse("asset", &transfer.asset)?,
        amount: amount(transfer, &book)?,
        order: match (&transfer.run, &transfer.order) {
            (Some(run), Some(id)) => Some(Order { run: parse("--run", run)?, id: parse("--order", id)? }),
            _ => None,
        },
        end_to_end_id: transfer.end_to_end_id.as_ref().map(|id| parse("--end-to-end-id", id)).transpose()?,
        remittance: (transfer.remittance.as_ref().or(transfer.invoice.invoice.as_ref()))
            .map(|text| parse("--remittance", text))
            .transpose()?,
        refundable_until: None,
    };
    // The time for refunds follows from the reference. An order is paid once whatever that is.
    let needs_reference = transfer.refundable_days.is_some() && transfer.order.is_none() || transfer.seal;
    let signing =
        if needs_reference { with_reference(&client, &transfer.signing).await? } else { transfer.signing.clone() };
    let signing = SigningArguments {
        confirmed: transfer.to_bank.then_some(syndic_client::api::review::TO_BANK),
        invoice: transfer.invoice.clone(),
        ..signing
    };
    payment.refundable_until = transfer.refundable_days.map(|days| refundable_until(days, &signing));
    if !transfer.seal || client.route(payment.to, payment.asset).await?.is_deposit() {
        let mut details = PaymentDetails::default();
        [details.payer_name, details.payee_name, details.ultimate_payer, details.ultimate_payee] =
            [&transfer.payer_name, &transfer.payee_name, &transfer.ultimate_payer, &transfer.ultimate_payee]
                .map(|name| name.clone().unwrap_or_default());
        return paying::pay(global, &client, &signing, &book, payment, &details).await.map(drop);
    }
    let keys = signing.keys()?;
    let note = sealed_note(&client, transfer, &payment, &signing.secret(&keys)?).await?;
    let instructions = vec![Instruction::Transfer(instruction::Transfer { remittance: None, ..payment }), note];
    act_signed(global, &client, &Signed { signing: &signing, keys, secret: None }, &book, instructions).await.map(drop)
}

async fn sealed_note(
    client: &Client,
    transfer: &Transfer,
    payment: &instruction::Transfer,
    secret: &[u8; 32],
) -> Result<Instruction, Failure> {
    let checked = |option, given: &Option<String>| {
        parse::<Text<REMITTANCE_BYTES_MAX>>(option, given.as_deref().unwrap_or_default()).map(|text| text.to_string())
    };
    let details = Details {
        payer_name: checked("--payer-name", &transfer.payer_name)?,
        payee_name: checked("--payee-name", &transfer.payee_name)?,
        remittance: checked("--remittance", &transfer.remittance)?,
    };
    let ((payer, payee), mut readers) = ((payment.from, payment.to), BTreeSet::new());
    if client.gateway_for(&[(payer, payee)]).await?.is_some_and(|gateway| gateway.is_proxy(payee)) {
        return Err(Failure::usage(format!(
            "{payee} is at another bank, which a sealed note cannot reach; nothing was sent"
        ))
        .hint("leave out --seal: the gateway encrypts the payment for the two banks and their auditors"));
    }
    for institution in [payer.institution, payee.institution] {
        let (key, auditor) = keys_of(client, institution).await?;
        readers.extend(auditor.into_iter().chain([key]));
    }
    Ok(sealed::Instruction::Attach {
        payer,
        payee,
        note: details.seal((client.chain().await?, payer, payee), &readers, secret)?,
    }
    .into())
}

/// Rounded up to a whole hour from the reference's own time, so that a repeated command says the same.
fn refundable_until(days: u64, signing: &SigningArguments) -> Timestamp {
    let hour = 60 * 60 * 1000;
    let base = signing.base_time().unwrap_or_else(|| valid_for(Duration::from_secs(signing.valid_for)));
    let until = base.saturating_add(days.saturating_mul(24 * hour)).get();
    Timestamp::new(until.div_ceil(hour).saturating_mul(hour))
}

fn amount(transfer: &Transfer, book: &AssetBook) -> Result<TransferAmount, Failure> {
    let asset = &transfer.asset;
    let read = |text: &String| book.amount(text, asset);
    match (transfer.amount.as_str(), &transfer.at_least, &transfer.keep) {
        ("all", None, keep) => {
            let keep = keep.as_ref().map(read).transpose()?;
            book.decimals(asset)?;
            Ok(TransferAmount::AllBut(keep.unwrap_or_default()))
        }
        ("all", Some(_), _) => Err(Failure::usage("--at-least requires an amount and cannot be used with `all`")),
        (_, _, Some(_)) => Err(Failure::usage("--keep can only be used with `all`")),
        (_, None, None) => Ok(TransferAmount::Exact(read(&transfer.amount)?)),
        (_, Some(least), None) => Ok(TransferAmount::UpTo { min: read(least)?, max: read(&transfer.amount)? }),
    }
}
