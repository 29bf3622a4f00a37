//! The one plan for every refund: of an order or a payment, however it was paid, and on whichever ledger.
//!
//! - each part goes back to where it came from;
//! - a key makes one refund, and its plan then says whether that has arrived;
//! - a refund that came back from another bank is sent again, instead of being made a second time;
//! - words about a customer in a bank's own books are never in the instructions.

use super::ledger_lines::Content;
use super::refund_keys::Keys;
use super::refund_parts::{MoneyLeft, Parts, Reason};
use super::{invalid, orders};
use crate::Service;
use crate::access::caller::{Caller, Scope};
use crate::banks::locations::shared_account;
use crate::failure::{Failure, parsed};
use crate::history::missing::missing_history;
use crate::objects::vouchers::asset_of;
use crate::source::NodeSource;
use crate::state::ledger_view::LedgerView;
use crate::statuses::tracking::Tracker;
use std::sync::Arc;
use syndic_api_schema::families::idempotency::CONFLICT;
use syndic_api_schema::instruction::InstructionFields;
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_api_schema::payment_status::PaymentStatus;
use syndic_api_schema::tenders::{RefundDelivery, RefundPlan, RefundPlanStatus, RefundQuery};
use syndic_api_schema::text::{AccountText, DigestText};
use syndic_rules::findings;
use syndic_rules::returns::Deliveries;
use syndic_rules::review::readers_of_words;
use syndic_rules::source::Error;
use syndic_rules::tenders::{refundable, share_refund, sort_for_refund};
use syndic_types::account::AccountId;
use syndic_types::codec::{self, List};
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::Amount;
use syndic_types::payment_record::Payment;
use syndic_types::signature::PublicKey;
use syndic_types::transaction::{INSTRUCTIONS_MAX, TransactionId};

/// The codes of a refund that cannot be made. The ledger refuses with the first three too.
pub(super) const TOO_LATE: &str = "return_too_late";
const ALL_RETURNED: &str = "already_returned";
const TOO_MUCH: &str = "return_exceeds_payment";
const SPLITS: &str = "refund_splits_voucher";
const NOT_PAID: &str = "order_not_paid";
/// The ledger's code for a return to an account that is closed.
pub(super) const CLOSED: &str = "account_closed";

const SEE_WORK_LIST: &str = "the list of exceptions says whether it is still owed";

/// A plan, and what its entrances need beside the JSON.
#[derive(Default)]
pub(super) struct Planned {
    pub(super) plan: RefundPlan,
    pub(super) instructions: Vec<Instruction>,
}

impl Planned {
    fn refuse(mut self, status: RefundPlanStatus, code: &str, message: String) -> Self {
        (self.plan.status, self.plan.code, self.plan.message) = (status, Some(code.to_owned()), Some(message));
        self
    }
}

pub(super) fn unknown_payment() -> Failure {
    Failure::not_found("payment: there is no such payment that this account can give back")
        .with_field("payment")
        .with_hint("GET /v1/payments lists an account's payments with their ids")
}

/// The transaction of a payment's id, and the one payment to a payee that the id names in full or by its beginning.
pub(super) fn find(
    service: &Service,
    id: &str,
    is_payee: impl Fn(AccountId) -> bool,
) -> Result<(Content, Option<Payment>), Failure> {
    let transaction = id.split(':').next().unwrap_or_default().parse();
    let transaction = transaction
        .map_err(|_| invalid("payment", "expected TRANSACTION, TRANSACTION:INDEX or TRANSACTION:INDEX.PART"))?;
    let Some(content) = Content::read(service, transaction)? else {
        let may_lack = missing_history(&service.shared.store)?.is_some() || service.locate(&transaction)?.is_some();
        return Err(if may_lack { Error::MissingHistory.into() } else { unknown_payment() });
    };
    let is_meant = |each: &&Payment| {
        let is_named =
            each.id.to_string().strip_prefix(id).is_some_and(|rest| rest.is_empty() || rest.starts_with([':', '.']));
        is_named && each.original(content.time).is_some_and(|original| is_payee(original.payee))
    };
    let found: Vec<&Payment> = content.payments.iter().filter(is_meant).collect();
    if found.len() > 1 {
        let ids: Vec<String> = found.iter().map(|each| each.id.to_string()).collect();
        return Err(invalid("payment", format_args!("name one of these payments: {}", ids.join(", "))));
    }
    let payment = found.first().copied().cloned();
    Ok((content, payment))
}

