//! Orders that the ledger has paid: what it moved for them, and how that compares with what is asked for now.
//!
//! An order is paid once, as it was first asked for. Whoever repeats it is told so; whoever repeats it with another
//! content is told what was paid, and is never led to pay a second time.

use crate::assets::AssetBook;
use crate::failure::{Exit, Failure, NEW_ID_HINT};
use crate::statuses::Unreceived;
use std::time::Duration;
use syndic_client::api::instruction::InstructionFields;
use syndic_client::api::number::Whole;
use syndic_client::api::order::{OrderQuery, OrderState, OrdersRequest};
use syndic_client::api::payment_check::{KeyCheck, KeyStatus};
use syndic_client::api::payment_details::SEALED_TEXT;
use syndic_client::api::refusal::ORDER_REPEATED;
use syndic_client::api::transaction::{Direction, Posting, TransactionState, TransactionStatus};
use syndic_client::client::Client;
use syndic_client::tasks::keys::{order_key, used};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::payout::Line;
use syndic_types::instruction::{Instruction, PaymentId, Transfer, TransferAmount};
use syndic_types::numbers::Amount;

/// What the ledger moved for an order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Payment {
    pub payee: AccountId,
    pub asset: AssetCode,
    pub amount: Amount,
}

impl Payment {
    /// What a transfer moved, by its place in an applied transaction.
    pub fn of(status: &TransactionStatus, instruction: u8) -> Option<Self> {
        Self::of_side(status, instruction, Direction::Credit)
    }

    /// The same with the account on one side of it in place of the payee.
    pub(crate) fn of_side(status: &TransactionStatus, instruction: u8, side: Direction) -> Option<Self> {
        let is_wanted = |posting: &&Posting| posting.instruction == instruction && posting.direction == side;
        let credit = status.postings.iter().find(is_wanted)?;
        Some(Self {
            payee: credit.account.as_ref()?.parse().ok()?,
            asset: credit.asset.parse().ok()?,
            amount: Amount::new(credit.amount.0),
        })
    }

    /// It in words, such as `12.50 CZK to YZ17-87144583`.
    pub fn text(&self, assets: &AssetBook) -> String {
        format!("{} to {}", assets.text(self.amount.get(), self.asset.as_str()), self.payee)
    }
}

/// What the ledger says of a transfer's order; none if it has none, or no node answers.
pub async fn state_of(client: &Client, transfer: &Transfer) -> Option<OrderState> {
    let order = transfer.order.as_ref()?;
    let query = OrderQuery { payer: transfer.from.to_string(), run: order.run.to_string(), id: order.id.to_string() };
    client.orders(&OrdersRequest { orders: vec![query] }).await.ok()?.orders.into_iter().next()
}

/// Compares a transfer with the details that the ledger keeps with its order key; none if the node cannot tell.
async fn check_key(client: &Client, transfer: &Transfer) -> Option<KeyCheck> {
    let Transfer { from: payer, to: payee, asset, order, end_to_end_id, remittance, .. } = transfer.clone();
    let amount = if let TransferAmount::Exact(amount) = transfer.amount { amount } else { Amount::new(1) };
    let line = Line { payer, payee, asset, amount, order: order?, end_to_end_id, remittance };
    let mut check = used(client, order_key(line, None)).await.ok()??;
    // An amount that the ledger chooses cannot differ.
    if check.status == KeyStatus::Different
        && check.differs == ["amount"]
        && !matches!(transfer.amount, TransferAmount::Exact(_))
    {
        check.status = KeyStatus::Same;
    }
    matches!(check.status, KeyStatus::Same | KeyStatus::Different).then_some(check)
}

/// An order that was paid before.
#[derive(Debug)]
pub struct Repeated {
    /// The transaction that paid it.
    pub status: TransactionStatus,
    /// The index of the instruction that paid it.
    pub instruction: u8,
    pub payment: Payment,
    /// The transfer that paid it, if the node still has its text.
    paid: Option<InstructionFields>,
    /// The result of the key check, for a payment that was no transfer or whose text is lost.
    is_same_by_key: Option<bool>,
}

