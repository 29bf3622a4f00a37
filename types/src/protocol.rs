//! Protocol versions: every limit and flag by which the results of two versions differ or may come to differ.
//!
//! - the configuration of a released version never changes: a test compares it with `docs/reference/protocol-versions.md`;
//! - a rule asks for its flag here, and never compares version numbers. An instruction names its first version itself.

/// The newest protocol version that this software knows.
pub const PROTOCOL_NEWEST: u32 = NEWEST.version;

const MINUTE: u64 = 60 * 1000;
const DAY: u64 = 24 * 60 * MINUTE;

/// The rules of one protocol version. Times are milliseconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct ProtocolConfig {
    /// The version.
    pub version: u32,
    /// The longest remittance text, in bytes.
    pub remittance_bytes_max: usize,
    /// The longest order id and end-to-end id, in bytes.
    pub order_id_bytes_max: usize,
    /// Transaction ids and state entries that an institution has beyond its quota, for governance only: its customers can't
    /// keep its validator from declaring readiness, or its operator from voting for a larger quota.
    pub governance_reserve: u64,
    /// The bytes of auctions, gifts and proposals that one institution's batches may name in a block.
    pub read_budget_bytes: u64,
    /// The steps that agreements, contracts, settlement cycles and distributions may compute for one institution's batches in a block.
    pub work_budget_steps: u64,
    /// The most expired entries and empty hours that a block clears away. A lag costs space, never correctness.
    pub expiries_per_block_max: u32,
    /// While the state is full, an institution may propose once in this time.
    pub proposal_pause: u64,
    /// How long a proposal is kept after its voting period; for ever if none.
    pub proposal_retention: Option<u64>,
    /// Whether elections divide stake exactly, so that their outcome is independent of its scale.
    pub exact_elections: bool,
    /// Whether a proposal changes only what it names, and is void if that has changed since it was made.
    pub proposals_detect_conflicts: bool,
    /// Whether any freeze of an account or a holding stops its open offers and gifts from being taken.
    pub freeze_stops_offers_and_gifts: bool,
    /// Whether a vote key is protected from others only once it has signed for its institution.
    pub vote_keys_need_proof: bool,
    /// Whether a voucher or a `require` outside its period is refused as `not_yet_valid` or `expired`, rather than `required_time`.
    pub distinct_validity_refusals: bool,
    /// How long a removed institution counts against the limit on institutions; for ever if none.
    pub removed_institution_retention: Option<u64>,
    /// Whether a refund is recorded with the payment's returns, so that both together never exceed the payment.
    pub refunds_count_as_returns: bool,
    /// Whether the account that funds a voucher may be one of the merchants that redeem it.
    pub fund_may_redeem: bool,
    /// Whether `state_entries_max` is each institution's daily quota, rather than a limit on the whole state.
    pub state_quotas: bool,
    /// The number of entries beyond which the state tree becomes deep; never if none.
    pub deep_tree_entries: Option<u64>,
    /// Whether every payment with an end-to-end id counts towards a `paid` condition, rather than only transfers.
    pub every_payment_counts_as_paid: bool,
    /// Whether a distribution pays at most what its payer signed for, and the payer can cancel it.
    pub distributions_have_limits: bool,
    /// Whether a holder can claim an unpaid coupon later, and the principal of a security follows its units.
    pub holders_keep_claims: bool,
    /// Whether a party can withdraw its consent to cancel an agreement or a contract.
    pub cancellation_can_be_withdrawn: bool,
    /// Whether a payment that an agreement or a contract owes is made after a pause, even past the deadline.
    pub pauses_only_delay: bool,
    /// Whether an exchange is refused if a leg has expired, is of no use to its receiver, or is lost to an arbiter's rounding.
    pub exchanges_deliver: bool,
    /// Whether a reservation is refused if its payee could not be paid, and the parties of agreements and contracts can't be closed.
    pub reservations_can_complete: bool,
    /// Whether restricted keys and open payouts stay void when earlier keys return.
    pub key_changes_are_final: bool,
    /// Whether a bank code belongs to one institution, and no alias shadows an account.
    pub names_are_exclusive: bool,
    /// Whether a return reaches a frozen originator and undoes a voucher's transfer, as a refund does.
    pub returns_are_refunds: bool,
    /// Whether returns and releases have a part of the state quota that other instructions cannot use.
    pub corrections_have_reserve: bool,
    /// Whether what a payee's restricted key gives up of a hold counts against its daily limit for that asset.
    pub releases_count_as_spending: bool,
    /// Whether a paid order is stored with its details, under a key by which its run and its other spellings can be listed.
    pub order_keys_have_details: bool,
    /// Whether order keys and idempotency keys are kept outside the state tree, which has only their digests.
    pub used_keys_are_outside_tree: bool,
    /// Whether an idempotency key ignores a conversion's route and limit, and a transfer's refund deadline.
    pub idempotency_keys_compare_details: bool,
    /// Whether a standing order that ended after paying is remembered, so that creating it again pays no date twice.
    pub ended_standing_orders_are_kept: bool,
    /// Whether account, restricted and operator keys can be P-256 or SM2 keys.
    pub keys_can_be_p256_or_sm2: bool,
    /// Whether a transaction that has replaced an actor's keys is refused if it then creates a restricted key, a payout or an
    /// approval request of that actor. The old keys signed it, so it must not bind the new ones.
    pub replaced_keys_cannot_delegate: bool,
    /// Whether a stored file that did not complete is kept for `order_retention` after its window, if that exceeds 35 days.
    pub unpaid_files_are_kept: bool,
    /// Whether a repeat may have its idempotency key last instead of first, or first instead of last.
    pub idempotency_keys_ignore_position: bool,
    /// Whether a collection with an idempotency key and one with the order key that tasks derive from it exclude each other.
    pub collections_share_idempotency_keys: bool,
    /// Whether a restricted key that may not spend can add an idempotency key to an instruction that it may sign.
    pub restricted_keys_can_claim: bool,
    /// Whether any one own key of an account can claim an idempotency key that records a decision.
    pub one_key_can_record_decisions: bool,
    /// Whether one member of staff is kept from blocking a revocation or the bank's own accounts, and from an officer's decisions.
    pub staff_roles_are_enforced: bool,
    /// Whether a bank's cash account gets its new operator keys, stays open, and has only the bank's officers.
    pub cash_follows_operator: bool,
    /// Whether a note can also follow the payment of a request or a return, or stand alone if its payer is its payee.
    pub notes_carry_details: bool,
    /// Whether the outcome of an account's last key recovery is stored.
    pub recoveries_are_recorded: bool,
    /// Whether a bank can send itself an empty bundle, and returns and recalls of direct payments are delivered to the bank.
    pub direct_payments: bool,
    /// Whether the part of a bundle that does not settle stops counting against a restricted key's daily limit.
    pub unpaid_bundles_restore_limits: bool,
    /// Whether a payment that a settlement account carries for a bank's customer meets no `paid` condition, and pays no request
    /// that is addressed to the bank. Fees then count it as the customer's too.
    pub customer_payments_are_not_the_banks: bool,
    /// Whether a validator can decline its leader slots when it declares its readiness.
    pub validators_can_decline_to_lead: bool,
    /// Whether an idempotency key in the form of an identity claims that for the transaction's payment.
    pub payments_have_identities: bool,
    /// Whether cancelling a request that was paid or accepted is refused with `request_paid`, not `request_over`.
    pub cancellations_report_payments: bool,
    /// Whether a checkout for a mandate can be accepted by amending the mandate that the payer has already.
    pub checkouts_change_plans: bool,
    /// Whether an exchange is refused, and an auction ends unsold, if the rest of a voucher's budget cannot pay it.
    pub exchanges_need_budget: bool,
    /// Whether two officers can end a tariff between two kinds of points.
    pub officers_end_tariffs: bool,
    /// Whether an idempotency key can have a date, and is then forgotten after a short window.
    pub keys_can_be_dated: bool,
}

