//! Guarantee 4. An exchange delivers both legs or neither, and never something expired or unusable by its receiver.

use super::*;

const GUARANTEE: Guarantee = Guarantee::AnExchangeDelivers;

/// What each side of an exchange gives; nothing if the instruction is no exchange.
fn sides(Step { before, after, sent }: Step<'_>, any: &Any) -> Vec<(Option<AccountId>, AssetCode)> {
    match (any, any.family()) {
        (Any::OfferTake { offer, by, .. }, _) => {
            let Some(StateValue::Offer(state)) = before.value(StateKey::Offer(*offer)) else { return vec![] };
            let given = state.offer.give.iter().map(|leg| (Some(state.offer.from), leg.asset));
            given.chain(state.offer.want.iter().map(|leg| (Some(*by), leg.asset))).collect()
        }
        (Any::AuctionBid { auction, .. } | Any::AuctionSettle { auction }, _) => {
            let Some(StateValue::Auction(state)) = before.value(StateKey::Auction(*auction)) else { return vec![] };
            let buyer = if let Any::AuctionBid { by, .. } = any { Some(*by) } else { state.best.map(|best| best.by) };
            let is_forfeit = |payment: &Payment| {
                state.sealed.iter().any(|bid| bid.revealed.is_none() && payment.originator == Some(bid.by))
            };
            if buyer.is_none() && sent.payments.iter().all(is_forfeit) {
                return vec![];
            }
            vec![(Some(state.auction.from), state.auction.lot.asset), (buyer, state.auction.least.asset)]
        }
        (_, Family::Fx(fx::Instruction::Pay { from, asset, route, .. })) => {
            [(Some(*from), *asset)].into_iter().chain(route.last().map(|hop| (None, hop.asset))).collect()
        }
        // With several clauses or outcomes, the payments alone do not tell which one was paid.
        (_, Family::Agreement(own)) => match after.agreement(own.agreement()).map(|state| &*state.terms.clauses) {
            Some([clause])
                if clause.otherwise.is_empty() && clause.then.iter().any(|each| each.from != clause.then[0].from) =>
            {
                clause.then.iter().map(|each| (Some(each.from), each.asset)).collect()
            }
            _ => vec![],
        },
        _ => vec![],
    }
}

pub(super) fn observe(step: Step<'_>) {
    let Step { before, after, sent } = step;
    for own in sent.payments.chunk_by(|one, next| one.id.instruction == next.id.instruction) {
        let (any, kind) = (sent.instruction_of(&own[0]), own[0].kind);
        let (sides, legs) = (sides(step, any), own.iter().flat_map(|payment| &payment.legs).collect::<Vec<_>>());
        if sides.is_empty() {
            continue;
        }
        let report = |what: &str| after.report(GUARANTEE, &format!("{what}: {kind:?}"), &format!("{legs:?}"));
        for (giver, asset) in sides {
            if !legs.iter().any(|leg| leg.asset == asset && giver.is_none_or(|giver| leg.from == Some(giver))) {
                report("one side paid and the other did not");
            }
        }
        if let Family::Fx(fx::Instruction::Pay { receive, .. }) = any.family()
            && own[0].amount < *receive
        {
            report("less was delivered than was asked for");
        }
        for leg in &legs {
            let Some(to) = leg.to else { continue };
            if after.expired(to, leg.asset) > before.expired(to, leg.asset) {
                report("expired points were delivered");
            }
            let Some(terms) = before.voucher(leg.asset) else { continue };
            if terms.until.get() <= before.now {
                report("an expired voucher was delivered");
            }
            // A bidder or a party that uses up its share after it has committed itself spoils its own purchase.
            let chooses_now = matches!(any, Any::OfferTake { .. } | Any::AuctionBid { .. } | Any::Fx(_));
            if let Some(StateValue::VoucherHolder(holder)) = before.value(StateKey::VoucherHolder(to, leg.asset))
                && terms.per_holder.is_some_and(|most| holder.redeemed >= most)
                && chooses_now
                // The fund buys back its own liability.
                && to != terms.fund
            {
                report("a voucher was delivered that its receiver cannot redeem");
            }
        }
    }
}
