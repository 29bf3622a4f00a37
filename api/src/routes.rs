//! The route table, and one module of handlers for each resource.
//!
//! Each route states its access rule: the right that a role needs, whose data it shows, and whether visitors may call it.

pub(crate) mod account_keys;
pub(crate) mod accounts;
pub(crate) mod agreements;
pub(crate) mod aliases;
pub(crate) mod approval_requests;
pub(crate) mod assets;
pub(crate) mod auctions;
pub(crate) mod audit;
pub(crate) mod audit_history;
pub(crate) mod authority;
pub(crate) mod bank;
pub(crate) mod bank_requests;
pub(crate) mod blocks;
pub(crate) mod bookings;
pub(crate) mod campaigns;
mod cases;
pub(crate) mod coverage;
mod customers;
#[cfg(feature = "openapi")]
pub(crate) mod description;
mod duplicates;
pub(crate) mod elections;
pub(crate) mod entitlements;
pub(crate) mod events;
pub(crate) mod gateway;
mod gateway_accounts;
pub(crate) mod gifts;
pub(crate) mod health;
pub(crate) mod history_range;
pub(crate) mod holds;
pub(crate) mod institutions;
pub(crate) mod interbank;
pub(crate) mod kyc;
pub(crate) mod mandates;
pub mod metrics;
pub(crate) mod names;
pub(crate) mod node;
pub(crate) mod offers;
pub(crate) mod open_items;
pub(crate) mod openapi;
pub(crate) mod orders;
pub(crate) mod outstanding;
pub(crate) mod pages;
pub(crate) mod paid_orders;
pub(crate) mod payment_checks;
pub(crate) mod payment_requests;
pub(crate) mod payment_statuses;
pub(crate) mod payouts;
mod previews;
pub(crate) mod proofs;
pub(crate) mod proposals;
pub(crate) mod quotes;
pub(crate) mod records;
pub(crate) mod returns;
pub(crate) mod settlement;
mod shop_grants;
pub(crate) mod shops;
pub(crate) mod standbys;
pub(crate) mod status;
pub(crate) mod stored_files;
mod till_records;
pub(crate) mod transactions;
pub(crate) mod validators;
pub(crate) mod vouchers;
pub(crate) mod wallets;

use crate::access::Listener;
use crate::access::enforce::{Gate, Rules, enforce};
use crate::access::observe::observe;
use crate::access::policy::Data::{Everybody, OfPath, OfQuery, Open, Scoped};
use crate::access::policy::Right::{Audit, Monitor, Read, Submit};
use crate::access::policy::Rule;
use crate::access::policy::Visitors::{Private, Public, Signed};
use crate::query::Api;
use crate::server::body_budget;
use crate::server::guard::{self, Hosts};
use axum::Router;
use axum::http::Method;
use axum::middleware::{from_fn, from_fn_with_state};
use std::sync::Arc;
use syndic_api_schema::bank::{ALERTS, BANK, BANK_REQUEST, BANK_REQUESTS, SHOPS};
use syndic_api_schema::bank_records;
use syndic_api_schema::families::authority::{CONSENTS, SUCCESSORS};
use syndic_api_schema::families::interbank::views::{BUNDLES, CHANNELS};
use syndic_api_schema::families::kyc::KYC;
use syndic_api_schema::families::settlement::views;
use syndic_api_schema::families::{
    agreement, alias, approvals, attestation, campaign, contract, distribution, entitlement, firm_quote, fx, hold,
    key_recovery, mandate, payout, policy, restricted_key, rights, sealed, standby, standing_order,
};
use syndic_api_schema::gateway::{GATEWAY, OUTBOUND, OUTBOUND_PROOF, OUTBOUND_QUERY, PAYEES};
use syndic_api_schema::history::HISTORY_RANGE;
use syndic_api_schema::node::NODE;
use syndic_api_schema::outstanding::OUTSTANDING_PAYMENTS;
use syndic_api_schema::problem::Problem;
use syndic_api_schema::routes;
use syndic_api_schema::{booking, name, open_item, payment_check, payment_record, payment_status, redemption, wallet};
use syndic_node_core::context::NodeContext;

