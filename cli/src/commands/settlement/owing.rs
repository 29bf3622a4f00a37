//! `syndic settlement owe` and `owe-file`. A debtor cannot withdraw an obligation, so both guard against repeats.

use crate::context::{GlobalArguments, amount_text};
use crate::submission::acting::{Signed, SigningArguments, act, act_signed};
use clap::Args;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::duplicates::{refusal, used_keys};
use syndic_back_office::failure::{Failure, parse};
use syndic_back_office::feedback::Progress;
use syndic_back_office::obligations;
use syndic_back_office::terms::{bounded, fault, value};
use syndic_client::api::duplicates::identities::{Namespace, Party, canonical, check_invoice};
use syndic_client::api::families::settlement::views::{
    Clearing, OBLIGATIONS, ObligationPage, ObligationsQuery, SETTLEMENT, SettlementQuery,
};
use syndic_client::api::number::Whole;
use syndic_client::api::text::{AssetText, InstitutionText};
use syndic_client::client::Client;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::idempotency::{self, Instruction::Claim};
use syndic_types::families::payment_order::OrderKind;
use syndic_types::families::settlement::{Instruction, OWED_MAX, Obligation, PRIORITY_NORMAL};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;

#[derive(Debug, Args)]
pub(crate) struct Owe {
    /// Amount, such as 1500.00
    #[arg(allow_negative_numbers = true, value_parser = amount_text)]
    amount: String,
    /// Currency
    currency: AssetCode,
    /// The debtor
    #[arg(long, value_name = "CODE")]
    from: InstitutionCode,
    /// The creditor
    #[arg(long, value_name = "CODE")]
    to: InstitutionCode,
    /// Lower numbers settle first
    #[arg(long, default_value_t = PRIORITY_NORMAL)]
    priority: u8,
    /// Your reference for the obligation
    #[arg(long, value_name = "TEXT", default_value = "", hide_default_value = true)]
    note: String,
    /// Number of the creditor's invoice or batch, which is then queued only once. It is also the reference, unless you give one
    #[arg(long, value_name = "NUMBER", conflicts_with_all = ["idempotency_key", "key_date"])]
    invoice: Option<String>,
    /// Number of the instalment [default: 1]
    #[arg(long, value_name = "NUMBER", requires = "invoice", value_parser = clap::value_parser!(u16).range(1..))]
    part: Option<u16>,
    #[command(flatten)]
    signing: SigningArguments,
}

#[derive(Debug, Args)]
pub(crate) struct OweFile {
    /// CSV or xlsx file with the columns debtor, creditor and amount, and optionally priority and reference
    file: PathBuf,
    /// Currency
    currency: AssetCode,
    /// The debtor whose rows are queued
    #[arg(long, value_name = "CODE")]
    from: InstitutionCode,
    /// Label of this file, such as 2027-01-04-a. Running the command again with it queues nothing twice
    #[arg(long, value_name = "LABEL", required_unless_present = "pays")]
    run: Option<String>,
    /// Declare that each reference is the number of the creditor's invoice or batch, which is then queued only once, as with
    /// `owe --invoice`. Each row is a transaction
    #[arg(long, value_name = "KIND", value_parser = ["invoices"], conflicts_with = "run")]
    pays: Option<String>,
    #[command(flatten)]
    signing: SigningArguments,
}

fn account_of(clearing: &Clearing, currency: AssetCode, debtor: InstitutionCode) -> Result<AccountId, Failure> {
    let member = clearing.members.iter().find(|member| member.institution.0 == debtor);
    let member =
        member.ok_or_else(|| Failure::usage(format!("{debtor} is not a member of the clearing of {currency}")))?;
    Ok(member.forecast.account.0)
}

const fn queue_of(currency: AssetCode, debtor: InstitutionCode) -> ObligationsQuery {
    ObligationsQuery { currency: AssetText(currency), debtor: InstitutionText(debtor), after: None }
}

/// The claim by which a debtor's settlement account queues a part of an invoice once.
fn invoice_claim(
    (account, currency): (AccountId, AssetCode),
    creditor: InstitutionCode,
    (invoice, part): (&str, u16),
) -> Result<idempotency::Instruction, String> {
    check_invoice(invoice).map_err(|reason| format!("{invoice:?} is not an invoice number: {reason}"))?;
    let identity =
        Namespace { kind: OrderKind::Payment, secret: "" }.invoice(Party::Number(creditor.as_str()), invoice, part);
    let key = value("invoice", &identity.to_string().replace("identity:", &format!("owe/{currency}")))?;
    Ok(Claim { by: Actor::Account(account), key })
}

