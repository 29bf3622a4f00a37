//! Incoming lines: the reasons to reject them, and their credits.
//!
//! A credit goes from the position account through the payer's proxy account to the payee, so that the statement names the
//! real payer. If the payee cannot take it, it goes to suspense and from there into the outgoing queue as a return.

use super::PrivateBooks;
use super::booking::{Entry, Money, fitted, note_parked};
use super::ledger::Verdict;
use super::retail::{is_collection, request_of};
use crate::books::{Closing, DEPOSIT_LANE, Mark};
use crate::fault::Fault;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicU32, Ordering};
use syndic_client::api::account::AccountStatus;
use syndic_client::api::booked::{Parked, ReturnText};
use syndic_client::api::payment_record::PaymentRecord;
use syndic_client::api::text::AccountText;
use syndic_client::interbank::private_ledger::ReturnOrder;
use syndic_client::interbank::{Line, LineKind, Party, Reason, Uetr};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::mandate::guarantee_account;
use syndic_types::instruction::Instruction;
use syndic_types::transaction::TransactionId;

/// How many returns of one payment are booked as such. Each costs one attempt for every earlier one.
const RETURNS_MAX: u32 = 100;

struct Incoming<'a> {
    books: &'a PrivateBooks,
    closing: &'a Closing,
    index: u8,
    has_details: bool,
    line: &'a Line,
    /// For a return, the settled payment that it names.
    original: Option<&'a PaymentRecord>,
    /// The number to try among the returns of that payment.
    sequence: AtomicU32,
    /// Why the request that it names cannot be paid.
    objection: Option<Reason>,
    /// Whether it returns a collection that the bank's guarantee has refunded.
    is_guaranteed: bool,
    /// Whether screening did not accept it, or its payer can have no proxy account.
    must_park: bool,
}

/// The idempotency key of an incoming line.
pub(super) fn key_of(closing: &Closing, index: u8) -> String {
    let Closing { channel, sequence, .. } = closing;
    format!("in {} {} {} {sequence} {index}", channel.currency, channel.from, channel.lane)
}

impl Entry for Incoming<'_> {
    fn key(&self) -> String {
        key_of(self.closing, self.index)
    }

    fn ways(&self, refused: Reason) -> Vec<Vec<Instruction>> {
        let Self { books, closing, line, .. } = *self;
        let (proxy, payee) = (line.payer.account, line.payee.account);
        let (money, uetr) = (Money(closing.channel.currency, line.amount), line.uetr.to_string());
        let (reference, shared) = (line.end_to_end_id.as_str(), books.receipt_text(closing));
        let receive = money.transfer(books.position, proxy, &uetr, &shared);
        let returns = match line.kind {
            LineKind::Return { original, reason } => Some((original, reason)),
            _ => None,
        };
        let parked = Parked { proxy, payee, returns }.to_string();
        let park = money.transfer(books.position, books.suspense, &uetr, &parked);
        if self.must_park || !books.is_proxy(proxy) {
            return vec![vec![park]];
        }
        if self.is_guaranteed {
            let repay = money.transfer(proxy, guarantee_account(payee.institution), reference, &parked);
            return vec![vec![receive, repay], vec![park]];
        }
        let is_customer = books.is_customer(payee);
        let mut ways = Vec::new();
        // Only if the ledger would move the amount between the line's own parties, in its currency.
        let is_same = |record: &&PaymentRecord| {
            let parties = [Some(AccountText(payee)), Some(AccountText(proxy))];
            record.asset.0 == money.0 && [record.originator.clone(), record.beneficiary.clone()] == parties
        };
        if let Some((paid, ReturnText { reason, words: given, .. })) =
            self.original.filter(is_same).zip(return_in(line))
        {
            let words = if given.is_empty() { reason.meaning() } else { given };
            let back = money.give_back(paid, self.sequence.load(Ordering::Relaxed), reason, words);
            ways.extend(back.filter(|_| is_customer).map(|back| vec![receive.clone(), back]));
        }
        if let LineKind::Return { original, reason } = line.kind {
            // The customer may have taken a collection back since it was looked up.
            if is_customer && self.original.is_none_or(|paid| !is_collection(paid)) {
                let text = ReturnText { original, reason, words: line.remittance.as_str() }.to_string();
                ways.push(vec![receive, money.transfer(proxy, payee, reference, &text)]);
            }
        } else {
            if is_customer && self.objection.is_none() {
                let credit = match request_of(line) {
                    Some(request) => Instruction::RequestPay { request, by: proxy, amount: line.amount },
                    None => money.transfer(proxy, payee, reference, line.remittance.as_str()),
                };
                ways.push(vec![receive, credit]);
            }
            let refused = self.objection.unwrap_or(refused);
            let order =
                ReturnOrder { reason: if is_customer { refused } else { Reason::AC01 }, original: line.uetr, payee };
            ways.push(vec![park.clone(), money.transfer(books.suspense, proxy, reference, &order.to_string())]);
        }
        ways.push(vec![park]);
        if self.has_details {
            super::details::attach(&mut ways, line);
        }
        ways
    }

    fn amend(&self, code: &str) -> bool {
        code == "return_repeated" && self.sequence.fetch_add(1, Ordering::Relaxed) < RETURNS_MAX
    }
}

