//! Auctions: create, bid, seal, reveal, settle.
//!
//! - lot and highest bid stay with their owners, reserved, so that both are there when the time is over;
//! - in an English auction a late bid moves the end: nobody wins by bidding when others can't answer;
//! - a sealed bid binds its bidder to one amount, which is reserved when it is revealed; who does not reveal loses the deposit,
//!   at the second price to the winner: a seller could else make others bid, and reveal just those bids that raise the price;
//! - of two equal bids the first counts;
//! - where somebody's account is frozen so that nothing moves, the end waits, and after a while everything goes home;
//! - settling takes work for each sealed bid, so it is done once: nothing follows in the transaction that could refuse it.

mod checks;
mod history;

use crate::checks::Rule;
use crate::execution::expiry::{self, is_over};
use crate::execution::expiry::{Expires, Reservation};
use crate::execution::passes;
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::families::{Class, Expiry, Family, HoldingKey, Profile};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::auction::{
    Auction, AuctionKind, AuctionState, BLOCKED_MILLISECONDS_MAX, Bid, EXTENSION_MILLISECONDS_MAX,
    REVEAL_MILLISECONDS_MIN, SEALED_BIDS_MAX, SealedBid, sealed,
};
use syndic_types::codec::{List, Version};
use syndic_types::families::restricted_key::Permission;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::AuctionInstruction;
use syndic_types::instruction::Instruction;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::Invariant;
use syndic_types::receipt::RefusalReason;
use syndic_types::state::KeyPrefix;
use syndic_types::state::{EndingKey, StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = AuctionInstruction<'a>;
    type Expiry = Self;
    type Audit = checks::Auditor;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::ReservesAreExplained, checks::auctions_stay)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: AuctionInstruction<'_>) -> Profile {
        let (class, auction) = match instruction {
            AuctionInstruction::AuctionCreate(_) => (Class::Ordinary, None),
            AuctionInstruction::AuctionBid { auction, .. }
            | AuctionInstruction::AuctionSeal { auction, .. }
            | AuctionInstruction::AuctionReveal { auction, .. } => (Class::Ordinary, Some(*auction)),
            AuctionInstruction::AuctionSettle { auction } => (Class::Releases, Some(*auction)),
        };
        Profile { class, long_entry: auction.map(StateKey::Auction) }
    }

    fn permission(instruction: AuctionInstruction<'_>) -> Need {
        match instruction {
            AuctionInstruction::AuctionCreate(_)
            | AuctionInstruction::AuctionBid { .. }
            | AuctionInstruction::AuctionSettle { .. } => Need::Permission(Permission::Auction),
            // A sealed bid is debited when it is revealed, which no daily limit could count.
            AuctionInstruction::AuctionSeal { .. } | AuctionInstruction::AuctionReveal { .. } => Need::OwnKeys,
        }
    }

    fn authorise(instruction: AuctionInstruction<'_>, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            AuctionInstruction::AuctionCreate(auction) => signers.account(auction.from),
            AuctionInstruction::AuctionBid { by, .. } | AuctionInstruction::AuctionSeal { by, .. } => {
                signers.account(*by)
            }
            AuctionInstruction::AuctionSettle { auction } => {
                let found = known_auction(signers.overlay, *auction, signers.now)?;
                signers.owner_until_expiry(found, RefusalReason::NoAuction(*auction))
            }
            AuctionInstruction::AuctionReveal { .. } => Ok(()),
        }
    }

    fn apply(instruction: AuctionInstruction<'_>, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        match instruction {
            AuctionInstruction::AuctionCreate(auction) => execution.auction_create(auction),
            AuctionInstruction::AuctionBid { auction, by, amount } => execution.auction_bid(*auction, *by, *amount),
            AuctionInstruction::AuctionSettle { auction } => execution.auction_settle(*auction),
            AuctionInstruction::AuctionSeal { auction, by, seal } => execution.auction_seal(*auction, *by, *seal),
            AuctionInstruction::AuctionReveal { auction, by, amount, salt } => {
                execution.auction_reveal(*auction, *by, *amount, salt)
            }
        }
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[KeyPrefix::Auction];

    fn reservation(key: &StateKey, value: &StateValue) -> Option<Reservation> {
        let (StateKey::Auction(auction), StateValue::Auction(state)) = (key, value) else { return None };
        let open = Reservation::of(
            &**state,
            || format!("auction {auction}"),
            Instruction::AuctionSettle { auction: *auction },
        )?;
        let hidden = state.sealed.iter().filter(|bid| bid.revealed.is_none()).map(|bid| bid.by);
        let others = state.best.map(|best| best.by).into_iter().chain(hidden).collect();
        // Nothing may follow the settlement of sealed bids in a transaction.
        Some(Reservation { others, is_alone: matches!(state.auction.kind, AuctionKind::Sealed { .. }), ..open })
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        let StateKey::Auction(key) = key else { return Ok(false) };
        let stored = overlay.auction(key)?.cloned();
        expiry::is_forgotten(overlay, stored, now)
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(execution: &mut Execution<'_, '_>, key: StateKey, _: HoldingKey) -> Result<(), Stop> {
        let StateKey::Auction(id) = key else { return Ok(()) };
        let state = execution.auction(id)?;
        execution.bring_home(id, state)
    }
}

