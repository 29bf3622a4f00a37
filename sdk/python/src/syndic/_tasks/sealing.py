"""Seals payments and pulls to the bank of a customer on another ledger. See docs/reference/interbank-formats.md.

Nothing here is random. Equal arguments give the bytes that every other client gives, so the ledger recognises a repeat.
The shared ledger sees a deposit as a transfer to a settlement account. So that order keys can still tell payees apart,
the text of that transfer is a keyed hash of the sealed payee and text.
"""

import json
from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from blake3 import blake3
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305

from syndic import _hpke, codec, wire
from syndic._crypto import digest
from syndic._identifiers import ACCOUNT_ID, AccountId
from syndic._tasks import values
from syndic.keys import Key, Signer
from syndic.reviews import DepositAddress

DAY_MS = 24 * 60 * 60 * 1000
#: How long a deposit stays open: longer than a review by the payee's bank.
DEPOSIT_LASTS_MS = 6 * DAY_MS
#: How long the payer's bank has to answer a pull.
PULL_LASTS_MS = DAY_MS
#: The shortest body, whose length says nothing about most names and texts.
BODY_BYTES_MIN = 512
TAG_BYTES = 16
WORDS_BYTES_MAX = 140

_TEXT = codec.Text(560)
_BLOB = codec.Bytes(8192)
_PAYMENT, _PULL = 0, 3
#: XML forbids these characters, so no line between banks has them.
_NOT_XML = {0xFFFE: 0xFFFD, 0xFFFF: 0xFFFD}


def _version_4(hashed: bytes) -> bytes:
    uuid = bytearray(hashed[:16])
    uuid[6] = uuid[6] & 0x0F | 0x40
    uuid[8] = uuid[8] & 0x3F | 0x80
    return bytes(uuid)


#: Placeholders: the ledger gives a line its UETR.
_PAYMENT_UETR = _version_4(digest("interbank uetr", bytes(33)))
_PULL_UETR = _version_4(digest("interbank return uetr", bytes(16)))


@dataclass(frozen=True)
class Names:
    """The names of a payment's parties. An empty one is absent."""

    payer_name: str = ""
    payee_name: str = ""

    def __post_init__(self) -> None:
        for argument, name in vars(self).items():
            try:
                _TEXT.encode(name)
            except codec.EncodeError as error:
                raise codec.EncodeError(f"{argument}: {error}") from None
            if name != name.translate(_NOT_XML):
                raise ValueError(f"{argument}: the text contains U+FFFE or U+FFFF, which XML forbids")

    def __bool__(self) -> bool:
        return bool(self.payer_name or self.payee_name)

    def open_note(self, payer: AccountId, payee: AccountId) -> wire.Instruction:
        """The instruction that follows a payment on a private ledger. Only its bank reads that, so it is not sealed."""
        given = {argument: name for argument, name in vars(self).items() if name}
        content = json.dumps(given, ensure_ascii=False, separators=(",", ":")).encode()
        envelope = wire.SealedEnvelope(reader=bytes(32), ciphertext=content)
        note = wire.SealedNote(commitment=bytes(32), envelopes=(envelope,))
        return wire.InstructionSealed(wire.SealedInstructionAttach(payer=payer, payee=payee, note=note))


def payer_secret(signers: Sequence[Signer]) -> bytes:
    """The secret with which these signers seal, whatever their order. No transaction has the hash that is signed."""
    signer = min(signers, key=lambda each: (each.public_key.scheme != "ed25519", each.public_key))
    if isinstance(signer, Key) and signer._derivation_secret:
        # As in the command line: the key of such a file may sign differently each time.
        signer = Key(signer._derivation_secret())
    challenge = values.name_digest("payer secret", b"")
    signature = signer.sign(challenge)
    if signer.public_key.scheme != "ed25519" and signer.sign(challenge) != signature:
        raise ValueError("signers: a sealed payment needs a key with deterministic signatures, such as an Ed25519 key")
    return digest("payer secret", signature)


def _keyed(key: bytes, *parts: bytes) -> bytes:
    return blake3(b"".join(parts), key=key).digest()


def _party(account: AccountId, name: str = "") -> bytes:
    # The six fields of the address are empty.
    return ACCOUNT_ID.encode(account) + _TEXT.encode(name) + bytes(6)


def _line(uetr: bytes, kind: int, amount: int, parties: bytes, end_to_end_id: str = "", remittance: str = "") -> bytes:
    texts = _TEXT.encode(end_to_end_id.translate(_NOT_XML)) + _TEXT.encode(remittance.translate(_NOT_XML))
    # The zero says that it is about no earlier line.
    return uetr + bytes([kind, 0]) + codec.U64.encode(amount) + parties + texts


def _padded(line: bytes) -> bytes:
    framed = len(line).to_bytes(2, "little") + line
    size = max(BODY_BYTES_MIN, 1 << (len(framed) + TAG_BYTES - 1).bit_length())
    return framed.ljust(size - TAG_BYTES, b"\0")


