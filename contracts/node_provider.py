"""Lets web3 ask a node of a chain, and says in a sentence why one does not answer."""

import time
from typing import Any, Final

from web3.providers.base import JSONBaseProvider
from web3.types import RPCEndpoint, RPCResponse

from quorumbook.config.outgoing.blocking import Connections
from quorumbook.config.outgoing.messages import Answer, RequestError
from quorumbook.contracts.json_rpc import Call, NodeError, Post
from quorumbook.contracts.providers.provider_list import ProviderList

_SEND: Final = b"eth_sendRawTransaction"


class NodeProvider(JSONBaseProvider):
    """One or more providers of a chain. Every call may raise NodeError."""

    def __init__(
        self, url: str | ProviderList, timeout_s: float, *, needs_two: bool = False
    ) -> None:
        """Connect with the first request; wait so long for each answer.

        `url` may have several addresses. `ProviderList.ask` explains `needs_two`.
        """
        super().__init__()
        # A revert may ask the caller to fetch any address and go on with what it finds there.
        self.global_ccip_read_enabled = False
        self._needs_two: Final = needs_two
        self._timeout_s: Final = timeout_s
        self.providers: Final = ProviderList(url) if isinstance(url, str) else url
        self._connections: Final = Connections()

    def make_request(self, method: RPCEndpoint, params: Any) -> RPCResponse:  # noqa: ANN401 - web3's signature
        """Return the answer to one call, an error or not."""
        answer: RPCResponse = self._ask([(method, params)])[0]
        return answer

    def make_batch_request(self, requests: list[tuple[RPCEndpoint, Any]]) -> list[RPCResponse]:
        """Return the answers to several calls, in their order."""
        answers: list[RPCResponse] = self._ask(list(requests))
        return answers

    def _ask(self, calls: list[Call]) -> Any:  # noqa: ANN401 - web3's types are no more than dicts
        asking = self.providers.ask(calls, needs_two=self._needs_two)
        try:
            post = next(asking)
            while True:
                try:
                    reply = self._send(*post)
                except NodeError as error:
                    post = asking.throw(error)
                else:
                    post = asking.send(reply)
        except StopIteration as end:
            return end.value

    def _send(self, url: str, post: Post) -> Answer:
        time.sleep(post.wait_s)
        # A node refuses a transaction that it has already, and a command would report a failure.
        request = post.request(url, self._timeout_s, is_idempotent=_SEND not in post.content)
        try:
            return self._connections.fetch(request)
        except RequestError as error:
            raise NodeError(str(error)) from error
