"""A screening hook for a private ledger's gateway, which rejects payments and returns to chosen accounts."""

import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from banks import run


@contextmanager
def blocked_payees(bank: str) -> Iterator[set[str]]:
    """Restarts the gateway with the hook. It rejects with RR04 while the payee is in the yielded set."""
    blocked: set[str] = set()

    class Hook(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            payments = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["payments"]
            results = [
                {"uetr": own["uetr"], "decision": "reject" if own["payee"]["account"] in blocked else "accept"}
                for own in payments
            ]
            body = json.dumps({"results": results}).encode()
            self.send_response(200)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *arguments: object) -> None:
            pass

    with ThreadingHTTPServer(("127.0.0.1", 0), Hook) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            url = f"http://127.0.0.1:{server.server_port}"
            with Path(f"testnet/private-{bank}/gateway-1/gateway.toml").open("a") as file:
                file.write(f'\n[screening]\noutgoing_url = "{url}"\ntimeout_milliseconds = 60000\n')
            for action in ("stop", "start"):
                run(f"syndic testnet gateway {action} {bank}")
            yield blocked
        finally:
            server.shutdown()
