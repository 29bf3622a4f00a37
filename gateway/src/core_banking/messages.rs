//! Translating between ISO 20022 transactions and the lines of a bundle.

use super::config::CoreBankingConfig;
use super::naming::Naming;
use crate::attachment::{ibans, line_of, verified};
use crate::books::Membership;
use jiff::civil::{Date, DateTime};
use jiff::tz::TimeZone;
use std::collections::BTreeMap;
use std::fmt::Display;
use std::sync::atomic::{AtomicU8, Ordering};
use std::time::{SystemTime, UNIX_EPOCH};
use syndic_client::api::addressing::{iban, iban_id, is_iban_id_of};
use syndic_client::interbank::{Details, Line, LineKind, Party, Reason, Uetr};
use syndic_iso20022::Decimal;
use syndic_iso20022::interbank::{self as iso, Fault as Rejection, Kind};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::TEXT_CHARACTERS_MAX;
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Amount, Timestamp};

/// How far the first time zone is ahead of UTC.
const ZONE_AHEAD_MILLISECONDS_MAX: u64 = 14 * 60 * 60 * 1000;
/// How far the last time zone is behind UTC.
const ZONE_BEHIND_MILLISECONDS_MAX: i64 = 12 * 60 * 60 * 1000;
/// How long after its acceptance an instant payment may arrive. It leaves room for a retry and for clock skew.
const INSTANT_AGE_SECONDS_MAX: i64 = 60;

pub(super) struct Translator {
    pub(super) membership: Membership,
    pub(super) naming: Naming,
    /// The account that receives money which has no other owner.
    pub(super) suspense: AccountId,
    derives_uetrs: Option<bool>,
    /// The bank's line version. No gateway that does not read it shares the database.
    version: AtomicU8,
}

/// The accounts of the IBANs that fit no pattern, as the shared ledger names them.
pub(super) type Resolved = BTreeMap<String, AccountId>;

/// The text that names a party's account.
pub(super) fn account_text(party: &iso::Party) -> &str {
    if party.iban.is_empty() { &party.account } else { &party.iban }
}

pub(super) fn now() -> Timestamp {
    let elapsed = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    Timestamp::new(u64::try_from(elapsed.as_millis()).unwrap_or_default())
}

fn instant(time: Timestamp) -> jiff::Timestamp {
    let milliseconds = i64::try_from(time.get()).ok();
    milliseconds.and_then(|time| jiff::Timestamp::from_millisecond(time).ok()).unwrap_or_default()
}

/// A time in RFC 3339.
pub(super) fn time_text(time: Timestamp) -> String {
    instant(time).to_string()
}

pub(super) fn date(time: Timestamp) -> Date {
    instant(time).to_zoned_datetime(TimeZone::UTC).date()
}

fn check_date(text: &str, now: Timestamp) -> Result<(), Rejection> {
    match text.get(..10).and_then(|date| date.parse::<Date>().ok()) {
        None if text.is_empty() => Ok(()),
        None => Err(Rejection::new("DT01", format!("IntrBkSttlmDt {text:?} is not a date"))),
        Some(wanted) if wanted > date(now.saturating_add(ZONE_AHEAD_MILLISECONDS_MAX)) => {
            Err(Rejection::new("DT04", format!("IntrBkSttlmDt is {wanted}, but payments settle at once")))
        }
        Some(_) => Ok(()),
    }
}

/// Rejects a cover payment and a stale instant payment. A repetition is not checked: it gets its first answer.
pub(super) fn check_new(transfer: &iso::Transaction, now: Timestamp) -> Result<(), Rejection> {
    if transfer.is_cover {
        return Err(Rejection::new("AG03", "SttlmMtd is COVE, but payments settle on the shared ledger"));
    }
    let text = &transfer.acceptance_time;
    if !transfer.is_instant || text.is_empty() {
        return Ok(());
    }
    let Some(accepted) = latest_milliseconds(text) else {
        return Err(Rejection::new("DT01", format!("AccptncDtTm {text:?} is not a time")));
    };
    if instant(now).as_millisecond() - accepted > INSTANT_AGE_SECONDS_MAX * 1000 {
        let text = format!("the instant payment was accepted at {text}, over {INSTANT_AGE_SECONDS_MAX} seconds ago");
        return Err(Rejection::new("AB06", text));
    }
    Ok(())
}