const V1: ProtocolConfig = ProtocolConfig {
    version: 1,
    remittance_bytes_max: 140,
    order_id_bytes_max: 35,
    governance_reserve: 256,
    read_budget_bytes: 4 * 1024 * 1024,
    work_budget_steps: 0,
    expiries_per_block_max: 10_000,
    proposal_pause: 10 * MINUTE,
    proposal_retention: None,
    exact_elections: false,
    proposals_detect_conflicts: false,
    freeze_stops_offers_and_gifts: false,
    vote_keys_need_proof: false,
    distinct_validity_refusals: false,
    removed_institution_retention: None,
    refunds_count_as_returns: false,
    fund_may_redeem: false,
    state_quotas: false,
    deep_tree_entries: None,
    every_payment_counts_as_paid: false,
    distributions_have_limits: false,
    holders_keep_claims: false,
    cancellation_can_be_withdrawn: false,
    pauses_only_delay: false,
    exchanges_deliver: false,
    reservations_can_complete: false,
    key_changes_are_final: false,
    names_are_exclusive: false,
    returns_are_refunds: false,
    corrections_have_reserve: false,
    releases_count_as_spending: false,
    order_keys_have_details: false,
    used_keys_are_outside_tree: false,
    idempotency_keys_compare_details: false,
    ended_standing_orders_are_kept: false,
    keys_can_be_p256_or_sm2: false,
    replaced_keys_cannot_delegate: false,
    unpaid_files_are_kept: false,
    idempotency_keys_ignore_position: false,
    collections_share_idempotency_keys: false,
    restricted_keys_can_claim: false,
    one_key_can_record_decisions: false,
    staff_roles_are_enforced: false,
    cash_follows_operator: false,
    notes_carry_details: false,
    recoveries_are_recorded: false,
    direct_payments: false,
    unpaid_bundles_restore_limits: false,
    customer_payments_are_not_the_banks: false,
    validators_can_decline_to_lead: false,
    payments_have_identities: false,
    cancellations_report_payments: false,
    checkouts_change_plans: false,
    exchanges_need_budget: false,
    officers_end_tariffs: false,
    keys_can_be_dated: false,
};

