//! The web pages (explorer, wallet, gift, merchant, cashier), embedded as they are: no build step, no third-party request.

/// Nothing runs or loads but what the node serves, and no other site can frame the pages.
pub const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self' data:; \
                      base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

/// A page, or a file that one loads.
#[derive(Debug, Clone, Copy)]
pub struct Asset {
    /// The path at which it is served.
    pub path: &'static str,
    /// Its `Content-Type`.
    pub content_type: &'static str,
    /// Its content.
    pub text: &'static str,
}

macro_rules! assets {
    ($($path:literal => $content_type:literal, $file:literal;)*) => {
        /// Every asset.
        pub const ASSETS: &[Asset] =
            &[$(Asset { path: $path, content_type: $content_type, text: include_str!(concat!("../pages/", $file)) }),*];
    };
}

assets! {
    "/" => "text/html; charset=utf-8", "explorer.html";
    "/merchant" => "text/html; charset=utf-8", "merchant.html";
    "/gift" => "text/html; charset=utf-8", "gift.html";
    "/wallet" => "text/html; charset=utf-8", "wallet.html";
    "/cashier" => "text/html; charset=utf-8", "cashier.html";
    "/pages/explorer.js" => "text/javascript; charset=utf-8", "explorer.js";
    "/pages/merchant.js" => "text/javascript; charset=utf-8", "merchant.js";
    "/pages/market.js" => "text/javascript; charset=utf-8", "market.js";
    "/pages/wallet.js" => "text/javascript; charset=utf-8", "wallet.js";
    "/pages/camera.js" => "text/javascript; charset=utf-8", "camera.js";
    "/pages/cashier.js" => "text/javascript; charset=utf-8", "cashier.js";
    "/pages/page.js" => "text/javascript; charset=utf-8", "page.js";
    "/pages/qr.js" => "text/javascript; charset=utf-8", "qr.js";
    "/pages/gift.js" => "text/javascript; charset=utf-8", "gift.js";
    "/pages/syndic.js" => "text/javascript; charset=utf-8", "syndic.js";
    "/pages/pages.css" => "text/css; charset=utf-8", "pages.css";
}
