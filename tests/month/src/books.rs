//! The scenario's own books. They follow from the plan and the manual's rules, and never from an answer of the product.

use crate::parties::Role::{Alice, Broke, Fees, Guarantee, Position, Settlement, Shop, Sponsor};
use crate::parties::{AB, CD, GH, Home, Party};
use crate::plan::{Deed, Mishap, POINTS, Payment, UNAFFORDABLE_CENTS, Use, VOUCHER_CENTS, VOUCHERS};
use std::collections::BTreeMap;

/// The options of `syndic billing offer` that [`fee`] computes.
pub(crate) const TARIFF: &str = "--rate 1 --fixed 0.10 --max 1.50";

fn fee(cents: i64) -> i64 {
    (cents / 100 + 10).min(150)
}

/// An entry of a statement.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Line {
    pub(crate) day: u64,
    /// Negative for a debit.
    pub(crate) cents: i64,
    pub(crate) counterparty: String,
    pub(crate) reference: String,
}

/// An entry of a work list: its kind and its amount in cents.
pub(crate) type Item = (String, i64);

/// A shop's figures for one day, in cents.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Takings {
    pub(crate) gross: i64,
    pub(crate) refunds: i64,
    pub(crate) fees: i64,
}

#[derive(Default)]
pub(crate) struct Books {
    day: u64,
    pub(crate) lines: BTreeMap<Party, Vec<Line>>,
    pub(crate) unfinished: BTreeMap<Party, Vec<Item>>,
    /// The vouchers and points that each party can use.
    pub(crate) units: BTreeMap<(Party, &'static str), i64>,
    /// Today's highest bids, whose money is reserved.
    pub(crate) bids: Vec<Payment>,
    /// By shop and day: its sales, refunds and fees.
    pub(crate) takings: BTreeMap<(Party, u64), Takings>,
    /// What the nodes pay by themselves, by day.
    due: BTreeMap<u64, Vec<Payment>>,
    /// By shop and day of sale.
    bills: BTreeMap<(Party, u64), i64>,
}

impl Books {
    pub(crate) fn open() -> Self {
        let lines = Party::all().into_iter().map(|party| (party, Vec::new())).collect();
        let units = [
            ((Alice.at(AB), "COFFEE"), VOUCHERS),
            ((Alice.at(CD), "COFFEE"), VOUCHERS),
            ((Shop.at(GH), "STARS"), POINTS),
        ];
        Self { lines, units: units.into(), ..Self::default() }
    }

    pub(crate) fn balance(&self, party: Party) -> i64 {
        party.opening_cents() + self.lines[&party].iter().map(|line| line.cents).sum::<i64>()
    }

    pub(crate) fn available(&self, party: Party) -> i64 {
        self.balance(party) - self.bids.iter().filter(|bid| bid.payer == party).map(|bid| bid.cents).sum::<i64>()
    }

    pub(crate) fn begin(&mut self, day: u64) {
        self.day = day;
        for bid in std::mem::take(&mut self.bids) {
            *self.units.entry((bid.payer, "COFFEE")).or_default() += 1;
            self.pay(&Payment { reference: String::new(), ..bid });
        }
        for payment in self.due.remove(&day).unwrap_or_default() {
            match payment.payer.role {
                Broke => self.list(payment.payer, "standing-order-failed", payment.cents),
                _ => self.pay(&payment),
            }
        }
    }

    /// Lists the coming payments that their payers cannot afford.
    pub(crate) fn close(&mut self) {
        let coming: Vec<Payment> = self.due.range(..=self.day + 7).flat_map(|(_, due)| due.clone()).collect();
        for payment in coming.iter().filter(|payment| payment.payer.role == Broke) {
            self.list(payment.payer, "shortfall", payment.cents);
        }
    }

    pub(crate) fn record(&mut self, deed: &Deed) {
        if deed.mishap != Some(Mishap::Forgotten) {
            deed.payments.iter().for_each(|payment| self.record_one(deed.kind, payment));
        }
    }