def _envelope(reader: bytes, key: bytes, context: bytes, payload: bytes = b"") -> wire.SealedEnvelope:
    seed = _keyed(key, reader, _BLOB.encode(context), key, payload)
    try:
        ciphertext = _hpke.seal(reader, key + payload, info=b"syndic sealed 1", aad=context, seed=seed)
    except ValueError:
        raise ValueError(f"nothing can be sealed to the key {reader.hex()}, which the bank has published") from None
    return wire.SealedEnvelope(reader=reader, ciphertext=ciphertext)


def sealed_words(chain: bytes, author: AccountId, words: str, readers: Sequence[str], key: bytes) -> wire.Instruction:
    """The note that follows a return, with its reason for the customer's bank. `key` is 32 random bytes."""
    codec.Text(WORDS_BYTES_MAX).encode(words)
    context = _TEXT.encode("direct words") + chain + ACCOUNT_ID.encode(author)
    payload = len(words.encode()).to_bytes(2, "little") + words.encode().ljust(WORDS_BYTES_MAX, b"\0")
    envelopes = tuple(_envelope(bytes.fromhex(reader), key, context, payload) for reader in sorted(set(readers)))
    note = wire.SealedNote(commitment=digest("interbank note", key + payload), envelopes=envelopes)
    return wire.InstructionSealed(wire.SealedInstructionAttach(payer=author, payee=author, note=note))


@dataclass(frozen=True)
class Sealer:
    """Seals for one set of signers on one chain."""

    chain: bytes
    secret: bytes = field(repr=False)

    def _hash(self, label: str, *parts: bytes) -> bytes:
        return _keyed(self.secret, _TEXT.encode(label), *parts)

    def _seal(self, sender: AccountId, line: bytes, address: DepositAddress, seed: bytes) -> wire.DirectSealedLine:
        context = _TEXT.encode("direct deposit") + self.chain + ACCOUNT_ID.encode(sender)
        # The nonce is fixed, so the key must depend on everything that it encrypts.
        key = _keyed(seed, _BLOB.encode(context), _BLOB.encode(line))
        readers = sorted({bytes.fromhex(reader) for reader in address.readers})
        envelopes = tuple(_envelope(reader, key, context) for reader in readers)
        return wire.DirectSealedLine(
            note=wire.SealedNote(commitment=digest("interbank note", key), envelopes=envelopes),
            body=ChaCha20Poly1305(key).encrypt(bytes(_hpke.NONCE_BYTES), _padded(line), context),
        )

    def public_text(self, payer: AccountId, payee: AccountId, remittance: str | None) -> str:
        """What the shared ledger sees instead of the payee and the remittance text."""
        parties = ACCOUNT_ID.encode(payer) + ACCOUNT_ID.encode(payee)
        # The empty text stands for the payment request, which a task never pays.
        tag = self._hash("tag", parties, codec.Option(_TEXT).encode(remittance), _TEXT.encode(""))
        return f"sealed {self._hash('mark').hex()[:8]} {tag.hex()[:32]}"

    def deposit(self, transfer: wire.Transfer, address: DepositAddress, names: Names) -> list[wire.Instruction]:
        """The instructions that pay an exact transfer through its payee's bank. The first one debits the payer."""
        assert isinstance(transfer.amount, wire.TransferAmountExact)
        encoded = wire.TRANSFER.encode(transfer)
        payer, payee = transfer.from_, transfer.to
        parties = _party(payer, names.payer_name) + _party(payee, names.payee_name)
        reference = transfer.end_to_end_id or (transfer.order.id if transfer.order else "")
        line = _line(_PAYMENT_UETR, _PAYMENT, transfer.amount.value, parties, reference, transfer.remittance or "")
        sealed = self._seal(payer, line, address, self._hash("line", self.chain, encoded, _BLOB.encode(line)))
        public = replace(transfer, to=address.account, remittance=self.public_text(payer, payee, transfer.remittance))
        deposit = wire.DirectInstructionDeposit(payer=payer, payee=address.account, lasts=DEPOSIT_LASTS_MS, line=sealed)
        return [wire.InstructionTransfer(public), wire.InstructionDirect(deposit)]

    def pull(self, pull: wire.NoticeInstructionPullMandate, address: DepositAddress) -> wire.Instruction:
        """The message that takes a pull to the payer's bank."""
        # Details of version 2, of which only the last, the object, is present.
        details = b"\x02" + bytes(7) + _BLOB.encode(wire.NOTICE_INSTRUCTION.encode(pull))
        line = _line(_PULL_UETR, _PULL, 0, _party(pull.from_) + _party(pull.to)) + details
        message = wire.DirectInstructionMessage(
            payer=pull.from_,
            payee=address.account,
            currency=pull.asset,
            # With this reference, the ledger applies the permission `collect` of a restricted key, and its limit.
            reference=f"collect:{pull.amount}",
            lasts=PULL_LASTS_MS,
            line=self._seal(pull.from_, line, address, self._hash("pull", _BLOB.encode(line))),
        )
        return wire.InstructionDirect(message)
