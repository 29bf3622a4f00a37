"""The files that users keep: proofs, a checkpoint, statements and transaction files."""

from gate.expect import expect
from gate.scenario.session import Session


def write(session: Session) -> None:
    session.network.expect_agreement(session.height)
    line = session.json("payments --run salaries --order 2")["payments"][0]["payment"]
    session.text("checkpoint files/checkpoint.json --genesis genesis.json")
    proofs = {
        "proof-balance": "proof balance {alice} DEM",
        "proof-receipt": "proof receipt {paid}",
        "proof-from-checkpoint": "proof balance {bob} DEM --checkpoint files/checkpoint.json",
        "proof-line": f"proof line {line}",
        "proof-events": "proof receipt {collected}",
    }
    for name, command in proofs.items():
        (session.binaries.workdir / f"files/{name}.json").write_text(session.text(command), encoding="utf-8")
    for name in ("proof-line", "proof-events"):
        verified = session.json(f"verify files/{name}.json --genesis genesis.json")
        expect(name, verified, {"is_true": True, "proven": {"format": "syndic proof 2"}})
    for form, name in (("json", "statement.json"), ("camt.053", "statement.xml")):
        session.text(f"statement {{bob}} --from {{first_date}} --format {form} --output files/{name}")

    signers = "--key {joint_key} --key {second_key} --valid-for 3600"
    session.text(f"transfer 40 DEM --from {{joint}} --to {{vendor}} {signers} --unsigned files/unsigned.json")
    session.text("sign files/unsigned.json --genesis genesis.json --out files/half-signed.json --yes @joint")
