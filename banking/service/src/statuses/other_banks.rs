//! The outcomes of a private ledger's payments to other banks, read from the gateway's bookings.
//!
//! - Each booking begins with an idempotency claim of the position account, so no customer can imitate one.
//! - No gateway is asked: the answer is the same while the gateways are down.

use crate::Service;
use crate::failure::Failure;
use crate::history::bookings::Posted;
use syndic_api_schema::bank::suspense_account;
use syndic_api_schema::booked::{self, BookedOutcome, Parked, ReturnText, read_outcome_key};
use syndic_api_schema::families::directory::NumberRangeText;
use syndic_api_schema::gateway::{GatewayInfo, PROXY_RECORD, SHARED_CHAIN, fact};
use syndic_api_schema::payment_record::{PaymentRecord, PaymentRecordKind};
use syndic_api_schema::reason::Reason;
use syndic_api_schema::text::AccountText;
use syndic_api_schema::uetr::Uetr;
use syndic_storage::StatePrefix;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::{directory, idempotency};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::payment_record::PaymentRecordId;
use syndic_types::state::{StateKey, StateValue};

pub use syndic_api_schema::booked::POSITION_NUMBER;

/// The institutions that `syndic-gateway setup` has recorded as other banks, if there are any. Clients ask before each
/// payment between institutions, so this short read does not queue behind long ones.
pub fn other_banks(service: &Service) -> Result<Option<GatewayInfo>, Failure> {
    let snapshot = service.shared.store.snapshot()?;
    let mut bank = None::<InstitutionCode>;
    let mut others = Vec::new();
    for entry in snapshot.scan(StatePrefix::Institutions, None)? {
        if let (StateKey::Institution(code), StateValue::Institution(state)) = entry?
            && state.node_key.is_none()
            && let Some(StateValue::Record(record)) =
                service.shared.store.state(&StateKey::Record(Actor::Institution(code), PROXY_RECORD))?
        {
            bank = bank.or(record.topic.as_str().parse().ok());
            others.push(code);
        }
    }
    others.sort_unstable();
    let Some(bank) = bank else { return Ok(None) };
    let mut gateway = GatewayInfo::new(bank, others);
    let key = StateKey::Record(Actor::Account(position_account(&gateway)), fact(SHARED_CHAIN));
    if let Some(StateValue::Record(record)) = service.shared.store.state(&key)? {
        gateway.shared_chain = Some(record.topic.as_str().to_owned());
    }
    if let Some(StateValue::Directory(state)) = snapshot.get(&StateKey::Directory(directory::Key(bank)))?
        && let Some(home) = state.home.filter(|home| home.is_final)
    {
        gateway.shared_numbers = Some(home.proxy_numbers().into_iter().map(NumberRangeText).collect());
    }
    Ok(Some(gateway))
}

fn position_account(gateway: &GatewayInfo) -> AccountId {
    booked::position_account(gateway.bank.0)
}

/// Whether a payment goes to another bank. The gateway's own bookings do not.
pub fn leaves(gateway: &GatewayInfo, payer: Option<AccountId>, payee: Option<AccountId>) -> bool {
    payee.is_some_and(|payee| gateway.is_proxy(payee))
        && payer.is_none_or(|payer| !gateway.is_proxy(payer) && payer != position_account(gateway))
}

/// What a booking of the gateway does to a payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Effect {
    Settled,
    /// It was not settled, and a return gave it back.
    Returned,
    /// It was not settled, and the ledger has no return of it.
    Refunded,
    /// It was settled, and its return from this proxy account, in this asset, could not be delivered.
    ReturnedLate(AccountId, AssetCode),
    /// A return from this proxy account, in this asset, was delivered as a transfer, for example because it was booked
    /// before the settlement.
    TransferredBack(AccountId, AssetCode),
}

impl Effect {
    /// Whether it says if the payment was settled. An incoming return can be booked before or after that.
    pub(crate) const fn is_outcome(self) -> bool {
        matches!(self, Self::Settled | Self::Returned | Self::Refunded)
    }
}

