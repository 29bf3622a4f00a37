//! The audit's reading of a private ledger: what each payment to or from a proxy account or the position account means.

use super::matching::{Key, Matching, Step};
use super::report::{PrivateTotals, Report, add};
use super::shared::balance_of;
use crate::coverage::{missing_through, not_in_history};
use crate::failure::Failure;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::booked::Parked;
use syndic_client::api::booking::{BOOKINGS_LIMIT_MAX, BookingsQuery};
use syndic_client::api::families::alias::{ALIASES, Aliases, AliasesQuery};
use syndic_client::api::gateway::GatewayInfo;
use syndic_client::api::number::Whole;
use syndic_client::api::payment_record::{PAYMENTS, PaymentPage, PaymentRecord};
use syndic_client::client::Client;
use syndic_client::interbank::Uetr;
use syndic_client::interbank::private_ledger::{PositionEntry, ReturnOrder, position_account, suspense_account};
use syndic_types::account::AccountId;
use syndic_types::families::mandate::guarantee_account;
use syndic_types::genesis::ChainId;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::payment_record::PaymentRecordId;

/// A bank's private ledger.
pub struct Books {
    pub chain: ChainId,
    pub bank: InstitutionCode,
    /// The institutions whose accounts are proxy accounts.
    pub other_banks: BTreeSet<InstitutionCode>,
    /// Tells which of the bank's own numbers are proxies of its accounts on the shared ledger.
    pub gateway: Option<GatewayInfo>,
}

/// One pass over its payments, oldest first.
pub struct Pass<'a> {
    books: &'a Books,
    report: &'a mut Report,
    matching: &'a mut Matching,
    /// The part of an instruction's first payment to a proxy account. A return need not name it.
    first_parts: BTreeMap<(PaymentId, AccountId), u16>,
}

impl Books {
    pub async fn of(client: &Client, bank: InstitutionCode) -> Result<Self, Failure> {
        let institutions = client.institutions().await?.institutions;
        let without_node = institutions.iter().filter(|institution| institution.node_key.is_none());
        let codes = without_node.filter_map(|institution| institution.code.parse::<InstitutionCode>().ok());
        let other_banks = codes.filter(|code| *code != bank).collect();
        if let Err(error) = client.account(&position_account(bank).to_string()).await {
            let hint =
                format!("check that the private node serves the ledger of {bank}, which has its position account");
            return Err(Failure::from(error).hint(hint));
        }
        Ok(Self { chain: client.chain().await?, bank, other_banks, gateway: client.gateway().await? })
    }

    /// Reads every payment from a time on.
    pub async fn read(
        &self,
        client: &Client,
        start: Timestamp,
        report: &mut Report,
        matching: &mut Matching,
    ) -> Result<(), Failure> {
        let query = BookingsQuery {
            from: Some(Whole(start.get())),
            limit: Some(BOOKINGS_LIMIT_MAX),
            ..BookingsQuery::default()
        };
        let mut pages = client.pages::<PaymentPage>(PAYMENTS, &query);
        let mut pass = self.pass(report, matching);
        while let Some(page) = pages.next().await? {
            if let Some(filter) = client.coverage().filter {
                return Err(Failure::usage(format!("the private ledger's credential sees only {filter}"))
                    .hint("use a credential with the scope `all`"));
            }
            if let Some(height) = page.missing_through {
                return Err(not_in_history("the private ledger's audited period", missing_through(client, height.0)));
            }
            if let Some(transaction) = page.incomplete.first() {
                return Err(Failure::usage(format!(
                    "the private node lacks the content of transaction {}",
                    transaction.0
                )));
            }
            pass.add(&page.payments)?;
        }
        for account in matching.accounts_in_doubt() {
            let own: Aliases = client.fetch(ALIASES, &AliasesQuery { owner: account.to_string() }).await?;
            matching.name_aliases(account, own.aliases);
        }
        Ok(())
    }

    pub const fn pass<'a>(&'a self, report: &'a mut Report, matching: &'a mut Matching) -> Pass<'a> {
        Pass { books: self, report, matching, first_parts: BTreeMap::new() }
    }

    /// Adds the present balances of each currency.
    pub async fn read_balances(&self, client: &Client, report: &mut Report) -> Result<(), Failure> {
        let assets = client.assets().await?.assets;
        for (currency, totals) in &mut report.currencies {
            let supply = assets.iter().find(|asset| asset.asset == *currency).map_or(0, |asset| asset.supply.0);
            let position = balance_of(client, position_account(self.bank), currency).await?;
            let private = totals.private.get_or_insert_default();
            private.customer_balances = Whole(supply.saturating_sub(position.0));
            private.suspense_balance = balance_of(client, suspense_account(self.bank), currency).await?;
        }
        Ok(())
    }

    fn is_proxy(&self, account: AccountId) -> bool {
        self.other_banks.contains(&account.institution)
            || self.gateway.as_ref().is_some_and(|gateway| gateway.is_proxy(account))
    }

    /// Also knows the settlements of payments to the bank's own shared accounts, whose proxies have its own code.
    fn position_entry(&self, payment: &PaymentRecord) -> Option<PositionEntry> {
        let entry = PositionEntry::of(self.bank, payment)?;
        let [from, _] = parties_of(payment);
        let uetr = payment.end_to_end_id.as_deref().and_then(|id| id.parse().ok());
        Some(uetr.filter(|_| from.is_some_and(|from| self.is_proxy(from))).map_or(entry, PositionEntry::Settled))
    }

    /// Whether only the gateway may debit an account.
    fn is_gateways(&self, account: AccountId) -> bool {
        self.is_proxy(account) || account == position_account(self.bank)
    }
}

