//! Authority that outlives a signature: an account's standing consents, and the successors of removed institutions.

use super::mandates::mandate_of;
use crate::Service;
use crate::banks::quotes::reserved_for;
use crate::billing::fees::offers::MANDATES_TAG;
use crate::failure::{Failure, unreadable};
use crate::state::ledger_view::LedgerView;
use crate::state::pagination::page_limit;
use crate::state::pagination::{PageLimit, scan_prefixes};
use std::sync::Arc;
use syndic_api_schema::families::authority::{
    Consent, ConsentKind, ConsentPage, ConsentsQuery, Succession, Successors,
};
use syndic_api_schema::families::fx::quote_text;
use syndic_api_schema::families::mandate::{Mandate, MandateStatus};
use syndic_node_core::process::clock;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::refusal::Money;
use syndic_types::families::{authority, fx, standing_order};
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// Lists the mandates, standing orders and ordinary quotes that let others debit an account.
pub async fn list_consents(service: Arc<Service>, query: ConsentsQuery) -> Result<ConsentPage, Failure> {
    let read = move |service: &Service| {
        let view = LedgerView::of(service)?;
        let account = query.account.0;
        let decimals_of = |asset: AssetCode| service.decimals_of(asset);
        let money = Money::new(&decimals_of);
        let mandates = KeyPrefix::Mandate.then(&MANDATES_TAG).then(&account);
        let prefixes = [mandates, KeyPrefix::StandingOrder.then(&account), KeyPrefix::Fx];
        let limit = PageLimit { listed: page_limit(query.limit), ..PageLimit::SPARSE };
        let (found, next) = scan_prefixes(&view.snapshot, &prefixes, query.after.as_deref(), limit, |key, value| {
            Some((key, consent(account, key, value, &money)?))
        })?;
        let mut consents = Vec::new();
        for (key, (kind, description)) in found {
            if let StateKey::Fx(quote) = key
                && reserved_for(&view.snapshot, quote)?.is_some()
            {
                continue;
            }
            let is_suspended = syndic_ledger::is_suspended(&view, account, key).map_err(unreadable)?;
            consents.push(Consent { kind, description, is_suspended });
        }
        Ok(ConsentPage { consents, next })
    };
    service.scan(read).await
}

/// The kind and description of an entry, unless it has ended or is another account's quote.
fn consent(account: AccountId, key: StateKey, value: StateValue, money: &Money<'_>) -> Option<(ConsentKind, String)> {
    let now = clock::now();
    match (key, value) {
        (StateKey::Fx(fx::Key(from, to, provider)), StateValue::Fx(state)) => {
            let is_open = provider == account && now < state.quote.expires;
            is_open.then(|| (ConsentKind::Quote, format!("quote of {}", quote_text(from, to, &state.quote, money))))
        }
        (StateKey::StandingOrder(_), value) => {
            let (state, dates) = syndic_ledger::standing_order_of(&value)?;
            let standing_order::Terms { payee, asset, amount, period, .. } = &state.terms;
            let reference = &state.id.reference;
            let amount = money.of(*amount, *asset);
            let when = if dates.is_empty() { format!("every {period}") } else { format!("on {} date(s)", dates.len()) };
            let description = format!("standing order {reference:?}: {amount} to {payee} {when}");
            Some((ConsentKind::StandingOrder, description))
        }
        (_, other) => {
            let state = mandate_of(other)?;
            let paused = match Mandate::of(&state, now).status {
                MandateStatus::Revoked | MandateStatus::Expired | MandateStatus::Used => return None,
                MandateStatus::Paused => ", paused",
                _ => "",
            };
            let reference = &state.id.reference;
            let creditor = state.id.creditor;
            let each = money.of(state.each, state.terms.asset);
            let description = format!("mandate {reference:?}: {creditor} collects up to {each} at a time{paused}");
            Some((ConsentKind::Mandate, description))
        }
    }
}

/// Lists the successors of removed institutions.
pub async fn list_successors(service: Arc<Service>) -> Result<Successors, Failure> {
    let read = |service: &Service| {
        let snapshot = service.shared.store.snapshot()?;
        let members = service.shared.members.present();
        let mut successors = Vec::new();
        for code in members.keys() {
            if let Some(StateValue::Authority(state)) =
                snapshot.get(&StateKey::Authority(authority::Key::Successor(*code)))?
                && let authority::State::Successor(successor) = *state
            {
                successors.push(Succession { institution: code.to_string(), successor: successor.to_string() });
            }
        }
        Ok(Successors { successors })
    };
    service.long_read(read).await
}
