//! Orders that were paid, read back from the chain: an account's list, and the first payment of a repeated order.
//!
//! Remittance texts come from the account's history, because the state keeps at most their digests.

pub mod authority;

use crate::Service;
use crate::access::caller::Scope;
use crate::duplicates::key_checks::Question;
use crate::duplicates::order_keys::{UsedKey, differences, paid_order};
use crate::failure::{Failure, parsed};
use crate::history::block_cache::ExecutedBlock;
use crate::history::content::BatchReader;
use crate::history::outcome::postings_of;
use crate::objects::payouts;
use crate::state::pagination::page_limit;
use crate::state::parameters::parameters;
use std::sync::Arc;
use syndic_api_schema::families::idempotency::{CONFLICT, REPEATED};
use syndic_api_schema::number::Whole;
use syndic_api_schema::order::{PaidOrder, PaidOrderPage};
use syndic_api_schema::page::BeforeQuery;
use syndic_api_schema::payment_check::KeyStatus;
use syndic_api_schema::problem::Problem;
use syndic_api_schema::refusal::ORDER_REPEATED;
use syndic_api_schema::transaction::{Refusal, TransactionStatus};
use syndic_types::account::AccountId;
use syndic_types::families::idempotency::{self, TASK_RUN};
use syndic_types::families::mandate::{self, Collect, MandateId};
use syndic_types::families::payment_order::{Details, OrderKind, remittance_digest};
use syndic_types::families::payout;
use syndic_types::instruction::{Instruction, Order, Transfer, TransferAmount};
use syndic_types::numbers::{Amount, Height};
use syndic_types::receipt::{Change, Place, RefusalReason};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::{Transaction, TransactionId};

/// A page ends with the block in which it reaches so many orders: a transaction of a payout has up to 63.
const ORDERS_PER_PAGE: usize = 10_000;

/// Lists the orders that an account has paid, newest first.
pub async fn list_paid_orders(
    service: Arc<Service>,
    account: String,
    query: BeforeQuery,
) -> Result<PaidOrderPage, Failure> {
    let payer: AccountId = parsed("account", &account)?;
    let before = query.before.as_deref().map(|height| parsed::<Whole>("before", height)).transpose()?;
    let before = before.map(|height| Height::new(height.0));
    let limit = page_limit(query.limit);
    service.long_read(move |service| service.paid_orders(payer, before, limit)).await
}

/// The instructions of a transaction that have an order key or open a payout, each with its index. With an idempotency key,
/// which stands for the whole transaction, it has them all.
#[derive(Default)]
pub struct Orders(Vec<(u8, Instruction)>, Vec<syndic_types::signature::PublicKey>);

impl Orders {
    pub fn of(instructions: &[Instruction]) -> Self {
        let has_claim = instructions.iter().any(|instruction| {
            matches!(instruction, Instruction::Idempotency(_))
                || collection_of(instruction).is_some_and(|(_, collect)| collect.order.run.as_str() == TASK_RUN)
        });
        let is_kept = |instruction: &Instruction| match instruction {
            Instruction::Transfer(transfer) => transfer.order.is_some(),
            other => collection_of(other).is_some() || authority::opens_payout(other),
        };
        let indexed = (0..u8::MAX).zip(instructions).filter(|(_, instruction)| has_claim || is_kept(instruction));
        Self(indexed.map(|(index, instruction)| (index, instruction.clone())).collect(), Vec::new())
    }

    /// The same with a transaction's signers, which may explain its refusal.
    pub fn signed(content: &Transaction) -> Self {
        Self(Self::of(&content.instructions).0, content.signers.to_vec())
    }
}

/// Whether [`OrderReader::explain`] compares the refused transaction with an earlier one.
pub fn needs_comparison(refusal: &Refusal) -> bool {
    matches!(refusal.code.as_str(), ORDER_REPEATED | CONFLICT)
}