/// Rejects an explanation that a line cannot hold.
pub(super) fn check_explanation(text: &str) -> Result<(), Rejection> {
    if text.chars().count() > TEXT_CHARACTERS_MAX {
        return Err(Rejection::new("CH15", format!("AddtlInf has more than {TEXT_CHARACTERS_MAX} characters in all")));
    }
    Ok(())
}

/// The details that carry a return, a recall or its answer whole. If its receiver cannot take that, there are none, and notes
/// name what is left out: rejecting it would keep money or a fraud report from a bank that could always receive them.
pub(super) fn carried(request: &iso::Transaction, is_whole: bool) -> Result<(Details, Vec<Rejection>), Rejection> {
    let names = match &request.r_transaction {
        None => Vec::new(),
        Some(whole) if is_whole => {
            let attachment = whole.as_ref().map_err(Clone::clone)?.to_xml();
            return Ok((Details { attachment, ..Details::default() }, Vec::new()));
        }
        Some(Ok(whole)) => whole.further_names(),
        Some(Err(_)) => vec!["all but the ids, the amount and the reason".to_owned()],
    };
    let note = |name| Rejection::new("NARR", format!("{name} is left out: it needs a core system with line version 3"));
    Ok((Details::default(), names.into_iter().map(note).collect()))
}

/// The latest Unix time that a text can mean. One without an offset could be in any time zone.
fn latest_milliseconds(text: &str) -> Option<i64> {
    if let Ok(time) = text.parse::<jiff::Timestamp>() {
        return Some(time.as_millisecond());
    }
    let time = text.parse::<DateTime>().ok()?.to_zoned_datetime(TimeZone::UTC).ok()?;
    Some(time.timestamp().as_millisecond() + ZONE_BEHIND_MILLISECONDS_MAX)
}

/// The id of a message in the outbox.
pub(super) fn message_id(kind: Kind, subject: impl Display) -> String {
    let without_version = kind.name().get(..8).unwrap_or_default();
    let hash =
        blake3::derive_key("syndic 2026 core banking message id v1", format!("{without_version} {subject}").as_bytes());
    hex::encode(hash).chars().take(32).collect()
}

/// The id of the pacs.002 with a line's final status.
pub(super) fn status_id(uetr: Uetr, status: &str) -> String {
    message_id(Kind::Status, format!("{uetr} {status}"))
}

/// The line that gives a payment back to its payer.
pub(super) fn return_of(payment: &Line, uetr: Uetr, reason: Reason) -> Line {
    reply_to(payment, uetr, LineKind::Return { original: payment.uetr, reason })
}

/// A line in the opposite direction, with the same amount and texts.
pub(super) fn reply_to(line: &Line, uetr: Uetr, kind: LineKind) -> Line {
    let (payer, payee) = (line.payee.clone(), line.payer.clone());
    Line { uetr, kind, payer, payee, details: Details::default(), ..line.clone() }
}

/// A side of a payment, and the reason codes for its account, bank and name.
struct Role {
    name: &'static str,
    account_code: &'static str,
    bank_code: &'static str,
    name_code: &'static str,
}

const DEBTOR: Role = Role { name: "debtor", account_code: "AC02", bank_code: "RC03", name_code: "RR02" };
const CREDITOR: Role = Role { name: "creditor", account_code: "AC03", bank_code: "RC04", name_code: "RR03" };

impl Translator {
    pub(super) fn new(config: &CoreBankingConfig, membership: &Membership) -> Result<Self, String> {
        let (naming, bank) = (Naming::new(&config.banks)?, membership.bank);
        let suspense = naming.account(&config.suspense_account).filter(|account| account.institution == bank);
        let suspense = suspense.ok_or_else(|| format!("`suspense_account` must be an account of {bank}"))?;
        for (currency, decimals) in &membership.currencies {
            if !iso::is_valid_currency(currency.as_str()) || *decimals > 5 {
                return Err(format!(
                    "ISO 20022 cannot express {currency}: it allows three letters and up to 5 decimals"
                ));
            }
        }
        Ok(Self {
            membership: membership.clone(),
            naming,
            suspense,
            derives_uetrs: config.derive_uetrs,
            version: AtomicU8::new(1),
        })
    }

    /// Whether the bank has line version 2 or later.
    pub(super) fn is_upgraded(&self) -> bool {
        self.version.load(Ordering::Acquire) >= 2
    }

    pub(super) fn reads_v3(&self) -> bool {
        self.version.load(Ordering::Acquire) >= 3
    }

