//! A gateway's connections to the simulated world. Each call can fail before its effect, or lose its answer after it.

use super::world::{
    CHAIN, CLOSED, CLOSING, LISTED_BY_RECEIVER, LISTED_BY_SENDER, OPEN, SETTLEMENT, World, account, code, currency,
};
use super::world::{EMPLOYER, HELD_BY_RECEIVER, HELD_BY_SENDER, UNDECIDED};
use crate::books::{
    Books, Closing, Cursor, DEPOSIT_LANE, Mark, Outcome, Outgoing, Page, Position, Progress, Queue, Route, Unsettled,
};
use crate::fault::Fault;
use crate::screening::{Direction, Screened, Screening, ScreeningError};
use crate::shared::{Changes, ChannelHead, Existing, OpenBundle, SharedLedger, Snapshot, Submitted};
use async_trait::async_trait;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};
use std::task::Poll;
use syndic_client::api::addressing::{Banks, SharedAccount};
use syndic_client::api::name::NameMatch;
use syndic_client::api::name_matching;
use syndic_client::interbank::direct::OpenDeposit;
use syndic_client::interbank::{Line, LineKind, Party, Reason, Text140, Uetr};
use syndic_client::sealing::Opener;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::direct::{self, Status};
use syndic_types::families::directory::Directory;
use syndic_types::families::interbank::{self, Channel, Key, State};
use syndic_types::families::sealed::{self, SealingKey};
use syndic_types::genesis::ChainId;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::Timestamp;
use syndic_types::state::{AccountStatus, StateKey, StateValue};
use syndic_types::transaction::TransactionId;

pub(super) struct Port {
    pub(super) bank: usize,
    pub(super) world: Arc<Mutex<World>>,
}

impl Port {
    async fn call<T: Send>(&self, act: impl FnOnce(&mut World) -> Result<T, Fault> + Send) -> Result<T, Fault> {
        self.travel("the request was lost").await?;
        let result = act(&mut self.world.lock().unwrap());
        self.travel("the answer was lost").await?;
        result
    }

    /// Ends the step, and may then fail.
    async fn travel(&self, loss: &'static str) -> Result<(), Fault> {
        let mut has_yielded = false;
        std::future::poll_fn(
            |_| if std::mem::replace(&mut has_yielded, true) { Poll::Ready(()) } else { Poll::Pending },
        )
        .await;
        if self.world.lock().unwrap().is_unlucky() { Err(Fault::unavailable(loss)) } else { Ok(()) }
    }
}

fn end_of(height: usize) -> Cursor {
    Cursor { height: height as u64, position: 0 }
}

#[async_trait]
impl SharedLedger for Port {
    async fn chain(&self) -> Result<ChainId, Fault> {
        self.call(|_| Ok(CHAIN)).await
    }

    async fn snapshot(&self, _min_height: u64) -> Result<Snapshot, Fault> {
        // As on a node, the state can be newer than the cursor.
        let cursor = self.call(|world| Ok(end_of(world.blocks.len()))).await?;
        self.call(|world| {
            let mut snapshot = Snapshot { cursor, channels: Vec::new(), open: Vec::new() };
            for entry in world.ledger.state() {
                let (StateKey::Interbank(key), StateValue::Interbank(state)) = entry else { continue };
                match (*key, &**state) {
                    (Key::Channel(channel), State::Channel(own)) if channel.from == code(self.bank) => {
                        let (next_sequence, bookmark) = (own.next_sequence, own.bookmark.to_vec());
                        snapshot.channels.push(ChannelHead { channel, next_sequence, bookmark });
                    }
                    (Key::Bundle(channel, sequence), State::Bundle(own)) if channel.to == code(self.bank) => {
                        snapshot.open.push(OpenBundle { channel, sequence, sent: own.sent });
                    }
                    _ => {}
                }
            }
            Ok(snapshot)
        })
        .await
    }

    async fn changes(&self, after: Cursor) -> Result<Changes, Fault> {
        self.call(|world| {
            let height = after.height as usize;
            Ok(match world.blocks.get(height) {
                Some(changes) => Changes { changes: changes.clone(), cursor: end_of(height + 1) },
                None => Changes { changes: Vec::new(), cursor: after },
            })
        })
        .await
    }

