"""Pays a list. Each line has an order key, so the ledger pays it once, and each call pays what is still missing."""

import secrets
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from itertools import islice
from typing import Any, Literal

from syndic import _json, codec, wire
from syndic._crypto import digest
from syndic._identifiers import AccountId
from syndic._session import Moment
from syndic._tasks import earlier, other_banks, values
from syndic._tasks.call import CALL_AGAIN, Call, already_done, key_conflict, refused, result_of, stopped_by
from syndic._tasks.sealing import Names
from syndic.amounts import AMOUNT_MAX
from syndic.errors import ApiError
from syndic.outcomes import Applied
from syndic.reviews import DepositAddress, Finding, PlannedPayment
from syndic.tasks import LineResult, PayoutLine, PayoutResult, TaskOutcome, TaskResult

LINES_MAX = 10_000
LINE_ID_BYTES_MAX = 36
CHUNK_LINES = 63
KEYS_PER_CHECK = 250
VALIDITY_MS = 60 * 60 * 1000

_PENDING = TaskResult(
    outcome=TaskOutcome.UNKNOWN,
    code="order_pending",
    message=f"another payout has claimed this line, and may still pay it: later, {CALL_AGAIN}",
)
#: A new key, the usual remedy for a conflict, would pay the other lines of the list again.
_LINE_CONFLICT = (
    "this line was paid with other details, and other lines may be paid too: do not send the list under a new key; "
    "restore this line, give any further payment a new line id, and call again with the same key"
)
_RENAMED = (
    "paid this payee, amount and end-to-end id under this key: "
    "restore that id, or give a further payment its own end-to-end id"
)
#: The ledger compares a deposit's payee by a hash that depends on the signer.
_DEPOSIT_CONFLICT = (
    "this line was paid with other details, or with these details by other signers, so that a new line id would pay it "
    "twice. Do not send the list under a new key: repeat the first call with its signers, or remove this line and call "
    "again with the same key"
)
#: The ledger knows only the bank of a deposit's payee.
_DEPOSIT_RENAMED = (
    "paid this amount and end-to-end id under this key to a customer of the same bank, who may be this payee: "
    "restore that id, or give a further payment its own end-to-end id"
)
_CANCELLED = "a person cancelled or replaced this payment: ask that person before you pay it"
#: The failure of a line has a code and an account, but no message.
_REASONS = {
    "no_account": "there is no account {}",
    "account_closed": "account {} is closed",
    "account_frozen": "account {}, or its balance of the asset, is frozen",
    "short": "insufficient funds",
    "identity_paid": "its invoice or pay period was already paid",
    "payment_not_allowed": (
        "the ledger's rules do not allow the payment, for example because of a pause or an ineligible account"
    ),
}


def _split(count: int) -> int:
    """The largest power of two below `count`."""
    return 1 << (count - 1).bit_length() - 1


def _tree(leaves: Sequence[bytes]) -> bytes:
    if len(leaves) == 1:
        return leaves[0]
    middle = _split(len(leaves))
    return digest("receipt node", _tree(leaves[:middle]) + _tree(leaves[middle:]))


def merkle_root(leaves: Sequence[bytes]) -> bytes:
    return digest("receipts root", codec.U64.encode(len(leaves)) + _tree(leaves))


def siblings(leaves: Sequence[bytes], position: int) -> list[bytes]:
    """From the leaf upwards."""
    if len(leaves) == 1:
        return []
    middle = _split(len(leaves))
    if position < middle:
        return [*siblings(leaves[:middle], position), _tree(leaves[middle:])]
    return [*siblings(leaves[middle:], position - middle), _tree(leaves[:middle])]


def _chunk_root(salt: bytes, index: int, lines: Sequence[wire.PayoutLine]) -> bytes:
    def leaf(place: int, line: wire.PayoutLine) -> bytes:
        line_salt = values.name_digest("payout salt", salt + codec.U32.encode(index) + codec.U8.encode(place))
        return values.name_digest("payout line", line_salt + wire.PAYOUT_LINE.encode(line))

    return merkle_root([leaf(place, line) for place, line in enumerate(lines)])


@dataclass(frozen=True, kw_only=True)
class _KeyCheck:
    status: Literal["new", "same", "different", "details-unknown", "pending"]
    differs: tuple[str, ...] = ()
    transaction: str | None = None

    def result(self) -> TaskResult | None:
        if self.status in ("same", "details-unknown"):
            return already_done(self.transaction, details_known=self.status == "same")
        if self.status == "different":
            return replace(key_conflict(self.transaction, "order_repeated", self.differs), message=_LINE_CONFLICT)
        return _PENDING if self.status == "pending" else None


