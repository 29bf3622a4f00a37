//! Signers: whether the keys that signed a transaction suffice, checked before any instruction runs.
//!
//! - each family names who must sign for its instructions; all of them are checked, whatever was found before;
//! - keys are those at the start of the transaction: new keys count for later transactions;
//! - an account or asset that does not exist yet is judged by the instruction that makes it earlier in the transaction;
//! - in the transaction of an approved request, its owner counts as signed and no key does.

use super::authority::{administrator, keys_digest, own_keys};
use super::expiry::{Expires, is_over};
use super::payment_code::is_payment_code;
use super::restricted::{self, Need};
use super::staff::{is_dismissed, staff_key_among};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::{AccountId, KeySet};
use syndic_types::asset::AssetCode;
use syndic_types::families::restricted_key;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::Timestamp;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::receipt::{Refusal, RefusalReason};
use syndic_types::signature::PublicKey;
use syndic_types::state::InstitutionStatus;
use syndic_types::transaction::Transaction;

/// Says whether the terms of an owner's restricted key permit the present instruction although they do not meet its need.
type FurtherRule = fn(&mut Signers<'_, '_>, Actor, &restricted_key::Terms) -> Result<bool, Unreadable>;

/// The check of one transaction.
pub(crate) struct Signers<'c, 'a> {
    pub(crate) overlay: &'c mut Overlay<'a>,
    pub(crate) now: Timestamp,
    pub(crate) instructions: &'c [Instruction],
    /// The keys that signed.
    pub(crate) keys: &'c [PublicKey],
    /// The owner of the approved request that the transaction executes.
    pub(crate) approved: Option<Actor>,
    /// The place of the instruction that is checked.
    pub(crate) place: u8,
    /// What a restricted key needs to sign it.
    pub(crate) need: Need,
    pub(crate) further_rule: Option<FurtherRule>,
    pub(crate) config: &'static ProtocolConfig,
    /// The actors whose keys were found to have signed, each once.
    pub(crate) met: Vec<Actor>,
    /// The restricted keys that signed in place of their owners' own keys, each with the place of its instruction.
    pub(crate) restricted: Vec<(u8, restricted_key::Key)>,
    /// The first account of which some keys had to sign, whatever its threshold is. That gives no authority over it.
    pub(crate) in_part: Option<Actor>,
    /// The first fault.
    pub(crate) missing: Option<Refusal>,
    /// If this is set, no keys are checked: it collects the actors that must sign.
    pub(crate) named: Option<Vec<Actor>>,
}

impl<'c, 'a> Signers<'c, 'a> {
    pub(crate) fn new(
        overlay: &'c mut Overlay<'a>,
        now: Timestamp,
        protocol: u32,
        transaction: &'c Transaction,
    ) -> Self {
        Self::of(overlay, now, ProtocolConfig::for_version(protocol), &transaction.instructions, &transaction.signers)
    }

    pub(crate) fn of(
        overlay: &'c mut Overlay<'a>,
        now: Timestamp,
        config: &'static ProtocolConfig,
        instructions: &'c [Instruction],
        keys: &'c [PublicKey],
    ) -> Self {
        Self {
            overlay,
            now,
            instructions,
            keys,
            approved: None,
            place: 0,
            need: Need::OwnKeys,
            further_rule: None,
            config,
            met: Vec::new(),
            restricted: Vec::new(),
            in_part: None,
            missing: None,
            named: None,
        }
    }

    /// Whether an actor was found to have signed the present instruction, with its own keys or a restricted one.
    pub(crate) fn has_signed(&self, actor: Actor) -> bool {
        self.met.contains(&actor)
            || self.restricted.iter().any(|(place, key)| *place == self.place && key.owner == actor)
    }

    /// Records a fault of the present instruction. The check goes on.
    pub(crate) fn refuse(&mut self, reason: RefusalReason) -> Result<(), Unreadable> {
        self.missing.get_or_insert(Refusal { instruction: self.place, reason });
        Ok(())
    }

    /// Requires an account's keys.
    pub(crate) fn account(&mut self, account: AccountId) -> Result<(), Unreadable> {
        self.actor(Actor::Account(account))
    }

    /// Requires an institution's operator keys.
    pub(crate) fn institution(&mut self, code: InstitutionCode) -> Result<(), Unreadable> {
        self.actor(Actor::Institution(code))
    }

    /// The same where a removed institution's successor may sign in its place.
    pub(crate) fn administrator_of(&mut self, code: InstitutionCode) -> Result<(), Unreadable> {
        let administrator = administrator(self.overlay, code)?;
        self.institution(administrator.unwrap_or(code))
    }

