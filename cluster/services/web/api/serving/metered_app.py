"""Charges each request that goes through ASGI to its client, whichever route answers it."""

from starlette.types import ASGIApp, Message, Receive, Scope, Send

from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.transport.fairness.metering import Meter
from quorumbook.cluster.services.web.transport.http.headers import combine


class MeteredApp:
    """Runs an application under a `Meter`. The fast path does the same for its own requests."""

    def __init__(self, app: ASGIApp, services: Services) -> None:
        """Wrap `app`."""
        self._app = app
        self._services = services

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer one request."""
        services, hop = self._services, scope["client"][0] if scope["client"] else ""
        meter = Meter(services.share_of(combine(scope["headers"]), hop))

        async def send_in_turn(message: Message) -> None:
            if not meter.had_turn:  # Operations wait earlier, as soon as they know their caller.
                await meter.turn_before_answer()
            await send(message)

        async def answer() -> None:
            await self._app(scope, receive, send_in_turn)

        try:
            await meter.run(answer())
        finally:
            meter.is_open = False
