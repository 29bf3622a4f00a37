//! One OpenAPI schema for each kind of instruction, with formats, bounds and an example, and their union.
//!
//! Those of the added families come from their types. Those of the released kinds come from the table here, which a test
//! compares with the parser.

use super::InstructionFields;
use crate::families::AddedInstruction;
use crate::text::Format;
use serde_json::{Map, Value, json};
use syndic_types::account::LABEL_BYTES_MAX;
use syndic_types::asset::{ASSET_NAME_BYTES_MAX, DECIMALS_MAX};
use syndic_types::gift::{GIFT_NOTE_BYTES_MAX, GIFT_SHARES_MAX};
use syndic_types::governance::CHANGES_MAX;
use syndic_types::institution::INSTITUTIONS_MAX;
use syndic_types::instruction::{
    ORDER_ID_BYTES_MAX, REASON_BYTES_MAX, REMITTANCE_BYTES_MAX, RUN_LABEL_BYTES_MAX, SPLIT_PARTS_MAX, TOPIC_BYTES_MAX,
};
use syndic_types::offer::LEGS_MAX;
use syndic_types::voucher::SALE_BYTES_MAX;
use utoipa::PartialSchema;

/// Kind, description, required fields, optional fields. `by=actor` names a format other than that of an account; `-keep` is an
/// alternative that the example leaves out.
#[rustfmt::skip]
const RELEASED: &[(&str, &str, &str, &str)] = &[
    ("account-open", "Opens an account. Its institution signs.", "account keys", "threshold label"),
    ("account-set-keys", "Replaces the keys of an account. Its present keys sign.", "account keys", "threshold"),
    ("account-freeze", "Freezes an account. Its institution signs.", "account grade", "reason"),
    ("account-unfreeze", "Lifts the freeze of an account. Its institution signs.", "account", ""),
    ("account-close", "Closes an empty account. Its institution signs.", "account", ""),
    ("account-label", "Sets the label of an account. The account signs.", "account label", ""),
    ("asset-create", "Creates an asset. The issuer signs.",
        "asset issuer asset_kind decimals name", "supply_max can_freeze"),
    ("asset-mint", "Issues units to an account. The issuer signs.", "asset to amount", ""),
    ("asset-burn", "Destroys units. Their holder signs.", "asset from amount", ""),
    ("asset-freeze-holder", "Freezes one balance, or without `grade` lifts the freeze. The issuer signs.",
        "asset account", "grade"),
    ("transfer", "Pays `amount`, or between `amount_min` and `amount_max`, or all but `keep`. The payer signs.",
        "from to asset", "amount run order end_to_end_id remittance refundable_until -amount_min -amount_max -keep"),
    ("split", "Divides one payment among several payees. The payer signs.", "from asset amount parts", ""),
    ("refund", "Returns all or part of a refundable transfer. Its payee signs.",
        "payment amount sequence", "payment_instruction reason"),
    ("require", "Refuses the transaction unless a condition holds.",
        "requirement", "account asset amount -time_from -time_until"),
    ("record-put", "Notarises the hash of a document. The author signs.", "by=actor document", "topic supersedes"),
    ("record-batch", "Notarises the root over many documents. The author signs.", "by=actor document count", "topic"),
    ("delegate", "Delegates an institution's stake to candidates. The institution signs.",
        "by=institution approvals", ""),
    ("propose", "Makes a governance proposal and approves it. The institution signs.",
        "by=institution changes", "reason"),
    ("vote", "Votes on a proposal. The institution signs.", "by=institution proposal approves", ""),
    ("stand", "Registers a candidate, or without `candidate` withdraws it. The institution signs.",
        "by=institution", "candidate"),
    ("ready", "Declares a candidate's node ready for the next epoch. Its vote key signs.",
        "by=institution protocol reveal_anchor reveal_links reveal_epoch", ""),
    ("unjail", "Returns a jailed validator to elections. The institution signs.", "by=institution", ""),
    ("accuse", "Submits evidence of equivocation.", "accusation", ""),
    ("gift-create", "Reserves a gift for the holders of a link. The giver signs.",
        "from asset amount gift time_until", "shares is_random note"),
    ("gift-claim", "Claims a share into `to`, or into a new account at `institution` with `keys`. The gift's key signs.",
        "gift", "to -institution -keys -threshold"),
    ("gift-return", "Returns the unclaimed rest of a gift. The giver signs until it expires.", "gift", ""),
    ("sponsor", "Sets how many accounts gifts may open at an institution. The institution signs.",
        "by=institution count", ""),
    ("offer-create", "Offers assets for other assets. The maker signs.",
        "from give want time_until", "to is_divisible note"),
    ("offer-take", "Takes an offer, or with `amount` a part of a divisible one. The taker signs.",
        "offer by", "amount"),
    ("offer-return", "Returns the untaken rest of an offer. The maker signs until it expires.", "offer", ""),
    ("voucher-terms", "Sets the terms of a voucher asset. The issuer and the funding account sign.", "asset terms", ""),
    ("voucher-show", "Presents a voucher with a redemption code. The holder signs.",
        "from asset code time_until", "amount"),
    ("voucher-accept", "Redeems a presented voucher for a purchase of `amount`. The merchant and the code's key sign.",
        "code by amount", "sale"),
    ("voucher-reverse", "Reverses a redemption. The merchant signs.", "code", ""),
    ("voucher-withdraw", "Withdraws a presented voucher. The holder signs until the code expires.", "code", ""),
    ("auction-create", "Opens an English (`step`), Dutch (`start`, `step`, `every`) or sealed-bid (`deposit`, `reveal_until`) \
         auction. The seller signs.",
        "from give want time_until", "note step extension -start -every -deposit -reveal_until -is_second_price"),
    ("auction-bid", "Places an open bid. The bidder signs.", "auction by amount", ""),
    ("auction-settle", "Settles an auction. The seller signs until it ends.", "auction", ""),
    ("auction-seal", "Places a sealed bid. The bidder signs.", "auction by seal", ""),
    ("auction-reveal", "Reveals a sealed bid.", "auction by amount salt", ""),
    ("request-create", "Requests a payment. The payee signs.",
        "to asset time_until", "amount from count reference note"),
    ("request-pay", "Pays a request. The payer signs.", "request by amount", ""),
    ("request-cancel", "Cancels a request. The payee signs.", "request", ""),
];