    /// Lets the rest of the transaction act for the owner of an approved request, and for no other party. Any key may sign such a
    /// transaction, and nodes sign it with their own, so the signatures must not count.
    pub(crate) fn act_as_approved(&mut self, owner: Actor) -> Result<(), Unreadable> {
        self.keys = &[];
        self.approved = Some(owner);
        self.actor(owner)
    }

    /// Whether an account's own keys have signed. It requires nothing.
    pub(crate) fn has_keys_of(&mut self, account: AccountId) -> Result<bool, Unreadable> {
        let is_approved = self.approved == Some(Actor::Account(account));
        Ok(own_keys(self.overlay, Actor::Account(account))?.is_some_and(|own| is_approved || own.is_met_by(self.keys)))
    }

    /// Whether some of an account's own keys have signed, but not enough of them. It requires nothing.
    pub(crate) fn has_too_few_keys_of(&mut self, account: AccountId) -> Result<bool, Unreadable> {
        let signed = self.keys;
        Ok(self.overlay.account(account)?.is_some_and(|state| {
            !state.keys.is_met_by(signed) && state.keys.keys.iter().any(|each| signed.contains(&each.key))
        }))
    }

    /// Requires that each of some keys has signed and is one of an account's, whatever its threshold is.
    pub(crate) fn keys_of(&mut self, account: AccountId, keys: &[PublicKey]) -> Result<(), Unreadable> {
        let (signed, is_approved) = (self.keys, self.approved == Some(Actor::Account(account)));
        let has_signed = |key: &PublicKey| is_approved || signed.contains(key);
        self.part_of(account, |own| {
            !keys.is_empty() && keys.iter().all(|key| has_signed(key) && own.keys.iter().any(|each| each.key == *key))
        })
    }

    /// Requires any one key of an account.
    pub(crate) fn any_key_of(&mut self, account: AccountId) -> Result<(), Unreadable> {
        let (signed, is_approved) = (self.keys, self.approved == Some(Actor::Account(account)));
        self.part_of(account, |own| is_approved || own.keys.iter().any(|each| signed.contains(&each.key)))
    }

    /// Requires that a key has signed, and is one of an actor's own or a restricted key of it that meets the need. That gives no
    /// authority over the actor.
    pub(crate) fn key_of(&mut self, owner: Actor, key: PublicKey) -> Result<(), Unreadable> {
        if self.named.is_some() {
            return self.actor(owner);
        }
        if let Actor::Institution(code) = owner
            && self.overlay.institution(code)?.is_some_and(|state| state.status != InstitutionStatus::Active)
        {
            return self.refuse(RefusalReason::InstitutionInactive(code));
        }
        match (own_keys(self.overlay, owner)?, owner) {
            (None, Actor::Account(account)) => self.refuse(RefusalReason::NoAccount(account)),
            (None, Actor::Institution(code)) => self.refuse(RefusalReason::NoInstitution(code)),
            (Some(_), _) if !self.keys.contains(&key) => self.refuse(RefusalReason::Unauthorised(owner)),
            (Some(own), _) if own.keys.iter().any(|each| each.key == key) => {
                self.in_part.get_or_insert(owner);
                Ok(())
            }
            (Some(_), _) => self.restricted_key_of(owner, &[key]),
        }
    }

    fn part_of(&mut self, account: AccountId, is_met: impl FnOnce(&KeySet) -> bool) -> Result<(), Unreadable> {
        if self.named.is_some() {
            return self.account(account);
        }
        match own_keys(self.overlay, Actor::Account(account))?.as_ref().map(is_met) {
            Some(true) => {
                self.in_part.get_or_insert(Actor::Account(account));
                Ok(())
            }
            Some(false) => self.refuse(RefusalReason::Unauthorised(Actor::Account(account))),
            None => self.refuse(RefusalReason::NoAccount(account)),
        }
    }

    /// Requires the key of a gift link or a redemption code.
    pub(crate) fn link(&mut self, key: PublicKey) -> Result<(), Unreadable> {
        if self.keys.contains(&key) { Ok(()) } else { self.refuse(RefusalReason::NoLink(key)) }
    }

    /// Requires the keys of an entry's owner until it expires, and none afterwards.
    pub(crate) fn owner_until_expiry(
        &mut self,
        entry: Option<impl Expires>,
        unknown: RefusalReason,
    ) -> Result<(), Unreadable> {
        match entry {
            None => self.refuse(unknown),
            Some(entry) if is_over(entry.expires(), self.now) => Ok(()),
            Some(entry) => self.account(entry.owner()),
        }
    }

