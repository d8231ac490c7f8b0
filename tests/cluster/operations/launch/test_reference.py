"""The reference exchange differs from the launch guide's only as its list says."""

import json
from collections import Counter
from collections.abc import Iterator
from contextlib import closing
from dataclasses import fields
from pathlib import Path
from typing import Any

import psycopg
import pytest
from msgspec import structs, to_builtins

from quorumbook import Client
from quorumbook.cluster.cli.commands.options import history_lag
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.launch import local_settings
from quorumbook.cluster.operations.launch.approving import approve
from quorumbook.cluster.operations.launch.invitations import invitations_in
from quorumbook.cluster.operations.launch.joining import join
from quorumbook.cluster.operations.launch.leading import Request, lead
from quorumbook.cluster.operations.launch.settings import limits_of, needs_of
from quorumbook.cluster.operations.launch.voting import active_keys
from quorumbook.cluster.operations.public_file.exchange_file import (
    ExchangeFile,
    exchange_text,
    parse_exchange,
)
from quorumbook.cluster.runtime.local.settings_files import dotted
from quorumbook.cluster.runtime.venue import clients
from quorumbook.cluster.services.backups.backup_key import BackupKey, write_key
from quorumbook.cluster.services.web.settings.web_settings import load_settings
from quorumbook.config.outgoing.blocking import fetch_internal
from quorumbook.contracts.addresses import checksummed
from quorumbook.node.confirmation.replica_keys import encode_replica_keys
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import Role
from tests.support.reference.differences import LOCAL_SETTINGS, NOT_RUN, ON_ONE_MACHINE, Differences
from tests.support.reference.exchange import ReferenceExchange, reference_exchange
from tests.support.reference.public_file import SERVER, guide_text, with_differences
from tests.support.series_file import SERIES
from tests.support.terminal import Terminal

GUIDE = parse_exchange(guide_text(), "the guide")
WAITS = {"batch_seconds": 1, "withdrawal_delay": 1}


@pytest.fixture(scope="module")
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ReferenceExchange]:
    with reference_exchange(tmp_path_factory.mktemp("reference"), Differences(waits=WAITS)) as one:
        yield one


def differing(file: ExchangeFile) -> set[str]:
    """Return the keys in which a file is not the guide's."""
    own, guide = (dotted(to_builtins(one)) for one in (file, GUIDE))
    return {name for name in own | guide if own.get(name) != guide.get(name)}


def limits_in(data: Path) -> list[int]:
    return list(clients.read(data, lambda client: client.queries.status()).limits)[: len(Limit)]


async def has_bids(client: Client) -> bool:
    books = [await client.queries.depth(one.number) for one in await client.queries.markets()]
    return any(book.bids for book in books)


def test_each_choice_changes_only_its_own_key(tmp_path: Path) -> None:
    (markets := tmp_path / "markets.csv").write_text("event,market\nFinal,Home wins\n")
    choices: dict[str, tuple[Any, set[str]]] = {
        "markets": (markets, {"markets"}),
        "waits": (WAITS, {"limits.batch_seconds", "vault.withdrawal_delay"}),
        "limits": ({"rate_refill": 2_000}, {"limits.rate_refill"}),
        "rates": ({"reads": 200}, {"rates.reads"}),
        "parlays": ({"cash": 9}, {"parlays.cash", "hosts.maker"}),
        "webhooks": ({"large_fill": 5}, {"webhooks.large_fill"}),
        "web": ({"cors_origins": ["https://app.example"]}, {"web.cors_origins"}),
        "maker": (True, {"hosts.maker"}),
        "passkeys": (True, {"passkeys"}),
        "named_outcomes": (False, {"named_outcomes"}),
        "database": (("postgresql://owner@db.example/exchange", "-"), {"hosts.database_url"}),
        "web_processes": (2, {"hosts.web"}),
        "slow_elections": (False, set()),
    }
    assert choices.keys() == {one.name for one in fields(Differences)}
    for name, (value, keys) in choices.items():
        assert differing(with_differences(GUIDE, Differences(**{name: value}))) == keys


