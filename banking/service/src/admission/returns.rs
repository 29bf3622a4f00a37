//! The check of returns and recalls at submission: the ledger keeps nothing about most payments, but this node's history does.

use crate::Service;
use crate::access::caller::{Caller, forbidden};
use crate::access::grants::is_granted;
use crate::failure::Failure;
use crate::history::bookings::{BookingReader, Posted};
use crate::history::missing::missing_history;
use crate::history::outcome::postings_of;
use crate::history::references::redeemed_by;
use syndic_api_schema::coverage::MISSING_HISTORY_HINT;
use syndic_api_schema::payment_record::Conversion;
use syndic_types::account::AccountId;
use syndic_types::families::payment_return::{Action, Instruction, Key, Original};
use syndic_types::families::policy;
use syndic_types::families::restricted_key::{self, Permission};
use syndic_types::instruction::Instruction as AnyInstruction;
use syndic_types::numbers::Amount;
use syndic_types::payment_record::{Leg, Payment, PaymentKind, PaymentRecordId};
use syndic_types::receipt::{EventKind, Posting};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::SignedTransaction;
use syndic_types::voucher::{Shown, ShownCode, ShownState};

/// The first protocol with `payment-return-part`.
const PARTS_SINCE: u32 = 4;
const ISSUANCE: &str = "a mint or a burn cannot be returned";
const CLAW_BACK: &str = "a claw-back cannot be returned";
const SETTLEMENT: &str = "net settlement cannot be returned";
const TO_ITSELF: &str = "a payment to its own originator cannot be returned";
const INTERMEDIARY: &str = "only its beneficiary can return it, to its originator, in the asset that was received";
const NO_CONTENT: &str = "this node lacks the transaction's content, and the receipt alone does not tell who paid whom";

/// What the history has of the instruction that a return or a recall names.
#[derive(Default)]
struct Made {
    /// Its payments that can be returned, each with its part.
    returnable: Vec<(u16, Original)>,
    /// Why the signer's own movement of the stated amount cannot be returned as the return describes it.
    obstacle: Option<&'static str>,
    /// The code, if the instruction redeems a voucher or pays with a gift card.
    redeemed: Option<ShownCode>,
}

impl Made {
    fn of(posted: &Posted<'_>, original: &Original, signer: AccountId) -> Self {
        // Only a party to a movement learns why it cannot be returned.
        let is_stated = |leg: &Leg| {
            (leg.asset, leg.amount) == (original.asset, original.amount) && [leg.from, leg.to].contains(&Some(signer))
        };
        let Some(mut payments) = posted.payments() else { return Self::without_content(posted, original, is_stated) };
        payments.retain(|payment| payment.id.instruction == original.id);
        let restated = |payment: &Payment| Some((payment.id.part, payment.original(posted.block.timestamp)?));
        let obstacle = |payment: &Payment| match payment.kind {
            PaymentKind::Mint | PaymentKind::Burn => Some(ISSUANCE),
            PaymentKind::ClawBack => Some(CLAW_BACK),
            PaymentKind::Settlement => Some(SETTLEMENT),
            _ if payment.originator == payment.beneficiary => Some(TO_ITSELF),
            _ => (payment.legs.len() > 1).then_some(INTERMEDIARY),
        };
        Self {
            returnable: payments.iter().filter_map(restated).collect(),
            obstacle: payments.iter().filter(|payment| payment.legs.iter().any(is_stated)).find_map(obstacle),
            redeemed: posted
                .instructions
                .and_then(|all| redeemed_by(all.get(usize::from(original.id.instruction))?))
                .map(|(code, _)| code),
        }
    }