    pub(super) fn note_version(&self, version: u8) {
        self.version.fetch_max(version, Ordering::AcqRel);
    }

    /// Whether another bank's core system gets every element of this one's messages.
    pub(super) fn carries_whole_to(&self, bank: InstitutionCode) -> bool {
        let banks = self.naming.banks();
        self.reads_v3() && bank != self.membership.bank && banks.reads_v3(bank) && banks.has_core_system(bank)
    }

    /// The UETR of a credit transfer that has none, from the ids of its message, its instruction, its transaction and its
    /// end-to-end id.
    pub(super) fn derived_uetr(&self, ids: [&str; 4]) -> Uetr {
        // The reader leaves no line break in a reference.
        Uetr::derive(ChainId(Digest::ZERO), format!("message\n{}\n{}", self.membership.bank, ids.join("\n")).as_bytes())
    }

    /// Gives a UETR to each credit transfer or status request that has none. The derivation must never change, or a
    /// repeated message would be paid again.
    pub(super) fn derive_uetrs(&self, message: &mut iso::Message) {
        let mut transfers = BTreeMap::<Uetr, Vec<&mut iso::Transaction>>::new();
        for own in message.transactions.iter_mut().filter(|own| own.uetr.is_empty() && !own.has_invalid_reference) {
            let group = match message.kind {
                Kind::Transfer if self.derives_uetrs.unwrap_or_else(|| self.is_upgraded()) => &message.original.id,
                Kind::StatusRequest => &own.original.id,
                Kind::Transfer => {
                    own.fault.get_or_insert_with(|| {
                        Rejection::new("CH21", "the transaction has no UETR, and `derive_uetrs` is off")
                    });
                    continue;
                }
                Kind::Status | Kind::Return | Kind::Recall | Kind::Resolution => return,
            };
            let uetr = self.derived_uetr([group, &own.id, &own.transaction_id, &own.end_to_end_id].map(String::as_str));
            own.uetr = uetr.to_string();
            if message.kind == Kind::Transfer {
                transfers.entry(uetr).or_default().push(own);
            }
        }
        // If one of them were paid, the core system could not tell which.
        for twin in transfers.into_values().filter(|same| same.len() > 1).flatten() {
            let text = "another transaction of the message has the same ids: give each its own TxId or UETR";
            twin.fault = Some(Rejection::new("AM05", text));
        }
    }

    /// An amount as messages have it, if they can hold it.
    pub(super) fn decimal(&self, currency: AssetCode, amount: Amount) -> Option<Decimal> {
        let decimals = self.membership.currencies.get(&currency)?;
        Some(Decimal::of_units(i128::from(amount.get()), *decimals)).filter(|amount| iso::is_valid_amount(*amount))
    }

    /// The currency and line of a credit transfer of the core system.
    pub(super) fn payment(
        &self,
        uetr: Uetr,
        transfer: &iso::Transaction,
        resolved: &Resolved,
        now: Timestamp,
    ) -> Result<(AssetCode, Line), Rejection> {
        transfer.fault.clone().map_or(Ok(()), Err)?;
        let (currency, amount) = self.money(transfer)?;
        check_date(&transfer.settlement_date, now)?;
        let payer = self.customer(&transfer.debtor, &DEBTOR, resolved)?;
        let payee = self.customer(&transfer.creditor, &CREDITOR, resolved)?;
        let bank = self.membership.bank;
        if payer.institution != bank {
            return Err(Rejection::new("AC02", format!("the debtor's account {payer} is not at {bank}")));
        }
        self.check_route(currency, payee.institution)?;
        let to = payee.institution;
        if transfer.attachment.as_ref().is_some_and(|own| own.instructs_creditor_agent()) && !self.carries_whole_to(to)
        {
            return Err(Rejection::new("CH17", format!("InstrForCdtrAgt cannot be passed on to {to}")));
        }
        let payee = self.payee(payee, account_text(&transfer.creditor))?;
        let banks = self.naming.banks();
        let is_understood = banks.reads_v3(to) || !banks.profiles.has_gateway(to);
        let payer = self.branch_id(payer, account_text(&transfer.debtor)).filter(|_| is_understood).unwrap_or(payer);
        Ok((currency, line_of(transfer, uetr, amount, [payer, payee])))
    }

