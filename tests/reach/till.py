"""A till that takes payment codes, written from the manual: the command line has none, and web/e2e tests the page."""

import hmac
import json
import secrets
import time
from typing import Any

import httpx
from banks import HTTP, KEY, PRIVATE, Account
from blake3 import blake3
from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey, X25519PublicKey
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from demokit.steps import PATIENCE_SECONDS, Json, require
from markers import plant

from syndic import AccountId, Key, codec, wire
from syndic._crypto import digest
from syndic._identifiers import ACCOUNT_ID

LASTS = PATIENCE_SECONDS * 1000
blob = codec.Bytes(8192).encode


def prepare(at: Account, key: Key, *instructions: Json) -> httpx.Response:
    body = {"signers": [str(key.public_key)], "instructions": instructions}
    return HTTP.post(f"{at.node}/v1/transactions/prepare", json=body)


def sign(at: Account, key: Key, *instructions: Json) -> str:
    answer = prepare(at, key, *instructions).json()
    require("content" in answer, f"{instructions}: {answer}")
    return f"{answer['content']}0100{key.sign(bytes.fromhex(answer['signing_bytes'])).hex()}"


def send(at: Account, key: Key, instruction: Json) -> Any:
    return HTTP.post(f"{at.node}/v1/transactions?wait=30000", json={"transaction": sign(at, key, instruction)}).json()


def act(shop: Account, instruction: Json) -> str:
    answer = send(shop, Key.load(KEY), instruction)
    require(answer.get("state") == "applied", f"{instruction}: {answer}")
    return f"{answer['id']}:0"


def movement(kind: str, sender: Account, receiver: Account, amount: int) -> Json:
    return {"kind": kind, "from": str(sender), "to": str(receiver), "asset": "DEM", "amount": str(amount * 100)}


def envelope(reader: bytes, secret: bytes, context: bytes) -> Json:
    """HPKE (RFC 9180), with an ephemeral key that follows from the secret."""
    kem, hpke = b"HPKE-v1KEM\0\x20", b"HPKE-v1HPKE\0\x20\0\1\0\3"

    def extract(labeled: bytes, salt: bytes = b"") -> bytes:
        return hmac.digest(salt, labeled, "sha256")

    def expand(key: bytes, labeled: bytes, length: int = 32) -> bytes:
        return hmac.digest(key, bytes([0, length]) + labeled + b"\1", "sha256")[:length]

    material = blake3(reader + blob(context) + secret, key=secret).digest()
    ephemeral = X25519PrivateKey.from_private_bytes(expand(extract(kem + b"dkp_prk" + material), kem + b"sk"))
    public = ephemeral.public_key().public_bytes_raw()
    agreed = extract(kem + b"eae_prk" + ephemeral.exchange(X25519PublicKey.from_public_bytes(reader)))
    key = extract(hpke + b"secret", expand(agreed, kem + b"shared_secret" + public + reader))
    schedule = b"\0" + extract(hpke + b"psk_id_hash") + extract(hpke + b"info_hash" + b"syndic sealed 1")
    cipher = ChaCha20Poly1305(expand(key, hpke + b"key" + schedule))
    sealed = cipher.encrypt(expand(key, hpke + b"base_nonce" + schedule, 12), secret, context)
    return {"reader": reader.hex(), "ciphertext": (public + sealed).hex()}


def sealed_pull(shop: Account, customer: Account, amount: int, request: str, transfer: str) -> Json:
    """See docs/reference/interbank-formats.md."""
    sender, receiver = AccountId.parse(str(shop)), AccountId.parse(str(customer))
    paid = wire.PAYMENT_ID.decode(bytes.fromhex(request.removesuffix(":0")) + b"\0")
    pull = wire.NoticeInstructionPullCode(
        from_=sender, to=receiver, asset="DEM", amount=amount * 100, request=paid, transfer=bytes.fromhex(transfer)
    )
    uetr, kind_and_amount = bytes.fromhex("00000000000040008000000000000000"), b"\3\0\0"
    parties = b"".join(ACCOUNT_ID.encode(own) + bytes(7) for own in (sender, receiver))
    details = b"\2" + bytes(7) + blob(wire.NOTICE_INSTRUCTION.encode(pull))
    line = uetr + kind_and_amount + parties + bytes(2) + details
    framed = len(line).to_bytes(2, "little") + line
    padded = framed.ljust(max(512, 1 << (len(framed) + 15).bit_length()) - 16, b"\0")
    address, secret = shop.get(f"deposit-address?bank={customer.bank}&currency=DEM"), secrets.token_bytes(32)
    context = blob(b"direct deposit") + bytes.fromhex(shop.get("status")["chain"]) + ACCOUNT_ID.encode(sender)
    note = {
        "commitment": digest("interbank note", secret).hex(),
        "envelopes": [envelope(bytes.fromhex(reader), secret, context) for reader in sorted(address["readers"])],
    }
    sealed = {"note": note, "body": ChaCha20Poly1305(secret).encrypt(bytes(12), padded, context).hex()}
    terms = {"currency": "DEM", "reference": "", "lasts": str(LASTS), "line": sealed}
    return {"kind": "direct-message", "payer": str(shop), "payee": address["account"], **terms}


def pull(shop: Account, customer: Account, code: Key, amount: int, is_paid: bool = False) -> tuple[str, Json]:
    """Makes a request, and returns it with the instruction that asks the customer's bank to pay it."""
    terms = {"asset": "DEM", "amount": str(amount * 100), "time_until": str(int(time.time() * 1000) + LASTS)}
    request = act(shop, {"kind": "request-create", "to": str(shop), "count": "1", **terms})
    details = {"request": request, "payee_name": plant("shop", shop, customer, is_paid)}
    content = {"reader": "00" * 32, "ciphertext": json.dumps(details).encode().hex()}
    note = {"commitment": "00" * 32, "envelopes": [content]}
    attach = {"kind": "sealed-attach", "payer": str(customer), "payee": str(shop), "note": note}
    notes = [attach] if customer.kind == PRIVATE else []
    sale = {"remittance": plant("sale", shop, customer, is_paid)}
    transfer = sign(customer, code, movement("transfer", customer, shop, amount) | sale, *notes)
    if shop.kind != PRIVATE:
        return request, sealed_pull(shop, customer, amount, request, transfer)
    shop.ask(f"payee add {customer} --from {shop} --timeout {PATIENCE_SECONDS}")
    return request, movement("notice-pull-code", shop, customer, amount) | {"request": request, "transfer": transfer}
