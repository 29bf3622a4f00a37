//! The facts about adopted customer checks, for a work list.
//!
//! The state has the checks that last. The ledger deletes one when it is revoked and soon after it expires, so
//! those come from the history.

use crate::Service;
use crate::failure::Failure;
use crate::history::bookings::{BookingReader, Posted};
use crate::history::terms::{RELIANCE_WINDOW, check_events, check_term, consent_term, reliance_term, withdrawal_term};
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;
use syndic_api_schema::work_list::{ExceptionList, PaymentException};
use syndic_node_core::process::clock;
use syndic_rules::exceptions::checks::{Original, Reliance, of_expired};
use syndic_rules::period::Days;
use syndic_storage::{SearchIndex, StatePrefix, StateSnapshot, Term};
use syndic_types::account::AccountId;
use syndic_types::families::kyc::{Check, Event, Key, State};
use syndic_types::instruction::Actor;
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::state::{AccountStatus, InstitutionStatus, KeyPrefix, StateKey, StateValue};

/// The tag of `Key::Check`.
const CHECKS_TAG: u8 = 0;
/// The most checks in one list.
const LISTED_MAX: usize = 50_000;

/// A block's height, and a position in it.
type Place = (Height, u32);

/// Lists the adopted checks of an account or an institution that need a person. The caller checks the scope.
pub(crate) async fn list(service: &Arc<Service>, owner: Actor, period: Days) -> Result<ExceptionList, Failure> {
    let read = move |service: &Service| {
        let heights = service.heights_kept()?;
        let index = service.indexed(&heights)?;
        let snapshot = service.shared.store.snapshot()?;
        let reader =
            Reader { service, snapshot: &snapshot, index: &index, heights, period: &period, now: clock::now() };
        let mut list = ExceptionList::default();
        reader.add_recorded(owner, &mut list.exceptions)?;
        reader.add_deleted(owner, &mut list.exceptions)?;
        if list.exceptions.len() > LISTED_MAX {
            list.exceptions.truncate(LISTED_MAX);
            list.gaps.push(format!("only {LISTED_MAX} customer checks are listed: deal with these, and list again"));
        }
        list.is_complete = list.gaps.is_empty();
        Ok(list)
    };
    service.scan(read).await
}

struct Reader<'a, 'b> {
    service: &'a Service,
    snapshot: &'a StateSnapshot<'b>,
    index: &'a SearchIndex,
    heights: Range<Height>,
    period: &'a Days,
    now: Timestamp,
}

impl Reader<'_, '_> {
    /// Adds the reliances that the state has.
    fn add_recorded(&self, owner: Actor, found: &mut Vec<PaymentException>) -> Result<(), Failure> {
        // An account's encoding begins with that of its institution.
        let prefix = match owner {
            Actor::Account(account) => KeyPrefix::Kyc.then(&CHECKS_TAG).then(&account),
            Actor::Institution(code) => KeyPrefix::Kyc.then(&CHECKS_TAG).then(&code),
        };
        for entry in self.snapshot.scan(StatePrefix::Of(prefix), None)? {
            if found.len() > LISTED_MAX {
                break;
            }
            if let (StateKey::Kyc(Key::Check(account)), StateValue::Kyc(state)) = entry?
                && let State::Check(copy) = *state
                && let Some(on) = copy.relies_on
                && !self.is_closed(account)?
            {
                let reliance = Reliance {
                    account,
                    on,
                    copy,
                    original: self.original(on)?,
                    attester: self.attester(on)?,
                    is_closed: self.is_closed(on)?,
                    is_withdrawn: self.is_withdrawn(on, account)?,
                };
                found.extend(reliance.exception(self.now, self.period));
            }
        }
        Ok(())
    }

