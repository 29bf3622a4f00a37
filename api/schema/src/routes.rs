//! The paths of the API. A segment in braces is replaced by what it names ([`path`]).

/// State of the node ([`crate::status::Status`]).
pub const STATUS: &str = "/v1/status";
/// `POST`: submit one transaction ([`crate::transaction::SubmitRequest`] or its bytes).
pub const TRANSACTIONS: &str = "/v1/transactions";
/// `POST`: submit many ([`crate::transaction::BatchRequest`] or their bytes).
pub const TRANSACTIONS_BATCH: &str = "/v1/transactions/batch";
/// `POST`: the outcomes of many ([`crate::transaction::StatusesRequest`]).
pub const TRANSACTIONS_QUERY: &str = "/v1/transactions/query";
/// `POST`: what to sign ([`crate::prepare::PrepareRequest`]).
pub const TRANSACTIONS_PREPARE: &str = "/v1/transactions/prepare";
/// What became of a transaction ([`crate::transaction::TransactionStatus`]).
pub const TRANSACTION: &str = "/v1/transactions/{transaction}";
/// Accounts, in ascending order ([`crate::account::AccountPage`]).
pub const ACCOUNTS: &str = "/v1/accounts";
/// Which of up to 1000 accounts are missing, frozen or closed.
pub const ACCOUNTS_QUERY: &str = "/v1/accounts/query";
/// One account ([`crate::account::Account`]).
pub const ACCOUNT: &str = "/v1/accounts/{account}";
/// What an account holds ([`crate::account::Balances`]).
pub const ACCOUNT_BALANCES: &str = "/v1/accounts/{account}/balances";
/// What touched an account, newest first ([`crate::account::HistoryPage`]).
pub const ACCOUNT_HISTORY: &str = "/v1/accounts/{account}/history";
/// The orders that an account paid, newest first ([`crate::order::PaidOrderPage`]).
pub const ACCOUNT_ORDERS: &str = "/v1/accounts/{account}/orders";
/// All assets ([`crate::asset::AssetList`]).
pub const ASSETS: &str = "/v1/assets";
/// The largest holders of an asset.
pub const ASSET_HOLDERS: &str = "/v1/assets/{asset}/holders";
/// One asset ([`crate::asset::Asset`]).
pub const ASSET: &str = "/v1/assets/{asset}";
/// All institutions ([`crate::institution::InstitutionList`]).
pub const INSTITUTIONS: &str = "/v1/institutions";
/// Proposals to change the consortium, newest first ([`crate::governance::ProposalList`]).
pub const PROPOSALS: &str = "/v1/proposals";
/// `POST`: what changes would do, before they are proposed ([`crate::governance::TrialRequest`]).
pub const PROPOSALS_TRIAL: &str = "/v1/proposals/trial";
/// One of them ([`crate::governance::Proposal`]).
pub const PROPOSAL: &str = "/v1/proposals/{proposal}";
/// The consortium's parameters ([`crate::genesis_file::ParametersEntry`]).
pub const PARAMETERS: &str = "/v1/parameters";
/// Blocks, newest first ([`crate::block::BlockPage`]).
pub const BLOCKS: &str = "/v1/blocks";
/// One block by height, or `latest` ([`crate::block::BlockDetail`]).
pub const BLOCK: &str = "/v1/blocks/{height}";
/// The present validators ([`crate::validator::ValidatorList`]).
pub const VALIDATORS: &str = "/v1/validators";
/// The next election, held on trial ([`crate::election::TrialElection`]).
pub const ELECTION: &str = "/v1/election";
/// A proof of what an account holds ([`crate::proof::ProofDocument`]).
pub const PROOF_BALANCE: &str = "/v1/proofs/balance";
/// A proof of a transaction's receipt ([`crate::proof::ProofDocument`]).
pub const PROOF_RECEIPT: &str = "/v1/proofs/receipt";
/// The way from the validators of an epoch to the present ones ([`crate::proof::StepList`]).
pub const PROOF_STEPS: &str = "/v1/proofs/steps";
/// The whole state, added up ([`crate::audit::Audit`]).
pub const AUDIT: &str = "/v1/audit";
/// Whether an order key was used ([`crate::order::OrderState`]).
pub const ORDERS: &str = "/v1/orders";
/// `POST`: the same for many ([`crate::order::OrdersRequest`]).
pub const ORDERS_QUERY: &str = "/v1/orders/query";
/// One gift, by the public half of its link's key ([`crate::gift::Gift`]).
pub const GIFT: &str = "/v1/gifts/{gift}";
/// The open offers ([`crate::offer::OfferList`]).
pub const OFFERS: &str = "/v1/offers";
/// One offer ([`crate::offer::Offer`]).
pub const OFFER: &str = "/v1/offers/{offer}";
/// All kinds of vouchers ([`crate::voucher::VoucherList`]).
pub const VOUCHERS: &str = "/v1/vouchers";
/// One kind of voucher ([`crate::voucher::Voucher`]).
pub const VOUCHER: &str = "/v1/vouchers/{asset}";
/// The open auctions ([`crate::auction::AuctionList`]).
pub const AUCTIONS: &str = "/v1/auctions";
/// One auction ([`crate::auction::Auction`]).
pub const AUCTION: &str = "/v1/auctions/{auction}";
/// What an account asks for, or is asked for ([`crate::request::RequestList`]).
pub const REQUESTS: &str = "/v1/requests";
/// One payment request ([`crate::request::PaymentRequest`]).
pub const REQUEST: &str = "/v1/requests/{request}";
/// A voucher that was shown to a cashier ([`crate::voucher::ShownVoucher`]).
pub const SHOWN: &str = "/v1/shown/{code}";
/// A notarised document ([`crate::record::Record`]).
pub const RECORDS: &str = "/v1/records";
/// Server-sent events ([`crate::event::Event`]).
pub const EVENTS: &str = "/v1/events";
/// The readable genesis file, as `syndic genesis new` writes it.
pub const GENESIS: &str = "/v1/genesis";

/// A path with its one segment in braces replaced; what is not a letter, a digit or one of `-._~` is escaped.
pub fn path(route: &str, segment: &str) -> String {
    match (route.find('{'), route.find('}')) {
        (Some(open), Some(close)) => {
            let before = route.get(..open).unwrap_or_default();
            let after = route.get(close..).unwrap_or_default().trim_start_matches('}');
            format!("{before}{}{after}", escape(segment))
        }
        _ => route.to_owned(),
    }
}

/// Escapes a text for a path segment or a query value (RFC 3986, section 2.3).
pub fn escape(text: &str) -> String {
    let mut escaped = String::new();
    for byte in text.bytes() {
        if byte.is_ascii_alphanumeric() || b"-._~".contains(&byte) {
            escaped.push(char::from(byte));
        } else {
            escaped.push_str(&format!("%{byte:02X}"));
        }
    }
    escaped
}
