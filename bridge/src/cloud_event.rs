//! A node's events as CloudEvents 1.0, each about one account.
//!
//! An id depends only on the transaction and the account, so it is the same from any node, with any filter and in any replay.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::booking::UnsealedBooking;
use syndic_client::api::event::EventWithActions;
use syndic_client::api::refusal::Direction;
use syndic_types::account::AccountId;
use syndic_types::institution::InstitutionCode;

/// The media type of an event in structured mode.
pub(crate) const MEDIA_TYPE: &str = "application/cloudevents+json; charset=utf-8";

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum EventType {
    #[serde(rename = "org.syndic.booking.debit")]
    Debit,
    #[serde(rename = "org.syndic.booking.credit")]
    Credit,
    #[serde(rename = "org.syndic.transaction.applied")]
    Applied,
    #[serde(rename = "org.syndic.transaction.refused")]
    Refused,
}

/// The events that a sink wants. An empty list allows everything; institutions and accounts add up.
#[derive(Debug, Default)]
pub(crate) struct Filter {
    pub(crate) institutions: BTreeSet<InstitutionCode>,
    pub(crate) accounts: BTreeSet<AccountId>,
    pub(crate) types: Vec<EventType>,
    pub(crate) kinds: Vec<String>,
}

pub(crate) struct CloudEvent {
    pub(crate) id: String,
    pub(crate) account: AccountId,
    pub(crate) json: String,
}

impl Filter {
    fn has(&self, account: AccountId) -> bool {
        (self.institutions.is_empty() && self.accounts.is_empty())
            || self.institutions.contains(&account.institution)
            || self.accounts.contains(&account)
    }

    /// The wanted CloudEvents of a node's events, in ledger order.
    pub(crate) fn select(&self, chain: &str, events: &[EventWithActions]) -> Vec<CloudEvent> {
        let mut selected = Vec::new();
        for event in events {
            let Some(transaction) = &event.transaction else { continue };
            let time = i64::try_from(event.time.0).ok().and_then(|time| jiff::Timestamp::from_millisecond(time).ok());
            let mut add = |id: String, account: AccountId, kind: EventType, data: Value| {
                let mut kinds = event.kinds.iter().map(String::as_str).chain(data.get("kind").and_then(Value::as_str));
                let has_kind =
                    self.kinds.is_empty() || kinds.any(|kind| self.kinds.iter().any(|wanted| wanted == kind));
                if has_kind && (self.types.is_empty() || self.types.contains(&kind)) {
                    let envelope = json!({
                        "specversion": "1.0", "id": id, "source": format!("urn:syndic:{chain}"), "type": kind,
                        "subject": account.to_string(), "time": time.map(|time| format!("{time:.3}")),
                        "cursor": event.cursor, "kinds": event.kinds.join(" "),
                        "datacontenttype": "application/json", "data": data,
                    });
                    selected.push(CloudEvent { id, account, json: envelope.to_string() });
                }
            };
            let mut counts: BTreeMap<AccountId, u32> = BTreeMap::new();
            for booking in event.bookings.iter().filter(|booking| self.has(booking.account.0)) {
                let (account, count) = (booking.account.0, counts.entry(booking.account.0).or_default());
                let kind = if booking.direction == Direction::Debit { EventType::Debit } else { EventType::Credit };
                let data = json!(UnsealedBooking::among(booking.clone(), &event.unsealed));
                add(format!("{transaction}:{account}:{count}"), account, kind, data);
                *count += 1;
            }
            // Bookings do not say that a hold was captured, for example.
            let is_told = |account: &AccountId| counts.contains_key(account) && event.events.is_empty();
            let accounts = event.accounts.iter().map(|account| account.0);
            for account in accounts.filter(|account| self.has(*account) && !is_told(account)) {
                let kind = if event.refusal.is_some() { EventType::Refused } else { EventType::Applied };
                let events: Vec<Value> = event.events.iter().map(|each| json!(each)).collect();
                let name = Value::from(account.to_string());
                let own: Vec<Value> = events.into_iter().filter(|each| names(each, &name)).collect();
                let mut data =
                    json!({"transaction": transaction, "height": event.height, "kinds": event.kinds, "events": own});
                if let (Some(code), Some(fields)) = (&event.refusal, data.as_object_mut()) {
                    fields.insert("refusal".to_owned(), code.as_str().into());
                }
                let lines: Vec<_> = event.unsealed.iter().filter(|line| line.account.0 == account).collect();
                if let Some(fields) = data.as_object_mut().filter(|_| !lines.is_empty()) {
                    fields.insert("unsealed".to_owned(), json!(lines));
                }
                if !counts.contains_key(&account) || !own.is_empty() {
                    add(format!("{transaction}:{account}"), account, kind, data);
                }
            }
        }
        selected
    }
}

