"""Parlays on the reference exchange, from the vote on the house to the payout of a frozen vault."""

import asyncio
import json
import time
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from quorumbook.client import Client
from quorumbook.client.approvals import ApprovalTerms
from quorumbook.client.parlay_legs import ParlayLeg, parlay_price
from quorumbook.cluster.cli.app import app
from quorumbook.cluster.cli.commands.settlement.parlay_prices import final_price
from quorumbook.cluster.runtime.chain.wallet import pass_time
from quorumbook.cluster.runtime.local.deployment import read_key
from quorumbook.cluster.services.settlement.bound_vault import await_settled
from quorumbook.node.domain.terms import FIRST_PARLAY, LegResult
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import ReferenceExchange, reference_exchange
from tests.support.reference.public_file import SERVER

USDC = 10**6
RAIN, WIND, SNOW = (ParlayLeg(one, is_yes=True, price=5_000) for one in (1, 2, 3))
WON, LOST, UNDECIDED = range(FIRST_PARLAY, FIRST_PARLAY + 3)


@pytest.mark.parametrize(
    ("known", "price"),
    [
        ({}, None),
        ({2: 10_000}, None),
        ({3: 10_000}, 0),
        ({2: 10_000, 3: 0}, 3_333),
        ({2: 9_999, 3: 1}, 833),
        ({1: 10_000, 2: 10_000, 3: 0}, 10_000),
    ],
)
def test_price_follows_from_the_legs(known: dict[int, int], price: int | None) -> None:
    legs = (RAIN._replace(price=3_333, result=LegResult.DROPPED), WIND, SNOW._replace(is_yes=False))

    assert final_price(legs, known) == price


async def bet(exchange: ReferenceExchange, house: int) -> None:
    """Let Alice stake 10 USDC on each of three parlays, through the web process's key."""
    key = read_key(exchange.machines[SERVER].data / "web-1/broker.key")
    async with (
        Client.local(exchange.data, "alice") as alice,
        Client.local(exchange.data, "bookmaker") as maker,
        Client(exchange.nodes, key, tls=exchange.authorities) as broker,
    ):
        own = await alice.queries.account()
        assert own is not None
        await maker.accounts.transfer(house, 100 * USDC, 1)
        await alice.accounts.approve(
            ApprovalTerms(exchange.broker_key, 30 * USDC, time.time_ns() + 3_600 * 10**9)
        )
        for legs in ((RAIN, WIND), (RAIN._replace(is_yes=False), SNOW), (RAIN, SNOW)):
            reply = await broker.parlays.place(legs, parlay_price(legs), 4_000, account=own.number)
            bid = await maker.queries.parlay(reply.result, house)
            assert bid is not None
            await maker.parlays.accept(bid.parlay, bid.order_id, account=house)


def offline(*words: object) -> Any:
    result = CliRunner().invoke(app, [*map(str, words), "--json"])
    assert result.exit_code == 0, result.output
    return json.loads(result.stdout)


@pytest.mark.slow
@pytest.mark.timeout(900)
def test_holder_is_paid_after_a_freeze(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with reference_exchange(tmp_path, Differences(waits={"batch_seconds": 1})) as exchange:
        qb, wallet = exchange.command, ("--wallet", tmp_path / "alice.wallet")

        def vault(*words: object) -> Any:
            return qb("settlement", *words, "--vault", exchange.vault)

        monkeypatch.setenv("QUORUMBOOK_RPC", exchange.chain_url)
        alice, _ = exchange.add_traders(["alice", "bookmaker"], 100 * USDC)
        exchange.give(alice.address, wei=10**18)
        event = qb("event", "create", "Weather", "--independent")["event"]
        for name in ("Rain", "Wind", "Snow"):
            qb("market", "create", event, name, "--open")
        owner = qb("risk", "limits", "account", "bookmaker")["subject"]
        house = qb("risk", "house", owner, "--most-open", 10)["house"]["account"]
        asyncio.run(bet(exchange, house))
        await_settled(exchange.data)
        assert vault("audit")["findings"] == []
        assert qb("verify", *tmp_path.glob("*.1?/var/lib/quorumbook/node-?"))["agreement"]["equal"]

        for machine in exchange.machines.values():
            for unit in [one for one in machine.processes if "settler" in one]:
                machine.processes.pop(unit).kill()
        vault("exit", *wallet)
        pass_time(exchange.chain.web3, 8 * 86_400)
        vault("freeze", *wallet)

        file, results = tmp_path / "prices.json", ("--price", 1, 1, "--price", 2, 0.3)
        prepared = vault("prices", "prepare", file, *results)
        assert prepared["prices"] == [[WON, 5_000], [LOST, 0]]
        assert prepared["undecided_parlays"] == [UNDECIDED]
        assert prepared["missing_legs"] == [SNOW.market]
        signatures = []
        for key in [
            one.signer_key for one in exchange.machines.values() if one.signer_key.exists()
        ]:
            signed = offline("settlement", "prices", "sign", file, "--signer-key", f"file:{key}")
            signatures += ["--signature", signed["signature"]]
        vault("prices", "settle", file, *signatures, *wallet)
        pass_time(exchange.chain.web3, 3 * 86_400)
        vault("prices", "settle", file, *wallet)

        paid = [vault("redeem", one, *wallet)[0]["paid"] for one in (WON, LOST)]
        assert paid == [20 * USDC, 0]
        assert vault("escape", *wallet)["paid"] == 90 * USDC

        for number in (1, 2, 3):  # The legs now come from the history.
            exchange.process("node", number).kill()
        last = ("--price", 1, 1, "--price", 3, 1)
        prepared = vault("prices", "prepare", tmp_path / "last.json", *last)
        assert prepared["prices"] == [[UNDECIDED, 10_000]]
