//! Checks before paying, for any number of keys and accounts. Each method splits its question into requests that a node accepts.
//!
//! A node of release 0.2.0 or older lacks these routes, and answers with the problem `not-found`.

use super::{Client, ClientError};
use syndic_api_schema::duplicates::{LACKS_HISTORY_STATUS, PAYMENT_CHECKS, PaymentChecksAnswer, PaymentChecksRequest};
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_check::{
    CHECK_ACCOUNTS_MAX, KEY_CHECKS, KEY_CHECKS_MAX, KeyCheck, KeyChecksAnswer, KeyChecksRequest, KeyFields, KeyToCheck,
    KnownPayment, PAYERS, PayerQuery, PayerState, PayersAnswer, PayersRequest, RECENT_PAYMENTS_QUERY, RUN_ORDERS,
    RecentPaymentPage, RecentPaymentsRequest, RunOrderPage, RunOrdersRequest,
};
use syndic_api_schema::text::{AccountText, RunText};
use syndic_types::account::AccountId;
use syndic_types::codec::Text;
use syndic_types::instruction::RUN_LABEL_BYTES_MAX;

/// The most bytes of JSON in the items of one request. A node accepts bodies of 512 KiB.
const ITEMS_BYTES_MAX: usize = 500 * 1024;
/// More pages than any ledger fills for one request. A node that never ends a list is an error.
const PAGES_MAX: usize = 100_000;

/// Splits items into requests of at most `count_max` counted units and [`ITEMS_BYTES_MAX`] bytes.
fn requests_of<T: serde::Serialize>(items: &[T], count_max: usize, count: impl Fn(&T) -> usize) -> Vec<&[T]> {
    let (mut requests, mut rest) = (Vec::new(), items);
    while !rest.is_empty() {
        let (mut units, mut bytes) = (0usize, 0usize);
        let fitting = rest.iter().take_while(|item| {
            units = units.saturating_add(count(item));
            bytes = bytes.saturating_add(serde_json::to_vec(item).map_or(0, |json| json.len())).saturating_add(1);
            units <= count_max && bytes <= ITEMS_BYTES_MAX
        });
        // The node refuses an item that is too large by itself, and says why.
        let (request, later) = rest.split_at(fitting.count().max(1));
        requests.push(request);
        rest = later;
    }
    requests
}

fn texts(accounts: &[AccountId]) -> Vec<AccountText> {
    accounts.iter().copied().map(AccountText).collect()
}

impl Client {
    /// The duplicate check of up to 5000 intended payments, by the first node that is current and has the history.
    ///
    /// # Errors
    /// No node can make the check, or a payment is outside the credential's scope. Nodes before release 0.4.0 lack the route.
    pub async fn check_payments(&self, request: &PaymentChecksRequest) -> Result<PaymentChecksAnswer, ClientError> {
        let mut untried = self.nodes().len();
        loop {
            untried = untried.saturating_sub(1);
            match self.query::<PaymentChecksAnswer>(PAYMENT_CHECKS, request).await {
                Err(ClientError::Problem(problem)) if problem.status == LACKS_HISTORY_STATUS && untried > 0 => {
                    self.use_next_node();
                }
                Ok(answer) if answer.checks.len() != request.payments.len() => {
                    return Err(self.unreadable("the number of results differs from the number of payments"));
                }
                answer => return answer,
            }
        }
    }

    /// Whether each key is new, or was used with the same or with other details. The results are in the order of the keys.
    ///
    /// # Errors
    /// No answer, or a key outside the credential's scope.
    pub async fn check_keys(&self, keys: &[KeyToCheck], with_spellings: bool) -> Result<Vec<KeyCheck>, ClientError> {
        let mut checks = Vec::with_capacity(keys.len());
        for chunk in keys.chunks(KEY_CHECKS_MAX) {
            let fields: Vec<KeyFields> = chunk.iter().cloned().map(KeyFields::from).collect();
            for part in requests_of(&fields, KEY_CHECKS_MAX, |_| 1) {
                let request = KeyChecksRequest { keys: part.to_vec(), with_spellings };
                let answer: KeyChecksAnswer = self.query(KEY_CHECKS, &request).await?;
                if answer.checks.len() != part.len() {
                    return Err(self.unreadable("the number of results differs from the number of keys"));
                }
                checks.extend(answer.checks);
            }
        }
        Ok(checks)
    }