macro_rules! routed {
    ($($method:ident $path:expr => $module:ident::$handler:ident $rule:tt;)*) => {
        /// The OpenAPI description of every route.
        #[cfg(feature = "openapi")]
        #[derive(utoipa::OpenApi)]
        #[openapi(
            info(
                title = "Syndic node",
                description = "The HTTP API of a Syndic node. 64-bit integers are strings of decimal digits. Amounts are in \
                     minor units, and times are in milliseconds since 1970 (UTC). Keys and signatures are `ed25519:` \
                     followed by 64 and 128 hexadecimal digits respectively. Errors are RFC 9457 problem details; branch \
                     on their `code`."
            ),
            components(schemas(Problem)),
            paths($($module::$handler),*)
        )]
        pub(crate) struct Description;

        /// Method, path and access rule of every route.
        pub(crate) const ROUTED: &[(&str, &str, Rule)] = &[$((stringify!($method), $path, Rule $rule),)*];

        fn routed() -> Router<Arc<Api>> {
            Router::new()$(.route($path, axum::routing::$method($module::$handler)))*
        }
    };
}

routed! {
    get routes::STATUS => status::get_status (Read, Scoped, Public);
    get NODE => node::get_node (Read, Open, Private);
    post routes::TRANSACTIONS => transactions::submit_transaction (Submit, Scoped, Public);
    post routes::TRANSACTIONS_BATCH => transactions::submit_batch (Submit, Scoped, Private);
    post routes::TRANSACTIONS_QUERY => transactions::query_transactions (Read, Scoped, Private);
    post routes::TRANSACTIONS_PREPARE => transactions::prepare_transaction (Submit, Scoped, Public);
    get routes::TRANSACTION => transactions::get_transaction (Read, Scoped, Public);
    get routes::ACCOUNTS => accounts::list_accounts (Read, Scoped, Private);
    post routes::ACCOUNTS_QUERY => accounts::query_accounts (Read, Scoped, Private);
    get routes::ACCOUNT => accounts::get_account (Read, OfPath, Signed);
    get routes::ACCOUNT_BALANCES => accounts::get_balances (Read, OfPath, Signed);
    get routes::ACCOUNT_HISTORY => accounts::get_history (Read, OfPath, Signed);
    get routes::ACCOUNT_ORDERS => paid_orders::list_paid_orders (Read, OfPath, Signed);
    get routes::ASSETS => assets::list_assets (Read, Open, Public);
    get routes::ASSET => assets::get_asset (Read, Open, Public);
    get routes::ASSET_HOLDERS => assets::list_holders (Read, Scoped, Private);
    get routes::INSTITUTIONS => institutions::list_institutions (Read, Open, Private);
    get standby::STANDBYS => standbys::list_standbys (Read, Open, Private);
    get routes::PROPOSALS => proposals::list_proposals (Read, Open, Private);
    post routes::PROPOSALS_TRIAL => proposals::try_proposal (Read, Open, Private);
    get routes::PROPOSAL => proposals::get_proposal (Read, Open, Private);
    get routes::PARAMETERS => proposals::get_parameters (Read, Open, Private);
    get HISTORY_RANGE => history_range::get_history_range (Read, Open, Private);
    get routes::BLOCKS => blocks::list_blocks (Read, Open, Private);
    get routes::BLOCK => blocks::get_block (Read, Scoped, Private);
    get routes::VALIDATORS => validators::list_validators (Read, Open, Private);
    get routes::ELECTION => elections::hold_election (Read, Open, Private);
    get routes::PROOF_BALANCE => proofs::prove_balance (Read, OfQuery(&["account"]), Private);
    get routes::PROOF_RECEIPT => proofs::prove_receipt (Read, Scoped, Signed);
    get routes::PROOF_STEPS => proofs::list_steps (Read, Open, Public);
    get routes::AUDIT => audit::get_audit (Audit, Everybody, Private);
    get routes::ORDERS => orders::get_order (Read, OfQuery(&["payer"]), Signed);
    post routes::ORDERS_QUERY => orders::query_orders (Read, Scoped, Private);
    post syndic_api_schema::duplicates::PAYMENT_CHECKS => duplicates::check_payments (Read, Scoped, Signed);
    post payment_check::KEY_CHECKS => payment_checks::check_keys (Read, Scoped, Private);
    get payment_check::ORDER_CHECK => payment_checks::check_order (Read, OfQuery(&["payer"]), Signed);
    post payment_check::RUN_ORDERS => payment_checks::query_run_orders (Read, Scoped, Private);
    get payment_check::RUN_ORDERS => payment_checks::list_run_orders (Read, OfQuery(&["account"]), Signed);
    post payment_check::RECENT_PAYMENTS_QUERY => payment_checks::query_recent_payments (Read, Scoped, Private);
    get payment_check::RECENT_PAYMENTS => payment_checks::list_recent_payments (Read, OfQuery(&["account"]), Signed);
    post payment_check::PAYERS => payment_checks::query_payers (Read, Scoped, Private);
    get routes::GIFT => gifts::get_gift (Read, Open, Public);
    get routes::OFFERS => offers::list_offers (Read, Scoped, Public);
    get routes::OFFER => offers::get_offer (Read, Open, Public);
    get routes::VOUCHERS => vouchers::list_vouchers (Read, Scoped, Public);
    get routes::VOUCHER => vouchers::get_voucher (Read, Scoped, Public);
    get routes::REQUESTS => payment_requests::list_requests (Read, OfQuery(&["account"]), Signed);
    get routes::REQUEST => payment_requests::get_request (Read, Open, Public);
    get routes::SHOWN => vouchers::get_shown (Read, Scoped, Public);
    get redemption::REDEMPTIONS => campaigns::list_redemptions (Read, OfQuery(&["account"]), Signed);
    get campaign::CAMPAIGNS => campaigns::get_campaigns (Read, OfQuery(&["account"]), Signed);
    get wallet::WALLET => wallets::get_wallet (Read, Open, Public);
    get wallet::RESERVATIONS => wallets::list_reservations (Read, OfQuery(&["account"]), Signed);
    get BANK => bank::get_bank (Read, Open, Public);
    get ALERTS => bank::list_alerts (Read, Open, Private);
    post BANK_REQUESTS => bank_requests::send_bank_request (Submit, Open, Public);
    get BANK_REQUESTS => bank_requests::list_bank_requests (Read, Scoped, Signed);
    get BANK_REQUEST => bank_requests::get_bank_request (Read, Open, Public);
    get bank_records::REQUEST_BY_REFERENCE => bank_requests::find_bank_request (Read, Scoped, Private);
    post bank_records::CUSTOMERS_QUERY => customers::search_customers (Read, Scoped, Private);
    get bank_records::CUSTOMER => customers::get_customer (Read, OfPath, Private);
    post bank_records::CUSTOMER => customers::change_customer (Read, OfPath, Private);
    post bank_records::CUSTOMER_EXPORT => customers::export_customer (Read, OfPath, Private);
    post bank_records::CUSTOMER_ERASURE => customers::erase_customer (Read, OfPath, Private);
    get bank_records::CASES => cases::list_cases (Read, Scoped, Signed);
    get bank_records::CASE => cases::get_case (Read, Scoped, Private);
    post bank_records::CASE => cases::add_case_note (Read, Scoped, Private);
    get bank_records::ACTIONS => cases::list_staff_actions (Read, Scoped, Private);
    post bank_records::TILL_RECORDS => till_records::put_till_record (Submit, Scoped, Signed);
    get bank_records::TILL_RECORDS => till_records::list_till_records (Read, OfQuery(&["account"]), Signed);
    get SHOPS => shops::list_shops (Read, Open, Public);
    get routes::AUCTIONS => auctions::list_auctions (Read, Open, Public);
    get routes::AUCTION => auctions::get_auction (Read, Open, Public);
    get hold::HOLDS => holds::list_holds (Read, OfQuery(&["payer", "payee"]), Signed);
    get hold::HOLD => holds::get_hold (Read, OfQuery(&["payer", "payee"]), Signed);
    get restricted_key::RESTRICTED_KEYS => account_keys::list_restricted_keys (Read, OfQuery(&["owner"]), Signed);
    get key_recovery::KEY_RECOVERY => account_keys::get_key_recovery (Read, OfPath, Signed);
    get rights::RECOVERY_TERMS => account_keys::get_recovery_terms (Read, OfPath, Signed);
    get rights::RECOVERY_PROGRESS => account_keys::get_recovery_progress (Read, Open, Public);
    get rights::SHOP_GRANTS => shop_grants::list_shop_grants (Read, OfQuery(&["owner"]), Signed);
    get booking::BOOKINGS => bookings::list_bookings (Read, Scoped, Signed);
    get payment_record::PAYMENTS => bookings::list_payments (Read, Scoped, Signed);
    get payment_status::RETURNED_PAYMENTS => payment_statuses::list_returned_payments (Read, Scoped, Signed);
    get payment_status::REFUSED_PAYMENTS => payment_statuses::list_refused_payments (Read, Scoped, Private);
    get payment_status::PENDING_PAYMENTS => payment_statuses::list_pending_payments (Read, Scoped, Private);
    post payment_status::PAYMENT_STATUSES => payment_statuses::query_payment_statuses (Read, Scoped, Private);
    get OUTSTANDING_PAYMENTS => outstanding::list_outstanding_payments (Read, Scoped, Signed);
    get open_item::OPEN_ITEMS => open_items::list_open_items (Read, Scoped, Private);
    post booking::PROOF_TRANSACTIONS => proofs::prove_transactions (Read, Scoped, Private);
    get alias::ALIASES => aliases::list_aliases (Read, OfQuery(&["owner"]), Signed);
    post alias::ALIASES_QUERY => aliases::query_aliases (Read, Open, Private);
    get alias::ALIASES_QUERY => aliases::resolve_aliases (Read, Open, Signed);
    post name::NAMES_CHECK => names::check_names (Read, Scoped, Private);
    post name::NAMES_QUERY => names::query_names (Read, Scoped, Private);
    get payout::PAYOUTS => payouts::list_payouts (Read, OfQuery(&["payer"]), Signed);
    get payout::PROOF_LINE => payouts::prove_line (Read, Scoped, Private);
    get payout::stored::STORED_FILES => stored_files::list_stored_files (Read, OfQuery(&["payer"]), Signed);
    get payout::stored::STORED_LINES => stored_files::list_stored_lines (Read, OfQuery(&["payer"]), Signed);
    get approvals::APPROVALS => approval_requests::list_approvals (Read, Scoped, Signed);
    get approvals::APPROVAL => approval_requests::get_approval (Read, OfQuery(&["owner"]), Signed);
    get mandate::MANDATES => mandates::list_mandates (Read, OfQuery(&["payer", "creditor"]), Signed);
    post mandate::COLLECTIONS_QUERY => orders::query_collections (Read, Scoped, Private);
    get standing_order::STANDING_ORDERS => mandates::list_standing_orders (Read, OfQuery(&["payer"]), Signed);
    get agreement::AGREEMENTS => agreements::list_agreements (Read, Scoped, Signed);
    get agreement::AWARDS => agreements::list_awards (Read, Scoped, Private);
    get attestation::ATTESTATIONS => agreements::get_attestation (Read, Open, Private);
    get contract::CONTRACTS => agreements::list_contracts (Read, Scoped, Signed);
    get contract::MODULES => agreements::get_module (Read, Open, Private);
    get contract::RECORDS => agreements::get_contract_record (Read, OfQuery(&["account"]), Signed);
    get views::SETTLEMENT => settlement::get_clearing (Read, Scoped, Private);
    get views::OBLIGATIONS => settlement::list_obligations (Read, Scoped, Private);
    get views::REPORTS => settlement::get_report (Read, Scoped, Private);
    get views::TARIFFS => settlement::get_tariff (Read, Open, Private);
    get CHANNELS => interbank::list_interbank_channels (Read, Scoped, Private);
    get BUNDLES => interbank::list_interbank_bundles (Read, Scoped, Private);
    get fx::QUOTES => quotes::list_quotes (Read, Scoped, Private);
    get firm_quote::QUOTE_STATUS => quotes::get_quote_status (Read, Open, Private);
    get policy::HOLDERS => assets::get_holder (Read, OfQuery(&["account"]), Signed);
    get distribution::DISTRIBUTIONS => assets::get_distribution (Read, Scoped, Signed);
    get policy::ATTESTERS => assets::get_attesters (Read, Open, Private);
    get policy::RESERVATIONS => assets::list_reserved_units (Read, Scoped, Signed);
    get entitlement::DISTRIBUTION_FUNDING => entitlements::get_funding (Read, Open, Private);
    get entitlement::CLAIMS => entitlements::list_claims (Read, OfQuery(&["account"]), Signed);
    get CONSENTS => authority::list_consents (Read, OfQuery(&["account"]), Signed);
    get SUCCESSORS => authority::list_successors (Read, Open, Private);
    get KYC => kyc::get_kyc (Read, Scoped, Signed);
    get sealed::SEALING_KEYS => kyc::list_sealing_keys (Read, Open, Public);
    get GATEWAY => gateway::get_gateway (Read, Open, Public);
    post PAYEES => gateway::add_payee (Submit, Scoped, Private);
    get PAYEES => gateway::get_payee (Submit, OfQuery(&["payer"]), Signed);
    get OUTBOUND => gateway::get_outbound (Read, Scoped, Signed);
    post OUTBOUND_QUERY => gateway::query_outbound (Read, Scoped, Private);
    get OUTBOUND_PROOF => gateway::prove_outbound (Read, Scoped, Signed);
    get routes::RECORDS => records::get_record (Read, Open, Private);
    get routes::EVENTS => events::stream_events (Read, Scoped, Signed);
    get routes::GENESIS => openapi::get_genesis (Read, Everybody, Private);
    get openapi::OPENAPI => openapi::get_openapi (Read, Open, Public);
    get health::METRICS => health::get_metrics (Monitor, Open, Private);
    get health::LIVE => health::get_live (Monitor, Open, Private);
    get health::READY => health::get_ready (Monitor, Open, Private);
    get health::SERVING => health::get_serving (Monitor, Open, Private);
}

