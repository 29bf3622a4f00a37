//! Proofs of balances and receipts: what the state says, under a quorum's attestation; and the way to the validators of later
//! epochs, for whoever follows them.
//!
//! - a quorum attests a height a moment after it is executed, so a proof waits for that; a height without a
//!   certificate of its own is given up for a newer one where that is possible.

use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::{Arguments, JsonBody};
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use std::time::Duration;
use syndic_api_schema::booking::{EVIDENCE_MAX, Evidence, EvidenceRequest, PROOF_TRANSACTIONS, TransactionEvidence};
use syndic_api_schema::number::Whole;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::proof::{BalanceProofQuery, ProofDocument, ReceiptProofQuery, StepList, StepsQuery};
use syndic_api_schema::routes;
use syndic_node_core::chain::epoch_proofs;
use syndic_service::access::caller::{Caller, forbidden};
use syndic_service::failure::{Failure, parsed};
use syndic_service::history::content::BatchReader;
use syndic_service::history::missing::unless_missing;
use syndic_service::state::parameters::epoch;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::certificate::AttestationCertificate;
use syndic_types::codec::{self, List, Version};
use syndic_types::epoch::EpochStep;
use syndic_types::numbers::{Epoch, Height};
use syndic_types::proof::{PROOF_BYTES_MAX, Proof, StateProof, Statement};
use syndic_types::state::StateKey;
use syndic_types::transaction::TransactionId;
use tokio::time::Instant;

/// How long a proof waits for a quorum.
const ATTESTATION_WAIT: Duration = Duration::from_secs(10);
/// How often it looks.
const LOOK_AGAIN: Duration = Duration::from_millis(20);
/// When a certificate of so many heights further on is known, one for this height is no longer waited for.
const HEIGHTS_PASSED: u64 = 2;

/// Returns a Merkle proof of an account's balance.
///
/// The proof is for the latest height that a quorum has attested. It can be verified offline against the genesis or a
/// checkpoint. A zero balance can be proved too.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::PROOF_BALANCE,
    tag = "proofs",
    params(BalanceProofQuery),
    responses((status = 200, description = "The proof.", body = ProofDocument), Problems)
))]
pub(crate) async fn prove_balance(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<BalanceProofQuery>,
) -> Result<Json<ProofDocument>, Failure> {
    let account: AccountId = parsed("account", &query.account)?;
    let asset: AssetCode = parsed("asset", &query.asset)?;
    let since = epoch(query.since.as_deref())?;
    // A proof holds the hashes of its neighbours in the tree, from which their balances can be guessed. With a free choice of
    // the asset code, a caller could pick those neighbours.
    if !caller.scope.is_all() && api.shared.store.state(&StateKey::Holding(account, asset))?.is_none() {
        return Err(forbidden(format!(
            "{account} holds no {asset}, and proving that needs a credential with the scope `all`"
        )));
    }
    api.prove_state(StateKey::Holding(account, asset), since, Statement::State).await.map(Json)
}

/// Returns a Merkle proof of a transaction's receipt.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::PROOF_RECEIPT,
    tag = "proofs",
    params(ReceiptProofQuery),
    responses((status = 200, description = "The proof.", body = ProofDocument), Problems)
))]
pub(crate) async fn prove_receipt(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<ReceiptProofQuery>,
) -> Result<Json<ProofDocument>, Failure> {
    let id: TransactionId = parsed("transaction", &query.transaction)?;
    let since = epoch(query.since.as_deref())?;
    receipt_proof(&api, &caller, id, since).await.map(Json)
}

