//! Signed reads: how a visitor of the public listener proves to hold a key of an account.
//!
//! A signature can't be replayed: it covers this node's public URL with the path and query, it is accepted only within
//! seconds of its time, and its nonce is accepted once. Nonces are kept in memory, so a node accepts nothing that its last
//! process could have accepted.

use super::Access;
use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};
use syndic_api_schema::access::{FullSignedRead, StaffRead};
use syndic_api_schema::problem::ProblemKind;
use syndic_node_core::context::NodeContext;
use syndic_service::access::caller::unauthenticated;
use syndic_service::access::grants::is_granted;
use syndic_service::failure::Failure;
use syndic_types::families::restricted_key::Permission;
use syndic_types::hash::Digest;
use syndic_types::numbers::Timestamp;
use syndic_types::scheme::FullSignature;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::time_text::utc;

/// How old a signature may be, in milliseconds.
const AGE_MAX: u64 = 30_000;
/// How far it may be dated ahead, in milliseconds.
const AHEAD_MAX: u64 = 5_000;
/// More than the public listener's one thread can verify in that time; about 20 MB.
const NONCES_MAX: usize = 500_000;

pub(super) struct SignedReads(Mutex<Seen>);

struct Seen {
    /// All that was accepted after this time is among the nonces. It never goes back, even if the clock does.
    complete_from: Timestamp,
    nonces: BTreeSet<(Timestamp, [u8; 16])>,
}

impl SignedReads {
    pub(super) const fn since(started: Timestamp) -> Self {
        Self(Mutex::new(Seen { complete_from: started.saturating_add(AHEAD_MAX), nonces: BTreeSet::new() }))
    }

    pub(super) fn verify(
        &self,
        shared: &NodeContext,
        read: &FullSignedRead,
        url: &str,
        now: Timestamp,
    ) -> Result<(), Failure> {
        let message = read.claim.message(read.signature.key().scheme(), url);
        check_signature(&read.signature, &message, read.claim.time, now)?;
        check_key(shared, read)?;
        self.use_once(read.claim.time, read.claim.nonce, now)
    }

    fn use_once(&self, time: Timestamp, nonce: [u8; 16], now: Timestamp) -> Result<(), Failure> {
        let mut seen = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        seen.complete_from = seen.complete_from.max(now.saturating_sub(AGE_MAX));
        while seen.nonces.first().is_some_and(|(oldest, _)| *oldest < seen.complete_from) {
            seen.nonces.pop_first();
        }
        if time < seen.complete_from || seen.nonces.len() >= NONCES_MAX {
            return Err(Failure::new(
                ProblemKind::TryLater,
                "the node has just started or is busy, and accepts no signed reads",
            )
            .with_hint("sign the request again in a few seconds"));
        }
        if seen.nonces.insert((time, nonce)) {
            Ok(())
        } else {
            Err(unauthenticated("this signed read was already used"))
        }
    }
}

impl Access {
    pub(super) fn verify_staff(
        &self,
        shared: &NodeContext,
        read: &StaffRead,
        url: &str,
        now: Timestamp,
    ) -> Result<(), Failure> {
        check_signature(&read.signature, &read.message(url), read.time, now)?;
        self.check_staff(shared, read)?;
        self.signed_reads.use_once(read.time, read.nonce, now)
    }
}

fn check_signature(
    signature: &FullSignature,
    message: &Digest,
    time: Timestamp,
    now: Timestamp,
) -> Result<(), Failure> {
    if now.since(time) > AGE_MAX || time.since(now) > AHEAD_MAX {
        let detail = format!("the signed read is too old or dated ahead: the node's time is {}", utc(now));
        return Err(unauthenticated(detail).with_hint("correct the clock, and sign the request again"));
    }
    signature.verify(message.as_bytes()).map_err(|_| {
        unauthenticated("the signature does not match this request")
            .with_hint("sign the node's public URL (`public_url` in /v1/status) with the path and query")
    })
}

