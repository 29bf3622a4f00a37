//! Lists that a node gives in pages, read to their ends.

use super::{Client, ClientError};
use syndic_api_schema::account::Balances;
use syndic_api_schema::asset::AssetList;
use syndic_api_schema::governance::{Proposal, ProposalList};
use syndic_api_schema::routes::{self, path};
use syndic_api_schema::voucher::VoucherList;

impl Client {
    /// What an account holds. Beyond a thousand holdings, some may be of a later height than the answer says.
    ///
    /// # Errors
    /// No answer, or no such account.
    pub async fn balances(&self, account: &str) -> Result<Balances, ClientError> {
        let route = path(routes::ACCOUNT_BALANCES, account);
        let mut all: Balances = self.pages(&route, &()).all().await?;
        self.check_account(account, &all.account)?;
        all.balances.sort_by(|left, right| left.asset.cmp(&right.asset));
        Ok(all)
    }

    /// All assets.
    ///
    /// # Errors
    /// No answer.
    pub async fn assets(&self) -> Result<AssetList, ClientError> {
        let mut all: AssetList = self.pages(routes::ASSETS, &()).all().await?;
        all.assets.sort_by(|left, right| left.asset.cmp(&right.asset));
        Ok(all)
    }

    /// All kinds of vouchers.
    ///
    /// # Errors
    /// No answer.
    pub async fn vouchers(&self) -> Result<VoucherList, ClientError> {
        let mut all: VoucherList = self.pages(routes::VOUCHERS, &()).all().await?;
        all.vouchers.sort_by(|left, right| left.asset.cmp(&right.asset));
        Ok(all)
    }

    /// All proposals to change the consortium, newest first.
    ///
    /// # Errors
    /// No answer.
    pub async fn proposals(&self) -> Result<ProposalList, ClientError> {
        self.pages(routes::PROPOSALS, &()).all().await
    }

    /// The proposal that a transaction made, looked for from the newest on.
    ///
    /// # Errors
    /// No answer.
    pub async fn proposal_of(&self, transaction: &str) -> Result<Option<Proposal>, ClientError> {
        let mut pages = self.pages::<ProposalList>(routes::PROPOSALS, &());
        while let Some(page) = pages.next().await? {
            if let Some(found) = page.proposals.into_iter().find(|proposal| proposal.transaction == transaction) {
                return Ok(Some(found));
            }
        }
        Ok(None)
    }
}
