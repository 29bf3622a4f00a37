"""What a payer and a payee do for each use. Each function returns how many DEM must then have gone to the payee."""

import json
import re
import secrets
import uuid
from pathlib import Path

import till
from banks import CORE, KEY, PRIVATE, SHARED, Account, account_element, document, public_key, text_of, until, xml
from demokit.steps import PATIENCE_SECONDS, require

from syndic import Key

STRUCTURED = xml(
    "Strd", xml("RfrdDocAmt", '<RmtdAmt Ccy="DEM">1.00</RmtdAmt>'), xml("CdtrRefInf/Ref", "RF18539007547034")
)
PARENT = xml("PstlAdr/TwnNm", "Utrecht") + xml("Id/OrgId/Othr/Id", "KVK-1")
CREDITOR_ID = xml("Id/PrvtId/Othr/Id", "STAFF-7")
REPORTING = xml("RgltryRptg/Dtls/Cd", "150")
TAX = xml("Tax", '<TtlTaxAmt Ccy="DEM">0.19</TtlTaxAmt>')
FURTHER = [xml("Purp/Cd", "SALA"), REPORTING, TAX, xml("RltdRmtInf/RmtId", "SLIP-1")]
#: The exit status of a command that stops before it signs.
UNSIGNED = 2


def require_texts(said: str, *texts: object) -> None:
    missing = [text for text in texts if str(text) not in said]
    require(not missing, f"{missing} not in:\n{said}")


def link_in(said: str) -> str:
    return str(re.findall(r"http\S+#\S+", said)[0])


def is_local(payer: Account, payee: Account) -> bool:
    return payer.kind == payee.kind == SHARED


def row(reference: str, amount: str, debtor: str, payee: object, text: str) -> str:
    """A transaction of a pain.001 or a pacs.008."""
    creditor = xml("Cdtr", xml("Nm", "Payee"), CREDITOR_ID) + account_element("CdtrAcct", payee)
    parties = xml("UltmtDbtr", xml("Nm", f"Parent {reference}"), PARENT) + debtor + creditor
    remittance = xml("RmtInf", xml("Ustrd", text), STRUCTURED)
    return xml("CdtTrfTxInf", xml("PmtId/EndToEndId", reference), amount, parties, *FURTHER, remittance)


def debtor_of(payer: Account) -> str:
    return xml("Dbtr", xml("Nm", payer.name), xml("PstlAdr/TwnNm", "Delft")) + account_element("DbtrAcct", payer)


def pain_001(name: str, payer: Account, text: str, *payees: object) -> str:
    """Writes a file that pays 1 DEM to each payee."""
    amount = xml("Amt", '<InstdAmt Ccy="DEM">1.00</InstdAmt>')
    rows = (row(f"{name}-{number}", amount, "", payee, text) for number, payee in enumerate(payees, 1))
    block = xml("PmtInf", xml("PmtInfId", 1), debtor_of(payer), *rows)
    Path(f"{name}.xml").write_text(
        document("pain.001.001.09", xml("CstmrCdtTrfInitn", xml("GrpHdr/MsgId", name), block))
    )
    return f"{name}.xml"


def pacs_008(name: str, payer: Account, amount: int, *payees: object) -> str:
    settled = f'<IntrBkSttlmAmt Ccy="DEM">{amount}</IntrBkSttlmAmt>'
    rows = (row(f"{name}-{number}", settled, debtor_of(payer), own, "wages") for number, own in enumerate(payees, 1))
    header = payer.core.header(str(payer), amount, len(payees))
    return document("pacs.008.001.08", xml("FIToFICstmrCdtTrf", header, *rows))


def pay(payer: Account, payee: Account, address: str = "") -> tuple[str, str]:
    """Pays 8 DEM. Returns the payer's and the payee's id of the payment, which at a core system is the UETR."""
    name, address = f"T{payer.number}", address or str(payee)
    if payer.kind == CORE:
        payer.core.post(pacs_008(name, payer, 8, address))
        sent = text_of("OrgnlUETR", payer.core.receive(f">{name}-1<", ">ACSC<"))
    else:
        payer.sign(f"transfer 8 DEM --from {payer} --to {address} --end-to-end-id {name}-1")
        sent = payer.payment(8)
    return sent, text_of("UETR", payee.core.receive(f">{name}-1<")) if payee.kind == CORE else payee.payment(8)


def send_back(payee: Account, payment: str, amount: int, code: str) -> None:
    if payee.kind != CORE:
        payee.sign(f"return {payment} {amount} --code {code}")
        return
    returned = f'<RtrdIntrBkSttlmAmt Ccy="DEM">{amount}</RtrdIntrBkSttlmAmt>'
    parts = xml("RtrId", uuid.uuid4().hex), xml("OrgnlUETR", payment), returned, xml("RtrRsnInf/Rsn/Cd", code)
    header = payee.core.header(str(payee), amount)
    payee.core.post(document("pacs.004.001.09", xml("PmtRtr", header, xml("TxInf", *parts))))