const KEY: &str = "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a";
const DIGEST: &str = "af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262";

/// The format of a string field of a released kind, and an example of any field.
fn field(kind: &str, name: &str) -> (Option<Format>, Value) {
    let text = |bytes: usize, example: &str| (Some(Format::Text(bytes)), json!(example));
    let named = |name, pattern, example: String| (Some(Format::Named(name, pattern)), json!(example));
    let other = |example: Value| (None, example);
    match name {
        "account" | "from" | "by" => (Some(Format::ACCOUNT), json!("AB11-1001")),
        "to" => (Some(Format::ACCOUNT), json!("CD23-2002")),
        "by=actor" => (Some(Format::ACTOR), json!("AB11-1001")),
        "by=institution" | "issuer" | "institution" => (Some(Format::INSTITUTION), json!("AB")),
        "asset" => (Some(Format::ASSET), json!("EUR")),
        "gift" | "code" => named("public-key", "^ed25519:[0-9a-f]{64}$", KEY.to_owned()),
        "payment" | "seal" | "salt" | "reveal_anchor" => named("hex-32", "^[0-9a-f]{64}$", DIGEST.to_owned()),
        "offer" | "auction" | "request" => named("instruction-id", "^[0-9a-f]{64}:[0-9]{1,3}$", format!("{DIGEST}:0")),
        "document" | "supersedes" => {
            named("document-hash", "^(sha256|blake3):[0-9a-f]{64}$", format!("blake3:{DIGEST}"))
        }
        // Two votes of AB in view 7: one to nullify it, and one to finalize a block.
        "accusation" => {
            named("hex", "^([0-9a-f]{2})+$", format!("024142{DIGEST}07010100{0}0102{DIGEST}00{0}", DIGEST.repeat(2)))
        }
        "label" => text(LABEL_BYTES_MAX, "Payroll"),
        "name" => text(ASSET_NAME_BYTES_MAX, "Euro"),
        "reason" => text(REASON_BYTES_MAX, "Case 2026-41"),
        "run" => text(RUN_LABEL_BYTES_MAX, "2026-11"),
        "order" | "end_to_end_id" | "reference" => text(ORDER_ID_BYTES_MAX, "117"),
        "remittance" => text(REMITTANCE_BYTES_MAX, "Invoice 117"),
        "note" => text(if kind == "request-create" { REMITTANCE_BYTES_MAX } else { GIFT_NOTE_BYTES_MAX }, "Thank you"),
        "topic" => text(TOPIC_BYTES_MAX, "Contracts"),
        "sale" => text(SALE_BYTES_MAX, "till-2-0117"),
        "keys" => other(json!([{"key": KEY, "weight": 1}])),
        "grade" => other(json!("hold-new")),
        "asset_kind" => other(json!("currency")),
        "requirement" => other(json!("balance-at-least")),
        "parts" => other(json!([{"to": "CD23-2002", "rest": true}])),
        "approvals" => other(json!(["AB", "CD"])),
        "changes" => other(json!([{"kind": "set-stake", "institution": "CD", "stake": "2"}])),
        "candidate" => other(json!({"vote_key": KEY, "reveal_anchor": DIGEST, "reveal_links": 1024})),
        "give" => other(json!([{"asset": "PTS", "amount": "500"}])),
        "want" => other(json!([{"asset": "EUR", "amount": "450"}])),
        "terms" => other(json!({
            "currency": "EUR", "worth": "500", "spend_min": "0", "from": "0", "until": "1798761600000",
            "redeemers": ["CD23-2002"], "fund": "AB11-1001", "reversible": "0"
        })),
        "can_freeze" | "approves" | "is_random" | "is_divisible" | "is_second_price" => other(json!(true)),
        "threshold" | "sequence" | "payment_instruction" | "shares" => other(json!(1)),
        "decimals" | "protocol" | "reveal_links" => other(json!(2)),
        "time_from" | "time_until" | "refundable_until" | "reveal_until" => other(json!("1798761600000")),
        "count" | "proposal" | "reveal_epoch" => other(json!("3")),
        _ => other(json!("2500")),
    }
}

