//! Guarantee 5. A reservation is refused if its payment would be, and neither side can undo it by closing an account.
//! Signed deadlines never move, but a payment that was earned before one completes after a pause.

use super::*;

const GUARANTEE: Guarantee = Guarantee::WhatWasAcceptedCanComplete;

pub(super) fn observe(step: Step<'_>) {
    let Step { before, after, sent } = step;
    for any in &sent.all {
        match any.family() {
            Family::Hold(hold::Instruction { hold: id, action }) => {
                let [old, new] = [before, after].map(|state| state.open_holds().into_iter().find(|own| own.id == *id));
                match (old, new) {
                    (None, Some(new)) => {
                        check_payable(before, "a hold", pay(id.payer, id.payee, new.terms.asset, new.total));
                        check_closing(after, "a hold", id.payee);
                    }
                    (Some(old), Some(new)) if old.terms.expires != new.terms.expires => {
                        after.report(GUARANTEE, "the expiry of a hold moved", &format!("{id:?}"));
                    }
                    _ => {}
                }
                if let (hold::Action::Defer { amount, .. }, Some(new)) = (action, new) {
                    check_deferred(after, new, *amount);
                }
            }
            Family::Agreement(agreement::Instruction::Sign { terms, .. }) => {
                let Some(own) = after.active_agreement(terms.id()) else { continue };
                for (clause, _) in terms.clauses.iter().zip(&own.clauses).filter(|each| each.1.outcome.is_open()) {
                    for each in &clause.then {
                        check_payable(before, "an agreement", pay(each.from, each.to, each.asset, each.amount));
                        // An account that has signed nothing is no side of it.
                        if terms.parties.contains(&each.to) {
                            check_closing(after, "an agreement", each.to);
                        }
                    }
                }
            }
            Family::Agreement(agreement::Instruction::Run { agreement: id }) => check_paused_clause(step, *id),
            Family::Payout(
                payout::Instruction::Chunk(payout::Chunk { step: payout::Step::Stage, .. })
                | payout::Instruction::IdentifiedChunk { chunk: payout::Chunk { step: payout::Step::Stage, .. }, .. },
            ) => check_staged(step),
            // The receiver has accepted nothing yet, so it may still close its account.
            Family::Interbank(&interbank::Instruction::Send {
                channel, total, mode: interbank::Mode::Gross, ..
            }) => {
                if let ([Some(payer), Some(payee)], false) = (bundles::accounts(before, channel), total.is_zero()) {
                    check_payable(before, "a bundle", pay(payer, payee, channel.currency, total));
                }
            }
            _ => {}
        }
    }
}

/// The payees of staged lines can be paid now, and stay open.
fn check_staged(Step { before, after, sent }: Step<'_>) {
    let payees: BTreeSet<_> = sent.lines().into_iter().map(|line| (line.payee, line.asset)).collect();
    for (payee, asset) in payees {
        let grades = [before.account_freeze(payee), before.holding(payee, asset).frozen];
        if !before.is_open(payee) || grades.contains(&Some(FreezeGrade::HoldAll)) {
            after.report(GUARANTEE, "a line was staged whose payee cannot be paid", &format!("{asset} to {payee}"));
        }
        check_closing(after, "a staged line", payee);
    }
}

fn check_payable(before: &Ledger, what: &str, transfer: Any) {
    let all = [transfer];
    if let Some(code) = before.refusal(&all) {
        before.report(
            GUARANTEE,
            &format!("{what} was accepted whose transfer is refused: {code}"),
            &format!("{all:?}"),
        );
    }
}

/// The payee burns all that it has and is closed.
fn check_closing(after: &Ledger, what: &str, account: AccountId) {
    let own = after.holdings().into_iter().filter(|each| each.0 == account && !each.2.available.is_zero());
    let burns = own.map(|(from, asset, holding)| Any::AssetBurn { asset, from, amount: holding.available });
    let all: Vec<_> = burns.chain([Any::AccountClose { account }]).collect();
    if after.refusal(&all).is_none() {
        after.report(GUARANTEE, &format!("the payee of {what} can be closed"), &account.to_string());
    }
}

/// If a clause would have been performed without the pause, the pause does not end it in another way.
fn check_paused_clause(Step { before, after, .. }: Step<'_>, id: Digest) {
    let outcome = |ledger: &Ledger| ledger.agreement(id).map(|own| own.clauses[0].outcome);
    let Some([clause]) = before.agreement(id).map(|own| &*own.terms.clauses) else { return };
    let is_lost = outcome(after).is_some_and(|own| !own.is_open() && own != agreement::Outcome::Performed);
    // No reservation outlasts the retention period.
    if !is_lost || clause.deadline.get() + before.retention <= before.now {
        return;
    }
    let (mut copy, mut was_paused) = (before.clone(), false);
    for each in clause.then.iter().filter(|each| before.policy(each.asset).is_some_and(|own| own.is_paused)) {
        was_paused |= copy.apply(pause(each.asset, false));
    }
    if was_paused
        && copy.apply(agreement::Instruction::Run { agreement: id })
        && outcome(&copy) == Some(agreement::Outcome::Performed)
    {
        after.report(GUARANTEE, "a pause cost a payee what it had earned", &format!("{clause:?}"));
    }
}

/// A capture that was asked for during a pause is made when the pause ends, even after the hold's expiry.
fn check_deferred(after: &Ledger, own: &hold::Hold, amount: Amount) {
    let (payer, payee, asset) = (own.id.payer, own.id.payee, own.terms.asset);
    let mut copy = after.clone();
    copy.now = copy.now.max(own.terms.expires.get() + 1);
    copy.apply(hold::Instruction { hold: own.id.clone(), action: hold::Action::Expire });
    remedies::lift_restrictions(&mut copy);
    if copy.expired(payer, asset) > 0 || !copy.accepts(mint(payee, asset, 1)) || amount.is_zero() {
        return;
    }
    let is_it = |payment: &Payment| {
        let made = (payment.kind, payment.originator, payment.beneficiary, payment.asset, payment.amount);
        made == (PaymentKind::Hold, Some(payer), Some(payee), asset, amount)
    };
    if !remedies::run_nodes(&mut copy).iter().any(is_it) {
        after.report(GUARANTEE, "a deferred capture is not made after the pause", &format!("{own:?}"));
    }
}
