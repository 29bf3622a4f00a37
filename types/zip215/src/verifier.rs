//! The backend of this process: its selection, the confirmation of its refusals, and its removal if it is wrong.

use crate::{Backend, BackendError, Signed, dalek, self_test};
use blake3::Hasher;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Mutex, OnceLock, PoisonError};

static VERIFIER: Verifier = Verifier::new(Backend::accepts);

/// Whether all signatures are valid. `transcript` is a fresh hasher with a context of its own.
pub fn verify_batch(batch: &[Signed<'_>], transcript: Hasher) -> bool {
    VERIFIER.verify_batch(batch, &transcript)
}

/// The indexes of the invalid signatures, ascending. `transcript` is as for [`verify_batch`].
pub fn find_invalid(batch: &[Signed<'_>], transcript: &Hasher) -> Vec<usize> {
    VERIFIER.find_invalid(batch, transcript)
}

/// Selects the backend of this process and runs its self-test. Without this call, the fastest one is selected at its first use.
///
/// # Errors
/// The processor does not support it.
pub fn select(backend: Backend) -> Result<(), BackendError> {
    backend.is_supported().then(|| VERIFIER.select(backend)).ok_or(BackendError::Unsupported(backend))
}

/// The backend that verifies large batches now.
pub fn backend() -> Backend {
    VERIFIER.backend()
}

/// The backend that failed its self-test or refused a valid batch, if one did. The process has used dalek since.
pub fn disabled_backend() -> Option<Backend> {
    VERIFIER.disabled.get().copied()
}

/// Sets the function that is called when a backend is disabled. Only the first call has an effect.
pub fn on_disabled(report: fn(Backend)) {
    VERIFIER.report.get_or_init(|| report);
}

pub(crate) type Accepts = fn(Backend, &[Signed<'_>], Hasher) -> bool;

pub(crate) struct Verifier {
    /// [`Backend::accepts`], unless a test injects a fault.
    accepts: Accepts,
    selected: Mutex<Option<Backend>>,
    disabled: OnceLock<Backend>,
    pub(crate) report: OnceLock<fn(Backend)>,
}

impl Verifier {
    pub(crate) const fn new(accepts: Accepts) -> Self {
        Self { accepts, selected: Mutex::new(None), disabled: OnceLock::new(), report: OnceLock::new() }
    }

    pub(crate) fn select(&self, backend: Backend) {
        *self.selected.lock().unwrap_or_else(PoisonError::into_inner) = Some(self.tested(backend));
    }

    pub(crate) fn backend(&self) -> Backend {
        let mut selected = self.selected.lock().unwrap_or_else(PoisonError::into_inner);
        let backend = *selected.get_or_insert_with(|| self.tested(Backend::fastest()));
        if self.disabled.get().is_some() { Backend::Dalek } else { backend }
    }

    fn tested(&self, backend: Backend) -> Backend {
        if backend != Backend::Dalek && !self_test::passes(|batch| self.verdict(backend, batch, &Hasher::new())) {
            self.disable(backend);
        }
        backend
    }

    fn disable(&self, backend: Backend) {
        if backend != Backend::Dalek && self.disabled.set(backend).is_ok() {
            self.report.get().inspect(|report| report(backend));
        }
    }

    fn backend_for(&self, batch: &[Signed<'_>]) -> Backend {
        // A program that sees only small batches never runs the self-test.
        let backend = (batch.len() >= Backend::Ifma.batch_min()).then(|| self.backend());
        backend.filter(|backend| batch.len() >= backend.batch_min()).unwrap_or(Backend::Dalek)
    }

    /// A panic counts as a refusal, so dalek decides.
    fn verdict(&self, backend: Backend, batch: &[Signed<'_>], transcript: &Hasher) -> bool {
        catch_unwind(AssertUnwindSafe(|| (self.accepts)(backend, batch, transcript.clone()))).unwrap_or(false)
    }

    pub(crate) fn verify_batch(&self, batch: &[Signed<'_>], transcript: &Hasher) -> bool {
        let backend = self.backend_for(batch);
        if backend != Backend::Dalek && self.verdict(backend, batch, transcript) {
            return true;
        }
        let is_valid = dalek::verify_batch(batch, transcript.clone());
        if is_valid {
            self.disable(backend);
        }
        is_valid
    }

    /// One batch equation and, if it fails, one check of each signature. Bisection would save a little on a lone forgery,
    /// but the sender chooses how many there are, and each level that fails costs more than the first equation.
    pub(crate) fn find_invalid(&self, batch: &[Signed<'_>], transcript: &Hasher) -> Vec<usize> {
        let backend = self.backend_for(batch);
        if backend == Backend::Dalek {
            return dalek::find_invalid(batch, transcript.clone());
        }
        if self.verdict(backend, batch, transcript) {
            return Vec::new();
        }
        // Only dalek names a signature as invalid.
        let invalid = dalek::find_singly(batch);
        if invalid.is_empty() {
            self.disable(backend);
        }
        invalid
    }
}
