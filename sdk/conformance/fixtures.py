"""The accounts, credentials and proof files that exist before a runner starts."""

import json
from dataclasses import dataclass
from pathlib import Path

from blake3 import blake3
from demokit.accounts import account_id
from demokit.steps import StepError, wait_until
from network import Json, TlsNetwork, key_field

ASSET = "DEM"
FUNDS = 1_000_000
LARGEST_AMOUNT = 2**64 - 1
#: The amount in the proof files. Its encoding is easy to find in their bytes.
PROVEN_AMOUNT = 2**63 + 0x0123456789ABCDEF
SIGNATURE_BYTES = 65


@dataclass(frozen=True)
class Customer:
    """What one language's runner may use. The token's scope has all accounts but those of the example."""

    payer: str
    payee: str
    example_payer: str
    example_payee: str
    seata_payer: str
    seata_payee: str
    #: An asset of which the payer holds the largest possible amount.
    large_asset: str
    key_file: Path
    token: str
    certificate: Path
    #: The transaction that funded the payer, and its cursor.
    funding: Json
    cursor: str


def _open(account: str, key_file: Path) -> Json:
    keys = [{"key": key_field(key_file, "public"), "weight": 1}]
    return {"kind": "account-open", "account": account, "keys": keys, "threshold": 1, "label": "Conformance"}


def _create(asset: str) -> Json:
    terms = {"issuer": "AB", "asset_kind": "currency", "decimals": 2, "name": asset}
    return {"kind": "asset-create", "asset": asset, **terms}


def _mint(asset: str, account: str, amount: int) -> Json:
    return {"kind": "asset-mint", "asset": asset, "to": account, "amount": str(amount)}


def _new_key(network: TlsNetwork, name: str) -> Path:
    key_file = network.directory / "keys" / f"{name}.key"
    network.cli("keys", "new", "--unprotected", f"--out={key_file}")
    return key_file


def create_asset(network: TlsNetwork) -> None:
    network.apply([_create(ASSET)], [network.operator_key("AB")])


def create_customer(network: TlsNetwork, language: str, index: int) -> Customer:
    payer, example_payer = account_id("AB", 1000 + index), account_id("AB", 3000 + index)
    # An account number can exceed 64 bits.
    payee, example_payee = account_id("CD", 10**20 - 1 - index), account_id("CD", 4000 + index)
    seata_payer, seata_payee = account_id("AB", 5000 + index), account_id("CD", 6000 + index)
    accounts = (payer, payee, example_payer, example_payee, seata_payer, seata_payee)
    key_file, large_asset = _new_key(network, language), f"BIG{index}"
    operators = [network.operator_key("AB"), network.operator_key("CD")]
    setup = [*(_open(account, key_file) for account in accounts), _create(large_asset)]
    network.apply([*setup, _mint(ASSET, example_payer, FUNDS), _mint(ASSET, seata_payer, FUNDS)], operators)
    funding = network.apply([_mint(ASSET, payer, FUNDS), _mint(large_asset, payer, LARGEST_AMOUNT)], operators[:1])

    access = ("--role=submitter", f"--scope={payer},{payee},{seata_payer},{seata_payee}")
    token = network.administer("token", "create", language, *access)
    certificate = network.directory / f"{language}.pem"
    network.administer("certificate", "client", f"{language}-certificate", *access, f"--out={certificate}")
    cursor = f"{funding['height']}:{funding['position']}"
    return Customer(*accounts, large_asset, key_file, token, certificate, funding, cursor)


@dataclass(frozen=True)
class ProofFiles:
    """Proofs that lead across an epoch change, and forgeries of them."""

    #: Genuine proofs by name, with what they prove.
    genuine: dict[str, tuple[Path, Json]]
    #: Proofs whose bytes were changed.
    forged: dict[str, Path]
    #: The genuine balance proof with another amount in its JSON only.
    mislabelled: Path
    foreign_genesis: Path
    foreign_checkpoint: Path


def _encoded(amount: int) -> bytes:
    return b"\xfd" + amount.to_bytes(8, "little")


def _flip(document: Json, position: int) -> Json:
    data = bytearray.fromhex(document["proof"])
    data[position] ^= 1
    return document | {"proof": data.hex()}


def _with_other_amount(document: Json) -> Json:
    """Changes the amount in the bytes and in the JSON alike, so that only the Merkle path can expose it."""
    text = json.dumps(document).replace(str(PROVEN_AMOUNT), str(PROVEN_AMOUNT + 1))
    forged: Json = json.loads(text.replace(_encoded(PROVEN_AMOUNT).hex(), _encoded(PROVEN_AMOUNT + 1).hex()))
    return forged