impl Expires for AuctionState {
    const RETENTION_MIN: u64 = 0;

    fn expires(&self) -> Timestamp {
        self.end()
    }

    fn is_open(&self) -> bool {
        !self.is_settled
    }

    fn owner(&self) -> AccountId {
        self.auction.from
    }
}

fn known_auction(
    overlay: &mut Overlay<'_>,
    key: PaymentId,
    now: Timestamp,
) -> Result<Option<AuctionState>, Unreadable> {
    let stored = overlay.auction(key)?.cloned();
    expiry::known(overlay, stored, now)
}

impl Execution<'_, '_> {
    fn auction_create(&mut self, auction: &Auction) -> Result<(), Stop> {
        self.existing_asset(auction.lot.asset)?;
        self.existing_asset(auction.least.asset)?;
        self.standing(auction.from)?.not_closed()?;
        if !is_well_formed(auction, self.now) {
            return Err(RefusalReason::AuctionMalformed.into());
        }
        self.check_unrestricted(auction.lot.asset)?;
        self.check_unrestricted(auction.least.asset)?;
        self.check_deadline(auction.until)?;
        if let AuctionKind::Sealed { reveal_until, .. } = auction.kind {
            self.check_deadline(reveal_until)?;
        }
        self.reserve_for_payment(auction.from, auction.lot.asset, auction.lot.amount)?;
        self.check_future_payee(auction.from, auction.least.asset)?;
        let state = AuctionState {
            version: Version,
            auction: auction.clone(),
            created: self.now,
            until: auction.until,
            best: None,
            sealed: List::new(),
            is_settled: false,
        };
        // The first bid ends a Dutch auction, so it can be sold before its end.
        let sold = if matches!(auction.kind, AuctionKind::Dutch { .. }) { self.now } else { state.end() };
        for asset in [auction.lot.asset, auction.least.asset] {
            self.check_valid_at(asset, sold)?;
        }
        self.check_points_last(auction.from, auction.lot.asset, auction.lot.amount, sold)?;
        self.overlay.set_new(StateKey::Auction(self.payment_id()), StateValue::Auction(Box::new(state)));
        Ok(())
    }