    /// Adds the reliances that expired in the period, and that the ledger has deleted since.
    fn add_deleted(&self, owner: Actor, found: &mut Vec<PaymentException>) -> Result<(), Failure> {
        let first = self.period.zone.start(self.period.first).0;
        let mut accounts = BTreeSet::new();
        for window in first / RELIANCE_WINDOW..=self.now.get() / RELIANCE_WINDOW {
            for place in self.index.find(reliance_term(owner, window), self.heights.clone(), false, usize::MAX)? {
                accounts.extend(self.events_at(place)?.into_iter().filter_map(|(event, _)| match event {
                    Event::Checked { account, relies_on: Some(_), .. } => Some(account),
                    _ => None,
                }));
            }
        }
        // A transaction may also be about other accounts.
        accounts.retain(|account| [Actor::Account(*account), Actor::Institution(account.institution)].contains(&owner));
        for account in accounts {
            if found.len() > LISTED_MAX {
                break;
            }
            if self.check(account)?.is_none()
                && !self.is_closed(account)?
                && let Some((Event::Checked { expires, relies_on: Some(on), .. }, _)) = self.last_event(account)?
                && expires <= self.now
            {
                found.extend(of_expired(account, on, expires, self.period));
            }
        }
        Ok(())
    }

    fn check(&self, account: AccountId) -> Result<Option<Check>, Failure> {
        let Some(StateValue::Kyc(state)) = self.snapshot.get(&StateKey::Kyc(Key::Check(account)))? else {
            return Ok(None);
        };
        Ok(if let State::Check(check) = *state { Some(check) } else { None })
    }

    fn original(&self, on: AccountId) -> Result<Original, Failure> {
        if let Some(check) = self.check(on)? {
            return Ok(Original::Recorded(check));
        }
        Ok(match self.last_event(on)? {
            Some((Event::Revoked { .. }, time)) => Original::Revoked(time),
            Some((Event::Checked { expires, .. }, _)) if expires <= self.now => Original::Expired(expires),
            _ => Original::Missing,
        })
    }

    fn attester(&self, on: AccountId) -> Result<InstitutionStatus, Failure> {
        Ok(match self.snapshot.get(&StateKey::Institution(on.institution))? {
            Some(StateValue::Institution(institution)) => institution.status,
            _ => InstitutionStatus::Removed,
        })
    }

    fn is_closed(&self, account: AccountId) -> Result<bool, Failure> {
        Ok(match self.snapshot.get(&StateKey::Account(account))? {
            Some(StateValue::Account(state)) => matches!(state.status, AccountStatus::Closed),
            _ => true,
        })
    }

    /// A consent that merely expired has served its purpose.
    fn is_withdrawn(&self, account: AccountId, to: AccountId) -> Result<bool, Failure> {
        let Some(withdrawal) = self.last(withdrawal_term(account, to))? else { return Ok(false) };
        Ok(self.last(consent_term(account, to))? <= Some(withdrawal)
            && self.snapshot.get(&StateKey::Kyc(Key::Consent(account, to)))?.is_none())
    }

    /// The event that last recorded or revoked an account's check, with its time.
    fn last_event(&self, of: AccountId) -> Result<Option<(Event, Timestamp)>, Failure> {
        let Some(place) = self.last(check_term(of))? else { return Ok(None) };
        Ok(self.events_at(place)?.into_iter().rfind(
            |(event, _)| matches!(event, Event::Checked { account, .. } | Event::Revoked { account } if *account == of),
        ))
    }

    fn last(&self, term: Term) -> Result<Option<Place>, Failure> {
        Ok(self.index.find(term, self.heights.clone(), true, 1)?.into_iter().next())
    }

    fn events_at(&self, place: Place) -> Result<Vec<(Event, Timestamp)>, Failure> {
        let events = |posted: &Posted<'_>| -> Vec<(Event, Timestamp)> {
            check_events(posted.receipt).map(|event| (event.clone(), posted.block.timestamp)).collect()
        };
        Ok(BookingReader::new(self.service).any_at(place, events)?.unwrap_or_default())
    }
}
