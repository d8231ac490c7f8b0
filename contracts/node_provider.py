"""Lets web3 ask a node of a chain, and says in a sentence why one does not answer."""

import time
from typing import Any, Final

from web3.providers.base import JSONBaseProvider
from web3.types import RPCEndpoint, RPCResponse

from quorumbook.config.outgoing.blocking import Connections
from quorumbook.config.outgoing.messages import Answer, RequestError
from quorumbook.contracts.json_rpc import Call, JsonRpc, NodeError, Post

_SEND: Final = b"eth_sendRawTransaction"


class NodeProvider(JSONBaseProvider):
    """One address of a node. Every call may raise NodeError."""

    def __init__(self, url: str, timeout_s: float) -> None:
        """Connect with the first request; wait so long for each answer."""
        super().__init__()
        # A revert may ask the caller to fetch any address and go on with what it finds there.
        self.global_ccip_read_enabled = False
        self._url: Final = url
        self._timeout_s: Final = timeout_s
        self._rpc: Final = JsonRpc(url)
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
        asking = self._rpc.ask(calls)
        try:
            post = next(asking)
            while True:
                post = asking.send(self._send(post))
        except StopIteration as end:
            return end.value

    def _send(self, post: Post) -> Answer:
        time.sleep(post.wait_s)
        # A node refuses a transaction that it has already, and a command would report a failure.
        request = post.request(self._url, self._timeout_s, is_idempotent=_SEND not in post.content)
        try:
            return self._connections.fetch(request)
        except RequestError as error:
            raise NodeError(str(error)) from error
