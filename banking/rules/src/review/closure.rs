//! What the closure of an account would strand. The ledger itself refuses one only under a balance, a hold or a reservation.

use super::{Findings, Plan, Subject};
use crate::assets::Decimals;
use crate::direct::{directory, is_direct_credit};
use crate::findings::{self, Draft};
use crate::outgoing;
use crate::outstanding::{Group, groups, is_authorised};
use crate::source::{Result, Source, all_pages, found};
use crate::statuses::{self, List};
use syndic_api_schema::account::AccountsRequest;
use syndic_api_schema::bank_records::CasesQuery;
use syndic_api_schema::booking::BookingsQuery;
use syndic_api_schema::families::mandate::{MandateScheme, MandateStatus, MandatesQuery};
use syndic_api_schema::families::restricted_key::RestrictedKeysQuery;
use syndic_api_schema::number::Whole;
use syndic_api_schema::outstanding::{OutstandingPayment, OutstandingQuery};
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_api_schema::payment_status::PaymentStatus;
use syndic_api_schema::review::ALLOW_UNPAID;
use syndic_api_schema::review::FindingSeverity::{self, Stop, Warning};
use syndic_api_schema::text::AccountText;
use syndic_types::account::AccountId;
use syndic_types::families::directory::{BooksKind, Profile};
use syndic_types::families::mandate::REFUND_WINDOW;
use syndic_types::families::staff::cash_account;
use syndic_types::instruction::{Actor, Instruction};

pub(super) async fn check(source: &dyn Source, plan: &Plan, findings: &mut Findings) -> Result<()> {
    for (index, instruction) in plan.instructions.iter().enumerate() {
        if let Instruction::AccountClose { account } = instruction {
            let closure = Closure { source, account: *account, decimals: source.decimals().await? };
            closure.check(Subject::Instruction(index), findings).await?;
        }
    }
    Ok(())
}

/// The entry on the ledger that would make an outstanding payment, as far as a closure depends on it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum PaymentSource {
    /// The ledger refuses the closure while it lasts: a hold, an auction or an offer.
    Reservation,
    /// It survives the closure.
    Claim,
    /// Closing the payer's account is a way to end it: a standing order or a contract.
    Series,
    /// A closed holder's share becomes a claim.
    Distribution,
    Other,
}

impl PaymentSource {
    fn of(payment: &OutstandingPayment) -> Self {
        match payment.source.as_str() {
            "hold" | "auction" | "offer" => Self::Reservation,
            "claim" => Self::Claim,
            "standing-order" | "contract" => Self::Series,
            "distribution" => Self::Distribution,
            _ => Self::Other,
        }
    }

    /// Whether the payment can never be made once one of its parties is closed.
    const fn is_stranded(self, closes_payer: bool, is_reserved: bool) -> bool {
        match self {
            Self::Reservation | Self::Claim => false,
            Self::Series => !closes_payer,
            Self::Distribution => closes_payer && !is_reserved,
            Self::Other => !closes_payer || !is_reserved,
        }
    }
}

struct Closure<'a> {
    source: &'a dyn Source,
    account: AccountId,
    decimals: Decimals,
}

