"""EF's core system sends others' pacs.008 to that of IJ, which must receive each transaction element for element."""

import json
import uuid
from collections import Counter
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from urllib.parse import urlencode
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

import messages
import privacy
from core_gateway import CoreGateway
from demokit.steps import Json, require, say, wait_until
from orders import CORE_BANK, CURRENCY, SECOND_CORE_BANK, Customer

PAYER, PAYEE = Customer(CORE_BANK, 900_000_001), Customer(SECOND_CORE_BANK, 900_000_002)
#: For the settlement account of EF, because some samples pay a hundred million.
FUNDS = 10_000_000_000
#: The gateway copies these from the group header into a transaction that lacks them.
INHERITED = ("PmtTpInf", "IntrBkSttlmDt", "InstgAgt", "InstdAgt")
#: A shorter text could occur on the shared ledger by chance.
SECRET_LENGTH_MIN = 12
#: Each stand-in has these elements before that tag. The last is invalid.
STAND_INS = (
    ("<UltmtDbtr><Nm>Subsidiary &amp; Sons</Nm></UltmtDbtr>", "<Dbtr>"),
    ("<PstlAdr><AdrLine>1200 Harbour Road, Building C</AdrLine><AdrLine>Rotterdam</AdrLine></PstlAdr>", "</Cdtr>"),
    ("<RmtInf><Strd><TaxRmt><RefNb>VAT-2026-11</RefNb></TaxRmt></Strd></RmtInf>", "</CdtTrfTxInf>"),
    ("<Nickname>Bob</Nickname>", "</Cdtr>"),
)


def read_samples(directory: Path | None) -> dict[str, Element]:
    if directory:
        paths = (path for path in sorted(directory.rglob("*.xml")) if b"FIToFICstmrCdtTrf" in path.read_bytes())
        return {str(path.relative_to(directory)): ElementTree.parse(path).getroot() for path in paths}
    plain = messages.write_transfer("stand-in", str(uuid.uuid4()), 12_50, PAYER, PAYEE)
    return {
        f"stand-in {number}": ElementTree.fromstring(plain.replace(tag, elements + tag))
        for number, (elements, tag) in enumerate(STAND_INS, 1)
    }


def readdress(message: Element) -> None:
    """Gives a sample this network's accounts and currency, and new ids, because many samples share theirs."""
    for name, customer in (("DbtrAcct", PAYER), ("CdtrAcct", PAYEE)):
        for identification in message.findall(f".//{{*}}{name}/{{*}}Id"):
            identification.clear()
            other = ElementTree.SubElement(identification, identification.tag.removesuffix("Id") + "Othr")
            ElementTree.SubElement(other, identification.tag).text = customer.account
    for element in message.iter():
        if name_of(element).endswith("IntrBkSttlmAmt"):
            element.set("Ccy", CURRENCY)
        elif name_of(element) == "UETR":
            element.text = str(uuid.uuid4())
        elif name_of(element) == "MsgId":
            element.text = uuid.uuid4().hex


def name_of(element: Element) -> str:
    return element.tag.rpartition("}")[2]


def flatten(element: Element, parent: str = "") -> Iterator[tuple[str, dict[str, str], str | None]]:
    """Every element in document order, with its path, attributes and text."""
    path = f"{parent}/{name_of(element)}"
    yield path, element.attrib, None if len(element) else element.text
    for child in element:
        yield from flatten(child, path)


def compare(name: str, sent: Element, arrived: Element) -> int:
    """Returns the number of elements. Only a derived UETR and the group header's elements may have been added,
    and the settlement date must be the true one.
    """
    today = datetime.now(UTC).date()
    for stated in sent.findall("{*}IntrBkSttlmDt"):
        stated.text = arrived.findtext("{*}IntrBkSttlmDt")
        # Midnight can have passed since.
        days = (str(today), str(today - timedelta(days=1)))
        require(stated.text in days, f"the transaction of {name} settled on {today}, but states {stated.text}")
    expected = list(flatten(sent))
    added = {f"/CdtTrfTxInf/{each}" for each in (*INHERITED, "PmtId/UETR")} - {path for path, _, _ in expected}
    found = [row for row in flatten(arrived) if not any(f"{row[0]}/".startswith(f"{path}/") for path in added)]
    differences = [row for row in expected + found if (row in expected) != (row in found)]
    require(found == expected, f"the transaction of {name} has changed: {differences or 'its order of elements'}")
    return len(expected)


