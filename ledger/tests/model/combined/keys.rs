//! Who must sign, and the families about keys: restricted keys, key recovery and idempotency keys.

use super::model::Place;
use super::*;
use families::key_recovery::Action as Recovery;
use families::restricted_key::{Limit, Permission, Terms};
use families::{idempotency, key_recovery, restricted_key};
use syndic_types::instruction::FamilyInstruction as Family;

/// A restricted key, with its owner.
type Name = (Actor, PublicKey);

/// The instructions that claimed an idempotency key, and when.
type Claim = (Rc<[Any]>, u64);

#[derive(Clone)]
struct Grant {
    terms: Rc<Terms>,
    granted_by: KeySet,
    /// The UTC day, the asset and the amount of each payment.
    spent: Vec<(u64, AssetCode, u64)>,
}

#[derive(Clone, Default)]
pub(super) struct State {
    grants: BTreeMap<Name, Grant>,
    /// The hours after which the ledger looks whether it can delete a restricted key.
    deletions: Vec<(u64, Name)>,
    /// The new keys, and when the delay ends.
    pub(super) recoveries: BTreeMap<AccountId, (KeySet, u64)>,

    claims: BTreeMap<(Actor, String), Claim>,
}

impl State {
    pub(super) fn delete_expired(&mut self, now: u64) {
        for (_, name) in self.deletions.extract_if(.., |(hour, _)| *hour < now / HOUR) {
            self.grants.retain(|other, grant| *other != name || now < grant.terms.until.get());
        }
    }
}

