"""JSON-RPC over HTTP for web3, whose own provider must not be cancelled.

That one takes a lock of the whole process in a thread; a timeout at that moment leaves it locked
for ever, and nothing in the process reaches any chain again.
"""

import asyncio
from collections.abc import Sequence
from typing import Any, Final

from web3.providers.async_base import AsyncJSONBaseProvider
from web3.types import RPCEndpoint, RPCResponse

from quorumbook.config.outgoing.asynchronous import Connections
from quorumbook.config.outgoing.messages import Answer as Reply
from quorumbook.config.outgoing.messages import RequestError
from quorumbook.contracts.json_rpc import Answer, Call, NodeError, Post
from quorumbook.contracts.providers.provider_list import ProviderList


class HttpProvider(AsyncJSONBaseProvider):
    """One or more providers of a chain, on open connections. Every call may raise NodeError."""

    def __init__(
        self, url: str | ProviderList, timeout_s: float, *, needs_two: bool = False
    ) -> None:
        """Connect with the first request; wait so long for each answer.

        `url` may have several addresses. `ProviderList.ask` explains `needs_two`.
        """
        super().__init__()
        # A revert may ask the caller to fetch any URL and continue with the answer.
        self.global_ccip_read_enabled = False
        self._needs_two: Final = needs_two
        self._timeout_s: Final = timeout_s
        self.providers: Final = ProviderList(url) if isinstance(url, str) else url
        self._connections: Final = Connections()

    async def make_request(self, method: RPCEndpoint, params: Any) -> RPCResponse:  # noqa: ANN401 - web3's signature
        """Return the answer to one call, an error or not."""
        answer: Any = (await self.ask([(method, params)]))[0]
        return answer  # type: ignore[no-any-return]

    async def make_batch_request(
        self, requests: list[tuple[RPCEndpoint, Any]]
    ) -> list[RPCResponse] | RPCResponse:
        """Return the answers to several calls, in their order."""
        answers: Any = await self.ask(list(requests))
        return answers  # type: ignore[no-any-return]

    async def ask(self, calls: Sequence[Call]) -> list[Answer]:
        """Return the answers to several calls, in their order: each is a result or an error."""
        asking = self.providers.ask(calls, needs_two=self._needs_two)
        try:
            post = next(asking)
            while True:
                try:
                    reply = await self._send(*post)
                except NodeError as error:
                    post = asking.throw(error)
                else:
                    post = asking.send(reply)
        except StopIteration as end:
            answers: list[Answer] = end.value
            return answers

    async def _send(self, url: str, post: Post) -> Reply:
        await asyncio.sleep(post.wait_s)
        request = post.request(url, self._timeout_s, is_idempotent=True)
        try:
            return await self._connections.fetch(request)
        except RequestError as error:
            raise NodeError(str(error)) from error

    async def disconnect(self) -> None:
        """Close all connections."""
        await self._connections.aclose()
