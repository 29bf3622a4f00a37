//! The audit's reading of direct credits, and of the deposits and refunds that were delivered to the bank.

use super::matching::{Key, Matching, Step};
use super::report::{Report, add};
use crate::commands::interbank::direct::{not_a_reader, sealed_at};
use crate::commands::interbank::history::transaction_of;
use crate::terminal::failure::Failure;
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
pub(super) struct Reader<'a> {
    pub(super) client: &'a Client,
    pub(super) keys: &'a [Opener],
    pub(super) report: &'a mut Report,
    pub(super) matching: &'a mut Matching,
    /// The numbers of the deliveries that were found.
    pub(super) deliveries: &'a mut BTreeSet<u64>,
}

impl Reader<'_> {
    pub(super) async fn read(&mut self, account: AccountId, entry: &HistoryEntry) -> Result<(), Failure> {
        let (transaction, mut credits) = (transaction_of(entry)?, BTreeMap::new());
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
        let (key, step) = (
            Key { uetr: line.uetr, asset: currency, amount: line.amount },
            if is_paid { Step::Paid } else { Step::Unpaid },
        );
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
        self.matching.accepted(key, time, (line.payer.account, line.payee.account));
        self.report.lines_received.0 += 1;
        add(&mut self.report.totals(delivery.currency).received_gross, line.amount);
        Ok(())
    }
}
