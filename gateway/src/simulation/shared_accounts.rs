//! The accounts of the simulated shared ledger, what their holders do, and the invariants of payments with them.

use super::Simulation;
use super::world::{AB, CD, CHAIN, EF, FUNDS, SETTLEMENT, World, account, code, currency, sealing_key};
use crate::books::{DEPOSIT_LANE, Outcome};
use crate::shared::{Change, Ending};
use syndic_client::interbank::direct::{Source, seal_deposit};
use syndic_client::interbank::{Line, LineKind, Party, Uetr};
use syndic_types::account::AccountId;
use syndic_types::codec::Text;
use syndic_types::families::direct::{self, Deposit, Key, State, Status};
use syndic_types::families::directory::{self, BooksKind, NumberRange, Profile};
use syndic_types::families::payment_return::{self, Action, Original};
use syndic_types::instruction::{Instruction, PaymentId, Transfer, TransferAmount};
use syndic_types::numbers::Amount;
use syndic_types::state::{StateKey, StateValue};

/// How long a deposit stays open.
pub(super) const DEPOSIT_MILLISECONDS: u64 = 30_000;

impl World {
    /// Publishes line version 2 and the private numbers 1 to 3999.
    pub(super) fn upgrade(&mut self, bank: usize) {
        let mut profile = Profile::new(BooksKind::PrivateLedger, 2);
        profile.private_numbers.push(NumberRange { first: 1.into(), last: 3999.into() }).unwrap();
        self.apply(directory::Instruction::Publish { institution: code(bank), profile });
    }

    /// Queues a line in the books of its payer's bank.
    pub(super) fn order(&mut self, kind: LineKind, payer: AccountId, payee: AccountId, amount: u64) -> Uetr {
        let (line, now) = (self.line(kind, payer, payee, amount), self.now());
        self.books[usize::from(payer.institution != code(AB))].enqueue(line.clone(), now);
        line.uetr
    }

    pub(super) fn line(&mut self, kind: LineKind, payer: AccountId, payee: AccountId, amount: u64) -> Line {
        let uetr =
            Uetr::derive(CHAIN, &[self.below(usize::MAX), self.below(usize::MAX)].map(usize::to_le_bytes).concat());
        let mut line =
            Line::new(uetr, kind, Amount::new(amount), Party::new(payer, "Alice"), Party::new(payee, "Bob Smith"));
        line.details.object.extend((kind == LineKind::Pull).then_some(1));
        line
    }

    /// A shared account sends a line to a customer.
    pub(super) fn deposit(&mut self, kind: LineKind, payer: AccountId, payee: AccountId, amount: u64) -> PaymentId {
        let line = self.line(kind, payer, payee, amount);
        self.deposit_line(payer, amount, &line)
    }

    /// The same, with a line that may name another payer or amount.
    pub(super) fn deposit_line(&mut self, payer: AccountId, amount: u64, line: &Line) -> PaymentId {
        let bank = usize::from(line.payee.account.institution != code(AB));
        let (readers, secret) = ([bank, 2].map(|own| sealing_key(own).public()), blake3::hash(&line.uetr.0));
        let line = seal_deposit(CHAIN, Source::Account(line.payer.account), line, &readers, secret.as_bytes()).unwrap();
        let (payee, lasts) = (account(bank, SETTLEMENT), DEPOSIT_MILLISECONDS);
        let instructions = if amount == 0 {
            vec![
                direct::Instruction::Message {
                    payer,
                    payee,
                    currency: currency(),
                    reference: Text::default(),
                    lasts,
                    line,
                }
                .into(),
            ]
        } else {
            let transfer = Transfer {
                from: payer,
                to: payee,
                asset: currency(),
                amount: TransferAmount::Exact(Amount::new(amount)),
                order: None,
                end_to_end_id: None,
                remittance: None,
                refundable_until: None,
            };
            vec![Instruction::Transfer(transfer), direct::Instruction::Deposit { payer, payee, lasts, line }.into()]
        };
        let submitted = self.execute(instructions);
        let Some([Change::Deposited(deposit)]) = self.blocks.last().map(Vec::as_slice) else { panic!("{submitted:?}") };
        deposit.id
    }

    pub(super) fn direct_state(&self, key: Key) -> Option<&State> {
        let StateValue::Direct(state) = self.ledger.state().get(&StateKey::Direct(key))? else { return None };
        Some(&**state)
    }

    pub(super) fn deposits(&self) -> impl Iterator<Item = &Deposit> {
        self.ledger.state().values().filter_map(|value| {
            let StateValue::Direct(state) = value else { return None };
            if let State::Deposit(deposit) = &**state { Some(deposit) } else { None }
        })
    }

    pub(super) fn deposit_at(&self, id: PaymentId) -> Deposit {
        self.deposits().find(|deposit| deposit.id == id).unwrap().clone()
    }