    /// Calls `each` with every order that the accounts paid (or collected) under a run label or a similar one. Every node can
    /// answer, also without history.
    ///
    /// Returns the accounts that also have retained keys older than protocol 4, in ascending order. Only the history describes
    /// those keys: see [`Self::paid_orders`].
    ///
    /// # Errors
    /// No answer, or an account outside the credential's scope.
    pub async fn run_orders(
        &self,
        accounts: &[AccountId],
        run: &Text<RUN_LABEL_BYTES_MAX>,
        collections: bool,
        mut each: impl FnMut(KnownPayment),
    ) -> Result<Vec<AccountId>, ClientError> {
        let mut with_old_keys = Vec::new();
        for part in accounts.chunks(CHECK_ACCOUNTS_MAX) {
            let mut request =
                RunOrdersRequest { accounts: texts(part), run: RunText(run.clone()), collections, after: None };
            for number in 1..=PAGES_MAX {
                let page: RunOrderPage = self.query(RUN_ORDERS, &request).await?;
                page.orders.into_iter().for_each(&mut each);
                with_old_keys.extend(page.accounts_with_old_keys.into_iter().map(|account| account.0));
                if !self.advance(&mut request.after, page.next, number)? {
                    break;
                }
            }
        }
        with_old_keys.sort_unstable();
        with_old_keys.dedup();
        Ok(with_old_keys)
    }

    /// Calls `each` with the accounts' pending lines and their outgoing payments of the last five days; with `collections`, with
    /// the payments that were credited to them in that period.
    ///
    /// Returns a height if the node lacks history in the period: payments in blocks up to that height may be missing.
    ///
    /// # Errors
    /// No answer, or an account outside the credential's scope.
    pub async fn recent_payments(
        &self,
        accounts: &[AccountId],
        collections: bool,
        mut each: impl FnMut(KnownPayment),
    ) -> Result<Option<u64>, ClientError> {
        let mut missing_through = None;
        for part in accounts.chunks(CHECK_ACCOUNTS_MAX) {
            let mut request = RecentPaymentsRequest { accounts: texts(part), collections, after: None };
            for number in 1..=PAGES_MAX {
                let page: RecentPaymentPage = self.query(RECENT_PAYMENTS_QUERY, &request).await?;
                page.payments.into_iter().for_each(&mut each);
                missing_through = missing_through.max(page.missing_through.map(|Whole(height)| height));
                if !self.advance(&mut request.after, page.next, number)? {
                    break;
                }
            }
        }
        Ok(missing_through)
    }

    /// The keys, status and requested balances of each account, in the order of the queries.
    ///
    /// # Errors
    /// No answer, or an account outside the credential's scope.
    pub async fn payers(&self, payers: &[PayerQuery]) -> Result<Vec<PayerState>, ClientError> {
        let mut states = Vec::with_capacity(payers.len());
        for part in requests_of(payers, CHECK_ACCOUNTS_MAX, |payer| payer.assets.len().max(1)) {
            let answer: PayersAnswer = self.query(PAYERS, &PayersRequest { payers: part.to_vec() }).await?;
            if answer.payers.len() != part.len() {
                return Err(self.unreadable("the number of results differs from the number of accounts"));
            }
            states.extend(answer.payers);
        }
        Ok(states)
    }

    /// Moves a cursor past the page with this number, and says whether another page follows.
    fn advance(&self, after: &mut Option<String>, next: Option<String>, number: usize) -> Result<bool, ClientError> {
        if next.is_some() && (next == *after || number >= PAGES_MAX) {
            return Err(self.unreadable("the list does not end"));
        }
        *after = next;
        Ok(after.is_some())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_question_is_split_by_count_and_by_size() {
        let lengths = |items: &[String], most| -> Vec<usize> {
            requests_of(items, most, |_| 1).into_iter().map(<[String]>::len).collect()
        };
        assert_eq!(lengths(&vec!["a".to_owned(); 5], 2), [2, 2, 1]);
        assert_eq!(lengths(&vec!["a".repeat(200 * 1024); 5], 100), [2, 2, 1]);
        assert_eq!(lengths(&vec!["a".repeat(600 * 1024); 2], 100), [1, 1]);
        assert!(lengths(&[], 2).is_empty());
    }
}
