//! What cannot follow a customer to the private ledger: whatever a closure would end or strand, and all but free money.

use super::Move;
use crate::assets::AssetBook;
use crate::download::Download;
use crate::failure::{Exit, Failure, parse};
use crate::review::{self, Plan};
use crate::sending::visible;
use serde::Serialize;
use syndic_client::api::account::{AccountStatus, Balance};
use syndic_client::api::asset::AssetKind;
use syndic_client::api::families::entitlement::{CLAIMS, ClaimPage, ClaimsQuery};
use syndic_client::api::review::ALLOW_UNPAID;
use syndic_client::api::text::AccountText;
use syndic_client::routing::RouteError;
use syndic_rules::source::Source;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::Instruction;

/// The sources of outstanding payments under which the ledger refuses to close either party's account.
const BINDING_SOURCES: [&str; 3] = ["hold", "agreement", "payout"];

/// What an account has, sorted by what becomes of it. Each entry is a sentence for the operator.
#[derive(Debug, Default, Serialize)]
pub struct Obstacles {
    /// The balances that follow.
    pub moves: Vec<String>,
    /// What must be settled first.
    pub blocks: Vec<String>,
    /// What ends with the shared account, if the operator confirms that.
    pub ends: Vec<String>,
    /// The units that the holder gives up.
    pub burns: Vec<String>,
}

impl Obstacles {
    /// Whether the move may begin.
    pub fn verdict(&self, is_confirmed: bool) -> Result<(), Failure> {
        let (count, hint) = match (self.blocks.len(), self.ends.len()) {
            (0, ends) if ends == 0 || is_confirmed => return Ok(()),
            (0, ends) => (ends, "settle them, or add --allow-unpaid once the customer has agreed that they end"),
            (blocks, _) => (blocks, "settle those that block the move, and run the command again"),
        };
        let error = format!("{count} item(s) cannot follow the account; nothing was sent");
        Err(Failure::new(Exit::Refused, error).hint(hint).code("cannot_follow"))
    }
}

impl Move<'_> {
    /// Lists them, and changes nothing.
    pub async fn obstacles(&self) -> Result<Obstacles, Failure> {
        let (from, id, mut found) = (self.from, self.from.to_string(), Obstacles::default());
        let (source, book) = (Download(self.shared), AssetBook::load(self.shared).await?);
        if self.shared.account(&id).await?.status == AccountStatus::Frozen {
            found.blocks.push(format!("{from} is frozen"));
        }
        match source.key_recovery(from).await {
            Ok(_) => found.blocks.push(format!("its keys are being replaced: see `syndic key-recovery show {from}`")),
            Err(error) if error.status() == Some(404) => {}
            Err(error) => return Err(error.into()),
        }
        if source.clearings().await?.iter().flat_map(|own| &own.members).any(|own| own.forecast.account.0 == from) {
            found.blocks.push(format!("{from} is a settlement account"));
        }
        for asset in self.abandoned {
            if matches!(self.shared.asset(asset.as_str()).await?.kind, AssetKind::Currency) {
                return Err(Failure::usage(format!("--abandon: {asset} is money")).hint("transfer it instead"));
            }
        }
        for holding in self.shared.balances(&id).await?.balances {
            self.sort_holding(&holding, &book, &mut found).await?;
        }
        let query = ClaimsQuery { account: AccountText(from), after: None, limit: None };
        for claim in self.shared.pages::<ClaimPage>(CLAIMS, &query).all().await?.claims {
            let asset = claim.asset.0;
            found.blocks.push(format!("{asset} owes it money: run `syndic distribution claim {asset} {from}`"));
        }
        let instructions = vec![Instruction::AccountClose { account: from }];
        let plan = Plan { instructions, overrides: [ALLOW_UNPAID.to_owned()].into(), ..Plan::default() };
        for finding in review::findings(self.shared, &plan).await? {
            let is_binding = finding.values.get("source").is_some_and(|own| BINDING_SOURCES.contains(&own.as_str()));
            let list = if finding.stops() || is_binding { &mut found.blocks } else { &mut found.ends };
            list.push(review::text(&finding));
        }
        for request in self.shared.requests(&id).await?.requests {
            found.ends.push(format!("the payment request {} to {} is open", request.request, request.to));
        }
        Ok(found)
    }

    async fn sort_holding(&self, holding: &Balance, book: &AssetBook, found: &mut Obstacles) -> Result<(), Failure> {
        let (asset, bank) = (parse::<AssetCode>("asset", &holding.asset)?, self.from.institution);
        if holding.held.0 > 0 {
            let held = book.text(holding.held.0, &holding.asset);
            found.blocks.push(format!("{held} is reserved: end the hold, gift, offer or file that reserves it"));
        }
        if holding.available.0 == 0 {
            return Ok(());
        }
        let units = book.text(holding.available.0, &holding.asset);
        if self.abandoned.contains(&asset) {
            found.burns.push(units);
        } else if !matches!(self.shared.asset(&holding.asset).await?.kind, AssetKind::Currency) {
            found.blocks.push(format!("{units} is not money: spend or transfer it, or add --abandon {asset}"));
        } else if holding.frozen.is_some() {
            found.blocks.push(format!("{units} is frozen by its issuer"));
        } else if self.takes(asset).await? {
            found.moves.push(units);
        } else {
            found.blocks.push(format!("{bank} takes no deposits in {asset}: transfer or convert the {units}"));
        }
        Ok(())
    }

    /// Whether the bank is in a currency's clearing, and its private ledger has the currency.
    async fn takes(&self, asset: AssetCode) -> Result<bool, Failure> {
        let is_deposit = match self.shared.route(self.to, asset).await {
            Err(RouteError::Unsupported(_)) => false,
            route => route?.is_deposit(),
        };
        Ok(is_deposit && visible(self.private.asset(asset.as_str()).await)?.is_some())
    }
}
