//! What a request must satisfy before it is stored: its signature, its fields, its age and the ledger's state.

use crate::Service;
use crate::access::caller::unauthenticated;
use crate::banks::profile::open_cash_account;
use crate::cases::entry::Entry;
use crate::failure::{Failure, parsed};
use crate::state::parameters::parameters;
use std::fmt::Display;
use syndic_api_schema::bank::{BankRequestContent, BankRequestKind, SignedBankRequest, request_message};
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::{DigestText, PublicKeyText};
use syndic_types::account::{AccountId, LABEL_BYTES_MAX};
use syndic_types::asset::AssetKind;
use syndic_types::genesis::ChainId;
use syndic_types::hash::{Digest, parse_hex};
use syndic_types::numbers::Timestamp;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::scheme::{FullKey, FullSignature};
use syndic_types::signature::PublicKey;
use syndic_types::state::{AccountStatus, StateKey, StateValue};
use syndic_types::time_text::utc;

const CONTENT_BYTES_MAX: usize = 4096;
const NAME_BYTES_MAX: usize = 200;
const NOTE_BYTES_MAX: usize = 500;
const DAY_MILLISECONDS: u64 = 24 * 60 * 60 * 1000;
/// At most half of the shortest `order_retention`.
const AHEAD_MILLISECONDS_MAX: u64 = 30_000;
/// How long after its signing a request is accepted, stays open, and is kept.
const ACCEPTED_MILLISECONDS: u64 = DAY_MILLISECONDS;
const OPEN_MILLISECONDS: u64 = 7 * DAY_MILLISECONDS;
const KEPT_MILLISECONDS: u64 = 30 * DAY_MILLISECONDS;

/// A well-formed request with a valid signature.
pub struct Verified {
    pub id: Digest,
    key: PublicKey,
    content: BankRequestContent,
}

fn invalid(field: &str, reason: impl Display) -> Failure {
    Failure::malformed(format!("{field}: {reason}")).with_field(field)
}

pub fn verify(chain: ChainId, signed: &SignedBankRequest) -> Result<Verified, Failure> {
    if signed.content.len() > CONTENT_BYTES_MAX {
        return Err(invalid("content", format!("at most {CONTENT_BYTES_MAX} bytes are allowed")));
    }
    let key: FullKey = parsed("key", &signed.key)?;
    let signature = FullSignature::from_text(key, &signed.signature).map_err(|reason| invalid("signature", reason))?;
    let id = request_message(chain, &key, &signed.content);
    signature.verify(id.as_bytes()).map_err(|_| unauthenticated("the signature does not match this request"))?;
    let content: BankRequestContent =
        serde_json::from_str(&signed.content).map_err(|reason| invalid("content", reason))?;
    check_fields(&content)?;
    Ok(Verified { id, key: key.public(), content })
}

fn check_fields(content: &BankRequestContent) -> Result<(), Failure> {
    let (required, optional): (&[&str], &[&str]) = match content.kind {
        BankRequestKind::Shop => (&["shop_name", "contact"], &["account", "name"]),
        BankRequestKind::Account => (&["name"], &["contact"]),
        BankRequestKind::TopUp | BankRequestKind::PayOut => (&["account", "asset", "amount"], &["name", "contact"]),
        BankRequestKind::Recovery => (&["account", "name", "contact"], &[]),
    };
    for (field, is_given) in [
        ("account", content.account.is_some()),
        ("shop_name", content.shop_name.is_some()),
        ("asset", content.asset.is_some()),
        ("amount", content.amount.is_some()),
        ("name", content.name.is_some()),
        ("contact", content.contact.is_some()),
    ] {
        match (is_given, required.contains(&field)) {
            (false, true) => return Err(invalid(field, "required for this kind of request")),
            (true, false) if !optional.contains(&field) => {
                return Err(invalid(field, "not allowed in this kind of request"));
            }
            _ => {}
        }
    }
    for (field, text, bytes_max) in [
        ("shop_name", &content.shop_name, LABEL_BYTES_MAX),
        ("name", &content.name, NAME_BYTES_MAX),
        ("contact", &content.contact, NAME_BYTES_MAX),
        ("note", &content.note, NOTE_BYTES_MAX),
    ] {
        text.iter().try_for_each(|text| check_text(field, text, bytes_max))?;
    }
    if content.amount == Some(Whole(0)) {
        return Err(invalid("amount", "it must be more than 0"));
    }
    parse_hex::<16>(&content.nonce).map(drop).ok_or_else(|| invalid("nonce", "expected 32 hexadecimal digits"))
}

