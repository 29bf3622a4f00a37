//! The audit's reading of direct credits, and of the deposits and refunds that were delivered to the bank.

use super::matching::{Key, Matching, Step};
use super::report::{Report, add};
use crate::failure::Failure;
use crate::interbank::history::transaction_of;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::account::HistoryEntry;
use syndic_client::api::transaction::Direction;
use syndic_client::client::Client;
use syndic_client::interbank::direct::{Delivery, open_credit};
use syndic_client::interbank::{Line, OpenError};
use syndic_client::sealing::Opener;
use syndic_types::account::AccountId;
use syndic_types::families::direct::{Event, Instruction};
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::{Amount, Timestamp};

/// The reading of one settlement account's transaction.
pub struct Reader<'a> {
    pub client: &'a Client,
    pub keys: &'a [Opener],
    pub report: &'a mut Report,
    pub matching: &'a mut Matching,
    /// The numbers of the deliveries that were found.
    pub deliveries: &'a mut BTreeSet<u64>,
}

impl Reader<'_> {
    pub async fn read(&mut self, account: AccountId, entry: &HistoryEntry) -> Result<(), Failure> {
        let transaction = transaction_of(entry)?;
        let mut credits = BTreeMap::new();
        for (instruction, event) in self.client.direct_events(&entry.events)? {
            let id = PaymentId { transaction, instruction };
            if let Some(delivery) = Delivery::of(&event, id).filter(|delivery| delivery.payee == account) {
                self.add_delivery(delivery, Timestamp::new(entry.time.0)).await?;
            } else if let Event::Credited { payer, code, .. } = event
                && payer == account
            {
                if credits.is_empty() {
                    credits.extend(self.client.direct_instructions(transaction).await?.unwrap_or_default());
                }
                let lacking = || Failure::usage(format!("the node lacks the content of transaction {transaction}"));
                self.add_credit(id, credits.get(&instruction).ok_or_else(lacking)?, code.is_none(), entry).await?;
            }
        }
        Ok(())
    }

    /// The line, if it is valid and moves money.
    fn payment(&mut self, id: PaymentId, opened: Result<Line, OpenError>) -> Result<Option<Line>, Failure> {
        match opened {
            Ok(line) => Ok(Some(line).filter(|line| line.kind.moves_money())),
            Err(OpenError::NoKey) => Err(not_a_reader(id)),
            Err(error) => {
                self.report.findings.push(format!("the sealed line of payment {id} is invalid: {error}"));
                Ok(None)
            }
        }
    }

    async fn add_credit(
        &mut self,
        id: PaymentId,
        credit: &Instruction,
        is_paid: bool,
        entry: &HistoryEntry,
    ) -> Result<(), Failure> {
        let Instruction::Credit { currency, .. } = *credit else { return Ok(()) };
        for debit in
            entry.postings.iter().filter(|own| own.instruction == id.instruction && own.direction == Direction::Debit)
        {
            add(&mut self.report.totals(currency).settlement_debits, Amount::new(debit.amount.0));
        }
        let opened = open_credit(self.client.chain().await?, credit, self.keys);
        let Some(line) = self.payment(id, opened)? else { return Ok(()) };
        let key = Key { uetr: line.uetr, asset: currency, amount: line.amount };
        let step = if is_paid { Step::Paid } else { Step::Unpaid };
        self.matching.outgoing(key, Timestamp::new(entry.time.0), step, Some(line.payer.account), line.payee.account);
        if is_paid {
            self.report.lines_sent.0 += 1;
            add(&mut self.report.totals(currency).sent_gross, line.amount);
        }
        Ok(())
    }

    async fn add_delivery(&mut self, delivery: Delivery, time: Timestamp) -> Result<(), Failure> {
        self.deliveries.insert(delivery.number);
        if delivery.amount.is_zero() {
            return Ok(());
        }
        // A deposit was posted when it opened, which may have been before the period.
        add(&mut self.report.totals(delivery.currency).settlement_credits, delivery.amount);
        let opened =
            delivery.line(self.client.chain().await?, &sealed_at(self.client, delivery.sealed).await?, self.keys);
        let Some(line) = self.payment(delivery.payment, opened)? else { return Ok(()) };
        let key = Key { uetr: line.uetr, asset: delivery.currency, amount: line.amount };
        self.matching.accepted(key, time, (line.payer.account, line.payee.account), line.kind);
        self.report.lines_received.0 += 1;
        add(&mut self.report.totals(delivery.currency).received_gross, line.amount);
        Ok(())
    }
}

pub fn not_a_reader(id: PaymentId) -> Failure {
    Failure::usage(format!("payment {id} is sealed to none of these keys"))
        .hint("add the key that was published when it was sent, with --sealing-key")
        .code("not_a_reader")
}

/// The instruction that has a direct payment's line.
pub async fn sealed_at(client: &Client, id: PaymentId) -> Result<Instruction, Failure> {
    let all = client.direct_instructions(id.transaction).await?.unwrap_or_default();
    all.into_iter().find(|(index, _)| *index == id.instruction).map(|(_, own)| own).ok_or_else(|| not_shown(id))
}

pub fn not_shown(id: PaymentId) -> Failure {
    Failure::usage(format!("the node shows no deposit or direct credit {id}"))
        .hint("use a node of the shared ledger with the full history, and a credential whose scope includes a party")
}
