"""Prints the body of every POST request to HOST PORT."""

import sys
from http.server import BaseHTTPRequestHandler
from socketserver import TCPServer


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        print(self.rfile.read(int(self.headers["Content-Length"])).decode(), flush=True)
        self.send_response(204)
        self.end_headers()


TCPServer((sys.argv[1], int(sys.argv[2])), Handler).serve_forever()
