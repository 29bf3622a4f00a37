"""Offline verification of balance and receipt proofs, from a genesis file or a checkpoint."""

from syndic.errors import ProofError
from syndic.proofs._statements import Proven, ProvenBalance, ProvenEntry, ProvenReceipt
from syndic.proofs._verifier import Verifier

__all__ = ["ProofError", "Proven", "ProvenBalance", "ProvenEntry", "ProvenReceipt", "Verifier"]