fn parties_of(payment: &PaymentRecord) -> [Option<AccountId>; 2] {
    [&payment.originator, &payment.beneficiary].map(|party| party.as_ref().map(|party| party.0))
}

/// The customer of an incoming line's credit. The return of a refunded direct debit repays the bank's guarantee instead.
fn payee_of(credit: &PaymentRecord) -> Option<AccountId> {
    let account = credit.beneficiary.as_ref()?.0;
    let repaid = credit.remittance.as_deref().and_then(Parked::read).filter(|text| text.returns.is_some());
    Some(repaid.filter(|_| account == guarantee_account(account.institution)).map_or(account, |text| text.payee))
}

fn key_of(payment: &PaymentRecord, uetr: Uetr) -> Key {
    Key { uetr, asset: payment.asset.0, amount: Amount::new(payment.amount.0) }
}

impl Pass<'_> {
    /// Adds the payments of whole transactions.
    pub fn add(&mut self, payments: &[PaymentRecord]) -> Result<(), Failure> {
        let mut rest = payments.iter().peekable();
        while let Some(payment) = rest.next() {
            let id =
                payment.record_id().ok_or_else(|| Failure::usage("the node answered with a malformed payment id"))?;
            let [from, to] = parties_of(payment);
            let time = Timestamp::new(payment.time.0);
            let mut debited = payment.legs.iter().filter_map(|leg| leg.from.as_ref().map(|account| account.0));
            if debited.any(|account| Some(account) != from && self.books.is_gateways(account)) {
                self.unexplained(id);
            }
            match (self.books.position_entry(payment), from, to) {
                (Some(PositionEntry::Received(uetr)), _, Some(via)) => {
                    let is_delivery = |next: &&PaymentRecord| {
                        next.record_id().is_some_and(|next| next.instruction.transaction == id.instruction.transaction)
                            && next.originator == payment.beneficiary
                            && key_of(next, uetr) == key_of(payment, uetr)
                    };
                    // Whatever follows a payment to suspense is an order of its own.
                    let parties = (via != suspense_account(self.books.bank))
                        .then(|| (via, rest.next_if(is_delivery).and_then(payee_of).unwrap_or(via)));
                    self.matching.credited(key_of(payment, uetr), time, parties);
                    add(&mut self.totals(payment).booked_received, Amount::new(payment.amount.0));
                }
                (Some(PositionEntry::Settled(uetr)), Some(proxy), _) if self.books.is_proxy(proxy) => {
                    self.matching.outgoing(key_of(payment, uetr), time, Step::Settled, None, proxy);
                    add(&mut self.totals(payment).booked_sent, Amount::new(payment.amount.0));
                }
                // The bank mints to the position account, and burns from it.
                (Some(_), None, _) | (Some(_), _, None) => {}
                (Some(_), Some(payer), _) if self.books.is_gateways(payer) => self.unexplained(id),
                (Some(_), Some(payer), _) => {
                    self.report.notes.push(format!("{payer} paid the position account in payment {id}"));
                }
                (None, Some(proxy), _) if self.books.is_proxy(proxy) => self.add_refund(id, payment, proxy),
                (None, _, Some(proxy)) if self.books.is_proxy(proxy) => self.add_order(id, payment, proxy),
                (None, ..) => {}
            }
        }
        Ok(())
    }

    fn add_order(&mut self, id: PaymentRecordId, payment: &PaymentRecord, proxy: AccountId) {
        let [payer, _] = parties_of(payment);
        let order = payment.remittance.as_deref().and_then(|text| text.parse::<ReturnOrder>().ok());
        let (uetr, payer) = match order.filter(|_| payer == Some(suspense_account(self.books.bank))) {
            Some(order) => (Uetr::of_return(order.original), Some(order.payee)),
            None => (Uetr::of_payment(self.books.chain, id), payer),
        };
        self.first_parts.entry((id.instruction, proxy)).or_insert(id.part);
        self.matching.name_order(key_of(payment, uetr), Timestamp::new(payment.time.0), id);
        self.matching.outgoing(key_of(payment, uetr), Timestamp::new(payment.time.0), Step::Ordered, payer, proxy);
    }

    fn add_refund(&mut self, id: PaymentRecordId, payment: &PaymentRecord, proxy: AccountId) {
        let uetr = match payment.returns.as_deref() {
            Some(original) => self.returned(original, proxy).map(|order| Uetr::of_payment(self.books.chain, order)),
            None => payment.end_to_end_id.as_deref().and_then(|id| id.parse::<Uetr>().ok()),
        };
        let [_, to] = parties_of(payment);
        match uetr.zip(to) {
            Some((uetr, to)) => {
                let payer = Some(to).filter(|to| *to != suspense_account(self.books.bank));
                let time = Timestamp::new(payment.time.0);
                self.matching.outgoing(key_of(payment, uetr), time, Step::Returned, payer, proxy);
            }
            None => self.unexplained(id),
        }
    }

    /// The order that a return names.
    fn returned(&self, original: &str, proxy: AccountId) -> Option<PaymentRecordId> {
        original.parse::<PaymentRecordId>().ok().or_else(|| {
            let instruction: PaymentId = original.parse().ok()?;
            Some(PaymentRecordId {
                instruction,
                part: self.first_parts.get(&(instruction, proxy)).copied().unwrap_or(0),
            })
        })
    }

    fn unexplained(&mut self, id: PaymentRecordId) {
        self.report
            .findings
            .push(format!("payment {id} debits the position account or a proxy account, and books no line"));
    }

    fn totals(&mut self, payment: &PaymentRecord) -> &mut PrivateTotals {
        self.report.totals(payment.asset.0).private.get_or_insert_default()
    }
}