    fn auction_bid(&mut self, id: PaymentId, by: AccountId, amount: Amount) -> Result<(), Stop> {
        let mut state = self.auction_for(id, by, false)?;
        let (currency, seller) = (state.auction.least.asset, state.auction.from);
        let least = state.least_bid(self.now);
        let bidder = self.standing(by)?;
        match state.auction.kind {
            AuctionKind::Dutch { .. } => {
                let price = least.unwrap_or(Amount::MAX);
                if amount < price {
                    return Err(RefusalReason::PriceHigher { price }.into());
                }
                self.reserve_for_payment(by, currency, price)?;
                state.best = Some(Bid { by, amount: price, at: self.now });
                self.check_movable(&state)?;
                return self.sell(id, state);
            }
            AuctionKind::English { .. } | AuctionKind::Sealed { .. } if least.is_none_or(|least| amount < least) => {
                return Err(RefusalReason::BidTooLow { least: least.unwrap_or(Amount::MAX) }.into());
            }
            AuctionKind::English { extension, .. } => {
                state.until = state.until.max(self.now.saturating_add(extension));
            }
            AuctionKind::Sealed { .. } => {}
        }
        bidder.may_act()?;
        self.holding(by, currency)?.may_pay()?;
        // Else who can't have the lot could outbid everybody, and hold the sale up until it goes home.
        self.holding(by, state.auction.lot.asset)?.may_receive()?;
        self.free_best(&state)?;
        self.reserve_for_payment(by, currency, amount)?;
        self.concerned.push(seller);
        state.best = Some(Bid { by, amount, at: self.now });
        self.put_auction(id, state)
    }

    fn auction_seal(&mut self, id: PaymentId, by: AccountId, seal: Digest) -> Result<(), Stop> {
        let mut state = self.auction_for(id, by, true)?;
        let AuctionKind::Sealed { deposit, .. } = state.auction.kind else {
            return Err(RefusalReason::OtherBids { is_sealed: false }.into());
        };
        let bidder = self.standing(by)?;
        let mut bids = state.sealed.into_vec();
        let before = bids.len();
        bids.retain(|bid| bid.by != by);
        let is_first = bids.len() == before;
        if is_first && !has_place(&bids, by.institution) {
            return Err(RefusalReason::AuctionFull.into());
        }
        bids.push(SealedBid { by, seal, at: self.now, revealed: None });
        state.sealed = List::try_from(bids).map_err(|_| RefusalReason::AuctionFull)?;
        bidder.may_act()?;
        self.holding(by, state.auction.least.asset)?.may_pay()?;
        self.holding(by, state.auction.lot.asset)?.may_receive()?;
        if is_first {
            self.reserve_for_payment(by, state.auction.least.asset, deposit)?;
        }
        self.concerned.push(state.auction.from);
        self.put_auction(id, state)
    }

    fn auction_reveal(&mut self, id: PaymentId, by: AccountId, amount: Amount, salt: &[u8; 32]) -> Result<(), Stop> {
        let mut state = self.auction(id)?;
        let bidder = self.standing(by)?;
        if state.is_settled || is_over(state.end(), self.now) {
            return Err(RefusalReason::AuctionOver(state.end()).into());
        }
        let AuctionKind::Sealed { deposit, .. } = state.auction.kind else {
            return Err(RefusalReason::OtherBids { is_sealed: false }.into());
        };
        if !is_over(state.until, self.now) {
            return Err(RefusalReason::AuctionRunning(state.until).into());
        }
        let seal = sealed(&id, &by, amount, salt);
        let currency = state.auction.least.asset;
        let holding = self.holding(by, currency)?;
        // Who is frozen bids nothing, and has the deposit back now: a freeze that is lifted before the end leaves no trace,
        // and whoever can freeze would get deposits by it.
        let can_bid = bidder.may_act().is_ok() && holding.may_pay().is_ok();
        let amount = if can_bid { amount } else { Amount::ZERO };
        let mut bids = state.sealed.into_vec();
        let is_it = |bid: &&mut SealedBid| bid.by == by && bid.seal == seal && bid.revealed.is_none();
        bids.iter_mut().find(is_it).ok_or(RefusalReason::NoSealedBid(by))?.revealed = Some(amount);
        self.release_to(by, currency, deposit)?;
        // Whoever could not pay has not bid: it must not raise a price.
        self.reserve_for_payment(by, currency, amount)?;
        let mine = bids.iter().find(|bid| bid.by == by).map(|bid| Bid { by, amount, at: bid.at });
        let first = bids.iter().filter(|bid| bid.revealed >= Some(state.auction.least.amount));
        // The last of the largest, counted from behind, is the first.
        let wins = first.rev().max_by_key(|bid| bid.revealed).is_some_and(|bid| bid.by == by);
        state.sealed = List::try_from(bids).unwrap_or_default();
        if wins {
            self.free_best(&state)?;
            state.best = mine;
        } else {
            self.release_to(by, currency, amount)?;
        }
        self.concerned.extend([state.auction.from, by]);
        self.put_auction(id, state)
    }