fn collection_of(instruction: &Instruction) -> Option<(&MandateId, &Collect)> {
    let Instruction::Mandate(own) = instruction else { return None };
    let mandate::Instruction::Mandate(id, mandate::Action::Collect(collect)) = &**own else { return None };
    Some((id, collect))
}

impl Service {
    fn paid_orders(&self, payer: AccountId, before: Option<Height>, limit: usize) -> Result<PaidOrderPage, Failure> {
        self.account_state(payer)?;
        let store = self.indexed_store()?;
        let since = store.head().timestamp.saturating_sub(parameters(&self.shared).order_retention);
        // A backfill may add blocks that this page has not read, and pruning may take some.
        let origin_before = store.history_start()?;
        let places = store.history(&payer, before, limit)?;
        let mut page = PaidOrderPage { orders: Vec::new(), next: None, missing_through: None };
        let mut reader = OrderReader::new(self);
        let mut last = None;
        for (height, position) in &places {
            if last.replace(*height).is_some_and(|last| last != *height) && page.orders.len() >= ORDERS_PER_PAGE {
                return Ok(PaidOrderPage { next: Some(height.saturating_add(1).to_string()), ..page });
            }
            let (time, was_debited) = self.was_debited(payer, *height, &mut reader.block)?;
            if time < since {
                return Ok(page);
            }
            if !was_debited {
                continue;
            }
            match reader.orders_of(payer, *height, *position)? {
                Some(orders) => page.orders.extend(orders.into_iter().rev()),
                None => page.missing_through = page.missing_through.or(Some(Whole(height.get()))),
            }
        }
        if places.len() >= limit {
            page.next = places.last().map(|(height, _)| height.to_string());
        } else if let Some(origin) =
            store.history_start()?.into_iter().chain(origin_before).find(|origin| origin.timestamp >= since)
        {
            page.missing_through = page.missing_through.or(Some(Whole(origin.height.get())));
        }
        Ok(page)
    }

    /// Adds the first payment to the answer for a transaction that repeats an order.
    pub async fn with_first_payment(
        self: &Arc<Self>,
        scope: &Scope,
        mut answer: Result<TransactionStatus, Failure>,
        content: &Transaction,
    ) -> Result<TransactionStatus, Failure> {
        let refusal = match &answer {
            Ok(status) => status.refusal.as_ref(),
            Err(failure) => failure.0.refusal.as_ref(),
        };
        if !refusal.is_some_and(needs_comparison) {
            return answer;
        }
        let scope = scope.clone();
        let orders = Orders::of(&content.instructions);
        let explain = move |service: &Service| {
            let mut reader = OrderReader::new(service);
            match &mut answer {
                Ok(TransactionStatus { refusal: Some(refusal), .. }) => reader.explain(&scope, refusal, &orders),
                Ok(_) => {}
                Err(failure) => reader.explain_problem(&scope, &mut failure.0, &orders),
            }
            answer
        };
        self.long_read(explain).await
    }
}

/// Reads orders from blocks and batches, and keeps the last of each.
pub struct OrderReader<'a> {
    service: &'a Service,
    block: Option<Arc<ExecutedBlock>>,
    batches: BatchReader<'a>,
}

impl<'a> OrderReader<'a> {
    pub const fn new(service: &'a Service) -> Self {
        Self { service, block: None, batches: BatchReader::new(service) }
    }

