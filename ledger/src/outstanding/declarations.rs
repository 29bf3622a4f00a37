//! What the entries of each family will still pay.

use super::{Declarations, Declared, Entry, Outstanding, Source, Stage, authorised};
use crate::families::standing_order::standing_order_of;
use crate::queries::{distribution_need, is_suspended};
use crate::state::StateRead;
use syndic_types::families::approval::Status;
use syndic_types::families::{
    agreement, card, contract, distribution, entitlement, hold, interbank, mandate, payment_order,
};
use syndic_types::instruction::PaymentId;
use syndic_types::intended::Intended;
use syndic_types::numbers::Amount;
use syndic_types::payment_record::PaymentKind;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

pub(super) const FAMILIES: Declarations = Declarations {
    payout: Some((KeyPrefix::Payout, authorised::of_payout)),
    approvals: Some((KeyPrefix::Approvals, authorised::of_request)),
    hold: Some((KeyPrefix::Hold, of_hold)),
    standing_order: Some((KeyPrefix::StandingOrder, of_standing_order)),
    mandate: Some((KeyPrefix::Mandate, of_mandate)),
    agreement: Some((KeyPrefix::Agreement, of_agreement)),
    contract: Some((KeyPrefix::Contract, of_contract)),
    distribution: Some((KeyPrefix::Distribution, of_distribution)),
    entitlement: Some((KeyPrefix::Entitlement, of_claim)),
    gift: Some((KeyPrefix::Gift, of_gift)),
    card: Some((KeyPrefix::Card, of_card)),
    offer: Some((KeyPrefix::Offer, of_offer)),
    auction: Some((KeyPrefix::Auction, of_auction)),
    interbank: Some((KeyPrefix::Interbank, of_bundle)),
    // A deposit has been paid already, and can only come back.
    direct: None,
    // Its dated orders are stored as standing orders.
    payment_order: None,
    // Obligations are between institutions, and are netted before any account pays.
    settlement: None,
    // These pay only within the transaction that asks for the payment.
    payment: None,
    payment_return: None,
    request: None,
    voucher: None,
    fx: None,
    firm_quote: None,
    policy: None,
    asset: None,
    // These move no funds.
    account: None,
    record: None,
    governance: None,
    validator: None,
    idempotency: None,
    restricted_key: None,
    key_recovery: None,
    alias: None,
    checkout: None,
    notice: None,
    attestation: None,
    kyc: None,
    sealed: None,
    campaign: None,
    authority: None,
    standby: None,
    directory: None,
    rights: None,
};

const NOT_ALLOWED: &str = "payment_not_allowed";
const RESTRICTED: &str = "a freeze, a pause or another restriction stops the payment";

fn of_hold(entry: &Entry<'_>) -> Declared {
    let StateValue::Hold(state) = entry.value else { return Ok(Vec::new()) };
    let hold::State::Hold(own) = &**state else { return Ok(Vec::new()) };
    let mut deferred = None;
    if let Some(StateValue::Hold(other)) = entry.get(&StateKey::Hold(own.id.deferred_key()))?
        && let hold::State::Deferred(_, _, amount) = &*other
    {
        deferred = Some(*amount);
    }
    let payment = Intended::of_hold(&own.id, &own.terms, deferred.unwrap_or(own.left()));
    let held = Outstanding {
        id: Some(PaymentId { transaction: own.transaction, instruction: 0 }),
        reference: Some(own.id.reference.to_string()),
        created: Some(own.created),
        ..entry.reserved(Source::Hold, payment, deferred.is_none().then_some(own.terms.expires))
    };
    Ok(entry.open([held.blocked_if(deferred.is_some(), NOT_ALLOWED, RESTRICTED)]))
}

fn of_standing_order(entry: &Entry<'_>) -> Declared {
    let Some((own, dates)) = standing_order_of(entry.value) else { return Ok(Vec::new()) };
    let payment =
        Intended::of_standing_order(&own.id, &own.terms).due_at(payment_order::due(&own.terms, dates, own.next));
    let next =
        Outstanding { reference: Some(own.id.reference.to_string()), ..entry.waiting(Source::StandingOrder, payment) };
    Ok(vec![next.blocked_if(is_suspended(entry, own.id.payer, entry.key)?, NOT_ALLOWED, "the payer has suspended it")])
}

