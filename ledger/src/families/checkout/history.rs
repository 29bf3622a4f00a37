//! The replay of checkouts.

use crate::families::replay::{Applied, Entries, Fact, Rebuild, credited_request, digest};
use syndic_types::account::AccountId;
use syndic_types::families::checkout::{Instruction, Key};
use syndic_types::hash::Digest;
use syndic_types::instruction::{Instruction as Any, PaymentId};
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts {
    until: Timestamp,
    /// None for a request that no offer has followed.
    terms: Option<Digest>,
    completion: Option<(AccountId, Fact<Timestamp>, PaymentId)>,
}

const fn key(request: PaymentId) -> StateKey {
    StateKey::Checkout(Key(request))
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let id = applied.id;
        let complete = |entries: &mut Replay, request: PaymentId, by: AccountId| {
            entries.change(key(request), |facts| facts.completion = Some((by, applied.now, id)));
        };
        match applied.instruction {
            Any::RequestCreate(request) if request.times == Some(1) => {
                entries.put(key(id), Self { until: request.until, terms: None, completion: None });
            }
            Any::RequestPay { request, by, .. } => complete(entries, *request, *by),
            Any::Direct(own) => {
                if let Some((request, by)) = credited_request(own, applied.events()) {
                    complete(entries, request, by);
                }
            }
            Any::Checkout(own) => match &**own {
                Instruction::Offer { kind, return_url, .. } => {
                    let request = PaymentId { instruction: id.instruction.saturating_sub(1), ..id };
                    entries.change(key(request), |facts| facts.terms = Some(digest(&(kind, return_url))));
                }
                Instruction::Accept { request, by } => complete(entries, *request, *by),
            },
            _ => {}
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Checkout(state) = value else { return None };
        let completion = state.completion.map(|done| (done.by, Fact::Known(done.at), done.instruction));
        Some(Self { until: state.until, terms: Some(digest(&(&state.kind, &state.return_url))), completion })
    }

    fn until(&self, retention: u64) -> Timestamp {
        // An offer follows in the same block or never, so the next block can forget an ordinary request.
        if self.is_required() { self.until.saturating_add(retention) } else { Timestamp::ZERO }
    }

    fn is_required(&self) -> bool {
        self.terms.is_some()
    }
}
