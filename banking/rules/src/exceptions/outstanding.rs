//! The exceptions of outstanding payments: those that are blocked, ended unpaid, or will lack funds.

use super::corrections::{self, Replaced};
use super::{Exception, Findings, Inquiry};
use crate::outstanding::{Group, demand, groups, is_authorised, sender, tracked};
use crate::source::Result;
use std::collections::{BTreeMap, BTreeSet};
use syndic_api_schema::account::{AccountStatus, AccountsRequest, FreezeGrade};
use syndic_api_schema::outstanding::OutstandingPayment;
use syndic_api_schema::page::PAGE_LIMIT_MAX;
use syndic_api_schema::payment_check::PayerQuery;
use syndic_api_schema::text::{AccountText, AssetText};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::DAY;

/// A series always has a next payment, so its shortfall is reported only so many milliseconds ahead.
const SERIES_NOTICE: u64 = 7 * DAY;
/// The most unpaid orders that an action names.
const NAMED_MAX: usize = 10;

impl Findings {
    /// Removes the exception that the list of stored files or of approval requests gave for one of them.
    fn take(&mut self, account: AccountId, source: &str, name: &str) -> Option<Exception> {
        let account = account.to_string();
        let is_it = |each: &Exception| {
            each.kind.contains(source) && each.account == account && (each.payment == name || each.reference == name)
        };
        let place = self.exceptions.iter().position(is_it)?;
        Some(self.exceptions.remove(place))
    }
}

