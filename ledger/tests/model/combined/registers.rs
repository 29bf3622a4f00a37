//! The families that move no value: attestations, customer checks, aliases and sealed notes.

use super::model::Place;
use super::*;
use families::{alias, attestation, kyc, sealed};

#[derive(Clone, Copy)]
struct Check {
    level: u8,
    expires: u64,
    documents: Digest,
    relies_on: Option<AccountId>,
}

#[derive(Clone, Default)]
pub(super) struct State {
    /// The value, and when it was published.
    pub(super) attestations: BTreeMap<(InstitutionCode, attestation::Topic), (u64, u64)>,
    checks: BTreeMap<AccountId, Check>,
    /// When each expires.
    consents: BTreeMap<(AccountId, AccountId), u64>,
    aliases: BTreeMap<(InstitutionCode, alias::Alias), Actor>,
}

const MALFORMED_ALIASES: [&str; 4] = ["", "de89", "007", "A B"];

fn institution_of(actor: Actor) -> InstitutionCode {
    match actor {
        Actor::Account(account) => account.institution,
        Actor::Institution(code) => code,
    }
}

pub(super) fn alias_signer(instruction: &alias::Instruction) -> InstitutionCode {
    institution_of(instruction.owner)
}

impl Model {
    /// The value of an attestation that is still kept.
    pub(super) fn attested(&self, by: InstitutionCode, topic: &attestation::Topic) -> Option<u64> {
        let (value, published) = self.registers.attestations.get(&(by, topic.clone()))?;
        (self.now < published + self.retention).then_some(*value)
    }

    pub(super) fn attestation(&mut self, instruction: &attestation::Instruction) -> Verdict {
        let attestation::Instruction::Publish { by, topic, value } = instruction;
        refuse_if(topic.as_str().is_empty(), "attestation_topic_empty")?;
        refuse_if(self.attested(*by, topic).is_some(), "attestation_exists")?;
        self.registers.attestations.insert((*by, topic.clone()), (*value, self.now));
        Ok(())
    }

    fn valid_check(&self, account: AccountId) -> Option<Check> {
        self.registers.checks.get(&account).copied().filter(|check| self.now < check.expires)
    }

    fn own_check(&self, account: AccountId) -> Option<Check> {
        self.valid_check(account).filter(|check| check.relies_on.is_none())
    }

    pub(super) fn check_kyc(&self, account: AccountId, level: u8) -> Verdict {
        let is_met = self.valid_check(account).is_some_and(|check| {
            let source = self.own_check(check.relies_on.unwrap_or(account));
            check.level >= level && source.is_some_and(|own| own.level >= level && own.documents == check.documents)
        });
        refuse_if(level > 0 && !is_met, "kyc_level_too_low")
    }

    fn check_expiry(&self, time: Timestamp) -> Verdict {
        refuse_if(time.get() <= self.now, "time_passed")?;
        refuse_if(time.get() > self.now + 3_653 * DAY, "time_too_far")
    }

    fn check_consent(&self, account: AccountId, to: AccountId) -> Verdict {
        refuse_if(self.registers.consents.get(&(account, to)).is_none_or(|end| *end <= self.now), "no_kyc_consent")
    }

    pub(super) fn kyc(&mut self, instruction: &kyc::Instruction) -> Verdict {
        match *instruction {
            kyc::Instruction::Attest { account, level, expires, documents } => {
                self.not_closed(account)?;
                refuse_if(level == 0, "kyc_malformed").and(self.check_expiry(expires))?;
                let check = Check { level, expires: expires.get(), documents, relies_on: None };
                self.registers.checks.insert(account, check);
            }
            kyc::Instruction::Rely { account, on, documents } => {
                self.not_closed(account).and(self.check_consent(on, account))?;
                let source = self.own_check(on).ok_or("no_kyc_check")?;
                refuse_if(source.documents != documents, "kyc_documents_differ")?;
                self.registers.checks.insert(account, Check { relies_on: Some(on), ..source });
            }
            kyc::Instruction::Revoke { account } => {
                self.valid_check(account).ok_or("no_kyc_check")?;
                self.registers.checks.remove(&account);
            }
            kyc::Instruction::Consent { account, to, expires } => {
                self.active(account).and(self.not_closed(to))?;
                refuse_if(account == to, "kyc_malformed").and(self.check_expiry(expires))?;
                self.registers.consents.insert((account, to), expires.get());
            }
            kyc::Instruction::Withdraw { account, to } => {
                self.check_consent(account, to)?;
                self.registers.consents.remove(&(account, to));
            }
        }
        Ok(())
    }

