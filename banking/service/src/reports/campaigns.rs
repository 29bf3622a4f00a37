//! A merchant's campaigns: its permission to run them, its pauses, and the redemptions.

use crate::Service;
use crate::failure::{Failure, unreadable};
use crate::history::content::BatchReader;
use crate::history::outcome::postings_of;
use crate::history::references::redeemed_by;
use crate::objects::accounts::read_place;
use crate::objects::vouchers;
use crate::state::pagination::page_limit;
use std::sync::Arc;
use syndic_api_schema::families::campaign::{CampaignGrant, Campaigns, CampaignsQuery};
use syndic_api_schema::number::Whole;
use syndic_api_schema::page::PAGE_LIMIT_MAX;
use syndic_api_schema::redemption::{Redemption, RedemptionPage, RedemptionsQuery};
use syndic_api_schema::text::{AccountText, AssetText, PublicKeyText};
use syndic_api_schema::voucher::ShownStatus;
use syndic_node_core::process::clock;
use syndic_storage::StatePrefix;
use syndic_types::account::AccountId;
use syndic_types::families::restricted_key::{Key, Permission};
use syndic_types::instruction::Actor;
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::receipt::Place;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};
use syndic_types::voucher::{Shown, ShownCode};

/// About how many of an account's transactions one page looks at.
const READ_MAX: usize = 5_000;

/// Returns a merchant's permission to run campaigns, and its paused campaigns.
pub async fn get_campaigns(service: Arc<Service>, query: CampaignsQuery) -> Result<Campaigns, Failure> {
    let account = query.account.0;
    let read = move |service: &Service| {
        let snapshot = service.shared.store.snapshot()?;
        let mut paused = Vec::new();
        let pauses = snapshot.scan(StatePrefix::Of(KeyPrefix::Campaign.then(&account)), None)?;
        for entry in pauses.take(PAGE_LIMIT_MAX as usize) {
            if let (StateKey::Campaign(key), _) = entry? {
                paused.push(AssetText(key.1));
            }
        }
        let accounts_sponsored = match snapshot.get(&StateKey::Sponsorship(account.institution))? {
            Some(StateValue::Sponsorship(sponsorship)) => sponsorship.accounts,
            _ => 0,
        };
        Ok(Campaigns { grant: grant_of(service, account)?, paused, accounts_sponsored })
    };
    service.long_read(read).await
}

fn grant_of(service: &Service, account: AccountId) -> Result<Option<CampaignGrant>, Failure> {
    let shop = service.shared.store.with_state(|state| syndic_ledger::valid_shop(state, account, clock::now()));
    if let Some(shop) = shop.map_err(unreadable)? {
        let asset_prefix = shop.asset_prefix.to_string();
        let until = Whole(shop.until.get());
        let key =
            service.account_state(account)?.keys.keys.iter().rev().max_by_key(|own| own.weight).map(|own| own.key);
        return Ok(key.map(|key| CampaignGrant { key: PublicKeyText(key), asset_prefix, until }));
    }
    let institution = Actor::Institution(account.institution);
    let operator =
        service.shared.store.with_state(|state| syndic_ledger::keys_digest(state, institution)).map_err(unreadable)?;
    for own in &service.account_state(account)?.keys.keys {
        let key = Key { owner: institution, key: own.key };
        if let Some(StateValue::RestrictedKey(state)) = service.shared.store.state(&StateKey::RestrictedKey(key))?
            && Some(state.granted_by) == operator
            && clock::now() < state.terms.until
            && state.terms.permissions.contains(&Permission::Campaign)
        {
            let asset_prefix = state.terms.asset_prefix.to_string();
            let until = Whole(state.terms.until.get());
            return Ok(Some(CampaignGrant { key: PublicKeyText(own.key), asset_prefix, until }));
        }
    }
    Ok(None)
}

/// Lists the redemptions that an account accepted or funded, newest first.
pub async fn list_redemptions(service: Arc<Service>, query: RedemptionsQuery) -> Result<RedemptionPage, Failure> {
    let before = query.before.as_deref().map(read_place).transpose()?.map(|(height, _)| height);
    service.scan(move |service| redemptions(service, &query, before)).await
}

/// A page ends at a block boundary.
fn redemptions(service: &Service, query: &RedemptionsQuery, before: Option<Height>) -> Result<RedemptionPage, Failure> {
    let store = service.indexed_store()?;
    let from = Timestamp::new(query.from.unwrap_or_default().0);
    let places = store.history(&query.account.0, before, READ_MAX)?;
    let mut batches = BatchReader::new(service);
    let mut redemptions = Vec::new();
    let mut next = None;
    for in_block in places.chunk_by(|one, other| one.0 == other.0) {
        let Some((height, _)) = in_block.first() else { continue };
        if redemptions.len() >= page_limit(query.limit) {
            return Ok(RedemptionPage { redemptions, next });
        }
        let executed = service.executed_block(*height)?;
        if executed.block.timestamp < from {
            return Ok(RedemptionPage { redemptions, next: None });
        }
        for (_, position) in in_block {
            let receipt = executed.receipt(*position)?;
            // Every redemption burns a voucher, so other transactions need not be read.
            if !postings_of(receipt).iter().any(|posting| posting.place == Place::Issue) {
                continue;
            }
            let location = store.transaction_location(&receipt.transaction)?;
            let signed = location.and_then(|at| batches.transaction(&receipt.transaction, &at));
            for instruction in signed.iter().flat_map(|signed| signed.content.instructions.iter().rev()) {
                if let Some((code, _)) = redeemed_by(instruction) {
                    redemptions.extend(redemption(service, query, code, executed.block.timestamp)?);
                }
            }
        }
        next = Some(height.to_string());
    }
    Ok(RedemptionPage { redemptions, next: next.filter(|_| places.len() >= READ_MAX) })
}

/// The redemption of a code at a time, if it is still retained and the query asks for it.
fn redemption(
    service: &Service,
    query: &RedemptionsQuery,
    code: ShownCode,
    at: Timestamp,
) -> Result<Option<Redemption>, Failure> {
    let Some(StateValue::Shown(state)) = service.shared.store.state(&StateKey::Shown(code))? else { return Ok(None) };
    let (status, found) = match state.shown {
        Shown::Redeemed(found) => (ShownStatus::Redeemed, found),
        Shown::Reversed(found) => (ShownStatus::Reversed, found),
        Shown::Open | Shown::Withdrawn => return Ok(None),
    };
    let terms = vouchers::kind_of(service, state.asset)?.terms;
    let is_wanted = found.at == at
        && [found.by, terms.fund].contains(&query.account.0)
        && query.asset.as_ref().is_none_or(|asset| asset.0 == state.asset)
        && query.sale.as_ref().is_none_or(|sale| sale == found.sale.as_str());
    if !is_wanted {
        return Ok(None);
    }
    Ok(Some(Redemption {
        code: PublicKeyText(code),
        status,
        asset: AssetText(state.asset),
        name: vouchers::asset_of(service, state.asset)?.name.to_string(),
        currency: AssetText(terms.currency),
        holder: AccountText(state.from),
        merchant: AccountText(found.by),
        spend: Whole(found.spend.get()),
        paid: Whole(found.paid.get()),
        sale: Some(found.sale.to_string()).filter(|sale| !sale.is_empty()),
        at: Whole(at.get()),
        reversible_until: Whole(at.saturating_add(terms.reversible).get()),
    }))
}
