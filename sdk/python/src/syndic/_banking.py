"""The banking rules that a node applies for its clients: reviews, payees and exceptions."""

import re
from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any

from syndic import _json, codec, wire
from syndic._identifiers import AccountId, PublicKey
from syndic._session import Session
from syndic._transport import require_subject
from syndic.errors import ApiError
from syndic.keys import Signer
from syndic.reviews import ExceptionList, Finding, PayeeLocation, PlannedPayment, Review

#: The most payments or payees of one request.
ITEMS_PER_REQUEST = 1000


def _listed[T](name: str, items: Iterable[T]) -> list[T]:
    if isinstance(items, str | AccountId):
        raise TypeError(f"{name} must be a list")
    return list(items)


def _planned(payment: PlannedPayment) -> dict[str, str]:
    if not isinstance(payment, PlannedPayment):
        raise TypeError(f"payments: expected syndic.PlannedPayment, got {type(payment).__name__}")
    parsed = replace(payment, payer=AccountId.parse(payment.payer), payee=AccountId.parse(payment.payee))
    return {name: str(value) for name, value in vars(parsed).items() if value is not None}


def _read_review(start: int, count: int, answer: Any) -> Review:
    """The review of `count` payments, of which the first has the index `start` in the whole list."""

    def placed(finding: Finding) -> Finding:
        if finding.payment is None:
            return finding
        if not 0 <= finding.payment < count:
            raise ValueError(f"a finding is about payment {finding.payment} of {count}")
        return replace(finding, payment=start + finding.payment)

    review = _json.parse(Review, answer)
    return replace(review, findings=tuple(map(placed, review.findings)))


def _read_locations(payees: list[str], answer: Any) -> list[PayeeLocation]:
    """Fails unless each location is that of its payee, and takes its deposits at the payee's own bank."""
    locations = [_json.parse(PayeeLocation, each) for each in answer["payees"]]
    if len(locations) != len(payees):
        raise ValueError(f"it has {len(locations)} locations for {len(payees)} payees")
    for payee, location in zip(payees, locations, strict=True):
        require_subject("payee", location.payee, payee)
        account = location.account
        # An alias cannot be compared.
        with suppress(ValueError):
            account = AccountId.parse(payee)
        require_subject("account", location.account, account)
        if (location.route == "deposit") != (location.deposit is not None):
            raise ValueError(f"the route of {payee} contradicts its deposit address")
        if deposit := location.deposit:
            require_subject("bank", deposit.account.institution, account and account.institution)
            if not deposit.readers or not all(re.fullmatch("[0-9a-f]{64}", each) for each in deposit.readers):
                raise ValueError(f"the sealing keys for {payee} are missing or malformed")
    return locations


class Banking(Session):
    async def _query_if_served[T](self, path: str, body: object, convert: Callable[[Any], T]) -> T | None:
        try:
            # A stale answer is the last resort, and a task must still be able to submit through that node.
            return await self._transport.read(path, {}, convert, body, allow_stale=True)
        except ApiError as error:
            # An older node takes the last segment of `/v1/locations/query` for an account id.
            if error.status in (404, 405):
                return None
            raise

    async def review(
        self,
        instructions: Iterable[wire.Instruction] = (),
        *,
        payments: Iterable[PlannedPayment] = (),
        signers: Iterable[Signer | PublicKey | str] = (),
        overrides: Iterable[str] = (),
    ) -> Review | None:
        """Reviews one transaction, or any number of payments, before signing. `None` from a node of 0.4.0 or older.

        `overrides` is what the user has confirmed, such as `to_bank`.
        """
        encoded = [wire.INSTRUCTION.encode(each).hex() for each in instructions]
        planned = [_planned(each) for each in payments]
        keys = {str(getattr(each, "public_key", each)) for each in _listed("signers", signers)}
        common = {"signers": sorted(keys), "overrides": _listed("overrides", overrides)}
        findings: list[Finding] = []
        is_complete = True
        for start in range(0, max(len(planned), 1), ITEMS_PER_REQUEST):
            part = planned[start : start + ITEMS_PER_REQUEST]
            body = {"encoded_instructions": [] if start else encoded, "payments": part, **common}
            review = await self._query_if_served("/v1/reviews", body, partial(_read_review, start, len(part)))
            if review is None and not start:
                return None
            # After a failover to an older node, the findings so far still count.
            findings += review.findings if review else ()
            is_complete &= review is not None and review.is_complete
        return Review(findings=tuple(findings), is_complete=is_complete)

    async def locate_payees(self, asset: str, payees: Iterable[AccountId | str]) -> list[PayeeLocation] | None:
        """Where each account id, IBAN or alias is kept, and how to pay it. `None` from a node of 0.4.0 or older."""
        codec.ASSET.encode(asset)
        names = [str(each) for each in _listed("payees", payees)]
        locations: list[PayeeLocation] = []
        for start in range(0, len(names), ITEMS_PER_REQUEST):
            part = names[start : start + ITEMS_PER_REQUEST]
            body = {"asset": asset, "payees": part}
            try:
                found = await self._query_if_served("/v1/locations/query", body, partial(_read_locations, part))
            except ApiError as error:
                # An older node that checks credentials forbids this request. Its lack of reviews tells its age.
                if error.status != 403 or await self.review() is not None:
                    raise
                found = None
            if found is None:
                return None
            locations += found
        return locations

    async def exceptions(
        self,
        *,
        account: AccountId | str | None = None,
        institution: str | None = None,
        from_: date | str | None = None,
        to: date | str | None = None,
        time_zone: str | None = None,
    ) -> ExceptionList:
        """What about an account's or an institution's payments needs a person, on the days `from_` through `to`.

        The period has 30 days by default, and days begin in UTC. A node of 0.4.0 or older answers with `not-found`.
        """
        if (account is None) == (institution is None):
            raise ValueError("pass either account or institution")
        owner = None if account is None else AccountId.parse(account)
        query = {"account": owner, "institution": institution, "from": from_, "to": to, "time_zone": time_zone}
        return await self._transport.read("/v1/exceptions", query, partial(_json.parse, ExceptionList))
