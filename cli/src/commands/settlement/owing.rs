//! `syndic settlement owe` and `owe-file`. A debtor cannot withdraw an obligation, so both guard against repeats.

use crate::context::{GlobalArguments, amount_text};
use crate::submission::acting::{Signed, SigningArguments, act, act_signed};
use clap::Args;
use std::path::PathBuf;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::{Failure, parse};
use syndic_back_office::obligations;
use syndic_back_office::terms::{bounded, fault, value};
use syndic_client::api::duplicates::identities::{Namespace, Party, check_invoice};
use syndic_client::api::families::settlement::views::{
    Clearing, OBLIGATIONS, ObligationPage, ObligationsQuery, SETTLEMENT, SettlementQuery,
};
use syndic_client::api::number::Whole;
use syndic_client::api::text::{AssetText, InstitutionText};
use syndic_client::client::Client;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::idempotency::Instruction::Claim;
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
    #[arg(long, value_name = "NUMBER", conflicts_with = "idempotency_key")]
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
    #[arg(long, value_name = "LABEL")]
    run: String,
    #[command(flatten)]
    signing: SigningArguments,
}

fn account_of(clearing: &Clearing, currency: AssetCode, debtor: InstitutionCode) -> Result<AccountId, Failure> {
    let member = clearing.members.iter().find(|member| member.institution.0 == debtor);
    let member =
        member.ok_or_else(|| Failure::usage(format!("{debtor} is not a member of the clearing of {currency}")))?;
    Ok(member.forecast.account.0)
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
            check_invoice(invoice).map_err(|reason| Failure::usage(format!("--invoice {invoice:?}: {reason}")))?;
            let clearing = client.fetch(SETTLEMENT, &SettlementQuery { currency: AssetText(currency) }).await?;
            let names = Namespace { kind: OrderKind::Payment, secret: "" };
            let identity = names.invoice(Party::Number(creditor.as_str()), invoice, self.part.unwrap_or(1));
            let key = parse("--invoice", &identity.to_string().replace("identity:", &format!("owe/{currency}")))?;
            signing.idempotency_key = Some(Claim { by: Actor::Account(account_of(&clearing, currency, debtor)?), key });
        } else if signing.idempotency_key.is_none() && !signing.is_deferred() {
            self.warn_of_repeat(global, client, &owed).await;
        }
        let obligations = bounded("obligations", [Ok(owed)]).map_err(Failure::usage)?;
        act(global, client, &signing, book, vec![Instruction::Owe { currency, debtor, obligations }.into()]).await
    }

    /// A caller that may not read the queue gets no warning.
    async fn warn_of_repeat(&self, global: &GlobalArguments, client: &Client, owed: &Obligation) {
        let query =
            ObligationsQuery { currency: AssetText(self.currency), debtor: InstitutionText(self.from), after: None };
        let Ok(ObligationPage { obligations, .. }) = client.pages(OBLIGATIONS, &query).all().await else { return };
        let same = obligations.iter().find(|each| {
            let other = &each.obligation;
            (other.creditor.0, other.amount.0, &other.reference.0)
                == (owed.creditor, owed.amount.get(), &owed.reference)
        });
        if let Some(same) = same {
            global.warn(format!(
                "obligation {} is queued with the same creditor, amount and reference, and this command queues another. Only \
                 {} can waive one. With --invoice, a repeat is refused",
                same.number, owed.creditor
            ));
        }
    }
}

impl OweFile {
    /// Each thousand rows are a transaction with an idempotency key of the settlement account.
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
        let (keys, quiet) = (signing.keys()?, global.quiet());
        for (number, some) in (1usize..).zip(own.chunks(OWED_MAX)) {
            let key = parse("--run", &format!("owe/{}/{number}", self.run))?;
            let signing = SigningArguments {
                idempotency_key: Some(Claim { by: Actor::Account(account), key }),
                ..signing.clone()
            };
            let owe =
                Instruction::Owe { currency, debtor, obligations: some.to_vec().try_into().map_err(Failure::usage)? };
            let signed = Signed { signing: &signing, keys: keys.clone(), secret: None };
            act_signed(&quiet, client, &signed, book, vec![owe.into()]).await?;
        }
        let total = own.iter().fold(0u64, |sum, each| sum.saturating_add(each.amount.get()));
        let summary =
            serde_json::json!({"obligations": own.len(), "total": Whole(total), "other_rows": rows.len() - own.len()});
        global.answer_done(&summary, || {
            let others = rows.len() - own.len();
            format!(
                "run {} has queued {} obligation(s) of {debtor} for {}; {others} row(s) have other debtors",
                self.run,
                own.len(),
                book.text(total, currency.as_str())
            )
        });
        Ok(())
    }
}
