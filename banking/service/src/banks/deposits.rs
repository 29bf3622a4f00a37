//! Deposits, and the sealed lines of direct payments.

use crate::Service;
use crate::access::caller::{Caller, Scope};
use crate::failure::{Failure, parsed};
use crate::history::bookings::BookingReader;
use crate::history::terms::reversal_term;
use crate::state::pagination::{PageLimit, scan_prefixes};
use std::sync::Arc;
use syndic_api_schema::families::direct::views::{
    DepositAddress, DepositAddressQuery, DepositPage, DepositStatus, DepositsQuery, DirectInstruction,
    DirectInstructions,
};
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::{AccountText, Hex, HexText};
use syndic_api_schema::uetr::Uetr;
use syndic_storage::StateSnapshot;
use syndic_types::codec;
use syndic_types::families::direct::{Key, OPEN_TAG, State as Entry, UetrBytes, uetr_of};
use syndic_types::families::payment_return::Action;
use syndic_types::families::{sealed, settlement};
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::parties::NamesParties;
use syndic_types::receipt::{EventKind, Outcome};
use syndic_types::state::{KeyPrefix, StateKey, StateValue};
use syndic_types::transaction::TransactionId;

/// The most transactions with returns and recalls that are read for one credit.
const RECALLS_MAX: usize = 1_000;

/// Returns the account and the keys for a deposit.
pub async fn get_deposit_address(
    service: Arc<Service>,
    caller: Caller,
    query: DepositAddressQuery,
) -> Result<DepositAddress, Failure> {
    service.long_read(move |service| deposit_address(service, &caller.scope, &query)).await
}

/// The same at once. It reads two or three entries, and every payment's review may ask for it.
pub(crate) fn deposit_address(
    service: &Service,
    scope: &Scope,
    query: &DepositAddressQuery,
) -> Result<DepositAddress, Failure> {
    let bank = query.bank.0;
    let currency = query.currency.0;
    let snapshot = service.shared.store.snapshot()?;
    if let Some(StateValue::Settlement(entry)) =
        snapshot.get(&StateKey::Settlement(settlement::Key::Clearing(currency)))?
        && let settlement::State::Clearing(clearing) = *entry
        && let Some(account) = clearing.account_of(bank)
        && let Some(StateValue::Sealed(keys)) = snapshot.get(&StateKey::Sealed(sealed::Key(bank)))?
    {
        let mut readers: Vec<sealed::SealingKey> = [keys.key].into_iter().chain(keys.auditor).collect();
        if service.reads_deposits_of(scope)
            && let Some(StateValue::Sealed(own)) =
                snapshot.get(&StateKey::Sealed(sealed::Key(service.shared.institution)))?
            && !readers.contains(&own.key)
        {
            readers.push(own.key);
        }
        let readers = readers.into_iter().map(|key| HexText(Hex(key.to_vec()))).collect();
        return Ok(DepositAddress { account: AccountText(account), readers });
    }
    Err(Failure::not_found(format!(
        "{bank} takes no deposits in {currency}: it is not in that clearing, or has published no sealing key"
    )))
}

/// Returns a deposit.
pub async fn get_deposit(service: Arc<Service>, deposit: String) -> Result<DepositStatus, Failure> {
    let uetr = match deposit.parse::<Uetr>() {
        Ok(uetr) => uetr.0,
        Err(_) => uetr_of(parsed("deposit", &deposit)?),
    };
    let unknown = "deposit not found: it does not exist, or its retention period has passed";
    let read = move |service: &Service| {
        find(&service.shared.store.snapshot()?, uetr)?.ok_or_else(|| Failure::not_found(unknown))
    };
    service.long_read(read).await
}

