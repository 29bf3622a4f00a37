//! A voucher's card: who owes it, which shops accept it, and the ledger's answer to whether it can be used.

use super::consent::consent;
use crate::Service;
use crate::access::caller::Caller;
use crate::failure::{Failure, unreadable};
use crate::objects::shops::public_name;
use crate::objects::vouchers::{asset_of, kind_of};
use crate::state::ledger_view::LedgerView;
use std::sync::Arc;
use syndic_api_schema::catalogue::{AvailabilityQuery, NamedShop, VoucherCard, VoucherObstacle, VoucherStatus};
use syndic_api_schema::families::idempotency::IdempotencyKeyText;
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::{AccountText, AssetText};
use syndic_api_schema::voucher::Shop;
use syndic_ledger::{Obstacle, voucher_availability};
use syndic_node_core::process::clock;
use syndic_storage::StateSnapshot;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::{Actor, PaymentId};
use syndic_types::numbers::Amount;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::voucher::Worth;

const fn named(obstacle: Obstacle) -> VoucherObstacle {
    match obstacle {
        Obstacle::NotYetValid => VoucherObstacle::NotYetValid,
        Obstacle::ShopUnavailable => VoucherObstacle::ShopUnavailable,
        Obstacle::HolderRestricted => VoucherObstacle::HolderRestricted,
        Obstacle::Expired => VoucherObstacle::Expired,
        Obstacle::BudgetSpent => VoucherObstacle::BudgetSpent,
        Obstacle::HolderLimit => VoucherObstacle::HolderLimit,
        Obstacle::ShopClosed => VoucherObstacle::ShopClosed,
        Obstacle::FundClosed => VoucherObstacle::FundClosed,
        _ => VoucherObstacle::FundCannotPay,
    }
}

/// Reads cards for one caller.
pub(super) struct Cards<'a> {
    pub(super) service: &'a Service,
    pub(super) view: &'a LedgerView<'a>,
    pub(super) caller: &'a Caller,
}

impl Cards<'_> {
    /// Any account can choose any label. Outside the scope, only a name that a bank has approved is shown.
    pub(super) fn shop(&self, account: AccountId) -> Result<Shop, Failure> {
        let label = if self.caller.scope.has(account) {
            self.service.label_of(account)?
        } else {
            public_name(self.service, account)?
        };
        Ok(Shop { account: account.to_string(), label })
    }

    pub(super) fn card(
        &self,
        asset: AssetCode,
        holder: Option<AccountId>,
        units: Amount,
    ) -> Result<VoucherCard, Failure> {
        let (kind, snapshot) = (kind_of(self.service, asset)?, &self.view.snapshot);
        let (state, fund) = (asset_of(self.service, asset)?, kind.terms.fund);
        let moment = self.service.shared.epoch().moment(clock::now().max(snapshot.head().timestamp));
        let found = voucher_availability(self.view, moment, asset, holder, units).map_err(unreadable)?;
        let found = found.ok_or_else(|| Failure::not_found(format!("{asset} is not a voucher")))?;
        let mut card =
            VoucherCard::new(AssetText(asset), state.name.to_string(), (&kind.terms).into(), self.shop(fund)?);
        card.decimals = state.decimals;
        card.currency_decimals = asset_of(self.service, kind.terms.currency)?.decimals;
        card.supply = Whole(state.supply.get());
        card.status = match found.obstacle {
            None => VoucherStatus::Now,
            Some(obstacle) if obstacle.is_final() => VoucherStatus::Never,
            Some(_) => VoucherStatus::Later,
        };
        card.obstacle = found.obstacle.or(found.limit).map(named);
        if self.caller.role.is_some() || self.caller.scope.has(fund) {
            card.redeemed = Some(Whole(kind.redeemed));
            card.paid = Some(Whole(kind.paid.get()));
        }
        for (account, obstacle) in found.shops {
            let mut shop = NamedShop::new(AccountText(account), self.shop(account)?.label);
            let said = (account != fund).then(|| consent(snapshot, account, asset)).transpose()?;
            shop.has_agreed = said.as_ref().is_none_or(|own| own.until.is_some());
            shop.agreed_until = said.as_ref().and_then(|own| own.until).map(|until| Whole(until.get()));
            let is_own = self.caller.scope.has(account);
            // Naming a stranger in some terms must not reveal whether its account is frozen.
            let is_private =
                |obstacle: &Obstacle| *obstacle == Obstacle::ShopUnavailable && !shop.has_agreed && !is_own;
            shop.obstacle = obstacle.filter(|own| !is_private(own)).map(named);
            if let Some(said) = said.filter(|_| is_own) {
                shop.agreement_key = said.agreement_key.map(IdempotencyKeyText);
                shop.withdrawal_key = said.withdrawal_key.map(IdempotencyKeyText);
            }
            card.shops.push(shop);
        }
        Ok(card)
    }

    /// The card of some units that are on sale. With them, the buyer may have more than one account can redeem.
    fn on_sale(&self, asset: AssetCode, buyer: Option<AccountId>, units: Amount) -> Result<VoucherCard, Failure> {
        let mut card = self.card(asset, buyer, units)?;
        let terms = kind_of(self.service, asset)?.terms;
        let Some(most) = terms.per_holder.filter(|_| terms.worth != Worth::Balance && buyer != Some(terms.fund)) else {
            return Ok(card);
        };
        let mut total = units;
        for key in
            buyer.into_iter().flat_map(|own| [StateKey::Holding(own, asset), StateKey::VoucherHolder(own, asset)])
        {
            total = total.saturating_add(match self.view.snapshot.get(&key)? {
                Some(StateValue::Holding(own)) => own.available.saturating_add(own.held.get()).get(),
                Some(StateValue::VoucherHolder(own)) => own.redeemed.into(),
                _ => 0,
            });
        }
        card.obstacle = card.obstacle.or((total.get() > most.into()).then_some(VoucherObstacle::HolderLimit));
        Ok(card)
    }
}

