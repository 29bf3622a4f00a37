//! Answers of a later node, which have more fields.

use super::test_server::serving;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use syndic_api_schema::event::Event;

/// Adds a field to every object.
fn grown(value: &Value) -> Value {
    match value {
        Value::Array(items) => items.iter().map(grown).collect(),
        Value::Object(fields) => {
            let fields = fields.iter().map(|(name, field)| (name.clone(), grown(field)));
            fields.chain([("added_later".to_owned(), json!([1]))]).collect()
        }
        other => other.clone(),
    }
}

#[tokio::test]
async fn unknown_fields_of_events_and_bookings_are_ignored() {
    let (payment, alice, bob) = (format!("{}:0", "7a".repeat(32)), "AB11-1001", "CD23-2002");
    let event = json!({
        "cursor": "7:0", "kind": "transaction", "height": "7", "time": "1",
        "events": [
            {"instruction": 0, "detail": {"kind": "payment-recalled", "payment": payment, "payer": alice, "payee": bob}},
            {"instruction": 1, "detail": {"kind": "fx-quoted", "provider": bob, "from_asset": "EUR", "to_asset": "USD"}},
        ],
        "bookings": [{
            "payment": payment, "height": "7", "time": "1", "account": alice, "direction": "debit", "asset": "EUR",
            "amount": "5", "balance": "0", "kind": "transfer",
        }],
    });
    let (client, _) = serving(vec![grown(&event).to_string()]);
    assert_eq!(client.get::<Event>("/").await.unwrap(), serde_json::from_value(event).unwrap());
}

/// The schemas that `from` refers to, directly or not.
fn reachable<'a>(from: &'a Value, schemas: &'a Value, found: &mut BTreeSet<&'a str>) {
    if let Some(name) = from["$ref"].as_str().and_then(|path| path.rsplit('/').next())
        && found.insert(name)
    {
        reachable(&schemas[name], schemas, found);
    }
    let parts =
        from.as_object().into_iter().flat_map(|fields| fields.values()).chain(from.as_array().into_iter().flatten());
    parts.for_each(|part| reachable(part, schemas, found));
}

#[test]
fn only_requests_and_the_genesis_refuse_unknown_fields() {
    let api: Value = serde_json::from_str(include_str!("../../../docs/reference/openapi.json")).unwrap();
    let (schemas, mut may_be_strict) = (&api["components"]["schemas"], BTreeSet::from(["GenesisFile"]));
    reachable(&schemas["GenesisFile"], schemas, &mut may_be_strict);
    for operation in api["paths"].as_object().unwrap().values().flat_map(|path| path.as_object().unwrap().values()) {
        reachable(&operation["requestBody"], schemas, &mut may_be_strict);
    }
    for (name, schema) in schemas.as_object().unwrap() {
        let is_strict = schema.to_string().contains(r#""additionalProperties":false"#);
        assert!(!is_strict || may_be_strict.contains(name.as_str()), "{name} is an answer: remove deny_unknown_fields");
    }
}
