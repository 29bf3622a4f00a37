//! How parties and nodes phrase what ends a restriction, a reservation or a queue. A remedy may be refused.

use super::*;
use families::{campaign, kyc};
use syndic_types::codec;
use syndic_types::state::InstitutionStatus;

/// A bound on the passes over what is due, so that a release that changes nothing cannot loop for ever.
const PASSES_MAX: usize = 12;

/// Takes a whole holding, and first ends its reservations if the protocol has an instruction for that.
pub(super) fn claw_back(ledger: &Ledger, asset: AssetCode, from: AccountId, to: AccountId) -> Vec<Any> {
    let mut all: Vec<Any> = Vec::new();
    for (key, value) in ledger.stored().filter(|_| ledger.protocol >= 4) {
        let reserved = syndic_ledger::reserved_by(value);
        if reserved.iter().any(|each| (each.0, each.1) == (from, asset) && !each.2.is_zero()) {
            let entry = codec::encode(&key).try_into().unwrap();
            all.push(policy::Instruction::EndReservation { asset, account: from, entry }.into());
        }
    }
    let amount = Amount::new(ledger.owned(from, asset));
    all.push(policy::Instruction::ClawBack { asset, from, to, amount, reason: text("") }.into());
    all
}

/// Gives back a whole payment. The protocol's way to name one of several equal payments is used if it has one.
pub(super) fn give_back(protocol: u32, payment: &Payment, time: u64) -> Option<Any> {
    let (original, amount) = (payment.original(Timestamp::new(time))?, payment.amount);
    let action = match payment.is_repeat && protocol >= 4 {
        true => payment_return::Action::ReturnPart { part: payment.id.part, amount, sequence: 1 },
        false => payment_return::Action::Return { amount, sequence: 1 },
    };
    Some(payment_return::Instruction { original, action, code: text(""), reason: text("") }.into())
}

/// What lifts each suspension, freeze and pause of an open account, an asset or an institution.
pub(super) fn thaws(ledger: &Ledger) -> Vec<Any> {
    let suspended = (0..3).map(institution).filter(|code| ledger.standing(*code) == InstitutionStatus::Suspended);
    let mut all: Vec<Any> = suspended.map(|institution| decide(vec![Change::Reinstate { institution }])).collect();
    let frozen = ledger.open_accounts().into_iter().filter(|account| ledger.account_freeze(*account).is_some());
    all.extend(frozen.map(|account| Any::AccountUnfreeze { account }));
    let frozen = ledger.holdings().into_iter().filter(|each| each.2.frozen.is_some() && ledger.is_open(each.0));
    all.extend(frozen.map(|(account, asset, _)| Any::AssetFreezeHolder { asset, account, grade: None }));
    all.extend(ledger.policies().into_iter().filter(|each| each.1.is_paused).map(|each| pause(each.0, false)));
    let paused = select!(ledger, Campaign, (campaign::Key(by, asset), _) if ledger.is_open(by) => (by, asset));
    all.extend(paused.into_iter().map(|(by, asset)| Any::from(campaign::Instruction::Resume { by, asset })));
    all
}

fn removed(ledger: &Ledger) -> Vec<InstitutionCode> {
    (0..3).map(institution).filter(|code| ledger.standing(*code) == InstitutionStatus::Removed).collect()
}

/// Names successors, lifts every freeze and pause, and makes every account eligible for every asset.
pub(super) fn lift_restrictions(ledger: &mut Ledger) {
    for code in removed(ledger) {
        ledger.apply(decide(vec![Change::Succeed { institution: code, successor: institution(0) }]));
    }
    for thaw in thaws(ledger) {
        ledger.apply(thaw);
    }
    // Such a freeze can still stand in the way of the closed account's claims.
    for (account, asset, holding) in ledger.holdings() {
        if holding.frozen.is_some() && !ledger.is_open(account) {
            ledger.apply(Any::AssetFreezeHolder { asset, account, grade: None });
        }
    }
    let (accounts, policies) = (ledger.open_accounts(), ledger.policies());
    for (asset, policy::Policy { terms, .. }) in policies.iter().copied() {
        if terms.has_allow_list {
            let allow =
                |&account: &AccountId| Any::from(policy::Instruction::Allow { asset, account, is_allowed: true });
            ledger.send(accounts.iter().map(allow).collect());
        }
        if terms.kyc_level > 0 {
            ledger.apply(policy::Instruction::Trust { asset, attesters: list((0..3).map(institution)) });
        }
    }
    if policies.iter().any(|each| each.1.terms.kyc_level > 0) {
        let expires = Timestamp::new(ledger.now + 300 * DAY);
        for account in accounts {
            ledger.apply(kyc::Instruction::Attest { account, level: 3, expires, documents: Digest::ZERO });
        }
    }
}