/// What an instruction needs of the signers.
enum Need {
    Actor(Actor),
    /// Each of these keys, which are the account's.
    KeysOf(AccountId, Vec<PublicKey>),
    AnyKeyOf(AccountId),
    /// These keys, or else the refusal.
    Keys(KeySet, &'static str),
    /// No signature helps.
    Refusal(&'static str),
}

/// Every key has the weight 1.
fn is_met(keys: &KeySet, signers: &[PublicKey]) -> bool {
    keys.keys.iter().filter(|each| signers.contains(&each.key)).count() >= keys.threshold as usize
}

fn members(keys: &KeySet) -> Vec<PublicKey> {
    keys.keys.iter().map(|each| each.key).collect()
}

impl Model {
    fn keys_of(&self, actor: Actor) -> Verdict<KeySet> {
        match actor {
            Actor::Account(account) => Ok((*self.existing(account)?.keys).clone()),
            Actor::Institution(code) if code == institution(3) => Err("no_institution"),
            Actor::Institution(code) => Ok(operator_keys(code)),
        }
    }

    fn needs(&self, all: &[Any], place: usize) -> Vec<Need> {
        use families::{agreement, contract, distribution, fx, kyc, mandate, payout, policy, sealed, settlement};
        let holder = |account: &AccountId| Need::Actor(Actor::Account(*account));
        let operator = |code: &InstitutionCode| Need::Actor(Actor::Institution(*code));
        let issuer = |wanted: &AssetCode| {
            let created = all[..place].iter().find_map(|any| match any {
                Any::AssetCreate { asset, issuer, .. } if asset == wanted => Some(issuer),
                _ => None,
            });
            self.assets.get(wanted).map(|state| &state.issuer).or(created).map_or(Need::Refusal("no_asset"), operator)
        };
        let member = |currency: &AssetCode, code: &InstitutionCode| {
            self.settlement_account(*currency, *code).map_or_else(Need::Refusal, |account| holder(&account))
        };
        let need = match &all[place] {
            Any::Transfer(transfer) => holder(&transfer.from),
            Any::AccountSetKeys { account, .. }
            | Any::AssetBurn { from: account, .. }
            | Any::VoucherShow { from: account, .. } => holder(account),
            Any::AccountFreeze { account, .. } | Any::AccountUnfreeze { account } | Any::AccountClose { account } => {
                operator(&account.institution)
            }
            Any::AssetCreate { issuer, .. } => operator(issuer),
            Any::AssetMint { asset, .. } | Any::AssetFreezeHolder { asset, .. } => issuer(asset),
            Any::VoucherTerms { asset, terms } => return vec![issuer(asset), holder(&terms.fund)],
            Any::VoucherAccept { code, by, .. } => {
                return vec![holder(by), Need::Keys(KeySet::single(*code), "no_link")];
            }
            Any::Agreement(own) => match &**own {
                agreement::Instruction::Sign { party, keys, .. } => Need::KeysOf(*party, keys.to_vec()),
                agreement::Instruction::Withdraw { party, .. } => Need::AnyKeyOf(*party),
                agreement::Instruction::Approve { by, .. }
                | agreement::Instruction::Divide { by, .. }
                | agreement::Instruction::Cancel { by, .. } => holder(by),
                agreement::Instruction::Reveal { .. } | agreement::Instruction::Run { .. } => return vec![],
                agreement::Instruction::Refund { .. } => unreachable!("the model is of protocol 3"),
            },
            Any::Alias(own) => operator(&registers::alias_signer(own)),
            Any::Attestation(own) => {
                let families::attestation::Instruction::Publish { by, .. } = &**own;
                operator(by)
            }
            Any::Contract(own) => match &**own {
                contract::Instruction::Upload { by, .. } | contract::Instruction::Stop { by, .. } => operator(by),
                contract::Instruction::Sign { party, keys, .. } => Need::KeysOf(*party, keys.to_vec()),
                contract::Instruction::Withdraw { party, .. } => Need::AnyKeyOf(*party),
                contract::Instruction::Call { call, .. } => holder(&call.by),
                contract::Instruction::Cancel { party, .. } => holder(party),
                contract::Instruction::Run { .. } => return vec![],
            },
            Any::Distribution(own) => match &**own {
                distribution::Instruction::Announce { asset, terms } => {
                    return vec![issuer(asset), holder(&terms.payer)];
                }
                distribution::Instruction::Cancel { asset } => issuer(asset),
                distribution::Instruction::Pay { .. } => return vec![],
                distribution::Instruction::Limit { .. } | distribution::Instruction::Defer { .. } => {
                    unreachable!("the model is of protocol 3")
                }
            },
            Any::Fx(own) => match &**own {
                fx::Instruction::Quote { provider, .. } | fx::Instruction::Withdraw { provider, .. } => {
                    holder(provider)
                }
                fx::Instruction::Pay { from, .. } => holder(from),
            },
            Any::Idempotency(own) => Need::Actor(own.owner()),
            Any::KeyRecovery(own) => match own.action {
                Recovery::Start { .. } | Recovery::Withdraw => operator(&own.account.institution),
                Recovery::Object => holder(&own.account),
                Recovery::Complete => self
                    .pending_recovery(own.account)
                    .map_or_else(Need::Refusal, |(keys, _)| Need::Keys(keys, "key_recovery_unsigned")),
            },
            Any::Kyc(own) => match &**own {
                kyc::Instruction::Attest { account, .. }
                | kyc::Instruction::Rely { account, .. }
                | kyc::Instruction::Revoke { account } => operator(&account.institution),
                kyc::Instruction::Consent { account, .. } | kyc::Instruction::Withdraw { account, .. } => {
                    holder(account)
                }
            },
            Any::Mandate(own) => match &**own {
                mandate::Instruction::Mandate(id, action) => {
                    use mandate::Action::{Announce, Collect, Surrender};
                    holder(if matches!(action, Announce(..) | Collect(_) | Surrender) {
                        &id.creditor
                    } else {
                        &id.payer
                    })
                }
                mandate::Instruction::Ceiling { account, .. } => holder(account),
                mandate::Instruction::Guarantee { creditor, account, amount, .. } => {
                    let payer = (amount.get() > 0).then(|| holder(account));
                    return [operator(&creditor.institution)].into_iter().chain(payer).collect();
                }
            },
            Any::PaymentReturn(own) => match own.action {
                families::payment_return::Action::Return { .. } => holder(&own.original.payee),
                families::payment_return::Action::Recall => holder(&own.original.payer),
                families::payment_return::Action::ReturnPart { .. } => unreachable!("the model is of protocol 3"),
            },
            Any::Payout(own) => match &**own {
                payout::Instruction::Open(header) => holder(&header.payer),
                payout::Instruction::Cancel(id) => match self.payout_header(*id) {
                    Ok(header) if header.until.get() <= self.now => return vec![],
                    found => found.map_or_else(Need::Refusal, |header| holder(&header.payer)),
                },
                payout::Instruction::Chunk(_) | payout::Instruction::Line(_) => return vec![],
                payout::Instruction::Prepare { .. }
                | payout::Instruction::Store(_)
                | payout::Instruction::IdentifiedChunk { .. }
                | payout::Instruction::IdentifiedStore { .. }
                | payout::Instruction::StoreDebits { .. }
                | payout::Instruction::Debit(_)
                | payout::Instruction::Release { .. } => unreachable!("the model is of protocol 3"),
            },
            Any::Policy(own) => match &**own {
                policy::Instruction::Declare { asset, .. }
                | policy::Instruction::Allow { asset, .. }
                | policy::Instruction::Pause { asset, .. }
                | policy::Instruction::ClawBack { asset, .. }
                | policy::Instruction::Renounce { asset, .. } => issuer(asset),
                policy::Instruction::Expire { .. } => return vec![],
                policy::Instruction::EndReservation { .. }
                | policy::Instruction::Abandon { .. }
                | policy::Instruction::Trust { .. } => unreachable!("the model is of protocol 3"),
            },
            Any::RestrictedKey(own) => {
                let (restricted_key::Instruction::Grant(key, _) | restricted_key::Instruction::Revoke(key)) = &**own;
                Need::Actor(key.owner)
            }
            Any::Sealed(own) => match &**own {
                sealed::Instruction::Register { institution, .. } => operator(institution),
                sealed::Instruction::Attach { payer, .. } => holder(payer),
            },
            Any::Settlement(own) => match &**own {
                settlement::Instruction::Open { currency, .. } => issuer(currency),
                settlement::Instruction::Join { account, .. } => {
                    return vec![operator(&account.institution), holder(account)];
                }
                settlement::Instruction::Leave { institution: by, .. }
                | settlement::Instruction::EndTariff { by, .. } => operator(by),
                settlement::Instruction::Owe { currency, debtor: by, .. }
                | settlement::Instruction::Reprioritise { currency, debtor: by, .. }
                | settlement::Instruction::Waive { currency, creditor: by, .. }
                | settlement::Instruction::Limit { currency, by, .. }
                | settlement::Instruction::Voucher { currency, by, .. } => member(currency, by),
                settlement::Instruction::Tariff { from_asset, to_asset, .. } => {
                    return vec![issuer(from_asset), issuer(to_asset)];
                }
                settlement::Instruction::Convert { account, .. } => holder(account),
                settlement::Instruction::Close { .. } => return vec![],
                settlement::Instruction::CloseOut { .. }
                | settlement::Instruction::ProposeTariff { .. }
                | settlement::Instruction::AcceptTariff { .. }
                | settlement::Instruction::CreditLine { .. } => unreachable!("the model is of protocol 3"),
            },
            Any::StandingOrder(own) => match own.action {
                families::standing_order::Action::Run(..) => return vec![],
                _ => holder(&own.order.payer),
            },
            other => panic!("another model has {other:?}"),
        };
        vec![need]
    }

    fn permits(&self, terms: &Terms, any: &Any, all: &[Any]) -> bool {
        let has = |permission| terms.permissions.contains(&permission);
        if let Any::AssetCreate { asset, .. } | Any::AssetMint { asset, .. } = any {
            let is_money = |own: &book::Asset| own.kind == AssetKind::Currency || own.policy.is_security;
            let makes_money = |each: &Any| match each {
                Any::AssetCreate { asset: new, kind, .. } => new == asset && *kind == AssetKind::Currency,
                _ => false,
            };
            return has(Permission::Campaign)
                && asset.as_str().starts_with(terms.asset_prefix.as_str())
                && !self.assets.get(asset).is_some_and(is_money)
                && !all.iter().any(makes_money);
        }
        match any.family() {
            Family::Payment(_) | Family::Sealed(families::sealed::Instruction::Attach { .. }) => {
                has(Permission::Transfer)
            }
            Family::PaymentReturn(_) => has(Permission::Refund),
            Family::Idempotency(_) => has(Permission::Transfer) || has(Permission::Refund),
            _ => false,
        }
    }

    /// Gives the restricted key that meets a need, if the owner's own keys do not.
    fn meet(&self, need: &Need, any: &Any, all: &[Any], signers: &[PublicKey]) -> Verdict<Option<Name>> {
        let signed = |account: &AccountId| -> Verdict<Vec<_>> {
            Ok(members(&self.existing(*account)?.keys).into_iter().filter(|key| signers.contains(key)).collect())
        };
        match need {
            Need::Refusal(code) => return Err(code),
            Need::Keys(keys, code) => refuse_if(!is_met(keys, signers), code)?,
            Need::AnyKeyOf(account) => refuse_if(signed(account)?.is_empty(), "unauthorised")?,
            Need::KeysOf(account, keys) => {
                let signed = signed(account)?;
                refuse_if(keys.is_empty() || keys.iter().any(|key| !signed.contains(key)), "unauthorised")?;
            }
            Need::Actor(actor) => {
                let (own, mut code) = (self.keys_of(*actor)?, "unauthorised");
                if is_met(&own, signers) {
                    return Ok(None);
                }
                for name in signers.iter().filter(|_| signers.len() <= 4).map(|key| (*actor, *key)) {
                    match self.keys.grants.get(&name).filter(|grant| grant.granted_by == own) {
                        None => {}
                        Some(grant) if grant.terms.until.get() <= self.now => code = "key_expired",
                        Some(grant) if self.permits(&grant.terms, any, all) => return Ok(Some(name)),
                        Some(_) => code = "key_not_permitted",
                    }
                }
                return Err(code);
            }
        }
        Ok(None)
    }

    /// Gives the restricted keys that sign, by the places of their instructions.
    pub(super) fn authorise(&self, all: &[Any], signers: &[PublicKey]) -> Verdict<BTreeMap<u8, Name>> {
        let (mut verdict, mut restricted) = (Ok(()), BTreeMap::new());
        for (place, any) in (0u8..).zip(all) {
            for need in self.needs(all, place.into()) {
                let met = self.meet(&need, any, all, signers);
                verdict = verdict.and(met.map(|name| restricted.extend(name.map(|name| (place, name)))));
                // The owner of a key that was claimed learns that before any other fault.
                if let Family::Idempotency(claim) = any.family()
                    && let Some(first) = self.claimed(claim).filter(|_| met.is_ok())
                {
                    verdict = Err(if first == all { "idempotency_key_repeated" } else { "idempotency_key_conflict" });
                }
            }
        }
        verdict.map(|()| restricted)
    }

    /// The keys that sign a transaction. Sometimes one is missing, or a restricted key stands in.
    pub(super) fn signers(&self, all: &[Any], dice: Option<&Dice>) -> Vec<PublicKey> {
        let enough = |keys: KeySet| members(&keys)[..keys.threshold as usize].to_vec();
        let mut signers = BTreeSet::new();
        for need in (0..all.len()).flat_map(|place| self.needs(all, place)) {
            signers.extend(match need {
                Need::Actor(actor) => {
                    let granted = self.keys.grants.keys().filter(|name| name.0 == actor).map(|name| vec![name.1]);
                    let restricted = dice.filter(|dice| dice.chance(30)).and_then(|dice| dice.among(granted));
                    restricted.unwrap_or_else(|| self.keys_of(actor).map(enough).unwrap_or_default())
                }
                Need::KeysOf(_, keys) => keys,
                Need::AnyKeyOf(account) => self.existing(account).map_or(vec![], |own| vec![own.keys.keys[0].key]),
                Need::Keys(keys, _) => enough(keys),
                Need::Refusal(_) => vec![],
            });
        }
        let dropped = dice.filter(|dice| dice.chance(3)).and_then(|dice| dice.among(signers.clone()));
        signers.retain(|key| Some(*key) != dropped);
        if signers.is_empty() { vec![key(255)] } else { signers.into_iter().collect() }
    }

    /// Runs an instruction, and counts what it takes from the owner's available balances against a restricted key.
    pub(super) fn charge(&mut self, name: Name, run: impl FnOnce(&mut Self) -> Verdict) -> Verdict {
        let (before, today) = (self.clone(), self.now / DAY);
        run(self)?;
        let Actor::Account(owner) = name.0 else { return Ok(()) };
        for asset in before.assets.keys().copied() {
            let taken = before.available(owner, asset).saturating_sub(self.available(owner, asset));
            let Grant { terms, spent, .. } = self.keys.grants.get_mut(&name).unwrap();
            spent.extend((taken > 0).then_some((today, asset, taken)));
            let sum: u64 = spent.iter().filter(|each| (each.0, each.1) == (today, asset)).map(|each| each.2).sum();
            let limit = terms.daily_limits.iter().find(|limit| limit.asset == asset);
            refuse_if(sum > limit.map_or(0, |limit| limit.amount.get()), "key_daily_limit")?;
        }
        Ok(())
    }

    pub(super) fn restricted_key(&mut self, instruction: &restricted_key::Instruction) -> Verdict {
        let (key, terms) = match instruction {
            restricted_key::Instruction::Grant(key, terms) => (key, terms),
            restricted_key::Instruction::Revoke(key) => {
                return self.keys.grants.remove(&(key.owner, key.key)).map(drop).ok_or("no_restricted_key");
            }
        };
        let runs_campaigns = terms.permissions.contains(&Permission::Campaign);
        let suits_owner = match key.owner {
            Actor::Account(account) => self.active(account).map(|()| !runs_campaigns)?,
            Actor::Institution(_) => {
                let is_for_institutions = |each: &Permission| [Permission::Campaign, Permission::Record].contains(each);
                terms.daily_limits.is_empty() && terms.permissions.iter().all(is_for_institutions)
            }
        };
        let is_malformed = !suits_owner
            || terms.permissions.is_empty()
            || terms.permissions.windows(2).any(|pair| pair[0] >= pair[1])
            || terms.daily_limits.windows(2).any(|pair| pair[0].asset >= pair[1].asset)
            || runs_campaigns == terms.asset_prefix.as_str().is_empty();
        refuse_if(is_malformed, "key_terms_malformed")?;
        terms.daily_limits.iter().try_for_each(|limit| self.asset(limit.asset).map(drop))?;
        self.check_deadline(terms.until)?;
        let grant = Grant { terms: Rc::new(terms.clone()), granted_by: self.keys_of(key.owner)?, spent: Vec::new() };
        self.keys.grants.insert((key.owner, key.key), grant);
        self.keys.deletions.push((terms.until.get() / HOUR, (key.owner, key.key)));
        Ok(())
    }

    fn pending_recovery(&self, account: AccountId) -> Verdict<(KeySet, u64)> {
        let started = self.keys.recoveries.get(&account).cloned();
        started.filter(|(_, effective)| self.now < effective + 30 * DAY).ok_or("no_key_recovery")
    }

    pub(super) fn key_recovery(&mut self, instruction: &key_recovery::Instruction) -> Verdict {
        let account = instruction.account;
        self.not_closed(account)?;
        let pending = self.pending_recovery(account);
        self.keys.recoveries.remove(&account);
        match &instruction.action {
            Recovery::Start { keys, delay } => {
                refuse_if(pending.is_ok(), "key_recovery_pending")?;
                refuse_if(*delay < 3 * DAY || *delay > 90 * DAY, "key_recovery_delay")?;
                self.keys.recoveries.insert(account, (keys.clone(), self.now + delay));
            }
            Recovery::Object | Recovery::Withdraw => _ = pending?,
            Recovery::Complete => {
                let (keys, effective) = pending?;
                refuse_if(self.now < effective, "key_recovery_too_early")?;
                self.accounts.get_mut(&account).unwrap().keys = Rc::new(keys);
            }
        }
        Ok(())
    }

    fn claimed(&self, claim: &idempotency::Instruction) -> Option<&[Any]> {
        let (instructions, time) = self.keys.claims.get(&(claim.owner(), claim.undated_text()?.to_string()))?;
        (self.now < time + self.retention).then_some(&**instructions)
    }

    pub(super) fn claim(&mut self, instruction: &idempotency::Instruction, place: Place<'_>) -> Verdict {
        let (by, key) = (instruction.owner(), instruction.text());
        refuse_if(key.as_str().is_empty() || self.claimed(instruction).is_some(), "idempotency_key_malformed")?;
        self.keys.claims.insert((by, key.to_string()), (place.all.into(), self.now));
        Ok(())
    }

    /// Adds keys of a party to the signatures of an agreement or a contract, and says whether all parties have signed.
    /// Only the keys that an account has now count.
    pub(super) fn gather(
        &self,
        signatures: &mut BTreeSet<(AccountId, PublicKey)>,
        parties: &[AccountId],
        (party, keys): (AccountId, &[PublicKey]),
        repeated: &'static str,
    ) -> Verdict<bool> {
        self.active(party)?;
        parties.iter().try_for_each(|each| self.not_closed(*each))?;
        let before = signatures.len();
        signatures.extend(keys.iter().map(|key| (party, *key)));
        let is_new = signatures.len() > before;
        signatures.retain(|(account, key)| members(&self.accounts[account].keys).contains(key));
        let is_complete = parties.iter().all(|each| {
            signatures.iter().filter(|own| own.0 == *each).count() >= self.accounts[each].keys.threshold as usize
        });
        refuse_if(!is_complete && !is_new, repeated)?;
        Ok(is_complete)
    }

    /// A party that has not signed yet, mostly, and some of its keys.
    pub(super) fn next_signature(
        &self,
        dice: &Dice,
        signatures: &BTreeSet<(AccountId, PublicKey)>,
        parties: &[AccountId],
    ) -> (AccountId, Vec<PublicKey>) {
        let missing = parties.iter().filter(|party| signatures.iter().all(|own| own.0 != **party));
        let party = dice.among(missing).or(dice.among(parties)).copied().filter(|_| dice.chance(97));
        let party = party.unwrap_or_else(|| dice.account());
        let keys = self.existing(party).map_or(vec![key(255)], |own| members(&own.keys));
        let share = if keys.len() > 1 { 70 } else { 99 };
        (party, keys.into_iter().filter(|_| dice.chance(share)).collect())
    }
}

pub(super) fn claim(dice: &Dice, by: Actor) -> Any {
    idempotency::Instruction::Claim { by, key: text(&dice.mostly(dice.below(6).to_string(), 3, String::new())) }.into()
}

pub(super) fn any_restricted(dice: &Dice, model: &Model) -> Vec<Any> {
    let owner = dice.mostly(Actor::Account(dice.account()), 20, Actor::Institution(dice.institution()));
    let granted = dice.among(model.keys.grants.keys().copied());
    let is_institution = dice.mostly(matches!(owner, Actor::Institution(_)), 4, dice.chance(50));
    match (dice.below(10), granted) {
        (0..=1, Some((owner, key))) => {
            vec![
                restricted_key::Instruction::Revoke(restricted_key::Key {
                    owner,
                    key: dice.mostly(key, 20, super::key(111)),
                })
                .into(),
            ]
        }
        (2..=6, Some((Actor::Account(from), _))) => {
            vec![Any::Transfer(payments::transfer(from, dice.other_than(from), dice.currency(), dice.amount()))]
        }
        (2..=6, Some(_)) => vec![Any::AssetMint { asset: dice.asset(), to: dice.account(), amount: dice.amount() }],
        _ => {
            let permissions = match is_institution {
                true => vec![Permission::Record, Permission::Campaign],
                false => vec![Permission::Transfer, Permission::Refund, Permission::Record],
            };
            let limits = [EUR, PTS, USD].map(|own| Limit { asset: asset(own), amount: Amount::new(dice.below(50)) });
            let terms = Terms {
                permissions: list(permissions.into_iter().filter(|_| dice.chance(80))),
                daily_limits: list(limits.into_iter().filter(|_| !is_institution && dice.chance(80))),
                asset_prefix: text(if is_institution { dice.pick(&["P", "M", "B", "E", "N"]) } else { "" }),
                until: dice.mostly(dice.much_later(), 30, dice.later()),
                label: text(""),
            };
            let key = restricted_key::Key { owner, key: key(dice.pick(&[110, 111])) };
            vec![restricted_key::Instruction::Grant(key, terms).into()]
        }
    }
}

pub(super) fn any_recovery(dice: &Dice, model: &Model) -> Vec<Any> {
    let number = dice.account_number();
    let started = dice.among(model.keys.recoveries.iter()).filter(|_| dice.chance(75));
    let (account, action) = match started {
        Some((account, (_, effective))) => {
            dice.deadline(*effective + 30 * DAY);
            let ends = dice.pick(&[Recovery::Object, Recovery::Withdraw]);
            (*account, dice.mostly(Recovery::Complete, 30, ends))
        }
        None if dice.chance(15) => (account(number), dice.pick(&[Recovery::Object, Recovery::Withdraw])),
        None => {
            let delay = dice.mostly(3 * DAY, 10, dice.pick(&[3 * DAY - 1, 90 * DAY, 90 * DAY + 1]));
            dice.deadline(model.now + delay);
            (account(number), Recovery::Start { keys: account_keys(number, dice.below(3)), delay })
        }
    };
    vec![key_recovery::Instruction { account, action }.into()]
}
