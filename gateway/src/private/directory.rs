//! The private ledger's copy of the bank directory, and the bank's own numbers that are proxy accounts.
//!
//! A past payment must never enter or leave a queue. So the ledger first stops opening accounts outside the published ranges.
//! Only if it has no such account, not even a closed one, do those numbers become proxy accounts.
//! Ranges are added in the same two steps: the ledger stops opening proxy accounts there, and must have none.

use super::PrivateBooks;
use super::ledger::Verdict;
use crate::fault::Fault;
use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, PoisonError};
use syndic_types::account::{AccountId, KeySet, Label};
use syndic_types::families::directory::{
    Directory, Home, Instruction, NumberRange, Profile, common, contains, covers, shared_numbers,
};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction as Any;

#[derive(Default)]
pub(super) struct Known {
    /// Whether the ledger has the bank's profile. It then has protocol 5, and no gateway is of release 0.3.0.
    is_adopted: AtomicBool,
    /// Once they are known, they only shrink.
    proxy_numbers: Mutex<Option<Vec<NumberRange>>>,
    /// The shared ledger's directory, for repeating a copy that was refused.
    published: Mutex<Directory>,
}

impl Known {
    pub(super) fn reads_v2(&self, bank: InstitutionCode) -> bool {
        self.published.lock().unwrap_or_else(PoisonError::into_inner).reads_v2(bank)
    }

    pub(super) fn ibans(&self, accounts: &BTreeSet<AccountId>) -> Vec<crate::ibans::Iban> {
        let published = self.published.lock().unwrap_or_else(PoisonError::into_inner);
        crate::ibans::of(&published, accounts)
    }

    pub(super) fn is_adopted(&self) -> bool {
        self.is_adopted.load(Ordering::Relaxed)
    }
}

impl PrivateBooks {
    /// Whether an account is the bank's own on the shared ledger. Call [`Self::learn_numbers`] first.
    pub(super) fn is_own_proxy(&self, account: AccountId) -> bool {
        let known = self.directory.proxy_numbers.lock().unwrap_or_else(PoisonError::into_inner);
        account.institution == self.membership.bank
            && known.as_ref().is_some_and(|numbers| contains(numbers, account.number))
    }

    /// Catches up with what another gateway may have adopted, if that could affect one of these accounts.
    pub(super) async fn learn_numbers(&self, accounts: &[AccountId]) -> Result<(), Fault> {
        let is_unknown = self.directory.proxy_numbers.lock().unwrap_or_else(PoisonError::into_inner).is_none();
        if is_unknown || accounts.iter().any(|account| self.is_own_proxy(*account)) {
            self.read_copy().await?;
        }
        Ok(())
    }

    /// The instruction that opens a proxy account.
    pub(super) fn proxy_opening(&self, account: AccountId, label: Label) -> Any {
        if self.directory.is_adopted() {
            Instruction::OpenProxy { account, label }.into()
        } else {
            Any::AccountOpen { account, keys: KeySet::single(self.ledger.key()), label }
        }
    }

    pub(super) async fn follow_directory(&self, published: &Directory) -> Result<(), Fault> {
        self.directory.published.lock().unwrap_or_else(PoisonError::into_inner).clone_from(published);
        self.copy_directory().await
    }

    /// Writes the profiles that differ. The ranges would keep a gateway of release 0.3.0 from opening proxy accounts.
    pub(super) async fn copy_directory(&self) -> Result<(), Fault> {
        let published = self.directory.published.lock().unwrap_or_else(PoisonError::into_inner).clone();
        let Some(own) = published.get(self.membership.bank).filter(|own| own.reads_v2()) else { return Ok(()) };
        self.check_setup().await?;
        let (copy, mut home) = self.read_copy().await?;
        let own = &match copy.get(self.membership.bank) {
            Some(before) if home.as_ref().is_some_and(|home| home.is_final) => self.adoptable(own, before).await?,
            _ => own.clone(),
        };
        if home.is_none() || copy.get(self.membership.bank) != Some(own) {
            home = self.adopt(own, false).await?;
        }
        let Some(home) = home else { return Ok(()) };
        let mut changes = Vec::new();
        for (institution, profile) in published.iter() {
            if self.membership.other_banks.contains(&institution) && copy.get(institution) != Some(profile) {
                changes.push(Instruction::Publish { institution, profile: profile.clone() });
            }
        }
        self.write_copy(changes).await?;
        self.fix_numbers(own, &home).await
    }

