//! The shape of the API: what generators of clients can't digest, and what JSON readers would lose.

use crate::number::Whole;
use utoipa::OpenApi;

#[derive(OpenApi)]
#[openapi(components(schemas(
    crate::account::AccountPage,
    crate::account::Balances,
    crate::account::HistoryPage,
    crate::asset::AssetList,
    crate::audit::Audit,
    crate::block::BlockPage,
    crate::block::BlockDetail,
    crate::election::TrialElection,
    crate::event::Event,
    crate::institution::InstitutionList,
    crate::order::OrdersRequest,
    crate::order::OrdersAnswer,
    crate::prepare::PrepareRequest,
    crate::prepare::PrepareAnswer,
    crate::problem::Problem,
    crate::proof::ProofDocument,
    crate::proof::StepList,
    crate::record::Record,
    crate::status::Status,
    crate::transaction::SubmitRequest,
    crate::transaction::BatchRequest,
    crate::transaction::BatchAnswer,
    crate::transaction::StatusesRequest,
    crate::transaction::StatusesAnswer,
    crate::validator::ValidatorList,
)))]
struct Description;

#[test]
fn no_schema_is_a_union_or_free_form_or_a_64_bit_number() {
    let text = Description::openapi().to_json().unwrap();
    for forbidden in ["oneOf", "anyOf", "allOf", "\"null\"", "int64", "float", "double", "additionalProperties\":{"] {
        assert!(!text.contains(forbidden), "{forbidden} in {text}");
    }
    let value: serde_json::Value = serde_json::from_str(&text).unwrap();
    for (name, schema) in value["components"]["schemas"].as_object().unwrap() {
        assert!(schema["type"] != "object" || schema["properties"].is_object(), "{name} is free-form");
    }
}

#[test]
fn a_whole_number_is_a_string_of_digits_and_nothing_else() {
    for number in [0, 1, 9_007_199_254_740_993, u64::MAX] {
        let text = serde_json::to_string(&Whole(number)).unwrap();
        assert_eq!(text, format!("\"{number}\""));
        assert_eq!(serde_json::from_str::<Whole>(&text).unwrap(), Whole(number));
    }
    for refused in [
        "1",
        "1.0",
        "1e3",
        "-0",
        "\"\"",
        "\"01\"",
        "\" 1\"",
        "\"1 \"",
        "\"+1\"",
        "\"-0\"",
        "\"1e3\"",
        "\"1.0\"",
        "\"18446744073709551616\"",
        "\"\u{ff11}\"",
        "null",
        "true",
    ] {
        assert!(serde_json::from_str::<Whole>(refused).is_err(), "{refused}");
    }
}

#[test]
fn a_path_escapes_what_it_names() {
    assert_eq!(
        crate::routes::path(crate::routes::ACCOUNT_BALANCES, "YZ17-87144583"),
        "/v1/accounts/YZ17-87144583/balances"
    );
    assert_eq!(crate::routes::path(crate::routes::ASSET, "a/b c"), "/v1/assets/a%2Fb%20c");
}

#[test]
fn a_request_with_an_unknown_field_is_refused() {
    let check =
        |text: &str| assert!(serde_json::from_str::<crate::transaction::SubmitRequest>(text).is_err(), "{text}");
    check(r#"{"transaction":"00","extra":1}"#);
    assert!(serde_json::from_str::<crate::transaction::SubmitRequest>(r#"{"transaction":"00"}"#).is_ok());
}

#[test]
fn the_description_says_which_fields_each_kind_uses_and_how_keys_are_written() {
    let value: serde_json::Value = serde_json::from_str(&Description::openapi().to_json().unwrap()).unwrap();
    let schemas = &value["components"]["schemas"];
    for (name, said) in [("InstructionKind", "- `account-open`: `account`, `keys`"), ("RequirementKind", "time_from")] {
        let description = schemas[name]["description"].as_str().unwrap();
        assert!(description.contains(said), "{description}");
        for kind in schemas[name]["enum"].as_array().unwrap() {
            assert!(description.contains(&format!("- `{}`: ", kind.as_str().unwrap())), "{kind} in {description}");
        }
    }
    for (name, field) in [("WeightedKey", "key"), ("KeySignature", "key"), ("KeySignature", "signature")] {
        let description = schemas[name]["properties"][field]["description"].as_str().unwrap();
        assert!(description.contains("`ed25519:`"), "{name}.{field}: {description}");
    }
}