/// The upper bound of a field that is a list or a small number.
fn bound(name: &str) -> Option<(&'static str, usize)> {
    match name {
        "parts" => Some(("maxItems", SPLIT_PARTS_MAX)),
        "approvals" => Some(("maxItems", INSTITUTIONS_MAX)),
        "changes" => Some(("maxItems", CHANGES_MAX)),
        "give" | "want" => Some(("maxItems", LEGS_MAX)),
        "decimals" => Some(("maximum", DECIMALS_MAX.into())),
        "shares" => Some(("maximum", GIFT_SHARES_MAX)),
        _ => None,
    }
}

fn released(flat: &Value, (kind, description, required, optional): &(&str, &str, &str, &str)) -> Value {
    let mut properties = Map::from_iter([("kind".to_owned(), json!({"type": "string", "enum": [kind]}))]);
    let mut example = Map::from_iter([("kind".to_owned(), json!(kind))]);
    let name_of = |word: &str| word.trim_start_matches('-').split('=').next().unwrap_or_default().to_owned();
    for word in required.split_whitespace().chain(optional.split_whitespace()) {
        let (name, (format, value)) = (name_of(word), field(kind, word.trim_start_matches('-')));
        let mut schema = flat.pointer(&format!("/properties/{name}")).cloned().unwrap_or_default();
        if let Some(format) = format {
            schema = json!(format.schema(schema.get("description").and_then(Value::as_str)));
        }
        if let (Some((keyword, most)), Some(schema)) = (bound(&name), schema.as_object_mut()) {
            schema.insert(keyword.to_owned(), json!(most));
        }
        if !word.starts_with('-') {
            example.insert(name.clone(), value);
        }
        properties.insert(name, schema);
    }
    let required: Vec<String> = ["kind"].into_iter().chain(required.split_whitespace()).map(name_of).collect();
    json!({"type": "object", "description": description, "required": required, "properties": properties, "examples": [example]})
}

/// The OpenAPI components of instructions, by name: one for each kind, such as `HoldReserveInstruction`; `Instruction`, their
/// union; and `InstructionFields`, which is that union with the flat list of the released fields beside it.
pub fn instruction_schemas() -> Map<String, Value> {
    let (mut flat, mut parts) = (json!(InstructionFields::schema()), Vec::new());
    let added = AddedInstruction::schemas(&mut parts).into_iter().map(|schema| json!(schema));
    let kinds: Vec<Value> = RELEASED.iter().map(|form| released(&flat, form)).chain(added).collect();
    let mut components: Map<String, Value> =
        parts.into_iter().map(|(name, schema)| (name, flattened(json!(schema)))).collect();
    let mut mapping = Map::new();
    for mut schema in kinds {
        let kind = schema.pointer("/properties/kind/enum/0").and_then(Value::as_str).unwrap_or_default().to_owned();
        let words = kind.split('-').chain(["instruction"]).filter_map(|word| word.split_at_checked(1));
        let name: String = words.map(|(first, rest)| first.to_uppercase() + rest).collect();
        schema.as_object_mut().map(|schema| schema.insert("additionalProperties".to_owned(), json!(false)));
        mapping.insert(kind, json!(format!("#/components/schemas/{name}")));
        components.insert(name, schema);
    }
    if let Some(kind) = flat.pointer_mut("/properties/kind") {
        *kind = json!({"type": "string", "enum": mapping.keys().collect::<Vec<_>>()});
    }
    // Later kinds use these names with other types. `Instruction` still describes each kind exactly.
    for name in ["count", "deposit", "keys", "note", "sequence", "step", "terms"] {
        if let Some(field) = flat.pointer_mut(&format!("/properties/{name}")) {
            *field =
                json!({"anyOf": [field.take(), {"description": "Another type in later kinds: see `Instruction`."}]});
        }
    }
    if let Some(flat) = flat.as_object_mut() {
        flat.remove("additionalProperties");
        flat.insert("allOf".to_owned(), json!([{"$ref": "#/components/schemas/Instruction"}]));
    }
    let each: Vec<Value> = mapping.values().map(|target| json!({"$ref": target})).collect();
    let union = json!({
        "description": "An instruction, by its `kind`. Later versions add kinds.",
        "oneOf": each,
        "discriminator": {"propertyName": "kind", "mapping": mapping}
    });
    components.extend([("Instruction".to_owned(), union), ("InstructionFields".to_owned(), flat)]);
    components
}

