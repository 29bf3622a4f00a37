//! Mandates as JSON: reading, writing and describing their instructions, and their events.

mod instruction;
mod list;
mod terms;

pub use instruction::InstructionJson;
pub use list::{
    AnnouncedCollection, COLLECTIONS_QUERY, Ceiling, LimitUsage, MANDATES, Mandate, MandatePage, MandateStatus,
    MandatesQuery,
};
pub use terms::{DORMANT_AFTER_DEFAULT, MandateLimits, MandateScheme, MandateTerms, PeriodicLimit};

use super::FamilyJson;
use crate::field_error::FieldError;
use crate::lookup::{Details, Lookup};
use crate::number::Whole;
use crate::text::{AccountText, AssetText, IdText, PaymentText, PeriodText, RemittanceText, RunText};
use syndic_api_schema_derive::json;
use syndic_types::families::mandate::{
    Action, Change, Collect, Event, Instruction, Limits, MandateId, Refusal, Scheme, State, Terms,
};
use syndic_types::families::refusal::Money;
use syndic_types::instruction::Order;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::time_text::utc;
use syndic_types::transaction::TransactionId;

/// What an event of a mandate says.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum MandateAction {
    /// It was granted.
    Granted,
    /// Its limits changed.
    Amended,
    /// A collection of `amount` is `due`.
    Announced,
    /// The payer refused an announced collection.
    Refused,
    /// `amount` was collected.
    Collected,
    /// It was paused.
    Paused,
    /// It was resumed.
    Resumed,
    /// It was ended.
    Revoked,
    /// `amount` of `payment` was refunded by its payee.
    Refunded,
    /// The guarantee account `payee` refunded `amount` of `payment`, which the creditor now owes to it.
    Guaranteed,
}

/// The events.
#[json]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum EventJson {
    /// A mandate changed or was used.
    Mandate {
        /// What was done with the mandate.
        action: MandateAction,
        /// The account that pays.
        payer: AccountText,
        /// The account that collects.
        creditor: AccountText,
        /// The reference of the hold, mandate or standing order.
        reference: String,
        /// The asset.
        asset: Option<AssetText>,
        /// The amount, in minor units.
        amount: Option<Whole>,
        /// When the collection is due, in milliseconds since 1970.
        due: Option<Whole>,
        /// The payment concerned.
        payment: Option<PaymentText>,
        /// The account that is paid.
        payee: Option<AccountText>,
    },
}

impl FamilyJson for InstructionJson {
    type Instruction = Instruction;
    type Refusal = Refusal;
    type Event = Event;
    type EventJson = EventJson;

    fn read(&self) -> Result<Instruction, FieldError> {
        let key = |run: RunText, order: IdText| Order { run: run.0, id: order.0 };
        let (payer, creditor, reference, action) = match self.clone() {
            Self::Grant { payer, creditor, reference, terms, limits } => {
                (payer, creditor, reference, Action::Grant(terms.read()?, limits.read()?))
            }
            Self::Amend { payer, creditor, reference, limits } => {
                (payer, creditor, reference, Action::Amend(limits.read()?))
            }
            Self::Announce { payer, creditor, reference, run, order, amount, due } => (
                payer,
                creditor,
                reference,
                Action::Announce(key(run, order), Amount::new(amount.0), Timestamp::new(due.0)),
            ),
            Self::Refuse { payer, creditor, reference, run, order } => {
                (payer, creditor, reference, Action::Refuse(key(run, order)))
            }
            Self::Collect {
                payer,
                creditor,
                reference,
                payee,
                asset,
                amount,
                run,
                order,
                end_to_end_id,
                remittance,
            } => {
                let collect = Collect {
                    payee: payee.0,
                    asset: asset.0,
                    amount: Amount::new(amount.0),
                    order: key(run, order),
                    end_to_end_id: end_to_end_id.map(|id| id.0),
                    remittance: remittance.map(|text| text.0),
                };
                (payer, creditor, reference, Action::Collect(collect))
            }
            Self::Pause { payer, creditor, reference } => (payer, creditor, reference, Action::Pause),
            Self::Resume { payer, creditor, reference } => (payer, creditor, reference, Action::Resume),
            Self::Revoke { payer, creditor, reference } => (payer, creditor, reference, Action::Revoke),
            Self::Surrender { payer, creditor, reference } => (payer, creditor, reference, Action::Surrender),
            Self::Refund { payer, creditor, reference, payment } => {
                (payer, creditor, reference, Action::Refund(payment.0))
            }
            Self::Ceiling { account, asset, period, amount, utc_offset } => {
                let limit = match (period, amount) {
                    (Some(period), Some(amount)) => Some((period.0, Amount::new(amount.0))),
                    (None, None) => None,
                    (Some(_), None) => return Err(FieldError::Missing { field: "amount" }),
                    (None, Some(_)) => return Err(FieldError::Missing { field: "period" }),
                };
                return Ok(Instruction::Ceiling { account: account.0, asset: asset.0, limit, utc_offset });
            }
            Self::Guarantee { creditor, account, asset, amount } => {
                let amount = Amount::new(amount.0);
                return Ok(Instruction::Guarantee { creditor: creditor.0, account: account.0, asset: asset.0, amount });
            }
        };
        Ok(Instruction::Mandate(MandateId { payer: payer.0, creditor: creditor.0, reference: reference.0 }, action))
    }