impl Inquiry<'_> {
    pub(super) async fn add_outstanding(&self, all: &[OutstandingPayment], findings: &mut Findings) -> Result<()> {
        for group in groups(all) {
            let first = group.first;
            match first.source.as_str() {
                "file" | "approval" => self.revise(&group, all, findings).await?,
                // The holder's list of claims has it, with the principal.
                "claim" => {}
                _ if first.state == "blocked" => findings.exceptions.push(self.of_group("payment-blocked", &group)),
                _ => {}
            }
        }
        self.add_restricted(all, findings).await?;
        self.add_shortfalls(all, findings).await
    }

    /// Reports each waiting payment that a closed or frozen party will make fail.
    async fn add_restricted(&self, all: &[OutstandingPayment], findings: &mut Findings) -> Result<()> {
        let waiting = || all.iter().filter(|each| matches!(each.state.as_str(), "waiting" | "awaiting-approval"));
        let parties = |each: &OutstandingPayment| [Some(each.payer.0), each.payee.as_ref().map(|payee| payee.0)];
        let accounts = Vec::from_iter(waiting().flat_map(parties).flatten().collect::<BTreeSet<_>>());
        let mut restricted = BTreeMap::new();
        for some in accounts.chunks(PAGE_LIMIT_MAX as usize) {
            let request = AccountsRequest { accounts: some.iter().copied().map(AccountText).collect() };
            let answer = self.source.accounts(request).await?;
            for found in answer.restricted {
                restricted.insert(found.account.0, (found.status, found.freeze_grade));
            }
        }
        for each in waiting() {
            let obstacle = parties(each).into_iter().flatten().find_map(|party| match restricted.get(&party)? {
                (AccountStatus::Closed, _) => Some((party, "closed", "cancel or replace it, and use another account")),
                (_, grade) => (party == each.payer.0 || *grade == Some(FreezeGrade::HoldAll)).then_some((
                    party,
                    "frozen",
                    "have the freeze lifted before it is due, or cancel or replace it",
                )),
            });
            let Some((party, state, action)) = obstacle else { continue };
            let base = self.of_group("payment-blocked", &Group { first: each, all: std::slice::from_ref(each) });
            findings.exceptions.push(Exception {
                order: each.order.clone().unwrap_or_default(),
                end_to_end_id: each.end_to_end_id.clone().unwrap_or_default(),
                reason_code: format!("account_{state}"),
                detail: format!("{}, but account {party} is {state}", base.detail),
                action: action.to_owned(),
                ..base
            });
        }
        Ok(())
    }

    pub(super) fn of_group(&self, kind: &'static str, group: &Group<'_>) -> Exception {
        let first = group.first;
        let is_payer = self.owns(Some(&first.payer));
        let base = match (group.all, first.amount) {
            ([_], Some(amount)) => self.about(kind, amount.0, first.asset.0),
            _ => Exception { kind, ..Exception::default() },
        };
        let name = |account: Option<&AccountText>| account.map(|account| account.0.to_string());
        let payer = first.payer.0.to_string();
        let payee = name(first.creditor.as_ref().or(first.payee.as_ref()));
        let (account, counterparty) = if is_payer {
            (payer, payee.filter(|_| group.all.len() == 1).unwrap_or_default())
        } else {
            (payee.unwrap_or_else(|| self.owner.to_string()), payer)
        };
        let reason = first.reason.as_ref().map(|reason| format!(": {reason}")).unwrap_or_default();
        let until = first.deadline.map(|time| format!(" until {}", self.period.zone.text(time.0))).unwrap_or_default();
        Exception {
            time: first
                .due
                .filter(|due| due.0 > 0)
                .or(first.created)
                .map(|time| self.period.zone.text(time.0))
                .unwrap_or_default(),
            account,
            counterparty,
            run: first.run.clone().unwrap_or_default(),
            reference: first.reference.clone().or_else(|| first.approval.clone()).unwrap_or_default(),
            payment: first.id.as_ref().map(|id| id.0.to_string()).unwrap_or_default(),
            reason_code: first.reason_code.clone().unwrap_or_default(),
            detail: format!("{}; {}{reason}", group.text(&self.decimals), first.state),
            action: if is_payer {
                format!("remove the cause, and it runs by itself{until}; do not also pay it in another way")
            } else {
                format!("ask the payer; once the cause is removed, it runs by itself{until}")
            },
            ..base
        }
    }

    /// Leaves at most one exception for a file and its request, and none for ended payments that were made or set up since.
    async fn revise(&self, group: &Group<'_>, all: &[OutstandingPayment], findings: &mut Findings) -> Result<()> {
        let first = group.first;
        let owner = sender(group.first);
        let name = group.name();
        let is_file = first.source == "file";
        if first.state == "refused" || first.deadline.is_some_and(|time| !first.is_live && self.is_past(time.0)) {
            return Ok(());
        }
        let file = if is_file { findings.take(owner, "file", &name) } else { None };
        let request = first.approval.as_ref().and_then(|reference| findings.take(owner, "approval", reference));
        let found = match first.state.as_str() {
            "rejected" if is_file => Some(Exception {
                action: "ask the approver why; if its lines are still owed, correct the file and submit it again"
                    .to_owned(),
                ..self.of_group("file-rejected", group)
            }),
            "blocked" if is_file && request.is_none() => {
                let own = self.of_group("file-blocked", group);
                Some(Exception { action: own.action.clone(), ..file.unwrap_or(own) })
            }
            "awaiting-approval" | "waiting" | "blocked" => request.map(|request| match file {
                Some(file) => Exception {
                    run: file.run,
                    payment: file.payment,
                    amount: file.amount,
                    asset: file.asset,
                    ..request
                },
                None => request,
            }),
            "cancelled" => request.filter(|request| matches!(request.kind, "awaiting-approval" | "approval-blocked")),
            _ => file.or(request),
        };
        let Some(mut exception) = found else { return Ok(()) };
        if let Some(reference) =
            first.approval.as_ref().filter(|_| is_file && ["rejected", "expired"].contains(&&*first.state))
        {
            match self.replaced_by(owner, reference).await? {
                Some(Replaced::Cancelled) => return Ok(()),
                Some(Replaced::Stands(old)) => {
                    findings.exceptions.push(Exception { action: corrections::action(&old), ..exception });
                    return Ok(());
                }
                None => {}
            }
        }
        // A request that is done before says so itself, and an approver is asked about duplicates when approving.
        if (first.is_live && first.state != "blocked") || super::waiting::is_done_before(&exception.reason_code) {
            findings.exceptions.push(exception);
            return Ok(());
        }
        let payments: Vec<_> = group.all.iter().filter_map(tracked).collect();
        let count = payments.len();
        let others = if first.is_live { &[][..] } else { all };
        let unpaid = self.unsettled(self.still_unpaid(payments).await?, others).await?;
        let settled = count - unpaid.len();
        if settled == group.all.len() && !first.is_live {
            return Ok(());
        }
        if settled > 0 {
            let names: Vec<&str> = unpaid
                .iter()
                .filter_map(|each| each.order.as_deref().or(each.end_to_end_id.as_deref()))
                .take(NAMED_MAX)
                .collect();
            let end = if first.is_live {
                "cancel or reject it before you remove the cause"
            } else {
                "do not send it again as it is"
            };
            let rest = if names.is_empty() {
                String::new()
            } else {
                format!(
                    ". Of the other {}, including {}, pay only those that are still owed",
                    unpaid.len(),
                    names.join(", ")
                )
            };
            exception.action =
                format!("{settled} of its payments were made or set up in another way since: {end}{rest}");
        }
        findings.exceptions.push(exception);
        Ok(())
    }

    /// Reports, for each holding, the first date whose payments its available funds do not cover.
    async fn add_shortfalls(&self, all: &[OutstandingPayment], findings: &mut Findings) -> Result<()> {
        let mut demands: BTreeMap<(AccountId, AssetCode), BTreeMap<u64, u64>> = BTreeMap::new();
        for each in
            all.iter().filter(|each| self.owns(Some(&each.payer)) && (is_authorised(each) || each.due.is_some()))
        {
            let is_near = |due: u64| each.deadline.is_some() || due <= self.head.time.saturating_add(SERIES_NOTICE);
            if let Some((due, amount)) = demand(each).filter(|(due, _)| is_near(*due)) {
                let sum = demands.entry((each.payer.0, each.asset.0)).or_default().entry(due).or_default();
                *sum = sum.saturating_add(amount);
            }
        }
        let queries: Vec<PayerQuery> = demands
            .keys()
            .map(|(payer, asset)| PayerQuery { account: AccountText(*payer), assets: vec![AssetText(*asset)] })
            .collect();
        for (((payer, asset), dates), state) in demands.into_iter().zip(self.source.payers(&queries).await?) {
            let available = state.balances.first().map_or(0, |balance| balance.available.0);
            let mut required = 0_u64;
            let short = dates.into_iter().find(|(due, amount)| {
                required = required.saturating_add(*amount);
                self.head.time < *due && available < required
            });
            let Some((due, _)) = short else { continue };
            let [has, needs, missing] =
                [available, required, required - available].map(|units| self.decimals.text(units, asset.as_str()));
            let time = self.period.zone.text(due);
            findings.exceptions.push(Exception {
                account: payer.to_string(),
                reason_code: "short".to_owned(),
                detail: format!(
                    "insufficient funds: {payer} has {has} available, and the payments due by {time} require {needs}"
                ),
                action: format!(
                    "add {missing} before then, or cancel a payment; `syndic payments --account {payer}` lists them"
                ),
                time,
                ..self.about("shortfall", required - available, asset)
            });
        }
        Ok(())
    }
}
