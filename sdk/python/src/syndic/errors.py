"""The exceptions of the SDK. The outcome of a transaction is a return value, not an exception."""

from typing import Any

from syndic.models import Problem


def _restore(cls: type[Exception], arguments: tuple[object, ...]) -> Exception:
    error = cls.__new__(cls)
    error.args = arguments
    return error


class SyndicError(Exception):
    """The base class of the SDK's exceptions. They can be pickled, as process pools and task queues require."""

    def __reduce__(self) -> tuple[Any, ...]:
        # The default would call the constructor with the message alone.
        return _restore, (type(self), self.args), self.__dict__


class NodeError(SyndicError):
    """A node could not be reached, or its response was lost or unreadable."""

    def __init__(self, node: str, reason: str, *, was_sent: bool) -> None:
        super().__init__(f"{node}: {reason}")
        self.node = node
        #: Whether the node may have received the request.
        self.was_sent = was_sent


class ApiError(SyndicError):
    """A node responded with a problem document. Branch on `code`, not on the message."""

    def __init__(self, problem: Problem, retry_after: float = 0) -> None:
        super().__init__(f"{problem.detail} ({problem.status} {problem.code})")
        self.problem = problem
        self.status = problem.status
        self.code = problem.code
        #: How long the node asked the client to wait, in seconds.
        self.retry_after = retry_after


class CursorUnavailableError(ApiError):
    """No node can resume the event stream: the cursor was pruned, lies in the future, or is of another chain."""


class IncompleteHistoryError(SyndicError):
    """The node has pruned part of the requested history."""

    def __init__(self, missing_through: int) -> None:
        super().__init__(f"this node lacks the bookings up to block {missing_through}")
        self.missing_through = missing_through


class KeyOutsideWindowError(SyndicError):
    """The date of a dated key is outside the ledger's window, so an earlier transaction may have used the key.

    Unlike a refusal, this does not say that the key is free. Look in the owner's history before you use a new key.
    """

    def __init__(self, code: str, message: str) -> None:
        super().__init__(message)
        #: `idempotency_key_too_old` or `idempotency_key_too_new`.
        self.code = code
        self.message = message


class KeyFileError(SyndicError):
    """A key file is invalid, or cannot be opened without its passphrase or token."""


class SigningError(SyndicError):
    """A signer failed, or returned a signature that is not valid for its public key."""


class ProofError(SyndicError):
    """A proof, checkpoint or genesis file failed verification."""

    #: Whether the proof may be genuine, but the trust anchor does not lead to its validators: it is older than the
    #: checkpoint, or a disaster recovery lies between them. Verify it with another anchor.
    is_undecided: bool = False