    pub(super) fn alias(&mut self, instruction: &alias::Instruction) -> Verdict {
        let alias::Instruction { owner, alias, action } = instruction;
        let (adds, code) = (*action == alias::Action::Add, institution_of(*owner));
        if let Actor::Account(account) = *owner {
            if adds { self.not_closed(account) } else { self.existing(account).map(drop) }?;
        }
        refuse_if(MALFORMED_ALIASES.contains(&alias.as_str()), "alias_malformed")?;
        let aliases = &mut self.registers.aliases;
        if !adds {
            return refuse_if(aliases.remove(&(code, alias.clone())) != Some(*owner), "no_alias");
        }
        let numbered =
            alias.as_str().parse::<u64>().map(|number| AccountId { institution: code, number: number.into() });
        let shadows = numbered.is_ok_and(|other| self.accounts.contains_key(&other) && Actor::Account(other) != *owner);
        let before = aliases.insert((code, alias.clone()), *owner);
        refuse_if(shadows || before.is_some_and(|other| other != *owner), "alias_taken")?;
        refuse_if(aliases.values().filter(|named| *named == owner).count() > 8, "too_many_aliases")
    }
}

pub(super) fn sealed(instruction: &sealed::Instruction, place: Place<'_>) -> Verdict {
    let sealed::Instruction::Attach { payer, payee, note } = instruction else { return Ok(()) };
    let follows = matches!(place.previous(), Some(Any::Transfer(paid)) if (paid.from, paid.to) == (*payer, *payee));
    refuse_if(!follows || note.envelopes.is_empty(), "sealed_note_misplaced")
}

pub(super) fn topic(dice: &Dice) -> attestation::Topic {
    text(&dice.mostly(dice.below(25).to_string(), 2, String::new()))
}

pub(super) fn publish(dice: &Dice, by: InstitutionCode, topic: attestation::Topic) -> Any {
    attestation::Instruction::Publish { by, topic, value: dice.below(4) }.into()
}

fn documents(dice: &Dice) -> Digest {
    Digest::from_bytes([dice.mostly(0, 12, 1); 32])
}

pub(super) fn attest(dice: &Dice, account: AccountId) -> Any {
    let expires = dice.mostly(dice.deadline(dice.now.get() + 30 * DAY), 20, dice.later());
    let expires = dice.mostly(expires, 3, Timestamp::new(dice.now.get() + 3_653 * DAY + dice.below(2)));
    let level = dice.mostly(dice.pick(&[1, 2, 2, 3]), 2, 0);
    kyc::Instruction::Attest { account, level, expires, documents: documents(dice) }.into()
}

pub(super) fn any_kyc(dice: &Dice, model: &Model) -> Vec<Any> {
    let (account, to) = (dice.account(), dice.account());
    let (giver, taker) = dice.among(model.registers.consents.keys().copied()).unwrap_or((account, to));
    let instruction = match dice.below(15) {
        0..=3 => return vec![attest(dice, dice.mostly(account, 30, giver))],
        12..=14 => {
            // Only the recipient of an asset that needs a check shows whether its check counts.
            let needs_check = model.assets.iter().filter(|(_, own)| own.policy.kyc_level > 0).map(|(asset, _)| *asset);
            let asset = dice.among(needs_check).unwrap_or_else(|| dice.asset());
            return vec![Any::AssetMint { asset, to: taker, amount: dice.amount() }];
        }
        4..=6 => kyc::Instruction::Consent { account, to, expires: dice.mostly(dice.later(), 50, dice.much_later()) },
        7..=9 => kyc::Instruction::Rely { account: taker, on: giver, documents: documents(dice) },
        10 => kyc::Instruction::Revoke { account: dice.mostly(account, 50, giver) },
        _ => kyc::Instruction::Withdraw { account: giver, to: taker },
    };
    vec![instruction.into()]
}

pub(super) fn any_other(dice: &Dice, _: &Model) -> Vec<Any> {
    let (payer, institution) = (dice.account(), dice.institution());
    match dice.below(10) {
        0 => vec![publish(dice, institution, topic(dice))],
        1 => vec![sealed::Instruction::Register { institution, key: [1; 32], auditor: dice.maybe(50, [2; 32]) }.into()],
        2..=3 => {
            let payee = dice.other_than(payer);
            let envelope = || sealed::Envelope { reader: [1; 32], ciphertext: vec![7; 48].try_into().unwrap() };
            let note = sealed::Note { commitment: Digest::ZERO, envelopes: dice.some(0, 4, envelope) };
            let transfer = payments::transfer(payer, dice.mostly(payee, 10, dice.account()), asset(EUR), dice.amount());
            let attach = sealed::Instruction::Attach { payer, payee, note }.into();
            dice.maybe(90, Any::Transfer(transfer)).into_iter().chain([attach]).collect()
        }
        _ => {
            let other = dice.mostly(Actor::Account(payer), 30, Actor::Institution(institution));
            let owner = dice.mostly(Actor::Account(account(0)), 40, other);
            let valid = dice.pick(&["1", "2", "77", "AAAADEFF", "A", "B", "C", "D", "E", "F/1", "G-2"]);
            let alias = text(dice.mostly(valid, 5, dice.pick(&MALFORMED_ALIASES)));
            let action = dice.mostly(alias::Action::Add, 25, alias::Action::Remove);
            vec![alias::Instruction { owner, alias, action }.into()]
        }
    }
}
