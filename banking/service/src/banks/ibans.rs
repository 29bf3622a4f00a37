//! The account that an IBAN names when its bank keeps it on another ledger, and the bank that a bank code names.

use crate::banks::directory::assigned;
use crate::banks::locations::shared_account;
use crate::failure::Failure;
use crate::state::ledger_view::LedgerView;
use std::collections::BTreeSet;
use syndic_api_schema::addressing::{Banks, bank_code_record, iban_id, routing_codes};
use syndic_types::account::AccountId;
use syndic_types::families::alias::{self, Alias, Key, State};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::state::{StateKey, StateValue};

/// The owner of an alias at one institution.
pub(super) fn owner_at(view: &LedgerView<'_>, bank: InstitutionCode, alias: &Alias) -> Result<Option<Actor>, Failure> {
    let stored = view.snapshot.get(&StateKey::Alias(Key::Alias(alias::digest(alias), bank)))?;
    let Some(StateValue::Alias(state)) = stored else { return Ok(None) };
    Ok(if let State::Alias(owner) = *state { Some(owner) } else { None })
}

/// The banks that claim a bank code such as `DE-37040044` by a record, a pattern or an alias. Governance overrules them all.
pub(super) fn claimants(view: &LedgerView<'_>, banks: &Banks, code: &Alias) -> Result<Vec<InstitutionCode>, Failure> {
    let Some((_, bare)) = code.as_str().split_once('-').filter(|(country, _)| country.len() == 2) else {
        return Ok(Vec::new());
    };
    let decided = assigned(view, &Vec::from_iter([code.clone()].into_iter().chain(alias::normalised(bare))))?;
    let (mut found, document) = (Vec::new(), bank_code_record(code));
    for (bank, profile) in banks.profiles.iter().filter(|(bank, _)| decided.is_none_or(|owner| owner == *bank)) {
        if profile.claims(code)
            || view.snapshot.get(&StateKey::Record(Actor::Institution(bank), document))?.is_some()
            || owner_at(view, bank, code)? == Some(Actor::Institution(bank))
        {
            found.push(bank);
        }
    }
    // The same digits can be a code in another country, so they alone send no payment to their owner.
    Ok(assigned(view, std::slice::from_ref(code))?.map_or(found, |owner| vec![owner]))
}

/// The IBAN id of an IBAN, if exactly one bank claims its codes and that bank finds its accounts itself.
pub(super) fn by_bank_code(view: &LedgerView<'_>, banks: &Banks, iban: &Alias) -> Result<Option<AccountId>, Failure> {
    if banks.version_3.is_empty() {
        return Ok(None);
    }
    let mut found = BTreeSet::new();
    for code in routing_codes(iban) {
        found.extend(claimants(view, banks, &code)?);
    }
    Ok(found.first().filter(|bank| found.len() == 1 && banks.reads_v3(**bank)).map(|bank| iban_id(*bank, iban)))
}

/// Whether the id that a pattern gives to an IBAN may also be another customer's. An account on this ledger has one holder.
pub(super) fn is_ambiguous(view: &LedgerView<'_>, banks: &Banks, account: AccountId) -> Result<bool, Failure> {
    Ok(banks.has_several_ibans(account) && shared_account(view, account)?.is_none())
}