/// Sends what nodes would until nothing more is applied.
pub(super) fn run_nodes(ledger: &mut Ledger) -> Vec<Payment> {
    let mut payments = Vec::new();
    for _ in 0..PASSES_MAX {
        let mut is_idle = true;
        for all in ledger.due() {
            let sent = ledger.send(all);
            is_idle &= !sent.is_applied();
            payments.extend(sent.payments);
        }
        if is_idle {
            break;
        }
    }
    payments
}

/// The unpaid coupons, and the holders of securities whose principal waits.
pub(super) fn claims(ledger: &Ledger) -> Vec<entitlement::ClaimId> {
    let mut all = select!(ledger, Entitlement, (_, entitlement::State::Claim(claim)) => claim.id);
    let waiting = select!(ledger, Entitlement,
        (entitlement::Key::Principal(asset), entitlement::State::Principal(own)) => (asset, own.payer, own.currency));
    for (asset, payer, currency) in waiting {
        let holders = ledger.holdings().into_iter().filter(|each| each.1 == asset);
        all.extend(holders.map(|(account, ..)| entitlement::ClaimId { asset, account, payer, currency }));
    }
    all
}

/// Each holder claims what it is owed. A closed one names another account.
pub(super) fn collect_claims(ledger: &mut Ledger) -> Vec<Payment> {
    let mut payments = Vec::new();
    for claim in claims(ledger) {
        let others = if ledger.is_open(claim.account) { Vec::new() } else { ledger.open_accounts() };
        for to in [None].into_iter().chain(others.into_iter().map(Some)) {
            let sent = ledger.send(vec![entitlement::Instruction::Claim { claim, to }.into()]);
            if sent.is_applied() {
                payments.extend(sent.payments);
                break;
            }
        }
    }
    payments
}

/// Ends what would go on for ever: standing orders and the remaining dates of distributions.
pub(super) fn cancel_schedules(ledger: &mut Ledger) {
    for order in ledger.standing_orders() {
        ledger.apply(standing_order::Instruction { order, action: standing_order::Action::Cancel });
    }
    for asset in select!(ledger, Distribution, (distribution::Key(asset), _) => asset) {
        ledger.apply(distribution::Instruction::Cancel { asset });
    }
}

/// Closes out removed members. The creditors waive what cycles have still not settled.
pub(super) fn empty_queues(ledger: &mut Ledger) {
    let clearings = select!(ledger, Settlement,
        (settlement::Key::Clearing(currency), settlement::State::Clearing(own)) => (currency, own.members.to_vec()));
    for (currency, members) in clearings {
        for member in members {
            let by = member.institution;
            let spare = ledger.open_accounts().into_iter().find(|account| account.institution == by);
            if let Some(account) = spare.filter(|_| !ledger.is_open(member)) {
                ledger.apply(settlement::Instruction::Join { currency, account });
            }
            for defaulter in removed(ledger) {
                ledger.apply(settlement::Instruction::CloseOut { currency, by, defaulter });
            }
        }
    }
    let mut waivers = Vec::new();
    for (currency, debtor, queued) in ledger.queued() {
        let (number, creditor) = (queued.number, queued.obligation.creditor);
        waivers.push(settlement::Instruction::Waive { currency, debtor, number, creditor });
    }
    for waiver in waivers {
        ledger.apply(waiver);
    }
}
