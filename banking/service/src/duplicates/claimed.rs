//! Which identity a payment has claimed, or was to claim.

use super::order_keys::{paid_identity, paid_order};
use crate::Service;
use crate::access::caller::Scope;
use crate::failure::Failure;
use crate::history::content::BatchReader;
use crate::statuses::outstanding::Filter;
use crate::statuses::stored_files;
use std::collections::{BTreeMap, BTreeSet};
use syndic_api_schema::payment_status::{PaymentStatus, TrackedPayment};
use syndic_ledger::outstanding::{Outstanding, Stage};
use syndic_rules::source::Claimed;
use syndic_storage::StateSnapshot;
use syndic_types::account::AccountId;
use syndic_types::families::payment_order::OrderKind;
use syndic_types::families::payout::{self, CHUNK_LINES};
use syndic_types::identity::Identity;
use syndic_types::instruction::{Instruction, Order};
use syndic_types::state::{StateKey, StateValue};

/// The identities that a state entry will claim.
#[derive(Default)]
pub(super) enum Pending {
    #[default]
    None,
    /// One for each line of a chunk.
    Lines(Vec<Identity>),
    /// One for each line of a stored file, by its position.
    File(BTreeMap<u32, Identity>),
    /// That of an approval request's payment.
    Single(Identity),
}

impl Pending {
    pub(super) fn of_entry(snapshot: &StateSnapshot<'_>, entry: StateKey) -> Result<Self, Failure> {
        Ok(match entry {
            StateKey::Payout(payout::Key::File(id)) => Self::File(stored_files::all_identities(snapshot, id)?),
            StateKey::Payout(payout::Key::Chunk(opened, index)) => {
                Self::Lines(stored_files::identities(snapshot, opened, index)?)
            }
            StateKey::Approvals(_) => {
                let Some(StateValue::Approvals(request)) = snapshot.get(&entry)? else { return Ok(Self::None) };
                let claimed = request.terms.decoded().and_then(|all| Identity::claimed_by(all.last()?));
                claimed.map_or(Self::None, |(_, identity)| Self::Single(identity))
            }
            _ => Self::None,
        })
    }

    pub(super) fn of(&self, payment: &Outstanding) -> Option<Identity> {
        match self {
            Self::None => None,
            Self::Lines(all) => all.get(payment.position as usize % CHUNK_LINES).copied(),
            Self::File(all) => all.get(&payment.position).copied(),
            Self::Single(identity) => Some(*identity),
        }
    }
}

/// The identities of an account's unpaid lines and requests.
#[derive(Default)]
struct Unpaid {
    /// By order key, each with the time at which its entry was made.
    by_key: BTreeMap<Order, Vec<(u64, Option<Identity>)>>,
    waiting: BTreeSet<Identity>,
}

impl Unpaid {
    fn of(service: &Service, snapshot: &StateSnapshot<'_>, owner: AccountId, runs: &[&str]) -> Result<Self, Failure> {
        let mut unpaid = Self::default();
        for same_entry in
            service.outstanding(snapshot, owner, Filter::sent(runs))?.chunk_by(|one, next| one.entry == next.entry)
        {
            let identities = same_entry
                .first()
                .map(|first| Pending::of_entry(snapshot, first.entry))
                .transpose()?
                .unwrap_or_default();
            for each in same_entry {
                let (created, identity) = (each.created.map_or(0, |time| time.get()), identities.of(each));
                unpaid.waiting.extend(identity.filter(|_| each.state.is_live() && each.state != Stage::Draft));
                each.payment
                    .order
                    .iter()
                    .for_each(|key| unpaid.by_key.entry(key.clone()).or_default().push((created, identity)));
            }
        }
        Ok(unpaid)
    }

    /// That of the last line with an order key that was stored by a time.
    fn identity(&self, key: &Order, time: u64) -> Option<Identity> {
        self.by_key.get(key)?.iter().filter(|(created, _)| *created <= time).max()?.1
    }
}

/// The identity that a transaction states for its one payment, or for the line with an order key.
fn stated_by(instructions: &[Instruction], owner: AccountId, key: Option<&Order>) -> Option<Identity> {
    let of_line = || {
        // The lines of a chunk follow its instruction.
        let (Instruction::Payout(chunk), lines) = instructions.split_first()? else { return None };
        let has_key = |line: &Instruction| matches!(line, Instruction::Payout(own) if matches!(&**own, payout::Instruction::Line(own) if Some(&own.order) == key));
        chunk.identities().get(lines.iter().position(has_key)?).copied()
    };
    Identity::of_transaction(owner, instructions).or_else(of_line)
}

fn owner_of(payment: &TrackedPayment) -> Option<AccountId> {
    payment.creditor.as_ref().or(payment.originator.as_ref()).map(|owner| owner.0)
}

/// The identity of each payment whose owner the caller may read, and whether another payment has taken its place.
pub(crate) fn identities(
    service: &Service,
    scope: &Scope,
    payments: &[TrackedPayment],
) -> Result<Vec<Option<Claimed>>, Failure> {
    let (snapshot, mut batches) = (service.shared.store.snapshot()?, BatchReader::new(service));
    let mut runs: BTreeMap<AccountId, BTreeSet<&str>> = BTreeMap::new();
    for (owner, payment) in
        payments.iter().filter_map(|each| Some((owner_of(each).filter(|own| scope.has(*own))?, each)))
    {
        runs.entry(owner).or_default().extend(payment.run.as_deref());
    }
    let unpaid = |(owner, runs)| Ok((owner, Unpaid::of(service, &snapshot, owner, &Vec::from_iter(runs))?));
    let unpaid = runs.into_iter().map(unpaid).collect::<Result<BTreeMap<_, _>, Failure>>()?;
    let claimed = |payment: &TrackedPayment| {
        let Some((&owner, unpaid)) = owner_of(payment).and_then(|owner| unpaid.get_key_value(&owner)) else {
            return Ok(None);
        };
        let kind = if payment.creditor.is_some() { OrderKind::Collection } else { OrderKind::Payment };
        let key =
            || Some(Order { run: payment.run.as_ref()?.parse().ok()?, id: payment.order.as_ref()?.parse().ok()? });
        let (key, was_debited) = (key(), !matches!(payment.status, PaymentStatus::Pending | PaymentStatus::Refused));
        let used = key
            .as_ref()
            .filter(|_| was_debited)
            .map(|key| paid_order(&snapshot, owner, kind, key))
            .transpose()?
            .flatten();
        let stated = || stated_by(batches.instructions(&payment.instruction()?.transaction)?, owner, key.as_ref());
        let stored = || unpaid.identity(key.as_ref().filter(|_| !was_debited)?, payment.time.0);
        let Some(identity) = used.and_then(|used| used.identity).or_else(stated).or_else(stored) else {
            return Ok(None);
        };
        let successor = identity.with_attempt(identity.attempt.saturating_add(was_debited.into()));
        let is_paid_again = paid_identity(&snapshot, owner, successor)?.is_some();
        Ok(Some(Claimed { identity, is_paid_again, waits_again: unpaid.waiting.contains(&successor) }))
    };
    payments.iter().map(claimed).collect()
}