fn rule_of(method: &Method, route: &str) -> Option<Rule> {
    let method = if method == Method::HEAD { "get" } else { method.as_str() };
    let routed = ROUTED.iter().find(|(own, path, _)| *path == route && own.eq_ignore_ascii_case(method));
    let page = || pages::is_page(route).then_some(Rule(Read, Open, Public));
    routed.map(|(.., rule)| *rule).or_else(page)
}

/// The API of a running node, for loopback hosts only.
pub fn router(shared: Arc<NodeContext>) -> Router {
    router_for(Arc::new(Api::new(shared, Arc::default())), Listener::Local, Hosts::loopback())
}

pub(crate) fn router_for(api: Arc<Api>, listener: Listener, hosts: Hosts) -> Router {
    let access = api.access.clone();
    let gate = Arc::new(Gate::new(access.clone(), listener, api.shared.clone(), rule_of));
    let rules: Rules = rule_of;
    let coverage = from_fn_with_state((api.shared.clone(), rules), coverage::describe);
    let age = from_fn_with_state(api.shared.clone(), health::add_block_age);
    // A browser cannot send a token with its request for a page: the page asks for one once it is loaded.
    let (admitted, open) = match listener {
        Listener::Protected => (routed(), pages::routes()),
        _ => {
            let previews = from_fn_with_state(api.clone(), previews::describe_gift);
            (routed().merge(pages::routes::<Arc<Api>>().route_layer(previews)), Router::new())
        }
    };
    let routes = with_fallbacks(admitted.with_state(api)).layer(coverage).layer(age);
    let routes = routes.layer(from_fn_with_state(gate, enforce)).merge(open).layer(from_fn(pages::repair_link));
    guarded(routes, hosts).layer(from_fn_with_state((access, listener), observe))
}

/// Puts problems where no route is.
pub(crate) fn with_fallbacks(routes: Router) -> Router {
    routes.fallback(guard::no_such_path).method_not_allowed_fallback(guard::no_such_method)
}

pub(crate) fn guarded(routes: Router, hosts: Hosts) -> Router {
    routes.layer(from_fn_with_state((hosts, body_budget::Bodies::default()), guard::guard))
}
