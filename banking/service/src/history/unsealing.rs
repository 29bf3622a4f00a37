//! The sealed lines that a node opens with its bank's keys.
//!
//! - only a line whose account on the shared ledger belongs to this node's institution is opened, although the same
//!   keys open what the bank's private customers exchange with other members' accounts;
//! - only for a caller whose scope has that account;
//! - a node without keys does no work here.

use super::bookings::Posted;
use super::content::BatchReader;
use crate::Service;
use crate::access::caller::Scope;
use std::sync::Arc;
use syndic_api_schema::booking::Booking;
use syndic_api_schema::payment_details::UnsealedLine;
use syndic_types::account::AccountId;
use syndic_types::families::direct;
use syndic_types::genesis::ChainId;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::receipt::{EventKind, Outcome};

/// Opens the line of an account's payment. The node supplies it, so that this crate has no keys and no cryptography.
pub type Unsealer =
    Arc<dyn Fn(ChainId, (PaymentId, AccountId), &direct::Instruction) -> Option<UnsealedLine> + Send + Sync>;

/// The account on the shared ledger, and the settlement account.
const fn parties(direct: &direct::Instruction) -> Option<(AccountId, AccountId)> {
    match direct {
        direct::Instruction::Credit { payer, payee, .. } => Some((*payee, *payer)),
        direct::Instruction::Deposit { payer, payee, .. } => Some((*payer, *payee)),
        _ => None,
    }
}

/// The instruction that has the line of a payment: a credit itself, or the deposit after a transfer.
fn line_of(instructions: &[Instruction], payment: u8) -> Option<&direct::Instruction> {
    match instructions.get(usize::from(payment)..)? {
        [Instruction::Direct(own), ..] => Some(&**own).filter(|own| matches!(own, direct::Instruction::Credit { .. })),
        [_, Instruction::Direct(next), ..] => {
            Some(&**next).filter(|next| matches!(next, direct::Instruction::Deposit { .. }))
        }
        _ => None,
    }
}

impl Service {
    /// The line of a payment, if a caller may read it here.
    pub(crate) fn unseal(&self, scope: &Scope, id: PaymentId, direct: &direct::Instruction) -> Option<UnsealedLine> {
        let unsealer = self.unsealer.as_ref()?;
        let (account, _) = parties(direct)?;
        if account.institution != self.shared.institution || !scope.has(account) {
            return None;
        }
        unsealer(self.shared.chain, (id, account), direct)
    }

    /// Whether a caller's deposits are to be sealed to this node's bank too: only those of its own customers and staff,
    /// so that no third member becomes a reader.
    pub(crate) fn reads_deposits_of(&self, scope: &Scope) -> bool {
        let own = self.shared.institution;
        self.unsealer.is_some()
            && match scope {
                Scope::All => true,
                Scope::Institution(code) => *code == own,
                Scope::Accounts(all) => !all.is_empty() && all.iter().all(|account| account.institution == own),
            }
    }
}

impl Posted<'_> {
    /// Its lines that a caller may read; only those of one account if one is named.
    pub fn unsealed(&self, scope: &Scope, account: Option<AccountId>) -> Vec<UnsealedLine> {
        self.lines_where(scope, |_, own| account.is_none_or(|wanted| wanted == own))
    }

    /// The same for one instruction.
    pub(crate) fn unsealed_at(&self, scope: &Scope, instruction: u8) -> Vec<UnsealedLine> {
        self.lines_where(scope, |index, _| index == instruction)
    }

    fn lines_where(&self, scope: &Scope, is_wanted: impl Fn(u8, AccountId) -> bool) -> Vec<UnsealedLine> {
        let is_read = self.service.unsealer.is_some() && matches!(self.receipt.outcome, Outcome::Applied { .. });
        let Some(instructions) = self.instructions.filter(|_| is_read) else { return Vec::new() };
        let own_line = |index: u8| {
            let direct = line_of(instructions, index)?;
            parties(direct).filter(|(own, _)| is_wanted(index, *own) && !self.has_failed(index))?;
            self.service.unseal(scope, PaymentId { transaction: self.receipt.transaction, instruction: index }, direct)
        };
        let mut lines: Vec<UnsealedLine> = (0..=u8::MAX).take(instructions.len()).filter_map(own_line).collect();
        if instructions.iter().any(|each| each.purpose().is_some_and(|purpose| purpose.original.is_some())) {
            let bank = self.service.shared.institution;
            for (booking, _) in self.bookings(|own| own.institution == bank && scope.has(own)) {
                let (id, own) = (booking.payment.0, booking.account.0);
                if is_wanted(id.instruction, own) && !lines.iter().any(|line| line.describes(id, own)) {
                    lines.extend(self.returned_line(scope, &booking));
                }
            }
        }
        lines
    }

    /// Whether a credit was not made. Its payee then learns nothing about the payer.
    fn has_failed(&self, index: u8) -> bool {
        self.receipt.events.iter().any(|event| {
            event.instruction == index
                && matches!(event.kind, EventKind::Direct(direct::Event::Credited { code: Some(_), .. }))
        })
    }

    /// The party of the payment that a booking gives back. A return can name any id, so the accounts must agree.
    fn returned_line(&self, scope: &Scope, booking: &Booking) -> Option<UnsealedLine> {
        let original = booking.returns.as_ref()?.0;
        let mut batches = BatchReader::new(self.service);
        let direct = line_of(batches.instructions(&original.transaction)?, original.instruction)?;
        if parties(direct)? != (booking.account.0, booking.counterparty.as_ref()?.0) {
            return None;
        }
        Some(self.service.unseal(scope, original, direct)?.returned_by(booking.payment.0))
    }
}
