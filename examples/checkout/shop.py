"""The shop's commands. README.md lists the settings."""

import json
import threading
import time

import click
import syndic

import orders
import payments
from app import app


@click.group()
def shop() -> None:
    orders.create_tables()


@shop.command()
@click.option("--port", default=5000)
@click.option("--sweep-seconds", default=10, help="The pause between checks of all unfinished orders.")
def serve(port: int, sweep_seconds: int) -> None:
    """Run the shop on 127.0.0.1."""

    def keep_sweeping() -> None:
        while True:
            try:
                payments.sweep()
            except Exception:
                app.logger.exception("the sweep failed")
            time.sleep(sweep_seconds)

    threading.Thread(target=keep_sweeping, daemon=True).start()
    app.run(port=port)


@shop.command()
def shipments() -> None:
    """Print the warehouse's work list as JSON."""
    click.echo(json.dumps([dict(row) for row in orders.run("SELECT * FROM shipments")], indent=2))


@shop.command()
@click.argument("shipment", type=int)
@click.argument("amount")
@click.option("--credit-note", required=True, help="Names the refund. After an error, repeat it with the same one.")
def refund(shipment: int, amount: str, credit_note: str) -> None:
    """Give back all or part of a shipment's price."""
    found = orders.run("SELECT * FROM shipments WHERE id = ?", shipment)
    if not found:
        raise click.ClickException(f"there is no shipment {shipment}")
    try:
        payments.refund(found[0]["payment"], amount, credit_note)
    except (syndic.SyndicError, ValueError) as error:
        raise click.ClickException(str(error)) from error
    click.echo(f"credit note {credit_note}: refunded {amount} {payments.ASSET}")


if __name__ == "__main__":
    shop()