impl PrivateBooks {
    /// For each line, why it could not be credited now.
    pub(super) async fn objections(&self, currency: AssetCode, lines: &[Line]) -> Result<Vec<Option<Reason>>, Fault> {
        let asked: Vec<AccountId> = lines.iter().map(|line| line.payee.account).chain([self.position]).collect();
        let accounts = self.ledger.accounts(&asked, Some(currency)).await?;
        let mut funds = accounts.get(&self.position).map_or(0, |position| position.available);
        let has_details = self.ledger.has_details().await?;
        let payees: BTreeSet<AccountId> = lines.iter().map(|line| line.payee.account).collect();
        let contested = self.ledger.contested(&self.directory.ibans(&payees)).await?;
        let without_proxy = self.without_proxy(lines.iter().map(|line| line.payer.account).collect()).await?;
        let objection = |line: &Line| {
            let payee = line.payee.account;
            let reason = match accounts.get(&payee).filter(|_| self.is_customer(payee)) {
                _ if !self.is_proxy(line.payer.account) || without_proxy.contains(&line.payer.account) => {
                    Some(Reason::RC01)
                }
                _ if matches!(line.kind, LineKind::Return { .. }) => None,
                _ if contested.contains(&payee) && crate::ibans::may_name_iban(line) => Some(Reason::AC01),
                None => Some(Reason::AC01),
                Some(found) if found.status == AccountStatus::Closed => Some(Reason::AC04),
                Some(found) => found.is_blocked.then_some(Reason::AC06),
            };
            let reason = reason.or_else(|| super::details::objection(line, has_details));
            if reason.is_some() {
                return reason;
            }
            let Some(left) = funds.checked_sub(line.amount.get()) else {
                tracing::warn!(
                    "the position account cannot cover incoming payment {}: mint {currency} to it",
                    line.uetr
                );
                return Some(Reason::AM04);
            };
            funds = left;
            None
        };
        Ok(lines.iter().map(objection).collect())
    }

