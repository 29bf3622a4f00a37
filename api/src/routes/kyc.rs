//! Customer checks and sealing keys.

use super::openapi::Problems;
use crate::access::caller::Caller;
use crate::query::Api;
use crate::server::error::Failure;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::kyc::{KYC, Kyc, KycConsent, KycQuery};
use syndic_api_schema::families::sealed::{SEALING_KEYS, SealingKeyList, SealingKeys};
use syndic_api_schema::mirror::Written;
use syndic_api_schema::text::{AccountText, InstitutionText};
use syndic_node_core::process::clock;
use syndic_storage::StatePrefix;
use syndic_types::families::kyc::{Key, State as Entry};
use syndic_types::instruction::Actor;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// The most consents that are read.
const CONSENTS_MAX: usize = 1_000;
/// The tag of `Key::Consent`.
const CONSENTS_TAG: u8 = 1;

/// Returns an account's customer check, and its holder's consents.
///
/// The credential of an account that a consent names may read it too, and sees only that consent.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = KYC,
    tag = "accounts",
    params(KycQuery),
    responses((status = 200, description = "The check.", body = Kyc), Problems)
))]
pub(crate) async fn get_kyc(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<KycQuery>,
) -> Result<Json<Kyc>, Failure> {
    let read = move |api: &Api| {
        let (snapshot, account, now) = (api.shared.store.snapshot()?, query.account.0, clock::now());
        let mut consents = Vec::new();
        for entry in
            snapshot.scan(StatePrefix::Of(KeyPrefix::Kyc.then(&CONSENTS_TAG).then(&account)), None)?.take(CONSENTS_MAX)
        {
            if let (StateKey::Kyc(Key::Consent(_, to)), StateValue::Kyc(state)) = entry?
                && let Entry::Consent(expires) = *state
                && now < expires
                && (caller.scope.has(account) || caller.scope.has(to))
            {
                consents.push(KycConsent { to: AccountText(to), expires: Written::of(&expires) });
            }
        }
        if consents.is_empty() {
            caller.scope.check(Actor::Account(account))?;
        }
        api.account_state(account)?;
        let check_of = |account| -> Result<_, Failure> {
            let Some(StateValue::Kyc(state)) = snapshot.get(&StateKey::Kyc(Key::Check(account)))? else {
                return Ok(None);
            };
            Ok(if let Entry::Check(check) = *state { Some(check) } else { None })
        };
        let check = check_of(account)?;
        let source = check.and_then(|check| check.relies_on).map(check_of).transpose()?.flatten();
        let level = check.map_or(0, |check| check.level_at(now, source.as_ref()));
        Ok(Kyc { account: query.account, level, check: Written::of(&check), consents })
    };
    api.long_read(read).await.map(Json)
}

/// Lists the keys to which payment details and customer documents are sealed.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = SEALING_KEYS,
    tag = "accounts",
    responses((status = 200, description = "The keys.", body = SealingKeyList), Problems)
))]
pub(crate) async fn list_sealing_keys(State(api): State<Arc<Api>>) -> Result<Json<SealingKeyList>, Failure> {
    let read = move |api: &Api| {
        let (snapshot, mut institutions) = (api.shared.store.snapshot()?, Vec::new());
        for entry in snapshot.scan(StatePrefix::Of(KeyPrefix::Sealed), None)? {
            if let (StateKey::Sealed(key), StateValue::Sealed(state)) = entry? {
                institutions.push(SealingKeys {
                    institution: InstitutionText(key.0),
                    key: Written::of(&state.key),
                    auditor: Written::of(&state.auditor),
                });
            }
        }
        Ok(SealingKeyList { institutions })
    };
    api.long_read(read).await.map(Json)
}
