//! What the ledger says about a request: its decision, an approval request for it, and the account to open.

use super::entry::Entry;
use super::outcome::{Verdict, judge};
use crate::Service;
use crate::failure::{Failure, unreadable};
use crate::state::ledger_view::LedgerView;
use syndic_api_schema::bank::{
    BankRequest, BankRequestKind, BankRequestStatus, DeclineReason, cash_account, reference_of,
};
use syndic_api_schema::text::{AccountText, DigestText};
use syndic_node_core::process::clock;
use syndic_types::account::{AccountId, KeySet};
use syndic_types::codec::Text;
use syndic_types::families::restricted_key::Key;
use syndic_types::families::{approvals, idempotency};
use syndic_types::gift::Receiver;
use syndic_types::hash::{self, Context};
use syndic_types::instruction::Actor;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;
use syndic_types::used_keys::find_claim;

/// A reference serves once, so staff append `:2`, `:3` and so on after a rejection.
const ATTEMPTS_MAX: u8 = 9;
/// A teller can approve a shop only if its account number has seven digits.
const SHOP_NUMBER_FIRST: u64 = 1_000_000;
const SHOP_NUMBERS: u64 = 9_000_000;
const SHOP_NUMBERS_TRIED: u8 = 64;

pub enum Progress {
    Undecided,
    AwaitingApproval,
    Approved(TransactionId),
    Declined(TransactionId, DeclineReason),
}

impl Progress {
    pub(crate) const fn is_decided(&self) -> bool {
        matches!(self, Self::Approved(_) | Self::Declined(..))
    }
}

/// The request without its personal fields; none if the node does not have the transaction that decided it.
pub fn describe(
    service: &Service,
    view: &LedgerView<'_>,
    entry: &Entry,
    progress: Progress,
) -> Result<Option<BankRequest>, Failure> {
    let content = &entry.content;
    let mut account = account_of(view, entry)?;
    let now = clock::now();
    let (status, transaction, reason) = match progress {
        Progress::Approved(transaction) => match judge(service, view, entry, account, transaction)? {
            Verdict::CarriedOut(own) => {
                account = own;
                (BankRequestStatus::Approved, Some(transaction), None)
            }
            Verdict::NotCarriedOut => (BankRequestStatus::Declined, Some(transaction), Some(DeclineReason::Other)),
            Verdict::Deferred => (BankRequestStatus::AwaitingApproval, None, None),
            Verdict::Unknown => return Ok(None),
        },
        Progress::Declined(transaction, reason) => (BankRequestStatus::Declined, Some(transaction), Some(reason)),
        Progress::AwaitingApproval => (BankRequestStatus::AwaitingApproval, None, None),
        Progress::Undecided if now.get() < entry.expires.0 => (BankRequestStatus::Pending, None, None),
        Progress::Undecided => (BankRequestStatus::Expired, None, None),
    };
    Ok(Some(BankRequest {
        id: entry.id.clone(),
        reference: entry.reference(),
        decided_by: decider(entry).into(),
        kind: content.kind,
        status,
        key: entry.key.clone(),
        account: AccountText(account),
        is_new_account: content.account.is_none(),
        shop_name: content.shop_name.clone(),
        asset: content.asset.clone(),
        amount: content.amount,
        name: None,
        contact: None,
        note: None,
        received: entry.received,
        expires: entry.expires,
        transaction: transaction.map(|transaction| DigestText(transaction.0)),
        reason,
    }))
}

/// The account that a request names, or the one to open for it.
fn account_of(view: &LedgerView<'_>, entry: &Entry) -> Result<AccountId, Failure> {
    let content = &entry.content;
    Ok(match &content.account {
        Some(account) => account.0,
        None if content.kind == BankRequestKind::Shop => shop_account(view, entry)?,
        None => Receiver::New { institution: content.bank.0, keys: KeySet::single(entry.key.0) }.account(),
    })
}

/// The same, if it exists and has the sender's key.
pub(crate) fn account_with_key(view: &LedgerView<'_>, entry: &Entry) -> Result<Option<AccountId>, Failure> {
    let account = account_of(view, entry)?;
    let Some(StateValue::Account(state)) = view.snapshot.get(&StateKey::Account(account))? else { return Ok(None) };
    Ok(state.keys.keys.iter().any(|own| own.key == entry.key.0).then_some(account))
}

pub(crate) fn decider(entry: &Entry) -> Actor {
    let bank = entry.content.bank.0;
    if entry.is_for_cash_account { Actor::Account(cash_account(bank)) } else { Actor::Institution(bank) }
}

pub fn progress(service: &Service, view: &LedgerView<'_>, entry: &Entry) -> Result<Progress, Failure> {
    // A program written for release 0.3.0 may compute the ordinary reference. A teller can claim that, so only a transaction that
    // carried the request out counts.
    if entry.is_for_officers
        && let Progress::Approved(transaction) = progress_under(view, entry, reference_of(&entry.id.0))?
        && matches!(judge(service, view, entry, account_of(view, entry)?, transaction)?, Verdict::CarriedOut(_))
    {
        return Ok(Progress::Approved(transaction));
    }
    progress_under(view, entry, entry.reference())
}