    /// The payee of a bank's direct credit gives some of it back, if it was paid.
    pub(super) fn refund(&mut self, bank: usize, uetr: Uetr, part: u64, sequence: u32) {
        let Some(&State::Used(id)) = self.direct_state(Key::Used(code(bank), uetr.0)) else { return };
        let Some(&State::Credit(credit)) = self.direct_state(Key::Credit(id)) else { panic!("{id} is no credit") };
        self.act_on(
            id,
            (credit.payer, credit.payee),
            credit.amount,
            Action::Return { amount: Amount::new(part), sequence },
        );
    }

    pub(super) fn recall(&mut self, id: PaymentId) {
        let Deposit { payer, payee, amount, .. } = self.deposit_at(id);
        self.act_on(id, (payer, payee), amount, Action::Recall);
    }

    /// The payee of one of AB's direct credits declines its recall.
    pub(super) fn refuse_recall(&mut self, uetr: Uetr, by: AccountId) {
        let Some(&State::Used(credit)) = self.direct_state(Key::Used(code(AB), uetr.0)) else {
            panic!("{uetr} was not paid")
        };
        self.apply(direct::Instruction::Refuse { credit, by, code: "CUST".parse().unwrap() });
    }

    fn act_on(&mut self, id: PaymentId, (payer, payee): (AccountId, AccountId), amount: Amount, action: Action) {
        let original =
            Original { id, payer, payee, asset: currency(), amount, time: self.ledger.now(), end_to_end_id: None };
        self.apply(payment_return::Instruction {
            original,
            action,
            code: "CUST".parse().unwrap(),
            reason: Text::default(),
        });
    }

    /// What a shared account has gained since the beginning.
    pub(super) fn gain(&self, account: AccountId) -> i128 {
        let available = match self.ledger.state().get(&StateKey::Holding(account, currency())) {
            Some(StateValue::Holding(holding)) => holding.available.get(),
            _ => 0,
        };
        i128::from(available) - i128::from(FUNDS)
    }

    /// What a bank's books have credited minus what they have settled, beyond the gain of its settlement account.
    pub(super) fn difference(&self, bank: usize) -> i128 {
        let sum = |lines: Vec<(Uetr, u64)>| lines.iter().map(|(_, amount)| i128::from(*amount)).sum::<i128>();
        sum(self.books[bank].credited()) - sum(self.books[bank].settled()) - self.gain(account(bank, SETTLEMENT))
    }

    /// Whether every line has an outcome, and everything that was accepted is credited.
    pub(super) fn is_at_rest(&self) -> bool {
        let is_credited = |change: &Change| match change {
            Change::Closed(own) if matches!(own.ending, Ending::Delivered(_)) => {
                let books = &self.books[usize::from(own.closing.channel.to != code(AB))];
                books.credits.contains_key(&(own.closing.channel, own.closing.sequence, 0))
            }
            _ => true,
        };
        let has_arrived = |bank: usize| {
            let in_bundles = self.books[bank]
                .decided
                .values()
                .filter(|(outcome, id)| *outcome == Outcome::Settled && self.transactions[id].len() == 1);
            self.books[1 - bank].credits.keys().filter(|(channel, ..)| channel.lane != DEPOSIT_LANE).count()
                >= in_bundles.count()
        };
        self.books.iter().all(|books| books.decided.len() == books.payments.len())
            && self.deposits().all(|deposit| deposit.status != Status::Open)
            && self.blocks.iter().flatten().all(is_credited)
            && has_arrived(AB)
            && has_arrived(CD)
    }
}

impl Simulation {
    /// AB and CD, which also pay EF. That bank has only shared accounts.
    pub(super) fn with_shared_accounts(seed: u64, gateways: usize, upgraded: &[usize]) -> Self {
        let simulation = Self::new(seed, gateways, |settings| {
            settings.membership.other_banks.insert(code(EF));
            settings.lifetime_milliseconds = 20_000;
        });
        simulation.world().apply(directory::Instruction::Publish {
            institution: code(EF),
            profile: Profile::new(BooksKind::None, 1),
        });
        upgraded.iter().for_each(|bank| simulation.world().upgrade(*bank));
        simulation
    }

    /// Runs until nothing is pending, and compares both banks' books with the shared ledger's state.
    pub(super) fn reconcile(&mut self) {
        self.run_until("nothing is pending", |own| own.world().is_at_rest());
        assert_eq!(self.gateways.iter().find_map(|own| own.engine.stopped()), None, "seed {}", self.seed);
        let world = self.world();
        for bank in [AB, CD] {
            let credited = world.books[bank].credited();
            assert_eq!(world.difference(bank), 0, "seed {}: the books of {}", self.seed, code(bank));
            assert!(credited.windows(2).all(|pair| pair[0].0 != pair[1].0), "seed {}: credited twice", self.seed);
            for deposit in world.deposits().filter(|deposit| deposit.payee.institution == code(bank)) {
                let is_credited = credited.contains(&(Uetr(direct::uetr_of(deposit.id)), deposit.amount.get()));
                assert_eq!(is_credited, deposit.status == Status::Accepted, "seed {}: {deposit:?}", self.seed);
            }
        }
    }
}
