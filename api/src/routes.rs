//! The route table, and one module of handlers for each resource.
//!
//! Each route states its access rule: the right that a role needs, whose data it shows, and whether visitors may call it.
//! Then it states its [`Need`], which decides whether a node that is not current may answer.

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
mod cards;
mod cases;
mod catalogue;
mod checkouts;
pub(crate) mod conditions;
mod customers;
mod deposits;
#[cfg(feature = "openapi")]
pub(crate) mod description;
mod duplicates;
pub(crate) mod elections;
pub(crate) mod entitlements;
pub(crate) mod events;
mod fees;
pub(crate) mod freshness;
pub(crate) mod gateway;
pub(crate) mod gifts;
pub(crate) mod health;
mod held_payments;
pub(crate) mod history_range;
pub(crate) mod holds;
pub(crate) mod institutions;
pub(crate) mod interbank;
pub(crate) mod kyc;
pub(crate) mod mandates;
pub mod metrics;
pub(crate) mod names;
mod network;
pub(crate) mod node;
mod notices;
pub(crate) mod offers;
pub(crate) mod open_items;
pub(crate) mod openapi;
pub(crate) mod orders;
mod other_ledgers;
pub(crate) mod outstanding;
pub(crate) mod pages;
pub(crate) mod paid_orders;
pub(crate) mod payment_checks;
pub(crate) mod payment_details;
pub(crate) mod payment_requests;
pub(crate) mod payment_statuses;
pub(crate) mod payouts;
pub(crate) mod preparing;
mod previews;
pub(crate) mod proofs;
pub(crate) mod proposals;
pub(crate) mod quotes;
pub(crate) mod records;
mod retail;
pub(crate) mod reviews;
mod settlement;
mod shop_books;
mod shop_grants;
pub(crate) mod shops;
pub(crate) mod standbys;
pub(crate) mod start;
pub(crate) mod status;
pub(crate) mod stored_files;
mod till_records;
pub(crate) mod transactions;
pub(crate) mod validators;
pub(crate) mod vouchers;
pub(crate) mod wallets;

use self::freshness::{Declarations, Need};
use crate::access::Listener;
use crate::access::enforce::Gate;
use crate::access::observe::observe;
use crate::access::policy::Data::{Everybody, OfPath, OfQuery, Open, Scoped};
use crate::access::policy::Right::{Audit, Monitor, Read, Submit};
use crate::access::policy::Rule;
use crate::access::policy::Visitors::{Private, Public, Signed};
use crate::context::{Api, RouterState};
use crate::server::answers::answering;
use crate::server::body_budget;
use crate::server::guard::{self, Hosts};
use axum::Router;
use axum::extract::Request;
use axum::http::Method;
use axum::middleware::{Next, from_fn, from_fn_with_state};
use std::sync::Arc;
use syndic_api_schema::bank::{ALERTS, BANK, BANK_REQUEST, BANK_REQUESTS, SHOPS, TOP_UP_INSTRUCTIONS};
use syndic_api_schema::bank_records;
use syndic_api_schema::catalogue::{CATALOGUE, VOUCHER_AVAILABILITY};
use syndic_api_schema::epoch::EPOCHS;
use syndic_api_schema::families::authority::{CONSENTS, SUCCESSORS};
use syndic_api_schema::families::checkout::orders::{CHECKOUT_PLAN, MANDATE_ALLOWANCE, SHOP_ORDER};
use syndic_api_schema::families::checkout::{CHECKOUT, CHECKOUTS};
use syndic_api_schema::families::direct::views::{DEPOSIT, DEPOSIT_ADDRESS, DEPOSITS, DIRECT, DIRECT_RECALLS};
use syndic_api_schema::families::directory::BANKS;
use syndic_api_schema::families::interbank::views::{BUNDLES, CHANNELS};
use syndic_api_schema::families::kyc::KYC;
use syndic_api_schema::families::notice::{GIFT_CLAIMANTS, GIFT_DELIVERY, NOTICES, PULL};
use syndic_api_schema::families::settlement::views;
use syndic_api_schema::families::{
    agreement, alias, approvals, attestation, campaign, card, contract, distribution, entitlement, firm_quote, fx,
    hold, idempotency, key_recovery, mandate, payout, policy, restricted_key, rights, sealed, standby, standing_order,
};
use syndic_api_schema::fees::{FEE_TARIFFS, FEES};
use syndic_api_schema::gateway::{GATEWAY, OUTBOUND, OUTBOUND_PROOF, OUTBOUND_QUERY, PAYEES};
use syndic_api_schema::health::HEALTH;
use syndic_api_schema::held::{HELD_DECISION, HELD_PAYMENTS};
use syndic_api_schema::history::HISTORY_RANGE;
use syndic_api_schema::location::{LOCATION, LOCATIONS_QUERY};
use syndic_api_schema::network::NETWORK;
use syndic_api_schema::node::NODE;
use syndic_api_schema::outstanding::OUTSTANDING_PAYMENTS;
use syndic_api_schema::points::{CUSTOMER_POINTS, POINT_CONVERSIONS, POINT_TERMS, SHOP_POINTS};
use syndic_api_schema::prepare::RETURNS_PREPARE;
use syndic_api_schema::problem::Problem;
use syndic_api_schema::review::REVIEWS;
use syndic_api_schema::routes;
use syndic_api_schema::shop_report::SHOP_REPORT;
use syndic_api_schema::tenders::{PAYMENT_CODE, PAYMENT_PLAN, REFUND, REFUND_PLAN};
use syndic_api_schema::work_list::{EXCEPTIONS, RECOURSE_CLAIMS};
use syndic_api_schema::{booking, name, open_item, payment_check, payment_record, payment_status, redemption, wallet};
use syndic_node_core::context::NodeContext;

