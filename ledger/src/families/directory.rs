//! The bank directory: profiles, the ranges of account numbers, and proxy accounts.
//!
//! - a private number stays private, and a line version never decreases, because other banks rely on both;
//! - a profile claims the bank codes of its BIC and IBANs, under the same rules as an alias.

mod history;

use super::alias::foreign_bank_code;
use super::{Class, Family, Nothing, Profile as Cost, settlement};
use crate::checks::Rule;
use crate::execution::authority::proxy_signer;
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::Unreadable;
use syndic_types::account::{AccountId, Label};
use syndic_types::codec::Version;
use syndic_types::families::alias::{self, Alias};
use syndic_types::families::directory::{
    BooksKind, Home, IbanPattern, Instruction, Key, Profile, Refusal, State, contains, covers, proxy_keys,
};
use syndic_types::families::restricted_key::Permission;
use syndic_types::families::staff::position_account;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::receipt::{Invariant, RefusalReason};
use syndic_types::state::{StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Nothing;
    type Audit = Nothing;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[];
    const USES_WORK_BUDGET: bool = false;

    fn profile(_: &Instruction) -> Cost {
        Cost { class: Class::Ordinary, long_entry: None }
    }

    fn permission(instruction: &Instruction) -> Need {
        match instruction {
            Instruction::Announce { .. } => Need::Permission(Permission::Interbank),
            Instruction::Publish { .. } | Instruction::Adopt { .. } | Instruction::OpenProxy { .. } => Need::OwnKeys,
        }
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match *instruction {
            Instruction::Publish { institution, .. } => signers.administrator_of(institution),
            Instruction::Announce { institution, currency, .. } => {
                settlement::authorise_member(signers, currency, institution)
            }
            Instruction::Adopt { institution, .. } => signers.account(position_account(institution)),
            Instruction::OpenProxy { account, .. } => {
                let signer = proxy_signer(signers.overlay, account.institution)?;
                signers.actor(signer)
            }
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        match instruction {
            Instruction::Publish { institution, profile } => execution.put_profile(*institution, profile.clone(), None),
            Instruction::Announce { books: BooksKind::None, .. } => Err(refused(Refusal::LineVersion)),
            Instruction::Announce { institution, books, line_version, bic, iban, .. } => {
                let stored = execution.overlay.directory(Key(*institution))?.map(|state| state.profile.clone());
                let mut profile = stored.unwrap_or_else(|| Profile::new(*books, *line_version));
                (profile.books, profile.line_version) = (*books, *line_version);
                profile.bic = profile.bic.or_else(|| bic.clone());
                if let Some(text) = iban {
                    let pattern = IbanPattern::parse(text.as_str()).ok_or(refused(Refusal::Name))?;
                    if !profile.patterns().any(|own| own.overlaps(&pattern)) {
                        let all: Vec<Alias> = profile.ibans.iter().chain([text]).cloned().collect();
                        profile.ibans = all.try_into().map_err(|_| refused(Refusal::Name))?;
                    }
                }
                execution.put_profile(*institution, profile, None)
            }
            Instruction::Adopt { institution, profile, is_final } => {
                if *is_final && profile.private_numbers.is_empty() {
                    return Err(refused(Refusal::Numbers));
                }
                let home = Home { numbers: profile.private_numbers.clone(), is_final: *is_final };
                execution.put_profile(*institution, profile.clone(), Some(home))
            }
            Instruction::OpenProxy { account, label } => execution.open_proxy(*account, label),
        }
    }
}

const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::Directory(refusal))
}

impl Execution<'_, '_> {
    fn put_profile(&mut self, bank: InstitutionCode, profile: Profile, mut home: Option<Home>) -> Result<(), Stop> {
        profile.check().map_err(refused)?;
        if let Some(before) = self.overlay.directory(Key(bank))? {
            if profile.line_version < before.profile.line_version {
                return Err(refused(Refusal::LineVersion));
            }
            if !covers(&profile.private_numbers, &before.profile.private_numbers) {
                return Err(refused(Refusal::Numbers));
            }
            let [was_final, is_final] = [&before.home, &home].map(|own| own.as_ref().is_some_and(|own| own.is_final));
            // Added numbers are first closed to new proxy accounts, so that the gateway can check that they are unused.
            if was_final && is_final && !covers(&before.profile.private_numbers, &profile.private_numbers) {
                return Err(refused(Refusal::Numbers));
            }
            if home.is_none() || (was_final && !is_final) {
                home.clone_from(&before.home);
            }
        }
        self.check_profile_names(bank, &profile)?;
        let state = StateValue::Directory(Box::new(State { version: Version, profile, home }));
        Ok(self.overlay.set(StateKey::Directory(Key(bank)), Some(state))?)
    }

    fn check_profile_names(&mut self, bank: InstitutionCode, profile: &Profile) -> Result<(), Stop> {
        for name in profile.names() {
            if let Some(owner) = foreign_bank_code(self.overlay, &name, Actor::Institution(bank))? {
                return Err(RefusalReason::Alias(alias::Refusal::ForeignBankCode(owner)).into());
            }
        }
        // Where the place of the bank code is unknown, only the patterns can be compared.
        for pattern in profile.patterns().filter(|pattern| pattern.bank_codes().is_empty()) {
            for other in &self.overlay.roster()?.ok_or(Unreadable)?.institutions.clone() {
                let stored = self.overlay.directory(Key(*other))?.filter(|_| *other != bank);
                if stored.is_some_and(|state| state.profile.patterns().any(|each| each.overlaps(&pattern))) {
                    return Err(refused(Refusal::IbansTaken(*other)));
                }
            }
        }
        Ok(())
    }

    fn open_proxy(&mut self, account: AccountId, label: &Label) -> Result<(), Stop> {
        self.concerned.push(account);
        self.check_unopened(account)?;
        if let Some(State { profile, home: Some(home), .. }) = self.overlay.directory(Key(account.institution))?
            && (contains(&profile.private_numbers, account.number) || !contains(&home.proxy_numbers(), account.number))
        {
            return Err(refused(Refusal::PrivateNumber(account)));
        }
        self.put_new_account(account, &proxy_keys(), label)
    }

    /// Refuses to open an account whose number belongs to another ledger. Before protocol 5 no bank has an entry.
    pub(super) fn check_number_range(&mut self, account: AccountId) -> Result<(), Stop> {
        self.overlay.directory(Key(account.institution))?.map_or(Ok(()), |state| state.admit(account)).map_err(refused)
    }

    /// Refuses an IBAN that a bank's pattern gives to another account. Other ledgers know only the pattern.
    pub(super) fn check_iban_pattern(&mut self, alias: &Alias, owner: Actor) -> Result<(), Stop> {
        let Actor::Account(account) = owner else { return Ok(()) };
        let stored = self.overlay.directory(Key(account.institution))?;
        match stored.and_then(|state| state.profile.patterns().find_map(|pattern| pattern.number(alias.as_str()))) {
            Some(number) if number != account.number => {
                Err(RefusalReason::Alias(alias::Refusal::Taken(Actor::Account(AccountId { number, ..account }))).into())
            }
            _ => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests;