/// Refuses a key that is neither one of the account's own nor a restricted one that may read. An unknown account gets the same answer.
pub(super) fn check_key(shared: &NodeContext, read: &FullSignedRead) -> Result<(), Failure> {
    let (account, key) = (read.claim.account, read.signature.key().public());
    if let Some(StateValue::Account(state)) = shared.store.state(&StateKey::Account(account))?
        && (state.keys.keys.iter().any(|own| own.key == key) || is_granted(shared, account, key, Permission::Read)?)
    {
        return Ok(());
    }
    Err(unauthenticated(format!("the key may not read account {account}")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_api_schema::access::ReadClaim;
    use syndic_node_core::mempool::submit::SubmitError;
    use syndic_node_core::process::clock;
    use syndic_node_core::testing::{TestNode, account, genesis};
    use syndic_types::account::KeySet;
    use syndic_types::codec::List;
    use syndic_types::instruction::Instruction;
    use syndic_types::scheme::{AnySecretKey, Scheme};
    use syndic_types::transaction::SignedTransaction;

    fn payment_by(node: &TestNode, key: &AnySecretKey) -> SignedTransaction {
        let mut content = node.pay(10, None).content;
        content.signers = List::try_from(vec![key.public()]).unwrap();
        let signature = key.sign(content.message(key.full_key().scheme()).as_bytes());
        content.with_signatures(&[signature]).unwrap()
    }

    #[tokio::test]
    async fn an_account_moves_to_a_p256_or_sm2_key_and_then_pays_and_reads_with_it() {
        for scheme in [Scheme::P256, Scheme::Sm2] {
            let mut node = TestNode::new().await;
            let [own, other] = [1, 2].map(|byte| AnySecretKey::from_bytes(scheme, &[byte; 32]).unwrap());
            let change = Instruction::AccountSetKeys { account: account(1), keys: KeySet::single(own.public()) };
            node.submit_directly(node.sign(change, clock::now().saturating_add(60_000))).await;
            node.step();
            let payments = vec![Ok(payment_by(&node, &own)), Ok(payment_by(&node, &other))];
            let verdicts = node.shared.submitter.submit_all(payments, None).await;
            assert!(matches!(verdicts[..], [Ok(_), Err(SubmitError::DryRun { .. })]), "{verdicts:?}");

            let is_accepted = |key: &AnySecretKey, signed_url: &str| {
                let claim = ReadClaim { account: account(1), time: clock::now(), nonce: [0; 16] };
                let read = FullSignedRead { claim, signature: key.sign(claim.message(scheme, signed_url).as_bytes()) };
                SignedReads::since(Timestamp::ZERO).verify(&node.shared, &read, "/here", claim.time).is_ok()
            };
            assert!(is_accepted(&own, "/here") && !is_accepted(&own, "/there") && !is_accepted(&other, "/here"));
        }
    }

    #[tokio::test]
    async fn before_protocol_4_such_a_signer_is_refused_at_submission() {
        let mut genesis = genesis();
        genesis.parameters.protocol = 3;
        let node = TestNode::of(genesis).await;
        let payment = payment_by(&node, &AnySecretKey::from_bytes(Scheme::Sm2, &[1; 32]).unwrap());
        let error = node.shared.submitter.submit_all(vec![Ok(payment)], None).await.remove(0).unwrap_err();
        let problem = serde_json::to_string(&Failure::from(error).0).unwrap();
        assert!(
            problem.contains("protocol_not_active") && problem.contains("SM2 signatures need protocol 4"),
            "{problem}"
        );
    }

    #[test]
    fn a_nonce_serves_once_also_across_a_restart_and_a_clock_that_goes_back() {
        let at = Timestamp::new;
        let status = |result: Result<(), Failure>| result.map_or_else(|failure| failure.0.status, |()| 200);
        let reads = SignedReads::since(at(100_000));
        assert_eq!(status(reads.use_once(at(104_999), [0; 16], at(101_000))), 429);
        assert_eq!([(); 2].map(|()| status(reads.use_once(at(105_000), [0; 16], at(105_000)))), [200, 401]);
        assert_eq!(status(reads.use_once(at(200_000), [0; 16], at(200_000))), 200);
        assert_eq!(reads.0.lock().unwrap().nonces.len(), 1);
        assert_eq!(status(reads.use_once(at(105_000), [0; 16], at(105_000))), 429);
    }
}
