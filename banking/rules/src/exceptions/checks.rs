//! Customer checks that an account has adopted from another, and that have ended, soon will, or have changed.
//!
//! - a check is listed as ended exactly if the ledger gives it the level 0;
//! - each is listed once, for its most urgent cause.

use super::Exception;
use crate::period::Days;
use syndic_api_schema::work_list::PaymentException;
use syndic_types::account::AccountId;
use syndic_types::calendar::DAY;
use syndic_types::families::kyc::Check;
use syndic_types::numbers::Timestamp;
use syndic_types::state::InstitutionStatus;

/// How long before its expiry a check is reported, in milliseconds. The customer may have to bring new documents.
const NOTICE: u64 = 30 * DAY;

const ENDED: &str = "check-ended";
const EXPIRING: &str = "check-expiring";
const CHANGED: &str = "check-changed";

/// What became of the check that was adopted.
#[derive(Debug, Clone, Copy)]
pub enum Original {
    /// Its account has this check now.
    Recorded(Check),
    Revoked(Timestamp),
    /// It expired at this time, and the ledger has deleted it.
    Expired(Timestamp),
    /// The ledger no longer has it, and the node's history does not say why.
    Missing,
}

/// The facts about an open account that relies on the check of the account `on`.
#[derive(Debug, Clone, Copy)]
pub struct Reliance {
    pub account: AccountId,
    pub on: AccountId,
    /// The account's own entry.
    pub copy: Check,
    pub original: Original,
    /// The status of the institution of `on`.
    pub attester: InstitutionStatus,
    /// Whether `on` is closed.
    pub is_closed: bool,
    /// Whether the customer has withdrawn the consent, and given none since.
    pub is_withdrawn: bool,
}

struct Cause {
    kind: &'static str,
    code: &'static str,
    time: Option<Timestamp>,
    /// The rest of a sentence about the original check.
    text: String,
}

impl Cause {
    fn expired(time: Timestamp) -> Self {
        Self { kind: ENDED, code: "expired", time: Some(time), text: "has expired".to_owned() }
    }

    fn exception(self, account: AccountId, on: AccountId, period: &Days) -> PaymentException {
        let Self { kind, code, time, text } = self;
        let attest = format!("check the customer yourself, and record that with `syndic kyc attest {account}`");
        let (consequence, action) = match kind {
            CHANGED => (
                "It still counts on the ledger",
                format!("{attest}; or end the reliance with `syndic kyc revoke {account}`"),
            ),
            _ => (
                if kind == ENDED {
                    "Assets and mandates that need a check refuse the account"
                } else {
                    "Assets and mandates that need a check will then refuse the account"
                },
                format!("{attest}; or adopt a newer check with `syndic kyc rely {account}`, which needs a consent"),
            ),
        };
        Exception {
            kind,
            time: time.map(|time| period.zone.text(time.get())).unwrap_or_default(),
            account: account.to_string(),
            counterparty: on.to_string(),
            reason_code: code.to_owned(),
            detail: format!("the customer check that {account} adopted from {on} {text}. {consequence}"),
            action,
            ..Exception::default()
        }
        .into()
    }
}

/// The exception of a reliance that has expired, if that was in the period or later.
pub fn of_expired(account: AccountId, on: AccountId, time: Timestamp, period: &Days) -> Option<PaymentException> {
    (time.get() >= period.zone.start(period.first).0).then(|| Cause::expired(time).exception(account, on, period))
}

impl Reliance {
    /// Its exception, if it needs a person.
    pub fn exception(&self, now: Timestamp, period: &Days) -> Option<PaymentException> {
        if self.copy.expires <= now {
            return of_expired(self.account, self.on, self.copy.expires, period);
        }
        Some(self.cause(now)?.exception(self.account, self.on, period))
    }

