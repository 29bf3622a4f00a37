//! Assets.

use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::{Arguments, Segment};
use axum::Json;
use axum::extract::State;
use std::cmp::Reverse;
use std::sync::Arc;
use syndic_api_schema::asset::{Asset, AssetHolder, AssetHolders, AssetHoldersQuery, AssetKind, AssetList};
use syndic_api_schema::families::distribution::{DISTRIBUTIONS, Distribution, DistributionQuery};
use syndic_api_schema::families::policy::{
    ATTESTERS, Attesters, AttestersQuery, HOLDERS, Holder, HolderQuery, PointLot, RESERVATIONS, ReservationPage,
    ReservationsQuery, ReservedUnits, entry_name,
};
use syndic_api_schema::mirror::Written;
use syndic_api_schema::number::Whole;
use syndic_api_schema::page::AfterQuery;
use syndic_api_schema::routes;
use syndic_api_schema::text::AccountText;
use syndic_service::access::caller::{Caller, forbidden};
use syndic_service::failure::{Failure, parsed, unreadable};
use syndic_service::state::ledger_view::LedgerView;
use syndic_service::state::pagination::page_limit;
use syndic_service::state::pagination::{self, PageLimit, key_cursor, scan_prefixes};
use syndic_service::state::top_k::TopK;
use syndic_storage::StatePrefix;
use syndic_types::account::AccountId;
use syndic_types::asset::{AssetCode, Power};
use syndic_types::families::{distribution, policy};
use syndic_types::instruction::Actor;
use syndic_types::state::{AssetState, KeyPrefix, StateKey, StateValue};

/// The most entries of each kind that a page of reserved units reads. Agreements and contracts are large.
const RESERVATIONS_READ_MAX: usize = 10_000;

/// Lists the assets.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::ASSETS,
    tag = "assets",
    params(AfterQuery),
    responses((status = 200, description = "Up to 1000 assets.", body = AssetList), Problems)
))]
pub(crate) async fn list_assets(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<AfterQuery>,
) -> Result<Json<AssetList>, Failure> {
    let read = move |api: &Api| {
        let (found, next) =
            pagination::by_asset(&api.shared.store.snapshot()?, StatePrefix::Assets, StateKey::Asset, &query)?;
        let mut assets = Vec::new();
        for entry in found {
            if let (code, StateValue::Asset(state)) = entry {
                assets.push(asset(api, code, &state)?);
            }
        }
        Ok(AssetList { assets, next })
    };
    api.long_read(read).await.map(Json)
}

/// Returns an asset.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::ASSET,
    tag = "assets",
    params(("asset" = String, Path, description = "The asset's code, such as `CZK`.")),
    responses((status = 200, description = "The asset.", body = Asset), Problems)
))]
pub(crate) async fn get_asset(State(api): State<Arc<Api>>, Segment(code): Segment) -> Result<Json<Asset>, Failure> {
    let code: AssetCode = parsed("asset", &code)?;
    match api.shared.store.state(&StateKey::Asset(code))? {
        Some(StateValue::Asset(state)) => asset(&api, code, &state).map(Json),
        _ => Err(Failure::not_found(format!("there is no asset {code}")).with_instance(code)),
    }
}

/// Returns whether an account is on an asset's allow-list, and when its points expire.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = HOLDERS,
    tag = "assets",
    params(HolderQuery),
    responses((status = 200, description = "What the policy records of the account.", body = Holder), Problems)
))]
pub(crate) async fn get_holder(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<HolderQuery>,
) -> Result<Json<Holder>, Failure> {
    let read = move |api: &Api| {
        let holder = match policy_entry(api, policy::Key::Holder(query.asset.0, query.account.0))? {
            Some(policy::State::Holder(holder)) => holder,
            _ => policy::Holder::default(),
        };
        let lots = holder
            .lots
            .iter()
            .map(|(expires, amount)| PointLot { amount: Whole(amount.get()), expires: Whole(expires.get()) });
        Ok(Holder { is_allowed: holder.is_allowed, lots: lots.collect() })
    };
    api.long_read(read).await.map(Json)
}