impl Repeated {
    /// Asks whether a transfer's order was paid before; none if it was not, or nobody says. Fails if it was paid, but the
    /// node cannot tell with which details.
    pub async fn find(client: &Client, transfer: &Transfer) -> Result<Option<Self>, Failure> {
        let Some(state) = state_of(client, transfer).await.filter(|state| state.is_paid) else { return Ok(None) };
        let payment_transaction = state.transaction.clone();
        Self::read(client, transfer, state).await.map(Some).ok_or_else(|| {
            let error = "the order was already sent, but this node cannot compare its details; no new payment was made";
            let hint = "run the same command with the --node of an archive node";
            Failure { payment_transaction, ..Failure::new(Exit::Unknown, error).hint(hint).code(ORDER_REPEATED) }
        })
    }

    async fn read(client: &Client, transfer: &Transfer, state: OrderState) -> Option<Self> {
        let place = state.instruction.unwrap_or_default();
        let status = client.transaction(state.transaction?.parse().ok()?, None, Duration::ZERO).await.ok()?;
        let paid = status.content.as_ref().and_then(|content| content.instructions.get(usize::from(place)).cloned());
        let is_transfer =
            paid.as_ref().is_some_and(|paid| matches!(Instruction::try_from(paid), Ok(Instruction::Transfer(_))));
        let check = if is_transfer { None } else { check_key(client, transfer).await };
        let is_same_by_key = check.as_ref().map(|check| check.status == KeyStatus::Same);
        // A node without the receipt still has the key.
        let payment = Payment::of(&status, place).or_else(|| {
            let first = check?.first?;
            Some(Payment { payee: first.counterparty.0, asset: first.asset.0, amount: Amount::new(first.amount.0) })
        })?;
        let status = TransactionStatus { state: TransactionState::Applied, ..status };
        Some(Self { status, instruction: place, payment, paid, is_same_by_key })
    }

    /// Fails if something else was paid than the transfer asks for.
    pub async fn check(&self, client: &Client, transfer: &Transfer, assets: &AssetBook) -> Result<(), Failure> {
        if self.compare(transfer, assets, None).is_ok() {
            return Ok(());
        }
        let id =
            self.status.id.parse().ok().map(|transaction| PaymentId { transaction, instruction: self.instruction });
        self.compare(transfer, assets, Unreceived::find(client, id).await)
    }

    fn compare(&self, transfer: &Transfer, assets: &AssetBook, unreceived: Option<Unreceived>) -> Result<(), Failure> {
        if self.is_same_by_key.unwrap_or_else(|| self.is_same(transfer)) {
            return Ok(());
        }
        let order = transfer.order.as_ref().map(|order| format!("order {} of run {}", order.id, order.run));
        let texts = self.paid.as_ref().map(|paid| {
            let remittance = paid.remittance.as_ref().map(|text| format!(", remittance text {text:?}"));
            let end_to_end = paid.end_to_end_id.as_ref().map(|id| format!(", end-to-end id {id}"));
            format!("{}{}", remittance.unwrap_or_default(), end_to_end.unwrap_or_default())
        });
        let is_sealed = transfer.remittance.as_ref().is_some_and(|text| text.as_str().starts_with(SEALED_TEXT));
        let sealed = if is_sealed { ", or sealed with another key" } else { "" };
        let (state, hint) = match unreceived {
            Some(own) => (format!("is {}, and was sent", own.state), own.advice),
            None => ("was already paid".to_owned(), NEW_ID_HINT),
        };
        let error = format!(
            "{} {state} with different details{sealed}: {}{}, in transaction {}; no new payment was made",
            order.unwrap_or_default(),
            self.payment.text(assets),
            texts.unwrap_or_default(),
            self.status.id
        );
        let failure = Failure::new(Exit::Refused, error).hint(hint).code(ORDER_REPEATED);
        Err(Failure { payment_transaction: Some(self.status.id.clone()), ..failure })
    }

