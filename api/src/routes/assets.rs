//! Assets.

use super::openapi::Problems;
use crate::query::Api;
use crate::query::pagination;
use crate::server::error::{Failure, parsed};
use crate::server::extract::{Arguments, Segment};
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::asset::{Asset, AssetKind, AssetList};
use syndic_api_schema::number::Whole;
use syndic_api_schema::page::AfterQuery;
use syndic_api_schema::routes;
use syndic_storage::StatePrefix;
use syndic_types::asset::{AssetCode, Power};
use syndic_types::state::{AssetState, StateKey, StateValue};

/// Lists the assets.
#[utoipa::path(
    get,
    path = routes::ASSETS,
    tag = "assets",
    params(AfterQuery),
    responses((status = 200, description = "Up to 1000 assets.", body = AssetList), Problems)
)]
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
                assets.push(asset(code, &state));
            }
        }
        Ok(AssetList { assets, next })
    };
    api.long_read(read).await.map(Json)
}

/// Returns an asset.
#[utoipa::path(
    get,
    path = routes::ASSET,
    tag = "assets",
    params(("asset" = String, Path, description = "The asset's code, such as `CZK`.")),
    responses((status = 200, description = "The asset.", body = Asset), Problems)
)]
pub(crate) async fn get_asset(State(api): State<Arc<Api>>, Segment(code): Segment) -> Result<Json<Asset>, Failure> {
    let code: AssetCode = parsed("asset", &code)?;
    match api.shared.store.state(&StateKey::Asset(code))? {
        Some(StateValue::Asset(state)) => Ok(Json(asset(code, &state))),
        _ => Err(Failure::not_found(format!("there is no asset {code}")).with_instance(code)),
    }
}

fn asset(code: AssetCode, state: &AssetState) -> Asset {
    Asset {
        asset: code.to_string(),
        issuer: state.issuer.to_string(),
        kind: AssetKind::from(state.kind),
        decimals: state.decimals,
        name: state.name.to_string(),
        supply: Whole(state.supply.get()),
        supply_max: state.supply_max.map(|max| Whole(max.get())),
        can_freeze: state.powers.freeze == Power::Now,
    }
}
