"""Performs the steps of sdk/conformance/README.md through the SDK's public API."""

import json
import sys
from collections.abc import Callable, Iterable
from datetime import UTC, datetime, timedelta
from itertools import islice
from pathlib import Path
from typing import Any

import syndic
from syndic import AccountId, Client, wire
from syndic.proofs import Proven, ProvenBalance, ProvenReceipt, Verifier

Json = dict[str, Any]


def connect(settings: Json) -> Client:
    token, certificate = settings.get("token"), settings.get("certificate")
    return Client(settings["nodes"], token=token, ca=settings.get("ca"), client_certificate=certificate)


def instruction(fields: Json) -> wire.Instruction:
    asset, amount = fields["asset"], int(fields["amount"])
    if fields["kind"] == "transfer":
        return syndic.transfer(fields["from"], fields["to"], asset, amount, remittance=fields.get("remittance"))
    payer, payee = AccountId.parse(fields["payer"]), AccountId.parse(fields["payee"])
    terms = wire.HoldTerms(
        asset=asset,
        expires=int(fields["expires"]),
        multiple_captures=False,
        allow_increase=False,
        payer_may_release=False,
        remittance="",
    )
    hold = wire.HoldId(payer=payer, payee=payee, reference=fields["reference"])
    action = wire.HoldActionReserve(amount=amount, terms=terms)
    return wire.InstructionHold(wire.HoldInstruction(hold=hold, action=action))


def describe_outcome(outcome: syndic.Outcome) -> Json:
    fields: Json = {"state": outcome.state}
    if isinstance(outcome, syndic.Applied | syndic.Refused) and outcome.height is not None:
        fields["height"] = str(outcome.height)
    if isinstance(outcome, syndic.Refused):
        fields |= {"code": outcome.code, "first": outcome.earlier_transaction}
    return fields


def describe_proven(proven: Proven) -> Json:
    height = {"height": str(proven.height)}
    if isinstance(proven, ProvenBalance):
        amounts = {"available": str(proven.available), "held": str(proven.held)}
        return height | {"account": str(proven.account), "asset": proven.asset} | amounts
    assert isinstance(proven, ProvenReceipt)
    return height | {"transaction": proven.transaction, "state": proven.state}


def verifier(step: Json) -> Verifier:
    return Verifier.from_genesis(step["genesis"]) if "genesis" in step else Verifier.from_checkpoint(step["checkpoint"])


def submit(client: Client, step: Json) -> Json:
    instructions = [instruction(each) for each in step["instructions"]]
    if key := step.get("idempotency_key"):
        instructions.insert(0, syndic.idempotency_key(key["by"], key["key"]))
    valid_until = int(step["valid_until"]) if "valid_until" in step else None
    signed = client.sign(instructions, [syndic.Key.load(step["key_file"])], valid_until=valid_until)
    outcomes = []
    for index, submission in enumerate(step["submissions"]):
        with connect(submission["client"]) as submitter:
            outcomes.append(submitter.submit(signed, timeout=submission["timeout_ms"] / 1000, is_repeat=index > 0))
    return {"transaction": syndic.transaction_id(signed), "outcomes": [describe_outcome(each) for each in outcomes]}


def batch(client: Client, step: Json) -> Json:
    key = syndic.Key.load(step["key_file"])
    signed = [
        client.sign([instruction(each)], [key], valid_until=int(each["valid_until"]) if "valid_until" in each else None)
        for each in step["instructions"]
    ]
    outcomes = client.submit_batch(signed, timeout=step["timeout_ms"] / 1000)
    return {"transaction": outcomes[0].transaction, "outcomes": [describe_outcome(each) for each in outcomes]}


def balance(client: Client, step: Json) -> Json:
    found = client.balance(step["account"], step["asset"])
    return {"available": str(found.available), "held": str(found.held)}


def bookings(client: Client, step: Json) -> Json:
    listed = [
        {"transaction": each.transaction, "direction": each.direction}
        | {"amount": str(each.amount), "remittance": each.remittance}
        for each in client.bookings(step["account"], page_size=step["page_size"])
    ]
    return {"bookings": listed}


def events(client: Client, step: Json) -> Json:
    with client.events(step["account"], after=step["after"]) as stream:
        wanted = islice((each for each in stream if isinstance(each, syndic.TransactionEvent)), step["count"])
        return {"events": [{"cursor": each.cursor, "transaction": each.transaction} for each in wanted]}


