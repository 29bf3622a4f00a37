//! The replay of mandates: their terms, limits and status; and of refundable collections, ceilings and guarantees.

use crate::families::replay::Fact::Known;
use crate::families::replay::{Applied, Entries, Fact, Note, Rebuild, TWO_HOURS, digest};
use crate::partition::Partition;
use syndic_types::account::AccountId;
use syndic_types::families::agreement::{self, Condition};
use syndic_types::families::mandate::{
    Action, Change, Instruction, Key, Limit, MandateId, REFUND_WINDOW, Scheme, State, Status, Terms,
};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::EventKind;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) enum Facts {
    Mandate(Mandate),
    /// Its mandate, payee, asset and amount, and until when it can be refunded; and whether an agreement may have made it final.
    Collection((Digest, Digest), Fact<Timestamp>, Note<bool>),
    /// A payment that an agreement may expect. The replay of agreements compares it with the state.
    Expected,
    /// The limit and the UTC offset.
    Ceiling(Limit, i16),
    /// The account that pays, and how much more.
    Guarantee(AccountId, Amount),
}

#[derive(Debug, PartialEq)]
pub(crate) struct Mandate {
    terms: Digest,
    scheme: Scheme,
    /// When it expires, or was revoked.
    end: Fact<Timestamp>,
    limits: Digest,
    is_paused: bool,
    is_revoked: bool,
    is_used: bool,
}

fn granted(id: &MandateId, terms: &Terms, limits: Digest) -> Mandate {
    let (scheme, end) = (terms.scheme, Known(terms.until));
    Mandate { terms: digest(&(id, terms)), scheme, end, limits, is_paused: false, is_revoked: false, is_used: false }
}

fn limits_of(each: Amount, periodic: &[Limit]) -> Digest {
    digest(&(each, periodic))
}

fn change(entries: &mut Replay, id: &MandateId, change: impl FnOnce(&mut Mandate)) {
    entries.change(StateKey::Mandate(id.key()), |facts| {
        if let Facts::Mandate(mandate) = facts {
            change(mandate);
        }
    });
}

fn act(entries: &mut Replay, id: &MandateId, action: &Action, applied: Applied<'_>) {
    match action {
        Action::Grant(terms, limits) => {
            let mandate = granted(id, terms, limits_of(limits.each, &limits.periodic));
            entries.put(StateKey::Mandate(id.key()), Facts::Mandate(mandate));
        }
        Action::Amend(limits) => {
            change(entries, id, |mandate| mandate.limits = limits_of(limits.each, &limits.periodic))
        }
        Action::Pause => change(entries, id, |mandate| mandate.is_paused = true),
        Action::Resume => change(entries, id, |mandate| mandate.is_paused = false),
        Action::Revoke | Action::Surrender => change(entries, id, |mandate| {
            (mandate.is_paused, mandate.is_revoked, mandate.end) = (false, true, applied.now);
        }),
        Action::Collect(collect) => {
            let mut is_refundable = false;
            change(entries, id, |mandate| {
                (mandate.is_used, is_refundable) = (true, mandate.scheme != Scheme::Business)
            });
            if is_refundable {
                let terms = (id.digest(), digest(&(collect.payee, collect.asset, collect.amount)));
                let until = applied.now.map(|now| now.saturating_add(REFUND_WINDOW));
                let reference = collect.end_to_end_id.as_ref().unwrap_or(&collect.order.id);
                let expected = agreement::Key::expected(id.payer, collect.payee, collect.asset, reference.as_str());
                let may_be_final = Note(entries.get(StateKey::Agreement(expected)).is_some());
                entries
                    .put(StateKey::Mandate(Key::Collection(applied.id)), Facts::Collection(terms, until, may_be_final));
            }
        }
        Action::Refund(payment) => {
            entries.remove(StateKey::Mandate(Key::Collection(*payment)));
            for event in applied.events() {
                if let EventKind::Mandate(event) = event
                    && let Change::Guaranteed(asset, amount, ..) = event.change
                    && let Some(Facts::Guarantee(account, left)) =
                        entries.remove(StateKey::Mandate(Key::Guarantee(id.creditor, asset)))
                {
                    guarantee(entries, Key::Guarantee(id.creditor, asset), account, left.saturating_sub(amount.get()));
                }
            }
        }
        Action::Announce(..) | Action::Refuse(_) => {}
    }
}

