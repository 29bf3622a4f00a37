//! The web pages (explorer, wallet, gift, merchant desk, till). They are built from `app` into `dist`, which is committed
//! and embedded here: see `README.md`.

/// Nothing runs or loads but what the node serves, and no other site can frame the pages.
pub const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self' data:; \
                      base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

/// The same for the treasury, which also compiles the WebAssembly module that reads payment files.
#[doc(hidden)]
pub const TREASURY_POLICY: &str = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; connect-src 'self'; \
                      img-src 'self' data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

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

/// Every asset.
pub const ASSETS: &[Asset] = include!(concat!(env!("OUT_DIR"), "/assets.rs"));

/// The path and the content of every WebAssembly module.
#[doc(hidden)]
pub static MODULES: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/modules.rs"));
