//! The payments of a transaction that leave its ledger: to proxy accounts, or as deposits.
//!
//! The receipt only shows that the payer was debited, so a command reports success only once the gateway says `settled`.

use crate::failure::{Exit, Failure};
use crate::feedback;
use crate::gift_claims::Claim;
use crate::statuses;
use serde::Serialize;
use std::collections::BTreeSet;
use std::time::Duration;
use syndic_client::api::booking::{BOOKINGS_LIMIT_MAX, BookingsQuery};
use syndic_client::api::gateway::{GatewayInfo, OutboundId};
use syndic_client::api::payment_record::{PAYMENTS, PaymentPage};
use syndic_client::api::payment_status::PaymentStatus;
use syndic_client::api::reason::{PAID_BEFORE, Reason};
use syndic_client::api::review::Finding;
use syndic_client::api::text::DigestText;
use syndic_client::api::transaction::{Direction, Posting, TransactionState, TransactionStatus};
use syndic_client::client::{Client, ClientError};
use syndic_client::interbank::private_ledger::{position_account, suspense_account};
use syndic_client::outbound::Delivery;
use syndic_rules::quoting;
use syndic_types::account::AccountId;
use syndic_types::families::{direct, fx, mandate, payment_order, payment_return, standing_order};
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::payment_record::PaymentRecordId;
use syndic_types::transaction::TransactionId;

/// How long to try opening a proxy account that may exist already.
const OPENING_PATIENCE: Duration = Duration::from_secs(10);
/// How long to search the suspense account for returned payments.
const SUSPENSE_PATIENCE: Duration = Duration::from_secs(10);

/// A payer and a payee.
type Parties = (AccountId, AccountId);

/// The payments that an instruction makes at once, in the order of their parts.
fn paid_by(instruction: &Instruction) -> Vec<Parties> {
    match instruction {
        Instruction::Transfer(transfer) => vec![(transfer.from, transfer.to)],
        Instruction::Split { from, parts, .. } => parts.iter().map(|part| (*from, part.to)).collect(),
        Instruction::PaymentReturn(own) if !matches!(own.action, payment_return::Action::Recall) => {
            vec![(own.original.payee, own.original.payer)]
        }
        Instruction::Fx(own) => match &**own {
            fx::Instruction::Pay { from, to, .. } => vec![(*from, *to)],
            _ => Vec::new(),
        },
        _ => Vec::new(),
    }
}

/// The parties of the standing order or mandate that an instruction creates.
fn scheduled_by(instruction: &Instruction) -> Option<Parties> {
    match instruction {
        Instruction::StandingOrder(own) => match &own.action {
            standing_order::Action::Create(terms) => Some((own.order.payer, terms.payee)),
            _ => None,
        },
        Instruction::PaymentOrder(own) => {
            let payment_order::Instruction::CreateDated { order, terms, .. } = &**own;
            Some((order.payer, terms.payee))
        }
        Instruction::Mandate(own) => match &**own {
            mandate::Instruction::Mandate(id, mandate::Action::Grant(..)) => Some((id.payer, id.creditor)),
            _ => None,
        },
        _ => None,
    }
}

/// The instruction, part and settlement account of the deposit that the instruction at an index makes.
fn deposit_of((index, instruction): (u8, &Instruction)) -> Option<(u8, u16, AccountId)> {
    let Instruction::Direct(own) = instruction else { return None };
    match **own {
        direct::Instruction::Deposit { payee, .. } => Some((index.checked_sub(1)?, 0, payee)),
        _ => None,
    }
}

fn parties_of(instructions: &[Instruction]) -> Vec<Parties> {
    instructions.iter().flat_map(|each| paid_by(each).into_iter().chain(scheduled_by(each))).collect()
}

/// Whether a customer pays an account with the number of a position or suspense account.
pub(crate) fn pays_internal_account(payer: AccountId, payee: AccountId) -> bool {
    let is_internal =
        |own: AccountId| [position_account(own.institution), suspense_account(own.institution)].contains(&own);
    is_internal(payee) && !is_internal(payer)
}