/// A mandate only permits payments. Those that its creditor has announced are outstanding.
fn of_mandate(entry: &Entry<'_>) -> Declared {
    let StateValue::Mandate(state) = entry.value else { return Ok(Vec::new()) };
    let mandate::State::Mandate(own) = &**state else { return Ok(Vec::new()) };
    if own.announcements.is_empty() || matches!(own.status, mandate::Status::Revoked(_)) {
        return Ok(Vec::new());
    }
    let is_paused = matches!(own.status, mandate::Status::Paused) || is_suspended(entry, own.id.payer, entry.key)?;
    Ok(entry.open(own.announcements.iter().filter(|each| !each.is_refused).map(|each| {
        let mut payment =
            Intended::new(PaymentKind::DirectDebit, own.id.payer, None, own.terms.asset, Some(each.amount));
        (payment.creditor, payment.order) = (Some(own.id.creditor), Some(each.order.clone()));
        let announced = Outstanding {
            reference: Some(own.id.reference.to_string()),
            deadline: Some(each.due.saturating_add(mandate::COLLECTION_WINDOW).min(own.terms.until)),
            ..entry.waiting(Source::Mandate, payment.due_at(each.due))
        };
        announced.blocked_if(is_paused, NOT_ALLOWED, "the payer has paused or suspended the mandate")
    })))
}

const fn stage_of(status: Status) -> Option<Stage> {
    match status {
        Status::Draft => Some(Stage::AwaitingApproval),
        Status::Active => Some(Stage::Waiting),
        Status::Completed | Status::Cancelled => None,
    }
}

fn of_agreement(entry: &Entry<'_>) -> Declared {
    let (StateKey::Agreement(agreement::Key::Agreement(id)), StateValue::Agreement(state)) = (entry.key, entry.value)
    else {
        return Ok(Vec::new());
    };
    let agreement::State::Agreement(own) = &**state else { return Ok(Vec::new()) };
    let Some(state) = stage_of(own.status) else { return Ok(Vec::new()) };
    let (is_active, mut all) = (own.status == Status::Active, Vec::new());
    for (place, clause) in own.terms.clauses.iter().enumerate() {
        let outcome = own.clauses.get(place).map_or(agreement::Outcome::Open, |progress| progress.outcome);
        let is_blocked = outcome == agreement::Outcome::Blocked;
        // An open clause can still pay after its deadline: its other outcome, or a payment that a pause has delayed.
        let deadline =
            if is_active { Some(clause.deadline).filter(|at| entry.now < *at) } else { Some(own.terms.sign_by) };
        // Any account can name another in a draft, which commits only those that have signed it.
        let is_owed = |payment: &Intended| {
            outcome.is_open() && (is_active || own.signatures.iter().any(|signed| signed.party == payment.payer))
        };
        for payment in Intended::of_clause(&own.terms, clause).into_iter().filter(is_owed) {
            let owed = Outstanding {
                reference: Some(id.to_string()),
                state,
                created: Some(own.created),
                deadline,
                is_reserved: is_active,
                ..entry.waiting(Source::Agreement, payment)
            };
            all.push(owed.blocked_if(is_blocked, NOT_ALLOWED, RESTRICTED));
        }
    }
    Ok(entry.open(all))
}

fn of_contract(entry: &Entry<'_>) -> Declared {
    let (StateKey::Contract(contract::Key::Contract(id)), StateValue::Contract(state)) = (entry.key, entry.value)
    else {
        return Ok(Vec::new());
    };
    let contract::State::Contract(own) = &**state else { return Ok(Vec::new()) };
    let Some(state) = stage_of(own.status) else { return Ok(Vec::new()) };
    let (terms, is_active, mut all) = (&own.terms, own.status == Status::Active, Vec::new());
    for (place, cap) in terms.caps.iter().enumerate() {
        if is_active || own.signatures.iter().any(|signed| signed.party == cap.party) {
            let left = cap.total.saturating_sub(own.spent.get(place).map_or(0, |spent| spent.total.get()));
            all.extend(Intended::of_cap(terms, cap, left).into_iter().map(|each| (each, is_active && cap.is_reserved)));
        }
    }
    for (owner, deposit) in own.deposits.iter() {
        let payment = Intended::new(PaymentKind::Contract, *owner, None, deposit.asset, Some(deposit.amount));
        all.push((payment.described(terms.reference.as_str(), terms.title.as_str()), true));
    }
    let deadline = if is_active { Some(terms.until).filter(|at| entry.now < *at) } else { Some(terms.sign_by) };
    Ok(entry.open(all.into_iter().map(|(payment, is_reserved)| {
        let owed = Outstanding {
            reference: Some(id.to_string()),
            state,
            deadline,
            is_reserved,
            ..entry.waiting(Source::Contract, payment)
        };
        owed.blocked_if(own.failures >= contract::FAILURES_MAX, "contract_stalled", "its last runs have failed")
    })))
}

