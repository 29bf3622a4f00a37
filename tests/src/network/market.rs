//! A network on which merchants trade.
#![allow(clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use crate::network::processes::{Network, Said, text};

/// A merchant at CD, a fund at AB with 100 EUR that pays it, and Alice with so many vouchers worth 5 EUR.
pub struct Market {
    /// The nodes.
    pub network: Network,
    /// Alice's account.
    pub alice: String,
    /// The account that pays merchants.
    pub fund: String,
    /// The merchant's account.
    pub shop: String,
}

impl Market {
    /// Starts the network.
    ///
    /// # Panics
    /// It can't be.
    pub fn new(vouchers: &str) -> Self {
        Self::on(Network::running(&["AB", "CD", "EF", "GH"]), vouchers)
    }

    /// Sets it up on a running network.
    pub fn on(network: Network, vouchers: &str) -> Self {
        let operator = network.argument("AB.key");
        network.syndic(&["asset", "create", "EUR", "--issuer", "AB", "--name", "Euro", "--key", &operator]).done();
        let alice = network.open("EF", 1, &network.new_key("alice.key"));
        let fund = network.open("AB", 2, &network.new_key("fund.key"));
        let shop = network.open("CD", 3, &network.new_key("shop.key"));
        network.syndic(&["asset", "mint", "EUR", "100", "--to", &fund, "--key", &operator]).done();
        let create = ["voucher", "create", "TEA", "--issuer", "AB", "--name", "A cup of tea", "--worth", "5 EUR"];
        let terms = ["--spend-min", "3", "--for", "1d", "--redeemers", &shop, "--fund", &fund];
        let keys = ["--key", &operator, "--key", &network.argument("fund.key")];
        network.syndic(&[&create[..], &terms, &keys].concat()).done();
        network.syndic(&["asset", "mint", "TEA", vouchers, "--to", &alice, "--key", &operator]).done();
        Self { network, alice, fund, shop }
    }

    /// Alice shows a voucher for so long; gives the code.
    ///
    /// # Panics
    /// She can't.
    pub fn show(&self, lasts: &str) -> String {
        let key = self.network.argument("alice.key");
        let show = ["voucher", "show", "TEA", "--from", &self.alice, "--for", lasts, "--key", &key, "--json"];
        text(&self.network.syndic(&show).done().json(), "voucher_code")
    }

    /// The shop accepts a code at a till that talks to one of the nodes.
    pub fn accept(&self, code: &str, spend: &str, node: usize) -> Said {
        let (key, node) = (self.network.argument("shop.key"), self.network.nodes[node].url());
        let accept = ["voucher", "accept", code, "--by", &self.shop, "--spend", spend, "--sale", "17"];
        self.network.syndic(&[&accept[..], &["--key", &key, "--node", &node]].concat())
    }

    /// What an account has free of an asset, in minor units.
    pub fn has(&self, account: &str, asset: &str) -> u64 {
        self.network.available(&self.network.nodes[0], account, asset)
    }
}