    fn cause(&self, now: Timestamp) -> Option<Cause> {
        let cause = |kind, code, time, text: &str| Some(Cause { kind, code, time, text: text.to_owned() });
        let original = match self.original {
            Original::Recorded(check) => check,
            Original::Revoked(time) => return cause(ENDED, "revoked", Some(time), "was revoked"),
            Original::Expired(time) => return Some(Cause::expired(time)),
            Original::Missing => return cause(ENDED, "missing", None, "was revoked, or has expired early"),
        };
        if original.expires <= now {
            return Some(Cause::expired(original.expires));
        }
        let (level, changed) = (self.copy.level_at(now, Some(&original)), Some(original.recorded));
        if level == 0 {
            return cause(
                ENDED,
                "replaced",
                changed,
                "was replaced by a check of other documents, or by an adopted one",
            );
        }
        let end = self.copy.expires.min(original.expires);
        if end <= now.saturating_add(NOTICE) {
            return cause(EXPIRING, "expiring", Some(end), "expires soon");
        }
        if level < self.copy.level {
            let text = format!("was lowered from level {} to {level}", self.copy.level);
            return cause(CHANGED, "level-lowered", changed, &text);
        }
        let (code, text) = match self.attester {
            InstitutionStatus::Removed => ("attester-removed", "is of an institution that has been removed"),
            InstitutionStatus::Suspended => ("attester-suspended", "is of an institution that is suspended"),
            InstitutionStatus::Active if self.is_closed => ("account-closed", "is of an account that has been closed"),
            InstitutionStatus::Active if self.is_withdrawn => ("consent-withdrawn", "has lost the customer's consent"),
            InstitutionStatus::Active => return None,
        };
        cause(CHANGED, code, None, text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::codec::Version;
    use syndic_types::hash::{self, Context, Digest};

    fn day(number: u64) -> Timestamp {
        Timestamp::new(number * DAY)
    }

    /// A level 2 check from day 1 until day 365.
    fn original() -> Check {
        let documents = Digest::ZERO;
        Check { version: Version, level: 2, recorded: day(1), expires: day(365), documents, relies_on: None }
    }

    fn sound() -> Reliance {
        let on = "AB11-1001".parse().unwrap();
        Reliance {
            account: "CD11-6001".parse().unwrap(),
            on,
            copy: Check { relies_on: Some(on), ..original() },
            original: Original::Recorded(original()),
            attester: InstitutionStatus::Active,
            is_closed: false,
            is_withdrawn: false,
        }
    }

    #[test]
    fn every_way_in_which_an_adopted_check_ends_or_changes_is_listed() {
        // Today is day 100, and the period begins on day 71.
        let period = Days { first: "1970-03-13".parse().unwrap(), last: None, zone: "UTC".parse().unwrap() };
        let became = |original| Reliance { original, ..sound() };
        let replaced = |check| became(Original::Recorded(Check { recorded: day(90), ..check }));
        let until = |last| Reliance { copy: Check { expires: day(last), ..sound().copy }, ..sound() };
        let other = hash::hash_of(Context::Name, &7u8);
        let table = [
            (sound(), "", None),
            (until(131), "", None),
            (until(130), "check-expiring expiring", Some(130)),
            (until(100), "check-ended expired", Some(100)),
            (until(71), "check-ended expired", Some(71)),
            (until(70), "", None),
            (became(Original::Revoked(day(5))), "check-ended revoked", Some(5)),
            (became(Original::Expired(day(6))), "check-ended expired", Some(6)),
            (became(Original::Missing), "check-ended missing", None),
            (replaced(Check { expires: day(900), level: 3, ..original() }), "", None),
            (replaced(Check { expires: day(110), ..original() }), "check-expiring expiring", Some(110)),
            (replaced(Check { expires: day(100), ..original() }), "check-ended expired", Some(100)),
            (replaced(Check { documents: other, ..original() }), "check-ended replaced", Some(90)),
            (replaced(Check { relies_on: Some(sound().account), ..original() }), "check-ended replaced", Some(90)),
            (replaced(Check { level: 1, ..original() }), "check-changed level-lowered", Some(90)),
            (Reliance { attester: InstitutionStatus::Removed, ..sound() }, "check-changed attester-removed", None),
            (Reliance { attester: InstitutionStatus::Suspended, ..sound() }, "check-changed attester-suspended", None),
            (Reliance { is_closed: true, ..sound() }, "check-changed account-closed", None),
            (Reliance { is_withdrawn: true, ..sound() }, "check-changed consent-withdrawn", None),
            (Reliance { is_withdrawn: true, ..became(Original::Missing) }, "check-ended missing", None),
        ];
        for (reliance, expected, time) in table {
            let found = reliance.exception(day(100), &period).unwrap_or_default();
            let time = time.map(|time: u64| period.zone.text(time * DAY)).unwrap_or_default();
            assert_eq!(format!("{} {}", found.kind, found.reason_code).trim(), expected, "{reliance:?}");
            assert_eq!(found.time, time, "{reliance:?}");
        }
    }
}
