//! `syndic settlement close-out`: who pays and receives what, before and after.

use super::views::View;
use crate::submission::acting::{SigningArguments, act_for_id};
use crate::terminal::output;
use std::time::Duration;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_client::api::families::settlement::views::{Clearing, ClearingMember, SETTLEMENT, SettlementQuery};
use syndic_client::api::text::AssetText;
use syndic_client::api::transaction::Direction;
use syndic_types::families::settlement::Instruction;
use syndic_types::institution::InstitutionCode;

/// A member, if the credential may see it.
fn member(clearing: &Clearing, code: InstitutionCode) -> Option<&ClearingMember> {
    clearing.members.iter().find(|member| member.institution.0 == code)
}

fn owed(debtor: &ClearingMember, creditor: InstitutionCode) -> u64 {
    debtor.bilaterals.iter().find(|each| each.counterparty.0 == creditor).map_or(0, |each| each.owed.0)
}

/// The defaulter's net creditors with their net claims; none if the credential may not see them all.
fn net_claims(clearing: &Clearing, defaulter: &ClearingMember) -> Option<Vec<(InstitutionCode, u64)>> {
    let mut claims = Vec::new();
    for each in defaulter.bilaterals.iter().filter(|each| each.owed.0 > 0) {
        let debt = owed(member(clearing, each.counterparty.0)?, defaulter.institution.0);
        if each.owed.0 > debt {
            claims.push((each.counterparty.0, each.owed.0 - debt));
        }
    }
    Some(claims)
}

impl View<'_> {
    fn money(&self, units: u64) -> String {
        self.book.text(units, self.currency.as_str())
    }

    async fn clearing(&self) -> Result<Clearing, Failure> {
        Ok(self.client.fetch(SETTLEMENT, &SettlementQuery { currency: AssetText(self.currency) }).await?)
    }

    pub(super) async fn close_out(
        &self,
        by: InstitutionCode,
        defaulter: InstitutionCode,
        signing: &SigningArguments,
    ) -> Result<(), Failure> {
        let clearing = self.clearing().await?;
        self.tell_forecast(&clearing, self.funds(&clearing, defaulter).await, by, defaulter);
        let instruction = Instruction::CloseOut { currency: self.currency, by, defaulter };
        let id = act_for_id(self.global, self.client, signing, self.book, vec![instruction.into()]).await?;
        if !self.global.json
            && let Err(failure) = self.tell_result(&id, defaulter).await
        {
            output::note(format_args!("note:  cannot read the amounts ({}); see `syndic tx {id}`", failure.error));
        }
        Ok(())
    }

    /// The available balance of the defaulter's settlement account, if it can be read. Cycles count a removed member's
    /// liquidity as zero.
    async fn funds(&self, clearing: &Clearing, defaulter: InstitutionCode) -> Option<u64> {
        let account = member(clearing, defaulter)?.forecast.account.0.to_string();
        let balances = self.client.balances(&account).await.ok()?.balances;
        Some(balances.iter().find(|each| each.asset == self.currency.as_str()).map_or(0, |each| each.available.0))
    }

    fn tell_forecast(&self, clearing: &Clearing, funds: Option<u64>, by: InstitutionCode, defaulter: InstitutionCode) {
        let Some(own) = member(clearing, by) else { return };
        let debt = owed(own, defaulter);
        let Some(other) = member(clearing, defaulter) else {
            let most = self.money(debt);
            output::note(format_args!("note:  {by} pays at most {most}; no position of {defaulter} is visible"));
            return;
        };
        let claim = owed(other, by);
        let net_debt = debt.saturating_sub(claim);
        let [owes, is_owed, pays] = [debt, claim, net_debt].map(|units| self.money(units));
        output::note(format_args!("note:  {by} owes {defaulter} {owes} and is owed {is_owed}, so it pays {pays}"));
        let Some((claims, funds)) = net_claims(clearing, other).zip(funds) else {
            output::note(format_args!(
                "note:  this credential cannot see what the creditors of {defaulter} will receive"
            ));
            return;
        };
        let all: u128 = claims.iter().map(|(_, claim)| u128::from(*claim)).sum();
        let funds = all.min(u128::from(funds.saturating_add(net_debt)));
        for (creditor, claim) in claims {
            let share = u64::try_from(funds * u128::from(claim) / all).unwrap_or(claim);
            let [gets, left] = [share, claim.saturating_sub(share)].map(|units| self.money(units));
            output::note(format_args!(
                "note:  unless an account is frozen or closed, {creditor} receives {gets}, and {left} stays owed to it"
            ));
        }
    }

    async fn tell_result(&self, id: &str, defaulter: InstitutionCode) -> Result<(), Failure> {
        let status = self.client.transaction(parse("transaction", id)?, None, Duration::ZERO).await?;
        for posting in &status.postings {
            let verb = if posting.direction == Direction::Debit { "paid" } else { "received" };
            let (account, amount) = (posting.account.as_deref().unwrap_or_default(), self.money(posting.amount.0));
            output::note(format_args!("note:  {account} {verb} {amount}"));
        }
        let clearing = self.clearing().await?;
        for debtor in &clearing.members {
            let code = debtor.institution.0;
            for each in &debtor.bilaterals {
                let creditor = each.counterparty.0;
                if each.owed.0 > 0 && [code, creditor].contains(&defaulter) {
                    output::note(format_args!("note:  {code} still owes {creditor} {}", self.money(each.owed.0)));
                }
            }
        }
        Ok(())
    }
}
