//! Outstanding payments, within the caller's scope and with the reasons why those that are due are blocked.

use crate::Service;
use crate::access::caller::Caller;
use crate::failure::{Failure, parsed};
use crate::state::due_work::obstacle;
use crate::state::ledger_view::LedgerView;
use crate::state::pagination::{key_cursor, read_key_cursor};
use crate::statuses::outstanding::Filter;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::ops::Bound;
use std::sync::Arc;
use syndic_api_schema::families::approvals::Obstacle;
use syndic_api_schema::number::Whole;
use syndic_api_schema::outstanding::{OutstandingPage, OutstandingPayment, OutstandingQuery};
use syndic_api_schema::payment_failure::PaymentFailure;
use syndic_api_schema::text::PaymentText;
use syndic_ledger::outstanding::{Outstanding, Stage};
use syndic_rules::sale_numbers::is_found_by;
use syndic_storage::StatePrefix;
use syndic_types::account::AccountId;
use syndic_types::families::distribution;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// A page ends after about so many accounts, listed payments, entries and payments read, or dry runs.
const ACCOUNTS_MAX: usize = 5_000;
const LISTED_MAX: usize = 5_000;
const READ_MAX: usize = 50_000;
const TRIALS_MAX: usize = 100;

/// The account, the entry and the position with which a page begins.
type Cursor = (AccountId, StateKey, u32);

/// Lists the payments that the ledger may still make: those of stored files, approval requests, holds, standing orders,
/// agreements, distributions and every other entry that pays later.
pub async fn list_outstanding_payments(
    service: Arc<Service>,
    caller: Caller,
    query: OutstandingQuery,
) -> Result<OutstandingPage, Failure> {
    let institution: Option<InstitutionCode> =
        query.institution.as_deref().map(|code| parsed("institution", code)).transpose()?;
    let account = query.account.as_ref().map(|account| account.0);
    for actor in account.map(Actor::Account).into_iter().chain(institution.map(Actor::Institution)) {
        caller.scope.check(actor)?;
    }
    let malformed = || Failure::malformed("after: expected the `next` of a page").with_field("after");
    let start = query.after.as_deref().map(|text| read_cursor(text).ok_or_else(malformed)).transpose()?;
    let read = move |service: &Service| {
        let view = LedgerView::of(service)?;
        let page = OutstandingPage::default();
        let mut reader =
            Reader { service, view: &view, caller, query: &query, account, institution, trials: BTreeMap::new(), page };
        if start.is_none() && query.incoming == Some(true) && reader.caller.role.is_some() {
            reader.add_distributions()?;
        }
        let next = reader.fill(start)?;
        reader.page.next = next.map(|(account, key, position)| format!("{account}.{}.{position}", key_cursor(&key)));
        Ok(reader.page)
    };
    service.scan(read).await
}

fn read_cursor(text: &str) -> Option<Cursor> {
    let [account, key, position]: [&str; 3] = text.split('.').collect::<Vec<_>>().try_into().ok()?;
    Some((account.parse().ok()?, read_key_cursor(key).ok()?, position.parse().ok()?))
}

struct Reader<'a, 's> {
    service: &'a Service,
    view: &'a LedgerView<'s>,
    caller: Caller,
    query: &'a OutstandingQuery,
    account: Option<AccountId>,
    institution: Option<InstitutionCode>,
    trials: BTreeMap<StateKey, Option<Obstacle>>,
    page: OutstandingPage,
}

impl Reader<'_, '_> {
    fn is_asked(&self, account: AccountId) -> bool {
        self.caller.scope.has(account)
            && self.account.is_none_or(|own| own == account)
            && self.institution.is_none_or(|code| code == account.institution)
    }

    /// The one account under which a payment is listed; none if the caller may not see it.
    fn listed_under(&self, each: &Outstanding) -> Option<AccountId> {
        let sender = each.payment.sender();
        let first = [sender].into_iter().chain(each.parties()).find(|party| self.is_asked(*party));
        first.filter(|_| !each.is_private() || self.caller.scope.has(sender))
    }