impl Closure<'_> {
    async fn check(&self, subject: Subject, findings: &mut Findings) -> Result<()> {
        let mut add = |what: &str, if_unreadable: FindingSeverity, drafts: Result<Vec<Draft>>| {
            let mut drafts = match drafts {
                Err(error) if error.is_lasting() || if_unreadable != Stop => {
                    // An older node lacks the route, and its closures have always gone ahead.
                    let severity = if error.status() == Some(404) { Warning } else { if_unreadable };
                    let what = format!("the {what} of {}", self.account);
                    vec![findings::not_checked(severity, "closure", &what, error).overridden_by(ALLOW_UNPAID)]
                }
                drafts => drafts?,
            };
            // Cutting a long list must not hide a stop.
            let stops = drafts.extract_if(.., |draft| draft.0.stops()).collect();
            findings.add_some(subject, stops);
            findings.add_some(subject, drafts);
            Result::Ok(())
        };
        add("pending payments to other banks", Warning, self.pending_payments().await)?;
        add("outstanding payments", Stop, self.outstanding_payments().await)?;
        add("mandates", Stop, self.mandates().await)?;
        add("direct debits from other ledgers", Warning, self.pulled_debits().await)?;
        add("recalls", Warning, self.recalls().await)?;
        add("restricted keys", Warning, self.restricted_keys().await)?;
        add("vouchers", Stop, self.vouchers().await)?;
        add("obligations", Stop, self.obligations().await)?;
        // Only the node of the account's own bank has its cases, and only for a credential that may read them.
        let pay_outs = self.returning_pay_outs().await;
        let is_elsewhere = pay_outs.as_ref().is_err_and(|error| matches!(error.status(), Some(400 | 403)));
        add("pay-outs", if is_elsewhere { Warning } else { Stop }, pay_outs)
    }

    /// A closed account cannot take back a payment that another bank returns.
    async fn pending_payments(&self) -> Result<Vec<Draft>> {
        let Some(gateway) = self.source.gateway().await? else { return Ok(Vec::new()) };
        let account = self.account;
        let query = BookingsQuery { account: Some(AccountText(account)), ..BookingsQuery::default() };
        let mut pending = outgoing::search(self.source, &gateway, query, move |payer| payer == account).await?.payments;
        pending.retain(|payment| payment.status == PaymentStatus::Pending);
        let first = pending.iter().find_map(|payment| payment.id.as_deref());
        Ok(Vec::from_iter(first.map(|id| findings::closure_has_pending_payments(account, pending.len(), id))))
    }

    async fn outstanding_payments(&self) -> Result<Vec<Draft>> {
        let source = self.source;
        let payments = all_pages!(source.outstanding(OutstandingQuery::of(Actor::Account(self.account))).payments)?;
        Ok(groups(&payments).iter().map(|group| self.of_group(group)).collect())
    }

    fn of_group(&self, group: &Group<'_>) -> Draft {
        let is_stranded = |payment: &OutstandingPayment| {
            is_authorised(payment)
                && PaymentSource::of(payment).is_stranded(payment.payer.0 == self.account, payment.is_reserved)
        };
        let text = group.text(&self.decimals);
        let first = group.first;
        let mut draft = match group.all.iter().any(is_stranded) {
            true => findings::closure_strands_payment(self.account, &text),
            false => findings::closure_has_payment(self.account, &text),
        };
        if let ([_], Some(payee)) = (group.all, &first.payee) {
            draft = draft.value("payee", payee.0);
        }
        let in_first_asset = |payment: &OutstandingPayment| payment.amount.filter(|_| payment.asset == first.asset);
        let total = group.all.iter().try_fold(0_u64, |sum, payment| sum.checked_add(in_first_asset(payment)?.0));
        if let Some(total) = total {
            draft = draft.value("amount", total);
        }
        draft
            .value("source", &first.source)
            .value("name", first.run.clone().unwrap_or_else(|| group.name()))
            .value("count", group.all.len())
            .value("payer", first.payer.0)
            .value("asset", first.asset.0)
    }

    async fn mandates(&self) -> Result<Vec<Draft>> {
        let source = self.source;
        let account = Some(AccountText(self.account));
        let now = source.head().await?.time;
        let mut drafts = Vec::new();
        let mut refundable = 0;
        for (payer, creditor) in [(account.clone(), None), (None, account)] {
            let query = MandatesQuery { payer, creditor, reference: None, after: None };
            for mandate in all_pages!(source.mandates(query).mandates)? {
                let is_recent = mandate.last_collected.is_some_and(|time| now < time.0.saturating_add(REFUND_WINDOW));
                let has_refunds = mandate.terms.scheme != MandateScheme::B2b;
                refundable += usize::from(mandate.creditor.0 == self.account && is_recent && has_refunds);
                if mandate.status == MandateStatus::Active {
                    let reference = mandate.reference.0.as_str();
                    drafts.push(findings::closure_ends_mandate(
                        self.account,
                        reference,
                        mandate.payer.0,
                        mandate.creditor.0,
                    ));
                }
            }
        }
        // First, because a long list is cut.
        let refunds = (refundable > 0).then(|| findings::closure_has_refundable_debits(self.account, refundable));
        Ok(refunds.into_iter().chain(drafts).collect())
    }

    /// Their mandates are on the payers' ledgers, and this one sees only that a request was paid.
    async fn pulled_debits(&self) -> Result<Vec<Draft>> {
        let source = self.source;
        let gateway = source.gateway().await?;
        let directory = directory(source).await?;
        let is_private = |profile: &Profile| profile.books == BooksKind::PrivateLedger;
        if gateway.is_none() && !directory.iter().any(|(_, profile)| is_private(profile)) {
            return Ok(Vec::new());
        }
        let account = Some(AccountText(self.account));
        let from = Some(Whole(source.head().await?.time.saturating_sub(REFUND_WINDOW)));
        let query = BookingsQuery { account: account.clone(), from, ..BookingsQuery::default() };
        for payment in all_pages!(source.payments(query).payments)? {
            let is_request = payment.kind == PaymentRecordKind::Request && payment.beneficiary == account;
            let Some((payer, id)) = payment.originator.as_ref().zip(payment.record_id()).filter(|_| is_request) else {
                continue;
            };
            let is_pulled = match &gateway {
                Some(gateway) => gateway.is_proxy(payer.0),
                None => {
                    directory.get(payer.0.institution).is_some_and(is_private)
                        && is_direct_credit(source, id.instruction).await?
                }
            };
            if is_pulled {
                let subject =
                    format!("whether payers at other banks can still take back direct debits of {}", self.account);
                let reason = format!("payment {} may be one, and is less than eight weeks old", payment.id);
                return Ok(vec![
                    findings::not_checked(Warning, "closure", &subject, reason).overridden_by(ALLOW_UNPAID),
                ]);
            }
        }
        Ok(Vec::new())
    }

    async fn recalls(&self) -> Result<Vec<Draft>> {
        let account = Some(AccountText(self.account));
        let query = BookingsQuery { account: account.clone(), ..BookingsQuery::default() };
        let mut recalled = statuses::list(self.source, List::Returned, query).await?.payments;
        recalled.retain(|payment| payment.status == PaymentStatus::Recalled && payment.beneficiary == account);
        let count = recalled.len();
        Ok(Vec::from_iter((count > 0).then(|| findings::closure_has_open_recalls(self.account, count))))
    }

    async fn restricted_keys(&self) -> Result<Vec<Draft>> {
        let source = self.source;
        let query = RestrictedKeysQuery { owner: Actor::Account(self.account).into(), after: None };
        let keys = all_pages!(source.restricted_keys(query).keys)?;
        let now = source.head().await?.time;
        let valid = keys.iter().filter(|key| now < key.terms.until.0).count();
        Ok(Vec::from_iter((valid > 0).then(|| findings::closure_ends_keys(self.account, valid))))
    }

    /// The unexpired vouchers in other hands that the account funds, or that only it redeems.
    async fn vouchers(&self) -> Result<Vec<Draft>> {
        let id = self.account.to_string();
        let now = self.source.head().await?.time;
        let mut drafts = Vec::new();
        for voucher in self.source.vouchers().await? {
            let terms = &voucher.terms;
            if terms.until.0 <= now || (terms.fund != id && terms.redeemers != [id.as_str()]) {
                continue;
            }
            let issued = voucher.supply.0.saturating_sub(self.source.available(self.account, &voucher.asset).await?);
            if issued > 0 {
                drafts.push(findings::closure_strands_vouchers(self.account, issued, &voucher.asset, &self.decimals));
            }
        }
        Ok(drafts)
    }

    /// What its bank owes and is owed in the clearings in which the account is a settlement account.
    async fn obligations(&self) -> Result<Vec<Draft>> {
        let mut drafts = Vec::new();
        for clearing in self.source.clearings().await? {
            if clearing.members.iter().all(|member| member.forecast.account.0 != self.account) {
                continue;
            }
            let currency = clearing.currency.0;
            for member in &clearing.members {
                for debt in &member.bilaterals {
                    let debtor = member.institution.0;
                    let creditor = debt.counterparty.0;
                    if debt.owed.0 > 0 && [debtor, creditor].contains(&self.account.institution) {
                        let amount = self.decimals.text(debt.owed.0, currency.as_str());
                        let draft = findings::closure_blocks_obligation(self.account, debtor, creditor, &amount);
                        drafts.push(draft.value("amount", debt.owed.0).value("asset", currency));
                    }
                }
            }
        }
        Ok(drafts)
    }

    /// The pay-outs that the bank's staff have begun to give back.
    async fn returning_pay_outs(&self) -> Result<Vec<Draft>> {
        let source = self.source;
        // A bank without a cash account makes no pay-outs.
        let cash = AccountsRequest { accounts: vec![AccountText(cash_account(self.account.institution))] };
        if found(source.accounts(cash).await)?.is_none_or(|answer| !answer.missing.is_empty()) {
            return Ok(Vec::new());
        }
        let query = CasesQuery { account: Some(AccountText(self.account)), open: Some(true), after: None };
        let cases = found(all_pages!(source.cases(query).cases))?.unwrap_or_default();
        let returning = cases.iter().filter(|case| case.status == "returning");
        Ok(returning.map(|case| findings::closure_strands_pay_out(self.account, &case.id)).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::PaymentSource::{Claim, Distribution, Other, Reservation, Series};

    #[test]
    fn a_payment_is_stranded_unless_the_ledger_or_the_closure_itself_settles_it() {
        // As the payee, as the payer, and as the payer of reserved funds.
        for (source, expected) in [
            (Reservation, [false; 3]),
            (Claim, [false; 3]),
            (Series, [true, false, false]),
            (Distribution, [false, true, false]),
            (Other, [true, true, false]),
        ] {
            let found = [(false, false), (true, false), (true, true)]
                .map(|(payer, reserved)| source.is_stranded(payer, reserved));
            assert_eq!(found, expected, "{source:?}");
        }
    }
}
