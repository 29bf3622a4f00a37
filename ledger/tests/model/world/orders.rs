//! Orders: instructions whose times and objects are known only when they run.

use super::*;
use syndic_types::auction::{AuctionKind, sealed};

/// All bids are sealed with it.
const SALT: [u8; 32] = [9; 32];

/// An instruction whose times and payments are fixed only when it runs.
#[derive(Debug, Clone)]
pub(crate) enum Order {
    Plain(Instruction),
    /// A refund of one of the payments made so far.
    Refund {
        which: usize,
        amount: u64,
        sequence: u32,
    },
    /// A transfer refundable for this long.
    Refundable(syndic_types::instruction::Transfer, u64),
    /// A gift that lasts this long.
    Gift(syndic_types::gift::Gift, u64),
    /// An offer that lasts this long.
    Offer(syndic_types::offer::Offer, u64),
    /// One of the offers made so far is taken, by whom, for how much; or returned.
    Take(usize, u8, Option<u64>),
    ReturnOffer(usize),
    /// An auction that lasts this long; sealed bids are revealed for as long as its terms say then.
    Auction(syndic_types::auction::Auction, u64),
    /// A bid in one of those made so far, its seal, its reveal, and the end of the auction.
    Bid(usize, u8, u64),
    Seal(usize, u8, u64),
    Reveal(usize, u8, u64),
    Settle(usize),
    /// A request that lasts this long; one of those made so far is paid, with what it asks for if nothing else is said, or
    /// cancelled.
    Ask(syndic_types::request::PaymentRequest, u64),
    Answer(usize, u8, Option<u64>),
    Cancel(usize),
    /// Terms of a voucher that is redeemed from so long ago, for so long from now.
    Terms(u8, syndic_types::voucher::VoucherTerms, u64, u64),
    /// So many units of a voucher of an account's are shown with a code for so long.
    Show(u8, (u8, u64), PublicKey, u64),
    /// `from` and `until` relative to now, from 100 below.
    RequireTime(u64, u64),
}