macro_rules! routed {
    ($($method:ident $path:expr => $module:ident::$handler:ident $rule:tt $need:ident;)*) => {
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
            components(schemas(Problem, syndic_api_schema::catalogue::CatalogueOrder, syndic_api_schema::catalogue::CatalogueSection)),
            paths($($module::$handler),*)
        )]
        pub(crate) struct Description;

        /// Method, path, need and access rule of every route.
        pub(crate) const ROUTED: &[(&str, &str, Need, Rule)] =
            &[$((stringify!($method), $path, Need::$need, Rule $rule),)*];

        fn routed() -> Router<RouterState> {
            Router::new()$(.route($path, axum::routing::$method(answering($module::$handler))))*
        }
    };
}

routed! {
    get routes::STATUS => status::get_status (Read, Scoped, Public) Nothing;
    get NODE => node::get_node (Read, Open, Private) Nothing;
    get HEALTH => conditions::get_health (Read, Open, Private) Nothing;
    get NETWORK => network::get_network (Read, Open, Private) Nothing;
    post routes::TRANSACTIONS => transactions::submit_transaction (Submit, Scoped, Public) State;
    post routes::TRANSACTIONS_BATCH => transactions::submit_batch (Submit, Scoped, Private) State;
    post routes::TRANSACTIONS_QUERY => transactions::query_transactions (Read, Scoped, Private) History;
    post routes::TRANSACTIONS_PREPARE => preparing::prepare_transaction (Submit, Scoped, Public) State;
    post REVIEWS => reviews::review_transaction (Read, Scoped, Public) History;
    post RETURNS_PREPARE => reviews::prepare_return (Submit, Scoped, Private) Current;
    post LOCATIONS_QUERY => reviews::locate_payees (Read, Open, Public) State;
    get EXCEPTIONS => reviews::list_exceptions (Read, Scoped, Private) History;
    get RECOURSE_CLAIMS => reviews::list_recourse_claims (Read, Scoped, Private) History;
    get routes::TRANSACTION => transactions::get_transaction (Read, Scoped, Public) History;
    get routes::ACCOUNTS => accounts::list_accounts (Read, Scoped, Private) State;
    post routes::ACCOUNTS_QUERY => accounts::query_accounts (Read, Scoped, Private) State;
    get routes::ACCOUNT => accounts::get_account (Read, OfPath, Signed) State;
    get routes::ACCOUNT_BALANCES => accounts::get_balances (Read, OfPath, Signed) State;
    get routes::ACCOUNT_HISTORY => accounts::get_history (Read, OfPath, Signed) History;
    get routes::ACCOUNT_ORDERS => paid_orders::list_paid_orders (Read, OfPath, Signed) History;
    get routes::ASSETS => assets::list_assets (Read, Open, Public) State;
    get routes::ASSET => assets::get_asset (Read, Open, Public) State;
    get routes::ASSET_HOLDERS => assets::list_holders (Read, Scoped, Private) State;
    get routes::INSTITUTIONS => institutions::list_institutions (Read, Open, Private) State;
    get standby::STANDBYS => standbys::list_standbys (Read, Open, Private) State;
    get routes::PROPOSALS => proposals::list_proposals (Read, Open, Private) History;
    post routes::PROPOSALS_TRIAL => proposals::try_proposal (Read, Open, Private) State;
    get routes::PROPOSAL => proposals::get_proposal (Read, Open, Private) History;
    get routes::PARAMETERS => proposals::get_parameters (Read, Open, Private) State;
    get idempotency::KEY_WINDOW => proposals::get_key_window (Read, Open, Public) State;
    get HISTORY_RANGE => history_range::get_history_range (Read, Open, Private) Nothing;
    get routes::BLOCKS => blocks::list_blocks (Read, Open, Private) History;
    get routes::BLOCK => blocks::get_block (Read, Scoped, Private) History;
    get routes::VALIDATORS => validators::list_validators (Read, Open, Private) History;
    get EPOCHS => validators::list_epochs (Read, Open, Private) History;
    get routes::ELECTION => elections::hold_election (Read, Open, Private) State;
    get routes::PROOF_BALANCE => proofs::prove_balance (Read, OfQuery(&["account"]), Private) State;
    get routes::PROOF_RECEIPT => proofs::prove_receipt (Read, Scoped, Signed) History;
    get routes::PROOF_STEPS => proofs::list_steps (Read, Open, Public) History;
    get routes::AUDIT => audit::get_audit (Audit, Everybody, Private) History;
    get routes::ORDERS => orders::get_order (Read, OfQuery(&["payer"]), Signed) Orders;
    post routes::ORDERS_QUERY => orders::query_orders (Read, Scoped, Private) Orders;
    post syndic_api_schema::duplicates::PAYMENT_CHECKS => duplicates::check_payments (Read, Scoped, Signed) History;
    post syndic_api_schema::duplicates::declared_rows::PAYMENT_IDENTITIES => duplicates::identify_payments (Read, Open, Signed) State;
    post payment_check::KEY_CHECKS => payment_checks::check_keys (Read, Scoped, Private) Current;
    get payment_check::ORDER_CHECK => payment_checks::check_order (Read, OfQuery(&["payer"]), Signed) Current;
    post payment_check::RUN_ORDERS => payment_checks::query_run_orders (Read, Scoped, Private) Current;
    get payment_check::RUN_ORDERS => payment_checks::list_run_orders (Read, OfQuery(&["account"]), Signed) Current;
    post payment_check::RECENT_PAYMENTS_QUERY => payment_checks::query_recent_payments (Read, Scoped, Private) Current;
    get payment_check::RECENT_PAYMENTS => payment_checks::list_recent_payments (Read, OfQuery(&["account"]), Signed) Current;
    post payment_check::PAYERS => payment_checks::query_payers (Read, Scoped, Private) State;
    get card::CARDS => cards::list_cards (Read, OfQuery(&["account"]), Signed) State;
    get card::CARD => cards::get_card (Read, Open, Public) State;
    get routes::GIFT => gifts::get_gift (Read, Open, Public) State;
    post GIFT_CLAIMANTS => retail::add_claimant (Submit, Open, Public) State;
    get GIFT_DELIVERY => retail::get_gift_delivery (Read, Open, Public) History;
    get NOTICES => notices::list_notices (Read, Scoped, Signed) History;
    get PULL => notices::get_pull (Read, OfQuery(&["account"]), Signed) History;
    get routes::OFFERS => offers::list_offers (Read, Scoped, Public) State;
    get routes::OFFER => offers::get_offer (Read, Open, Public) State;
    get routes::VOUCHERS => vouchers::list_vouchers (Read, Scoped, Public) State;
    get routes::VOUCHER => vouchers::get_voucher (Read, Scoped, Public) State;
    get VOUCHER_AVAILABILITY => catalogue::get_voucher_availability (Read, Scoped, Public) State;
    get CATALOGUE => catalogue::list_catalogue (Read, Scoped, Public) State;
    get routes::REQUESTS => payment_requests::list_requests (Read, OfQuery(&["account"]), Signed) State;
    get routes::REQUEST => payment_requests::get_request (Read, Open, Public) State;
    get CHECKOUTS => checkouts::list_checkouts (Read, OfQuery(&["account"]), Signed) Current;
    get CHECKOUT => checkouts::get_checkout (Read, Open, Public) Current;
    get SHOP_REPORT => shop_books::get_shop_report (Read, OfQuery(&["account"]), Signed) History;
    get SHOP_POINTS => shop_books::get_shop_points (Read, OfQuery(&["account"]), Signed) Current;
    get CUSTOMER_POINTS => shop_books::get_customer_points (Read, OfQuery(&["account"]), Signed) State;
    get POINT_CONVERSIONS => shop_books::list_point_conversions (Read, OfQuery(&["account"]), Signed) State;
    get POINT_TERMS => shop_books::get_point_terms (Read, Scoped, Private) State;
    get PAYMENT_PLAN => shop_books::plan_payment (Read, OfQuery(&["account"]), Signed) State;
    get PAYMENT_CODE => shop_books::get_payment_code (Read, Open, Public) State;
    get REFUND => shop_books::get_refund (Read, OfQuery(&["account"]), Signed) Current;
    get REFUND_PLAN => shop_books::plan_refund (Read, OfQuery(&["account"]), Signed) Current;
    get SHOP_ORDER => checkouts::get_shop_order (Read, OfQuery(&["account"]), Signed) Current;
    get CHECKOUT_PLAN => checkouts::plan_checkout (Read, OfQuery(&["account"]), Signed) Current;
    get MANDATE_ALLOWANCE => checkouts::get_mandate_allowance (Read, OfQuery(&["payer", "creditor"]), Signed) Current;
    get routes::SHOWN => vouchers::get_shown (Read, Scoped, Public) State;
    get redemption::REDEMPTIONS => campaigns::list_redemptions (Read, OfQuery(&["account"]), Signed) History;
    get campaign::CAMPAIGNS => campaigns::get_campaigns (Read, OfQuery(&["account"]), Signed) History;
    get wallet::WALLET => wallets::get_wallet (Read, Open, Public) State;
    get wallet::RESERVATIONS => wallets::list_reservations (Read, OfQuery(&["account"]), Signed) State;
    get LOCATION => other_ledgers::get_location (Read, Open, Public) State;
    get BANKS => bank::list_banks (Read, Open, Public) State;
    get BANK => bank::get_bank (Read, Open, Public) State;
    get TOP_UP_INSTRUCTIONS => bank::get_top_up_instructions (Read, Open, Public) State;
    get ALERTS => bank::list_alerts (Read, Open, Private) Nothing;
    get HELD_PAYMENTS => held_payments::list_held_payments (Read, Scoped, Private) State;
    post HELD_DECISION => held_payments::decide_held_payment (Read, Scoped, Private) Current;
    post BANK_REQUESTS => bank_requests::send_bank_request (Submit, Open, Public) Keys;
    get BANK_REQUESTS => bank_requests::list_bank_requests (Read, Scoped, Signed) State;
    get BANK_REQUEST => bank_requests::get_bank_request (Read, Open, Public) State;
    get bank_records::REQUEST_BY_REFERENCE => bank_requests::find_bank_request (Read, Scoped, Private) State;
    post bank_records::CUSTOMERS_QUERY => customers::search_customers (Read, Scoped, Private) State;
    get bank_records::CUSTOMER => customers::get_customer (Read, OfPath, Private) State;
    post bank_records::CUSTOMER => customers::change_customer (Read, OfPath, Private) Current;
    post bank_records::CUSTOMER_EXPORT => customers::export_customer (Read, OfPath, Private) Current;
    post bank_records::CUSTOMER_ERASURE => customers::erase_customer (Read, OfPath, Private) Current;
    get bank_records::CASES => cases::list_cases (Read, Scoped, Signed) State;
    get bank_records::CASE => cases::get_case (Read, Scoped, Private) State;
    post bank_records::CASE => cases::add_case_note (Read, Scoped, Private) State;
    get bank_records::ACTIONS => cases::list_staff_actions (Read, Scoped, Private) State;
    post bank_records::TILL_RECORDS => till_records::put_till_record (Submit, Scoped, Signed) State;
    get bank_records::TILL_RECORDS => till_records::list_till_records (Read, OfQuery(&["account"]), Signed) State;
    get SHOPS => shops::list_shops (Read, Open, Public) State;
    get routes::AUCTIONS => auctions::list_auctions (Read, Open, Public) State;
    get routes::AUCTION => auctions::get_auction (Read, Open, Public) State;
    get hold::HOLDS => holds::list_holds (Read, OfQuery(&["payer", "payee"]), Signed) State;
    get hold::HOLD => holds::get_hold (Read, OfQuery(&["payer", "payee"]), Signed) State;
    get restricted_key::RESTRICTED_KEYS => account_keys::list_restricted_keys (Read, OfQuery(&["owner"]), Signed) State;
    get key_recovery::KEY_RECOVERY => account_keys::get_key_recovery (Read, OfPath, Signed) State;
    get rights::RECOVERY_TERMS => account_keys::get_recovery_terms (Read, OfPath, Signed) State;
    get rights::RECOVERY_PROGRESS => account_keys::get_recovery_progress (Read, Open, Public) State;
    get rights::SHOP_GRANTS => shop_grants::list_shop_grants (Read, OfQuery(&["owner"]), Signed) State;
    get booking::BOOKINGS => bookings::list_bookings (Read, Scoped, Signed) History;
    post syndic_api_schema::payment_details::PAYMENT_DETAILS => payment_details::query_payment_details (Read, Scoped, Private) History;
    get payment_record::PAYMENTS => bookings::list_payments (Read, Scoped, Signed) History;
    get payment_status::RETURNED_PAYMENTS => payment_statuses::list_returned_payments (Read, Scoped, Signed) History;
    get payment_status::REFUSED_PAYMENTS => payment_statuses::list_refused_payments (Read, Scoped, Private) History;
    get payment_status::PENDING_PAYMENTS => payment_statuses::list_pending_payments (Read, Scoped, Private) State;
    post payment_status::PAYMENT_STATUSES => payment_statuses::query_payment_statuses (Read, Scoped, Private) History;
    get OUTSTANDING_PAYMENTS => outstanding::list_outstanding_payments (Read, Scoped, Signed) History;
    get open_item::OPEN_ITEMS => open_items::list_open_items (Read, Scoped, Private) State;
    post booking::PROOF_TRANSACTIONS => proofs::prove_transactions (Read, Scoped, Private) History;
    get alias::ALIASES => aliases::list_aliases (Read, OfQuery(&["owner"]), Signed) State;
    post alias::ALIASES_QUERY => aliases::query_aliases (Read, Open, Private) State;
    get alias::ALIASES_QUERY => aliases::resolve_aliases (Read, Open, Signed) State;
    post name::NAMES_CHECK => names::check_names (Read, Scoped, Private) State;
    post name::NAMES_QUERY => names::query_names (Read, Scoped, Private) State;
    get payout::PAYOUTS => payouts::list_payouts (Read, OfQuery(&["payer"]), Signed) State;
    get payout::PROOF_LINE => payouts::prove_line (Read, Scoped, Private) History;
    get payout::stored::STORED_FILES => stored_files::list_stored_files (Read, OfQuery(&["payer"]), Signed) State;
    get payout::stored::STORED_LINES => stored_files::list_stored_lines (Read, OfQuery(&["payer"]), Signed) State;
    get syndic_api_schema::file_review::STORED_REVIEW => stored_files::review_stored_file (Read, OfQuery(&["payer"]), Signed) History;
    get approvals::APPROVALS => approval_requests::list_approvals (Read, Scoped, Signed) State;
    get approvals::APPROVAL => approval_requests::get_approval (Read, OfQuery(&["owner"]), Signed) State;
    get mandate::MANDATES => mandates::list_mandates (Read, OfQuery(&["payer", "creditor"]), Signed) State;
    post mandate::COLLECTIONS_QUERY => orders::query_collections (Read, Scoped, Private) Orders;
    get FEE_TARIFFS => fees::get_fee_tariffs (Read, OfQuery(&["account"]), Signed) State;
    get FEES => fees::list_fees (Read, OfQuery(&["account"]), Signed) Current;
    get standing_order::STANDING_ORDERS => mandates::list_standing_orders (Read, OfQuery(&["payer"]), Signed) State;
    get agreement::AGREEMENTS => agreements::list_agreements (Read, Scoped, Signed) State;
    get agreement::AWARDS => agreements::list_awards (Read, Scoped, Private) State;
    get attestation::ATTESTATIONS => agreements::get_attestation (Read, Open, Private) State;
    get contract::CONTRACTS => agreements::list_contracts (Read, Scoped, Signed) State;
    get contract::MODULES => agreements::get_module (Read, Open, Private) State;
    get contract::RECORDS => agreements::get_contract_record (Read, OfQuery(&["account"]), Signed) State;
    get views::SETTLEMENT => settlement::get_clearing (Read, Scoped, Private) State;
    get views::OBLIGATIONS => settlement::list_obligations (Read, Scoped, Private) State;
    get views::REPORTS => settlement::get_report (Read, Scoped, Private) State;
    get views::TARIFFS => settlement::get_tariff (Read, Open, Private) State;
    get DEPOSIT_ADDRESS => deposits::get_deposit_address (Read, Open, Public) State;
    get DEPOSITS => deposits::list_deposits (Read, Scoped, Private) State;
    get DEPOSIT => deposits::get_deposit (Read, Open, Public) Current;
    get DIRECT => deposits::get_direct_instructions (Read, Scoped, Signed) History;
    get DIRECT_RECALLS => deposits::get_direct_recalls (Read, Scoped, Signed) History;
    get CHANNELS => interbank::list_interbank_channels (Read, Scoped, Private) State;
    get BUNDLES => interbank::list_interbank_bundles (Read, Scoped, Private) State;
    get fx::QUOTES => quotes::list_quotes (Read, Scoped, Private) State;
    get firm_quote::QUOTE_STATUS => quotes::get_quote_status (Read, Open, Private) State;
    get policy::HOLDERS => assets::get_holder (Read, OfQuery(&["account"]), Signed) State;
    get distribution::DISTRIBUTIONS => assets::get_distribution (Read, Scoped, Signed) State;
    get policy::ATTESTERS => assets::get_attesters (Read, Open, Private) State;
    get policy::RESERVATIONS => assets::list_reserved_units (Read, Scoped, Signed) State;
    get entitlement::DISTRIBUTION_FUNDING => entitlements::get_funding (Read, Open, Private) State;
    get entitlement::CLAIMS => entitlements::list_claims (Read, OfQuery(&["account"]), Signed) State;
    get CONSENTS => authority::list_consents (Read, OfQuery(&["account"]), Signed) State;
    get SUCCESSORS => authority::list_successors (Read, Open, Private) State;
    get KYC => kyc::get_kyc (Read, Scoped, Signed) State;
    get sealed::SEALING_KEYS => kyc::list_sealing_keys (Read, Open, Public) State;
    get GATEWAY => gateway::get_gateway (Read, Open, Public) Nothing;
    post PAYEES => gateway::add_payee (Submit, Scoped, Private) State;
    get PAYEES => gateway::get_payee (Submit, OfQuery(&["payer"]), Signed) State;
    get OUTBOUND => gateway::get_outbound (Read, Scoped, Signed) State;
    post OUTBOUND_QUERY => gateway::query_outbound (Read, Scoped, Private) State;
    get OUTBOUND_PROOF => gateway::prove_outbound (Read, Scoped, Signed) State;
    get routes::RECORDS => records::get_record (Read, Open, Private) State;
    get routes::EVENTS => events::stream_events (Read, Scoped, Signed) Stream;
    get routes::GENESIS => openapi::get_genesis (Read, Everybody, Private) Nothing;
    get openapi::OPENAPI => openapi::get_openapi (Read, Open, Public) Nothing;
    get health::METRICS => health::get_metrics (Monitor, Open, Private) Nothing;
    get health::LIVE => health::get_live (Monitor, Open, Private) Nothing;
    get health::READY => health::get_ready (Monitor, Open, Private) Nothing;
    get health::SERVING => health::get_serving (Monitor, Open, Private) Nothing;
}

