//! Refusal codes as ISO 20022 external status reason codes.

/// The code for a reason that has none of its own; the message says more.
pub const NARRATIVE: &str = "NARR";

/// Each ISO code, and the refusal codes that it stands for.
pub const REASONS: &[(&str, &[&str])] = &[
    ("AC01", &["no_account", "no_institution"]),
    ("AC04", &["account_closed"]),
    ("AC06", &["account_frozen", "holding_frozen"]),
    ("AG01", &["unauthorised", "payment_not_allowed", "self_transfer"]),
    ("AM01", &["amount_zero"]),
    ("AM02", &["mandate_collection_limit", "mandate_period_limit", "mandate_ceiling"]),
    ("AM03", &["no_asset", "mandate_other_asset"]),
    ("AM04", &["short"]),
    ("AM05", &["order_repeated", "order_pending"]),
    ("AM10", &["payout_totals_differ"]),
    ("DT01", &["collection_not_due", "mandate_not_yet_valid", "payout_expired"]),
    (
        "MD01",
        &["no_mandate", "mandate_revoked", "mandate_expired", "mandate_dormant", "mandate_used", "mandate_other_payee"],
    ),
    ("MS02", &["collection_refused", "mandate_paused", "consent_suspended"]),
    ("SL01", &["mandate_count_limit", "collection_too_soon", "collection_not_announced"]),
];

/// The ISO code of a refusal code.
pub fn iso_code(refusal: &str) -> &'static str {
    REASONS.iter().find(|(_, refusals)| refusals.contains(&refusal)).map_or(NARRATIVE, |(code, _)| code)
}