/// What an offer or an auction gives. Nobody reserves a wanted amount, which could therefore be chosen to
/// probe the fund's balance.
fn on_sale(snapshot: &StateSnapshot<'_>, id: PaymentId) -> Result<Vec<(AssetCode, Amount)>, Failure> {
    let legs: Vec<(AssetCode, Amount)> =
        match (snapshot.get(&StateKey::Offer(id))?, snapshot.get(&StateKey::Auction(id))?) {
            (Some(StateValue::Offer(state)), _) => {
                state.offer.give.iter().zip(&state.left).map(|(leg, left)| (leg.asset, *left)).collect()
            }
            (_, Some(StateValue::Auction(state))) if !state.is_settled => {
                vec![(state.auction.lot.asset, state.auction.lot.amount)]
            }
            (_, Some(_)) => Vec::new(),
            _ => return Err(Failure::not_found("sale: there is no such offer or auction").with_field("sale")),
        };
    Ok(legs)
}

fn units_of_sale(snapshot: &StateSnapshot<'_>, id: PaymentId, asset: AssetCode) -> Result<Amount, Failure> {
    Ok(on_sale(snapshot, id)?.into_iter().find(|(own, _)| *own == asset).map_or(Amount::ZERO, |(_, units)| units))
}

/// The cards of the vouchers that an offer or an auction gives. A buyer outside the caller's scope counts as any buyer.
pub(crate) async fn cards_on_sale(
    service: Arc<Service>,
    caller: Caller,
    sale: PaymentId,
    buyer: AccountId,
) -> Result<Vec<VoucherCard>, Failure> {
    let read = move |service: &Service| {
        let view = LedgerView::of(service)?;
        let is_known = caller.scope.has(buyer) && view.snapshot.get(&StateKey::Account(buyer))?.is_some();
        let mut cards = Vec::new();
        for (asset, units) in on_sale(&view.snapshot, sale)? {
            if view.snapshot.get(&StateKey::VoucherTerms(asset))?.is_some() {
                let reader = Cards { service, view: &view, caller: &caller };
                cards.push(reader.on_sale(asset, is_known.then_some(buyer), units)?);
            }
        }
        Ok(cards)
    };
    service.long_read(read).await
}

/// Says whether a voucher can be used, where, and why not.
pub async fn get_availability(
    service: Arc<Service>,
    caller: Caller,
    asset: AssetCode,
    query: AvailabilityQuery,
) -> Result<VoucherCard, Failure> {
    let holder = query.holder.map(|holder| holder.0);
    holder.map_or(Ok(()), |holder| caller.scope.check(Actor::Account(holder)))?;
    let read = move |service: &Service| {
        let view = LedgerView::of(service)?;
        let holding = holder.map(|holder| view.snapshot.get(&StateKey::Holding(holder, asset))).transpose()?.flatten();
        if let Some(holder) = holder
            && view.snapshot.get(&StateKey::Account(holder))?.is_none()
        {
            return Err(Failure::not_found(format!("holder: there is no account {holder}")).with_field("holder"));
        }
        let cards = Cards { service, view: &view, caller: &caller };
        match (query.sale, holding) {
            (Some(sale), _) => cards.on_sale(asset, holder, units_of_sale(&view.snapshot, sale.0, asset)?),
            (None, Some(StateValue::Holding(own))) => {
                cards.card(asset, holder, own.available.saturating_add(own.held.get()))
            }
            _ => cards.card(asset, holder, Amount::ZERO),
        }
    };
    service.long_read(read).await
}