def by_id(payer: Account, payee: Account) -> int:
    pay(payer, payee)
    nobody = Account.unused(payee.kind, payee.bank)
    if payer.kind == CORE:
        payer.core.post(pacs_008(f"N{payer.number}", payer, 4, nobody))
        require_texts(payer.core.receive(f">N{payer.number}-1<"), ">RJCT<", ">AC01<")
    else:
        status, reason = (2, "does not exist") if is_local(payer, payee) else (1, "AC01")
        payer.sign(f"transfer 4 DEM --from {payer} --to {nobody}", status, reason)
    return 8


def by_iban(payer: Account, payee: Account) -> int:
    pay(payer, payee, payee.iban)
    return 8


def by_file(payer: Account, payee: Account) -> int:
    """The file is sent twice, and between ledgers all its elements must arrive."""
    name = f"F{payer.number}"
    if payer.kind == CORE:
        message = pacs_008(name, payer, 1, payee, payee.iban)
        payer.core.post(message)
        payer.core.post(message, ">AM05<")
    else:
        for _ in range(2):
            payer.sign(f"pay-file {pain_001(name, payer, 'wages', payee, payee.iban)}")
    payee.await_gain(2)
    texts = [f"Parent {name}-2", payer.name, "<UETR>", "wages", STRUCTURED, PARENT, CREDITOR_ID, *FURTHER]
    texts += [] if payer.kind == PRIVATE else ["Delft"]
    if payee.kind == CORE:
        require_texts(payee.core.receive(f">{name}-2<"), *texts)
    elif not is_local(payer, payee):
        require_texts(payee.statement(), payer, f">{name}-2<", *(text for text in texts if text != REPORTING))
        require_texts(payee.statement("csv"), REPORTING)
    return 2


def partial_return(payer: Account, payee: Account) -> int:
    send_back(payee, pay(payer, payee)[1], 3, "MD06")
    return 5


def recall(payer: Account, payee: Account) -> int:
    sent, received = pay(payer, payee)
    if payer.kind == CORE:
        subject = xml("Undrlyg/TxInf", xml("OrgnlUETR", sent), xml("CxlRsnInf/Rsn/Cd", "DUPL"))
        payer.core.post(document("camt.056.001.08", xml("FIToFIPmtCxlReq", xml("Assgnmt/Id", payer), subject)))
    else:
        payer.sign(f"recall {sent} --code DUPL")
    if payee.kind == CORE:
        payee.core.receive("<FIToFIPmtCxlReq>", received, ">DUPL<")
    else:
        listing = "interbank recalls" if payee.kind == PRIVATE else "exceptions"
        until("the recall", lambda: "DUPL" in payee.ask(f"{listing} {payee} --json"))
    payee.await_gain(8)
    send_back(payee, received, 8, "FOCR")
    return 0


def request(payer: Account, payee: Account) -> int:
    """A till's request and a checkout are each paid once, and a part is refunded."""
    for amount, options in ((4, ""), (6, "--return-url https://shop.example/")):
        link = link_in(payee.sign(f"request create DEM {amount} --to {payee} {options}"))
        payer.sign(f"request pay {link} --by {payer}")
        payment = payee.payment(amount)
        payer.sign(f"request pay {link} --by {payer} --allow-similar", 2, "already paid")
    send_back(payee, payment, 1, "MD06")
    return 9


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
        sale, pull = till.pull(payee, payer, code, 3)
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


def mandate_commands(payer: Account, payee: Account) -> tuple[str, str]:
    name = f"M-1 --payer {payer} --creditor {payee} --asset DEM"
    return f"mandate grant {name} --max-each 10", f"mandate collect {name}"


def mandate(payer: Account, payee: Account) -> int:
    """A repeat collects nothing, and neither does an amount over the limit."""
    grant, collect = mandate_commands(payer, payee)
    payer.sign(grant)
    payee.sign(f"{collect} 7 --run may")
    payee.sign(f"{collect} 7 --run may", 1 if is_local(payer, payee) else 0, "already")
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
    payer.sign(f"mandate refund M-1 {payer.payment(2)} --payer {payer} --creditor {payee}")
    until("the recall", lambda: "you owe it" in payee.ask(f"exceptions {payee}"))
    payee.sign(f"interbank refuse {received}")
    until("the declined claim", lambda: owed() == ["recall-declined"])
    require_texts(payee.ask(f"exceptions {payee}"), "you owe it")
    send_back(payee, received, 1, "FOCR")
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
    link = link_in(payer.sign(f"gift create 2 DEM --from {payer}"))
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