    /// Requires the operator keys of an asset's issuer.
    pub(crate) fn issuer_of(&mut self, wanted: AssetCode) -> Result<(), Unreadable> {
        let stored = self.overlay.asset(wanted)?.map(|state| state.issuer);
        let issuer = stored.or_else(|| {
            self.earlier().find_map(|instruction| {
                let Instruction::AssetCreate { asset, issuer, .. } = instruction else { return None };
                (*asset == wanted).then_some(*issuer)
            })
        });
        match issuer {
            Some(issuer) => self.administrator_of(issuer),
            None => self.refuse(RefusalReason::NoAsset(wanted)),
        }
    }

    /// Requires the keys of an account or an institution.
    pub(crate) fn actor(&mut self, actor: Actor) -> Result<(), Unreadable> {
        if let Some(named) = &mut self.named {
            named.push(actor);
            return Ok(());
        }
        if self.met.contains(&actor) {
            return Ok(());
        }
        let is_met = match actor {
            Actor::Institution(code) => match self.overlay.institution(code)? {
                Some(state) if state.status != InstitutionStatus::Active => {
                    return self.refuse(RefusalReason::InstitutionInactive(code));
                }
                Some(state) => state.operator.is_met_by(self.keys),
                None => return self.refuse(RefusalReason::NoInstitution(code)),
            },
            Actor::Account(account) => match self.overlay.account(account)? {
                Some(state) if state.keys.keys.is_empty() => self.has_keys_of(account)?,
                Some(state) => state.keys.is_met_by(self.keys),
                None => match self.opened(account) {
                    // Keys that can control nothing make that `open` refuse the transaction.
                    Some(keys) => keys.is_met_by(self.keys),
                    None => return self.refuse(RefusalReason::NoAccount(account)),
                },
            },
        };
        if !is_met && self.approved != Some(actor) {
            if let Some(shop) = self.shop_for(actor)? {
                return self.active_account(shop);
            }
            let signed = self.keys;
            return self.restricted_key_of(actor, signed);
        }
        self.met.push(actor);
        Ok(())
    }

    /// Requires a restricted key of an actor whose own keys did not sign. The first of `signed` that is permitted counts.
    fn restricted_key_of(&mut self, owner: Actor, signed: &[PublicKey]) -> Result<(), Unreadable> {
        let mut fault = RefusalReason::Unauthorised(owner);
        if signed.len() > restricted_key::SIGNERS_MAX {
            return self.refuse(fault);
        }
        for key in signed.iter().map(|key| restricted_key::Key { owner, key: *key }) {
            let Some(state) = restricted::stored(self.overlay, key)? else { continue };
            if Some(state.granted_by) != keys_digest(self.overlay, owner)?
                || is_dismissed(self.overlay, key, self.now, self.config)?
            {
                continue;
            }
            let verdict = if is_payment_code(&state.terms) {
                self.check_payment_code(key, &state)
            } else if is_over(state.terms.until, self.now) {
                Err(restricted_key::Refusal::Expired(state.terms.until))
            } else if self.need.is_met_by(&state.terms, self.overlay, self.instructions)?
                || self.staff_may_sign(key, &state.terms)?
                || self.further_rule.map_or(Ok(false), |rule| rule(self, owner, &state.terms))?
            {
                Ok(())
            } else {
                Err(restricted_key::Refusal::NotPermitted)
            };
            match verdict {
                Ok(()) => {
                    self.restricted.push((self.place, key));
                    if let Some(Instruction::AccountOpen { keys, .. }) = self.present()
                        && self.config.staff_roles_are_enforced
                        && let Some(reason) = staff_key_among(self.overlay, owner, keys, self.now)?
                    {
                        return self.refuse(reason);
                    }
                    return Ok(());
                }
                Err(refusal) => fault = RefusalReason::RestrictedKey(refusal),
            }
        }
        self.refuse(fault)
    }

    /// The instruction that is checked.
    pub(super) fn present(&self) -> Option<&'c Instruction> {
        self.instructions.get(usize::from(self.place))
    }

    /// The instructions before the present one.
    pub(crate) fn earlier(&self) -> impl Iterator<Item = &'c Instruction> + use<'c> {
        self.instructions.iter().take(usize::from(self.place))
    }

    /// The keys by which an earlier instruction opens the account.
    fn opened(&self, wanted: AccountId) -> Option<&'c KeySet> {
        self.earlier().find_map(|instruction| {
            let Instruction::AccountOpen { account, keys, .. } = instruction else { return None };
            (*account == wanted).then_some(keys)
        })
    }
}
