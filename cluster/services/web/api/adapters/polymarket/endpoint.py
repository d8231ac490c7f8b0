"""Operations with Polymarket's logins and errors."""

from collections.abc import Mapping
from typing import Final

import msgspec

from quorumbook.cluster.services.web.api.adapters.polymarket.credentials import identify
from quorumbook.cluster.services.web.api.serving.endpoint import Endpoint
from quorumbook.cluster.services.web.api.serving.operations import Caller
from quorumbook.cluster.services.web.transport.http.problems import Problem

PREFIX: Final = b"/polymarket"


class Failure(msgspec.Struct, frozen=True):
    """Why a request did not succeed. `code` is that of the server's own API."""

    error: str
    code: str


class ClobEndpoint(Endpoint):
    """Serves one operation. It refuses what it does not know, which could be a filter."""

    checks_reads = True
    ignored_parameters = frozenset({"geo_block_token", "_"})
    """Programs send `_` with a random value to bypass caches."""

    async def identify(
        self, headers: Mapping[bytes, bytes], target: bytes, body: bytes, peer: str
    ) -> Caller:
        """Return who sends a request. Clients sign the path behind the prefix, without a query."""
        path = target.partition(b"?")[0].removeprefix(PREFIX)
        signed = self.operation.method.encode() + path + body
        return await identify(self.services, headers, signed, peer)

    def write_problem(self, problem: Problem) -> tuple[int, bytes]:
        """Return status and body of an answer: clients know 400 for what the exchange rejects."""
        status = 400 if problem.http_status in {409, 415, 422} else problem.http_status
        message = problem.message
        if problem.code == "field_invalid" and problem.field not in message:
            message = f"{problem.field}: {message}"  # The answer has no other place for it.
        return status, msgspec.json.encode(Failure(message, problem.code))