/// Warns of the obligations that are in the queue already. A caller that may not read it gets no warning.
async fn warn_of_repeats(
    (global, client): (&GlobalArguments, &Client),
    query: ObligationsQuery,
    owed: &[Obligation],
    consequence: &str,
) {
    let Ok(ObligationPage { obligations, .. }) = client.pages(OBLIGATIONS, &query).all().await else { return };
    let own: BTreeSet<_> = owed.iter().map(|each| (each.creditor, each.amount.get(), &each.reference)).collect();
    let mut same = obligations.iter().filter(|each| {
        own.contains(&(each.obligation.creditor.0, each.obligation.amount.0, &each.obligation.reference.0))
    });
    let Some(first) = same.next() else { return };
    let more =
        Some(same.count()).filter(|more| *more > 0).map(|more| format!(", and so are {more} more")).unwrap_or_default();
    global.warn(format!(
        "obligation {} is queued with the same creditor, amount and reference{more}. Only the creditor can waive one, and {consequence}",
        first.number
    ));
}

/// Stops if an invoice whose key is unused is in the queue already: it was queued without being declared.
async fn check_undeclared(
    client: &Client,
    query: ObligationsQuery,
    invoices: &[(&idempotency::Instruction, InstitutionCode, &str)],
) -> Result<(), Failure> {
    let ObligationPage { obligations, .. } = client.pages(OBLIGATIONS, &query).all().await?;
    let queued: BTreeMap<_, _> = obligations
        .iter()
        .map(|each| ((each.obligation.creditor.0, canonical(each.obligation.reference.0.as_str())), each))
        .collect();
    for (claim, creditor, invoice) in invoices {
        let (by, key) = (claim.owner(), claim.text());
        let (Some(same), Actor::Account(owner)) = (queued.get(&(*creditor, canonical(invoice))), by) else { continue };
        if used_keys(client, owner, query.currency.0, [key.clone()].into_iter()).await? != [true] {
            let finding = format!("obligation {} to {creditor} is queued with the reference {invoice}", same.number);
            return Err(refusal(
                &finding,
                "leave this invoice out, or add --allow-similar only if it is owed in addition",
            ));
        }
    }
    Ok(())
}

impl Owe {
    pub(super) async fn queue(
        &self,
        global: &GlobalArguments,
        client: &Client,
        book: &AssetBook,
    ) -> Result<(), Failure> {
        let Self { currency, from: debtor, to: creditor, priority, .. } = *self;
        let reference = match &self.invoice {
            Some(invoice) if self.note.is_empty() => parse("--invoice", invoice)?,
            _ => parse("--note", &self.note)?,
        };
        let owed = Obligation { creditor, amount: book.amount(&self.amount, currency.as_str())?, priority, reference };
        if debtor == creditor || owed.amount.is_zero() {
            return Err(Failure::usage("an obligation needs an amount above 0, and a creditor other than its debtor"));
        }
        let mut signing = self.signing.clone();
        if let Some(invoice) = &self.invoice {
            let clearing = client.fetch(SETTLEMENT, &SettlementQuery { currency: AssetText(currency) }).await?;
            let owner = (account_of(&clearing, currency, debtor)?, currency);
            let claim = invoice_claim(owner, creditor, (invoice, self.part.unwrap_or(1)));
            let claim = claim.map_err(|reason| Failure::usage(format!("--invoice: {reason}")))?;
            if !signing.allow_similar && self.part.unwrap_or(1) == 1 {
                check_undeclared(client, queue_of(currency, debtor), &[(&claim, creditor, invoice)]).await?;
            }
            signing.idempotency_key = Some(claim);
        } else if signing.idempotency_key.is_none() && !signing.is_deferred() {
            let consequence = "this command queues another. With --invoice, a repeat is refused";
            warn_of_repeats((global, client), queue_of(currency, debtor), std::slice::from_ref(&owed), consequence)
                .await;
        }
        let obligations = bounded("obligations", [Ok(owed)]).map_err(Failure::usage)?;
        act(global, client, &signing, book, vec![Instruction::Owe { currency, debtor, obligations }.into()]).await
    }
}