def _bitmap_position(document: Json) -> int:
    """Finds the one-byte signer bitmap of the attestation. The number of signatures and the signatures follow it."""
    data = bytes.fromhex(document["proof"])
    roots = bytes.fromhex(document["state_root"] + document["receipts_root"])
    next_terms = data.rindex(roots) + len(roots)
    return next_terms + (33 if data[next_terms] else 1) + 1


def _without_quorum(document: Json) -> Json:
    """Keeps two of the valid signatures."""
    data, bitmap = bytes.fromhex(document["proof"]), _bitmap_position(document)
    signers, first = document["attested_by"][:2], bitmap + 2
    kept = bytes([sum(1 << signer for signer in signers), 2]) + data[first : first + 2 * SIGNATURE_BYTES]
    rest = data[first + data[bitmap + 1] * SIGNATURE_BYTES :]
    return document | {"attested_by": signers, "proof": (data[:bitmap] + kept + rest).hex()}


def _of_another_chain(checkpoint: Json) -> Json:
    validators = checkpoint["set"].replace(checkpoint["chain"], "11" * 32)
    fingerprint = blake3(bytes.fromhex(validators), derive_key_context="syndic 2026 validator set v1").hexdigest()
    return checkpoint | {"chain": "11" * 32, "set": validators, "fingerprint": fingerprint}


def _race(network: TlsNetwork, payer: str, payee: str, key_file: Path) -> dict[str, str]:
    """Spends one balance twice in a batch, so that the ledger refuses one payment. Returns the ids by state."""
    transfer = {"kind": "transfer", "from": payer, "to": payee, "asset": "PROVEN", "amount": str(PROVEN_AMOUNT)}
    signed = [network.sign([transfer], [key_file]) for _ in range(2)]
    # The content is followed by the number of signatures, the tag of Ed25519, and the signature.
    encoded = [each["content"] + each["signatures"][0]["signature"].replace("ed25519:", "0100") for each in signed]
    batch = {"transactions": encoded}
    ids = [item["id"] for item in network.request("/v1/transactions/batch", batch)["items"]]
    states = {network.request(f"/v1/transactions/{each}?wait=60000")["state"]: each for each in ids}
    if set(states) != {"applied", "refused"}:
        raise StepError(f"expected one applied and one refused payment, but got {states}")
    return states


def create_proof_files(network: TlsNetwork, directory: Path) -> ProofFiles:
    def write(name: str, document: Json) -> Path:
        path = directory / f"{name}.json"
        path.write_text(json.dumps(document, indent=2) + "\n")
        return path

    directory.mkdir()
    payer, payee, key_file = account_id("AB", 1), account_id("AB", 2), _new_key(network, "proofs")
    setup = [_open(payer, key_file), _open(payee, key_file), _create("PROVEN"), _mint("PROVEN", payer, PROVEN_AMOUNT)]
    network.apply(setup, [network.operator_key("AB")])
    checkpoint = json.loads(network.checkpoint.read_text())
    wait_until(lambda: int(network.request("/v1/status")["epoch"]) > int(checkpoint["epoch"]), "the epoch ends")

    documents = {
        f"receipt-{state}": network.request(f"/v1/proofs/receipt?transaction={transaction}")
        for state, transaction in _race(network, payer, payee, key_file).items()
    }
    balance = documents["balance"] = network.request(f"/v1/proofs/balance?account={payee}&asset=PROVEN")
    documents["balance-absent"] = network.request(f"/v1/proofs/balance?account={payee}&asset={ASSET}")
    proven = ("height", "account", "asset", "available", "held", "transaction", "state")
    genuine = {
        name: (write(name, document), {field: document[field] for field in proven if field in document})
        for name, document in documents.items()
    }

    vote_key = bytes.fromhex(checkpoint["validators"][0]["vote_key"].removeprefix("ed25519:"))
    forgeries = {
        "balance": _with_other_amount(balance),
        "receipt": _with_other_amount(documents["receipt-applied"]),
        "path": _flip(balance, -1),
        "signature": _flip(balance, _bitmap_position(balance) + 40),
        "quorum": _without_quorum(balance),
        "validator": _flip(balance, bytes.fromhex(balance["proof"]).rindex(vote_key)),
        "trailing-byte": balance | {"proof": balance["proof"] + "00"},
    }
    return ProofFiles(
        genuine,
        {name: write(f"forged-{name}", document) for name, document in forgeries.items()},
        write("mislabelled", balance | {"available": "1"}),
        write("foreign-genesis", json.loads(network.genesis.read_text()) | {"name": "Another network"}),
        write("foreign-checkpoint", _of_another_chain(checkpoint)),
    )
