//! The route table, and one module of handlers for each resource.

pub(crate) mod accounts;
pub(crate) mod assets;
pub(crate) mod auctions;
pub(crate) mod audit;
pub(crate) mod audit_history;
pub(crate) mod blocks;
pub(crate) mod elections;
pub(crate) mod events;
pub(crate) mod gifts;
pub(crate) mod health;
pub(crate) mod holds;
pub(crate) mod institutions;
pub mod metrics;
pub(crate) mod offers;
pub(crate) mod openapi;
pub(crate) mod orders;
pub(crate) mod pages;
pub(crate) mod paid_orders;
pub(crate) mod payment_requests;
pub(crate) mod proofs;
pub(crate) mod proposals;
pub(crate) mod records;
pub(crate) mod status;
pub(crate) mod transactions;
pub(crate) mod validators;
pub(crate) mod vouchers;

use crate::query::Api;
use crate::server::body_budget;
use crate::server::guard::{self, Hosts};
use axum::Router;
use axum::middleware::from_fn_with_state;
use std::sync::Arc;
use syndic_api_schema::families::hold;
use syndic_api_schema::problem::Problem;
use syndic_api_schema::routes;
use syndic_node_core::context::Shared;

macro_rules! routed {
    ($($method:ident $path:expr => $module:ident::$handler:ident;)*) => {
        /// The OpenAPI description of every route.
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

        /// Method and path of every route.
        #[cfg(test)]
        pub(crate) const ROUTED: &[(&str, &str)] = &[$((stringify!($method), $path),)*];

        fn routed() -> Router<Arc<Api>> {
            Router::new()$(.route($path, axum::routing::$method($module::$handler)))*
        }
    };
}

routed! {
    get routes::STATUS => status::get_status;
    post routes::TRANSACTIONS => transactions::submit_transaction;
    post routes::TRANSACTIONS_BATCH => transactions::submit_batch;
    post routes::TRANSACTIONS_QUERY => transactions::query_transactions;
    post routes::TRANSACTIONS_PREPARE => transactions::prepare_transaction;
    get routes::TRANSACTION => transactions::get_transaction;
    get routes::ACCOUNTS => accounts::list_accounts;
    get routes::ACCOUNT => accounts::get_account;
    get routes::ACCOUNT_BALANCES => accounts::get_balances;
    get routes::ACCOUNT_HISTORY => accounts::get_history;
    get routes::ACCOUNT_ORDERS => paid_orders::list_paid_orders;
    get routes::ASSETS => assets::list_assets;
    get routes::ASSET => assets::get_asset;
    get routes::INSTITUTIONS => institutions::list_institutions;
    get routes::PROPOSALS => proposals::list_proposals;
    post routes::PROPOSALS_TRIAL => proposals::try_proposal;
    get routes::PROPOSAL => proposals::get_proposal;
    get routes::PARAMETERS => proposals::get_parameters;
    get routes::BLOCKS => blocks::list_blocks;
    get routes::BLOCK => blocks::get_block;
    get routes::VALIDATORS => validators::list_validators;
    get routes::ELECTION => elections::hold_election;
    get routes::PROOF_BALANCE => proofs::prove_balance;
    get routes::PROOF_RECEIPT => proofs::prove_receipt;
    get routes::PROOF_STEPS => proofs::list_steps;
    get routes::AUDIT => audit::get_audit;
    get routes::ORDERS => orders::get_order;
    post routes::ORDERS_QUERY => orders::query_orders;
    get routes::GIFT => gifts::get_gift;
    get routes::OFFERS => offers::list_offers;
    get routes::OFFER => offers::get_offer;
    get routes::VOUCHERS => vouchers::list_vouchers;
    get routes::VOUCHER => vouchers::get_voucher;
    get routes::REQUESTS => payment_requests::list_requests;
    get routes::REQUEST => payment_requests::get_request;
    get routes::SHOWN => vouchers::get_shown;
    get routes::AUCTIONS => auctions::list_auctions;
    get routes::AUCTION => auctions::get_auction;
    get hold::HOLDS => holds::list_holds;
    get hold::HOLD => holds::get_hold;
    get routes::RECORDS => records::get_record;
    get routes::EVENTS => events::stream_events;
    get routes::GENESIS => openapi::get_genesis;
    get openapi::OPENAPI => openapi::get_openapi;
    get health::METRICS => health::get_metrics;
    get health::LIVE => health::get_live;
    get health::READY => health::get_ready;
}

/// The API of a running node, for loopback hosts only.
pub fn router(shared: Arc<Shared>) -> Router {
    router_for(shared, Hosts::loopback())
}

pub(crate) fn router_for(shared: Arc<Shared>, hosts: Hosts) -> Router {
    guarded(routed().merge(pages::routes()).with_state(Arc::new(Api::new(shared))), hosts)
}

/// Puts the guard around routes, and problems where no route is.
pub(crate) fn guarded(routes: Router, hosts: Hosts) -> Router {
    routes
        .fallback(guard::no_such_path)
        .method_not_allowed_fallback(guard::no_such_method)
        .layer(from_fn_with_state((hosts, body_budget::Bodies::default()), guard::guard))
}
