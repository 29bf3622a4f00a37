import dataclasses
import json
import re
from typing import Any

import pytest
from support import ROOT

import syndic
from syndic import AccountId, DecodeError, EncodeError, codec, ledger, wire

VECTORS = json.loads((ROOT / "sdk/vectors.json").read_text())
DOCUMENTED = {
    name: bytes.fromhex(digits)
    for name, digits in re.findall(
        r"^\| ([a-z ]+) \| `([0-9a-f]+)` \|$", (ROOT / "docs/reference/wire-format.md").read_text(), re.MULTILINE
    )
}


def codec_of(name: str) -> codec.Codec[Any]:
    found: codec.Codec[Any] = (vars(wire) | vars(ledger))[re.sub("(?<=.)([A-Z])", r"_\1", name).upper()]
    return found


def test_valid_vectors_encode_to_the_same_bytes() -> None:
    assert len(VECTORS["vectors"]) > 500
    for vector in VECTORS["vectors"]:
        each, data = codec_of(vector["type"]), bytes.fromhex(vector["bytes"])
        assert each.encode(each.decode(data)) == data, vector


def test_invalid_vectors_are_refused() -> None:
    assert len(VECTORS["invalid"]) > 100
    for vector in VECTORS["invalid"]:
        with pytest.raises(DecodeError):
            codec_of(vector["type"]).decode(bytes.fromhex(vector["bytes"]))


@pytest.mark.parametrize(
    ("name", "type_name"),
    [
        ("attestation certificate", "AttestationCertificate"),
        ("block", "Block"),
        ("receipt applied", "Receipt"),
        ("receipt refused", "Receipt"),
        ("state key of a holding", "StateKey"),
        ("state value of a holding", "StateValue"),
        ("transaction", "SignedTransaction"),
        ("transaction of two instructions", "SignedTransaction"),
    ],
)
def test_documented_vectors_decode_only_at_their_exact_length(name: str, type_name: str) -> None:
    each, data = codec_of(type_name), DOCUMENTED[name]
    assert each.encode(each.decode(data)) == data
    for other in [data + b"\0", *(data[:length] for length in range(len(data)))]:
        with pytest.raises(DecodeError):
            each.decode(other)


@dataclasses.dataclass
class RecordedSigner:
    public_key: syndic.PublicKey
    signature: bytes

    def sign(self, message: bytes) -> bytes:
        return self.signature


def test_the_documented_transaction_is_built_from_its_values() -> None:
    documented = wire.SIGNED_TRANSACTION.decode(DOCUMENTED["transaction"])
    keys, order = documented.content.signers, wire.Order(run="2026-11", id="29401")
    payer, payee = AccountId("YZ", 1), AccountId("YZ", 2)
    payment = syndic.transfer(payer, payee, "CZK", 245_200, order=order, end_to_end_id="E2E-29401", remittance="SIPO")
    transaction = syndic.build_transaction(
        DOCUMENTED["chain id"].hex(),
        [payment],
        [*keys[::-1], *keys],
        valid_until=1_700_000_060_000,
        reference=b"\7" * 16,
    )
    assert syndic.transaction_id(transaction) == DOCUMENTED["transaction id"].hex()

    signers = [RecordedSigner(key, each.value) for key, each in zip(keys, documented.signatures, strict=True)]
    assert wire.SIGNED_TRANSACTION.encode(syndic.sign_transaction(transaction, signers)) == DOCUMENTED["transaction"]
    with pytest.raises(syndic.SigningError):
        syndic.sign_transaction(dataclasses.replace(transaction, valid_until=0), signers)
    with pytest.raises(ValueError, match="no signer"):
        syndic.sign_transaction(transaction, signers[:1])


@pytest.mark.parametrize(
    ("each", "value", "digits"),
    [
        (codec.U64, 250, "fa"),
        (codec.U64, 251, "fbfb00"),
        (codec.U64, 2**16, "fc00000100"),
        (codec.U64, 2**64 - 1, "fd" + "ff" * 8),
        (codec.ACCOUNT_NUMBER, 2**64, "fe" + "00" * 8 + "01" + "00" * 7),
        (codec.U8, 255, "ff"),
        (codec.I16, -1, "01"),
        (codec.I16, -(2**15), "fbffff"),
    ],
)
def test_integers_at_their_boundaries(each: codec.Codec[int], value: int, digits: str) -> None:
    assert each.encode(value).hex() == digits
    assert each.decode(bytes.fromhex(digits)) == value


@pytest.mark.parametrize(
    ("each", "digits"),
    [
        (codec.U64, "fbfa00"),
        (codec.U16, "fc00000100"),
        (codec.BOOL, "02"),
        (codec.Option(codec.U8), "0200"),
        (codec.Text(10), "02c285"),
        (codec.Text(10), "03eda080"),
        (codec.Text(560), "8d" + "61" * 141),
        (codec.INSTITUTION, "024131"),
        (codec.List(1, codec.U8), "020000"),
        (ledger.RECEIPT, "02" + "00" * 32 + "000000"),
    ],
)
def test_other_encodings_are_refused(each: codec.Codec[Any], digits: str) -> None:
    with pytest.raises(DecodeError):
        each.decode(bytes.fromhex(digits))


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"amount": 12.5}, "amount: value: expected int, got float"),
        ({"amount": True}, "expected int, got bool"),
        ({"amount": -1}, "from 0 to"),
        ({"amount": 2**64}, "from 0 to"),
        ({"asset": "dem"}, "asset: expected an asset code"),
        ({"remittance": "a\nb"}, "instructions: item 0: value: remittance: .* U\\+000A"),
        ({"remittance": "\ud800"}, "surrogate"),
        ({"end_to_end_id": "č" * 19}, "at most 36 bytes"),
    ],
)
def test_an_invalid_field_is_named(changes: dict[str, Any], message: str) -> None:
    fields: dict[str, Any] = {"asset": "DEM", "amount": 1} | changes
    payment = syndic.transfer("AB11-1001", "CD23-2002", **fields)
    with pytest.raises(EncodeError, match=message):
        syndic.build_transaction("00" * 32, [payment], [syndic.PublicKey(bytes(32))])