    pub(super) async fn book_credits(
        &self,
        closing: &Closing,
        lines: &[(u8, Line)],
        is_flagged: bool,
    ) -> Result<Mark, Fault> {
        let mut lines = lines.to_vec();
        if self.has_typed_returns(closing) {
            for (_, line) in &mut lines {
                line.remittance = ReturnText::escape(std::mem::take(&mut line.remittance));
            }
        }
        let lines: Vec<&(u8, Line)> = lines.iter().filter(|(_, line)| line.kind != LineKind::Enquiry).collect();
        let mut payers: Vec<Party> = Vec::new();
        let senders: Vec<AccountId> = lines.iter().map(|(_, line)| line.payer.account).collect();
        let without_proxy = self.without_proxy(senders).await?;
        for (_, line) in lines.iter().filter(|(_, line)| !without_proxy.contains(&line.payer.account)) {
            // A shared account's return or refusal arrives without the gateway's consent.
            let is_unchecked = closing.channel.lane == DEPOSIT_LANE && line.kind.subject().is_some();
            if self.is_proxy(line.payer.account) {
                payers.push(line.payer.clone());
            } else if !is_unchecked {
                let bank = line.payer.account.institution;
                return Err(Fault::stopped(format!(
                    "a payment from {bank} was accepted, but it is not in `other_banks`"
                )));
            }
        }
        self.open_proxies(&payers).await?;
        let returned: Vec<Uetr> = lines.iter().filter_map(|(_, line)| original_of(line)).collect();
        let originals = self.settled_payments(&returned).await?;
        let named = lines.iter().filter_map(|(_, line)| request_of(line)).collect();
        let has_details = self.ledger.has_details().await?;
        let (requests, mut entries) = (self.requests(named).await?, Vec::new());
        for (index, line) in lines {
            if !line.kind.moves_money() {
                continue;
            }
            let original = original_of(line).and_then(|uetr| originals.get(&uetr));
            let is_guaranteed = match line.kind {
                LineKind::Return { original: uetr, .. } if original.is_none_or(is_collection) => {
                    self.is_guaranteed(uetr, line.payee.account).await?
                }
                _ => false,
            };
            let objection = requests.objection(closing.channel.currency, line);
            entries.push(Incoming {
                books: self,
                closing,
                index: *index,
                has_details,
                line,
                original,
                sequence: AtomicU32::new(1),
                objection,
                is_guaranteed,
                must_park: is_flagged || without_proxy.contains(&line.payer.account),
            });
        }
        let (booked, mark) = self.book(&entries).await?;
        for (entry, booked) in entries.iter().zip(booked) {
            if booked.and_then(|booked| booked.way).is_some_and(|way| way + 1 == entry.ways(Reason::MS03).len()) {
                note_parked("incoming", entry.line.uetr);
            }
        }
        Ok(mark)
    }

    /// Those of some outgoing payments that were settled.
    pub(super) async fn settled_payments(&self, uetrs: &[Uetr]) -> Result<BTreeMap<Uetr, PaymentRecord>, Fault> {
        let concluded = self.concluded(uetrs).await?;
        let transactions: BTreeSet<TransactionId> =
            concluded.values().filter_map(|each| Some(each.settled?.0.instruction.transaction)).collect();
        let records = self.payments_of(transactions).await?;
        Ok(concluded
            .into_iter()
            .filter_map(|(uetr, each)| Some((uetr, records.get(&each.settled?)?.clone())))
            .collect())
    }

    /// Opens the proxy accounts that are missing, and gives those without a label their party's name.
    pub(super) async fn open_proxies(&self, parties: &[Party]) -> Result<(), Fault> {
        self.check_banks().await?;
        let parties: BTreeMap<AccountId, &Party> = parties.iter().map(|party| (party.account, party)).collect();
        let asked: Vec<AccountId> = parties.keys().copied().collect();
        let existing = self.ledger.accounts(&asked, None).await?;
        let mut changes = Vec::new();
        for (account, party) in parties {
            let label = fitted(party.name.as_str());
            match existing.get(&account) {
                None => changes.push(vec![self.proxy_opening(account, label)]),
                Some(found) if found.label.is_empty() && !party.name.as_str().is_empty() => {
                    changes.push(vec![Instruction::AccountLabel { account, label }]);
                }
                Some(_) => {}
            }
        }
        // Another gateway may have been faster, so only the state tells whether a refusal matters.
        let verdicts = self.ledger.submit(changes).await?;
        let refusal = verdicts.into_iter().find_map(|verdict| match verdict {
            Verdict::Refused { message, .. } => Some(message),
            Verdict::Applied(..) | Verdict::Claimed(_) => None,
        });
        let Some(message) = refusal else { return Ok(()) };
        if self.ledger.accounts(&asked, None).await?.len() == asked.len() {
            return Ok(());
        }
        Err(Fault::unavailable(format!("the private ledger refused to open a proxy account: {message}")))
    }
}

/// The original, the reason and the words of a line that gives back all or part of a payment.
fn return_in(line: &Line) -> Option<ReturnText<'_>> {
    match line.kind {
        LineKind::Return { original, reason } => Some(ReturnText { original, reason, words: line.remittance.as_str() }),
        _ => ReturnText::read(line.remittance.as_str()),
    }
}

fn original_of(line: &Line) -> Option<Uetr> {
    return_in(line).map(|text| text.original)
}