/// Lists a bank's open deposits.
pub async fn list_deposits(
    service: Arc<Service>,
    caller: Caller,
    query: DepositsQuery,
) -> Result<DepositPage, Failure> {
    let read = move |service: &Service| -> Result<DepositPage, Failure> {
        let snapshot = service.shared.store.snapshot()?;
        let bank = query.bank.0;
        let prefix = KeyPrefix::Direct.then(&OPEN_TAG).then(&bank);
        let is_seen = |own: &DepositStatus| caller.scope.has(own.payer.0) || caller.scope.has(own.payee.0);
        let (found, next) =
            scan_prefixes(&snapshot, &[prefix], query.after.as_deref(), PageLimit::SPARSE, |key, _| {
                let StateKey::Direct(Key::Open(_, uetr)) = key else { return None };
                find(&snapshot, uetr).map(|found| found.filter(is_seen)).transpose()
            })?;
        let deliveries =
            if let Some(Entry::Count(count)) = entry(&snapshot, Key::Deliveries(bank))? { count } else { 0 };
        let height = Whole(snapshot.head().height.get());
        let time = Whole(snapshot.head().timestamp.get());
        let deposits = found.into_iter().collect::<Result<_, _>>()?;
        Ok(DepositPage { height, time, deliveries: Whole(deliveries), deposits, next })
    };
    service.scan(read).await
}

/// Returns the direct payments of an applied transaction.
pub async fn get_direct_instructions(
    service: Arc<Service>,
    caller: Caller,
    id: String,
) -> Result<DirectInstructions, Failure> {
    let id: TransactionId = parsed("id", &id)?;
    let unknown =
        move || Failure::not_found(format!("this node does not have the content of an applied transaction {id}"));
    let read = move |service: &Service| -> Result<DirectInstructions, Failure> {
        let at = service.locate(&id)?.ok_or_else(unknown)?;
        let found = BookingReader::new(service).any_at((at.height, at.position), |posted| {
            let all = posted.instructions.filter(|_| matches!(posted.receipt.outcome, Outcome::Applied { .. }))?;
            Some((0u8..).zip(all).filter_map(|(index, each)| seen(&caller.scope, index, each)).collect::<Vec<_>>())
        })?;
        Ok(DirectInstructions { instructions: found.flatten().ok_or_else(unknown)? })
    };
    service.long_read(read).await
}

/// An instruction, if it is a direct one with a party in the scope.
fn seen(scope: &Scope, index: u8, instruction: &Instruction) -> Option<DirectInstruction> {
    let Instruction::Direct(own) = instruction else { return None };
    let is_seen = scope.is_all() || own.named_parties().into_iter().any(|party| scope.covers(party));
    is_seen.then(|| DirectInstruction { index, encoded: HexText(Hex(codec::encode(&**own))) })
}

/// Returns the recalls of a direct credit, oldest first.
pub async fn get_direct_recalls(
    service: Arc<Service>,
    caller: Caller,
    id: String,
) -> Result<DirectInstructions, Failure> {
    let id: PaymentId = parsed("id", &id)?;
    let read = move |service: &Service| -> Result<DirectInstructions, Failure> {
        let (kept, mut reader, mut instructions) = (service.heights_kept()?, BookingReader::new(service), Vec::new());
        for place in service.indexed(&kept)?.find(reversal_term(id.transaction), kept, false, RECALLS_MAX)? {
            reader.any_at(place, |posted| {
                instructions.extend(posted.receipt.events.iter().filter_map(|event| {
                    let EventKind::PaymentReturn(own) = &event.kind else { return None };
                    let instruction = posted.instructions?.get(usize::from(event.instruction))?;
                    seen(&caller.scope, event.instruction, instruction)
                        .filter(|_| own.payment == id && own.action == Action::Recall)
                }));
            })?;
        }
        Ok(DirectInstructions { instructions })
    };
    service.long_read(read).await
}

fn entry(snapshot: &StateSnapshot<'_>, key: Key) -> Result<Option<Entry>, Failure> {
    Ok(if let Some(StateValue::Direct(entry)) = snapshot.get(&StateKey::Direct(key))? { Some(*entry) } else { None })
}

pub fn find(snapshot: &StateSnapshot<'_>, uetr: UetrBytes) -> Result<Option<DepositStatus>, Failure> {
    Ok(if let Some(Entry::Deposit(own)) = entry(snapshot, Key::Deposit(uetr))? { Some((&own).into()) } else { None })
}
