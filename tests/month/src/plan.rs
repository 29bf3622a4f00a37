//! What everybody means to do on each day, and what goes wrong. It follows from the seed alone.

use crate::parties::Role::{Alice, Bob, Broke, Firm, Newcomer, Nobody, Settlement, Shop};
use crate::parties::{AB, BANKS, CD, EF, GH, Home, LEDGER_BANKS, Party};
use std::time::Duration;
use syndic_sim::simulation::random::Random;

/// An enum with the list of its variants, each of which must happen in every run.
macro_rules! kinds {
    ($name:ident: $($(#[$note:meta])* $variant:ident,)+) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub(crate) enum $name { $($(#[$note])* $variant,)+ }
        impl $name {
            pub(crate) const ALL: &[Self] = &[$(Self::$variant,)+];
        }
    };
}

kinds! { Use:
    Wages,
    /// The clerk stores a file for tomorrow, and both officers approve it.
    ScheduledWages,
    /// Only one officer approves.
    UnapprovedWages,
    /// An officer is replaced after the approval, so the file must be stored and approved again.
    WagesWithNewOfficer,
    Invoice,
    /// An invoice is paid by its number, without a key.
    DeclaredInvoice,
    /// The accounting program later exports that invoice too, under an id of its own.
    ExportedInvoice,
    /// The same two for a supplier at a bank with its own books, so that the ids are blinded.
    BlindedInvoice,
    ExportedBlindedInvoice,
    /// An invoice is paid under a key with that day's date.
    DatedInvoice,
    /// Somebody sends that payment again, within its key's window or after it.
    DatedInvoiceAgain,
    /// A shop pays a day's wages from a file that declares its period and staff numbers.
    DeclaredWages,
    /// That file is sent again under its month, which must be a question for each row.
    WagesUnderAnotherPeriod,
    /// An employee gets more for that day, once the clerk has answered the question with `pay`.
    AdditionalWages,
    /// An invoice is paid to an account that does not exist.
    Mistyped,
    /// An invoice is paid to a bank whose gateway stays down until the end.
    Unanswered,
    Sale,
    /// The shop returns a third of a sale.
    Refund,
    /// The same by the order's link, so that the node plans the refund.
    OrderRefund,
    Voucher,
    /// A checkout is paid with a voucher, and the rest with money.
    VoucherAndMoney,
    /// A sale at a till, which then awards the points that are due.
    SaleWithPoints,
    /// A voucher is auctioned. The payer outbids another customer, and wins overnight.
    Auction,
    Mandate,
    Collection,
    /// The customer takes a collection back.
    Dispute,
    /// A standing order from tomorrow on.
    Rent,
    RecallGranted,
    RecallIgnored,
    /// A returned invoice is paid again, as the work list advises.
    Resent,
    /// A debt between banks, for the night's settlement cycle.
    Obligation,
    Fees,
}

kinds! { Mishap:
    /// The command is killed while it runs, and is repeated.
    Killed,
    /// Its answer is lost, and it is repeated.
    AnswerLost,
    /// It was done on an earlier day, which somebody has forgotten.
    Forgotten,
}

kinds! { Outage:
    ValidatorFails,
    ReplicaLosesChain,
    ValidatorLosesChain,
    PrivateLedgerLosesPower,
    GatewaysCrash,
    DatabaseCrashes,
}

kinds! { Change:
    CustomerKeys,
    OperatorKey,
    VoteKey,
    SettlementKeys,
    SealingKeys,
    GatewayKey,
    Clerk,
    Teller,
    Protocol5,
    Protocol6,
    Protocol7,
    /// A backup is added to the repository from which lost chains are restored.
    IncrementalBackup,
    /// The auditor checks the blocks since the last checkpoint.
    RoutineAudit,
    /// The administrator restores a dump of the bank store that lacks a change.
    BankStoreRestored,
}

pub(crate) const VOUCHER_CENTS: i64 = 500;
/// What each holder has at first.
pub(crate) const VOUCHERS: i64 = 100;
/// The shop's stock of points. A purchase earns one for each whole euro.
pub(crate) const POINTS: i64 = 100_000;
/// More than any bank can settle.
pub(crate) const UNAFFORDABLE_CENTS: i64 = 900_000_000;
/// The share of the possible deeds that an ordinary day has, in thousandths.
const ORDINARY_SHARE: u64 = 150;

#[derive(Debug, Clone)]
pub(crate) struct Payment {
    pub(crate) payer: Party,
    pub(crate) payee: Party,
    pub(crate) cents: i64,
    /// The end-to-end id, which no other payment has.
    pub(crate) reference: String,
}

impl Payment {
    pub(crate) fn is_local(&self) -> bool {
        self.payer.home() == self.payee.home()
    }

    pub(crate) const fn refund_cents(&self) -> i64 {
        self.cents / 3
    }
}

#[derive(Debug, Clone)]
pub(crate) struct Deed {
    pub(crate) kind: Use,
    /// Only wages have several. For a refund, a dispute or a recall, this is the original.
    pub(crate) payments: Vec<Payment>,
    /// The day of the original.
    pub(crate) day: u64,
    pub(crate) mishap: Option<Mishap>,
    /// How long a command runs before it is killed.
    pub(crate) lifetime: Duration,
}

#[derive(Default)]
pub(crate) struct Day {
    /// These run concurrently.
    pub(crate) deeds: Vec<Deed>,
    /// With its delay after the deeds begin.
    pub(crate) outage: Option<(Outage, Duration)>,
    pub(crate) changes: Vec<Change>,
    /// These run after everything else.
    pub(crate) late_deeds: Vec<Deed>,
}

struct Planner {
    random: Random,
    days: Vec<Day>,
    last: u64,
    /// The first day of protocol 5.
    upgraded: u64,
    /// The first day of protocol 6.
    declared: u64,
    /// The first day of protocol 7.
    dated: u64,
    new_officer: u64,
    new_teller: u64,
    payments: u64,
}

/// The days from 0, which has the set-up, to `last + 1`, on which the books are closed.
pub(crate) fn draw(seed: u64, last: u64) -> Vec<Day> {
    let mut random = Random::new(seed);
    let upgraded = random.between(3, last * 2 / 3);
    let (new_officer, new_teller) = (random.between(1, last), random.between(1, last - 1));
    let days = (0..last + 2).map(|_| Day::default()).collect();
    let declared = random.between(upgraded + 1, (upgraded + 6).min(last - 1));
    let dated = random.between(declared + 1, (declared + 4).min(last));
    let mut planner = Planner { random, days, last, upgraded, declared, dated, new_officer, new_teller, payments: 0 };
    planner.disruptions();
    planner.agreements();
    planner.second_thoughts();
    for day in 1..=last {
        planner.wages(day);
        planner.trade(day);
        planner.declared_trade(day);
        planner.dated_trade(day);
    }
    planner.loose_ends();
    planner.days
}

impl Planner {
    fn disruptions(&mut self) {
        let mut free: Vec<usize> = (1..=self.last as usize).collect();
        for outage in Outage::ALL.repeat(self.last.div_ceil(15) as usize) {
            let day = free.swap_remove(self.random.below(free.len()));
            self.days[day].outage = Some((outage, Duration::from_millis(self.random.between(50, 500))));
        }
        for change in Change::ALL {
            let day = match change {
                Change::Protocol5 => self.upgraded - 1,
                Change::Protocol6 => self.declared - 1,
                Change::Protocol7 => self.dated - 1,
                Change::Teller => self.new_teller,
                _ => self.random.between(1, self.last - 1),
            };
            self.days[day as usize].changes.push(*change);
        }
    }

    fn reaches(&self, day: u64, payer: Party, payee: Party) -> bool {
        match (payer.home(), payee.home()) {
            (Home::Core, Home::Core) => false,
            (from, to) => payer != payee && (day >= self.upgraded || (from == Home::Shared) == (to == Home::Shared)),
        }
    }

    /// The first day of each protocol has everything that is possible.
    const fn is_full(&self, day: u64) -> bool {
        day == 1 || day == self.upgraded || day == self.declared
    }

    const fn happens(&mut self, day: u64) -> bool {
        self.is_full(day) || self.random.permille(ORDINARY_SHARE)
    }

    fn deed(&mut self, kind: Use, payer: Party, payees: &[Party]) -> Deed {
        let mut payments = Vec::new();
        for payee in payees {
            self.payments += 1;
            // Distinct payments often look alike.
            let cents = if self.random.permille(300) { 4_900 } else { self.random.between(600, 20_000) as i64 };
            payments.push(Payment { payer, payee: *payee, cents, reference: format!("INV-{}", 1000 + self.payments) });
        }
        let mishap = [Mishap::Killed, Mishap::AnswerLost].get(self.random.below(6)).copied();
        Deed { kind, payments, day: 0, mishap, lifetime: Duration::from_millis(self.random.between(20, 300)) }
    }

    fn add(&mut self, day: u64, kind: Use, payer: Party, payees: &[Party]) -> Deed {
        let deed = Deed { day, ..self.deed(kind, payer, payees) };
        self.days[day as usize].deeds.push(deed.clone());
        deed
    }

    /// Adds a deed on one of the ten days after `day`, unless the month is over.
    fn later(&mut self, day: u64, deed: Deed) {
        if day < self.last {
            self.days[self.random.between(day + 1, self.last.min(day + 10)) as usize].deeds.push(deed);
        }
    }

    /// The same for a deed that leaves nothing for the next day, and so may fall on the day on which the books are closed.
    fn afterwards(&mut self, day: u64, deed: Deed) {
        self.days[self.random.between(day + 1, (self.last + 1).min(day + 10)) as usize].deeds.push(deed);
    }

    /// Standing orders, and subscriptions with a weekly collection.
    fn agreements(&mut self) {
        for (payer, payee) in [
            (Bob.at(AB), Firm.at(GH)),
            (Bob.at(CD), Firm.at(EF)),
            (Broke.at(AB), Firm.at(GH)),
            (Broke.at(CD), Firm.at(CD)),
        ] {
            self.add(0, Use::Rent, payer, &[payee]);
        }
        self.add(self.upgraded, Use::Rent, Alice.at(CD), &[Firm.at(GH)]);
        for (first, payer, shop) in [(0, AB, GH), (0, CD, CD), (self.upgraded, CD, AB)] {
            self.add(first, Use::Mandate, Bob.at(payer), &[Shop.at(shop)]);
            for day in (first + 1..=self.last).step_by(7) {
                let collection = self.add(day, Use::Collection, Bob.at(payer), &[Shop.at(shop)]);
                if day == first + 1 {
                    self.later(day, Deed { kind: Use::Dispute, ..collection });
                }
            }
        }
    }

    /// Invoices that are recalled, and turn out to be owed after all.
    fn second_thoughts(&mut self) {
        for (day, from, to) in [(1, GH, AB), (self.upgraded - 1, CD, EF), (self.upgraded, GH, CD)] {
            let invoice = self.add(day, Use::Invoice, Firm.at(from), &[Firm.at(to)]);
            for (later, kind) in [(1, Use::RecallGranted), (2, Use::Resent)] {
                self.days[day as usize + later].deeds.push(Deed { kind, ..invoice.clone() });
            }
        }
    }

    fn wages(&mut self, day: u64) {
        for (bank, kind) in [(AB, Use::ScheduledWages), (CD, Use::ScheduledWages), (EF, Use::Wages), (GH, Use::Wages)] {
            let mut staff: Vec<Party> = BANKS.iter().flat_map(|bank| [Alice.at(bank), Bob.at(bank)]).collect();
            staff.extend((day > self.new_teller).then_some(Newcomer.at(AB)));
            // A file with deposits cannot be scheduled.
            staff.retain(|payee| {
                self.reaches(day, Firm.at(bank), *payee) && (bank != AB || payee.home() == Home::Shared)
            });
            if bank == AB && day == self.new_officer {
                let deed = self.deed(Use::WagesWithNewOfficer, Firm.at(bank), &staff);
                self.days[day as usize].late_deeds.push(deed);
            } else if self.happens(day) {
                let deed = self.add(day, kind, Firm.at(bank), &staff);
                if kind == Use::Wages {
                    self.later(day, Deed { mishap: Some(Mishap::Forgotten), ..deed });
                }
            }
        }
    }

    fn trade(&mut self, day: u64) {
        // Each kind of payer with each kind of payee.
        let (one, other) = if self.random.permille(500) { (AB, GH) } else { (GH, AB) };
        let mut sequel = self.random.below(3);
        for (from, to) in [one, CD, EF].into_iter().flat_map(|from| [other, CD, EF].map(|to| (from, to))) {
            let (firm, supplier) = (Firm.at(from), if from == to { Shop.at(to) } else { Firm.at(to) });
            if !self.reaches(day, firm, supplier) {
                continue;
            }
            if self.happens(day) {
                let invoice = self.add(day, Use::Invoice, firm, &[supplier]);
                let is_local = invoice.payments[0].is_local();
                let recallable = if is_local { day } else { day.max(self.upgraded - 1) };
                sequel += 1;
                match sequel % 3 {
                    0 => self.later(recallable, Deed { kind: Use::RecallGranted, ..invoice }),
                    1 => self.later(recallable, Deed { kind: Use::RecallIgnored, ..invoice }),
                    // Only the keys that made a deposit can repeat it.
                    _ if from == AB && !is_local && day <= self.new_officer => {}
                    _ => self.later(day, Deed { mishap: Some(Mishap::Forgotten), ..invoice }),
                }
            }
            if firm.home() != supplier.home() && self.happens(day) {
                self.add(day, Use::Mistyped, Alice.at(from), &[Nobody.at(to)]);
            }
            if from != EF && to != EF && (self.happens(day) || self.happens(day)) {
                let sale = self.add(day, Use::Sale, Alice.at(from), &[Shop.at(to)]);
                if self.happens(day) {
                    self.later(day, Deed { kind: Use::Refund, ..sale });
                }
            }
        }
        for (kind, payer, payee) in [
            (Use::Voucher, Alice.at(AB), Shop.at(GH)),
            (Use::Voucher, Alice.at(CD), Shop.at(CD)),
            (Use::Obligation, Settlement.at(AB), Settlement.at(GH)),
        ] {
            if self.happens(day) {
                self.add(day, kind, payer, &[payee]);
            }
        }
        for bank in LEDGER_BANKS {
            self.add(day + 1, Use::Fees, Shop.at(bank), &[crate::parties::Role::Fees.at(bank)]);
        }
    }

    /// What protocol 6 adds.
    fn declared_trade(&mut self, day: u64) {
        for (from, to) in [(AB, GH), (CD, CD)].into_iter().filter(|_| day >= self.declared).collect::<Vec<_>>() {
            if self.happens(day) {
                let invoice = self.add(day, Use::DeclaredInvoice, Firm.at(from), &[Shop.at(to)]);
                self.later(day, Deed { kind: Use::ExportedInvoice, ..invoice });
            }
            if self.happens(day) {
                self.add(day, Use::VoucherAndMoney, Alice.at(from), &[Shop.at(to)]);
            }
        }
        if day < self.declared {
            return;
        }
        for (from, to) in [(AB, CD), (GH, EF)] {
            if self.happens(day) {
                let invoice = self.add(day, Use::BlindedInvoice, Firm.at(from), &[Firm.at(to)]);
                self.later(day, Deed { kind: Use::ExportedBlindedInvoice, ..invoice });
            }
        }
        if self.happens(day) {
            let mut sale = self.deed(Use::SaleWithPoints, Alice.at(AB), &[Shop.at(GH)]);
            // A till's tag.
            sale.payments[0].reference += "~9F3A-K7M2QX";
            self.days[day as usize].deeds.push(sale);
        }
        if self.happens(day) {
            self.add(day, Use::Auction, Bob.at(GH), &[Alice.at(AB)]);
        }
    }

    /// Dated keys, which need protocol 7, and what came with them: layout version 3 and the refund plan.
    fn dated_trade(&mut self, day: u64) {
        if day < self.dated {
            return;
        }
        let is_first = day == self.dated;
        for (from, to) in [(AB, GH), (CD, CD), (CD, EF), (GH, CD)] {
            if is_first || self.happens(day) {
                let payee = if from == to { Shop.at(to) } else { Firm.at(to) };
                let invoice = self.add(day, Use::DatedInvoice, Firm.at(from), &[payee]);
                self.afterwards(day, Deed { kind: Use::DatedInvoiceAgain, ..invoice });
            }
        }
        for (bank, customer) in [(GH, CD), (CD, AB)] {
            if is_first || self.happens(day) {
                let wages = self.add(day, Use::DeclaredWages, Shop.at(bank), &[AB, CD, EF].map(|own| Bob.at(own)));
                let employee = wages.payments[self.random.below(3)].clone();
                let mut more = Deed { day, ..self.deed(Use::AdditionalWages, employee.payer, &[employee.payee]) };
                more.payments[0].cents = employee.cents / 2;
                self.afterwards(day, more);
                self.afterwards(day, Deed { kind: Use::WagesUnderAnotherPeriod, ..wages });
            }
            if is_first || self.happens(day) {
                let sale = self.add(day, Use::Sale, Alice.at(customer), &[Shop.at(bank)]);
                self.afterwards(day, Deed { kind: Use::OrderRefund, ..sale });
            }
        }
    }

    /// Operations that are still open when the books are closed.
    fn loose_ends(&mut self) {
        let mut debt = self.deed(Use::Obligation, Settlement.at(GH), &[Settlement.at(AB)]);
        debt.payments[0].cents = UNAFFORDABLE_CENTS;
        self.days[self.last as usize].deeds.push(debt);
        for (kind, payer, payee) in [
            (Use::UnapprovedWages, Firm.at(AB), Alice.at(GH)),
            (Use::Unanswered, Firm.at(GH), Firm.at(EF)),
            (Use::Unanswered, Firm.at(CD), Firm.at(EF)),
        ] {
            let deed = Deed { mishap: None, ..self.deed(kind, payer, &[payee]) };
            self.days.last_mut().unwrap().late_deeds.push(deed);
        }
    }
}