@pytest.mark.parametrize(
    "differences",
    [
        Differences(limits={"rate_refill": 0}),
        Differences(limits={"conversion_fee_bps": 5}),
        Differences(waits={"batch_seconds": 61}),
        Differences(waits={"rate_cost_place": 0}),
        Differences(rates={"reads": 1}),
        Differences(web_processes=3),
    ],
)
def test_other_choices_are_refused(differences: Differences) -> None:
    with pytest.raises(ValueError, match=r"does not (shorten|raise)|one or two"):
        with_differences(GUIDE, differences)


@pytest.mark.slow
def test_up_offers_the_limits_of_the_guide(tmp_path: Path) -> None:
    terminal = Terminal(tmp_path / "book")
    terminal("up", "--launch-limits", "--base-port", str(free_base_port()), "--detach")
    try:
        assert limits_in(terminal.data) == list(limits_of(GUIDE))
    finally:
        terminal("down")


@pytest.mark.slow
def test_file_and_limits_are_the_guides(exchange: ReferenceExchange) -> None:
    names = differing(exchange.agreement.proposal.file)
    unlisted = {one for one in names if not {one, one.partition(".")[0]} & ON_ONE_MACHINE.keys()}
    assert unlisted == {"limits.batch_seconds", "vault.withdrawal_delay"}
    limits = list(limits_of(GUIDE))
    limits[Limit.BATCH_SECONDS] = 1
    assert limits_in(exchange.data) == limits
    assert exchange.read(lambda client: client.queries.signing()).required


@pytest.mark.slow
def test_programs_and_roles_are_the_guides(exchange: ReferenceExchange) -> None:
    needs = needs_of(structs.replace(exchange.agreement.proposal, text=guide_text()))
    for host, machine in zip(GUIDE.hosts.all, exchange.machines.values(), strict=True):
        running = {unit.removeprefix("quorumbook-") for unit in machine.processes}
        assert running == {*needs[host].parts, "reporter"} - {*NOT_RUN, "postgresql"}
    keys = sum(key.kind == "role" for one in needs.values() for key in one.keys)
    roles = Counter(one["role"] for one in exchange.command("keys", "roles"))
    assert (roles.pop("operator"), roles.total()) == (3, keys)
    with psycopg.connect(exchange.postgresql.address()) as database:
        logins = database.execute(
            "SELECT usename FROM pg_stat_activity JOIN pg_stat_ssl USING (pid) WHERE ssl"
        )
        assert {name for (name,) in logins} >= {"quorumbook_web", "quorumbook_recorder"}
        assert database.execute("SHOW fsync").fetchall() == [("on",)]


@pytest.mark.slow
def test_settings_are_those_that_join_writes(exchange: ReferenceExchange) -> None:
    proposal = exchange.agreement.proposal
    needs = needs_of(proposal, exchange.agreement.vault)
    for machine in exchange.machines.values():
        machine.own_settings = (*LOCAL_SETTINGS, "timing.heartbeat_ms", "timing.election_")
        local_settings.files_for_safe(
            machine, proposal, needs[machine.host], exchange.person("comparison")
        )
    assert exchange.screens["comparison"] == []
    chain = load_settings(exchange.machines[SERVER].data / "web-1/web.toml").chain
    assert chain is not None
    assert not chain.is_development  # That would give visitors the test wallet.
    assert not json.loads(fetch_internal(SERVER, exchange.web_ports[0], "/v1/status", 60).content)[
        "passkeys"
    ]


@pytest.mark.slow
def test_withdrawal_reaches_a_wallet_without_eth(exchange: ReferenceExchange) -> None:
    owner = checksummed(exchange.add_trader("alice", 100_000_000).address)
    exchange.command("account", "withdraw", "alice", 40)
    exchange.wait(lambda: exchange.chain.usdc_of(owner) != 40_000_000)