    fn auction_settle(&mut self, id: PaymentId) -> Result<(), Stop> {
        let state = self.auction(id)?;
        if state.is_settled {
            return Err(RefusalReason::AuctionOver(state.end()).into());
        }
        if state.best.is_none() && state.sealed.is_empty() {
            return self.bring_home(id, state);
        }
        if !is_over(state.end(), self.now) {
            return Err(RefusalReason::AuctionRunning(state.end()).into());
        }
        if !state.sealed.is_empty() && !self.is_last() {
            return Err(RefusalReason::SettleNotLast.into());
        }
        if !passes(self.check_deliverable(&state))? {
            return self.bring_home(id, state);
        }
        let patience = self.parameters.order_retention.min(BLOCKED_MILLISECONDS_MAX);
        match self.check_movable(&state) {
            Ok(()) => self.sell(id, state),
            Err(Stop::Refused(_)) if is_over(state.end().saturating_add(patience), self.now) => {
                self.bring_home(id, state)
            }
            Err(stop) => Err(stop),
        }
    }

    /// Refuses a sale whose lot or price has expired, or is no longer covered by its budget.
    fn check_deliverable(&mut self, state: &AuctionState) -> Result<(), Stop> {
        let (Some(best), lot, currency) = (state.best, state.auction.lot, state.auction.least.asset) else {
            // Nobody loses a deposit for not revealing a bid for a worthless lot.
            let lot = state.auction.lot;
            return state.sealed.iter().try_for_each(|bid| self.check_budget(bid.by, lot.asset, lot.amount));
        };
        self.check_budget(best.by, lot.asset, lot.amount)?;
        self.check_budget(state.auction.from, currency, state.price(&best))?;
        for (payer, asset, amount) in
            [(state.auction.from, lot.asset, lot.amount), (best.by, currency, state.price(&best))]
        {
            self.check_valid_at(asset, self.now)?;
            self.check_reserved_points(payer, asset, amount)?;
        }
        Ok(())
    }

    /// Refuses while something of the seller's or the winner's can't move.
    fn check_movable(&mut self, state: &AuctionState) -> Result<(), Stop> {
        for account in [Some(state.auction.from), state.best.map(|best| best.by)].into_iter().flatten() {
            self.standing(account)?.may_receive()?;
            for asset in [state.auction.lot.asset, state.auction.least.asset] {
                self.holding(account, asset)?.may_receive()?;
            }
        }
        Ok(())
    }

    /// The lot goes to the winner, if there is one, and the price to the seller.
    fn sell(&mut self, id: PaymentId, state: AuctionState) -> Result<(), Stop> {
        let (lot, currency, seller) = (state.auction.lot, state.auction.least.asset, state.auction.from);
        if let Some(best) = state.best {
            let price = state.price(&best);
            self.pay_reserved((seller, best.by), lot.asset, lot.amount)?;
            self.pay_reserved((best.by, seller), currency, price)?;
            let rest = best.amount.saturating_sub(price.get());
            self.release_to(best.by, currency, rest)?;
        } else {
            self.release_to(seller, lot.asset, lot.amount)?;
            self.concerned.push(seller);
        }
        let heir = match (state.auction.kind, state.best) {
            (AuctionKind::Sealed { is_second_price: true, .. }, Some(best)) => best.by,
            _ => seller,
        };
        for (by, deposit) in unrevealed(&state) {
            // Who is frozen could not reveal: the deposit is not lost. What that costs stands in `docs/reference/ledger/auctions.md`.
            let could_reveal = self.standing(by)?.may_act().is_ok() && self.holding(by, currency)?.may_pay().is_ok();
            if could_reveal && passes(self.check_reserved_points(by, currency, deposit))? {
                self.pay_reserved((by, heir), currency, deposit)?;
            } else {
                self.release_to(by, currency, deposit)?;
                self.concerned.push(by);
            }
        }
        self.end_auction(id, state)
    }

