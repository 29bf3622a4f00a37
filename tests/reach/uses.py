"""What a payer and a payee do for each use. Each function returns how many DEM must then have gone to the payee."""

import json
import re
import secrets
import uuid
from collections.abc import Callable
from datetime import timedelta
from functools import partial
from pathlib import Path

import till
from banks import CORE, HTTP, KEY, PRIVATE, SHARED, Account, account_element, document, public_key, text_of, until, xml
from demokit.steps import PATIENCE_SECONDS, require
from markers import await_arrival, keep, plant

from syndic import Client, Key, TaskOutcome

STRUCTURED = xml(
    "Strd", xml("RfrdDocAmt", '<RmtdAmt Ccy="DEM">1.00</RmtdAmt>'), xml("CdtrRefInf/Ref", "RF18539007547034")
)
TAX = xml("Tax", '<TtlTaxAmt Ccy="DEM">0.19</TtlTaxAmt>')
#: Gives the text of a field.
Mark = Callable[[str], str]
#: The exit status of a command that stops before it signs.
UNSIGNED = 2


def require_texts(said: str, *texts: object) -> None:
    missing = [text for text in texts if str(text) not in said]
    require(not missing, f"{missing} not in:\n{said}")


def link_in(said: str) -> str:
    return str(re.findall(r"http\S+#\S+", said)[0])


def is_local(payer: Account, payee: Account) -> bool:
    return payer.kind == payee.kind == SHARED


def marks(author: Account, reader: Account) -> Mark:
    return partial(plant, author=author, reader=reader)


def party(role: str, name: str, mark: Mark, has_address: bool = True) -> str:
    short = role.replace("Ultmt", "U")[:2]
    fields = {"StrtNm": "street", "BldgNb": "no", "PstCd": "zip", "TwnNm": "town"}
    address = xml("PstlAdr", *(xml(own, mark(short + field)) for own, field in fields.items())) if has_address else ""
    return xml(role, xml("Nm", name), address, xml("Id/OrgId/Othr/Id", mark(f"{short}id")) if has_address else "")


def row(reference: str, amount: str, debtor: str, payee: object, text: str, mark: Mark) -> str:
    """A transaction of a pain.001 or a pacs.008."""
    parties = (
        party("UltmtDbtr", f"Parent {reference} {mark('parent')}", mark),
        debtor,
        party("Cdtr", mark("payee"), mark) + account_element("CdtrAcct", payee),
        party("UltmtCdtr", mark("child"), mark),
    )
    reporting = xml("RgltryRptg/Dtls", xml("Cd", "150"), xml("Inf", mark("reporting")))
    further = xml("Purp/Cd", "SALA"), reporting, TAX, xml("RltdRmtInf/RmtId", mark("slip"))
    invoice = xml("Strd", xml("RfrdDocInf/Nb", mark("invoice")), xml("AddtlRmtInf", mark("additional")))
    remittance = xml("RmtInf", xml("Ustrd", text), STRUCTURED, invoice)
    return xml("CdtTrfTxInf", xml("PmtId/EndToEndId", reference), amount, *parties, *further, remittance)


def debtor_of(payer: Account, mark: Mark) -> str:
    """A private ledger's bank gives the address that it has on record."""
    return party("Dbtr", payer.name, mark, payer.kind != PRIVATE) + account_element("DbtrAcct", payer)


def pain_001(name: str, payer: Account, text: str, *payees: object, mark: Mark = str) -> str:
    """Writes a file that pays 1 DEM to each payee."""
    amount = xml("Amt", '<InstdAmt Ccy="DEM">1.00</InstdAmt>')
    rows = (row(f"{name}-{number}", amount, "", payee, text, mark) for number, payee in enumerate(payees, 1))
    block = xml("PmtInf", xml("PmtInfId", 1), debtor_of(payer, mark), *rows)
    Path(f"{name}.xml").write_text(
        document("pain.001.001.09", xml("CstmrCdtTrfInitn", xml("GrpHdr/MsgId", name), block))
    )
    return f"{name}.xml"


def pacs_008(name: str, payer: Account, amount: int, *payees: object, mark: Mark = str) -> str:
    settled, debtor = f'<IntrBkSttlmAmt Ccy="DEM">{amount}</IntrBkSttlmAmt>', debtor_of(payer, mark)
    rows = (row(f"{name}-{number}", settled, debtor, own, mark("text"), mark) for number, own in enumerate(payees, 1))
    header = payer.core.header(str(payer), amount, len(payees))
    return document("pacs.008.001.08", xml("FIToFICstmrCdtTrf", header, *rows))


