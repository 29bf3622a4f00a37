//! A request for every operation of the OpenAPI description.
//!
//! A new `GET` route is asked without a change here, unless it has a parameter with a new name. A `POST` needs a line in [`BODIES`].
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use serde_json::Value;

/// The values of required parameters, by name or by `ROUTE NAME`. `$NAME` stands for an object on the ledger.
const PARAMETERS: &[(&str, &str)] = &[
    ("/v1/agreements/awards id|/v1/direct/{id} id", "$TRANSACTION"),
    ("/v1/bank-requests/{request} request", "$TRANSACTION"),
    ("document", "sha256:$TRANSACTION"),
    ("account|accounts|payer|owner|author|provider", "$PAYER"),
    ("payee|creditor", "$PAYEE"),
    ("asset|currency|from_asset|to_asset", "PTS"),
    ("institution|bank|debtor", "AB"),
    ("transaction|module|contract", "$TRANSACTION"),
    ("payment|deposit|pull|payout|auction|/v1/direct/{id}/recalls id", "$TRANSACTION:0"),
    ("offer", "$OFFER:0"),
    ("request", "$REQUEST:0"),
    ("key|gift|card|code", "$KEY"),
    ("run|reference|topic|order", "rent"),
    ("id|case|height|proposal|amount", "1"),
    ("since", "0"),
    ("aliases", "DE89370400440532013000"),
];

const ACCOUNTS: &str = r#"{"accounts":["$PAYER"]}"#;
const ORDERS: &str = r#"{"orders":[{"payer":"$PAYER","run":"rent","id":"1"}]}"#;
const PAYMENTS: &str = r#"{"payments":["$TRANSACTION:0"]}"#;

/// The body of each `POST`. None of them changes anything.
const BODIES: &[(&str, &str)] = &[
    ("/v1/accounts/query", ACCOUNTS),
    ("/v1/aliases/query", r#"{"aliases":["DE89370400440532013000"]}"#),
    ("/v1/bank-requests", r#"{"content":"{}","key":"$KEY","signature":""}"#),
    ("/v1/bank/cases/{case}", r#"{"text":"paid"}"#),
    ("/v1/bank/customers/query", r#"{"name":"Alice"}"#),
    ("/v1/bank/customers/{account}", r#"{"names":[]}"#),
    ("/v1/bank/customers/{account}/erasure", "{}"),
    ("/v1/bank/customers/{account}/export|/v1/till-records", r#"{"unknown":1}"#),
    ("/v1/bank/held-payments/decision", r#"{"id":"00","release":true}"#),
    ("/v1/collections/query", ORDERS),
    ("/v1/gifts/{gift}/claimants", r#"{"account":"$PAYEE"}"#),
    ("/v1/locations/query", r#"{"asset":"PTS","payees":["$PAYEE"]}"#),
    ("/v1/names/check", r#"{"payees":[{"account":"$PAYEE","name":"Bob"}]}"#),
    ("/v1/names/query", ACCOUNTS),
    ("/v1/orders/query", ORDERS),
    ("/v1/outbound/query", PAYMENTS),
    ("/v1/payees", r#"{"payer":"$PAYER","payee":"$PAYEE"}"#),
    ("/v1/payment-checks", r#"{"payments":[{"payer":"$PAYER","payee":"$PAYEE","asset":"PTS","amount":"1"}]}"#),
    (
        "/v1/payment-checks/keys",
        r#"{"keys":[{"kind":"order","owner":"$PAYER","run":"rent","id":"1","details":{"counterparty":"$PAYEE","asset":"PTS","amount":"1"}}]}"#,
    ),
    ("/v1/payment-identities", r#"{"rows":[{"account":"$PAYEE","subject":"INV-1"}]}"#),
    ("/v1/payment-checks/payers", r#"{"payers":[{"account":"$PAYER"}]}"#),
    ("/v1/payment-checks/recent/query", ACCOUNTS),
    ("/v1/payment-details", r#"{"payments":[]}"#),
    ("/v1/payment-checks/run", r#"{"accounts":["$PAYER"],"run":"rent"}"#),
    ("/v1/payment-statuses", PAYMENTS),
    ("/v1/proofs/transactions", r#"{"transactions":["$TRANSACTION"]}"#),
    ("/v1/proposals/trial", r#"{"by":"AB","changes":[{"kind":"set-stake","institution":"AB","stake":"2"}]}"#),
    (
        "/v1/returns/prepare",
        r#"{"payment":"$TRANSACTION:0","amount":"0","idempotency_key":"return","signers":["$KEY"]}"#,
    ),
    ("/v1/reviews", r#"{"payments":[{"payer":"$PAYER","payee":"$PAYEE","asset":"PTS"}]}"#),
    ("/v1/transactions", r#"{"transaction":"00"}"#),
    ("/v1/transactions/batch", r#"{"transactions":["00"]}"#),
    (
        "/v1/transactions/prepare",
        r#"{"signers":["$KEY"],"reference":"00000000000000000000000000000000","valid_until":"1","instructions":[{"kind":"transfer","from":"$PAYER","to":"$PAYEE","asset":"PTS","amount":"1"}]}"#,
    ),
    ("/v1/transactions/query", r#"{"ids":["$TRANSACTION"]}"#),
];

#[derive(Debug)]
pub(super) struct Question {
    pub(super) path: String,
    pub(super) body: Option<String>,
    /// What the route declares.
    pub(super) need: String,
}

pub(super) fn all(description: &Value, objects: &[(&str, String)]) -> Vec<Question> {
    let fill = |text: &str| objects.iter().fold(text.to_owned(), |text, (name, value)| text.replace(*name, value));
    let find = |table: &[(&str, &str)], wanted: &str| {
        table.iter().find(|(names, _)| names.split('|').any(|name| name == wanted)).map(|(_, value)| fill(value))
    };
    let mut questions = Vec::new();
    for (route, methods) in description["paths"].as_object().unwrap() {
        for (method, operation) in methods.as_object().unwrap() {
            let mut path = route.clone();
            for parameter in operation["parameters"].as_array().into_iter().flatten() {
                let name = parameter["name"].as_str().unwrap();
                if parameter["required"] != true && name != "account" {
                    continue;
                }
                let value = find(PARAMETERS, &format!("{route} {name}")).or_else(|| find(PARAMETERS, name));
                let value = value.unwrap_or_else(|| panic!("add `{name}` of {route} to PARAMETERS"));
                path = if parameter["in"] == "path" {
                    path.replace(&format!("{{{name}}}"), &value)
                } else {
                    format!("{path}{}{name}={value}", if path.contains('?') { '&' } else { '?' })
                };
            }
            let body =
                (method != "get").then(|| find(BODIES, route).unwrap_or_else(|| panic!("add {route} to BODIES")));
            questions.push(Question { path, body, need: operation["x-needs"].as_str().unwrap().to_owned() });
        }
    }
    questions
}
