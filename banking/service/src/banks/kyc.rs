//! Customer checks and sealing keys.

use crate::Service;
use crate::access::caller::Caller;
use crate::failure::Failure;
use std::sync::Arc;
use syndic_api_schema::families::kyc::{Kyc, KycConsent, KycQuery};
use syndic_api_schema::families::sealed::{SealingKeyList, SealingKeys};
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
pub async fn get_kyc(service: Arc<Service>, caller: Caller, query: KycQuery) -> Result<Kyc, Failure> {
    let read = move |service: &Service| {
        let snapshot = service.shared.store.snapshot()?;
        let account = query.account.0;
        let now = clock::now();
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
        service.account_state(account)?;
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
    service.long_read(read).await
}

/// Lists the keys to which payment details and customer documents are sealed.
pub async fn list_sealing_keys(service: Arc<Service>) -> Result<SealingKeyList, Failure> {
    let read = move |service: &Service| {
        let snapshot = service.shared.store.snapshot()?;
        let mut institutions = Vec::new();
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
    service.long_read(read).await
}