    /// The IBAN id of a text, if it is one of several IBANs that an id has, and both banks can tell them apart.
    fn branch_id(&self, account: AccountId, text: &str) -> Option<AccountId> {
        let banks = self.naming.banks();
        let is_needed = banks.has_several_ibans(account) && self.reads_v3() && banks.reads_v3(account.institution);
        iban(text).filter(|_| is_needed).map(|iban| iban_id(account.institution, &iban))
    }

    /// The id under which a payee is paid, given the one that its text names.
    pub(super) fn payee(&self, account: AccountId, text: &str) -> Result<AccountId, Rejection> {
        let (banks, bank) = (self.naming.banks(), account.institution);
        // With line version 2, the other core system finds the IBAN in the attachment.
        if banks.has_several_ibans(account) && iban(text).is_some() && !(self.is_upgraded() && banks.reads_v2(bank)) {
            let text = format!("the gateway of {bank} would not learn which of its branches {text} belongs to");
            return Err(Rejection::new("AC03", text));
        }
        Ok(self.branch_id(account, text).unwrap_or(account))
    }

    /// The IBANs among some texts that only the shared ledger can resolve.
    pub(super) fn unresolved<'a>(&self, texts: impl Iterator<Item = &'a str>) -> Vec<String> {
        let unknown =
            texts.filter(|text| self.reads_v3() && self.naming.account(text).is_none() && iban(text).is_some());
        unknown.map(str::to_owned).collect::<std::collections::BTreeSet<_>>().into_iter().collect()
    }

    /// The transaction that an incoming payment carries, if any, or why the core system could not read the payment.
    pub(super) fn attached(&self, currency: AssetCode, line: &Line) -> Result<Option<iso::Transaction>, Reason> {
        verified(line, (currency, *self.membership.currencies.get(&currency).ok_or(Reason::AM03)?), None)
    }

    /// Rejects an incoming payment whose attachment the core system would book to other accounts than the line's.
    pub(super) fn check_attached(&self, currency: AssetCode, line: &Line) -> Result<(), Reason> {
        let Some(iso::Transaction { debtor, creditor, .. }) = self.attached(currency, line)? else { return Ok(()) };
        let (payer, payee) = (line.payer.account, line.payee.account);
        let named = |party: &iso::Party, account: AccountId| {
            let (text, by_pattern) = (account_text(party), self.naming.account(account_text(party)));
            let is_own = by_pattern.is_none_or(|own| own.institution == account.institution);
            if is_own && is_iban_id_of(account, text) { Some(account) } else { by_pattern }
        };
        if named(&creditor, payee) != Some(payee) {
            Err(Reason::AC03)
        } else if named(&debtor, payer).is_some_and(|named| named != payer) {
            Err(Reason::AC02)
        } else if self.naming.contradicts(&debtor, payer.institution) {
            Err(Reason::RC03)
        } else if self.naming.contradicts(&creditor, payee.institution) {
            Err(Reason::RC04)
        } else {
            Ok(())
        }
    }

    /// Rejects what the engine has no channel for.
    pub(super) fn check_route(&self, currency: AssetCode, to: InstitutionCode) -> Result<(), Rejection> {
        if !self.membership.currencies.contains_key(&currency) {
            return Err(Rejection::new("AM03", format!("this gateway does not pay in {currency}")));
        }
        // A bank pays its own accounts on the shared ledger through its gateway too.
        let is_own = to == self.membership.bank && self.is_upgraded();
        if !is_own && !self.membership.other_banks.contains(&to) {
            return Err(Rejection::new("CNOR", format!("this gateway does not pay customers of {to}")));
        }
        Ok(())
    }

    pub(super) fn money(&self, transaction: &iso::Transaction) -> Result<(AssetCode, Amount), Rejection> {
        let iso::Transaction { amount, currency: code, .. } = transaction;
        let known = self.membership.currencies.iter().find(|(currency, _)| currency.as_str() == code.as_str());
        let Some((currency, decimals)) = known else {
            return Err(Rejection::new("AM03", format!("this gateway does not pay in {code}")));
        };
        match amount.to_units(*decimals).map(u64::try_from) {
            None => Err(Rejection::new("CH20", format!("{amount} {code} has more than {decimals} decimals"))),
            Some(Err(_)) => Err(Rejection::new("AM02", format!("{amount} {code} is too large"))),
            Some(Ok(0)) => Err(Rejection::new("AM01", "the amount is zero")),
            Some(Ok(units)) => Ok((*currency, Amount::new(units))),
        }
    }

    fn customer(&self, party: &iso::Party, role: &Role, resolved: &Resolved) -> Result<AccountId, Rejection> {
        let (whose, text) = (role.name, account_text(party));
        let Some(account) = self.naming.account(text).or_else(|| resolved.get(text).copied()) else {
            let text = format!("the {whose}'s account {text:?} is no valid account id and no IBAN of a known bank");
            return Err(Rejection::new(role.account_code, text));
        };
        if self.naming.contradicts(party, account.institution) {
            let text = format!("the {whose}'s account is at {}, but its agent is another bank", account.institution);
            return Err(Rejection::new(role.bank_code, text));
        }
        if party.name.is_empty() {
            return Err(Rejection::new(role.name_code, format!("the {whose} has no name")));
        }
        Ok(account)
    }

    /// A line as a transaction that settled at a time, if a message can hold its amount.
    pub(super) fn transaction(&self, currency: AssetCode, line: &Line, time: Timestamp) -> Option<iso::Transaction> {
        let needs_ibans = [&line.payer, &line.payee].map(|party| self.naming.needs_iban(party.account));
        let [payer_iban, payee_iban] = if needs_ibans.contains(&true) { ibans(line) } else { Default::default() };
        Some(iso::Transaction {
            end_to_end_id: line.end_to_end_id.to_string(),
            uetr: line.uetr.to_string(),
            amount: self.decimal(currency, line.amount)?,
            currency: currency.to_string(),
            settlement_date: date(time).to_string(),
            debtor: self.party(&line.payer, payer_iban),
            creditor: self.party(&line.payee, payee_iban),
            remittance: line.remittance.to_string(),
            structured_remittance: line.details.structured_remittance.clone(),
            further_elements: line.details.further_elements.clone(),
            ultimate_debtor: line.details.ultimate_payer.to_string(),
            ultimate_creditor: line.details.ultimate_payee.to_string(),
            ..iso::Transaction::default()
        })
    }

    /// `given` is the IBAN that the payment had for the party, if any.
    fn party(&self, party: &Party, given: String) -> iso::Party {
        let mut named = self.naming.party(party.account);
        if !given.is_empty() && self.naming.needs_iban(party.account) {
            named.iban = given;
        } else if party.account.institution != self.membership.bank
            && self.naming.banks().has_several_ibans(party.account)
        {
            named.iban.clear();
        }
        let address = iso::Address {
            street: party.address.street.to_string(),
            building: party.address.building.to_string(),
            post_code: party.address.post_code.to_string(),
            town: party.address.town.to_string(),
            country: party.address.country.to_string(),
            other: party.address.other.to_string(),
        };
        iso::Party { name: party.name.to_string(), address, ..named }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_instant_payment_is_stale_after_a_minute_in_every_time_zone_that_it_could_mean() {
        let noon = "2027-01-01T12:00:00Z".parse::<jiff::Timestamp>().unwrap().as_millisecond().unsigned_abs();
        for (time, expected) in [
            ("2027-01-01T11:59:00Z", None),
            ("2027-01-01T12:58:59.999+01:00", Some("AB06")),
            ("2026-12-31T23:59:00", None),
            ("2026-12-31T23:58:59", Some("AB06")),
            ("yesterday", Some("DT01")),
            ("", None),
        ] {
            let transfer =
                iso::Transaction { is_instant: true, acceptance_time: time.to_owned(), ..iso::Transaction::default() };
            let code = check_new(&transfer, Timestamp::new(noon)).err().map(|rejection| rejection.code);
            assert_eq!(code.as_deref(), expected, "{time}");
        }
    }

    #[test]
    fn a_settlement_date_must_have_begun_in_some_time_zone() {
        let at = |time: &str| Timestamp::new(time.parse::<jiff::Timestamp>().unwrap().as_millisecond().unsigned_abs());
        let code = |date: &str, time: &str| check_date(date, at(time)).err().map(|rejection| rejection.code);
        assert_eq!(code("2027-01-02", "2027-01-01T09:59:59Z").as_deref(), Some("DT04"));
        assert_eq!(code("2027-02-30", "2027-03-01T00:00:00Z").as_deref(), Some("DT01"));
        for date in ["2027-01-02", "2027-01-02+14:00", "2020-01-01", ""] {
            assert_eq!(code(date, "2027-01-01T10:00:00Z"), None, "{date}");
        }
    }
}