/// The parts of what a query means; none for an order that no payment has paid.
fn parts_of(service: &Service, scope: &Scope, query: &RefundQuery) -> Result<Option<Parts>, Failure> {
    let shop = query.account.0;
    let id = match (&query.order, &query.payment) {
        (Some(order), None) => orders::read_order(service, scope, shop, order, None)?.payment,
        (None, Some(payment)) => Some(payment.clone()),
        _ => return Err(invalid("payment", "give either `order` or `payment`")),
    };
    let Some(id) = id else { return Ok(None) };
    let (content, payment) = find(service, &id, |payee| payee == shop)?;
    let paying = payment.as_ref().map(|own| own.id.instruction).or_else(|| id.parse::<PaymentId>().ok());
    let parts = match (query.only_payment, paying) {
        (Some(true), _) => payment.map(|payment| Parts::alone(service, &content, &payment)).transpose()?.flatten(),
        (_, Some(paying)) => Parts::of(service, shop, &content, (paying, payment.as_ref()))?,
        (_, None) => None,
    };
    parts.ok_or_else(unknown_payment).map(Some)
}

/// The returns of a payment from another bank; none for a payer on this ledger.
pub(super) async fn deliveries(source: &NodeSource, money: Option<&MoneyLeft>) -> Result<Option<Deliveries>, Failure> {
    let Some(money) = money else { return Ok(None) };
    Ok(Deliveries::of(source, &money.original, money.part).await?)
}

/// Says what to send to refund all or some of an order or a payment, or what became of the refund that a key has made.
pub async fn plan_refund(service: Arc<Service>, caller: Caller, query: RefundQuery) -> Result<RefundPlan, Failure> {
    plan(service, caller, query).await.map(|planned| planned.plan)
}

pub(super) async fn plan(service: Arc<Service>, caller: Caller, query: RefundQuery) -> Result<Planned, Failure> {
    let planned = read_and_decide(service.clone(), caller.clone(), query.clone()).await?;
    // A refund that came back after its deliveries were read has a status, but no reason yet.
    if planned.plan.delivery == Some(RefundDelivery::Returned) && planned.plan.reason_code.is_none() {
        return read_and_decide(service, caller, query).await;
    }
    Ok(planned)
}

async fn read_and_decide(service: Arc<Service>, caller: Caller, query: RefundQuery) -> Result<Planned, Failure> {
    if query.key_date.is_some() && query.idempotency_key.is_none() {
        return Err(invalid("key_date", "it needs `idempotency_key`"));
    }
    // The key is read last: a refund that is applied in between then shows as done, and not as too much.
    let (scope, asked) = (caller.scope.clone(), query.clone());
    let Some(parts) = service.long_read(move |service| parts_of(service, &scope, &asked)).await? else {
        let message = "no payment has paid this order".to_owned();
        return Ok(Planned::default().refuse(RefundPlanStatus::TooMuch, NOT_PAID, message));
    };
    let source = NodeSource::new(service.clone(), caller.clone());
    let mut plan = RefundPlan::default();
    let reason = reason_of(&source, &query, &parts, &mut plan).await?;
    let deliveries = deliveries(&source, parts.money.as_ref()).await?;
    let refund = Refund { query, parts, reason, deliveries };
    service.long_read(move |service| refund.decide(service, &caller.scope, plan)).await
}

