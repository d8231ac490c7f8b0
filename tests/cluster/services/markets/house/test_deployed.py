"""The house as `launch`, `apply` and `up` run it, with real processes."""

import asyncio
from contextlib import ExitStack, closing
from pathlib import Path

import pytest
from msgspec import structs

from quorumbook.client import Client, RejectedError
from quorumbook.client.history.location import history_address
from quorumbook.client.parlay_legs import ParlayLeg, parlay_price
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.launch.applying import apply
from quorumbook.cluster.operations.launch.upkeep.syncing import sync
from quorumbook.cluster.operations.public_file.exchange_file import exchange_text
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.runtime.output.failure import VotesMissingError
from quorumbook.cluster.runtime.venue import clients
from quorumbook.cluster.services.markets.sports.parlay_settings import SIGNED_FILE
from quorumbook.cluster.services.settlement.bound_vault import await_settled
from quorumbook.node.domain.codes import Code
from tests.cluster.services.markets.house.running_house import FILLED, answer_to
from tests.support.markets import USDC
from tests.support.reference.bettors import add_bettors, broker_of
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import ReferenceExchange, reference_exchange
from tests.support.reference.league import WAITS, LocalLeague, local_league
from tests.support.reference.restoring import lose_and_restore
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.slow]
LEGS = [ParlayLeg(one, is_yes=True, price=6_000) for one in (1, 2)]
LIMITS = {"cash": 5_000, "leg_payout": 200}


async def bet(client: Client, account: int) -> str:
    """Stake 3.60 USDC for 10, and return the answer."""
    with closing(await client.market_data.executions(account)) as events:
        reply = await client.parlays.place(LEGS, parlay_price(LEGS), 1_000, account=account)
        return await answer_to(events, reply.result)


async def bet_through_kills(exchange: ReferenceExchange, accounts: list[int], leader: int) -> None:
    """Bet until a limit is reached. The leader dies amid some bids, and later the maker."""
    async with broker_of(exchange) as client:
        kills = [("node", leader), ("maker", 1)]
        answers: list[str | BaseException] = []
        while kills or set(answers) != {"LIMIT 1"}:
            bids = [asyncio.create_task(bet(client, one)) for one in accounts]
            done, _ = await asyncio.wait(bids, return_when=asyncio.FIRST_COMPLETED)
            if kills and any(not one.exception() and one.result() == FILLED for one in done):
                exchange.process(*kills.pop(0)).kill()
            answers = await asyncio.gather(*bids, return_exceptions=True)
            assert all(isinstance(one, str | RejectedError) for one in answers), answers
            exchange.process("maker").keep_running()
            await asyncio.sleep(0.5)


def apply_parlays(exchange: ReferenceExchange, table: dict[str, int]) -> None:
    """Let two operators sign a table, and the maker's server fetch it."""
    file = exchange.folder / "changed.toml"
    file.write_text(exchange_text(structs.replace(exchange.file, parlays=table)))
    with pytest.raises(VotesMissingError, match="1 more of the operators"):
        apply(file, exchange.as_operator("ana"), lambda: None)
    version = apply(None, exchange.as_operator("ben"), lambda: None)
    for host in (exchange.file.hosts.nodes[0], exchange.file.hosts.maker):
        status = sync(exchange.machines[host], exchange.person(host))
        assert (status.version, status.failed) == (version, [])


def win_all(exchange: ReferenceExchange, league: LocalLeague, accounts: list[int]) -> None:
    """Let 21 parlays win, and check the money in the nodes, the history and the vault."""
    for match in (1, 2):
        league.finish(match, home_wins=True)

    async def cash(client: Client) -> int:
        return sum(
            one.cash_free for one in await client.queries.accounts() if one.number in accounts
        )

    profit = 21 * 6_400_000
    exchange.wait(lambda: exchange.read(cash) != 6_000 * USDC + profit)
    exchange.wait(lambda: exchange.command("maker", "report")["house"]["realized"] != -profit)
    assert exchange.command("maker", "report")["house"]["cash"] == 5_000 * USDC - profit
    await_settled(exchange.data)
    assert exchange.command("settlement", "audit", "--vault", exchange.vault)["findings"] == []
    assert exchange.command("verify", *exchange.folder.glob("*.1?/var/lib/quorumbook/node-?"))["ok"]