/// The instructions whose payees only the ledger knows, such as a refund or an escrow, and that may have paid another bank.
fn unforeseen(instructions: &[Instruction], postings: &[Posting]) -> BTreeSet<u8> {
    let is_foreseen = |index: u8| instructions.get(usize::from(index)).is_some_and(|own| !paid_by(own).is_empty());
    let bank_of = |posting: &Posting| posting.account.as_deref()?.parse::<AccountId>().ok().map(|own| own.institution);
    let debits = postings.iter().filter(|own| own.direction == Direction::Debit && own.account.is_some());
    let mut indexes: BTreeSet<u8> = debits.map(|debit| debit.instruction).collect();
    indexes.retain(|index| {
        let own = || postings.iter().filter(|posting| posting.instruction == *index);
        let banks: BTreeSet<_> = own().filter_map(bank_of).collect();
        // A credential may see the debit alone.
        !is_foreseen(*index) && (banks.len() > 1 || own().all(|posting| posting.direction == Direction::Debit))
    });
    indexes
}

/// The payments to other banks that some instructions of an applied transaction made, from the node's payment records.
async fn discover(
    client: &Client,
    transaction: TransactionId,
    indexes: &BTreeSet<u8>,
) -> Result<Vec<Delivery>, String> {
    if indexes.is_empty() {
        return Ok(Vec::new());
    }
    let Some(gateway) = client.gateway().await.map_err(|error| error.to_string())? else { return Ok(Vec::new()) };
    let wanted = Some(DigestText(transaction.0));
    let limit = Some(BOOKINGS_LIMIT_MAX);
    let query = BookingsQuery { transaction: wanted, limit, ..BookingsQuery::default() };
    let page: PaymentPage = client.fetch(PAYMENTS, &query).await.map_err(|error| error.to_string())?;
    if page.payments.is_empty() {
        return Err("the node does not list its payments".to_owned());
    }
    let mut deliveries = Vec::new();
    for record in &page.payments {
        // The gateway's own bookings go to no other bank.
        if record.originator.as_ref().is_some_and(|payer| gateway.is_proxy(payer.0)) {
            return Ok(Vec::new());
        }
        if let Some(payee) = record.beneficiary.as_ref().filter(|payee| gateway.is_proxy(payee.0)) {
            let id = record.record_id().ok_or("the node gave a malformed payment id")?;
            deliveries
                .extend(indexes.contains(&id.instruction.instruction).then(|| Delivery::new(OutboundId(id), payee.0)));
        }
    }
    Ok(deliveries)
}

/// The proxy accounts that some instructions pay.
#[derive(Debug, Default)]
pub struct Proxies {
    /// Also those of standing orders.
    parties: Vec<Parties>,
    /// The instruction, part and payee of each payment that is made at once.
    payments: Vec<(u8, u16, AccountId)>,
    claims: Vec<Claim>,
    /// The payee of a deposit, of which the ledger shows only the bank.
    pub sealed_payee: Option<AccountId>,
}

impl Proxies {
    /// Asks the node which of the payees are at other banks.
    pub async fn of(client: &Client, instructions: &[Instruction]) -> Result<Self, Failure> {
        let payments: Vec<_> = (0..=u8::MAX).zip(instructions).filter_map(deposit_of).collect();
        if !payments.is_empty() {
            return Ok(Self { payments, ..Self::default() });
        }
        let gateway = client.gateway_for(&parties_of(instructions)).await?;
        let claims = Claim::all_of(client, instructions).await?;
        Ok(Self { claims, ..gateway.map(|gateway| Self::at(&gateway, instructions)).unwrap_or_default() })
    }

    fn at(gateway: &GatewayInfo, instructions: &[Instruction]) -> Self {
        let mut parties = parties_of(instructions);
        // Only the gateway debits a proxy account, and its own bookings go to no other bank.
        if parties.iter().any(|(payer, _)| gateway.is_proxy(*payer)) {
            return Self::default();
        }
        parties.retain(|(_, payee)| gateway.is_proxy(*payee));
        let mut payments = Vec::new();
        for (index, instruction) in (0..=u8::MAX).zip(instructions) {
            for (part, (_, payee)) in (0..=u16::MAX).zip(paid_by(instruction)) {
                payments.extend(gateway.is_proxy(payee).then_some((index, part, payee)));
            }
        }
        Self { parties, payments, ..Self::default() }
    }

