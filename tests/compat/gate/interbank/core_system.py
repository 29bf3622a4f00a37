"""The core banking system of CD, as its gateway sees it."""

import json
import re
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPException

from gate.expect import DEADLINE_SECONDS, GateError, Json, eventually, require

TOKEN = "a-token-for-tests-only"
ALICE, BOB = "AB11-1001", "CD23-2002"
TRANSFER = f"""<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pacs.008.001.08"><FIToFICstmrCdtTrf>
<GrpHdr><MsgId>M-{{amount}}</MsgId><CreDtTm>2026-12-01T00:00:00Z</CreDtTm><NbOfTxs>1</NbOfTxs>
  <SttlmInf><SttlmMtd>CLRG</SttlmMtd></SttlmInf></GrpHdr>
<CdtTrfTxInf><PmtId><EndToEndId>E-{{amount}}</EndToEndId><UETR>8a562c67-ca16-48ba-b074-{{amount:012}}</UETR></PmtId>
  <IntrBkSttlmAmt Ccy="DEM">{{amount}}.00</IntrBkSttlmAmt><ChrgBr>SLEV</ChrgBr>
  <Dbtr><Nm>Bob</Nm></Dbtr><DbtrAcct><Id><Othr><Id>{BOB}</Id></Othr></Id></DbtrAcct>
  <DbtrAgt><FinInstnId><ClrSysMmbId><MmbId>CD</MmbId></ClrSysMmbId></FinInstnId></DbtrAgt>
  <CdtrAgt><FinInstnId><ClrSysMmbId><MmbId>AB</MmbId></ClrSysMmbId></FinInstnId></CdtrAgt>
  <Cdtr><Nm>Alice</Nm></Cdtr><CdtrAcct><Id><Othr><Id>{ALICE}</Id></Othr></Id></CdtrAcct></CdtTrfTxInf>
</FIToFICstmrCdtTrf></Document>"""


@dataclass(frozen=True)
class CoreSystem:
    port: int

    def report_accounts(self) -> None:
        accounts = [{"account": BOB, "status": "open", "names": ["Bob"]}]
        self._call("PUT", "accounts", json.dumps({"accounts": accounts}))

    def pay(self, amount: int) -> str:
        """Bob pays Alice whole DEM. The amount decides the UETR, so a second call is a repeat. Returns the status."""
        return gist(self._call("POST", "inbox", TRANSFER.format(amount=amount), "application/xml"))

    def outbox(self, after: str = "") -> Json:
        return json.loads(self._call("GET", f"outbox?after={after}" if after else "outbox"))

    def _call(self, method: str, route: str, body: str | None = None, media_type: str = "application/json") -> str:
        def attempt() -> tuple[int, str]:
            connection = HTTPConnection("127.0.0.1", self.port, timeout=DEADLINE_SECONDS)
            headers = {"Authorization": f"Bearer {TOKEN}", "Content-Type": media_type}
            try:
                connection.request(method, f"/v1/core/{route}", body, headers)
                response = connection.getresponse()
                status, text = response.status, response.read().decode()
            except (OSError, HTTPException) as error:
                raise GateError(f"{route}: {error!r}") from None
            finally:
                connection.close()
            require(status != 503, f"{route}: {text}")
            return status, text

        status, text = eventually(attempt)
        require(status in (200, 204), f"{method} /v1/core/{route}: status {status}: {text[:1000]}")
        return text


def gist(document: str) -> str:
    """The status of a pacs.002, or the amount of a pacs.008 or pacs.004."""
    found = re.search(r"<(?:TxSts|IntrBkSttlmAmt|RtrdIntrBkSttlmAmt)\b[^>]*>([^<]+)", document)
    return found[1] if found else document