    /// The orders of a payer that a transaction paid; none if this node no longer has the transaction's content.
    fn orders_of(
        &mut self,
        payer: AccountId,
        height: Height,
        position: u32,
    ) -> Result<Option<Vec<PaidOrder>>, Failure> {
        let executed = self.service.executed_after(&mut self.block, height)?;
        let receipt = executed.receipt(position)?;
        let own = postings_of(receipt).iter().filter(|posting| posting.place == Place::Account(payer));
        let debits: Vec<_> = own
            .filter_map(|posting| match posting.change {
                Change::Debit(amount) => Some((posting.instruction, amount)),
                Change::Credit(_) => None,
            })
            .collect();
        if debits.is_empty() {
            return Ok(Some(Vec::new()));
        }
        let id = receipt.transaction;
        let location = self.service.shared.store.transaction_location(&id)?;
        let Some(signed) = location.and_then(|at| self.batches.transaction(&id, &at)) else { return Ok(None) };
        let orders = debits.into_iter().filter_map(|(place, amount)| {
            let (order, payee, asset, end_to_end_id, remittance) =
                match signed.content.instructions.get(usize::from(place))? {
                    Instruction::Transfer(paid) => {
                        (paid.order.as_ref()?, paid.to, paid.asset, &paid.end_to_end_id, &paid.remittance)
                    }
                    other => {
                        let payout::Instruction::Line(paid) = payouts::own(other)? else { return None };
                        (&paid.order, paid.payee, paid.asset, &paid.end_to_end_id, &paid.remittance)
                    }
                };
            Some(PaidOrder {
                run: order.run.to_string(),
                id: order.id.to_string(),
                payee: payee.to_string(),
                asset: asset.to_string(),
                amount: Whole(amount.get()),
                end_to_end_id: end_to_end_id.as_ref().map(ToString::to_string),
                remittance: remittance.as_ref().map(ToString::to_string),
                transaction: id.to_string(),
                height: Whole(height.get()),
                time: Whole(executed.block.timestamp.get()),
            })
        });
        Ok(Some(orders.collect()))
    }

    /// Adds to an `order_repeated` how the earlier payment differs, if the scope has the order's owner and this node can
    /// read that payment. Likewise, reports a conflict with the same request as a repeat.
    pub fn explain(&mut self, scope: &Scope, refusal: &mut Refusal, orders: &Orders) {
        let refused = orders.0.iter().find(|(index, _)| *index == refusal.instruction);
        let Some((_, instruction)) = refused.filter(|_| needs_comparison(refusal)) else { return };
        if refusal.code == CONFLICT {
            if let Some(first) = self.repeated(scope, refusal, instruction, orders) {
                REPEATED.clone_into(&mut refusal.code);
                refusal.message = RefusalReason::Idempotency(idempotency::Refusal::Repeated(first)).to_string();
            }
        } else if let Instruction::Transfer(transfer) = instruction
            && scope.has(transfer.from)
        {
            self.explain_transfer(refusal, transfer);
        } else if let Some((mandate, collect)) = collection_of(instruction)
            && scope.has(mandate.creditor)
        {
            refusal.differs = self.collection_differences(mandate, collect);
        }
    }

    /// The same for a problem, whose detail quotes its refusal.
    pub fn explain_problem(&mut self, scope: &Scope, problem: &mut Problem, orders: &Orders) {
        let Some(refusal) = &mut problem.refusal else { return };
        let quoted = refusal.message.clone();
        self.explain(scope, refusal, orders);
        problem.detail = problem.detail.replace(&quoted, &refusal.message);
    }

    /// The transaction that a conflict names, if it was the same request.
    fn repeated(
        &self,
        scope: &Scope,
        refusal: &Refusal,
        refused: &Instruction,
        orders: &Orders,
    ) -> Option<TransactionId> {
        let may_read = match refused {
            Instruction::Idempotency(claim) => scope.covers(claim.owner()),
            other => scope.has(collection_of(other)?.0.creditor),
        };
        let first: TransactionId = refusal.payment_transaction.as_deref().filter(|_| may_read)?.parse().ok()?;
        let all: Vec<Instruction> = orders.0.iter().map(|(_, each)| each.clone()).collect();
        let snapshot = self.service.shared.store.snapshot().ok()?;
        self.service.is_same_request(&snapshot, first, &all)?.then_some(first)
    }

