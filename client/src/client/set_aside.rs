//! What is set aside for others: gifts, offers, auctions and vouchers; and what is asked for.

use super::{Client, ClientError, with_query};
use syndic_api_schema::auction::{Auction, AuctionList};
use syndic_api_schema::families::checkout::{CHECKOUT, Checkout};
use syndic_api_schema::gift::Gift;
use syndic_api_schema::offer::{Offer, OfferList, id_text};
use syndic_api_schema::request::{PaymentRequest, RequestList};
use syndic_api_schema::routes::{self, path};
use syndic_api_schema::voucher::{ShownVoucher, Voucher};
use syndic_types::asset::AssetCode;
use syndic_types::instruction::PaymentId;
use syndic_types::signature::PublicKey;
use syndic_types::voucher::ShownCode;

impl Client {
    /// One gift, by the public half of its link's key.
    ///
    /// # Errors
    /// No answer, or no such gift.
    pub async fn gift(&self, gift: &PublicKey) -> Result<Gift, ClientError> {
        self.get(&path(routes::GIFT, &gift.to_string())).await
    }

    /// The offers that can be taken now.
    ///
    /// # Errors
    /// No answer.
    pub async fn offers(&self) -> Result<OfferList, ClientError> {
        self.get(routes::OFFERS).await
    }

    /// One offer by its id.
    ///
    /// # Errors
    /// No answer, or no such offer.
    pub async fn offer(&self, offer: &PaymentId) -> Result<Offer, ClientError> {
        self.get(&path(routes::OFFER, &id_text(offer))).await
    }

    /// The auctions that take bids now.
    ///
    /// # Errors
    /// No answer.
    pub async fn auctions(&self) -> Result<AuctionList, ClientError> {
        self.get(routes::AUCTIONS).await
    }

    /// One auction by its id.
    ///
    /// # Errors
    /// No answer, or no such auction.
    pub async fn auction(&self, auction: &PaymentId) -> Result<Auction, ClientError> {
        self.get(&path(routes::AUCTION, &id_text(auction))).await
    }

    /// What an account asks for, and is asked for.
    ///
    /// # Errors
    /// No answer, or no such account.
    pub async fn requests(&self, account: &str) -> Result<RequestList, ClientError> {
        self.get(&with_query(routes::REQUESTS, &[("account", Some(account))])).await
    }

    /// One payment request by its id.
    ///
    /// # Errors
    /// No answer, or no such request.
    pub async fn request(&self, request: &PaymentId) -> Result<PaymentRequest, ClientError> {
        self.get(&path(routes::REQUEST, &id_text(request))).await
    }

    /// The terms and the outcome of a payment request, by its id or by that of the transaction that created it.
    ///
    /// # Errors
    /// No answer from a current node, no such request, or a node of release 0.3.0 or older.
    pub async fn checkout(&self, id: &str) -> Result<Checkout, ClientError> {
        self.get(&path(CHECKOUT, id)).await
    }

    /// One kind of voucher.
    ///
    /// # Errors
    /// No answer, or no such voucher.
    pub async fn voucher(&self, asset: &AssetCode) -> Result<Voucher, ClientError> {
        self.get(&path(routes::VOUCHER, asset.as_str())).await
    }

    /// A voucher that was shown, by the public half of its code.
    ///
    /// # Errors
    /// No answer, or none is shown with this code.
    pub async fn shown(&self, code: &ShownCode) -> Result<ShownVoucher, ClientError> {
        self.get(&path(routes::SHOWN, &code.to_string())).await
    }
}