class Exchange:
    def __init__(self, sender: CoreGateway, receiver: CoreGateway, directory: Path | None) -> None:
        self.sender, self.receiver = sender, receiver
        self.samples, self.is_generated = read_samples(directory), directory is None
        #: By UETR, the sample's name and the transaction.
        self.accepted: dict[str, tuple[str, Element]] = {}
        self.rejected: Counter[str] = Counter()
        self.arrived: list[Json] = []

    def _send(self, name: str, message: Element) -> None:
        readdress(message)
        text = self.sender.insist("POST", "/v1/core/inbox", ElementTree.tostring(message, "unicode"), tolerated=(400,))
        answer, transactions = ElementTree.fromstring(text), message.findall(".//{*}CdtTrfTxInf")
        # A message that is rejected as a whole has only a group status.
        statuses = answer.findall(".//{*}TxInfAndSts") or [answer] * len(transactions)
        for transaction, status in zip(transactions, statuses, strict=True):
            if status.findtext("{*}TxSts") in ("ACTC", "ACSC"):
                self.accepted[status.findtext("{*}OrgnlUETR", "")] = name, transaction
            else:
                reason = status.findtext(".//{*}Rsn/{*}Cd", "")
                require(bool(reason), f"{name} was rejected without a reason code: {text}")
                self.rejected[reason] += 1

    def _have_all_arrived(self) -> bool:
        query = {"wait": 500} | ({"after": self.arrived[-1]["cursor"]} if self.arrived else {})
        self.arrived += json.loads(self.receiver.insist("GET", f"/v1/core/outbox?{urlencode(query)}"))["messages"]
        return len(self.arrived) >= len(self.accepted)

    def run(self) -> tuple[Json, dict[str, int]]:
        """The report, and what each settlement account must have gained."""
        self.receiver.await_ready()
        self.receiver.report([{"account": PAYEE.account, "status": "open", "names": [PAYEE.name]}])
        for name, message in self.samples.items():
            self._send(name, message)
        require(bool(self.accepted), f"no sample was accepted: {self.rejected}")
        wait_until(self._have_all_arrived, f"{SECOND_CORE_BANK} has all {len(self.accepted)} accepted samples")
        require(sorted(each["uetr"] for each in self.arrived) == sorted(self.accepted), "a sample did not arrive once")
        sizes = []
        for each in self.arrived:
            (transaction,) = ElementTree.fromstring(each["document"]).findall(".//{*}CdtTrfTxInf")
            sizes.append(compare(*self.accepted[each["uetr"]], transaction))
        say(f"  {len(sizes)} arrived with all {sum(sizes)} elements; {self.rejected.total()} rejected with a code")
        cents = sum(messages.read_credit(each["document"]).cents for each in self.arrived)
        report = {
            "generated": self.is_generated,
            "accepted": len(self.accepted),
            "arrived_unchanged": len(sizes),
            "elements": sum(sizes),
            "rejected": self.rejected,
        }
        return report, {CORE_BANK: -cents, SECOND_CORE_BANK: cents}

    def secrets(self) -> dict[bytes, str]:
        """What no third member may see."""
        secrets = privacy.identity_of(PAYER) | privacy.identity_of(PAYEE)
        for _, transaction in self.accepted.values():
            for path, _, text in flatten(transaction):
                if text and len(text) >= SECRET_LENGTH_MIN and path.endswith(("Nm", "AdrLine", "Ustrd", "EndToEndId")):
                    secrets[text.encode()] = path
        return secrets