def _key_to_check(line: wire.PayoutLine) -> dict[str, object]:
    details = {"counterparty": str(line.payee), "asset": line.asset, "amount": str(line.amount)}
    texts = {"remittance": line.remittance, "end_to_end_id": line.end_to_end_id}
    details |= {name: text for name, text in texts.items() if text is not None}
    return {"kind": "order", "owner": str(line.payer), "run": line.order.run, "id": line.order.id, "details": details}


def _intended(line: wire.PayoutLine) -> dict[str, object]:
    return {**vars(line), "run": line.order.run, "order": line.order.id}


def _transfer(line: wire.PayoutLine) -> wire.Transfer:
    return wire.Transfer(
        from_=line.payer,
        to=line.payee,
        asset=line.asset,
        amount=wire.TransferAmountExact(line.amount),
        order=line.order,
        end_to_end_id=line.end_to_end_id,
        remittance=line.remittance,
    )


def _stopped(reason: object) -> TaskResult:
    return TaskResult(outcome=TaskOutcome.UNKNOWN, message=f"the payout stopped ({reason}): {CALL_AGAIN}")


def _deposit_result(result: TaskResult) -> TaskResult:
    return replace(result, message=_DEPOSIT_CONFLICT) if result.outcome is TaskOutcome.KEY_CONFLICT else result


def _decided(check: dict[str, Any]) -> TaskResult | None:
    """A resemblance gives no result, because a task has no person to ask."""
    first = check.get("payment", {}).get("payment", "").partition(":")[0] or None
    match check["status"]:
        case "new" | "resembles":
            return None
        case "paid":
            return already_done(first)
        case "pending":
            return _PENDING
        case "cancelled":
            return refused("cancelled", _CANCELLED)
        case _:
            return _KeyCheck(status="different", differs=tuple(check.get("differs", ())), transaction=first).result()


def _read_checks(count: int, answer: Any) -> list[_KeyCheck]:
    if len(answer["checks"]) != count:
        raise ValueError(f"it has {len(answer['checks'])} results for {count} keys")
    return [_json.parse(_KeyCheck, each) for each in answer["checks"]]


def _line_results(applied: Applied, count: int) -> list[TaskResult]:
    results = [result_of(applied)] * count
    for event in applied.events:
        if event["detail"]["kind"] != "payout-line-refused":
            continue
        # The chunk's own instruction comes before its lines.
        failure, place = event["detail"]["failure"], _json.whole_number(event["instruction"]) - 1
        if not 0 <= place < count:
            raise ValueError(f"the node reports a refusal of line {place} in a chunk of {count} lines")
        if (code := failure["code"]) == "order_repeated":
            results[place] = already_done(failure.get("payment_transaction"), details_known=False)
        elif code == "order_pending":
            results[place] = _PENDING
        else:
            reason = _REASONS.get(code, "the ledger refused the line with {1}").format(failure.get("cause"), code)
            results[place] = refused(code, reason, applied.transaction, applied.height)
    return results


