"""The task methods of both clients."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from syndic import _deadline, codec, wire
from syndic._identifiers import AccountId, PublicKey
from syndic._key_dates import KeyDate
from syndic._session import Moment
from syndic._tasks import earlier, other_banks, single_payment, values
from syndic._tasks.call import TIMEOUT, Call, timed
from syndic._tasks.checkout import CheckoutTasks
from syndic._tasks.invoices import Invoice
from syndic._tasks.mandates import MandateTasks
from syndic._tasks.payout import Payout
from syndic._tasks.refunds import Refund, refund
from syndic._tasks.sealing import Names
from syndic._tasks.values import Account, Amount, Signers
from syndic._tasks.window import check_undated, keyed
from syndic._transport import require_subject
from syndic.amounts import from_minor_units
from syndic.errors import IncompleteHistoryError
from syndic.events import AsyncStream
from syndic.instructions import transfer
from syndic.models import AccountAction, Event, TransactionEvent
from syndic.tasks import AccountEvent, PayeeCheck, PayoutLine, PayoutResult, SplitPart, Statement, TaskResult

PARTS_MAX = 32
CLAIM_KINDS = ("idempotency-key", "idempotency-dated-key")
NO_HOLD = (
    "no hold had this reference, so nothing was released, and none can be made with it: "
    "if you expected one, correct the reference and use a new idempotency key"
)


def _hold_id(payer: Account, payee: Account, reference: str) -> wire.HoldId:
    return wire.HoldId(payer=AccountId.parse(payer), payee=AccountId.parse(payee), reference=reference)


def _hold(hold: wire.HoldId, action: wire.HoldAction) -> wire.Instruction:
    return wire.InstructionHold(wire.HoldInstruction(hold=hold, action=action))


class Tasks(CheckoutTasks, MandateTasks):
    """A task that changes the ledger raises an exception only if it has sent nothing that can be applied."""

    @keyed
    async def open_account(
        self,
        *,
        account: Account,
        public_key: PublicKey | str,
        signers: Signers,
        idempotency_key: str,
        key_date: KeyDate | None = None,
        label: str | None = None,
        timeout: timedelta = TIMEOUT,
    ) -> TaskResult:
        """Opens an account with one key. The institution's operator signs."""
        call = Call(self, signers, idempotency_key, timeout, key_date=key_date)
        opened = AccountId.parse(account)
        key = public_key if isinstance(public_key, PublicKey) else PublicKey.parse(public_key)
        keys = wire.KeySet(threshold=1, keys=[wire.WeightedKey(key=key, weight=1)])
        opening = wire.InstructionAccountOpen(account=opened, keys=keys, label=label or "")
        return await call.perform(opened.institution, opening)

    @keyed
    async def pay(
        self,
        *,
        payer: Account,
        payee: Account,
        asset: str,
        amount: Amount,
        signers: Signers,
        idempotency_key: str,
        key_date: KeyDate | None = None,
        remittance: str | None = None,
        end_to_end_id: str | None = None,
        payee_name: str | None = None,
        payer_name: str | None = None,
        invoice: str | None = None,
        supplier: str | None = None,
        part: int | None = None,
        allow_similar: bool = False,
        to_bank: bool = False,
        timeout: timedelta = TIMEOUT,
    ) -> TaskResult:
        """Pays an amount such as `"12.50"`, once for each idempotency key of the payer.

        For a customer on another ledger, it waits until the payment is settled or returned. Only such a payment carries
        the names. `to_bank` confirms that a payment to a settlement account is meant for the bank itself.

        From protocol 6 the ledger pays an `invoice` once, under any key. `supplier` is the supplier's number, if the
        payer's files declare one, and `part` the number of the instalment. `allow_similar` is a person's answer that
        the invoice is to be paid after the refusal `similar_order` or `invoice_returned`.
        """
        call = Call(self, signers, idempotency_key, timeout, key_date=key_date, to_bank=to_bank)
        payment = wire.Transfer(
            from_=AccountId.parse(payer),
            to=AccountId.parse(payee),
            asset=asset,
            amount=wire.TransferAmountExact(await self._units("amount", amount, asset)),
            end_to_end_id=end_to_end_id or None,
            remittance=(invoice if remittance is None else remittance) or None,
        )
        paid = Invoice(number=invoice, supplier=supplier, part=part, allows_similar=allow_similar)
        return await single_payment.pay(call, payment, paid, Names(payer_name or "", payee_name or ""))

    @keyed
    async def split(
        self,
        *,
        payer: Account,
        asset: str,
        parts: Iterable[SplitPart],
        signers: Signers,
        idempotency_key: str,
        key_date: KeyDate | None = None,
        remittance: str | None = None,
        end_to_end_id: str | None = None,
        to_bank: bool = False,
        timeout: timedelta = TIMEOUT,
    ) -> TaskResult:
        """Pays up to 32 payees, all or none. Each part is a payment of its own, which its payee can return."""
        call = Call(self, signers, idempotency_key, timeout, key_date=key_date, to_bank=to_bank)
        debtor = AccountId.parse(payer)
        transfers: dict[AccountId, wire.Instruction] = {}
        for index, part in enumerate(parts):
            if not isinstance(part, SplitPart):
                raise TypeError(f"parts[{index}] must be a SplitPart, not {type(part).__name__}")
            if (payee := AccountId.parse(part.payee)) in transfers:
                raise ValueError(f"parts: {payee} has two parts: add them up")
            units = await self._units(f"parts[{index}].amount", part.amount, asset)
            transfers[payee] = transfer(
                debtor, payee, asset, units, remittance=remittance or None, end_to_end_id=end_to_end_id or None
            )
        if not 1 <= len(transfers) <= PARTS_MAX:
            raise ValueError(f"parts: expected 1 to {PARTS_MAX}, got {len(transfers)}")
        if await other_banks.proxies(self, transfers):
            raise ValueError("parts: a payee is at another bank, which may return its part: use pay_out")
        return await call.perform(debtor, *transfers.values(), review_first=True)

    @timed
    async def confirm_payee(
        self, *, payer: Account, payee: Account, name: str | None = None, timeout: timedelta = TIMEOUT
    ) -> PayeeCheck:
        """On a private ledger: opens a payee at another bank, and asks that bank whether `name` is the holder's."""
        seconds = values.milliseconds("timeout", timeout) / 1000
        return await other_banks.confirm_payee(self, AccountId.parse(payer), AccountId.parse(payee), name, seconds)

    async def check_payments(
        self, /, payments: Sequence[Mapping[str, object]], **options: object
    ) -> list[dict[str, Any]]:
        """The duplicate check of each intended payment. The fields are those of `POST /v1/payment-checks`."""
        return await earlier.check_payments(self, payments, options)

    async def pay_out(
        self,
        *,
        payer: Account,
        asset: str,
        lines: Iterable[PayoutLine],
        signers: Signers,
        idempotency_key: str,
        key_date: None = None,
        to_bank: bool = False,
        timeout: timedelta = TIMEOUT,
    ) -> PayoutResult:
        """Pays up to 10,000 lines, each once. Calling again pays the lines that are still unpaid."""
        check_undated(key_date)
        call = Call(self, signers, idempotency_key, timeout, to_bank=to_bank)
        with _deadline.within(call.timeout, each_step=True):
            return await Payout(call, AccountId.parse(payer), asset, await self._decimals_of(asset), lines).run()

    @keyed
    async def hold(
        self,
        *,
        payer: Account,
        payee: Account,
        reference: str,
        asset: str,
        amount: Amount,
        signers: Signers,
        idempotency_key: str,
        key_date: KeyDate | None = None,
        valid_for: timedelta = timedelta(days=7),
        remittance: str | None = None,
        timeout: timedelta = TIMEOUT,
    ) -> TaskResult:
        """Reserves an amount until the payee captures or releases it, or it expires. The payer signs."""
        call = Call(self, signers, idempotency_key, timeout, key_date=key_date)
        hold, duration = _hold_id(payer, payee, reference), values.milliseconds("valid_for", valid_for)
        units = await self._units("amount", amount, asset)

        def build(moment: Moment) -> list[wire.Instruction]:
            terms = wire.HoldTerms(
                asset=asset,
                expires=moment.now + duration,
                multiple_captures=False,
                allow_increase=False,
                payer_may_release=False,
                remittance=remittance or "",
            )
            return [_hold(hold, wire.HoldActionReserve(amount=units, terms=terms))]

        return await call.perform_varying(hold.payer, build)

    @keyed
    async def capture(
        self,
        *,
        payer: Account,
        payee: Account,
        reference: str,
        amount: Amount,
        signers: Signers,
        idempotency_key: str,
        key_date: KeyDate | None = None,
        timeout: timedelta = TIMEOUT,
    ) -> TaskResult:
        """Takes an amount from a hold, and frees the rest. The payee signs."""
        call = Call(self, signers, idempotency_key, timeout, key_date=key_date)
        hold = _hold_id(payer, payee, reference)
        wire.HOLD_ID.encode(hold)

        def asset_of(document: Any) -> Any:
            for name, requested in vars(hold).items():
                require_subject(name, document[name], requested)
            return document.get("asset")

        if (asset := await self._transport.read("/v1/holds/lookup", vars(hold), asset_of)) is None:
            raise ValueError(f"the hold {reference!r} was released before it was made: hold again with a new reference")
        action = wire.HoldActionCapture(sequence=1, amount=await self._units("amount", amount, asset), is_final=True)
        return await call.perform(hold.payee, _hold(hold, action))

    @keyed
    async def release(
        self,
        *,
        payer: Account,
        payee: Account,
        reference: str,
        signers: Signers,
        idempotency_key: str,
        key_date: KeyDate | None = None,
        timeout: timedelta = TIMEOUT,
    ) -> TaskResult:
        """Frees a hold without taking anything. The payee signs. If there was none, the code is `no_hold`."""
        call = Call(self, signers, idempotency_key, timeout, key_date=key_date)
        hold = _hold_id(payer, payee, reference)
        result = await call.perform(hold.payee, _hold(hold, wire.HoldActionRelease(by=wire.HoldParty.PAYEE)))
        try:
            is_fence = (
                result.is_done and (await self._get_current("/v1/holds/lookup", **vars(hold)))["status"] == "fenced"
            )
        except Exception:
            return replace(result, details_known=False)
        return replace(result, code="no_hold", message=NO_HOLD) if is_fence else result

    @keyed
    async def return_payment(
        self,
        *,
        payee: Account,
        payment: str,
        signers: Signers,
        idempotency_key: str,
        key_date: KeyDate | None = None,
        amount: Amount | None = None,
        reason_code: str | None = None,
        reason: str | None = None,
        timeout: timedelta = TIMEOUT,
    ) -> TaskResult:
        """Returns `amount` or the rest of a payment: a transaction id or an entry's `payment`. Its payee signs."""
        call = Call(self, signers, idempotency_key, timeout, key_date=key_date)
        request = Refund(
            payee=AccountId.parse(payee),
            payment=payment,
            amount=amount,
            reason_code=reason_code or "",
            reason=reason or "",
        )
        return await refund(call, request)

    @keyed
    async def issue_voucher(
        self,
        *,
        issuer: str,
        voucher: str,
        name: str,
        currency: str,
        value: Amount,
        fund: Account,
        merchants: Iterable[Account],
        count: int,
        signers: Signers,
        idempotency_key: str,
        key_date: KeyDate | None = None,
        holder: Account | None = None,
        valid_for: timedelta = timedelta(days=365),
        min_purchase: Amount | None = None,
        timeout: timedelta = TIMEOUT,
    ) -> TaskResult:
        """Creates the asset `voucher`, and gives `count` of it to `holder`. The issuer's operator and the fund sign."""
        call = Call(self, signers, idempotency_key, timeout, key_date=key_date)
        codec.INSTITUTION.encode(issuer)
        if type(count) is not int or count < 1:
            raise ValueError(f"count must be an integer of at least 1, not {count!r}")
        if isinstance(merchants, str | AccountId):
            raise TypeError("merchants must be a list of accounts")
        redeemers = sorted({AccountId.parse(each) for each in merchants})
        duration, face = values.milliseconds("valid_for", valid_for), await self._units("value", value, currency)
        spend_min = 0 if min_purchase is None else await self._units("min_purchase", min_purchase, currency)
        creation = wire.InstructionAssetCreate(
            asset=voucher,
            issuer=issuer,
            kind=wire.AssetKind.VOUCHER,
            decimals=0,
            name=name,
            powers=wire.Powers(freeze=wire.Power.NEVER),
        )
        mint = wire.InstructionAssetMint(asset=voucher, to=AccountId.parse(holder or fund), amount=count)

        def build(moment: Moment) -> list[wire.Instruction]:
            terms = wire.VoucherTerms(
                currency=currency,
                worth=wire.WorthFace(face),
                spend_min=spend_min,
                from_=moment.start,
                until=moment.now + duration,
                redeemers=redeemers,
                fund=AccountId.parse(fund),
                reversible=0,
                group="",
            )
            return [creation, wire.InstructionVoucherTerms(asset=voucher, terms=terms), mint]

        return await call.perform_varying(issuer, build)

    @keyed
    async def present_voucher(
        self,
        *,
        holder: Account,
        voucher: str,
        code: str,
        signers: Signers,
        idempotency_key: str,
        key_date: KeyDate | None = None,
        valid_for: timedelta = timedelta(minutes=10),
        timeout: timedelta = TIMEOUT,
    ) -> TaskResult:
        """Makes one voucher redeemable with a `new_voucher_code()`. The holder signs."""
        call = Call(self, signers, idempotency_key, timeout, key_date=key_date)
        owner, key = AccountId.parse(holder), values.code_key(code).public_key
        duration = values.milliseconds("valid_for", valid_for)

        def build(moment: Moment) -> list[wire.Instruction]:
            until = moment.now + duration
            return [wire.InstructionVoucherShow(from_=owner, asset=voucher, amount=1, code=key, until=until)]

        return await call.perform_varying(owner, build)

    @keyed
    async def redeem_voucher(
        self,
        *,
        merchant: Account,
        code: str,
        purchase: Amount,
        signers: Signers,
        idempotency_key: str,
        key_date: KeyDate | None = None,
        sale: str | None = None,
        timeout: timedelta = TIMEOUT,
    ) -> TaskResult:
        """Redeems a presented voucher for a purchase, and pays the merchant from the fund. The merchant signs."""
        call = Call(self, signers, idempotency_key, timeout, key_date=key_date)
        by, key = AccountId.parse(merchant), values.code_key(code)
        call.signers.append(key)

        def currency_of(document: Any) -> str:
            require_subject("code", document["code"], key.public_key)
            return str(document["terms"]["currency"])

        currency = await self._transport.read(f"/v1/shown/{key.public_key}", {}, currency_of)
        spend = await self._units("purchase", purchase, currency)
        return await call.perform(
            by, wire.InstructionVoucherAccept(code=key.public_key, by=by, spend=spend, sale=sale or "")
        )

    async def statement(
        self, *, account: Account, asset: str, since: datetime | None = None, until: datetime | None = None
    ) -> Statement:
        """The entries from `since` up to, but not including, `until`. Raises `IncompleteHistoryError` on a gap."""
        owner = AccountId.parse(account)
        start = None if since is None else values.timestamp("since", since)
        end = None if until is None else values.timestamp("until", until)
        if since is not None and until is not None and since >= until:
            raise ValueError(f"since ({since}) must be before until ({until})")
        decimals = await self._decimals_of(asset)
        query = {"account": owner, "asset": asset, "from": start, "until": end, "limit": 1000}
        bookings = [each async for each in self._bookings(query, allow_gaps=False)]
        if bookings:
            opening, closing = bookings[0].balance - values.signed_units(bookings[0]), bookings[-1].balance
        elif start:
            opening = closing = await self._balance_before(owner, asset, start)
        else:
            opening = closing = await self._initial_balance(owner, asset)
        return Statement(
            account=owner,
            asset=asset,
            opening=from_minor_units(opening, decimals),
            closing=from_minor_units(closing, decimals),
            entries=tuple(values.entry(each, decimals) for each in bookings),
        )

    async def _balance_before(self, account: AccountId, asset: str, time: int) -> int:
        query = {"account": account, "asset": asset, "until": time, "newest_first": True, "limit": 1}
        earlier = self._bookings(query, allow_gaps=True)
        async for booking in earlier:
            return booking.balance
        if earlier.missing_through is not None:
            raise IncompleteHistoryError(earlier.missing_through)
        return await self._initial_balance(account, asset)

    async def _initial_balance(self, account: AccountId, asset: str) -> int:
        """The balance from the genesis, which has no booking."""
        # Read first: if no booking is found afterwards, it has never changed.
        current = await self.balance(account, asset)
        async for first in self._bookings({"account": account, "asset": asset, "limit": 1}, allow_gaps=False):
            return first.balance - values.signed_units(first)
        return current.available + current.held

    def follow_account(self, *, account: Account, after: str | None = None) -> AsyncStream[AccountEvent]:
        """Streams the account's applied transactions after the cursor `after`, or from the start of the chain."""
        owner = AccountId.parse(account)

        async def convert(event: Event) -> AccountEvent | None:
            if not isinstance(event, TransactionEvent) or event.state != "applied":
                return None
            own = [each for each in event.bookings if each.account == owner]
            kinds = (AccountAction(kind=kind) for kind in event.kinds if kind not in CLAIM_KINDS)
            entries = [values.entry(each, await self._decimals_of(each.asset), event.unsealed) for each in own]
            return AccountEvent(
                cursor=event.cursor,
                transaction=event.transaction,
                height=event.height,
                time=values.time_of(event.time),
                entries=tuple(entries),
                actions=tuple(kinds) if event.actions is None else event.actions,
                unsealed=event.unsealed,
            )

        query = {"account": owner, "details": True}
        return AsyncStream(self._transport, query, after or "0:0", self._chain, 300.0, convert)