def pay(payer: Account, payee: Account, address: str = "") -> tuple[str, str]:
    """Pays 8 DEM. Returns the payer's and the payee's id of the payment, which at a core system is the UETR."""
    name, address, mark = f"T{payer.number}", address or str(payee), marks(payer, payee)
    if payer.kind != SHARED:
        keep(f"{name}-1", payer, payee)
        keep(payer.name, payer, payee)
    if payer.kind == CORE:
        payer.core.post(pacs_008(name, payer, 8, address, mark=mark))
        sent = text_of("OrgnlUETR", payer.core.receive(f">{name}-1<", ">ACSC<"))
    else:
        fields = ["remittance", *([] if is_local(payer, payee) else ["payee-name", "ultimate-payer", "ultimate-payee"])]
        fields += ["payer-name"] if payer.kind == SHARED != payee.kind else []
        texts = " ".join(f"--{field} {mark(field)}" for field in fields)
        payer.sign(f"transfer 8 DEM --from {payer} --to {address} --end-to-end-id {name}-1 {texts}")
        sent = payer.payment(8)
    return sent, text_of("UETR", payee.core.receive(f">{name}-1<")) if payee.kind == CORE else payee.payment(8)


def reason_of(element: str, code: str, words: str) -> str:
    return xml(element, xml("Rsn/Cd", code), xml("AddtlInf", words))


def send_back(payee: Account, payer: Account, payment: str, amount: int, code: str) -> None:
    words = plant("return", payee, payer)
    if payee.kind != CORE:
        payee.sign(f"return {payment} {amount} --code {code} --reason {words}")
        return
    returned = f'<RtrdIntrBkSttlmAmt Ccy="DEM">{amount}</RtrdIntrBkSttlmAmt>'
    parts = xml("RtrId", uuid.uuid4().hex), xml("OrgnlUETR", payment), returned, reason_of("RtrRsnInf", code, words)
    header = payee.core.header(str(payee), amount)
    payee.core.post(document("pacs.004.001.09", xml("PmtRtr", header, xml("TxInf", *parts))))


def by_id(payer: Account, payee: Account) -> int:
    pay(payer, payee)
    pay_nobody(payer, payee, str(Account.unused(payee.kind, payee.bank)))
    return 8


def pay_nobody(payer: Account, payee: Account, address: str) -> None:
    if payer.kind == CORE:
        payer.core.post(pacs_008(f"N{payer.number}", payer, 4, address))
        require_texts(payer.core.receive(f">N{payer.number}-1<"), ">RJCT<", ">AC01<")
    else:
        status, reason = (2, "does not exist") if is_local(payer, payee) else (1, "AC01")
        payer.sign(f"transfer 4 DEM --from {payer} --to {address}", status, reason)


def by_foreign_iban(payer: Account, payee: Account) -> int:
    """Only the payee's bank knows whose IBAN it is, or that it is nobody's."""

    def is_routed() -> bool:
        answer = HTTP.post(f"{payer.node}/v1/locations/query", json={"asset": "DEM", "payees": [payee.iban]})
        return "account" in answer.raise_for_status().json()["payees"][0]

    until(f"the ledger of {payer} to learn the bank code", is_routed)
    send_back(payee, payer, pay(payer, payee, payee.iban)[1], 3, "MD06")
    pay_nobody(payer, payee, Account.unused(payee.kind, payee.bank, payee.bank_code).iban)
    return 5


def by_iban(payer: Account, payee: Account) -> int:
    pay(payer, payee, payee.iban)
    return 8


def by_file(payer: Account, payee: Account) -> int:
    """The file is sent twice, and between ledgers all its elements must arrive."""
    name, mark = f"F{payer.number}", str if is_local(payer, payee) else marks(payer, payee)
    if payer.kind != SHARED:
        keep(f"{name}-2", payer, payee)
    if payer.kind == CORE:
        message = pacs_008(name, payer, 1, payee, payee.iban, mark=mark)
        payer.core.post(message)
        payer.core.post(message, ">AM05<")
    else:
        file = pain_001(name, payer, mark("text"), payee, payee.iban, mark=mark)
        for _ in range(2):
            payer.sign(f"pay-file {file}")
    payee.await_gain(2)
    texts = [f">{name}-2<", f"Parent {name}-2", payer.name, "<UETR>", STRUCTURED, TAX, xml("Purp/Cd", "SALA")]
    if payee.kind == CORE:
        require_texts(payee.core.receive(f">{name}-2<"), *texts)
    elif not is_local(payer, payee):
        require_texts(payee.statement(), payer, *texts)
    return 2


def partial_return(payer: Account, payee: Account) -> int:
    send_back(payee, payer, pay(payer, payee)[1], 3, "MD06")
    return 5