class Payout:
    def __init__(self, call: Call, payer: AccountId, asset: str, decimals: int, lines: Iterable[PayoutLine]) -> None:
        self._call = call
        self._payer = payer
        self._asset = asset
        self._run = values.short_key(call.key)
        self._lines: dict[str, wire.PayoutLine] = {}
        self._results: dict[str, TaskResult] = {}
        #: The instructions of the lines that are paid by deposits.
        self._deposits: dict[str, list[wire.Instruction]] = {}
        for index, line in enumerate(islice(lines, LINES_MAX + 1)):
            try:
                self._add(line, decimals)
            except (TypeError, ValueError) as error:
                raise type(error)(f"lines[{index}]: {error}") from None
        if not 1 <= len(self._lines) <= LINES_MAX:
            raise ValueError(f"a payout has 1 to {LINES_MAX} lines: split a longer list, with a key for each part")

    def _add(self, line: PayoutLine, decimals: int) -> None:
        if not isinstance(line, PayoutLine):
            raise TypeError(f"expected syndic.PayoutLine, got {type(line).__name__}")
        if values.identifier("id", line.id, LINE_ID_BYTES_MAX) in self._lines:
            raise ValueError(f"an earlier line has the id {line.id!r}: give each line its own")
        self._lines[line.id] = wire.PayoutLine(
            payer=self._payer,
            payee=AccountId.parse(line.payee),
            asset=self._asset,
            amount=values.units("amount", line.amount, decimals),
            order=wire.Order(run=self._run, id=line.id),
            end_to_end_id=line.end_to_end_id or None,
            remittance=line.remittance or None,
        )
        wire.PAYOUT_LINE.encode(self._lines[line.id])

    async def run(self) -> PayoutResult:
        session = self._call.session
        routes = await other_banks.routes(session, self._asset, (line.payee for line in self._lines.values()))
        await self._seal(routes.deposits)
        self._results = await self._check(list(self._lines.values()))
        with earlier.if_offered():
            taken = [name for name, result in self._results.items() if result.outcome is TaskOutcome.KEY_CONFLICT]
            await self._check_decisions(self._unpaid() + [self._lines[name] for name in taken])
        for name, twin in (await earlier.renamed(session, self._unpaid(), self._lines)).items():
            conflict = key_conflict(twin["payment"].partition(":")[0], "order_repeated", ("id",))
            reason = _DEPOSIT_RENAMED if name in self._deposits else _RENAMED
            self._results[name] = replace(conflict, message=f"line {twin['id']} {reason}")
        proxied = [line for line in self._lines.values() if line.payee in routes.proxies]
        if any(result.outcome is TaskOutcome.KEY_CONFLICT for result in self._results.values()):
            not_sent = refused("not_sent", "nothing was sent, because another line was paid with other details")
            self._end(self._unpaid(), not_sent)
        else:
            await self._pay_unpaid(proxied)
        if outbound := proxied + [self._lines[name] for name in self._deposits]:
            self._results |= await other_banks.delivered_lines(self._call, outbound, self._results)
            self._warn(routes.warning)
        elif routes.is_from_older_node:
            results = [(line.payee, self._results[name]) for name, line in self._lines.items()]
            self._results |= zip(self._lines, await other_banks.explained(session, results), strict=True)
        return PayoutResult(lines=tuple(LineResult(id=name, **vars(self._results[name])) for name in self._lines))

    def _unpaid(self) -> list[wire.PayoutLine]:
        return [line for name, line in self._lines.items() if name not in self._results]

    def _warn(self, warning: Finding | None) -> None:
        """Only the first deposit that was made gets the warning."""
        for name in self._deposits:
            before = self._results[name]
            self._results[name] = other_banks.warned(before, warning)
            if self._results[name] is not before:
                return

    def _unpaid_plain(self) -> list[wire.PayoutLine]:
        return [line for line in self._unpaid() if line.order.id not in self._deposits]

    async def _seal(self, addresses: dict[AccountId, DepositAddress]) -> None:
        """Seals the lines that need deposits, and replaces each with the payment that this ledger sees."""
        if not addresses:
            return
        sealer = await self._call.sealer()
        for name, line in self._lines.items():
            if address := addresses.get(line.payee):
                self._deposits[name] = sealer.deposit(_transfer(line), address, Names())
                text = sealer.public_text(line.payer, line.payee, line.remittance)
                self._lines[name] = replace(line, payee=address.account, remittance=text)

    async def _pay_unpaid(self, proxied: Sequence[wire.PayoutLine]) -> None:
        findings = await self._review(self._unpaid_plain())
        for name, own in findings.items():
            if stopped := stopped_by(own):
                self._results[name] = stopped
        if plain := self._unpaid_plain():
            await self._pay(plain)
            await self._pay_new_payees(proxied)
        for name, own in findings.items():
            self._results[name] = replace(self._results[name], findings=own)
        await self._pay_deposits()

    async def _review(self, lines: Sequence[wire.PayoutLine]) -> dict[str, tuple[Finding, ...]]:
        """The findings about some lines, by their ids."""
        found: dict[str, tuple[Finding, ...]] = {}
        planned = [PlannedPayment(payer=line.payer, payee=line.payee, asset=line.asset) for line in lines]
        for finding in await self._call.findings(payments=planned) if planned else ():
            # A finding about no line in particular, such as a check that was not made, concerns them all.
            for line in lines if finding.payment is None else [lines[finding.payment]]:
                found[line.order.id] = (*found.get(line.order.id, ()), replace(finding, payment=None))
        return found

    async def _pay_deposits(self) -> None:
        """Sends each unpaid deposit as a transaction of its own. It stops at an unknown outcome."""
        for line in self._unpaid():
            self._results[line.order.id] = result = await self._deposit(self._deposits[line.order.id])
            if result.outcome is TaskOutcome.UNKNOWN:
                self._end(self._unpaid(), _stopped("the outcome of an earlier line is not known"))
                return

    async def _deposit(self, sealed: Sequence[wire.Instruction]) -> TaskResult:
        try:
            return _deposit_result(await self._call.execute(lambda _: sealed))
        except Exception as error:
            # Other lines may have been paid.
            return _stopped(error)

    async def _check_decisions(self, lines: Sequence[wire.PayoutLine]) -> None:
        """Gives a result to each line that a person has cancelled, or has recorded to be another payment."""
        for start in range(0, len(lines), KEYS_PER_CHECK):
            part = lines[start : start + KEYS_PER_CHECK]
            payments = list(map(_intended, part))
            checks = await earlier.check_payments(self._call.session, payments, {"recorded_only": True})
            for line, check in zip(part, checks, strict=True):
                counts = line.order.id not in self._results or check.get("reason") == "decision"
                if counts and (result := _decided(check)):
                    self._results[line.order.id] = result

    async def _pay_new_payees(self, outbound: Sequence[wire.PayoutLine]) -> None:
        """Opens the proxy accounts for whose lack lines were refused, and pays those lines."""
        if not (lines := [line for line in outbound if other_banks.lacks_account(self._results[line.order.id])]):
            return
        for line in lines:
            del self._results[line.order.id]
        try:
            for payee in dict.fromkeys(line.payee for line in lines):
                await other_banks.confirm_payee(self._call.session, self._payer, payee, None, self._call.timeout)
            await self._pay(lines)
        except Exception as error:
            # Other lines may have been paid.
            self._end(lines, refused("no_account", f"the first payment to this payee was not made ({error})"))

    def _end(self, lines: Iterable[wire.PayoutLine], result: TaskResult) -> None:
        """Gives the result to each of these lines that has none."""
        for line in lines:
            self._results.setdefault(line.order.id, result)

    async def _check(self, lines: Sequence[wire.PayoutLine]) -> dict[str, TaskResult]:
        """The results of the lines whose order keys are used."""
        results = {}
        for start in range(0, len(lines), KEYS_PER_CHECK):
            part = lines[start : start + KEYS_PER_CHECK]
            body, convert = {"keys": [_key_to_check(line) for line in part]}, partial(_read_checks, len(part))
            try:
                checks = await self._call.session._transport.read("/v1/payment-checks/keys", {}, convert, body)
            except ApiError as error:
                # A node of release 0.2.0 lacks the route. The ledger still pays no line twice.
                if error.status == 404:
                    break
                raise
            for line, check in zip(part, checks, strict=True):
                if result := check.result():
                    results[line.order.id] = _deposit_result(result) if line.order.id in self._deposits else result
        return results

    async def _pay(self, lines: Sequence[wire.PayoutLine]) -> None:
        if (total := sum(line.amount for line in lines)) > AMOUNT_MAX:
            raise ValueError("the sum of the lines exceeds the largest amount: split the list")
        salt = secrets.token_bytes(16)
        chunks = [lines[start : start + CHUNK_LINES] for start in range(0, len(lines), CHUNK_LINES)]
        roots = [_chunk_root(salt, index, chunk) for index, chunk in enumerate(chunks)]

        def opening(moment: Moment) -> list[wire.Instruction]:
            header = wire.PayoutHeader(
                payer=self._payer,
                run=self._run,
                root=merkle_root(roots),
                salt=salt,
                count=len(lines),
                totals=[(self._asset, total)],
                from_=moment.start,
                until=moment.now + VALIDITY_MS,
                mode=wire.PayoutMode.LINE_BY_LINE,
            )
            return [wire.InstructionPayout(wire.PayoutInstructionOpen(header))]

        opened = await self._call.submit(opening)
        if not isinstance(opened, Applied):
            self._end(lines, result_of(opened))
            return
        first = wire.PaymentId(transaction=bytes.fromhex(opened.transaction), instruction=0)
        payout = wire.PayoutId(payer=self._payer, opened=first)
        try:
            for index, chunk in enumerate(chunks):
                path = wire.ReceiptPath(position=index, count=len(roots), siblings=siblings(roots, index))
                if not await self._pay_chunk(
                    wire.PayoutChunk(payout=payout, path=path, step=wire.PayoutStep.PAY), chunk
                ):
                    break
        except Exception as error:
            # An exception would tell the caller that nothing was paid.
            self._end(lines, _stopped(error))
        await self._compare_repeats([line for line in lines if not self._results[line.order.id].details_known])

    async def _pay_chunk(self, chunk: wire.PayoutChunk, lines: Sequence[wire.PayoutLine]) -> bool:
        """Returns whether the payout can continue."""
        parts: list[wire.PayoutInstruction] = [wire.PayoutInstructionChunk(chunk)]
        parts += [wire.PayoutInstructionLine(line) for line in lines]
        outcome = await self._call.submit(lambda _: [wire.InstructionPayout(part) for part in parts])
        if not isinstance(outcome, Applied):
            self._end(self._unpaid_plain(), result_of(outcome))
            return False
        self._results.update(zip((line.order.id for line in lines), _line_results(outcome, len(lines)), strict=True))
        return True

    async def _compare_repeats(self, lines: Sequence[wire.PayoutLine]) -> None:
        """For lines that another call paid after the first check. Without an answer, their details stay unknown."""
        with suppress(Exception):
            for name, result in (await self._check(lines)).items():
                if result.details_known and result is not _PENDING:
                    self._results[name] = result