fn of_distribution(entry: &Entry<'_>) -> Declared {
    let (StateKey::Distribution(distribution::Key(asset)), StateValue::Distribution(own)) = (entry.key, entry.value)
    else {
        return Ok(Vec::new());
    };
    let mut payment = Intended::of_distribution(asset, &own.terms).due_at(own.due);
    if entry.state.is_some() {
        payment.amount = distribution_need(entry, entry.now, asset)?.map(|(needed, _)| needed);
    }
    let next = Outstanding {
        reference: Some(asset.to_string()),
        trial: (own.due <= entry.now).then_some(entry.key),
        is_reserved: !own.reserved.is_zero(),
        ..entry.waiting(Source::Distribution, payment)
    };
    Ok(vec![next.blocked_if(own.is_unfunded, "distribution_unfunded", "its payer has not funded it")])
}

fn of_claim(entry: &Entry<'_>) -> Declared {
    let StateValue::Entitlement(state) = entry.value else { return Ok(Vec::new()) };
    let entitlement::State::Claim(entitlement::Claim { id, coupons, .. }) = **state else { return Ok(Vec::new()) };
    // A principal follows the units, so its amount is not fixed.
    let has_principal = entry.get(&StateKey::Entitlement(entitlement::Key::Principal(id.asset)))?.is_some();
    let payment = Intended::new(
        PaymentKind::Distribution,
        id.payer,
        Some(id.account),
        id.currency,
        (!has_principal).then_some(coupons),
    )
    .described("", &format!("distribution of {}", id.asset));
    let claim = Outstanding { reference: Some(id.asset.to_string()), ..entry.reserved(Source::Claim, payment, None) };
    Ok(vec![claim.blocked_if(true, NOT_ALLOWED, RESTRICTED)])
}

fn of_gift(entry: &Entry<'_>) -> Declared {
    let (StateKey::Gift(key), StateValue::Gift(own)) = (entry.key, entry.value) else { return Ok(Vec::new()) };
    let left = own.left.iter().fold(Amount::ZERO, |sum, share| sum.saturating_add(share.get()));
    let payment =
        Intended::new(PaymentKind::Gift, own.from, None, own.asset, Some(left)).described("", own.note.as_str());
    let shares = entry.reserved(Source::Gift, payment, Some(own.until));
    Ok(entry.open([Outstanding { reference: Some(key.to_string()), created: Some(own.created), ..shares }]))
}

fn of_card(entry: &Entry<'_>) -> Declared {
    let (StateKey::Card(card::Key::Card(key)), StateValue::Card(state)) = (entry.key, entry.value) else {
        return Ok(Vec::new());
    };
    let Some(own) = state.paper().filter(|own| own.ended.is_none()) else { return Ok(Vec::new()) };
    let payment =
        Intended::new(PaymentKind::Gift, own.from, None, own.asset, Some(own.left)).described("", own.note.as_str());
    let balance = entry.reserved(Source::Gift, payment, Some(own.until));
    Ok(entry.open([Outstanding { reference: Some(key.to_string()), created: Some(own.created), ..balance }]))
}

fn of_offer(entry: &Entry<'_>) -> Declared {
    let (StateKey::Offer(id), StateValue::Offer(own)) = (entry.key, entry.value) else { return Ok(Vec::new()) };
    Ok(entry.open(own.offer.give.iter().zip(own.left.iter()).map(|(leg, left)| Outstanding {
        id: Some(id),
        created: Some(own.created),
        ..entry.reserved(Source::Offer, Intended::of_offer(&own.offer, leg.asset, *left), Some(own.offer.until))
    })))
}

fn of_auction(entry: &Entry<'_>) -> Declared {
    let (StateKey::Auction(id), StateValue::Auction(own)) = (entry.key, entry.value) else { return Ok(Vec::new()) };
    let (kind, terms) = (PaymentKind::Auction, &own.auction);
    let lot = Intended::new(kind, terms.from, own.best.map(|bid| bid.by), terms.lot.asset, Some(terms.lot.amount));
    let price =
        own.best.map(|bid| Intended::new(kind, bid.by, Some(terms.from), terms.least.asset, Some(own.price(&bid))));
    Ok(entry.open([lot].into_iter().chain(price).filter(|_| !own.is_settled).map(|payment| Outstanding {
        id: Some(id),
        created: Some(own.created),
        trial: (own.end() <= entry.now).then_some(entry.key),
        ..entry.reserved(Source::Auction, payment.due_at(own.end()), None)
    })))
}

fn of_bundle(entry: &Entry<'_>) -> Declared {
    let StateValue::Interbank(state) = entry.value else { return Ok(Vec::new()) };
    let interbank::State::Bundle(own) = &**state else { return Ok(Vec::new()) };
    let payment = Intended::new(PaymentKind::Settlement, own.payer, None, own.currency, Some(own.total));
    let bundle = Outstanding { id: Some(own.sent), ..entry.reserved(Source::Bundle, payment, Some(own.expires)) };
    // A net bundle becomes an obligation, not a payment.
    Ok(entry.open(matches!(own.mode, interbank::Mode::Gross).then_some(bundle)))
}
