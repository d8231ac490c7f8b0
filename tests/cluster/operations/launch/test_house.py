"""Operators give the maker its rate and its house, and nobody else gets either."""

from contextlib import ExitStack
from typing import Any

import pytest

from quorumbook.cluster.operations.launch.messages import Proposal
from quorumbook.cluster.operations.launch.settings import needs_of
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.machines.database_roles import new_passwords
from quorumbook.cluster.operations.machines.server_settings import database_setup
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue import clients
from quorumbook.cluster.services.markets.sports.parlay_settings import SIGNED_FILE
from tests.cluster.operations.launch import changes
from tests.cluster.operations.launch.founders import OTHERS, FolderMachine, Founders
from tests.cluster.operations.machines.example_file import EXAMPLE

MAKER = "127.0.0.6"
STRANGER = b"s" * 20


def launch_until(founders: Founders, awaited: str) -> None:
    """Launch an exchange with a maker on a server of its own, and without parlays."""
    (founders.folder / "markets.csv").write_text("event,market,liquidity\nFinal,Home wins,10\n")
    founders.file.write_text(
        f'markets = "markets.csv"\n{founders.file.read_text()}maker = "{MAKER}"\n'
    )
    founders.machines[MAKER] = FolderMachine(founders.folder / MAKER)
    founders.run_until("to find a leader", (*founders.machines, *OTHERS))
    founders.start_nodes()
    founders.run_until(awaited, OTHERS if awaited == "to start" else ())


def test_exchange_from_before_the_makers_role_gives_it_no_known_password() -> None:
    proposal, passwords = Proposal("", "", EXAMPLE, {}, b"", b"", "", ""), new_passwords()
    del passwords["maker"]
    assert not any(one.missing_passwords(passwords) for one in needs_of(proposal).values())
    assert "ALTER ROLE quorumbook_maker LOGIN;" in database_setup("", passwords)


@pytest.mark.slow
def test_quorum_switches_parlays_on_after_the_launch(founders: Founders) -> None:
    launch_until(founders, "to start")
    founders.step(*founders.machines)
    data, machine = founders.folder / "ana", founders.machines[MAKER]
    assert [*clients.read(data, lambda client: client.queries.rate_factors()).values()] == [20]
    assert clients.read(data, lambda client: client.queries.house()) is None
    table = "[parlays]\ncash = 900\nopen_parlays = 20000\n"
    with ExitStack() as ending:
        changes.start_reporters(founders, ending)
        with pytest.raises(DeploymentError, match="positions_per_account"):
            changes.sign(founders, "ana", changes.changed(founders, table))
        changes.agree(
            founders, changes.changed(founders, f"{table}[limits]\npositions_per_account = 20000")
        )
        assert changes.sync(founders, *founders.machines, MAKER) == []
    house = clients.read(data, lambda client: client.queries.house())
    assert house is not None
    assert house.most_open == 20_000
    assert "cash = 900" in (machine.settings / SIGNED_FILE).read_text()
    assert machine.restarted.count("quorumbook-maker") == 1
    assert "the agreed markets file has none" in founders.screens["cleo"]


@pytest.mark.slow
def test_first_operator_cannot_name_a_house_or_a_rate_alone(founders: Founders) -> None:
    launch_until(founders, "a second operator's votes")

    async def favour(client: Any) -> None:
        await client.admin.set_house(STRANGER, 10)
        await client.admin.set_rate_factor(STRANGER, 20)

    clients.trade(founders.folder / "ana", favour)
    with pytest.raises(RefusedError, match="other rates, another house"):
        founders.step("ben", "ben")