    /// What the postings and events tell for certain.
    fn without_content(posted: &Posted<'_>, original: &Original, is_stated: impl Fn(&Leg) -> bool) -> Self {
        let index = original.id.instruction;
        let receipt = posted.receipt;
        let own: Vec<Posting> = postings_of(receipt).iter().filter(|each| each.instruction == index).copied().collect();
        let legs = Leg::all_of(&own);
        let restated = |payer: AccountId, payee: AccountId, asset, amount| {
            let time = posted.block.timestamp;
            (payer != payee).then_some(Original {
                id: original.id,
                payer,
                payee,
                asset,
                amount,
                time,
                end_to_end_id: None,
            })
        };
        let events = || receipt.events.iter().filter(|event| event.instruction == index).map(|event| &event.kind);
        let between_accounts = legs.iter().filter(|leg| leg.from.is_some() && leg.to.is_some()).count();
        let (returnable, obstacle) = match Conversion::all_of(receipt).find(|each| each.instruction == index) {
            Some(Conversion { originator, beneficiary, asset, amount, .. }) => {
                let payment = restated(originator, beneficiary, asset, amount);
                let obstacle = if payment.is_some() { INTERMEDIARY } else { TO_ITSELF };
                (Vec::from_iter(payment.map(|payment| (0, payment))), Some(obstacle))
            }
            None if between_accounts == 0 => (Vec::new(), Some(ISSUANCE)),
            None if events().any(|kind| matches!(kind, EventKind::Policy(policy::Event::ClawedBack { .. }))) => {
                (Vec::new(), Some(CLAW_BACK))
            }
            // Net settlement, or a voucher whose redemption may have been reversed.
            None if events().any(|kind| matches!(kind, EventKind::Settlement(_))) || between_accounts < legs.len() => {
                (Vec::new(), Some(NO_CONTENT))
            }
            None => {
                let payment =
                    |(part, leg): (u16, &Leg)| Some((part, restated(leg.from?, leg.to?, leg.asset, leg.amount)?));
                ((0..u16::MAX).zip(&legs).filter_map(payment).collect(), None)
            }
        };
        Self { returnable, obstacle: obstacle.filter(|_| legs.iter().any(is_stated)), ..Self::default() }
    }
}

/// The returns and recalls of a transaction.
pub fn returns_of(signed: &SignedTransaction) -> impl Iterator<Item = &Instruction> {
    signed
        .content
        .instructions
        .iter()
        .filter_map(|each| if let AnyInstruction::PaymentReturn(own) = each { Some(&**own) } else { None })
}

impl Service {
    /// Refuses a transaction that returns or recalls a payment which was not made as it says.
    pub fn check_returns(&self, caller: &Caller, signed: &SignedTransaction) -> Result<(), Failure> {
        for Instruction { original, action, .. } in returns_of(signed) {
            let signer = if *action == Action::Recall { original.payer } else { original.payee };
            // The answer confirms a guess about a payment. A credential's scope has the signer; a visitor must show the keys.
            if caller.role.is_none() && !self.may_return(signer, signed)? {
                return Err(forbidden(
                    "the public listener accepts a return only with the signatures of the account's own keys, or of a restricted key with `refund`",
                ));
            }
            let refused = |failure: Failure| failure.with_instance(signed.content.id());
            self.check_return(original, *action, signer).map_err(refused)?;
        }
        Ok(())
    }

    /// Whether the transaction has valid signatures of keys that may return the account's payments.
    fn may_return(&self, account: AccountId, signed: &SignedTransaction) -> Result<bool, Failure> {
        let signers = &signed.content.signers;
        let mut is_signed = self.account_state(account).is_ok_and(|state| state.keys.is_met_by(signers));
        for key in signers.iter().take(restricted_key::SIGNERS_MAX) {
            is_signed = is_signed || is_granted(&self.shared, account, *key, Permission::Refund)?;
        }
        Ok(is_signed && signed.clone().verify(self.shared.chain).is_ok())
    }

