//! A line that screening holds, and what its reviewer sees. That is encrypted, because a private ledger keeps it for good.

use crate::books::{LOG_ENTRY_BYTES_MAX, Position};
use crate::fault::Fault;
use openssl::aes::{AesKey, unwrap_key, wrap_key};
use syndic_client::api::held::{HeldPayment, HeldStatus};
use syndic_client::api::number::Whole;
use syndic_client::interbank::{Address, Line, Party, Uetr};
use syndic_client::sealing::Opener;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::{self, Decode, Encode};
use syndic_types::numbers::Timestamp;

/// Leaves room for the rest of a log entry. Only many texts of full length in a script of 3 or 4 bytes exceed it.
const TEXT_BYTES_MAX: usize = LOG_ENTRY_BYTES_MAX - 400;

pub(crate) type HoldId = [u8; 20];

fn hash(content: &impl Encode) -> HoldId {
    blake3::derive_key("syndic 2026 held payment v1", &codec::encode(content))
        .first_chunk()
        .copied()
        .unwrap_or_default()
}

/// What identifies a payment in every attempt. Changing a name therefore escapes neither a hold nor a rejection.
pub(crate) fn key_of(currency: AssetCode, line: &Line) -> HoldId {
    hash(&(currency, line.uetr.0, line.amount, line.payer.account, line.payee.account))
}

#[derive(Debug, Clone)]
pub(crate) struct Hold {
    pub(super) entry: u64,
    /// The hash of the whole line. A release counts only for that content.
    pub(crate) id: HoldId,
    pub(crate) origin: Option<Position>,
    pub(crate) time: Timestamp,
    pub(super) expires: Timestamp,
    pub(super) sealed: Vec<u8>,
    /// Whether it was released, when and by whom.
    pub(crate) decision: Option<(bool, Timestamp, String)>,
    pub(crate) is_settled: Option<bool>,
}

impl Hold {
    pub(crate) fn id_of(currency: AssetCode, line: &Line) -> HoldId {
        hash(&(currency, line.to_bytes()))
    }

    pub(crate) fn status(&self, now: Timestamp) -> HeldStatus {
        match self.decision {
            Some((true, ..)) => HeldStatus::Released,
            Some((false, ..)) => HeldStatus::Rejected,
            None if self.expires <= now && self.is_settled != Some(true) => HeldStatus::Expired,
            None if self.is_settled.is_some() => HeldStatus::Ended,
            None => HeldStatus::Held,
        }
    }

    pub(crate) fn is_undecided(&self, now: Timestamp) -> bool {
        self.status(now) == HeldStatus::Held
    }

    /// The log forgets a hold only at a checkpoint, which a quiet bank may never reach.
    pub(crate) fn is_listed(&self, now: Timestamp) -> bool {
        now.since(self.time) < super::MEMORY_MILLISECONDS
    }

    pub(crate) fn describe(&self, keys: &[Opener], now: Timestamp) -> Result<HeldPayment, Fault> {
        let id = hex::encode(self.id);
        let own = keys.iter().find_map(|key| Particulars::open(&self.sealed, key)).ok_or_else(|| {
            Fault::unavailable(format!("cannot read held payment {id}: add the former key to `sealing_key_files`"))
        })?;
        let mut shown = HeldPayment::new(id, own.accounts, own.currency, own.amount);
        [
            shown.payer.name,
            shown.payer.address,
            shown.payer.ultimate,
            shown.payee.name,
            shown.payee.address,
            shown.payee.ultimate,
            shown.end_to_end_id,
            shown.remittance,
            shown.note,
        ] = own.texts.map(|text| Some(text).filter(|text| !text.is_empty()));
        (shown.kind, shown.uetr, shown.is_outgoing) = (own.kind, Uetr(own.uetr).to_string(), self.origin.is_some());
        (shown.status, shown.is_settled) = (self.status(now), self.is_settled);
        (shown.held, shown.expires) = (Whole(self.time.get()), Whole(self.expires.get()));
        (shown.decided, shown.decided_by) = self.decision.clone().map(|(_, time, by)| (Whole(time.get()), by)).unzip();
        Ok(shown)
    }
}

#[derive(Encode, Decode)]
pub(crate) struct Particulars {
    uetr: [u8; 16],
    kind: String,
    currency: AssetCode,
    amount: u64,
    accounts: [AccountId; 2],
    texts: [String; 9],
}

fn address_of(party: &Party) -> String {
    let Address { street, building, post_code, town, country, other } = &party.address;
    let parts = [format!("{street} {building}"), other.to_string(), format!("{post_code} {town}"), country.to_string()];
    parts.iter().map(|part| part.trim()).filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", ")
}

const KEY_CONTEXT: &[u8] = b"gateway held payment";

impl Particulars {
    pub(crate) fn of(currency: AssetCode, line: &Line, note: &str) -> Self {
        let mut texts = [
            line.payer.name.to_string(),
            address_of(&line.payer),
            line.details.ultimate_payer.to_string(),
            line.payee.name.to_string(),
            address_of(&line.payee),
            line.details.ultimate_payee.to_string(),
            line.end_to_end_id.to_string(),
            line.remittance.to_string(),
            note.to_owned(),
        ];
        while texts.iter().map(String::len).sum::<usize>() > TEXT_BYTES_MAX {
            let Some(longest) = texts.iter_mut().max_by_key(|text| text.len()) else { break };
            *longest = longest.chars().take(longest.chars().count() * 7 / 8).chain(['…']).collect();
        }
        let (kind, accounts) = (line.kind.name().to_owned(), [line.payer.account, line.payee.account]);
        Self { uetr: line.uetr.0, kind, currency, amount: line.amount.get(), accounts, texts }
    }

    /// AES key wrap, as for bookmarks, with the padding of ISO 7816-4.
    pub(crate) fn seal(&self, key: &Opener) -> Result<Vec<u8>, Fault> {
        let mut plaintext = codec::encode(self);
        plaintext.push(0x80);
        plaintext.resize(plaintext.len().next_multiple_of(8), 0);
        let mut sealed = vec![0; plaintext.len() + 8];
        AesKey::new_encrypt(&key.own_key(KEY_CONTEXT))
            .and_then(|key| wrap_key(&key, None, &mut sealed, &plaintext))
            .map_err(|_| Fault::stopped("OpenSSL cannot encrypt a held payment"))?;
        Ok(sealed)
    }

    fn open(sealed: &[u8], key: &Opener) -> Option<Self> {
        let mut plaintext = vec![0; sealed.len().checked_sub(8)?];
        unwrap_key(&AesKey::new_decrypt(&key.own_key(KEY_CONTEXT)).ok()?, None, &mut plaintext, sealed).ok()?;
        plaintext.truncate(plaintext.iter().rposition(|byte| *byte != 0)?);
        codec::decode(&plaintext, LOG_ENTRY_BYTES_MAX).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::calendar::DAY;

    #[test]
    fn an_abandoned_hold_expires_and_then_leaves_the_list() {
        let day = |number: u64| Timestamp::new(number * DAY);
        let (time, expires, sealed) = (day(0), day(5), Vec::new());
        let hold =
            Hold { entry: 0, id: [0; 20], origin: None, time, expires, sealed, decision: None, is_settled: None };
        let states = [4, 29, 30].map(day).map(|now| hold.is_listed(now).then(|| hold.status(now)));
        assert_eq!(states, [Some(HeldStatus::Held), Some(HeldStatus::Expired), None]);
    }
}