/// Whether a value contains another at any depth.
fn names(value: &Value, wanted: &Value) -> bool {
    match value {
        Value::Array(items) => items.iter().any(|item| names(item, wanted)),
        Value::Object(fields) => fields.values().any(|field| names(field, wanted)),
        other => other == wanted,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn account(code: &str) -> AccountId {
        AccountId { institution: code.parse().unwrap(), number: 1.into() }
    }

    /// AB pays CD twice, and names EF.
    fn event(refusal: Option<&str>) -> EventWithActions {
        let booking = |code, direction| {
            json!({"payment": format!("{}:0", "0".repeat(64)), "height": "7", "time": "1500", "account": account(code).to_string(),
                "direction": direction, "asset": "CZK", "amount": "5", "balance": "9", "kind": "payout"})
        };
        let bookings =
            [booking("AB", "debit"), booking("CD", "credit"), booking("AB", "debit"), booking("CD", "credit")];
        let accounts = ["AB", "CD", "EF"].map(|code| account(code).to_string());
        let bookings = if refusal.is_some() { &[][..] } else { &bookings };
        let line = json!({"payment": format!("{}:0", "0".repeat(64)), "account": accounts[1], "kind": "payment",
            "counterparty": accounts[2], "name": "Ann", "details": {}});
        let event = json!({"cursor": "7:0", "kind": "transaction", "height": "7", "time": "1500", "transaction": "t",
            "kinds": ["payout-chunk"], "accounts": accounts, "bookings": bookings, "refusal": refusal,
            "unsealed": [line]});
        event.to_string().parse().unwrap()
    }

    fn ids(filter: &Filter) -> Vec<String> {
        filter.select("c", &[event(None)]).into_iter().map(|event| event.id).collect()
    }

    #[test]
    fn a_filter_selects_events_without_changing_their_ids() {
        let [ab, cd, ef] = ["AB", "CD", "EF"].map(account);
        let all =
            [format!("t:{ab}:0"), format!("t:{cd}:0"), format!("t:{ab}:1"), format!("t:{cd}:1"), format!("t:{ef}")];
        assert_eq!(ids(&Filter::default()), all);
        let of = |places: &[usize]| places.iter().map(|place| all[*place].clone()).collect::<Vec<_>>();
        let some = Filter { institutions: [cd.institution].into(), accounts: [ef].into(), ..Filter::default() };
        assert_eq!(ids(&some), of(&[1, 3, 4]));
        assert_eq!(ids(&Filter { types: vec![EventType::Debit], ..Filter::default() }), of(&[0, 2]));
        for (kind, places) in [("payout", &[0, 1, 2, 3][..]), ("payout-chunk", &[0, 1, 2, 3, 4]), ("transfer", &[])] {
            assert_eq!(ids(&Filter { kinds: vec![kind.into()], ..Filter::default() }), of(places), "{kind}");
        }
    }

    #[test]
    fn a_booking_names_the_instructions_of_its_transaction() {
        let first: Value = serde_json::from_str(&Filter::default().select("c", &[event(None)])[0].json).unwrap();
        assert_eq!([&first["kinds"], &first["data"]["kind"]], ["payout-chunk", "payout"]);
    }

    #[test]
    fn an_unsealed_line_reaches_only_its_account() {
        for event in Filter::default().select("c", &[event(None)]) {
            let json: Value = serde_json::from_str(&event.json).unwrap();
            assert_eq!(json["data"]["unsealed"]["name"] == "Ann", event.account == account("CD"), "{json}");
            assert_eq!(event.json.contains("Ann"), event.account == account("CD"), "{json}");
        }
    }

    #[test]
    fn a_refusal_reaches_each_named_account_with_its_code() {
        let events = Filter::default().select("c", &[event(Some("short"))]);
        let first: Value = serde_json::from_str(&events[0].json).unwrap();
        assert_eq!(events.len(), 3);
        assert_eq!([&first["type"], &first["data"]["refusal"]], ["org.syndic.transaction.refused", "short"]);
        assert_eq!([&first["time"], &first["source"]], ["1970-01-01T00:00:01.500Z", "urn:syndic:c"]);
    }
}