    fn collection_differences(&mut self, mandate: &MandateId, collect: &Collect) -> Option<Vec<String>> {
        let details = Details {
            counterparty: mandate.payer,
            collected_for: Some(collect.payee),
            asset: collect.asset,
            amount: collect.amount,
            end_to_end_id: collect.end_to_end_id.clone().unwrap_or_default(),
            remittance: remittance_digest(collect.remittance.as_ref().map(|text| text.as_str())),
        };
        let question = Question::Order {
            kind: OrderKind::Collection,
            owner: mandate.creditor,
            order: collect.order.clone(),
            details,
        };
        let check = self.service.check_keys(&[question], false).ok()?.checks.pop()?;
        let renamed = |name: String| if name == "counterparty" { "payer".to_owned() } else { name };
        let is_compared = matches!(check.status, KeyStatus::Same | KeyStatus::Different);
        let mut differs: Vec<String> = is_compared.then(|| check.differs.into_iter().map(renamed).collect())?;
        // Another payer always has another mandate.
        if differs.iter().all(|name| name != "payer") && self.has_same_mandate(mandate, collect) == Some(false) {
            differs.push("mandate".to_owned());
        }
        Some(differs)
    }

    /// Whether the order was collected under this mandate. The state tells while the collection can be refunded, and
    /// afterwards only the history does.
    fn has_same_mandate(&mut self, id: &MandateId, collect: &Collect) -> Option<bool> {
        let service = self.service;
        let snapshot = service.shared.store.snapshot().ok()?;
        let payment = paid_order(&snapshot, id.creditor, OrderKind::Collection, &collect.order).ok()??.payment;
        let stored = snapshot.get(&StateKey::Mandate(mandate::Key::Collection(payment))).ok()?;
        if let Some(StateValue::Mandate(state)) = stored
            && let mandate::State::Collection(first) = &*state
        {
            return Some(first.mandate == id.digest());
        }
        let at = service.shared.store.transaction_location(&payment.transaction).ok()??;
        let signed = self.batches.transaction(&payment.transaction, &at)?;
        let (first, _) = signed.content.instructions.get(usize::from(payment.instruction))?.collection()?;
        Some(first == *id)
    }

    fn explain_transfer(&mut self, refusal: &mut Refusal, transfer: &Transfer) {
        let (Some(order), Ok(snapshot)) = (&transfer.order, self.service.shared.store.snapshot()) else { return };
        let Ok(Some(used)) = paid_order(&snapshot, transfer.from, OrderKind::Payment, order) else { return };
        let first = self.first_payment(transfer.from, order, &used);
        let Some(paid) = used.paid.map(|paid| paid.details).or_else(|| details_of(first.as_ref()?)) else { return };
        let amount = match transfer.amount {
            TransferAmount::Exact(amount) => amount,
            TransferAmount::UpTo { min, max } => paid.amount.max(min).min(max),
            TransferAmount::AllBut(_) => paid.amount,
        };
        let wanted = Details {
            counterparty: transfer.to,
            collected_for: None,
            asset: transfer.asset,
            amount,
            end_to_end_id: transfer.end_to_end_id.clone().unwrap_or_default(),
            remittance: remittance_digest(transfer.remittance.as_ref().map(|text| text.as_str())),
        };
        let renamed = |name: String| if name == "counterparty" { "payee".to_owned() } else { name };
        refusal.differs = Some(differences(order, &wanted, &paid).into_iter().map(renamed).collect());
        refusal.first_payment = first.map(Box::new);
    }

    fn first_payment(&mut self, payer: AccountId, order: &Order, used: &UsedKey) -> Option<PaidOrder> {
        let at = self.service.shared.store.transaction_location(&used.payment.transaction).ok()??;
        let paid = self.orders_of(payer, at.height, at.position).ok()??;
        paid.into_iter().find(|paid| paid.run == order.run.as_str() && paid.id == order.id.as_str())
    }
}

fn details_of(paid: &PaidOrder) -> Option<Details> {
    Some(Details {
        counterparty: paid.payee.parse().ok()?,
        collected_for: None,
        asset: paid.asset.parse().ok()?,
        amount: Amount::new(paid.amount.0),
        end_to_end_id: paid.end_to_end_id.as_deref().unwrap_or_default().parse().ok()?,
        remittance: remittance_digest(paid.remittance.as_deref()),
    })
}