/// Returns the dividend, coupons or redemption that is announced for a security.
///
/// The public listener shows it only to its payer and to the staff of its own bank.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = DISTRIBUTIONS,
    tag = "assets",
    params(DistributionQuery),
    responses((status = 200, description = "The distribution.", body = Distribution), Problems)
))]
pub(crate) async fn get_distribution(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<DistributionQuery>,
) -> Result<Json<Distribution>, Failure> {
    let (asset, is_visitor) = (query.asset.0, caller.role.is_none());
    let read = move |api: &Api| match api.shared.store.state(&StateKey::Distribution(distribution::Key(asset)))? {
        Some(StateValue::Distribution(state)) if !is_visitor || caller.scope.has(state.terms.payer) => {
            Ok(Written::of(&*state))
        }
        _ if is_visitor => Err(forbidden(format!("the account that signed this read pays no distribution of {asset}"))),
        _ => Err(Failure::not_found(format!("no distribution of {asset} is announced"))),
    };
    api.long_read(read).await.map(Json)
}

/// Lists the largest holders of an asset.
///
/// A credential sees only its own accounts. The node reads all balances for this, so it is slow on a large ledger.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::ASSET_HOLDERS,
    tag = "assets",
    params(("asset" = String, Path, description = "The asset's code, such as `CZK`."), AssetHoldersQuery),
    responses((status = 200, description = "The largest holders.", body = AssetHolders), Problems)
))]
pub(crate) async fn list_holders(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Segment(code): Segment,
    Arguments(query): Arguments<AssetHoldersQuery>,
) -> Result<Json<AssetHolders>, Failure> {
    let code: AssetCode = parsed("asset", &code)?;
    let read = move |api: &Api| {
        api.decimals_of(code).ok_or_else(|| Failure::not_found(format!("there is no asset {code}")))?;
        let mut largest = TopK::new(page_limit(query.limit), |holder: &(Reverse<u64>, AccountId)| *holder);
        let (snapshot, mut count) = (api.shared.store.snapshot()?, 0);
        for entry in snapshot.scan(StatePrefix::Holdings, None)? {
            let (StateKey::Holding(account, asset), StateValue::Holding(holding)) = entry? else { continue };
            let balance = holding.available.get().saturating_add(holding.held.get());
            if asset == code && balance > 0 && caller.scope.has(account) {
                largest.add((Reverse(balance), account));
                count += 1;
            }
        }
        let holder = |(Reverse(balance), account)| {
            Ok(AssetHolder { account: AccountText(account), label: api.label_of(account)?, balance: Whole(balance) })
        };
        let holders = largest.into_vec().into_iter().map(holder).collect::<Result<_, Failure>>()?;
        Ok(AssetHolders { holders, count: Whole(count) })
    };
    api.scan(read).await.map(Json)
}

/// Returns the institutions whose customer checks count for an asset.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = ATTESTERS,
    tag = "assets",
    params(AttestersQuery),
    responses((status = 200, description = "The trusted institutions.", body = Attesters), Problems)
))]
pub(crate) async fn get_attesters(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<AttestersQuery>,
) -> Result<Json<Attesters>, Failure> {
    let read = move |api: &Api| {
        let code = query.asset.0;
        api.decimals_of(code).ok_or_else(|| Failure::not_found(format!("there is no asset {code}")))?;
        let attesters = match policy_entry(api, policy::Key::Attesters(code))? {
            Some(policy::State::Attesters(trusted)) => Some(trusted.iter().map(ToString::to_string).collect()),
            _ => None,
        };
        Ok(Attesters { attesters })
    };
    api.long_read(read).await.map(Json)
}