@pytest.mark.slow
def test_history_that_is_behind_is_refused_until_the_backups_fill_it(
    exchange: ReferenceExchange, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(history_lag, "WAIT_SECONDS", 0.5)
    exchange.await_backup()
    exchange.add_trader("bob", 10_000_000)
    machine, operator = exchange.machines[SERVER], Terminal(exchange.data)
    machine.processes.pop("quorumbook-recorder").kill()
    exchange.add_trader("carol", 7_000_000)
    for words in (["statement", "carol"], ["leaders"], ["revenue"], ["trace", "--order", "1"]):
        assert "the history is behind" in operator("history", *words, code=1)
    assert operator("history", "statement", "carol", "--partial")["items"] == []

    server = Terminal(machine.data)
    assert not list(machine.root.rglob("backup.key"))
    write_key(other := tmp_path / "other.key", BackupKey.new())
    assert "FORGED" in server("history", "rebuild", "--backup-key", str(other), code=1)
    strangers = tmp_path / "replicas.txt"
    strangers.write_bytes(encode_replica_keys([BackupKey.new().public for _ in range(3)], 0))
    server.invoke(["history", "rebuild", "--replicas", str(strangers), "--data", str(machine.data)])
    assert operator("history", "statement", "carol", "--partial")["items"] == []
    needed = exchange.read(lambda client: client.queries.status()).log_index

    def is_incomplete() -> bool:
        """It fails until the backups have the replicas' statements."""
        done = server.invoke(["history", "rebuild", "--json", "--data", str(machine.data)])
        assert not done.exit_code or "no two" in done.output, done.output
        return bool(done.exit_code or json.loads(done.stdout)["recorded_index"] < needed)

    exchange.wait(is_incomplete)
    store = exchange.agreement.proposal.store
    assert "give --replicas" in operator("history", "rebuild", store, code=1)
    (deposit,) = operator("history", "statement", "carol", "--partial")["items"]
    assert deposit["amount"] == 7_000_000
    machine.start(["quorumbook-recorder"])
    monkeypatch.setattr(history_lag, "WAIT_SECONDS", 120)
    exchange.add_trader("dora", 5_000_000)
    assert len(operator("history", "statement", "dora")["items"]) == 1


@pytest.mark.slow
def test_added_maker_quotes_a_series_whose_resolvers_are_on_new_servers(
    exchange: ReferenceExchange, tmp_path: Path
) -> None:
    """This test changes the exchange, so it comes last."""
    before, nodes = active_keys(exchange.data), exchange.process_ids()["node"]
    hosts = structs.replace(exchange.file.hosts, resolvers=(SERVER, "127.0.0.21", "127.0.0.22"))
    (tmp_path / "series.toml").write_text(SERIES.replace("1h", "5m"))
    file = tmp_path / "more.toml"
    file.write_text(
        exchange_text(structs.replace(exchange.file, markets="series.toml", hosts=hosts))
    )
    for host in hosts.resolvers[1:]:
        exchange.new_machine(host)
    with closing(
        lead(file, exchange.as_operator("ana"), Request(anew=True, changes=True))
    ) as leading:
        next(leading)
        invited, machines = invitations_in(exchange.data), exchange.machines
        assert invited.keys() == {*hosts.resolvers, "ben", "cleo"}
        exchange.follow(
            leading,
            *(join(invited[one], machines[one], exchange.person(one)) for one in hosts.resolvers),
            approve(invited["ben"], exchange.as_operator("ben")),
        )
    changed = active_keys(exchange.data).items() ^ before.items()
    assert sorted(role for _, role in changed) == sorted([Role.CREATOR, *[Role.RESOLVER] * 3])
    exchange.deposit([exchange.agreement.keys["maker-wallet"]], 10**10)
    assert [*exchange.read(lambda client: client.queries.rate_factors()).values()] == [20]
    exchange.await_ready()
    exchange.wait(lambda: not exchange.read(has_bids))
    assert exchange.process_ids()["node"] == nodes
    assert not [line for line in exchange.screens[SERVER] if "local settings" in line]
    jobs = (machines[SERVER].root / "etc/prometheus/targets.json").read_text()
    for program, number in (("maker", 1), ("resolver", 3), ("reporter", 6)):
        assert str(exchange.address(program, number)) in jobs