    fn record_one(&mut self, kind: Use, payment: &Payment) {
        let Payment { payer, payee, cents, ref reference } = *payment;
        let between = |payer, payee, cents| Payment { payer, payee, cents, reference: reference.clone() };
        match kind {
            Use::Wages
            | Use::DeclaredWages
            | Use::AdditionalWages
            | Use::Invoice
            | Use::DeclaredInvoice
            | Use::DatedInvoice
            | Use::Sale
            | Use::Collection => {
                self.pay(payment);
                self.takings_of(payee).gross += cents;
                self.bill(payee, fee(cents));
            }
            Use::Obligation if cents == UNAFFORDABLE_CENTS => self.list(payer, "obligation", cents),
            Use::ScheduledWages | Use::WagesWithNewOfficer | Use::Obligation => self.defer(1, payment.clone()),
            Use::Rent => (0..7).for_each(|week| self.defer(1 + 7 * week, payment.clone())),
            Use::UnapprovedWages => self.list(payer, "awaiting-approval", cents),
            Use::Resent => {
                self.pay(payment);
                let items = self.unfinished.entry(payer).or_default();
                items.remove(items.iter().position(|item| *item == ("returned".to_owned(), cents)).unwrap());
            }
            Use::Mandate
            | Use::ExportedInvoice
            | Use::ExportedBlindedInvoice
            | Use::DatedInvoiceAgain
            | Use::WagesUnderAnotherPeriod => {}
            Use::BlindedInvoice => self.record_one(Use::Invoice, payment),
            Use::SaleWithPoints => {
                self.record_one(Use::Sale, payment);
                for (party, gain) in [(payer, cents / 100), (payee, -cents / 100)] {
                    *self.units.entry((party, "STARS")).or_default() += gain;
                }
            }
            Use::Auction => {
                *self.units.entry((payee, "COFFEE")).or_default() -= 1;
                self.bids.push(payment.clone());
            }
            Use::VoucherAndMoney => {
                self.record_one(Use::Voucher, payment);
                self.record_one(Use::Sale, &between(payer, payee, cents - VOUCHER_CENTS));
            }
            Use::Mistyped => {
                self.post(payer, -cents, payee, reference);
                self.post(payer, cents, payee, reference);
                self.list(payer, "returned", cents);
            }
            Use::Unanswered => {
                self.post(payer, -cents, payee, reference);
                if payer.home() == Home::Shared {
                    self.post(Settlement.at(payee.bank), cents, payer, reference);
                }
                self.list(payer, "pending", cents);
            }
            Use::Refund | Use::OrderRefund | Use::RecallGranted => {
                self.give_back(payment, if kind == Use::RecallGranted { cents } else { payment.refund_cents() });
                self.list(payer, "returned", cents);
            }
            Use::RecallIgnored => [payer, payee].into_iter().for_each(|party| self.list(party, "recalled", cents)),
            Use::Dispute if payment.is_local() => {
                self.give_back(payment, cents);
                self.list(payee, "collection-refunded", cents);
            }
            Use::Dispute => {
                self.post(Guarantee.at(payer.bank), -cents, payer, reference);
                self.post(payer, cents, Guarantee.at(payer.bank), reference);
                self.list(Guarantee.at(payer.bank), "owed", cents);
                self.list(payee, "recalled", cents);
            }
            Use::Voucher => {
                *self.units.entry((payer, "COFFEE")).or_default() -= 1;
                self.takings_of(payee).gross += VOUCHER_CENTS;
                let (sponsor, debtor, creditor) =
                    (Sponsor.at(payer.bank), Settlement.at(payer.bank), Settlement.at(payee.bank));
                if debtor == creditor {
                    self.pay(&between(sponsor, payee, VOUCHER_CENTS));
                } else {
                    self.pay(&between(sponsor, debtor, VOUCHER_CENTS));
                    self.pay(&between(creditor, payee, VOUCHER_CENTS));
                    self.defer(1, between(debtor, creditor, VOUCHER_CENTS));
                }
            }
            Use::Fees => {
                if let Some(bill) = self.bills.remove(&(payer, self.day - 1)).filter(|bill| *bill != 0) {
                    self.pay(&Payment { payer, payee: Fees.at(payer.bank), cents: bill, reference: String::new() });
                }
            }
        }
    }

    fn pay(&mut self, payment: &Payment) {
        let Payment { payer, payee, cents, ref reference } = *payment;
        self.post(payer, -cents, payee, reference);
        self.post(payee, cents, payer, reference);
        if payment.is_local() {
            return;
        }
        let is_net = payer.home() == Home::Core && payee.home() == Home::Private;
        if is_net {
            self.defer(
                1,
                Payment { payer: Settlement.at(payer.bank), payee: Settlement.at(payee.bank), ..payment.clone() },
            );
        }
        for (party, gain) in [(payer, -cents), (payee, cents)] {
            if party.home() != Home::Shared && !is_net {
                self.post(Settlement.at(party.bank), gain, party, reference);
            }
            if party.home() == Home::Private {
                self.post(Position.at(party.bank), -gain, party, reference);
            }
        }
    }

    fn give_back(&mut self, original: &Payment, cents: i64) {
        self.pay(&Payment { payer: original.payee, payee: original.payer, cents, ..original.clone() });
        self.takings_of(original.payee).refunds += cents;
        self.bill(original.payee, -(fee(original.cents) * cents / original.cents));
    }

    fn bill(&mut self, payee: Party, cents: i64) {
        if payee.role == Shop {
            *self.bills.entry((payee, self.day)).or_default() += cents;
            self.takings_of(payee).fees += cents;
        }
    }

    fn takings_of(&mut self, payee: Party) -> &mut Takings {
        self.takings.entry((payee, self.day)).or_default()
    }

    fn defer(&mut self, days: u64, payment: Payment) {
        self.due.entry(self.day + days).or_default().push(payment);
    }

    fn post(&mut self, party: Party, cents: i64, other: Party, reference: &str) {
        let line = Line { day: self.day, cents, counterparty: other.to_string(), reference: reference.to_owned() };
        self.lines.entry(party).or_default().push(line);
    }

    fn list(&mut self, party: Party, kind: &str, cents: i64) {
        self.unfinished.entry(party).or_default().push((kind.to_owned(), cents));
    }
}
