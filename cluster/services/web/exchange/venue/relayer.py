"""Asks the relayer, which holds the key that pays for gas. The web process has no such key."""

from typing import Final

import msgspec
import structlog

from quorumbook.cluster.runtime.chain.relaying import (
    SEND_PATH,
    TERMS_PATH,
    Progress,
    SendRequest,
    Terms,
    TermsRequest,
)
from quorumbook.cluster.services.web.settings.web_settings import endpoint_of
from quorumbook.config.outgoing.messages import Request, RequestError, Retry, url_of

_SECONDS: Final = 1.5
"""It answers from memory. With a request to the chain, this is within the page's ten seconds."""
_log = structlog.get_logger()


class RelayerClient:
    """Its methods return None if the relayer gives no answer."""

    def __init__(self, address: str) -> None:
        """Ask at host:port."""
        self._address: Final = endpoint_of(address)
        self._is_failing = False

    async def terms(self, request: TermsRequest) -> Terms | None:
        """Return what the relayer would do for a wallet."""
        return await self._ask(TERMS_PATH, request, Terms)

    async def send(self, request: SendRequest) -> Progress | None:
        """Return how far a payment is. Without an answer, the relayer may still have taken it."""
        return await self._ask(SEND_PATH, request, Progress)

    async def _ask[Answer](self, path: str, body: object, kind: type[Answer]) -> Answer | None:
        from quorumbook.config.outgoing.asynchronous import fetch  # aiohttp is slow to import.

        request = Request(
            url_of(*self._address, path),
            "POST",
            msgspec.json.encode(body),
            {"Content-Type": "application/json"},
            seconds=_SECONDS,
            retry=Retry.NEVER,
            is_internal=True,
        )
        try:
            found = msgspec.json.decode((await fetch(request)).content, type=kind)
        except RequestError as error:
            self._note(str(error))
        except msgspec.DecodeError:
            self._note("is not ready, or is no claimer with --relay")
        else:
            self._is_failing = False
            return found
        return None

    def _note(self, reason: str) -> None:
        if not self._is_failing:
            _log.warning("relayer_unavailable", address=str(self._address), reason=reason)
        self._is_failing = True
