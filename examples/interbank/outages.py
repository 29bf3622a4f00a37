"""Kills one part at a time with SIGKILL, while screening holds a bundle open, so that money is in transit."""

from collections.abc import Callable
from dataclasses import dataclass

from core_gateway import NODE as CORE_NODE
from core_gateway import CoreGateway, Database
from demokit.steps import Json, require, say, wait_until
from ledgers import Consortium
from orders import CORE_BANK, PAYER_BANK, PRIVATE_BANK
from paying import PaymentFile
from screening import Screening

#: How long AB's bundles stay open.
EXPIRES_SECONDS = 15
#: How long a halted shared ledger is watched, in milliseconds.
HALT_MILLISECONDS = 2000


@dataclass(frozen=True)
class Outage:
    name: str
    #: The bank to which the held bundle goes.
    receiver: str
    begin: Callable[[], object]
    end: Callable[[], object]
    #: Whether it lasts until the held bundle is accepted or has expired.
    outlasts_bundle: bool = True
    halts_shared_ledger: bool = False


def plan(consortium: Consortium, core: CoreGateway, database: Database) -> list[Outage]:
    def senders(verb: str) -> None:
        for number in (1, 2):
            consortium.gateway(verb, PAYER_BANK, number)

    def shared_nodes(verb: str) -> None:
        for node in (1, CORE_NODE):
            consortium.shared.cli.testnet(verb, node)

    def private_nodes(verb: str) -> None:
        for bank, node in ((PRIVATE_BANK, 1), (PRIVATE_BANK, 2), (PAYER_BANK, 1)):
            consortium.private[bank].cli.testnet(verb, node)

    def receiver(verb: str) -> None:
        consortium.gateway(verb, PRIVATE_BANK)

    def restart_while_crediting() -> None:
        receiver("kill")
        private_nodes("start")
        receiver("start")

    return [
        Outage("both gateways of AB are killed", PRIVATE_BANK, lambda: senders("kill"), lambda: senders("start")),
        Outage("CD's gateway stays down", PRIVATE_BANK, lambda: receiver("kill"), lambda: receiver("start")),
        Outage("EF's gateway is killed", CORE_BANK, core.kill, core.start, outlasts_bundle=False),
        Outage("EF's database is killed", CORE_BANK, database.kill, database.start),
        Outage(
            "the shared ledger halts",
            PRIVATE_BANK,
            lambda: shared_nodes("kill"),
            lambda: shared_nodes("start"),
            outlasts_bundle=False,
            halts_shared_ledger=True,
        ),
        Outage("CD's private ledger halts", PRIVATE_BANK, lambda: private_nodes("kill"), restart_while_crediting),
    ]


def endure(outage: Outage, consortium: Consortium, screening: Screening, file: PaymentFile) -> Json:
    bundles: set[int] = set()
    screening.hold_next_bundle_to(outage.receiver)
    with file.paying() as process:

        def is_in_transit() -> bool:
            require(process.poll() is None, f"no bundle was open when syndic pay-file ended:\n{file.log.read_text()}")
            bundles.update(consortium.open_bundles(outage.receiver) if screening.held else ())
            return bool(bundles)

        wait_until(is_in_transit, f"a bundle to {outage.receiver} is open", pause=0.05)
        outage.begin()
        screening.release()
        if outage.halts_shared_ledger:
            check_pending(consortium, outage.receiver, min(bundles), screening.held[0])
        if outage.outlasts_bundle:
            wait_until(lambda: min(bundles) not in consortium.open_bundles(outage.receiver), "the bundle closes")
        outage.end()
    outcomes = list(file.outcomes().values())
    held, returned = len(screening.held), outcomes.count("returned")
    say(f"  {outage.name:<31} {held:>3} payments in the open bundle; {returned} of {len(outcomes)} orders returned")
    return {"outage": outage.name, "receiver": outage.receiver, "bundle": min(bundles), "in_transit": held}


def check_pending(consortium: Consortium, receiver: str, bundle: int, order_id: str) -> None:
    """Only the shared ledger decides, so a payment in an open bundle has no outcome while that ledger is halted."""
    path = f"/v1/outbound/{consortium.payment_id(order_id)}?wait={HALT_MILLISECONDS}"
    _, answer = consortium.private[PAYER_BANK].ask(path)
    is_final, is_open = answer.get("state") in ("settled", "returned"), bundle in consortium.open_bundles(receiver)
    require(not (is_final and is_open), f"{order_id} has an outcome although its bundle is open: {answer}")
