"""Answers of nodes that are not current. The node decides that, and marks its answers."""

import re
from collections.abc import Callable, Mapping
from typing import Literal

from syndic.errors import ApiError
from syndic.models import Problem

#: What a read does with a stale answer. Submissions use `None`, because a receipt is final on any node.
Policy = Literal["reject", "report"] | None
#: Takes the path and the node's reason.
OnStale = Callable[[str, str], object]


class StaleError(ApiError):
    """Takes the place of a stale answer."""

    #: Whether the node has an answer for a caller that accepts a stale one.
    has_answer = False


def stale_error(url: str, reason: str, *, has_answer: bool) -> StaleError:
    error = StaleError(Problem(status=503, code="not-ready", detail=f"{url} is not current: {reason}"), 0)
    error.has_answer = has_answer
    return error


def stale_reason(headers: Mapping[str, str]) -> str | None:
    return headers.get("Syndic-Stale", "no upstream is connected" if "Syndic-Cut-Off" in headers else None)


def is_timeless(path: str) -> bool:
    """Tasks read these routes only for the clock and for facts that do not change."""
    return re.fullmatch(r"/v1/(status|gateway|assets/[^/]+)", path) is not None


def reports_expiry(path: str, content: bytearray) -> bool:
    return path.startswith("/v1/transactions") and re.search(rb'"state":\s*"expired"', content) is not None