    /// Opens those that do not exist. A payment to an open one needs no gateway to be accepted.
    pub async fn open(&self, client: &Client, timeout: Duration) -> Result<(), Failure> {
        for &(payer, payee) in &self.parties {
            let Err(error) = client.account(&payee.to_string()).await else { continue };
            match error.problem().map(|problem| problem.status) {
                Some(404) => {
                    client
                        .confirm_payee(payer, payee, None, timeout)
                        .await
                        .map_err(|error| not_opened(error.into()))?;
                    feedback::note(format_args!(
                        "note:  {payee} is a new payee outside this ledger; `syndic payee add --name` checks a payee's name"
                    ));
                }
                // The credential may not read the account. If it is missing, the ledger refuses the payment.
                Some(401 | 403) => {
                    if let Err(error) = client.confirm_payee(payer, payee, None, timeout.min(OPENING_PATIENCE)).await {
                        feedback::note(format_args!("warning: cannot add the payee {payee}: {error}"));
                    }
                }
                _ => return Err(error.into()),
            }
        }
        Ok(())
    }

    /// The same payment, as an earlier transaction made it with the instruction at this index.
    pub fn move_to(&mut self, instruction: u8) {
        self.payments.iter_mut().for_each(|(index, ..)| *index = instruction);
    }

    /// Waits for the outcomes of the payments that an applied transaction made with these instructions and postings.
    pub async fn follow(
        &self,
        client: &Client,
        transaction: TransactionId,
        (instructions, postings): (&[Instruction], &[Posting]),
        timeout: Duration,
    ) -> Outbound {
        let mut deliveries = self.deliveries(transaction);
        let mut doubt = None;
        let mut others = unforeseen(instructions, postings);
        others.retain(|index| self.claims.iter().all(|claim| claim.index != *index));
        match discover(client, transaction, &others).await {
            Ok(found) => deliveries.extend(found),
            Err(reason) => doubt = Some(reason),
        }
        client.await_deliveries(&mut deliveries, timeout).await;
        for claim in &self.claims {
            deliveries.push(claim.follow(client, transaction, timeout).await);
        }
        let mut held = BTreeSet::new();
        if deliveries.iter().any(Delivery::is_returned) {
            held = tokio::time::timeout(SUSPENSE_PATIENCE, in_suspense(client, &deliveries)).await.unwrap_or_default();
        }
        let returns = (0..=u8::MAX).zip(instructions).filter(|(_, own)| matches!(own, Instruction::PaymentReturn(_)));
        Outbound { transaction, deliveries, doubt, held, returns: returns.map(|(index, _)| index).collect() }
    }

    fn deliveries(&self, transaction: TransactionId) -> Vec<Delivery> {
        let delivery = |&(instruction, part, payee): &(u8, u16, AccountId)| {
            let instruction = PaymentId { transaction, instruction };
            Delivery::new(OutboundId(PaymentRecordId { instruction, part }), self.sealed_payee.unwrap_or(payee))
                .through(payee)
        };
        self.payments.iter().map(delivery).collect()
    }
}

/// The ids of those of some returned payments that are known to be in suspense.
async fn in_suspense(client: &Client, deliveries: &[Delivery]) -> BTreeSet<String> {
    let returned = deliveries.iter().filter(|each| each.is_returned());
    let ids: BTreeSet<PaymentId> = returned.map(|each| each.payment.0.instruction).collect();
    let all = statuses::of(client, ids, true).await.unwrap_or_default().payments;
    all.into_iter().filter(|each| each.status == PaymentStatus::InSuspense).filter_map(|each| each.id).collect()
}

/// How to find the right id, if one names no payment to another bank.
pub fn id_hint(payment: OutboundId) -> String {
    format!(
        "`syndic tx {}` lists the ids of the transaction's payments to other banks",
        payment.0.instruction.transaction
    )
}

/// Adds that hint if a node says that it has no such payment.
pub fn with_id_hint(error: ClientError, payment: OutboundId) -> Failure {
    let is_unknown =
        error.problem().is_some_and(|problem| problem.status == 404 && problem.instance == Some(payment.to_string()));
    if is_unknown { Failure::from(error).hint(id_hint(payment)) } else { error.into() }
}

