//! Auctions, as `docs/reference/ledger/auctions.md` says.

use crate::reference::{Model, Rule};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::auction::{self, AuctionKind};
use syndic_types::hash::Digest;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Amount;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Sealed {
    pub(crate) by: AccountId,
    pub(crate) seal: Digest,
    pub(crate) revealed: Option<u64>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Auction {
    pub(crate) terms: auction::Auction,
    pub(crate) created: u64,
    pub(crate) until: u64,
    pub(crate) best: Option<(AccountId, u64)>,
    pub(crate) sealed: Vec<Sealed>,
    pub(crate) is_settled: bool,
}

impl Auction {
    pub(crate) fn end(&self) -> u64 {
        match self.terms.kind {
            AuctionKind::Sealed { reveal_until, .. } => reveal_until.get(),
            _ => self.until,
        }
    }

    /// Who did not reveal, and what each of them has set aside.
    pub(crate) fn deposits(&self) -> Vec<(AccountId, u64)> {
        let AuctionKind::Sealed { deposit, .. } = self.terms.kind else { return Vec::new() };
        self.sealed.iter().filter(|bid| bid.revealed.is_none()).map(|bid| (bid.by, deposit.get())).collect()
    }
}

impl Model {
    pub(crate) fn known_auction(&self, now: u64, id: &PaymentId) -> Result<&Auction, &'static str> {
        let is_known = |auction: &&Auction| !auction.is_settled || now < auction.end() + self.retention;
        self.auctions.get(id).filter(is_known).ok_or("no_auction")
    }

    pub(crate) fn auction(&mut self, now: u64, id: PaymentId, terms: &auction::Auction) -> Rule {
        self.assets.get(&terms.lot.asset).ok_or("no_asset")?;
        self.assets.get(&terms.least.asset).ok_or("no_asset")?;
        self.open(terms.from)?;
        let least = terms.least.amount.get();
        let is_bad = match terms.kind {
            AuctionKind::English { step, extension } => step.get() == 0 || extension > 3_600_000,
            AuctionKind::Dutch { start, drop, every } => start.get() <= least || drop.get() == 0 || every == 0,
            AuctionKind::Sealed { deposit, reveal_until, .. } => {
                let (until, revealed) = (terms.until.get(), reveal_until.get());
                let bidding = until.saturating_sub(now).min(3_600_000);
                deposit.get() == 0 || revealed <= until || revealed - until < bidding
            }
        };
        if is_bad || terms.lot.asset == terms.least.asset || terms.lot.amount.get() == 0 || least == 0 {
            return Err("auction_malformed");
        }
        self.deadline(now, terms.until.get())?;
        if let AuctionKind::Sealed { reveal_until, .. } = terms.kind {
            self.deadline(now, reveal_until.get())?;
        }
        self.acts(terms.from)?;
        self.pays_from(terms.from, terms.lot.asset)?;
        self.promise(now, terms.from, terms.lot.asset, terms.lot.amount.get())?;
        let (terms, until, best, sealed) = (terms.clone(), terms.until.get(), None, Vec::new());
        self.auctions.insert(id, Auction { terms, created: now, until, best, sealed, is_settled: false });
        Ok(())
    }

    /// What every bid needs, whatever sort it is.
    fn bidding(&self, now: u64, id: &PaymentId, by: AccountId, seals: bool) -> Result<Auction, &'static str> {
        let auction = self.known_auction(now, id)?;
        self.status(by)?;
        if auction.is_settled || now >= auction.until {
            return Err("auction_over");
        }
        self.open(by)?;
        if auction.terms.from == by {
            return Err("self_transfer");
        }
        let is_sealed = matches!(auction.terms.kind, AuctionKind::Sealed { .. });
        if is_sealed == seals { Ok(auction.clone()) } else { Err("other_bids") }
    }

    pub(crate) fn bid(&mut self, now: u64, id: PaymentId, by: AccountId, amount: u64) -> Rule {
        let mut auction = self.bidding(now, &id, by, false)?;
        let currency = auction.terms.least.asset;
        let floor = u128::from(auction.terms.least.amount.get());
        if let AuctionKind::Dutch { start, drop, every } = auction.terms.kind {
            let fallen = u128::from((now - auction.created) / every) * u128::from(drop.get());
            let price = u128::from(start.get()).saturating_sub(fallen).max(floor);
            if u128::from(amount) < price {
                return Err("price_higher");
            }
            self.acts(by)?;
            self.pays_from(by, currency)?;
            self.promise(now, by, currency, price as u64)?;
            auction.best = Some((by, price as u64));
            self.can_move(&auction)?;
            return self.sell(now, id, auction);
        }
        let AuctionKind::English { step, extension } = auction.terms.kind else { unreachable!("no other is open") };
        let least = auction.best.map_or(floor, |(_, best)| u128::from(best) + u128::from(step.get()));
        if u128::from(amount) < least {
            return Err("bid_too_low");
        }
        self.acts(by)?;
        self.pays_from(by, currency)?;
        self.receives_in(by, auction.terms.lot.asset)?;
        if let Some((before, amount)) = auction.best {
            self.give(before, currency, amount)?;
        }
        self.promise(now, by, currency, amount)?;
        auction.best = Some((by, amount));
        if auction.until < now + extension {
            auction.until = now + extension;
        }
        self.auctions.insert(id, auction);
        Ok(())
    }

    pub(crate) fn seal(&mut self, now: u64, id: PaymentId, by: AccountId, seal: Digest) -> Rule {
        let mut auction = self.bidding(now, &id, by, true)?;
        let AuctionKind::Sealed { deposit, .. } = auction.terms.kind else { unreachable!("it is sealed") };
        self.acts(by)?;
        self.pays_from(by, auction.terms.least.asset)?;
        self.receives_in(by, auction.terms.lot.asset)?;
        match auction.sealed.iter().position(|bid| bid.by == by) {
            Some(place) => drop(auction.sealed.remove(place)),
            None => self.promise(now, by, auction.terms.least.asset, deposit.get())?,
        }
        auction.sealed.push(Sealed { by, seal, revealed: None });
        self.auctions.insert(id, auction);
        Ok(())
    }

    pub(crate) fn reveal(&mut self, now: u64, id: PaymentId, by: AccountId, amount: u64, salt: &[u8; 32]) -> Rule {
        let mut auction = self.known_auction(now, &id)?.clone();
        self.status(by)?;
        if auction.is_settled || now >= auction.end() {
            return Err("auction_over");
        }
        let AuctionKind::Sealed { deposit, .. } = auction.terms.kind else { return Err("other_bids") };
        if now < auction.until {
            return Err("auction_running");
        }
        let seal = auction::sealed(&id, &by, Amount::new(amount), salt);
        let place = auction.sealed.iter().position(|bid| bid.by == by && bid.seal == seal && bid.revealed.is_none());
        let place = place.ok_or("no_sealed_bid")?;
        let currency = auction.terms.least.asset;
        self.give(by, currency, deposit.get())?;
        if self.acts(by).is_err() || self.pays_from(by, currency).is_err() {
            auction.sealed[place].revealed = Some(0);
            self.auctions.insert(id, auction);
            return Ok(());
        }
        self.promise(now, by, currency, amount)?;
        auction.sealed[place].revealed = Some(amount);
        // Higher than all before it in the row, and as high as all behind.
        let beats = |(other, bid): (usize, &Sealed)| match bid.revealed {
            Some(units) if other < place => amount > units,
            Some(units) => amount >= units,
            None => true,
        };
        if amount >= auction.terms.least.amount.get() && auction.sealed.iter().enumerate().all(beats) {
            if let Some((before, amount)) = auction.best.replace((by, amount)) {
                self.give(before, currency, amount)?;
            }
        } else {
            self.give(by, currency, amount)?;
        }
        self.auctions.insert(id, auction);
        Ok(())
    }

    fn can_move(&self, auction: &Auction) -> Rule {
        let winner = auction.best.map(|(by, _)| by);
        for account in [auction.terms.from].into_iter().chain(winner) {
            self.receives(account)?;
            self.receives_in(account, auction.terms.lot.asset)?;
            self.receives_in(account, auction.terms.least.asset)?;
        }
        Ok(())
    }

    pub(crate) fn settle(&mut self, now: u64, id: PaymentId) -> Rule {
        let auction = self.known_auction(now, &id)?.clone();
        if auction.is_settled {
            return Err("auction_over");
        }
        let has_bids = auction.best.is_some() || !auction.sealed.is_empty();
        if has_bids && now < auction.end() {
            return Err("auction_running");
        }
        if !auction.sealed.is_empty() && !self.is_last {
            return Err("settle_not_last");
        }
        match self.can_move(&auction) {
            Ok(()) if has_bids => return self.sell(now, id, auction),
            Err(code) if has_bids && now < auction.end() + self.retention => return Err(code),
            _ => {}
        }
        let (lot, currency) = (auction.terms.lot, auction.terms.least.asset);
        self.give(auction.terms.from, lot.asset, lot.amount.get())?;
        for (by, amount) in auction.deposits().into_iter().chain(auction.best) {
            self.give(by, currency, amount)?;
        }
        self.auctions.insert(id, Auction { is_settled: true, best: None, ..auction });
        Ok(())
    }

    fn sell(&mut self, now: u64, id: PaymentId, auction: Auction) -> Rule {
        let (seller, lot, currency) = (auction.terms.from, auction.terms.lot, auction.terms.least.asset);
        match auction.best {
            Some((winner, amount)) => {
                let price = match auction.terms.kind {
                    AuctionKind::Sealed { is_second_price: true, .. } => {
                        let others = auction.sealed.iter().filter(|bid| bid.by != winner);
                        others.filter_map(|bid| bid.revealed).fold(auction.terms.least.amount.get(), u64::max)
                    }
                    _ => amount,
                };
                self.keep_promise(now, seller, winner, lot.asset, lot.amount.get())?;
                self.keep_promise(now, winner, seller, currency, price)?;
                self.give(winner, currency, amount - price)?;
            }
            None => self.give(seller, lot.asset, lot.amount.get())?,
        }
        // At the second price the winner has the deposits that are lost.
        let heir = match (auction.terms.kind, auction.best) {
            (AuctionKind::Sealed { is_second_price: true, .. }, Some((winner, _))) => winner,
            _ => seller,
        };
        for (by, deposit) in auction.deposits() {
            if self.acts(by).and_then(|()| self.pays_from(by, currency)).is_ok() {
                self.keep_promise(now, by, heir, currency, deposit)?;
            } else {
                self.give(by, currency, deposit)?;
            }
        }
        self.auctions.insert(id, Auction { is_settled: true, ..auction });
        Ok(())
    }

    /// Sets aside what may go to somebody else.
    pub(crate) fn promise(&mut self, now: u64, from: AccountId, asset: AssetCode, amount: u64) -> Rule {
        let can = self.can_pass_on(now, from, asset, amount);
        self.take(from, asset, amount)?;
        can
    }

    /// What was set aside goes to somebody.
    pub(crate) fn keep_promise(
        &mut self,
        now: u64,
        from: AccountId,
        to: AccountId,
        asset: AssetCode,
        amount: u64,
    ) -> Rule {
        self.pass_on(now, from, to, asset, amount);
        self.give(to, asset, amount)
    }

    /// What is free goes to somebody.
    pub(crate) fn hand_over(
        &mut self,
        now: u64,
        from: AccountId,
        to: AccountId,
        asset: AssetCode,
        amount: u64,
    ) -> Rule {
        let can = if self.goes_home(now, to, asset) { Ok(()) } else { self.can_pass_on(now, from, asset, amount) };
        self.take(from, asset, amount)?;
        can?;
        self.keep_promise(now, from, to, asset, amount)
    }
}
