//! The checks that a transaction passes before it is queued.

mod expired_keys;
pub(crate) mod gateway_accounts;
pub mod paid_orders;
pub mod retail;
pub mod returns;
pub mod singles;

use self::returns::returns_of;
use crate::Service;
use crate::access::caller::Caller;
use crate::failure::Failure;
use syndic_node_core::mempool::submit::SubmitError;
use syndic_node_core::process::clock;
use syndic_types::transaction::{SignedTransaction, Transaction, TransactionId};

/// Why a transaction is not admitted. A batch answers each cause differently.
#[derive(Debug)]
pub enum NotAdmitted {
    /// The caller may not act for its signers.
    OutOfScope(Failure),
    /// It misuses an account of the gateway, or has details that would not arrive.
    Withheld(Failure),
    /// It returns or recalls a payment that was not made as it says.
    UnknownPayment(Failure),
}

impl From<NotAdmitted> for Failure {
    fn from(refusal: NotAdmitted) -> Self {
        let (NotAdmitted::OutOfScope(failure) | NotAdmitted::Withheld(failure) | NotAdmitted::UnknownPayment(failure)) =
            refusal;
        failure
    }
}

/// A transaction that is to be admitted.
#[derive(Clone, Copy)]
pub enum Candidate<'a> {
    /// It is being prepared. Its returns are checked once it is signed, since the answer confirms a guess about a payment.
    Unsigned(&'a Transaction),
    Signed(&'a SignedTransaction),
}

/// Whether admitting a transaction reads the history, which must not happen on a thread that serves sockets.
pub fn needs_history(signed: &SignedTransaction) -> bool {
    returns_of(signed).next().is_some()
}

impl Service {
    /// The checks of every entrance: single submissions, batches, gRPC and `prepare`. The mempool's own checks follow.
    pub fn admit(&self, caller: &Caller, candidate: Candidate<'_>) -> Result<(), NotAdmitted> {
        let (Candidate::Unsigned(content) | Candidate::Signed(SignedTransaction { content, .. })) = candidate;
        self.check_scope(caller, content).map_err(NotAdmitted::OutOfScope)?;
        self.check_gateway_accounts(content).map_err(NotAdmitted::Withheld)?;
        match candidate {
            Candidate::Signed(signed) => self.check_returns(caller, signed).map_err(NotAdmitted::UnknownPayment),
            Candidate::Unsigned(_) => Ok(()),
        }
    }

    fn check_scope(&self, caller: &Caller, content: &Transaction) -> Result<(), Failure> {
        if caller.scope.is_all() {
            return Ok(());
        }
        let state = self.shared.store.snapshot().map_err(|_| syndic_ledger::Unreadable);
        let actors = state.and_then(|state| syndic_ledger::actors(&state, clock::now(), content));
        let checked = caller.check_transaction(content, &actors.map_err(SubmitError::from)?);
        checked.map_err(|failure| failure.with_instance(content.id()))
    }

    /// Remembers when a transaction expires. A transaction for another chain is left out: it may have been executed
    /// there, so it must never be reported as expired.
    pub fn note_validity(&self, id: TransactionId, content: &Transaction) {
        if content.chain == self.shared.chain {
            self.validities.note(id, content.valid_until);
        }
    }
}
