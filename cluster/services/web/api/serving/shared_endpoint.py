"""Operations whose answers a cache may give to everybody."""

import math
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from functools import partial
from http import HTTPStatus
from typing import Annotated, Any, Final

import msgspec

from quorumbook.client import ClientError
from quorumbook.client.history.database import DatabaseError
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.endpoint import Endpoint, Headers
from quorumbook.cluster.services.web.api.serving.operations import Call, Caller, Operation, Weight
from quorumbook.cluster.services.web.api.serving.request_input import RequestInput
from quorumbook.cluster.services.web.exchange.venue.history_threads import asker
from quorumbook.cluster.services.web.transport.fairness.long_work import next_turn
from quorumbook.cluster.services.web.transport.fairness.metering import Meter, current_step
from quorumbook.cluster.services.web.transport.fairness.shares import Quota
from quorumbook.cluster.services.web.transport.http.problems import Problem, not_found

_SHORT_QUERY_BYTES: Final = 64
_AGE: Final = "How old the answer may be, in seconds. Caches may keep it for as long"


class AgeQuery(msgspec.Struct, frozen=True):
    """What all these operations take. It is in the address, so that caches tell requests apart."""

    max_age: Annotated[int, msgspec.Meta(ge=0, le=60, description=_AGE)] = 0


class SharedEndpoint(Endpoint):
    """Serves one such operation. Its function learns nothing of who asks."""

    def __init__(self, operation: Operation, services: Services) -> None:
        """Prepare to read `max_age` too."""
        assert operation.cache is not None
        super().__init__(operation, services)
        self._cache = operation.cache
        self._age = RequestInput(replace(operation, query=AgeQuery), frozenset(), is_strict=False)

    async def answer(
        self,
        target: bytes,
        parameters: Mapping[str, Any],
        headers: Mapping[bytes, bytes],
        body: bytes,
        hop: str,
        extra: Headers,
    ) -> tuple[int, bytes]:
        """Return the status and the body of an answer. Caches may keep only a success."""
        services, path, query = self.services, self.operation.path, target.partition(b"?")[2]
        meter = current_step.meter
        assert meter is not None
        meter.weight = Weight.READ
        try:
            peer = services.peer_of(headers, hop)
            is_paid = b"x-api-key" in headers and await self._charge_owner(
                target, headers, peer, meter
            )
            await meter.turn(self)
            if not is_paid:
                self.admit(Caller(), headers, meter.share)
            is_closed = services.privacy.may_be_closed and await self.check_member(
                headers, target, body, peer
            )
            if self._cache.is_embed and services.admission.blocks_origins:
                viewer = Call(services, Caller(), parameters, "", peer, headers, hop=hop)
                if code := services.admission.blocked_origin(viewer):
                    raise Problem(403, code, "this exchange is not offered where you are")  # noqa: TRY301 - answered as all others
                is_closed = True  # A proxy's cache would give the answer to every country.
            is_health_check = self._cache.is_health_check and target == path.encode()
            if not is_health_check and not self._is_cached(parameters, query, headers):
                services.overload.check_room_for_reads()
                is_private = await self._is_of_trader(target, headers, body, peer)
                await services.overload.read_turn(meter.share.name, is_private=is_private)
            arguments, key, max_age = self._read(parameters, query, headers)

            compute = partial(self._compute, parameters, arguments)
            content, began = await services.shared_answers.get(key, max_age, compute)
            if self._cache.is_embed and not content.plain:
                raise not_found("series" if "name" in parameters else "event")  # noqa: TRY301 - as above
        except Exception as error:  # noqa: BLE001 - every request gets an answer
            return self._failure(self.problem_for(error), extra)
        left = max(0, math.ceil(began + max_age - services.shared_answers.clock()))
        lifetime = b"public, max-age=0, s-maxage=%d" % left if max_age else b"no-cache"
        extra.append((b"cache-control", b"private, no-cache" if is_closed else lifetime))
        # A request without an Origin does not pass the middleware, which would say this.
        by_origin = bool(services.settings.cors_origins)
        await content.prepare(headers, next_turn)
        status, answer = content.for_request(headers, extra, by_origin=by_origin)
        services.counters.count(self.operation.method, path, status)
        return status, answer

    async def _compute(self, parameters: Mapping[str, Any], arguments: Mapping[str, Any]) -> bytes:
        """Return an answer. That of a missing embed is empty, so that its viewers share it too."""
        try:
            return await self.run(Call(self.services, Caller(), parameters, "", "", {}), arguments)
        except Problem as problem:
            if problem.http_status == HTTPStatus.NOT_FOUND and self._cache.is_embed:
                return b""
            raise

    def _read(
        self, parameters: Mapping[str, Any], query: bytes, headers: Mapping[bytes, bytes]
    ) -> tuple[Mapping[str, Any], bytes, int]:
        """Return a request's arguments, the key of its answer, and its `max_age`."""
        path, arguments, max_age = self.operation.path, self._input.read(query, headers, b""), 0
        if b"max_age" in query:
            max_age = self._age.read(query, headers, b"")["query"].max_age
        version = self.services.index.version if self._cache.follows_states else 0
        return arguments, repr((path, parameters, arguments, version)).encode(), max_age

    def _is_cached(
        self, parameters: Mapping[str, Any], query: bytes, headers: Mapping[bytes, bytes]
    ) -> bool:
        """Return whether the answer costs no more than a refusal, so that it need not wait."""
        if b"max_age" not in query or len(query) > _SHORT_QUERY_BYTES:
            return False
        _, key, max_age = self._read(parameters, query, headers)
        return max_age > 0 and self.services.shared_answers.is_shared(key, max_age)

    async def _charge_owner(
        self, target: bytes, headers: Mapping[bytes, bytes], peer: str, meter: Meter
    ) -> bool:
        """Count a signed read towards its owner. Return False to count it towards its address.

        All agents of an MCP server have one address, and one of them must not use up the others'
        reads. A public read needs no valid key, and does not wait for the cluster to check one.
        """
        if self.services.owners.is_current:
            with suppress(Problem, ClientError, DatabaseError):
                caller = await self.identify(headers, target, b"", peer)
                if self.services.shares.of(caller, peer).try_take(Quota.READS):
                    self.services.charge_to(caller, meter)
                    asker.set(str(meter.share.name))  # It is still a public query of the history.
                    return True
        return False

    async def _is_of_trader(
        self, target: bytes, headers: Mapping[bytes, bytes], body: bytes, peer: str
    ) -> bool:
        if self.services.read_queue.waiting and self._cache.for_trading:
            with suppress(Problem, ClientError):
                return bool((await self.identify(headers, target, body, peer)).access)
        return False
