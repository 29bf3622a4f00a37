//! The state of the model, and its transactions: a copy of everything is changed, and kept only if nothing is refused.

use super::*;
use syndic_types::instruction::FamilyInstruction as Family;
use syndic_types::transaction::TransactionId;

#[derive(Clone, Default)]
pub(super) struct Model {
    pub(super) now: u64,
    pub(super) retention: u64,
    pub(super) accounts: BTreeMap<AccountId, book::Account>,
    pub(super) assets: BTreeMap<AssetCode, book::Asset>,
    pub(super) holdings: BTreeMap<(AccountId, AssetCode), book::Holding>,
    pub(super) keys: keys::State,
    pub(super) registers: registers::State,
    pub(super) payments: payments::State,
    pub(super) agreements: agreement::State,
    pub(super) contracts: contract::State,
    pub(super) settlement: settlement::State,
    pub(super) mandates: mandate::State,
    pub(super) quotes: fx::Quotes,
    pub(super) distributions: BTreeMap<AssetCode, distribution::Distribution>,
    pub(super) payouts: BTreeMap<PaymentId, payout::Payout>,
}

/// Where an instruction stands.
#[derive(Clone, Copy)]
pub(super) struct Place<'a> {
    pub(super) id: PaymentId,
    pub(super) all: &'a [Any],
}

impl<'a> Place<'a> {
    pub(super) fn previous(self) -> Option<&'a Any> {
        self.all[..self.id.instruction.into()].last()
    }

    pub(super) fn is_last(self) -> bool {
        usize::from(self.id.instruction) + 1 == self.all.len()
    }
}

impl Model {
    pub(super) fn set_time(&mut self, now: u64) {
        self.now = now;
        self.copy_holdings_at_record_dates();
        self.keys.delete_expired(now);
    }

    /// Does all of something, or nothing.
    pub(super) fn attempt<T>(&mut self, change: impl FnOnce(&mut Self) -> Verdict<T>) -> Verdict<T> {
        let mut copy = self.clone();
        let result = change(&mut copy)?;
        *self = copy;
        Ok(result)
    }

    pub(super) fn transact(&mut self, transaction: TransactionId, all: &[Any], signers: &[PublicKey]) -> Verdict {
        let restricted = self.authorise(all, signers)?;
        self.attempt(|model| {
            for (instruction, any) in (0u8..).zip(all) {
                let place = Place { id: PaymentId { transaction, instruction }, all };
                match restricted.get(&instruction) {
                    Some(key) => model.charge(*key, |model| model.apply(any, place))?,
                    None => model.apply(any, place)?,
                }
            }
            Ok(())
        })
    }

    fn apply(&mut self, any: &Any, place: Place<'_>) -> Verdict {
        match any.family() {
            Family::Account(_) | Family::Asset(_) => self.manage(any),
            Family::Payment(_) => self.transfer(any, place),
            Family::Voucher(_) => self.voucher(any, place),
            Family::Agreement(own) => self.agreement(own),
            Family::Alias(own) => self.alias(own),
            Family::Attestation(own) => self.attestation(own),
            Family::Contract(own) => self.contract(own),
            Family::Distribution(own) => self.distribution(own, place),
            Family::Fx(own) => self.fx(own),
            Family::Idempotency(own) => self.claim(own, place),
            Family::KeyRecovery(own) => self.key_recovery(own),
            Family::Kyc(own) => self.kyc(own),
            Family::Mandate(own) => self.mandate(own, place),
            Family::PaymentReturn(own) => self.payment_return(own),
            Family::Payout(own) => self.payout(own, place),
            Family::Policy(own) => self.policy(own, place),
            Family::RestrictedKey(own) => self.restricted_key(own),
            Family::Sealed(own) => registers::sealed(own, place),
            Family::Settlement(own) => self.settlement(own, place),
            Family::StandingOrder(own) => self.standing_order(own),
            _ => panic!("another model has {any:?}"),
        }
    }

    pub(super) fn check_deadline(&self, time: Timestamp) -> Verdict {
        refuse_if(time.get() <= self.now, "time_passed")?;
        refuse_if(time.get() > self.now + self.retention, "time_too_far")
    }
}
