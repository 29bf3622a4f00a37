//! Aliases: add and remove.
//!
//! - within one institution an alias names one owner;
//! - from protocol 4 on, a bank code and the numbers under it belong to one institution;
//! - an owner's list has exactly the aliases that name it.

mod history;

use super::{Class, Family, Nothing, Profile};
use crate::checks::{Rule, TransactionChange};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::{Overlay, Unreadable};
use std::collections::BTreeMap;
use syndic_types::account::{AccountId, AccountNumber};
use syndic_types::codec::List;
use syndic_types::families::alias::{Action, Instruction, Key, Refusal, State, digest, normalised};
use syndic_types::families::alias::{Alias, bank_codes};
use syndic_types::families::directory;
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
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, lists_follow_aliases)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: &Instruction) -> Profile {
        let class = if instruction.action == Action::Add { Class::Ordinary } else { Class::Releases };
        Profile { class, long_entry: None }
    }

    fn permission(_: &Instruction) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        signers.administrator_of(instruction.institution())
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let (Instruction { owner, alias, action }, refused) = (instruction, RefusalReason::Alias);
        if let Actor::Account(account) = *owner {
            let standing = execution.standing(account)?;
            if *action == Action::Add {
                standing.not_closed()?;
            }
            execution.concerned.push(account);
        }
        if normalised(alias.as_str()).as_ref() != Some(alias) {
            return Err(refused(Refusal::Malformed).into());
        }
        // Files name an account by its institution and number too, so an alias must not shadow another account.
        if let (Action::Add, Ok(number)) = (action, AccountNumber::parse(alias.as_str())) {
            let other = AccountId { institution: instruction.institution(), number };
            if *owner != Actor::Account(other) && execution.overlay.account(other)?.is_some() {
                return Err(refused(Refusal::Taken(Actor::Account(other))).into());
            }
        }
        if *action == Action::Add && execution.config.names_are_exclusive {
            execution.check_exclusive(alias, *owner)?;
            execution.check_iban_pattern(alias, *owner)?;
        }
        let key = Key::Alias(digest(alias), instruction.institution());
        let mut aliases = match execution.overlay.alias(Key::Owner(*owner))? {
            Some(State::Owner(aliases)) => aliases.to_vec(),
            _ => Vec::new(),
        };
        match (action, execution.overlay.alias(key)?) {
            (Action::Add, Some(State::Alias(named))) if named == owner => return Ok(()),
            (Action::Add, Some(State::Alias(named))) => return Err(refused(Refusal::Taken(*named)).into()),
            (Action::Add, _) => aliases.push(alias.clone()),
            (Action::Remove, Some(State::Alias(named))) if named == owner => aliases.retain(|other| other != alias),
            (Action::Remove, _) => return Err(refused(Refusal::Unknown).into()),
        }
        let aliases = List::try_from(aliases).map_err(|_| refused(Refusal::TooMany))?;
        let named = (*action == Action::Add).then_some(State::Alias(*owner));
        for (key, state) in [(key, named), (Key::Owner(*owner), (!aliases.is_empty()).then_some(State::Owner(aliases)))]
        {
            execution.overlay.set(StateKey::Alias(key), state.map(|state| StateValue::Alias(Box::new(state))))?;
        }
        Ok(())
    }
}

/// The institution to which governance has assigned a bank code.
pub(super) fn assigned(overlay: &mut Overlay<'_>, code: &Alias) -> Result<Option<InstitutionCode>, Unreadable> {
    Ok(if let Some(State::BankCode(owner)) = overlay.alias(Key::BankCode(digest(code)))? { Some(*owner) } else { None })
}

/// The owners of a bank code, given in its forms. Several have registered it only before protocol 4.
fn owners(overlay: &mut Overlay<'_>, forms: &[Alias]) -> Result<Vec<InstitutionCode>, Unreadable> {
    for form in forms {
        if let Some(owner) = assigned(overlay, form)? {
            return Ok(vec![owner]);
        }
    }
    let (Some(plain), mut owners) = (forms.last().map(digest), Vec::new()) else { return Ok(Vec::new()) };
    for code in &overlay.roster()?.ok_or(Unreadable)?.institutions.clone() {
        let published = overlay.directory(directory::Key(*code))?.zip(forms.first());
        if published.is_some_and(|(state, form)| state.profile.claims(form))
            || matches!(overlay.alias(Key::Alias(plain, *code))?, Some(State::Alias(Actor::Institution(_))))
        {
            owners.push(*code);
        }
    }
    Ok(owners)
}

/// An institution other than the owner's to which the bank code of an alias belongs.
pub(crate) fn foreign_bank_code(
    overlay: &mut Overlay<'_>,
    alias: &Alias,
    owner: Actor,
) -> Result<Option<InstitutionCode>, Unreadable> {
    let (own, itself) = match owner {
        Actor::Account(account) => (account.institution, None),
        Actor::Institution(code) => (code, Some(vec![alias.clone()])),
    };
    for forms in itself.into_iter().chain(bank_codes(alias)) {
        if let Some(other) = owners(overlay, &forms)?.into_iter().find(|code| *code != own) {
            return Ok(Some(other));
        }
    }
    Ok(None)
}