pub fn check_text(field: &str, text: &str, bytes_max: usize) -> Result<(), Failure> {
    if text.trim().is_empty() || text.len() > bytes_max {
        return Err(invalid(field, format!("expected 1 to {bytes_max} bytes of UTF-8")));
    }
    // The overrides would make staff approve a name that reads as another one.
    if text.contains(|each: char| each.is_control() || matches!(each, '\u{202d}' | '\u{202e}')) {
        return Err(invalid(field, "control characters and directional overrides are not allowed"));
    }
    Ok(())
}

/// Checks a new request against the time and the ledger.
pub fn admit(service: &Service, Verified { id, key, content }: Verified, now: Timestamp) -> Result<Entry, Failure> {
    let bank = service.bank()?;
    if content.bank.0 != bank {
        return Err(invalid("bank", format!("this node takes requests only for {bank}")));
    }
    if content.account.as_ref().is_some_and(|account| account.0.institution != bank) {
        return Err(invalid("account", format!("this node takes requests only for accounts of {bank}")));
    }
    // A request must be gone before the ledger forgets its decision, or it would be pending again.
    let created = Timestamp::new(content.created.0);
    let lifetime_max = parameters(&service.shared).order_retention / 2;
    let after = |lifetime: u64| created.saturating_add(lifetime.min(lifetime_max));
    if created.since(now) > AHEAD_MILLISECONDS_MAX || after(ACCEPTED_MILLISECONDS) <= now {
        let reason = format!("the request is too old or dated ahead: the node's time is {}", utc(now));
        return Err(invalid("created", reason).with_hint("nothing was stored; sign a new request"));
    }
    let mut entry = Entry {
        id: DigestText(id),
        key: PublicKeyText(key),
        is_for_officers: matches!(content.kind, BankRequestKind::TopUp | BankRequestKind::Recovery)
            && ProtocolConfig::for_version(service.shared.epoch().moment(now).protocol).staff_roles_are_enforced,
        content,
        is_for_cash_account: false,
        received: Whole(now.get()),
        expires: Whole(after(OPEN_MILLISECONDS).get()),
        kept_until: Whole(after(KEPT_MILLISECONDS).get()),
    };
    entry.holder().map_or(Ok(()), |account| check_holder(service, account, key))?;
    entry.is_for_cash_account = needs_cash_account(service, &entry.content)?;
    if entry.is_for_cash_account && open_cash_account(&service.shared, bank)?.is_none() {
        return Err(invalid("kind", format!("{bank} has no cash account, so it cannot carry out this request")));
    }
    Ok(entry)
}

/// An unknown or closed account gets the same answer as a wrong key.
fn check_holder(service: &Service, account: AccountId, key: PublicKey) -> Result<(), Failure> {
    match service.shared.store.state(&StateKey::Account(account))? {
        Some(StateValue::Account(state))
            if state.status != AccountStatus::Closed && state.keys.keys.iter().any(|own| own.key == key) =>
        {
            Ok(())
        }
        _ => Err(unauthenticated(format!("the key is not a key of account {account}"))),
    }
}

/// A bank mints a top-up in its own currency. All other money passes through its cash account.
fn needs_cash_account(service: &Service, content: &BankRequestContent) -> Result<bool, Failure> {
    let Some(asset) = &content.asset else { return Ok(false) };
    match service.shared.store.state(&StateKey::Asset(asset.0))? {
        Some(StateValue::Asset(state)) if state.kind == AssetKind::Currency => {
            Ok(content.kind == BankRequestKind::PayOut || state.issuer != content.bank.0)
        }
        _ => Err(invalid("asset", format!("{} is not a currency", asset.0))),
    }
}