    fn is_same(&self, transfer: &Transfer) -> bool {
        let Some(paid) = &self.paid else {
            let is_amount_same = match transfer.amount {
                TransferAmount::Exact(amount) => amount == self.payment.amount,
                TransferAmount::UpTo { .. } | TransferAmount::AllBut(_) => true,
            };
            return is_amount_same && (transfer.to, transfer.asset) == (self.payment.payee, self.payment.asset);
        };
        // Until when it can be refunded counts from when the command was given.
        let without_time = |mut fields: InstructionFields| {
            fields.refundable_until = fields.refundable_until.map(|_| Whole(0));
            fields
        };
        // As in the node's comparison of keys: `pay-file` repeats an invoice number as the end-to-end id.
        let mut implied = transfer.clone();
        implied.end_to_end_id = implied.end_to_end_id.or_else(|| transfer.order.as_ref().map(|order| order.id.clone()));
        let paid = without_time(paid.clone());
        [transfer.clone(), implied]
            .into_iter()
            .any(|own| without_time(InstructionFields::from(&Instruction::Transfer(own))) == paid)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_client::api::transaction::TransactionContent;
    use syndic_types::instruction::Order;
    use syndic_types::numbers::Timestamp;

    fn account(code: &str) -> AccountId {
        AccountId { institution: code.parse().unwrap(), number: 1.into() }
    }

    fn transfer(units: u64) -> Transfer {
        Transfer {
            from: account("AB"),
            to: account("CD"),
            asset: "DEM".parse().unwrap(),
            amount: TransferAmount::Exact(Amount::new(units)),
            order: Some(Order { run: "r".parse().unwrap(), id: "17".parse().unwrap() }),
            end_to_end_id: None,
            remittance: None,
            refundable_until: Some(Timestamp::new(units)),
        }
    }

    /// A transfer that was paid, with the amount that moved; without its text if the node lost it.
    fn paid(transfer: &Transfer, moved: u64, has_text: bool) -> Repeated {
        let posting = |account: AccountId, direction| Posting {
            instruction: 0,
            account: Some(account.to_string()),
            asset: "DEM".to_owned(),
            amount: Whole(moved),
            direction,
            after: Whole(0),
        };
        let fields = InstructionFields::from(&Instruction::Transfer(transfer.clone()));
        let status = TransactionStatus {
            events: Default::default(),
            id: "t1".to_owned(),
            state: TransactionState::Applied,
            is_safe_to_repeat: true,
            height: Some(Whole(7)),
            position: None,
            block: None,
            time: None,
            refusal: None,
            postings: vec![posting(transfer.from, Direction::Debit), posting(transfer.to, Direction::Credit)],
            content: None::<TransactionContent>,
        };
        let payment = Payment::of(&status, 0).unwrap();
        Repeated { status, instruction: 0, payment, paid: has_text.then_some(fields), is_same_by_key: None }
    }

    #[test]
    fn the_same_order_is_paid_and_another_content_says_what_was_paid() {
        let book = AssetBook::default();
        for has_text in [true, false] {
            let before = paid(&transfer(100), 100, has_text);
            let later = Transfer { refundable_until: Some(Timestamp::new(5)), ..transfer(100) };
            assert!(before.compare(&later, &book, None).is_ok());
            let other_payee = Transfer { to: account("EF"), ..transfer(100) };
            for other in [transfer(300), other_payee] {
                let failure = before.compare(&other, &book, None).unwrap_err();
                assert_eq!((failure.exit, failure.code.as_deref()), (Exit::Refused, Some(ORDER_REPEATED)));
                assert_eq!(failure.payment_transaction.as_deref(), Some("t1"));
                let said = format!("100 minor units of DEM to {}", account("CD"));
                assert!(failure.error.contains(&said), "{}", failure.error);
                assert!(failure.hint.unwrap().contains("would make a second payment"));
            }
        }
        let text = Transfer { remittance: Some("rent".parse().unwrap()), ..transfer(100) };
        assert!(
            paid(&text, 100, true).compare(&transfer(100), &book, None).unwrap_err().error.contains("text \"rent\"")
        );
    }

    #[test]
    fn all_that_was_free_is_the_same_order_whatever_it_came_to() {
        let all = Transfer { amount: TransferAmount::AllBut(Amount::new(0)), ..transfer(0) };
        assert!(paid(&all, 123, true).compare(&all, &AssetBook::default(), None).is_ok());
    }
}