impl Execution<'_, '_> {
    fn check_exclusive(&mut self, alias: &Alias, owner: Actor) -> Result<(), Stop> {
        let account = alias.as_str().parse().ok().map(Actor::Account);
        let code = alias.as_str().parse().ok().filter(|_| matches!(owner, Actor::Institution(_)));
        let institution = match code {
            Some(code) => self.overlay.institution(code)?.map(|_| Actor::Institution(code)),
            None => None,
        };
        if let Some(other) = account.or(institution).filter(|other| *other != owner) {
            return Err(RefusalReason::Alias(Refusal::Taken(other)).into());
        }
        match foreign_bank_code(self.overlay, alias, owner)? {
            Some(other) => Err(RefusalReason::Alias(Refusal::ForeignBankCode(other)).into()),
            None => Ok(()),
        }
    }

    /// Refuses to open an account whose number is the alias of another.
    pub(super) fn check_not_shadowed(&mut self, account: AccountId) -> Result<(), Stop> {
        let alias = self.config.names_are_exclusive.then(|| normalised(&account.number.to_string())).flatten();
        let Some(alias) = alias else { return Ok(()) };
        match self.overlay.alias(Key::Alias(digest(&alias), account.institution))? {
            Some(State::Alias(other)) => Err(RefusalReason::Alias(Refusal::Taken(*other)).into()),
            _ => Ok(()),
        }
    }
}

/// The list of each owner grows and shrinks by as many aliases as name it.
fn lists_follow_aliases(change: &TransactionChange<'_>) -> bool {
    let mut surplus: BTreeMap<Actor, i64> = BTreeMap::new();
    for touched in change.touched {
        for (value, sign) in [(touched.before, -1i64), (touched.after, 1)] {
            let Some(StateValue::Alias(state)) = value else { continue };
            let (owner, count) = match (touched.key, &**state) {
                (_, State::Alias(owner)) => (owner, -1),
                (StateKey::Alias(Key::Owner(owner)), State::Owner(all)) => {
                    (owner, i64::try_from(all.len()).unwrap_or(0))
                }
                (_, State::BankCode(_)) => continue,
                _ => return false,
            };
            let sum = surplus.entry(*owner).or_default();
            *sum = sum.saturating_add(sign.saturating_mul(count));
        }
    }
    surplus.values().all(|sum| *sum == 0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{Script, actor, check_recorded};

    /// `alias A CZ6508`, `unalias A CZ6508`.
    const SCRIPT: Script = Script {
        protocol: 3,
        verbs: |words| {
            let [verb @ ("alias" | "unalias"), owner, alias] = *words else { return None };
            let action = if verb == "alias" { Action::Add } else { Action::Remove };
            Some(Instruction { owner: actor(owner), alias: alias.parse().unwrap(), action }.into())
        },
    };

    #[test]
    fn an_alias_names_one_owner_per_institution_and_only_that_institution_signs() {
        SCRIPT.check(
            "by A,BK alias A CZ65 | alias A CZ65 | alias A CZ65 | alias B CZ65 | open E; alias E CZ65 | unalias B CZ65 \
             | unalias A CZ65; alias B CZ65 | alias D CZ66",
            "refused 0 unauthorised | applied | applied | refused 0 alias_taken | applied | refused 0 no_alias | applied \
             | refused 0 no_account",
        );
        SCRIPT.check("alias A 2 | alias A 1", "refused 0 alias_taken | applied");
        Script { protocol: 2, ..SCRIPT }.check("alias A CZ65", "refused 0 protocol_not_active");
    }

    #[test]
    fn only_normal_forms_are_stored_and_at_most_eight() {
        SCRIPT.check("alias A cz65 | alias A 007", "refused 0 alias_malformed | refused 0 alias_malformed");
        let nine: Vec<String> = (1..=9).map(|number| format!("alias YZ N{number}")).collect();
        SCRIPT.check(&nine.join("; "), "refused 8 too_many_aliases");
        let head_office = format!("cobadeff{}", "x".repeat(3));
        for (text, normal) in [("de89 3704", "DE893704"), ("000120", "120"), (head_office.as_str(), "COBADEFF")] {
            assert_eq!(normalised(text).unwrap().as_str(), normal);
        }
        assert!(["", "000", "ä1", "1,2E+11"].iter().all(|text| normalised(text).is_none()));
    }

    #[test]
    fn the_effects_are_the_recorded_ones() {
        let page = include_str!("../../../docs/reference/ledger/effect-digests.md");
        check_recorded(SCRIPT, page, &[("alias", "alias YZ COBADEFF | alias A CZ65 | unalias A CZ65")]);
    }
}