impl World {
    pub(super) fn instruction(&mut self, order: &Order) -> Instruction {
        let time = |offset: u64| Timestamp::new(self.now + offset - 100);
        match order {
            Order::Plain(instruction) => instruction.clone(),
            Order::RequireTime(from, until) => {
                Instruction::Require(Requirement::Time { from: time(*from), until: time(*until) })
            }
            Order::Refund { which, amount, sequence } => {
                let unknown = PaymentId { transaction: TransactionId(Digest::ZERO), instruction: 0 };
                let payment = self.payments.get(which % self.payments.len().max(1)).copied().unwrap_or(unknown);
                let next = self.model.payments.get(&payment).map_or(0, |payment| payment.count);
                let reason = "returned".parse().unwrap();
                Instruction::Refund { payment, amount: Amount::new(*amount), sequence: next + sequence, reason }
            }
            Order::Gift(gift, lasting) => {
                self.deadlines.extend([self.now + lasting, self.now + lasting + RETENTION]);
                let until = Timestamp::new(self.now + lasting);
                Instruction::GiftCreate(Box::new(syndic_types::gift::Gift { until, ..gift.clone() }))
            }
            Order::Offer(offer, lasting) => {
                self.deadlines.extend([self.now + lasting, self.now + lasting + RETENTION]);
                let until = Timestamp::new(self.now + lasting);
                Instruction::OfferCreate(Box::new(syndic_types::offer::Offer { until, ..offer.clone() }))
            }
            Order::Take(which, by, pay) => {
                Instruction::OfferTake { offer: self.offer(*which), by: account(*by), pay: pay.map(Amount::new) }
            }
            Order::Auction(auction, lasting) => {
                let until = Timestamp::new(self.now + lasting);
                let mut auction = syndic_types::auction::Auction { until, ..auction.clone() };
                if let AuctionKind::Sealed { reveal_until, .. } = &mut auction.kind {
                    *reveal_until = until.saturating_add(reveal_until.get());
                    self.deadlines.extend([reveal_until.get(), reveal_until.get() + RETENTION]);
                }
                self.deadlines.extend([until.get(), until.get() + RETENTION]);
                Instruction::AuctionCreate(Box::new(auction))
            }
            Order::Seal(which, by, amount) => {
                let (auction, by) = (self.auction(*which), account(*by));
                Instruction::AuctionSeal { auction, by, seal: sealed(&auction, &by, Amount::new(*amount), &SALT) }
            }
            Order::Reveal(which, by, amount) => {
                let (auction, by, amount) = (self.auction(*which), account(*by), Amount::new(*amount));
                Instruction::AuctionReveal { auction, by, amount, salt: SALT }
            }
            Order::Ask(request, lasting) => {
                self.deadlines.extend([self.now + lasting, self.now + lasting + RETENTION]);
                let until = Timestamp::new(self.now + lasting);
                Instruction::RequestCreate(Box::new(syndic_types::request::PaymentRequest { until, ..request.clone() }))
            }
            Order::Answer(which, by, amount) => {
                let request = self.request(*which);
                let wanted = self.model.requests.get(&request).and_then(|request| request.terms.amount);
                let amount = amount.map_or(wanted.unwrap_or(Amount::new(3)), Amount::new);
                Instruction::RequestPay { request, by: account(*by), amount }
            }
            Order::Cancel(which) => Instruction::RequestCancel { request: self.request(*which) },
            Order::Bid(which, by, amount) => Instruction::AuctionBid {
                auction: self.auction(*which),
                by: account(*by),
                amount: Amount::new(*amount),
            },
            Order::Settle(which) => Instruction::AuctionSettle { auction: self.auction(*which) },
            Order::Terms(number, terms, since, lasting) => {
                self.deadlines.push(self.now + lasting);
                // Now and then the validity begins later.
                let from = Timestamp::new(if since % 16 == 7 { self.now + since } else { self.now - since });
                let until = Timestamp::new(self.now + lasting);
                let terms = Box::new(syndic_types::voucher::VoucherTerms { from, until, ..terms.clone() });
                Instruction::VoucherTerms { asset: asset(*number), terms }
            }
            Order::Show(of, (number, units), code, lasting) => {
                self.deadlines.extend([self.now + lasting, self.now + lasting + RETENTION]);
                // Of two vouchers the one that has terms.
                let has_terms = |number: &u8| self.model.terms.contains_key(&asset(*number));
                let number = if *number >= 3 && !has_terms(number) { 7 - number } else { *number };
                let (from, asset, until) = (account(*of), asset(number), Timestamp::new(self.now + lasting));
                Instruction::VoucherShow { from, asset, amount: Amount::new(*units), code: *code, until }
            }
            Order::ReturnOffer(which) => Instruction::OfferReturn { offer: self.offer(*which) },
            Order::Refundable(transfer, lasting) => {
                self.deadlines.push(self.now + lasting);
                let refundable_until = Some(Timestamp::new(self.now + lasting));
                Instruction::Transfer(syndic_types::instruction::Transfer { refundable_until, ..transfer.clone() })
            }
        }
    }

    fn auction(&self, which: usize) -> PaymentId {
        self.newest(which, |id| self.model.auctions.contains_key(id))
    }

    fn request(&self, which: usize) -> PaymentId {
        self.newest(which, |id| self.model.requests.contains_key(id))
    }

    fn offer(&self, which: usize) -> PaymentId {
        self.newest(which, |id| self.model.offers.contains_key(id))
    }

    /// One of the things of a kind that were made so far, the newest first.
    fn newest(&self, which: usize, is_one: impl Fn(&PaymentId) -> bool) -> PaymentId {
        let unknown = PaymentId { transaction: TransactionId(Digest::ZERO), instruction: 0 };
        let all: Vec<&PaymentId> = self.made.iter().rev().filter(|id| is_one(id)).collect();
        all.get(which % all.len().max(1)).map_or(unknown, |id| **id)
    }
}