def prove(client: Client, step: Json) -> Json:
    trusted = verifier(step).advance(client) if step.get("advance") else verifier(step)
    if "transaction" in step:
        return describe_proven(trusted.prove_receipt(client, step["transaction"]))
    proven = trusted.prove_balance(client, step["account"], step["asset"])
    return describe_proven(proven) | {"has_advanced": trusted.epoch > verifier(step).epoch}


def task_arguments(step: Json) -> Json:
    arguments = {name: value for name, value in step["args"].items() if value is not None}
    for name in arguments.keys() & {"valid_for", "hold_for", "timeout"}:
        arguments[name] = timedelta(milliseconds=arguments[name])
    for name in arguments.keys() & {"since", "until"}:
        arguments[name] = datetime.fromtimestamp(0, UTC) + timedelta(milliseconds=int(arguments[name]))
    if "lines" in arguments:
        arguments["lines"] = [syndic.PayoutLine(**line) for line in arguments["lines"]]
    if "parts" in arguments:
        arguments["parts"] = [syndic.SplitPart(**part) for part in arguments["parts"]]
    if step.get("key_files"):
        arguments["signers"] = [syndic.Key.load(path) for path in step["key_files"]]
    return arguments


def describe_result(result: syndic.TaskResult) -> Json:
    fields = {name: getattr(result, name) for name in ("outcome", "transaction", "code", "details_known")}
    return fields | {"findings": [each.code for each in result.findings]}


def describe_entries(entries: tuple[syndic.Entry, ...]) -> list[Json]:
    return [
        {"transaction": each.transaction, "amount": f"{each.amount:f}", "balance": f"{each.balance:f}"}
        for each in entries
    ]


def follow_account(client: Client, count: int, **arguments: Any) -> Json:
    with client.follow_account(**arguments) as stream:
        listed = [
            {"cursor": each.cursor, "transaction": each.transaction, "entries": describe_entries(each.entries)}
            | {"actions": [vars(action) for action in each.actions]}
            for each in islice(stream, count)
        ]
    return {"events": listed}


def review(
    client: Client, payments: Iterable[Json] = (), close: str | None = None, overrides: Iterable[str] = (), **_: Any
) -> Json:
    closure = [wire.InstructionAccountClose(account=AccountId.parse(close))] if close else []
    planned = [syndic.PlannedPayment(**each) for each in payments]
    if (found := client.review(closure, payments=planned, overrides=overrides)) is None:
        return {"error": "the node has no reviews"}
    return {"findings": [each.code for each in found.findings], "stops": found.stops}


def locate_payees(client: Client, asset: str, payees: list[str], **_: Any) -> Json:
    if (found := client.locate_payees(asset, payees)) is None:
        return {"error": "the node does not locate payees"}
    return {"routes": [each.route for each in found], "accounts": [each.account for each in found]}


#: The tasks whose arguments or observations are not those of the client's method.
ADAPTED_TASKS: dict[str, Callable[..., Json]] = {
    adapter.__name__: adapter for adapter in (follow_account, review, locate_payees)
}


def task(client: Client, step: Json) -> Json:
    try:
        if adapter := ADAPTED_TASKS.get(step["task"]):
            return adapter(client, **task_arguments(step))
        result = getattr(client, step["task"])(**task_arguments(step))
    except (TypeError, ValueError) as error:
        return {"error": str(error)}
    if isinstance(result, syndic.Statement):
        balances: Json = {"opening": f"{result.opening:f}", "closing": f"{result.closing:f}"}
        return balances | {"entries": describe_entries(result.entries)}
    if isinstance(result, syndic.PayoutResult):
        return {"outcome": result.outcome, "lines": [{"id": each.id} | describe_result(each) for each in result.lines]}
    if isinstance(result, syndic.TaskResult):
        return vars(result) | describe_result(result)
    return {"status": None} if result is None else dict(vars(result))


OPERATIONS: dict[str, Callable[[Client, Json], Json]] = {
    operation.__name__: operation for operation in (submit, batch, balance, bookings, events, prove, task)
}


def observe(step: Json) -> Json:
    try:
        if step["op"] == "verify":
            return describe_proven(verifier(step).verify(Path(step["proof"]).read_bytes()))
        with connect(step["client"]) as client:
            return OPERATIONS[step["op"]](client, step)
    except syndic.ApiError as error:
        return {"error": str(error), "status": error.status, "code": error.code}
    except syndic.KeyOutsideWindowError as error:
        return {"error": str(error), "code": error.code}
    except syndic.SyndicError as error:
        return {"error": str(error)}


def main(setup: Path) -> None:
    for step in json.loads(setup.read_bytes())["steps"]:
        print(json.dumps({"name": step["name"]} | observe(step), default=str), flush=True)


if __name__ == "__main__":
    main(Path(sys.argv[1]))