/// Returns the evidence for the bookings of some transactions.
///
/// For each transaction it has the proof of the receipt, the block and the content. A statement with this evidence can be
/// verified offline.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = PROOF_TRANSACTIONS,
    tag = "proofs",
    request_body = EvidenceRequest,
    responses((status = 200, description = "The evidence.", body = Evidence), Problems)
))]
pub(crate) async fn prove_transactions(
    State(api): State<Arc<Api>>,
    caller: Caller,
    JsonBody(request): JsonBody<EvidenceRequest>,
) -> Result<Json<Evidence>, Failure> {
    if request.transactions.len().max(request.heights.len()) > EVIDENCE_MAX {
        return Err(Failure::malformed(format!(
            "at most {EVIDENCE_MAX} transactions and heights are allowed per request"
        )));
    }
    let (mut epoch, mut proofs) = (request.since.unwrap_or_default(), Vec::new());
    for id in request.transactions.iter().map(|id| TransactionId(id.0)) {
        let document = receipt_proof(&api, &caller, id, Epoch::new(epoch.0)).await?;
        epoch = document.epoch;
        proofs.push((id, document));
    }
    let read = move |api: &Api| {
        let block = |height: &Whole| match api.shared.store.block(Height::new(height.0))? {
            Some(block) => Ok(hex::encode(codec::encode(&block))),
            None => {
                let absent = Failure::not_found(format!("this node does not have block {height}"));
                Err(unless_missing(&api.shared.store, &format!("block {height}"), absent))
            }
        };
        let (mut batches, mut last, mut transactions) = (BatchReader::new(api), None, Vec::new());
        for (id, document) in proofs {
            let mut content = None;
            if let Some(at) = api.shared.store.transaction_location(&id)?
                && let Some(signed) = batches.transaction(&id, &at)
                && (caller.scope.is_all()
                    || caller
                        .scope
                        .sees_content(&signed.content, api.executed_after(&mut last, at.height)?.receipt(at.position)?))
            {
                content = Some(hex::encode(codec::encode(&signed.content)));
            }
            transactions.push(TransactionEvidence { block: block(&document.height)?, proof: document.proof, content });
        }
        Ok(Evidence { transactions, blocks: request.heights.iter().map(block).collect::<Result<_, Failure>>()?, epoch })
    };
    api.long_read(read).await.map(Json)
}

async fn receipt_proof(
    api: &Arc<Api>,
    caller: &Caller,
    id: TransactionId,
    since: Epoch,
) -> Result<ProofDocument, Failure> {
    let scope = caller.scope.clone();
    // Receipts are stored by the block: thousands may have to be read for the one.
    let read = move |api: &Api| {
        let store = &api.shared.store;
        let missing = || {
            let absent = Failure::not_found(format!("there is no receipt for transaction {id}"))
                .with_hint("query the transaction's outcome: it may not have been executed yet")
                .with_instance(id);
            unless_missing(store, &format!("transaction {id}"), absent)
        };
        let location = api.locate(&id)?.ok_or_else(missing)?;
        let receipt = store.receipt(location.height, location.position)?.ok_or_else(missing)?;
        if !scope.sees_receipt(&receipt) {
            return Err(forbidden("the receipt shows the balances of accounts outside the scope of this credential")
                .with_hint("a proof cannot be abridged: ask the node's operator for it"));
        }
        let path = store.receipt_path(location.height, location.position)?.ok_or_else(missing)?;
        Ok((location, receipt, path))
    };
    let (location, receipt, path) = api.long_read(read).await?;
    let attested = api.await_attested(location.height, Instant::now() + ATTESTATION_WAIT).await?;
    let attested = attested.ok_or_else(|| not_attested(location.height))?;
    let statement = Statement::Receipt { transaction: id, receipt, path };
    api.long_read(move |api| api.document(since, attested, statement)).await
}

/// Returns an epoch-change proof from a given epoch to the current validator set.
///
/// A client that trusts the starting validator set can verify each step without trusting the node.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::PROOF_STEPS,
    tag = "proofs",
    params(StepsQuery),
    responses((status = 200, description = "The steps. A long proof is returned in parts.", body = StepList), Problems)
))]
pub(crate) async fn list_steps(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<StepsQuery>,
) -> Result<Json<StepList>, Failure> {
    let since = epoch(Some(&query.since))?;
    let read = move |api: &Api| {
        let store = &api.shared.store;
        let Some(newest) = store.newest_attested()?.filter(|newest| newest.attestation.epoch > since) else {
            return Ok(StepList { steps: Vec::new() });
        };
        let way = epoch_proofs::since(store, since, &newest, PROOF_BYTES_MAX)?.ok_or_else(no_way)?;
        Ok(StepList {
            steps: way.steps.into_iter().map(|step| hex::encode(codec::encode(&step.with_checksum()))).collect(),
        })
    };
    api.long_read(read).await.map(Json)
}

