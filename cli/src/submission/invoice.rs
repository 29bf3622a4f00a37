//! A single payment that names its invoice, and so claims the same identity as the row of a file.

use super::acting::SigningArguments;
use super::similar::{advice_while_pending, is_retry};
use crate::context::GlobalArguments;
use clap::Args;
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::duplicates::{Checker, finding, refusal, secret};
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::pay_file::input::SECRET_BYTES_MIN;
use syndic_back_office::sending::send_all;
use syndic_client::api::duplicates::identities::{Namespace, Party};
use syndic_client::api::duplicates::{
    IntendedPayment, PaymentCheckReason as Reason, PaymentCheckStatus as Status, PaymentChecksRequest,
};
use syndic_client::api::text::IdentityText;
use syndic_client::client::Client;
use syndic_types::families::payment_order::OrderKind;
use syndic_types::instruction::Instruction;
use syndic_types::protocol::ProtocolConfig;

#[derive(Debug, Clone, Default, Args)]
pub(crate) struct InvoiceArguments {
    /// Number of the invoice. From protocol 6 the ledger pays it once, whether by hand, by a program or in a file. It is also
    /// the remittance text, unless you give one
    #[arg(long, value_name = "NUMBER")]
    pub(crate) invoice: Option<String>,
    /// The supplier's number, if your payment files declare one [default: the payee's account stands for the supplier]
    #[arg(long, value_name = "NUMBER", requires = "invoice")]
    supplier: Option<String>,
    /// Number of the instalment [default: 1]
    #[arg(long, value_name = "NUMBER", requires = "invoice")]
    part: Option<u16>,
    /// For a payee that is sealed: the `secret` of your layouts, which keeps the invoice from being guessed
    #[arg(long, env = "SYNDIC_IDENTITY_SECRET", hide_env_values = true, value_name = "TEXT")]
    identity_secret: Option<String>,
}

impl InvoiceArguments {
    pub(crate) const fn is_given(&self) -> bool {
        self.invoice.is_some()
    }
}

/// The command's payment with its invoice. The node learns nothing of a deposit's.
fn declared(signing: &SigningArguments, mut row: IntendedPayment) -> Result<IntendedPayment, Failure> {
    let own = &signing.invoice;
    (row.invoice, row.supplier, row.part) = (own.invoice.clone(), own.supplier.clone(), own.part);
    if let Some((option, reason)) = row.declaration_fault() {
        return Err(Failure::usage(format!("--{option}: {reason}; nothing was sent")));
    }
    let Some(payee) = signing.sealed_payee else { return Ok(row) };
    let secret = own.identity_secret.as_deref().filter(|secret| secret.len() >= SECRET_BYTES_MIN).ok_or_else(|| {
        Failure::usage(format!("{payee} is sealed, so the invoice needs a secret of {SECRET_BYTES_MIN} characters or more; nothing was sent"))
            .hint("set SYNDIC_IDENTITY_SECRET to the `secret` under [pays] in your layouts")
    })?;
    let (invoice, supplier, part) = (row.invoice.take().unwrap_or_default(), row.supplier.take(), row.part.take());
    let supplier = supplier.as_deref().map_or(Party::Account(payee), Party::Number);
    let names = Namespace { kind: OrderKind::Payment, secret };
    row.identity = Some(IdentityText(names.invoice(supplier, &invoice, part.unwrap_or(1))));
    Ok(row)
}

/// Stops a payment whose invoice was paid or may have been, and otherwise gives the claim of its identity.
pub(super) async fn check(
    global: &GlobalArguments,
    client: &Client,
    assets: &AssetBook,
    signing: &SigningArguments,
    instructions: &[Instruction],
) -> Result<Option<Instruction>, Failure> {
    let Some(payment) = instructions.iter().flat_map(Instruction::intended).next() else { return Ok(None) };
    let row = declared(signing, IntendedPayment::from(&payment))?;
    let protocol = client.status().await?.protocol.in_force;
    let is_enforced = ProtocolConfig::for_version(protocol).payments_have_identities;
    if !is_enforced {
        global.warn(format!(
            "protocol {protocol} does not record invoices, so this one is only compared with references and texts"
        ));
    }
    if let Some(own) =
        signing.invoice.identity_secret.as_deref().filter(|_| is_enforced && signing.sealed_payee.is_some())
    {
        let claims = secret::check(client, payment.payer, payment.asset, own).await?;
        if !claims.is_empty() && signing.unsigned.is_none() {
            send_all(client, &signing.keys()?, claims, Duration::from_secs(signing.timeout)).await?;
        }
    }
    let checker = Checker { client, patience: Duration::from_secs(signing.timeout), accepts_gaps: false };
    let findings = checker
        .check_reviving(PaymentChecksRequest::default(), &|place| (place == 0).then(|| row.clone()), true)
        .await?;
    let check = findings.checks.get(&0).cloned().unwrap_or_default();
    let identity = check.identity.as_ref().map(|own| own.0).or(row.declared_identity()).filter(|_| is_enforced);
    let claim = identity.map(|identity| identity.claim(payment.payer));
    let text =
        finding(&format!("invoice {}", signing.invoice.invoice.as_deref().unwrap_or_default()), &check, "", assets);
    // The ledger answers a retry with the first outcome, which must be this invoice's.
    if is_retry(client, signing, payment.payer, instructions).await? {
        if check.status == Status::New && is_enforced && !findings.used.contains(&0) {
            return Err(refusal(
                "the key of this command was used, but not for this invoice",
                "check that payment, or use a new key",
            ));
        }
        return Ok(claim);
    }
    match (check.status, check.reason) {
        (Status::New, None) => {}
        (Status::New, _) => global.warn(text),
        (Status::Resembles, Some(Reason::Identity)) => {
            return Err(refusal(&text, "if it is the same invoice, nothing is left to do"));
        }
        (Status::Resembles, _) if signing.allow_similar => {}
        (Status::Resembles, Some(Reason::Returned)) => {
            return Err(refusal(&text, "if it is still owed, add --allow-similar to pay it once more"));
        }
        (Status::Resembles, _) => {
            return Err(refusal(&text, "add --allow-similar only if that payment was for something else"));
        }
        _ => {
            let advice = match check.payment.as_deref().filter(|other| other.is_pending()) {
                Some(pending) => advice_while_pending(pending, payment.payer),
                None => "nothing is left to do".to_owned(),
            };
            let hint = format!("{advice}; only for a further instalment, add --part with its number");
            return Err(Failure::new(Exit::Refused, format!("{text}; no new payment was made"))
                .hint(hint)
                .code("identity_paid"));
        }
    }
    Ok(claim)
}