const V2: ProtocolConfig = ProtocolConfig { version: 2, proposal_retention: Some(30 * DAY), ..V1 };

const V3: ProtocolConfig = ProtocolConfig {
    version: 3,
    remittance_bytes_max: 560,
    order_id_bytes_max: 36,
    work_budget_steps: 20_000,
    exact_elections: true,
    proposals_detect_conflicts: true,
    freeze_stops_offers_and_gifts: true,
    vote_keys_need_proof: true,
    distinct_validity_refusals: true,
    // By then none of its batches or transaction ids is left in the tables that have one row for each institution.
    removed_institution_retention: Some(DAY),
    refunds_count_as_returns: true,
    fund_may_redeem: true,
    state_quotas: true,
    // Sixteen in the average bucket: only about one bucket in ten thousand is split at first.
    deep_tree_entries: Some(1 << 22),
    ..V2
};

const V4: ProtocolConfig = ProtocolConfig {
    version: 4,
    // Fewer entries than it takes to overfill one bucket, which would disable the proofs of its holdings.
    deep_tree_entries: Some(4_000),
    every_payment_counts_as_paid: true,
    distributions_have_limits: true,
    holders_keep_claims: true,
    cancellation_can_be_withdrawn: true,
    pauses_only_delay: true,
    exchanges_deliver: true,
    reservations_can_complete: true,
    key_changes_are_final: true,
    names_are_exclusive: true,
    returns_are_refunds: true,
    corrections_have_reserve: true,
    releases_count_as_spending: true,
    order_keys_have_details: true,
    used_keys_are_outside_tree: true,
    idempotency_keys_compare_details: true,
    ended_standing_orders_are_kept: true,
    keys_can_be_p256_or_sm2: true,
    ..V3
};

const V5: ProtocolConfig = ProtocolConfig {
    version: 5,
    replaced_keys_cannot_delegate: true,
    unpaid_files_are_kept: true,
    idempotency_keys_ignore_position: true,
    collections_share_idempotency_keys: true,
    restricted_keys_can_claim: true,
    one_key_can_record_decisions: true,
    staff_roles_are_enforced: true,
    cash_follows_operator: true,
    notes_carry_details: true,
    recoveries_are_recorded: true,
    direct_payments: true,
    unpaid_bundles_restore_limits: true,
    ..V4
};

/// Released with 0.5.0.
const V6: ProtocolConfig = ProtocolConfig {
    version: 6,
    customer_payments_are_not_the_banks: true,
    validators_can_decline_to_lead: true,
    payments_have_identities: true,
    cancellations_report_payments: true,
    checkouts_change_plans: true,
    exchanges_need_budget: true,
    officers_end_tariffs: true,
    ..V5
};

/// Released with 0.6.0. A new or corrected rule needs a new version.
const V7: ProtocolConfig = ProtocolConfig { version: 7, keys_can_be_dated: true, ..V6 };

const NEWEST: ProtocolConfig = V7;

impl ProtocolConfig {
    /// Every known version, in ascending order.
    pub const ALL: &'static [Self] = &[V1, V2, V3, V4, V5, V6, V7];

    /// The rules of a version; the newest for one that is unknown, before which a node stops.
    pub fn for_version(version: u32) -> &'static Self {
        Self::ALL.iter().find(|config| config.version >= version).unwrap_or(&NEWEST)
    }

    /// The first version whose rules allow something; the newest if none does.
    pub fn first_with(allows: impl Fn(&Self) -> bool) -> u32 {
        Self::ALL.iter().find(|config| allows(config)).unwrap_or(&NEWEST).version
    }
}