fn progress_under(view: &LedgerView<'_>, entry: &Entry, reference: String) -> Result<Progress, Failure> {
    let owner = decider(entry);
    // An executed approval request comes first: its money has moved, even if it claimed no key.
    Ok(match (approval(view, owner, &reference, clock::now())?, claim(view, owner, &reference)?) {
        (approved @ Progress::Approved(_), _) => approved,
        (_, Some(transaction)) => decision(view, owner, &reference, transaction)?,
        (undecided, None) => undecided,
    })
}

fn decision(
    view: &LedgerView<'_>,
    owner: Actor,
    reference: &str,
    transaction: TransactionId,
) -> Result<Progress, Failure> {
    for (reason, name) in DeclineReason::ALL {
        if claim(view, owner, &format!("{reference}:{name}"))? == Some(transaction) {
            return Ok(Progress::Declined(transaction, reason));
        }
    }
    Ok(Progress::Approved(transaction))
}

/// The transaction that claimed an idempotency key.
fn claim(view: &LedgerView<'_>, owner: Actor, key: &str) -> Result<Option<TransactionId>, Failure> {
    Ok(claim_state(view, owner, key)?.map(|state| state.transaction))
}

pub(crate) fn claim_state(
    view: &LedgerView<'_>,
    owner: Actor,
    key: &str,
) -> Result<Option<idempotency::State>, Failure> {
    Ok(match find_claim(idempotency::Key::of(owner, &text(key)?), |entry| view.snapshot.get(entry))? {
        Some(StateValue::Idempotency(state)) => Some(*state),
        _ => None,
    })
}

fn approval(view: &LedgerView<'_>, owner: Actor, reference: &str, now: Timestamp) -> Result<Progress, Failure> {
    let mut progress = Progress::Undecided;
    for attempt in 1..=ATTEMPTS_MAX {
        let name = if attempt == 1 { reference.to_owned() } else { format!("{reference}:{attempt}") };
        let key = StateKey::Approvals(approvals::Key::of(owner, &text(&name)?));
        let Some(StateValue::Approvals(state)) = view.snapshot.get(&key)? else { break };
        if let approvals::Status::Executed(transaction) = state.status {
            return Ok(Progress::Approved(transaction));
        }
        if matches!(state.status, approvals::Status::Pending | approvals::Status::Approved(_))
            && now < state.terms.expires
            && syndic_ledger::keys_digest(view, owner).map_err(unreadable)? == Some(state.keys)
        {
            progress = Progress::AwaitingApproval;
        }
    }
    Ok(progress)
}

fn text<const MAX: usize>(name: &str) -> Result<Text<MAX>, Failure> {
    name.parse().map_err(|_| Failure::failed("a request's reference is too long for the ledger"))
}

/// The account that was opened for a shop's key, or else the first free number of a sequence that follows from the key.
fn shop_account(view: &LedgerView<'_>, entry: &Entry) -> Result<AccountId, Failure> {
    let institution = entry.content.bank.0;
    let key = entry.key.0;
    let numbered = |number: u64| AccountId { institution, number: number.into() };
    // Whether the account has the shop's key; none if it does not exist.
    let is_own = |account: AccountId| -> Result<Option<bool>, Failure> {
        Ok(match view.snapshot.get(&StateKey::Account(account))? {
            Some(StateValue::Account(state)) => Some(state.keys.keys.iter().any(|own| own.key == key)),
            _ => None,
        })
    };
    // Staff may have chosen another number, which the prefix of the shop's grant then contains.
    let grant = view.snapshot.get(&StateKey::RestrictedKey(Key { owner: Actor::Institution(institution), key }))?;
    if let Some(StateValue::RestrictedKey(grant)) = grant
        && let Some(number) = grant.terms.asset_prefix.as_str().get(2..).and_then(|digits| digits.parse::<u64>().ok())
        && is_own(numbered(number))? == Some(true)
    {
        return Ok(numbered(number));
    }
    let ranges = crate::banks::directory::entry(view, institution)?;
    for attempt in 0..SHOP_NUMBERS_TRIED {
        let digest = hash::hash_of(Context::Name, &("shop account", key, attempt));
        let drawn = digest.as_bytes().first_chunk().copied().map_or(0, u64::from_be_bytes);
        let account = numbered(SHOP_NUMBER_FIRST + drawn % SHOP_NUMBERS);
        if is_own(account)?.unwrap_or_else(|| ranges.as_ref().is_none_or(|ranges| ranges.admit(account).is_ok())) {
            return Ok(account);
        }
    }
    // The bank has almost no such numbers left. Two officers can approve a shop with any number.
    Ok(Receiver::New { institution, keys: KeySet::single(key) }.account())
}
