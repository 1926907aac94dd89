#!/usr/bin/python3
"""A stand-in for sftd, which answers every request with its own URL and the path."""

import json
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread


def option(flag):
    return sys.argv[sys.argv.index(flag) + 1]


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.rfile.read(int(self.headers.get("content-length", 0)))
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps({"url": option("-u"), "path": self.path}).encode())

    do_POST = do_GET


for address, port in [("-I", "-p"), ("-M", "-r")]:
    Thread(target=HTTPServer((option(address), int(option(port))), Handler).serve_forever).start()
