"""A WebSocket that only takes ordered commands. Our clients send their orders and cancels on it.

With an API key, each message is signed together with the handshake and its own number. So whoever
can read or change the traffic can neither add a message, nor repeat or leave out an earlier one.
"""

import msgspec

from quorumbook.cluster.services.web.api.stream.handshake import Handshake
from quorumbook.cluster.services.web.api.stream.hub import Hub
from quorumbook.cluster.services.web.api.stream.ordered_messages import (
    Begin,
    read_commands,
    read_message,
)
from quorumbook.cluster.services.web.api.stream.ordered_trader import OrderedTrader
from quorumbook.cluster.services.web.api.stream.trading_connection import TradingConnection
from quorumbook.cluster.services.web.transport.http.fragments import text_frame
from quorumbook.cluster.services.web.transport.http.problems import Problem


class OrderedConnection(TradingConnection):
    """A connection to `/v1/stream?ordered=true`. A message that it cannot take ends it."""

    def __init__(self, hub: Hub, handshake: Handshake) -> None:
        """Serve whom the handshake names."""
        super().__init__(hub, handshake)
        self._trader = self._ordered = OrderedTrader(hub.trading, handshake, self)
        self._count = 0

    def _frames_of(self, messages: list[bytes]) -> bytes:
        return text_frame(b"[%b]" % b",".join(messages))

    def _take(self, message: bytes) -> None:
        try:
            request = read_message(message)
            if isinstance(request, Begin):
                self._charge_frame()
                self._tasks.add(task := self._start_task(self._ordered.begin(request.id)))
                task.add_done_callback(self._tasks.discard)
                return
            content = bytes(request.content)
            self._check_signature(content, request.signature)
            commands = read_commands(content)
        except msgspec.DecodeError as error:
            self._end(Problem(422, "request_invalid", str(error)))
        except Problem as problem:
            self._end(problem)
        else:
            self._ordered.take_all(commands, self._meter.share)

    def _check_signature(self, content: bytes, signature: str) -> None:
        """Raise Problem. A browser's login signs nothing: its commands have a `csrf_token`."""
        self._count += 1
        headers = self._handshake.headers
        if (key := headers.get(b"x-api-key")) is None:
            return
        # No request of REST is signed with a space in its first line.
        signed = b"%b %d\n%b" % (headers.get(b"x-signature", b""), self._count, content)
        logins = self._hub.services.logins
        if not logins.has_signed(key.decode("latin-1"), signed, signature.encode()):
            message = (
                "`signature` is not the HMAC-SHA256, with the key's secret, of the handshake's "
                "X-Signature, a space, this message's number from 1, a line break, and `content`"
            )
            raise Problem(401, "signature_invalid", message)