    fn write(instruction: &Instruction) -> Self {
        match instruction.clone() {
            Instruction::Mandate(id, action) => write_action(id, action),
            Instruction::Ceiling { account, asset, limit, utc_offset } => {
                let (period, amount) = limit.map(|(period, amount)| (PeriodText(period), Whole(amount.get()))).unzip();
                Self::Ceiling { account: AccountText(account), asset: AssetText(asset), period, amount, utc_offset }
            }
            Instruction::Guarantee { creditor, account, asset, amount } => Self::Guarantee {
                creditor: AccountText(creditor),
                account: AccountText(account),
                asset: AssetText(asset),
                amount: Whole(amount.get()),
            },
        }
    }

    fn event(Event { mandate, change }: &Event) -> Option<EventJson> {
        let (mut due, mut payment, mut payee) = (None, None, None);
        let (action, money) = match *change {
            Change::Granted => (MandateAction::Granted, None),
            Change::Amended => (MandateAction::Amended, None),
            Change::Refused => (MandateAction::Refused, None),
            Change::Paused => (MandateAction::Paused, None),
            Change::Resumed => (MandateAction::Resumed, None),
            Change::Revoked => (MandateAction::Revoked, None),
            Change::Collected(asset, amount) => (MandateAction::Collected, Some((asset, amount))),
            Change::Announced(asset, amount, at) => {
                due = Some(Whole(at.get()));
                (MandateAction::Announced, Some((asset, amount)))
            }
            Change::Refunded(asset, amount, collection) => {
                payment = Some(PaymentText(collection));
                (MandateAction::Refunded, Some((asset, amount)))
            }
            Change::Guaranteed(asset, amount, collection, guarantor) => {
                (payment, payee) = (Some(PaymentText(collection)), Some(AccountText(guarantor)));
                (MandateAction::Guaranteed, Some((asset, amount)))
            }
        };
        let (asset, amount) = money.map(|(asset, amount)| (AssetText(asset), Whole(amount.get()))).unzip();
        let (payer, creditor) = (AccountText(mandate.payer), AccountText(mandate.creditor));
        let reference = mandate.reference.to_string();
        Some(EventJson::Mandate { action, payer, creditor, reference, asset, amount, due, payment, payee })
    }

    fn describe(instruction: &Instruction, money: &Money<'_>) -> String {
        match instruction {
            Instruction::Mandate(id, action) => describe_action(id, action, money),
            Instruction::Ceiling { account, asset, limit: Some((period, amount)), .. } => {
                format!("all mandates of {account} together collect at most {} per {period}", money.of(*amount, *asset))
            }
            Instruction::Ceiling { account, asset, limit: None, .. } => {
                format!("remove the {asset} ceiling of the mandates of {account}")
            }
            Instruction::Guarantee { creditor, account, asset, amount } if amount.is_zero() => {
                format!("{account} no longer guarantees the {asset} direct debit refunds of {creditor}")
            }
            Instruction::Guarantee { creditor, account, asset, amount } => {
                format!(
                    "{account} guarantees the direct debit refunds of {creditor} up to {}",
                    money.of(*amount, *asset)
                )
            }
        }
    }

    fn details(instruction: &Instruction, state: Lookup<'_>) -> Details {
        let Instruction::Mandate(id, action) = instruction else { return Details::default() };
        if let Action::Collect(Collect { asset, .. }) = action {
            return Details { pays_in: Some(*asset), ..Details::default() };
        }
        let Some(StateValue::Mandate(stored)) = state.0(&StateKey::Mandate(id.key())) else {
            return Details::default();
        };
        let pays_in = if let State::Mandate(mandate) = *stored { Some(mandate.terms.asset) } else { None };
        Details { pays_in, ..Details::default() }
    }

    fn first_transaction(_: &Refusal) -> Option<TransactionId> {
        None
    }
}

