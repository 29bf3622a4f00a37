//! The cryptography of TLS connections of clients. Internal to Syndic's crates.

use rustls::crypto::CryptoProvider;

/// The provider that is based on `ring`.
#[expect(deprecated, reason = "the other provider adds only post-quantum key exchange, and needs a large C library")]
pub fn provider() -> CryptoProvider {
    rustls::crypto::ring::default_provider()
}

/// Makes [`provider`] the default of the process, which `reqwest` needs. A default that was chosen before stays.
pub fn install_provider() {
    let _ = provider().install_default();
}