impl OweFile {
    /// Each declared row, or else each thousand rows, is a transaction with an idempotency key of the settlement account.
    pub(super) async fn queue(
        &self,
        global: &GlobalArguments,
        client: &Client,
        book: &AssetBook,
    ) -> Result<(), Failure> {
        let (&Self { currency, from: debtor, .. }, signing) = (self, &self.signing);
        if signing.is_deferred() || signing.reference.is_some() || signing.idempotency_key.is_some() {
            return Err(Failure::usage(
                "owe-file takes no --unsigned, --for-approval, --reference or --idempotency-key: --run makes it safe to repeat",
            ));
        }
        let rows = obligations::read(&self.file, Some(book.decimals(currency.as_str())?))
            .map_err(|reason| fault(&self.file, reason))?;
        let clearing: Clearing = client.fetch(SETTLEMENT, &SettlementQuery { currency: AssetText(currency) }).await?;
        let account = account_of(&clearing, currency, debtor)?;
        // A misspelt debtor would otherwise pass for another member's row.
        let is_member = |name: &str| clearing.members.iter().any(|member| member.institution.0.as_str() == name);
        if let Some(obligations::Owed { line, debtor, .. }) = rows.iter().find(|row| !is_member(&row.debtor)) {
            return Err(fault(
                &self.file,
                format_args!("line {line}: debtor {debtor:?} is not a member of the clearing of {currency}"),
            ));
        }
        let obligation = |row: &obligations::Owed| {
            let read = || {
                Ok(Obligation {
                    creditor: value("creditor", &row.creditor)?,
                    amount: row.amount,
                    priority: row.priority,
                    reference: value("reference", &row.reference)?,
                })
            };
            read().map_err(|reason: String| fault(&self.file, format_args!("line {}: {reason}", row.line)))
        };
        let own =
            rows.iter().filter(|row| row.debtor == debtor.as_str()).map(obligation).collect::<Result<Vec<_>, _>>()?;
        if own.is_empty() {
            return Err(fault(&self.file, format_args!("no row has the debtor {debtor}")));
        }
        let mut batches = Vec::new();
        if let Some(run) = &self.run {
            let consequence =
                "unless it is of this run, this command queues another. With --pays invoices, a repeat is refused";
            warn_of_repeats((global, client), queue_of(currency, debtor), &own, consequence).await;
            for (number, some) in (1usize..).zip(own.chunks(OWED_MAX)) {
                batches.push((
                    Claim { by: Actor::Account(account), key: parse("--run", &format!("owe/{run}/{number}"))? },
                    some,
                ));
            }
        } else {
            let (rows, mut lines) = (rows.iter().filter(|row| row.debtor == debtor.as_str()), BTreeMap::new());
            for (row, owed) in rows.zip(&own) {
                let invalid =
                    |reason| fault(&self.file, format_args!("line {}: {reason}; nothing was queued", row.line));
                let claim = invoice_claim((account, currency), owed.creditor, (&row.reference, 1)).map_err(invalid)?;
                if let Some(first) = lines.insert(claim.text().clone(), row.line) {
                    return Err(invalid(format!("line {first} has the same creditor and invoice")));
                }
                batches.push((claim, std::slice::from_ref(owed)));
            }
            let invoices =
                batches.iter().zip(&own).map(|((claim, _), owed)| (claim, owed.creditor, owed.reference.as_str()));
            if !signing.allow_similar {
                check_undeclared(client, queue_of(currency, debtor), &invoices.collect::<Vec<_>>()).await?;
            }
        }
        let (keys, quiet, progress) =
            (signing.keys()?, global.quiet(), Progress::start(own.len() as u64, "obligations"));
        for (claim, some) in batches {
            let signing = SigningArguments { idempotency_key: Some(claim), ..signing.clone() };
            let owe =
                Instruction::Owe { currency, debtor, obligations: some.to_vec().try_into().map_err(Failure::usage)? };
            let signed = Signed { signing: &signing, keys: keys.clone(), secret: None };
            let sent = act_signed(&quiet, client, &signed, book, vec![owe.into()]).await;
            sent.map_err(|failure| match some {
                [owed] if self.pays.is_some() => Failure {
                    error: format!(
                        "invoice {} of {}: {}; the rows before it are queued",
                        owed.reference, owed.creditor, failure.error
                    ),
                    ..failure
                },
                _ => failure,
            })?;
            progress.advance(some.len() as u64);
        }
        progress.finish();
        let total = own.iter().fold(0u64, |sum, each| sum.saturating_add(each.amount.get()));
        let summary =
            serde_json::json!({"obligations": own.len(), "total": Whole(total), "other_rows": rows.len() - own.len()});
        global.answer_done(&summary, || {
            let others = rows.len() - own.len();
            format!(
                "{} has queued {} obligation(s) of {debtor} for {}; {others} row(s) have other debtors",
                self.run.as_ref().map_or_else(|| "this or an earlier command".to_owned(), |run| format!("run {run}")),
                own.len(),
                book.text(total, currency.as_str())
            )
        });
        Ok(())
    }
}