/// A union as one object with the fields of all its kinds, because many client generators can't handle a union in a response.
fn flattened(schema: Value) -> Value {
    let Some(kinds) = schema.get("oneOf").and_then(Value::as_array) else { return schema };
    let text = |of: &Value, place: &str| of.pointer(place).and_then(Value::as_str).unwrap_or_default().to_owned();
    let (mut properties, mut names, mut description) = (Map::new(), Vec::new(), text(&schema, "/description"));
    for kind in kinds {
        let mut own = kind.get("properties").and_then(Value::as_object).cloned().unwrap_or_default();
        own.remove("kind");
        let (name, fields) = (text(kind, "/properties/kind/enum/0"), own.keys().cloned().collect::<Vec<_>>());
        description += &format!("\n- `{name}`, with `{}`: {}", fields.join("`, `"), text(kind, "/description"));
        names.push(name);
        properties.extend(own);
    }
    properties.insert("kind".to_owned(), json!({"type": "string", "enum": names}));
    json!({"type": "object", "description": description, "required": ["kind"], "properties": properties})
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::instruction::Instruction;

    fn read(json: &Value) -> Result<Instruction, String> {
        let fields: InstructionFields = serde_json::from_value(json.clone()).map_err(|error| error.to_string())?;
        Instruction::try_from(&fields).map_err(|error| error.to_string())
    }

    #[test]
    fn the_schema_of_every_kind_agrees_with_the_parser() {
        let schemas = instruction_schemas();
        let mapping = schemas["Instruction"]["discriminator"]["mapping"].as_object().unwrap();
        let flat = schemas["InstructionFields"]["properties"].as_object().unwrap();
        assert_eq!(
            RELEASED.len(),
            json!(crate::instruction::InstructionKind::schema())["enum"].as_array().unwrap().len()
        );
        assert!(mapping.contains_key("hold-reserve") && mapping.contains_key("idempotency-key"));
        for (kind, target) in mapping {
            let schema = &schemas[target.as_str().unwrap().rsplit('/').next().unwrap()];
            let (example, properties) = (&schema["examples"][0], schema["properties"].as_object().unwrap());
            let instruction = read(example).unwrap_or_else(|error| panic!("the example of {kind}: {error}"));
            let written = json!(InstructionFields::from(&instruction));
            assert_eq!(read(&written), Ok(instruction), "{kind}");
            assert!(written.as_object().unwrap().keys().all(|name| properties.contains_key(name)), "{written}");
            assert!(schema["description"].is_string() && properties.values().all(Value::is_object), "{kind}");
            for name in schema["required"].as_array().unwrap() {
                let mut without = example.clone();
                without.as_object_mut().unwrap().remove(name.as_str().unwrap()).unwrap();
                assert!(read(&without).is_err(), "{kind} does not require {name}");
            }
            for name in flat.keys().filter(|name| !properties.contains_key(*name)) {
                let mut with = example.clone();
                with[name] = field(kind, name).1;
                assert!(read(&with).is_err(), "{kind} also takes {name}");
            }
            for (name, most) in properties.iter().filter_map(|(name, field)| Some((name, field["maxLength"].as_u64()?)))
            {
                let takes = |length: u64| {
                    let mut with = example.clone();
                    with[name] = json!("x".repeat(length as usize));
                    read(&with).is_ok()
                };
                assert!(takes(most) && !takes(most + 1), "{kind}: {name}");
            }
        }
    }

    #[test]
    fn a_field_that_is_given_twice_is_refused() {
        for kind in [r#""transfer", "from": "AB11-1001""#, r#""hold-capture", "payer": "AB11-1001""#] {
            let text = format!(r#"{{"kind": {kind}, "amount": "1", "amount": "2"}}"#);
            let error = serde_json::from_str::<InstructionFields>(&text).unwrap_err().to_string();
            assert!(error.starts_with("duplicate field `amount`"), "{error}");
        }
    }
}