@pytest.mark.timeout(1_200)
def test_launched_house_keeps_its_limit_through_kills_apply_and_a_restore(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    waits = WAITS | {"batch_seconds": 2}
    with (
        local_league(tmp_path, (0.5, 0.5)) as league,
        reference_exchange(
            tmp_path / "x", Differences(markets=league.file, parlays=LIMITS, waits=waits)
        ) as exchange,
    ):
        accounts = add_bettors(exchange, 6, 1_000 * USDC)
        league.await_legs(exchange.database)
        assert [*exchange.read(lambda client: client.queries.rate_factors()).values()] == [20]
        nodes = poll_status(open_deployment(exchange.data)).values()
        leader = next(one.leader for one in nodes if one and one.leader)
        asyncio.run(bet_through_kills(exchange, accounts, leader))
        exchange.await_ready()
        house = exchange.command("maker", "report")["house"]
        assert (house["open_parlays"], house["cash"]) == (20, (5_000 - 128) * USDC)
        assert [one["payout"] for one in house["legs"]] == [200 * USDC] * 2

        async def one_more() -> str:
            async with broker_of(exchange) as client:
                try:
                    return await bet(client, accounts[0])
                except RejectedError as error:
                    return error.code.name

        apply_parlays(exchange, {})
        assert asyncio.run(one_more()) == Code.NOT_PERMITTED.name
        apply_parlays(exchange, LIMITS | {"leg_payout": 210})
        exchange.wait(lambda: asyncio.run(one_more()) != FILLED)
        exchange.wait(lambda: asyncio.run(one_more()) != "LIMIT 1")
        house = exchange.command("maker", "report")["house"]
        assert house["open_parlays"] == 21

        monkeypatch.setenv("QUORUMBOOK_RPC", exchange.chain_url)
        await_settled(exchange.data)
        lose_and_restore(exchange)
        league.await_legs(exchange.database)
        exchange.wait(lambda: asyncio.run(one_more()) != "LIMIT 1")
        assert exchange.command("maker", "report")["house"] == house
        signed = exchange.machines[exchange.file.hosts.maker].settings / SIGNED_FILE
        assert "leg_payout = 210" in signed.read_text()
        win_all(exchange, league, accounts)


def test_play_exchange_gets_a_house_from_its_markets_file(tmp_path: Path) -> None:
    terminal = Terminal(tmp_path / "data")
    with local_league(tmp_path, (0.5, 0.5), "cash = 700") as league, ExitStack() as ending:
        ending.callback(terminal.invoke, ["down", "--data", str(terminal.data)])
        # Beside a public file, [parlays] would have to be in that one.
        options = ("--profile", "dev", "--base-port", str(free_base_port()))
        terminal("up", "--play", "acorns", "--detach", *options)
        terminal("config", "limit", "challenge_seconds", "20")
        terminal("up", "--markets", str(league.file), "--detach")
        league.await_legs(history_address(terminal.data))
        account = terminal("account", "create", "alice", "--deposit", "50")["account"]
        assert clients.trade(terminal.data, lambda client: bet(client, account)) == FILLED
        (parlay,) = terminal("history", "parlays", "alice")["items"]
        assert (parlay["state"], [one["market"] for one in parlay["legs"]]) == ("open", [1, 2])
        for words, shown in (
            (["history", "parlays", "alice"], "YES"),
            (["maker", "report"], "6.40"),
        ):
            assert shown in terminal.invoke([*words, "--data", str(terminal.data)]).output

        terminal("risk", "house", "--most-open", "7")
        terminal("up", "--detach")
        assert terminal("risk", "house")["house"]["most_open"] == 7

        league.file.write_text(league.file.read_text().partition("[parlays]")[0])
        terminal("up", "--detach")
        house = clients.read(terminal.data, lambda client: client.queries.house())
        assert house is not None
        assert (house.most_open, house.open) == (0, 1)


def test_up_and_apply_take_the_house_from_the_public_file_as_a_launch_does(tmp_path: Path) -> None:
    terminal, file = Terminal(tmp_path / "data"), tmp_path / "exchange.toml"
    with local_league(tmp_path, (0.5, 0.5), "cash = 700") as league, ExitStack() as ending:
        ending.callback(terminal.invoke, ["down", "--data", str(terminal.data)])
        text = f'kind = "play"\nprofile = "dev"\nbase_port = {free_base_port()}\n'
        text += f'markets = "{league.file.name}"\nlimits.challenge_seconds = 20\n'
        file.write_text(f"{text}[parlays]\ncash = 700\nbet_payout = 5\n")
        refusal = " ".join(terminal("up", str(file), "--detach", code=1).split())
        assert "move [parlays] into exchange.toml" in refusal

        league.file.write_text(league.file.read_text().partition("[parlays]")[0])
        terminal("up", str(file), "--detach")
        league.await_legs(history_address(terminal.data))
        account = terminal("account", "create", "alice", "--deposit", "50")["account"]
        assert clients.trade(terminal.data, lambda client: bet(client, account)) != FILLED

        file.write_text(f"{text}[parlays]\ncash = 700\n")
        terminal("apply", str(file), "--yes")
        wait_until(
            lambda: clients.trade(terminal.data, lambda one: bet(one, account)) == FILLED, 120
        )

        terminal("risk", "house", "--most-open", "0")
        terminal("up", "--detach")
        assert "open_parlays is 0 in the log" in terminal("apply", str(file), "--yes", code=3)
        terminal("apply", str(file), "--yes", "--undo", "open_parlays")
        assert terminal("risk", "house")["house"]["most_open"] > 0

        file.write_text(text)
        terminal("apply", str(file), "--yes")
        house = clients.read(terminal.data, lambda client: client.queries.house())
        assert house is not None
        assert (house.most_open, house.open) == (0, 1)
