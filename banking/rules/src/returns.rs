//! The attempts to return a payment to another bank.
//!
//! The gateway refunds a return that fails. The next attempt is the return of that refund, so the ledger allows one for
//! each failure, and the gateway sends it as a return of the first payment.

use crate::source::{Result, Source, all_pages};
use syndic_api_schema::booking::{Booking, BookingsQuery};
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_details::PaymentDetails;
use syndic_api_schema::payment_record::PaymentRecord;
use syndic_api_schema::reason::Reason;
use syndic_api_schema::text::{AccountText, DigestText};
use syndic_api_schema::uetr::Uetr;
use syndic_types::asset::AssetCode;
use syndic_types::families::payment_return::Original;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Amount;
use syndic_types::transaction::TransactionId;

/// The UETR of a payment from another bank, given its bookings.
pub fn uetr_of(booked: &[Booking]) -> Option<Uetr> {
    booked.iter().find_map(|own| PaymentDetails::of_sealed(own.sealed.as_ref()?)?.ok()?.uetr.parse().ok())
}

/// Whether a gateway carries the returns of a payment, and so refunds those that fail.
pub(crate) async fn is_from_other_bank(source: &dyn Source, original: &Original) -> Result<bool> {
    Ok(source.gateway().await?.is_some_and(|gateway| gateway.is_proxy(original.payer)))
}

/// The name of the payment that a return, or a later attempt of it, gives back. It reads the records of earlier attempts.
pub(crate) async fn first_payment_of(source: &dyn Source, sent: &PaymentRecord) -> Result<Option<String>> {
    let mut name = sent.returns.clone();
    while let Some(refund) = record_named(source, name.as_deref()).await?.filter(is_refund) {
        let Some(attempt) = record_named(source, refund.returns.as_deref()).await? else { break };
        name = attempt.returns;
    }
    Ok(name)
}

pub(crate) async fn record_named(source: &dyn Source, name: Option<&str>) -> Result<Option<PaymentRecord>> {
    let Some(id) = name.and_then(|name| name.parse::<PaymentId>().ok()) else { return Ok(None) };
    let query = BookingsQuery { transaction: Some(DigestText(id.transaction.0)), ..BookingsQuery::default() };
    let records = all_pages!(source.payments(query).payments)?;
    Ok(records.into_iter().find(|record| record.record_id().is_some_and(|own| own.instruction == id)))
}

/// Whether a payment from another bank is the gateway's refund. That directly follows the gateway's idempotency claim, whereas
/// money that the other party sent back follows its receipt.
fn is_refund(record: &PaymentRecord) -> bool {
    record.returns.is_some() && record.record_id().is_some_and(|id| id.instruction.instruction == 1)
}

/// The payments between two accounts, oldest first.
pub struct Exchanged(pub Vec<PaymentRecord>);

impl Exchanged {
    /// The payments between a payment's two accounts, from that payment on.
    pub(crate) async fn since(source: &dyn Source, original: &Original) -> Result<Self> {
        let query = BookingsQuery {
            account: Some(AccountText(original.payee)),
            counterparty: Some(AccountText(original.payer)),
            from: Some(Whole(original.time.get())),
            ..BookingsQuery::default()
        };
        Ok(Self(all_pages!(source.payments(query).payments)?))
    }

    /// The returns that name a payment to this payee.
    pub fn returns_named(&self, name: &str, asset: AssetCode, payee: Option<&AccountText>) -> Vec<&PaymentRecord> {
        let is_return = |own: &&PaymentRecord| {
            own.returns.as_deref() == Some(name) && own.asset.0 == asset && own.originator.as_ref() == payee
        };
        self.0.iter().filter(is_return).collect()
    }

    pub(crate) fn returns_of(&self, paid: &PaymentRecord) -> Vec<&PaymentRecord> {
        let name = paid.id.split('.').next().filter(|_| !paid.is_repeat).unwrap_or(&paid.id);
        self.returns_named(name, paid.asset.0, paid.beneficiary.as_ref())
    }

    /// The gateway's refund of a return that failed.
    pub fn refund_of(&self, sent: &PaymentRecord) -> Option<&PaymentRecord> {
        self.returns_of(sent).into_iter().find(|own| is_refund(own))
    }

