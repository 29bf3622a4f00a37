"""The `syndic` command. Each action is a method, which translates the answer of `--json` into a task's result."""

import json
import re
import subprocess
from collections.abc import Sequence
from decimal import Decimal
from pathlib import Path

from banks import account_element, document, xml
from demokit.commands import environment
from demokit.steps import StepError
from network import PATIENCE_SECONDS, Json
from rows import Call, codes, references, work_list


def ask(call: Call, *arguments: str) -> Json:
    command = ["syndic", f"--node={call.node}", *arguments, "--json"]
    variables = environment({"SYNDIC_CHAIN_TIME": call.chain_time} if call.chain_time else {})
    ended = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-8", env=variables)
    try:
        answer: Json = json.loads(ended.stdout)
    except ValueError:
        raise StepError(f"{' '.join(command)} printed no JSON:\n{ended.stdout}{ended.stderr}") from None
    return answer | {"exit_status": ended.returncode}


def sign(call: Call, *arguments: str) -> Json:
    answer = ask(call, *arguments, f"--key={call.key_file}", f"--timeout={PATIENCE_SECONDS}")
    return result_of(answer) | {"findings": codes(answer.get("findings", [])), "printed": answer}


def sign_once(call: Call, owner: str, *arguments: str) -> Json:
    return sign(call, *arguments, f"--idempotency-key={owner}/{call.args['idempotency_key']}")


def result_of(answer: Json) -> Json:
    if answer.get("state") == "returned":
        return {"outcome": "returned", "code": answer["outbound"][0].get("reason_code")}
    if answer["exit_status"] == 0:
        is_file_repeated = "orders" in answer and answer["paid_before"] == answer["orders"]
        is_repeat = is_file_repeated or answer.get("is_repeat") or answer.get("code") == "idempotency_key_repeated"
        return {"outcome": "already_done" if is_repeat else "done"}
    if answer.get("code") == "idempotency_key_conflict":
        return {"outcome": "key_conflict", "code": answer["code"]}
    return {"outcome": "refused" if answer["exit_status"] in (1, 2) else "error", "code": answer.get("code")}


def send_file(call: Call, command: list[str], layout: str, rows: list[list[str]]) -> Json:
    """The columns are Order, Account, Amount and Mandate. The idempotency key is the run."""
    file, layout_file = (Path(f"cli-{call.name}.{ending}") for ending in ("csv", "toml"))
    file.write_text("".join(f"{','.join(row)}\n" for row in rows))
    amount = f"amount.column = 'Amount'\namount.asset = '{call.args['asset']}'\n"
    layout_file.write_text(f"order.column = 'Order'\n{amount}{layout}")
    return sign(call, *command, str(file), f"--layout={layout_file}", f"--run={call.args['idempotency_key']}")


class CommandLine:
    def perform(self, calls: Sequence[Call]) -> list[Json]:
        return [getattr(self, call.action)(call, call.args) for call in calls]

    def close(self, call: Call, args: Json) -> Json:
        options = [f"--{name.replace('_', '-')}" for name in args.get("overrides", [])]
        return sign(call, "account", "close", args["account"], *options)

    def pay(self, call: Call, args: Json) -> Json:
        options = [f"--from={args['payer']}", f"--to={args['payee']}"]
        options += [f"--payee-name={args['payee_name']}"] if "payee_name" in args else []
        options += ["--to-bank"] if args.get("to_bank") else []
        return sign_once(call, args["payer"], "transfer", args["amount"], args["asset"], *options)

    def split(self, call: Call, args: Json) -> Json:
        total = sum(Decimal(part["amount"]) for part in args["parts"])
        parts = [f"--part={part['payee']}={part['amount']}" for part in args["parts"]]
        return sign_once(call, args["payer"], "split", str(total), args["asset"], f"--from={args['payer']}", *parts)

    def hold(self, call: Call, args: Json) -> Json:
        hold = [args["reference"], args["amount"], args["asset"], f"--from={args['payer']}", f"--to={args['payee']}"]
        return sign_once(call, args["payer"], "hold", "reserve", *hold)

    def return_payment(self, call: Call, args: Json) -> Json:
        return sign_once(call, args["payee"], "return", args["payment"], args["amount"])

    def collect(self, call: Call, args: Json) -> Json:
        """The order key is that of the task."""
        options = [f"--{name}={args[name]}" for name in ("payer", "creditor", "asset")]
        options += ["--run=tasks", f"--order={args['idempotency_key']}"]
        return sign(call, "mandate", "collect", args["reference"], args["amount"], *options)

    def pay_out(self, call: Call, args: Json) -> Json:
        rows = [[line["id"], line["payee"], line["amount"]] for line in args["lines"]]
        layout = f"payer.account = '{args['payer']}'\npayee.account_column = 'Account'\n"
        return send_file(call, ["pay-file"], layout, [["Order", "Account", "Amount"], *rows])

    def collect_file(self, call: Call, args: Json) -> Json:
        rows = [[line["id"], line["payer"], line["amount"], args["reference"]] for line in args["lines"]]
        layout = f"payee.account = '{args['creditor']}'\npayer.account_column = 'Account'\nmandate.column = 'Mandate'\n"
        return send_file(call, ["mandate", "collect-file"], layout, [["Order", "Account", "Amount", "Mandate"], *rows])

    def pain_001(self, call: Call, args: Json) -> Json:
        """Skips the bad rows, and reads their reason codes from the pain.002."""
        payments = []
        for line in args["lines"]:
            amount = xml("Amt", f'<InstdAmt Ccy="{line["asset"]}">{line["amount"]}</InstdAmt>')
            payee = account_element("CdtrAcct", line["payee"])
            payments.append(xml("CdtTrfTxInf", xml("PmtId/EndToEndId", line["id"]), amount, payee))
        block = xml("PmtInf", xml("PmtInfId", 1), account_element("DbtrAcct", args["payer"]), *payments)
        message = xml("CstmrCdtTrfInitn", xml("GrpHdr/MsgId", args["idempotency_key"]), block)
        file, skipped, report = (Path(f"cli-{call.name}{ending}") for ending in (".xml", "-bad.csv", "-report.xml"))
        file.write_text(document("pain.001.001.09", message))
        result = sign(call, "pay-file", str(file), f"--skip-bad={skipped}", f"--status-report={report}")
        reasons = re.findall(r"<Rsn>\s*<Cd>(\w+)<", report.read_text()) if report.exists() else None
        return result | {"reason_codes": reasons}

    def exceptions(self, call: Call, args: Json) -> Json:
        return work_list(ask(call, "exceptions", args["account"])["exceptions"])

    def statement(self, call: Call, args: Json) -> Json:
        """With evidence, a statement omits the end-to-end ids that returns inherit, because it cannot prove them."""
        options = [f"--asset={args['asset']}", "--from=2020-01-01", "--no-evidence"]
        answer = ask(call, "statement", args["account"], *options)
        return references(answer["assets"][0]["entries"])

    def search(self, call: Call, args: Json) -> Json:
        answer = ask(call, "payments", f"--account={args['account']}", f"--end-to-end-id={args['end_to_end_id']}")
        return references(answer["payments"])
