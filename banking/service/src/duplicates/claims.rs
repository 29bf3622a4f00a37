//! What the ledger knows about an idempotency key.

use crate::Service;
use crate::failure::{Failure, not_active};
use syndic_api_schema::families::idempotency::KeyWindow;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::transaction::Refusal;
use syndic_node_core::process::clock;
use syndic_storage::StateSnapshot;
use syndic_types::dated_keys::{self, KeyDate};
use syndic_types::families::idempotency;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::receipt::{self, RefusalReason};
use syndic_types::transaction::TransactionId;
use syndic_types::used_keys::{self, WINDOW};

impl Service {
    /// The window of dated keys. It fails as a transaction would if that lacks `date`, or is not in force yet.
    pub fn key_window(&self, date: Option<KeyDate>) -> Result<KeyWindow, Failure> {
        self.key_window_in(&self.shared.store.snapshot()?, date)
    }

    fn key_window_in(&self, snapshot: &StateSnapshot<'_>, date: Option<KeyDate>) -> Result<KeyWindow, Failure> {
        let (needed, in_force) = (
            ProtocolConfig::first_with(|config| config.keys_can_be_dated),
            self.shared.epoch().terms.parameters.protocol,
        );
        if in_force < needed {
            return Err(not_active(
                0,
                needed,
                format!("dated keys need protocol {needed}, but {in_force} is in force"),
            ));
        }
        let window = dated_keys::KeyWindow::stored(snapshot.get(&WINDOW)?.as_ref());
        let window = window.ok_or_else(|| Failure::failed("the node cannot read its state"))?;
        let now = clock::now().max(snapshot.head().timestamp);
        let Some(outside) = date.and_then(|date| window.refusal(date, now)) else {
            return Ok(KeyWindow::at(window, now));
        };
        let refusal = receipt::Refusal { instruction: 0, reason: RefusalReason::Idempotency(outside) };
        let refusal = Refusal::in_words(&refusal, refusal.reason.describe(|_| None));
        let mut failure = Failure::new(ProblemKind::RefusedDryRun, refusal.message.clone());
        failure.0.refusal = Some(refusal);
        Err(failure)
    }

    /// The use of a key, if the ledger remembers one. It fails for a date outside the window, where no key is known to be free.
    pub(crate) fn use_of(
        &self,
        snapshot: &StateSnapshot<'_>,
        claim: &idempotency::Instruction,
    ) -> Result<Option<idempotency::State>, Failure> {
        if claim.date().is_some() {
            self.key_window_in(snapshot, claim.date())?;
        }
        Ok(used_keys::first_use(claim, snapshot.head().timestamp, |entry| snapshot.get(entry))?)
    }

    /// The transaction of that use, in the present state.
    pub(crate) fn first_use(&self, claim: &idempotency::Instruction) -> Result<Option<TransactionId>, Failure> {
        Ok(self.use_of(&self.shared.store.snapshot()?, claim)?.map(|first| first.transaction))
    }
}
