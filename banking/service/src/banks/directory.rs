//! The bank directory. Gateways and clients ask often, so these short reads do not queue behind long ones.

use crate::Service;
use crate::banks::settlement::settlement_accounts;
use crate::failure::Failure;
use crate::state::ledger_view::LedgerView;
use std::collections::BTreeSet;
use syndic_api_schema::addressing::{Banks, line_version_3_record, shared_wallets_record};
use syndic_api_schema::families::directory::{BankList, ListedBank};
use syndic_api_schema::gateway::PROXY_RECORD;
use syndic_api_schema::mirror::Written;
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::InstitutionText;
use syndic_storage::StatePrefix;
use syndic_types::families::alias::{self, Alias};
use syndic_types::families::directory::{BooksKind, Directory, IbanPattern, Key, Profile, State};
use syndic_types::families::{sealed, staff};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::state::{InstitutionStatus, StateKey, StateValue};

/// A bank's stored entry.
pub fn entry(view: &LedgerView<'_>, bank: InstitutionCode) -> Result<Option<State>, Failure> {
    let stored = view.snapshot.get(&StateKey::Directory(Key(bank)))?;
    Ok(if let Some(StateValue::Directory(state)) = stored { Some(*state) } else { None })
}

/// The profiles that are in force.
pub fn directory(service: &Service) -> Result<Directory, Failure> {
    banks(&LedgerView::of(service)?)?.directory().map_err(|error| Failure::malformed(error.to_string()))
}

/// The same with what the banks have recorded beside them.
pub fn addressing(view: &LedgerView<'_>) -> Result<Banks, Failure> {
    Banks::of(&banks(view)?).map_err(|error| Failure::malformed(error.to_string()))
}

/// The banks with a settlement account that has recorded line version 3.
fn with_line_version_3(view: &LedgerView<'_>) -> Result<BTreeSet<InstitutionCode>, Failure> {
    let (mut found, document) = (BTreeSet::new(), line_version_3_record());
    for account in settlement_accounts(&view.snapshot)? {
        if view.snapshot.get(&StateKey::Record(Actor::Account(account), document))?.is_some() {
            found.insert(account.institution);
        }
    }
    Ok(found)
}

fn shared_wallets_until(view: &LedgerView<'_>, bank: InstitutionCode) -> Result<Option<Whole>, Failure> {
    let recorded = |number: u32| {
        let stored = view.snapshot.get(&StateKey::Record(Actor::Institution(bank), shared_wallets_record(number)))?;
        Ok::<_, Failure>(if let Some(StateValue::Record(own)) = stored {
            Some(Whole(own.recorded.get()))
        } else {
            None
        })
    };
    // The records have no gaps, so the last one is found in steps that double and then halve.
    let Some(mut until) = recorded(0)? else { return Ok(None) };
    let (mut last, mut step, mut is_growing) = (0_u32, 1_u32, true);
    while step > 0 {
        match last.checked_add(step).map(recorded).transpose()?.flatten() {
            Some(time) => (until, last) = (time, last + step),
            None => is_growing = false,
        }
        step = if is_growing { step.saturating_mul(2) } else { step / 2 };
    }
    Ok(Some(until))
}

/// Every institution, with the profile that is in force.
pub fn banks(view: &LedgerView<'_>) -> Result<BankList, Failure> {
    let (mut banks, mut version_3) = (Vec::new(), None);
    for stored in view.snapshot.scan(StatePrefix::Institutions, None)? {
        let (StateKey::Institution(code), StateValue::Institution(bank)) = stored? else { continue };
        let (profile, home) = match entry(view, code)? {
            Some(State { profile, home, .. }) => (Some(in_force(view, code, bank.status, profile)?), home),
            None => (implied(view, code)?, None),
        };
        let reads_v2 = profile.as_ref().is_some_and(Profile::reads_v2);
        if reads_v2 && version_3.is_none() {
            version_3 = Some(with_line_version_3(view)?);
        }
        banks.push(ListedBank {
            institution: InstitutionText(code),
            name: bank.name.to_string(),
            profile: Written::of(&profile),
            home: Written::of(&home),
            resolves_ibans: reads_v2 && version_3.iter().any(|all| all.contains(&code)),
            shared_wallets_until: shared_wallets_until(view, code)?,
        });
    }
    banks.sort_unstable_by_key(|bank| bank.institution.0);
    Ok(BankList { banks })
}

/// A bank without a sealing key can receive no bundle, so it need not publish that it has no gateway. A private ledger
/// does not know the banks' sealing keys.
fn implied(view: &LedgerView<'_>, bank: InstitutionCode) -> Result<Option<Profile>, Failure> {
    let may_have_gateway = view.snapshot.get(&StateKey::Sealed(sealed::Key(bank)))?.is_some()
        || view.snapshot.get(&StateKey::Account(staff::position_account(bank)))?.is_some()
        || view.snapshot.get(&StateKey::Record(Actor::Institution(bank), PROXY_RECORD))?.is_some();
    Ok((!may_have_gateway).then(|| Profile::new(BooksKind::None, 1)))
}

/// A profile without the names that governance has given to another bank. Only an active member's URLs get a gift's secret.
fn in_force(
    view: &LedgerView<'_>,
    bank: InstitutionCode,
    status: InstitutionStatus,
    mut profile: Profile,
) -> Result<Profile, Failure> {
    for name in profile.names().collect::<Vec<Alias>>() {
        if is_overruled(view, &name, Actor::Institution(bank))? {
            let example = |text: &Alias| IbanPattern::parse(text.as_str())?.example();
            let kept: Vec<Alias> =
                profile.ibans.iter().filter(|text| example(text).as_ref() != Some(&name)).cloned().collect();
            profile.ibans = kept.try_into().unwrap_or_default();
            profile.bic.take_if(|bic| *bic == name);
        }
    }
    if status != InstitutionStatus::Active {
        profile.public_url = None;
        profile.shared_url = None;
    }
    Ok(profile)
}

/// Whether governance has assigned the bank code of an alias to an institution other than the owner's.
pub(crate) fn is_overruled(view: &LedgerView<'_>, alias: &Alias, owner: Actor) -> Result<bool, Failure> {
    let (own, itself) = match owner {
        Actor::Account(account) => (account.institution, None),
        Actor::Institution(code) => (code, Some(vec![alias.clone()])),
    };
    for forms in itself.into_iter().chain(alias::bank_codes(alias)) {
        if assigned(view, &forms)?.is_some_and(|code| code != own) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The institution to which governance has assigned a bank code, given in its forms.
pub(crate) fn assigned(view: &LedgerView<'_>, forms: &[Alias]) -> Result<Option<InstitutionCode>, Failure> {
    for form in forms {
        if let Some(StateValue::Alias(state)) =
            view.snapshot.get(&StateKey::Alias(alias::Key::BankCode(alias::digest(form))))?
            && let alias::State::BankCode(code) = *state
        {
            return Ok(Some(code));
        }
    }
    Ok(None)
}