    /// Checks that the payment was made, and may be returned in this way.
    fn check_return(&self, original: &Original, action: Action, signer: AccountId) -> Result<(), Failure> {
        let missing = missing_history(&self.shared.store)?;
        let Made { returnable: mut alike, obstacle, redeemed } = self.made(original, signer)?;
        alike.retain(|(_, each)| {
            (each.payer, each.payee, each.asset) == (original.payer, original.payee, original.asset)
        });
        let named = if let Action::ReturnPart { part, .. } = action { Some(part) } else { None };
        let is_it =
            |found: &Original| found == original || Original { end_to_end_id: None, ..found.clone() } == *original;
        let Some(&(part, _)) =
            alike.iter().find(|(part, found)| named.is_none_or(|named| named == *part) && is_it(found))
        else {
            if let Some(missing) = missing.filter(|missing| missing.time.is_some_and(|time| original.time <= time)) {
                let detail = format!("payment {} cannot be checked: {missing}", original.id);
                return Err(Failure::malformed(detail).with_hint(MISSING_HISTORY_HINT));
            }
            let detail = match obstacle.filter(|_| alike.is_empty()) {
                Some(obstacle) => format!("payment {}: {obstacle}", original.id),
                None => format!("this node's history has no payment {} with these details", original.id),
            };
            return Err(Failure::malformed(detail)
                .with_hint("copy the details from the payment's record, and use a node that retains its block"));
        };
        let id = PaymentRecordId { instruction: original.id, part };
        let refused = |reason: &str, kind: &str| -> Result<(), Failure> {
            Err(Failure::malformed(format!("payment {id} {reason}")).with_hint(format!("return it with `{kind}`")))
        };
        if let Some(code) = redeemed
            && action != Action::Recall
            && !self.is_redeemed_for_good(code, original)?
        {
            let detail = format!("payment {id} reimburses a voucher or gift card, and a reversal gives it back");
            return Err(Failure::malformed(detail).with_hint(format!(
                "use `syndic card refund` or `syndic voucher reverse` with the code {code}, or a transfer once it is too late for those"
            )));
        }
        if let Action::Return { amount, sequence } = action {
            self.check_waiver(original, amount, sequence)?;
        }
        if action == Action::Recall || self.shared.epoch().terms.parameters.protocol < PARTS_SINCE {
            return Ok(());
        }
        // The ledger counts the two kinds of return apart, so each payment has one kind, which no pending return can change.
        // Returns without a part belong to the first payment, or to the first of the amount that the state has for them.
        let amount = self.returned_payment(original.key())?;
        let unnamed = alike.iter().find(|(_, each)| amount.is_none_or(|amount| each.amount == amount));
        match (unnamed.is_some_and(|(owner, _)| *owner == part), named) {
            (true, Some(_)) => refused("is returned without its part", "payment-return-send"),
            (false, None) if unnamed.is_some() => refused("is returned with its part", "payment-return-part"),
            _ => Ok(()),
        }
    }

    /// Whether nothing of a redemption was reversed, or can still be. The ledger counts reversals and returns apart.
    fn is_redeemed_for_good(&self, code: ShownCode, original: &Original) -> Result<bool, Failure> {
        let snapshot = self.shared.store.snapshot()?;
        let Some(StateValue::Shown(ShownState { asset, shown: Shown::Redeemed(redemption), .. })) =
            snapshot.get(&StateKey::Shown(code))?
        else {
            return Ok(false);
        };
        let Some(StateValue::VoucherTerms(voucher)) = snapshot.get(&StateKey::VoucherTerms(asset))? else {
            return Ok(false);
        };
        Ok((redemption.at, redemption.paid) == (original.time, original.amount)
            && redemption.at.saturating_add(voucher.terms.reversible) <= snapshot.head().timestamp)
    }

    fn made(&self, original: &Original, signer: AccountId) -> Result<Made, Failure> {
        let Some(at) = self.locate(&original.id.transaction)? else {
            return Ok(Made::default());
        };
        let mut reader = BookingReader::new(self);
        let made = reader.at(
            (at.height, at.position),
            |account| account == signer,
            |posted| Made::of(posted, original, signer),
        )?;
        Ok(made.unwrap_or_default())
    }

    /// The amount of the payment whose returns the state has under a key.
    fn returned_payment(&self, key: Key) -> Result<Option<Amount>, Failure> {
        Ok(match self.shared.store.state(&StateKey::PaymentReturn(key))? {
            Some(StateValue::PaymentReturn(state)) => Some(state.amount),
            _ => None,
        })
    }
}