    async fn instruction(&self, id: PaymentId) -> Result<interbank::Instruction, Fault> {
        self.call(|world| {
            let Instruction::Interbank(own) = &world.transactions[&id.transaction][usize::from(id.instruction)] else {
                panic!("{id} is no interbank instruction")
            };
            Ok((**own).clone())
        })
        .await
    }

    async fn directory(&self) -> Result<Arc<Banks>, Fault> {
        self.call(|world| {
            let profiles = world.ledger.state().iter().filter_map(|entry| {
                let (StateKey::Directory(key), StateValue::Directory(state)) = entry else { return None };
                Some((key.0, state.profile.clone()))
            });
            Ok(Arc::new(profiles.collect::<Directory>().into()))
        })
        .await
    }

    async fn direct_instructions(&self, id: TransactionId) -> Result<Vec<(u8, direct::Instruction)>, Fault> {
        let all = self.call(|world| Ok(world.transactions[&id].clone())).await?;
        Ok((0..=u8::MAX)
            .zip(all)
            .filter_map(|(index, any)| if let Instruction::Direct(own) = any { Some((index, *own)) } else { None })
            .collect())
    }

    async fn has_own_signers(&self, _: TransactionId, _: AccountId) -> Result<bool, Fault> {
        // The simulation grants no restricted keys to customers.
        self.call(|_| Ok(true)).await
    }

    async fn open_deposits(&self) -> Result<Vec<OpenDeposit>, Fault> {
        self.call(|world| {
            let open =
                world.deposits().filter(|own| own.status == Status::Open && own.payee.institution == code(self.bank));
            Ok(open.map(OpenDeposit::from).collect())
        })
        .await
    }

    async fn is_deposit(&self, uetr: Uetr, payer: AccountId) -> Result<bool, Fault> {
        self.call(|world| Ok(world.deposits().any(|own| (direct::uetr_of(own.id), own.payer) == (uetr.0, payer)))).await
    }

    async fn contested(&self, ibans: &[(AccountId, String)]) -> Result<BTreeSet<AccountId>, Fault> {
        self.call(|world| Ok(crate::ibans::contested_in(|key| world.ledger.state().get(&key).cloned(), ibans))).await
    }

    async fn existing(&self, accounts: &BTreeSet<AccountId>) -> Result<BTreeMap<AccountId, Existing>, Fault> {
        self.call(|world| {
            let found = accounts.iter().filter_map(|id| {
                let StateValue::Account(own) = world.ledger.state().get(&StateKey::Account(*id))? else { return None };
                let facts = SharedAccount::new(own.opened, own.status == AccountStatus::Closed, own.label.as_str());
                Some((*id, Existing { facts, label: own.label.to_string(), readers: Vec::new() }))
            });
            Ok(found.collect())
        })
        .await
    }

    /// No bank of the simulation claims a bank code.
    async fn resolve(&self, ibans: &[String]) -> Result<Vec<Option<AccountId>>, Fault> {
        Ok(vec![None; ibans.len()])
    }

    /// The simulation's shared accounts give none.
    async fn words(&self, _: PaymentId, _: &[Opener]) -> Result<Option<Text140>, Fault> {
        Ok(None)
    }

    /// As a node without customer records answers.
    async fn confirm(&self, _payee: &Party) -> Result<(NameMatch, Option<Reason>), Fault> {
        self.call(|_| Ok((NameMatch::NotAvailable, None))).await
    }

    async fn settlement_account(&self, _currency: AssetCode) -> Result<AccountId, Fault> {
        Ok(account(self.bank, SETTLEMENT))
    }

    async fn keys(&self, bank: InstitutionCode) -> Result<Option<(SealingKey, Option<SealingKey>)>, Fault> {
        self.call(|world| match world.ledger.state().get(&StateKey::Sealed(sealed::Key(bank))) {
            Some(StateValue::Sealed(state)) => Ok(Some((state.key, state.auditor))),
            _ => Ok(None),
        })
        .await
    }

