//! Reading a list that a node serves in pages.

use super::{Client, ClientError};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};
use std::marker::PhantomData;
use syndic_api_schema::families::{
    agreement, authority, card, contract, direct, entitlement, fx, hold, interbank, mandate, payout, policy,
    restricted_key, rights, settlement, standing_order,
};
use syndic_api_schema::outstanding::OutstandingPage;
use syndic_api_schema::{account, approval_request, asset, booking, governance, order, payment_record, voucher};

/// More than any state fills. A node that never ends a list is an error, not an endless loop.
const PAGES_MAX: usize = 100_000;

/// One page of a list.
pub trait Page: DeserializeOwned {
    /// The query parameter that takes the cursor: `after` or `before`.
    const CURSOR: &'static str;

    /// The cursor of the following page; none on the last page.
    fn cursor(&self) -> Option<String>;

    /// Adds the entries of the following page, and takes over its cursor. Other fields keep the first page's values.
    fn append(&mut self, following: Self);
}

macro_rules! pages {
    ($($Page:ty: $entries:ident $cursor:literal,)*) => {$(
        impl Page for $Page {
            const CURSOR: &'static str = $cursor;

            fn cursor(&self) -> Option<String> {
                serde_json::json!(self.next).as_str().map(str::to_owned)
            }

            fn append(&mut self, following: Self) {
                self.$entries.extend(following.$entries);
                self.next = following.next;
            }
        }
    )*};
}

pages! {
    account::AccountPage: accounts "after",
    account::Balances: balances "after",
    agreement::AgreementPage: agreements "after",
    approval_request::ApprovalPage: requests "after",
    asset::AssetList: assets "after",
    authority::ConsentPage: consents "after",
    booking::BookingPage: bookings "after",
    booking::UnsealedBookingPage: bookings "after",
    card::CardPage: cards "after",
    contract::ContractPage: contracts "after",
    direct::views::DepositPage: deposits "after",
    entitlement::ClaimPage: claims "after",
    fx::QuotePage: quotes "after",
    governance::ProposalList: proposals "before",
    hold::HoldPage: holds "after",
    interbank::views::BundlePage: bundles "after",
    interbank::views::ChannelPage: channels "after",
    mandate::MandatePage: mandates "after",
    order::PaidOrderPage: orders "before",
    OutstandingPage: payments "after",
    payout::PayoutPage: payouts "after",
    payout::stored::StoredFilePage: files "after",
    payout::stored::StoredLinePage: lines "after",
    policy::ReservationPage: reservations "after",
    restricted_key::RestrictedKeyPage: keys "after",
    rights::ShopGrantPage: grants "after",
    settlement::views::ObligationPage: obligations "after",
    standing_order::StandingOrderPage: standing_orders "after",
    voucher::VoucherList: vouchers "after",
}

impl Page for payout::stored::IdentifiedLinePage {
    const CURSOR: &'static str = "after";

    fn cursor(&self) -> Option<String> {
        self.next.clone()
    }

    fn append(&mut self, following: Self) {
        self.lines.extend(following.lines);
        self.identities.extend(following.identities);
        self.mandates.extend(following.mandates);
        self.next = following.next;
    }
}

impl Page for payout::stored::DirectedFilePage {
    const CURSOR: &'static str = "after";

    fn cursor(&self) -> Option<String> {
        self.next.as_ref().map(|id| id.0.to_string())
    }

    fn append(&mut self, following: Self) {
        self.files.extend(following.files);
        self.debit_files.extend(following.debit_files);
        self.next = following.next;
    }
}

impl Page for syndic_api_schema::file_review::FileReview {
    const CURSOR: &'static str = "after";

    fn cursor(&self) -> Option<String> {
        self.next.clone()
    }

    fn append(&mut self, following: Self) {
        Self::append(self, following);
    }
}

impl Page for payment_record::PaymentPage {
    const CURSOR: &'static str = "after";

    fn cursor(&self) -> Option<String> {
        self.next.clone()
    }

    /// Also keeps what every page says is missing.
    fn append(&mut self, following: Self) {
        self.payments.extend(following.payments);
        self.incomplete.extend(following.incomplete);
        self.missing_through = following.missing_through.or(self.missing_through);
        self.next = following.next;
    }
}

/// The pages of one list, in order. Made by [`Client::pages`].
#[derive(Debug)]
pub struct Pages<'a, P> {
    client: &'a Client,
    route: &'a str,
    /// The query of the next request; none after the last page.
    query: Option<Map<String, Value>>,
    read: usize,
    page: PhantomData<fn() -> P>,
}

impl<P: Page> Pages<'_, P> {
    /// The next page; none after the last. After an error, the next call asks for the same page again.
    ///
    /// # Errors
    /// No answer, or a list without an end.
    pub async fn next(&mut self) -> Result<Option<P>, ClientError> {
        let Some(query) = &mut self.query else { return Ok(None) };
        if self.read >= PAGES_MAX {
            return Err(self.client.unreadable("the list has too many pages"));
        }
        let page: P = self.client.fetch(self.route, query).await?;
        self.read += 1;
        match page.cursor() {
            Some(cursor) => drop(query.insert(P::CURSOR.to_owned(), cursor.into())),
            None => self.query = None,
        }
        Ok(Some(page))
    }

    /// The remaining pages as one.
    ///
    /// # Errors
    /// As [`Self::next`], or no page remains.
    pub async fn all(mut self) -> Result<P, ClientError> {
        let mut all = self.next().await?.ok_or_else(|| self.client.unreadable("the list was already read"))?;
        while let Some(page) = self.next().await? {
            all.append(page);
        }
        Ok(all)
    }
}

impl Client {
    /// The pages of the list at `route`. `query` is the route's query type, or `()` for no parameters.
    pub fn pages<'a, P: Page>(&'a self, route: &'a str, query: &impl Serialize) -> Pages<'a, P> {
        let query = serde_json::json!(query).as_object().cloned().unwrap_or_default();
        Pages { client: self, route, query: Some(query), read: 0, page: PhantomData }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::client::test_server::serving;

    #[tokio::test]
    async fn each_page_is_asked_for_with_the_filter_and_the_last_cursor_also_after_an_error() {
        let answers = [r#"{"quotes": [], "next": "a.b"}"#, "not JSON", r#"{"quotes": []}"#];
        let (client, requests) = serving(answers.map(str::to_owned).into());
        let mut pages = client.pages::<fx::QuotePage>(fx::QUOTES, &serde_json::json!({"from_asset": "EUR"}));
        assert!(pages.next().await.unwrap().is_some());
        assert!(pages.next().await.is_err());
        assert!(pages.next().await.unwrap().is_some());
        assert!(pages.next().await.unwrap().is_none());
        let asked: Vec<(bool, bool)> =
            requests.try_iter().map(|line| (line.contains("from_asset=EUR"), line.contains("after=a.b"))).collect();
        assert_eq!(asked, [(true, false), (true, true), (true, true)]);
    }
}
