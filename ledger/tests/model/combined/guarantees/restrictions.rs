//! Guarantee 2. What is frozen, pledged or subject to claw-back stays so when it is reserved, and what is frozen or
//! pledged also when it is redeemed.

use super::*;

const GUARANTEE: Guarantee = Guarantee::RestrictionsFollowValue;

pub(super) fn observe(step: Step<'_>) {
    check_freezes(step);
    for any in &step.sent.all {
        if let Family::Distribution(distribution::Instruction::Pay { asset, .. }) = any.family() {
            check_redemption(step, *asset);
        }
    }
    for (account, asset, holding) in step.after.holdings() {
        if holding.held > step.before.holding(account, asset).held {
            check_claw_back(step.after, account, asset);
        }
    }
}

/// A full freeze stops every debit. The lesser grade lets only what was reserved before it go out.
fn check_freezes(Step { before, after, sent }: Step<'_>) {
    for payment in &sent.payments {
        let family = sent.instruction_of(payment).family();
        // Claw-back, expiry, abandoning and refund rights are what a freeze is not meant to stop.
        if matches!(family, Family::Policy(_)) || payment.kind == PaymentKind::DirectDebitRefund {
            continue;
        }
        if let Family::Entitlement(entitlement::Instruction::Claim { claim, to: Some(to) }) = family
            && *to != claim.account
            && before.account_freeze(claim.account).is_some()
        {
            after.report(GUARANTEE, "a frozen account passed on its claim", &format!("{claim:?}"));
        }
        let is_redemption =
            payment.kind == PaymentKind::Burn && matches!(family, Family::Distribution(_) | Family::Entitlement(_));
        for leg in &payment.legs {
            let Some(from) = leg.from else { continue };
            let holding = before.holding(from, leg.asset);
            // The principal of a frozen account lands under the same freeze. An issuer's freeze does not cover it.
            let grades = [holding.frozen, before.account_freeze(from).filter(|_| !is_redemption)];
            let was_free = after.holding(from, leg.asset).available < holding.available;
            if grades.contains(&Some(FreezeGrade::HoldAll)) || was_free && grades != [None, None] {
                let kind = format!("frozen units left an account: {:?}", payment.kind);
                after.report(GUARANTEE, &kind, &format!("{leg:?} under {grades:?}"));
            }
        }
    }
}

/// A holder gets the principal only for units that it gives up, and its pledged units stay pledged.
fn check_redemption(Step { before, after, sent }: Step<'_>, asset: AssetCode) {
    let Some(distribution::State { terms, number, .. }) = before.distribution(asset) else { return };
    let Some(principal) = terms.principal.filter(|_| *number == terms.count) else { return };
    for (holder, _, holding) in before.holdings().into_iter().filter(|each| each.1 == asset) {
        let (owned, burned) = (before.owned(holder, asset), sent.moved(Some(holder), None, asset));
        let paid = sent.moved(Some(terms.payer), Some(holder), terms.currency);
        let most = (owned * terms.amount.get() + burned * principal.get()).div_ceil(before.unit(asset));
        if paid > most {
            let detail = format!("{holder} got {paid} {} and gave up {burned} of {owned} {asset}", terms.currency);
            after.report(GUARANTEE, "a holder was paid the principal of units that it kept", &detail);
        }
        if after.holding(holder, asset).held < holding.held {
            after.report(GUARANTEE, "a redemption ended a pledge", &format!("{asset} in {holder}"));
        }
    }
}

/// The issuer can take the whole holding, to any account that could be issued units now.
fn check_claw_back(ledger: &Ledger, from: AccountId, asset: AssetCode) {
    if !ledger.policy(asset).is_some_and(|policy| policy.terms.can_claw_back) || ledger.expired(from, asset) > 0 {
        return;
    }
    // The lines of a committed payout belong to their payees, and reach them at once.
    let committed = select!(ledger, Payout, (_, payout::State::Payout(own))
        if own.status == payout::Status::Committed => own.header.payer);
    let receiver = ledger.open_accounts().into_iter().find(|to| *to != from && ledger.accepts(mint(*to, asset, 1)));
    if let Some(to) = receiver.filter(|_| !committed.contains(&from))
        && let all = remedies::claw_back(ledger, asset, from, to)
        && let Some(code) = ledger.refusal(&all)
    {
        ledger.report(GUARANTEE, &format!("a reservation shields units from claw-back: {code}"), &format!("{all:?}"));
    }
}
