//! Refunds that would not reach the customer, or would reach it twice.
//!
//! The counterparty of a direct credit is a settlement account, and a transfer back to that account only funds the bank.

use super::{Findings, Plan, Subject};
use crate::direct::{directory, is_direct_credit, settlement_account};
use crate::findings::{self, Draft};
use crate::returns::{Exchanged, is_from_other_bank};
use crate::source::{Error, Result, Source, all_pages, found};
use std::collections::BTreeMap;
use syndic_api_schema::booking::BookingsQuery;
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_api_schema::review::FindingSeverity::{Stop, Warning};
use syndic_api_schema::review::TO_BANK;
use syndic_api_schema::text::{AccountText, AssetText, DigestText};
use syndic_api_schema::transaction::Direction;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::payment_return::{Action, Original};
use syndic_types::families::staff::is_cash;
use syndic_types::instruction::Instruction;
use syndic_types::payment_record::PaymentKind;

/// How many of the latest credits from a settlement account are examined.
const CREDITS_MAX: usize = 32;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Payment {
    payer: AccountId,
    payee: AccountId,
    asset: AssetCode,
}

/// What a payer's history says about its credits from a settlement account.
#[derive(Clone)]
enum Credits {
    /// A customer of the bank has paid it.
    FromCustomer,
    None,
    /// The part of the history that the caller can read has none, and this is why there may be more.
    NoneSeen(String),
    /// The node cannot search its history at all.
    Unsearchable(String),
}

pub(super) async fn check(source: &dyn Source, plan: &Plan, findings: &mut Findings) -> Result<()> {
    if !plan.overrides.contains(TO_BANK) {
        check_settlement_accounts(source, plain_payments(plan), findings).await?;
    }
    for (index, instruction) in plan.instructions.iter().enumerate() {
        if let Instruction::PaymentReturn(returned) = instruction
            && returned.action != Action::Recall
        {
            let mut drafts = check_failed_returns(source, &returned.original, returned.action).await?;
            drafts.extend(check_pay_out(source, &returned.original).await?);
            findings.add_some(Subject::Instruction(index), drafts);
        }
    }
    Ok(())
}

/// The payments that pay their payee and nobody else.
fn plain_payments(plan: &Plan) -> Vec<(Subject, Payment)> {
    let mut payments = Vec::new();
    for (index, instruction) in plan.instructions.iter().enumerate() {
        // A deposit follows its transfer, which then does reach a customer.
        if matches!(plan.instructions.get(index + 1), Some(Instruction::Direct(_))) {
            continue;
        }
        for intended in instruction.intended() {
            let is_plain =
                matches!(intended.kind, PaymentKind::Transfer | PaymentKind::Split | PaymentKind::StandingOrder);
            if let Some(payee) = intended.payee.filter(|_| is_plain) {
                payments.push((
                    Subject::Instruction(index),
                    Payment { payer: intended.payer, payee, asset: intended.asset },
                ));
            }
        }
    }
    for (index, planned) in plan.payments.iter().enumerate() {
        payments.push((
            Subject::Payment(index),
            Payment { payer: planned.payer.0, payee: planned.payee.0, asset: planned.asset.0 },
        ));
    }
    payments
}

async fn check_settlement_accounts(
    source: &dyn Source,
    payments: Vec<(Subject, Payment)>,
    findings: &mut Findings,
) -> Result<()> {
    if payments.is_empty() {
        return Ok(());
    }
    let directory = directory(source).await?;
    let mut settlement_accounts = BTreeMap::new();
    let mut histories: BTreeMap<Payment, Credits> = BTreeMap::new();
    for (subject, payment) in payments {
        let bank = payment.payee.institution;
        if !directory.reads_v2(bank) {
            continue;
        }
        let settlement = match settlement_accounts.get(&(bank, payment.asset)) {
            Some(known) => *known,
            None => settlement_account(source, bank, payment.asset).await?,
        };
        settlement_accounts.insert((bank, payment.asset), settlement);
        if settlement != Some(payment.payee) {
            continue;
        }
        let credits = match histories.get(&payment) {
            Some(known) => known.clone(),
            None => credits_of(source, payment).await?,
        };
        histories.insert(payment, credits.clone());
        for draft in judge(payment, credits) {
            findings.add(subject, draft);
        }
    }
    Ok(())
}

/// The findings about a payment to a settlement account.
fn judge(payment: Payment, credits: Credits) -> Vec<Draft> {
    let (severity, reason) = match credits {
        Credits::FromCustomer => return vec![findings::refund_to_settlement_account(payment.payee)],
        Credits::None => return vec![findings::payment_to_settlement_account(payment.payee)],
        Credits::NoneSeen(reason) => (Warning, reason),
        // A bank funds its own settlement account as a matter of routine.
        Credits::Unsearchable(reason) if payment.payer.institution == payment.payee.institution => (Warning, reason),
        Credits::Unsearchable(reason) => (Stop, reason),
    };
    let subject = format!("whether this refunds a customer of {}", payment.payee.institution);
    let unchecked = findings::not_checked(severity, "refund", &subject, reason).overridden_by(TO_BANK);
    vec![findings::payment_to_settlement_account(payment.payee), unchecked]
}

