"""A copy of a signed handshake cannot trade, however long it waits with its first command."""

import asyncio
from collections.abc import Sequence
from types import SimpleNamespace
from typing import Any, cast

import pytest

from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.stream.handshake import Handshake
from quorumbook.cluster.services.web.transport.http.callers import Access, Caller
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.users.retries import Retries


class Rows(dict[str, str]):
    """The shared requests, without a database."""

    def add(self, name: str, content: str) -> None:
        """Store a text unless the name has one."""
        self.setdefault(name, content)

    async def find(self, names: Sequence[str], **_options: bool) -> str | None:
        """Return the text of the first name."""
        return self.get(names[0])


async def trader(*_: object) -> Caller:
    return Caller(account=1, access=Access.TRADE, key="key")


async def handshake_at_new_process(rows: Rows) -> Handshake:
    nothing: Any = None
    retries = Retries(nothing, nothing, nothing)
    retries._shared = cast("Any", rows)
    services = SimpleNamespace(
        peer_of=lambda _, hop: hop,
        logins=SimpleNamespace(identify=trader, of_key=trader),
        retries=retries,
    )
    headers = {b"x-signature": b"same"}
    handshake = Handshake(cast("Services", services), headers, b"/v1/stream", "127.0.0.1")
    await handshake.identified
    await asyncio.sleep(0)
    return handshake


@pytest.mark.integration
def test_copy_cannot_trade_after_the_database_has_forgotten_the_signature() -> None:
    async def wait_and_trade() -> None:
        rows = Rows()
        original, copy = [await handshake_at_new_process(rows) for _ in range(2)]
        rows.clear()

        assert (await original.trader()).key == "key"
        with pytest.raises(Problem) as raised:
            await copy.trader()
        assert raised.value.code == "signature_reused"

    asyncio.run(wait_and_trade())