fn no_way() -> Failure {
    Failure::failed("this node lacks a certificate for the epoch-change proof: try another node").with_hint(
        "an epoch-change proof cannot cross a disaster recovery: if there was one, use a checkpoint created \
         after it",
    )
}

fn not_attested(height: Height) -> Failure {
    Failure::new(ProblemKind::NotReady, format!("this node has no quorum attestation for height {height} yet"))
        .with_hint(
            "retry if the block is new; otherwise use another node, because one that has resynced may never get it",
        )
}

impl Api {
    /// A proof that whoever trusts the validators of an epoch can check.
    fn document(
        &self,
        since: Epoch,
        attested: AttestationCertificate,
        statement: Statement,
    ) -> Result<ProofDocument, Failure> {
        let epoch = attested.attestation.epoch;
        if since > epoch {
            let detail = format!("the proof is attested in epoch {epoch}, which is before the trusted epoch {since}");
            let hint = "verify it from an earlier checkpoint or from the genesis";
            return Err(Failure::malformed(detail).with_field("since").with_hint(hint));
        }
        let too_long = || {
            Failure::malformed(format!("too many validator set changes since epoch {since} for one proof"))
                .with_field("since")
                .with_hint(
                    "create a newer checkpoint with `syndic checkpoint`, and request the proof with \
                     `--checkpoint`",
                )
        };
        let way = self.last_way.since(&self.shared.store, since, &attested)?.ok_or_else(no_way)?;
        let steps: Vec<EpochStep> = way.steps.into_iter().map(EpochStep::with_checksum).collect();
        let steps = List::try_from(steps).map_err(|_| too_long())?;
        let proof = Proof { version: Version, steps, attested, statement };
        if !way.is_whole || codec::encoded_length(&proof) > PROOF_BYTES_MAX {
            return Err(too_long());
        }
        ProofDocument::of(&proof).map_err(|error| {
            tracing::error!("failed to decode a proof built from this node's own data: {error}");
            Failure::failed("failed to build the proof")
        })
    }

    pub(crate) async fn prove_state(
        self: &Arc<Self>,
        key: StateKey,
        since: Epoch,
        statement: impl FnOnce(StateProof) -> Statement,
    ) -> Result<ProofDocument, Failure> {
        let deadline = Instant::now() + ATTESTATION_WAIT;
        loop {
            let (head, proof) = self.shared.store.prove(&key)?;
            let attested = self.await_attested(head.height, deadline).await?;
            match attested {
                Some(attested) if attested.attestation.state_root == head.state_root => {
                    // The way from an epoch that nobody asked for before takes many reads.
                    let statement = statement(proof);
                    return self.long_read(move |api| api.document(since, attested, statement)).await;
                }
                Some(_) => {
                    return Err(Failure::failed("this node's state root differs from the one that a quorum attested"));
                }
                None if Instant::now() >= deadline || *self.shared.stopping.borrow() => {
                    return Err(not_attested(head.height));
                }
                // The height was passed over; the chain is further on.
                None => tokio::time::sleep(LOOK_AGAIN).await,
            }
        }
    }

    /// Waits until a quorum attests a height; none if time is over, or only later heights are attested.
    async fn await_attested(
        &self,
        height: Height,
        deadline: Instant,
    ) -> Result<Option<AttestationCertificate>, Failure> {
        loop {
            let next_attested = self.shared.board.next_attested();
            let newest = self.newest_attested();
            if let Some(attested) = self.shared.store.attested(height)? {
                return Ok(Some(attested));
            }
            let is_passed = newest >= height.get().saturating_add(HEIGHTS_PASSED);
            if is_passed || Instant::now() >= deadline || *self.shared.stopping.borrow() {
                return Ok(None);
            }
            // The timeout covers the deadline, a shutdown and the certificates that a backfill stores.
            let _ = tokio::time::timeout(LOOK_AGAIN, next_attested).await;
        }
    }

    pub(crate) fn newest_attested(&self) -> u64 {
        self.shared.board.attested.load(std::sync::atomic::Ordering::Relaxed)
    }
}