def recall(payer: Account, payee: Account) -> int:
    """Between ledgers, the payee declines at first."""
    sent, received = pay(payer, payee)
    words = plant("recall", payer, payee)
    if payer.kind == CORE:
        subject = xml("Undrlyg/TxInf", xml("OrgnlUETR", sent), reason_of("CxlRsnInf", "DUPL", words))
        payer.core.post(document("camt.056.001.08", xml("FIToFIPmtCxlReq", xml("Assgnmt/Id", payer), subject)))
    else:
        payer.sign(f"recall {sent} --code DUPL --reason {words}")
    if payee.kind == CORE:
        payee.core.receive("<FIToFIPmtCxlReq>", received, ">DUPL<")
    else:
        listing = "interbank recalls" if payee.kind == PRIVATE else "exceptions"
        until("the recall", lambda: "DUPL" in payee.ask(f"{listing} {payee} --json"))
    # An answered recall leaves the payee's list.
    await_arrival(payee)
    if not is_local(payer, payee):
        decline(payee, received, plant("refusal", payee, payer))
        await_arrival(payer)
    payee.await_gain(8)
    send_back(payee, payer, received, 8, "FOCR")
    return 0


def decline(payee: Account, payment: str, words: str) -> None:
    if payee.kind != CORE:
        payee.sign(f"interbank refuse {payment} --reason {words}")
        return
    parts = xml("OrgnlUETR", payment), xml("TxCxlSts", "RJCR"), reason_of("CxlStsRsnInf", "CUST", words)
    answer = xml("Assgnmt/Id", payee), xml("Sts/Conf", "RJCR"), xml("CxlDtls/TxInfAndSts", *parts)
    payee.core.post(document("camt.029.001.09", xml("RsltnOfInvstgtn", *answer)))


def request(payer: Account, payee: Account) -> int:
    """A till's request and a checkout are each paid once, and a part is refunded."""
    for amount, options in ((4, ""), (6, "--return-url https://shop.example/")):
        # The payer reads a private shop's note through the link.
        note = plant("note", payee, payer, is_sent=False) if payee.kind == PRIVATE else "public"
        link = link_in(payee.sign(f"request create DEM {amount} --to {payee} --note {note} {options}"))
        payer.sign(f"request pay {link} --by {payer}")
        payment = payee.payment(amount)
        payer.sign(f"request pay {link} --by {payer} --allow-similar", 2, "already paid")
    refund_by_task(payee, payer, payment)
    return 9


def refund_by_task(payee: Account, payer: Account, payment: str) -> None:
    """A shop's program refunds 1 DEM, and repeats its call."""
    options = {"payee": str(payee), "payment": payment, "amount": "1", "reason": plant("refund", payee, payer)}
    with Client(payee.node) as client:
        for outcome in (TaskOutcome.DONE, TaskOutcome.ALREADY_DONE):
            patience = timedelta(seconds=PATIENCE_SECONDS)
            result = client.return_payment(**options, signers=Key.load(KEY), idempotency_key="refund", timeout=patience)
            require(result.outcome is outcome and not result.findings, f"expected {outcome}: {result}")


def no_request(payer: Account, payee: Account) -> int:
    if payee.kind == CORE:
        payee.core.post(document("pain.013.001.07", xml("CdtrPmtActvtnReq/GrpHdr/MsgId", payee)), ">RJCT<")
    else:
        payee.sign(f"request create DEM 4 --to {payee} --from {payer}", UNSIGNED, "nothing was signed")
    return 0


def code_of(payer: Account) -> Key:
    code = Key(secrets.token_bytes(32))
    if payer.kind != CORE:
        payer.sign(f"restricted-key grant {payer} {code.public_key} --allow payonce --daily-limit '5 DEM' --for 5m")
    return code


def refusal_of_pull(payer: Account, payee: Account, code: Key) -> str:
    pull = till.act(payee, till.pull(payee, payer, code, 1)[1])
    return str(until("the pull's refusal", lambda: payee.get(f"pulls/{pull}?account={payee}").get("reason_code")))


def payment_code(payer: Account, payee: Account) -> int:
    """The code pays once."""
    code = code_of(payer)
    if is_local(payer, payee):
        for amount, outcome in ((3, "applied"), (1, "payment_code_used")):
            require_texts(str(till.send(payee, code, till.movement("transfer", payer, payee, amount))), outcome)
    else:
        sale, pull = till.pull(payee, payer, code, 3, is_paid=True)
        till.act(payee, pull)
        until("the sale to be paid", lambda: payee.get(f"requests/{sale}")["status"] == "paid")
        require_texts(refusal_of_pull(payer, payee, code), "AM05")
    return 3


def no_payment_code(payer: Account, payee: Account) -> int:
    if payee.kind == PRIVATE:
        answer = till.prepare(payee, Key.load(KEY), till.pull(payee, payer, code_of(payer), 3)[1])
        require_texts(answer.text, "malformed", "send it a payment request")
    else:
        # The shared ledger cannot read the sealed line, so the refusal is the bank's.
        require_texts(refusal_of_pull(payer, payee, code_of(payer)), "AG03")
    return 0


