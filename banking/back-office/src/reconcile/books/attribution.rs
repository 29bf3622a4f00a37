//! Replacing the parties that the books name by accounts, and deciding which of them is the account being reconciled.

use super::Books;
use crate::reconcile::claims::{Claim, Fact};
use crate::reconcile::parties::{Identified, Owners, Party};
use std::collections::{BTreeSet, HashSet};
use syndic_iso20022::Decimal;
use syndic_types::account::AccountId;
use syndic_types::instruction::Actor;

fn covers(scope: Actor, account: AccountId) -> bool {
    match scope {
        Actor::Account(own) => own == account,
        Actor::Institution(code) => code == account.institution,
    }
}

impl Books {
    /// The parties that are named as accounts, and those that are named as counterparties.
    pub fn named_parties(&self) -> [BTreeSet<Party>; 2] {
        let accounts = self.records.iter().map(|record| record.account);
        [
            accounts.chain(self.balances.iter().map(|balance| balance.account)).flatten().collect(),
            self.records.iter().filter_map(|record| record.counterparty).collect(),
        ]
    }

    /// Leaves only parties that can be compared. `has_iban` says whether the account being reconciled has registered an IBAN,
    /// and `are_credits` whether books without signs have only credits.
    pub fn attribute(
        &mut self,
        scope: Actor,
        owners: &Owners,
        has_iban: bool,
        are_credits: bool,
    ) -> Result<(), String> {
        let own = if let Actor::Account(account) = scope { Some(self.parties.of_account(account)) } else { None };
        let [named_accounts, named_counterparties] = self.named_parties();
        self.identify_claims(owners);
        let expects_ibans = has_iban && self.is_statement;
        let accounts = self.parties.identify(&named_accounts, owners, expects_ibans, |account| covers(scope, account));
        let counterparties =
            self.parties.identify(&named_counterparties, owners, false, |account| Actor::Account(account) != scope);
        let identified = accounts.parties.values().chain(counterparties.parties.values()).copied();
        let covered: HashSet<Party> = identified
            .filter(|party| self.parties.account(*party).is_some_and(|account| covers(scope, account)))
            .collect();
        let is_covered = |party: Option<Party>| party.is_some_and(|party| covered.contains(&party));
        let account_of = |party: Option<Party>| accounts.parties.get(&party?).copied();
        let names_own = accounts.parties.values().any(|party| covered.contains(party));
        if self.is_statement && names_own {
            let count = self.records.len();
            self.records.retain(|record| is_covered(account_of(record.account)));
            if self.records.len() < count {
                let others = count - self.records.len();
                self.remarks.push(format!("note:  {others} records of other accounts are not compared"));
            }
        } else if let Some(other) = accounts.parties.keys().min().filter(|_| self.is_statement) {
            return Err(format!("this is a statement of {}, not of {scope}", self.parties.text(*other)));
        } else {
            self.warn_of_unknown(&accounts, "account");
        }
        self.warn_of_unknown(&counterparties, "counterparty");
        // In a list of payments, a column such as `Account` has the other party.
        let names_only_others = !names_own && named_counterparties.is_empty() && !self.is_statement;
        for record in &mut self.records {
            let account = account_of(record.account);
            let counterparty = record.counterparty.and_then(|party| counterparties.parties.get(&party).copied());
            let is_credit = are_credits || (self.has_signs && record.amount > Decimal::ZERO);
            let is_payee = self.has_roles
                && match account {
                    None => own.is_some() && counterparty == own,
                    Some(_) => is_covered(counterparty) && (is_credit || !is_covered(account)),
                };
            let (account, counterparty) =
                if names_only_others || is_payee { (counterparty, account) } else { (account, counterparty) };
            record.account = account.or(own);
            record.counterparty = counterparty.filter(|party| Some(*party) != record.account);
        }
        let stated = self.balances.len();
        let only = own.filter(|_| named_accounts.len() <= 1);
        self.balances.iter_mut().for_each(|balance| balance.account = account_of(balance.account).or(only));
        self.balances
            .retain(|balance| balance.account.is_some() && (balance.account == own || is_covered(balance.account)));
        if self.balances.is_empty() && stated > 0 {
            self.remarks.push("warning: the balances are not compared, because their account is not known".to_owned());
        }
        Ok(())
    }

    /// Replaces the parties of the claims by accounts, and drops the claims that identify none.
    fn identify_claims(&mut self, owners: &Owners) {
        let named: BTreeSet<Party> = self.claims.iter().filter_map(Claim::account).collect();
        let identified = self.parties.identify(&named, owners, false, |_| true).parties;
        self.claims.retain_mut(|claim| {
            let Some(party) = claim.account() else { return true };
            let account = identified.get(&party).copied().filter(|found| self.parties.account(*found).is_some());
            claim.fact = Fact::Account(account.unwrap_or(party));
            account.is_some()
        });
    }

    fn warn_of_unknown(&mut self, identified: &Identified, role: &str) {
        if let Some(first) = identified.unknown.first() {
            let more = identified.unknown.len() - 1;
            let more = if more == 0 { String::new() } else { format!(" (and {more} more)") };
            self.remarks.push(format!(
                "warning: the {role} {:?}{more} identifies no single account on the ledger, so it is not compared; its \
                 institution can register it with `syndic alias add`",
                self.parties.text(*first)
            ));
        }
    }
}