/// Lists the holds, offers, agreements and other entries that reserve an account's units of an asset.
///
/// The scope must have the account or, for an asset with claw-back, the issuer or its successor. All reservations are read
/// through, so a page can be empty although more follow.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = RESERVATIONS,
    tag = "assets",
    params(ReservationsQuery),
    responses((status = 200, description = "A page of reserved units.", body = ReservationPage), Problems)
))]
pub(crate) async fn list_reserved_units(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<ReservationsQuery>,
) -> Result<Json<ReservationPage>, Failure> {
    let read = move |api: &Api| {
        let (view, account, code) = (LedgerView::of(api)?, query.account.0, query.asset.0);
        if !can_claw_back(api, &view, &caller, code)? {
            caller.scope.check(Actor::Account(account))?;
        }
        // A waiting principal reserves funds too, although no node releases it.
        let mut prefixes = syndic_ledger::reservation_prefixes();
        prefixes.retain(|prefix| !prefix.as_bytes().starts_with(KeyPrefix::Entitlement.as_bytes()));
        prefixes.push(KeyPrefix::Entitlement);
        // These have deadlines and can be many, but reserve nothing.
        prefixes.retain(|prefix| ![KeyPrefix::Policy, KeyPrefix::StandingOrder, KeyPrefix::Approvals].contains(prefix));
        let limit = PageLimit { listed: page_limit(query.limit), read: RESERVATIONS_READ_MAX };
        let (reservations, next) =
            scan_prefixes(&view.snapshot, &prefixes, query.after.as_deref(), limit, |key, value| {
                let own =
                    syndic_ledger::reserved_by(&value).into_iter().filter(|own| (own.0, own.1) == (account, code));
                let amount = own.fold(0_u64, |sum, (.., amount)| sum.saturating_add(amount.get()));
                (amount > 0).then(|| ReservedUnits {
                    entry: key_cursor(&key),
                    name: syndic_ledger::reservation(&key, &value).map_or_else(|| entry_name(&key), |open| open.name),
                    amount: Whole(amount),
                })
            })?;
        Ok(ReservationPage { reservations, next })
    };
    api.scan(read).await.map(Json)
}

/// Whether an asset has claw-back, and the caller's scope has its issuer or the issuer's successor.
fn can_claw_back(api: &Api, view: &LedgerView<'_>, caller: &Caller, code: AssetCode) -> Result<bool, Failure> {
    let Some(StateValue::Asset(state)) = view.snapshot.get(&StateKey::Asset(code))? else { return Ok(false) };
    let Some(policy::State::Policy(own)) = policy_entry(api, policy::Key::Policy(code))? else { return Ok(false) };
    let administrator = syndic_ledger::administrator(view, state.issuer).map_err(unreadable)?;
    let mut issuers = administrator.into_iter().chain([state.issuer]);
    Ok(own.terms.can_claw_back && issuers.any(|issuer| caller.scope.covers(Actor::Institution(issuer))))
}

fn policy_entry(api: &Api, key: policy::Key) -> Result<Option<policy::State>, Failure> {
    Ok(if let Some(StateValue::Policy(state)) = api.shared.store.state(&StateKey::Policy(key))? {
        Some(*state)
    } else {
        None
    })
}

fn asset(api: &Api, code: AssetCode, state: &AssetState) -> Result<Asset, Failure> {
    let policy = match policy_entry(api, policy::Key::Policy(code))? {
        Some(policy::State::Policy(own)) => Some(Written::of(&own)),
        _ => None,
    };
    Ok(Asset {
        asset: code.to_string(),
        issuer: state.issuer.to_string(),
        kind: AssetKind::from(state.kind),
        decimals: state.decimals,
        name: state.name.to_string(),
        supply: Whole(state.supply.get()),
        supply_max: state.supply_max.map(|max| Whole(max.get())),
        can_freeze: state.powers.freeze == Power::Now,
        policy,
    })
}
