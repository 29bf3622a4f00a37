//! The accounts of an institution whose standing orders, approval requests, stored files or claims may need attention.

use crate::Service;
use crate::access::caller::Caller;
use crate::failure::{Failure, parsed};
use crate::state::pagination::{PageLimit, scan_prefixes};
use crate::statuses::stored_files::as_file;
use std::sync::Arc;
use syndic_api_schema::open_item::{LAST_DATES, OpenItem, OpenItemKind, OpenItemPage, OpenItemsQuery};
use syndic_api_schema::text::AccountText;
use syndic_types::account::AccountId;
use syndic_types::families::payout::FileStatus;
use syndic_types::families::{approvals, entitlement};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// The tags of `Actor::Account`, `payout::Key::File` and `entitlement::Key::Claim`.
const ACCOUNT_TAG: u8 = 0;
pub(crate) const FILES_TAG: u8 = 4;
const CLAIMS_TAG: u8 = 3;

/// Lists the accounts of an institution that have a standing order near its end, an approval request or a stored file that has
/// not run, or an unpaid claim.
pub async fn list_open_items(
    service: Arc<Service>,
    caller: Caller,
    query: OpenItemsQuery,
) -> Result<OpenItemPage, Failure> {
    let code: InstitutionCode = parsed("institution", &query.institution)?;
    caller.scope.check(Actor::Institution(code))?;
    let read = move |service: &Service| {
        let snapshot = service.shared.store.snapshot()?;
        let after = query.after.as_deref();
        let (items, next) = scan_prefixes(&snapshot, &prefixes(code), after, PageLimit::SPARSE, |key, value| {
            open_item(key, value).map(|(account, kind)| OpenItem { account: AccountText(account), kind })
        })?;
        Ok(OpenItemPage { items, next })
    };
    service.scan(read).await
}

/// An account's encoding begins with that of its institution.
fn prefixes(code: InstitutionCode) -> [KeyPrefix; 4] {
    let kinds = [
        KeyPrefix::StandingOrder,
        KeyPrefix::Approvals.then(&ACCOUNT_TAG),
        KeyPrefix::Payout.then(&FILES_TAG),
        KeyPrefix::Entitlement.then(&CLAIMS_TAG),
    ];
    kinds.map(|kind| kind.then(&code))
}

fn open_item(key: StateKey, value: StateValue) -> Option<(AccountId, OpenItemKind)> {
    if let Some((order, _)) = syndic_ledger::standing_order_of(&value) {
        let is_ending =
            order.terms.count.is_some_and(|count| count > 1 && count.saturating_sub(order.next) < LAST_DATES);
        return is_ending.then_some((order.id.payer, OpenItemKind::StandingOrder));
    }
    match value {
        StateValue::Approvals(request) => {
            let Actor::Account(owner) = request.terms.owner else { return None };
            let has_ended = matches!(request.status, approvals::Status::Executed(_) | approvals::Status::Rejected(_));
            (!has_ended).then_some((owner, OpenItemKind::Approval))
        }
        StateValue::Entitlement(state) => {
            let entitlement::State::Claim(claim) = *state else { return None };
            Some((claim.id.account, OpenItemKind::Claim))
        }
        value => {
            let (id, file) = as_file(key, value)?;
            let has_ended = matches!(file.status, FileStatus::Completed | FileStatus::Cancelled);
            (!has_ended).then_some((id.payer, OpenItemKind::StoredFile))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::statuses::stored_files::files_of;
    use syndic_types::account::AccountNumber;
    use syndic_types::codec;
    use syndic_types::families::standing_order;
    use syndic_types::hash::Digest;

    #[test]
    fn the_prefixes_select_the_keys_of_one_institution() {
        let keys = |code: &str| {
            let account = AccountId { institution: code.parse().unwrap(), number: AccountNumber::parse("7").unwrap() };
            let request = approvals::Key { owner: Actor::Account(account), reference: Digest::ZERO };
            [
                codec::encode(&StateKey::StandingOrder(standing_order::Key(account, Digest::ZERO))),
                codec::encode(&StateKey::Approvals(request)),
                files_of(account).as_bytes().to_vec(),
            ]
        };
        for ((prefix, own), other) in prefixes("AB".parse().unwrap()).iter().zip(keys("AB")).zip(keys("ABC")) {
            assert!(own.starts_with(prefix.as_bytes()) && !other.starts_with(prefix.as_bytes()));
        }
    }
}
