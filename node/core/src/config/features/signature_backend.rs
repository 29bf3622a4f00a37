//! `signature_backend`: the implementation that verifies batches of signatures.

use crate::config::{Config, ConfigError};
use syndic_types::signature::backend::Backend;

impl Config {
    /// The signature backend to use on this processor. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The setting names no backend that the processor supports.
    #[doc(hidden)]
    pub fn signature_backend(&self) -> Result<Backend, ConfigError> {
        let supported = || Backend::ALL.iter().copied().filter(|backend| backend.is_supported());
        let name = self.setting("signature_backend");
        supported().find(|backend| name == "auto" || name == backend.name()).ok_or_else(|| {
            let names = Vec::from_iter(supported().map(Backend::name)).join(", ");
            self.bad_setting(
                "signature_backend",
                format!("expected auto, or a backend that this processor supports: {names}"),
            )
        })
    }
}

pub(super) fn check(config: &Config) -> Result<(), ConfigError> {
    config.signature_backend().map(drop)
}