    /// The profile without the new ranges that have a proxy account. A copied range cannot be taken back, so such a range
    /// would block all later ones.
    async fn adoptable(&self, own: &Profile, before: &Profile) -> Result<Profile, Fault> {
        let (outside, mut numbers) = (shared_numbers(&before.private_numbers), Vec::new());
        'ranges: for range in own.private_numbers.iter().copied() {
            for added in common(&[range], &outside) {
                if let Some(account) = self.ledger.first_account(self.membership.bank, added).await? {
                    tracing::warn!(
                        "{range} is not added, because it has the proxy account {account}: publish its unused parts"
                    );
                    continue 'ranges;
                }
            }
            numbers.push(range);
        }
        if numbers.len() == own.private_numbers.len() {
            return Ok(own.clone());
        }
        let kept = before.private_numbers.iter().filter(|range| !covers(&numbers, &[**range]));
        let mut all: Vec<NumberRange> = kept.chain(&numbers).copied().collect();
        all.sort_unstable();
        Ok(Profile {
            private_numbers: all.try_into().unwrap_or_else(|_| before.private_numbers.clone()),
            ..own.clone()
        })
    }

    /// The payers that can never have a proxy account, because their numbers have become private.
    pub(super) async fn without_proxy(&self, mut payers: Vec<AccountId>) -> Result<Vec<AccountId>, Fault> {
        let bank = self.membership.bank;
        payers.retain(|payer| payer.institution == bank);
        if payers.is_empty() {
            return Ok(payers);
        }
        let (copy, _) = self.read_copy().await?;
        payers.retain(|payer| copy.get(bank).is_some_and(|own| contains(&own.private_numbers, payer.number)));
        if !payers.is_empty() {
            let existing = self.ledger.accounts(&payers, None).await?;
            payers.retain(|payer| !(self.is_own_proxy(*payer) && existing.contains_key(payer)));
        }
        Ok(payers)
    }

    async fn fix_numbers(&self, own: &Profile, home: &Home) -> Result<(), Fault> {
        if home.is_final {
            return self.add_numbers(own, home).await;
        }
        if home.numbers.is_empty() || home.numbers != own.private_numbers {
            return Ok(());
        }
        for range in shared_numbers(&home.numbers) {
            if let Some(account) = self.ledger.first_account(self.membership.bank, range).await? {
                tracing::warn!(
                    "the private account {account} is outside the published ranges, so the shared ledger can give its id \
                     to another holder: add it with `syndic directory publish --private-numbers`"
                );
                return Ok(());
            }
        }
        // The ledger refuses this if another gateway has widened the ranges since.
        self.adopt(own, true).await.map(drop)
    }

    async fn add_numbers(&self, own: &Profile, home: &Home) -> Result<(), Fault> {
        let (bank, added) = (self.membership.bank, common(&own.private_numbers, &home.proxy_numbers()));
        if added.is_empty() {
            return Ok(());
        }
        // Until the ledger has these ranges, it can still open a proxy account in them.
        if self.read_copy().await?.0.get(bank).is_none_or(|copy| copy.private_numbers != own.private_numbers) {
            return Ok(());
        }
        for range in added {
            if let Some(account) = self.ledger.first_account(bank, range).await? {
                tracing::warn!("the private ledger keeps its ranges, because {range} has the proxy account {account}");
                return Ok(());
            }
        }
        self.adopt(own, true).await.map(drop)
    }

    async fn adopt(&self, profile: &Profile, is_final: bool) -> Result<Option<Home>, Fault> {
        let (institution, profile) = (self.membership.bank, profile.clone());
        self.write_copy(vec![Instruction::Adopt { institution, profile, is_final }]).await?;
        Ok(self.read_copy().await?.1)
    }

    /// What another bank publishes must not stop this bank's payments, so a refusal waits for the next sweep.
    async fn write_copy(&self, changes: Vec<Instruction>) -> Result<(), Fault> {
        let transactions: Vec<Vec<Any>> = changes.into_iter().map(|change| vec![change.into()]).collect();
        for verdict in self.ledger.submit(transactions).await? {
            if let Verdict::Refused { message, .. } = verdict {
                tracing::warn!("the private ledger refused a bank's profile: {message}");
            }
        }
        Ok(())
    }

    async fn read_copy(&self) -> Result<(Directory, Option<Home>), Fault> {
        let (copy, home) = self.ledger.directory(self.membership.bank).await?;
        if let Some(home) = &home {
            self.directory.is_adopted.store(true, Ordering::Relaxed);
            if home.is_final {
                let numbers = home.proxy_numbers();
                let mut known = self.directory.proxy_numbers.lock().unwrap_or_else(PoisonError::into_inner);
                *known = Some(common(known.as_ref().unwrap_or(&numbers), &numbers));
            }
        }
        Ok((copy, home))
    }
}