    /// A return and its repeats.
    pub fn attempts<'a>(&'a self, first: &'a PaymentRecord) -> Vec<&'a PaymentRecord> {
        let next = |sent: &&'a PaymentRecord| self.returns_of(self.refund_of(sent)?).pop();
        std::iter::successors(Some(first), next).take(self.0.len()).collect()
    }

    /// The refunds of a payment's failed returns that were not sent again. A return that was rejected as a duplicate has arrived.
    pub(crate) fn open_refunds<'a>(&'a self, returns: &[&'a PaymentRecord]) -> Vec<&'a PaymentRecord> {
        returns.iter().filter_map(|first| self.open_refund(first)).collect()
    }

    fn open_refund<'a>(&'a self, first: &'a PaymentRecord) -> Option<&'a PaymentRecord> {
        let refund = self.refund_of(self.attempts(first).pop()?)?;
        (refund.reason_code.as_deref() != Some(Reason::AM05.as_str())).then_some(refund)
    }

    /// The first of a payment's `returns` that has the amount of a refund and was made after it. It may have been meant as the
    /// failed return's next attempt, or as another return; only its payer knows.
    pub(crate) fn possible_replacement<'a>(
        &self,
        returns: &[&'a PaymentRecord],
        refund: &PaymentRecord,
    ) -> Option<&'a PaymentRecord> {
        let later: Vec<&PaymentRecord> = self.0.iter().skip_while(|record| record.id != refund.id).collect();
        let is_later = |returned: &PaymentRecord| later.iter().any(|record| record.id == returned.id);
        returns.iter().copied().find(|returned| returned.amount == refund.amount && is_later(returned))
    }

    /// The refund to return, if a return with this amount and number repeats one that failed. `returns` are those of a payment of `whole`.
    /// Number 0 stands for any. A failed return that a later one may have replaced is sent again only by naming its refund.
    pub fn refund_to_return(
        &self,
        returns: &[&PaymentRecord],
        whole: Amount,
        asked: Option<Amount>,
        sequence: u32,
    ) -> Option<Original> {
        let mut left = whole.get();
        (1..=u32::MAX).zip(returns).find_map(|(number, first)| {
            let amount = asked.map_or(left, Amount::get);
            left = left.saturating_sub(first.amount.0);
            let refund = self.open_refund(first)?;
            let is_repeated = [0, number].contains(&sequence) && refund.amount.0 == amount;
            refund.original().filter(|_| is_repeated && self.possible_replacement(returns, refund).is_none())
        })
    }

    /// The command that returns the rest of a payment; none if nothing is left.
    pub fn command_for(&self, paid: &PaymentRecord) -> Option<String> {
        let made = self.returns_of(paid);
        let left = made.iter().fold(paid.amount.0, |left, own| left.saturating_sub(own.amount.0));
        let next =
            if made.is_empty() { String::new() } else { format!(" --sequence {}", made.len().saturating_add(1)) };
        paid.record_id().filter(|_| left > 0).map(|id| format!("syndic return {id}{next}"))
    }
}

/// The returns of one payment from another bank.
pub struct Deliveries {
    exchanged: Exchanged,
    original: Original,
    /// What its returns call it.
    name: String,
}

impl Deliveries {
    /// None if the payer is on this ledger, where a return arrives at once. A repeat within its instruction has a `part`.
    pub async fn of(source: &dyn Source, original: &Original, part: Option<u16>) -> Result<Option<Self>> {
        if !is_from_other_bank(source, original).await? {
            return Ok(None);
        }
        let name = format!("{}{}", original.id, part.map(|part| format!(".{part}")).unwrap_or_default());
        Ok(Some(Self { exchanged: Exchanged::since(source, original).await?, original: original.clone(), name }))
    }

    fn returns(&self) -> Vec<&PaymentRecord> {
        self.exchanged.returns_named(&self.name, self.original.asset, Some(&AccountText(self.original.payee)))
    }

    /// The payments in which returns came back, and that were not sent again.
    pub fn came_back(&self) -> Vec<&PaymentRecord> {
        self.exchanged.open_refunds(&self.returns())
    }