/// A booking of the gateway about a payment to another bank.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Conclusion {
    pub payment: Uetr,
    pub effect: Effect,
    /// The units that it moved.
    pub amount: u64,
    pub code: Option<String>,
    /// If it left the amount in suspense, the order id of the payment that releases it.
    pub release: Option<String>,
    /// The payer and the proxy account, as far as it names them.
    pub parties: Vec<AccountId>,
    /// The transfer that delivered a return, which its payee can return in turn.
    pub credit: Option<PaymentRecordId>,
    pub time: u64,
}

impl Conclusion {
    pub(crate) fn of(gateway: &GatewayInfo, posted: &Posted<'_>) -> Option<Self> {
        let Instruction::Idempotency(claim) = posted.instructions?.first()? else { return None };
        let idempotency::Instruction::Claim { by, key } = &**claim else { return None };
        let is_applied = matches!(posted.receipt.outcome, syndic_types::receipt::Outcome::Applied { .. });
        if !is_applied || *by != Actor::Account(position_account(gateway)) {
            return None;
        }
        let records: Vec<PaymentRecord> = posted
            .payments()?
            .into_iter()
            .filter_map(|each| PaymentRecord::of(posted.block, each, |_| false))
            .collect();
        Self::read(gateway, key.as_str(), &records, posted.block.timestamp.get())
    }

    fn read(gateway: &GatewayInfo, key: &str, records: &[PaymentRecord], time: u64) -> Option<Self> {
        let suspense = Some(AccountText(suspense_account(gateway.bank.0)));
        // A booking that goes on from suspense leaves nothing there.
        let parked = records.first().filter(|first| records.len() == 1 && first.beneficiary == suspense);
        let release = parked.and_then(|record| record.end_to_end_id.clone());
        let amount = records.first().map_or(0, |first| first.amount.0);
        let Some(payment) = read_outcome_key(key) else {
            if let [_, credit] = records {
                return Self::transferred_back(gateway, credit, time);
            }
            let parked = parked?;
            let Parked { proxy, payee, returns } = Parked::read(parked.remittance.as_deref()?)?;
            let (payment, reason) = returns?;
            let effect = Effect::ReturnedLate(proxy, parked.asset.0);
            let code = Some(reason.to_string());
            return Some(Self {
                payment,
                effect,
                amount,
                code,
                release,
                parties: vec![payee, proxy],
                credit: None,
                time,
            });
        };
        let code = Some(Reason::AM03.to_string());
        // Points that have all expired leave no payment.
        let base =
            Self { payment, effect: Effect::Refunded, amount, code, release, parties: Vec::new(), credit: None, time };
        let Some(first) = records.first() else { return Some(base) };
        let outcome = BookedOutcome::read(gateway.bank.0, first)?;
        let payer = match outcome {
            BookedOutcome::Settled { .. } => return Some(Self { effect: Effect::Settled, code: None, ..base }),
            BookedOutcome::Refunded { owner, .. } => owner,
            BookedOutcome::PartlyExpired => None,
        };
        let ends = [&first.originator, &first.beneficiary].into_iter().flatten().map(|account| account.0);
        Some(Self {
            effect: if first.kind == PaymentRecordKind::Return { Effect::Returned } else { Effect::Refunded },
            code: outcome.reason().map(String::from),
            parties: ends.chain(payer).collect(),
            ..base
        })
    }