    fn fill(&mut self, start: Option<Cursor>) -> Result<Option<Cursor>, Failure> {
        let service = self.service;
        let view = self.view;
        let query = self.query;
        let snapshot = &view.snapshot;
        let ended = query.ended == Some(true);
        let mut read = 0;
        let runs = Vec::from_iter(query.run.as_deref().filter(|_| ended));
        let filter = Filter { incoming: query.incoming == Some(true), ended: ended && runs.is_empty(), runs: &runs };
        let index = service.shared.reservations.outstanding();
        let first = start.map_or(Bound::Unbounded, |start| Bound::Included(start.0));
        let accounts = match self.account {
            Some(account) => vec![account],
            None => index
                .accounts(snapshot, first, ACCOUNTS_MAX + 1, |from| self.caller.scope.skip(self.institution, from))?,
        };
        for &account in accounts.iter().take(ACCOUNTS_MAX) {
            let keys = service.outstanding_entries(snapshot, account, filter)?;
            for key in keys.into_iter().filter(|key| start <= Some((account, *key, u32::MAX))) {
                // A cursor must not name a standing order of a payer outside the scope.
                if matches!(key, StateKey::StandingOrder(own) if !self.caller.scope.has(own.0)) {
                    continue;
                }
                let all = service.outstanding_of(snapshot, key)?;
                let is_full = read >= READ_MAX || self.trials.len() >= TRIALS_MAX;
                // Nor may it name any other entry that the caller cannot see.
                if is_full && all.iter().any(|each| self.listed_under(each).is_some()) {
                    return Ok(Some((account, key, 0)));
                }
                read += all.len() + 1;
                for each in all {
                    let place = Some((account, key, each.position));
                    if start <= place && filter.matches(account, &each) && self.listed_under(&each) == Some(account) {
                        if self.page.payments.len() >= LISTED_MAX {
                            return Ok(place);
                        }
                        self.add(each)?;
                    }
                }
            }
        }
        Ok(accounts.get(ACCOUNTS_MAX).map(|account| (*account, StateKey::Parameters, 0)))
    }

    /// A distribution names neither its holders nor its issuer, so the index has it only under its payer.
    fn add_distributions(&mut self) -> Result<(), Failure> {
        let service = self.service;
        let view = self.view;
        let prefix = self.account.map_or(StatePrefix::Of(KeyPrefix::Distribution), StatePrefix::HoldingsOf);
        for entry in view.snapshot.scan(prefix, None)? {
            let (StateKey::Holding(_, asset) | StateKey::Distribution(distribution::Key(asset)), _) = entry? else {
                continue;
            };
            let Some(StateValue::Asset(state)) = view.snapshot.get(&StateKey::Asset(asset))? else { continue };
            if self.account.is_some() || self.institution == Some(state.issuer) {
                for each in service.outstanding_of(&view.snapshot, StateKey::Distribution(distribution::Key(asset)))? {
                    if !self.is_asked(each.payment.payer) {
                        self.add(each)?;
                    }
                }
            }
        }
        Ok(())
    }

    /// Lists a payment if it has the references of the query.
    fn add(&mut self, each: Outstanding) -> Result<(), Failure> {
        let query = self.query;
        let mut json = OutstandingPayment::new(each.source.name(), each.state.name(), each.payment);
        let references = [(&query.run, &json.run), (&query.order, &json.order)];
        let has_id = |wanted: &str| is_found_by(wanted, json.end_to_end_id.as_deref(), None);
        if references.iter().any(|(wanted, found)| wanted.is_some() && wanted != found)
            || !query.end_to_end_id.as_deref().is_none_or(has_id)
        {
            return Ok(());
        }
        let tried = match each.trial.map(|key| (key, self.trials.entry(key))) {
            Some((_, Entry::Occupied(known))) => known.get().clone(),
            Some((key, Entry::Vacant(new))) => {
                new.insert(obstacle(self.service, self.view, &self.caller.scope, key)?).clone()
            }
            None => None,
        };
        if tried.is_some() {
            json.state = Stage::Blocked.name().to_owned();
        }
        let refused = each.failure.map(PaymentFailure::from).map(|failure| (failure.code.clone(), failure.message()));
        let recorded = each.cause.map(|(code, words)| (code.to_owned(), words.to_owned()));
        (json.reason_code, json.reason) =
            tried.map(|found| (found.code, found.message)).or(refused).or(recorded).unzip();
        json.id = each.id.map(PaymentText);
        json.reference = each.reference;
        json.approval = each.approval;
        [json.created, json.deadline] = [each.created, each.deadline].map(|time| time.map(|time| Whole(time.get())));
        json.is_live = each.state.is_live();
        json.is_reserved = each.is_reserved;
        json.is_bound_to_keys = each.is_bound_to_keys;
        self.page.payments.push(json);
        Ok(())
    }
}
