"""The tasks for mandates: grant, collect, read and end."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from typing import Any

from syndic import _json, wire
from syndic._identifiers import AccountId
from syndic._key_dates import KeyDate
from syndic._session import Moment
from syndic._tasks import earlier, other_banks, pulls, values
from syndic._tasks.call import TIMEOUT, Call, TaskGroup, timed
from syndic._tasks.values import Account, Amount, Signers
from syndic._tasks.window import check_undated, keyed
from syndic._transport import require_subject
from syndic.amounts import from_minor_units
from syndic.tasks import MandateInfo, TaskResult

FOREVER = (1 << 64) - 1
#: SEPA's 36 months.
MANDATE_DORMANT_AFTER_MS = 1096 * 24 * 60 * 60 * 1000


@dataclass(frozen=True, kw_only=True)
class _Mandate:
    status: str
    asset: str
    each: int
    monthly: int | None = None
    payees: tuple[AccountId, ...] = ()
    purpose: str | None = None
    until: int | None = None
    last_collected: int | None = None


@dataclass(frozen=True, kw_only=True)
class _Allowance:
    period: str | None = None
    period_start: int | None = None
    period_end: int | None = None
    left: int | None = None
    arrears: int | None = None


def _mandate(payer: Account, creditor: Account, reference: str, action: wire.MandateAction) -> wire.Instruction:
    mandate = wire.MandateId(payer=AccountId.parse(payer), creditor=AccountId.parse(creditor), reference=reference)
    return wire.InstructionMandate(wire.MandateInstructionMandate(mandate_id=mandate, action=action))


class MandateTasks(TaskGroup):
    @keyed
    async def grant_mandate(
        self,
        *,
        payer: Account,
        creditor: Account,
        reference: str,
        asset: str,
        max_amount: Amount,
        signers: Signers,
        idempotency_key: str,
        key_date: KeyDate | None = None,
        max_per_month: Amount | None = None,
        valid_for: timedelta | None = None,
        purpose: str | None = None,
        payees: Iterable[Account] = (),
        timeout: timedelta = TIMEOUT,
    ) -> TaskResult:
        """Lets the creditor collect up to `max_amount` at a time, only for `payees` if given. The payer signs."""
        call = Call(self, signers, idempotency_key, timeout, key_date=key_date)
        duration = None if valid_for is None else values.milliseconds("valid_for", valid_for)
        if isinstance(payees, str | AccountId):
            raise TypeError("payees must be a list of accounts")
        merchants, periodic = [AccountId.parse(each) for each in payees], []
        if max_per_month is not None:
            monthly = await self._units("max_per_month", max_per_month, asset)
            periodic.append(wire.MandateLimit(period=wire.Period.MONTH, is_anchored=False, amount=monthly))
        limits = wire.MandateLimits(each=await self._units("max_amount", max_amount, asset), periodic=periodic)

        def build(moment: Moment) -> list[wire.Instruction]:
            terms = wire.MandateTerms(
                asset=asset,
                payees=merchants,
                purpose=purpose or "",
                scheme=wire.MandateScheme.CORE,
                from_=moment.start,
                until=FOREVER if duration is None else moment.now + duration,
                utc_offset=0,
                notice=0,
                interval=0,
                dormant_after=MANDATE_DORMANT_AFTER_MS,
                kyc_level=0,
            )
            return [_mandate(payer, creditor, reference, wire.MandateActionGrant(terms=terms, limits=limits))]

        return await call.perform_varying(AccountId.parse(payer), build)

    @timed
    async def collect(
        self,
        *,
        payer: Account,
        creditor: Account,
        reference: str,
        asset: str,
        amount: Amount,
        signers: Signers,
        idempotency_key: str,
        key_date: None = None,
        remittance: str | None = None,
        end_to_end_id: str | None = None,
        payee: Account | None = None,
        timeout: timedelta = TIMEOUT,
    ) -> TaskResult:
        """Collects a direct debit for the creditor, or for the sub-merchant `payee`. The creditor signs.

        For a payer on another bank's private ledger, it waits until that bank has paid or declined.
        """
        check_undated(key_date)
        call = Call(self, signers, idempotency_key, timeout)
        debit = wire.MandateCollect(
            payee=AccountId.parse(creditor if payee is None else payee),
            asset=asset,
            amount=await self._units("amount", amount, asset),
            order=await earlier.collection_order(self, AccountId.parse(creditor), call.key),
            end_to_end_id=end_to_end_id or None,
            remittance=remittance or None,
        )
        name = wire.MandateId(payer=AccountId.parse(payer), creditor=AccountId.parse(creditor), reference=reference)
        locations = await self.locate_payees(asset, [name.payer])
        if locations and locations[0].route in ("deposit", "proxy"):
            result = await pulls.collect(call, locations[0], name, debit)
            return other_banks.warned(result, other_banks.warning_of(locations[0]))
        collection = _mandate(payer, creditor, reference, wire.MandateActionCollect(debit))
        return await call.execute(lambda _: [collection])

    @keyed
    async def revoke_mandate(
        self,
        *,
        payer: Account,
        creditor: Account,
        reference: str,
        signers: Signers,
        idempotency_key: str,
        key_date: KeyDate | None = None,
        timeout: timedelta = TIMEOUT,
    ) -> TaskResult:
        """Ends a mandate. The payer signs."""
        call = Call(self, signers, idempotency_key, timeout, key_date=key_date)
        return await call.perform(
            AccountId.parse(payer), _mandate(payer, creditor, reference, wire.MandateActionRevoke())
        )

    @keyed
    async def surrender_mandate(
        self,
        *,
        payer: Account,
        creditor: Account,
        reference: str,
        signers: Signers,
        idempotency_key: str,
        key_date: KeyDate | None = None,
        timeout: timedelta = TIMEOUT,
    ) -> TaskResult:
        """Ends a mandate. The creditor signs."""
        call = Call(self, signers, idempotency_key, timeout, key_date=key_date)
        return await call.perform(
            AccountId.parse(creditor), _mandate(payer, creditor, reference, wire.MandateActionSurrender())
        )

    async def get_mandate(self, *, payer: Account, creditor: Account, reference: str) -> MandateInfo | None:
        """A mandate as it stands, or `None` if the ledger has none of this name.

        Raises `ValueError` if the node cannot tell, as for a payer on another ledger, whose bank keeps the mandate.
        """
        name = wire.MandateId(payer=AccountId.parse(payer), creditor=AccountId.parse(creditor), reference=reference)
        wire.MANDATE_ID.encode(name)

        def convert(page: Any) -> _Mandate | None:
            if not page["mandates"]:
                return None
            listed = page["mandates"][0]
            for field, requested in vars(name).items():
                require_subject(field, listed[field], requested)
            limits = (each["limit"] for each in listed["usage"])
            monthly = (each.get("amount") for each in limits if each["period"] == "month" and each.get("amount"))
            return _json.parse(_Mandate, listed["terms"] | listed | {"monthly": next(monthly, None)})

        if (found := await self._transport.read("/v1/mandates", vars(name), convert)) is None:
            # The review of a surrender tells whether this ledger would have the mandate.
            with earlier.if_offered():
                review = await self.review([_mandate(payer, creditor, reference, wire.MandateActionSurrender())])
                if review and (stop := next((each for each in review.findings if each.stops), None)):
                    raise ValueError("payer: " + "; ".join(filter(None, [stop.message, stop.advice])))
            return None
        decimals, allowance = await self._decimals_of(found.asset), _Allowance()
        with earlier.if_offered():
            allowance = await self._transport.read(
                "/v1/mandates/allowance", vars(name), partial(_json.parse, _Allowance)
            )
        return MandateInfo(
            status=found.status,
            asset=found.asset,
            max_amount=from_minor_units(found.each, decimals),
            max_per_month=None if found.monthly is None else from_minor_units(found.monthly, decimals),
            payees=found.payees,
            purpose=found.purpose,
            until=None if found.until is None else values.deadline_of(found.until),
            last_collected=None if found.last_collected is None else values.time_of(found.last_collected),
            period=allowance.period,
            period_start=None if allowance.period_start is None else values.time_of(allowance.period_start),
            period_end=None if allowance.period_end is None else values.deadline_of(allowance.period_end),
            left=None if allowance.left is None else from_minor_units(allowance.left, decimals),
            arrears=None if allowance.arrears is None else from_minor_units(allowance.arrears, decimals),
        )