    /// The credit of an incoming line, if it is a transfer whose text names the payment that it returns.
    fn transferred_back(gateway: &GatewayInfo, credit: &PaymentRecord, time: u64) -> Option<Self> {
        let proxy = credit.originator.as_ref()?.0;
        let payer = credit.beneficiary.as_ref()?.0;
        if credit.kind != PaymentRecordKind::Transfer || !gateway.is_proxy(proxy) {
            return None;
        }
        let text = ReturnText::read(credit.remittance.as_deref()?)?;
        Some(Self {
            payment: text.original,
            effect: Effect::TransferredBack(proxy, credit.asset.0),
            amount: credit.amount.0,
            code: Some(text.reason.to_string()),
            release: None,
            parties: vec![payer, proxy],
            credit: credit.record_id(),
            time,
        })
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use serde_json::json;

    pub(crate) const ALICE: &str = "AB11-1001";
    pub(crate) const BOB: &str = "CD23-2002";
    const UETR: &str = "8a562c67-ca16-48ba-b074-65581be6f011";

    fn gateway() -> GatewayInfo {
        GatewayInfo::new("AB".parse().unwrap(), ["CD".parse::<InstitutionCode>().unwrap()])
    }

    /// The position and the suspense account.
    pub(crate) fn internal() -> [String; 2] {
        [position_account(&gateway()), suspense_account(gateway().bank.0)].map(|account| account.to_string())
    }

    /// A transfer of 5 units.
    pub(crate) fn record(payer: &str, payee: &str, text: &str) -> PaymentRecord {
        serde_json::from_value(json!({"id": format!("{}:0.0", "11".repeat(32)), "height": "1", "time": "1",
            "kind": "transfer", "originator": payer, "beneficiary": payee, "asset": "DEM", "amount": "5", "legs": [],
            "end_to_end_id": UETR, "remittance": text, "is_returnable": true, "is_repeat": false}))
        .unwrap()
    }

    pub(crate) fn outcome(record: PaymentRecord) -> Conclusion {
        Conclusion::read(&gateway(), &format!("out {UETR}"), &[record], 2).unwrap()
    }

    /// The text of a settlement.
    pub(crate) fn settlement() -> String {
        format!("{0}:0.0 {0}", "11".repeat(32))
    }

    /// The booking of an undeliverable return from Bob to a payer.
    pub(crate) fn late(payer: &str) -> Conclusion {
        let [position, suspense] = internal();
        let parked = record(&position, &suspense, &format!("from {BOB} for {payer}; return of {UETR}: AM05"));
        Conclusion::read(&gateway(), "in DEM CD 0 1 0", &[parked], 3).unwrap()
    }

    fn credited(payer: &str, kind: PaymentRecordKind, text: &str) -> Option<Conclusion> {
        let [position, _] = internal();
        let mut credit = record(BOB, payer, text);
        credit.kind = kind;
        Conclusion::read(&gateway(), "in DEM CD 0 1 0", &[record(&position, BOB, "77"), credit], 3)
    }

    /// The booking of a return from Bob to a payer as a transfer.
    pub(crate) fn transferred(payer: &str) -> Conclusion {
        credited(payer, PaymentRecordKind::Transfer, &format!("return of {UETR}: AM05 too much")).unwrap()
    }

    #[test]
    fn a_credit_is_read_as_a_return_only_if_it_is_a_transfer_with_the_text_of_one() {
        assert_eq!(transferred(ALICE).payment.to_string(), UETR);
        assert_eq!(credited(ALICE, PaymentRecordKind::Return, &format!("return of {UETR}: AM05")), None);
        assert_eq!(credited(ALICE, PaymentRecordKind::Transfer, &format!("return of {UETR}: thanks")), None);
        assert_eq!(credited(ALICE, PaymentRecordKind::Transfer, "rent"), None);
    }

    #[test]
    fn only_a_credit_to_a_proxy_account_from_a_customer_or_suspense_leaves_the_bank() {
        let [position, suspense] = internal();
        let pairs = [(ALICE, BOB), (suspense.as_str(), BOB), (position.as_str(), BOB), (BOB, ALICE), (ALICE, ALICE)];
        let found = pairs.map(|(payer, payee)| leaves(&gateway(), payer.parse().ok(), payee.parse().ok()));
        assert_eq!(found, [true, true, false, false, false]);
    }

    #[test]
    fn a_parked_refund_names_its_payer_and_a_delivered_text_proves_nothing() {
        let [_, suspense] = internal();
        let parked = outcome(record(BOB, &suspense, &format!("AC04 paid by {ALICE}; shared transaction 77")));
        assert!(parked.parties.contains(&ALICE.parse().unwrap()));
        assert_eq!((parked.code.as_deref(), parked.release.as_deref()), (Some("AC04"), Some(UETR)));
        let imitation = record(BOB, ALICE, &format!("from {BOB} for {ALICE}; return of {UETR}: AM05"));
        assert_eq!(Conclusion::read(&gateway(), "in DEM CD 0 1 0", &[imitation], 3), None);
    }
}
