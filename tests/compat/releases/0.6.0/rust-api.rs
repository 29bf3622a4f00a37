// The public items that release 0.6.0 added, recorded by gate/rust_api.py. Do not edit.
fn syndic_api() {
}
fn syndic_api_schema() {
    let _ = syndic_api_schema::audit::AuditCheckpoint::new;
    let _ = syndic_api_schema::audit::AuditCheckpoint::parse;
    let _ = syndic_api_schema::audit::AuditResult::new;
    let _ = syndic_api_schema::families::idempotency::KeyWindow::at;
    let _ = syndic_api_schema::health::HealthReport::of;
    let _ = syndic_api_schema::health::HealthVerdict::label;
    let _ = syndic_api_schema::health::HealthVerdict::name;
    let _ = syndic_api_schema::points::PointsAtShop::new;
    let _ = syndic_api_schema::points::PointsValue::new;
    let _ = syndic_api_schema::shop_report::PointsWorth::new;
    let _ = syndic_api_schema::tenders::RefundQuery::new;
    let _ = |value: syndic_api_schema::audit::AuditCheckpoint| matches!(value, syndic_api_schema::audit::AuditCheckpoint { chain: _, height: _, block: _, balances: _, .. });
    let _ = |value: syndic_api_schema::audit::AuditResult| matches!(value, syndic_api_schema::audit::AuditResult { audit: _, since: _, checkpoint: _, .. });
    let _ = |value: syndic_api_schema::audit::AuditScope| matches!(value, syndic_api_schema::audit::AuditScope { history: _, since: _, .. });
    let _ = |value: syndic_api_schema::catalogue::CatalogueItem| matches!(value, syndic_api_schema::catalogue::CatalogueItem { assets: _, offer: _, auction: _, seller_name: _, unit: _, unit_price: _, .. });
    let _ = |value: syndic_api_schema::catalogue::CatalogueQuery| matches!(value, syndic_api_schema::catalogue::CatalogueQuery { section: _, with_auctions: _, sale: _, search: _, shop: _, redeemer: _, seller: _, includes: _, ended: _, sort: _, after: _, limit: _, .. });
    let _ = |value: syndic_api_schema::duplicates::AdditionalPayment| matches!(value, syndic_api_schema::duplicates::AdditionalPayment { identity: _, order: _, .. });
    let _ = |value: syndic_api_schema::duplicates::IntendedPayment| matches!(value, syndic_api_schema::duplicates::IntendedPayment { payer: _, payee: _, creditor: _, asset: _, amount: _, run: _, order: _, idempotency_key: _, key_date: _, end_to_end_id: _, remittance: _, due: _, invoice: _, supplier: _, part: _, identity: _, period: _, source: _, employee: _, date: _, .. });
    let _ = |value: syndic_api_schema::duplicates::PaymentChecksRequest| matches!(value, syndic_api_schema::duplicates::PaymentChecksRequest { payments: _, file: _, recorded_only: _, run_is_unchanged: _, run_is_generated: _, ids_are_row_numbers: _, unique_references: _, ids_may_be_generated: _, repeats_earlier: _, layout_version: _, ignore: _, paid_since: _, .. });
    let _ = |value: syndic_api_schema::duplicates::PaymentCheck| matches!(value, syndic_api_schema::duplicates::PaymentCheck { status: _, reason: _, payment: _, differs: _, settles_another_row: _, since_layout: _, row: _, transaction: _, free_order: _, identity: _, decision_keys: _, additional: _, .. });
    let _ = |value: syndic_api_schema::duplicates::declared_rows::IdentitiesRequest| matches!(value, syndic_api_schema::duplicates::declared_rows::IdentitiesRequest { source: _, split_by_account: _, collections: _, layout_version: _, whole_cells: _, rows: _, .. });
    let _ = |value: syndic_api_schema::epoch::EpochRecord| matches!(value, syndic_api_schema::epoch::EpochRecord { epoch: _, protocol: _, first_height: _, last_height: _, ends: _, validators: _, jailed: _, election_failure: _, .. });
    let _ = |value: syndic_api_schema::families::checkout::Checkout| matches!(value, syndic_api_schema::families::checkout::Checkout { request: _, status: _, kind: _, to: _, to_label: _, asset: _, decimals: _, amount: _, reference: _, note: _, created: _, until: _, return_url: _, link: _, hold_expires: _, mandate_period: _, utc_offset: _, arrears: _, accepts_vouchers: _, times_paid: _, done_at: _, payer: _, payment: _, .. });
    let _ = |value: syndic_api_schema::families::checkout::orders::ShopOrder| matches!(value, syndic_api_schema::families::checkout::orders::ShopOrder { status: _, checkout: _, held: _, paid: _, refunded: _, refundable: _, refund_pending: _, refund_returned: _, payment: _, .. });
    let _ = |value: syndic_api_schema::families::idempotency::InstructionJson| matches!(value, syndic_api_schema::families::idempotency::InstructionJson::ClaimDated { by: _, date: _, key: _, .. });
    let _ = |value: syndic_api_schema::families::idempotency::KeyDateText| matches!(value, syndic_api_schema::families::idempotency::KeyDateText { 0: _, .. });
    let _ = |value: syndic_api_schema::families::idempotency::KeyWindowQuery| matches!(value, syndic_api_schema::families::idempotency::KeyWindowQuery { date: _, .. });
    let _ = |value: syndic_api_schema::families::idempotency::KeyWindow| matches!(value, syndic_api_schema::families::idempotency::KeyWindow { days: _, oldest: _, newest: _, .. });
    let _ = |value: syndic_api_schema::file_review::FileReview| matches!(value, syndic_api_schema::file_review::FileReview { replaces: _, counts: _, rows: _, new_rows: _, next: _, .. });
    let _ = |value: syndic_api_schema::file_review::RowValues| matches!(value, syndic_api_schema::file_review::RowValues { order: _, account: _, asset: _, amount: _, remittance: _, payee: _, mandate: _, number: _, name: _, .. });
    let _ = |value: syndic_api_schema::health::HealthCondition| matches!(value, syndic_api_schema::health::HealthCondition { name: _, subject: _, verdict: _, cause: _, next_step: _, .. });
    let _ = |value: syndic_api_schema::health::HealthReport| matches!(value, syndic_api_schema::health::HealthReport { verdict: _, conditions: _, .. });
    let _ = |value: syndic_api_schema::points::CustomerPointsQuery| matches!(value, syndic_api_schema::points::CustomerPointsQuery { account: _, shop: _, at: _, .. });
    let _ = |value: syndic_api_schema::points::CustomerPoints| matches!(value, syndic_api_schema::points::CustomerPoints { shops: _, .. });
    let _ = |value: syndic_api_schema::points::EarningRule| matches!(value, syndic_api_schema::points::EarningRule { asset: _, points: _, currency: _, per: _, wait: _, .. });
    let _ = |value: syndic_api_schema::points::PointsAtShop| matches!(value, syndic_api_schema::points::PointsAtShop { shop: _, shop_name: _, rule: _, value: _, awards: _, .. });
    let _ = |value: syndic_api_schema::points::PointsAward| matches!(value, syndic_api_schema::points::PointsAward { customer: _, asset: _, order: _, sale: _, time: _, earned: _, set_off: _, awarded: _, due: _, pending: _, due_at: _, payment: _, .. });
    let _ = |value: syndic_api_schema::points::PointsValue| matches!(value, syndic_api_schema::points::PointsValue { asset: _, points: _, currency: _, amount: _, step_points: _, step_amount: _, .. });
    let _ = |value: syndic_api_schema::points::ShopPoints| matches!(value, syndic_api_schema::points::ShopPoints { rule: _, next_record: _, value: _, next_value_record: _, awards: _, has_more: _, .. });
    let _ = |value: syndic_api_schema::prepare::PrepareReturnRequest| matches!(value, syndic_api_schema::prepare::PrepareReturnRequest { payment: _, amount: _, idempotency_key: _, key_date: _, reason_code: _, reason: _, signers: _, valid_for_seconds: _, .. });
    let _ = |value: syndic_api_schema::shop_report::PointTotals| matches!(value, syndic_api_schema::shop_report::PointTotals { asset: _, name: _, decimals: _, outstanding: _, converted_in: _, converted_out: _, currency: _, cost: _, .. });
    let _ = |value: syndic_api_schema::shop_report::PointsWorth| matches!(value, syndic_api_schema::shop_report::PointsWorth { currency: _, amount: _, .. });
    let _ = |value: syndic_api_schema::shop_report::ShopLine| matches!(value, syndic_api_schema::shop_report::ShopLine { id: _, time: _, kind: _, asset: _, amount: _, tender: _, channel: _, gross: _, fee: _, net: _, customer: _, partner: _, sale: _, end_to_end_id: _, text: _, order: _, voucher: _, name: _, is_gift_card: _, code: _, bill: _, till: _, returns: _, refundable: _, combined_payment: _, worth: _, .. });
    let _ = |value: syndic_api_schema::shop_report::ShopReport| matches!(value, syndic_api_schema::shop_report::ShopReport { from: _, until: _, time_zone: _, gaps: _, step: _, totals: _, cards: _, vouchers: _, points: _, closes: _, tills: _, line_count: _, lines: _, .. });
    let _ = |value: syndic_api_schema::shop_report::VoucherTotals| matches!(value, syndic_api_schema::shop_report::VoucherTotals { asset: _, name: _, currency: _, outstanding: _, cost: _, .. });
    let _ = |value: syndic_api_schema::tenders::PaymentCodeQuery| matches!(value, syndic_api_schema::tenders::PaymentCodeQuery { account: _, .. });
    let _ = |value: syndic_api_schema::tenders::PaymentCodeTerms| matches!(value, syndic_api_schema::tenders::PaymentCodeTerms { asset: _, limit: _, until: _, is_used: _, .. });
    let _ = |value: syndic_api_schema::tenders::RefundPart| matches!(value, syndic_api_schema::tenders::RefundPart { tender: _, name: _, code: _, left: _, is_refundable: _, amount: _, points: _, .. });
    let _ = |value: syndic_api_schema::tenders::RefundPlanQuery| matches!(value, syndic_api_schema::tenders::RefundPlanQuery { account: _, payment: _, amount: _, idempotency_key: _, key_date: _, .. });
    let _ = |value: syndic_api_schema::tenders::RefundPlan| matches!(value, syndic_api_schema::tenders::RefundPlan { status: _, transaction: _, asset: _, decimals: _, refundable: _, parts: _, instructions: _, encoded: _, payment: _, code: _, message: _, remote_payee: _, delivery: _, reason_code: _, resends: _, returns: _, is_reason_public: _, readers: _, findings: _, .. });
    let _ = |value: syndic_api_schema::tenders::RefundPoints| matches!(value, syndic_api_schema::tenders::RefundPoints { asset: _, decimals: _, left: _, amount: _, step_points: _, step_amount: _, .. });
    let _ = |value: syndic_api_schema::tenders::RefundQuery| matches!(value, syndic_api_schema::tenders::RefundQuery { account: _, order: _, payment: _, only_payment: _, amount: _, idempotency_key: _, key_date: _, reason_code: _, has_reason: _, reason: _, signers: _, sequence: _, .. });
    { use syndic_api_schema::audit::AuditCheckpoint; }
    { use syndic_api_schema::audit::AuditResult; }
    { use syndic_api_schema::audit::AuditScope; }
    { use syndic_api_schema::duplicates::AdditionalPayment; }
    { use syndic_api_schema::families::direct::views::DIRECT_RECALLS; }
    { use syndic_api_schema::families::idempotency::InstructionJson::ClaimDated; }
    { use syndic_api_schema::families::idempotency::KEY_WINDOW; }
    { use syndic_api_schema::families::idempotency::KeyDateText; }
    { use syndic_api_schema::families::idempotency::KeyWindow; }
    { use syndic_api_schema::families::idempotency::KeyWindowQuery; }
    { use syndic_api_schema::families::idempotency::TOO_NEW; }
    { use syndic_api_schema::families::idempotency::TOO_OLD; }
    { use syndic_api_schema::families::idempotency::is_outside_window; }
    { use syndic_api_schema::governance::ChangeKind::SetKeyWindow; }
    { use syndic_api_schema::health::HEALTH; }
    { use syndic_api_schema::health::HealthCondition; }
    { use syndic_api_schema::health::HealthReport; }
    { use syndic_api_schema::health::HealthVerdict::Failed; }
    { use syndic_api_schema::health::HealthVerdict::Ok; }
    { use syndic_api_schema::health::HealthVerdict::Unknown; }
    { use syndic_api_schema::health::HealthVerdict::Warning; }
    { use syndic_api_schema::health::HealthVerdict; }
    { use syndic_api_schema::health; }
    { use syndic_api_schema::points::CUSTOMER_POINTS; }
    { use syndic_api_schema::points::CustomerPoints; }
    { use syndic_api_schema::points::CustomerPointsQuery; }
    { use syndic_api_schema::points::PointsAtShop; }
    { use syndic_api_schema::points::PointsValue; }
    { use syndic_api_schema::review::WORDS_LEFT_OUT; }
    { use syndic_api_schema::shop_report::PointTotals; }
    { use syndic_api_schema::shop_report::PointsWorth; }
    { use syndic_api_schema::shop_report::VoucherTotals; }
    { use syndic_api_schema::tenders::PAYMENT_CODE; }
    { use syndic_api_schema::tenders::PaymentCodeQuery; }
    { use syndic_api_schema::tenders::PaymentCodeTerms; }
    { use syndic_api_schema::tenders::REFUND; }
    { use syndic_api_schema::tenders::RefundDelivery::Delivered; }
    { use syndic_api_schema::tenders::RefundDelivery::Pending; }
    { use syndic_api_schema::tenders::RefundDelivery::Returned; }
    { use syndic_api_schema::tenders::RefundDelivery; }
    { use syndic_api_schema::tenders::RefundPoints; }
    { use syndic_api_schema::tenders::RefundQuery; }
}
fn syndic_bank_store() {
}
fn syndic_blake3() {
}
fn syndic_cli() {
}
fn syndic_client() {
    let _ = syndic_client::client::Client::audit_since;
    let _ = syndic_client::client::Client::check_key_date;
    let _ = syndic_client::client::Client::key_window;
    let _ = syndic_client::submission::SubmitError::is_key_outside_window;
    let _ = syndic_client::tasks::Call::dated;
    let _ = syndic_client::tasks::RefundOrder::reason;
    let _ = syndic_client::tasks::RefundOrder::reason_code;
    let _ = |value: syndic_client::tasks::Call| matches!(value, syndic_client::tasks::Call { idempotency_key: _, key_date: _, signers: _, timeout: _, .. });
    let _ = |value: syndic_client::tasks::OrderState| matches!(value, syndic_client::tasks::OrderState { status: _, request: _, link: _, amount: _, payer: _, payment: _, held: _, paid: _, refunded: _, refundable: _, refund_pending: _, refund_returned: _, .. });
    let _ = |value: syndic_client::tasks::RefundOrder| matches!(value, syndic_client::tasks::RefundOrder { payee: _, order: _, amount: _, reason_code: _, reason: _, .. });
    let _ = |value: syndic_client::tasks::TaskError| matches!(value, syndic_client::tasks::TaskError::KeyOutsideWindow { code: _, message: _, .. });
    { use syndic_client::tasks::TaskError::KeyOutsideWindow; }
}
fn syndic_consensus() {
}
fn syndic_contract() {
}
fn syndic_gateway() {
}
fn syndic_grpc() {
}
fn syndic_iso20022() {
}
fn syndic_ledger() {
}
fn syndic_network() {
}
fn syndic_node() {
}
fn syndic_node_core() {
}
fn syndic_payment_files() {
}
fn syndic_payment_files_wasm() {
}
fn syndic_pkcs11() {
}
fn syndic_postgres() {
}
fn syndic_storage() {
    let _ = syndic_storage::ChainStore::election_failure;
    let _ = syndic_storage::ChainStore::save_election_failure;
}
fn syndic_types() {
    let _ = syndic_types::dated_keys::KeyDate::end_after;
    let _ = syndic_types::dated_keys::KeyDate::get;
    let _ = syndic_types::dated_keys::KeyDate::new;
    let _ = syndic_types::dated_keys::KeyDate::of;
    let _ = syndic_types::dated_keys::KeyWindow::changed;
    let _ = syndic_types::dated_keys::KeyWindow::newest;
    let _ = syndic_types::dated_keys::KeyWindow::oldest;
    let _ = syndic_types::dated_keys::KeyWindow::refusal;
    let _ = syndic_types::dated_keys::KeyWindow::stored;
    let _ = syndic_types::families::idempotency::Instruction::date;
    let _ = syndic_types::families::idempotency::Instruction::new;
    let _ = syndic_types::families::idempotency::Instruction::owner;
    let _ = syndic_types::families::idempotency::Instruction::text;
    let _ = syndic_types::families::idempotency::Instruction::undated_text;
    let _ = syndic_types::transaction::Transaction::key_date;
    let _ = |value: syndic_types::dated_keys::KeyWindow| matches!(value, syndic_types::dated_keys::KeyWindow { version: _, days: _, floor: _, .. });
    let _ = |value: syndic_types::families::governance::Change| matches!(value, syndic_types::families::governance::Change::SetKeyWindow { days: _, .. });
    let _ = |value: syndic_types::families::idempotency::Instruction| matches!(value, syndic_types::families::idempotency::Instruction::ClaimDated { by: _, date: _, key: _, .. });
    let _ = |value: syndic_types::families::idempotency::Refusal| matches!(value, syndic_types::families::idempotency::Refusal::TooNew { 0: _, .. });
    let _ = |value: syndic_types::families::idempotency::Refusal| matches!(value, syndic_types::families::idempotency::Refusal::TooOld { 0: _, .. });
    let _ = |value: syndic_types::families::payment_order::Key| matches!(value, syndic_types::families::payment_order::Key::ClaimedOn { 0: _, 1: _, .. });
    let _ = |value: syndic_types::families::payment_order::Key| matches!(value, syndic_types::families::payment_order::Key::Date { 0: _, .. });
    let _ = |value: syndic_types::families::payment_order::State| matches!(value, syndic_types::families::payment_order::State::Window { 0: _, .. });
    let _ = |value: syndic_types::protocol::ProtocolConfig| matches!(value, syndic_types::protocol::ProtocolConfig { version: _, remittance_bytes_max: _, order_id_bytes_max: _, governance_reserve: _, read_budget_bytes: _, work_budget_steps: _, expiries_per_block_max: _, proposal_pause: _, proposal_retention: _, exact_elections: _, proposals_detect_conflicts: _, freeze_stops_offers_and_gifts: _, vote_keys_need_proof: _, distinct_validity_refusals: _, removed_institution_retention: _, refunds_count_as_returns: _, fund_may_redeem: _, state_quotas: _, deep_tree_entries: _, every_payment_counts_as_paid: _, distributions_have_limits: _, holders_keep_claims: _, cancellation_can_be_withdrawn: _, pauses_only_delay: _, exchanges_deliver: _, reservations_can_complete: _, key_changes_are_final: _, names_are_exclusive: _, returns_are_refunds: _, corrections_have_reserve: _, releases_count_as_spending: _, order_keys_have_details: _, used_keys_are_outside_tree: _, idempotency_keys_compare_details: _, ended_standing_orders_are_kept: _, keys_can_be_p256_or_sm2: _, replaced_keys_cannot_delegate: _, unpaid_files_are_kept: _, idempotency_keys_ignore_position: _, collections_share_idempotency_keys: _, restricted_keys_can_claim: _, one_key_can_record_decisions: _, staff_roles_are_enforced: _, cash_follows_operator: _, notes_carry_details: _, recoveries_are_recorded: _, direct_payments: _, unpaid_bundles_restore_limits: _, customer_payments_are_not_the_banks: _, validators_can_decline_to_lead: _, payments_have_identities: _, cancellations_report_payments: _, checkouts_change_plans: _, exchanges_need_budget: _, officers_end_tariffs: _, keys_can_be_dated: _, .. });
    { use syndic_types::dated_keys::KeyDate; }
    { use syndic_types::dated_keys::KeyWindow; }
    { use syndic_types::dated_keys::WINDOW_DAYS_DEFAULT; }
    { use syndic_types::dated_keys::WINDOW_DAYS_MAX; }
    { use syndic_types::dated_keys; }
    { use syndic_types::families::governance::Change::SetKeyWindow; }
    { use syndic_types::families::governance::Setting::KeyWindow; }
    { use syndic_types::families::idempotency::Instruction::ClaimDated; }
    { use syndic_types::families::idempotency::Refusal::DatedKeyCannotWait; }
    { use syndic_types::families::idempotency::Refusal::TooNew; }
    { use syndic_types::families::idempotency::Refusal::TooOld; }
    { use syndic_types::families::payment_order::Key::ClaimedOn; }
    { use syndic_types::families::payment_order::Key::Date; }
    { use syndic_types::families::payment_order::Key::Window; }
    { use syndic_types::families::payment_order::State::Window; }
}
fn syndic_web() {
}
fn syndic_zip215() {
}
