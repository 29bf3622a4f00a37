"""The ISO 20022 messages that the core system writes and reads. This code shares nothing with the gateway's."""

from dataclasses import dataclass
from datetime import UTC, datetime
from decimal import Decimal
from xml.etree import ElementTree
from xml.sax.saxutils import escape

from demokit.accounts import from_minor_units, to_minor_units
from orders import CURRENCY, Customer

TRANSFER, STATUS, RETURN = "pacs.008.001.08", "pacs.002.001.10", "pacs.004.001.09"


def _element(path: str, content: str) -> str:
    for name in reversed(path.split("/")):
        content = f"<{name}>{content}</{name}>"
    return content


def _text(path: str, text: str) -> str:
    return _element(path, escape(text))


def _amount(name: str, cents: int) -> str:
    return f'<{name} Ccy="{CURRENCY}">{from_minor_units(cents)}</{name}>'


def _document(message: str, root: str, message_id: str, transaction: str) -> str:
    created = datetime.now(UTC).isoformat(timespec="seconds")
    header = _text("MsgId", message_id) + _text("CreDtTm", created) + _text("NbOfTxs", "1")
    body = _element(root, _element("GrpHdr", header + _text("SttlmInf/SttlmMtd", "CLRG")) + transaction)
    namespace = f"urn:iso:std:iso:20022:tech:xsd:{message}"
    return f'<?xml version="1.0" encoding="UTF-8"?>\n<Document xmlns="{namespace}">{body}</Document>\n'


def write_transfer(message_id: str, uetr: str, cents: int, payer: Customer, payee: Customer) -> str:
    """A pacs.008 whose end-to-end id is its message id."""
    parts = (
        _element("PmtId", _text("EndToEndId", message_id) + _text("UETR", uetr)),
        _amount("IntrBkSttlmAmt", cents),
        _text("ChrgBr", "SLEV"),
        _text("Dbtr/Nm", payer.name),
        _text("DbtrAcct/Id/Othr/Id", payer.account),
        _text("DbtrAgt/FinInstnId/ClrSysMmbId/MmbId", payer.bank),
        _text("CdtrAgt/FinInstnId/ClrSysMmbId/MmbId", payee.bank),
        _text("Cdtr/Nm", payee.name),
        _text("CdtrAcct/Id/Othr/Id", payee.account),
    )
    return _document(TRANSFER, "FIToFICstmrCdtTrf", message_id, _element("CdtTrfTxInf", "".join(parts)))


def write_return(message_id: str, original_uetr: str, cents: int, reason: str) -> str:
    parts = _text("OrgnlUETR", original_uetr), _amount("RtrdIntrBkSttlmAmt", cents), _text("RtrRsnInf/Rsn/Cd", reason)
    return _document(RETURN, "PmtRtr", message_id, _element("TxInf", "".join(parts)))


def _find(document: ElementTree.Element, path: str) -> list[str]:
    steps = "/".join(f"{{*}}{name}" for name in path.split("/"))
    return [element.text or "" for element in document.iterfind(f".//{steps}")]


@dataclass(frozen=True)
class Credit:
    uetr: str
    end_to_end_id: str
    cents: int
    payer: str
    payer_name: str
    payee: str
    remittance: str


def read_credit(text: str) -> Credit:
    document = ElementTree.fromstring(text)

    def one(path: str) -> str:
        return " ".join(_find(document, path))

    return Credit(
        uetr=one("PmtId/UETR"),
        end_to_end_id=one("PmtId/EndToEndId"),
        cents=to_minor_units(Decimal(one("IntrBkSttlmAmt"))),
        payer=one("DbtrAcct/Id/Othr/Id"),
        payer_name=one("Dbtr/Nm"),
        payee=one("CdtrAcct/Id/Othr/Id"),
        remittance=one("RmtInf/Ustrd"),
    )


@dataclass(frozen=True)
class Status:
    original_message_id: str
    code: str
    reasons: list[str]


def read_status(text: str) -> Status:
    document = ElementTree.fromstring(text)
    original, code = (" ".join(_find(document, name)) for name in ("OrgnlMsgId", "TxSts"))
    return Status(original, code, _find(document, "StsRsnInf/Rsn/Cd"))