    /// Everybody has what was set aside again, whatever is frozen.
    fn bring_home(&mut self, id: PaymentId, mut state: AuctionState) -> Result<(), Stop> {
        let (lot, currency) = (state.auction.lot, state.auction.least.asset);
        self.release_to(state.auction.from, lot.asset, lot.amount)?;
        self.concerned.push(state.auction.from);
        self.free_best(&state)?;
        for (by, deposit) in unrevealed(&state) {
            self.release_to(by, currency, deposit)?;
            self.concerned.push(by);
        }
        state.best = None;
        self.end_auction(id, state)
    }

    /// Who had the highest bid has the money back.
    fn free_best(&mut self, state: &AuctionState) -> Result<(), Stop> {
        if let Some(best) = state.best {
            self.release_to(best.by, state.auction.least.asset, best.amount)?;
            self.concerned.push(best.by);
        }
        Ok(())
    }

    fn end_auction(&mut self, id: PaymentId, mut state: AuctionState) -> Result<(), Stop> {
        state.is_settled = true;
        expiry::forget(self.overlay, &state, self.now, EndingKey::Auction(id))?;
        self.put_auction(id, state)
    }

    fn put_auction(&mut self, id: PaymentId, state: AuctionState) -> Result<(), Stop> {
        Ok(self.overlay.set(StateKey::Auction(id), Some(StateValue::Auction(Box::new(state))))?)
    }

    fn auction(&mut self, id: PaymentId) -> Result<AuctionState, Stop> {
        Ok(known_auction(self.overlay, id, self.now)?.ok_or(RefusalReason::NoAuction(id))?)
    }

    /// An auction that takes bids of this sort from an account now.
    fn auction_for(&mut self, id: PaymentId, by: AccountId, seals: bool) -> Result<AuctionState, Stop> {
        let state = self.auction(id)?;
        let bidder = self.standing(by)?;
        if state.is_settled || is_over(state.until, self.now) {
            return Err(RefusalReason::AuctionOver(state.until).into());
        }
        bidder.not_closed()?;
        if state.auction.from == by {
            return Err(RefusalReason::SelfTransfer(by).into());
        }
        self.check_usable(by, state.auction.lot.asset, state.auction.lot.amount)?;
        self.check_budget(state.auction.from, state.auction.least.asset, state.auction.least.amount)?;
        let is_sealed = matches!(state.auction.kind, AuctionKind::Sealed { .. });
        if is_sealed == seals { Ok(state) } else { Err(RefusalReason::OtherBids { is_sealed }.into()) }
    }
}

/// Whether there is a place for another account of an institution. Its accounts have at most as many as are free: one that opens
/// them by the hundred would else bid alone, and have the lot for the least price.
fn has_place(bids: &[SealedBid], institution: InstitutionCode) -> bool {
    let own = bids.iter().filter(|bid| bid.by.institution == institution).count();
    own < SEALED_BIDS_MAX.saturating_sub(bids.len())
}

/// The sealed bids that nobody revealed, each with its deposit.
fn unrevealed(state: &AuctionState) -> Vec<(AccountId, Amount)> {
    let AuctionKind::Sealed { deposit, .. } = state.auction.kind else { return Vec::new() };
    state.sealed.iter().filter(|bid| bid.revealed.is_none()).map(|bid| (bid.by, deposit)).collect()
}

fn is_well_formed(auction: &Auction, now: Timestamp) -> bool {
    let kind = match auction.kind {
        AuctionKind::English { step, extension } => !step.is_zero() && extension <= EXTENSION_MILLISECONDS_MAX,
        AuctionKind::Dutch { start, drop, every } => start > auction.least.amount && !drop.is_zero() && every > 0,
        AuctionKind::Sealed { deposit, reveal_until, .. } => {
            let least = auction.until.since(now).clamp(1, REVEAL_MILLISECONDS_MIN);
            !deposit.is_zero() && reveal_until.since(auction.until) >= least
        }
    };
    kind && auction.lot.asset != auction.least.asset && !auction.lot.amount.is_zero() && !auction.least.amount.is_zero()
}
