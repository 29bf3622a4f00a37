//! The alarm for a result that differs from a quorum's: the node stops voting, and ends with a report.

use crate::process::supervisor::Supervisor;
use syndic_storage::{ChainStore, StorageError};
use syndic_types::certificate::AttestationCertificate;
use syndic_types::hash::Digest;
use syndic_types::numbers::Height;
use syndic_types::vote::Attestation;
use tokio::sync::mpsc;

/// So many of the last blocks are looked at for one that was attested: of most the last was.
const LOOKED_BACK_MAX: usize = 1024;

pub const OTHER_RESULT: &str = "this node computed a different result than the quorum";

/// Has the node rest until it ends with a report.
pub struct Alarm {
    stopper: Supervisor,
    raised: mpsc::Sender<AttestationCertificate>,
}

impl Alarm {
    /// An alarm, and what hears it.
    pub fn new(stopper: Supervisor) -> (Self, mpsc::Receiver<AttestationCertificate>) {
        let (raised, heard) = mpsc::channel(1);
        (Self { stopper, raised }, heard)
    }

    /// A quorum found this instead of what this node found.
    pub fn raise(&self, quorum: AttestationCertificate) {
        let height = quorum.attestation.height;
        self.stopper.rest_to_end(format!(
            "{OTHER_RESULT} at height {height}: the node has stopped voting, and will exit after asking its peers for \
             the first difference"
        ));
        // Of several differences one is reported.
        let _ = self.raised.try_send(quorum);
    }

    /// Raises it if the chain still has the result for which an earlier process ended.
    ///
    /// # Errors
    /// The disk fails.
    pub fn look_back(&self, store: &ChainStore) -> Result<(), StorageError> {
        let executed = (0..=store.head().height.get()).rev().map(Height::new);
        for height in executed.take(LOOKED_BACK_MAX) {
            let Some(quorum) = store.attested(height)? else { continue };
            if store.roots(height)?.is_some_and(|own| own != roots_of(&quorum.attestation)) {
                self.raise(quorum);
            }
            break;
        }
        Ok(())
    }
}

/// The state root and the receipts root.
pub const fn roots_of(attestation: &Attestation) -> (Digest, Digest) {
    (attestation.state_root, attestation.receipts_root)
}
