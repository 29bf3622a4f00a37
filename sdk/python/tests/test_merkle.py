"""Merkle paths through split buckets. The root is the one in the tests of types/src/proof.rs."""

import pytest

from syndic import ledger
from syndic.errors import ProofError
from syndic.proofs._statements import _state_root


def root(depth: int) -> str:
    absent = ledger.StateProof(key=ledger.StateKeyChain(), value=None, bucket=[], siblings=[bytes(32)] * depth)
    return _state_root(absent).hex()


def test_a_path_may_be_longer_by_whole_splits() -> None:
    assert root(63) == "8b565d2643445795ad78992c9887a2cb9de078d64917f1c1a4d126b99885c159"
    with pytest.raises(ProofError, match="19 siblings"):
        root(19)


@pytest.mark.parametrize(
    "claim", [ledger.PaymentOrderKeyClaimed(bytes(32)), ledger.PaymentOrderKeyClaimedOn(key_date=1, digest=bytes(32))]
)
def test_no_proof_shows_a_used_key_as_absent(claim: ledger.PaymentOrderKey) -> None:
    key = ledger.StateKeyPaymentOrder(claim)
    with pytest.raises(ProofError, match="not in the state tree"):
        _state_root(ledger.StateProof(key=key, value=None, bucket=[], siblings=[bytes(32)] * 18))
