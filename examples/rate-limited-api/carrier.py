"""Simulates a carrier's API that accepts five calls per second and responds with 429 to the sixth."""

import collections
import http.server
import json
import time

recent: collections.deque[float] = collections.deque(maxlen=5)
shipped: list[int] = []
refused = 0


class Carrier(http.server.BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        global refused
        call = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        now = time.monotonic()
        if len(recent) == 5 and now - recent[0] < 1:
            refused += 1
            self.send_response(429)
        else:
            recent.append(now)
            shipped.append(call["data"]["order"])
            self.send_response(204)
        self.end_headers()

    def do_GET(self) -> None:
        self.send_response(200)
        self.end_headers()
        self.wfile.write(f"{len(set(shipped))} orders shipped, {refused} calls refused\n".encode())

    def log_message(self, *_: object) -> None:
        pass


http.server.HTTPServer(("127.0.0.1", 9000), Carrier).serve_forever()