async fn credits_of(source: &dyn Source, payment: Payment) -> Result<Credits> {
    let mut query = BookingsQuery {
        account: Some(AccountText(payment.payer)),
        counterparty: Some(AccountText(payment.payee)),
        asset: Some(AssetText(payment.asset)),
        newest_first: Some(true),
        ..BookingsQuery::default()
    };
    let mut examined = 0;
    loop {
        let page = match source.bookings(query.clone()).await {
            Err(error) if matches!(error.status(), Some(403 | 404)) => return Ok(Credits::NoneSeen(error.to_string())),
            Err(error) if error.is_lasting() => return Ok(Credits::Unsearchable(error.to_string())),
            page => page?,
        };
        for booking in &page.bookings {
            if booking.direction != Direction::Credit {
                continue;
            }
            if is_direct_credit(source, booking.payment.0).await? {
                return Ok(Credits::FromCustomer);
            }
            examined += 1;
            if examined == CREDITS_MAX {
                return Ok(Credits::None);
            }
        }
        query.after = page.next;
        if query.after.is_none() {
            let gap = page.missing_through.map(|height| source.missing_history(height.0).to_string());
            return Ok(gap.map_or(Credits::None, Credits::NoneSeen));
        }
    }
}

/// The earlier returns of a payment that came back from the other bank, and are still owed.
async fn check_failed_returns(source: &dyn Source, original: &Original, action: Action) -> Result<Vec<Draft>> {
    let (name, sequence) = match action {
        Action::Return { sequence, .. } => (original.id.to_string(), sequence),
        Action::ReturnPart { part, sequence, .. } => (format!("{}.{part}", original.id), sequence),
        Action::Recall => return Ok(Vec::new()),
    };
    if sequence <= 1 || !is_from_other_bank(source, original).await? {
        return Ok(Vec::new());
    }
    let exchanged = match Exchanged::since(source, original).await {
        Err(error) if error.is_lasting() => {
            let subject = "whether an earlier return of this payment failed";
            return Ok(vec![findings::not_checked(Warning, "failed_returns", subject, error)]);
        }
        exchanged => exchanged?,
    };
    let returns = exchanged.returns_named(&name, original.asset, Some(&AccountText(original.payee)));
    Ok(exchanged.open_refunds(&returns).into_iter().map(|refund| findings::earlier_return_failed(&refund.id)).collect())
}

/// Staff may have begun to pay out the debit that is to be returned, or to give it back under the case's own key.
async fn check_pay_out(source: &dyn Source, original: &Original) -> Result<Option<Draft>> {
    if !is_cash(original.payee) {
        return Ok(None);
    }
    let case = async {
        let query =
            BookingsQuery { transaction: Some(DigestText(original.id.transaction.0)), ..BookingsQuery::default() };
        let records = all_pages!(source.payments(query).payments)?;
        let record = records.iter().find(|record| record.record_id().is_some_and(|id| id.instruction == original.id));
        if record.is_some_and(|record| record.kind != PaymentRecordKind::Hold) {
            return Ok::<_, Error>(None);
        }
        found(source.case(original.id).await)
    };
    let case = match found(case.await) {
        Err(error) if error.is_lasting() => {
            return Ok(Some(findings::not_checked(Stop, "pay_out", "whether this is the debit of a pay-out", error)));
        }
        case => case?.flatten(),
    };
    let is_begun = |kind: &str| matches!(kind, "claimed" | "closed" | "unverified");
    let begun = case.filter(|case| case.steps.iter().any(|step| is_begun(&step.kind)));
    Ok(begun.map(|case| findings::return_of_pay_out(&case.id, &case.status)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(payer: &str, credits: Credits) -> Vec<(String, bool)> {
        let payee = "CD23-2002".parse().unwrap();
        let payment = Payment { payer: payer.parse().unwrap(), payee, asset: "DEM".parse().unwrap() };
        judge(payment, credits).into_iter().map(|draft| (draft.0.code.clone(), draft.0.stops())).collect()
    }

    #[test]
    fn a_payment_to_a_settlement_account_stops_if_it_is_or_may_well_be_a_refund() {
        let stops = |payer, credits| {
            check(payer, credits).into_iter().filter(|(_, stops)| *stops).map(|(code, _)| code).collect::<Vec<_>>()
        };
        assert_eq!(stops("AB11-1001", Credits::FromCustomer), ["refund_to_settlement_account"]);
        assert_eq!(stops("AB11-1001", Credits::Unsearchable(String::new())), ["not_checked"]);
        assert!(stops("CD11-6001", Credits::Unsearchable(String::new())).is_empty());
        assert!(stops("AB11-1001", Credits::NoneSeen(String::new())).is_empty());
        assert_eq!(check("AB11-1001", Credits::None), [("payment_to_settlement_account".to_owned(), false)]);
    }
}