/// The failure of a command that could not open a proxy account, and so sent nothing.
pub(crate) fn not_opened(failure: Failure) -> Failure {
    let exit = if failure.exit == Exit::Usage { Exit::Usage } else { Exit::Unreachable };
    Failure::new(exit, format!("cannot add a payee at another bank: {}; no new payment was made", failure.error))
        .hint("a first payment needs the bank's gateway; correct the cause and run the command again")
        .code("payee_not_added")
}

/// The outcomes of a transaction's payments to other banks.
#[derive(Debug)]
pub struct Outbound {
    transaction: TransactionId,
    deliveries: Vec<Delivery>,
    /// Why it is not known whether the transaction made further ones.
    doubt: Option<String>,
    /// The ids of the payments that are known to be in suspense.
    held: BTreeSet<String>,
    /// The instructions that return a payment.
    returns: BTreeSet<u8>,
}

/// One of them, for programs.
#[derive(Serialize)]
pub struct Listed {
    payment: String,
    payee: String,
    /// `settled`, `returned` or `pending`.
    state: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    reason_code: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    uetr: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    shared_transaction: Option<String>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_in_suspense: bool,
}

fn state_of(delivery: &Delivery) -> &'static str {
    match (delivery.is_pending(), delivery.is_returned()) {
        (true, _) => "pending",
        (false, true) => "returned",
        (false, false) => "settled",
    }
}

impl Listed {
    pub fn of(delivery: &Delivery) -> Self {
        let answer = delivery.answer.as_ref();
        Self {
            payment: delivery.payment.to_string(),
            payee: delivery.payee.to_string(),
            state: state_of(delivery),
            reason_code: delivery.reason().map(String::from),
            uetr: answer.and_then(|answer| answer.uetr.clone()),
            shared_transaction: answer.and_then(|answer| answer.shared_transaction.as_ref()).map(|id| id.0.to_string()),
            is_in_suspense: false,
        }
    }
}

impl Outbound {
    /// Waits for the outcomes of the payments of any transaction. One that was not applied has none.
    pub async fn of(
        client: &Client,
        transaction: TransactionId,
        status: &TransactionStatus,
        timeout: Duration,
    ) -> Result<Self, Failure> {
        // All instructions or none, because their indexes name the payments.
        let content = status.content.iter().filter(|_| status.state == TransactionState::Applied);
        let read = content.flat_map(|content| &content.instructions).map(|fields| Instruction::try_from(fields).ok());
        let instructions: Vec<Instruction> = read.collect::<Option<Vec<_>>>().unwrap_or_default();
        let proxies = Proxies::of(client, &instructions).await?;
        Ok(proxies.follow(client, transaction, (instructions.as_slice(), status.postings.as_slice()), timeout).await)
    }

