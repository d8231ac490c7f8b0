"""A frozen vault stops its exchange, and one lying provider does not."""

import asyncio
import os
import signal
import time
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest.mock import AsyncMock

import pytest

from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.runtime.chain.lookups.freeze import confirming_urls
from quorumbook.cluster.runtime.chain.vault_chain import ChainError
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.cluster.runtime.chain.wallet import pass_time
from quorumbook.cluster.runtime.local.side_processes import found
from quorumbook.cluster.services.settlement.bound_vault import await_settled, bound_vault
from quorumbook.cluster.services.settlement.settler import freeze_check
from quorumbook.cluster.services.web.exchange.venue import chain as web_chain
from quorumbook.cluster.services.web.settings.web_settings import ChainSettings
from quorumbook.cluster.services.web.users.admission.vault_condition import (
    LATE_SECONDS,
    VaultCondition,
)
from quorumbook.contracts.deploy import connect
from tests.cluster.services.web.conftest import SharedVenue
from tests.support.exchanges import running_exchange
from tests.support.settlement.development_chain import Development
from tests.support.settlement.rpc_provider import CannedResponse, Provider
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration
FROZEN_AT = "0x" + vault_interface().selector("frozenAt").hex()
PLACE = (1, b"v" * 20)


@pytest.fixture
def providers(development: Development) -> Iterator[dict[str, str]]:
    """Yield the URLs of providers of a vault that is not frozen. Liars say that it is."""

    def honest(method: str, parameters: Any) -> Any:
        return development.ask(method, *parameters)

    def lying(method: str, parameters: Any) -> Any:
        is_asked = method == "eth_call" and parameters[0]["data"] == FROZEN_AT
        return f"0x{1_700_000_000:064x}" if is_asked else honest(method, parameters)

    kinds = {name: Provider(honest) for name in ("honest", "other")}
    kinds |= {name: Provider(lying) for name in ("liar", "accomplice")}
    kinds["down"] = Provider(honest, lambda _: CannedResponse("", 502))
    with ExitStack() as ending:
        yield {name: ending.enter_context(one.running()).url for name, one in kinds.items()}


@pytest.mark.parametrize(
    "names",
    ["liar honest", "liar down", "liar honest other", "liar down honest", "liar accomplice"],
)
def test_settlers_and_web_processes_believe_a_freeze_only_from_two_providers(
    development: Development, providers: dict[str, str], names: str
) -> None:
    urls = [providers[one] for one in names.split()]
    settings = development.settings(*urls)
    vault: Any = SimpleNamespace(chain_id=settings.chain_id, address=settings.vault, version=3)
    believed = []
    try:
        believed.append(development.run(lambda chain: chain.confirms_freeze(), settings))
    except ChainError:
        believed.append(False)
    try:
        web = web_chain.Chain(ChainSettings(" ".join(urls)))
        believed.append(asyncio.run(web.freeze(vault)) is not None)
    except web_chain.ChainError:
        believed.append(False)

    assert believed == ["accomplice" in names] * 2


def test_one_company_confirms_a_freeze_only_on_a_development_chain() -> None:
    x, y, other = "https://x.a.example", "https://y.a.example", "https://b.example"
    assert confirming_urls([x, y, other], 42_161) == (x, other)
    assert confirming_urls([x], 42_161) == confirming_urls([x, y], 42_161) == ()
    assert confirming_urls([x], 31_337) == (x,)


def test_confirmed_freeze_outlasts_an_outage_but_not_a_reorganisation(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(freeze_check, "AGAIN_S", 0)
    chain, exchange = AsyncMock(), AsyncMock()
    confirm = AsyncMock(side_effect=[True, ChainError("no answer"), False])
    check = freeze_check.FreezeCheck(chain, exchange, PLACE, confirm)
    for is_frozen, vault in ((False, PLACE[1]), (True, b"another vault"), (True, PLACE[1])):
        assert not check.is_confirmed
        chain.progress.return_value.frozen = is_frozen
        exchange.state.return_value = SimpleNamespace(chain_id=PLACE[0], address=vault)
        asyncio.run(check.step())

    with pytest.raises(ChainError):
        asyncio.run(check.step())
    confirmed = [check.is_confirmed]
    asyncio.run(check.step())
    assert [*confirmed, check.is_confirmed] == [True, False]


@pytest.mark.parametrize(
    ("posted", "age", "is_late"),
    [(6, LATE_SECONDS + 60, True), (6, LATE_SECONDS // 2, False), (7, 9 * LATE_SECONDS, False)],
)
def test_settlement_is_late_only_if_a_batch_has_waited_for_an_hour(
    posted: int, age: int, *, is_late: bool
) -> None:
    sealed_at = int(time.time()) - age
    vault = AsyncMock(return_value=SimpleNamespace(sequence=7, posted=posted, lanes=0))
    batches = AsyncMock(return_value=[SimpleNamespace(sequence=7, stamp_ns=sealed_at * 10**9)])
    condition = VaultCondition(None, vault, batches)

    async def ask_often() -> None:
        for _ in range(10):
            await condition.refresh()

    asyncio.run(ask_often())

    assert (condition.late_since, condition.freeze) == (sealed_at if is_late else None, None)
    assert vault.await_count == 1


@pytest.mark.slow
def test_web_process_refuses_without_settlers_and_settlers_halt_for_all(tmp_path: Path) -> None:
    with running_exchange(tmp_path / "book", Kind.REAL, web=True) as qb:
        venue = SharedVenue(qb, Kind.REAL)
        user, wallet = venue.reader, ("--wallet", str(venue.account("leaver")))
        order = {"market": venue.market, "side": "buy", "outcome": "yes"}
        order |= {"price": "0.5", "shares": "10"}
        venue.account("bot")
        native = f"order place bot --market {venue.market} --shares 1 --buy yes --price 0.1".split()

        def status() -> Any:
            return user("GET", "/v1/status").json

        def is_halted() -> bool:
            return any(one["level"] == "halted" for one in user("GET", "/v1/pauses").json["data"])

        def halts() -> int:
            logs = qb.data.glob("settler-*/*.log")
            return sum(one.read_text().count("exchange_halted") for one in logs)

        qb("pause", "halted")
        wait_until(is_halted)
        assert status()["vault"]["frozen_at"] is None
        qb("pause", "none")
        assert user("POST", "/v1/orders", order).json["status"] == "accepted"
        await_settled(qb.data)

        settlers = [*filter(None, found(qb.data, ["settler-*"]).values())]
        vault = bound_vault(qb.data)
        assert vault is not None
        try:
            for one in settlers:
                os.kill(one, signal.SIGSTOP)
            qb("settlement", "exit", *wallet)
            with connect(vault.url) as web3:
                pass_time(web3, 3 * 86_400 + 600)
            assert qb("settlement", "freeze", *wallet)["frozen"]
            wait_until(lambda: user("POST", "/v1/orders", order).json.get("code") == "vault_frozen")
            for path in ("/v1/withdrawals", "/v1/deposits/prepare"):
                assert user("POST", path, {"amount": "5"}).json["code"] == "vault_frozen"
            assert not status()["accepts_orders"]
            assert status()["vault"]["frozen_at"] > 0
            assert status()["vault"]["successor"] is None
            qb(*native)
        finally:
            for one in settlers:
                os.kill(one, signal.SIGCONT)

        wait_until(is_halted)
        assert "halted" in qb(*native, code=1).lower()
        assert "halted" in qb("account", "withdraw", "bot", "1", code=1).lower()
        wait_until(halts)
        before = halts()
        qb("pause", "none")
        wait_until(lambda: halts() > before and is_halted())
