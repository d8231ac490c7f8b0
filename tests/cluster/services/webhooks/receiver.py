"""A receiver that verifies with the specification's library, and appends each event to a file.

Its arguments are the port, the secret's file, the file for events, and a type that it refuses.
"""

import json
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

from standardwebhooks import Webhook


def main(port: str, secret: str, events: str, refused: str = "") -> None:
    """Serve until killed. A request with a wrong signature gets no answer."""
    verifier = Webhook(Path(secret).read_text().strip())

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers["content-length"]))
            event = verifier.verify(body, dict(self.headers))
            if event["type"] != refused:
                with Path(events).open("a") as file:
                    file.write(json.dumps({"id": self.headers["webhook-id"], **event}) + "\n")
            self.send_response(422 if event["type"] == refused else 204)
            self.end_headers()

    HTTPServer(("127.0.0.1", int(port)), Handler).serve_forever()


if __name__ == "__main__":
    main(*sys.argv[1:])