fn write_action(id: MandateId, action: Action) -> InstructionJson {
    use InstructionJson as Json;
    let (payer, creditor, reference) = (AccountText(id.payer), AccountText(id.creditor), IdText(id.reference));
    match action {
        Action::Grant(terms, limits) => {
            Json::Grant { payer, creditor, reference, terms: (&terms).into(), limits: (&limits).into() }
        }
        Action::Amend(limits) => Json::Amend { payer, creditor, reference, limits: (&limits).into() },
        Action::Announce(Order { run, id }, amount, due) => {
            let (amount, due) = (Whole(amount.get()), Whole(due.get()));
            Json::Announce { payer, creditor, reference, run: RunText(run), order: IdText(id), amount, due }
        }
        Action::Refuse(Order { run, id }) => {
            Json::Refuse { payer, creditor, reference, run: RunText(run), order: IdText(id) }
        }
        Action::Collect(collect) => Json::Collect {
            payer,
            creditor,
            reference,
            payee: AccountText(collect.payee),
            asset: AssetText(collect.asset),
            amount: Whole(collect.amount.get()),
            run: RunText(collect.order.run),
            order: IdText(collect.order.id),
            end_to_end_id: collect.end_to_end_id.map(IdText),
            remittance: collect.remittance.map(RemittanceText),
        },
        Action::Pause => Json::Pause { payer, creditor, reference },
        Action::Resume => Json::Resume { payer, creditor, reference },
        Action::Revoke => Json::Revoke { payer, creditor, reference },
        Action::Surrender => Json::Surrender { payer, creditor, reference },
        Action::Refund(payment) => Json::Refund { payer, creditor, reference, payment: PaymentText(payment) },
    }
}

fn describe_action(MandateId { payer, creditor, reference }: &MandateId, action: &Action, money: &Money<'_>) -> String {
    let name = format!("mandate {reference:?}");
    match action {
        Action::Grant(terms, limits) => {
            let mut in_asset = *money;
            in_asset.pays_in = Some(terms.asset);
            format!(
                "{name}: {creditor} may collect from {payer} {}{}",
                limits_text(limits, &in_asset),
                terms_text(terms)
            )
        }
        Action::Amend(limits) => {
            format!("{name}: {creditor} may now collect from {payer} {}", limits_text(limits, money))
        }
        Action::Announce(Order { run, id }, amount, due) => format!(
            "{creditor} announces to {payer} a collection of {} on {} under {name} (order {id} of run {run})",
            money.paid(*amount),
            utc(*due)
        ),
        Action::Refuse(Order { run, id }) => {
            format!("{payer} refuses order {id} of run {run} under {name} of {creditor}")
        }
        Action::Collect(Collect { payee, asset, amount, order, .. }) => {
            let merchant = if payee == creditor { String::new() } else { format!(" for {payee}") };
            let amount = money.of(*amount, *asset);
            format!(
                "{creditor} collects {amount} from {payer}{merchant} under {name} (order {} of run {})",
                order.id, order.run
            )
        }
        Action::Pause => format!("{payer} pauses {name} of {creditor}"),
        Action::Resume => format!("{payer} resumes {name} of {creditor}"),
        Action::Revoke => format!("{payer} revokes {name} of {creditor}"),
        Action::Surrender => format!("{creditor} gives up {name} from {payer}"),
        Action::Refund(payment) => format!("{payer} takes back collection {payment} under {name} of {creditor}"),
    }
}

fn limits_text(limits: &Limits, money: &Money<'_>) -> String {
    let periodic = limits.periodic.iter().map(|limit| {
        let bounds = limit.amount.map(|amount| money.paid(amount)).into_iter();
        let bounds: Vec<String> = bounds.chain(limit.count.map(|count| format!("{count} collection(s)"))).collect();
        format!(", {} per {}{}", bounds.join(" and "), if limit.is_anchored { "" } else { "calendar " }, limit.period)
    });
    format!("at most {} at a time{}", money.paid(limits.each), periodic.collect::<String>())
}

fn terms_text(terms: &Terms) -> String {
    let payees: Vec<String> = terms.payees.iter().map(ToString::to_string).collect();
    let scheme = match terms.scheme {
        Scheme::Core => "refundable for eight weeks",
        Scheme::Business => "not refundable",
        Scheme::Once => "once, refundable for eight weeks",
    };
    let parts = [
        (!payees.is_empty()).then(|| format!("for {}", payees.join(" or "))),
        Some(format!("from {}", utc(terms.from))),
        (terms.until != Timestamp::MAX).then(|| format!("until {}", utc(terms.until))),
        (terms.notice > 0).then(|| format!("with {} hours' notice", terms.notice / 3_600_000)),
        (terms.interval > 0).then(|| format!("at least {} hours apart", terms.interval / 3_600_000)),
        Some(scheme.to_owned()),
        (!terms.purpose.as_str().is_empty()).then(|| format!("for {:?}", terms.purpose)),
    ];
    parts.into_iter().flatten().map(|part| format!(", {part}")).collect()
}