/// The reason that the instructions state. The plan says what to do with words that cannot be there.
async fn reason_of(
    source: &NodeSource,
    query: &RefundQuery,
    parts: &Parts,
    plan: &mut RefundPlan,
) -> Result<Reason, Failure> {
    let code = query.reason_code.clone().map(|code| code.0).unwrap_or_default();
    let words = query.reason.clone().map(|words| words.0).unwrap_or_default();
    if query.has_reason != Some(true) && words.as_str().is_empty() {
        return Ok((code, words));
    }
    let signers = query.signers.as_deref().unwrap_or_default().split(',').filter(|key| !key.is_empty());
    let signers = signers.map(|key| parsed::<PublicKey>("signers", key)).collect::<Result<Vec<_>, _>>()?;
    plan.is_reason_public = Some(true);
    let Some(MoneyLeft { original, .. }) = &parts.money else { return Ok((code, words)) };
    let Some(readers) = readers_of_words(source, original, false, &signers).await? else { return Ok((code, words)) };
    plan.is_reason_public = Some(false);
    // A caller that sends the words here does not seal them.
    if readers.is_empty() || query.has_reason != Some(true) {
        plan.findings.push(findings::words_left_out(original.payer.institution));
    } else {
        plan.readers = readers;
    }
    Ok((code, Default::default()))
}

/// A request, with the facts that decide it.
struct Refund {
    query: RefundQuery,
    parts: Parts,
    reason: Reason,
    deliveries: Option<Deliveries>,
}

impl Refund {
    fn decide(mut self, service: &Service, scope: &Scope, mut plan: RefundPlan) -> Result<Planned, Failure> {
        plan.payment = Some(self.parts.id.to_string());
        plan.asset = self.parts.asset.to_string();
        plan.decimals = asset_of(service, self.parts.asset)?.decimals;
        plan.refundable = Whole(refundable(&self.parts.all));
        plan.returns = self.parts.money.as_ref().map(|money| money.sequence);
        let payer = self.parts.money.as_ref().map(|money| AccountText(money.original.payer));
        plan.remote_payee = payer.filter(|_| self.deliveries.is_some());
        let keys = Keys::of(&self.query, &self.parts);
        let claims = keys.as_ref().map(|keys| keys.claims(&self.reason)).unwrap_or_default();
        let has_hidden_words = plan.is_reason_public == Some(false);
        let first = keys
            .map(|keys| keys.first_use(service, (&self.reason, has_hidden_words), self.deliveries.as_ref()))
            .transpose()?
            .flatten();
        let mut planned = Planned { plan, instructions: claims };
        planned = match first {
            Some((first, is_same)) => self.repeated(service, scope, planned, first, is_same)?,
            None => self.share(planned),
        };
        if let Some(MoneyLeft { original, .. }) = &self.parts.money
            && planned.plan.status == RefundPlanStatus::Ready
            && shared_account(&LedgerView::of(service)?, original.payer)?.is_some_and(|payer| payer.has_moved)
        {
            let message = format!(
                "account {} is closed, because its holder has moved to its bank's own books, where no refund reaches it: pay the \
                 amount to the same account id with a transfer",
                original.payer
            );
            self.parts.all.iter_mut().for_each(|part| part.amount = Whole(0));
            planned = planned.refuse(RefundPlanStatus::TooMuch, CLOSED, message);
        }
        if planned.plan.status == RefundPlanStatus::Ready {
            planned.plan.instructions = planned.instructions.iter().map(InstructionFields::from).collect();
            let list = List::<Instruction, INSTRUCTIONS_MAX>::try_from(planned.instructions.clone()).ok();
            planned.plan.encoded = list.map(|list| hex::encode(codec::encode(&list)));
        }
        sort_for_refund(&mut self.parts.all);
        planned.plan.parts = self.parts.all;
        Ok(planned)
    }

    /// The answer if a transaction has used the key.
    fn repeated(
        &self,
        service: &Service,
        scope: &Scope,
        mut planned: Planned,
        first: TransactionId,
        is_same: bool,
    ) -> Result<Planned, Failure> {
        planned.plan.transaction = Some(DigestText(first.0));
        if !is_same {
            let message = format!("transaction {first} has used this idempotency key for another request");
            return Ok(planned.refuse(RefundPlanStatus::KeyConflict, CONFLICT, message));
        }
        let plan = &mut planned.plan;
        let (delivery, message) = match self.deliveries.as_ref().map(|all| all.failure_of(first)) {
            Some(Some(back)) => {
                let finding = findings::after_failed_return(back.reason_code.as_deref());
                let message = format!(", but {}; the amount came back as the payment {}", finding.message, back.id);
                plan.reason_code.clone_from(&back.reason_code);
                plan.findings.push(finding);
                (RefundDelivery::Returned, message)
            }
            Some(None) => match status_of_return(service, scope, first)? {
                PaymentStatus::Paid | PaymentStatus::Recalled => (RefundDelivery::Delivered, String::new()),
                PaymentStatus::Returned | PaymentStatus::InSuspense => {
                    (RefundDelivery::Returned, format!(", but it came back from the other bank; {SEE_WORK_LIST}"))
                }
                _ => (RefundDelivery::Pending, ", and the customer's bank has not accepted it yet".to_owned()),
            },
            None => (RefundDelivery::Delivered, String::new()),
        };
        (plan.status, plan.delivery) = (RefundPlanStatus::Done, Some(delivery));
        plan.message = Some(format!("transaction {first} has made this refund{message}"));
        Ok(planned)
    }