fn guarantee(entries: &mut Replay, key: Key, account: AccountId, amount: Amount) {
    entries.set(StateKey::Mandate(key), (!amount.is_zero()).then_some(Facts::Guarantee(account, amount)));
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        if let Any::Agreement(instruction) = applied.instruction
            && let agreement::Instruction::Sign { terms, .. } = &**instruction
        {
            for condition in terms.clauses.iter().flat_map(agreement::Clause::conditions) {
                if let Condition::Paid { payment, end_to_end_id } = condition {
                    let key = agreement::Key::expected(payment.from, payment.to, payment.asset, end_to_end_id.as_str());
                    entries.put(StateKey::Agreement(key), Self::Expected);
                }
            }
        }
        if let Some((id, collect)) = applied.collection() {
            return act(entries, &id, &Action::Collect(collect), applied);
        }
        let Any::Mandate(instruction) = applied.instruction else { return };
        match **instruction {
            Instruction::Mandate(ref id, ref action) => act(entries, id, action, applied),
            Instruction::Ceiling { account, asset, limit, utc_offset } => {
                let limit =
                    limit.map(|(period, most)| Limit { period, is_anchored: false, amount: Some(most), count: None });
                entries.set(
                    StateKey::Mandate(Key::Ceiling(account, asset)),
                    limit.map(|limit| Self::Ceiling(limit, utc_offset)),
                );
            }
            Instruction::Guarantee { creditor, account, asset, amount } => {
                guarantee(entries, Key::Guarantee(creditor, asset), account, amount);
            }
        }
    }

    fn is_in(&self, key: &StateKey, partition: Partition) -> bool {
        match (self, key) {
            (Self::Collection((mandate, _), ..), _) | (_, StateKey::Mandate(Key::Mandate(_, mandate))) => {
                partition.contains(mandate)
            }
            _ => partition.contains(key),
        }
    }

    fn is_shared(&self) -> bool {
        matches!(self, Self::Expected)
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Mandate(state) = value else { return None };
        Some(match &**state {
            State::Mandate(mandate) => {
                let periodic: Vec<Limit> = mandate.meters.iter().map(|meter| meter.limit).collect();
                Self::Mandate(Mandate {
                    end: Known(if let Status::Revoked(at) = mandate.status { at } else { mandate.terms.until }),
                    is_paused: mandate.status == Status::Paused,
                    is_revoked: matches!(mandate.status, Status::Revoked(_)),
                    is_used: mandate.collected.is_some(),
                    ..granted(&mandate.id, &mandate.terms, limits_of(mandate.each, &periodic))
                })
            }
            State::Collection(own) => Self::Collection(
                (own.mandate, digest(&(own.payee, own.asset, own.amount))),
                Known(own.until),
                Note(false),
            ),
            State::Ceiling(meter, utc_offset) => Self::Ceiling(meter.limit, *utc_offset),
            State::Guarantee(account, left) => Self::Guarantee(*account, *left),
            State::Arrears(_) => return None,
        })
    }

    fn until(&self, retention: u64) -> Timestamp {
        match self {
            Self::Mandate(mandate) => mandate.end.after(retention.max(TWO_HOURS)),
            Self::Collection(_, until, _) => until.after(0),
            Self::Ceiling(..) | Self::Guarantee(..) | Self::Expected => Timestamp::MAX,
        }
    }

    fn is_required(&self) -> bool {
        !matches!(self, Self::Expected | Self::Collection(_, _, Note(true)))
    }
}
