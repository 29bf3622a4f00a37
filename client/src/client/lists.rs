//! Lists that a node gives in pages, read to their ends.

use super::{Client, ClientError, with_query};
use serde::de::DeserializeOwned;
use syndic_api_schema::account::Balances;
use syndic_api_schema::asset::AssetList;
use syndic_api_schema::governance::{Proposal, ProposalList};
use syndic_api_schema::routes::{self, path};
use syndic_api_schema::voucher::VoucherList;

/// More than any state fills.
const PAGES_MAX: usize = 100_000;

impl Client {
    /// What an account holds. Beyond a thousand holdings, some may be of a later height than the answer says.
    ///
    /// # Errors
    /// No answer, or no such account.
    pub async fn balances(&self, account: &str) -> Result<Balances, ClientError> {
        let route = path(routes::ACCOUNT_BALANCES, account);
        let mut all =
            self.all_pages(&route, "after", |page: &mut Balances| (&mut page.balances, &mut page.next)).await?;
        all.balances.sort_by(|left, right| left.asset.cmp(&right.asset));
        Ok(all)
    }

    /// All assets.
    ///
    /// # Errors
    /// No answer.
    pub async fn assets(&self) -> Result<AssetList, ClientError> {
        let route = routes::ASSETS;
        let mut all = self.all_pages(route, "after", |page: &mut AssetList| (&mut page.assets, &mut page.next)).await?;
        all.assets.sort_by(|left, right| left.asset.cmp(&right.asset));
        Ok(all)
    }

    /// All kinds of vouchers.
    ///
    /// # Errors
    /// No answer.
    pub async fn vouchers(&self) -> Result<VoucherList, ClientError> {
        let route = routes::VOUCHERS;
        let mut all =
            self.all_pages(route, "after", |page: &mut VoucherList| (&mut page.vouchers, &mut page.next)).await?;
        all.vouchers.sort_by(|left, right| left.asset.cmp(&right.asset));
        Ok(all)
    }

    /// All proposals to change the consortium, newest first.
    ///
    /// # Errors
    /// No answer.
    pub async fn proposals(&self) -> Result<ProposalList, ClientError> {
        self.all_pages(routes::PROPOSALS, "before", |page: &mut ProposalList| (&mut page.proposals, &mut page.next))
            .await
    }

    /// The proposal that a transaction made, looked for from the newest on.
    ///
    /// # Errors
    /// No answer.
    pub async fn proposal_of(&self, transaction: &str) -> Result<Option<Proposal>, ClientError> {
        let mut before: Option<String> = None;
        for _ in 0..PAGES_MAX {
            let page: ProposalList = self.get(&with_query(routes::PROPOSALS, &[("before", before.as_deref())])).await?;
            let found = page.proposals.into_iter().find(|proposal| proposal.transaction == transaction);
            before = page.next;
            if found.is_some() || before.is_none() {
                return Ok(found);
            }
        }
        Err(self.unreadable("the list has too many pages"))
    }

    /// The first page with the entries of all others; `parts` are a page's entries, and the cursor that leads to the next.
    async fn all_pages<P: DeserializeOwned, T>(
        &self,
        route: &str,
        cursor: &str,
        parts: fn(&mut P) -> (&mut Vec<T>, &mut Option<String>),
    ) -> Result<P, ClientError> {
        let mut all: P = self.get(route).await?;
        for _ in 0..PAGES_MAX {
            let (entries, next) = parts(&mut all);
            let Some(from) = next.take() else { return Ok(all) };
            let mut page: P = self.get(&with_query(route, &[(cursor, Some(&from))])).await?;
            let (more, further) = parts(&mut page);
            entries.append(more);
            *next = further.take();
        }
        Err(self.unreadable("the list has too many pages"))
    }
}
