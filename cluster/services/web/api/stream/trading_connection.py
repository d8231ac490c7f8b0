"""A WebSocket connection that also takes orders."""

import asyncio

from picows import WSCloseCode, WSTransport

from quorumbook.cluster.services.web.api.stream.connection import StreamConnection
from quorumbook.cluster.services.web.api.stream.handshake import Handshake
from quorumbook.cluster.services.web.api.stream.hub import Hub
from quorumbook.cluster.services.web.api.stream.login_message import LoginAccepted
from quorumbook.cluster.services.web.api.stream.messages import encode
from quorumbook.cluster.services.web.api.stream.order_messages import read_command
from quorumbook.cluster.services.web.api.stream.trading import Trader
from quorumbook.cluster.services.web.transport.http.callers import Caller
from quorumbook.cluster.services.web.transport.http.fragments import text_frame
from quorumbook.cluster.services.web.transport.http.problems import REJECTED, Problem


class TradingConnection(StreamConnection):
    """A connection to `/v1/stream`, which also takes orders."""

    def __init__(self, hub: Hub, handshake: Handshake) -> None:
        """Serve whom the handshake names."""
        super().__init__(hub, handshake.identified, handshake.peer)
        self._handshake = handshake
        self._trader: Trader | None = None
        self._answers: list[bytes] = []

    def send_soon(self, message: bytes) -> None:
        """Send a message with the others of this step of the loop, in one system call."""
        if not self._answers:
            asyncio.get_running_loop().call_soon(self._flush)
        self._answers.append(message)

    def ping(self) -> None:
        """Ask for a sign of life."""
        if self._transport is not None:
            self._transport.send_ping()

    def close(self, code: WSCloseCode, reason: str = "") -> None:
        """Send the answers that wait, and a close frame."""
        self._flush()
        super().close(code, reason)
        if self._trader is not None:
            self._trader.note_disconnect()

    def close_as_silent(self) -> None:
        """Close, because the client has answered no ping."""
        self._end(Problem(408, "client_silent", "no ping was answered: your orders are cancelled"))

    def on_ws_connected(self, transport: WSTransport) -> None:
        """Begin, with the challenge if the client has asked for one."""
        super().on_ws_connected(transport)
        if self._handshake.login is not None:
            self.write(text_frame(encode(self._handshake.login.challenge)))

    def on_ws_disconnected(self, transport: WSTransport) -> None:
        """End everything that this client follows."""
        super().on_ws_disconnected(transport)
        if self._trader is not None:
            self._trader.note_disconnect()

    def _identified(self, task: asyncio.Task[Caller]) -> None:
        super()._identified(task)
        if self._handshake.login is None or task.cancelled():
            return
        error = task.exception()
        if error is None:
            self.write(text_frame(encode(LoginAccepted())))
            return
        problem = self._hub.trading.problem_for(error)
        if problem.status == REJECTED:
            self._end(problem)
        else:
            self._report(problem)
            self.close(WSCloseCode.TRY_AGAIN_LATER, problem.code)

    def _take_text(self, message: bytes) -> None:
        login = self._handshake.login
        if login is not None and login.is_awaited:
            self._charge_frame()
            self._handshake.take_login(message)
        else:
            self._take(message)

    def _take(self, message: bytes) -> None:
        command = read_command(message)
        if command is None:
            super()._take(message)
            return
        if self._trader is None:
            self._trader = Trader(self._hub.trading, self._handshake, self)
        self._trader.take(command, self._meter.share)

    def _flush(self) -> None:
        answers, self._answers = self._answers, []
        if answers:
            self.write(self._frames_of(answers))

    def _frames_of(self, messages: list[bytes]) -> bytes:
        return b"".join(map(text_frame, messages))