    /// The last attempts of the returns that the gateway has not refunded.
    pub fn sent(&self) -> Vec<&PaymentRecord> {
        let last_attempts = self.returns().into_iter().filter_map(|first| self.exchanged.attempts(first).pop());
        last_attempts.filter(|attempt| self.exchanged.refund_of(attempt).is_none()).collect()
    }

    /// The payment to return, if a return of this amount repeats one that failed. Number 0 stands for any.
    pub fn to_send_again(&self, asked: Option<Amount>, sequence: u32) -> Option<Original> {
        self.exchanged.refund_to_return(&self.returns(), self.original.amount, asked, sequence)
    }

    /// The return, or the later attempt of one, that a transaction made.
    pub fn attempt_in(&self, transaction: TransactionId) -> Option<&PaymentRecord> {
        let is_own =
            |sent: &&PaymentRecord| sent.record_id().is_some_and(|id| id.instruction.transaction == transaction);
        self.returns().into_iter().flat_map(|first| self.exchanged.attempts(first)).find(is_own)
    }

    /// The payment in which that came back.
    pub fn failure_of(&self, transaction: TransactionId) -> Option<&PaymentRecord> {
        self.exchanged.refund_of(self.attempt_in(transaction)?)
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;

    /// Payments by instruction index and amount, each of which returns the one before it.
    pub(crate) fn chain(links: &[(u8, u64)]) -> Exchanged {
        let mut returns = None::<String>;
        let mut parties = ["CD23-2002", "AB11-1001"];
        let records = (1u8..).zip(links).map(|(number, (index, amount))| {
            let id = format!("{number:064}:{index}");
            let record = serde_json::json!({
                "id": format!("{id}.0"), "height": "1", "time": "1", "kind": "return", "originator": parties[0],
                "beneficiary": parties[1], "asset": "EUR", "amount": amount.to_string(), "legs": [], "returns": returns,
                "is_returnable": true, "is_repeat": false
            });
            returns = Some(id);
            parties.reverse();
            serde_json::from_value::<PaymentRecord>(record).unwrap()
        });
        Exchanged(records.collect())
    }

    #[test]
    fn only_the_last_failure_is_left_to_send_again() {
        let all = chain(&[(2, 7), (0, 2), (1, 2), (0, 2), (1, 2)]);
        let again = |sent| all.command_for(all.refund_of(sent).unwrap());
        let commands: Vec<_> = all.attempts(&all.0[1]).into_iter().map(again).collect();
        assert_eq!(commands, [None, Some(format!("syndic return {}", all.0[4].id))]);
        assert!(all.command_for(&all.0[0]).unwrap().ends_with(" --sequence 2"));
    }

    #[test]
    fn a_failed_return_is_not_repeated_after_a_later_return_of_its_amount() {
        let again = |amount| {
            let mut all = chain(&[(2, 7), (0, 2), (1, 2), (0, amount)]);
            all.0[3].returns = all.0[1].returns.clone();
            let returns = all.returns_of(&all.0[0]);
            assert_eq!(all.open_refunds(&returns).len(), 1);
            [0, 1].map(|number| all.refund_to_return(&returns, Amount::new(7), Some(Amount::new(2)), number).is_some())
        };
        assert_eq!([again(2), again(3)], [[false; 2], [true; 2]]);
    }

    #[test]
    fn a_return_that_its_payee_sent_back_has_not_failed() {
        let all = chain(&[(2, 7), (0, 2), (2, 2)]);
        assert!(all.refund_of(&all.0[1]).is_none());
    }

    #[test]
    fn the_same_return_is_sent_again_only_after_it_has_failed() {
        let again = |links: &[(u8, u64)], asked: Option<u64>, sequence| {
            let all = chain(links);
            let refund =
                all.refund_to_return(&all.returns_of(&all.0[0]), Amount::new(7), asked.map(Amount::new), sequence);
            all.0.iter().position(|own| own.original() == refund)
        };
        let links = [(2, 7), (0, 2), (1, 2), (0, 2), (1, 2)];
        assert_eq!([2, 3, 4, 5].map(|count| again(&links[..count], Some(2), 1)), [None, Some(2), None, Some(4)]);
        assert_eq!([again(&links, None, 1), again(&links, Some(3), 1), again(&links, Some(2), 2)], [None; 3]);
        assert_eq!(again(&[(2, 7), (0, 7), (1, 7)], None, 0), Some(2));
    }
}
