//! Guarantee 6. A return pays the originator, in the asset that was received. Every payment can be returned by itself,
//! except issuance, claw-back and net settlement.

use super::*;

const GUARANTEE: Guarantee = Guarantee::AReturnPaysTheOriginator;

/// Returns the payments of a transaction one after the other, wherever a plain transfer back would be accepted.
pub(super) fn observe(Step { after, sent, .. }: Step<'_>) {
    let mut copy = None;
    for payment in &sent.payments {
        let report =
            |what: &str| after.report(GUARANTEE, &format!("{what}: {:?}", payment.kind), &format!("{payment:?}"));
        if let Family::Fx(fx::Instruction::Pay { from, to, .. }) = sent.instruction_of(payment).family()
            && (payment.originator, payment.beneficiary) != (Some(*from), Some(*to))
        {
            report("the record names other parties than the instruction");
        }
        let (Some(originator), Some(beneficiary)) = (payment.originator, payment.beneficiary) else { continue };
        if originator == beneficiary || matches!(payment.kind, PaymentKind::ClawBack | PaymentKind::Settlement) {
            continue;
        }
        let Some(back) = remedies::give_back(after.protocol, payment, after.now) else {
            report("the record offers no return");
            continue;
        };
        // Until it is accepted, a deposit goes back by its rejection.
        let deposit = deposits::open(after, payment.id.instruction).map(|own| own.id);
        let back = deposit.map_or(back, |deposit| direct::Instruction::Reject { deposit, code: text("MS03") }.into());
        let copy: &mut Ledger = copy.get_or_insert_with(|| after.clone());
        let (asset, amount) = (payment.asset, payment.amount);
        if !copy.accepts(pay(beneficiary, originator, asset, amount)) {
            continue;
        }
        let expected = copy.owned(originator, asset) + amount.get();
        match copy.send(vec![back]).refusal() {
            Some(code) => report(&format!("a return is refused with {code}")),
            None if copy.owned(originator, asset) != expected => report("a return did not credit the originator"),
            None => {}
        }
    }
}
