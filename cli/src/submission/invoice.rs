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
use syndic_client::api::duplicates::identities::{Namespace, Party};
use syndic_client::api::duplicates::{
    IntendedPayment, PaymentCheck, PaymentCheckReason as Reason, PaymentCheckStatus as Status, PaymentChecksRequest,
};
use syndic_client::api::order::OrderQuery;
use syndic_client::api::payment_details::PaymentDetails;
use syndic_client::api::text::{IdText, IdentityText};
use syndic_client::client::Client;
use syndic_client::routing::PayerSecret;
use syndic_client::tasks::keys::order_states;
use syndic_types::account::AccountId;
use syndic_types::families::payment_order::OrderKind;
use syndic_types::instruction::{Instruction, Transfer};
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
    /// For a payee that is sealed: the `secret` of your layouts, which blinds the invoice and the ids
    #[arg(long, env = "SYNDIC_IDENTITY_SECRET", hide_env_values = true, value_name = "TEXT")]
    identity_secret: Option<String>,
    /// The transfer before its ids were blinded.
    #[arg(skip)]
    unblinded: Option<Box<Transfer>>,
}

impl InvoiceArguments {
    pub(crate) const fn is_given(&self) -> bool {
        self.invoice.is_some()
    }

    fn secret(&self, payee: AccountId) -> Result<&str, Failure> {
        self.identity_secret.as_deref().filter(|secret| secret.len() >= SECRET_BYTES_MIN).ok_or_else(|| {
            Failure::usage(format!(
                "{payee} is sealed, so the invoice needs a secret of {SECRET_BYTES_MIN} characters or more; \
                 nothing was sent"
            ))
            .hint("set SYNDIC_IDENTITY_SECRET to a random text, and keep it; if your layouts have a `secret` under [pays], use that")
        })
    }

    /// Blinds the ids of a deposit that claims an invoice, and gives the account's secret. An order key that was
    /// used without blinding is kept, so that the ledger recognises the repeat.
    pub(super) async fn blind(
        &mut self,
        client: &Client,
        transfer: &mut Transfer,
        details: &mut PaymentDetails,
    ) -> Result<Option<PayerSecret>, Failure> {
        if !self.is_given() {
            return Ok(None);
        }
        let secret = PayerSecret::of_account(self.secret(transfer.to)?);
        if !ProtocolConfig::for_version(client.status().await?.protocol.in_force).payments_have_identities {
            return Ok(None);
        }
        if let Some(order) = &transfer.order {
            let payer = transfer.from.to_string();
            let query = [OrderQuery { payer, run: order.run.to_string(), id: order.id.to_string() }];
            if order_states(client, &query, false).await?.iter().any(|state| state.is_paid) {
                return Ok(None);
            }
        }
        self.unblinded = Some(Box::new(transfer.clone()));
        secret.blind_ids(transfer, details);
        Ok(Some(secret))
    }
}

/// The command's payment with its invoice. The node learns nothing of a deposit's.
fn declared(signing: &SigningArguments, mut row: IntendedPayment) -> Result<IntendedPayment, Failure> {
    let own = &signing.invoice;
    (row.invoice, row.supplier, row.part) = (own.invoice.clone(), own.supplier.clone(), own.part);
    if let Some((option, reason)) = row.declaration_fault(&Default::default()) {
        return Err(Failure::usage(format!("--{option}: {reason}; nothing was sent")));
    }
    let Some(payee) = signing.sealed_payee else { return Ok(row) };
    let secret = own.secret(payee)?;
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
            secret::claim(client, (payment.payer, &signing.keys()?), claims, Duration::from_secs(signing.timeout))
                .await?;
        }
    }
    let checker = Checker { client, patience: Duration::from_secs(signing.timeout), accepts_gaps: false };
    let findings = checker
        .check_reviving(PaymentChecksRequest::default(), &|place| (place == 0).then(|| row.clone()), true)
        .await?;
    let mut check = findings.checks.get(&0).cloned().unwrap_or_default();
    let identity = check.identity.as_ref().map(|own| own.0).or(row.declared_identity()).filter(|_| is_enforced);
    let claim = identity.map(|identity| identity.claim(payment.payer));
    if let Some(payee) = signing.sealed_payee.filter(|_| is_enforced && check.status == Status::New) {
        let InvoiceArguments { invoice, supplier, part, .. } = &signing.invoice;
        let supplier = supplier.as_deref().map_or(Party::Account(payee), Party::Number);
        let names = Namespace { kind: OrderKind::Payment, secret: "" };
        let identity = names.invoice(supplier, invoice.as_deref().unwrap_or_default(), part.unwrap_or(1));
        let money = (payment.asset, row.amount.map_or(0, |amount| amount.0));
        let unsealed = secret::unsealed_row(payment.payer, payee, money, identity);
        check = checker.paid_unsealed(&[unsealed]).await?.remove(&0).unwrap_or(check);
    }
    // An earlier payment without an identity has the reference as the payer gave it.
    if let Some(own) = signing.invoice.unblinded.as_ref().filter(|_| check.status == Status::New) {
        let mut plain = row.clone();
        plain.order = own.order.as_ref().map(|order| IdText(order.id.clone()));
        plain.end_to_end_id = own.end_to_end_id.as_ref().map(ToString::to_string);
        let rows = |place: usize| (place == 0).then(|| plain.clone());
        let mut found = checker.check_reviving(PaymentChecksRequest::default(), &rows, true).await?;
        let is_earlier = |other: &PaymentCheck| other.payment.as_ref().is_some_and(|own| own.identity.is_none());
        check = found.checks.remove(&0).filter(is_earlier).unwrap_or(check);
    }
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