fn rule_of(method: &Method, route: &str) -> Option<Rule> {
    declaration_of(method, route).map(|(rule, _)| rule)
}

fn declaration_of(method: &Method, route: &str) -> Option<(Rule, Need)> {
    let method = if method == Method::HEAD { "get" } else { method.as_str() };
    let routed = ROUTED.iter().find(|(own, path, ..)| *path == route && own.eq_ignore_ascii_case(method));
    let page = || pages::is_page(route).then_some((Rule(Read, Open, Public), Need::Nothing));
    routed.map(|(.., need, rule)| (*rule, *need)).or_else(page)
}

/// The API of a running node, for loopback hosts only.
pub fn router(shared: Arc<NodeContext>) -> Router {
    router_for(Arc::new(Api::new(shared, Arc::default())), Listener::Local, Hosts::loopback())
}

pub(crate) fn router_for(api: Arc<Api>, listener: Listener, hosts: Hosts) -> Router {
    let access = api.access.clone();
    let gate = Arc::new(Gate::new(access.clone(), listener, api.shared.clone(), rule_of));
    let declarations: Declarations = declaration_of;
    let admit = from_fn_with_state((api.clone(), gate, declarations), freshness::admit);
    let (members, bodies) = (other_ledgers::Members::new(api.clone(), listener), body_budget::Bodies::default());
    // A browser cannot send a token with its request for a page: the page asks for one once it is loaded.
    let (admitted, open) = match listener {
        Listener::Protected => (routed(), pages::routes(&access.brand)),
        _ => {
            let previews = from_fn_with_state(api.clone(), previews::describe_gift);
            (routed().merge(pages::routes::<RouterState>(&access.brand).route_layer(previews)), Router::new())
        }
    };
    let outermost = from_fn(move |request: Request, next: Next| {
        let (members, bodies) = (members.clone(), bodies.clone());
        let repair = move |request| pages::repair_link(request, next);
        let guard = move |request| guard::guard(hosts, bodies, request, repair);
        observe(access.clone(), listener, request, move |request| other_ledgers::connect(members, request, guard))
    });
    with_fallbacks(admitted.with_state(RouterState(api))).layer(admit).merge(open).layer(outermost)
}

/// Puts problems where no route is.
pub(crate) fn with_fallbacks(routes: Router) -> Router {
    routes.fallback(answering(guard::no_such_path)).method_not_allowed_fallback(answering(guard::no_such_method))
}

pub(crate) fn guarded(routes: Router, hosts: Hosts) -> Router {
    let bodies = body_budget::Bodies::default();
    routes.layer(from_fn(move |request: Request, next: Next| guard::guard(hosts, bodies.clone(), request, next)))
}