    /// `pending` if any payment is or may be, or else `returned` if any is.
    pub fn unsettled(&self) -> Option<&'static str> {
        if self.doubt.is_some() {
            return Some("pending");
        }
        ["pending", "returned"].into_iter().find(|state| self.deliveries.iter().any(|each| state_of(each) == *state))
    }

    /// The ids of the payments that were settled.
    pub fn settled(&self) -> Vec<PaymentRecordId> {
        self.deliveries.iter().filter(|each| state_of(each) == "settled").map(|each| each.payment.0).collect()
    }

    pub fn listed(&self) -> Vec<Listed> {
        self.deliveries.iter().map(|each| Listed { is_in_suspense: self.is_held(each), ..Listed::of(each) }).collect()
    }

    /// What the node has found about them, such as why one was returned.
    pub fn findings(&self) -> Vec<Finding> {
        self.deliveries.iter().flat_map(|each| &each.answer).flat_map(|answer| answer.findings.clone()).collect()
    }

    fn is_held(&self, delivery: &Delivery) -> bool {
        delivery.is_returned() && self.held.contains(&delivery.payment.to_string())
    }

    fn describe(&self, delivery: &Delivery) -> String {
        format!("{delivery}{}", if self.is_held(delivery) { ", and is in suspense" } else { "" })
    }

    /// What to do about a returned payment. A customer's credential cannot see the suspense account.
    fn advice(&self, returned: &Delivery) -> String {
        let place = if self.is_held(returned) {
            "its amount has not reached the payer: ask the bank to release it from its suspense account"
        } else {
            "its amount goes back to the payer, or to the bank's suspense account if the payer's account cannot take it"
        };
        let again = if returned.reason() == Some(Reason::AM05) {
            PAID_BEFORE
        } else if self.returns.contains(&returned.payment.0.instruction.instruction) {
            if self.is_held(returned) {
                "if it is still owed, ask the bank to settle it with the other bank"
            } else {
                "to send it again, repeat `syndic return`, with a new idempotency key if it had one"
            }
        } else {
            "to pay it again, use a new order id or idempotency key"
        };
        format!("{place}; {again}")
    }

    /// A line for each payment, each after a line break.
    pub fn text(&self) -> String {
        let lines: Vec<String> = self
            .deliveries
            .iter()
            .map(|each| format!("\npayment {} to {}: {}", each.payment, each.payee, self.describe(each)))
            .collect();
        lines.concat()
    }

    /// Fails unless every payment is settled. The command's answer has listed them.
    pub fn verdict(&self, node: &str) -> Result<(), Failure> {
        let wait = || {
            let transaction = self.transaction;
            let node = quoting::word(node);
            format!("do not pay it again; `syndic tx {transaction} --wait 30 --node {node}` waits for its outcome")
        };
        let failure = if let Some(pending) = self.deliveries.iter().find(|each| each.is_pending()) {
            let error = format!("the payer is debited, and the payment to {} is {pending}", pending.payee);
            Failure::new(Exit::Unknown, error).code("payment_pending").hint(wait())
        } else if let Some(doubt) = &self.doubt {
            let error =
                format!("the transaction is applied, but it may have a pending payment to another bank: {doubt}");
            Failure::new(Exit::Unknown, error).code("payment_pending").hint(wait())
        } else if let Some(returned) = self
            .deliveries
            .iter()
            .filter(|each| each.is_returned())
            .min_by_key(|each| (each.reason() != Some(Reason::AM05), !self.is_held(each)))
        {
            Failure::new(Exit::Refused, format!("the payment to {} was {}", returned.payee, self.describe(returned)))
                .code("payment_returned")
                .hint(self.advice(returned))
        } else {
            return Ok(());
        };
        Err(failure.answered())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_client::api::gateway::{OutboundPayment, OutboundState};
    use syndic_client::api::number::Whole;
    use syndic_types::codec::List;
    use syndic_types::instruction::{Share, SplitPart};
    use syndic_types::numbers::Amount;

    fn account(code: &str) -> AccountId {
        AccountId { institution: code.parse().unwrap(), number: 1.into() }
    }

    fn split(from: &str, payees: &[&str]) -> Instruction {
        let parts: Vec<SplitPart> = payees.iter().map(|to| SplitPart { to: account(to), share: Share::Rest }).collect();
        let asset = "DEM".parse().unwrap();
        let amount = Amount::new(9);
        Instruction::Split { from: account(from), asset, amount, parts: List::try_from(parts).unwrap() }
    }

    /// The payments to CD and EF from a ledger of AB.
    fn deliveries(instructions: &[Instruction]) -> Vec<Delivery> {
        let gateway = GatewayInfo::new(account("AB").institution, ["CD", "EF"].map(|code| account(code).institution));
        Proxies::at(&gateway, instructions).deliveries("11".repeat(32).parse().unwrap())
    }

    #[test]
    fn only_a_customers_credits_to_proxy_accounts_are_awaited() {
        let found =
            deliveries(&[Instruction::AccountClose { account: account("AB") }, split("AB", &["CD", "GH", "EF"])]);
        let ids: Vec<String> = found.iter().map(|each| each.payment.to_string().split_off(64)).collect();
        assert_eq!(ids, [":1.0", ":1.2"]);
        assert!(deliveries(&[split("AB", &["CD"]), split("CD", &["AB"])]).is_empty());
    }

    #[test]
    fn the_node_is_asked_about_a_debit_whose_payee_is_unknown_and_may_be_at_another_bank() {
        let posting = |instruction: u8, direction: Direction, code: Option<&str>| Posting {
            instruction,
            account: code.map(|code| account(code).to_string()),
            asset: "DEM".to_owned(),
            amount: Whole(1),
            direction,
            after: Whole(0),
        };
        // A split, a payment to another bank, one within the bank, a burn, and a debit whose credit is hidden.
        let mut postings = Vec::new();
        for (index, payee) in [(0, Some("CD")), (1, Some("CD")), (2, Some("AB")), (3, None)] {
            postings.extend([posting(index, Direction::Debit, Some("AB")), posting(index, Direction::Credit, payee)]);
        }
        postings.push(posting(4, Direction::Debit, Some("AB")));
        assert_eq!(unforeseen(&[split("AB", &["CD"])], &postings), BTreeSet::from([1, 4]));
        assert_eq!(unforeseen(&[], &postings), BTreeSet::from([0, 1, 4]));
    }

    fn outcome(deliveries: Vec<Delivery>) -> Outbound {
        let transaction = "11".repeat(32).parse().unwrap();
        Outbound { transaction, deliveries, doubt: None, held: BTreeSet::new(), returns: BTreeSet::new() }
    }

    #[test]
    fn only_an_id_that_names_no_payment_gets_the_hint_to_list_them() {
        use syndic_client::api::problem::{Problem, ProblemKind};
        let id = deliveries(&[split("AB", &["CD"])])[0].payment;
        let hint = |problem: Problem| with_id_hint(ClientError::Problem(Box::new(problem)), id).hint;
        let not_found = Problem::new(ProblemKind::NotFound, "");
        assert!(hint(not_found.clone().with_instance(id.to_string())).unwrap().starts_with("`syndic tx 1111"));
        assert_eq!(hint(not_found), None);
    }

    #[test]
    fn the_hint_says_where_a_returned_amount_is_and_how_to_send_it_again() {
        let mut found = deliveries(&[split("AB", &["CD"])]);
        let asset = "DEM".parse().unwrap();
        let amount = Amount::new(1);
        let mut answer = OutboundPayment::queued(found[0].payment, account("AB"), found[0].payee, asset, amount);
        answer.state = OutboundState::Returned;
        answer.uetr = Some("uetr".to_owned());
        found[0].answer = Some(answer);
        let mut outbound = outcome(found);
        let hint = |own: &Outbound| own.verdict("node").unwrap_err().hint.unwrap();
        assert!(hint(&outbound).contains("goes back to the payer") && hint(&outbound).contains("new order id"));
        outbound.returns.insert(0);
        assert!(hint(&outbound).contains("repeat `syndic return`") && !hint(&outbound).contains("new order id"));
        outbound.held.insert(outbound.deliveries[0].payment.to_string());
        assert!(hint(&outbound).contains("has not reached the payer") && outbound.text().ends_with("in suspense"));
        assert!(outbound.listed()[0].is_in_suspense);
        outbound.deliveries[0].answer.as_mut().unwrap().reason_code = Some("AM05".to_owned());
        assert!(hint(&outbound).ends_with(PAID_BEFORE));
        outbound.returns.clear();
        assert!(hint(&outbound).ends_with(PAID_BEFORE) && !hint(&outbound).contains("new order id"));
    }

    #[test]
    fn a_command_succeeds_only_if_every_payment_is_settled() {
        use OutboundState::{Queued, Returned, Sent, Settled};
        for (states, expected) in [
            ([Some(Settled), Some(Settled)], None),
            ([Some(Settled), Some(Returned)], Some((Exit::Refused, "returned"))),
            ([Some(Returned), Some(Sent)], Some((Exit::Unknown, "pending"))),
            ([Some(Queued), Some(Settled)], Some((Exit::Unknown, "pending"))),
            ([Some(Settled), None], Some((Exit::Unknown, "pending"))),
        ] {
            let mut found = deliveries(&[split("AB", &["CD", "EF"])]);
            for (delivery, state) in found.iter_mut().zip(states) {
                let Some(state) = state else { continue };
                let asset = "DEM".parse().unwrap();
                let amount = Amount::new(1);
                let mut answer =
                    OutboundPayment::queued(delivery.payment, account("AB"), delivery.payee, asset, amount);
                answer.state = state;
                delivery.answer = Some(answer);
            }
            let outbound = outcome(found);
            let exit = outbound.verdict("http://127.0.0.1:7100").err().map(|failure| failure.exit);
            assert_eq!((exit, outbound.unsettled()), expected.unzip(), "{states:?}");
        }
    }
}