    async fn submit_all(&self, instructions: Vec<Instruction>, valid_until: Timestamp) -> Result<Submitted, Fault> {
        self.call(move |world| {
            if !world.is_halted && !world.is_unlucky() {
                return Ok(world.execute(instructions));
            }
            let due = world.now().saturating_add(world.below(2000) as u64);
            world.delayed.push((due, valid_until, instructions));
            Err(Fault::unavailable("it is queued, but not yet in a block"))
        })
        .await
    }
}

#[async_trait]
impl Books for Port {
    async fn head(&self, _known: Position) -> Result<Mark, Fault> {
        self.call(|world| Ok(world.books[self.bank].head())).await
    }

    async fn verify(&self, mark: Mark) -> Result<(), Fault> {
        self.call(|world| match world.books[self.bank].mark_at(mark.position) {
            Some(found) if found == mark => Ok(()),
            _ => Err(Fault::stopped(format!("the books were restored: they lack entry {}", mark.position.0))),
        })
        .await
    }

    async fn outgoing(
        &self,
        queue: Queue,
        after: Position,
        until: Option<Position>,
        limit: usize,
    ) -> Result<Page, Fault> {
        self.call(|world| {
            let limit = if world.is_unlucky() { 1 } else { limit };
            let books = &world.books[self.bank];
            let end = until.and_then(|until| books.mark_at(until)).unwrap_or_else(|| books.head());
            let in_range =
                books.payments.iter().filter(|own| after < own.mark.position && own.mark.position <= end.position);
            let held = in_range.filter(|own| queue.holds(currency(), own.line.payer.account, own.line.payee.account));
            let payments: Vec<Outgoing> = held.take(limit).cloned().collect();
            let end = payments.get(limit - 1).map_or(end, |last| last.mark);
            Ok(Page { payments, end })
        })
        .await
    }

    async fn conclude(&self, closing: &Closing, outcomes: &[(Outgoing, Outcome)]) -> Result<Mark, Fault> {
        // Line by line, so that a crash can leave a bundle half booked.
        for (payment, outcome) in outcomes {
            self.call(|world| {
                let now = world.now();
                world.books[self.bank].conclude(closing, payment, *outcome, now);
                Ok(())
            })
            .await?;
        }
        self.head(Position(0)).await
    }

    async fn check(&self, _channel: Channel, lines: &[Line]) -> Result<Vec<Option<Reason>>, Fault> {
        let closed = account(self.bank, CLOSED);
        self.call(|_| Ok(lines.iter().map(|line| (line.payee.account == closed).then_some(Reason::AC04)).collect()))
            .await
    }

    async fn confirm(&self, lines: &[Line]) -> Result<Vec<(NameMatch, Option<Reason>)>, Fault> {
        self.call(|_| {
            let answer = |line: &Line| {
                if line.payee.account == account(self.bank, OPEN) {
                    (name_matching::best(line.payee.name.as_str(), &["Bob Smith".into()]), None)
                } else {
                    (NameMatch::NotAvailable, Some(Reason::AC01))
                }
            };
            Ok(lines.iter().map(answer).collect())
        })
        .await
    }

    async fn credit(&self, closing: &Closing, lines: &[(u8, Line)]) -> Result<Mark, Fault> {
        for (index, line) in lines {
            self.call(|world| {
                let (now, is_deliverable) = (world.now(), line.payee.account != account(self.bank, CLOSING));
                world.books[self.bank].credit(closing, *index, line, is_deliverable, now);
                Ok(())
            })
            .await?;
        }
        self.head(Position(0)).await
    }

    async fn readmit(&self, _channel: Channel, lines: &[Line]) -> Result<(), Fault> {
        self.world.lock().unwrap().books[self.bank].lost.extend_from_slice(lines);
        Ok(())
    }

    async fn repeats(&self, _channel: Channel, payments: &[Outgoing]) -> Result<BTreeSet<Position>, Fault> {
        let world = self.world.lock().unwrap();
        let order = |line: &Line| (line.kind, line.payer.account, line.payee.account, line.amount);
        let is_lost = |line: &Line| world.books[self.bank].lost.iter().any(|lost| order(lost) == order(line));
        let repeats = payments.iter().filter(|own| own.line.kind == LineKind::Payment && is_lost(&own.line));
        Ok(repeats.map(|own| own.mark.position).collect())
    }

