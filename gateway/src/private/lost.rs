//! Paid lines that a restored ledger has lost, together with the order ids and idempotency keys that prevented a repeat.
//!
//! - the position account claims a key for each such line, which the ledger remembers as long as it would an order id;
//! - a payment with the same currency, payer, payee, amount and reference is then returned instead of sent;
//! - a repeat never stands in for the lost debit, so the operator debits the payer once, before or after any repeat.

use super::PrivateBooks;
use super::booking::fitted;
use super::customer_returns::is_customer_order;
use super::ledger::Verdict;
use crate::books::{Outgoing, Position};
use crate::fault::Fault;
use std::collections::BTreeSet;
use syndic_client::interbank::{Line, Uetr};
use syndic_types::asset::AssetCode;
use syndic_types::families::idempotency;
use syndic_types::genesis::ChainId;
use syndic_types::instruction::{Actor, Instruction};

/// An empty reference counts too: a line does not show the idempotency key under which its payment may be repeated.
fn key_of(chain: ChainId, currency: AssetCode, line: &Line) -> String {
    let (payer, payee, amount) = (line.payer.account, line.payee.account, line.amount.get());
    let identity = format!("lost {currency} {payer} {payee} {amount} {}", line.end_to_end_id.as_str());
    format!("lost {}", Uetr::derive(chain, identity.as_bytes()))
}

impl PrivateBooks {
    pub(super) async fn record_lost(&self, currency: AssetCode, lines: &[Line]) -> Result<(), Fault> {
        let (chain, by) = (self.ledger.chain().await?, Actor::Account(self.position));
        let mut claims: Vec<Vec<Instruction>> = Vec::new();
        for line in lines.iter().filter(|line| is_customer_order(line)) {
            let key = fitted(&key_of(chain, currency, line));
            claims.push(vec![idempotency::Instruction::Claim { by, key }.into()]);
        }
        for verdict in self.ledger.submit(claims).await? {
            if let Verdict::Refused { message, .. } = verdict {
                return Err(Fault::unavailable(format!("the private ledger refused to record a lost line: {message}")));
            }
        }
        Ok(())
    }

    pub(super) async fn find_repeats(
        &self,
        currency: AssetCode,
        payments: &[Outgoing],
    ) -> Result<BTreeSet<Position>, Fault> {
        let chain = self.ledger.chain().await?;
        let (positions, keys): (Vec<Position>, Vec<String>) = payments
            .iter()
            .filter(|payment| is_customer_order(&payment.line))
            .map(|payment| (payment.mark.position, key_of(chain, currency, &payment.line)))
            .unzip();
        let claims = self.ledger.claims(self.position, &keys).await?;
        Ok(positions.into_iter().zip(claims).filter_map(|(position, claim)| claim.map(|_| position)).collect())
    }
}