def mandate_of(payer: Account) -> str:
    return f"Zq{payer.number}mandate"


def mandate_commands(payer: Account, payee: Account) -> tuple[str, str]:
    name = f"{mandate_of(payer)} --payer {payer} --creditor {payee} --asset DEM"
    return f"mandate grant {name} --max-each 10", f"mandate collect {name}"


def mandate(payer: Account, payee: Account) -> int:
    """A repeat collects nothing, and neither does an amount over the limit."""
    grant, collect = mandate_commands(payer, payee)
    payer.sign(grant)
    keep(mandate_of(payer), payee, payer)
    first = f"{collect} 7 --run may --remittance {plant('bill', payee, payer)}"
    payee.sign(first)
    payee.sign(first, 1 if is_local(payer, payee) else 0, "already")
    status, reason = (2, "at most 10.00 DEM") if is_local(payer, payee) else (1, "AM14")
    payee.sign(f"{collect} 11 --run june", status, reason)
    if not is_local(payer, payee):
        recourse(payer, payee)
    return 7


def recourse(payer: Account, payee: Account) -> None:
    """A refunded collection stays owed after its recall is declined, until the creditor returns it."""

    def owed() -> list[str]:
        claims = json.loads(payer.ask("mandate owed --json"))["owed"]
        return [own["state"] for own in claims if own["creditor"] == str(payee)]

    payee.sign(f"{mandate_commands(payer, payee)[1]} 2 --run july")
    received = payee.payment(2)
    payer.sign(f"mandate refund {mandate_of(payer)} {payer.payment(2)} --payer {payer} --creditor {payee}")
    until("the recall", lambda: "you owe it" in payee.ask(f"exceptions {payee}"))
    payee.sign(f"interbank refuse {received}")
    until("the declined claim", lambda: owed() == ["recall-declined"])
    require_texts(payee.ask(f"exceptions {payee}"), "you owe it")
    payee.sign(f"return {received} 1 --code FOCR")
    require_texts(payee.ask(f"exceptions {payee}"), "you owe it", "--sequence 2")
    payee.sign(f"return {received} --sequence 2 --code FOCR")
    until("the repayment", lambda: not owed())


def no_mandate(payer: Account, payee: Account) -> int:
    grant, collect = mandate_commands(payer, payee)
    if payer.kind != CORE:
        payer.sign(grant, UNSIGNED, "nothing was signed; between ledgers, only a payer on a private ledger")
    if payee.kind == CORE:
        payee.core.post(document("pacs.003.001.08", xml("FIToFICstmrDrctDbt/GrpHdr/MsgId", payee)), ">RJCT<")
    else:
        payee.sign(f"{collect} 7 --run may", UNSIGNED, "no private ledger")
    return 0


def red_packet(payer: Account, payee: Account) -> int:
    # The claimant reads a private giver's note through the link.
    note = plant("wish", payer, payee, is_sent=False) if payer.kind == PRIVATE else "public"
    link = link_in(payer.sign(f"gift create 2 DEM --from {payer} --note {note}"))
    payee.ask(f"gift claim {link} --to {payee} --timeout {PATIENCE_SECONDS}")
    return 2


def voucher_creation(fund: Account, shop: Account) -> str:
    terms = f"--name Coffee --worth '5 DEM' --for 1d --redeemers {shop} --fund {fund}"
    return f"voucher create V{shop.number} --issuer {fund.bank} {terms} --key {fund.operator}"


def voucher(payer: Account, payee: Account) -> int:
    """A sponsor's voucher is redeemed at the payee. A holder of another ledger needs an account beside the shop's."""
    fund, asset = Account.unused(payee.kind, payee.bank).open(), f"V{payee.number}"
    fund.sign(voucher_creation(fund, payee))
    fund.sign(f"asset mint {asset} 1 --to {fund}", key=fund.operator)
    claim = f"gift claim {link_in(fund.sign(f'gift create 1 {asset} --from {fund}'))} --timeout {PATIENCE_SECONDS}"
    holder, key = str(payer), KEY
    if is_local(payer, payee):
        payer.ask(f"{claim} --to {payer}")
    else:
        payer.ask(f"{claim} --to {payer}", UNSIGNED, "ledger")
        fund.sign(f"institution sponsor {fund.bank} {fund.number}", key=fund.operator)
        key = f"{asset}.key"
        holder = re.findall(r"[A-Z]{2}\d\d-\d{5,}", payer.ask(f"{claim} --open-for {public_key(key)}"))[0]
    also = "" if key == KEY else f"--key {key}"
    payee.sign(f"voucher redeem {asset} --from {holder} --by {payee} --spend 20 {also}")
    fund.await_gain(-5)
    return 5


def no_voucher(payer: Account, payee: Account) -> int:
    payer.sign(voucher_creation(payer, payee), UNSIGNED, "nothing was signed")
    return 0