    async fn require_rejections(&self) -> Result<(), Fault> {
        self.call(|world| {
            world.books[self.bank].awaits_rejections = true;
            Ok(())
        })
        .await
    }

    fn has_core_system(&self) -> bool {
        self.world.lock().unwrap().books[self.bank].has_core_system
    }

    fn note_bookmark(&self, end: Position) {
        self.world.lock().unwrap().books[self.bank].bookmark = end;
    }

    fn awaited_bookmark(&self) -> Position {
        self.world.lock().unwrap().books[self.bank].refused
    }

    async fn progress(&self) -> Result<Option<Progress>, Fault> {
        self.call(|world| Ok(world.books[self.bank].progress)).await
    }

    async fn arrivals(&self, uetr: Uetr, payer: AccountId) -> Result<Vec<Route>, Fault> {
        self.call(|world| {
            let found =
                world.books[self.bank].credits.iter().filter(|(_, own)| (own.uetr, own.payer.account) == (uetr, payer));
            Ok(found
                .map(|((channel, ..), _)| if channel.lane == DEPOSIT_LANE { Route::Direct } else { Route::Bundle })
                .collect())
        })
        .await
    }

    async fn read_log(&self, number: u64) -> Result<Option<(Vec<u8>, Vec<Mark>)>, Fault> {
        self.call(|world| Ok(world.books[self.bank].log.get(number as usize).cloned())).await
    }

    async fn append_log(&self, number: u64, content: &[u8], places: u8) -> Result<(), Fault> {
        self.call(|world| {
            world.books[self.bank].append_log(number, content, places);
            Ok(())
        })
        .await
    }

    async fn cancelled(&self, payments: &[(Position, &Line)]) -> Result<BTreeSet<Uetr>, Fault> {
        let recalled = self.call(|world| Ok(world.books[self.bank].recalled())).await?;
        Ok(payments.iter().map(|(_, line)| line.uetr).filter(|uetr| recalled.contains(uetr)).collect())
    }

    async fn unsettled_recalls(&self, lines: &[Outgoing]) -> Result<BTreeMap<Position, Unsettled>, Fault> {
        self.call(|world| Ok(world.books[self.bank].unsettled_recalls(lines))).await
    }

    async fn filed(&self, payments: &[Outgoing]) -> Result<BTreeSet<Position>, Fault> {
        let is_filed = |own: &&Outgoing| own.line.payer.account == account(self.bank, EMPLOYER);
        self.call(|_| Ok(payments.iter().filter(is_filed).map(|own| own.mark.position).collect())).await
    }

    async fn record_progress(&self, progress: Progress) -> Result<(), Fault> {
        self.call(|world| {
            world.books[self.bank].progress = Some(progress);
            Ok(())
        })
        .await
    }
}

#[async_trait]
impl Screening for Port {
    async fn screen(
        &self,
        direction: Direction,
        _currency: AssetCode,
        lines: &[Line],
    ) -> Result<Vec<Screened>, ScreeningError> {
        let [listed, held, undecided] = match direction {
            Direction::Outgoing => [LISTED_BY_SENDER, HELD_BY_SENDER, UNDECIDED].map(|own| account(1 - self.bank, own)),
            Direction::Incoming => [LISTED_BY_RECEIVER, HELD_BY_RECEIVER, UNDECIDED].map(|own| account(self.bank, own)),
        };
        let results = self.call(|world| {
            if world.is_screening_down {
                return Err(Fault::unavailable("no answer"));
            }
            // With faults, two gateways can get different results for one payment.
            let result = |line: &Line| match line.payee.account {
                payee if payee == listed || world.is_unlucky() => Screened::Reject(Reason::RR04),
                payee if payee == held => Screened::Hold("a similar name".parse().unwrap()),
                payee if payee == undecided => Screened::Unknown,
                _ => Screened::Accept,
            };
            Ok(lines.iter().map(result).collect::<Vec<Screened>>())
        });
        results.await.map_err(|_| ScreeningError::Timeout)
    }
}
