//! The implementations of the batch equation, and the dispatch to them.

use crate::{Signed, dalek};
use std::fmt;

/// An implementation of batch verification. All accept exactly the same signatures.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Backend {
    /// Eight lanes with 52-bit multiplication (AVX-512 IFMA).
    Ifma,
    /// Eight lanes with 32-bit multiplication (AVX-512F).
    Avx512,
    /// Four lanes with 32-bit multiplication.
    Avx2,
    /// The library curve25519-dalek, on any processor.
    Dalek,
}

/// Why a backend cannot be selected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum BackendError {
    /// The processor lacks its instructions.
    #[error("this processor does not support the signature backend {0}")]
    Unsupported(Backend),
}

impl Backend {
    /// All backends, the fastest first.
    pub const ALL: &[Self] = &[Self::Ifma, Self::Avx512, Self::Avx2, Self::Dalek];

    /// Its name in the configuration, logs and metrics.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Ifma => "ifma",
            Self::Avx512 => "avx512",
            Self::Avx2 => "avx2",
            Self::Dalek => "dalek",
        }
    }

    /// The fastest one that this processor supports.
    pub fn fastest() -> Self {
        Self::ALL.iter().copied().find(|backend| backend.is_supported()).unwrap_or(Self::Dalek)
    }

    /// Whether this processor has its instructions.
    pub fn is_supported(self) -> bool {
        match self {
            #[cfg(target_arch = "x86_64")]
            Self::Ifma => Self::Avx512.is_supported() && is_x86_feature_detected!("avx512ifma"),
            #[cfg(target_arch = "x86_64")]
            Self::Avx512 => Self::Avx2.is_supported() && is_x86_feature_detected!("avx512f"),
            #[cfg(target_arch = "x86_64")]
            Self::Avx2 => is_x86_feature_detected!("avx2"),
            _ => self == Self::Dalek,
        }
    }

    /// The smallest batch for which it is faster than dalek.
    pub(crate) const fn batch_min(self) -> usize {
        match self {
            Self::Ifma => 8,
            Self::Avx512 => 16,
            Self::Avx2 => 32,
            Self::Dalek => usize::MAX,
        }
    }

    /// Its own verdict on a batch of any size. An unsupported backend gives dalek's.
    pub(crate) fn accepts(self, batch: &[Signed<'_>], transcript: blake3::Hasher) -> bool {
        #[cfg(target_arch = "x86_64")]
        if self.is_supported() {
            use crate::vector::{avx2, avx512, ifma};
            #[expect(unsafe_code, reason = "calling a function with target features")]
            // SAFETY: `is_supported` has just detected the features that the backend's functions enable.
            unsafe {
                match self {
                    Self::Ifma => return ifma::batch::accepts(batch, transcript),
                    Self::Avx512 => return avx512::batch::accepts(batch, transcript),
                    Self::Avx2 => return avx2::batch::accepts(batch, transcript),
                    Self::Dalek => {}
                }
            }
        }
        dalek::verify_batch(batch, transcript)
    }
}

impl fmt::Display for Backend {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.name())
    }
}