    /// Adds the instructions of a new refund, or says why there can be none.
    fn share(&mut self, mut planned: Planned) -> Planned {
        let asked = self.query.amount.map(|amount| amount.0);
        let is_return = self.query.only_payment == Some(true);
        let (asset, decimals) = (self.parts.asset, planned.plan.decimals);
        let text = |units: u64| format!("{} {asset}", Amount::new(units).to_decimal(decimals));
        let came_back = self.deliveries.as_ref().map(Deliveries::came_back).unwrap_or_default();
        // A refund that came back can be all that is left.
        let last =
            came_back.first().filter(|_| came_back.len() == 1 && self.parts.left() == 0).map(|back| back.amount.0);
        let again = self
            .deliveries
            .as_ref()
            .and_then(|all| all.to_send_again(asked.or(last).map(Amount::new), self.query.sequence.unwrap_or(0)));
        // Without an amount, the caller takes the plan for a refund of everything.
        let leaves_some = !is_return && asked.is_none() && !came_back.is_empty() && (last.is_none() || again.is_none());
        if let Some(back) = again.filter(|_| !leaves_some) {
            planned.plan.resends = Some(back.id.to_string());
            self.parts.all.iter_mut().for_each(|part| part.amount = Whole(back.amount.get()));
            let back = MoneyLeft::whole(back);
            planned.instructions.push(back.next_return(back.left, self.reason.clone()));
            return planned;
        }
        let status = if leaves_some { RefundPlanStatus::TooMuch } else { share_refund(&mut self.parts.all, asked) };
        let (most, left) = (planned.plan.refundable.0, self.parts.left());
        let (code, mut message) = match status {
            RefundPlanStatus::Ready => {
                planned.instructions.extend(self.parts.instructions(&self.reason));
                return planned;
            }
            RefundPlanStatus::SplitsVoucher => {
                (SPLITS, format!("a voucher or a point goes back only whole: refund less, or all {}", text(most)))
            }
            _ if is_return && self.parts.all.iter().any(|part| !part.is_refundable) => {
                (TOO_LATE, "the time in which the payment could be returned has ended".to_owned())
            }
            _ if is_return && left == 0 => (ALL_RETURNED, "all of it has been returned".to_owned()),
            _ if most < left => (
                TOO_MUCH,
                format!("only {} can still be refunded: the time has ended for {}", text(most), text(left - most)),
            ),
            _ => (TOO_MUCH, format!("only {} can still be refunded", text(most))),
        };
        if let Some(back) = came_back.first() {
            let again = self.deliveries.as_ref().and_then(|all| all.to_send_again(Some(Amount::new(back.amount.0)), 0));
            let advice = if again.is_some() { "to send it again, refund that amount" } else { SEE_WORK_LIST };
            message += &format!(
                "; a refund of {} came back from the other bank as the payment {}: {advice}",
                text(back.amount.0),
                back.id
            );
        }
        planned.refuse(status, code, message)
    }
}

/// The status of the return that a transaction sent to another bank. It is pending until this node knows better.
pub(super) fn status_of_return(
    service: &Service,
    scope: &Scope,
    transaction: TransactionId,
) -> Result<PaymentStatus, Failure> {
    let made = Tracker::new(service, scope)?.gross_payments(transaction, false)?;
    let sent = made.iter().find(|each| each.payment.kind == PaymentRecordKind::Return);
    Ok(sent.map_or(PaymentStatus::Pending, |each| each.payment.status))
}
